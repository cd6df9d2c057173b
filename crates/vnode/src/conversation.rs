//! State of a conversation in memory.

use std::collections::VecDeque;

use bytes::Bytes;
use iris_types::keys::KeyEventKind;
use iris_types::{
    BodyKind, ConversationId, ErrorCode, KeyEventNumber, MessageId, ReceiptMarkers, Seq, Timer, UserId,
};

use crate::codec::{Malformed, Reader, put_varint};
use crate::events::Authorship;
use crate::rows::MessageRow;
use crate::stored_pins::StoredPins;
use crate::{ChunkNumber, Group};

/// One of the two members of a direct conversation: the one whose name comes first in byte order, or the other one. In
/// a conversation with oneself, the user is `Lower`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Side {
    Lower,
    Higher,
}

impl Side {
    #[must_use]
    pub const fn number(self) -> u8 {
        self as u8
    }

    #[must_use]
    pub const fn from_number(number: u8) -> Option<Self> {
        match number {
            0 => Some(Self::Lower),
            1 => Some(Self::Higher),
            _ => None,
        }
    }

    #[must_use]
    pub const fn other(self) -> Self {
        match self {
            Self::Lower => Self::Higher,
            Self::Higher => Self::Lower,
        }
    }

    #[must_use]
    pub const fn of(self, names: [&UserId; 2]) -> &UserId {
        let [lower, higher] = names;
        match self {
            Self::Lower => lower,
            Self::Higher => higher,
        }
    }
}

/// Author of a message: one of the two members of a direct conversation, or a member of a group.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Author {
    Side(Side),
    /// A member of a group, identified by name.
    Member(UserId),
}

impl Author {
    /// Returns the author's name. `names` are the lower and the higher member of a direct conversation, and `None` for
    /// a group. Returns `None` if the author does not fit the kind of conversation.
    #[must_use]
    pub fn user(self, names: Option<[&UserId; 2]>) -> Option<UserId> {
        match (self, names) {
            (Self::Member(user), None) => Some(user),
            (Self::Side(side), Some(names)) => Some(side.of(names).clone()),
            _ => None,
        }
    }
}

impl From<Side> for Author {
    fn from(side: Side) -> Self {
        Self::Side(side)
    }
}

/// A message that the conversation has accepted. A later request of its author with the same id is compared with it, to tell a retry
/// from a conflicting use of the id.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AcceptedMessage {
    pub seq: Seq,
    pub message: MessageRow,
}

/// A message that is decided but not yet committed.
#[derive(Clone, Debug)]
pub struct UncommittedSend {
    pub accepted: AcceptedMessage,
    pub chunk: ChunkNumber,
}

/// In-memory state of a conversation, on which requests are decided. It does not contain the committed messages, which
/// are looked up in the tables.
#[derive(Debug)]
pub struct Conversation {
    pub id: ConversationId,
    pub members: Members,
    /// Seq of the last message, committed or not.
    pub last: Seq,
    /// Seq of the last committed message. Pages of the history end here.
    pub committed: Seq,
    /// Messages that are not committed yet, in order.
    pub uncommitted: VecDeque<UncommittedSend>,
    /// Number of the chunk with the latest event that changed this conversation. Answers that depend on the current
    /// state are sent only after that chunk is committed.
    pub last_change: ChunkNumber,
    /// `None` if the conversation has no key event.
    pub key_log: Option<Box<KeyLog>>,
    /// `None` if the conversation has had no files since it was loaded.
    pub uploads: Option<Box<crate::uploads::Uploads>>,
    /// `None` unless a restore of the cell has lost messages that other cells have seen.
    pub lost: Option<Box<crate::lost_seqs::LostSeqs>>,
}

/// State of a conversation's key log. The key events themselves are only in the tables.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KeyLog {
    /// End of the key log, committed or not.
    pub end: KeyLogEnd,
    /// End of the committed key events. Reads end here.
    pub committed: KeyLogEnd,
    /// SHA-256 of the last key event, by which a retry is recognised.
    pub hash: [u8; 32],
    /// The encoded [floors](crate::floors), which have a row of their own. Empty until a key event has given them.
    pub floors: Bytes,
}

/// End of a key log at some time. An earlier end is less than a later one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct KeyLogEnd {
    /// Number of the last key event, 0 if there is none.
    pub last: KeyEventNumber,
    /// Number of the last key event that has created an MLS group, 0 if there is none.
    pub created: KeyEventNumber,
}

