//! Notices for the application. Unlike events they need no confirmation, and later versions add kinds of them.

use std::fmt;

use iris_types::files::{FileRefusal, FileTicket};
use iris_types::hook::{Hook, HookRefusal, HookSecret};
use iris_types::{ConversationId, HistoryEntry, MessageId, Seq, Target, Timestamp, UserId};

use crate::load::ServerLoad;
use crate::{Content, LostMessage, QueryNumber};

/// News that an application can show or ignore. `Display` gives a sentence for the user.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Notice {
    /// These users of a conversation cannot read encrypted messages, because none of their clients encrypts. Occurs when
    /// this device is about to encrypt there, once for each start and set of users.
    ///
    /// Unless `is_encrypted` is set, messages wait until these users have keys, or until
    /// [`crate::EncryptionQuery::AllowPlainText`] decides.
    #[non_exhaustive]
    CannotRead { with: Target, users: Vec<UserId>, is_encrypted: bool },
    /// The message `number` is sent, but these other members have no copy of its key for their accounts. Occurs before its
    /// [`crate::ClientEvent::Settled`], unless both lists are empty.
    ///
    /// Those in `without_keys` read it on devices that are in use now, or get its key when another member is online.
    #[non_exhaustive]
    Reach {
        number: crate::MessageNumber,
        with: Target,
        without_keys: Vec<UserId>,
        first_keys: Vec<crate::FirstKey>,
    },
    /// These members have only an invitation key. Occurs before the answer to an [`crate::EncryptionQuery::Conversation`], if
    /// there are any.
    #[non_exhaustive]
    FirstKeys { query: crate::QueryNumber, with: Target, first_keys: Vec<crate::FirstKey> },
    /// All places in a conversation at which a user's keys have changed. The list replaces the one before. Occurs when it
    /// changes, and with each answer to [`crate::EncryptionQuery::Conversation`] unless it is empty.
    #[non_exhaustive]
    KeysChanged { with: Target, changes: Vec<KeyChange> },
    /// The setting of [`crate::ClientCore::set_strict`], as the answer to that method or to [`crate::ClientCore::ask_strict`].
    #[non_exhaustive]
    Strict { query: QueryNumber, is_on: bool },
    /// A restore of the server has lost a message that it had acknowledged, and this device does not repeat it. Occurs once.
    /// The message stays among the losses that the client lists, until it is sent again or discarded.
    Lost(LostMessage),
    /// A restore of the server has undone the removal or departure of a user at the time `at`. If `is_encrypted` is set, this
    /// device gives the user no keys. Occurs once. The user stays among the losses until they are out again or admitted anew.
    #[non_exhaustive]
    BroughtBack { group: ConversationId, user: UserId, at: Timestamp, is_encrypted: bool },
    /// A [`Self::Lost`] or [`Self::BroughtBack`] of this conversation no longer applies.
    #[non_exhaustive]
    LossEnded { with: Target },
    /// A message that this device has sent or received before a restore of the server is back in the history, with a new `seq`
    /// and time. No event announces it again, so an application that shows the history adds it there.
    #[non_exhaustive]
    Repeated { with: Target, entry: HistoryEntry },
    /// The server's overload level has changed. It is 0 without overload and without a connection, and at most 5 so far.
    ///
    /// From level 1 the client sends no typing notices. From level 2 it reports watched users as hidden, and watches them
    /// again afterwards. From level 4 `is_busy` is set: answers and messages may take long, so tell the user. The client
    /// repeats all requests by itself.
    #[non_exhaustive]
    Load { level: u8, is_busy: bool },
    /// An answer to [`crate::ClientCore::ask_timeline`], or a change of the timeline.
    Timeline(crate::TimelineNotice),
    /// Another user or device has sent an edit, a reaction, a deletion or a timer. No event announces these. Only edits by
    /// the target's author occur, and only deletions by the author or with the server's consent.
    #[non_exhaustive]
    Changed { with: Target, from: UserId, seq: Seq, id: MessageId, sent_at: Timestamp, content: Content },
    /// The answer to [`crate::ClientCore::create_file`] or [`crate::ClientCore::open_file`].
    #[non_exhaustive]
    FileTicket { query: QueryNumber, result: Result<FileTicket, FileRefusal> },
    /// The answer to [`crate::ClientCore::ask_hooks`]: the group's webhooks after the query, oldest first. `secret` is that of
    /// the webhook which the query asks to add.
    #[non_exhaustive]
    Hooks {
        query: QueryNumber,
        group: ConversationId,
        result: Result<Vec<Hook>, HookRefusal>,
        secret: Option<HookSecret>,
    },
}

/// The place of the line that says that a user's keys have changed. It stands before the first message that is later than both
/// `after` and `at`, or else at the end.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct KeyChange {
    /// A member, a former member, or this device's own user.
    pub user: UserId,
    pub at: Timestamp,
    pub after: Seq,
}

