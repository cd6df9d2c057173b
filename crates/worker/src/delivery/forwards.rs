//! Forwards: the state that they need, and what they do at their destination.

use iris_types::{ConversationId, ErrorCode, InboxItem, Position, Target, UserId, VnodeId};
use iris_vnode::{ChunkNumber, Event, Forward};

use crate::context::Context;
use crate::delivery::inbox::{append_entry, append_group_entries, changes_user_conversation, push_entry};
use crate::delivery::unreadable::{is_given_up, rows_failed};
use crate::loading::conversations::conversation_of;
use crate::loading::user_conversations::missing_user_conversation;
use crate::loading::users::ensure_user;
use crate::log::commit::commit;
use crate::memory::refs::{ConversationKey, ConversationRef, NeededRows, UserRef};
use crate::memory::vnodes::Vnodes;
use crate::receipts::markers::apply_receipt;
use crate::regions::homes::arrival::{apply_step, must_wait};
use crate::regions::homes::entries::{answer_probe, must_wait_to_pass_on, pass_on};
use crate::regions::restores::{may_be_lost, turn_into_gap, without_overtaken};
use crate::requests::block_user::take_block;

/// Text of the defect that is reported if a forward is applied before its state is loaded.
const NOT_LOADED: &str = "a forward whose state is not loaded";

/// The state, if any, that has to be loaded before a forward can be applied.
pub(crate) enum MissingState {
    Nothing,
    User(UserRef),
    UserConversation(UserRef, ConversationId),
    Conversation(ConversationRef),
    /// The forward waits for something else, such as room or a commit, and is looked at again in each turn.
    Room,
    /// A user or conversation that the forward needs belongs to another worker. This happens only if the source has
    /// sent the forward to the wrong vnode.
    NotHere,
}

/// Starts to load the users and conversations that a forward needs. Returns one that is not loaded yet, for which the
/// caller has to wait, or `Nothing` if the forward can be applied now.
pub(crate) fn missing(vnodes: &mut Vnodes, cx: &mut Context, forward: &Forward) -> MissingState {
    let mut missing = MissingState::Nothing;
    for user in forward.users_to_load() {
        if is_given_up(cx, || NeededRows::User(user.clone())) {
            continue;
        }
        match ensure_user(vnodes, cx, user) {
            Some(slot) if vnodes.is_user_loaded(slot) => {}
            Some(slot) => missing = MissingState::User(slot),
            None if vnodes.get(cx.config.vnodes.of_user(user)).is_none() => {
                return MissingState::NotHere;
            }
            // The user's rows are in memory and damaged.
            None => drop(rows_failed(cx, &NeededRows::User(user.clone()), ErrorCode::DataCorrupt)),
        }
    }
    // The lists then decide whether the forward was overtaken.
    let needs_lists = cx.config.cells.count() > 1
        && forward
            .addressees()
            .next()
            .is_some_and(|(user, _)| may_be_lost(vnodes, cx.config.vnodes.of_user(user), forward));
    let mut need = |user: &UserId, conversation: ConversationId| {
        if let Some(slot) = vnodes.user_index.get(user).copied()
            && vnodes.is_user_loaded(slot)
            && !is_given_up(cx, || NeededRows::UserConversation(user.clone(), conversation))
            && let Some(conversation) = missing_user_conversation(vnodes, cx, slot, &[conversation])
        {
            missing = MissingState::UserConversation(slot, conversation);
        }
    };
    match forward {
        Forward::Entry { to, item: InboxItem::Message(message), .. }
            if needs_lists || changes_user_conversation(message, to) =>
        {
            need(to, message.conversation);
        }
        Forward::Group { message, recipients } => {
            for recipient in recipients {
                if needs_lists || changes_user_conversation(message, &recipient.user) && !recipient.is_joining
                {
                    need(&recipient.user, message.conversation);
                }
            }
        }
        Forward::Block { user, other, .. } => need(user, ConversationId::direct(user, other)),
        Forward::ReceiptMarkers { user, target, .. } => {
            return missing_conversation(vnodes, cx, user, target);
        }
        Forward::Entry { .. }
        | Forward::Send { .. }
        | Forward::PassedOn(_)
        | Forward::Probe(_)
        | Forward::ConversationHome { .. }
        | Forward::Move(_) => {}
    }
    if cx.config.cells.count() > 1 && matches!(missing, MissingState::Nothing) {
        let waits = match forward {
            Forward::Move(step) => must_wait(vnodes, cx, step),
            forward => must_wait_to_pass_on(vnodes, cx, forward),
        };
        return if waits { MissingState::Room } else { missing };
    }
    missing
}

