# The list of chats, and the search.

list-chats = Chats
list-all-chats = All chats
list-archived = Archived
list-settings = Settings
list-new-chat = New chat
list-search = Search
list-search-label = Search chats
list-server-too-old = The server is too old to encrypt. Your messages wait, unless you choose to send them without encryption.
list-offline = Offline. Messages are sent when you are back.
list-connecting = Connecting…
list-catching-up = Getting new messages…
list-caught-up = { $count } so far
list-mentioned = You were mentioned
list-unread = { $count } unread
list-marked-unread = Marked as unread
list-only-unread = Unread
list-unread-chats = { $count ->
    [0] Nothing is unread.
    [one] 1 unread chat
   *[other] { $count } unread chats
}
list-mark-all-read = Mark all read
list-draft = Draft:
list-lost = Lost by the server
list-invited = You are invited
list-unreadable = A message that the server cannot read
list-no-messages = No messages yet
list-loading = Loading chats
list-no-archived = No archived chats.
list-no-chats = No chats yet.
list-start = Start a chat
search-in-chat = Search in this chat
search-text = Text to find
search-position = { $at } of { $count }
search-none = None
search-older = Older
search-newer = Newer
search-end = End search
search-from = Author
search-from-anybody = From anybody
search-from-you = From you
search-in = Chat
search-in-all = In all chats
search-colleagues = Colleagues
search-messages = Messages
search-running = Searching…
search-nothing = Nothing found for “{ $text }”.
search-count =
    { $count ->
        [one] 1 message found
       *[other] { $count } messages found
    }
search-newest-only = These are the newest { $count } matches. Type more to find older ones.
search-since = Searched back to { $time }. Older messages are not on this device yet.

# The open chat.

chat-with = Chat with { $name }
chat-about = About { $name }
chat-info = Info
chat-unnamed-group = Group
chat-members =
    { $count ->
        [one] 1 member
       *[other] { $count } members
    }
chat-online = online
chat-no-connection = Waiting for a connection…
chat-suspended = account suspended
chat-typing = typing…
chat-typing-names =
    { $count ->
        [one] { $names } is typing…
       *[other] { $names } are typing…
    }
chat-invited = You are invited to this group.
chat-join = Join
chat-decline = Decline
chat-decline-title = Decline the invitation?
chat-decline-text = To join “{ $name }” later, you need a new invitation.
chat-decline-verb = Decline it
chat-gone = You are not in this group any more.
chat-blocked = You blocked { $name }.
chat-unblock = Unblock
chat-only-admins = Only admins write in this group.
chat-none-open = No chat is open
chat-pick = Pick a chat
chat-pick-hint = Your conversations are on the left.
chat-hello = Hello, { $name }
chat-hello-hint = Write to anybody on this server by their name.
chat-messages-with = Messages with { $name }
chat-loading-messages = Loading messages
chat-say-hello = Say hello to { $name }
chat-beginning = The beginning of your chat with { $name }
chat-beginning-of-group = The beginning of { $name }
chat-notes = Notes to self
chat-notes-beginning = Nobody else sees what you write here. It is on all your devices.
chat-to-mention = To the next mention
chat-unread-line = New messages
chat-new-message = New message
chat-new-messages = { $count } new messages
chat-to-newest = To the newest message
chat-fetching = Fetching older messages…
chat-fetching-left = { $count } left
chat-older-offline = Older messages come when you are online again.
chat-jump-offline = That message is not on this device. Try again when you are online.
chat-jump-gone = That message is not available.
chat-drop = Drop files to send them to { $name }
chat-plain-text-ends = Older messages are not encrypted. From here on, they are.
chat-review = Review
chat-brought-back = { $name } was no longer in this group, but the server was restored from a backup that still lists them. They read along until they are removed again.
chat-brought-back-encrypted = { $name } was no longer in this group, but the server was restored from a backup that still lists them. They cannot read what you write.
chat-restored = The server was restored from a backup. Missing messages come back as their senders connect.
chat-connected-again = Connected again
chat-send-failed = A message to { $name } could not be sent
chat-change-failed = Your change in the chat with { $name } was not made. { $reason }

# Messages.

