//! The load of an event loop, and what it knows of the core's.

use super::EventLoop;

impl EventLoop {
    /// Reads the loads, and the core's room and format, at the beginning of a turn.
    pub(super) fn read_load(&mut self) {
        self.core_room = self.core.room();
        self.context.format = self.core.format();
        self.context.own_load = self.load.load();
        self.context.load = self.context.own_load.higher(self.core.highest_load());
    }

    /// Measures the turn that ends now, and publishes a change of the loop's load.
    pub(super) fn measure_turn(&mut self) {
        let sessions = std::mem::take(&mut self.interactive_reads);
        self.load.end_turn(sessions, self.context.now.monotonic, self.clock.now().monotonic);
        let before = self.context.own_load;
        let load = self.load.load();
        if let Some(counters) = self.control.counters(self.number).filter(|_| load != before) {
            counters.set_load(load);
        }
        if load.level != before.level {
            tracing::warn!(
                event_loop = self.number,
                wait_ms = load.wait_ms,
                "the overload level has changed from {} to {}",
                before.level,
                load.level
            );
        }
    }
}
