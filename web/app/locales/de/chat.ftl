# The list of chats, and the search.

list-chats = Chats
list-all-chats = Alle Chats
list-archived = Archiviert
list-settings = Einstellungen
list-new-chat = Neuer Chat
list-search = Suchen
list-search-label = Chats durchsuchen
list-server-too-old = Der Server ist zu alt zum Verschlüsseln. Deine Nachrichten warten, außer du sendest sie unverschlüsselt.
list-offline = Offline. Nachrichten werden gesendet, sobald du wieder verbunden bist.
list-connecting = Verbinden …
list-catching-up = Neue Nachrichten werden geladen …
list-caught-up = bisher { $count }
list-mentioned = Du wurdest erwähnt
list-unread = { $count } ungelesen
list-marked-unread = Als ungelesen markiert
list-only-unread = Ungelesen
list-unread-chats = { $count ->
    [0] Nichts ist ungelesen.
    [one] 1 ungelesener Chat
   *[other] { $count } ungelesene Chats
}
list-mark-all-read = Alle als gelesen markieren
list-draft = Entwurf:
list-lost = Auf dem Server verloren
list-invited = Du bist eingeladen
list-unreadable = Eine Nachricht, die der Server nicht lesen kann
list-no-messages = Noch keine Nachrichten
list-loading = Chats werden geladen
list-no-archived = Keine archivierten Chats.
list-no-chats = Noch keine Chats.
list-start = Chat beginnen
search-in-chat = In diesem Chat suchen
search-text = Gesuchter Text
search-position = { $at } von { $count }
search-none = Keine
search-older = Älter
search-newer = Neuer
search-end = Suche beenden
search-from = Verfasst von
search-from-anybody = Von allen
search-from-you = Von dir
search-in = Chat
search-in-all = In allen Chats
search-colleagues = Weitere Personen
search-messages = Nachrichten
search-running = Suche läuft …
search-nothing = Nichts gefunden für „{ $text }“.
search-count =
    { $count ->
        [one] 1 Nachricht gefunden
       *[other] { $count } Nachrichten gefunden
    }
search-newest-only = Das sind die neuesten { $count } Treffer. Gib mehr ein, um ältere zu finden.
search-since = Durchsucht bis { $time }. Ältere Nachrichten sind noch nicht auf diesem Gerät.

# The open chat.

chat-with = Chat mit { $name }
chat-about = Über { $name }
chat-info = Info
chat-unnamed-group = Gruppe
chat-members =
    { $count ->
        [one] 1 Mitglied
       *[other] { $count } Mitglieder
    }
chat-online = online
chat-no-connection = Verbinden …
chat-suspended = Konto gesperrt
chat-typing = schreibt …
chat-typing-names =
    { $count ->
        [one] { $names } schreibt …
       *[other] { $names } schreiben …
    }
chat-invited = Du bist in diese Gruppe eingeladen.
chat-join = Beitreten
chat-decline = Ablehnen
chat-decline-title = Einladung ablehnen?
chat-decline-text = Um „{ $name }“ später beizutreten, brauchst du eine neue Einladung.
chat-decline-verb = Einladung ablehnen
chat-gone = Du bist nicht mehr in dieser Gruppe.
chat-blocked = Du hast { $name } blockiert.
chat-unblock = Freigeben
chat-only-admins = In dieser Gruppe schreiben nur Admins.
chat-none-open = Kein Chat ist geöffnet
chat-pick = Wähle einen Chat
chat-pick-hint = Deine Chats stehen links.
chat-hello = Hallo, { $name }
chat-hello-hint = Schreib allen auf diesem Server. Du brauchst nur ihren Namen.
chat-messages-with = Nachrichten mit { $name }
chat-loading-messages = Nachrichten werden geladen
chat-say-hello = Sag { $name } Hallo
chat-beginning = Der Anfang deines Chats mit { $name }
chat-beginning-of-group = Der Anfang von { $name }
chat-notes = Notizen für mich
chat-notes-beginning = Was du hier schreibst, sieht niemand sonst. Es ist auf all deinen Geräten.
chat-to-mention = Zur nächsten Erwähnung
chat-unread-line = Neue Nachrichten
chat-new-message = Neue Nachricht
chat-new-messages = { $count } neue Nachrichten
chat-to-newest = Zur neuesten Nachricht
chat-fetching = Ältere Nachrichten werden geholt …
chat-fetching-left = noch { $count }
chat-older-offline = Ältere Nachrichten kommen, sobald du wieder online bist.
chat-jump-offline = Diese Nachricht ist nicht auf diesem Gerät. Versuche es wieder, wenn du online bist.
chat-jump-gone = Diese Nachricht ist nicht verfügbar.
chat-drop = Dateien hier ablegen, um sie an { $name } zu senden
chat-plain-text-ends = Ältere Nachrichten sind nicht verschlüsselt. Ab hier sind sie es.
chat-review = Prüfen
chat-brought-back = { $name } war nicht mehr in dieser Gruppe, steht aber noch in der Sicherung, aus der der Server wiederhergestellt wurde. Die Person liest mit, bis sie erneut entfernt wird.
chat-brought-back-encrypted = { $name } war nicht mehr in dieser Gruppe, steht aber noch in der Sicherung, aus der der Server wiederhergestellt wurde. Die Person kann nicht lesen, was du schreibst.
chat-restored = Der Server wurde aus einer Sicherung wiederhergestellt. Fehlende Nachrichten kommen zurück, sobald sich ihre Absender verbinden.
chat-connected-again = Wieder verbunden
chat-send-failed = Eine Nachricht an { $name } konnte nicht gesendet werden
chat-change-failed = Deine Änderung im Chat mit { $name } wurde nicht ausgeführt. { $reason }

