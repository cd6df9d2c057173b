# The words of the terminal client in German. The translation is machine-made.

## The screen

too-small = zu klein
you = du
a-group = eine Gruppe
head-unread = {$count} ungelesen
connecting = verbinde …
connected = verbunden
connection-lost = keine Verbindung; was du schreibst, bleibt erhalten
bots-read = { $count ->
    [one] { $names } ist ein Bot: Wer ihn betreibt, liest diesen Chat
   *[other] { $names } sind Bots: Wer sie betreibt, liest diesen Chat
}
server-busy = Der Server ist ausgelastet. Deine Nachrichten werden gesendet.
dismiss-hides = {$sentence} (/dismiss blendet das aus)
dismiss-shows-next = {$sentence} (/dismiss zeigt die nächste Warnung)
foot = Tab Liste · ↑ ändern · Umschalt-Tab Nachrichten · /help · Strg-C Ende
foot-newer = ↓ neuere Nachrichten unten: Bild ab, Esc
foot-selecting = r Antwort · 1-6 + Reaktion · e ändern · d löschen · f weiter · s sichern · w
choose-conversation = Wähle einen Chat: Tab für die Liste, /to NAME für jemand Neues
not-encrypted = unverschlüsselt
encrypted-from-next = ab deiner nächsten Nachricht
escape-closes = Esc schließt
no-conversations = Noch keine Chats
list-writing = schreibt …
is-writing = schreibt …
users-writing = { $count ->
    [one] {$users} schreibt …
   *[other] {$users} schreiben …
  }
list-invited = du bist eingeladen
about-invited = du bist eingeladen: /accept oder /leave
not-in-group = du bist nicht mehr dabei
members = { $count ->
    [one] 1 Mitglied
   *[other] {$count} Mitglieder
  }
online = online
last-seen = zuletzt gesehen {$when}
were-writing = Du hast gerade geschrieben: {$text}

## Times and sizes

today = Heute
yesterday = Gestern
part-weekday = { $weekday ->
    [Mon] Montag
    [Tue] Dienstag
    [Wed] Mittwoch
    [Thu] Donnerstag
    [Fri] Freitag
    [Sat] Samstag
   *[Sun] Sonntag
  }
part-month = { $month ->
    [Jan] Januar
    [Feb] Februar
    [Mar] März
    [Apr] April
    [May] Mai
    [Jun] Juni
    [Jul] Juli
    [Aug] August
    [Sep] September
    [Oct] Oktober
    [Nov] November
   *[Dec] Dezember
  }
short-weekday = { $weekday ->
    [Mon] Mo
    [Tue] Di
    [Wed] Mi
    [Thu] Do
    [Fri] Fr
    [Sat] Sa
   *[Sun] So
  }
day-of-this-year = {part-weekday}, {$day}. {part-month}
day-of-other-year = {$day}. {part-month} {$year}
just-now = gerade eben
minutes-ago = { $count ->
    [one] vor einer Minute
   *[other] vor {$count} Minuten
  }
today-at = heute um {$time}
yesterday-at = gestern um {$time}
day-at = {$day} um {$time}
minutes = {$count} Minuten
hours = { $count ->
    [one] 1 Stunde
   *[other] {$count} Stunden
  }
days = { $count ->
    [one] 1 Tag
   *[other] {$count} Tage
  }
bytes = {$count} Byte
size = {$whole},{$tenths} {$unit}

## Items of a conversation

part-by = { $own ->
    [true] du hast
   *[false] {$by} hat
  }
part-whom = { $is_me ->
    [true] dich
   *[false] {$user}
  }
change-created = {part-by} die Gruppe „{$title}“ erstellt
change-invited = {part-by} {part-whom} eingeladen
change-added = {part-by} {part-whom} hinzugefügt
change-joined = {part-by} die Einladung angenommen
change-removed = {part-by} {part-whom} entfernt
change-left = {part-by} die Gruppe verlassen
change-left-to = {part-by} die Gruppe verlassen und an {part-whom} übergeben
change-renamed = {part-by} die Gruppe „{$title}“ genannt
change-described = {part-by} die Beschreibung der Gruppe geändert
change-role = {part-by} {part-whom} neu eingestuft: {role}
change-policy = {part-by} geändert, was die Gruppe erlaubt
change-webhook-added = {part-by} den Webhook „{$name}“ hinzugefügt
change-webhook-removed = {part-by} den Webhook „{$name}“ entfernt
change-webhook-removed-by-operator = Die Verwaltung hat den Webhook „{$name}“ entfernt
webhook-label = {$name} · Webhook · nicht Ende-zu-Ende-verschlüsselt
webhook-short = Webhook {$name}
webhooks = Webhooks
webhook-item = {$name}, hinzugefügt von {$user}
webhook-refused = letzte abgelehnte Meldung ({$day}, {$time}): {$reason ->
    [too_large] Sie war größer als 4 MiB
    [too_many] Es waren zu viele auf einmal
    [no_text] Sie hatte keinen Text
   *[unreadable] Sie war nicht im Format von Slack
  }
