//! Invitation keys: in links, for the server, and in the file from which a terminal takes one.

use std::path::Path;

use anyhow::{Context, Result};
use iris_client::InvitationSecret;
use iris_server_files::read_private;
use iris_types::{ErrorCode, UserId, pasted};
use iris_worker::account::{AccountCall, AccountRefusal, SecretHash};

use crate::config::Config;
use crate::management::Operator;

/// Text between a link and the secret of its invitation key.
pub(crate) const KEY_SUFFIX: &str = "&key=";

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

/// Gives an invitation link its public key. Returns `false` if the link stays without one, because an upgrade is not finished.
pub(crate) async fn set_key(
    operator: &impl Operator,
    user: &UserId,
    link: SecretHash,
    invitation: Vec<u8>,
) -> Result<bool, AccountRefusal> {
    match operator.ask(user, AccountCall::SetInvitationKey { link, invitation: invitation.into() }).await {
        Err(AccountRefusal::Other(refusal)) if refusal.code == ErrorCode::UnknownOpcode => Ok(false),
        answer => answer.map(|_| true),
    }
}

/// Reads the secret from a file that has an invitation link, or only the text behind its `&key=`.
pub(crate) fn read_secret(file: &Path) -> Result<InvitationSecret> {
    let bytes = read_private(file, "invitation link", "save the whole link in it")?;
    secret_in(&pasted::text(&bytes)?).with_context(|| {
        format!(
            "{} has no invitation key: save the whole link in it, with the 52 characters behind {KEY_SUFFIX}",
            file.display()
        )
    })
}

/// Returns the secret at the end of a link. Mail programs break long links, so white space is ignored.
fn secret_in(link: &str) -> Option<InvitationSecret> {
    InvitationSecret::parse(link.rsplit('=').next()?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn secret_is_found_in_a_link_that_was_broken_into_lines_but_not_in_one_that_was_cut() {
        let key = InvitationSecret::from_bytes(&[7; 32]).reveal();
        let (head, tail) = key.split_at(20);
        let found = |text: &str| secret_in(text).map(|secret| *secret.bytes());
        assert_eq!(
            found(&format!("https://chat.example/#link=anna:00ff&k\r\ney={head}\n {tail}\n")),
            Some([7; 32])
        );
        assert_eq!(found(&format!("\u{feff}{head}{tail}")), Some([7; 32]));
        assert_eq!(found(&format!("https://chat.example/#link=anna:00ff&key={head}")), None);
        assert_eq!(found("https://chat.example/#link=anna:00ff"), None);
    }
}
