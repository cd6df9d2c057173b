# The words of the terminal client. Ids that begin with `part-` are used only by other messages.

## The screen

too-small = too small
you = you
a-group = a group
head-unread = {$count} unread
connecting = connecting …
connected = connected
connection-lost = connection lost; what you write is kept
bots-read = { $count ->
    [one] { $names } is a bot: whoever runs it reads this chat
   *[other] { $names } are bots: whoever runs them reads this chat
}
server-busy = The server is busy. Your messages will be sent.
dismiss-hides = {$sentence} (/dismiss hides this)
dismiss-shows-next = {$sentence} (/dismiss shows the next warning)
foot = Tab list · ↑ edit · Shift-Tab messages · PgUp/PgDn · /help · Ctrl-C leave
foot-newer = ↓ newer messages below: PgDn, Esc
foot-selecting = r reply · 1-6 + react · e edit · d delete · f forward · s save · w seen · Esc
choose-conversation = Choose a conversation: Tab for the list, /to USER for somebody new
not-encrypted = not encrypted
encrypted-from-next = from your next message
escape-closes = Esc closes
no-conversations = No conversations yet
list-writing = writing …
is-writing = is writing …
users-writing = { $count ->
    [one] {$users} is writing …
   *[other] {$users} are writing …
  }
list-invited = you are invited
about-invited = you are invited: /accept or /leave
not-in-group = you are not in it any more
members = { $count ->
    [one] 1 member
   *[other] {$count} members
  }
online = online
last-seen = last seen {$when}
were-writing = You were writing: {$text}

## Times and sizes

today = Today
yesterday = Yesterday
part-weekday = { $weekday ->
    [Mon] Monday
    [Tue] Tuesday
    [Wed] Wednesday
    [Thu] Thursday
    [Fri] Friday
    [Sat] Saturday
   *[Sun] Sunday
  }
part-month = { $month ->
    [Jan] January
    [Feb] February
    [Mar] March
    [Apr] April
    [May] May
    [Jun] June
    [Jul] July
    [Aug] August
    [Sep] September
    [Oct] October
    [Nov] November
   *[Dec] December
  }
short-weekday = {$weekday}
day-of-this-year = {part-weekday}, {$day} {part-month}
day-of-other-year = {$day} {part-month} {$year}
just-now = just now
minutes-ago = { $count ->
    [one] a minute ago
   *[other] {$count} minutes ago
  }
today-at = today at {$time}
yesterday-at = yesterday at {$time}
day-at = {$day} at {$time}
minutes = {$count} minutes
hours = { $count ->
    [one] 1 hour
   *[other] {$count} hours
  }
days = { $count ->
    [one] 1 day
   *[other] {$count} days
  }
bytes = { $count ->
    [one] 1 byte
   *[other] {$count} bytes
  }
size = {$whole}.{$tenths} {$unit}

## Items of a conversation

part-by = { $own ->
    [true] you
   *[false] {$by}
  }
part-whom = { $is_me ->
    [true] you
   *[false] {$user}
  }
change-created = {part-by} made the group “{$title}”
change-invited = {part-by} invited {part-whom}
change-added = {part-by} added {part-whom}
change-joined = {part-by} joined
change-removed = {part-by} removed {part-whom}
change-left = {part-by} left
change-left-to = {part-by} left; the group is now owned by {part-whom}
change-renamed = {part-by} named the group “{$title}”
change-described = {part-by} changed what the group is about
change-role = {part-by} made {part-whom} {role}
change-policy = {part-by} changed what the group allows
change-webhook-added = {part-by} added the webhook “{$name}”
change-webhook-removed = {part-by} removed the webhook “{$name}”
change-webhook-removed-by-operator = An administrator removed the webhook “{$name}”
webhook-label = {$name} · webhook · not end-to-end encrypted
webhook-short = Webhook {$name}
webhooks = Webhooks
webhook-item = {$name}, added by {$user}
webhook-refused = last refused post ({$day}, {$time}): {$reason ->
    [too_large] it was larger than 4 MiB
    [too_many] there were too many at once
    [no_text] it had no text
   *[unreadable] it was not in Slack's format
  }
