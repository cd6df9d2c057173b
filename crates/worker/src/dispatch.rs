//! Hands over commands, results of loads, and tasks to the functions that process them.

use iris_types::keys::KeySubject;
use iris_types::request::{ConnectionId, Login, Registration, Request, RequestId};
use iris_types::{ErrorCode, Refusal, UserId};
use iris_vnode::ChunkNumber;

use crate::admin::{AdminAnswer, AdminCommand, AdminId, GroupCommand};
use crate::admission::overload::has_room_to_wait;
use crate::admission::send_quota::{grant_permits, permits_granted};
use crate::answers::{drop_user_command, refuse, refuse_session, refuse_user_command};
use crate::calls::call::Loaded;
use crate::calls::isolation::RequestIdentity;
use crate::calls::read::ReadResult;
use crate::commands::ids::dedup_read;
use crate::commands::recipients::answer_check;
use crate::commands::run::{member_failed, run_ready_commands};
use crate::commands::{Caller, UserCommand, Waiter};
use crate::context::Context;
use crate::defects::Decision;
use crate::delivery::arrivals::apply_ready_forwards;
use crate::delivery::notifications::report_unless_blocked;
use crate::delivery::parked::deliver_parked;
use crate::delivery::unreadable::rows_failed;
use crate::ephemeral::{Ephemeral, ReplyTo};
use crate::files::create_file::create_file;
use crate::files::open_file::open_file;
use crate::lifecycle::Phase;
use crate::loading::conversations::conversation_read;
use crate::loading::state::LoadPurpose;
use crate::loading::user_conversations::user_conversation_read;
use crate::loading::users::{ensure_user, user_read};
use crate::memory::refs::{NeededRows, UserRef};
use crate::memory::vnodes::Vnodes;
use crate::output::Output;
use crate::presence::read_presence::read_presence;
use crate::presence::watch::{ask_presence, presence_received, show_presence, watch};
use crate::receipts::markers::acknowledged_entries_read;
use crate::references::find::message_read;
use crate::regions::cells::locations::{answer_about_group, chosen};
use crate::regions::cells::members::{member_found, member_left};
use crate::regions::homes::requests::{answer_location, keep_if_at_home};
use crate::relays::send::{
    admin_answered, home_located, receipts_answered, relay_in, relay_to_user, request_answered,
};
use crate::relays::state::Origin;
use crate::removal::targets::targets_read;
use crate::requests::acknowledge::acknowledge;
use crate::requests::admin::run_admin;
use crate::requests::attach::run_attach;
use crate::requests::block_user::block_user;
use crate::requests::cell_call::{relay_cell_call, run_cell_call};
use crate::requests::change_group::{change_group, create_group};
use crate::requests::directory::directory_read;
use crate::requests::hooks::{change_hook, list_hooks};
use crate::requests::keys::key_request;
use crate::requests::leave_groups::run_group_command;
use crate::requests::list_askers::list_askers;
use crate::requests::list_blocked::list_blocked;
use crate::requests::list_conversations::list_conversations;
use crate::requests::list_devices::list_devices;
use crate::requests::mark_read::mark_read;
use crate::requests::open_groups::answer_colleague_check;
use crate::requests::page::page_read;
use crate::requests::quiet_hours::{change_quiet_hours, read_quiet_hours};
use crate::requests::read_group::read_group;
use crate::requests::read_history::read_history;
use crate::requests::read_inbox::read_inbox;
use crate::requests::read_pins::read_pins;
use crate::requests::read_receipts::{ask_receipts, read_receipts};
use crate::requests::read_roster::read_roster;
use crate::requests::register::run_registration;
use crate::requests::rename_device::rename_device;
use crate::requests::revoke_device::revoke_device;
use crate::requests::send_message::send_message;
use crate::requests::set_flags::set_flags;
use crate::requests::settings::{change_settings, read_settings};
use crate::requests::typing::{show_typing, spread_typing, typing, typing_in};
use crate::requests::user_keys::{key_rows_read, user_key_request};
use crate::routing::take_for_user;

