//! The root of a run. It is in the run's last block, describes the run, and contains the top node of the index.
//!
//! ```text
//! 2  version of the layout, big-endian
//! 1  table
//! v  window
//! v  number of rows
//! v  length of the first key, and the key
//! v  length of the last key, and the key
//! 1  levels of the index: 0 if all rows fit into one block, so that the node contains them itself
//!    node (`index.rs`) up to the end
//! ```

use bytes::Bytes;
use iris_server_limits::{REPLACED_ROOT_FILTER_BYTES_MAX, ROOT_FILTER_BYTES_MAX, ROOT_INDEX_BYTES_MAX};
use iris_types::BlockRef;

use crate::RunMeta;
use crate::block::{Malformed, Rows};
use crate::codec::{Reader, put_prefixed, put_varint};
use crate::cursor::KeyRange;
use crate::filter::{KeptFilter, PrefixHash};
use crate::index::{Node, read_child};
use crate::key::Head;

/// Version of the layout of runs. It is the same in all formats so far.
const LAYOUT: u16 = 1;
/// Maximum number of levels in the index of a run. Two levels are enough for the largest run.
const LEVELS_MAX: u8 = 2; // layout
const TOO_SHORT: Malformed = Malformed("a root that is too short");

/// The part of a run's root that stays in memory: the run's key range and, for a small run, its Bloom filter and index.
#[derive(Debug)]
pub(crate) struct Root {
    pub(crate) first_key: Box<[u8]>,
    pub(crate) last_key: Box<[u8]>,
    pub(crate) levels: u8,
    /// Bloom filter over the prefixes of all keys in the run. Only small runs have it here. For other runs it is empty
    /// and excludes no prefix, because their filters are in the nodes of the index.
    pub(crate) filter: KeptFilter,
    /// Encoded children of the top node of the index, if they are few and the node has no filter besides `filter`. A
    /// lookup then need not read the run's last block.
    pub(crate) index: Option<Bytes>,
    /// Offset of the top node of the index in the run's last block.
    pub(crate) node_at: usize,
    /// Nodes of the lower level of the index, so that a lookup goes straight to the one filter
    /// that it needs. Empty unless the index has two levels and the table has the state of users or conversations.
    children: Box<[Child]>,
}

impl Root {
    /// Decodes the last block of a run, which is at `at`, and checks that it belongs to the run that `meta` describes.
    /// Returns the root and the top node of the run's index.
    pub(crate) fn read(meta: &RunMeta, at: BlockRef, block: &Bytes) -> Result<(Self, Node), Malformed> {
        let mut reader = Reader::new(block);
        if reader.u16().ok_or(TOO_SHORT)? != LAYOUT {
            return Err(Malformed("the run was written by a newer version"));
        }
        let mut read = || {
            let found = (reader.u8()?, reader.varint()?, reader.varint()?);
            Some((found, reader.prefixed()?, reader.prefixed()?, reader.u8()?))
        };
        let (found, first_key, last_key, levels) = read().ok_or(TOO_SHORT)?;
        if found != (meta.table.number(), meta.window.0.into(), meta.rows) {
            return Err(Malformed("the root of another run"));
        }
        if first_key > last_key || levels > LEVELS_MAX {
            return Err(Malformed("a root that contradicts itself"));
        }
        let node_at = block.len() - reader.left();
        let node = Node::open(&block.slice(node_at..))?;
        let bytes_max =
            if meta.table.is_replaced() { REPLACED_ROOT_FILTER_BYTES_MAX } else { ROOT_FILTER_BYTES_MAX };
        let is_kept = levels < 2 && node.filter.len() <= bytes_max;
        let filter = if is_kept { KeptFilter::copy_of(&node.filter) } else { KeptFilter::default() };
        let is_small = (is_kept || node.filter.is_empty()) && node.rows.len() <= ROOT_INDEX_BYTES_MAX;
        let index = (levels > 0 && is_small).then(|| Bytes::copy_from_slice(&node.rows));
        let children =
            if levels == 2 && meta.table.is_replaced() { children(at, &node)? } else { Box::default() };
        let (first_key, last_key) = (first_key.into(), last_key.into());
        Ok((Self { first_key, last_key, levels, filter, index, node_at, children }, node))
    }

