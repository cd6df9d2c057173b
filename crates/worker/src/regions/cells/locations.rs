//! Finds out where a conversation and its new members are at home, before a command is decided.
//!
//! - A new conversation gets its home from one cell: that of the hash of the lower name, or of the group's creator. It chooses
//!   that user's present home, stores the choice, and passes commands on. Only this choice makes anybody send a command to
//!   another cell, so a cell that gets one knows that it was chosen.
//! - It tells only the chosen cell and those of the members. Any other cell asks it, and is told with its first command.
//! - A user may have moved here without the homes of the user's groups. So a cell asks all others for a group that it does not
//!   know.
//! - A conversation asks the vnodes of new members for their homes, so that even its first entries take the shortest way.

use iris_server_limits::{CELL_RELAYS_MAX, RECIPIENT_CHECKS_MAX};
use iris_types::limits::CELLS_MAX;
use iris_types::planted::{Bug, is_planted};
use iris_types::{
    CellId, ChangeGroup, ConversationId, ErrorCode, GroupChange, Offset, Refusal, Target, UserId, VnodeId,
};
use iris_vnode::events::CellEvent;
use iris_vnode::home::{Home, Transfer};
use iris_vnode::{ChunkNumber, Forward, Members, UserState};

use crate::admission::overload::has_room_to_wait;
use crate::answers::{after_commit, prove_ownership};
use crate::commands::{ConversationCommand, Location, QueuedCommand};
use crate::context::Context;
use crate::delivery::streams::queue_forward;
use crate::ephemeral::{Ephemeral, ReplyTo};
use crate::loading::conversations::{conversation_of, ensure_group};
use crate::log::commit::commit;
use crate::memory::conversations::{CachedConversation, Participants};
use crate::memory::refs::{ConversationKey, ConversationRef};
use crate::memory::vnodes::Vnodes;
use crate::regions::addresses::address_of;
use crate::regions::cells::members::set_member_home;
use crate::relays::send::{relay_in, relay_to_vnode};
use crate::relays::state::Origin;
use crate::routing::send_ephemeral_in;
use crate::tasks::{Effect, Task};

/// Result of looking for the homes that the first command of a conversation needs.
pub(crate) enum Located {
    /// The command can go on.
    Known,
    Waiting,
    /// The command creates a group, and its members are asked once the creator's quota allows it.
    NeedsQuota,
    /// The command creates a group, whose home this other cell chooses.
    ChosenBy(CellId),
    Refused(ErrorCode),
}

/// The question that has to be answered before a command can go on.
enum Question<'a> {
    None,
    /// This cell was chosen as the home of a direct conversation, and has not stored that yet.
    IsChosen,
    /// The creator of a group has asked from this other cell.
    CreatorIn(CellId),
    ChosenBy(CellId),
    Group,
    Users(Vec<&'a UserId>),
}

fn question<'a>(cx: &Context, state: &'a CachedConversation, front: &'a QueuedCommand) -> Question<'a> {
    let (Some(homes), Some(conversation)) = (&state.homes, &state.conversation) else {
        return Question::None;
    };
    let (cells, is_passed_on) = (cx.config.cells, front.caller.is_passed_on());
    match (&state.participants, &conversation.members, &front.command) {
        (Participants::Direct { .. }, ..)
            if is_passed_on && state.remote_home.is_some() && !homes.is_stored =>
        {
            Question::IsChosen
        }
        _ if state.remote_home.is_some() => Question::None,
        (Participants::Direct { names, .. }, _, command) => {
            let is_new = homes.had_no_rows && conversation.last_change == ChunkNumber::default();
            if is_new && command.is_change() {
                Question::Users(names.iter().collect())
            } else {
                Question::None
            }
        }
        (_, Members::NotCreated, ConversationCommand::Create(_)) => {
            let asker = ReplyTo::behind(front.caller.session).and_then(|reply_to| cells.other(reply_to.cell));
            match (cells.other_of_user(&front.caller.user), asker) {
                (Some(first_home), _) if !homes.is_stored && !is_passed_on => Question::ChosenBy(first_home),
                (None, Some(cell)) if !homes.is_stored => Question::CreatorIn(cell),
                _ => Question::Users(front.affected_users().collect()),
            }
        }
        (_, Members::NotCreated, _)
            if !homes.is_stored && !is_passed_on && !is_planted(Bug::GroupNotLocated) =>
        {
            Question::Group
        }
        (
            _,
            Members::Group(group),
            ConversationCommand::Change(ChangeGroup {
                change: GroupChange::Add(user) | GroupChange::Invite(user),
                ..
            }),
        ) if group.role(&front.caller.user).is_some() && !group.roster.contains_key(user) => {
            Question::Users(vec![user])
        }
        (
            _,
            Members::Group(group),
            ConversationCommand::Change(ChangeGroup { change: GroupChange::Join, .. }),
        ) if group.info.policy.is_open() && !group.roster.contains_key(&front.caller.user) => {
            Question::Users(vec![&front.caller.user])
        }
        _ => Question::None,
    }
}

