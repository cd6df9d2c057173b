//! A client's timeline: its conversations as people see them, stored on the device. `docs/internals/conversations.md` gives
//! the reasons.
//!
//! This crate neither decrypts nor sends anything, and does not know the outbox, the inbox or the journal. Its caller,
//! `iris-client-core`, tells [`Timeline`] what has arrived, and acts on what that has erased.
//!
//! # The mechanism
//!
//! An edit, a reaction or a deletion is a message of its own, which names its target by author and id. The timeline *folds*
//! these into one [`Item`] for each line of the chat. The result does not depend on the order of arrival: an edit that comes
//! before its message waits under that message's name.
//!
//! Everything is in one table of ordered rows, and little of it in memory. An arrival first enters the *intake*, a queue in
//! that table, in the same transaction that moves the inbox's cursor. A *job* later folds a batch and deletes it there, again in
//! one transaction. So a crash between the two loses nothing.
//!
//! The database answers only between turns, and a job cannot wait. A job that lacks rows therefore asks for them and is
//! dropped. When they have come, it runs again from its beginning. Only a run that has had all its rows changes anything.
//!
//! # Example
//!
//! Bob's edit arrives before the text that it corrects:
//!
//! ```
//! use iris_client_base::{Content, MemoryOutputs, Now, Recognised, Reference, ServerClock, QueryNumber};
//! use iris_client_timeline::{Anchor, SyncState, Timeline, TimelineNotice, TimelineQuery, nfkd};
//! use iris_types::*;
//!
//! let me = UserId::new("alice")?;
//! let bob = UserId::new("bob")?;
//! let with = Target::User(bob.clone());
//! let now = Now { wall: Timestamp(1_800_000_000_000), monotonic: Monotonic(0) };
//! let message = |seq: u8, body| InboxMessage {
//!     conversation: with.conversation(&me),
//!     seq: Seq(seq.into()),
//!     id: MessageId::from_parts(now.wall, [seq; 10]),
//!     from: bob.clone(),
//!     with: ConversationTitle::User(bob.clone()),
//!     origin: None,
//!     sent_at: now.wall,
//!     body,
//! };
//! let text = message(1, Body::new(BodyKind::DECRYPTED_TEXT, "Tea at for".into())?);
//! let target = Reference::Sent { from: bob.clone(), id: text.id };
//! let edit = Content::Edit { target, version: 1, text: "Tea at four".to_owned() };
//!
//! let mut outputs = MemoryOutputs::default();
//! // The database is new, so its base and its cursor are zero.
//! let mut timeline = Timeline::new(Offset::ZERO, Offset::ZERO, 1, nfkd);
//! timeline.message_arrived(message(2, Body::new(BodyKind::CONTENT, edit.to_bytes().into())?), &mut outputs);
//! timeline.message_arrived(text, &mut outputs);
//! timeline.ask(QueryNumber(1), TimelineQuery::Page { with, at: Anchor::Latest, limit: 10 });
//!
//! // Each round is a turn, after which the database answers the reads of that turn.
//! let page = loop {
//!     let answers = timeline.run(&me, &ServerClock::default(), now, SyncState::default(), &mut outputs);
//!     if let Some(TimelineNotice::Page { page, .. }) = answers.into_iter().next() {
//!         break page;
//!     }
//!     for found in outputs.commit() {
//!         if let Recognised::Rows(rows) = found {
//!             timeline.rows_found(&rows);
//!         }
//!     }
//! };
//! assert_eq!(page.items.len(), 1);
//! assert_eq!(page.items[0].message().map(|it| it.text.as_str()), Some("Tea at four"));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Files
//!
//! - `api.rs`, `item.rs`: queries, notices and items.
//! - `arrivals.rs`, `turn.rs`: the methods of [`Timeline`] that its caller uses. `jobs.rs`: the order of the work.
//! - `table.rs`, `reads.rs`, `keys.rs`, `fields.rs`, `rows.rs`, `chat.rs`: the table in the local database.
//! - `intake.rs`, `messages.rs`, `relations.rs`, `expiry.rs`, `former.rs`, `leftovers.rs`: its changes.
//! - `fold.rs`, `poll.rs`, `view.rs`, `unsent.rs`, `page.rs`, `search.rs`, `sought.rs`, `facts.rs`, `current.rs`: its readers.
//! - `demand.rs`, `fetcher.rs`, `fetch.rs`, `withheld.rs`: history from the server.

#![forbid(unsafe_code)]

mod api;
mod arrivals;
mod chat;
mod current;
mod demand;
mod expiry;
mod facts;
mod fetch;
mod fetcher;
mod fields;
mod fold;
mod former;
mod intake;
mod item;
mod jobs;
mod keys;
mod leftovers;
mod messages;
mod page;
mod poll;
mod reads;
mod relations;
mod rows;
mod search;
mod sought;
mod table;
mod turn;
mod unsent;
mod view;
mod withheld;

pub use api::{
    Anchor, ChatSummary, Hit, SearchBatch, TimelineEvent, TimelineNotice, TimelinePage, TimelineQuery,
};
pub use current::{current_body, item_key};
pub use facts::TargetFacts;
pub use item::{
    Doubt, Item, ItemKind, MessageItem, PollOption, PollResult, Quote, QuoteState, Reaction, Sending,
};
pub use jobs::Timeline;
pub use sought::nfkd;
pub use table::Outputs;
pub use turn::{Deleted, SyncState};
