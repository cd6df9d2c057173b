//! The key backup: a user's root keys, encrypted for the server's storage.
//!
//! ```text
//! record: random value 12 · encrypted root key 32 · tag 16
//! copy:   X-Wing ciphertext 1,120 · encrypted secrets, 32 each, the oldest first · tag 16
//! value:  random value 12 · encrypted bytes · tag 16
//! ```
//!
//! Anybody can encrypt a copy to a device. So the device list names the hash of the current secrets. Otherwise a server
//! could give a device a secret that the server knows, or one that a lost device knows. Secrets that only an earlier
//! entry names are taken, too, but they only decrypt.

use iris_types::limits::KEY_BACKUP_SECRETS_MAX;
use iris_types::{ConversationId, KeyEventNumber, UserId};

use crate::codec::{Malformed, Reader, Stored, Writer};
use crate::crypto::{Label, NONCE_BYTES, Random, SingleUseKey, XWingKey, hash};
use crate::device_key::DeviceKey;
use crate::device_list::DeviceList;
use crate::device_list_entry::ListChange;
use crate::invitation::InvitationSecret;
use crate::prekey::Prekey;
use crate::prekey_secrets::PrekeySecrets;
use crate::recovery_key::RecoveryKey;
use crate::secret::{Secret, SecretBytes};
use crate::sender_key::RootKey;
use crate::user_key::{self, UserKeyPair};

/// Reason why an operation of the key backup fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum KeyBackupError {
    #[error("the device list names other secrets: read the device list and the newest copy again")]
    NotCurrent,
    #[error("a lost device knows the newest secret: add a new one, and name it in the device list")]
    NewSecretNeeded,
    #[error("the recipient is neither a current device of this user nor the user's recovery key")]
    WrongRecipient,
    #[error("the bytes are damaged, or were encrypted for another key or another place")]
    Undecryptable,
    #[error("a key backup has at most {KEY_BACKUP_SECRETS_MAX} secrets: begin a new one")]
    Full,
}

/// The secrets of a user's key backup. There is at least one. The newest encrypts, and all decrypt.
#[derive(Clone, Debug)]
pub struct KeyBackup {
    user: UserId,
    secrets: Vec<Secret>,
}

impl KeyBackup {
    #[must_use]
    pub fn generate(user: UserId, random: &mut Random) -> Self {
        Self { user, secrets: vec![random.secret()] }
    }

    /// Returns a backup whose only secret is that of an invitation. Others know that one, so the caller adds a new secret
    /// before the device list names the backup.
    #[must_use]
    pub fn from_invitation(user: UserId, secret: &InvitationSecret) -> Self {
        Self { user, secrets: vec![secret.secret().clone()] }
    }

    /// Returns the backup with a new secret, after a device was lost. The lost device cannot decrypt later records. The
    /// device list has to name the result after the removal.
    pub fn with_new_secret(&self, random: &mut Random) -> Result<Self, KeyBackupError> {
        if self.secrets.len() >= KEY_BACKUP_SECRETS_MAX {
            return Err(KeyBackupError::Full);
        }
        let mut next = self.clone();
        next.secrets.push(random.secret());
        Ok(next)
    }

    /// Returns the number of secrets.
    #[must_use]
    pub const fn secret_count(&self) -> usize {
        self.secrets.len()
    }

    /// Returns `true` if this backup has all secrets of `other`.
    #[must_use]
    pub fn includes(&self, other: &Self) -> bool {
        other.secrets.iter().all(|secret| self.has(secret))
    }

    /// Returns the backup with the secrets of `other` as its oldest ones. Two devices have different secrets if one has
    /// added a secret while it did not have the newest.
    pub fn merged(&self, other: &Self) -> Result<Self, KeyBackupError> {
        let missing = other.secrets.iter().filter(|secret| !self.has(secret));
        let secrets: Vec<Secret> = missing.chain(&self.secrets).cloned().collect();
        let fits = secrets.len() <= KEY_BACKUP_SECRETS_MAX;
        fits.then(|| Self { user: self.user.clone(), secrets }).ok_or(KeyBackupError::Full)
    }