no-webhooks = Diese Gruppe hat keine Webhooks. Ein Admin fügt einen mit /webhook add NAME hinzu.
webhook-url = Kopiere die neue URL jetzt, als eine Zeile. Sie wird nicht wieder gezeigt, und wer sie hat, kann hier schreiben.
role = { $role ->
    [owner] Leitung
    [admin] Admin
   *[member] Mitglied
  }
timer-set = {part-by} verschwindende Nachrichten auf {$time} gestellt
timer-off = {part-by} verschwindende Nachrichten ausgeschaltet
deleted-own = {part-by} eine Nachricht gelöscht
deleted-other = {part-by} eine Nachricht von {$user} gelöscht
deleted-notice = {part-by} eine Meldung eines Webhooks gelöscht
removed = Auf dem Server entfernt
damaged = Hier fehlen Nachrichten: Der Server kann sie nicht mehr lesen
quote-deleted = eine gelöschte Nachricht
quote-missing = eine Nachricht, die nicht auf diesem Gerät ist
edited = (geändert)
forwarded = Weitergeleitet
poll-single = Umfrage: eine Antwort mit /vote
poll-multiple = Umfrage: mehrere Antworten mit /vote
type-vote = Tippe die Nummern deiner Antworten, oder keine, um deine Stimme zurückzunehmen.
no-such-vote = Das ist keine Umfrage, oder sie hat diese Antwort nicht, oder sie erlaubt nur eine.
queued = in der Warteschlange
undelivered = nicht zugestellt
lost-by-server = vom Server verloren
unread = ungelesen
loading = lade …
older-need-connection = ältere Nachrichten werden geladen, sobald eine Verbindung besteht
nothing-written = noch nichts geschrieben

## Writing, and commands about messages

replying = Antwort an {$quote} · Esc bricht ab
editing = Du änderst deine Nachricht · Esc bricht ab
choose-recipient = Wähle, wem du schreibst: /to NAME, oder Tab für die Liste.
open-first = Öffne zuerst einen Chat: /to NAME, oder Tab für die Liste.
accept-first = Du bist eingeladen: erst /accept, oder /leave.
no-message = Dafür gibt es hier keine Nachricht. Umschalt-Tab wählt eine.
not-yours = Du kannst nur deine eigenen Nachrichten ändern.
no-file = Diese Nachricht hat keine Datei.
no-quote = Diese Nachricht zitiert keine andere.
confirm-deletion = Enter löscht diese Nachricht für alle. Esc behält sie.
type-reaction = Tippe ein Emoji, dann Enter. Dasselbe nimmt es zurück.
type-recipient = Tippe den Namen eines Chats aus der Liste, dann Enter.
type-folder = Enter speichert die Datei im aktuellen Ordner. Oder tippe einen Pfad.
type-command = Tippe einen Befehl für diese Nachricht, dann Enter.
forwarding = Wird an {$title} weitergeleitet.
fetching-message = Lade den Verlauf bis zu dieser Nachricht …
message-gone = Diese Nachricht ist nicht mehr in diesem Chat.
accepted = Eine Nachricht wurde angenommen und kann verloren gehen.
not-sent = Nicht gesendet: {$reason}. /resend versucht es erneut.
not-sent-to = Eine Nachricht an {$title} wurde nicht gesendet: {$reason}
nothing-failed = Hier ist nichts fehlgeschlagen.
not-written = Du hast hier nichts geschrieben.
receipts-of-own = Bestätigungen gibt es für deine eigenen Nachrichten, sobald sie gesendet sind.

## Files

keeps-metadata = Die Datei wird unverändert gesendet. Ein Bild oder Video behält seinen Aufnahmeort.
transfer-preparing = wird vorbereitet
transfer-running = {$percent} % von {$size}
transfer-interrupted = unterbrochen, neuer Versuch: {$reason}
transfer-cancel = /cancel bricht ab
transfer-failed = {$name}: {$reason}
transfer-keeps-location = {$name} wurde nicht gesendet: Ein Aufnahmeort darin lässt sich nicht entfernen. /original sendet die Datei unverändert.
transfer-as-file = {$name} lässt sich nicht als Bild senden. /original sendet die Datei unverändert, mit Metadaten.
saved = Gespeichert als {$path}
export-language = de
export-running = Export: {$percent} %. /cancel bricht ihn ab.
export-busy = Ein Export läuft. /cancel bricht ihn ab.
export-cancelled = Der Export ist abgebrochen.
export-lacks = Gespeichert als {$path}. In index.html steht, was fehlt.
export-no-room = In {$path} ist kein Platz für den Export. Keine Nachricht ist verloren.
no-transfer = Gerade wird keine Datei gesendet oder gespeichert.

