//! Recordings of test runs, and checkers that verify invariants on them.
//!
//! Clients write the records, because a server's own log would prove nothing about the server. Some facts are invisible
//! to clients, for example if a message was durable when its acknowledgement left, or how long a queue became. The
//! program that runs the server records such observations. Checkers that need them say so.
//!
//! The simulator, the tests and `iris bench crash` use the same checkers. Recordings may have millions of
//! records, so each checker takes linear or n log n time.
//!
//! This crate is not part of the product. It does not use the product's machines, and reads no clock.
//!
//! - [`Recording`]: the records, with tables of the names and ids in them. [`json`] writes and reads it as JSON lines.
//! - [`Record`], [`Fact`]: a recorded event.
//! - [`check_all`]: runs all checkers. [`Invariant`] lists them. Each has a file in [`invariants`].
//! - [`Violation`]: description of a violation, with the records that prove it.

mod attempts;
mod group;
pub mod group_change;
mod index;
pub mod invariants;
pub mod json;
pub mod notifications;
pub mod record;
pub mod recording;
#[cfg(test)]
mod test_recording;
pub mod violation;

pub use group_change::GroupChange;
pub use invariants::{check, check_all};
pub use notifications::{Notification, PrivacySettings, RequestKind};
pub use record::{
    Account, Conversation, ConversationState, Device, DeviceRevocationFact, Fact, HistoryFact, LoginFact,
    Message, MessageTarget, Observation, Record, RepeatFact, RevocationFact, Seen, SendFact, ServerFact,
    User,
};
pub use recording::{DeviceInfo, Recording, recorded_flags};
pub use violation::{Invariant, Violation};
