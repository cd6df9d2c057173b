export-chat = Chat exportieren
export-all = Meine Daten exportieren
export-chat-text = Speichert die Nachrichten und Dateien von { $name } als ZIP-Datei, die du ohne Iris lesen kannst. Gelöschte und verschwindende Nachrichten bleiben draußen.
export-all-text = Speichert alle deine Chats mit ihren Dateien als ZIP-Datei, die du ohne Iris lesen kannst. Sie nennt auch dein Konto, deine Geräte, Einstellungen und blockierten Personen, aber kein Passwort und keinen Schlüssel. Gelöschte und verschwindende Nachrichten bleiben draußen.
export-warning = Die Datei ist nicht verschlüsselt. Wer sie bekommt, kann alles darin lesen.
export-start = Exportieren
export-close = Fertig
export-progress = Fortschritt des Exports
export-preparing = Wird vorbereitet …
export-fetching = Ältere Nachrichten werden geholt …
export-offline = Warten auf eine Verbindung …
export-done = Der Export ist fertig.
export-how = Entpacke die Datei und öffne darin index.html.
export-messages = { $count ->
    [one] 1 Nachricht
   *[other] { $count } Nachrichten
}
export-files = { $count ->
    [one] 1 Datei
   *[other] { $count } Dateien
}
export-timed = { $count ->
    [one] 1 verschwindende Nachricht ist ausgelassen.
   *[other] { $count } verschwindende Nachrichten sind ausgelassen.
}
export-unreadable = { $count ->
    [one] Dieses Gerät kann 1 Nachricht nicht öffnen.
   *[other] Dieses Gerät kann { $count } Nachrichten nicht öffnen.
}
export-missing-files = { $count ->
    [one] 1 Datei fehlt oder ist beschädigt.
   *[other] { $count } Dateien fehlen oder sind beschädigt.
}
export-gaps = Der Server hat nicht alles geliefert. Der Export nennt die Lücken.
error-no_room = Für den Export ist kein Platz. Schaffe Platz auf diesem Gerät oder exportiere einzelne Chats. Deine Nachrichten sind nicht betroffen.
error-file_unwritable = Die Datei lässt sich nicht schreiben. Wähle einen anderen Ort.
error-restored = Der Server wurde inzwischen aus einer Sicherung wiederhergestellt. Exportiere noch einmal.