/// Finds the homes that the first queued command of the loaded conversation in `slot` needs.
#[cold]
pub(crate) fn locate(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef) -> Located {
    let Some((state, front)) = vnodes.queued(slot, 0) else {
        cx.defect("a search for homes without its command");
        return Located::Waiting;
    };
    // No command may be passed on before the choice of a home is committed.
    if state.homes.as_ref().is_some_and(|homes| homes.chosen_in > cx.log.committed) {
        return Located::Waiting;
    }
    let Location { asked, unanswered, has_failed } = front.location.unwrap_or_default();
    let (origin, vnode, group) =
        (Origin::Location { conversation: state.key, number: front.number }, state.vnode, state.id);
    let newly_asked = match question(cx, state, front) {
        Question::None => return Located::Known,
        Question::ChosenBy(cell) => return Located::ChosenBy(cell),
        Question::IsChosen => {
            store_home(vnodes, cx, slot, cx.config.cells.own());
            return locate(vnodes, cx, slot);
        }
        Question::CreatorIn(cell) => {
            choose_home(vnodes, cx, slot, cell);
            return Located::Waiting;
        }
        _ if unanswered > 0 => return Located::Waiting,
        Question::Group if has_failed => return Located::Refused(ErrorCode::Unavailable),
        Question::Group if asked > 0 => return Located::Known,
        Question::Group if cx.relays.count() >= CELL_RELAYS_MAX => return Located::Refused(ErrorCode::Busy),
        Question::Group => {
            let cells = cx.config.cells;
            for cell in cells.others() {
                relay_in(cx, origin, Some(cell), vnode, |reply_to| Ephemeral::LocateGroup {
                    reply_to,
                    group,
                });
            }
            cells.others().count()
        }
        Question::Users(_)
            if front.location.is_none() && matches!(front.command, ConversationCommand::Create(_)) =>
        {
            return Located::NeedsQuota;
        }
        Question::Users(users) => {
            let next: Vec<&UserId> =
                users.into_iter().skip(asked.into()).take(RECIPIENT_CHECKS_MAX).collect();
            for user in next.iter().copied() {
                let vnode = cx.config.vnodes.of_user(user);
                relay_to_vnode(cx, origin, vnode, |reply_to| Ephemeral::LocateUser {
                    reply_to,
                    user: user.clone(),
                });
            }
            next.len()
        }
    };
    let unanswered = u16::try_from(newly_asked).unwrap_or(u16::MAX);
    if let Some(front) = vnodes.conversations.get_mut(slot).and_then(|state| state.queue.front_mut()) {
        front.location = Some(Location { asked: asked.saturating_add(unanswered), unanswered, has_failed });
    }
    if unanswered > 0 { Located::Waiting } else { Located::Known }
}

