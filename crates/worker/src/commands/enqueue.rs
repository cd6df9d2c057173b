//! Adds a command to its conversation's queue, and starts to load everything that it needs.

use iris_types::{ErrorCode, Refusal, Target, UserId};
use iris_vnode::{Author, ChunkNumber, Side};

use crate::admission::overload::{BUSY_RETRY_MS, has_room_to_wait, may_use_reserve, overload_refusal};
use crate::admission::room::may_queue;
use crate::answers::refuse;
use crate::commands::ids::find_own_id;
use crate::commands::{Caller, ConversationCommand, LookupState, QueuedCommand, Waiter};
use crate::context::Context;
use crate::delivery::unreadable::is_unreadable;
use crate::loading::conversations::{ensure_direct, ensure_group};
use crate::loading::user_conversations::{
    add_empty_user_conversation, missing_user_conversation, wait_for_user_conversation,
};
use crate::loading::users::{ensure_user, wait_for_user};
use crate::memory::conversations::{Address, CachedConversation, Participants};
use crate::memory::refs::{ConversationRef, NeededRows, UserRef};
use crate::memory::vnodes::Vnodes;
use crate::tasks::Task;

/// Text of the defect that is reported if a command cannot be found in the queue of its conversation.
pub(crate) const NOT_QUEUED: &str = "a command that is not queued";

/// Queues a command for the conversation that the caller names as `target`. It is decided when all state that it needs
/// is loaded.
pub(crate) fn conversation_command(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    caller: Caller,
    target: &Target,
    command: ConversationCommand,
) {
    // Refused here, so that the command does not start a load.
    if !has_room_to_wait(cx) {
        return refuse(cx, &caller, Refusal::after(ErrorCode::Busy, BUSY_RETRY_MS), ChunkNumber::default());
    }
    let (slot, author) = match target {
        Target::User(other) => {
            let own = &caller.user;
            let (names, side) =
                if own <= other { ([own, other], Side::Lower) } else { ([other, own], Side::Higher) };
            (ensure_direct(vnodes, cx, names), Author::Side(side))
        }
        Target::Group(group) => (ensure_group(vnodes, cx, *group), Author::Member(caller.user.clone())),
    };
    let is_here = |slot: &ConversationRef| {
        vnodes.leaving.is_empty()
            || vnodes.conversations.get(*slot).is_some_and(|state| vnodes.accepts(state.vnode))
    };
    let Some(slot) = slot.filter(is_here) else {
        return refuse(cx, &caller, ErrorCode::Unavailable, ChunkNumber::default());
    };
    if !may_queue(vnodes, cx, slot, &caller) {
        return refuse(cx, &caller, Refusal::after(ErrorCode::Busy, BUSY_RETRY_MS), ChunkNumber::default());
    }
    enqueue(vnodes, cx, slot, caller, author, command);
    cx.tasks.push_back(Task::RunCommands(slot));
}

fn enqueue(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: Caller,
    author: Author,
    command: ConversationCommand,
) {
    let Some(state) = vnodes.conversations.get_mut(slot) else { return cx.defect(NOT_QUEUED) };
    // The number is unique over all conversations, because a conversation may have been evicted and loaded again before
    // the answer to a look-up arrives.
    let number = cx.loading.next_pending;
    cx.loading.next_pending += 1;
    if state.queue.is_empty() {
        state.queue = std::mem::take(&mut cx.loading.spare_queue);
        state.queue.reserve_exact(1);
    }
    let (own_id, previous_id, is_change) = (LookupState::Unasked, LookupState::Unasked, command.is_change());
    let pending = state.queue.push_back_mut(QueuedCommand {
        number,
        caller,
        author,
        command,
        own_id,
        previous_id,
        targets: LookupState::Unasked,
        pinned: None,
        recipients: None,
        location: None,
        is_located: state.homes.is_none(),
    });
    cx.loading.waiting_bytes += pending.bytes();
    let (index, is_loading) = (state.queue.len() - 1, state.conversation.is_none());
    cx.loading.waiting += 1;
    // Members and message id are looked up now, and not one after the other when the command is the next one.
    if is_loading && is_change {
        load_members(vnodes, cx, slot, index);
    }
    if is_loading || index > 0 {
        find_own_id(vnodes, cx, slot, index);
    }
}

