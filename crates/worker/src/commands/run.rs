//! Decides the commands of a conversation in order, as soon as their state is loaded.

use iris_server_limits::CRITICAL_READS_MAX;
use iris_types::planted::{Bug, is_planted};
use iris_types::{CellId, ErrorCode, Format, Refusal, Seq, Timestamp, UserId};
use iris_vnode::ChunkNumber;
use iris_vnode::message_ids::IdUse;
use iris_vnode::send_message::DedupLookup;

use crate::admission::overload::BUSY_RETRY_MS;
use crate::admission::room::{
    chunk_takes_large_decisions, count_large_decision, has_room, has_room_for, row_bytes_of_next,
};
use crate::admission::send_quota::{QuotaDecision, consume_quota, permit};
use crate::answers::{is_critical, refuse};
use crate::calls::isolation::RequestIdentity;
use crate::commands::enqueue::load_members;
use crate::commands::ids::{find_own_id, find_previous};
use crate::commands::queue::{refuse_queue, take_front, take_queued};
use crate::commands::recipients::{find_unknown_user, mark_suspended};
use crate::commands::{ConversationCommand, LookupResult, QueuedCommand};
use crate::context::Context;
use crate::defects::Decision;
use crate::delivery::streams::has_stream_capacity;
use crate::delivery::unreadable::rows_failed;
use crate::ephemeral::ReplyTo;
use crate::files::collect_file::run_collect_file;
use crate::files::create_file::decide_create_file;
use crate::files::file_call::run_file_call;
use crate::files::open_file::run_open_file;
use crate::key_log::put::{decide_key_event, decide_part};
use crate::key_log::read::{run_read_key_event, run_read_key_log};
use crate::memory::conversations::Participants;
use crate::memory::refs::{ConversationKey, ConversationRef, NeededRows, UserRef};
use crate::memory::vnodes::Vnodes;
use crate::regions::cells::locations::{Located, locate};
use crate::regions::cells::queued::refuse_to_sender;
use crate::regions::cells::requests::{is_queued, pass_to_home};
use crate::regions::cells::state::TwinStream;
use crate::removal::cutoff::cutoff;
use crate::removal::targets::find_targets;
use crate::requests::block_user::decide_block;
use crate::requests::change_group::{decide_change, decide_creation, decide_hand_over};
use crate::requests::hook_call::run_hook_call;
use crate::requests::hooks::{decide_hook_change, decide_post, revoke_hook, run_list_hooks};
use crate::requests::open_groups::{close_again, run_read_open_group};
use crate::requests::pictures::run_group_picture;
use crate::requests::read_group::{run_overview, run_read_group};
use crate::requests::read_history::run_history;
use crate::requests::read_pins::run_read_pins;
use crate::requests::read_receipts::run_read_receipts;
use crate::requests::read_roster::run_read_roster;
use crate::requests::send_message::decide_send;

/// Result of checking the first command in a conversation's queue: it can be decided now, has to wait, or is refused.
enum Readiness {
    Ready(DedupLookup),
    /// The conversation is at home in this other cell, which gets the command.
    Remote(CellId),
    Waiting,
    Refused(Refusal),
}

