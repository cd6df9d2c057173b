//! The Rust SDK of Iris. It runs one device of a user on tokio, with a local database.
//!
//! `iris-client-core` decides when to send, store, repeat and deliver. This crate provides the TLS connection, the
//! clock, the randomness and the database. It stores no tokens: each connection gets a new one from the
//! [`TokenSource`]. A bot makes that of its [`ApiKey`], with [`TokenSource::api_key`].
//!
//! - [`Client`] sends messages, queries and changes. It is cheap to clone.
//! - [`Events::recv`] returns each [`event::Event`]. One task reads them.
//! - [`Options`] name the server, its certificates, the token, the user, the device and the directory of the local
//!   database.
//!
//! Once [`Client::send_text`] has returned, the message survives a crash of the application, because it is in the local
//! database. The client repeats it with the same id until the server has given a final answer. A received message is
//! kept until the application asks for the next event, which confirms that it has processed the last one. After a crash
//! in between, the next start delivers the message again; it has the same conversation and `seq`.
//!
//! ```
//! use std::time::Duration;
//!
//! use iris_client::{Client, DeviceId, Options, TokenSource, Trust, UserId};
//!
//! # #[tokio::main(flavor = "current_thread")]
//! # async fn main() -> Result<(), Box<dyn std::error::Error>> {
//! # let state = tempfile::tempdir()?;
//! # let authority = rcgen::generate_simple_self_signed(["localhost".to_owned()])?;
//! # std::fs::write(state.path().join("ca.pem"), authority.cert.pem())?;
//! # let (ca_file, token_file) = (state.path().join("ca.pem"), state.path().join("token"));
//! let options = Options::new(
//!     "localhost:1", // Nobody is there: the message waits.
//!     Trust::File(ca_file),
//!     TokenSource::File(token_file),
//!     UserId::new("alice")?,
//!     DeviceId::new("laptop")?,
//!     state.path().join("alice-laptop"),
//! );
//! let (client, events) = Client::connect(options.clone()).await?;
//! client.send_text(&UserId::new("bob")?, "hello").await?;
//! assert_eq!(client.close(Duration::ZERO).await?.unsettled, 1);
//! events.finished().await;
//!
//! // It is still there at the next start.
//! let (client, _events) = Client::connect(options).await?;
//! assert_eq!(client.close(Duration::ZERO).await?.unsettled, 1);
//! # Ok(())
//! # }
//! ```
//!
//! A [`Target`] names a conversation: by the other user for a direct one, by its id for a group. Changes of a group
//! arrive as messages, too:
//!
//! ```
//! use iris_client::event::Event;
//! use iris_client::{Change, Client, GroupDescription, GroupTitle, NewGroup, Policy, UserId};
//!
//! # #[allow(dead_code)]
//! async fn tea(client: &Client) -> Result<(), Box<dyn std::error::Error>> {
//!     let members = vec![UserId::new("bob")?, UserId::new("carol")?];
//!     let (title, description) = (GroupTitle::new("Tea 🍵")?, GroupDescription::new("")?);
//!     let policy = Policy::MEMBERS_INVITE.with(Policy::OPEN_HISTORY);
//!     let _number = client.create_group(NewGroup { title, description, policy, members }).await?;
//!     Ok(())
//! }
//!
//! # #[allow(dead_code)]
//! async fn told(client: &Client, event: &Event) -> Result<(), Box<dyn std::error::Error>> {
//!     match event {
//!         Event::GroupCreated { group, .. } => {
//!             client.send_text(*group, "Five o'clock?").await?;
//!         }
//!         Event::Message { message, .. } => {
//!             if let Ok(change) = Change::from_body(&message.body) {
//!                 println!("{}: {}", message.from, change.name());
//!             }
//!             let target = message.with.target(message.conversation);
//!             client.mark_read(target, message.seq).await?;
//!         }
//!         _ => {}
//!     }
//!     Ok(())
//! }
//! ```
//!
//! The timeline has the conversations as people see them, with replies, edits, reactions and files. It is read from the device,
//! so it also works without a connection:
//!
//! ```
//! use iris_client::{Anchor, Client, Reference, UserId};
//!
//! # #[allow(dead_code)]
//! async fn save_files(client: &Client, bob: &UserId) -> Result<(), Box<dyn std::error::Error>> {
//!     for item in client.timeline(bob, Anchor::Latest, 50).await?.items {
//!         if let (Some(file), Some(id)) = (item.message().and_then(|message| message.file.clone()), item.id) {
//!             client.download(bob, file, "downloads").await?; // `Event::Transfer` reports the end.
//!             client.react(bob, Reference::Sent { from: item.from, id }, vec!["👍".to_owned()]).await?;
//!         }
//!     }
//!     Ok(())
//! }
//! ```
//!
//! Messages are encrypted end to end unless the options say [`Encryption::PlainText`]. A user's first device needs nothing
//! for that. A further one sends and receives only after an approved device has approved it, or after it was given the
//! recovery key. An application has to show at least these events:
//!
//! ```
//! use iris_client::event::{EncryptionStatus, Event};
//!
//! # #[allow(dead_code)]
//! fn show(event: &Event) {
//!     match event {
//!         Event::EncryptionStatus(EncryptionStatus::WaitingForApproval { code, .. }) => {
//!             println!("Type {code} on another device."); // There: `Client::approve_device`.
//!         }
//!         Event::EncryptionStatus(EncryptionStatus::Removed { .. }) => println!("This device was removed."),
//!         Event::ApprovalRequested { device, .. } => println!("{device} asks for approval."),
//!         Event::IdentityChanged { user, .. } => println!("{user} has a new safety number."),
//!         // The message was delivered before with `BodyKind::ENCRYPTED`, because its keys were missing.
//!         Event::Decrypted { message, .. } => println!("{:?}", message.body.as_text()),
//!         // Alarms, waits and failures, also those of later releases.
//!         other => {
//!             if let Some(sentence) = other.sentence() {
//!                 println!("{sentence}");
//!             }
//!         }
//!     }
//! }
//! ```
//!
//! The client never falls back to plain text by itself. [`event::Event::OldServer`] tells that the server cannot encrypt, and
//! [`event::Event::CannotRead`] that the clients of some members cannot.
//!
//! [`event::Event::Load`] tells that the server is overloaded. The client repeats what the server refuses meanwhile.
//! [`event::Event::Stopped`] tells that the server has refused the device for good.
//!
//! [`Event`], [`ClientEvent`], [`Update`], [`Notice`], [`Refusal`] and the types in them are those of release 0.3. They keep
//! its programs working, and get no newer event or error. Write new programs with the module [`event`].
//!
//! `examples/hello.rs` connects to a running server. The SDK is tested on Linux. For macOS and Windows its types are
//! checked, but it is not run there.

