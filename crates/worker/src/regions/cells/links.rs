//! Sends messages to other cells, and takes theirs. A cell does not know the owners of another cell's vnodes: any worker
//! there takes a message, and passes it on.

use iris_types::{CellId, VnodeId};

use crate::context::Context;
use crate::ephemeral::{Ephemeral, ReplyTo};
use crate::output::Output;
use crate::peer_messages::{Addressee, CellMessage, Confirm, StreamFrame, WorkerMessage};

impl Context {
    pub(crate) fn send_to_cell(&mut self, to: CellId, addressee: Addressee, message: WorkerMessage) {
        let message =
            CellMessage { from: self.config.cells.own(), to, addressee, is_passed_on: false, message };
        self.push_output(Output::ToCell { to, message: WorkerMessage::Cell(Box::new(message)) });
    }

    /// Sends an ephemeral message to the owner of `vnode` in `cell`, or in this cell if that is `None`.
    pub(crate) fn send_ephemeral_in(&mut self, cell: Option<CellId>, vnode: VnodeId, ephemeral: Ephemeral) {
        match cell {
            Some(cell) => {
                self.send_to_cell(cell, Addressee::Vnode(vnode), WorkerMessage::Ephemeral(ephemeral))
            }
            None => self.send_ephemeral(vnode, ephemeral),
        }
    }

    /// Sends the answer to a relay to the worker that waits for it, in whichever cell.
    pub(crate) fn reply(&mut self, ReplyTo { cell, worker, .. }: ReplyTo, answer: Ephemeral) {
        if cell == self.config.cells.own() {
            self.send_ephemeral_to(worker, answer);
        } else {
            self.send_to_cell(cell, Addressee::Worker(worker), WorkerMessage::Ephemeral(answer));
        }
    }

    /// Returns the content of a message from another cell if it is for this worker, with the ends of streams as this cell
    /// names them. Otherwise passes the message on, but only once: the owners may disagree, and the sender repeats it.
    pub(crate) fn unwrap_message(&mut self, message: CellMessage) -> Option<WorkerMessage> {
        let CellMessage { from, to, addressee, is_passed_on, .. } = message;
        if to != self.config.cells.own() || !self.config.cells.is_other(from) {
            self.warn(format!(
                "a message from cell {from} to cell {to} has arrived here: compare the regions of all nodes"
            ));
            return None;
        }
        let worker = match addressee {
            Addressee::Vnode(vnode) => self.owners.of(vnode)?,
            Addressee::Worker(worker) => worker,
        };
        if worker != self.config.index {
            if !is_passed_on {
                let message = WorkerMessage::Cell(Box::new(CellMessage { is_passed_on: true, ..message }));
                self.push_output(Output::ToWorker { to: worker, message });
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
}