## Search

gallery-title = Bilder und Dateien
search-title = Suche: {$text}
search-running = {$count} gefunden, suche weiter …
search-done = { $count ->
    [0] Nichts gefunden.
   *[other] {$count} gefunden. Enter öffnet einen Treffer.
  }
search-since = Nicht durchsucht: der Verlauf vor {$day}, der diesem Gerät fehlt.

## Other commands

done = Erledigt.
quiet-none = Du hast keine Ruhezeiten.
quiet-daily = Ruhezeit täglich von {$from} bis {$until} {$zone}
quiet-weekly = Deine Ruhezeiten sind je nach Tag verschieden. Der Web-Client zeigt sie.
quiet-paused = Benachrichtigungen pausieren bis {$day}, {$time}.
changed = Geändert.
renamed = Umbenannt.
revoked = Für immer beendet.
invited = Eingeladen.
added = Hinzugefügt.
member-removed = Entfernt.
joined = Du bist dabei.
left = Du bist ausgetreten.
handed-over = Übergeben.
unchanged = Das war schon so.
refused = Abgelehnt: {$reason}
blocked = { $on ->
    [true] Du nimmst von dieser Person keine Nachrichten mehr an.
   *[false] Du nimmst ihre Nachrichten wieder an.
  }
blocked-title = Blockierte Personen
blocked-folded = verborgen: du hast diese Person blockiert
confirm-report = Enter sendet diese Nachricht und deinen Kommentar an { $names }. Esc sendet nichts.
report-heading = Meldung. Diese Kopie ist meine Aussage; Iris kann sie nicht bestätigen.
report-direct = direkter Chat
report-sent = Deine Meldung ist unterwegs. /block { $user } blockiert die Person.
report-own = Diese Nachricht ist von dir.
report-nobody = Niemand sonst verwaltet diesen Server und könnte eine Meldung bekommen.
nobody-blocked = Du hast niemanden blockiert.
archived-shown = { $on ->
    [true] Mit den archivierten Chats.
   *[false] Ohne die archivierten Chats.
  }
only-direct = Das geht nur in Chats mit einer Person.
only-groups = Das geht nur in Gruppen; /group TITEL: NAME erstellt eine.
no-such-conversation = Kein Chat heißt „{$name}“; /to NAME beginnt einen.
ambiguous = Mehrere Chats passen: {$names}
all-read = Alles ist gelesen.
similar-name = Du kennst {$known}. Wenn du wirklich {$user} meinst, wiederhole es.
no-such-command = Es gibt kein /{$name}; /help zeigt alle Befehle.
policy-names = Die Regeln bestehen aus {$names}.
which-user = Wer? Namen haben 1 bis 64 Buchstaben, Ziffern oder . _ @ + -
which-title = Welcher Titel? Er darf nicht leer oder zu lang sein und keine Steuerzeichen enthalten.

## Restores of the server

restored = Der Server wurde aus einer Sicherung wiederhergestellt: Fehlende Nachrichten werden erneut gesendet.
lost-in = Der Server hat eine Nachricht an {$title} verloren. Dort sendet /resend sie erneut, /discard verwirft sie.
lost-here = Der Server hat verloren, was unten markiert ist: /resend sendet es erneut, /discard verwirft es.

## Panels

help = Hilfe
help-keys =
    Enter  senden          Alt-Enter  neue Zeile     Esc  abbrechen, zurück
    Hoch   letzte Nachricht ändern                   Strg-R  frühere Eingaben
    Tab    die Liste, oder Befehl, Name oder @Name ergänzen
    Umschalt-Tab           eine Nachricht mit Hoch und Runter wählen, dann:
                           r antworten, e ändern, d löschen, f weiterleiten, v abstimmen,
                           s Datei speichern, w wer sie gelesen hat, Enter zum Zitat,
                           1 👍  2 ❤️  3 😂  4 😮  5 😢  6 🙏  + anderes Emoji
    Strg-N, Strg-P         nächster, voriger Chat
    Bild auf, Bild ab      ältere, neuere Nachrichten     Strg-C  beenden
    Formatierung           **fett**  *kursiv*  ~~gestrichen~~  `Code`  > Zitat