/// Handles a login that an edge has verified: loads the user if necessary, then decides the login. Refuses it at once
/// if the worker is starting, draining or busy.
pub(crate) fn attach(vnodes: &mut Vnodes, cx: &mut Context, session: ConnectionId, login: Login) {
    if !matches!(cx.lifecycle.phase, Phase::Serving) {
        let code = if cx.lifecycle.is_serving() { ErrorCode::Draining } else { ErrorCode::Unavailable };
        return refuse_session(cx, session, RequestId(0), Refusal::new(code), ChunkNumber::default());
    }
    if cx.log.is_full(&cx.config.limits) {
        return refuse_session(
            cx,
            session,
            RequestId(0),
            Refusal::new(ErrorCode::Busy),
            ChunkNumber::default(),
        );
    }
    vnodes.attaching.insert(session, true);
    let user = login.user.clone();
    user_command(vnodes, cx, &user, UserCommand::Attach { session, login });
}

/// Registers a logged-in connection that this worker does not know, for example after a restart: adds it to its user's
/// sessions once the user is loaded. Closes the connection if the worker is starting or draining.
pub(crate) fn register(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    session: ConnectionId,
    registration: Registration,
) {
    if !matches!(cx.lifecycle.phase, Phase::Serving) {
        let code = if cx.lifecycle.is_serving() { ErrorCode::Draining } else { ErrorCode::Unavailable };
        return cx.push_output(Output::Close { session, code });
    }
    vnodes.attaching.insert(session, true);
    let user = registration.user.clone();
    user_command(vnodes, cx, &user, UserCommand::Register { session, registration });
}

/// Runs an admin command once its user is loaded. If another worker owns the user's vnode, passes the command on to
/// that worker.
pub(crate) fn admin(vnodes: &mut Vnodes, cx: &mut Context, id: AdminId, command: AdminCommand) {
    if !matches!(cx.lifecycle.phase, Phase::Serving) {
        let answer = AdminAnswer::Refused(Refusal::new(ErrorCode::Unavailable));
        return cx.push_output(Output::Admin { id, answer });
    }
    if command.format() > cx.format {
        // A core of the release before answers the same.
        let answer = AdminAnswer::Refused(Refusal::new(ErrorCode::UnknownOpcode));
        return cx.push_output(Output::Admin { id, answer });
    }
    if let Some((cell, call)) = command.cell_call() {
        return relay_cell_call(cx, Origin::Admin(id), cell, call.clone());
    }
    let user = command.user().clone();
    let home = command.home(cx.config.vnodes);
    // A search through groups has to stay in one cell. The vnode of a conversation finds the cell that decides it.
    let cell = match &command {
        AdminCommand::Groups { command: GroupCommand::List { .. }, .. } => None,
        AdminCommand::Groups { command: GroupCommand::Scan { .. }, .. } => {
            Some(cx.config.cells.other_of_user(&user))
        }
        AdminCommand::Groups { .. } => Some(None),
        _ if vnodes.accepts(home) => {
            return user_command(vnodes, cx, &user, UserCommand::Admin { id, command });
        }
        _ => None,
    };
    let message = |reply_to| Ephemeral::Admin { reply_to, command };
    match cell {
        Some(cell) => relay_in(cx, Origin::Admin(id), cell, home, message),
        None => relay_to_user(cx, Origin::Admin(id), &user, message),
    }
}