/// Decides queued commands in order, up to the first whose state is not loaded.
pub(crate) fn run_ready_commands(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef) {
    while let Some(state) = vnodes.conversations.get(slot)
        && state.conversation.is_some()
        && let Some(front) = state.queue.front()
    {
        let is_revoked = vnodes.is_revoked(front.caller.session);
        let request = RequestIdentity::of_conversation(state.id, front);
        let is_refused = cx.defects.refuses(&request);
        cx.deciding = Some(Decision::Request(request));
        let readiness = match &front.command {
            _ if is_refused => Readiness::Refused(Refusal::new(ErrorCode::DataCorrupt)),
            // It concerns only the rows of this cell, and has to work while no other cell can be reached.
            ConversationCommand::File(_) => Readiness::Ready(DedupLookup::default()),
            // Only the group's home has recorded the revocation, and it can reach no other cell during a restore.
            ConversationCommand::RevokeHook(_) | ConversationCommand::CloseAgain(_) => {
                Readiness::Ready(DedupLookup::default())
            }
            _ if !front.is_located => match locate(vnodes, cx, slot) {
                Located::NeedsQuota => match check_creator(vnodes, cx, slot) {
                    Some(readiness) => readiness,
                    None => continue,
                },
                Located::Known => {
                    let front = vnodes.conversations.get_mut(slot).and_then(|state| state.queue.front_mut());
                    front.into_iter().for_each(|front| front.is_located = true);
                    continue;
                }
                Located::Waiting => Readiness::Waiting,
                Located::ChosenBy(cell) => prepare_remote(vnodes, cx, slot, cell),
                // The commands behind this one would wait just as long for the same answer.
                Located::Refused(code) => return refuse_queue(vnodes, cx, slot, code),
            },
            _ if let Some(home) = state.remote_home => prepare_remote(vnodes, cx, slot, home),
            // A repetition gets the first answer, even if the device was revoked since.
            command if command.needs_author() && (command.id().is_some() || !is_revoked) => {
                prepare_change(vnodes, cx, slot)
            }
            ConversationCommand::Post(_) => prepare_change(vnodes, cx, slot),
            ConversationCommand::OperateHooks(call) if call.id().is_some() => {
                prepare_change(vnodes, cx, slot)
            }
            _ if is_revoked => Readiness::Refused(Refusal::new(ErrorCode::DeviceRevoked)),
            ConversationCommand::PutKeyEvent(put) => {
                let has_notices = !put.notify.is_empty();
                prepare_key_event(vnodes, cx, slot, has_notices)
            }
            _ if cx.log.critical_reads >= CRITICAL_READS_MAX
                && state.conversation.as_ref().is_some_and(|conversation| is_critical(cx, conversation)) =>
            {
                Readiness::Refused(Refusal::after(ErrorCode::Busy, BUSY_RETRY_MS))
            }
            _ => Readiness::Ready(DedupLookup::default()),
        };
        let large_bytes = std::mem::take(&mut cx.admission.room.admitted_bytes);
        if matches!(readiness, Readiness::Waiting) {
            return vnodes.pin_needed_users(slot);
        }
        let Some(pending) = take_front(vnodes, cx, slot) else {
            return cx.defect("a decision about a command that is not queued");
        };
        let rows_before = cx.log.row_bytes;
        finish_command(vnodes, cx, slot, pending, readiness);
        if large_bytes > 0 && cx.log.row_bytes > rows_before {
            count_large_decision(cx, large_bytes);
        }
    }
}

/// Decides, passes on or refuses a command that has left its queue.
fn finish_command(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    pending: QueuedCommand,
    readiness: Readiness,
) {
    // Key events have a quota of their own.
    let has_asked = pending.recipient_check().is_some()
        || pending.location.is_some() && matches!(readiness, Readiness::Ready(_));
    let counts = has_asked && pending.command.needs_author();
    let checked = counts.then(|| (pending.caller.user.clone(), vnodes.last_seq(slot)));
    match readiness {
        Readiness::Ready(lookups) => run_conversation_command(vnodes, cx, slot, pending, lookups),
        Readiness::Remote(home) => pass_to_home(vnodes, cx, slot, home, pending),
        Readiness::Refused(refusal) => refuse_command(vnodes, cx, &pending, refusal),
        Readiness::Waiting => return cx.defect("a waiting command outside its queue"),
    }
    // Questions about users load them and hold up the queue, so they count even if no message comes of them.
    if let Some((caller, last)) = checked
        && vnodes.last_seq(slot) == last
    {
        consume_quota(vnodes, cx, &caller, 0);
    }
}

fn refuse_command(vnodes: &mut Vnodes, cx: &mut Context, pending: &QueuedCommand, refusal: Refusal) {
    let is_unanswered = pending.recipient_check().is_some_and(|check| check.refusal.is_some());
    match TwinStream::behind(pending.caller.session).filter(|stream| cx.regions.streams.is_deciding(*stream))
    {
        // A stream must not wait for a recipient, whose hand-over may be behind the message in the same stream.
        Some(stream) if is_unanswered => refuse_to_sender(vnodes, cx, stream, ErrorCode::Busy),
        _ => refuse(cx, &pending.caller, refusal, ChunkNumber::default()),
    }
}