#![forbid(unsafe_code)]

mod abuse;
mod api_key;
mod ask;
mod ask_encryption;
mod bots;
mod client;
mod clock;
mod command;
mod commit_pace;
mod compose;
mod connect;
mod content;
mod database;
mod driver;
mod error;
pub mod event;
mod export;
mod export_answers;
mod files;
mod first_layout;
mod hooks;
#[cfg(feature = "internal")]
pub mod internal;
mod key_file;
mod losses;
mod mirror;
mod open_groups;
mod options;
mod pictures;
mod previews;
mod race;
mod readers;
mod released;
mod row;
mod server_api;
mod stream;
mod tables;
mod timeline;
mod token;
mod transport;

pub use abuse::{AbuseReport, AdministratorFinder};
pub use api_key::{ApiKey, ApiKeyError};
pub use bots::BotFinder;
pub use client::{Client, ClientBuilder, Closed};
pub use content::{ContentError, Draft};
pub use database::delete_database;
pub use error::{ClientError, ComposeError, ConnectError, DatabaseError, TokenError};
pub use export::{Export, ExportError, ExportState, NewExport};
pub use files::{MetadataFallback, NewFile, Transfer, TransferError, TransferNumber, TransferState};
pub use iris_client_core::{
    Anchor, ChatSummary, Content, Details, Doubt, FileInfo, FileKey, FirstKey, Hit, InvitationSecret, Item,
    ItemKind, KeyChange, LossCause, LostMessage, MessageItem, OLD_SERVER, Piece, Poll, PollOption,
    PollResult, Quote, QuoteState, Reaction, RecoveryKey, Reference, SearchBatch, Sending, TimelineNotice,
    TimelinePage, TimelineQuery, mentions, pieces,
};
pub use iris_client_export::{ExportCounts, ExportProgress};
pub use iris_types::Pin;
pub use iris_types::files::FileRefusal;
pub use iris_types::hook::{Hook, HookChange, HookRefusal, HookSecret, PostFault, RefusedPost};
pub use iris_types::structure::{BlockType, Span, Structure, Style};
pub use iris_types::{
    Body, DeviceId, DeviceLabel, FileId, Flags, GroupDescription, GroupTitle, HookName, MessageId, Policy,
    UserId,
};
pub use iris_types::{InvalidSchedule, QuietChange, QuietHours, QuietSchedule, QuietSpan, ZoneOffset};
pub use open_groups::{OpenGroup, OpenGroups, Relation};
pub use options::{Encryption, EncryptionMode, Options, Trust};
pub use released::{
    Alarm, Audience, BodyKind, Change, ClientEvent, Contact, ContactTrust, ConversationEncryption,
    ConversationId, ConversationState, ConversationSummary, ConversationTitle, ConversationsQuery,
    DecryptedNumber, DeviceState, DeviceSummary, Durability, EncryptionConfig, EncryptionEvent,
    EncryptionFailure, EncryptionQuery, EncryptionStatus, ErrorCode, Event, GroupChange, GroupReceipt,
    GroupSummary, HandledUpTo, HistoryEntry, HistoryFrom, HistoryQuery, IdentityChanges, InboxMessage,
    InvalidRecoveryKey, InvalidText, MembershipStatus, MessageNumber, NewGroup, NewMessage, Notice, Offset,
    Outcome, OwnDevice, Presence, PresenceState, PresenceTarget, Preview, Query, QueryError, QueryNumber,
    Receipt, ReceiptMarkers, ReceiptPage, Refusal, Request, Role, RosterItem, RosterQuery, SendError, Seq,
    Settings, SettingsChange, SettledMessage, Target, Timestamp, Typing, Update, Versions, WaitReason,
    request,
};
#[allow(deprecated, reason = "programs get the warning where they use a name")]
pub use released::{
    ConversationsQuestion, HistoryQuestion, Mark, Marks, Peer, Question, RosterQuestion, SendNumber, Settled,
    Standing, Watched,
};
pub use server_api::ApiError;
pub use stream::Events;
pub use timeline::Subscription;
pub use token::TokenSource;
