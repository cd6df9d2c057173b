//! The server's own data about connections, which a release has exported. The SDK neither takes nor returns them.

use iris_types::{DeviceId, Offset, PresenceTarget, Timestamp, UserId};

/// Address of an open connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ConnectionId {
    pub edge: u32,
    pub event_loop: u16,
    pub slot: u32,
    pub generation: u32,
}

/// A login whose token the edge has checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Login {
    pub user: UserId,
    pub device: DeviceId,
    pub token: TokenInfo,
    pub nonce: [u8; 16],
    pub at: Timestamp,
}

/// A session that an edge reports to a core which has lost it, because the core restarted or the link was down.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Registration {
    pub user: UserId,
    pub device: DeviceId,
    pub token: TokenInfo,
    pub logged_in_at: Timestamp,
    pub acknowledged: Offset,
    pub watched: Vec<PresenceTarget>,
}

/// Claims of a token that are needed to find out if the token was revoked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TokenInfo {
    pub id: [u8; 16],
    pub issued_at: Timestamp,
    pub expires_at: Timestamp,
    pub is_bound: bool,
}

impl TokenInfo {
    pub const API_KEY_MARK: [u8; 8] = *b"api key ";
}
