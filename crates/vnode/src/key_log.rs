//! Decides what is appended to the key log of a conversation, and which messages the key log allows.
//!
//! Three rules make sure that every writer has seen every change of keys and members:
//!
//! - A client's key event is a compare-and-set on the last number: [`decide`].
//! - An encrypted message names the last key event, and no other message follows the first MLS group: [`check_body`].
//! - A change of membership appends a key event in its own commit: [`crate::change_group`].

use bytes::Bytes;
use iris_types::keys::{KeyEvent, KeyEventKind, KeyNotice, PutKeyEvent, PutKeyEventPart};
use iris_types::limits::{KEY_EVENT_BYTES_MAX, KEY_EVENT_HEAD_BYTES_MAX, KEY_EVENT_PART_BYTES};
use iris_types::{Body, BodyKind, ErrorCode, KeyEventNumber, Target, Timestamp, UserId};
use sha2::{Digest, Sha256};

use crate::change_group::{adds, invites};
use crate::conversation::{Conversation, KeyLog, Members};
use crate::events::{KeyEventPiece, KeyLogEvent};
use crate::rows::KEY_EVENT_PIECE_BYTES;

/// Place of a key event that a member may put.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// The key event is the next one.
    Next,
    /// The key event is the last one already, so the request is a retry.
    Last,
}

/// An accepted key event.
#[derive(Debug)]
pub struct DecidedKeyEvent {
    /// Events to commit in this order. Only the last one makes the key event a part of the log, so they may be in
    /// different chunks.
    pub events: Vec<KeyLogEvent>,
    /// The whole key event.
    pub bytes: Bytes,
    /// Users whose inboxes get a notice, each once.
    pub notices: Vec<(UserId, KeyNotice)>,
}

/// Checks that `user` may put the key event with `hash` behind the key event `after`. With `is_request`, a blocked user may, too.
fn check_place(
    conversation: &Conversation,
    user: &UserId,
    after: KeyEventNumber,
    hash: &[u8; 32],
    is_request: bool,
) -> Result<Place, ErrorCode> {
    // Every member may put key events, also where only admins write, because every device has to ask for its keys.
    target_of(conversation, user).ok_or(ErrorCode::NotMember)?;
    let last = conversation.key_log_end().last;
    if after.next() == Some(last) && conversation.key_log.as_ref().is_some_and(|log| log.hash == *hash) {
        return Ok(Place::Last);
    }
    if !is_request {
        check_unblocked(conversation, user)?;
    }
    if after == last { Ok(Place::Next) } else { Err(ErrorCode::KeysChanged) }
}

fn check_unblocked(conversation: &Conversation, user: &UserId) -> Result<(), ErrorCode> {
    let side = conversation.direct().and_then(|direct| direct.side_of(user));
    side.map_or(Ok(()), |side| conversation.may_write(&side.into()).map(drop))
}

/// Checks that `user` may put a part of a key event.
///
/// # Errors
/// [`ErrorCode::NotMember`], [`ErrorCode::NotAccepted`], [`ErrorCode::KeysChanged`], and [`ErrorCode::BadFrame`] for a part of the wrong size.
pub fn check_part(
    conversation: &Conversation,
    user: &UserId,
    put: &PutKeyEventPart,
) -> Result<Place, ErrorCode> {
    if put.bytes.len() != KEY_EVENT_PART_BYTES {
        return Err(ErrorCode::BadFrame);
    }
    check_place(conversation, user, put.after, &put.hash, false)
}

