//! State of one simulated device of the load generator.

use bytes::Bytes;
use iris_client_core::{ClientCore, Now};
use iris_edge::TokenSecret;
use iris_server_limits::TOKEN_LIFETIME_S_MAX;
use iris_types::{DeviceId, Monotonic, UserId};

use crate::frames::Frames;
use crate::transport::Transport;

/// A simulated device: its client core, its connection, and its timers.
pub(super) struct Device {
    pub(super) user: UserId,
    pub(super) name: DeviceId,
    pub(super) core: Option<ClientCore>,
    pub(super) transport: Option<Transport>,
    /// `true` if the TLS handshake is done and the client core has been told about the connection.
    pub(super) secured: bool,
    pub(super) listens_for_room: bool,
    pub(super) connect_at: Option<Monotonic>,
    /// Number of connection attempts since the device's client core was started. It selects the next address in
    /// `Generator::servers`.
    pub(super) attempts: usize,
    /// Deadline for the TLS handshake, at which the connection is closed. `None` if no handshake is under way.
    pub(super) give_up_at: Option<Monotonic>,
    pub(super) timer: Option<Monotonic>,
    pub(super) touched: bool,
    /// `true` while a request of [`super::Generator::request`] waits for its answer.
    pub(super) awaits_answer: bool,
    pub(super) incoming: Frames,
    pub(super) outgoing: Frames,
}

impl Device {
    pub(super) fn new(user: UserId, name: DeviceId) -> Self {
        Self {
            user,
            name,
            core: None,
            transport: None,
            secured: false,
            listens_for_room: false,
            connect_at: None,
            attempts: 0,
            give_up_at: None,
            timer: None,
            touched: false,
            awaits_answer: false,
            incoming: Frames::default(),
            outgoing: Frames::default(),
        }
    }

    /// Logs the device in if the TLS handshake has just finished.
    pub(super) fn become_secured(&mut self, secret: &TokenSecret, now: Now) {
        // A killed device has no client core, and a waiting one has no connection.
        let (Some(core), Some(transport)) = (&mut self.core, &self.transport) else { return };
        if self.secured || !transport.is_secured() {
            return;
        }
        self.secured = true;
        self.give_up_at = None;
        // Several tokens may have the same id. This does no harm, because no scenario revokes a single token.
        let id = format!("bench-{}-{}", self.name, now.wall.0);
        let (user, name) = (&self.user, Some(&self.name));
        if let Ok(token) = iris_edge::token::mint(secret, user, name, now.wall, TOKEN_LIFETIME_S_MAX, &id) {
            core.connected(Bytes::from(token), now);
        }
    }
}