no-webhooks = This group has no webhooks. An admin adds one with /webhook add NAME.
webhook-url = Copy the new URL now, as one line. It is not shown again, and whoever has it can post here.
role = {$role}
timer-set = {part-by} set the timer for disappearing messages to {$time}
timer-off = {part-by} turned disappearing messages off
deleted-own = {part-by} deleted a message
deleted-other = {part-by} deleted a message of {$user}
deleted-notice = {part-by} deleted a notice of a webhook
removed = Removed on the server
damaged = Messages are missing here: the server cannot read them any more
quote-deleted = a deleted message
quote-missing = a message that is not on this device
edited = (edited)
forwarded = Forwarded
poll-single = poll: /vote for one
poll-multiple = poll: /vote for several
type-vote = Type the numbers of your options, or none to take your vote back.
no-such-vote = That is no poll, or it has no such option, or it takes only one.
queued = queued
undelivered = not delivered
lost-by-server = lost by the server
unread = unread
loading = loading …
older-need-connection = older messages are loaded when there is a connection
nothing-written = nothing written yet

## Writing, and commands about messages

replying = Reply to {$quote} · Esc cancels
editing = Editing your message · Esc cancels
choose-recipient = Choose whom to write to: /to USER, or Tab for the list.
open-first = Open a conversation first: /to USER, or Tab for the list.
accept-first = You are invited: /accept first, or /leave.
no-message = There is no message for that here. Shift-Tab chooses one.
not-yours = You can edit only your own messages.
no-file = This message has no file.
no-quote = This message quotes no other.
confirm-deletion = Enter deletes this message for everybody. Esc keeps it.
type-reaction = Type an emoji, and Enter. The same one takes it back.
type-recipient = Type the name of a conversation in the list, and Enter.
type-folder = Enter saves the file in the current folder. Or type a path.
type-command = Type a command for this message, and Enter.
forwarding = Forwarding to {$title}.
fetching-message = Fetching the history up to that message …
message-gone = That message is not in this conversation any more.
accepted = A message was accepted, and may be lost.
not-sent = Not sent: {$reason}. /resend tries again.
not-sent-to = A message to {$title} was not sent: {$reason}
nothing-failed = Nothing failed here.
not-written = You have not written anything here.
receipts-of-own = Receipts are shown for your own messages, once they are sent.

## Files

keeps-metadata = The file is sent as it is. A picture or video keeps its location.
transfer-preparing = preparing
transfer-running = {$percent} % of {$size}
transfer-interrupted = interrupted, trying again: {$reason}
transfer-cancel = /cancel stops it
transfer-failed = {$name}: {$reason}
transfer-keeps-location = {$name} was not sent: it may have a location that cannot be removed. /original sends it as it is.
transfer-as-file = {$name} cannot be sent as a picture. /original sends it as it is, with its metadata.
saved = Saved as {$path}
export-language = en
export-running = Exporting: {$percent} %. /cancel ends it.
export-busy = An export is running. /cancel ends it.
export-cancelled = The export is cancelled.
export-lacks = Saved as {$path}. Its index.html says what it lacks.
export-no-room = There is no room for the export at {$path}. No message is lost.
no-transfer = No file is being sent or saved.

## Search

gallery-title = Pictures and files
search-title = Search: {$text}
search-running = {$count} found, searching …
search-done = { $count ->
    [0] Nothing found.
   *[other] {$count} found. Enter opens one.
  }
search-since = Not searched: history from before {$day}, which this device lacks.

## Other commands