/// Handles the answer to a question of the queued command `number`: about `user`, or about the group if that is `None`. A member
/// whose home stays unknown gets entries by way of the first one.
pub(crate) fn location_answered(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    (conversation, number): (ConversationKey, u64),
    user: Option<UserId>,
    answer: Result<Option<Home>, Refusal>,
) {
    let slot = vnodes.conversation_index.get(&conversation).copied();
    let state = slot.and_then(|slot| vnodes.conversations.get_mut(slot));
    let waiting = state.and_then(|state| {
        let location = state.queue.front_mut().filter(|front| front.number == number)?.location.as_mut()?;
        location.unanswered = location.unanswered.saturating_sub(1);
        location.has_failed |= answer.is_err();
        let is_lower = matches!(&state.participants, Participants::Direct { names: [lower, _], .. } if user.as_ref() == Some(lower));
        Some((is_lower, state.homes.as_ref()?.is_stored, state.remote_home.is_some()))
    });
    // The command has gone on after an earlier answer, or its vnode was released.
    let (Some(slot), Some((is_lower, is_stored, is_remote))) = (slot, waiting) else { return };
    match (user, answer.ok().flatten()) {
        (_, None) => {}
        (None, Some(home)) => store_home(vnodes, cx, slot, home.cell),
        (Some(_), Some(home)) if is_remote => {
            cx.log.open_chunk(&cx.config.limits);
            tell_home(vnodes, cx, slot, home.cell);
        }
        (Some(user), Some(home))
            if is_lower
                && !is_stored
                && let Some(cell) = other_cell_of(vnodes, cx, &user, home) =>
        {
            choose_home(vnodes, cx, slot, cell);
        }
        (Some(user), Some(home)) => set_member_home(vnodes, cx, slot, &user, home),
    }
    cx.tasks.push_back(Task::RunCommands(slot));
}

/// Returns the cell in which the new direct conversations of `user` begin, if that is another one. It is the user's `home`, or the
/// destination of a new user who is being placed, because the conversation would stay here for ever.
fn other_cell_of(vnodes: &Vnodes, cx: &Context, user: &UserId, home: Home) -> Option<CellId> {
    let state = vnodes.user_index.get(user).and_then(|slot| vnodes.users.get(*slot)?.state.as_ref());
    let is_new = |state: &&UserState| home.version == 0 && state.last == Offset::ZERO;
    match state.filter(is_new).and_then(|state| state.home.as_ref()?.transfer) {
        Some(Transfer::Leaving(to)) if !cx.regions.silent.contains(&to) => Some(to),
        _ => cx.config.cells.other(home.cell),
    }
}

/// Makes another `cell` the home of a new conversation. If it is a direct one, tells that cell and the one of the other member.
fn choose_home(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef, cell: CellId) {
    store_home(vnodes, cx, slot, cell);
    let chunk = cx.log.open_chunk_number();
    let Some(state) = vnodes.conversations.get_mut(slot) else { return }; // A defect was reported.
    state.homes.iter_mut().for_each(|homes| homes.chosen_in = chunk);
    after_commit(cx, chunk, Effect::ResumeCommands(state.key));
    if let Participants::Direct { names: [_, higher], .. } = &state.participants {
        let of_member = cx.config.cells.behind(address_of(cx, state.homes.as_deref(), higher).vnode);
        for told in [cell].into_iter().chain(of_member) {
            tell_home(vnodes, cx, slot, told);
        }
    }
}

/// Tells the cell `to` which home this cell has chosen for the direct conversation in `slot`, so that it sends its commands
/// straight there. Does nothing for any other conversation, or if it has just done so.
pub(crate) fn tell_home(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef, to: CellId) {
    let Some(state) = vnodes.conversations.get_mut(slot) else { return }; // A defect was reported.
    let cells = cx.config.cells;
    if let (Participants::Direct { names: [lower, higher], .. }, Some(cell), Some(homes)) =
        (&state.participants, state.remote_home, &mut state.homes)
        && cells.other_of_user(lower).is_none()
        && cells.is_other(to)
        && homes.told & (1 << to.0) == 0
    {
        homes.told |= 1 << to.0;
        let forward = Forward::ConversationHome { user: lower.clone(), target: higher.into(), cell };
        let vnode = state.vnode;
        queue_forward(vnodes, cx, vnode, to.twin(), forward, cx.log.open_chunk_number());
    }
}

/// Sends a `message` that does not tell its receiver that it was chosen to the remote home of the conversation which `user`
/// names as `target`. Without the notice before it, that cell would send it back until the stream brings the choice.
pub(crate) fn send_to_home(
    cx: &mut Context,
    state: &CachedConversation,
    user: &UserId,
    target: &Target,
    message: Ephemeral,
) {
    if let (Participants::Direct { names: [lower, _], .. }, Some(homes)) = (&state.participants, &state.homes)
        && cx.config.cells.other_of_user(lower).is_none()
    {
        if homes.chosen_in > cx.log.committed {
            return;
        }
        let notice = Ephemeral::Chosen { user: user.clone(), target: target.clone() };
        send_ephemeral_in(cx, state.remote_home, state.vnode, notice);
    }
    send_ephemeral_in(cx, state.remote_home, state.vnode, message);
}