message-label = { $author }: { $text }, { $time }
message-you = You
message-forwarded = Forwarded
message-edited = edited
message-expires = Disappears on { $time }
message-deleted = This message was deleted
message-deleted-by-you = You deleted this message
message-deleted-by = { $name } deleted this message as an admin
message-removed = Messages removed on the server
message-lost = Messages are missing here: the server cannot read them any more
message-unverified = Sender not verified: { $text }
doubt-message = Sent from a lost or unverified device
doubt-edit = Edited on a lost or unverified device
doubt-deletion = Deleted on a lost or unverified device
doubt-reaction = A reaction from a lost or unverified device
doubt-why = This may not be from { $name }: the device was reported lost, or could not be verified. Ask before you rely on it.
doubt-why-own = This may not be from you: the device was reported lost, or could not be verified.
doubt-why-deletion = Somebody else may have had that device, so Iris has kept the message here.
doubt-why-deleted = Somebody else may have had that device. The message cannot be brought back.
doubt-why-reaction = Somebody else may have had that device. The message itself is not in doubt.
doubt-earlier = Before that, the message said:
message-own-no-key = This device cannot open this message.
message-other-kind = Message of kind { $kind }; this client cannot show it.
unreadable-waiting = Waiting for this message. It appears when its sender is next online.
unreadable-no_key = This device cannot open this message. If you need it, ask the sender to send it again.
unreadable-unsupported = This version of Iris cannot show this message.
unreadable-rejected = Not shown: this message may be forged.
message-not-sent = Not sent. { $reason }
message-send-again = Send again
message-discard = Delete
message-yours-of = Your message of { $time }
message-lost-by-restore = Lost by the server, which was restored from a backup.
deletion-yours-of = Your deletion of { $time }
deletion-lost = Lost when the server was restored from a backup. Others may still see the message.
deletion-lost-with-agreement = { deletion-lost } You can delete it only if somebody gives you the earlier messages.
deletion-again = Delete it again
deletion-leave = Leave it there
message-copy-code = Copy the code
message-not-copied = This browser does not let Iris copy. Select the text, and copy it yourself.
ticks-waiting = Sending
ticks-queued = Queued
ticks-sent = Sent
ticks-undelivered = Not delivered
ticks-delivered = Delivered
ticks-read = Read
ticks-failed = Not sent
quote-jump = Go to this message
quote-missing = Message not available
quote-deleted = Deleted message
reaction-by = { $emoji }: { $names }
reaction-others = { $count } more
reaction-added = You reacted with { $emoji }
reaction-removed = You took back { $emoji }
reaction-too-many = You can give a message { $count } reactions. Take one back first.

# The menu of a message, and its dialogs.

menu-open = Message menu
menu-react = React
menu-all-emoji = All emoji
menu-reply = Reply
menu-edit = Edit
menu-copy = Copy text
menu-save = Save file
menu-forward = Forward
menu-readers = Who has read it
menu-reactions = Reactions
menu-delete = Delete for everybody
delete-title = Delete this message?
delete-own = It is removed from the server and from the devices of everybody who is in this chat now, and a note takes its place. Somebody may have read or copied it already.
delete-as-admin = This message of { $name } is removed from the server and from the devices of everybody who is in this chat now. All members see that you deleted it.
forward-title = Forward to
forward-search = Find a chat or a colleague
forward-no-chat = No chat and nobody has such a name.
forward-done = Forwarded to { $names }
info-title = About this message
info-read-by = Read by
info-delivered-to = Delivered to
info-counts = Read by { $read } of { $members }. People who have turned off read receipts do not count as readers.
info-loading = Asking the server…
info-offline = You see who has read it when you are online again.

# Writing.

composer-placeholder = Message
composer-label = Message to { $name }
composer-send = Send
composer-emoji = Emoji
composer-mention = People to mention
composer-mention-all = Everybody in this group
composer-replying = Reply to { $name }
composer-replying-to-self = Reply to yourself
composer-editing = Edit message
composer-cancel-reply = Cancel the reply
composer-cancel-edit = Cancel the edit
emoji-search = Search emoji
emoji-tone = Skin tone
emoji-loading = Loading emoji…
emoji-failed = The emoji did not arrive. Check your connection, and open this again.
emoji-found =
    { $count ->
        [one] 1 emoji found
       *[other] { $count } emoji found
    }

# Disappearing messages.

timer-setting = Disappearing messages
timer-hint = New messages are deleted for everybody, this long after they are sent.
timer-admins-only = Only admins change this.
timer-off = Off
timer-mark = Disappearing messages: { $duration }
timer-set-by = { $name } set disappearing messages to { $duration }
timer-set-by-you = You set disappearing messages to { $duration }
timer-off-by = { $name } turned off disappearing messages
timer-off-by-you = You turned off disappearing messages

# Refusals of replies, reactions, edits, deletions and timers.

error-not_supported = This needs an encrypted chat, and a server that is up to date.
error-unknown_message = That message is not in the chat any more.
error-too_many_edits = A message can be edited 30 times. Write a new one.
error-invalid_reaction = A message takes up to 8 reactions of yours.
error-invalid_timer = A timer lasts from 1 hour to 90 days.
bot-mark = bot
bot-mark-meaning = bot: whoever runs it reads this chat
bot-reads-this-chat = { $count ->
    [one] { $names } is a bot: whoever runs it reads this chat
   *[other] { $names } are bots: whoever runs them reads this chat
}
