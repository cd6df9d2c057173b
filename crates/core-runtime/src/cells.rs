//! Packets for the other cells of a deployment.

use std::collections::BTreeMap;
use std::sync::Arc;

use iris_types::CellId;
use iris_worker::WorkerMessage;
use iris_worker::peer_messages::packet::PacketWriter;

/// Function that sends a packet to any core of another cell, which passes it to [`crate::Core::receive_packet`]. It must not
/// block, and may lose packets.
pub type CellSender = Arc<dyn Fn(CellId, Vec<u8>) + Send + Sync>;

/// The messages that a worker has output for other cells in the current turn.
pub(crate) struct CellPackets {
    /// `None` if the core cannot reach other cells. Its workers then keep their forwards.
    send: Option<CellSender>,
    packets: BTreeMap<CellId, PacketWriter>,
}

impl CellPackets {
    pub(crate) const fn new(send: Option<CellSender>) -> Self {
        Self { send, packets: BTreeMap::new() }
    }

    pub(crate) fn push(&mut self, to: CellId, message: WorkerMessage) {
        self.packets.entry(to).or_default().push(message);
    }

    pub(crate) fn send(&mut self) {
        for (to, writer) in &mut self.packets {
            for packet in writer.take() {
                if let Some(send) = &self.send {
                    send(*to, packet);
                }
            }
        }
    }
}
