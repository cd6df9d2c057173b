//! Reads and writes the fields of layouts. Numbers are big-endian, and a name follows its length of one byte.
//!
//! A value that a client stores is framed as `kind 1 · version 1 · fields · checksum 8`. The checksum is the beginning of
//! the SHA-256 of all before it. It finds damage, which would otherwise turn into wrong keys.

use std::fmt;

use iris_types::{ConversationId, DeviceId, KeyEventNumber, UserId};
use zeroize::Zeroizing;

use crate::crypto::{prefix, sha256};
use crate::secret::{Secret, SecretBytes};

/// Version of all layouts.
pub(crate) const VERSION: u8 = 1;
const CHECKSUM_BYTES: usize = 8;

/// Error for bytes that do not have the named layout.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the bytes are not a valid {0}: they are damaged, or a later version has written them")]
pub struct Malformed(pub &'static str);

/// Kind of a stored value: its first byte, and its name in errors.
#[derive(Clone, Copy, Debug)]
pub struct Stored(u8, &'static str);

impl Stored {
    pub(crate) const DEVICE_KEY: Self = Self(1, "stored device key");
    pub(crate) const DEVICE_LIST: Self = Self(2, "stored device list");
    pub(crate) const PREKEY_SECRETS: Self = Self(3, "stored set of prekey secrets");
    pub(crate) const MLS_GROUP: Self = Self(4, "stored MLS group");
    pub(crate) const PENDING: Self = Self(5, "stored pending key event");
    pub(crate) const KEY_EPOCH: Self = Self(6, "stored part of a key epoch");
    pub(crate) const KEY_BACKUP: Self = Self(7, "stored key backup");
    pub(crate) const ROOT_KEY: Self = Self(32, "stored root key");
    pub(crate) const RECOVERY_KEY: Self = Self(33, "stored recovery key");
    pub(crate) const PUBLISHED_KEY: Self = Self(34, "stored user key");
    pub(crate) const INVITATION_SECRET: Self = Self(35, "stored secret of an invitation");
    pub(crate) const TRANSCRIPT: Self = Self(8, "stored transcript");

    /// Returns a kind for a client's own values. Numbers below 128 belong to this crate.
    #[must_use]
    pub const fn new(number: u8, name: &'static str) -> Self {
        Self(number, name)
    }

    pub(crate) const fn malformed(self) -> Malformed {
        Malformed(self.1)
    }
}

/// Reader of the fields of a layout.
pub struct Reader<'a> {
    rest: &'a [u8],
    layout: &'static str,
}

impl<'a> Reader<'a> {
    #[must_use]
    pub const fn new(bytes: &'a [u8], layout: &'static str) -> Self {
        Self { rest: bytes, layout }
    }

    /// Checks the frame of a stored value, and returns a reader of its fields.
    pub fn stored(bytes: &'a [u8], kind: Stored) -> Result<Self, Malformed> {
        let (framed, checksum) = bytes.split_last_chunk::<CHECKSUM_BYTES>().ok_or(kind.malformed())?;
        let mut reader = Self::new(framed, kind.1);
        let is_intact = reader.array()? == &[kind.0, VERSION] && prefix(&sha256(framed)) == *checksum;
        reader.require(is_intact)?;
        Ok(reader)
    }

    #[must_use]
    pub const fn malformed(&self) -> Malformed {
        Malformed(self.layout)
    }

    pub const fn require(&self, condition: bool) -> Result<(), Malformed> {
        if condition { Ok(()) } else { Err(self.malformed()) }
    }

    pub(crate) fn version(&mut self) -> Result<(), Malformed> {
        let version = self.u8()?;
        self.require(version == VERSION)
    }

    pub fn bytes(&mut self, count: usize) -> Result<&'a [u8], Malformed> {
        self.rest.split_off(..count).ok_or(self.malformed())
    }

    pub fn array<const N: usize>(&mut self) -> Result<&'a [u8; N], Malformed> {
        self.bytes(N)?.try_into().map_err(|_| self.malformed())
    }

    pub fn u8(&mut self) -> Result<u8, Malformed> {
        self.array().copied().map(u8::from_be_bytes)
    }

    /// Reads a byte that is 0 or 1.
    pub fn flag(&mut self) -> Result<bool, Malformed> {
        let byte = self.u8()?;
        self.require(byte <= 1).map(|()| byte == 1)
    }

    pub fn u32(&mut self) -> Result<u32, Malformed> {
        self.array().copied().map(u32::from_be_bytes)
    }

    pub fn u64(&mut self) -> Result<u64, Malformed> {
        self.array().copied().map(u64::from_be_bytes)
    }

    /// Reads a length or a count of four bytes, which must not be above `most`.
    pub fn count(&mut self, most: usize) -> Result<usize, Malformed> {
        usize::try_from(self.u32()?).ok().filter(|count| *count <= most).ok_or(self.malformed())
    }

    /// Reads bytes that follow their length of four bytes.
    pub fn sized(&mut self) -> Result<&'a [u8], Malformed> {
        let length = self.count(self.rest.len())?;
        self.bytes(length)
    }

    pub fn name(&mut self) -> Result<&'a [u8], Malformed> {
        let length = self.u8()?;
        self.bytes(length.into())
    }

    pub fn user(&mut self) -> Result<UserId, Malformed> {
        UserId::from_bytes(self.name()?).map_err(|_| self.malformed())
    }

    pub fn device(&mut self) -> Result<DeviceId, Malformed> {
        DeviceId::from_bytes(self.name()?).map_err(|_| self.malformed())
    }

    pub fn conversation(&mut self) -> Result<ConversationId, Malformed> {
        self.array().copied().map(ConversationId)
    }

    pub fn key_event(&mut self) -> Result<KeyEventNumber, Malformed> {
        self.u64().map(KeyEventNumber)
    }

    pub(crate) fn secret(&mut self) -> Result<Secret, Malformed> {
        self.array().map(Secret::new)
    }

    /// Returns the bytes that are not read yet.
    #[must_use]
    pub const fn rest(&self) -> &'a [u8] {
        self.rest
    }

    pub const fn end(self) -> Result<(), Malformed> {
        self.require(self.rest.is_empty())
    }
}