/// Hands a request to the conversation or to the user that decides it.
#[inline]
pub(crate) fn take_request(vnodes: &mut Vnodes, cx: &mut Context, caller: Caller, request: Request) {
    if !matches!(cx.lifecycle.phase, Phase::Serving) {
        let code = if cx.lifecycle.is_serving() { ErrorCode::Draining } else { ErrorCode::Unavailable };
        return refuse_user_command(vnodes, cx, UserCommand::Request { caller, request }, code);
    }
    match request {
        Request::SendMessage(send) => send_message(vnodes, cx, caller, send),
        Request::ReadHistory(read) => read_history(vnodes, cx, caller, read),
        Request::CreateGroup(create) => create_group(vnodes, cx, caller, create),
        Request::ChangeGroup(change) => change_group(vnodes, cx, caller, change),
        Request::ReadGroup { group } => read_group(vnodes, cx, caller, group),
        Request::ReadRoster(read) => read_roster(vnodes, cx, caller, read),
        Request::ListAskers(read) => list_askers(vnodes, cx, caller, read),
        Request::ReadPins(with) => read_pins(vnodes, cx, caller, &with),
        Request::BlockUser(block) => block_user(vnodes, cx, caller, block),
        Request::CreateFile(create) => create_file(vnodes, cx, caller, create),
        Request::OpenFile(open) => open_file(vnodes, cx, caller, open),
        Request::ChangeHook(change) => change_hook(vnodes, cx, caller, change),
        Request::ListHooks { group } => list_hooks(vnodes, cx, caller, group),
        // The keys of a user are in the user's vnode, whoever asks for them.
        Request::Keys(ref keys) if let KeySubject::User(owner) = keys.subject(&caller.user) => {
            let owner = owner.clone();
            user_command(vnodes, cx, &owner, UserCommand::Request { caller, request });
        }
        Request::Keys(request) => key_request(vnodes, cx, caller, request),
        request => {
            let user = caller.user.clone();
            user_command(vnodes, cx, &user, UserCommand::Request { caller, request });
        }
    }
}

/// Processes an ephemeral message from another vnode. Drops the message if the worker is still starting or has stopped.
pub(crate) fn take_ephemeral(vnodes: &mut Vnodes, cx: &mut Context, ephemeral: Ephemeral) {
    if !cx.lifecycle.is_serving() {
        return;
    }
    match ephemeral {
        Ephemeral::Receipts { asker, read, shows_reads } => {
            ask_receipts(vnodes, cx, asker.into_caller(RequestId(0), cx.clocks.mono), read, shows_reads);
        }
        // If the vnode has left, the sender repeats the request or refuses it.
        Ephemeral::Request { asker, request }
            if !vnodes.accepts(request.home(&asker.user, cx.config.vnodes)) => {}
        Ephemeral::Request { asker, request } => {
            take_request(vnodes, cx, asker.into_caller(ReplyTo::CLIENT_REQUEST, cx.clocks.mono), *request);
        }
        Ephemeral::Answer { number, answer } => request_answered(cx, number, *answer),
        Ephemeral::SpreadTyping { to, typing } => spread_typing(cx, to, &typing),
        Ephemeral::ReceiptsAnswer { number, answer } => receipts_answered(cx, number, answer),
        // If the vnode has left, the sender passes the command on to the next owner.
        Ephemeral::Admin { command, .. } if !vnodes.accepts(command.home(cx.config.vnodes)) => {}
        Ephemeral::Admin { reply_to, command } => take_admin(vnodes, cx, reply_to, command),
        Ephemeral::AdminAnswer { number, answer } => admin_answered(cx, number, answer),
        Ephemeral::Watch(watch) => {
            let user = watch.user.clone();
            user_command(vnodes, cx, &user, UserCommand::ShowPresence(watch));
        }
        Ephemeral::Presence { to, of, group, state, lookup } => {
            presence_received(vnodes, cx, &to, (&of, group), state, lookup);
        }
        Ephemeral::Typing { user, target, on } => typing_in(vnodes, cx, &user, &target, on),
        // If the vnode has left, the sender asks the next owner.
        Ephemeral::CheckRecipient { user, .. }
        | Ephemeral::CheckNewMember { user, .. }
        | Ephemeral::CheckColleague { user, .. }
        | Ephemeral::LocateUser { user, .. }
        | Ephemeral::ForUser { user, .. }
            if !vnodes.accepts(cx.config.vnodes.of_user(&user)) => {}
        Ephemeral::CheckRecipient { reply_to, user } => {
            user_command(vnodes, cx, &user, UserCommand::CheckRecipient { reply_to, by: None });
        }
        Ephemeral::CheckNewMember { reply_to, user, by } => {
            user_command(vnodes, cx, &user, UserCommand::CheckRecipient { reply_to, by: Some(by) });
        }
        Ephemeral::CheckColleague { reply_to, user, is_own_request } => {
            user_command(vnodes, cx, &user, UserCommand::CheckColleague { reply_to, is_own_request });
        }
        Ephemeral::LocateUser { reply_to, user } => {
            user_command(vnodes, cx, &user, UserCommand::Locate { reply_to })
        }
        Ephemeral::ForUser { user, hops, message } => {
            user_command(vnodes, cx, &user, UserCommand::PassOn { hops, message })
        }
        Ephemeral::LocateGroup { reply_to, group } => answer_about_group(vnodes, cx, reply_to, group),
        Ephemeral::Located { number, home } => home_located(cx, number, home),
        Ephemeral::MemberLeft { user, target, version } => member_left(vnodes, cx, user, target, version),
        Ephemeral::Chosen { user, target } => chosen(vnodes, cx, &user, &target),
        Ephemeral::MemberFound { user, target, number, home } => {
            member_found(vnodes, cx, (user, target), number, home)
        }
        Ephemeral::AskPermits { user, reply_to } => {
            user_command(vnodes, cx, &user, UserCommand::Permits { reply_to });
        }
        Ephemeral::Permits { user, granted, retry_after_ms } => {
            permits_granted(vnodes, cx, &user, granted, retry_after_ms);
        }
        Ephemeral::ShowTyping { to, typing } => show_typing(vnodes, cx, &to, &typing),
    }
}

