//! Applies the forwards that a twin has sent. The stream from the conversation's cell brings a message once for all
//! recipients here, and it reaches their inboxes like a message of a conversation in this cell.

use iris_types::planted::{Bug, is_planted};
use iris_types::{ConversationId, ConversationTitle, InboxItem, Target, UserId, VnodeId};
use iris_vnode::events::CellEvent;
use iris_vnode::rows::MessageRow;
use iris_vnode::{Author, ChunkNumber, EntryBody, Forward, Side, StoredMessage};

use crate::admission::overload::overload_refusal;
use crate::context::Context;
use crate::delivery::forwards::{MissingState, missing_conversation};
use crate::delivery::group::by_home;
use crate::delivery::inbox::{deliver, deliver_to_vnode, push_entry};
use crate::delivery::streams::{is_stream_full, queue_forward};
use crate::log::commit::commit;
use crate::memory::conversations::{Address, Participants};
use crate::memory::refs::{ConversationKey, ConversationRef};
use crate::memory::vnodes::Vnodes;
use crate::regions::cells::locations::record_home;
use crate::regions::cells::state::TwinStream;
use crate::removal::record::record_delivered;
use crate::requests::block_user::send_block;

/// Returns the thing for which a forward from the twin of `vnode` has to wait, and starts to load it.
pub(crate) fn missing_for_twin(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    forward: &Forward,
    vnode: VnodeId,
) -> MissingState {
    let is_full = |user: &UserId| is_stream_full(vnodes, cx, vnode, cx.config.vnodes.of_user(user));
    let is_overloaded = matches!(forward, Forward::Send { .. }) && overload_refusal(cx).is_some();
    if is_overloaded || forward.users_to_load().any(is_full) {
        return MissingState::Room;
    }
    match forward {
        Forward::ReceiptMarkers { user, target, .. } | Forward::ConversationHome { user, target, .. } => {
            missing_conversation(vnodes, cx, user, target)
        }
        Forward::Group { message, recipients } if recipients.iter().any(|one| one.is_joining) => {
            missing_conversation(vnodes, cx, &message.from, &Target::Group(message.conversation))
        }
        _ => MissingState::Nothing,
    }
}

/// Delivers a forward from a twin to the users of this cell for whom it is.
pub(crate) fn spread(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    forward: Forward,
    stream: TwinStream,
    chunk: ChunkNumber,
) {
    cx.spans.note_forward(&forward, chunk);
    let vnode = stream.vnode;
    let (count, mut delivered) = (cx.config.vnodes, Vec::new());
    let here = |user: &UserId, version| Address { vnode: count.of_user(user), version };
    match forward {
        Forward::Entry { to, version, mut item } => {
            match &mut item {
                InboxItem::Message(message) => mirror(vnodes, cx, vnode, message, &to, 2),
                InboxItem::Queued(result) => result.at = cx.clocks.now,
                _ => {}
            }
            delivered.extend(deliver(vnodes, cx, vnode, (&to, here(&to, version)), item, chunk));
        }
        Forward::Group { mut message, recipients } => {
            if recipients.iter().any(|one| one.is_joining) {
                // This precedes the group's first inbox entry here, so nobody who knows of the group has to ask for it.
                record_home(vnodes, cx, (vnode, ConversationKey::Group(message.conversation)), stream.from);
            }
            let author = message.from.clone();
            mirror(vnodes, cx, vnode, &mut message, &author, recipients.len());
            for (home, recipients) in by_home(recipients, |one| here(&one.user, one.version)) {
                delivered.extend(deliver_to_vnode(vnodes, cx, vnode, home, &message, recipients, chunk));
            }
        }
        Forward::Block { user, version, other, on } => {
            send_block(vnodes, cx, vnode, (&user, here(&user, version)), &other, on, chunk);
        }
        Forward::Probe(probe) => {
            let destination = count.of_user(&probe.user);
            queue_forward(vnodes, cx, vnode, destination, Forward::Probe(probe), chunk);
        }
        Forward::ConversationHome { user, target, cell } => {
            record_home(vnodes, cx, (vnode, ConversationKey::of(&user, &target)), cell);
        }
        // Their sender did not know the group either, and has sent them to all cells.
        Forward::ReceiptMarkers { target, .. } if vnodes.is_unknown_group(&target) => {}
        Forward::ReceiptMarkers { .. } | Forward::Send { .. } | Forward::PassedOn(_) | Forward::Move(_) => {
            cx.defect("a forward for this vnode among those for others")
        }
    }
    delivered.into_iter().for_each(|entry| push_entry(cx, entry, None, chunk));
}

/// Stores a message whose body is too large for copies in `entries` inboxes, and replaces the body by a reference. So
/// inboxes can be read while the conversation's cell is out of reach. `owner` is the user who gets a direct message.
fn mirror(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    message: &mut StoredMessage,
    owner: &UserId,
    entries: usize,
) {
    let EntryBody::Copy(body) = message.body.clone() else {
        return cx.defect("a reference from another cell");
    };
    record_delivered(vnodes, cx, vnode, message);
    message.body = EntryBody::for_entries(&body, entries, cx.config.limits.body_copies_bytes_max);
    if matches!(message.body, EntryBody::Copy(_)) || is_planted(Bug::BodyNotMirrored) {
        return;
    }
    let author = match &message.with {
        ConversationTitle::User(other) if message.from == *owner.min(other) => Author::Side(Side::Lower),
        ConversationTitle::User(_) => Author::Side(Side::Higher),
        ConversationTitle::Group(_) => Author::Member(message.from.clone()),
    };
    let row = MessageRow { author, id: message.id, sent_at: message.sent_at, body };
    let event = CellEvent::Mirrored { conversation: message.conversation, seq: message.seq, message: row };
    commit(vnodes, cx, vnode, event.into(), None);
}

/// Passes the receipt markers of `user` on to the conversation's home, or to all cells if that is unknown. They are never held back: there are at most two
/// for each message that has come from there, and a stream within this cell must not wait for another cell.
pub(crate) fn pass_on_markers(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    user: &UserId,
    identity: Option<[u8; 16]>,
    marks: iris_types::ReceiptMarkers,
    chunk: ChunkNumber,
) {
    let Some(state) = vnodes.conversations.get(slot) else {
        return cx.defect("markers without a conversation");
    };
    let (vnode, target) = (state.vnode, target_of(&state.participants, state.id, user));
    let home = state.remote_home;
    for cell in cx.config.cells.others().filter(|cell| home.is_none_or(|home| home == *cell)) {
        let forward = Forward::ReceiptMarkers { user: user.clone(), target: target.clone(), marks, identity };
        queue_forward(vnodes, cx, vnode, cell.twin(), forward, chunk);
    }
}

/// Returns the target by which `user` names a conversation.
pub(super) fn target_of(participants: &Participants, id: ConversationId, user: &UserId) -> Target {
    match participants {
        Participants::Direct { names: [lower, higher], .. } => {
            (if lower == user { higher } else { lower }).into()
        }
        Participants::Group { .. } => Target::Group(id),
    }
}
