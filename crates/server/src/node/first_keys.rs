//! The keys that a server holds for users who are written to before their first login.

use iris_e2ee::InvitationSecret;

use crate::config::Config;

/// Returns the public invitation for a secret that the server holds.
pub(crate) fn of_held_secret(secret: &[u8; 32]) -> Vec<u8> {
    InvitationSecret::from_bytes(secret).invitation(true).encode()
}

/// Says in the log if the server can read first messages.
pub(crate) fn log_held_keys(config: &Config) {
    if config.role.has_core() && config.encryption.holds_first_keys() {
        tracing::info!(
            "this server holds first keys, so it can read the direct messages that a user gets before the first login; \
             `hold_first_keys = false` in [encryption] makes them wait on the sender's device instead"
        );
    }
}