done = Done.
quiet-none = You have no quiet hours.
quiet-daily = Quiet each day from {$from} until {$until} {$zone}
quiet-weekly = Your quiet hours differ from day to day. The web client shows them.
quiet-paused = Notifications are paused until {$day}, {$time}.
changed = Changed.
renamed = Renamed.
revoked = Ended, for ever.
invited = Invited.
added = Added.
member-removed = Removed.
joined = You are in.
left = You left.
handed-over = Handed over.
unchanged = It was so already.
refused = Refused: {$reason}
blocked = { $on ->
    [true] You take no more messages of them.
   *[false] You take their messages again.
  }
blocked-title = Blocked people
blocked-folded = hidden: you blocked the sender
confirm-report = Enter sends this message and your comment to { $names }. Esc sends nothing.
report-heading = Report. This copy is my word; Iris cannot confirm it.
report-direct = direct chat
report-sent = Your report is on its way. /block { $user } blocks the sender.
report-own = This message is your own.
report-nobody = There is no other administrator who could get a report.
nobody-blocked = You have blocked nobody.
archived-shown = { $on ->
    [true] With what is put away.
   *[false] Without it.
  }
only-direct = That is for conversations with one person.
only-groups = That is for groups; /group TITLE: USER makes one.
no-such-conversation = No conversation is called “{$name}”; /to USER begins one.
ambiguous = Several conversations fit: {$names}
all-read = Everything is read.
similar-name = You know {$known}. If you mean another {$user}, say it again.
no-such-command = There is no /{$name}; /help shows what there is.
policy-names = A policy is made of {$names}.
which-user = Which user? {$reason}
which-title = What title? {$reason}

## Restores of the server

restored = The server was restored from a backup: senders are sending its missing messages again.
lost-in = The server has lost a message to {$title}. There, /resend sends it again, /discard forgets it.
lost-here = The server has lost what is marked below: /resend sends it again, /discard forgets it.

## Panels

help = Help
help-keys =
    Enter  send            Alt-Enter  new line       Esc  cancel, back
    Up     edit your last message                    Ctrl-R  what you wrote before
    Tab    the list, or complete a command, a name or an @name
    Shift-Tab              choose a message with Up and Down, then:
                           r reply, e edit, d delete, f forward, s save its file,
                           v vote, w who has read it, Enter go to what it quotes,
                           1 👍  2 ❤️  3 😂  4 😮  5 😢  6 🙏  + another emoji
    Ctrl-N, Ctrl-P         next, previous conversation
    PgUp, PgDn             older, newer messages     Ctrl-C  leave
    Formatting             **bold**  *italic*  ~~struck~~  `code`  > quote
help-opposite = the opposite of /{$name}
members-title = Members
members-policy = policy: {$names}
members-count = {$members} members, {$invited} invited
member-invited = invited
devices = Devices
device-this = this one
device-last-here = last here {$when}
settings = Settings
settings-receipts = others see what you have read, and you what they have
settings-last-seen = who sees when you are here
settings-typing = others see that you write, and you that they do
receipts-title = Your message
receipts-count = {$delivered} of {$members} have it, {$read} read it
receipt-read = read
receipt-delivered = delivered

## Descriptions of commands, by their names

