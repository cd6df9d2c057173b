//! Refuses the requests of clients that overload sheds.

use iris_link::{ToCore, ToEdge};
use iris_server_limits::OVERLOAD_PAGES_PER_SECOND;
use iris_types::Monotonic;
use iris_types::load::Level;
use iris_types::request::Request;
use iris_types::shedding::Class;

use super::{EventLoop, key_of};
use crate::connection::Connection;

/// The requests for pages of history that an event loop has passed on in spite of overload, in the current second.
#[derive(Default)]
pub(super) struct PageAllowance {
    second: u64,
    used: u32,
}

impl PageAllowance {
    /// Returns `true` if a further one may pass, and counts it.
    fn take(&mut self, now: Monotonic) -> bool {
        let second = now.0 / 1_000;
        if second != self.second {
            *self = Self { second, used: 0 };
        }
        self.used = self.used.saturating_add(1);
        self.used <= OVERLOAD_PAGES_PER_SECOND
    }
}

impl EventLoop {
    /// Removes the requests that overload sheds from those collected for the core, and refuses them.
    pub(super) fn shed_requests(&mut self) {
        if self.context.load.level == Level::Normal {
            return;
        }
        let mut batch = std::mem::take(&mut self.context.core_batch.to_core);
        batch.retain(|message| !self.shed_request(message));
        self.context.core_batch.to_core = batch;
    }

    /// Returns `true`, and counts it, if `message` is a typing notice that this loop is too busy to pass to its client.
    pub(super) fn sheds_push(&mut self, message: &ToEdge) -> bool {
        let is_shed =
            matches!(message, ToEdge::Typing { .. }) && Class::Typing.is_shed_at(self.context.own_load.level);
        if is_shed {
            self.context.totals.shed.count(Class::Typing);
        }
        is_shed
    }

    /// Refuses `message` if the load of this loop, or of the worker that would get it, sheds it. Returns `true` if so.
    fn shed_request(&mut self, message: &ToCore) -> bool {
        let ToCore::Request { session, request, .. } = message else { return false }; // Only requests have a class.
        let class = Class::of(request);
        if !class.is_shed_at(self.context.load.level) {
            return false;
        }
        let load = self.context.own_load.higher(self.core.load_for(message));
        let key = key_of(*session);
        let now = self.context.now;
        // A worker that is at this level, too, refuses the page unless it has it in memory.
        if load.level == Level::ShedsReads
            && matches!(request, Request::ReadHistory(_))
            && self.page_allowance.take(now.monotonic)
        {
            return false;
        }
        // The request of a connection that has ended is passed on, because nobody would repeat it.
        let machine = self.slab.at(key).and_then(Connection::machine);
        let is_shed = machine.is_some_and(|machine| machine.shed(message, load, now));
        if is_shed {
            self.context.totals.shed.count(class);
            self.indicators.note_busy(message, now);
            self.schedule_flush(key);
        }
        is_shed
    }
}
