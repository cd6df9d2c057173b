//! Ids, counters, limits, error codes and requests that all parts of Iris share.
//!
//! Pure: no clock, no randomness, no input or output. The rules of the domain are in `iris-vnode`, the byte layouts of
//! the wire in `iris-protocol`, those of the disk in `iris-tables` and `iris-store-local`.
//!
//! - [`UserId`], [`DeviceId`], [`MessageId`], [`ConversationId`]: ids.
//! - [`Seq`], [`Offset`], [`Position`], [`Epoch`], [`Timestamp`]: counters, each with a type of its own.
//! - [`request::Request`], [`request::Answer`]: requests and answers as data.
//! - [`ErrorCode`]: reasons for refusals, stable over versions.
//! - [`limits`]: all limits, with unit and reason.
//! - [`pasted`]: keys, tokens and certificates as editors save them.
//! - [`placement`]: the cell and the vnode of a user or conversation.

#![forbid(unsafe_code)]

mod answer;
pub mod attributes;
pub mod conversation;
pub mod counter;
pub mod durability;
pub mod error;
pub mod files;
mod flags;
pub mod format;
pub mod group;
pub mod hidden_text;
pub mod hook;
pub mod inbox;
pub mod keys;
pub mod limits;
pub mod load;
pub mod message;
pub mod pasted;
mod pin;
pub mod placement;
pub mod planted;
pub mod presence;
mod quiet_hours;
pub mod receipt;
pub mod request;
pub mod shedding;
mod signer;
pub mod storage;
pub mod structure;
mod stub;
mod take_back;
pub mod text;
pub mod traces;
pub mod user;

pub use attributes::{Attributes, FileId, InvalidAttributes, MENTION_OF_ALL, RemovedMessage, Timer};
pub use conversation::{ConversationId, ConversationTitle, Target};
pub use counter::{CellId, Epoch, KeyEventNumber, Monotonic, Offset, Position, Seq, Timestamp, VnodeId};
pub use durability::Durability;
pub use error::{ErrorCode, Refusal};
pub use flags::Flags;
pub use format::Format;
pub use group::{
    Change, ChangeGroup, CreateGroup, EVERYBODY, GroupChange, GroupSummary, InvalidChange, Policy, Role,
    RosterItem, RosterPage, everybody, is_reserved,
};
pub use inbox::{
    ConversationState, ConversationSummary, Cursor, Fingerprint, HistoryEntry, InboxEntry, InboxItem,
    InboxMessage, MembershipStatus, Preview, QueuedOutcome, QueuedResult,
};
pub use message::{Body, BodyKind, MessageId, Shown};
pub use pin::{Pin, PinChange, Pins};
pub use presence::{Audience, Presence, PresenceState, PresenceTarget, Settings, SettingsChange, Typing};
pub use quiet_hours::{InvalidSchedule, QuietChange, QuietHours, QuietSchedule, QuietSpan, ZoneOffset};
pub use receipt::{GroupReceipt, Receipt, ReceiptMarkers, ReceiptPage};
pub use signer::{KeyPrefix, Signer};
pub use storage::{BlockRef, ChunkId, LogId, RunName};
pub use stub::Stub;
pub use take_back::TakeBack;
pub use text::{DeviceLabel, GroupDescription, GroupTitle, HookName, InvalidText};
pub use user::{DeviceId, DeviceSummary, InvalidName, UserId};
