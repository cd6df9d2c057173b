//! Delivers messages between workers. With some seeds, messages are delayed, repeated, reordered or lost.

use iris_worker::peer_messages::packet::{PacketWriter, read_packet};
use iris_worker::{Input, WorkerIndex, WorkerMessage};

use crate::world::{Event, World};

impl World {
    /// Sends a message to another worker. Between the members of a cluster it travels as bytes.
    pub(super) fn send_between_workers(&mut self, from: usize, to: WorkerIndex, message: WorkerMessage) {
        if !self.options.is_cluster() {
            return self.deliver_to_worker(usize::from(to.0), message);
        }
        // The receiver is down, or the network between the two is cut.
        let Some(worker) = self.reach_member(from, to) else { return };
        let mut writer = PacketWriter::default();
        writer.push(message);
        for packet in writer.take() {
            match read_packet(packet.into()) {
                Ok(messages) => messages.into_iter().for_each(|one| self.deliver_to_worker(worker, one)),
                Err(error) => self.defect(|| format!("a packet cannot be read: {error}")),
            }
        }
    }

    fn deliver_to_worker(&mut self, worker: usize, message: WorkerMessage) {
        let life = self.server.life;
        let event = |message| Event::ToWorker { life, worker, input: Input::FromWorker(message) };
        if !self.options.unreliable_worker_links {
            return self.send_to_worker(worker, event(message));
        }
        if !matches!(message, WorkerMessage::Ephemeral(_)) && self.random.u8(..4) == 0 {
            let delay = self.random.u64(0..60);
            self.schedule(self.now + delay, event(message.clone()));
        }
        if self.random.u8(..16) > 0 {
            let delay = self.random.u64(0..30);
            self.schedule(self.now + delay, event(message));
        }
    }

    /// Schedules an event for a worker, after all that were sent to it in this way before.
    pub(super) fn send_to_worker(&mut self, worker: usize, event: Event) {
        let (delay, now) = (self.random.u64(0..=1), self.now);
        // The server is down.
        let Some(process) = &mut self.server.process else { return };
        let at = &mut process.to_worker_at[worker];
        *at = (*at).max(now + delay);
        let at = *at;
        self.schedule(at, event);
    }
}
