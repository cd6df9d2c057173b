# Encryption, approval of devices, and recovery.

recovery-opens-messages-in-browser = Das öffnet deine Nachrichten in diesem Browser.
recovery-not-opened-messages-try = Das hat deine Nachrichten nicht geöffnet. Versuche einen der anderen Wege.
recovery-after-signing-in-on = Danach bringt die Anmeldung auf einem neuen Gerät deine Nachrichten zurück.
recovery-signs-in-but-cannot = Damit meldest du dich an, aber deine Nachrichten bringt es in diesem Browser nicht zurück.
recovery-i-do-not-any = Das habe ich nicht mehr
recovery-give-password-passkey-once = { $kind ->
        [password] Gib dieses Passwort einmal ein, damit es
       *[other] Benutze diesen Passkey einmal, damit er
    } deine Nachrichten auch danach zurückbringt.
warnings-keys-changed-happens-when = Deine Schlüssel haben sich geändert. Das passiert, wenn du per Link ein neues Passwort bekommst oder neu anfängst. Warst du das, musst du nichts tun.
warnings-keys-changed-happens-after = Die Schlüssel von { $name } haben sich geändert. Das passiert nach einem vergessenen Passwort, einer neuen Einladung oder einem Neuanfang. Du musst nichts tun.
warnings-has-added-device = { $name } hat ein Gerät hinzugefügt.
warnings-server-gives-conflicting-information = Der Server macht widersprüchliche Angaben über { $person ->
        [me] deine Geräte
       *[other] die Geräte von { $name }
    }. Iris ignoriert sie. Schreibe nichts Vertrauliches, bis die Serververwaltung das erklärt hat.
warnings-server-gives-outdated-information = Der Server macht veraltete Angaben über { $person ->
        [me] deine Geräte
       *[other] die Geräte von { $name }
    }. Iris ignoriert sie. Frag die Serververwaltung, ob er aus einer Sicherung wiederhergestellt wurde.
warnings-iris-blocked-attempt-in = Iris hat einen Versuch { $person ->
        [me] in deinem Namen
       *[other] im Namen von { $name }
    } blockiert, zu ändern, wer diesen Chat lesen kann. Sag der Serververwaltung Bescheid.
warnings-message-in-name-forged = Eine Nachricht { $person ->
        [me] in deinem Namen
       *[other] im Namen von { $name }
    } ist gefälscht, daher zeigt Iris sie nicht. Sag der Serververwaltung Bescheid.
warnings-message-in-name-came = Eine Nachricht { $person ->
        [me] in deinem Namen
       *[other] im Namen von { $name }
    } kam unverschlüsselt. Jeder könnte sie geschrieben haben, daher zeigt Iris sie nicht. Sag der Serververwaltung Bescheid.
warnings-devices-were-not-shown = Deinen Geräten wurden in diesem Chat nicht dieselben Nachrichten gezeigt. Vergleiche sie, um zu sehen, was fehlt.
warnings-were-not-shown-same = Dir und { $name } wurden in diesem Chat nicht dieselben Nachrichten gezeigt. Frag persönlich oder am Telefon, was fehlt.
warnings-server-listed-as-member = Der Server führt { $person ->
        [me] dich
       *[other] { $name }
    } als Mitglied, obwohl kein Mitglied das veranlasst hat. Dieser Chat bleibt unlesbar, bis ein Mitglied den Zutritt erlaubt.
warnings-cannot-read-encrypted-messages = Verschlüsselte Nachrichten sind für { $names } erst lesbar, wenn dort Iris aktualisiert oder die Verschlüsselung eingeschaltet ist.
warnings-not-signed-in-yet = { $names } { $count ->
        [one] hat sich noch nicht angemeldet und findet
       *[other] haben sich noch nicht angemeldet und finden
    } deine Nachrichten dann hier. Bis zur ersten Anmeldung kann womöglich mitlesen, wer die Einladung erstellt hat oder den Server betreibt.
warnings-not-set-up-for = { $names } { $count ->
        [one] ist
       *[other] sind
    } nicht für verschlüsselte Nachrichten eingerichtet. Deine kommen nach der Anmeldung oder einem Update von Iris an, sobald du online bist.
