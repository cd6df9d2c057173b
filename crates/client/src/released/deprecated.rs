//! Names of release 0.1, which keep its programs compiling. `docs/build/upgrade-programs.md` lists the breaks.
#![allow(deprecated, reason = "this file defines them")]

// A type alias could not be used as a constructor or in a pattern, like `SendNumber(1)`. An import cannot be deprecated.
pub use iris_client_core::MessageNumber as SendNumber;
use iris_client_core::{ConversationsQuery, HandledUpTo, HistoryQuery, NewGroup, RosterQuery};
use iris_types::{
    ConversationId, ConversationTitle, MembershipStatus, PresenceTarget, ReceiptMarkers, Seq, SettingsChange,
    Target,
};

use super::errors::SettledMessage;
use super::groups::GroupChange;
use super::query::Query;
use super::request::{BlockUser, MarkRead, RenameDevice, Request, RevokeDevice, SetFlags};

#[deprecated(since = "0.3.0", note = "use `ConversationsQuery`")]
pub type ConversationsQuestion = ConversationsQuery;

#[deprecated(since = "0.3.0", note = "use `HistoryQuery`")]
pub type HistoryQuestion = HistoryQuery;

#[deprecated(since = "0.3.0", note = "use `RosterQuery`")]
pub type RosterQuestion = RosterQuery;

#[deprecated(since = "0.3.0", note = "use `HandledUpTo`")]
pub type Mark = HandledUpTo;

#[deprecated(since = "0.3.0", note = "use `ReceiptMarkers`")]
pub type Marks = ReceiptMarkers;

#[deprecated(since = "0.3.0", note = "use `ConversationTitle`")]
pub type Peer = ConversationTitle;

#[deprecated(since = "0.3.0", note = "use `SettledMessage`")]
pub type Settled = SettledMessage;

#[deprecated(since = "0.3.0", note = "use `MembershipStatus`")]
pub type Standing = MembershipStatus;

#[deprecated(since = "0.3.0", note = "use `PresenceTarget`")]
pub type Watched = PresenceTarget;

/// A query for [`crate::Client::ask`]. It is no alias of [`Query`], because most of its variants have moved to
/// [`Request`].
#[deprecated(since = "0.3.0", note = "use `Query` or `Request`")]
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Question {
    History(HistoryQuery),
    Conversations(ConversationsQuery),
    Devices,
    RenameDevice(RenameDevice),
    RevokeDevice(RevokeDevice),
    CreateGroup(NewGroup),
    ChangeGroup { group: ConversationId, change: GroupChange },
    Group(ConversationId),
    Roster(RosterQuery),
    MarkRead(MarkRead),
    Receipts { target: Target, seq: Seq },
    SetFlags(SetFlags),
    BlockUser(BlockUser),
    Settings,
    ChangeSettings(SettingsChange),
    Watch(Vec<PresenceTarget>),
    Presence(Vec<PresenceTarget>),
}

impl From<Question> for Query {
    fn from(question: Question) -> Self {
        match question {
            Question::History(query) => Self::History(query),
            Question::Conversations(query) => Self::Conversations(query),
            Question::Devices => Request::ListDevices.into(),
            Question::RenameDevice(request) => Request::RenameDevice(request).into(),
            Question::RevokeDevice(request) => Request::RevokeDevice(request).into(),
            Question::CreateGroup(group) => Self::CreateGroup(group),
            Question::ChangeGroup { group, change } => Self::ChangeGroup { group, change },
            Question::Group(group) => Request::ReadGroup { group }.into(),
            Question::Roster(query) => Self::Roster(query),
            Question::MarkRead(request) => Request::MarkRead(request).into(),
            Question::Receipts { target, seq } => Self::Receipts { target, seq },
            Question::SetFlags(request) => Request::SetFlags(request).into(),
            Question::BlockUser(request) => Request::BlockUser(request).into(),
            Question::Settings => Request::ReadSettings.into(),
            Question::ChangeSettings(change) => Request::ChangeSettings(change).into(),
            Question::Watch(users) => Request::Watch(users).into(),
            Question::Presence(users) => Request::ReadPresence(users).into(),
        }
    }
}
