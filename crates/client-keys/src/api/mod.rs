//! The settings, queries and events of end-to-end encryption, as plain data for applications.

mod config;
mod event;
mod query;
mod state;

pub use config::{EncryptionConfig, IdentityChanges};
pub use event::{Alarm, DecryptedNumber, EncryptionEvent, EncryptionFailure, KeysEvent, WaitReason};
pub use query::EncryptionQuery;
pub use state::{
    Contact, ConversationEncryption, DeviceState, EncryptionStatus, FirstKey, KeyChange, OwnDevice, Trust,
};
