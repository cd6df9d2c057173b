blocks-verb = Blockieren
blocks-effect = { $name } kann dir nicht mehr schreiben und dich in keine Gruppe mehr holen. In gemeinsamen Gruppen sind die Nachrichten dieser Person verborgen und benachrichtigen dich nicht. Iris sagt es ihr nicht, aber sie kann es bemerken.
blocks-list = Blockierte Personen
blocks-folded = Verborgen: Du hast diese Person blockiert
blocks-unfold = Ihre Nachrichten zeigen
blocks-left-out = { $count ->
    [one] Eine Person nimmt deine Nachrichten nicht an und fehlt deshalb.
   *[other] { $count } Personen nehmen deine Nachrichten nicht an und fehlen deshalb.
  }
report-menu = Melden
report-title = Diese Nachricht melden
report-goes-to = Diese Kopie und dein Kommentar gehen als verschlüsselte Nachricht von dir an { $names }. Der übrige Chat und Dateien gehen nicht mit. Wer die Nachricht geschrieben hat, erfährt nichts davon.
report-goes-to-plain = Diese Kopie und dein Kommentar gehen als Nachricht von dir an { $names }, ohne Ende-zu-Ende-Verschlüsselung. Der übrige Chat und Dateien gehen nicht mit. Wer die Nachricht geschrieben hat, erfährt nichts davon.
report-nobody = Niemand sonst verwaltet diesen Server und könnte eine Meldung bekommen.
report-comment = Kommentar, wenn du magst
report-send = Meldung senden
report-sent = Deine Meldung ist unterwegs
report-heading = Meldung. Diese Kopie ist meine Aussage; Iris kann sie nicht bestätigen.
report-direct = direkter Chat