warnings-others = { $count } weitere
approval-new-device-can-read = Das neue Gerät kann deine Nachrichten jetzt lesen
approval-approval-of-this-browser = Bestätigung dieses Browsers
approval-no-connection-server-trying = Keine Verbindung zum Server. Neuer Versuch.
approval-your-messages-are-locked = Deine Nachrichten sind verschlossen
approval-only-own-devices-can = Nur deine eigenen Geräte können sie lesen, und du hast keines mehr, das diesen Browser hereinlassen könnte.
approval-to-get-your-messages = Um an deine Nachrichten zu kommen
approval-approve-this-browser = Diesen Browser bestätigen
approval-only-devices-approved-can = Nur Geräte, die du bestätigt hast, können deine Nachrichten lesen. Gib diesen Code in Iris auf einem Gerät ein, das sie hat:
approval-iris-is-open-on = Iris ist geöffnet auf: { $devices }
approval-if-device-signed-out = Wurde jenes Gerät abgemeldet, melde dich zuerst dort an.
approval-to-type-code = Um den Code einzugeben
approval-without-another-device = Ohne ein anderes Gerät
approval-lost-your-other-devices = Andere Geräte verloren?
approval-recovery-key-if-written = Dein Wiederherstellungsschlüssel, falls du ihn notiert hast
approval-use-recovery-key = Wiederherstellungsschlüssel verwenden
approval-otherwise-can-go-on = { $key ->
        [yes] Sonst kannst du
       *[other] Du kannst
    } ohne deine früheren Nachrichten weitermachen. Deine Chats und Gruppen bleiben.
