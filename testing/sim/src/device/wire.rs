//! Sends and receives the data of a device's client core, and schedules its next timer.

use iris_client_core::ClientCore;

use crate::frame_recorder::Connection;
use crate::network::{LinkId, is_heartbeat, pieces};
use crate::world::{Event, World};

impl World {
    pub(super) fn transmit(&mut self, index: usize) {
        let mut bytes = Vec::new();
        let process = &mut self.devices[index];
        // The application is not running.
        let Some(core) = &mut process.core else { return };
        if !core.transmit(&mut bytes) {
            return;
        }
        // The connection is closed, but the client core has not been told yet.
        let Some(id) = process.link else { return };
        let Some(link) = self.network.links.get_mut(&id) else {
            return self.defect(|| format!("the open connection of device {index} is gone"));
        };
        let connection = Connection {
            device: process.device,
            incarnation: process.incarnation,
            user: &process.user,
            issued_at: link.issued_at,
        };
        if self.encryption.is_on {
            self.observe_outgoing(index, id, &bytes);
        } else {
            link.frame_recorder.outgoing(&bytes, &connection, &mut self.recorder);
        }
        let is_heartbeat = is_heartbeat(&bytes);
        for bytes in pieces(bytes, &mut self.random) {
            let delay = self.latency();
            let Some(link) = self.network.links.get_mut(&id) else { unreachable!("it was there above") };
            let at = link.to_server(self.now, delay);
            self.schedule(at, Event::ToServer { link: id, bytes, is_heartbeat });
        }
    }

    pub(crate) fn device_receives(&mut self, link: LinkId, bytes: &[u8]) {
        let open = self.network.links.get(&link).filter(|open| !open.cut && open.device_open);
        // The connection is broken or closed, so nobody receives the bytes.
        let Some(index) = open.map(|open| open.device) else { return };
        let now = self.device_now(index);
        let passed = self.encryption.is_on.then(|| self.observe_incoming(index, link, bytes));
        let process = &mut self.devices[index];
        let Some(open) = self.network.links.get_mut(&link) else { unreachable!("it was there above") };
        let connection = Connection {
            device: process.device,
            incarnation: process.incarnation,
            user: &process.user,
            issued_at: open.issued_at,
        };
        if passed.is_none() {
            open.frame_recorder.incoming(bytes, &connection, &mut self.recorder);
        }
        if let Some(core) = &mut process.core {
            core.received(passed.as_deref().unwrap_or(bytes), now);
            self.device_turn(index);
        }
    }

    pub(super) fn schedule_device_tick(&mut self, index: usize) {
        let now = self.now;
        let process = &mut self.devices[index];
        // The application is not running, or has no timer.
        let Some(deadline) = process.core.as_ref().and_then(ClientCore::deadline) else { return };
        // A timer in the past fires after one millisecond, so that time passes.
        let at = deadline.0.max(now + 1);
        if process.tick_at.is_none_or(|planned| planned > at) {
            process.tick_at = Some(at);
            self.schedule(at, Event::DeviceTick { device: index });
        }
    }
}