fn run_conversation_command(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    pending: QueuedCommand,
    mut lookups: DedupLookup,
) {
    lookups.blockers = pending.blockers();
    let QueuedCommand { caller, author, command, .. } = pending;
    match command {
        ConversationCommand::Send(send) => decide_send(vnodes, cx, slot, &caller, &author, &send, lookups),
        ConversationCommand::Create(create) => decide_creation(vnodes, cx, slot, &caller, &create, lookups),
        ConversationCommand::Change(change) => decide_change(vnodes, cx, slot, &caller, &change, lookups),
        ConversationCommand::ReadHistory(read) => run_history(vnodes, cx, slot, caller, &read),
        ConversationCommand::ReadGroup => run_read_group(vnodes, cx, slot, &caller),
        ConversationCommand::ReadRoster(read, part) => {
            run_read_roster(vnodes, cx, slot, &caller, &read, part)
        }
        ConversationCommand::ReadOpenGroup => run_read_open_group(vnodes, cx, slot, &caller),
        ConversationCommand::ReadPins => run_read_pins(vnodes, cx, slot, &caller),
        ConversationCommand::Picture(call) => run_group_picture(vnodes, cx, slot, &caller, call),
        ConversationCommand::CloseAgain(closed_at) => close_again(vnodes, cx, slot, &caller, closed_at),
        ConversationCommand::ReadReceipts(read, shows_reads) => {
            run_read_receipts(vnodes, cx, slot, &caller, &read, shows_reads);
        }
        ConversationCommand::Block(block) => decide_block(vnodes, cx, slot, &caller, &block),
        ConversationCommand::ReadOverview(after) => run_overview(vnodes, cx, slot, &caller, after.as_ref()),
        ConversationCommand::HandOver(id, successor) => {
            decide_hand_over(vnodes, cx, slot, &caller, (id, &successor), lookups)
        }
        ConversationCommand::MarkSuspended => mark_suspended(vnodes, cx, slot, &caller, &author),
        ConversationCommand::PutKeyEvent(put) => {
            decide_key_event(vnodes, cx, slot, &caller, &put, lookups.has_unknown_user)
        }
        ConversationCommand::PutKeyEventPart(put) => decide_part(vnodes, cx, slot, &caller, *put),
        ConversationCommand::ReadKeyLog(read) => run_read_key_log(vnodes, cx, slot, caller, &read),
        ConversationCommand::ReadKeyEvent(read) => run_read_key_event(vnodes, cx, slot, caller, read),
        ConversationCommand::CreateFile(create) => {
            decide_create_file(vnodes, cx, slot, &caller, &author, &create)
        }
        ConversationCommand::OpenFile(open) => run_open_file(vnodes, cx, slot, caller, &open),
        ConversationCommand::ChangeHook(change) => {
            decide_hook_change(vnodes, cx, slot, &caller, &change, &lookups)
        }
        ConversationCommand::ListHooks => run_list_hooks(vnodes, cx, slot, &caller),
        ConversationCommand::Post(post) => decide_post(vnodes, cx, slot, &caller, &post, &lookups),
        ConversationCommand::RevokeHook(hash) => revoke_hook(vnodes, cx, slot, &caller, hash),
        ConversationCommand::OperateHooks(call) => {
            run_hook_call(vnodes, cx, slot, &caller, call.action, &lookups)
        }
        ConversationCommand::File(command) => run_file_call(vnodes, cx, slot, caller, *command),
        ConversationCommand::CollectFile(collection) => {
            run_collect_file(vnodes, cx, slot, caller, collection)
        }
    }
}