command-to = write to somebody
command-open = open a conversation of the list
command-next = open the next conversation with something unread
command-mentioned = list the unread messages that mention you
command-mark = mark this conversation as unread, or all as read
command-search = look in all conversations on this device
command-gallery = the pictures and files of this conversation
command-reply = reply to the last message
command-react = react to the last message, or take that back
command-poll = ask; +QUESTION allows several answers
command-vote = vote in a poll; without a number, take that back
command-edit = edit your last message
command-delete = delete your last message for everybody
command-forward = send the last message to a conversation of the list
command-file = send a file; a picture or video loses its location
command-original = send a file as it is
command-save = save the last file
command-export = save this conversation, or all your data, as a ZIP file without encryption
command-cancel = stop sending or saving a file
command-timer = let new messages disappear, after 1h to 90d
command-receipts = who has your last message, and who has read it
command-resend = try again what was not sent, or what the server has lost
command-discard = forget that instead
command-mute = no bell for this conversation, except for mentions
command-quiet = no notification on any device: each day, or for a while
command-mentions = whether mentions get through the mute
command-pin = keep it on top; or pin the last message for everybody
command-archive = put it away
command-archived = show what is put away, or hide it again
command-block = take no more messages or invitations of this person, who can notice that
command-report = send a copy of a message to the administrators
command-blocked = the people whom you have blocked
command-group = make a group and invite people
command-members = who is in this group, and what it is about
command-invite = invite somebody to this group
command-add = add somebody, if the group's policy lets you
command-remove = put somebody out
command-accept = accept the invitation to this group
command-leave = leave this group, or decline
command-title = rename this group
command-describe = say what this group is about
command-role = owner hands the group over
command-policy = what the group allows; without names nothing special
command-webhook = list the webhooks of this group, or add or remove one
command-settings = what others may know of you
command-set = change that
command-devices = your devices
command-rename = what people see of one of them
command-revoke = end one that you no longer use; else /lost
command-dismiss = hide the warning or news at the top
command-help = this
command-quit = leave; what is not sent yet waits for you

## Refusals of the server, by their names

error-not_member = you are not in this group
error-not_allowed = your role in this group does not allow that
error-not_accepted = this person does not take your messages
error-unknown_member = this person is not in the group
error-unknown_conversation = nothing has been written here yet
error-unknown_device = you have no such device
error-group_full = the group is full
error-expired = it has waited too long
error-busy = the server is busy
error-unavailable = the server cannot be reached
error-rate_limited = that was too often in a short time

## Encryption

