//! What the parts of a client share: the operations on its database, the content of messages, and its clocks.
//!
//! A client has three parts in three crates: its keys (`iris-client-keys`), its timeline (`iris-client-timeline`), and the
//! core that joins them to the connection (`iris-client-core`). This crate has no state machine, and knows none of them.
//!
//! # One transaction for each turn
//!
//! No part touches a database. In a *turn*, each part appends [`StoreOperation`]s to the same [`Outputs`], and the driver
//! stores them together or not at all. An event that depends on an operation waits until that is durable. So when a message
//! arrives, its used key, its row in the timeline and the inbox's cursor change at once, and a crash cannot show a message that
//! the device then forgets.
//!
//! ```
//! use iris_client_base::{MemoryOutputs, Outputs, StoreOperation};
//! use iris_types::{Cursor, Offset};
//!
//! let mut outputs = MemoryOutputs::default();
//! outputs.store(StoreOperation::SetCursor(Cursor { offset: Offset(1), fingerprint: None }));
//! outputs.event_once_stored("a message has arrived");
//! assert!(outputs.events.is_empty());
//!
//! outputs.commit();
//! assert_eq!(outputs.database.cursor(), Offset(1));
//! assert_eq!(outputs.events, ["a message has arrived"]);
//! ```
//!
//! - [`StoreOperation`], [`Restored`], [`StoredKeys`]: changes of the database, and its content at the next start.
//! - [`Content`], [`Draft`], [`Details`]: replies, files, edits, reactions, deletions and timers.
//! - [`ServerClock`], [`RetryDelay`]: the server's time, and the pauses between attempts.

#![forbid(unsafe_code)]

mod backoff;
mod clock;
mod content;
mod defect;
mod failure;
mod memory;
mod outputs;
mod released_codes;
mod storage;
mod stored_keys;
mod unicode;

pub use backoff::RetryDelay;
pub use clock::{Lead, Now, ServerClock, new_message_id};
pub use content::{
    Content, ContentError, Deletion, Details, Draft, FileInfo, FileOpener, FileSealer, NoticeBlock,
    NoticeSection, Piece, Poll, Reference, ShownNotice, clean_file_name, has_ended, is_all, is_custom,
    is_forwarded, is_hidden, is_relation, limit_of, link_pieces, mark_mentions_of_all, marked_as_doubtful,
    member_named, mentioned, mentions, picture_type, pieces, placeholder, poll_of, resolve_mentions,
    safe_media_type, show, show_as,
};
pub use defect::defect;
pub use failure::Failure;
pub use memory::MemoryDatabase;
pub use outputs::{MemoryOutputs, Outputs};
pub use storage::{
    ErasedMessage, MessageName, MessageNumber, NewMessage, Outcome, OwnMessage, QueryNumber, Recognised,
    Restored, Scan, SettledMessage, StoreOperation, StoreToken, TableOperation, TableRow, UndeliveredEntry,
    UnsentMessage, is_kept,
};
pub use stored_keys::{NEVER_SET_UP, StoredKeys};
pub use unicode::replace_lone_surrogates;
