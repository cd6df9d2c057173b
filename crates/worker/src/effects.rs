//! Runs effects of decisions after their commit: answers, pushes, and changes of connections.

use std::sync::Arc;

use iris_types::planted::{Bug, is_planted};
use iris_types::request::{Answer, Attached, ConnectionId, RequestId};
use iris_types::{ConversationTitle, ErrorCode, Offset, UserId};
use iris_vnode::deliver::NewEntry;

use crate::answers::{answer_admin, send_answer};
use crate::commands::UserCommand;
use crate::context::Context;
use crate::delivery::streams::forward_committed;
use crate::dispatch::user_command;
use crate::log::copies::await_copies;
use crate::memory::eviction::count_sessions;
use crate::memory::refs::UserRef;
use crate::memory::users::Session;
use crate::memory::vnodes::Vnodes;
use crate::output::Output;
use crate::presence::watch::reevaluate_presence;
use crate::regions::homes::departure::close_connections;
use crate::requests::acknowledge::note_pushed;
use crate::requests::attach::{add_session, connection_count_changed};
use crate::requests::revoke_device::end_device;
use crate::requests::user_keys::resume_key_requests;
use crate::routing::{send_ephemeral_in, send_reply};
use crate::tasks::{Effect, Task};

pub(crate) fn run_effect(vnodes: &mut Vnodes, cx: &mut Context, effect: Effect) {
    match effect {
        Effect::Answer { session, id, answer } => send_answer(cx, session, id, answer),
        Effect::AwaitCopies(send) => await_copies(cx, *send),
        Effect::Attach { user, session, device, token, cursor } => {
            let session = Session { id: session, device, token, logged_in_at: cx.clocks.now };
            register(vnodes, cx, &user, session, cursor);
        }
        Effect::Push { slot, entry, except } => push_to_connections(vnodes, cx, slot, &entry, except),
        Effect::Arrival(arrival) if matches!(arrival.with, ConversationTitle::User(_)) => {
            cx.push_output(Output::Arrival(arrival))
        }
        Effect::Arrival(arrival) => {
            user_command(vnodes, cx, &arrival.user.clone(), UserCommand::Notify(arrival))
        }
        Effect::ReevaluatePresence { slot, about } => reevaluate_presence(vnodes, cx, slot, about.as_ref()),
        Effect::Revoke { user, except } => close_revoked(vnodes, cx, &user, except),
        Effect::Revoked(revocation) => cx.push_output(Output::Revoked(*revocation)),
        Effect::Close { session, code } => cx.push_output(Output::Close { session, code }),
        Effect::CloseDeviceConnection { user, device } => end_device(vnodes, cx, &user, &device),
        Effect::Admin { id, answer } => answer_admin(cx, id, answer),
        Effect::ResumeKeyRequests(slot) => resume_key_requests(vnodes, cx, slot),
        Effect::Forwarded { source, destination, position } => {
            forward_committed(vnodes, cx, source, destination, position);
        }
        Effect::Left(user) => close_connections(vnodes, cx, &user),
        Effect::ResumeCommands(key) => {
            cx.tasks.extend(vnodes.conversation_index.get(&key).copied().map(Task::RunCommands))
        }
        Effect::Send { cell, vnode, message } => send_ephemeral_in(cx, cell, vnode, *message),
        Effect::Reply(reply_to, answer) => send_reply(cx, reply_to, *answer),
        Effect::Confirm(confirm) => cx.delivery.streams.confirm(confirm),
        Effect::RefusalStored(message) => cx.regions.streams.refusal_committed(&message),
    }
}

fn register(vnodes: &mut Vnodes, cx: &mut Context, user: &UserId, session: Session, cursor: Offset) {
    // The connection was closed while the login was decided.
    if vnodes.attaching.remove(&session.id) != Some(true) {
        return;
    }
    let server_time = cx.clocks.now;
    let Some(slot) = vnodes.user_slot_mut(user) else {
        return cx.defect("a login of a user who is not in memory");
    };
    let last = slot.state.as_ref().map_or(Offset::ZERO, |state| state.committed);
    let known = slot.state.as_ref().and_then(|state| state.fingerprint(cursor));
    let vnode = slot.vnode;
    let id = session.id;
    add_session(vnodes, cx, user, session, ErrorCode::Replaced);
    let fingerprint = known.or_else(|| vnodes.fingerprint_in_memory(vnode, user, cursor));
    let answer = Answer::Attached(Attached { cursor, last, server_time, fingerprint });
    cx.push_output(Output::Answer { session: id, id: RequestId(0), answer });
}

fn push_to_connections(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    entry: &NewEntry,
    except: Option<ConnectionId>,
) {
    let Some(user) = vnodes.users.get(slot) else { return }; // Users with connections are in memory.
    let sessions = user.sessions.iter().filter(|session| Some(session.id) != except);
    cx.outputs.extend(sessions.map(|session| match entry {
        NewEntry::Whole(entry) => Output::Push { session: session.id, entry: Arc::clone(entry) },
        NewEntry::Offset(offset) => Output::SyncNeeded { session: session.id, offset: *offset },
    }));
    if is_planted(Bug::CursorMovedAtPush) {
        note_pushed(vnodes, cx, slot, entry.offset());
    }
}

fn close_revoked(vnodes: &mut Vnodes, cx: &mut Context, user: &UserId, except: Option<ConnectionId>) {
    let loaded = vnodes.user_slot_mut(user).and_then(|user| Some((&mut user.sessions, user.state.as_ref()?)));
    let Some((sessions, state)) = loaded else { return }; // Users with connections are in memory.
    let before = sessions.len();
    let is_revoked = |one: &mut Session| Some(one.id) != except && state.is_revoked(&one.token);
    let gone: Vec<Session> = sessions.extract_if(.., is_revoked).collect();
    count_sessions(vnodes, cx, before, before - gone.len());
    connection_count_changed(vnodes, cx, user, before, before - gone.len());
    for session in gone {
        cx.push_output(Output::Close { session: session.id, code: ErrorCode::TokenRevoked });
    }
}