kept-plain = Iris can now encrypt end to end. This device goes on without that, as before. To turn it on for good, start once with --encrypt, and do the same on your other devices.
or = or
approve-on = This device sends and receives when it is approved. On {$devices}, approve it with the code {$code}
no-approver = This device sends and receives when it is approved, but no other device is left to do so
device-removed = This device was removed from your devices, and neither sends nor receives
identity-reset = Somebody has started over with your account on another device. If that was not you, a stranger has your account, and only /reset takes it back
ways-recover = Or here: /recover KEY, or /reset
ways-reset = Or here: /reset
ways-removed = To go on: /approval, /recover KEY, or /reset
approved = This device is approved.
no-recovery-key = If you lose all devices, you lose your history. /recovery prevents that.
sign-out-last-keys = You have no recovery key. Unless another of your devices still works, signing out ends your history for ever.
sign-out-question = Type yes to sign out anyway. Any other answer keeps this device.
sign-out-yes = yes
sign-out-kept = nothing is deleted: /recovery in a chat makes a recovery key
device-asks = The device {$device} has signed in as you. If it is yours, type /approve and the code on its screen. If not: /refuse {$device}
old-server = Note: {$reason}. To write without encryption, type /plain on in a conversation, or start with --plain.
ways-upgrade = They can take part after an upgrade and a start with --encrypt.
ways-plain = /plain on writes here without encryption.
ways-plain-or-not = /plain on writes here without encryption; /plain off encrypts without them.
sent-but = Sent, but {$reason}.
waits-accept = {$reason} with /accept {$user}
waits-admit = {$reason}: /encryption lists them, /admit {$user} confirms them
warning = Warning: {$alarm}.
warning-not-admitted = Warning: {$alarm}. If they belong in it, open the group and type /admit {$user}
identity-changed = {$user} has started over on a new device, or somebody poses as them. Ask them, then: /accept {$user}
contact-device-added = {$user} has added a device, {$device}. You need do nothing.
own-device-added = New among your devices: {$devices}. If one is not yours: /lost DEVICE
recovery-key = Recovery key
recovery-key-write = Write this recovery key down now: it is not shown again.
recovery-key-use = With it, a new device of yours reads all your messages.
safety-number = Safety number
encryption = Encryption
device-approved = approved
device-asking = asks for approval
device-plain = does not encrypt
offline = offline
device-signed-out = signed out
devices-of = Devices of {$user}: {$devices}
number-changed = The number has changed. /accept {$user} accepts that without comparing.
number-compared = You have compared this number.
number-compare = Ask {$user} in person or on a call. If theirs is the same: /compared yes
is-encrypted = Messages are encrypted end to end: the server cannot read them.
is-plain = Messages are not encrypted. /plain off ends that.
will-be-encrypted = Messages are encrypted end to end from your next one on.
without-keys = No device of theirs can read it yet: {$users}
not-admitted = Cannot read it until a member types /admit and their name: {$users}
confirmed-by = Members first seen from {$user}.
unconfirmed = Your messages wait until you confirm these members: {$users}
unconfirmed-admit = If all of them belong here: /admit {$user}
undecrypted = {$count} messages appear by themselves when their authors have been online.
own-keys-changed = Your keys have changed, because you have started over on a device.
keys-changed = {$user}'s keys have changed, as they do when somebody starts over on a new device.
past-given = {$by} has given {$user} the earlier messages.
past-closed = If earlier messages are closed to you, somebody here can give them back.
past-added = {$user} has added {$added} since, who would get the earlier messages, too.
past-offer = If you are sure that it is {$user}, give them the earlier messages: /agree {$user}
doubtful = from a lost or unknown device, so perhaps by somebody else
doubt-edit = edited on a lost or unknown device
doubt-deletion = deleted on a lost or unknown device
doubt-reaction = a reaction from a lost or unknown device
doubt-earlier = Before that: { $text }
body-waiting = Waiting for this message from {$author}
body-encrypted = {$author} sent an encrypted message, which this device cannot read without --encrypt
body-no-key = This message from {$author} was not written for this device, which cannot open it
body-rejected = A message in the name of {$author} is forged or came without encryption, and is hidden
body-unsupported = {$author} sent something that needs a later version of Iris
body-other = {$author} sent something that is not text
reset-warning = Your other devices stop, contacts are told, history may be lost. If so: /reset identity
does-not-encrypt = This device does not encrypt. Start it with --encrypt to change that.
look-first = Look at it first: /safety USER
open-group-first = Open the group first. Only the full-screen mode has groups.
choose-first = Choose a conversation first: /to USER
which-member = With which member? /safety USER

## Open groups and pins

asked-to-join = You are let in as soon as a member is online.
list-asking = waiting to be let in
open-group = open group
open-groups = Open groups
open-group-item = {$title}  ({$members}{ $relation ->
    [member] , you are in it
    [asking] , you wait to be let in
    [removed] , only an admin can bring you back
   *[outside] {""}
  })
no-open-groups = No group is open yet.
how-to-join = /join TITLE takes you in.
open-groups-incomplete = A part of the server has not answered, so groups may be missing.
no-such-open-group = No open group is called {$name}. /browse lists them.
confirm-opening = Every colleague, and whoever can make accounts, could then read all of it, also the past. Type /access open yes.
opening-announcement = I have opened this group. Every colleague can join it and read all its messages.
change-asked = {part-by} asked to join
change-opened = {part-by} changed what the group allows: it is open to all colleagues
change-history-open = {part-by} changed what the group allows: new members see older messages
change-history-shared = {part-by} shared the older messages with the group
change-closed = {part-by} changed what the group allows: it is no longer open to all colleagues
pins-title = Pinned messages
no-pins = No message is pinned here.
pins-fetching = Older pinned messages are being fetched. Try /pins again in a moment.
message-pinned = { $on ->
    [true] Pinning it for everybody. /pins lists the pins.
   *[false] Unpinning it.
  }
command-pins = the pinned messages of this conversation
command-browse = the groups that every colleague may join
command-join = join an open group
command-access = open the group and its history to all colleagues, or close it
command-share = show older messages to all members, present and new
