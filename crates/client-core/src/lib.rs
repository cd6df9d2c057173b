//! Decisions that all client libraries share: sending and retrying, duplicates, queries, and the content of the local
//! database.
//!
//! Pure: bytes and time go in, bytes and database changes come out. It also runs as WebAssembly. Sockets, clocks,
//! databases and threads belong to its users: the Rust SDK (`iris-client`), the load generator and the simulator.
//!
//! - [`ClientCore`]: the state machine of a client. Call its methods when things happen, then [`ClientCore::turn`].
//! - [`Output`]: work for the driver. [`ClientEvent`]: events for the application.
//! - [`StoreOperation`]: changes of the local database. [`Restored`]: its content at the next start.
//! - [`Draft`], [`Content`], [`Details`]: replies, files, edits, reactions, deletions and timers.
//! - [`MemoryDatabase`]: a local database in memory.
//! - [`ClientCore::with_encryption`], [`EncryptionQuery`], [`EncryptionEvent`]: end-to-end encryption.
//! - [`ClientCore::with_timeline`], [`TimelineQuery`], [`Item`]: conversations as people see them, stored on the device.
//!
//! # Guarantees
//!
//! - After the event [`ClientEvent::Stored`], the message is in the local database. The client sends it with the same
//!   id until the server has committed or finally refused it, also after reconnects and restarts.
//! - A received message is stored before it is acknowledged. The application gets it until it reports it as processed
//!   ([`ClientCore::handled`]). So each message is processed exactly once, with one exception that no library can
//!   avoid: if the application crashes after it has processed a message and before that is stored, it gets the message
//!   again. `(conversation, seq)` identifies it.
//! - The application gets the messages of a conversation ascending by `seq`.
//! - Queries are repeated after a reconnect until they are answered. Changes that must not happen twice (groups are
//!   created or changed) have the same id in all attempts.
//! - If a restore of the server loses an acknowledged message, the client sends it again under its id, or reports it as
//!   [`ClientEvent::Lost`]. The application gets no second result for it.
//! - A read marker is stored until the server has confirmed it. If a conversation has several, only the last one is
//!   sent.
//!
//! Start reading at `core.rs`. The other parts are `pump.rs` (requests), `answer.rs` (answers), `link.rs` (login and
//! reconnect), `outbox.rs` (messages to be sent), `inbox.rs` (received entries), `query.rs`, `pending_query.rs` and
//! `history.rs` (queries), `read_mark.rs`, `watch.rs`, `typing.rs`, `journal/` (restores of the server) and `encryption/`.

#![forbid(unsafe_code)]

mod answer;
mod backoff;
mod clock;
mod config;
mod content;
mod conversations;
mod core;
mod defect;
mod encryption;
mod event;
mod failure;
mod forged;
mod history;
mod history_read;
mod hook_query;
mod hooks;
mod inbox;
mod journal;
mod link;
mod load;
mod memory;
mod outbox;
mod overload;
mod own_entry;
mod pending_query;
mod pump;
mod query;
mod read_mark;
mod released_codes;
mod request;
pub mod sentences;
mod storage;
mod timeline;
mod turn_outputs;
mod typing;
mod unicode;
mod watch;

pub use config::{Config, Now};
pub use content::{
    Content, ContentError, Details, Draft, FileInfo, FileOpener, FileSealer, Piece, Reference,
    clean_file_name, is_hidden, mentions, picture_type, pieces, safe_media_type, show,
};
pub use core::ClientCore;
pub use encryption::api::{
    Alarm, Contact, ConversationEncryption, DecryptedNumber, DeviceState, EncryptionConfig, EncryptionEvent,
    EncryptionFailure, EncryptionQuery, EncryptionStatus, FirstKey, IdentityChanges, KeyChange, OwnDevice,
    Trust, WaitReason,
};
pub use encryption::old_server::OLD_SERVER;
pub use event::{ClientEvent, HandledUpTo, Output, QueryNumber, SendError};
pub use failure::Failure;
pub use hook_query::HookQuery;
pub use iris_e2ee::{FileError, FileKey, InvalidRecoveryKey, InvitationSecret, RecoveryKey, SecretBytes};
pub use journal::{LossCause, LostMessage};
pub use memory::MemoryDatabase;
pub use query::{ConversationsQuery, HistoryQuery, NewGroup, Query, QueryError, RosterQuery};
pub use storage::{
    ErasedMessage, MessageName, MessageNumber, NewMessage, Outcome, OwnMessage, Recognised, Restored, Scan,
    SettledMessage, StoreOperation, StoreToken, TableOperation, TableRow, UndeliveredEntry, UnsentMessage,
    is_kept,
};
pub use timeline::{
    Anchor, ChatSummary, Hit, Item, ItemKind, MessageItem, Quote, QuoteState, Reaction, SearchBatch, Sending,
    TimelineNotice, TimelinePage, TimelineQuery, current_body, item_key,
};
pub use unicode::replace_lone_surrogates;
