gallery-title = Bilder und Dateien
gallery-pictures = Bilder
gallery-files = Dateien
gallery-no-pictures = In diesem Chat gibt es keine Bilder oder Videos.
gallery-no-files = In diesem Chat gibt es keine Dateien.
gallery-none-recent = Unter den neuesten Nachrichten gibt es keine.
gallery-older = Ältere zeigen
gallery-show-in-chat = { $name } im Chat zeigen
gallery-folded = { $count ->
    [one] 1 Eintrag einer blockierten Person ist ausgeblendet.
   *[other] { $count } Einträge blockierter Personen sind ausgeblendet.
}
gallery-unfold = Zeigen
