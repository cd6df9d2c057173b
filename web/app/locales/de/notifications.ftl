# Notifications of the system

notify-count =
    { $count ->
        [one] Neue Nachricht
       *[other] { $count } neue Nachrichten
    }
notify-count-from =
    { $count ->
        [one] Neue Nachricht von { $name }
       *[other] { $count } neue Nachrichten, die letzte von { $name }
    }
notify-deleted = Eine Nachricht wurde gelöscht
notify-test = Das ist ein Test. Benachrichtigungen funktionieren auf diesem Gerät.

# The offer and the settings

notify-offer-label = Angebot von Benachrichtigungen
notify-offer = Möchtest du von Nachrichten erfahren, wenn diese Seite geschlossen ist?
notify-offer-home-screen = Möchtest du von Nachrichten erfahren, wenn Iris geschlossen ist? { notify-home-screen }
notify-offer-yes = Benachrichtige mich
notify-offer-no = Nein, danke
notify-offer-close = Schließen
notify-home-screen = Tippe auf „Teilen“ und dann auf „Zum Home-Bildschirm“. Öffne Iris von dort, melde dich an und schalte Benachrichtigungen ein.
notify-switch = Benachrichtigungen
notify-unsupported = Dieser Browser unterstützt sie nicht.
notify-denied = Dein Browser blockiert sie für diese Seite.
notify-not-in-front = Wenn diese Seite nicht im Vordergrund ist.
notify-reach-on = Auch wenn diese Seite geschlossen ist.
notify-reach-not-in-browser = Nur solange diese Seite offen ist: Dieser Browser hat keinen Push-Dienst oder erreicht ihn nicht.
notify-reach-not-on-server = Nur solange diese Seite offen ist: Dieser Server sendet keine.
notify-reach-no-answer = Der Server kennt diese Einstellung noch nicht. Er bekommt sie, wenn sich diese Seite wieder verbindet.
notify-shows = Inhalt
notify-shows-hint = Auf diesem Gerät. Verschwindende Nachrichten zeigen nie ihren Text.
notify-detail-text = Absender und Text
notify-detail-sender = Absender
notify-detail-nothing = Nichts
notify-mentions = Bei Erwähnungen benachrichtigen
notify-mentions-hint = Obwohl dieser Chat stummgeschaltet ist.

# The test

notify-send-test = Test an meine Geräte senden
notify-sending = Wird gesendet …
notify-this-browser = Dieser Browser
notify-test-failed = Der Test ist fehlgeschlagen
notify-result-sent = Gesendet. Wenn nichts erscheint, sieh in den Benachrichtigungseinstellungen des Geräts nach.
notify-result-not_subscribed = Nicht gesendet. Dort sind keine Benachrichtigungen eingerichtet.
notify-result-gone = Sein Push-Dienst hat das Abonnement beendet. Das Gerät erneuert es, sobald Iris dort offen ist.
notify-result-refused = Sein Push-Dienst hat die Benachrichtigung abgelehnt.
notify-result-unreachable = Der Server erreicht seinen Push-Dienst nicht. Sag es denen, die diesen Server betreiben.
notify-result-not_allowed = Der Server darf seinen Push-Dienst nicht ansprechen. Sag es denen, die diesen Server betreiben.
notify-result-dropped = Der Server ist ausgelastet. Versuche es später noch einmal.

quiet-how-long = Wie lange
quiet-always = Immer
quiet-until = Bis { $time }
quiet-pause = Benachrichtigungen pausieren
quiet-off = Aus
quiet-hours = Ruhezeiten
quiet-daily = { $from } bis { $until }
quiet-by-program = Von einem Programm festgelegt
quiet-change = Ändern
quiet-change-label = Ruhezeiten ändern
quiet-text = Zu diesen Zeiten benachrichtigt dich keines deiner Geräte, auch nicht bei Erwähnungen. Nachrichten kommen trotzdem an.
quiet-each-day = Jeden Tag
quiet-from = Von
quiet-to = Bis
quiet-whole-days = Den ganzen Tag am
quiet-zone = Es gilt die Zeit von { $zone }.
quiet-other-zone = Bisher gilt die Zeit von { $before }. Nach dem Speichern gilt die von { $zone }.
quiet-save = Speichern
quiet-paused = Benachrichtigungen pausieren bis { $time }
quiet-now = Ruhezeit: keine Benachrichtigungen
