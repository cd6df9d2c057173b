//! Sends the clients of an event loop away, because the edge stops or because other edges serve them better.

use std::ops::Range;

use iris_types::{ErrorCode, Monotonic};

use super::EventLoop;
use crate::connection::Connection;
use crate::control::DrainOrder;
use crate::loop_context::LoopContext;

/// Progress of an event loop through a [`DrainOrder`]. The loop admits no connection meanwhile, so no slot is reused.
#[derive(Clone, Copy)]
pub(super) struct Drain {
    order: DrainOrder,
    began: Monotonic,
    /// Number of slots whose connections were told to leave.
    told: usize,
    /// Time at which the remaining connections are closed. `None` once it has passed.
    pub(super) close_at: Option<Monotonic>,
}

impl Drain {
    fn begin(order: DrainOrder, now: Monotonic) -> Self {
        let close_at = now.plus_millis(order.pace.spread_ms + order.pace.grace_ms);
        Self { order, began: now, told: 0, close_at: Some(close_at) }
    }

    /// Returns those of all `slots` whose turn to leave has come since the last call.
    fn due_slots(&mut self, slots: usize, now: Monotonic) -> Range<usize> {
        let spread_ms = self.order.pace.spread_ms;
        let passed_ms = now.millis_since(self.began).min(spread_ms);
        let due = (slots as u64 * passed_ms).checked_div(spread_ms).map_or(slots, |due| due as usize);
        std::mem::replace(&mut self.told, due)..due
    }
}

impl EventLoop {
    /// Begins, continues or abandons a drain, as the edge has ordered.
    pub(super) fn follow_drain_order(&mut self) {
        let now = self.context.now.monotonic;
        let Some(order) = self.control.drain_order() else {
            if let Some(withdrawn) = self.drain.take() {
                // A connection that was told to leave accepts no requests.
                self.for_each_in(0..withdrawn.told, close);
            }
            return;
        };
        if order.is_final {
            // Unless the sockets are kept, clients that wait at them are rejected, and another server can use the port.
            for acceptor in self.acceptors.drain(..) {
                acceptor.close(&self.epoll);
            }
        }
        let running = self.drain.filter(|drain| drain.order == order);
        let mut drain = running.unwrap_or_else(|| Drain::begin(order, now));
        let due = drain.due_slots(self.slab.slots(), now);
        self.for_each_in(due, |connection, context| connection.drain(order.pace.hint, context));
        if drain.close_at.take_if(|close_at| now >= *close_at).is_some() {
            self.for_each(close);
        }
        self.drain = Some(drain);
    }
}

fn close(connection: &mut Connection, context: &mut LoopContext) {
    connection.close_with(ErrorCode::Draining, context);
}
