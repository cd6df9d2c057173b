//! The rules of messaging: functions that decide a command against the loaded state, and return events and an answer.
//!
//! Pure functions over plain data. Loading, committing and sending are in `iris-worker`, the byte layout of runs is in
//! `iris-tables`, that of the wire in `iris-protocol`. A decision changes the state in memory at once and returns
//! [`Event`]s. The worker commits them, and sends answers and pushes only afterwards. Each state in memory contains the
//! [`ChunkNumber`] of its last event.
//!
//! One file per action: [`send_message`], [`create_group`], [`change_group`], [`deliver`], [`attach`],
//! [`acknowledge`], [`read_inbox`], [`read_history`], [`read_group`], [`read_roster`], [`read_receipts`],
//! [`block_user`], [`list_conversations`], [`list_devices`], [`rename_device`], [`revoke_device`], [`revoke_tokens`],
//! [`key_log`], [`read_key_log`],
//! [`user_keys`], [`files`], [`hooks`], [`removal`], [`purge`].
//! State: [`Conversation`], [`Group`], [`UserState`], [`UserConversation`], [`Devices`], [`RevokedDevices`],
//! [`account`], [`home`], [`streams`], [`stream_ends`]. Committed data: [`events`], the [`rows`] that follow from them,
//! and the [`message_ids`] among those.

#![forbid(unsafe_code)]

pub mod account;
pub mod acknowledge;
pub mod attach;
pub mod attributes;
pub mod block_user;
pub mod change_group;
pub mod codec;
pub mod conversation;
pub mod create_group;
pub mod deliver;
pub mod devices;
pub mod entry_body;
pub mod events;
pub mod files;
pub mod floors;
pub mod forward;
pub mod group;
pub mod home;
pub mod hooks;
pub mod item;
pub mod key_log;
pub mod list_conversations;
pub mod list_devices;
pub mod lost_seqs;
pub mod message_ids;
pub mod move_step;
pub mod nonces;
pub mod open_group;
pub mod page;
pub mod picture;
pub mod pins;
pub mod purge;
pub mod read_group;
pub mod read_history;
pub mod read_inbox;
pub mod read_key_log;
pub mod read_receipts;
pub mod read_roster;
pub mod receipts;
pub mod recipients;
pub mod removal;
pub mod rename_device;
pub mod restored;
pub mod revocation;
pub mod revoke_device;
pub mod revoke_tokens;
pub mod revoked_devices;
pub mod rows;
pub mod seen;
pub mod send_message;
pub mod settings;
pub mod settled;
pub mod spare;
pub mod stored_hook;
pub mod stored_pins;
pub mod stream_ends;
pub mod streams;
mod take_back;
pub mod times;
pub mod token_bucket;
pub mod uploads;
pub mod user_conversation;
pub mod user_keys;
pub mod user_state;

pub use codec::Malformed;
pub use conversation::{Author, Conversation, Members, Side};
pub use devices::Devices;
pub use entry_body::{BodyReference, EntryBody, StoredItem, StoredMessage};
pub use events::{ChunkReader, ChunkWriter, Event};
pub use forward::{Forward, QueuedForward, Recipient};
pub use group::Group;
pub use nonces::Nonces;
pub use revoked_devices::{RevokedDevice, RevokedDevices};
pub use times::Times;
pub use user_conversation::UserConversation;
pub use user_state::UserState;

/// Number of a chunk, counted by one worker from 1. State that an event changed may be shown to others once the
/// event's chunk is committed. 0 stands for everything that was committed before the worker started.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ChunkNumber(pub u64);

/// Hash map with a fixed hasher, so that the program behaves the same whenever it gets the same input. No code may
/// depend on the iteration order.
pub type Map<K, V> = std::collections::HashMap<K, V, foldhash::fast::FixedState>;
