//! Decides a request to send a message. A new message gets the next seq of its conversation, a repeated one keeps its
//! seq.

use iris_types::limits::{DEDUP_WINDOW_MS, ID_AHEAD_MS_MAX};
use iris_types::planted::{Bug, is_planted};
use iris_types::request::{SendMessage, Sent};
use iris_types::{Body, Durability, ErrorCode, MessageId, Seq, Timestamp, UserId};

use crate::ChunkNumber;
use crate::attributes::{check_attributes, is_retry_of, stamp, with_mention_of_all};
use crate::conversation::{AcceptedMessage, Author, Conversation, UncommittedSend};
use crate::events::{Authorship, MessageEvent};
use crate::files::check_upload;
use crate::key_log::check_body;
use crate::message_ids::IdKey;
use crate::removal::{RemovalTarget, check_removes, with_targets};
use crate::rows::MessageRow;

/// Facts that the worker looks up before a message is decided, mainly to detect retries. They cover only committed
/// messages. Those that are not committed yet are in [`Conversation::uncommitted`].
#[derive(Clone, Debug, Default)]
pub struct DedupLookup {
    /// The author's committed message with the request's id. The request may then be a retry. `None` if there is none.
    pub accepted: Option<Box<AcceptedMessage>>,
    /// `true` if another author has used the request's id.
    pub is_id_taken: bool,
    /// `true` if the format of the data can store one id for several authors. Otherwise the second one is refused.
    pub has_author_ids: bool,
    /// `true` if the format of the data can store that a message mentions all members.
    pub has_mentions_of_all: bool,
    /// `true` if the format of the data can store who may ask to join a group.
    pub has_open_groups: bool,
    /// `true` if the message that [`SendMessage::previous`] names is committed. Used only if [`must_look_up_previous`]
    /// returns `true`.
    pub previous_exists: bool,
    /// Time from which on the vnode has the ids of all accepted messages. A message with an older id is refused,
    /// because it may be a retry of a message whose id has expired.
    pub dedup_horizon: Timestamp,
    /// `true` if the user has revoked the sending device. Its new messages are refused, but retries of accepted
    /// messages get their answer.
    pub is_device_revoked: bool,
    /// `true` if the recipient, or a user whom the request adds to a group, does not exist or is suspended.
    pub has_unknown_user: bool,
    /// The users whom the request adds or invites to a group, and who have blocked its sender.
    pub blockers: Vec<UserId>,
    /// `true` if the server refuses every message that is not encrypted.
    pub requires_encryption: bool,
    /// The existing messages among those that the request removes.
    pub targets: Vec<RemovalTarget>,
    /// `true` if the message was deleted, and a restore has lost it. Only its stub is stored again.
    pub is_deleted: bool,
    /// Days after which the organisation has messages removed.
    pub retention_days: Option<u32>,
}

/// Outcome of a request to send a message.
#[derive(Debug)]
pub enum Decision {
    /// The message is new and was accepted. The answer `sent` may be sent once `event` is committed.
    New { event: MessageEvent, sent: Sent },
    /// The request is a retry of an accepted one. `sent` is the original answer, which may be sent again once chunk
    /// `after` is committed.
    Duplicate { sent: Sent, after: ChunkNumber },
    /// The message is refused. The refusal may be sent only after chunk `after` is committed, because events in that
    /// chunk may be the reason for it.
    Refused { code: ErrorCode, after: ChunkNumber },
}

/// Outcome of the comparison of a request's id with those that the conversation has. An answer may be sent once chunk
/// `after` is committed.
pub(crate) enum IdCheck {
    /// The id is new for its author, and is stored under this key.
    New(IdKey),
    Duplicate {
        sent: Sent,
        after: ChunkNumber,
    },
    Refused {
        code: ErrorCode,
        after: ChunkNumber,
    },
}

