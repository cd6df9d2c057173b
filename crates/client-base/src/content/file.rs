//! The description of a file in a message, and the encryption of the file's parts.

use std::fmt;

use bytes::Bytes;
use iris_e2ee::{FileError, FileKey, FileLayout, PartOpener, PartSealer};
use iris_types::FileId;

use super::file_name::clean_file_name;
use super::media_type::clean_media_type;

/// A file as its message describes it. Everything but the hash is the sender's claim.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct FileInfo {
    pub id: FileId,
    pub key: FileKey,
    /// Length in bytes before the encryption.
    pub size: u64,
    /// SHA-256 of all encrypted parts.
    pub hash: [u8; 32],
    /// Result of [`clean_file_name`].
    pub name: String,
    /// Type that the sender claims. Show a file only with the type of [`crate::safe_media_type`].
    pub media_type: String,
    /// Width of a picture in pixels.
    pub width: Option<u32>,
    /// Height of a picture in pixels.
    pub height: Option<u32>,
    /// Length of a sound.
    pub duration_ms: Option<u32>,
    /// A small JPEG, PNG, WebP or GIF.
    pub thumbnail: Option<Bytes>,
}

/// Encrypts a file part by part. Store the parts and upload them from there, because a key encrypts only once.
#[derive(Debug)]
pub struct FileSealer {
    id: FileId,
    size: u64,
    sealed_size: u64,
    parts: PartSealer,
}

/// Decrypts a file part by part. Show or save nothing before [`Self::finish`] has succeeded.
#[derive(Debug)]
pub struct FileOpener {
    hash: [u8; 32],
    /// An error if the description has an impossible size.
    parts: Result<PartOpener, FileError>,
}

impl FileInfo {
    /// Returns the length in bytes of all encrypted parts together.
    #[must_use]
    pub fn sealed_size(&self) -> u64 {
        FileLayout::new(self.size).map_or(0, FileLayout::sealed_size)
    }

    /// Returns the number of encrypted parts.
    #[must_use]
    pub fn parts(&self) -> u32 {
        FileLayout::new(self.size).map_or(0, FileLayout::parts)
    }
}

/// Writes id and size, never the name or the key.
impl fmt::Debug for FileInfo {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("FileInfo").field("id", &self.id).field("size", &self.size).finish_non_exhaustive()
    }
}

impl FileSealer {
    /// Begins a file of `size` bytes. `random` becomes its key and id, and has to come from the operating system's generator.
    ///
    /// # Errors
    /// [`FileError::TooLarge`].
    pub fn new(random: &[u8; 48], size: u64) -> Result<Self, FileError> {
        let layout = FileLayout::new(size)?;
        let key = FileKey::from_bytes(&std::array::from_fn(|at| random[at]));
        let id = FileId::from_bytes(std::array::from_fn(|at| random[32 + at]));
        Ok(Self { id, size, sealed_size: layout.sealed_size(), parts: PartSealer::new(key, layout) })
    }

    #[must_use]
    pub const fn id(&self) -> FileId {
        self.id
    }

    /// Returns the length in bytes of all encrypted parts together.
    #[must_use]
    pub const fn sealed_size(&self) -> u64 {
        self.sealed_size
    }

    /// Returns the number of the file's bytes in the next part, which is 0 for mere padding. `None` after the last part.
    #[must_use]
    pub fn next_bytes(&self) -> Option<usize> {
        self.parts.next_bytes()
    }

    /// Encrypts the next part.
    ///
    /// # Errors
    /// [`FileError::Changed`] unless `bytes` has the length that [`Self::next_bytes`] returns.
    pub fn seal(&mut self, bytes: &[u8]) -> Result<Vec<u8>, FileError> {
        self.parts.seal(bytes)
    }

    /// Returns the description of the file, with a cleaned name and type.
    ///
    /// # Errors
    /// [`FileError::Changed`] if parts are missing.
    pub fn finish(self, name: &str, media_type: &str) -> Result<FileInfo, FileError> {
        let (key, hash) = self.parts.finish()?;
        Ok(FileInfo {
            id: self.id,
            key,
            size: self.size,
            hash,
            name: clean_file_name(name),
            media_type: clean_media_type(media_type).to_owned(),
            width: None,
            height: None,
            duration_ms: None,
            thumbnail: None,
        })
    }
}

impl FileOpener {
    #[must_use]
    pub fn new(file: &FileInfo) -> Self {
        let parts = FileLayout::new(file.size).map(|layout| PartOpener::new(file.key.clone(), layout));
        Self { hash: file.hash, parts }
    }

    /// Decrypts the next part, and returns it without padding.
    ///
    /// # Errors
    /// [`FileError::Damaged`] if the bytes are not that part.
    pub fn open(&mut self, sealed: &[u8]) -> Result<Vec<u8>, FileError> {
        self.parts.as_mut().map_err(|error| *error)?.open(sealed)
    }

    /// Checks that the parts were complete, and were those that the author has signed.
    ///
    /// # Errors
    /// [`FileError::Damaged`] otherwise.
    pub fn finish(self) -> Result<(), FileError> {
        self.parts?.finish(&self.hash)
    }
}
