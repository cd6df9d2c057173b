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
//! Start reading at `core.rs`, which joins the parts. Two of them are crates: `iris-client-keys` and `iris-client-timeline`. The
//! others are `link.rs` (login and reconnect), `outbox.rs` (messages to be sent), `inbox.rs` (received entries), `query.rs`,
//! `pending_query.rs` and `history.rs` (queries), `read_mark.rs`, `watch.rs`, `typing.rs`, `timers.rs` and `journal/` (restores
//! of the server). This crate exports all that a driver needs of those crates and of `iris-client-base`.

#![forbid(unsafe_code)]

mod config;
mod conversations;
mod core;
mod event;
mod forged;
mod history;
mod history_read;
mod hook_query;
mod inbox;
mod journal;
mod link;
mod load;
mod outbox;
mod pending_query;
mod query;
mod read_mark;
mod request;
pub mod sentences;
mod timers;
mod turn_outputs;
mod typing;
mod watch;

pub use iris_client_base::{
    Content, ContentError, Details, Draft, ErasedMessage, Failure, FileInfo, FileOpener, FileSealer,
    MemoryDatabase, MessageName, MessageNumber, NewMessage, NoticeBlock, NoticeSection, Now, Outcome,
    OwnMessage, Piece, Poll, QueryNumber, Recognised, Reference, Restored, Scan, SettledMessage, ShownNotice,
    StoreOperation, StoreToken, TableOperation, TableRow, UndeliveredEntry, UnsentMessage, clean_file_name,
    is_forwarded, is_hidden, is_kept, is_relation, limit_of, link_pieces, mentions, picture_type, pieces,
    poll_of, replace_lone_surrogates, safe_media_type, show,
};
pub use iris_client_keys::{
    Alarm, Contact, ConversationEncryption, DecryptedNumber, DeviceState, EncryptionConfig, EncryptionEvent,
    EncryptionFailure, EncryptionQuery, EncryptionStatus, FirstKey, IdentityChanges, KeyChange, OLD_SERVER,
    OwnDevice, Trust, WaitReason,
};
pub use iris_client_timeline::{
    Anchor, ChatSummary, Doubt, Hit, Item, ItemKind, MessageItem, PollOption, PollResult, Quote, QuoteState,
    Reaction, SearchBatch, Sending, TimelineNotice, TimelinePage, TimelineQuery, current_body, item_key,
};
pub use iris_e2ee::{FileError, FileKey, InvalidRecoveryKey, InvitationSecret, RecoveryKey, SecretBytes};

pub use self::config::Config;
pub use self::core::ClientCore;
pub use self::event::{ClientEvent, HandledUpTo, Output, SendError};
pub use self::hook_query::HookQuery;
pub use self::journal::{LossCause, LostMessage};
pub use self::query::{ConversationsQuery, HistoryQuery, NewGroup, Query, QueryError, RosterQuery};