help-opposite = das Gegenteil von /{$name}
members-title = Mitglieder
members-policy = Regeln: {$names}
members-count = {$members} Mitglieder, {$invited} eingeladen
member-invited = eingeladen
devices = Geräte
device-this = dieses Gerät
device-last-here = zuletzt hier {$when}
settings = Einstellungen
settings-receipts = andere sehen, was du gelesen hast, und umgekehrt
settings-last-seen = wer sieht, wann du da bist
settings-typing = andere sehen, dass du schreibst, und umgekehrt
receipts-title = Deine Nachricht
receipts-count = zugestellt: {$delivered} von {$members}, gelesen: {$read}
receipt-read = gelesen
receipt-delivered = zugestellt

## Descriptions of commands, by their names

command-to = jemandem schreiben
command-open = einen Chat der Liste öffnen
command-next = den nächsten Chat mit Ungelesenem öffnen
command-mentioned = ungelesene Nachrichten zeigen, die dich erwähnen
command-mark = diesen Chat als ungelesen markieren, oder alle als gelesen
command-search = in allen Chats auf diesem Gerät suchen
command-gallery = die Bilder und Dateien dieses Chats
command-reply = auf die letzte Nachricht antworten
command-react = auf die letzte Nachricht reagieren, oder das zurücknehmen
command-poll = eine Umfrage; ein + vor der Frage erlaubt mehrere Antworten
command-vote = abstimmen; ohne Nummer die Stimme zurücknehmen
command-edit = deine letzte Nachricht ändern
command-delete = deine letzte Nachricht für alle löschen
command-forward = die letzte Nachricht an einen Chat der Liste senden
command-file = eine Datei senden; Bilder und Videos ohne Aufnahmeort
command-original = eine Datei unverändert senden
command-save = die letzte Datei speichern
command-export = diesen Chat oder alle deine Daten als unverschlüsselte ZIP-Datei speichern
command-cancel = Senden oder Speichern einer Datei abbrechen
command-timer = neue Nachrichten verschwinden lassen, nach 1h bis 90d
command-receipts = wer deine letzte Nachricht erhalten und gelesen hat
command-resend = erneut senden, was fehlschlug oder verloren ging
command-discard = das stattdessen verwerfen
command-mute = kein Ton für diesen Chat, außer bei Erwähnungen
command-quiet = keine Benachrichtigung auf allen Geräten: täglich oder eine Weile
command-mentions = ob Erwähnungen trotz Stummschaltung melden
command-pin = oben anheften; oder die letzte Nachricht für alle anheften
command-archive = archivieren
command-archived = archivierte Chats zeigen oder verbergen
command-block = diese Person blockieren; sie kann es bemerken
command-report = eine Kopie einer Nachricht an die Verwaltung senden
command-blocked = die Personen, die du blockiert hast
command-group = eine Gruppe erstellen und Personen einladen
command-members = Mitglieder und Beschreibung dieser Gruppe
command-invite = jemanden in diese Gruppe einladen
command-add = jemanden hinzufügen, wenn die Regeln es erlauben
command-remove = jemanden entfernen
command-accept = die Einladung in diese Gruppe annehmen
command-leave = diese Gruppe verlassen, oder ablehnen
command-title = diese Gruppe umbenennen
command-describe = diese Gruppe beschreiben
command-role = owner übergibt die Gruppe
command-policy = was die Gruppe erlaubt; ohne Namen nichts Besonderes
command-webhook = die Webhooks dieser Gruppe zeigen, einen hinzufügen oder entfernen
command-settings = was andere über dich erfahren
command-set = das ändern
command-devices = deine Geräte
command-rename = eines davon benennen
command-revoke = eines beenden, das du nicht mehr nutzt; sonst /lost
command-dismiss = die Warnung oder den Hinweis oben ausblenden
command-help = diese Hilfe
command-quit = beenden; Ungesendetes wartet auf dich

## Refusals of the server, by their names

error-not_member = du bist nicht in dieser Gruppe
error-not_allowed = deine Rolle in dieser Gruppe erlaubt das nicht
error-not_accepted = diese Person nimmt deine Nachrichten nicht an
error-unknown_member = diese Person ist nicht in der Gruppe
error-unknown_conversation = hier wurde noch nichts geschrieben
error-unknown_device = du hast kein solches Gerät
error-group_full = die Gruppe ist voll
error-expired = das hat zu lange gewartet
error-busy = der Server ist ausgelastet
error-unavailable = der Server ist nicht erreichbar
error-rate_limited = das war zu oft in kurzer Zeit

## Encryption