/// Handles the notice that this cell is the home of the direct conversation which `user` names as `target`.
pub(crate) fn chosen(vnodes: &mut Vnodes, cx: &mut Context, user: &UserId, target: &Target) {
    let slot = has_room_to_wait(cx).then(|| conversation_of(vnodes, cx, user, target)).flatten();
    let is_new = |state: &CachedConversation| {
        vnodes.accepts(state.vnode)
            && state.conversation.is_some()
            && state.homes.as_ref().is_some_and(|homes| !homes.is_stored)
    };
    if let Some(slot) = slot.filter(|slot| vnodes.conversations.get(*slot).is_some_and(is_new)) {
        store_home(vnodes, cx, slot, cx.config.cells.own());
    }
}

fn store_home(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef, cell: CellId) {
    let Some((vnode, key)) = vnodes.conversations.get(slot).map(|state| (state.vnode, state.key)) else {
        return cx.defect("the home of a conversation that is not in memory");
    };
    cx.log.open_chunk(&cx.config.limits);
    record_home(vnodes, cx, (vnode, key), cell);
}

/// Stores in the open chunk that a conversation is at home in `cell`, unless this cell has that already.
pub(crate) fn record_home(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    (vnode, key): (VnodeId, ConversationKey),
    cell: CellId,
) {
    // The conversation is loaded unless its rows cannot be read.
    if let Some(slot) = vnodes.conversation_index.get(&key).copied()
        && let Some(state) = vnodes.conversations.get_mut(slot)
        && let Some(homes) = &mut state.homes
    {
        if std::mem::replace(&mut homes.is_stored, true) {
            return;
        }
        (state.remote_home, homes.last_change) = (cx.config.cells.other(cell), cx.log.open_chunk_number());
        cx.tasks.push_back(Task::RunCommands(slot));
    }
    commit(vnodes, cx, vnode, CellEvent::ConversationHome { conversation: key.id(), cell }.into(), None);
}

/// Answers the question of another cell about a group, once that is loaded. It does not wait in the group's queue, whose first
/// command may be asking that cell the same.
pub(crate) fn answer_about_group(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    reply_to: ReplyTo,
    group: ConversationId,
) {
    let is_served = has_room_to_wait(cx) && vnodes.accepts(cx.config.vnodes.of_group(group));
    let slot = is_served.then(|| ensure_group(vnodes, cx, group)).flatten();
    // The other cell asks again.
    let Some(state) = slot.and_then(|slot| vnodes.conversations.get_mut(slot)) else { return };
    let (Some(conversation), Some(homes)) = (&state.conversation, &state.homes) else {
        let askers = state.homes.iter_mut().map(|homes| &mut homes.askers);
        return askers
            .filter(|askers| askers.len() < CELLS_MAX.into())
            .for_each(|askers| askers.push(reply_to));
    };
    let is_here = homes.is_stored || conversation.group().is_some();
    let cell = state.remote_home.or(is_here.then(|| cx.config.cells.own()));
    let answer =
        Ephemeral::Located { number: reply_to.number, home: cell.map(|cell| Home { cell, version: 0 }) };
    // The group may just have been created, here or by a worker that has taken this one's vnodes.
    let chunk = prove_ownership(cx);
    after_commit(cx, chunk, Effect::Reply(reply_to, Box::new(answer)));
}

impl Vnodes {
    /// Returns `true` if `target` is a loaded group of which this cell knows nothing, and which may be at home in another one.
    pub(crate) fn is_unknown_group(&self, target: &Target) -> bool {
        let Target::Group(group) = target else { return false }; // It is a direct conversation.
        let slot = self.conversation_index.get(&ConversationKey::Group(*group));
        slot.and_then(|slot| self.conversations.get(*slot)).is_some_and(CachedConversation::is_unknown_group)
    }
}