impl KeyLogEnd {
    /// Moves the end behind the key event `number`.
    pub fn advance(&mut self, number: KeyEventNumber, kind: KeyEventKind) {
        self.last = number;
        if kind == KeyEventKind::CREATED {
            self.created = number;
        }
    }

    pub(crate) fn put(self, bytes: &mut Vec<u8>) {
        put_varint(bytes, self.last.0);
        put_varint(bytes, self.created.0);
    }

    pub(crate) fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        let end = Self { last: KeyEventNumber(reader.varint()?), created: KeyEventNumber(reader.varint()?) };
        if end.created <= end.last { Ok(end) } else { Err(reader.malformed()) }
    }
}

/// Members of a conversation: the two users of a direct conversation, or a group.
#[derive(Debug)]
pub enum Members {
    Direct(Direct),
    Group(Box<Group>),
    /// Nobody has created a group with this conversation's id.
    NotCreated,
}

/// The two members of a direct conversation and their state. `lower` is the member whose name sorts first.
#[derive(Debug)]
pub struct Direct {
    pub lower: UserId,
    pub higher: UserId,
    /// Id of the last message that each member has sent since the conversation was loaded, `lower` first. `None` if the
    /// member has sent none. It saves a lookup when the next message names it as its predecessor.
    pub last_ids: [Option<MessageId>; 2],
    pub members: DirectMembers,
    pub timer: Timer,
    pub pins: StoredPins,
}

/// Receipt markers and flags of each member of a direct conversation, the one whose name sorts first at index 0.
/// They are stored in a row of their own, because they do not change with every message. Layout: [`crate::rows`].
pub type DirectMembers = [DirectMember; 2];

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DirectMember {
    pub marks: ReceiptMarkers,
    /// `true` if this member has blocked the other one. Messages of the blocked member are refused.
    pub blocks: bool,
    /// `true` if this member was suspended, and may still be. Each message to the member is then checked: see
    /// [`crate::recipients`].
    pub was_suspended: bool,
}

impl Conversation {
    /// Creates the state of a direct conversation. `last` is the seq of its last message, or [`Seq::ZERO`] if it has
    /// none.
    #[must_use]
    pub fn new(id: ConversationId, lower: UserId, higher: UserId, last: Seq) -> Self {
        let direct = Direct {
            lower,
            higher,
            last_ids: [None, None],
            members: DirectMembers::default(),
            timer: Timer::OFF,
            pins: StoredPins::default(),
        };
        Self::of(id, Members::Direct(direct), last)
    }

    #[must_use]
    pub fn of(id: ConversationId, members: Members, last: Seq) -> Self {
        Self {
            id,
            members,
            last,
            committed: last,
            uncommitted: VecDeque::new(),
            last_change: ChunkNumber::default(),
            key_log: None,
            uploads: None,
            lost: None,
        }
    }

    /// Returns the end of the key log, committed or not.
    #[must_use]
    pub fn key_log_end(&self) -> KeyLogEnd {
        self.key_log.as_ref().map_or_else(KeyLogEnd::default, |log| log.end)
    }

    #[must_use]
    pub fn group(&self) -> Option<&Group> {
        if let Members::Group(group) = &self.members { Some(group) } else { None }
    }

    pub fn group_mut(&mut self) -> Option<&mut Group> {
        if let Members::Group(group) = &mut self.members { Some(group) } else { None }
    }

    #[must_use]
    pub const fn direct(&self) -> Option<&Direct> {
        if let Members::Direct(direct) = &self.members { Some(direct) } else { None }
    }

    pub const fn direct_mut(&mut self) -> Option<&mut Direct> {
        if let Members::Direct(direct) = &mut self.members { Some(direct) } else { None }
    }

    /// Checks that the author may write now, and returns the author in the form that the message's event contains.
    ///
    /// # Errors
    /// [`ErrorCode::NotMember`], [`ErrorCode::NotAllowed`], [`ErrorCode::NotAccepted`].
    pub fn may_write(&self, author: &Author) -> Result<Authorship, ErrorCode> {
        match (&self.members, author) {
            (Members::Direct(direct), Author::Side(side)) => direct.may_write(*side),
            (Members::Group(group), Author::Member(user)) => {
                group.may_write(user)?;
                Ok(Authorship::Group { author: user.clone() })
            }
            _ => Err(ErrorCode::NotMember),
        }
    }

