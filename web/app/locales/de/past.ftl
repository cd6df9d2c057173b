# Die früheren Nachrichten von jemandem, der neu angefangen hat.
past-make-sure = Falls { $name } um die früheren Nachrichten bittet, vergewissere dich zuerst, dass es wirklich { $name } ist.
past-added = { $name } hat { $names } hinzugefügt. { $count ->
    [one] Diese Person bekommt
   *[other] Diese Personen bekommen
  } sie dann auch.
past-give = Frühere Nachrichten für { $name } freigeben
past-given-by-you = Du hast die früheren Nachrichten für { $name } freigegeben.
past-given = { $person ->
    [me] { $by } hat die früheren Nachrichten für dich freigegeben.
   *[other] { $by } hat die früheren Nachrichten für { $name } freigegeben.
  }
past-closed-preview = Aus der Zeit vor deinen neuen Schlüsseln
past-closed = Deine neuen Schlüssel öffnen die früheren Nachrichten nicht. Bitte jemanden, der sie hat, sie freizugeben: Dafür gibt es in diesem Chat einen Knopf.
error-no_earlier_keys = Du hast die Nachrichten nicht, die dieser Person fehlen. Frage jemanden, der schon länger in diesem Chat ist.
error-before_new_keys = Diese Nachricht ist älter als die neuen Schlüssel. Niemand kann sie bearbeiten. Zum Löschen oder Reagieren muss erst jemand in diesem Chat die früheren Nachrichten freigeben.

# Das Entfernen eines verlorenen Geräts.
loss-effect = Wenn jemand anderes es haben könnte: dasselbe, und alle sehen eine Markierung an dem, was darauf geschrieben wurde, seit du es zuletzt hattest. Das kannst du später nicht mehr wählen.
loss-question = Wann hattest du es sicher noch?
loss-day = Vor einem Tag
loss-week = Vor einer Woche
loss-date = An einem Datum
loss-everything = Alles markieren
loss-later-devices = { $count ->
    [one] Dieses Gerät ist seitdem dazugekommen. Wenn du es nicht kennst, könnte ein Dieb es hereingelassen haben.
   *[other] Diese Geräte sind seitdem dazugekommen. Wenn du eines nicht kennst, könnte ein Dieb es hereingelassen haben.
  }
loss-also = { $device } auch sperren
