//! The queries of [`crate::Client::ask`], as released. A newer query has a method of [`crate::Client`] instead.

use std::fmt;

use iris_client_core::{self as core, ConversationsQuery, HistoryQuery, NewGroup, RecoveryKey, RosterQuery};
use iris_types::{ConversationId, DeviceId, Seq, Target, UserId};

use super::groups::GroupChange;
use super::request::Request;
#[cfg(doc)]
use crate::event::Event;
use crate::mirror::mirror;

mirror! {
    /// A query for [`crate::Client::ask`]. Each query ends with one event that carries its query number. That
    /// is the event documented on the variant, or [`Event::QueryFailed`].
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Query {
        /// A request with a single answer. Ends with [`Event::Done`], `Devices`, `Group`, `Settings` or
        /// `Presences`.
        ///
        /// - If the request changes something, wait for the answer before you change the same thing again.
        ///   Otherwise the first change could be repeated after the second one.
        /// - If a device revokes itself (`RevokeDevice`), the answer can be lost. [`Event::Stopped`] then
        ///   takes its place.
        /// - `MarkRead` replaces an earlier one for the same conversation that is still waiting, and both get
        ///   the same answer. The read marker is stored and sent even after a restart, but then without an
        ///   answer.
        /// - After `Watch`, the event [`Event::Presence`] occurs for each user immediately and after each
        ///   change. A new list replaces the previous one. The client sends the list again on each
        ///   connection, but not after a restart.
        Request(request: Request),
        /// Requests a part of a conversation's history. Ends with [`Event::HistoryEnd`], after any number of
        /// [`Event::HistoryPage`]s.
        History(query: HistoryQuery),
        /// Requests the list of conversations. Ends with [`Event::Conversations`].
        Conversations(query: ConversationsQuery),
        /// Creates a group. Ends with [`Event::GroupCreated`].
        CreateGroup(group: NewGroup),
        /// Changes a group. Ends with [`Event::GroupChanged`].
        ChangeGroup { group: ConversationId, change: GroupChange },
        /// Requests the members of a group. Ends with [`Event::Roster`].
        Roster(query: RosterQuery),
        /// Requests the members who have received and read a message. Ends with [`Event::Receipts`].
        Receipts { target: Target, seq: Seq },
        /// A query about end-to-end encryption.
        Encryption(query: EncryptionQuery),
    },
    into core::Query;
}

impl From<EncryptionQuery> for Query {
    fn from(query: EncryptionQuery) -> Self {
        Self::Encryption(query)
    }
}

impl From<Request> for Query {
    fn from(request: Request) -> Self {
        Self::Request(request)
    }
}

mirror! {
    /// A query about encryption. It ends with the event that its variant names, or else with [`Event::Done`].
    /// It fails with [`Event::QueryFailed`].
    #[derive(Clone, PartialEq, Eq)]
    pub enum EncryptionQuery {
        /// Ends with [`Event::EncryptionSummary`], also without a connection.
        Summary,
        /// Requests the user's devices, including those that ask for approval. Ends with
        /// [`Event::DeviceKeys`].
        Devices,
        /// Adds the device that shows `code` to the device list, and gives it the key backup. The user has to
        /// type the code. It must never come from a link.
        Approve { code: String },
        /// Revokes a device that asks for approval.
        Refuse { device: DeviceId },
        /// Revokes a device and removes it from the device list. `is_lost` says that somebody else may have
        /// its keys. A plain `RevokeDevice` does the same with `false`. A device signs out by removing
        /// itself, and [`Event::Stopped`] can then take the place of the answer.
        RemoveDevice { device: DeviceId, is_lost: bool },
        /// Makes a recovery key. If the user has one, only that key, as `current`, can replace it. Ends with
        /// [`Event::RecoveryKey`].
        CreateRecoveryKey { current: Option<RecoveryKey> },
        /// Approves this device with the recovery key.
        Recover { key: RecoveryKey },
        /// Lets a device with the status [`crate::event::EncryptionStatus::Removed`] ask for approval again.
        RequestApproval,
        /// Begins a new device list with only this device. Safety numbers change, contacts are told, and the
        /// user's other devices need approval again. A device that was not approved cannot decrypt earlier
        /// messages afterwards.
        ResetIdentity,
        /// Requests the safety number and the devices of a user. Ends with [`Event::Contact`].
        Contact { user: UserId },
        /// Records for all of the user's devices that the safety number was compared, or withdraws that.
        /// `safety_number` is the one that the user has seen, so that an identity that has changed meanwhile
        /// is not marked.
        SetCompared { user: UserId, safety_number: String, is_compared: bool },
        /// Accepts a contact's new identity, so that waiting messages are sent.
        AcceptIdentity { user: UserId },
        /// Ends with [`Event::ConversationEncryption`].
        Conversation { with: Target },
        /// Stores the user's choice to write plain text in a conversation that is not encrypted, or withdraws
        /// it. Withdrawing also lets a group's encryption begin although some members cannot read it: see
        /// [`Event::CannotRead`].
        AllowPlainText { with: Target, is_allowed: bool },
        /// Lets a user into the MLS group who is in the server's roster, but whom no member has admitted. For
        /// an unconfirmed user, it confirms all whom the last answer to [`Self::Conversation`] has listed as
        /// such.
        Admit { group: ConversationId, user: UserId },
    },
    into core::EncryptionQuery;
}

/// Writes only the name, because some fields are secrets.
impl fmt::Debug for EncryptionQuery {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        core::EncryptionQuery::from(self.clone()).fmt(f)
    }
}