/// Runs an admin command that a worker has relayed to a vnode of this one.
fn take_admin(vnodes: &mut Vnodes, cx: &mut Context, reply_to: ReplyTo, command: AdminCommand) {
    if let Some((_, call)) = command.cell_call() {
        return run_cell_call(vnodes, cx, command.home(cx.config.vnodes), reply_to, call.clone());
    }
    if let AdminCommand::Groups { user, command } = command {
        // A worker that drains takes no new requests.
        if matches!(cx.lifecycle.phase, Phase::Serving) {
            run_group_command(vnodes, cx, reply_to, user, command);
        }
    } else if let Some(id) = cx.relays.run_for(reply_to) {
        let user = command.user().clone();
        user_command(vnodes, cx, &user, UserCommand::Admin { id, command });
    }
}

/// Runs a user's command, immediately or once the user is loaded. If the user is not loaded and the limit on waiting
/// commands is reached, refuses the command with `busy`.
///
/// Requests for permits are exempt from that limit: the waiting commands may be messages that need those permits, and
/// would then wait forever. The number of such requests is still bounded, because at most one waits for each user and
/// asking worker.
pub(crate) fn user_command(vnodes: &mut Vnodes, cx: &mut Context, user: &UserId, command: UserCommand) {
    let is_loaded = vnodes.user_index.get(user).is_some_and(|slot| vnodes.is_user_loaded(*slot));
    let asker = command.permits_for();
    if !is_loaded && asker.is_none() && !has_room_to_wait(cx) {
        return refuse_user_command(vnodes, cx, command, ErrorCode::Busy);
    }
    let Some(slot) = ensure_user(vnodes, cx, user) else {
        return refuse_user_command(vnodes, cx, command, ErrorCode::Unavailable);
    };
    match vnodes.users.get_mut(slot) {
        Some(user) if user.state.is_none() => {
            let is_repeated =
                |waiter: &Waiter| matches!(waiter, Waiter::Command(one) if one.permits_for() == asker);
            if asker.is_none() || !user.waiters.iter().any(is_repeated) {
                user.waiters.push(Waiter::Command(Box::new(command)));
                cx.loading.waiting += 1;
            }
        }
        _ => run_user_command(vnodes, cx, slot, command),
    }
}

