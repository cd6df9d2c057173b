# New chats, groups and their members.

names-names-1-64-letters = Namen haben 1 bis 64 Buchstaben, Ziffern oder . _ @ + -
names-there-more-than-one = Es gibt mehrere: { $users }. Wähle eine Person.
names-found = Gefunden: { $name }
names-searching = Suche …
names-do-not-know-anybody = Du kennst noch niemanden namens { $user }. Prüfe jeden Buchstaben, auch die Großschreibung: Iris weiß nicht, ob es diese Person gibt.
colleagues-everybody = Alle
dialogs-new-chat = Neuer Chat
dialogs-new-group = Neue Gruppe
dialogs-chat-with = Chat mit { $name }
dialogs-new-group-text = Neue Gruppe
dialogs-clear = Leeren
dialogs-members-with-you = { $count } Mitglieder, mit dir
dialogs-add-people = Personen hinzufügen
dialogs-add-people-without-asking = Personen ohne Nachfrage hinzufügen
dialogs-off-they-are-invited = Aus: Sie werden eingeladen.
dialogs-create-group = Gruppe erstellen
group-settings-turning-off-takes-nothing = Das Ausschalten nimmt denen, die schon hier sind, nichts weg.
group-settings-only-admins-write = Nur Admins schreiben
group-settings-all-members-change-name = Alle Mitglieder ändern Name und Beschreibung
group-settings-all-members-invite-people = Alle Mitglieder laden Personen ein
group-settings-admins-add-people-without = Admins fügen Personen ohne Nachfrage hinzu
group-settings-all-members-add-people = Alle Mitglieder fügen Personen ohne Nachfrage hinzu
group-settings-add-description = Beschreibung hinzufügen
group-settings-change-description = Beschreibung ändern
group-settings-too-long-description-up = Das ist zu lang: Eine Beschreibung hat bis zu { $max } Bytes, und diese hat { $excess } mehr.
group-settings-description-is-saved = Die Beschreibung ist gespeichert
group-settings-description-of-group = Beschreibung der Gruppe
group-settings-description = Beschreibung
group-settings-members-invited-people-see = Mitglieder und Eingeladene sehen sie. Wie der Name der Gruppe ist sie nicht verschlüsselt.
group-settings-permissions = Berechtigungen
group-settings-only-admins-change-these = Nur Admins ändern diese.
group-added = Hinzugefügt
group-add = Hinzufügen
group-invite = Einladen
group-everybody-in-group-already = Alle sind schon in dieser Gruppe
group-leave-this-group = Diese Gruppe verlassen?
group-get-no-further-messages = Du bekommst keine Nachrichten mehr aus „{ $name }“, und nur ein Mitglied kann dich zurückholen.{ $successor }
group-leave = Verlassen
group-you-left-group = Du hast die Gruppe verlassen
group-can-read-along-but = Können mitlesen, aber der Server führt sie nicht auf
group-leave-group = Gruppe verlassen
group-1-person-not-in = 1 Person ist noch nicht in dieser Gruppe.
group-people-not-in-group = { $count } Personen sind noch nicht in dieser Gruppe.
group-includes-anybody-who-left = { $question } Dazu zählen auch alle, die sie verlassen haben oder entfernt wurden. Entfernen lassen sie sich nur einzeln.
group-of-done = { $done } von { $count } erledigt.
group-member-members = { $count } { $count ->
        [one] Mitglied
       *[other] Mitglieder
    }
group-last-one-so-nobody = {" "}Du bist das letzte Mitglied, also kann das niemand.
group-another-member-becomes-owner = {" "}Ein anderes Mitglied wird Eigentümer. Um zu wählen, wer, mache diese Person zuerst zum Eigentümer.
group-name-person-bring-in = Name einer Person, die dazukommen soll
group-not-admitted-so-cannot = Nicht zugelassen, kann daher nicht lesen
group-changed = Geändert
group-remove = { $name } entfernen?
group-gets-no-further-messages = { $name } bekommt keine Nachrichten mehr aus dieser Gruppe.
group-remove-text = Entfernen
group-make-owner = { $name } zum Eigentümer machen?
group-become-admin-only-can = Du wirst Admin, und nur { $name } kann das rückgängig machen.
group-hand-over = Übergeben
group-you = (du)
group-invited = eingeladen
group-removed = { $name } entfernt
group-withdraw = Zurückziehen
group-role-of = Rolle von { $user }
group-admin = Admin
group-remove-from-group = Aus der Gruppe entfernen
names-type-first-letters-of = Tippe die ersten Buchstaben eines Namens.
group-add-everybody-question = Alle hinzufügen?
group-invite-everybody-question = Alle einladen?
group-add-everybody = Alle hinzufügen
group-invite-everybody = Alle einladen
group-role = { $role ->
        [owner] Eigentümer
        [admin] Admin
       *[other] Mitglied
    }
change-created = { $by ->
        [me] Du hast
       *[other] { $who } hat
    } die Gruppe „{ $title }“ erstellt
change-invited = { $by ->
        [me] Du hast
       *[other] { $who } hat
    } { $to ->
        [me] dich
       *[other] { $whom }
    } eingeladen
change-added = { $by ->
        [me] Du hast
       *[other] { $who } hat
    } { $to ->
        [me] dich
       *[other] { $whom }
    } hinzugefügt
change-joined = { $by ->
        [me] Du bist
       *[other] { $who } ist
    } beigetreten
change-removed = { $by ->
        [me] Du hast
       *[other] { $who } hat
    } { $to ->
        [me] dich
       *[other] { $whom }
    } entfernt
change-left = { $by ->
        [me] Du hast
       *[other] { $who } hat
    } die Gruppe verlassen
change-left-with-successor = { $by ->
        [me] Du hast
       *[other] { $who } hat
    } die Gruppe verlassen; sie gehört jetzt { $to ->
        [me] dir
       *[other] { $whom }
    }
change-renamed = { $by ->
        [me] Du hast
       *[other] { $who } hat
    } die Gruppe in „{ $title }“ umbenannt
change-description-removed = { $by ->
        [me] Du hast
       *[other] { $who } hat
    } die Beschreibung entfernt
change-described = { $by ->
        [me] Du hast
       *[other] { $who } hat
    } die Beschreibung geändert
change-role = { $by ->
        [me] Du hast
       *[other] { $who } hat
    } { $to ->
        [me] dich
       *[other] { $whom }
    } zum { $role } gemacht
change-policy = { $by ->
        [me] Du hast
       *[other] { $who } hat
    } geändert, was Mitglieder dürfen
change-other = { $by ->
        [me] Du hast
       *[other] { $who } hat
    } die Gruppe geändert
