//! Rows in which a cell records how far it has seen the conversations of another one. If that is restored from a backup,
//! it learns from them which seqs it must not give out again, and which removals it has to repeat.
//!
//! Key, in the table Users: `^`, 0, sending cell 2, conversation 16, kind 1, and for the kinds 2 and 3 a user. Value: seq,
//! sent-at, then by kind:
//!
//! 1. message from the twin: the two users of a direct conversation, or 0 for a group
//! 2. message that a former home has passed on to the user: the same
//! 3. change of the user's membership: membership 1, title of the group

use std::ops::Range;

use bytes::{BufMut, Bytes};
use iris_types::limits::CELLS_MAX;
use iris_types::{
    CellId, Change, ConversationId, ConversationTitle, GroupTitle, InboxItem, MembershipStatus, Seq,
    Timestamp, UserId,
};

use crate::codec::{Malformed, Reader, put_date, put_name, put_varint};
use crate::{EntryBody, Forward, Recipient, StoredMessage};

/// The keys of all such rows. No name of a user begins with their first byte.
pub const KEYS: Range<&[u8]> = b"^\0"..b"^\x01";

/// Stands for the sending cell in the rows about messages that former homes have passed on. Any cell may be their home.
pub const ANY_CELL: CellId = CellId(CELLS_MAX);

/// The last message, or the last change of a membership, that the cell `from` has sent of one conversation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Seen {
    pub from: CellId,
    pub conversation: ConversationId,
    pub seq: Seq,
    pub sent_at: Timestamp,
    pub subject: Subject,
}

/// The kinds of rows, each with its further fields.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    /// A message. `names` are the users of a direct conversation in sorted order. `passed_on_to` is `None` if the sending cell
    /// is the conversation's home. Otherwise a former home of this user has sent it.
    Message { names: Option<[UserId; 2]>, passed_on_to: Option<UserId> },
    /// A change by which `user` has got this `standing` in a group.
    Member { user: UserId, standing: MembershipStatus, title: GroupTitle },
}

impl Seen {
    /// Returns the rows that record a forward of the cell `from`. There are none unless it brings a message.
    #[must_use]
    pub fn in_forward(forward: &Forward, from: CellId, is_passed_on: bool) -> Vec<Self> {
        let (message, recipients, first) = match forward {
            Forward::Entry { to, item: InboxItem::Message(message), .. } => (message, &[][..], Some(to)),
            Forward::Group { message, recipients } => {
                (message, &recipients[..], recipients.first().map(|one| &one.user))
            }
            _ => return Vec::new(),
        };
        let pair = first.zip(message.with.user());
        let names = pair.map(|(one, other)| [one.min(other).clone(), one.max(other).clone()]);
        let from = if is_passed_on { ANY_CELL } else { from };
        let passed_on_to = first.filter(|_| is_passed_on).cloned();
        let subjects = std::iter::once(Subject::Message { names, passed_on_to });
        let StoredMessage { conversation, seq, sent_at, .. } = *message;
        let seen = |subject| Self { from, conversation, seq, sent_at, subject };
        subjects.chain(changes_of_members(message, recipients)).map(seen).collect()
    }

    /// Returns the keys of the rows about the conversations of the cell `from`.
    #[must_use]
    pub fn keys_of(from: CellId) -> Range<Bytes> {
        let key = |cell: u16| Bytes::from([KEYS.start, &cell.to_be_bytes()].concat());
        key(from.0)..key(from.0.saturating_add(1))
    }

    #[must_use]
    pub fn key(&self) -> Bytes {
        let (kind, user) = match &self.subject {
            Subject::Message { passed_on_to: None, .. } => (1, &[][..]),
            Subject::Message { passed_on_to: Some(user), .. } => (2, user.as_bytes()),
            Subject::Member { user, .. } => (3, user.as_bytes()),
        };
        [KEYS.start, &self.from.0.to_be_bytes(), &self.conversation.0, &[kind], user].concat().into()
    }

    #[must_use]
    pub fn value(&self) -> Bytes {
        let mut bytes = Vec::with_capacity(64);
        put_varint(&mut bytes, self.seq.0);
        put_date(&mut bytes, self.sent_at);
        match &self.subject {
            Subject::Message { names: None, .. } => bytes.put_u8(0),
            Subject::Message { names: Some(names), .. } => {
                names.iter().for_each(|name| put_name(&mut bytes, name.as_bytes()));
            }
            Subject::Member { standing, title, .. } => {
                bytes.put_u8(standing.number());
                put_name(&mut bytes, title.as_bytes());
            }
        }
        bytes.into()
    }

    /// Reads a row.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn decode(key: Bytes, value: Bytes) -> Result<Self, Malformed> {
        let mut key = Reader::new(key, "key of what was seen of another cell");
        let mut value = Reader::new(value, "row of what was seen of another cell");
        if key.bytes(KEYS.start.len())? != KEYS.start {
            return Err(key.malformed());
        }
        let from = Some(CellId(key.u16()?)).filter(|cell| *cell <= ANY_CELL).ok_or(key.malformed())?;
        let conversation = key.conversation()?;
        let kind = key.u8()?;
        let user = if key.is_empty() { None } else { Some(UserId::from_bytes(&key.rest())) };
        let user = user.transpose().map_err(|_| key.malformed())?;
        let seq = value.seq()?;
        let sent_at = value.date()?;
        let subject = match (kind, user) {
            (1, passed_on_to @ None) | (2, passed_on_to @ Some(_)) => {
                let names = match value.optional_user()? {
                    Some(lower) => Some([lower, value.user()?]),
                    None => None,
                };
                Subject::Message { names, passed_on_to }
            }
            (3, Some(user)) => {
                let standing = MembershipStatus::from_number(value.u8()?).ok_or(value.malformed())?;
                Subject::Member { user, standing, title: value.title()? }
            }
            _ => return Err(key.malformed()),
        };
        value.tagged().end()?;
        Ok(Self { from, conversation, seq, sent_at, subject })
    }
}

/// Returns the changes of memberships that a message shows: by its recipients, or by its body for users of other cells.
fn changes_of_members(message: &StoredMessage, recipients: &[Recipient]) -> Vec<Subject> {
    let ConversationTitle::Group(title) = &message.with else { return Vec::new() };
    let changed = recipients.iter().filter(|one| one.is_joining || one.standing == MembershipStatus::Gone);
    let mut changes: Vec<_> = changed.map(|one| (one.user.clone(), one.standing)).collect();
    let change = match &message.body {
        EntryBody::Copy(body) => Change::from_body(body).ok(),
        EntryBody::Reference(_) => None,
    };
    let named = match change {
        Some(Change::Removed(user)) => Some((user, MembershipStatus::Gone)),
        Some(Change::Left(_)) => Some((message.from.clone(), MembershipStatus::Gone)),
        Some(Change::Added(user)) => Some((user, MembershipStatus::Member)),
        Some(Change::Joined) => Some((message.from.clone(), MembershipStatus::Member)),
        _ => None,
    };
    if let Some(named) = named.filter(|(user, _)| changes.iter().all(|(other, _)| other != user)) {
        changes.push(named);
    }
    let subject = |(user, standing)| Subject::Member { user, standing, title: title.clone() };
    changes.into_iter().map(subject).collect()
}
