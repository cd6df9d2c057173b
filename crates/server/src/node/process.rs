//! The parts of its process that a server needs: a clock, and a way to end it.

use std::path::Path;
use std::sync::Arc;

use iris_edge::{Clock, SystemClock};
use iris_worker::StopReason;

/// Advice for an operator whose server does not start because of its data.
pub(super) const HOW_TO_START: &str = "if data is damaged or missing, `iris doctor --verify` says what helps, and \
    `iris repair --from BACKUPS` brings missing runs back";

/// The functions through which a server tells its operator what does not belong in the log.
#[derive(Clone, Copy)]
pub struct Reporter {
    /// Called with the data directory before the start waits for another process that has it.
    pub on_wait: fn(&Path),
    /// Called with the reason just before the server ends the process.
    pub on_fatal_error: fn(&str),
}

impl Reporter {
    /// Ends the process at once, because a worker has stopped for good. After a failed write or sync, for example, no
    /// further answer may be sent.
    pub(super) fn fail(self, reason: &StopReason) -> ! {
        tracing::error!(%reason, "stopping at once; a restart takes over what is durable");
        self.exit(&reason.to_string())
    }

    /// Reports `reason`, and ends the process without a drain.
    pub(super) fn exit(self, reason: &str) -> ! {
        (self.on_fatal_error)(reason);
        std::process::exit(1);
    }
}

pub(crate) fn clock_of_the_core() -> iris_core_runtime::CoreClock {
    let clock = SystemClock::new();
    Arc::new(move || {
        let now = clock.now();
        (now.wall, now.monotonic)
    })
}
