//! Encrypts a file part by part, and decrypts it.
//!
//! The file is padded with zeros like a message, and cut into parts that have 1 MiB with their tags. Each part is
//! encrypted by STREAM, whose nonce has the part's number and marks the last part. Every member knows the key, so only
//! the hash of the ciphertext, which the author signs, proves the content.

use iris_types::limits::{FILE_BYTES_MAX, FILE_PART_BYTES};

use crate::crypto::{RunningHash, TAG_BYTES, open_part, seal_part};
use crate::message::padded;
use crate::secret::Secret;

/// Length of the padded plaintext of each part but the last.
const PLAIN_PART_BYTES: usize = FILE_PART_BYTES - TAG_BYTES;

/// Key of one file. It must never encrypt other bytes, because the nonces of all files are the same.
#[derive(Clone, Debug)]
pub struct FileKey(Secret);

/// Reason why a file cannot be encrypted or decrypted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum FileError {
    #[error("a file has at most {} MiB: send a smaller one", FILE_BYTES_MAX >> 20)]
    TooLarge,
    #[error("the file has changed while it was read: send it again")]
    Changed,
    #[error("the file is damaged, or is not the one that was sent: ask its sender to send it again")]
    Damaged,
}

/// The lengths of a file and its parts.
#[derive(Clone, Copy, Debug)]
pub struct FileLayout {
    size: usize,
    padded_size: usize,
}

/// Encrypts the parts of a file in their order.
#[derive(Debug)]
pub struct PartSealer(Progress);

/// Decrypts the parts of a file in their order.
#[derive(Debug)]
pub struct PartOpener(Progress);

#[derive(Debug)]
struct Progress {
    key: FileKey,
    layout: FileLayout,
    /// Number of the next part.
    next: u32,
    /// Hash of the encrypted parts so far.
    hash: RunningHash,
}

impl FileKey {
    #[must_use]
    pub fn from_bytes(bytes: &[u8; 32]) -> Self {
        Self(Secret::new(bytes))
    }

    #[must_use]
    pub fn as_bytes(&self) -> &[u8; 32] {
        self.0.bytes()
    }
}

impl PartialEq for FileKey {
    fn eq(&self, other: &Self) -> bool {
        self.as_bytes() == other.as_bytes()
    }
}

impl Eq for FileKey {}

impl FileError {
    /// Returns the name that this error has in JSON.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::TooLarge => "file_too_large",
            Self::Changed => "file_changed",
            Self::Damaged => "file_damaged",
        }
    }
}

impl FileLayout {
    /// Returns the layout of a file of `size` bytes. An empty file has one part, too.
    pub fn new(size: u64) -> Result<Self, FileError> {
        if size > FILE_BYTES_MAX {
            return Err(FileError::TooLarge);
        }
        let size = size as usize;
        Ok(Self { size, padded_size: padded(size.max(1)) })
    }

    #[must_use]
    pub const fn parts(self) -> u32 {
        self.padded_size.div_ceil(PLAIN_PART_BYTES) as u32
    }

    /// Returns the length of all encrypted parts together.
    #[must_use]
    pub const fn sealed_size(self) -> u64 {
        (self.padded_size + self.parts() as usize * TAG_BYTES) as u64
    }
}

impl Progress {
    fn new(key: FileKey, layout: FileLayout) -> Self {
        Self { key, layout, next: 0, hash: RunningHash::default() }
    }

    /// Returns the number of the first `length` bytes of the padded file that belong to the next part.
    fn share_of(&self, length: usize) -> usize {
        length.saturating_sub(self.next as usize * PLAIN_PART_BYTES).min(PLAIN_PART_BYTES)
    }

    const fn is_last(&self) -> bool {
        self.next + 1 == self.layout.parts()
    }

    const fn is_done(&self) -> bool {
        self.next == self.layout.parts()
    }

    fn advance(&mut self, sealed: &[u8]) {
        self.hash.add(sealed);
        self.next += 1;
    }
}

impl PartSealer {
    #[must_use]
    pub fn new(key: FileKey, layout: FileLayout) -> Self {
        Self(Progress::new(key, layout))
    }

    /// Returns the number of the file's bytes in the next part, which is 0 for mere padding. `None` after the last part.
    #[must_use]
    pub fn next_bytes(&self) -> Option<usize> {
        (!self.0.is_done()).then(|| self.0.share_of(self.0.layout.size))
    }

    /// Encrypts the next part. `bytes` has the length that [`Self::next_bytes`] returns.
    pub fn seal(&mut self, bytes: &[u8]) -> Result<Vec<u8>, FileError> {
        if self.next_bytes() != Some(bytes.len()) {
            return Err(FileError::Changed);
        }
        let progress = &mut self.0;
        let length = progress.share_of(progress.layout.padded_size);
        let mut part = Vec::with_capacity(length + TAG_BYTES);
        part.extend_from_slice(bytes);
        part.resize(length, 0);
        seal_part(&progress.key.0, progress.next, progress.is_last(), &mut part);
        progress.advance(&part);
        Ok(part)
    }

    /// Returns the key and the SHA-256 of the ciphertext, after the last part.
    pub fn finish(self) -> Result<(FileKey, [u8; 32]), FileError> {
        if self.0.is_done() { Ok((self.0.key, self.0.hash.finish())) } else { Err(FileError::Changed) }
    }
}

impl PartOpener {
    #[must_use]
    pub fn new(key: FileKey, layout: FileLayout) -> Self {
        Self(Progress::new(key, layout))
    }

    /// Decrypts the next part, and returns it without padding. The bytes are unproven until [`Self::finish`].
    pub fn open(&mut self, sealed: &[u8]) -> Result<Vec<u8>, FileError> {
        let progress = &mut self.0;
        if progress.is_done() || sealed.len() != progress.share_of(progress.layout.padded_size) + TAG_BYTES {
            return Err(FileError::Damaged);
        }
        let part = open_part(&progress.key.0, progress.next, progress.is_last(), sealed);
        let mut part = part.ok_or(FileError::Damaged)?;
        part.truncate(progress.share_of(progress.layout.size));
        progress.advance(sealed);
        Ok(part)
    }

    /// Checks that no part is missing, and that the ciphertext has the SHA-256 `hash`.
    pub fn finish(self, hash: &[u8; 32]) -> Result<(), FileError> {
        if self.0.is_done() && self.0.hash.finish() == *hash { Ok(()) } else { Err(FileError::Damaged) }
    }
}