/// A growing buffer that leaves no copies of its bytes in freed memory.
#[derive(Default)]
pub struct Writer(Zeroizing<Vec<u8>>);

impl Writer {
    /// Returns a stored value with the fields that `write` adds.
    pub fn stored(kind: Stored, write: impl FnOnce(&mut Self)) -> SecretBytes {
        let mut writer = Self::default();
        write(writer.u8(kind.0).u8(VERSION));
        let checksum: [u8; CHECKSUM_BYTES] = prefix(&sha256(&writer.0));
        writer.bytes(&checksum).finish().into()
    }

    pub fn bytes(&mut self, bytes: &[u8]) -> &mut Self {
        let needed = self.0.len() + bytes.len();
        if needed > self.0.capacity() {
            let mut larger = Vec::with_capacity(needed.max(2 * self.0.capacity()).max(128));
            larger.extend_from_slice(&self.0);
            self.0 = Zeroizing::new(larger);
        }
        self.0.extend_from_slice(bytes);
        self
    }

    pub fn u8(&mut self, number: u8) -> &mut Self {
        self.bytes(&[number])
    }

    pub fn u32(&mut self, number: u32) -> &mut Self {
        self.bytes(&number.to_be_bytes())
    }

    pub fn u64(&mut self, number: u64) -> &mut Self {
        self.bytes(&number.to_be_bytes())
    }

    /// Writes a length or a count in four bytes. The limits keep all of them far smaller.
    pub fn count(&mut self, count: usize) -> &mut Self {
        self.u32(u32::try_from(count).unwrap_or(u32::MAX))
    }

    pub fn sized(&mut self, bytes: &[u8]) -> &mut Self {
        self.count(bytes.len()).bytes(bytes)
    }

    /// Writes the name of a user or device, which has at most 64 bytes.
    pub fn name(&mut self, name: &[u8]) -> &mut Self {
        self.u8(u8::try_from(name.len()).unwrap_or(u8::MAX)).bytes(name)
    }

    #[must_use]
    pub fn written(&self) -> &[u8] {
        &self.0
    }

    pub fn finish(&mut self) -> Vec<u8> {
        std::mem::take(&mut self.0)
    }
}

impl fmt::Debug for Reader<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Reader({})", self.layout)
    }
}

impl fmt::Debug for Writer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Writer({} bytes)", self.0.len())
    }
}
