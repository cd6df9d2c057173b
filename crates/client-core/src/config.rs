//! Identity and settings of a device, and its clocks.

use iris_protocol::Versions;
use iris_types::limits::CLIENT_WINDOW;
use iris_types::{DeviceId, Monotonic, Timestamp, UserId};

/// User, device and settings of a client.
#[derive(Clone, Debug)]
pub struct Config {
    pub user: UserId,
    pub device: DeviceId,
    /// Protocol versions that the client offers to the server.
    pub versions: Versions,
    /// Number of messages that the client sends without waiting for answers, at least 1. Further ones wait in the
    /// outbox.
    pub window: usize,
}

impl Config {
    /// Returns the usual settings: all protocol versions, and a window of [`CLIENT_WINDOW`] messages.
    #[must_use]
    pub const fn new(user: UserId, device: DeviceId) -> Self {
        Self { user, device, versions: Versions::ALL, window: CLIENT_WINDOW }
    }
}

/// The time on the device's wall clock and on its monotonic clock, read together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Now {
    /// Wall-clock time of the device, which can be wrong or jump. The client uses it in logins and message ids until
    /// the server has sent its own time.
    pub wall: Timestamp,
    pub monotonic: Monotonic,
}
