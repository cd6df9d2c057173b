//! The events that release 0.3 has added, which it calls notices. They need no confirmation.

use std::fmt;

use iris_client_core::{
    self as core, Content, FirstKey, KeyChange, LostMessage, MessageNumber, QueryNumber, TimelineNotice,
    sentences,
};
use iris_types::files::{FileRefusal, FileTicket};
use iris_types::hook::{Hook, HookRefusal, HookSecret};
use iris_types::{ConversationId, HistoryEntry, MessageId, Seq, Target, Timestamp, UserId};

use crate::mirror::mirror;

mirror! {
    /// The released form of some variants of [`crate::event::Event`], which describes them. `Display` gives a
    /// sentence for the user.
    #[derive(Clone, Debug, PartialEq, Eq)]
    #[non_exhaustive]
    pub enum Notice {
        #[non_exhaustive]
        CannotRead { with: Target, users: Vec<UserId>, is_encrypted: bool },
        #[non_exhaustive]
        Reach { number: MessageNumber, with: Target, without_keys: Vec<UserId>, first_keys: Vec<FirstKey> },
        #[non_exhaustive]
        FirstKeys { query: QueryNumber, with: Target, first_keys: Vec<FirstKey> },
        #[non_exhaustive]
        KeysChanged { with: Target, changes: Vec<KeyChange> },
        #[non_exhaustive]
        Strict { query: QueryNumber, is_on: bool },
        Lost(lost: LostMessage),
        #[non_exhaustive]
        BroughtBack { group: ConversationId, user: UserId, at: Timestamp, is_encrypted: bool },
        #[non_exhaustive]
        LossEnded { with: Target },
        #[non_exhaustive]
        Repeated { with: Target, entry: HistoryEntry },
        #[non_exhaustive]
        Load { level: u8, is_busy: bool },
        Timeline(notice: TimelineNotice),
        #[non_exhaustive]
        Changed { with: Target, from: UserId, seq: Seq, id: MessageId, sent_at: Timestamp, content: Content },
        #[non_exhaustive]
        FileTicket { query: QueryNumber, result: Result<FileTicket, FileRefusal> },
        #[non_exhaustive]
        Hooks {
            query: QueryNumber,
            group: ConversationId,
            result: Result<Vec<Hook>, HookRefusal>,
            secret: Option<HookSecret>,
        },
    },
    try_from core::ClientEvent;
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
        Self::Load { level, is_busy: level >= 4 }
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

    /// Returns a [`Self::Reach`].
    #[must_use]
    pub const fn reach(
        number: MessageNumber,
        with: Target,
        without_keys: Vec<UserId>,
        first_keys: Vec<FirstKey>,
    ) -> Self {
        Self::Reach { number, with, without_keys, first_keys }
    }

    /// Returns a [`Self::FirstKeys`].
    #[must_use]
    pub const fn first_keys(query: QueryNumber, with: Target, first_keys: Vec<FirstKey>) -> Self {
        Self::FirstKeys { query, with, first_keys }
    }
}

impl fmt::Display for Notice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Reach { without_keys, first_keys, .. } => {
                f.write_str(&sentences::reach(without_keys, first_keys))
            }
            Self::FirstKeys { first_keys, .. } => f.write_str(&sentences::reach(&[], first_keys)),
            Self::KeysChanged { changes, .. } => f.write_str(&sentences::keys_changed(changes)),
            Self::Strict { is_on, .. } => f.write_str(sentences::strict(*is_on)),
            Self::CannotRead { users, .. } => f.write_str(&sentences::cannot_read(users)),
            Self::Lost(lost) => f.write_str(&sentences::lost(lost)),
            Self::BroughtBack { user, is_encrypted, .. } => {
                f.write_str(&sentences::brought_back(user, *is_encrypted))
            }
            Self::Load { level, is_busy } => f.write_str(sentences::load(*level, *is_busy)),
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
