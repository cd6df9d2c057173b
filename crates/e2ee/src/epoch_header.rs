//! The signed beginning of a key event that begins a key epoch. Every device can check it, also one without MLS state.
//!
//! ```text
//! key event: version 1 · signer · length of the admissions 4 · their SHA-256 32
//!            · SHA-256 of the admissions before, or zeros 32 · proof 32 · signature 64
//!            · admissions · MLS content (`key_event.rs`)
//! signer:    device 1+n · public key 32
//! place:     conversation 16 · number of the key event 8 · its kind 1 · author 1+n
//! ```
//!
//! The proof is derived from the root key, the place and all before it. So it binds the admissions to the MLS content, and
//! a root key from the key backup shows that they are the true ones. The signature covers the place and all before it.

use iris_types::keys::KeyEventKind;
use iris_types::limits::KEY_EVENT_BYTES_MAX;
use iris_types::{ConversationId, KeyEventNumber, UserId};

use crate::admissions::Admissions;
use crate::codec::{Malformed, Reader, VERSION, Writer};
use crate::crypto::{Label, PublicKey, proof, sha256};
use crate::device_key::{DeviceKey, Member};
use crate::secret::Secret;
use crate::sender_key::RootKey;

/// Maximum size in bytes of a header.
pub(crate) const HEADER_BYTES_MAX: usize = 262; // layout

/// The values of a key event that the server states, and to which its signature is bound.
#[derive(Clone, Copy, Debug)]
pub struct Slot<'a> {
    pub conversation: ConversationId,
    pub number: KeyEventNumber,
    pub kind: KeyEventKind,
    pub author: &'a UserId,
}

impl Slot<'_> {
    pub(crate) fn encode(&self) -> Vec<u8> {
        let mut writer = Writer::default();
        writer.bytes(&self.conversation.0).u64(self.number.0).u8(self.kind.0);
        writer.name(self.author.as_bytes()).finish()
    }

    /// Begins the bytes of a key event of `device`.
    pub(crate) fn begin(device: &DeviceKey) -> Writer {
        let mut writer = Writer::default();
        writer.u8(VERSION).name(device.member().device.as_bytes()).bytes(&device.member().key.0);
        writer
    }

    /// Appends the signature of this place and of all that is written.
    pub(crate) fn sign(&self, device: &DeviceKey, writer: &mut Writer) -> Vec<u8> {
        let signature = device.key().sign(Label::KEY_EVENT, &[&self.encode(), writer.written()]);
        writer.bytes(&signature).finish()
    }

    /// Reads the beginning of a key event, and returns the device that it names.
    pub(crate) fn signer(&self, reader: &mut Reader<'_>) -> Result<Member, Malformed> {
        reader.version()?;
        Ok(Member { user: self.author.clone(), device: reader.device()?, key: PublicKey(*reader.array()?) })
    }

    /// Reads and checks the signature of all that `reader` has read of `bytes`.
    pub(crate) fn verify(
        &self,
        signer: &Member,
        bytes: &[u8],
        reader: &mut Reader<'_>,
    ) -> Result<(), Malformed> {
        let (signed, signature) = (read_part(bytes, reader), reader.array()?);
        reader.require(signer.key.verifies(Label::KEY_EVENT, &[&self.encode(), signed], signature))
    }
}

fn read_part<'a>(bytes: &'a [u8], reader: &Reader<'_>) -> &'a [u8] {
    bytes.get(..bytes.len() - reader.rest().len()).unwrap_or_default()
}

/// The header of a key event of the kind `CREATED` or `REKEYED`, with a valid signature. The caller checks the signer
/// with [`Admissions::check_next`], and the admissions before it with [`Self::follows`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EpochHeader {
    signer: Member,
    admissions: std::ops::Range<usize>,
    hash: [u8; 32],
    hash_before: [u8; 32],
    /// The place, and the bytes before the proof.
    proven: Vec<u8>,
    proof: [u8; 32],
}

impl EpochHeader {
    /// Reads the header from the beginning of a key event. It has at most 262 bytes.
    pub fn decode(slot: Slot<'_>, beginning: &[u8]) -> Result<Self, Malformed> {
        let mut reader = Reader::new(beginning, "signed header of a key event");
        let signer = slot.signer(&mut reader)?;
        let (length, hash) = (reader.count(KEY_EVENT_BYTES_MAX)?, *reader.array()?);
        let hash_before = *reader.array()?;
        let (proven, proof) = ([&slot.encode(), read_part(beginning, &reader)].concat(), *reader.array()?);
        slot.verify(&signer, beginning, &mut reader)?;
        let start = read_part(beginning, &reader).len();
        Ok(Self { signer, admissions: start..start + length, hash, hash_before, proven, proof })
    }

    #[must_use]
    pub const fn signer(&self) -> &Member {
        &self.signer
    }

    /// Returns the place of the admissions in the key event. The MLS content follows them.
    #[must_use]
    pub fn admissions_range(&self) -> std::ops::Range<usize> {
        self.admissions.clone()
    }

    /// Reads the bytes in [`Self::admissions_range`].
    pub fn admissions(&self, bytes: &[u8]) -> Result<Admissions, Malformed> {
        if sha256(bytes) == self.hash {
            Admissions::decode(bytes)
        } else {
            Err(Malformed("list of admissions"))
        }
    }

    /// Returns `true` if the author has signed the key event as the successor of the admissions `before`.
    #[must_use]
    pub fn follows(&self, before: &Admissions) -> bool {
        sha256(&before.encode()) == self.hash_before
    }

    /// Returns `true` if the author has signed that no admissions come before these.
    #[must_use]
    pub fn is_first(&self) -> bool {
        self.hash_before == [0; 32]
    }

    /// Returns `true` if the header was made with this root key.
    #[must_use]
    pub fn is_proven_by(&self, root: &RootKey) -> bool {
        proof(root.secret(), &self.proven) == self.proof
    }
}

/// Returns the header and the admissions of a key event.
pub(crate) fn encode(
    slot: Slot<'_>,
    device: &DeviceKey,
    root: &Secret,
    before: Option<&Admissions>,
    admissions: &Admissions,
) -> Vec<u8> {
    let (admissions, mut writer) = (admissions.encode(), Slot::begin(device));
    writer.count(admissions.len()).bytes(&sha256(&admissions));
    writer.bytes(&before.map_or([0; 32], |before| sha256(&before.encode())));
    let proof = proof(root, &[&slot.encode(), writer.written()].concat());
    [slot.sign(device, writer.bytes(&proof)), admissions].concat()
}