    /// Returns the id of the author's last message, committed or not. `None` if the author has sent none since the
    /// conversation was loaded.
    #[must_use]
    pub fn last_id(&self, author: &Author) -> Option<MessageId> {
        match (&self.members, author) {
            (Members::Direct(direct), Author::Side(side)) => direct.last_ids[usize::from(side.number())],
            (Members::Group(group), Author::Member(user)) => group.last_ids.get(user).copied(),
            _ => None,
        }
    }

    pub(crate) fn set_last_id(&mut self, author: &Author, id: MessageId) {
        match (&mut self.members, author) {
            (Members::Direct(direct), Author::Side(side)) => {
                direct.last_ids[usize::from(side.number())] = Some(id);
            }
            (Members::Group(group), Author::Member(user)) => {
                group.last_ids.insert(user.clone(), id);
            }
            _ => {}
        }
    }

    /// Returns the author's message with this id that still waits for its commit. `None` if there is no such message.
    #[must_use]
    pub fn uncommitted_send(&self, author: &Author, id: MessageId) -> Option<&UncommittedSend> {
        self.uncommitted_with_id(id).find(|send| send.accepted.message.author == *author)
    }

    /// Returns the messages of all authors with this id that still wait for their commit, newest first.
    pub(crate) fn uncommitted_with_id(&self, id: MessageId) -> impl Iterator<Item = &UncommittedSend> {
        self.uncommitted.iter().rev().filter(move |send| send.accepted.message.id == id)
    }

    /// Returns the message about the last change of a group's members or settings, if it still waits for its commit. The
    /// creation is such a change.
    pub(crate) fn uncommitted_group_change(&self) -> Option<&UncommittedSend> {
        self.group()?;
        self.uncommitted.iter().rfind(|send| send.accepted.message.body.kind() == BodyKind::CHANGE)
    }

    /// Returns the chunk that commits a group's current members and settings. Answers that depend on them wait for it.
    /// Unlike [`Self::last_change`], it ignores ordinary messages, key events and receipts.
    #[must_use]
    pub fn group_change_chunk(&self) -> ChunkNumber {
        self.uncommitted_group_change().map_or_else(ChunkNumber::default, |change| change.chunk)
    }

    /// Records that `chunk` is committed, and with it all messages up to `seq`. Removes the messages of `chunk` and of
    /// earlier chunks from [`Self::uncommitted`], because they are in the tables now.
    pub fn commit(&mut self, seq: Seq, chunk: ChunkNumber) {
        self.committed = self.committed.max(seq);
        while self.uncommitted.front().is_some_and(|send| send.chunk <= chunk) {
            self.uncommitted.pop_front();
        }
        if self.uncommitted.is_empty() {
            // Frees the memory, because most loaded conversations are idle.
            self.uncommitted = VecDeque::new();
        }
    }

    /// Returns the approximate memory that the conversation takes besides this struct, in bytes.
    #[must_use]
    pub fn bytes(&self) -> usize {
        let members = self.group().map_or(0, Group::bytes);
        let floors = self.key_log.as_ref().map_or(0, |log| log.floors.len());
        members + floors + self.uncommitted.capacity() * size_of::<UncommittedSend>()
    }
}

impl Direct {
    #[must_use]
    pub const fn names(&self) -> [&UserId; 2] {
        [&self.lower, &self.higher]
    }

    /// Returns which of the two members `user` is. `None` if the user is not a member.
    #[must_use]
    pub fn side_of(&self, user: &UserId) -> Option<Side> {
        if *user == self.lower {
            Some(Side::Lower)
        } else if *user == self.higher {
            Some(Side::Higher)
        } else {
            None
        }
    }

    #[must_use]
    pub const fn member(&self, side: Side) -> &DirectMember {
        let [lower, higher] = &self.members;
        match side {
            Side::Lower => lower,
            Side::Higher => higher,
        }
    }

    /// Returns `true` if at least one member has blocked the other.
    #[must_use]
    pub const fn is_blocked(&self) -> bool {
        let [lower, higher] = &self.members;
        lower.blocks || higher.blocks
    }

    fn may_write(&self, side: Side) -> Result<Authorship, ErrorCode> {
        if self.lower != self.higher && self.member(side.other()).blocks {
            return Err(ErrorCode::NotAccepted);
        }
        Ok(Authorship::Direct { lower: self.lower.clone(), higher: self.higher.clone(), side })
    }
}
