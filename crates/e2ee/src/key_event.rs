//! The MLS content of a key event that creates or re-keys an MLS group. It follows the admissions, and all places here
//! count from its beginning.
//!
//! ```text
//! version 1 · length of the Commit 4 · length of the tree 4 · number of items 4
//! for each item: name 8 · length 4
//! Commit · ratchet tree · items
//! ```
//!
//! An item is a Welcome, whose name is the beginning of the device's public key, or a box, whose name is its [`BoxTag`].
//! Everybody looks only for their own, so clients of 0.2 take the boxes for Welcomes of other devices.
//!
//! A member reads only the Commit, and a new device only the tree and its own Welcome. A creation has no Commit, and a
//! re-key that adds nobody has no tree. The index is not authenticated: MLS authenticates the pieces to which it points.

use std::ops::Range;

use iris_types::limits::{KEY_EVENT_BYTES_MAX, MLS_GROUP_DEVICES_MAX, WELCOME_BYTES_MAX};

use crate::codec::{Malformed, Reader, VERSION, Writer};
use crate::crypto::{PublicKey, prefix, sha256};
use crate::user_key::BoxTag;

const LAYOUT: &str = "key event";
/// Size in bytes of an item in the index.
pub(crate) const ITEM_BYTES: usize = 12;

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
    items: Vec<([u8; 8], Range<usize>)>,
}

impl KeyEventIndex {
    /// Number of bytes that [`Self::length`] needs.
    pub const HEAD_BYTES: usize = 13;

    /// Returns the number of bytes that [`Self::decode`] needs, given the beginning of a key event.
    pub fn length(beginning: &[u8]) -> Result<usize, Malformed> {
        let [_, _, items] = head(&mut Reader::new(beginning, LAYOUT))?;
        Ok(Self::HEAD_BYTES + items * ITEM_BYTES)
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
        let mut index = Self { commit: next(commit), tree: next(tree), items: Vec::new() };
        for _ in 0..count {
            index.items.push((*reader.array()?, next(reader.count(WELCOME_BYTES_MAX)?)));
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
        self.item(prefix(&device.0))
    }

    /// Returns the place of a box.
    #[must_use]
    pub fn user_box(&self, tag: BoxTag) -> Option<Range<usize>> {
        self.item(tag.0)
    }

    /// Returns the names of all items. Those of Welcomes are among them, because nothing tells the two kinds apart.
    pub fn tags(&self) -> impl ExactSizeIterator<Item = BoxTag> {
        self.items.iter().map(|(name, _)| BoxTag(*name))
    }

    fn item(&self, name: [u8; 8]) -> Option<Range<usize>> {
        self.items.iter().find(|(known, _)| *known == name).map(|(_, place)| place.clone())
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

/// A Welcome or a box, with its name in the index.
pub(crate) struct Item {
    pub(crate) name: [u8; 8],
    pub(crate) bytes: Vec<u8>,
}

pub(crate) fn encode(commit: &[u8], tree: &[u8], items: &[Item]) -> Vec<u8> {
    let mut writer = Writer::default();
    writer.u8(VERSION).count(commit.len()).count(tree.len()).count(items.len());
    for item in items {
        writer.bytes(&item.name).count(item.bytes.len());
    }
    writer.bytes(commit).bytes(tree);
    for item in items {
        writer.bytes(&item.bytes);
    }
    writer.finish()
}

/// Returns `content` with further items behind its own.
pub(crate) fn append(content: &[u8], further: Vec<Item>) -> Result<Vec<u8>, Malformed> {
    let index = KeyEventIndex::decode(content, content.len())?;
    let piece = |place: &Range<usize>| content.get(place.clone()).unwrap_or_default();
    let present = index.items.iter().map(|(name, place)| Item { name: *name, bytes: piece(place).to_vec() });
    let items: Vec<Item> = present.chain(further).collect();
    Ok(encode(piece(&index.commit), piece(&index.tree), &items))
}
