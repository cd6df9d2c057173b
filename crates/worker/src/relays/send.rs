//! Sends relayed requests and admin commands, repeats them until they are answered or time out, and returns their
//! answers to the callers.

use std::collections::BTreeSet;

use iris_server_limits::{RELAY_MS_MAX, RELAY_RESEND_MS, RELAYS_MAX};
use iris_types::request::Answer;
use iris_types::{CellId, ErrorCode, ReceiptPage, Refusal, UserId, VnodeId};
use iris_vnode::ChunkNumber;
use iris_vnode::home::Home;

use crate::admin::AdminAnswer;
use crate::answers::{answer_admin, refuse_session, send_answer};
use crate::context::Context;
use crate::ephemeral::{Ephemeral, ReplyTo};
use crate::relays::state::{Origin, Relay};
use crate::routing::{send_ephemeral, send_ephemeral_in};
use crate::tasks::Task;

/// Passes a request or admin command on to the owner of `vnode`, and repeats it until it is answered, so it may run
/// there more than once. `message` builds the message from the address for the answer. Refuses with `busy` if
/// `RELAYS_MAX` others are waiting.
pub(crate) fn relay_to_vnode(
    cx: &mut Context,
    origin: Origin,
    vnode: VnodeId,
    message: impl FnOnce(ReplyTo) -> Ephemeral,
) {
    relay_in(cx, origin, None, vnode, message);
}

/// Does the same as [`relay_to_vnode`] for a vnode of `cell`, or of this cell if that is `None`.
pub(crate) fn relay_in(
    cx: &mut Context,
    origin: Origin,
    cell: Option<CellId>,
    vnode: VnodeId,
    message: impl FnOnce(ReplyTo) -> Ephemeral,
) {
    if cx.relays.waiting.len() >= RELAYS_MAX {
        return refuse_relay(cx, origin, ErrorCode::Busy.into());
    }
    let number = cx.relays.new_number();
    let until = cx.clocks.mono.plus_millis(RELAY_MS_MAX);
    let message = message(ReplyTo { cell: cx.config.cells.own(), worker: cx.config.index, number });
    send_ephemeral_in(cx, cell, vnode, message.clone());
    cx.relays.waiting.insert(number, Relay { origin, cell, vnode, message, until });
    cx.relays.resends.insert((cx.clocks.mono.plus_millis(RELAY_RESEND_MS), number));
}

/// Resends the relayed requests and admin commands that have had no answer for `RELAY_RESEND_MS`. Refuses those
/// that have waited for `RELAY_MS_MAX` with `unavailable`.
pub(crate) fn relay_again(cx: &mut Context) {
    while cx.relays.deadline().is_some_and(|at| at <= cx.clocks.mono)
        && let Some((_, number)) = cx.relays.resends.pop_first()
    {
        let Some(relay) = cx.relays.waiting.remove(&number) else { continue }; // It was answered.
        if relay.until <= cx.clocks.mono {
            refuse_relay(cx, relay.origin, ErrorCode::Unavailable.into());
        } else {
            if relay.message.may_repeat() {
                send_ephemeral_in(cx, relay.cell, relay.vnode, relay.message.clone());
            }
            cx.relays.waiting.insert(number, relay);
            cx.relays.resends.insert((cx.clocks.mono.plus_millis(RELAY_RESEND_MS), number));
        }
    }
}

/// Sends the unanswered requests and commands for the vnodes `moved` again, because these vnodes have new owners.
pub(crate) fn relay_to_new_owners(cx: &mut Context, moved: &BTreeSet<VnodeId>) {
    let is_due =
        |relay: &&Relay| relay.cell.is_none() && moved.contains(&relay.vnode) && relay.message.may_repeat();
    let waiting = cx.relays.waiting.values().filter(is_due);
    for (vnode, message) in waiting.map(|relay| (relay.vnode, relay.message.clone())).collect::<Vec<_>>() {
        send_ephemeral(cx, vnode, message);
    }
}

