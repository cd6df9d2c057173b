blocks-verb = Blockieren
blocks-effect = { $name } kann dir nicht mehr schreiben und dich in keine Gruppe mehr holen. In gemeinsamen Gruppen sind die Nachrichten dieser Person verborgen und benachrichtigen dich nicht. Iris sagt es ihr nicht, aber sie kann es bemerken.
blocks-list = Blockierte Personen
blocks-folded = Verborgen: Du hast diese Person blockiert
blocks-unfold = Ihre Nachrichten zeigen
blocks-left-out = { $count ->
    [one] Eine Person nimmt deine Nachrichten nicht an und fehlt deshalb.
   *[other] { $count } Personen nehmen deine Nachrichten nicht an und fehlen deshalb.
  }
