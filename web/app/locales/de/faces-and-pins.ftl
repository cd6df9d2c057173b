# The pictures of people and groups, and pinned messages.

face-picture = Bild
face-add = Bild hinzufügen
face-change = Bild ändern
face-own = Dein Bild
face-of-group = Bild der Gruppe
face-choose = Bild auswählen
face-preview = Das neue Bild
face-remove = Bild entfernen
face-saved = Das Bild ist gespeichert
face-removed = Das Bild ist entfernt
face-own-note = Alle auf diesem Server können es sehen. Wie dein Name ist es nicht verschlüsselt. Ort und andere Kameradaten werden entfernt.
face-group-note = Wer den Namen der Gruppe sieht, sieht auch das Bild. Wie der Name ist es nicht verschlüsselt. Ort und andere Kameradaten werden entfernt.
face-unreadable = Dieser Browser kann die Datei nicht als Bild lesen. Wähle ein JPEG oder PNG. Das bisherige Bild bleibt.
api-no_right_in_group = Nur wer den Namen dieser Gruppe ändern darf, darf ihr Bild ändern.
console-remove-picture = Das Bild von { $name } entfernen?
console-picture-text = Alle sehen es neben dem Namen. Nach dem Entfernen kann { $name } ein anderes wählen.
console-audit-remove-picture = Entfernung eines Bildes
pins-title = Angeheftete Nachrichten
pins-all = Alle { $count }
pins-pin = Für alle anheften
pins-unpin = Lösen
pins-pinned = Die Nachricht ist angeheftet
pins-unpinned = Die Nachricht ist nicht mehr angeheftet
pins-full = Die älteste angeheftete Nachricht ersetzen?
pins-full-text = Ein Chat hat höchstens { $count } angeheftete Nachrichten. Die zuerst angeheftete wird gelöst und bleibt im Chat.