approval-browser-not-approved-any = Dieser Browser ist nicht mehr bestätigt
approval-somebody-chosen-start-over = Jemand hat auf einem anderen Gerät, das als du angemeldet ist, „Neu anfangen“ gewählt. Warst du das nicht, sag der Serververwaltung Bescheid, ändere dein Passwort und fang hier neu an.
approval-removed-from-devices-so = Er wurde aus deinen Geräten entfernt und kann keine neuen Nachrichten lesen. Ein anderes deiner Geräte kann ihn wieder bestätigen.
approval-me-ask-for-approval = Das war ich: um Bestätigung bitten
approval-ask-for-approval = Um Bestätigung bitten
approval-device-signed-out-if = Das Gerät ist abgemeldet. War es nicht deines, ändere dein Passwort.
approval-has-signed-in-as = „{ $device }“ hat sich als du angemeldet
new-device-label = Neues Gerät
new-device-can-read = „{ $device }“ hat sich als du angemeldet und kann alle deine Nachrichten lesen.
new-device-mine = Das war ich
new-device-not-mine = Das war ich nicht
new-device-advice = Sperre „{ $device }“ als verloren oder gestohlen. Ändere dann dein Passwort oder deinen Passkey und gib an, dass jemand anderes Zugriff haben könnte.
approval-if-type-code-shows = Warst du das, gib den Code ein, den es zeigt, und es bekommt deine Nachrichten. Wenn nicht, lehne es ab.
approval-type-its-code = Code eingeben
approval-refuse = Ablehnen
approval-later = Später
approval-approve-device = Gerät bestätigen
approval-new-device-shows-code = Dein neues Gerät zeigt einen Code. Gib ihn hier ein, und das Gerät kann alle deine Nachrichten lesen, auch die alten. Gib nie einen Code ein, den dir jemand geschickt oder gesagt hat.
approval-code-on-new-device = Code auf dem neuen Gerät
limits-what-encryption-does-not = Was die Verschlüsselung nicht schützt
limits-what-server-still-sees = Was der Server noch sieht
limits-who-talks-whom-when = Wer mit wem spricht, und wann
limits-roughly-how-long-each = Wie lang jede Nachricht und jede Datei ungefähr ist
limits-names-descriptions-groups-their = Namen und Beschreibungen von Gruppen, ihre Mitglieder und Rollen
limits-name-names-devices = Deinen Namen und die Namen deiner Geräte
limits-what-received-read = Was du empfangen und gelesen hast
limits-when-online-or-typing = Wann du online bist oder tippst
limits-your-network-addresses = Deine Netzwerkadressen
limits-does-not-see-what = Er sieht nicht, was du schreibst. Deshalb sucht Iris auf deinem Gerät. Er erfährt, wen eine Nachricht erwähnt, und wann sie gelöscht wird oder verschwindet.
limits-your-devices-and-your = Deine Geräte und dein Passwort
limits-anybody-who-one-devices = Wer eines deiner Geräte oder deinen Wiederherstellungsschlüssel hat, kann alle deine Nachrichten lesen. Ebenso, wer dein Passwort oder deinen Passkey hat, sofern die Wiederherstellung damit nicht ausgeschaltet ist. Verlierst du ein Gerät, entferne es unter „Geräte“ als verloren.
limits-administrator = Unehrliche Administration
limits-administrator-takes-over = Die Administration kann ein Konto übernehmen, ebenso wer das Single Sign-on deiner Organisation betreibt. Sie können dann im Namen der Person schreiben und neue Nachrichten lesen, aber keine früheren, solange niemand sie freigibt. Du würdest eine Zeile sehen, dass sich die Schlüssel der Person geändert haben.
limits-dishonest-server = Ein unehrlicher Server
limits-could-pretend-be-somebody = Er könnte sich als jemand ausgeben, dem du noch nie geschrieben hast. Der Vergleich der Sicherheitsnummern deckt das auf.
limits-could-hold-back-messages = Er könnte Nachrichten zurückhalten oder im Verlauf weglassen.
limits-could-hide-member-or = Er könnte verbergen, dass ein Mitglied oder ein Gerät entfernt wurde. Diese könnten dann weiter lesen, was du schreibst.
limits-could-deliver-changed-version = Er könnte eine veränderte Fassung dieser Seite ausliefern, die deine Nachrichten verrät. Fürchtest du das, benutze den Terminal-Client aus einer Quelle, der du vertraust.
limits-also-good-to-know = Außerdem gut zu wissen
limits-reader-can-prove-others = Wer eine Nachricht liest, kann anderen beweisen, dass du sie geschrieben hast.
limits-protection-from-future-quantum = Der Schutz vor künftigen Quantencomputern ist nicht vollständig.
limits-no-independent-experts-reviewed = Unabhängige Fachleute haben diese Verschlüsselung noch nicht geprüft.
lock-not-encrypted = Nicht verschlüsselt
lock-encryption-off-in-browser = Die Verschlüsselung ist in diesem Browser aus. Wer den Server betreibt, kann lesen, was du schreibst.
lock-iris-cannot-look-up = Iris kann die Verschlüsselung dieses Chats gerade nicht abfragen.
lock-encrypted-end-to-end = Ende-zu-Ende-verschlüsselt
lock-messages-locked-on-sender = Nachrichten werden auf dem Gerät des Absenders verschlossen und nur auf den Geräten der Personen in diesem Chat geöffnet.
lock-chose-write-without-encryption = Du hast gewählt, hier unverschlüsselt zu schreiben. Wer den Server betreibt, kann diese Nachrichten lesen.
lock-next-one-turns-encryption = Deine nächste schaltet die Verschlüsselung dauerhaft ein.
lock-whoever-runs-server-can = Wer den Server betreibt, kann die bisherigen Nachrichten lesen. { $next }
lock-waiting-to-encrypt = Wartet auf Verschlüsselung
lock-encrypted-from-first-message = Ab der ersten Nachricht verschlüsselt
lock-what-write-locked-on = Was du schreibst, wird auf deinem Gerät verschlossen und nur auf den Geräten der Personen in diesem Chat geöffnet.
lock-server-too-old-encrypt = Der Server ist zu alt zum Verschlüsseln. Deine Nachrichten warten, bis er aktualisiert ist.
lock-your-messages-wait-until = { $reason } Bis dahin warten deine Nachrichten.
lock-members-first-seen-from = Mitglieder zuerst von { $name } erfahren
lock-browser-learned-from-them = Dieser Browser hat von dieser Person erfahren, wer in der Gruppe ist, und seitdem jede Änderung geprüft. Alle, die mitlesen können, stehen in der Mitgliederliste.
lock-safety-numbers = Sicherheitsnummern
lock-do-not-do-be = Das musst du nicht tun. Um sicher zu sein, dass sich hier niemand für jemanden ausgibt, vergleicht diese Nummer persönlich oder am Telefon: Ihr solltet beide dieselbe sehen.
lock-your-devices-and-recovery = Deine Geräte und dein Wiederherstellungsschlüssel
lock-write-without-encryption = Unverschlüsselt schreiben
lock-whoever-runs-server-can-read = Wer den Server betreibt, kann solche Nachrichten lesen.
lock-is-this-still = Ist das noch { $name }?
lock-one-message-messages-not = { $count ->
        [one] Eine Nachricht wird
       *[other] { $count } Nachrichten werden
    } noch nicht gezeigt. Das ändert sich von selbst, sobald der Absender wieder online ist.