kept-plain = Iris kann jetzt Ende-zu-Ende verschlüsseln. Dieses Gerät arbeitet wie bisher ohne. Um es dauerhaft einzuschalten, starte einmal mit --encrypt, auch auf deinen anderen Geräten.
or = oder
approve-on = Dieses Gerät sendet und empfängt, sobald es bestätigt ist. Bestätige es auf {$devices} mit dem Code {$code}
no-approver = Dieses Gerät sendet und empfängt, sobald es bestätigt ist, aber dafür ist kein anderes Gerät mehr da
device-removed = Dieses Gerät wurde aus deinen Geräten entfernt und sendet und empfängt nicht mehr
identity-reset = Jemand hat mit deinem Konto auf einem anderen Gerät neu angefangen. Wenn du das nicht warst, hat jemand Fremdes dein Konto, und nur /reset holt es zurück
ways-recover = Oder hier: /recover SCHLÜSSEL, oder /reset
ways-reset = Oder hier: /reset
ways-removed = So geht es weiter: /approval, /recover SCHLÜSSEL, oder /reset
approved = Dieses Gerät ist bestätigt.
no-recovery-key = Wenn du alle Geräte verlierst, verlierst du deinen Verlauf. /recovery verhindert das.
sign-out-last-keys = Du hast keinen Wiederherstellungsschlüssel. Wenn kein anderes deiner Geräte mehr funktioniert, ist dein Verlauf nach dem Abmelden für immer weg.
sign-out-question = Tippe ja, um dich trotzdem abzumelden. Jede andere Antwort behält dieses Gerät.
sign-out-yes = ja
sign-out-kept = nichts ist gelöscht: /recovery in einem Chat erzeugt einen Wiederherstellungsschlüssel
device-asks = Das Gerät {$device} hat sich als du angemeldet. Wenn es deins ist, tippe /approve und den Code von seinem Bildschirm. Sonst: /refuse {$device}
old-server = Hinweis: {$reason}. Um unverschlüsselt zu schreiben, tippe in einem Chat /plain on, oder starte mit --plain.
ways-upgrade = Nach einer Aktualisierung und einem Start mit --encrypt geht es.
ways-plain = /plain on schreibt hier unverschlüsselt.
ways-plain-or-not = /plain on schreibt hier unverschlüsselt; /plain off verschlüsselt ohne sie.
sent-but = Gesendet, aber {$reason}.
waits-accept = {$reason}: /accept {$user}
waits-admit = {$reason}: /encryption zeigt sie, /admit {$user} bestätigt sie
warning = Warnung: {$alarm}.
warning-not-admitted = Warnung: {$alarm}. Wenn die Person dazugehört, öffne die Gruppe und tippe /admit {$user}
identity-changed = {$user} hat auf einem neuen Gerät neu angefangen, oder jemand gibt sich dafür aus. Frag nach, dann: /accept {$user}
contact-device-added = {$user} hat ein Gerät hinzugefügt: {$device}. Du musst nichts tun.
own-device-added = Neu unter deinen Geräten: {$devices}. Wenn eines nicht deins ist: /lost GERÄT
recovery-key = Wiederherstellungsschlüssel
recovery-key-write = Schreib diesen Schlüssel jetzt auf: Er wird nicht noch einmal gezeigt.
recovery-key-use = Mit ihm liest ein neues Gerät von dir alle deine Nachrichten.
safety-number = Sicherheitsnummer
encryption = Verschlüsselung
device-approved = bestätigt
device-asking = bittet um Bestätigung
device-plain = verschlüsselt nicht
offline = offline
device-signed-out = abgemeldet
devices-of = Geräte von {$user}: {$devices}
number-changed = Die Nummer hat sich geändert. /accept {$user} nimmt das ohne Vergleich an.
number-compared = Du hast diese Nummer verglichen.
number-compare = Frag {$user} persönlich oder am Telefon. Wenn die Nummer gleich ist: /compared yes
is-encrypted = Nachrichten sind Ende-zu-Ende verschlüsselt: Der Server kann sie nicht lesen.
is-plain = Nachrichten sind unverschlüsselt. /plain off beendet das.
will-be-encrypted = Ab deiner nächsten Nachricht wird Ende-zu-Ende verschlüsselt.
without-keys = Noch ohne ein Gerät, das mitlesen kann: {$users}
not-admitted = Kann erst mitlesen, wenn ein Mitglied /admit und den Namen tippt: {$users}
confirmed-by = Die Mitglieder wurden zuerst von {$user} genannt.
unconfirmed = Deine Nachrichten warten, bis du diese Mitglieder bestätigst: {$users}
unconfirmed-admit = Wenn alle hierher gehören: /admit {$user}
undecrypted = {$count} Nachrichten erscheinen von selbst, sobald ihre Absender online waren.
own-keys-changed = Deine Schlüssel haben sich geändert, weil du auf einem Gerät neu angefangen hast.
keys-changed = Die Schlüssel von {$user} haben sich geändert, wie bei einem Neuanfang auf einem neuen Gerät.
past-given = {$by} hat die früheren Nachrichten für {$user} freigegeben.
past-closed = Falls du frühere Nachrichten nicht lesen kannst, kann jemand hier sie freigeben.
past-added = {$user} hat seitdem {$added} hinzugefügt. Die Freigabe gilt dann auch dafür.
past-offer = Wenn du sicher bist, dass es {$user} ist, gib die früheren Nachrichten frei: /agree {$user}
doubtful = von einem verlorenen oder unbekannten Gerät, also vielleicht von jemand anderem
doubt-edit = auf einem verlorenen oder unbekannten Gerät bearbeitet
doubt-deletion = auf einem verlorenen oder unbekannten Gerät gelöscht
doubt-reaction = Reaktion von einem verlorenen oder unbekannten Gerät
doubt-earlier = Davor: { $text }
body-waiting = Warte auf diese Nachricht (Absender: {$author})
body-encrypted = Eine verschlüsselte Nachricht, die dieses Gerät ohne --encrypt nicht lesen kann (Absender: {$author})
body-no-key = Diese Nachricht wurde nicht für dieses Gerät geschrieben (Absender: {$author})
body-rejected = Eine Nachricht ist gefälscht oder kam unverschlüsselt und bleibt verborgen (angeblicher Absender: {$author})
body-unsupported = Diese Nachricht braucht eine neuere Version von Iris (Absender: {$author})
body-other = Diese Nachricht ist kein Text (Absender: {$author})
reset-warning = Andere Geräte enden, Kontakte erfahren es, Verlauf kann verloren gehen. Wenn ja: /reset identity
does-not-encrypt = Dieses Gerät verschlüsselt nicht. Starte es mit --encrypt, um das zu ändern.
look-first = Sieh sie dir zuerst an: /safety NAME
open-group-first = Öffne zuerst die Gruppe.
choose-first = Wähle zuerst einen Chat: /to NAME
which-member = Mit welchem Mitglied? /safety NAME

