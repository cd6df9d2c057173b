//! The keys of conversations: key logs, MLS groups and messages. `docs/reference/e2ee.md` has the rules, under "A client's rules".
//!
//! Each conversation has one function, `Conversation::step`, that does all that is possible now and returns why it has
//! halted. Answers only record facts and make the conversation due. `step.rs` has that function, and `schedule.rs` runs it.
//!
//! - `state.rs`, `state/`, `epoch.rs`, `stored.rs`, `fields.rs`: the state of a conversation, and its stored form.
//! - `tag.rs`, `halt.rs`: the purposes of requests, and the reasons to halt.
//! - `follow.rs`, `apply.rs`, `departures.rs`, `log_check.rs`, `earlier.rs`: the key log is read, and its key events are checked.
//! - `roster.rs`, `readers.rs`, `state_query.rs`: the admitted users, compared with those whom the server and the application show.
//! - `marks.rs`, `returned.rs`, `resets.rs`: doubtful texts, and the places at which a user's keys have changed.
//! - `floors.rs`, `agree.rs`: the rights of a new identity over earlier messages.
//! - `open_group.rs`, `handover.rs`: colleagues join by themselves, and members get a group's whole history.
//! - `re_key.rs`, `period.rs`, `groups.rs`, `put.rs`, `old_clients.rs`: this device changes the MLS group.
//! - `boxes.rs`, `own_box.rs`, `share.rs`, `known_roots.rs`, `grants.rs`, `waiting.rs`, `announce.rs`: devices get root keys.
//! - `send.rs`, `ciphertext.rs`, `receive.rs`, `history.rs`, `held.rs`, `encrypted.rs`, `decrypt.rs`, `kept.rs`: messages.
//! - `content.rs`: content beyond plain text, and stubs.
//! - `repeats.rs`: the part of encryption in the repair of a restore.

mod agree;
mod announce;
mod apply;
mod boxes;
mod ciphertext;
mod content;
mod decrypt;
mod departures;
mod earlier;
mod encrypted;
mod epoch;
mod fields;
mod floors;
mod follow;
mod grants;
mod groups;
mod halt;
mod handover;
mod held;
mod history;
mod kept;
mod known_roots;
mod log_check;
mod marks;
mod old_clients;
mod open_group;
mod own_box;
mod period;
mod put;
mod re_key;
mod readers;
mod receive;
mod repeats;
mod resets;
mod returned;
mod roster;
mod schedule;
mod send;
mod share;
mod state;
mod state_query;
mod step;
mod stored;
mod tag;
mod take_back;
mod waiting;

use std::collections::{BTreeMap, BTreeSet};

use iris_client_base::{MessageNumber, QueryNumber, StoredKeys, UnsentMessage};
use iris_e2ee::SecretBytes;
use iris_types::planted::{Bug, is_planted};
use iris_types::{Body, ConversationId, Monotonic, Policy, Seq, Target, Timestamp, UserId};

use self::announce::Announcement;
use self::ciphertext::{CIPHERTEXTS, Ciphertext, OUTDATED};
use self::fields::decode;
pub use self::groups::WaitingQuery;
use self::held::HeldInbox;
pub use self::held::{Arrival, HeldPage, Sought};
pub(crate) use self::kept::KeptMessages;
pub use self::log_check::LogCheck;
pub use self::repeats::{Reader, Readers};
pub use self::schedule::{Readiness, Stepped};
pub use self::send::{Outbound, Remedy};
pub(crate) use self::state::Work;
use self::state::{Conversation, Derived};
pub(crate) use self::tag::Tag;
use crate::WaitReason;

/// Name of the stored duty to announce the own device list.
const ANNOUNCE: &str = "c/announce";
/// Name of the stored [`ConversationKeys::gap_at`].
const GAP: &str = "c/gap";

/// The keys of all conversations.
#[derive(Debug, Default)]
pub(crate) struct ConversationKeys {
    all: BTreeMap<ConversationId, Conversation>,
    /// Conversations whose step runs in this turn.
    due: BTreeSet<ConversationId>,
    /// Conversations that have halted, with `true` if they wait for the server. Any change of users' keys makes them due.
    halted: BTreeMap<ConversationId, bool>,
    timers: BTreeMap<ConversationId, Monotonic>,
    /// Conversations that may have changed in this turn.
    touched: BTreeSet<ConversationId>,
    /// Number of changes of device lists and of trust.
    version: u64,
    derived: Derived,
    /// The last time at which the inbox has had a gap.
    gap_at: Timestamp,
    /// The ciphertexts of messages in the outbox.
    ciphertexts: BTreeMap<MessageNumber, Ciphertext>,
    /// The messages whose ciphertext was deleted, to be made again. The server may have committed the deleted one.
    outdated: BTreeSet<MessageNumber>,
    /// The reason that the application has got for each waiting message.
    reported: BTreeMap<MessageNumber, WaitReason>,
    /// Messages that were refused after they had been queued: each once, or twice after several refusals.
    refused_in_queue: Vec<MessageNumber>,
    inbox: HeldInbox,
    pages: Vec<HeldPage>,
    /// The first members and the policy of each group that is being created.
    founders: BTreeMap<QueryNumber, (Vec<UserId>, Policy)>,
    /// The group of each change that concerns its keys.
    changes: BTreeMap<QueryNumber, ConversationId>,
    announcement: Option<Announcement>,
    /// Names of stored values that are damaged or belong to nothing. The first turn deletes them.
    unused: Vec<String>,
}

