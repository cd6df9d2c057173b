# Single sign-on.

provider-sign-in-with = Mit { $provider } anmelden
provider-or = oder
provider-connection = Verbindung mit Single Sign-on
provider-sign-in-as-owner = Als Eigentümer mit Passwort oder Passkey anmelden
provider-confirm-with = Mit { $provider } bestätigen
provider-allow-window = Dieser Browser hat das Fenster blockiert. Erlaube Pop-ups für diese Seite, und versuche es noch einmal.
provider-confirmed = Du bist bestätigt
provider-close-window = Du kannst dieses Fenster schließen und im anderen weitermachen.
provider-has-not-worked = Das hat nicht geklappt
provider-back-to-iris = Zurück zu Iris
provider-connect = { $provider } verbinden
provider-is-connected = Dein Konto ist verbunden
provider-you-sign-in-there = Dort kannst du dich anmelden. Dein Zugang hier endet mit deinem Konto dort.
provider-does-not-bring-back = { $danger } Die Anmeldung mit { $provider } bringt sie nicht zurück.
api-provider_unavailable = Die Anmeldung deiner Organisation ist nicht erreichbar. Versuche es später noch einmal, oder sag der Serververwaltung Bescheid.
api-provider_refused = Die Anmeldung deiner Organisation hat dich nicht bestätigt. Versuche es noch einmal, oder sag der Serververwaltung Bescheid.
api-provider_required = Nutze die Anmeldung deiner Organisation.
api-visit_ended = Diese Anmeldung hat zu lange gedauert oder wurde in einem anderen Browser oder Tab begonnen. Beginne sie noch einmal.
api-not_connected = Du hast hier kein Konto, das mit dieser Anmeldung verbunden ist. Bitte um eine Einladung, oder melde dich anders an und verbinde es in den Einstellungen.
api-name_taken = Dein Benutzername ist hier vergeben. Ist das dein Konto, melde dich anders an und verbinde es in den Einstellungen. Sonst bitte um eine Einladung.
api-no_user_name = Die Anmeldung deiner Organisation gibt dir keinen Benutzernamen, der hier funktioniert. Bitte um eine Einladung.
api-connected_elsewhere = Diese Anmeldung ist hier mit einem anderen Konto verbunden.
api-other_person = Dieses Konto ist mit einer anderen Anmeldung verbunden als der, die du benutzt hast.
api-not_reauthenticated = Die Anmeldung deiner Organisation hat dich nicht um eine Bestätigung gebeten. Nimm ein Passwort oder einen Passkey, oder sag der Serververwaltung Bescheid.
