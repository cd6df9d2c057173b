//! Sends a message to the worker that is responsible for it: this one, another one, or one of another cell.

use iris_types::{CellId, ErrorCode, UserId, VnodeId};

use crate::config::WorkerIndex;
use crate::context::Context;
use crate::ephemeral::{Ephemeral, ReplyTo};
use crate::output::Output;
use crate::peer_messages::{Addressee, CellMessage, WorkerMessage};
use crate::tasks::Task;

/// Sends an ephemeral message to the worker that owns `vnode`. The message is dropped if no owner is known.
pub(crate) fn send_ephemeral(cx: &mut Context, vnode: VnodeId, ephemeral: Ephemeral) {
    if let Some(owner) = cx.owners.of(vnode) {
        send_ephemeral_to(cx, owner, ephemeral);
    }
}

/// Sends an ephemeral message to a worker of this cell. A message for this worker becomes a task.
pub(crate) fn send_ephemeral_to(cx: &mut Context, to: WorkerIndex, ephemeral: Ephemeral) {
    if to == cx.config.index {
        cx.tasks.push_back(Task::Take(Box::new(ephemeral)));
    } else {
        cx.push_output(Output::ToWorker { to, message: WorkerMessage::Ephemeral(ephemeral) });
    }
}

/// Sends an ephemeral message to the owner of `vnode` in `cell`, or in this cell if that is `None`. A client's read for a
/// silent cell is refused instead.
pub(crate) fn send_ephemeral_in(
    cx: &mut Context,
    cell: Option<CellId>,
    vnode: VnodeId,
    ephemeral: Ephemeral,
) {
    match cell {
        Some(cell)
            if cx.regions.silent.contains(&cell)
                && let Some(reply_to) = ephemeral.reader() =>
        {
            let answer = Err(ErrorCode::Unavailable.into());
            send_reply(cx, reply_to, Ephemeral::ReceiptsAnswer { number: reply_to.number, answer });
        }
        Some(cell) => send_to_cell(cx, cell, Addressee::Vnode(vnode), WorkerMessage::Ephemeral(ephemeral)),
        None => send_ephemeral(cx, vnode, ephemeral),
    }
}

/// Sends an ephemeral message to the vnode of `user`, in whichever cell.
pub(crate) fn send_to_user(cx: &mut Context, user: &UserId, message: Ephemeral) {
    send_ephemeral(cx, cx.config.vnodes.of_user(user), message.for_user(user, cx.config.cells));
}

/// Processes a message that has reached the home of its user, or cannot get further.
pub(crate) fn take_for_user(cx: &mut Context, message: Box<Ephemeral>) {
    cx.tasks.push_back(Task::Take(message));
}

/// Sends the answer to a relay to the worker that waits for it, in whichever cell.
pub(crate) fn send_reply(cx: &mut Context, ReplyTo { cell, worker, .. }: ReplyTo, answer: Ephemeral) {
    if cell == cx.config.cells.own() {
        send_ephemeral_to(cx, worker, answer);
    } else {
        send_to_cell(cx, cell, Addressee::Worker(worker), WorkerMessage::Ephemeral(answer));
    }
}

/// Sends a message to a vnode or a worker of the cell `to`.
pub(crate) fn send_to_cell(cx: &mut Context, to: CellId, addressee: Addressee, message: WorkerMessage) {
    let message = CellMessage { from: cx.config.cells.own(), to, addressee, is_passed_on: false, message };
    cx.push_output(Output::ToCell { to, message: WorkerMessage::Cell(Box::new(message)) });
}