impl KeyChange {
    #[must_use]
    pub const fn new(user: UserId, at: Timestamp, after: Seq) -> Self {
        Self { user, at, after }
    }
}

impl Notice {
    /// Returns a [`Self::KeysChanged`].
    #[must_use]
    pub const fn keys_changed(with: Target, changes: Vec<KeyChange>) -> Self {
        Self::KeysChanged { with, changes }
    }

    /// Returns a [`Self::Strict`].
    #[must_use]
    pub const fn strict(query: QueryNumber, is_on: bool) -> Self {
        Self::Strict { query, is_on }
    }

    /// Returns a [`Self::CannotRead`].
    #[must_use]
    pub const fn cannot_read(with: Target, users: Vec<UserId>, is_encrypted: bool) -> Self {
        Self::CannotRead { with, users, is_encrypted }
    }

    /// Returns a [`Self::BroughtBack`].
    #[must_use]
    pub const fn brought_back(
        group: ConversationId,
        user: UserId,
        at: Timestamp,
        is_encrypted: bool,
    ) -> Self {
        Self::BroughtBack { group, user, at, is_encrypted }
    }

    /// Returns a [`Self::Load`].
    #[must_use]
    pub const fn load(level: u8) -> Self {
        Self::Load { level, is_busy: ServerLoad(level).is_busy() }
    }

    /// Returns a [`Self::LossEnded`].
    #[must_use]
    pub const fn loss_ended(with: Target) -> Self {
        Self::LossEnded { with }
    }

    /// Returns a [`Self::Changed`].
    #[must_use]
    pub const fn changed(
        with: Target,
        from: UserId,
        seq: Seq,
        id: MessageId,
        sent_at: Timestamp,
        content: Content,
    ) -> Self {
        Self::Changed { with, from, seq, id, sent_at, content }
    }

    /// Returns a [`Self::Hooks`].
    #[must_use]
    pub const fn hooks(
        query: QueryNumber,
        group: ConversationId,
        result: Result<Vec<Hook>, HookRefusal>,
        secret: Option<HookSecret>,
    ) -> Self {
        Self::Hooks { query, group, result, secret }
    }

    /// Returns a [`Self::Repeated`].
    #[must_use]
    pub const fn repeated(with: Target, entry: HistoryEntry) -> Self {
        Self::Repeated { with, entry }
    }
}

impl fmt::Display for Notice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Reach { without_keys, first_keys, .. } => {
                crate::reach::describe(f, without_keys, first_keys)
            }
            Self::FirstKeys { first_keys, .. } => crate::reach::describe(f, &[], first_keys),
            Self::KeysChanged { changes, .. } => {
                let mut names: Vec<&str> = changes.iter().map(|change| change.user.as_str()).collect();
                names.dedup();
                write!(
                    f,
                    "the keys of {} have changed, as they do when somebody starts over on a new device",
                    names.join(", ")
                )
            }
            Self::Strict { is_on: true, .. } => f.write_str(
                "strict checks are on: this device asks before it writes to new keys or a new group",
            ),
            Self::Strict { is_on: false, .. } => f.write_str("strict checks are off"),
            Self::CannotRead { users, .. } => {
                let names: Vec<&str> = users.iter().map(UserId::as_str).collect();
                let clients = if users.len() == 1 { "client does" } else { "clients do" };
                write!(f, "{} cannot read encrypted messages: their {clients} not encrypt", names.join(", "))
            }
            Self::Lost(lost) => {
                write!(f, "the server has lost this message in a restore, and {}", lost.cause)
            }
            Self::BroughtBack { user, is_encrypted, .. } => {
                let reads = if *is_encrypted { "cannot" } else { "can" };
                write!(
                    f,
                    "{user} was out of the group, and is listed again since the server was restored: they {reads} read what you write"
                )
            }
            Self::Load { is_busy: true, .. } => f.write_str("the server is busy: your messages will be sent"),
            Self::Load { level: 0, .. } => f.write_str("the server reports no overload"),
            Self::Load { .. } => f.write_str("the server is under load, and serves messages first"),
            Self::Changed { from, content: Content::Timer { .. }, .. } => {
                write!(f, "{from} has changed the timer")
            }
            Self::Changed { from, .. } => write!(f, "{from} has edited, deleted or reacted to a message"),
            Self::FileTicket { result: Ok(_), .. } => {
                f.write_str("the server has allowed the transfer of a file")
            }
            Self::FileTicket { result: Err(refusal), .. } => write!(f, "{refusal}"),
            Self::Hooks { result: Ok(_), .. } => f.write_str("the server has listed a group's webhooks"),
            Self::Hooks { result: Err(refusal), .. } => write!(f, "{refusal}"),
            Self::Timeline(_) => f.write_str("the stored conversations have news"),
            Self::LossEnded { .. } => f.write_str("a loss in a restore of the server is settled"),
            Self::Repeated { entry, .. } => write!(f, "a message of {} is back in the history", entry.from),
        }
    }
}