/// Handles a failed read of `needed`, the rows of one member of a conversation. Refuses that member's queued changes
/// with `code`. Direct messages to the member are refused too, as long as the error may be temporary. Once the rows
/// count as unreadable, such messages are accepted and sent as forwards, which are parked.
pub(crate) fn member_failed(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    key: ConversationKey,
    code: ErrorCode,
    needed: &NeededRows,
) {
    // Its commands were refused.
    let Some(slot) = vnodes.conversation_index.get(&key).copied() else { return };
    let (NeededRows::User(user) | NeededRows::UserConversation(user, _)) = needed else {
        return cx.defect("commands that waited for the rows of a conversation");
    };
    let is_refused = |pending: &QueuedCommand| pending.caller.user == *user && pending.command.needs_author();
    while let Some(state) = vnodes.conversations.get(slot)
        && let Some(place) = state.queue.iter().position(is_refused)
        && let Some(pending) = take_queued(vnodes, cx, slot, place)
    {
        refuse(cx, &pending.caller, code, ChunkNumber::default());
    }
    let state = vnodes.conversations.get(slot);
    let is_recipient = matches!(needed, NeededRows::User(_))
        && state.is_some_and(|state| {
            matches!(&state.participants, Participants::Direct { names, .. } if names.contains(user))
                && !state.queue.is_empty()
        });
    if is_recipient && !rows_failed(cx, needed, code) {
        return refuse_queue(vnodes, cx, slot, code);
    }
    run_ready_commands(vnodes, cx, slot);
}

fn prepare_change(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef) -> Readiness {
    if !load_members(vnodes, cx, slot, 0) {
        return Readiness::Waiting;
    }
    if !has_stream_capacity(vnodes, cx, slot) {
        return Readiness::Refused(Refusal::after(ErrorCode::Busy, BUSY_RETRY_MS));
    }
    let own = find_own_id(vnodes, cx, slot, 0);
    let is_id_taken = matches!(own, LookupResult::Known(IdUse::Taken));
    let own = match own {
        LookupResult::Known(IdUse::Free | IdUse::Taken) => LookupResult::Known(None),
        LookupResult::Known(IdUse::Accepted(accepted)) => LookupResult::Known(Some(accepted)),
        LookupResult::Known(IdUse::Damaged) => LookupResult::Failed(ErrorCode::DataCorrupt),
        LookupResult::Known(IdUse::Refused(code)) | LookupResult::Failed(code) => LookupResult::Failed(code),
        LookupResult::Waiting => LookupResult::Waiting,
    };
    let previous = match &own {
        // A repeated message gets the first answer, whatever came before it.
        LookupResult::Known(Some(_)) | LookupResult::Failed(_) => LookupResult::Known(false),
        LookupResult::Known(None) | LookupResult::Waiting => find_previous(vnodes, cx, slot, 0),
    };
    match (own, previous) {
        (LookupResult::Failed(code), _) | (_, LookupResult::Failed(code)) => {
            Readiness::Refused(Refusal::new(code))
        }
        (LookupResult::Waiting, _) | (_, LookupResult::Waiting) => Readiness::Waiting,
        (LookupResult::Known(None), LookupResult::Known(_))
            if let Some(readiness) = check_quota(vnodes, cx, slot) =>
        {
            readiness
        }
        (LookupResult::Known(None), LookupResult::Known(_)) if !has_room(vnodes, cx, slot) => {
            Readiness::Waiting
        }
        (LookupResult::Known(accepted), LookupResult::Known(previous_exists)) => {
            let targets = match accepted.is_none().then(|| find_targets(vnodes, cx, slot)) {
                None => Vec::new(),
                Some(LookupResult::Known(targets)) => targets,
                Some(LookupResult::Waiting) => return Readiness::Waiting,
                Some(LookupResult::Failed(code)) => return Readiness::Refused(Refusal::new(code)),
            };
            let unknown = match accepted {
                Some(_) => LookupResult::Known(false),
                None => find_unknown_user(vnodes, cx, slot),
            };
            let has_unknown_user = match unknown {
                LookupResult::Known(has_unknown_user) => has_unknown_user,
                LookupResult::Waiting => return Readiness::Waiting,
                LookupResult::Failed(code) => return Readiness::Refused(Refusal::new(code)),
            };
            let (dedup_horizon, is_device_revoked) =
                (vnodes.dedup_horizon(slot), vnodes.is_front_ended(slot));
            Readiness::Ready(DedupLookup {
                accepted,
                is_id_taken: is_id_taken || is_id_refused_to_another(vnodes, cx, slot),
                has_author_ids: cx.format >= Format::AUTHOR_IDS,
                has_mentions_of_all: cx.format >= Format::MENTIONS_OF_ALL,
                has_open_groups: cx.format >= Format::OPEN_GROUPS,
                previous_exists,
                dedup_horizon,
                is_device_revoked,
                has_unknown_user,
                blockers: Vec::new(),
                targets,
                is_deleted: false,
                retention_days: cutoff(cx).retention_days,
                requires_encryption: cx.config.limits.requires_encryption,
            })
        }
    }
}

