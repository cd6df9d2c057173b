//! The parts of its server that the HTTP API needs, beside the link to the cores.

use std::sync::Arc;

use iris_edge::token::TokenSecret;
use iris_types::Timestamp;

use crate::server_state::ServerState;

/// Source of the secret with which tokens are signed. An operator can replace it while the server runs.
pub trait TokenSecrets: Send + Sync {
    /// Returns the current secret.
    fn secret(&self) -> Arc<TokenSecret>;
}

/// The state of the server for the first page of the console, and its backups on request.
pub trait Overview: Send + Sync {
    /// Notes the number of messages so far. The API calls this every `OVERVIEW_SAMPLE_MS`.
    fn sample(&self);

    /// Returns the answer to `admin/overview`, or `None` if the server is starting or has stopped.
    fn read(&self, now: Timestamp) -> Option<ServerState>;

    /// Returns `true` if the server makes backups by a schedule, or `None` if it has stopped.
    fn has_backups(&self) -> Option<bool>;

    /// Asks for a backup. Returns `false` if the last requested one is too recent.
    fn request_backup(&self, now: Timestamp) -> bool;
}