/// Returns `true` if the caller has to look up `previous` in the committed rows, because the conversation's state in
/// memory does not know that message. `previous` is the predecessor that a new message of `author` names.
#[must_use]
pub fn must_look_up_previous(conversation: &Conversation, author: &Author, previous: MessageId) -> bool {
    conversation.last_id(author) != Some(previous)
        && conversation.uncommitted_send(author, previous).is_none()
}

/// Decides a request to send a message. `chunk` is the open chunk, in which the event will be committed.
pub fn decide(
    conversation: &mut Conversation,
    author: &Author,
    send: &SendMessage,
    lookups: DedupLookup,
    now: Timestamp,
    chunk: ChunkNumber,
) -> Decision {
    // Before all other checks, because a retry gets the first answer even if it would be refused now.
    let is_same = |first: &MessageRow| is_retry_of(&first.body, &send.body);
    let id_key = match compare_id(conversation, author, send.id, &lookups, is_same) {
        IdCheck::New(id_key) => id_key,
        IdCheck::Duplicate { sent, after } => return Decision::Duplicate { sent, after },
        IdCheck::Refused { code, after } => return Decision::Refused { code, after },
    };
    match check_new(conversation, author, send, &lookups, now) {
        Ok((authorship, seq)) => {
            let body = with_targets(&send.body, &lookups.targets);
            let body = stamp(conversation, body, lookups.retention_days, now);
            let body = if lookups.has_mentions_of_all {
                with_mention_of_all(conversation, author, body)
            } else {
                body
            };
            let body = if lookups.is_deleted { body.to_stub() } else { body };
            let (event, sent) = append(conversation, authorship, send.id, id_key, body, (seq, now), chunk);
            Decision::New { event, sent }
        }
        Err(code) => Decision::Refused { code, after: conversation.last_change },
    }
}

/// Checks a message that is not a retry, and returns its authorship and its seq.
fn check_new(
    conversation: &Conversation,
    author: &Author,
    send: &SendMessage,
    lookups: &DedupLookup,
    now: Timestamp,
) -> Result<(Authorship, Seq), ErrorCode> {
    check_id(send.id, now, lookups)?;
    check_device(lookups)?;
    let authorship = conversation.may_send(author, &send.body)?;
    if send.body.attributes().take_back.is_some() {
        crate::take_back::check_targets(author, &send.body, &lookups.targets)?;
    } else {
        check_users(lookups)?;
        check_body(conversation, &send.body, lookups.requires_encryption)?;
    }
    check_attributes(conversation, author, &send.body)?;
    crate::pins::check(conversation, author, &send.body)?;
    check_upload(conversation, author, &send.body, now)?;
    check_removes(conversation, author, &lookups.targets)?;
    check_previous(conversation, author, send, lookups)?;
    let seq = conversation.last.next().ok_or(ErrorCode::Unavailable)?;
    Ok((authorship, seq))
}

/// Returns the key under which a new use of `id` by `author` is stored. Returns `None` if the author has a message with
/// that id, or if another author has one and the format cannot store both.
#[must_use]
pub fn free_id_key(
    conversation: &Conversation,
    author: &Author,
    id: MessageId,
    lookups: &DedupLookup,
) -> Option<IdKey> {
    if lookups.accepted.is_some() {
        return None;
    }
    if !lookups.is_id_taken && conversation.uncommitted_with_id(id).next().is_none() {
        return Some(IdKey::First);
    }
    (lookups.has_author_ids && conversation.uncommitted_send(author, id).is_none()).then_some(IdKey::Author)
}

