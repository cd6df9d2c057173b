//! The root key of a key epoch, and the hash ratchets that every member derives from it.
//!
//! ```text
//! sender key(leaf, 0)     = HKDF-Expand(root key, "iris sender key 1" · 0 · leaf 4, 32)
//! sender key(leaf, i + 1) = HKDF-Expand(sender key(leaf, i), "iris next sender key 1" · 0, 32)
//! salt                    = HKDF-Expand(sender key(leaf, i), "iris message salt 1" · 0 · signature 64, 12)
//! key 32 · nonce 12       = HKDF-Expand(sender key(leaf, i), "iris message 1" · 0 · salt 12, 44)
//! ```

use iris_types::{ConversationId, KeyEventNumber};

use crate::codec::{Malformed, Reader, Stored, Writer};
use crate::crypto::{Label, SIGNATURE_BYTES, SingleUseKey, derive, prefix};
use crate::message::{self, DecryptError, Decrypted, Header, Incoming};
use crate::secret::{Secret, SecretBytes};

/// Public value from which key and nonce of a message are derived, together with the sender key.
pub(crate) type Salt = [u8; 12];

/// Secret of a key epoch, which decrypts all its messages in any order. It cannot encrypt, so a forged record in the key
/// backup reveals nothing.
#[derive(Clone, Debug)]
pub struct RootKey {
    conversation: ConversationId,
    key_event: KeyEventNumber,
    secret: Secret,
    is_vouched: bool,
}

impl RootKey {
    pub(crate) const fn new(conversation: ConversationId, key_event: KeyEventNumber, secret: Secret) -> Self {
        Self { conversation, key_event, secret, is_vouched: false }
    }

    /// Sets the statement, for the user's other devices, that the admissions of the key epoch are the true ones. It is
    /// stored with the key and in the key backup, and is never shared with the key.
    #[must_use]
    pub fn vouched(self, is_vouched: bool) -> Self {
        Self { is_vouched, ..self }
    }

    #[must_use]
    pub const fn is_vouched(&self) -> bool {
        self.is_vouched
    }

    /// Writes the secret, and the byte 1 if the key is vouched for.
    pub(crate) fn write_secret(&self, writer: &mut Writer) {
        writer.bytes(self.secret.bytes()).bytes(if self.is_vouched { &[1] } else { &[] });
    }

    /// Reads the bytes of [`Self::write_secret`], which have to be the last ones.
    pub(crate) fn read_secret(
        conversation: ConversationId,
        key_event: KeyEventNumber,
        mut reader: Reader<'_>,
    ) -> Result<Self, Malformed> {
        let key = Self::new(conversation, key_event, reader.secret()?);
        let rest = reader.rest();
        reader.require(matches!(rest, [] | [1])).map(|()| key.vouched(!rest.is_empty()))
    }

    #[must_use]
    pub const fn conversation(&self) -> ConversationId {
        self.conversation
    }

    /// Returns the number of the key event that began the key epoch.
    #[must_use]
    pub const fn key_event(&self) -> KeyEventNumber {
        self.key_event
    }

    /// Decrypts a message of the history. It does not notice a message that is repeated.
    ///
    /// [`DerivedKeys`](crate::DerivedKeys) is faster for several messages.
    pub fn decrypt(&self, incoming: Incoming<'_>) -> Result<Decrypted, DecryptError> {
        self.decrypt_with(incoming, |header| self.sender_key(header.leaf).at(header.generation))
    }

    /// Decrypts a message with the key that `sender_key` returns for its header.
    pub(crate) fn decrypt_with(
        &self,
        incoming: Incoming<'_>,
        sender_key: impl FnOnce(Header) -> Option<SenderKey>,
    ) -> Result<Decrypted, DecryptError> {
        let header = Header::of(incoming.body)?;
        if header.last_key_event < self.key_event {
            return Err(DecryptError::WrongKey);
        }
        let key = sender_key(header).ok_or(DecryptError::KeyDeleted)?;
        message::decrypt(&key, self.conversation, header, incoming)
    }

    /// Returns the key for a client's store, where it stays only until the key backup has it.
    #[must_use]
    pub fn to_stored(&self) -> SecretBytes {
        Writer::stored(Stored::ROOT_KEY, |writer| {
            self.write_secret(writer.bytes(&self.conversation.0).u64(self.key_event.0));
        })
    }

    pub fn from_stored(bytes: &[u8]) -> Result<Self, Malformed> {
        let mut reader = Reader::stored(bytes, Stored::ROOT_KEY)?;
        Self::read_secret(reader.conversation()?, reader.key_event()?, reader)
    }

    pub(crate) const fn secret(&self) -> &Secret {
        &self.secret
    }

    pub(crate) fn sender_key(&self, leaf: u32) -> SenderKey {
        SenderKey { generation: 0, secret: derive(&self.secret, Label::SENDER_KEY, &[&leaf.to_be_bytes()]) }
    }
}

/// Key for the next message of one device. Earlier keys cannot be computed from it.
#[derive(Clone, Debug)]
pub(crate) struct SenderKey {
    pub(crate) generation: u32,
    pub(crate) secret: Secret,
}

impl SenderKey {
    pub(crate) fn next(&self) -> Self {
        Self { generation: self.generation + 1, secret: derive(&self.secret, Label::NEXT_SENDER_KEY, &[]) }
    }

    /// Returns the key of this or a later generation. `None` for an earlier one.
    pub(crate) fn at(&self, generation: u32) -> Option<Self> {
        let steps = generation.checked_sub(self.generation)?;
        Some((0..steps).fold(self.clone(), |key, _| key.next()))
    }

    /// Returns the salt for a message with this signature. The signature covers all that is encrypted or authenticated. So
    /// a device whose storage was set back uses key and nonce again only for the same bytes, even under the same message id.
    pub(crate) fn salt(&self, signature: &[u8; SIGNATURE_BYTES]) -> Salt {
        prefix(derive(&self.secret, Label::MESSAGE_SALT, &[signature]).bytes())
    }

    /// Returns key and nonce for a message.
    pub(crate) fn for_message(&self, salt: &Salt) -> SingleUseKey {
        SingleUseKey::derive(&self.secret, Label::MESSAGE, salt)
    }
}
