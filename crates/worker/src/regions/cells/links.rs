//! Takes the messages of other cells. A cell does not know the owners of another cell's vnodes: any worker there
//! takes a message, and passes it on.

use crate::context::Context;
use crate::output::Output;
use crate::peer_messages::{Addressee, CellMessage, Confirm, StreamFrame, WorkerMessage};

/// Returns the content of a message from another cell if it is for this worker, with the ends of streams as this cell
/// names them. Otherwise passes the message on, but only once: the owners may disagree, and the sender repeats it.
pub(crate) fn unwrap_message(cx: &mut Context, message: CellMessage) -> Option<WorkerMessage> {
    let CellMessage { from, to, addressee, is_passed_on, .. } = message;
    if to != cx.config.cells.own() || !cx.config.cells.is_other(from) {
        cx.warn(format!(
            "a message from cell {from} to cell {to} has arrived here: compare the regions of all nodes"
        ));
        return None;
    }
    let worker = match addressee {
        Addressee::Vnode(vnode) => cx.owners.of(vnode)?,
        Addressee::Worker(worker) => worker,
    };
    if worker != cx.config.index {
        if !is_passed_on {
            let message = WorkerMessage::Cell(Box::new(CellMessage { is_passed_on: true, ..message }));
            cx.push_output(Output::ToWorker { to: worker, message });
        }
        return None;
    }
    match (message.message, addressee) {
        (WorkerMessage::Frame(frame), Addressee::Vnode(destination)) => {
            Some(WorkerMessage::Frame(StreamFrame { source: from.twin(), destination, ..frame }))
        }
        (WorkerMessage::Confirm(confirm), Addressee::Vnode(source)) => {
            Some(WorkerMessage::Confirm(Confirm { source, destination: from.twin(), ..confirm }))
        }
        (message @ WorkerMessage::Ephemeral(_), _) => Some(message),
        _ => None, // No cell sends anything else.
    }
}