pub(crate) fn run_user_command(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, command: UserCommand) {
    if !vnodes.leaving.is_empty()
        && vnodes.users.get(slot).is_none_or(|user| vnodes.leaving.contains(&user.vnode))
    {
        return drop_user_command(vnodes, cx, command);
    }
    let command =
        if cx.config.cells.count() > 1 { keep_if_at_home(vnodes, cx, slot, command) } else { Some(command) };
    let Some(command) = command else { return }; // The user is at home in another cell.
    let request = RequestIdentity::of_user(&command);
    let is_refused = request.as_ref().is_some_and(|request| cx.defects.refuses(request));
    cx.deciding = request.map(Decision::Request);
    if is_refused {
        return refuse_user_command(vnodes, cx, command, ErrorCode::DataCorrupt);
    }
    match command {
        UserCommand::Attach { session, login } => run_attach(vnodes, cx, slot, session, login),
        UserCommand::Register { session, registration } => {
            run_registration(vnodes, cx, slot, session, registration);
        }
        UserCommand::Admin { id, command } => run_admin(vnodes, cx, slot, id, command),
        // The user need not be the caller, so the check of the caller's device is left to the decision.
        UserCommand::Request { caller, request: Request::Keys(request) } => {
            user_key_request(vnodes, cx, slot, caller, request)
        }
        UserCommand::Request { caller, request } => run_user_request(vnodes, cx, slot, caller, request),
        UserCommand::AskPresence(request) => ask_presence(vnodes, cx, slot, request),
        UserCommand::ShowPresence(watch) => show_presence(vnodes, cx, slot, watch),
        UserCommand::Permits { reply_to } => grant_permits(vnodes, cx, slot, reply_to),
        UserCommand::CheckRecipient { reply_to, by } => answer_check(vnodes, cx, slot, reply_to, by),
        UserCommand::CheckColleague { reply_to, is_own_request } => {
            answer_colleague_check(vnodes, cx, slot, reply_to, is_own_request)
        }
        UserCommand::Notify(arrival) => report_unless_blocked(vnodes, cx, slot, arrival),
        UserCommand::Locate { reply_to } => answer_location(vnodes, cx, slot, reply_to),
        UserCommand::PassOn { message, .. } => take_for_user(cx, message),
    }
}

#[deny(clippy::wildcard_enum_match_arm, reason = "a new request has to be added here or at `take_request`")]
fn run_user_request(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, caller: Caller, request: Request) {
    let Some((_, state)) = vnodes.loaded_user(slot) else {
        return cx.defect("a request of a user who is not loaded");
    };
    if let Err(code) = state.check_device(&caller.device) {
        let seen = state.devices_last_change;
        if !matches!(request, Request::Typing { .. }) {
            refuse(cx, &caller, code, seen);
        }
        return;
    }
    match request {
        Request::ReadInbox { after, check } => read_inbox(vnodes, cx, slot, caller, after, check),
        Request::Acknowledge { up_to } => acknowledge(vnodes, cx, slot, &caller, up_to),
        Request::ListConversations(list) => list_conversations(vnodes, cx, caller, &list),
        Request::ListBlocked(list) => list_blocked(vnodes, cx, caller, &list),
        Request::ListDevices => list_devices(vnodes, cx, slot, &caller),
        Request::RenameDevice(rename) => rename_device(vnodes, cx, slot, &caller, &rename),
        Request::RevokeDevice(revoke) => revoke_device(vnodes, cx, slot, &caller, &revoke),
        Request::MarkRead(mark) => mark_read(vnodes, cx, slot, caller, mark),
        Request::ReadReceipts(read) => read_receipts(vnodes, cx, slot, caller, read),
        Request::SetFlags(set) => set_flags(vnodes, cx, slot, caller, set),
        Request::ReadSettings => read_settings(vnodes, cx, slot, &caller),
        Request::ChangeSettings(change) => change_settings(vnodes, cx, slot, &caller, change),
        Request::ReadQuietHours => read_quiet_hours(vnodes, cx, slot, &caller),
        Request::ChangeQuietHours(change) => change_quiet_hours(vnodes, cx, slot, &caller, *change),
        Request::Watch(watched) => watch(vnodes, cx, slot, caller, watched),
        Request::ReadPresence(watched) => read_presence(vnodes, cx, slot, caller, watched),
        Request::Typing { target, on } => typing(vnodes, cx, slot, &caller, target, on),
        // These requests are sent to the conversation's vnode and do not arrive here.
        Request::SendMessage(_)
        | Request::ReadHistory(_)
        | Request::CreateGroup(_)
        | Request::ChangeGroup(_)
        | Request::ReadGroup { .. }
        | Request::ReadRoster(_)
        | Request::ListAskers(_)
        | Request::ReadPins(_)
        | Request::BlockUser(_)
        | Request::Keys(_)
        | Request::CreateFile(_)
        | Request::OpenFile(_)
        | Request::ChangeHook(_)
        | Request::ListHooks { .. } => {
            refuse(cx, &caller, ErrorCode::WrongState, ChunkNumber::default());
        }
    }
}

