//! The MLS content of a key event that creates or re-keys an MLS group. It follows the admissions, and all places here
//! count from its beginning.
//!
//! ```text
//! version 1 · length of the Commit 4 · length of the tree 4 · number of Welcomes 4
//! for each Welcome: beginning of the device's public key 8 · length 4
//! Commit · ratchet tree · Welcomes
//! ```
//!
//! A member reads only the Commit, and a new device only the tree and its own Welcome. A creation has no Commit, and a
//! re-key that adds nobody has no tree. The index is not authenticated: MLS authenticates the pieces to which it points.

use std::ops::Range;

use iris_types::limits::{KEY_EVENT_BYTES_MAX, MLS_GROUP_DEVICES_MAX, WELCOME_BYTES_MAX};

use crate::codec::{Malformed, Reader, VERSION, Writer};
use crate::crypto::{PublicKey, prefix, sha256};

const LAYOUT: &str = "key event";
const ITEM_BYTES: usize = 12;

/// SHA-256 of the bytes of a key event. A device recognises its own key event by it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeyEventHash(pub [u8; 32]);

impl KeyEventHash {
    #[must_use]
    pub fn of(key_event: &[u8]) -> Self {
        Self(sha256(key_event))
    }
}

/// Places of the pieces of a key event. All are within its length.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyEventIndex {
    commit: Range<usize>,
    tree: Range<usize>,
    welcomes: Vec<([u8; 8], Range<usize>)>,
}

impl KeyEventIndex {
    /// Number of bytes that [`Self::length`] needs.
    pub const HEAD_BYTES: usize = 13;

    /// Returns the number of bytes that [`Self::decode`] needs, given the beginning of a key event.
    pub fn length(beginning: &[u8]) -> Result<usize, Malformed> {
        let [_, _, welcomes] = head(&mut Reader::new(beginning, LAYOUT))?;
        Ok(Self::HEAD_BYTES + welcomes * ITEM_BYTES)
    }

    /// Reads the index from the beginning of a key event that has `length` bytes in all.
    pub fn decode(beginning: &[u8], length: usize) -> Result<Self, Malformed> {
        let mut end = Self::length(beginning)?;
        let mut next = |length: usize| {
            end += length;
            end - length..end
        };
        let mut reader = Reader::new(beginning, LAYOUT);
        let [commit, tree, count] = head(&mut reader)?;
        let mut index = Self { commit: next(commit), tree: next(tree), welcomes: Vec::new() };
        for _ in 0..count {
            index.welcomes.push((*reader.array()?, next(reader.count(WELCOME_BYTES_MAX)?)));
        }
        reader.require(end == length && length <= KEY_EVENT_BYTES_MAX).map(|()| index)
    }

    /// Returns the place of the Commit. `None` if the key event creates an MLS group.
    #[must_use]
    pub fn commit(&self) -> Option<Range<usize>> {
        (!self.commit.is_empty()).then(|| self.commit.clone())
    }

    #[must_use]
    pub fn tree(&self) -> Range<usize> {
        self.tree.clone()
    }

    /// Returns the place of a device's Welcome. A device that has one joins, also if it was a member before.
    #[must_use]
    pub fn welcome(&self, device: &PublicKey) -> Option<Range<usize>> {
        self.welcomes.iter().find(|(key, _)| *key == prefix(&device.0)).map(|(_, place)| place.clone())
    }
}

fn head(reader: &mut Reader<'_>) -> Result<[usize; 3], Malformed> {
    reader.version()?;
    Ok([
        reader.count(KEY_EVENT_BYTES_MAX)?,
        reader.count(KEY_EVENT_BYTES_MAX)?,
        reader.count(MLS_GROUP_DEVICES_MAX)?,
    ])
}

pub(crate) fn encode(commit: &[u8], tree: &[u8], welcomes: &[(PublicKey, Vec<u8>)]) -> Vec<u8> {
    let mut writer = Writer::default();
    writer.u8(VERSION).count(commit.len()).count(tree.len()).count(welcomes.len());
    for (device, welcome) in welcomes {
        writer.bytes(&prefix::<8>(&device.0)).count(welcome.len());
    }
    writer.bytes(commit).bytes(tree);
    for (_, welcome) in welcomes {
        writer.bytes(welcome);
    }
    writer.finish()
}