    /// Returns the node of the lower level of the index that has all rows of a range. `None` if the range may have rows
    /// below several nodes, or if the nodes are not listed in memory.
    pub(crate) fn only_child_for(&self, keys: KeyRange<'_>) -> Option<BlockRef> {
        // Keys with equal heads may be in any order, so only strict comparisons count.
        let (from, to) = (Head::of(keys.from), Head::of(keys.to?));
        let after = self.children.partition_point(|(separator, _)| *separator < from);
        let (_, child) = self.children.get(after.checked_sub(1)?)?;
        self.children.get(after).is_none_or(|(next, _)| to < *next).then_some(*child)
    }

    /// Decodes the top node of the run's index from `block`, the last block of the run.
    pub(crate) fn node(&self, block: &Bytes) -> Result<Node, Malformed> {
        Node::open(&block.slice_ref(block.get(self.node_at..).ok_or(TOO_SHORT)?))
    }

    /// Returns `false` if the root's Bloom filter shows that the run has no row with this key prefix. Returns `true` if
    /// `prefix` is `None`.
    pub(crate) fn may_contain(&self, prefix: Option<PrefixHash>) -> bool {
        self.filter.may_contain(prefix)
    }

    /// Returns the memory that the root takes, in bytes.
    pub(crate) fn bytes(&self) -> usize {
        let index = self.index.as_ref().map_or(0, Bytes::len) + size_of_val(&*self.children);
        size_of::<Self>() + self.first_key.len() + self.last_key.len() + self.filter.bytes() + index
    }
}

/// A node of the lower level of an index: the head of its separator, and its position in the run.
type Child = (Head, BlockRef);

/// Decodes the children of the top node of an index, which is in the block at `at`.
fn children(at: BlockRef, node: &Node) -> Result<Box<[Child]>, Malformed> {
    let (mut row, mut children) = (Rows::first(node.rows.clone())?, Vec::new());
    loop {
        children.push((Head::of(row.key()), read_child(at, row.value())?));
        if !row.next()? {
            return Ok(children.into());
        }
    }
}

/// Encodes the root without the top node of the index, which the caller appends.
pub(crate) fn encode(meta: &RunMeta, first_key: &[u8], last_key: &[u8], levels: u8) -> Vec<u8> {
    let mut bytes = LAYOUT.to_be_bytes().to_vec();
    bytes.push(meta.table.number());
    put_varint(&mut bytes, meta.window.0.into());
    put_varint(&mut bytes, meta.rows);
    put_prefixed(&mut bytes, first_key);
    put_prefixed(&mut bytes, last_key);
    bytes.push(levels);
    bytes
}

#[cfg(test)]
mod tests {
    use iris_types::RunName;

    use super::*;

    #[test]
    fn no_child_is_chosen_if_only_the_ends_of_long_keys_decide() {
        let long = |end: u8| [&[b'm'; 40][..], &[end]].concat();
        let at = |number| BlockRef { run: RunName([0; 16]), number, offset: 0, length: 0 };
        let children = Box::new([(Head::of(b""), at(0)), (Head::of(&long(5)), at(1))]);
        let (first_key, last_key, filter) = Default::default();
        let root = Root { first_key, last_key, levels: 2, filter, index: None, node_at: 0, children };
        let child = |from: &[u8], to: &[u8]| root.only_child_for(KeyRange { from, to: Some(to) });
        assert_eq!([child(b"a", b"b"), child(b"x", b"y")], [Some(at(0)), Some(at(1))]);
        assert_eq!([child(b"a", &long(7)), child(&long(1), &long(2)), child(&long(6), &long(7))], [None; 3]);
    }
}