    /// Encrypts a value for the devices that have the newest secret, and binds it to `context`.
    #[must_use]
    pub fn encrypt_value(&self, context: &[u8], value: &[u8], random: &mut Random) -> Vec<u8> {
        let unique: [u8; NONCE_BYTES] = random.array();
        let encrypted = self.value_key(&unique).map(|key| key.encrypt(context, value));
        [unique.as_slice(), &encrypted.unwrap_or_default()].concat()
    }

    /// Decrypts a value. Older secrets are not tried, because a lost device knows them.
    #[must_use]
    pub fn decrypt_value(&self, context: &[u8], bytes: &[u8]) -> Option<SecretBytes> {
        let (unique, encrypted) = bytes.split_at_checked(NONCE_BYTES)?;
        self.value_key(unique)?.decrypt(context, encrypted)
    }

    /// Returns the change by which the device list names these secrets.
    #[must_use]
    pub fn list_change(&self) -> ListChange {
        ListChange::KeyBackup { id: self.id() }
    }

    /// Encrypts a root key as a record of 60 or 61 bytes. Fails unless `list`, the user's own, names these secrets, and
    /// no device was lost since.
    pub fn encrypt(
        &self,
        list: &DeviceList,
        root: &RootKey,
        random: &mut Random,
    ) -> Result<Vec<u8>, KeyBackupError> {
        let secret = self.newest_secret(list)?;
        let unique: [u8; NONCE_BYTES] = random.array();
        let key = SingleUseKey::derive(secret, Label::BACKUP_RECORD, &unique);
        let mut plaintext = Writer::default();
        root.write_secret(&mut plaintext);
        let encrypted = key.encrypt(&self.place(root.conversation(), root.key_event()), plaintext.written());
        Ok([unique.as_slice(), &encrypted].concat())
    }

    /// Decrypts the record of the key epoch that began with `key_event`.
    pub fn decrypt(
        &self,
        conversation: ConversationId,
        key_event: KeyEventNumber,
        record: &[u8],
    ) -> Result<RootKey, KeyBackupError> {
        let (unique, encrypted) =
            record.split_at_checked(NONCE_BYTES).ok_or(KeyBackupError::Undecryptable)?;
        let place = self.place(conversation, key_event);
        let decrypt =
            |secret| SingleUseKey::derive(secret, Label::BACKUP_RECORD, unique).decrypt(&place, encrypted);
        let plaintext = self.secrets.iter().rev().find_map(decrypt).ok_or(KeyBackupError::Undecryptable)?;
        RootKey::read_secret(conversation, key_event, Reader::new(&plaintext, "record of a key backup"))
            .map_err(|_| KeyBackupError::Undecryptable)
    }

    /// Returns the user key of the newest secret, signed for the shared value `user/key`. Fails like [`Self::encrypt`].
    pub fn publish(&self, list: &DeviceList, device: &DeviceKey) -> Result<Vec<u8>, KeyBackupError> {
        let pair = UserKeyPair::derive(self.user.clone(), self.newest_secret(list)?);
        Ok(user_key::sign(list.identity(), self.id(), pair.public().clone(), device))
    }

    /// Derives the key pairs of all secrets, the newest first.
    pub fn user_key_pairs(&self) -> impl Iterator<Item = UserKeyPair> {
        self.secrets.iter().rev().map(|secret| UserKeyPair::derive(self.user.clone(), secret))
    }

    /// Encrypts a copy of the secrets for another device of the user.
    pub fn copy_for_device(
        &self,
        list: &DeviceList,
        prekey: &Prekey,
        random: &mut Random,
    ) -> Result<Vec<u8>, KeyBackupError> {
        self.copy(list, list.has(prekey.member()).then_some(prekey.x_wing()), random)
    }

    /// Encrypts a copy of the secrets for the recovery key, given its [`RecoveryKey::x_wing_key`].
    pub fn copy_for_recovery_key(
        &self,
        list: &DeviceList,
        x_wing_key: &[u8],
        random: &mut Random,
    ) -> Result<Vec<u8>, KeyBackupError> {
        let is_listed = list.is_recovery_x_wing_key(x_wing_key);
        self.copy(list, XWingKey::from_bytes(x_wing_key).as_ref().filter(|_| is_listed), random)
    }