/// Starts to load the users that the command at index `place` of a conversation's queue needs. Returns `true` if they
/// are all loaded already; otherwise the queue is resumed when they are. A command for a group needs only its author,
/// because the other members can get their inbox entries later by forwards.
pub(crate) fn load_members(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    place: usize,
) -> bool {
    let Some((state, pending)) = vnodes.queued(slot, place) else {
        cx.defect(NOT_QUEUED);
        return false;
    };
    let homes = match &state.participants {
        Participants::Direct { homes, .. } => *homes,
        Participants::Group { .. } if pending.user().is_none() => return true,
        Participants::Group { .. } if state.homes.is_some() && pending.caller.is_passed_on() => return true,
        Participants::Group { .. } => {
            let author = pending.caller.user.clone();
            return ensure_user(vnodes, cx, &author)
                .is_none_or(|user| load_member(vnodes, cx, slot, user, true));
        }
    };
    let vnode = state.vnode;
    let author = pending.author.clone();
    let mut all = true;
    for (side, Address { vnode: home, .. }) in [Side::Lower, Side::Higher].into_iter().zip(homes) {
        let is_awaited =
            home == vnode || cx.config.limits.waits_for_recipient && cx.config.cells.behind(home).is_none();
        let is_author = author == Author::Side(side);
        // A message to a user whose rows cannot be read waits in the stream.
        if !is_awaited || !is_author && is_unreadable_recipient(vnodes, cx, slot, side) {
            continue;
        }
        // A user of another worker receives the message through the stream.
        let Some(user) = ensure_member(vnodes, cx, slot, side) else { continue };
        all &= load_member(vnodes, cx, slot, user, is_author);
    }
    all
}

/// Returns `true` if the rows of a direct conversation's member cannot be read, unless it is a conversation with oneself.
fn is_unreadable_recipient(vnodes: &Vnodes, cx: &Context, slot: ConversationRef, side: Side) -> bool {
    !cx.delivery.parked.is_empty()
        && vnodes.direct_names(slot).is_some_and(|names @ [lower, higher]| {
            lower != higher && is_unreadable(cx, &NeededRows::User(side.of(names).clone()))
        })
}

/// Does the same as [`ensure_user`] for a member of a direct conversation, which remembers the result.
fn ensure_member(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    side: Side,
) -> Option<UserRef> {
    let place = usize::from(side.number());
    let known = vnodes.conversations.get(slot)?.member_slots[place];
    if let Some(user) = vnodes.users.get_mut(known) {
        user.used = true;
        return Some(known);
    }
    let name = side.of(vnodes.direct_names(slot)?).clone();
    let found = ensure_user(vnodes, cx, &name)?;
    vnodes.conversations.get_mut(slot)?.member_slots[place] = found;
    Some(found)
}

/// Returns `true` if `user` is loaded, and so is the user conversation of an author. Otherwise the queue of the
/// conversation in `slot` is resumed later.
fn load_member(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    user: UserRef,
    is_author: bool,
) -> bool {
    let Some(state) = vnodes.conversations.get(slot) else {
        cx.defect(NOT_QUEUED);
        return false;
    };
    let CachedConversation { id, key, .. } = *state;
    if !vnodes.is_user_loaded(user) {
        wait_for_user(vnodes, cx, user, Waiter::Conversation(key));
        return false;
    }
    // The author's list is read after the conversation, because a new conversation does not need it. The load of the
    // conversation resumes the queue.
    if state.may_turn_out_unused() {
        return false;
    }
    if !is_author || state.is_in_no_list() && add_empty_user_conversation(vnodes, cx, user, id) {
        return true;
    }
    let Some(missing) = missing_user_conversation(vnodes, cx, user, &[id]) else { return true };
    wait_for_user_conversation(vnodes, cx, user, missing, Waiter::Conversation(key));
    false
}

/// Queues a command that changes a conversation, or refuses it if the worker is overloaded.
pub(crate) fn conversation_change(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    caller: Caller,
    target: &Target,
    command: ConversationCommand,
) {
    match overload_refusal(cx) {
        Some(refusal) if !matches!(&command, ConversationCommand::Send(send) if may_use_reserve(cx, &send.body)) =>
        {
            refuse(cx, &caller, refusal, ChunkNumber::default());
        }
        _ => conversation_command(vnodes, cx, caller, target, command),
    }
}

impl Vnodes {
    fn direct_names(&self, slot: ConversationRef) -> Option<[&UserId; 2]> {
        match &self.conversations.get(slot)?.participants {
            Participants::Direct { names, .. } => Some(names.each_ref()),
            Participants::Group { .. } => None,
        }
    }

    /// Returns the user `name` if that user is in memory. `member` is the same user in the conversation `state`.
    #[inline]
    pub(crate) fn member_slot(
        &self,
        state: &CachedConversation,
        member: &Author,
        name: &UserId,
    ) -> Option<UserRef> {
        let known = match member {
            Author::Side(side) => state.member_slots[usize::from(side.number())],
            Author::Member(_) => UserRef::NONE,
        };
        if self.users.get(known).is_some() { Some(known) } else { self.user_index.get(name).copied() }
    }

    /// Returns a conversation, and the command at index `place` of its queue.
    pub(crate) fn queued(
        &self,
        slot: ConversationRef,
        place: usize,
    ) -> Option<(&CachedConversation, &QueuedCommand)> {
        let state = self.conversations.get(slot)?;
        Some((state, state.queue.get(place)?))
    }
}