## Sentences that the SDK and the line mode have in English

sdk-old-server = der Server ist zu alt für Ende-zu-Ende-Verschlüsselung: Nachrichten warten auf diesem Gerät, bis er aktualisiert ist
sdk-cannot-read = { $count ->
    [one] {$users} kann verschlüsselte Nachrichten nicht lesen: Das Programm verschlüsselt nicht
   *[other] {$users} können verschlüsselte Nachrichten nicht lesen: Ihre Programme verschlüsseln nicht
  }
sdk-first-keys = bis zur ersten Anmeldung von {$users} kann das vielleicht auch lesen, wer eingeladen hat oder den Server betreibt
sdk-without-keys = für {$users} ist das vielleicht erst lesbar, wenn ein anderes Mitglied online ist
sdk-webhooks-off = dieser Server erlaubt keine Webhooks: Frag, wer ihn betreibt
sdk-too-many-webhooks = eine Gruppe hat höchstens 10 Webhooks: Entferne zuerst einen
sdk-webhook-exists = die Gruppe hat schon einen Webhook dieses Namens: Wähle einen anderen
sdk-strict = { $on ->
    [true] Strenge Prüfungen sind an: Dieses Gerät fragt, bevor es an neue Schlüssel oder Gruppen schreibt
   *[false] Strenge Prüfungen sind aus
  }
sdk-brought-back = { $is_encrypted ->
    [true] {$user} war nicht mehr in der Gruppe, steht seit der Wiederherstellung des Servers wieder auf der Liste, kann aber nicht mitlesen
   *[false] {$user} war nicht mehr in der Gruppe, steht seit der Wiederherstellung des Servers wieder auf der Liste und kann mitlesen
  }
