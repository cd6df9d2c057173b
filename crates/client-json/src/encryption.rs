//! Commands and events about end-to-end encryption.

mod codec;
mod event;
pub(crate) mod fields;

pub use event::{
    Alarm, CannotRead, Contact, ConversationEncryption, DeviceKeys, KeyChange, KeysChanged, SendWaits,
    Status, Trust, TrustFields,
};
pub(crate) use fields::command;
pub(crate) mod reach;