pub(crate) fn receipts_answered(cx: &mut Context, number: u64, answer: Result<ReceiptPage, Refusal>) {
    match (cx.relays.waiting.remove(&number).map(|relay| relay.origin), answer) {
        (Some(Origin::Request { session, id, .. }), Ok(page)) => {
            send_answer(cx, session, id, Answer::Receipts(page))
        }
        (Some(origin), Err(refusal)) => refuse_relay(cx, origin, refusal),
        (Some(origin), Ok(_)) => refuse_relay(cx, origin, ErrorCode::Unavailable.into()),
        (None, _) => {} // The request was sent twice, or refused because it took too long.
    }
}

/// Passes the answer of another cell on to the client.
pub(crate) fn request_answered(cx: &mut Context, number: u64, answer: Answer) {
    // The request was sent twice, or refused because it took too long.
    let Some(relay) = cx.relays.waiting.remove(&number) else { return };
    if matches!(&answer, Answer::Refused { refusal, .. } if refusal.code == ErrorCode::IdInFuture) {
        cancel_copies(cx, &relay);
    }
    match relay.origin {
        Origin::Request { session, id, .. } => send_answer(cx, session, id, answer),
        origin => refuse_relay(cx, origin, ErrorCode::Unavailable.into()),
    }
}

/// Ends the other relays of a message that was `refused` with `id_in_future`. Its sender gives it a new id now, and the home
/// would accept a repetition of the old one if its clock were set ahead meanwhile.
#[cold]
fn cancel_copies(cx: &mut Context, refused: &Relay) {
    let Some(message) = refused.author_and_id() else { return }; // Only messages get a new id.
    let copies = cx.relays.waiting.extract_if(.., |_, relay| relay.author_and_id() == Some(message));
    for origin in copies.map(|(_, relay)| relay.origin).collect::<Vec<_>>() {
        refuse_relay(cx, origin, ErrorCode::Unavailable.into());
    }
}

pub(crate) fn admin_answered(cx: &mut Context, number: u64, answer: AdminAnswer) {
    match cx.relays.waiting.remove(&number).map(|relay| relay.origin) {
        Some(Origin::Admin(id)) => answer_admin(cx, id, answer),
        Some(Origin::Command { conversation, number, place }) => {
            let result = if let AdminAnswer::Refused(refusal) = answer { Err(refusal) } else { Ok(()) };
            cx.tasks.push_back(Task::RecipientChecked { command: (conversation, number), place, result });
        }
        Some(origin) => refuse_relay(cx, origin, ErrorCode::Unavailable.into()),
        None => {} // The command was sent twice, or refused because it took too long.
    }
}

/// Gives the answer about a home to the command that has asked.
pub(crate) fn home_located(cx: &mut Context, number: u64, home: Option<Home>) {
    match cx.relays.waiting.remove(&number) {
        Some(Relay { origin: Origin::Location { conversation, number }, message, .. }) => {
            let user = if let Ephemeral::LocateUser { user, .. } = message { Some(user) } else { None };
            cx.tasks.push_back(Task::Located { command: (conversation, number), user, answer: Ok(home) });
        }
        Some(relay) => refuse_relay(cx, relay.origin, ErrorCode::Unavailable.into()),
        None => {} // The question was sent twice, or given up because it took too long.
    }
}

pub(crate) fn refuse_relay(cx: &mut Context, origin: Origin, refusal: Refusal) {
    match origin {
        Origin::Location { conversation, number } => {
            cx.tasks.push_back(Task::Located {
                command: (conversation, number),
                user: None,
                answer: Err(refusal),
            });
        }
        Origin::Request { session, id, .. } => {
            refuse_session(cx, session, id, refusal, ChunkNumber::default())
        }
        Origin::Admin(id) => answer_admin(cx, id, AdminAnswer::Refused(refusal)),
        Origin::Nobody => {}
        Origin::Command { conversation, number, place } => {
            cx.tasks.push_back(Task::RecipientChecked {
                command: (conversation, number),
                place,
                result: Err(refusal),
            });
        }
    }
}

/// Does the same as [`relay_to_vnode`] for the vnode of `user`, in whichever cell.
pub(crate) fn relay_to_user(
    cx: &mut Context,
    origin: Origin,
    user: &UserId,
    message: impl FnOnce(ReplyTo) -> Ephemeral,
) {
    let cells = cx.config.cells;
    relay_to_vnode(cx, origin, cx.config.vnodes.of_user(user), |reply_to| {
        message(reply_to).for_user(user, cells)
    });
}