sdk-alarm-forked = der Server hat zwei verschiedene Gerätelisten von {$user} geliefert, und Iris behält die erste: Sag der Serververwaltung Bescheid
sdk-alarm-cut = der Server hat eine veraltete Geräteliste von {$user}: Wenn er nicht gerade wiederhergestellt wurde, sag der Serververwaltung Bescheid
sdk-alarm-key-event = eine Änderung im Namen von {$user}, wer diesen Chat lesen kann, war ungültig, und Iris hat sie ignoriert: Du musst nichts tun
sdk-alarm-forged = eine Nachricht im Namen von {$user} ist gefälscht, und Iris hat sie verborgen: Sag der Serververwaltung Bescheid
sdk-alarm-plain = eine Nachricht im Namen von {$user} kam unverschlüsselt, kann also von jedem stammen, und Iris hat sie verborgen: Sag der Serververwaltung Bescheid
sdk-alarm-transcript = der Server hat dir und {$user} in diesem Chat verschiedene Nachrichten gezeigt: Gleicht wichtige ab, und sag der Serververwaltung Bescheid
sdk-alarm-not-admitted = der Server führt {$user} in dieser Gruppe, aber kein Mitglied hat die Person eingelassen, also kann sie nicht mitlesen
sdk-wait-no-keys = {$user} hat noch kein Gerät für verschlüsselte Nachrichten: Deine wird von selbst gesendet, sobald es eines gibt
sdk-wait-identity = {$user} hat auf einem neuen Gerät neu angefangen, oder jemand gibt sich dafür aus. Frag nach; deine Nachricht wird gesendet, wenn du das annimmst
sdk-wait-not-approved = dieses Gerät ist noch nicht bestätigt: Deine Nachricht wird danach gesendet
sdk-wait-not-admitted = noch hat dich kein Mitglied in diese Gruppe eingelassen: Bitte eines darum, dann wird deine Nachricht gesendet
sdk-wait-unconfirmed = deine Nachricht wartet, bis du bestätigst, dass {$user} und die anderen Mitglieder in diese Gruppe gehören
sdk-wrong-code = kein neues Gerät zeigt diesen Code: Vergleiche ihn mit dem auf dessen Bildschirm
sdk-wrong-recovery-key = das ist nicht dein Wiederherstellungsschlüssel: Prüfe deine Eingabe
sdk-no-recovery-key = du hast keinen Wiederherstellungsschlüssel: Bestätige dieses Gerät auf einem anderen, oder fang neu an
sdk-has-recovery-key = du hast schon einen Wiederherstellungsschlüssel: Gib ihn an, um ihn zu ersetzen
sdk-not-approved = dieses Gerät ist noch nicht bestätigt: Bestätige es auf einem anderen oder mit deinem Wiederherstellungsschlüssel
sdk-no-such-device = kein Gerät mit diesem Namen wartet auf Bestätigung
sdk-too-many-devices = du hast zu viele Geräte: Entferne eines, das du nicht mehr benutzt
sdk-device-list-unusable = deine Geräteliste ist voll oder passt nicht zu der des Servers: Fang auf diesem Gerät neu an
sdk-no-keys = diese Person hat noch kein Gerät für verschlüsselte Nachrichten: Versuche es, wenn sie sich angemeldet hat
sdk-safety-number-changed = diese Person hat neu angefangen, oder jemand gibt sich für sie aus: Vergleiche oder akzeptiere zuerst die neue Sicherheitsnummer
sdk-already-encrypted = dieser Chat ist verschlüsselt und bleibt es
sdk-not-member = diese Person ist nicht in der Gruppe: Füge sie zuerst hinzu
sdk-keys-unavailable = dieses Gerät kann in diesem Chat noch nicht schreiben: Versuche es, wenn ein anderes Mitglied online war
sdk-no-earlier-keys = du hast die Nachrichten nicht, die dieser Person fehlen: Frage jemanden, der schon länger in diesem Chat ist
sdk-unconfirmed = du musst noch bestätigen, wer in diese Gruppe gehört: Sieh dir die Mitglieder an und lass sie ein
sdk-error-unknown_user = niemand heißt so, oder das Konto ist gesperrt
sdk-error-encryption_required = hier sind nur verschlüsselte Nachrichten erlaubt, also starte mit --encrypt
sdk-error-unknown_opcode = der Server ist dafür zu alt
sdk-error-invalid_body = die Nachricht ist leer oder zu lang
sdk-error-invalid_reaction = das sind zu viele Reaktionen, oder eine ist zu lang
sdk-error-invalid_timer = die Zeit liegt zwischen 1 Stunde und 90 Tagen
sdk-error-not_supported = das braucht Ende-zu-Ende-Verschlüsselung und einen fertig aktualisierten Server: Sende stattdessen Text
sdk-error-unknown_message = die Nachricht gibt es nicht, oder sie wurde gelöscht oder ist verschwunden
sdk-error-before_new_keys = die Nachricht ist älter als die neuen Schlüssel: Niemand kann sie bearbeiten, und alles andere braucht eine Freigabe der früheren Nachrichten
sdk-error-invalid_poll = eine Umfrage hat eine Frage mit bis zu 300 Zeichen und 2 bis 8 verschiedene Antworten mit bis zu 100, jede in einer Zeile
sdk-error-poll_not_editable = eine Umfrage lässt sich nicht ändern: Lösche sie und erstelle eine neue
sdk-error-too_many_edits = die Nachricht wurde zu oft geändert: Lösche sie und sende eine neue
sdk-error-upload_gone = der Server hat die hochgeladene Datei verworfen, nach zwei Tagen oder bei einer Wiederherstellung: Sende sie noch einmal
sdk-error-file_unreadable = die Datei lässt sich nicht lesen ({$detail})
sdk-error-file_unwritable = die Datei lässt sich nicht schreiben ({$detail})
sdk-error-file_exists = die Datei gibt es schon, und sie wird nicht überschrieben: Wähle einen anderen Namen oder einen Ordner
sdk-error-file_too_large = die Datei ist größer als 100 MiB
sdk-error-file_damaged = die Datei ist beschädigt oder unvollständig und wurde nicht gespeichert: Lass sie dir noch einmal senden
sdk-error-file_gone = der Server hat die Datei nicht mehr
sdk-error-files_off = dieser Server nimmt keine Dateien an
sdk-error-user_quota = dein Tageskontingent für Dateien ist aufgebraucht
sdk-error-conversation_quota = das Kontingent dieses Chats für Dateien ist aufgebraucht
sdk-error-disk_full = der Server hat keinen Platz für Dateien
sdk-error-too_many_uploads = zu viele Dateien warten auf ihre Nachricht
sdk-error-cancelled = die Übertragung wurde abgebrochen
sdk-command-encryption = wie dieser Chat geschützt ist
sdk-command-safety = die Sicherheitsnummer, zum Vergleich mit dieser Person
sdk-command-compared = die zuletzt gezeigte Nummer stimmt überein
sdk-command-accept = weiter an jemanden schreiben, der neu angefangen hat
sdk-command-admit = ein Mitglied mitlesen lassen, oder die Mitglieder bestätigen
sdk-command-strict = vor neuen Gruppen und geänderten Schlüsseln fragen
sdk-command-plain = hier unverschlüsselt schreiben, solange das noch geht
sdk-command-approve = dein neues Gerät mit diesem Code einlassen
sdk-command-refuse = ein Gerät beenden, das um Bestätigung bittet
sdk-command-lost = ein verlorenes Gerät beenden und seine Nachrichten markieren, oder die der letzten Tage
sdk-command-agree = die früheren Nachrichten für jemanden freigeben, der neu angefangen hat
sdk-command-recovery = einen Wiederherstellungsschlüssel erzeugen oder ersetzen
sdk-command-recover = dieses Gerät mit dem Wiederherstellungsschlüssel einlassen
sdk-command-approval = nach dem Entfernen erneut um Bestätigung bitten
sdk-command-reset = nur mit diesem Gerät neu anfangen

