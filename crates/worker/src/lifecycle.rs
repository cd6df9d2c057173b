//! Lifecycle of a worker, from its start to its drain or stop.

/// Stage of a worker's lifecycle.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Phase {
    #[default]
    Starting,
    Serving,
    Draining,
    /// All decisions are committed and flushed, and [`crate::Output::Drained`] was sent.
    Drained,
    Stopped,
}

/// Phase of a worker, and the facts on which its next phases depend.
#[derive(Debug, Default)]
pub(crate) struct Lifecycle {
    pub(crate) phase: Phase,
    /// `true` if the worker is a member of a cluster, so that its vnodes may get other owners at any time.
    pub(crate) is_member: bool,
    /// `true` once the engine has created the worker's log, so that chunks can be appended.
    pub(crate) has_log: bool,
    /// `true` if the driver has requested a drain that has not begun, because the takeover is not finished or the
    /// worker is about to restart.
    pub(crate) drain_requested: bool,
}

impl Lifecycle {
    /// Begins a drain, or records the request if the worker is still starting.
    pub(crate) fn drain(&mut self) {
        match self.phase {
            Phase::Serving => self.phase = Phase::Draining,
            Phase::Starting => self.drain_requested = true,
            Phase::Draining | Phase::Drained | Phase::Stopped => {}
        }
    }

    pub(crate) const fn is_draining(&self) -> bool {
        matches!(self.phase, Phase::Draining)
    }

    pub(crate) const fn is_stopped(&self) -> bool {
        matches!(self.phase, Phase::Stopped)
    }

    /// Returns `true` if the worker has finished its takeover and has not stopped.
    pub(crate) const fn is_serving(&self) -> bool {
        matches!(self.phase, Phase::Serving | Phase::Draining | Phase::Drained)
    }

    /// Enters [`Phase::Stopped`]. A drain that has begun is requested again, so that it goes on after a restart.
    pub(crate) fn stop(&mut self) {
        self.drain_requested |= matches!(self.phase, Phase::Draining | Phase::Drained);
        self.phase = Phase::Stopped;
    }
}