/// Returns `true` if an uncommitted refusal of another author's message has the id of the first queued command.
fn is_id_refused_to_another(vnodes: &Vnodes, cx: &Context, slot: ConversationRef) -> bool {
    cx.config.cells.count() > 1
        && vnodes.queued(slot, 0).is_some_and(|(state, front)| {
            front
                .command
                .id()
                .is_some_and(|id| cx.regions.streams.is_refusing_another(state.id, id, &front.author))
        })
}

/// Checks what the cell `home` cannot check of the first queued command: the device and the quota of its author.
#[cold]
fn prepare_remote(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef, home: CellId) -> Readiness {
    let Some((_, front)) = vnodes.queued(slot, 0) else {
        cx.defect("a command for another cell that is not in its queue");
        return Readiness::Waiting;
    };
    if front.caller.is_passed_on() {
        let is_full = TwinStream::behind(front.caller.session).is_some()
            && !cx.regions.has_room_for_queued(home, &cx.config.limits);
        return if is_full { Readiness::Refused(ErrorCode::Busy.into()) } else { Readiness::Remote(home) };
    }
    let is_counted = front.command.id().is_some();
    if vnodes.is_revoked(front.caller.session) {
        // `device_revoked` would say that a message was not accepted, which only its home knows.
        let code = if is_counted { ErrorCode::Unavailable } else { ErrorCode::DeviceRevoked };
        return Readiness::Refused(code.into());
    }
    if matches!(&front.command, ConversationCommand::Send(send) if is_queued(send, cx.clocks.now))
        && !cx.regions.has_room_for_new(home, &cx.config.limits)
    {
        return Readiness::Refused(Refusal::after(ErrorCode::Busy, BUSY_RETRY_MS));
    }
    if !is_counted {
        return Readiness::Remote(home);
    }
    if !load_members(vnodes, cx, slot, 0) {
        return Readiness::Waiting;
    }
    check_quota(vnodes, cx, slot).unwrap_or(Readiness::Remote(home))
}

/// Checks the quota of a group's creator before the homes of the members are looked up and stored. Returns `None` if
/// the search may begin.
#[cold]
fn check_creator(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef) -> Option<Readiness> {
    let readiness = if load_members(vnodes, cx, slot, 0) {
        check_quota(vnodes, cx, slot)
    } else {
        Some(Readiness::Waiting)
    };
    if readiness.is_none()
        && let Some(front) = vnodes.conversations.get_mut(slot).and_then(|state| state.queue.front_mut())
    {
        front.location = Some(<_>::default());
    }
    readiness
}

#[cold]
fn prepare_key_event(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    has_notices: bool,
) -> Readiness {
    if has_notices && !has_stream_capacity(vnodes, cx, slot) {
        return Readiness::Refused(Refusal::after(ErrorCode::Busy, BUSY_RETRY_MS));
    }
    if !has_room(vnodes, cx, slot) {
        return Readiness::Waiting;
    }
    match find_unknown_user(vnodes, cx, slot) {
        LookupResult::Known(has_unknown_user) => {
            Readiness::Ready(DedupLookup { has_unknown_user, ..DedupLookup::default() })
        }
        LookupResult::Waiting => Readiness::Waiting,
        LookupResult::Failed(code) => Readiness::Refused(Refusal::new(code)),
    }
}