## Open groups and pins

asked-to-join = Du wirst eingelassen, sobald ein Mitglied online ist.
list-asking = wartet auf Einlass
open-group = offene Gruppe
open-groups = Offene Gruppen
open-group-item = {$title}  ({$members}{ $relation ->
    [member] , du bist dabei
    [asking] , du wartest auf Einlass
    [removed] , nur ein Admin kann dich zurückholen
   *[outside] {""}
  })
no-open-groups = Noch ist keine Gruppe offen.
how-to-join = Mit /join TITLE trittst du bei.
open-groups-incomplete = Ein Teil des Servers hat nicht geantwortet, deshalb können Gruppen fehlen.
no-such-open-group = Keine offene Gruppe heißt {$name}. /browse zeigt alle.
confirm-opening = Dann können alle in der Organisation alles lesen, auch frühere Nachrichten. Das kann auch, wer Konten anlegen kann. Tippe /access open yes.
opening-announcement = Ich habe diese Gruppe geöffnet. Alle in der Organisation können beitreten und alle Nachrichten lesen.
change-asked = {part-by} um Einlass gebeten
change-opened = {part-by} die Einstellungen geändert: Die Gruppe ist für alle offen
change-history-open = {part-by} die Einstellungen geändert: Neue Mitglieder sehen ältere Nachrichten
change-history-shared = {part-by} die älteren Nachrichten für die Gruppe freigegeben
change-closed = {part-by} die Einstellungen geändert: Die Gruppe ist nicht mehr für alle offen
pins-title = Angeheftete Nachrichten
no-pins = Hier ist keine Nachricht angeheftet.
pins-fetching = Ältere angeheftete Nachrichten werden geladen. Versuche /pins gleich noch einmal.
message-pinned = { $on ->
    [true] Wird für alle angeheftet. /pins zeigt die Liste.
   *[false] Wird gelöst.
  }
command-pins = die angehefteten Nachrichten dieses Gesprächs
command-browse = die Gruppen, denen alle beitreten dürfen
command-join = einer offenen Gruppe beitreten
command-access = die Gruppe samt Verlauf für alle öffnen, oder sie schließen
command-share = ältere Nachrichten allen Mitgliedern zeigen, jetzigen und neuen
