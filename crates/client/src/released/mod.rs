//! The types that a release has frozen, and their conversions from and to the types of the inside.
//!
//! A program may match a released enum without a wildcard, or build a released struct from all its fields. So these types can
//! never gain a member, while requests, errors and events do. For example, the core reports too many edits as
//! `Failure::Content(TooManyEdits)`. A program that calls [`crate::Events::recv`] gets just that. One that calls
//! [`crate::Events::next`] gets the code `TooManyKeys`, as in release 0.3.
//!
//! Nothing in this folder gains a member. `shared.rs` lists the frozen types that still need no copy.

mod deprecated;
mod encryption;
mod errors;
mod events;
mod groups;
mod notice;
mod query;
pub mod request;
mod shared;
mod stream;
#[cfg(test)]
mod tests;

#[allow(deprecated, reason = "programs get the warning where they use a name")]
pub use self::deprecated::{
    ConversationsQuestion, HistoryQuestion, Mark, Marks, Peer, Question, RosterQuestion, SendNumber, Settled,
    Standing, Watched,
};
pub use self::encryption::{Alarm, EncryptionFailure, EncryptionStatus, WaitReason};
pub use self::errors::{ErrorCode, Outcome, Refusal, SettledMessage};
pub use self::events::{ClientEvent, EncryptionEvent};
pub use self::groups::{Change, GroupChange};
pub use self::notice::Notice;
pub use self::query::{EncryptionQuery, Query};
pub use self::request::{HistoryFrom, Request};
pub use self::shared::*;
pub use self::stream::{Event, Update};