/// Checks the send quota of the first queued command's author. Returns a refusal if it is used up, `Waiting` if the
/// author's worker has to grant permits first, and `None` if the message may be sent.
fn check_quota(vnodes: &Vnodes, cx: &mut Context, slot: ConversationRef) -> Option<Readiness> {
    let state = vnodes.conversations.get(slot)?;
    // The cell of the author has counted a message that comes from there.
    let front = state.queue.front().filter(|front| !front.caller.is_passed_on())?;
    let user = front.user()?;
    let author = vnodes.member_slot(state, &front.author, user);
    match permit(vnodes, cx, user, author, state.key) {
        QuotaDecision::Granted => None,
        QuotaDecision::Waiting => Some(Readiness::Waiting),
        QuotaDecision::Refused(refusal) => {
            // Only an operator's changes are relayed. A user must not be able to prevent them by using up the quota.
            let is_relayed = ReplyTo::behind(front.caller.session).is_some();
            (!is_relayed).then_some(Readiness::Refused(refusal))
        }
    }
}

/// Resumes the conversations whose next command waited for room in the memory tables, longest waiting first. Stops at
/// the first one for which there is still no room. They come before those that wait for a chunk, which would otherwise use
/// up the freed memory again.
pub(crate) fn run_commands_that_waited_for_room(vnodes: &mut Vnodes, cx: &mut Context) {
    while let Some(key) = cx.admission.room.waiting.front().copied()
        && chunk_takes_large_decisions(cx)
    {
        let slot = vnodes.conversation_index.get(&key).copied();
        let bytes = slot.map_or(0, |slot| row_bytes_of_next(vnodes, cx, slot));
        if !has_room_for(cx, bytes) {
            return;
        }
        cx.admission.room.waiting.pop_front();
        if let Some(slot) = slot {
            if let Some(state) = vnodes.conversations.get_mut(slot) {
                state.awaits_room = false;
            }
            give_turn(vnodes, cx, key, slot);
        }
    }
}

/// Resumes the conversations that waited for a chunk, longest waiting first, until the open chunk has enough large decisions.
pub(crate) fn run_commands_that_waited_for_a_chunk(vnodes: &mut Vnodes, cx: &mut Context) {
    while let Some(key) = cx.admission.room.awaiting_chunk.front().copied()
        && chunk_takes_large_decisions(cx)
    {
        cx.admission.room.awaiting_chunk.pop_front();
        if let Some(slot) = vnodes.conversation_index.get(&key).copied()
            && let Some(state) = vnodes.conversations.get_mut(slot)
        {
            state.awaits_chunk = is_planted(Bug::BurstResumedOnce);
            give_turn(vnodes, cx, key, slot);
        }
    }
}

/// Decides the commands of a conversation that has waited, ahead of the conversations that still wait for a chunk.
fn give_turn(vnodes: &mut Vnodes, cx: &mut Context, key: ConversationKey, slot: ConversationRef) {
    cx.admission.room.resumed = Some(key);
    run_ready_commands(vnodes, cx, slot);
    cx.admission.room.resumed = None;
}

impl Vnodes {
    /// Prevents the eviction of the users whom the first queued command needs, while the command waits.
    fn pin_needed_users(&mut self, slot: ConversationRef) {
        let queued = self.queued(slot, 0).filter(|(_, front)| front.pinned.is_none());
        let Some((state, front)) = queued else { return }; // They are pinned already.
        let needed: Vec<&UserId> = match &state.participants {
            Participants::Direct { names, .. } => names.iter().collect(),
            Participants::Group { .. } => vec![&front.caller.user],
        };
        let slots: Vec<UserRef> =
            needed.into_iter().filter_map(|user| self.user_index.get(user).copied()).collect();
        for user in &slots {
            if let Some(user) = self.users.get_mut(*user) {
                user.pins += 1;
            }
        }
        if let Some(front) = self.conversations.get_mut(slot).and_then(|state| state.queue.front_mut()) {
            front.pinned = Some(slots);
        }
    }

    fn last_seq(&self, slot: ConversationRef) -> Option<Seq> {
        Some(self.conversations.get(slot)?.conversation.as_ref()?.last)
    }

    fn is_front_ended(&self, slot: ConversationRef) -> bool {
        let front = self.conversations.get(slot).and_then(|state| state.queue.front());
        front.is_some_and(|front| self.is_revoked(front.caller.session))
    }

    fn dedup_horizon(&self, slot: ConversationRef) -> Timestamp {
        let hosted = self.conversations.get(slot).and_then(|state| self.get(state.vnode));
        hosted.map_or(Timestamp::default(), |hosted| hosted.dedup_horizon)
    }
}