    /// Decrypts a copy that was made for this device. Any entry of `list`, the user's own, has to name its secrets.
    pub fn from_device_copy(
        list: &DeviceList,
        prekeys: &PrekeySecrets,
        copy: &[u8],
    ) -> Result<Self, KeyBackupError> {
        Self::from_copy(list, prekeys.decrypt(Label::BACKUP_COPY, list.user().as_bytes(), copy))
    }

    /// Does the same with a copy that was made for the recovery key.
    pub fn from_recovery_copy(
        list: &DeviceList,
        key: &RecoveryKey,
        copy: &[u8],
    ) -> Result<Self, KeyBackupError> {
        Self::from_copy(
            list,
            XWingKey::decrypt(&key.x_wing_secret(), Label::BACKUP_COPY, list.user().as_bytes(), copy),
        )
    }

    #[must_use]
    pub fn to_stored(&self) -> SecretBytes {
        Writer::stored(Stored::KEY_BACKUP, |writer| {
            writer.name(self.user.as_bytes()).bytes(&self.joined());
        })
    }

    pub fn from_stored(bytes: &[u8]) -> Result<Self, Malformed> {
        let mut reader = Reader::stored(bytes, Stored::KEY_BACKUP)?;
        Self::from_joined(reader.user()?, reader.rest()).ok_or(reader.malformed())
    }

    /// Returns `true` if the user's device list names these secrets.
    #[must_use]
    pub fn is_current(&self, list: &DeviceList) -> bool {
        *list.user() == self.user && list.key_backup() == Some(self.id())
    }

    /// Returns the secret that encrypts, if `list` names it and no lost device knows it.
    fn newest_secret(&self, list: &DeviceList) -> Result<&Secret, KeyBackupError> {
        let secret =
            self.secrets.last().filter(|_| self.is_current(list)).ok_or(KeyBackupError::NotCurrent)?;
        // The removal and the new secret are two entries, and a server can withhold the second.
        if list.is_key_backup_lost() { Err(KeyBackupError::NewSecretNeeded) } else { Ok(secret) }
    }

    fn has(&self, secret: &Secret) -> bool {
        self.secrets.iter().any(|own| own.bytes() == secret.bytes())
    }

    fn value_key(&self, unique: &[u8]) -> Option<SingleUseKey> {
        Some(SingleUseKey::derive(self.secrets.last()?, Label::BACKUP_VALUE, unique))
    }

    fn id(&self) -> [u8; 32] {
        hash(Label::BACKUP_ID, &[&self.joined()])
    }

    fn joined(&self) -> SecretBytes {
        self.secrets.iter().map(|secret| secret.bytes().as_slice()).collect::<Vec<_>>().concat().into()
    }

    fn from_joined(user: UserId, bytes: &[u8]) -> Option<Self> {
        let (secrets, rest) = bytes.as_chunks();
        let is_valid = rest.is_empty() && (1..=KEY_BACKUP_SECRETS_MAX).contains(&secrets.len());
        is_valid.then(|| Self { user, secrets: secrets.iter().map(Secret::new).collect() })
    }

    /// Returns the authenticated data of a record.
    fn place(&self, conversation: ConversationId, key_event: KeyEventNumber) -> Vec<u8> {
        Writer::default().name(self.user.as_bytes()).bytes(&conversation.0).u64(key_event.0).finish()
    }

    fn copy(
        &self,
        list: &DeviceList,
        key: Option<&XWingKey>,
        random: &mut Random,
    ) -> Result<Vec<u8>, KeyBackupError> {
        if !self.is_current(list) {
            return Err(KeyBackupError::NotCurrent);
        }
        let key = key.ok_or(KeyBackupError::WrongRecipient)?;
        Ok(key.encrypt(Label::BACKUP_COPY, self.user.as_bytes(), &self.joined(), random))
    }

    fn from_copy(list: &DeviceList, secrets: Option<SecretBytes>) -> Result<Self, KeyBackupError> {
        let backup = secrets.and_then(|secrets| Self::from_joined(list.user().clone(), &secrets));
        let backup = backup.ok_or(KeyBackupError::Undecryptable)?;
        let named = backup.list_change();
        let is_named = list.changes().rev().any(|(change, _)| change == named);
        is_named.then_some(backup).ok_or(KeyBackupError::NotCurrent)
    }
}
