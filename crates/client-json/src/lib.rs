//! JSON form of the commands and events of a client. `iris chat --json` uses it, and so does the TypeScript SDK with
//! its WebAssembly module. `docs/reference/chat-json.md` describes it.
//!
//! Pure: this crate has no socket, clock or randomness. A text becomes a [`Command`] in the types of `iris-client-core`,
//! which [`dispatch()`] carries out on the core. [`EventCodec`] converts events of the client core into JSON [`Event`]s.
//! Those that a local database stores can be converted back.
//!
//! The TypeScript types of all this JSON are generated from the types here, by `typescript_tests.rs`.

#![forbid(unsafe_code)]

mod codec;
mod command;
mod dispatch;
mod encryption;
mod error;
mod event;
mod event_names;
mod fields;
mod file;
mod hooks;
mod losses;
pub mod machine;
mod poll;
mod quiet_hours;
mod stored;
mod timeline;
mod values;

pub use codec::EventCodec;
pub use command::{About, BadCommand, Command, HookCommand, Line, NAMES, Place};
pub use dispatch::{CommandError, Dispatched, dispatch};
pub use encryption::{
    Alarm, CannotRead, Contact, ConversationEncryption, DeviceKeys, KeyChange, KeysChanged, SendWaits,
    Status, Trust, TrustFields,
};
pub use event::{
    ChangeFields, Chat, Content, Conversation, Device, ErrorEvent, Event, FlagFields, Group, GroupReceipt,
    Last, Load, Marks, Member, Message, MessageReference, NoticePreview, Presence, Reader, Receipt,
    RosterItem, Sent, SettingsFields, Summary, Taken,
};
pub use file::FileFields;
pub use losses::{BroughtBack, LossEnded, Losses, Lost, Repeated};
pub use poll::PollFields;
pub use quiet_hours::{QuietHours, QuietSpan, ZoneOffset};
pub use stored::{
    InvalidRow, UnsentRow, With, known_target, settled_send, stored_message, undelivered_entry,
};
pub use values::{from_hexadecimal, hexadecimal, reference_bytes, reference_value};

#[cfg(test)]
mod tests;
#[cfg(test)]
mod typescript_tests;
