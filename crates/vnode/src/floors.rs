//! Keeps a new identity from removing earlier messages.
//!
//! Clients ignore such a deletion, but a device that comes later would find only stubs. So the conversation derives the same
//! [`Floors`] as they do, from the admissions in its key events. It cannot tell which of those are valid, and does not have to:
//! a changed client could as well send its deletion without starting over.
//!
//! Receipts stand for all messages up to a `seq`. So the conversation also remembers how far a member had got before starting over.
//! Authors can then tell the messages that no receipt really covers. Receipts of the new identity count only once it is admitted.
//!
//! ```text
//! row: count · for each such member: name 1+n · seq · seq at the agreement, plus 1, or 0 · then the floors
//! ```

use bytes::Bytes;
use iris_e2ee::{Admissions, EpochHeader, Floors, ListMark, Slot, Succession, Term};
use iris_types::keys::KeyEventKind;
use iris_types::limits::UNDELIVERED_USERS_MAX;
use iris_types::planted::{Bug, is_planted};
use iris_types::{KeyEventNumber, Seq, UserId};

use crate::codec::{Malformed, Reader, put_name, put_varint};
use crate::conversation::{Conversation, Members};
use crate::events::KeyLogEvent;
use crate::group::Membership;

/// A member who has started over before all messages had reached them.
struct Unreached {
    user: UserId,
    /// The last message that had.
    delivered: Seq,
    /// The last message before an agreement. Only a later receipt shows that a device could open what was given back.
    agreed_after: Option<Seq>,
}

/// Follows the key event with these bytes that `author` has just appended. Returns the event that stores the floors, if they have
/// changed.
pub fn follow(
    conversation: &mut Conversation,
    author: &UserId,
    kind: KeyEventKind,
    bytes: &[u8],
) -> Option<KeyLogEvent> {
    if !matches!(kind, KeyEventKind::CREATED | KeyEventKind::REKEYED) {
        return None;
    }
    let log = conversation.key_log.as_ref()?;
    let number = log.end.last;
    let header =
        EpochHeader::decode(Slot { conversation: conversation.id, number, kind, author }, bytes).ok()?;
    let admissions = header.admissions(bytes.get(header.admissions_range())?).ok()?;
    let event = Succession { number, seq: conversation.last, signer: author, admissions: &admissions };
    let (mut undelivered, floors) = split_row(&log.floors).unwrap_or_default();
    let mut floors = Floors::decode(&floors).unwrap_or_else(|_| presumed_before(&event, header.is_first()));
    floors.follow(&event, &|_, _| false);
    floors.forget_earlier_terms();
    floors.shrink_to(Admissions::USERS_MAX);
    undelivered.retain_mut(|note| {
        let delivered = delivered_to(conversation, &note.user);
        let is_reached = note.agreed_after.is_some_and(|after| delivered.is_none_or(|seq| seq > after));
        let agreed_after = note.agreed_after.unwrap_or(conversation.last);
        note.agreed_after = (!floors.has_lost(&note.user)).then_some(agreed_after);
        !is_reached
    });
    for user in admissions.users.keys().filter(|user| floors.has_lost(user) && floors.epoch(user) == number) {
        let is_new = undelivered.iter().all(|note| note.user != *user);
        let delivered = delivered_to(conversation, user).filter(|seq| is_new && *seq < conversation.last);
        undelivered.extend(delivered.map(|delivered| Unreached {
            user: user.clone(),
            delivered,
            agreed_after: None,
        }));
    }
    undelivered.drain(..undelivered.len().saturating_sub(UNDELIVERED_USERS_MAX));
    let floors = join_row(&undelivered, &floors);
    let log = conversation.key_log.as_mut()?;
    (std::mem::replace(&mut log.floors, floors.clone()) != floors)
        .then_some(KeyLogEvent::Floors { conversation: conversation.id, floors })
}

/// Returns the limits of a user's deletions.
pub(crate) fn limits(conversation: &Conversation, user: &UserId) -> Term {
    let floors =
        conversation.key_log.as_ref().and_then(|log| Floors::decode(&split_row(&log.floors).ok()?.1).ok());
    floors.and_then(|floors| floors.term(user, KeyEventNumber(u64::MAX))).unwrap_or_default()
}

/// Returns `true` if the key log admits a user with another identity than this one, which then cannot open what is being written.
#[must_use]
pub fn admits_other_identity(conversation: &Conversation, user: &UserId, identity: [u8; 16]) -> bool {
    limits(conversation, user).identity.is_some_and(|admitted| admitted != identity)
}

/// Returns the members who have started over before all messages had reached them, each with the last `seq` that had. Only a
/// present member is told.
#[must_use]
pub fn undelivered(conversation: &Conversation, reader: &UserId) -> Vec<(UserId, Seq)> {
    let is_told = delivered_to(conversation, reader).is_some() && !is_planted(Bug::UndeliveredForgotten);
    let row = conversation.key_log.as_ref().filter(|_| is_told).and_then(|log| split_row(&log.floors).ok());
    let notes = row.unwrap_or_default().0.into_iter().filter(|note| note.agreed_after.is_none());
    notes.map(|note| (note.user, note.delivered)).collect()
}

/// Returns the last message that has reached a user. `None` if the user is no member.
fn delivered_to(conversation: &Conversation, user: &UserId) -> Option<Seq> {
    match &conversation.members {
        Members::Direct(direct) => Some(direct.member(direct.side_of(user)?).marks.delivered),
        Members::Group(group) => {
            let member = group.roster.get(user).filter(|it| matches!(it.membership, Membership::Joined(_)));
            member.map(|member| member.marks.delivered)
        }
        Members::NotCreated => None,
    }
}

fn join_row(undelivered: &[Unreached], floors: &Floors) -> Bytes {
    let mut row = Vec::new();
    put_varint(&mut row, undelivered.len() as u64);
    for note in undelivered {
        put_name(&mut row, note.user.as_bytes());
        put_varint(&mut row, note.delivered.0);
        put_varint(&mut row, note.agreed_after.map_or(0, |seq| seq.0.saturating_add(1)));
    }
    row.extend(floors.encode());
    row.into()
}

/// Returns the members whom messages have not reached, and the bytes of the floors.
fn split_row(row: &Bytes) -> Result<(Vec<Unreached>, Bytes), Malformed> {
    let mut reader = Reader::new(row.clone(), "floors");
    let undelivered = (0..reader.varint()?).map(|_| {
        Ok(Unreached {
            user: reader.user()?,
            delivered: Seq(reader.varint()?),
            agreed_after: reader.varint()?.checked_sub(1).map(Seq),
        })
    });
    Ok((undelivered.collect::<Result<_, _>>()?, reader.rest()))
}

/// Returns the floors before the first key event that a conversation follows. If its key log is from an earlier format, a
/// signer who grants itself no earlier key epoch is taken to have started over.
fn presumed_before(event: &Succession<'_>, is_first: bool) -> Floors {
    let mut before = event.admissions.clone();
    let signer = before.users.get_mut(event.signer);
    if let Some(signer) = signer.filter(|signer| !is_first && signer.since == Some(event.number)) {
        signer.list = Some(ListMark { identity: [0; 16], entry: 1 });
    }
    Floors::begin(event.number, &before)
}