/// Does the same as [`missing`] for the conversation that `user` names as `target`.
pub(crate) fn missing_conversation(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    user: &UserId,
    target: &Target,
) -> MissingState {
    let needed = || NeededRows::Conversation(ConversationKey::of(user, target));
    if is_given_up(cx, needed) {
        return MissingState::Nothing;
    }
    match conversation_of(vnodes, cx, user, target) {
        Some(slot) if vnodes.is_conversation_loaded(slot) => MissingState::Nothing,
        Some(slot) => MissingState::Conversation(slot),
        None if vnodes.get(cx.config.vnodes.of_target(user, target)).is_none() => MissingState::NotHere,
        None => {
            rows_failed(cx, &needed(), ErrorCode::DataCorrupt);
            MissingState::Nothing
        }
    }
}

/// Applies a forward whose users and conversation are loaded. `from` is the forward's source vnode and its position in
/// the stream, which is recorded as applied. `from` is `None` for a parked forward, whose position was recorded when it
/// was parked.
pub(crate) fn act_on_forward(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    forward: Forward,
    destination: VnodeId,
    from: Option<(VnodeId, Position)>,
    chunk: ChunkNumber,
) {
    cx.spans.note_forward(&forward, chunk);
    let takes = from.map(|(source, position)| Event::ForwardApplied { source, position });
    let forward = if cx.config.cells.count() > 1 {
        pass_on(vnodes, cx, forward, destination, chunk)
    } else {
        Some(forward)
    };
    let may_be_lost = forward.as_ref().is_some_and(|forward| may_be_lost(vnodes, destination, forward));
    let forward = match forward {
        Some(forward) if may_be_lost => without_overtaken(vnodes, cx, forward, chunk),
        forward => forward,
    };
    let Some(forward) = forward else {
        return takes.into_iter().for_each(|event| commit(vnodes, cx, destination, event, None));
    };
    let delivered = match forward {
        Forward::Entry { to, item, .. } => {
            let Some(slot) = vnodes.user_index.get(&to).copied() else { return cx.defect(NOT_LOADED) };
            append_entry(vnodes, cx, destination, slot, item, from, chunk).into_iter().collect()
        }
        Forward::Group { message, recipients } => {
            append_group_entries(vnodes, cx, destination, message, recipients, from, chunk)
        }
        Forward::ReceiptMarkers { user, target, marks, identity } => {
            takes.into_iter().for_each(|event| commit(vnodes, cx, destination, event, None));
            let Some(slot) = conversation_of(vnodes, cx, &user, &target) else {
                return cx.defect(NOT_LOADED);
            };
            apply_receipt(vnodes, cx, slot, &user, identity, marks, chunk);
            Vec::new()
        }
        Forward::Send { .. } | Forward::PassedOn(_) | Forward::ConversationHome { .. } => {
            return cx.defect("a forward for twins from a vnode of the same cell");
        }
        Forward::Probe(probe) => {
            takes.into_iter().for_each(|event| commit(vnodes, cx, destination, event, None));
            let Some(slot) = vnodes.user_index.get(&probe.user).copied() else {
                return cx.defect(NOT_LOADED);
            };
            return answer_probe(vnodes, cx, slot, *probe, chunk);
        }
        Forward::Move(step) => {
            takes.into_iter().for_each(|event| commit(vnodes, cx, destination, event, None));
            let Some(slot) = vnodes.user_index.get(&step.user).copied() else { return cx.defect(NOT_LOADED) };
            return apply_step(vnodes, cx, slot, *step);
        }
        Forward::Block { user, other, on, .. } => {
            takes.into_iter().for_each(|event| commit(vnodes, cx, destination, event, None));
            let Some(slot) = vnodes.user_index.get(&user).copied() else { return cx.defect(NOT_LOADED) };
            take_block(vnodes, cx, slot, &other, on, chunk);
            Vec::new()
        }
    };
    for delivered in delivered {
        if may_be_lost {
            turn_into_gap(vnodes, cx, delivered.slot, chunk);
        } else {
            push_entry(cx, delivered, None, chunk);
        }
    }
}