/// Checks if `author` has used `id` before in the conversation. A retry gets the original answer, and a different request
/// a refusal. `is_same` tells if the earlier message has the same content as the request.
pub(crate) fn compare_id(
    conversation: &Conversation,
    author: &Author,
    id: MessageId,
    lookups: &DedupLookup,
    is_same: impl FnOnce(&MessageRow) -> bool,
) -> IdCheck {
    if let Some(id_key) = free_id_key(conversation, author, id, lookups) {
        return IdCheck::New(id_key);
    }
    let (AcceptedMessage { seq, message }, after) =
        match (conversation.uncommitted_send(author, id), lookups.accepted.as_deref()) {
            (Some(send), _) => (&send.accepted, send.chunk),
            (None, Some(accepted)) => (accepted, ChunkNumber::default()),
            (None, None) => {
                // Users who may not write do not learn which ids others have used.
                let code = conversation.may_write(author).err().unwrap_or(ErrorCode::IdConflict);
                return IdCheck::Refused { code, after: conversation.last_change };
            }
        };
    let after = if is_planted(Bug::DuplicateAckBeforeCommit) { ChunkNumber::default() } else { after };
    if !is_same(message) {
        return IdCheck::Refused { code: ErrorCode::IdConflict, after };
    }
    let sent = Sent {
        id,
        conversation: conversation.id,
        seq: *seq,
        sent_at: message.sent_at,
        offset: None,
        durability: Durability::Quorum,
    };
    IdCheck::Duplicate { sent, after }
}

/// Checks the date in the id of a message that is not known as a retry.
///
/// # Errors
/// `id_too_old` or `id_in_future`.
pub fn check_id(id: MessageId, now: Timestamp, lookups: &DedupLookup) -> Result<(), ErrorCode> {
    let is_old = now.millis_since(id.timestamp()) > DEDUP_WINDOW_MS;
    if is_old || id.timestamp() < lookups.dedup_horizon {
        Err(ErrorCode::IdTooOld)
    } else if id.timestamp().millis_since(now) > ID_AHEAD_MS_MAX {
        Err(ErrorCode::IdInFuture)
    } else {
        Ok(())
    }
}

/// Refuses a new message from a revoked device. Call it after [`check_id`]: a message with an expired id may have been
/// accepted before the revocation, so it has to be refused as too old instead.
pub(crate) const fn check_device(lookups: &DedupLookup) -> Result<(), ErrorCode> {
    if lookups.is_device_revoked { Err(ErrorCode::DeviceRevoked) } else { Ok(()) }
}

/// Refuses a request for a user who does not exist or is suspended. Call it after the check of the caller's rights.
pub(crate) const fn check_users(lookups: &DedupLookup) -> Result<(), ErrorCode> {
    if lookups.has_unknown_user { Err(ErrorCode::UnknownUser) } else { Ok(()) }
}

fn check_previous(
    conversation: &Conversation,
    author: &Author,
    send: &SendMessage,
    lookups: &DedupLookup,
) -> Result<(), ErrorCode> {
    let Some(previous) = send.previous else { return Ok(()) }; // The first message of its lane.
    // The previous message need not be committed, because chunks are committed in order.
    let is_settled = lookups.previous_exists || !must_look_up_previous(conversation, author, previous);
    if is_settled || is_planted(Bug::PredecessorIgnored) { Ok(()) } else { Err(ErrorCode::OutOfOrder) }
}

/// Appends a message to the conversation in memory, as not yet committed. Returns the event that stores it, and the
/// answer for its sender.
pub(crate) fn append(
    conversation: &mut Conversation,
    authorship: Authorship,
    id: MessageId,
    id_key: IdKey,
    body: Body,
    (seq, sent_at): (Seq, Timestamp),
    chunk: ChunkNumber,
) -> (MessageEvent, Sent) {
    let author = authorship.author();
    conversation.last = seq;
    conversation.last_change = chunk;
    conversation.set_last_id(&author, id);
    let message = MessageRow { author, id, sent_at, body: body.clone() };
    conversation.uncommitted.push_back(UncommittedSend { accepted: AcceptedMessage { seq, message }, chunk });
    let sent = Sent {
        id,
        conversation: conversation.id,
        seq,
        sent_at,
        offset: None,
        durability: Durability::Quorum,
    };
    (MessageEvent { conversation: conversation.id, authorship, seq, id, id_key, sent_at, body }, sent)
}