/// Decides a request to append a key event. `parts` are those that were sent before it, in order, or `None` if one is
/// missing. Returns `None` for a retry. The caller sets [`Conversation::last_change`] to the chunk of the last event.
///
/// # Errors
/// [`ErrorCode::NotMember`], [`ErrorCode::NotAccepted`], [`ErrorCode::KeysChanged`],
/// [`ErrorCode::NotAllowed`] for a first MLS group by a member who only reads,
/// [`ErrorCode::UnknownUser`] if `has_unknown_user` is set, [`ErrorCode::PartsMissing`], and [`ErrorCode::InvalidBody`]
/// for a wrong hash, kind or size.
pub fn decide(
    conversation: &mut Conversation,
    user: &UserId,
    put: &PutKeyEvent,
    parts: Option<Vec<Bytes>>,
    has_unknown_user: bool,
    now: Timestamp,
) -> Result<Option<DecidedKeyEvent>, ErrorCode> {
    // A blocked user has to be able to announce a lost device, because the blocker can still write.
    let is_request =
        put.kind == KeyEventKind::KEYS_REQUESTED && conversation.key_log_end().created > KeyEventNumber::ZERO;
    if check_place(conversation, user, put.after, &put.hash, is_request)? == Place::Last {
        return Ok(None);
    }
    if put.kind == KeyEventKind::CREATED && !may_create(conversation, user) {
        return Err(ErrorCode::NotAllowed);
    }
    if has_unknown_user {
        return Err(ErrorCode::UnknownUser);
    }
    let mut parts = parts.ok_or(ErrorCode::PartsMissing)?;
    parts.push(put.rest.clone());
    let bytes = Bytes::from(parts.concat());
    let is_valid = put.kind != KeyEventKind::MEMBERSHIP_CHANGED
        && (1..=KEY_EVENT_BYTES_MAX).contains(&bytes.len())
        && Sha256::digest(&bytes)[..] == put.hash;
    if !is_valid {
        return Err(ErrorCode::InvalidBody);
    }
    let number = put.after.next().ok_or(ErrorCode::Unavailable)?;
    let piece = |(index, piece): (u16, &[u8])| {
        let (conversation, bytes) = (conversation.id, bytes.slice_ref(piece));
        KeyLogEvent::Piece(KeyEventPiece { conversation, number, hash: put.hash, index, at: now, bytes })
    };
    let tail = bytes.get(KEY_EVENT_HEAD_BYTES_MAX..).unwrap_or_default();
    let mut events: Vec<KeyLogEvent> = (0..).zip(tail.chunks(KEY_EVENT_PIECE_BYTES)).map(piece).collect();
    events.push(append(conversation, (number, put.kind), user, (&bytes, put.hash), now));
    let is_blocked = check_unblocked(conversation, user).is_err();
    let mut notified: Vec<&UserId> =
        put.notify.iter().filter(|other| !is_blocked || *other == user).collect();
    notified.sort_unstable();
    notified.dedup();
    let notice = |user: &UserId| {
        let key_event = Some((target_of(conversation, user)?, number));
        Some((user.clone(), KeyNotice { key_event, at: now }))
    };
    Ok(Some(DecidedKeyEvent { events, bytes, notices: notified.into_iter().filter_map(notice).collect() }))
}

/// Returns `true` if the member `user` may create an MLS group. The first one ends plain text for good, so it is left to
/// those who need it: to write, or to admit somebody.
fn may_create(conversation: &Conversation, user: &UserId) -> bool {
    let has_keys = conversation.key_log_end().created > KeyEventNumber::ZERO;
    has_keys
        || conversation.group().is_none_or(|group| {
            let admits = |role| invites(role, group.info.policy) || adds(role, group.info.policy);
            group.may_write(user).is_ok() || group.role(user).is_some_and(admits)
        })
}

/// Checks that the key log allows a new message with `body`. `requires_encryption` is the server's setting.
///
/// # Errors
/// [`ErrorCode::KeysChanged`], [`ErrorCode::EncryptionRequired`], and [`ErrorCode::InvalidBody`] for an encrypted body
/// that names no key event.
#[inline]
pub fn check_body(
    conversation: &Conversation,
    body: &Body,
    requires_encryption: bool,
) -> Result<(), ErrorCode> {
    let end = conversation.key_log_end();
    let has_keys = end.created > KeyEventNumber::ZERO;
    if body.kind() != BodyKind::ENCRYPTED {
        return if has_keys || requires_encryption { Err(ErrorCode::EncryptionRequired) } else { Ok(()) };
    }
    let named = body.key_event().ok_or(ErrorCode::InvalidBody)?;
    if has_keys && named == end.last { Ok(()) } else { Err(ErrorCode::KeysChanged) }
}

/// Appends the key event `number` for a change of membership, whose message with `body` is the conversation's last.
pub(crate) fn append_change(
    conversation: &mut Conversation,
    number: KeyEventNumber,
    author: &UserId,
    body: &Body,
    now: Timestamp,
) -> KeyLogEvent {
    let hash = Sha256::digest(body.bytes()).into();
    append(conversation, (number, KeyEventKind::MEMBERSHIP_CHANGED), author, (body.bytes(), hash), now)
}

fn append(
    conversation: &mut Conversation,
    (number, kind): (KeyEventNumber, KeyEventKind),
    author: &UserId,
    (bytes, hash): (&Bytes, [u8; 32]),
    at: Timestamp,
) -> KeyLogEvent {
    let log = conversation.key_log.get_or_insert_with(Box::<KeyLog>::default);
    log.end.advance(number, kind);
    log.hash = hash;
    let length = u32::try_from(bytes.len()).unwrap_or(u32::MAX);
    let head = bytes.slice(..bytes.len().min(KEY_EVENT_HEAD_BYTES_MAX));
    let (author, seq) = (author.clone(), conversation.last);
    let event = KeyEvent { number, kind, author, seq, at, length, hash, head };
    KeyLogEvent::Appended { conversation: conversation.id, created: log.end.created, event }
}

/// Returns the conversation as `user` names it. `None` if the user is not a member.
fn target_of(conversation: &Conversation, user: &UserId) -> Option<Target> {
    match &conversation.members {
        Members::Direct(direct) => Some(direct.side_of(user)?.other().of(direct.names()).into()),
        Members::Group(group) => group.role(user).map(|_| Target::Group(conversation.id)),
        Members::NotCreated => None,
    }
}
