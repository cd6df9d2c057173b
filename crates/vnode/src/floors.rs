//! Keeps a new identity from removing earlier messages.
//!
//! Clients ignore such a deletion, but a device that comes later would find only stubs. So the conversation derives the same
//! [`Floors`] as they do, from the admissions in its key events. It cannot tell which of those are valid, and does not have to:
//! a changed client could as well send its deletion without starting over.

use bytes::Bytes;
use iris_e2ee::{Admissions, EpochHeader, Floors, ListMark, Slot, Succession, Term};
use iris_types::keys::KeyEventKind;
use iris_types::{KeyEventNumber, UserId};

use crate::conversation::Conversation;
use crate::events::KeyLogEvent;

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
    let log = conversation.key_log.as_mut()?;
    let number = log.end.last;
    let header =
        EpochHeader::decode(Slot { conversation: conversation.id, number, kind, author }, bytes).ok()?;
    let admissions = header.admissions(bytes.get(header.admissions_range())?).ok()?;
    let event = Succession { number, seq: conversation.last, signer: author, admissions: &admissions };
    let mut floors =
        Floors::decode(&log.floors).unwrap_or_else(|_| presumed_before(&event, header.is_first()));
    floors.follow(&event, &|_, _| false);
    floors.forget_earlier_terms();
    floors.shrink_to(Admissions::USERS_MAX);
    let floors = Bytes::from(floors.encode());
    (std::mem::replace(&mut log.floors, floors.clone()) != floors)
        .then_some(KeyLogEvent::Floors { conversation: conversation.id, floors })
}

/// Returns the limits of a user's deletions.
pub(crate) fn limits(conversation: &Conversation, user: &UserId) -> Term {
    let floors = conversation.key_log.as_ref().and_then(|log| Floors::decode(&log.floors).ok());
    floors.and_then(|floors| floors.term(user, KeyEventNumber(u64::MAX))).unwrap_or_default()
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
