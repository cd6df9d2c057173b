//! The key events with which a device asks for keys, and with which another one answers. `epoch_header.rs` has the signer
//! and the place, which the signatures cover.
//!
//! ```text
//! KEYS_REQUESTED: version 1 · signer · device list entry 4 · identity 16 · wants a Welcome 1
//!                 · count 4 · key events, 8 each · count 4 · helpers, 1+n each · signature 64
//! KEYS_SHARED:    version 1 · signer · number of the request 8 · public key of its device 32
//!                 · count 4 · key epochs, 8 each · encrypted root keys 4+n · signature 64
//! ```

use iris_types::limits::{KEY_EVENT_NOTIFIED_MAX, WANTED_ROOT_KEYS_MAX};
use iris_types::{ConversationId, KeyEventNumber, UserId};

use crate::admissions::ListMark;
use crate::codec::{Malformed, Reader, Writer};
use crate::crypto::{Label, PublicKey, Random};
use crate::device_key::{DeviceKey, Member};
use crate::epoch_header::Slot;
use crate::prekey::Prekey;
use crate::prekey_secrets::PrekeySecrets;
use crate::secret::{Secret, SecretBytes};
use crate::sender_key::RootKey;

/// A device's statement of its user's device list, and its wishes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeysRequested {
    pub list: ListMark,
    /// `true` if the device has no state of the MLS group.
    pub wants_welcome: bool,
    /// The key events that are named by messages that the device cannot decrypt, at most [`WANTED_ROOT_KEYS_MAX`].
    pub wanted: Vec<KeyEventNumber>,
    /// The users whose devices are asked to answer, at most [`KEY_EVENT_NOTIFIED_MAX`].
    pub helpers: Vec<UserId>,
}

impl KeysRequested {
    #[must_use]
    pub fn sign(&self, slot: Slot<'_>, device: &DeviceKey) -> Vec<u8> {
        let mut writer = Slot::begin(device);
        self.write(&mut writer);
        slot.sign(device, &mut writer)
    }

    /// Reads a key event, and returns the device that has signed it. The caller looks that up in the device list.
    pub fn decode(slot: Slot<'_>, bytes: &[u8]) -> Result<(Member, Self), Malformed> {
        let mut reader = Reader::new(bytes, "request for keys");
        let (signer, request) = (slot.signer(&mut reader)?, Self::read(&mut reader)?);
        slot.verify(&signer, bytes, &mut reader)?;
        reader.end().map(|()| (signer, request))
    }

    /// Writes the fields, without signer and signature.
    pub fn write(&self, writer: &mut Writer) {
        ListMark::write(Some(self.list), writer);
        write_numbers(writer.u8(self.wants_welcome.into()), &self.wanted).count(self.helpers.len());
        for helper in &self.helpers {
            writer.name(helper.as_bytes());
        }
    }

    pub fn read(reader: &mut Reader<'_>) -> Result<Self, Malformed> {
        let list = ListMark::read(reader)?.ok_or(reader.malformed())?;
        let (wants_welcome, wanted) = (reader.u8()? != 0, read_numbers(reader)?);
        let helpers = (0..reader.count(KEY_EVENT_NOTIFIED_MAX)?).map(|_| reader.user());
        Ok(Self { list, wants_welcome, wanted, helpers: helpers.collect::<Result<_, _>>()? })
    }
}

/// Root keys of earlier key epochs, encrypted for the device that has asked for them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeysShared {
    /// Number of the key event that is answered.
    pub request: KeyEventNumber,
    pub recipient: PublicKey,
    /// The key events that began the key epochs.
    pub epochs: Vec<KeyEventNumber>,
    encrypted: Vec<u8>,
}

impl KeysShared {
    /// Encrypts at most [`WANTED_ROOT_KEYS_MAX`] root keys of `conversation` for the device of `prekey`.
    #[must_use]
    pub fn new(
        (conversation, request): (ConversationId, KeyEventNumber),
        prekey: &Prekey,
        roots: &[RootKey],
        random: &mut Random,
    ) -> Self {
        let secrets: Vec<&[u8]> = roots.iter().map(|root| root.secret().bytes().as_slice()).collect();
        let secrets = SecretBytes::from(secrets.concat());
        Self {
            request,
            recipient: prekey.member().key,
            epochs: roots.iter().map(RootKey::key_event).collect(),
            encrypted: prekey.x_wing().encrypt(Label::SHARED_KEYS, &conversation.0, &secrets, random),
        }
    }

    #[must_use]
    pub fn sign(&self, slot: Slot<'_>, device: &DeviceKey) -> Vec<u8> {
        let mut writer = Slot::begin(device);
        write_numbers(writer.u64(self.request.0).bytes(&self.recipient.0), &self.epochs)
            .sized(&self.encrypted);
        slot.sign(device, &mut writer)
    }

    /// Reads a key event, and returns the device that has signed it. The caller looks that up in the device list.
    pub fn decode(slot: Slot<'_>, bytes: &[u8]) -> Result<(Member, Self), Malformed> {
        let mut reader = Reader::new(bytes, "answer with keys");
        let signer = slot.signer(&mut reader)?;
        let (request, recipient) = (reader.key_event()?, PublicKey(*reader.array()?));
        let (epochs, encrypted) = (read_numbers(&mut reader)?, reader.sized()?.to_vec());
        slot.verify(&signer, bytes, &mut reader)?;
        reader.end().map(|()| (signer, Self { request, recipient, epochs, encrypted }))
    }

    /// Decrypts the root keys. The caller checks each with [`crate::EpochHeader::is_proven_by`] before it keeps it.
    #[must_use]
    pub fn decrypt(&self, conversation: ConversationId, prekeys: &PrekeySecrets) -> Option<Vec<RootKey>> {
        let bytes = prekeys.decrypt(Label::SHARED_KEYS, &conversation.0, &self.encrypted)?;
        let (secrets, rest) = bytes.as_chunks();
        let roots = self.epochs.iter().zip(secrets);
        let roots = roots.map(|(epoch, secret)| RootKey::new(conversation, *epoch, Secret::new(secret)));
        (rest.is_empty() && secrets.len() == self.epochs.len()).then(|| roots.collect())
    }
}

fn write_numbers<'a>(writer: &'a mut Writer, numbers: &[KeyEventNumber]) -> &'a mut Writer {
    numbers.iter().fold(writer.count(numbers.len()), |writer, number| writer.u64(number.0))
}

fn read_numbers(reader: &mut Reader<'_>) -> Result<Vec<KeyEventNumber>, Malformed> {
    (0..reader.count(WANTED_ROOT_KEYS_MAX)?).map(|_| reader.key_event()).collect()
}
