//! Settings of end-to-end encryption.

use iris_e2ee::RecoveryKey;

/// Settings for a device that encrypts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EncryptionConfig {
    /// `true` if this device adds its root keys to the key backup, so that the user's devices can decrypt the history.
    pub key_backup: bool,
    pub identity_changes: IdentityChanges,
    /// A recovery key that is used without a question, for bots. It becomes the user's recovery key if there is none,
    /// and approves this device otherwise. The client does not store it.
    pub recovery_key: Option<RecoveryKey>,
}

impl Default for EncryptionConfig {
    fn default() -> Self {
        Self { key_backup: true, identity_changes: IdentityChanges::Notice, recovery_key: None }
    }
}

/// Reaction to a contact's new identity.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IdentityChanges {
    /// The application is told. Messages wait for the user's acceptance only if the safety number was compared.
    Notice,
    /// Messages to the contact always wait until the user has accepted the new identity.
    Confirm,
}
