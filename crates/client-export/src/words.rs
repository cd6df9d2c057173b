//! The words of an export's pages, in English and German.

/// The name of each text, and the text in both languages. `{}` stands for a value.
#[rustfmt::skip]
const TEXTS: &[(&str, &str, &str)] = &[
    ("language", "en", "de"),
    ("title", "Export from Iris", "Export aus Iris"),
    ("user", "For {}", "Für {}"),
    ("exported", "Made on {}", "Erstellt am {}"),
    ("chats", "Chats", "Chats"),
    ("index", "Overview", "Übersicht"),
    ("older", "Older messages", "Ältere Nachrichten"),
    ("newer", "Newer messages", "Neuere Nachrichten"),
    ("newest", "newest messages", "neueste Nachrichten"),
    ("page", "Page {}. All times are in UTC.", "Seite {}. Alle Zeiten sind in UTC."),
    ("count-messages", "Messages: {}", "Nachrichten: {}"),
    ("count-files", "Files: {}", "Dateien: {}"),
    ("count-timed", "Disappearing messages, which are left out: {}", "Verschwindende Nachrichten, die ausgelassen sind: {}"),
    ("count-unreadable", "Messages that this device cannot open: {}", "Nachrichten, die dieses Gerät nicht öffnen kann: {}"),
    ("count-missing_files", "Files that are gone or damaged: {}", "Dateien, die fehlen oder beschädigt sind: {}"),
    ("count-gaps", "Gaps in the history: {}", "Lücken im Verlauf: {}"),
    ("partial", "You are no member, or the server has refused the history. Messages may be missing.", "Du bist kein Mitglied, oder der Server hat den Verlauf verweigert. Nachrichten können fehlen."),
    ("lost-by-restore", "A restore of the server has lost your message of {}.", "Eine Wiederherstellung des Servers hat deine Nachricht vom {} verloren."),
    ("own-data", "Your data on the server", "Deine Daten auf dem Server"),
    ("own-account", "Account", "Konto"),
    ("own-devices", "Devices", "Geräte"),
    ("own-settings", "Settings", "Einstellungen"),
    ("own-quiet_hours", "Quiet hours", "Ruhezeiten"),
    ("own-blocked", "Blocked people", "Blockierte Personen"),
    ("own-missing", "{}: not given by the server", "{}: vom Server nicht erhalten"),
    ("webhook", "webhook, not encrypted", "Webhook, nicht verschlüsselt"),
    ("plain", "not encrypted", "nicht verschlüsselt"),
    ("forwarded", "forwarded", "weitergeleitet"),
    ("edited", "edited", "bearbeitet"),
    ("unsent", "not sent yet", "noch nicht gesendet"),
    ("doubt-message", "from a lost or unverified device", "von einem verlorenen oder unbestätigten Gerät"),
    ("doubt-edit", "edited on a lost or unverified device", "auf einem verlorenen oder unbestätigten Gerät bearbeitet"),
    ("doubt-deletion", "deleted on a lost or unverified device", "auf einem verlorenen oder unbestätigten Gerät gelöscht"),
    ("doubt-reaction", "with a reaction from a lost or unverified device", "mit einer Reaktion von einem verlorenen oder unbestätigten Gerät"),
    ("earlier-text", "The text before that:", "Der Text davor:"),
    ("reply", "In reply to {}", "Antwort an {}"),
    ("file-missing", "The file {} is gone or damaged.", "Die Datei {} fehlt oder ist beschädigt."),
    ("poll", "Poll: {}", "Umfrage: {}"),
    ("votes", "Votes: {}", "Stimmen: {}"),
    ("deleted", "Deleted by {}", "Gelöscht von {}"),
    ("timer", "has set the timer for disappearing messages to {} h", "hat den Timer für verschwindende Nachrichten auf {} h gestellt"),
    ("timer-off", "has turned disappearing messages off", "hat verschwindende Nachrichten ausgeschaltet"),
    ("lost", "The server has lost messages here.", "Der Server hat hier Nachrichten verloren."),
    ("removed", "Messages were removed on the server here.", "Hier wurden auf dem Server Nachrichten entfernt."),
    ("unreadable", "This device cannot open the message.", "Dieses Gerät kann die Nachricht nicht öffnen."),
    ("webhook_added", "has added the webhook {}", "hat den Webhook {} hinzugefügt"),
    ("webhook_removed", "has removed the webhook {}", "hat den Webhook {} entfernt"),
    ("change", "has changed the group", "hat die Gruppe geändert"),
    ("change-created", "has created the group", "hat die Gruppe erstellt"),
    ("change-invited", "has invited {}", "hat {} eingeladen"),
    ("change-added", "has added {}", "hat {} hinzugefügt"),
    ("change-joined", "has joined", "ist beigetreten"),
    ("change-left", "has left", "hat die Gruppe verlassen"),
    ("change-removed", "has removed {}", "hat {} entfernt"),
    ("change-renamed", "has renamed the group to {}", "hat die Gruppe in {} umbenannt"),
    ("other", "A message of another kind, which only the JSON file has.", "Eine Nachricht anderer Art, die nur in der JSON-Datei steht."),
];

/// The words of one language.
#[derive(Clone, Copy)]
pub(crate) struct Words {
    is_german: bool,
}

impl Words {
    pub(crate) fn of(language: &str) -> Self {
        Self { is_german: language.starts_with("de") }
    }

    pub(crate) fn find(self, name: &str) -> Option<&'static str> {
        let (_, english, german) = TEXTS.iter().find(|(known, ..)| *known == name)?;
        Some(if self.is_german { german } else { english })
    }

    /// Returns a text that exists.
    pub(crate) fn get(self, name: &str) -> &'static str {
        let text = self.find(name);
        if text.is_none() {
            iris_client_base::defect("an export lacks a text");
        }
        text.unwrap_or_default()
    }

    /// Returns a text with a value in it.
    pub(crate) fn with(self, name: &str, value: &str) -> String {
        self.get(name).replace("{}", value)
    }
}
