//! Options of encryption as JSON. `EncryptionOptions` in `web/sdk/src/encryption.ts` describes them.

use iris_client_core::{
    EncryptionConfig, IdentityChanges, InvalidRecoveryKey, InvitationSecret, RecoveryKey,
};
use serde::Deserialize;
use zeroize::Zeroizing;

/// Arguments of a [`crate::Machine`] that encrypts.
#[derive(Clone, Copy)]
pub struct Encryption<'a> {
    /// A JSON object with any of `keyBackup`, `identityChanges`, `recoveryKey`, `invitationKey` and `waitForOldClients`.
    pub options: &'a str,
    /// Random bytes from the browser, new at each start.
    pub keys_seed: &'a [u8; 32],
}

/// Reason why the options of encryption are refused. It contains none of their values, because one is a secret.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InvalidOptions {
    #[error(
        "encryption: only keyBackup (true or false), identityChanges (notice or confirm) and recoveryKey"
    )]
    Fields,
    #[error("{0}")]
    RecoveryKey(#[from] InvalidRecoveryKey),
    #[error("invitationKey is the 52 letters and digits behind &key= in an invitation link")]
    InvitationKey,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct Options {
    key_backup: Option<bool>,
    identity_changes: Option<String>,
    recovery_key: Option<String>,
    invitation_key: Option<String>,
    #[serde(default)]
    wait_for_old_clients: bool,
}

impl Encryption<'_> {
    fn parse(&self) -> Result<Options, InvalidOptions> {
        serde_json::from_str(self.options).map_err(|_| InvalidOptions::Fields)
    }

    pub(crate) fn waits_for_old_clients(&self) -> Result<bool, InvalidOptions> {
        let options = self.parse()?;
        drop(options.recovery_key.map(Zeroizing::new));
        Ok(options.wait_for_old_clients)
    }

    pub(crate) fn invitation(&self) -> Result<Option<InvitationSecret>, InvalidOptions> {
        let options = self.parse()?;
        drop(options.recovery_key.map(Zeroizing::new));
        let text = options.invitation_key.map(Zeroizing::new);
        text.map(|text| InvitationSecret::parse(&text).ok_or(InvalidOptions::InvitationKey)).transpose()
    }

    pub(crate) fn config(&self) -> Result<EncryptionConfig, InvalidOptions> {
        let options = self.parse()?;
        let recovery_key = options.recovery_key.map(Zeroizing::new);
        let default = EncryptionConfig::default();
        Ok(EncryptionConfig {
            key_backup: options.key_backup.unwrap_or(default.key_backup),
            identity_changes: match options.identity_changes.as_deref() {
                None => default.identity_changes,
                Some("notice") => IdentityChanges::Notice,
                Some("confirm") => IdentityChanges::Confirm,
                Some(_) => return Err(InvalidOptions::Fields),
            },
            recovery_key: recovery_key.map(|text| RecoveryKey::parse(&text)).transpose()?,
        })
    }
}

impl std::fmt::Debug for Encryption<'_> {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.debug_struct("Encryption").finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn config(options: &str) -> Result<EncryptionConfig, InvalidOptions> {
        Encryption { options, keys_seed: &[1; 32] }.config()
    }

    #[test]
    fn each_option_is_taken_and_others_are_refused() {
        assert_eq!(config("{}"), Ok(EncryptionConfig::default()));
        let key = RecoveryKey::from_bytes(&[7; 32]);
        let all =
            format!(r#"{{"keyBackup":false,"identityChanges":"confirm","recoveryKey":"{}"}}"#, *key.reveal());
        let identity_changes = IdentityChanges::Confirm;
        assert_eq!(
            config(&all),
            Ok(EncryptionConfig { key_backup: false, identity_changes, recovery_key: Some(key) })
        );
        assert_eq!(config(r#"{"key_backup":false}"#), Err(InvalidOptions::Fields));
        assert_eq!(config(r#"{"identityChanges":"ignore"}"#), Err(InvalidOptions::Fields));
        assert_eq!(config(r#"{"recoveryKey":"short"}"#), Err(InvalidRecoveryKey.into()));
    }
}