# Messages.

message-label = { $author }: { $text }, { $time }
message-you = Du
message-forwarded = Weitergeleitet
message-edited = bearbeitet
message-expires = Verschwindet am { $time }
message-deleted = Diese Nachricht wurde gelöscht
message-deleted-by-you = Du hast diese Nachricht gelöscht
message-deleted-by = { $name } hat diese Nachricht als Admin gelöscht
message-removed = Nachrichten auf dem Server entfernt
message-lost = Hier fehlen Nachrichten: Der Server kann sie nicht mehr lesen
message-unverified = Absender nicht bestätigt: { $text }
doubt-message = Von einem verlorenen oder unbestätigten Gerät gesendet
doubt-edit = Auf einem verlorenen oder unbestätigten Gerät bearbeitet
doubt-deletion = Auf einem verlorenen oder unbestätigten Gerät gelöscht
doubt-reaction = Reaktion von einem verlorenen oder unbestätigten Gerät
doubt-why = Das stammt vielleicht nicht von { $name }: Das Gerät wurde als verloren gemeldet oder ließ sich nicht bestätigen. Frag nach, bevor du dich darauf verlässt.
doubt-why-own = Das stammt vielleicht nicht von dir: Das Gerät wurde als verloren gemeldet oder ließ sich nicht bestätigen.
doubt-why-deletion = Vielleicht hatte jemand anderes dieses Gerät. Deshalb hat Iris die Nachricht hier behalten.
doubt-why-deleted = Vielleicht hatte jemand anderes dieses Gerät. Die Nachricht lässt sich nicht zurückholen.
doubt-why-reaction = Vielleicht hatte jemand anderes dieses Gerät. An der Nachricht selbst besteht kein Zweifel.
doubt-earlier = Davor lautete die Nachricht:
message-own-no-key = Dieses Gerät kann diese Nachricht nicht öffnen.
message-other-kind = Nachricht der Art { $kind }; dieses Programm kann sie nicht anzeigen.
unreadable-waiting = Diese Nachricht wird noch erwartet. Sie erscheint, sobald ihr Absender wieder online ist.
unreadable-no_key = Dieses Gerät kann diese Nachricht nicht öffnen. Wenn du sie brauchst, lass sie dir noch einmal senden.
unreadable-unsupported = Diese Version von Iris kann diese Nachricht nicht anzeigen.
unreadable-rejected = Nicht angezeigt: Diese Nachricht könnte gefälscht sein.
message-not-sent = Nicht gesendet. { $reason }
message-send-again = Erneut senden
message-discard = Löschen
message-yours-of = Deine Nachricht vom { $time }
message-lost-by-restore = Verloren, weil der Server aus einer Sicherung wiederhergestellt wurde.
deletion-yours-of = Deine Löschung vom { $time }
deletion-lost = Verloren, weil der Server aus einer Sicherung wiederhergestellt wurde. Andere sehen die Nachricht vielleicht noch.
deletion-lost-with-agreement = { deletion-lost } Du kannst sie nur löschen, wenn dir jemand die früheren Nachrichten gibt.
deletion-again = Erneut löschen
deletion-leave = Dabei belassen
message-copy-code = Code kopieren
message-not-copied = Dieser Browser lässt Iris nicht kopieren. Markiere den Text und kopiere ihn selbst.
ticks-waiting = Wird gesendet
ticks-queued = In der Warteschlange
ticks-sent = Gesendet
ticks-undelivered = Nicht zugestellt
ticks-delivered = Zugestellt
ticks-read = Gelesen
ticks-failed = Nicht gesendet
quote-jump = Zu dieser Nachricht springen
quote-missing = Nachricht nicht verfügbar
quote-deleted = Gelöschte Nachricht
reaction-by = { $emoji }: { $names }
reaction-others = { $count } weitere
reaction-added = Du hast mit { $emoji } reagiert
reaction-removed = Du hast { $emoji } zurückgenommen
reaction-too-many = Du kannst einer Nachricht { $count } Reaktionen geben. Nimm zuerst eine zurück.

