# Open groups and default groups, in the chats and in the console.

open-groups-browse = Gruppen entdecken
open-groups-search = Gruppen suchen
open-groups-none = Noch ist keine Gruppe offen. Du kannst eine erstellen oder eine öffnen, die du leitest.
open-groups-no-match = Dazu passt keine offene Gruppe.
open-groups-incomplete = Ein Teil des Servers hat nicht geantwortet, deshalb können Gruppen fehlen.
open-groups-join = Beitreten
open-groups-join-named = Beitreten: „{ $title }“
open-groups-show = Anzeigen
open-groups-show-named = Anzeigen: „{ $title }“
open-groups-removed = Nur ein Admin kann dich zurückholen
open-groups-full = Voll
open-groups-asking = Wartet auf Einlass
open-groups-asks = wartet auf Einlass
open-groups-let-in = Einlassen
open-groups-refuse = Ablehnen
open-groups-wait = Du wirst eingelassen, sobald ein Mitglied online ist.
open-groups-wait-closed = Diese Gruppe wurde inzwischen geschlossen. Ihre Admins können dich noch hinzufügen.
open-groups-wait-empty = Alle Mitglieder haben diese Gruppe verlassen, deshalb kann dich niemand einlassen.
open-groups-withdraw = Doch nicht beitreten
open-groups-not-sent = Noch nicht gesendet. Die Nachricht geht hinaus, sobald du eingelassen bist.
open-groups-open-group = Offene Gruppe
open-groups-members = Offene Gruppe · { $count ->
        [one] 1 Mitglied
       *[other] { $count } Mitglieder
    }
open-groups-readers = Alle in der Organisation können beitreten und hier alles lesen. Das kann auch, wer Konten anlegen kann: Administratoren, der Anmeldedienst und wer den Server betreibt.
open-groups-readers-named = Alle bei { $organisation } können beitreten und hier alles lesen. Das kann auch, wer Konten anlegen kann: Administratoren, der Anmeldedienst und wer den Server betreibt.
open-groups-whole-history = Das gilt auch für alle früheren Nachrichten. Sollen sie privat bleiben, erstelle lieber eine neue Gruppe.
open-groups-switch = Offen für alle in der Organisation
open-groups-switch-on = Sie treten selbst bei und lesen alles.
open-groups-switch-off = Aus: Nur wer hinzugefügt oder eingeladen wird, kommt hinein.
open-groups-question = „{ $title }“ für alle öffnen?
open-groups-open = Gruppe öffnen
open-groups-closed = Die Gruppe ist geschlossen. Ihre Mitglieder bleiben.
open-groups-announcement = Ich habe diese Gruppe geöffnet. Alle in der Organisation können beitreten und alle Nachrichten lesen.
open-groups-leave = Du bekommst keine Nachrichten mehr aus „{ $name }“. Solange sie offen ist, kannst du wieder beitreten.{ $successor }
open-groups-earlier-hidden = Frühere Nachrichten werden dir nicht angezeigt.
open-groups-share = Auch für jetzige Mitglieder
open-groups-share-question = Ältere Nachrichten allen Mitgliedern zeigen?
open-groups-share-text = Wer später dazugekommen ist, kann dann alles lesen, was du hier lesen kannst. Das lässt sich nicht zurücknehmen. Wer mit neuen Schlüsseln neu begonnen hat, bleibt ausgenommen.
open-groups-share-verb = Ältere Nachrichten zeigen
change-asked = { $by ->
        [me] Du möchtest
       *[other] { $who } möchte
    } beitreten
change-policy-open = { $by ->
        [me] Du hast
       *[other] { $who } hat
    } die Einstellungen geändert: Die Gruppe ist für alle offen
change-policy-history = { $by ->
        [me] Du hast
       *[other] { $who } hat
    } die Einstellungen geändert: Neue Mitglieder sehen ältere Nachrichten
change-policy-shared = { $by ->
        [me] Du hast
       *[other] { $who } hat
    } die älteren Nachrichten für die Gruppe freigegeben
