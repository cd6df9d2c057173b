//! The client's reaction to the server's overload level.
//!
//! The level only saves work and informs the user. Requests that get `busy` are repeated at any level, so nothing depends
//! on it: a server of an older release reports none.

use iris_types::Presence;

use crate::load::ServerLoad;
use crate::{ClientCore, ClientEvent};

impl ClientCore {
    /// Records the server's overload level, and tells the application if it has changed.
    pub(super) fn set_load(&mut self, load: ServerLoad) {
        let former = std::mem::replace(&mut self.load, load);
        if former == load {
            return;
        }
        self.outputs.event(ClientEvent::Load { level: load.0, is_busy: load.is_busy() });
        if load.pauses_presence() && !former.pauses_presence() {
            self.watch.interrupt(&mut self.outputs);
        }
    }

    /// Passes a presence on to the application, unless the server might not report its next change.
    pub(super) fn presence_received(&mut self, presence: Presence) {
        if !self.load.pauses_presence() {
            self.outputs.event(ClientEvent::Presence(presence));
        }
    }
}