impl ConversationKeys {
    pub(super) fn restore(stored: &mut StoredKeys) -> Self {
        let mut keys = Self {
            announcement: stored.take(ANNOUNCE).map(|_| Announcement::default()),
            gap_at: stored.take(GAP).and_then(|bytes| decode(&bytes)).unwrap_or_default(),
            ..Self::default()
        };
        for (number, bytes) in stored.take_all(CIPHERTEXTS) {
            keys.ciphertexts.extend(number.parse().ok().map(MessageNumber).zip(decode(&bytes)));
        }
        for (number, _) in stored.take_all(OUTDATED) {
            keys.outdated.extend(number.parse().ok().map(MessageNumber));
        }
        keys.ciphertexts.retain(|_, _| !is_planted(Bug::RetryEncryptedAnew));
        let mut values: BTreeMap<u128, BTreeMap<String, SecretBytes>> = BTreeMap::new();
        for (name, bytes) in stored.take_all("c/") {
            if let Some((Ok(id), end)) =
                name.split_once('/').map(|(id, end)| (u128::from_str_radix(id, 16), end))
            {
                values.entry(id).or_default().insert(end.to_owned(), bytes);
            }
        }
        for (number, mut values) in values {
            let id = ConversationId(number.to_be_bytes());
            if let Some(conversation) = Conversation::restore(id, &mut values) {
                keys.due.extend(conversation.has_work().then_some(id));
                keys.all.insert(id, conversation);
            }
            keys.unused.extend(values.keys().map(|end| format!("c/{number:032x}/{end}")));
        }
        keys
    }

    pub(super) fn deadline(&self) -> Option<Monotonic> {
        let pages = self.pages.iter().map(|page| page.deadline);
        self.timers.values().copied().chain(self.inbox.deadline).chain(pages).min()
    }

    pub(super) fn is_idle(&self) -> bool {
        self.due.is_empty()
            && self.inbox.is_empty()
            && !self.halted.values().any(|waits_for_server| *waits_for_server)
    }

    pub(super) fn wake_halted(&mut self) {
        self.due.extend(self.halted.keys());
    }

    pub(super) fn undecrypted(&self) -> u64 {
        self.all.values().map(|conversation| conversation.waiting.expected()).sum()
    }

    /// Forgets the inbox entries and pages of a connection that has ended. The next one brings them again.
    pub(super) fn connection_lost(&mut self) {
        self.inbox = HeldInbox::default();
        self.pages.clear();
        for conversation in self.all.values_mut() {
            conversation.interrupt_member_wait();
            conversation.outdate_unannounced_list();
        }
    }

    /// Records that the database is an earlier copy: the server has seen this device in a later state.
    pub(super) fn database_restored(&mut self) {
        self.all.values_mut().for_each(|conversation| conversation.boxes.is_outdated = true);
    }

    /// Records that another copy of this device has run. That may have encrypted the waiting messages anew, and the inbox does not
    /// say which bytes were committed.
    pub(super) fn doubt_ciphertexts(&mut self) {
        self.ciphertexts.values_mut().for_each(|ciphertext| ciphertext.after = Seq(u64::MAX));
    }

    /// Returns a conversation for a change, which is stored at the end of the turn.
    fn conversation(&mut self, id: ConversationId, target: &Target) -> &mut Conversation {
        self.touched.insert(id);
        let conversation = self.all.entry(id).or_insert_with(|| Conversation::new(id, target.clone()));
        // Two names prove a direct conversation's id. A group with that id, and so its roster, is the server's invention.
        if matches!((&conversation.target, target), (Target::Group(_), Target::User(_))) {
            *conversation = conversation.replacement(target.clone());
        }
        conversation
    }

    fn ciphertext(&self, unsent: &UnsentMessage) -> Option<&Body> {
        self.ciphertexts.get(&unsent.number).filter(|it| Some(it.id) == unsent.id).map(|it| &it.body)
    }

    fn has_several_refusals(&self, number: MessageNumber) -> bool {
        self.refused_in_queue.iter().filter(|refused| **refused == number).count() > 1
    }
}