# The menu of a message, and its dialogs.

menu-open = Nachrichtenmenü
menu-react = Reagieren
menu-all-emoji = Alle Emojis
menu-reply = Antworten
menu-edit = Bearbeiten
menu-copy = Text kopieren
menu-save = Datei speichern
menu-forward = Weiterleiten
menu-readers = Wer hat sie gelesen?
menu-reactions = Reaktionen
menu-delete = Für alle löschen
delete-title = Diese Nachricht löschen?
delete-own = Sie wird vom Server und von den Geräten aller entfernt, die jetzt in diesem Chat sind, und ein Hinweis steht an ihrer Stelle. Vielleicht hat sie schon jemand gelesen oder kopiert.
delete-as-admin = Diese Nachricht von { $name } wird vom Server und von den Geräten aller entfernt, die jetzt in diesem Chat sind. Alle Mitglieder sehen, dass du sie gelöscht hast.
forward-title = Weiterleiten an
forward-search = Chat oder Person finden
forward-no-chat = Kein Chat und niemand heißt so.
forward-done = Weitergeleitet an { $names }
info-title = Über diese Nachricht
info-read-by = Gelesen von
info-delivered-to = Zugestellt an
info-counts = Gelesen von { $read } von { $members }. Wer Lesebestätigungen ausgeschaltet hat, zählt nicht mit.
info-loading = Der Server wird gefragt …
info-offline = Wer sie gelesen hat, siehst du, sobald du wieder online bist.

# Writing.

composer-placeholder = Nachricht
composer-label = Nachricht an { $name }
composer-send = Senden
composer-emoji = Emojis
composer-mention = Personen zum Erwähnen
composer-mention-all = Alle in dieser Gruppe
composer-replying = Antwort an { $name }
composer-replying-to-self = Antwort auf deine Nachricht
composer-editing = Nachricht bearbeiten
composer-cancel-reply = Antwort abbrechen
composer-cancel-edit = Bearbeiten abbrechen
emoji-search = Emoji suchen
emoji-tone = Hautfarbe
emoji-loading = Emojis werden geladen …
emoji-failed = Die Emojis sind nicht angekommen. Prüfe deine Verbindung und öffne sie erneut.
emoji-found =
    { $count ->
        [one] 1 Emoji gefunden
       *[other] { $count } Emojis gefunden
    }

# Disappearing messages.

timer-setting = Verschwindende Nachrichten
timer-hint = Neue Nachrichten werden so lange nach dem Senden für alle gelöscht.
timer-admins-only = Nur Admins können das ändern.
timer-off = Aus
timer-mark = Verschwindende Nachrichten: { $duration }
timer-set-by = { $name } hat verschwindende Nachrichten auf { $duration } gestellt
timer-set-by-you = Du hast verschwindende Nachrichten auf { $duration } gestellt
timer-off-by = { $name } hat verschwindende Nachrichten ausgeschaltet
timer-off-by-you = Du hast verschwindende Nachrichten ausgeschaltet

# Refusals of replies, reactions, edits, deletions and timers.

error-not_supported = Das braucht einen verschlüsselten Chat und einen aktuellen Server.
error-unknown_message = Diese Nachricht ist nicht mehr im Chat.
error-too_many_edits = Eine Nachricht lässt sich 30-mal bearbeiten. Schreibe eine neue.
error-invalid_reaction = Eine Nachricht nimmt bis zu 8 Reaktionen von dir an.
error-invalid_timer = Ein Timer dauert 1 Stunde bis 90 Tage.
bot-mark = Bot
bot-mark-meaning = Bot: Wer ihn betreibt, liest diesen Chat
bot-reads-this-chat = { $count ->
    [one] { $names } ist ein Bot: Wer ihn betreibt, liest diesen Chat
   *[other] { $names } sind Bots: Wer sie betreibt, liest diesen Chat
}
