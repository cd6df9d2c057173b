//! Identity and settings of a device.

use iris_protocol::Versions;
use iris_types::limits::CLIENT_WINDOW;
use iris_types::{DeviceId, UserId};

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