/// Hands each result of a call that has read rows to the part of the worker that asked for it. `targets` has the
/// purpose of each read, in the order of the results.
pub(crate) fn loaded(vnodes: &mut Vnodes, cx: &mut Context, targets: Vec<LoadPurpose>, loaded: Loaded) {
    cx.statistics.pages_of_all_runs += loaded.pages_of_all_runs;
    for (target, result) in targets.into_iter().zip(loaded.results) {
        match target {
            LoadPurpose::User { slot, memory, runs_version } => {
                user_read(vnodes, cx, slot, memory, runs_version, result)
            }
            LoadPurpose::Conversation { slot, memory, runs_version } => {
                conversation_read(vnodes, cx, slot, memory, runs_version, result);
            }
            LoadPurpose::UserConversation { slot, conversation, memory, runs_version } => {
                user_conversation_read(vnodes, cx, slot, conversation, memory, runs_version, result);
            }
            LoadPurpose::AcknowledgedEntries { slot, first, furthest, memory } => {
                acknowledged_entries_read(vnodes, cx, slot, (first, furthest), memory, result);
            }
            LoadPurpose::Dedup { conversation, pending, is_previous, runs_version } => {
                dedup_read(vnodes, cx, (conversation, pending, is_previous), runs_version, result);
            }
            LoadPurpose::Targets(read) => targets_read(vnodes, cx, *read, result),
            LoadPurpose::Message { asker, vnode, message } => {
                message_read(vnodes, cx, asker, (vnode, message), result)
            }
            LoadPurpose::Directory { id, vnode, listing, memory } => {
                directory_read(vnodes, cx, vnode, id, &listing, memory, result)
            }
            LoadPurpose::Keys { slot, read } => key_rows_read(vnodes, cx, slot, read, result),
            LoadPurpose::Move { user, number, .. } => match result {
                Ok(ReadResult::Rows(rows)) => cx.regions.home_moves.page_read(&user, number, Ok(rows)),
                Ok(ReadResult::Keys(_)) => cx.defect("single rows in the place of a range"),
                Err(error) => cx.regions.home_moves.page_read(&user, number, Err(error)),
            },
            LoadPurpose::Page(page) => page_read(vnodes, cx, *page, result),
        }
    }
}

/// Resumes `waiter` after the state that it waited for was loaded: the user in `slot`, or one of that user's user
/// conversations.
pub(crate) fn wake(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, waiter: Waiter) {
    cx.statistics.resumed += 1;
    match waiter {
        Waiter::Conversation(id) => {
            if let Some(slot) = vnodes.conversation_index.get(&id) {
                run_ready_commands(vnodes, cx, *slot);
            }
        }
        Waiter::Stream { source, destination } => apply_ready_forwards(vnodes, cx, source, destination),
        Waiter::Parked(parked) => deliver_parked(vnodes, cx, &parked),
        Waiter::Command(command) => {
            cx.loading.waiting = cx.loading.waiting.saturating_sub(1);
            run_user_command(vnodes, cx, slot, *command);
        }
    }
}

/// Tells `waiter` that the read of the rows `needed` has failed. A waiting command of a user is refused with `code`;
/// for the commands of a conversation see [`member_failed`]. Forwards are parked or applied without the rows if the
/// rows are damaged or their reads have failed for some time. Until then, the source of the forwards sends them again.
pub(crate) fn refuse_waiter(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    waiter: Waiter,
    code: ErrorCode,
    needed: &NeededRows,
) {
    match waiter {
        Waiter::Conversation(id) => member_failed(vnodes, cx, id, code, needed),
        // The source sends its forwards again until the rows count as unreadable.
        Waiter::Stream { source, destination } => {
            if rows_failed(cx, needed, code) {
                apply_ready_forwards(vnodes, cx, source, destination);
            }
        }
        // Parked messages are delivered without the user conversation that cannot be read. Then the user's own messages
        // are not counted as own ones.
        Waiter::Parked(parked) => {
            rows_failed(cx, needed, ErrorCode::DataCorrupt);
            deliver_parked(vnodes, cx, &parked);
        }
        Waiter::Command(command) => {
            cx.loading.waiting = cx.loading.waiting.saturating_sub(1);
            refuse_user_command(vnodes, cx, *command, code);
        }
    }
}