lock-who-will-read-your = Wer deine Nachrichten lesen wird
lock-messages-here-wait-until = Deine Nachrichten hier warten, bis du diese Personen zulässt. Gehört jemand nicht hierher, schreibe nicht und frag, wer die Gruppe leitet.
lock-admitted = Zugelassen
lock-admit = { $name } zulassen
lock-admit-all = Alle { $count } zulassen
lock-not-admitted = Nicht zugelassen
lock-server-lists-these-people = Der Server führt diese Personen als Mitglieder, aber kein Mitglied hat sie hereingelassen, daher können sie diesen Chat nicht lesen. Lass nur zu, wer hierher gehört.
lock-admit-text = Zulassen
lock-loading-safety-number = Die Sicherheitsnummer wird geladen
lock-ask-them-in-person = Frag persönlich oder am Telefon, ob die Person neu angefangen hat. Deine Nachrichten warten, bis du die Änderung annimmst.
lock-number-new-because-keys = Diese Nummer ist neu, weil sich die Schlüssel von { $name } geändert haben. { $advice }
lock-accept = Annehmen
lock-mark-as-compared = Als verglichen markieren
lock-if-number-ever-changes = Sollte sich die Nummer je ändern, fragt Iris dich, bevor es weiter sendet.
lock-devices-of = Geräte von { $name }: { $devices }
plain-offer-of-encryption = Angebot der Verschlüsselung
plain-iris-can-now-encrypt = Iris kann deine Nachrichten jetzt verschlüsseln, sodass nur die Personen in einem Chat sie lesen können. Bis du das einschaltest, kann das auch, wer den Server betreibt.
plain-chat-encrypted-read-write = Dieser Chat ist verschlüsselt. Um hier zu lesen und zu schreiben, schalte die Verschlüsselung in diesem Browser ein.
plain-turn-on-encryption = Verschlüsselung einschalten?
plain-only-people-in-chat = Dann können nur die Personen in einem Chat lesen, was du schreibst, der Server nicht. Deine früheren Nachrichten bleiben, wie sie sind.
plain-colleagues-who-not-turned = Wer sie nicht eingeschaltet hat, kann verschlüsselte Nachrichten nicht lesen. Eine Nachricht dorthin wartet, und du kannst sie unverschlüsselt senden.
plain-then-do-same-on = Mach danach dasselbe auf deinen anderen Geräten. Die Verschlüsselung lässt sich nicht wieder ausschalten.
plain-turn-on = Einschalten
recovery-key-show-recovery-key = Wiederherstellungsschlüssel zeigen
recovery-key-recovery-key = Wiederherstellungsschlüssel
recovery-key-recovery-key-long-code = Ein Wiederherstellungsschlüssel ist ein langer Code, der deine Nachrichten zurückbringt, wenn du alle Geräte verloren hast. Halte Papier oder einen Passwortmanager bereit.
recovery-key-takes-place-password-for = Er tritt dafür an die Stelle deines Passworts. Ein neues Gerät braucht dann diesen Schlüssel, einen Passkey oder ein anderes deiner Geräte.
recovery-key-key-now-stops-working = Dein jetziger Schlüssel funktioniert dann nicht mehr.
recovery-key-messages-stay-contacts-see = Deine Nachrichten bleiben. Deine Kontakte sehen einen Hinweis, dass sich deine Schlüssel geändert haben.
recovery-key-your-present-recovery-key = Dein jetziger Wiederherstellungsschlüssel
recovery-key-i-have-lost-it = Ich habe ihn verloren
recovery-key-show-new-key = Neuen Schlüssel zeigen
recovery-key-show-key = Schlüssel zeigen
recovery-key-browser-refuses-copy-select = Dieser Browser will nicht kopieren. Markiere den Schlüssel und kopiere ihn selbst.
recovery-key-write-down-keep-apart = Notiere ihn und bewahre ihn getrennt von diesem Gerät auf. Gib ihn niemandem, auch nicht der Serververwaltung.
recovery-key-copy = Kopieren
recovery-key-i-have-written-it = Ich habe ihn notiert
recovery-your-passkey = Passkey
recovery-your-password-or-passkey = Passwort oder Passkey
recovery-your-password = Passwort
recovery-your-recovery-password = Wiederherstellungspasswort
recovery-organisation-wants-recovery-key = Deine Organisation möchte, dass ein Wiederherstellungsschlüssel und nicht dein Passwort deine Nachrichten zurückbringt, wenn du deine Geräte verlierst.
recovery-if-lose-devices-messages = Verlierst du deine Geräte, sind auch deine Nachrichten verloren.
recovery-done-signing-in-now = Fertig. Die Anmeldung bringt deine Nachrichten jetzt zurück.
recovery-give-once-signing-in = { $danger } Bestätige einmal mit { $credential }, und die Anmeldung bringt sie zurück.
recovery-protect-my-messages = Meine Nachrichten schützen
recovery-passkey-cannot-bring-them = { $danger } Dein Passkey kann sie nicht zurückbringen. Ein Passwort kann es, oder ein Wiederherstellungsschlüssel aus den Einstellungen.
recovery-recovery-key-brings-them = { $danger } Ein Wiederherstellungsschlüssel bringt sie zurück.
recovery-protection-of-your-messages = Schutz deiner Nachrichten
recovery-use = { $credential } verwenden
recovery-sign-in-on-new = Melde dich auf einem neuen Gerät mit { $credential } an, und deine Nachrichten sind zurück. Verlierst du auch das, leistet ein Wiederherstellungsschlüssel auf Papier dasselbe.
recovery-give-it-on-new = Mit { $credential } holst du deine Nachrichten auf einem neuen Gerät zurück. Ein Wiederherstellungsschlüssel auf Papier kann das auch, falls du auch das verlierst.
recovery-giving-it-then = Mit { $credential } öffnest du dann alle deine Nachrichten auf einem neuen Gerät, ohne ein anderes Gerät.
recovery-recovery-key-brings-messages = Dein Wiederherstellungsschlüssel bringt deine Nachrichten zurück.
recovery-messages-would-be-lost = Auch deine Nachrichten wären verloren.
recovery-if-lose-all-devices = Wenn du alle Geräte verlierst
recovery-my-password-brings-my = Mein Passwort bringt meine Nachrichten zurück
recovery-whoever-learns-or-guesses = Wer es erfährt oder errät, kann sie ebenfalls lesen.
recovery-let-passkey-bring-my = Passkey { $number } soll meine Nachrichten zurückbringen
recovery-done = Fertig
recovery-let-bring-your-messages = Deine Nachrichten per { $credential } zurückbringen?
recovery-signing-in-with-then = Die Anmeldung mit { $credential } öffnet dann alle deine Nachrichten auf einem neuen Gerät, ohne ein anderes Gerät.
recovery-your-recovery-key = Dein Wiederherstellungsschlüssel
recovery-turn-this-on = Einschalten
recovery-start-over-with-new = Mit neuen Schlüsseln anfangen?
recovery-messages-stay-other-devices = Deine Nachrichten bleiben. Deine anderen Geräte müssen neu hereingelassen werden, und ein notierter Wiederherstellungsschlüssel funktioniert nicht mehr.
recovery-will-not-be-able = Du wirst deine früheren Nachrichten hier nicht lesen können, und du kannst das nicht selbst rückgängig machen.
recovery-if-still-device-with = { $warning } Hast du noch ein Gerät mit ihnen, melde dich stattdessen dort an.
recovery-chats-groups-stay-contacts = Deine Chats und Gruppen bleiben. Deine Kontakte sehen einen Hinweis, dass sich deine Schlüssel geändert haben. Sie können dir die früheren Nachrichten jedes Chats wieder freigeben.
recovery-start-over = Neu anfangen
wait-review = Prüfen
wait-send-without-encryption = Unverschlüsselt senden
wait-encrypt-without-them = Ohne sie verschlüsseln
wait-not-sent-yet-server = Noch nicht gesendet: Der Server ist zu alt zum Verschlüsseln. Bitte die Serververwaltung, ihn zu aktualisieren.
wait-not-sent-yet = Noch nicht gesendet. { $reason }
wait-not-sent-yet-not = Noch nicht gesendet: { $name } ist nicht für verschlüsselte Nachrichten eingerichtet. Sobald sich das ändert, sendet Iris dies von selbst, solange es hier geöffnet ist.
wait-not-sent-yet-keys = Noch nicht gesendet: Die Schlüssel von { $name } haben sich geändert. Vergewissere dich, dass es noch dieselbe Person ist.
wait-not-sent-yet-iris = Noch nicht gesendet. Iris sendet dies von selbst, sobald dieser Browser bestätigt ist.
wait-not-sent-yet-member = Noch nicht gesendet: Ein Mitglied dieser Gruppe muss dich zulassen. Bitte eines, das Schloss oben in diesem Chat zu öffnen.
wait-not-sent-yet-first = Noch nicht gesendet: Prüfe zuerst, wer es lesen wird.
lock-no-devices = keine
