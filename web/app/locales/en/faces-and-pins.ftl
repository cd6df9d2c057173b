# The pictures of people and groups, and pinned messages.

face-picture = Picture
face-add = Add a picture
face-change = Change the picture
face-own = Your picture
face-of-group = Picture of the group
face-choose = Choose a picture
face-preview = The new picture
face-remove = Remove the picture
face-saved = The picture is saved
face-removed = The picture is removed
face-own-note = Everybody on this server can see it. Like your name, it is not encrypted. Its location and other camera data are removed.
face-group-note = Whoever sees the name of the group sees it. Like that name, it is not encrypted. Its location and other camera data are removed.
face-unreadable = This browser cannot read that file as a picture. Choose a JPEG or a PNG. The present picture stays.
api-no_right_in_group = Only those who may change the name of this group may change its picture.
console-remove-picture = Remove the picture of { $name }?
console-picture-text = Everybody sees it beside the name. After a removal, { $name } can choose another one.
console-audit-remove-picture = Removal of a picture
pins-title = Pinned messages
pins-all = All { $count }
pins-pin = Pin for everybody
pins-unpin = Unpin
pins-pinned = The message is pinned
pins-unpinned = The message is no longer pinned
pins-full = Replace the oldest pin?
pins-full-text = A chat has at most { $count } pinned messages. The one that was pinned first is unpinned, and stays in the chat.
