gallery-title = Pictures and files
gallery-pictures = Pictures
gallery-files = Files
gallery-no-pictures = This chat has no pictures or videos.
gallery-no-files = This chat has no files.
gallery-none-recent = There are none among the latest messages.
gallery-older = Show older ones
gallery-show-in-chat = Show { $name } in the chat
gallery-folded = { $count ->
    [one] 1 item from somebody you blocked is hidden.
   *[other] { $count } items from people you blocked are hidden.
}
gallery-unfold = Show
