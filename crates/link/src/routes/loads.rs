//! The load and room of the cores, as an edge knows them from their reports.

use iris_server_limits::REPORTED_ROOM_MS_MAX;
use iris_types::Monotonic;
use iris_types::load::{Load, LoadReport};

use super::{LinkId, Routes};
use crate::ToCore;

/// The last report of a core. Its room is reduced by the bulk requests that were submitted since.
#[derive(Clone, Copy, Debug)]
pub(super) struct Reported {
    pub(super) report: LoadReport,
    pub(super) at: Monotonic,
}

impl Routes {
    /// Returns the highest load among the linked cores.
    #[must_use]
    pub fn highest_load(&self) -> Load {
        self.owners.serving_links().map(|link| self.load_of(link)).fold(Load::default(), Load::higher)
    }

    /// Returns the load of the core that would get `message`, or no load if its vnode has no owner.
    #[must_use]
    pub fn load_for(&self, message: &ToCore) -> Load {
        let owner = self.owners.of(message.home(self.vnodes));
        owner.map_or_else(Load::default, |owner| self.load_of(owner.link))
    }

    /// Returns `true` if the connection of `message` has logged in at this cell.
    #[must_use]
    pub fn has_session_of(&self, message: &ToCore) -> bool {
        self.sessions.contains_key(&message.session())
    }

    /// Returns the largest room for bulk requests among the cores that serve vnodes. A core reports as long as it gets such
    /// requests, unless it is of release 0.2. Without a recent report, its room is unlimited.
    #[must_use]
    pub fn room(&self, now: Monotonic) -> usize {
        self.owners.serving_links().map(|link| self.room_of(link, now)).max().unwrap_or(usize::MAX)
    }

    /// Returns `true` if the core of `link` has no room, and has seconds of work from this edge. Deferred reads do not prevent
    /// that, because they have a time limit.
    pub(super) fn is_flooded(&self, link: LinkId, now: Monotonic) -> bool {
        self.room_of(link, now) == 0 && self.outgoing.has_backlog(link, now)
    }

    fn room_of(&self, link: LinkId, now: Monotonic) -> usize {
        match self.reports.get(&link) {
            Some(Reported { report, at }) if now.millis_since(*at) < REPORTED_ROOM_MS_MAX => {
                report.room as usize
            }
            _ => usize::MAX,
        }
    }

    /// Records that a bulk request is queued for `link`.
    pub(super) fn use_room(&mut self, link: LinkId) {
        if let Some(Reported { report, .. }) = self.reports.get_mut(&link) {
            report.room = report.room.saturating_sub(1);
        }
    }

    fn load_of(&self, link: LinkId) -> Load {
        self.reports.get(&link).map_or_else(Load::default, |reported| reported.report.load)
    }
}
