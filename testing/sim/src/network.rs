//! Simulated connections. Bytes arrive in order, but late and in pieces. A connection may break at any time.

use std::collections::BTreeMap;

use iris_protocol::{frame, opcode};
use iris_types::limits::FRAME_PAYLOAD_BYTES_MAX;

use crate::frame_recorder::FrameRecorder;

/// Number of a connection. Later connections have higher numbers.
pub(crate) type LinkId = u32;

/// A connection between a device and the server.
pub(crate) struct Link {
    pub(crate) device: usize,
    /// Number of the server process that has accepted the connection.
    pub(crate) life: u32,
    /// Time at which the last bytes arrive at the server. Later bytes must not arrive earlier.
    to_server_at: u64,
    to_device_at: u64,
    /// `true` if the connection is broken. Bytes that have not arrived yet are lost.
    pub(crate) cut: bool,
    pub(crate) device_open: bool,
    pub(crate) server_open: bool,
    /// Records the frames on this connection, before the client core removes duplicates.
    pub(crate) frame_recorder: FrameRecorder,
    /// Date of the token with which the device logs in on this connection.
    pub(crate) issued_at: u64,
}

#[derive(Default)]
pub(crate) struct Network {
    pub(crate) links: BTreeMap<LinkId, Link>,
    next: LinkId,
}

impl Network {
    pub(crate) fn open(&mut self, device: usize, life: u32, issued_at: u64) -> LinkId {
        let id = self.next;
        self.next += 1;
        let link = Link {
            device,
            life,
            to_server_at: 0,
            to_device_at: 0,
            cut: false,
            device_open: true,
            server_open: true,
            frame_recorder: FrameRecorder::default(),
            issued_at,
        };
        self.links.insert(id, link);
        id
    }

    /// Removes a connection if both the device and the server have closed it.
    pub(crate) fn remove_closed(&mut self, id: LinkId) {
        if self.links.get(&id).is_some_and(|link| !link.device_open && !link.server_open) {
            self.links.remove(&id);
        }
    }
}

#[allow(clippy::wrong_self_convention)] // directions, not conversions
impl Link {
    /// Returns the time at which bytes arrive at the server if the device sends them now.
    pub(crate) fn to_server(&mut self, now: u64, delay: u64) -> u64 {
        self.to_server_at = self.to_server_at.max(now + delay);
        self.to_server_at
    }

    pub(crate) fn to_device(&mut self, now: u64, delay: u64) -> u64 {
        self.to_device_at = self.to_device_at.max(now + delay);
        self.to_device_at
    }
}

/// Returns `true` if the bytes contain only pings or pongs.
pub(crate) fn is_heartbeat(bytes: &[u8]) -> bool {
    let mut rest = bytes;
    while let Ok(Some(envelope)) = frame::split(rest, FRAME_PAYLOAD_BYTES_MAX) {
        if !matches!(envelope.opcode, opcode::PING | opcode::PONG) {
            return false;
        }
        rest = envelope.rest;
    }
    rest.is_empty()
}

/// Divides sent bytes into one, two or three pieces, which arrive separately.
pub(crate) fn pieces(bytes: Vec<u8>, random: &mut fastrand::Rng) -> Vec<Vec<u8>> {
    if bytes.len() < 2 || random.u8(..3) > 0 {
        return vec![bytes];
    }
    let mut first = bytes;
    let mut second = first.split_off(random.usize(1..first.len()));
    if second.len() < 2 || random.bool() {
        return vec![first, second];
    }
    let third = second.split_off(random.usize(1..second.len()));
    vec![first, second, third]
}
