//! Appends key events: keeps their parts, decides, commits, and sends the notices.

use iris_types::keys::{PutKeyEvent, PutKeyEventPart};
use iris_types::request::Answer;
use iris_types::{Format, InboxItem};
use iris_vnode::events::KeyLogEvent;
use iris_vnode::key_log::{self, DecidedKeyEvent, Place};
use iris_vnode::{ChunkNumber, Event, floors};

use crate::answers::{answer_caller, refuse, refuse_by_state};
use crate::commands::enqueue::conversation_change;
use crate::commands::{Caller, ConversationCommand};
use crate::context::Context;
use crate::delivery::inbox::{deliver, push_entry};
use crate::key_log::state::UploadId;
use crate::log::commit::commit;
use crate::log::state::CommittedPosition;
use crate::memory::refs::ConversationRef;
use crate::memory::vnodes::Vnodes;

/// Text of the defect that is reported if a key event is decided before its conversation is loaded.
const NOT_LOADED: &str = "a key event of a conversation that is not loaded";

/// Queues a key event. It counts against the user's quota even if it is refused, because it can load users, too.
pub(crate) fn put_key_event(vnodes: &mut Vnodes, cx: &mut Context, caller: Caller, put: PutKeyEvent) {
    if let Err(refusal) = cx.admission.key_event_quotas.take(&caller.user, 1, put.rest.len(), cx.clocks.mono)
    {
        cx.statistics.rate_limited += 1;
        return refuse(cx, &caller, refusal, ChunkNumber::default());
    }
    let target = put.target.clone();
    conversation_change(vnodes, cx, caller, &target, ConversationCommand::PutKeyEvent(Box::new(put)));
}

pub(crate) fn put_key_event_part(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    caller: Caller,
    put: PutKeyEventPart,
) {
    let target = put.target.clone();
    conversation_change(vnodes, cx, caller, &target, ConversationCommand::PutKeyEventPart(Box::new(put)));
}

/// Keeps a part in memory. A part that is there already costs no quota, so that a client which sends all parts again
/// after `rate_limited` gets further each time.
pub(crate) fn decide_part(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: &Caller,
    put: PutKeyEventPart,
) {
    let Some(conversation) = vnodes.conversations.get(slot).and_then(|state| state.conversation.as_ref())
    else {
        return cx.defect(NOT_LOADED);
    };
    let id = UploadId::new(&caller.user, conversation.id, put.after, put.hash);
    match key_log::check_part(conversation, &caller.user, &put) {
        Ok(Place::Next) if !cx.uploads.has(&id, put.part) => {
            if let Err(refusal) =
                cx.admission.key_event_quotas.take(&caller.user, 0, put.bytes.len(), cx.clocks.mono)
            {
                cx.statistics.rate_limited += 1;
                return refuse(cx, caller, refusal, ChunkNumber::default());
            }
            cx.uploads.add(&id, put.part, put.bytes, cx.clocks.mono);
        }
        Ok(Place::Next | Place::Last) => {}
        Err(code) => return refuse_by_state(cx, caller, code, conversation.last_change),
    }
    answer_caller(cx, caller, Answer::Done, conversation.last_change);
}

pub(crate) fn decide_key_event(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: &Caller,
    put: &PutKeyEvent,
    has_unknown_user: bool,
) {
    let Some(conversation) = vnodes.conversations.get_mut(slot).and_then(|state| state.conversation.as_mut())
    else {
        return cx.defect(NOT_LOADED);
    };
    let id = UploadId::new(&caller.user, conversation.id, put.after, put.hash);
    let (parts, seen) = (cx.uploads.take(&id, put.parts), conversation.last_change);
    match key_log::decide(conversation, &caller.user, put, parts, has_unknown_user, cx.clocks.now) {
        Ok(Some(decided)) => {
            let follow = || floors::follow(conversation, &caller.user, put.kind, &decided.bytes);
            let floors = (cx.format >= Format::FLOORS).then(follow).flatten();
            commit_key_event(vnodes, cx, slot, caller, decided, floors);
        }
        Ok(None) => answer_caller(cx, caller, Answer::Done, seen),
        Err(code) => refuse_by_state(cx, caller, code, seen),
    }
}

fn commit_key_event(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: &Caller,
    decided: DecidedKeyEvent,
    floors: Option<KeyLogEvent>,
) {
    let Some(vnode) = vnodes.conversations.get(slot).map(|state| state.vnode) else {
        return cx.defect(NOT_LOADED);
    };
    // A large key event fills several chunks. They are committed in order, and the last one appends it.
    for event in decided.events {
        cx.log.open_chunk(&cx.config.limits);
        let event = Event::from(event);
        let position = key_log_position(slot, &event);
        commit(vnodes, cx, vnode, event, position);
    }
    // The floors are in the chunk that appends their key event.
    if let Some(floors) = floors {
        commit(vnodes, cx, vnode, floors.into(), None);
    }
    let chunk = cx.log.open_chunk_number();
    if let Some(conversation) =
        vnodes.conversations.get_mut(slot).and_then(|state| state.conversation.as_mut())
    {
        conversation.last_change = chunk;
    }
    answer_caller(cx, caller, Answer::Done, chunk);
    for (user, notice) in decided.notices {
        let home = vnodes.address_for_entry(cx, slot, &user);
        if let Some(delivered) = deliver(vnodes, cx, vnode, (&user, home), InboxItem::Keys(notice), chunk) {
            push_entry(cx, delivered, None, chunk);
        }
    }
}

/// Returns the position in the key log of the conversation in `slot` that the commit of `event` makes readable. `None`
/// if the event appends no key event.
pub(crate) fn key_log_position(slot: ConversationRef, event: &Event) -> Option<CommittedPosition> {
    match event {
        Event::KeyLog(event) if let KeyLogEvent::Appended { event, .. } = &**event => {
            Some(CommittedPosition::KeyEvent(slot, event.number, event.kind))
        }
        _ => None,
    }
}
