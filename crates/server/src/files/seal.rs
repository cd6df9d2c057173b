//! Computes the seal of a file from its parts, and compares parts with it.

use std::collections::BTreeMap;

use anyhow::Result;
use aws_lc_rs::digest::{SHA256, digest};
use bytes::Bytes;
use iris_server_limits::FILE_PARTS_MAX;
use iris_types::files::StoredFile;
use iris_types::limits::FILE_PART_BYTES;
use iris_worker::Seal;

use super::blocking::PartName;

pub(crate) type Hash = [u8; 32];

/// The lengths in bytes of the parts that a place has of one file, by their numbers.
pub(crate) type Sizes = BTreeMap<u32, u64>;

/// A place with parts: a file store, or the folder that backups share. An error means that the place as a whole fails.
pub(crate) trait Parts {
    /// Lists the parts of a file without reading them. The file's `size`, if it is known, may shorten the search.
    fn sizes(&self, file: StoredFile, size: Option<u64>) -> Result<Sizes>;

    /// Returns `None` if the part is missing, or if the place itself knows that it is damaged.
    fn read(&self, name: PartName) -> Result<Option<Bytes>>;

    /// Writes a part that is missing, durably.
    fn add(&self, name: PartName, bytes: Bytes) -> Result<()>;

    /// Replaces a damaged part by bytes that match the seal.
    fn replace(&self, name: PartName, bytes: Bytes) -> Result<()>;
}

/// A file whose right contents are known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct SealedFile {
    pub(crate) stored: StoredFile,
    pub(crate) size: u64,
    pub(crate) seal: Seal,
}

impl SealedFile {
    /// Reads a file in `place`, and computes its seal. Returns `None` if a part is missing or has another length.
    pub(crate) fn read(place: &dyn Parts, stored: StoredFile, size: u64) -> Result<Option<Self>> {
        if !is_complete(&place.sizes(stored, Some(size))?, size) {
            return Ok(None);
        }
        let mut hashes = Vec::new();
        for (part, length) in lengths(size) {
            match read_exact(place, (stored, part), length)? {
                Some(bytes) => hashes.push(hash(&bytes)),
                None => return Ok(None),
            }
        }
        Ok(Some(Self { stored, size, seal: seal_of(&hashes) }))
    }

    /// Returns `true` if `place` has all parts with their right lengths. Reads none.
    pub(crate) fn seems_whole(&self, place: &dyn Parts) -> Result<bool> {
        Ok(is_complete(&place.sizes(self.stored, Some(self.size))?, self.size))
    }

    /// Reads all parts in `place`, and returns `true` if they match the seal.
    pub(crate) fn is_whole(&self, place: &dyn Parts) -> Result<bool> {
        Ok(Self::read(place, self.stored, self.size)? == Some(*self))
    }
}

/// Returns the number and the length of each part of a file of `size` bytes.
pub(crate) fn lengths(size: u64) -> impl Iterator<Item = (u32, u64)> {
    let starts = (0..size).step_by(FILE_PART_BYTES).take(FILE_PARTS_MAX as usize);
    (0..).zip(starts.map(move |start| (size - start).min(FILE_PART_BYTES as u64)))
}

/// Reads a part, and returns it if it has this `length`.
pub(crate) fn read_exact(place: &dyn Parts, name: PartName, length: u64) -> Result<Option<Bytes>> {
    Ok(place.read(name)?.filter(|bytes| bytes.len() as u64 == length))
}

pub(crate) fn hash(bytes: &[u8]) -> Hash {
    let mut hash = Hash::default();
    hash.copy_from_slice(digest(&SHA256, bytes).as_ref());
    hash
}

pub(crate) fn seal_of(hashes: &[Hash]) -> Seal {
    Seal(hash(hashes.as_flattened()))
}

fn is_complete(sizes: &Sizes, size: u64) -> bool {
    lengths(size).all(|(part, length)| sizes.get(&part) == Some(&length))
}
