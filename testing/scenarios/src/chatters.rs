//! The behaviour of the users in `backup`: each user writes to the next ones, and all are online. Their acknowledged
//! messages are remembered, so that the history of a restored server can be compared with them.

use std::collections::BTreeMap;
use std::num::NonZeroU64;

use anyhow::Result;
use iris_bench::generator::Application;
use iris_bench::message_tag::MessageTag;
use iris_bench::tally::Tally;
use iris_client_core::{
    ClientCore, ClientEvent, HistoryQuery, MessageNumber, NewMessage, Now, Outcome, SettledMessage,
};
use iris_protocol::ServerFrame;
use iris_types::request::HistoryFrom;
use iris_types::{Body, HistoryEntry, Seq, UserId};

/// Number of users to whom each user writes: those with the next indices. The first user follows the last one.
pub(crate) const PEERS: usize = 20;

/// State of all users, and the counters of their messages.
pub(crate) struct Chatters {
    pub(crate) tally: Tally,
    pub(crate) names: Vec<UserId>,
    users: Vec<User>,
    random: fastrand::Rng,
    filling: Vec<u8>,
    /// Number of messages that were found in histories as they had been acknowledged.
    pub(crate) found: u64,
}

#[derive(Default)]
struct User {
    is_synced: bool,
    /// `true` once the client has told the application that the server was restored.
    knows_of_restore: bool,
    /// Messages without an outcome.
    unsettled: BTreeMap<MessageNumber, Unsettled>,
    /// One item for each user to whom this user writes.
    conversations: [Conversation; PEERS],
    /// Index in `conversations` of the history that is being read. `None` while none is being read.
    reading: Option<usize>,
}

struct Unsettled {
    intended_us: u64,
    peer: usize,
    checksum: u64,
}

/// The messages of one user to another one. The other user does not answer.
#[derive(Default)]
struct Conversation {
    /// `seq` and checksum of the body of each acknowledged message, ascending.
    acknowledged: Vec<(Seq, u64)>,
    /// Number of items in `acknowledged` that a restored server must have.
    expected: usize,
}

impl Chatters {
    pub(crate) fn new(names: Vec<UserId>, body_bytes: usize, seed: u64) -> Result<Self> {
        Ok(Self {
            tally: Tally::new()?,
            users: names.iter().map(|_| User::default()).collect(),
            names,
            random: fastrand::Rng::with_seed(seed),
            filling: vec![0; body_bytes],
            found: 0,
        })
    }

    /// Returns the index of a random user.
    pub(crate) fn anybody(&mut self) -> usize {
        self.random.usize(..self.users.len())
    }

    /// Sends a message to one of the user's peers. The body is random, because encrypted bodies cannot be compressed.
    pub(crate) fn send(&mut self, index: usize, core: &mut ClientCore, intended_us: u64, now: Now) {
        let peer = self.random.usize(..PEERS);
        self.random.fill(&mut self.filling);
        let to = self.name_of_peer(index, peer).into();
        let sent = MessageTag { intended_us, sender: 0, number: 0 }.body(&self.filling).and_then(|body| {
            let unsettled = Unsettled { intended_us, peer, checksum: checksum(&body) };
            Some((core.send(NewMessage::new(to, body), now).ok()?, unsettled))
        });
        self.tally.sent += u64::from(sent.is_some());
        self.tally.errors += u64::from(sent.is_none());
        self.users[index].unsettled.extend(sent);
    }

    /// Notes that a restored server must have all messages that are acknowledged now. Returns their number.
    pub(crate) fn expect_acknowledged(&mut self) -> u64 {
        for conversation in self.users.iter_mut().flat_map(|user| &mut user.conversations) {
            conversation.expected = conversation.acknowledged.len();
        }
        self.tally.acked
    }

    /// Reads the whole history of the user with a peer. Its expected messages are counted in `found`.
    pub(crate) fn read_history(&mut self, index: usize, peer: usize, core: &mut ClientCore) -> Result<()> {
        let with = self.name_of_peer(index, peer).into();
        core.history(HistoryQuery { with, from: HistoryFrom::After(Seq(0)), limit: NonZeroU64::MAX })?;
        self.users[index].reading = Some(peer);
        Ok(())
    }

    /// Returns the number of users whose history query is not answered yet.
    pub(crate) fn reading(&self) -> usize {
        self.users.iter().filter(|user| user.reading.is_some()).count()
    }

    /// Returns the number of users who are logged in and have received their inbox.
    pub(crate) fn synced(&self) -> usize {
        self.users.iter().filter(|user| user.is_synced).count()
    }

    /// Returns the number of users whose client has noticed a restore.
    pub(crate) fn told_of_restore(&self) -> usize {
        self.users.iter().filter(|user| user.knows_of_restore).count()
    }

    /// Returns the number of messages without an outcome.
    pub(crate) fn unsettled(&self) -> usize {
        self.users.iter().map(|user| user.unsettled.len()).sum()
    }

    fn name_of_peer(&self, index: usize, peer: usize) -> UserId {
        self.names[(index + 1 + peer) % self.names.len()].clone()
    }

    fn settled(&mut self, index: usize, settled: &SettledMessage, at_us: u64) {
        let user = &mut self.users[index];
        match (user.unsettled.remove(&settled.number), settled.outcome) {
            (Some(message), Outcome::Sent { seq, .. }) => {
                user.conversations[message.peer].acknowledged.push((seq, message.checksum));
                self.tally.acknowledged(message.intended_us, at_us);
            }
            _ => self.tally.errors += 1,
        }
    }

    fn compare(&mut self, index: usize, entries: &[HistoryEntry]) {
        let user = &self.users[index];
        let expected = user.reading.map(|peer| &user.conversations[peer]);
        let expected =
            expected.map_or(&[][..], |conversation| &conversation.acknowledged[..conversation.expected]);
        let is_expected =
            |entry: &&HistoryEntry| expected.binary_search(&(entry.seq, checksum(&entry.body))).is_ok();
        self.found += entries.iter().filter(is_expected).count() as u64;
    }
}

fn checksum(body: &Body) -> u64 {
    use std::hash::{DefaultHasher, Hasher as _};
    let mut hasher = DefaultHasher::new();
    hasher.write(body.bytes());
    hasher.finish()
}

impl Application for Chatters {
    const SEES_SENT_FRAMES: bool = false;

    fn arrived(&mut self, _who: usize, frame: &ServerFrame) {
        self.tally.arrived(frame);
    }

    fn event(&mut self, index: usize, event: &ClientEvent, at_us: u64) {
        match event {
            ClientEvent::Settled(settled) => self.settled(index, settled, at_us),
            ClientEvent::Message { message, .. } => match MessageTag::read(&message.body) {
                Some(tag) => self.tally.received(tag.intended_us, at_us),
                None => self.tally.errors += 1,
            },
            ClientEvent::HistoryPage { entries, .. } => self.compare(index, entries),
            ClientEvent::HistoryEnd { .. } => self.users[index].reading = None,
            ClientEvent::QueryFailed { .. } => {
                self.users[index].reading = None;
                self.tally.errors += 1;
            }
            ClientEvent::Synced => self.users[index].is_synced = true,
            ClientEvent::ServerRestored { .. } => self.users[index].knows_of_restore = true,
            ClientEvent::Disconnected => self.tally.disconnects += 1,
            ClientEvent::Stopped(_) => self.tally.errors += 1,
            _ => {}
        }
    }

    fn closed(&mut self, index: usize) {
        self.users[index].is_synced = false;
    }
}
