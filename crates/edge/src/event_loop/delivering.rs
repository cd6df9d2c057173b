//! Passes the core's messages to their connections, and counts them.

use std::sync::Arc;

use iris_link::ToEdge;

use super::EventLoop;
use crate::slab::Key;

impl EventLoop {
    pub(super) fn pass_to_connection(&mut self, key: Key, message: ToEdge) {
        let Some(connection) = self.slab.at(key) else { return }; // The connection has ended.
        self.context.totals.count(&message);
        if let ToEdge::Push { entry, .. } = &message {
            let entry = Arc::clone(entry);
            let before = connection.waiting_output();
            connection.handle(message, &mut self.context);
            // A device that syncs gets no push. The one that stops the pushes counts, because it tells the device to sync.
            if connection.waiting_output() > before {
                self.indicators.note_push(&entry, self.context.now);
            }
        } else {
            connection.handle(message, &mut self.context);
        }
        self.schedule_flush(key);
    }

    /// Ends the turn of the service level indicators. The turn's output has to be written.
    pub(super) fn count_indicators(&mut self) {
        let is_open = |slot, generation| self.slab.at(Key { slot, generation }).is_some();
        self.indicators.end_turn(self.context.now, &*self.clock, is_open);
    }
}
