# Pictures, files and voice notes.

files-attach = Bild oder Datei anhängen
files-send-to = An { $name } senden
files-send = Senden
files-caption = Text dazu
files-leave-out = { $name } weglassen
files-full-quality = Volle Qualität
files-full-quality-hint = Behält alle Pixel von Fotos. Das Senden dauert länger.
files-as-file = Als Datei senden
files-as-file-hint = Behält das Original, samt allem, was die Kamera darin gespeichert hat, etwa dem Ort.
files-no-canvas = Der Fingerprinting-Schutz dieses Browsers würde ein Bild verderben, daher kommt es als Datei zum Speichern an.
files-keeps-location = Diese Datei kann den Aufnahmeort enthalten, und Iris kann ihn nicht entfernen.
files-with-location = Der Aufnahmeort bleibt womöglich in: { $names }
files-too-many = Iris sendet höchstens { $count } Dateien auf einmal. Füge die übrigen danach hinzu.
files-picture-undecodable = { $name } lässt sich nicht als Bild lesen. „Als Datei senden“ sendet es samt Aufnahmeort.
files-put-aside =
    { $count ->
        [one] Eine Datei ist noch nicht gesendet.
       *[other] { $count } Dateien sind noch nicht gesendet.
    }
files-continue = Weiter
files-discard = Dateien verwerfen
files-uploads = Dateien, die gesendet werden
files-progress = { $done } von { $size }
files-upload-waits = Wartet auf den Server. Es geht von selbst weiter.
files-cancel-upload = { $name } nicht senden
files-kind-picture = Bild
files-kind-video = Video
files-kind-voice = Sprachnachricht
files-open-picture = Bild { $name } öffnen
files-load-picture = Bild { $name } laden
files-cancel-download = { $name } nicht weiter laden
files-save = { $name } speichern
files-cannot-show = Das ist kein Bild, das Iris zeigen kann. Du kannst es speichern.
files-cannot-play = Dieser Browser kann das nicht abspielen. Du kannst es speichern.
files-cannot-play-video = Dieser Browser kann das Format dieses Videos nicht abspielen. Du kannst es speichern und in einer anderen App öffnen.
files-format-not-shown = Iris kann dieses Format nicht zeigen. Du kannst die Datei speichern und in einer anderen App öffnen.
files-play-video = Video { $name } abspielen
viewer-zoom-in = Vergrößern
viewer-zoom-out = Verkleinern
viewer-previous = Voriges Bild
viewer-next = Nächstes Bild
share-title = Teilen mit
share-lost = Das Geteilte ist nicht angekommen. Bitte teile es noch einmal.
share-no-files = Dateien lassen sich nur in einem verschlüsselten Chat senden.
files-record = Sprachnachricht aufnehmen
files-recording = Aufnahme läuft
files-recording-stopped = Angehalten
files-discard-recording = Aufnahme verwerfen
files-send-recording = Sprachnachricht senden
files-no-microphone = Iris kann kein Mikrofon benutzen. Schließe eines an und erlaube es in den Einstellungen des Browsers für diese Seite.
files-play = Sprachnachricht abspielen
files-pause = Pause
files-position = Stelle in der Sprachnachricht
error-file_too_large = Diese Datei ist zu groß. Iris sendet Dateien bis 104 MB.
error-file_unreadable = Diese Datei lässt sich nicht lesen. Ist es ein Ordner, packe ihn zuerst in eine ZIP-Datei.
error-file_damaged = Diese Datei ist beschädigt, daher öffnet Iris sie nicht. Lass sie dir noch einmal schicken.
error-file_gone = Diese Datei ist nicht mehr auf dem Server.
error-upload_gone = Der Server hat diesen Upload nicht mehr. Sende ihn noch einmal, und wenn das nicht klappt, hänge die Datei neu an.
error-files_off = Dieser Server speichert keine Dateien. Frag die Serververwaltung.
error-user_quota = Diese Datei ist größer als das, was du heute noch senden darfst. Versuche es später noch einmal, oder frag die, die den Server betreiben.
error-conversation_quota = Dieser Chat hat keinen Platz für weitere Dateien. Lösche einige, oder frag die Serververwaltung.
error-disk_full = Der Server hat keinen Platz für Dateien. Sag der Serververwaltung Bescheid. Texte kannst du weiter senden.
error-too_many_uploads = Zu viele Uploads sind noch nicht fertig. Versuche es später noch einmal.