change-policy-closed = { $by ->
        [me] Du hast
       *[other] { $who } hat
    } die Einstellungen geändert: Die Gruppe ist nicht mehr für alle offen
default-group-title = Eine Gruppe für alle
default-group-offer = Mit einer Gruppe für alle beginnt niemand mit einer leeren Liste.
default-group-create = Erstellen
default-group-decline = Nein, danke
default-group-text = Alle in der Organisation treten ihr bei, jetzt und künftig, und sehen die früheren Nachrichten. Wer austritt, bleibt draußen.
default-group-left-out = Die Gruppe ist voll. { $count ->
        [one] 1 Person bleibt
       *[other] { $count } Personen bleiben
    } draußen.
console-groups-about = Die Konsole sieht Namen und Größen, aber keine Nachricht einer Gruppe.
console-open-groups = Offene Gruppen
console-default-group = Standard
console-no-default-group = Noch keine Standardgruppe
console-create-default-group = In den Chats erstellen
console-make-default = Zum Standard machen
console-make-default-question = „{ $title }“ zur Standardgruppe machen?
console-make-default-text = Wer neu in die Organisation kommt, tritt ihr bei. Für alle anderen ändert sich nichts.
console-end-default = Standard beenden
console-end-default-question = „{ $title }“ als Standardgruppe beenden?
console-end-default-text = Neue Personen treten ihr nicht mehr automatisch bei. Sie bleibt offen, und ihre Mitglieder bleiben.
console-add-colleagues = Alle hinzufügen
console-add-colleagues-question = Alle in der Organisation zu „{ $title }“ hinzufügen?
console-add-colleagues-text = Sie werden eingelassen, sobald ein Mitglied online ist. Wer ausgetreten ist oder entfernt wurde, bleibt draußen.
console-colleagues-added = Sie werden eingelassen, sobald ein Mitglied online ist
console-group-room = { $count ->
        [0] Diese Gruppe ist voll. Weitere Personen bleiben draußen.
        [one] Diese Gruppe hat nur noch 1 Platz.
       *[other] Diese Gruppe hat nur noch { $count } Plätze.
    }
console-provider-makes-no-colleagues = Wer sich mit { $provider } anmeldet, kann offenen Gruppen nicht beitreten, weil dort jeder ein Konto haben kann. Beschränke den Dienst auf eine Domain oder Gruppe, oder setze für ihn `colleagues = true`.
console-is-colleague = { $name } gehört zur Organisation und kann jeder offenen Gruppe beitreten und sie lesen.
console-is-guest = { $name } ist Gast und kommt nur in eine Gruppe, wenn jemand einlädt oder hinzufügt.
console-make-guest = Zum Gast machen
console-make-guest-question = { $name } zum Gast machen?
console-make-guest-text = { $name } sieht offene Gruppen nicht mehr und kann keiner beitreten, bleibt aber in den bisherigen.
console-make-colleague = In die Organisation aufnehmen
console-make-colleague-question = { $name } in die Organisation aufnehmen?
console-make-colleague-text = { $name } kann dann jeder offenen Gruppe beitreten und alle ihre Nachrichten lesen, und tritt beim nächsten Besuch den Standardgruppen bei.
console-audit-default-group = Neue Standardgruppe
console-audit-no-default-group = Ende einer Standardgruppe
console-audit-add-colleagues = Alle zu einer Gruppe hinzugefügt
console-audit-colleague = Aufnahme in die Organisation
console-audit-guest = Wechsel zum Gast
api-not_open = Diese Gruppe ist nicht offen. Ihre Admins müssen sie zuerst öffnen.
api-too_many_defaults = Es gibt höchstens 16 Standardgruppen. Beende zuerst eine.
api-no_colleague = Nur wer zur Organisation gehört, sieht die offenen Gruppen. Ein Administrator kann dich aufnehmen.
console-invite-as-guests = Als Gäste einladen
console-invite-as-guests-hint = Gäste kommen in keine Standardgruppe und können offenen Gruppen nicht selbst beitreten.
