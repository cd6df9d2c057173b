//! The one place at which overload refuses the requests of clients.

use iris_link::{ToCore, ToEdge};
use iris_types::load::Level;
use iris_types::shedding::Class;

use super::{EventLoop, key_of};
use crate::connection::Connection;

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
