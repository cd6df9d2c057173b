//! The index of a run: a tree whose lowest nodes list the blocks with rows. The root is in the run's last block
//! (`root.rs`).
//!
//! A node consists of a filter (`filter.rs`) and a block of rows (`block.rs`):
//!
//! ```text
//! v  length of the filter
//!    filter over the prefixes of all rows below the node (`prefix.rs`). Only the lowest nodes have one
//!    a row for each child. Key: the child's separator, which no row of the child is less than, and every row of earlier
//!    children is. Value: the child's number v, offset v, length v
//! ```

use bytes::Bytes;
use iris_server_limits::INDEX_BLOCK_BYTES;
use iris_types::BlockRef;

use crate::block::{BlockWriter, Malformed};
use crate::codec::{Reader, put_prefixed, put_varint};
use crate::filter::{self, FilterBits, PrefixHash};

/// A node of a run's index. Its children are further nodes or blocks of rows.
#[derive(Clone, Debug)]
pub(crate) struct Node {
    pub(crate) filter: Bytes,
    /// Encoded block with one row per child of the node, whose value is the child's position. If the whole run has only
    /// one block of rows, the top node holds that block here instead.
    pub(crate) rows: Bytes,
}

impl Node {
    pub(crate) fn open(bytes: &Bytes) -> Result<Self, Malformed> {
        let mut reader = Reader::new(bytes);
        let filter = reader.prefixed().ok_or(Malformed("a filter that is longer than its block"))?;
        Ok(Self { filter: bytes.slice_ref(filter), rows: bytes.slice(bytes.len() - reader.left()..) })
    }

    /// Returns `false` if the node's Bloom filter shows that no row below the node has this key prefix. Returns `true`
    /// if `prefix` is `None`.
    pub(crate) fn may_contain(&self, prefix: Option<PrefixHash>) -> bool {
        prefix.is_none_or(|prefix| filter::may_contain(&self.filter, prefix))
    }
}

/// Returns `true` if the filter of the encoded index node `node` shows that no row below the node has this prefix.
pub(crate) fn excludes(node: &[u8], prefix: PrefixHash) -> bool {
    Reader::new(node).prefixed().is_some_and(|filter| !filter::may_contain(filter, prefix))
}

/// Decodes the position of a child block of the index node `parent`. `value` is the value of the child's row in that
/// node.
pub(crate) fn read_child(parent: BlockRef, value: &[u8]) -> Result<BlockRef, Malformed> {
    let mut reader = Reader::new(value);
    let mut child = || {
        let (number, offset, length) = (reader.varint_u32()?, reader.varint()?, reader.varint_u32()?);
        Some(BlockRef { run: parent.run, number, offset, length })
    };
    // Children are written before their parent, so they have smaller numbers. This check prevents an endless chain of
    // references in forged blocks.
    child().filter(|child| child.number < parent.number).ok_or(Malformed("an index that names no block"))
}

/// Builder of the nodes of a run's index. It collects the children of one node at a time.
pub(crate) struct NodeWriter {
    bits: FilterBits,
    children: BlockWriter,
    prefixes: Vec<PrefixHash>,
    /// Key under which the parent node lists this node. It is greater than all keys of earlier nodes, and not greater
    /// than this node's first key.
    pub(crate) separator: Vec<u8>,
}

impl NodeWriter {
    pub(crate) fn new(bits: FilterBits) -> Self {
        Self { bits, children: BlockWriter::default(), prefixes: Vec::new(), separator: Vec::new() }
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.children.is_empty()
    }

    /// Returns `true` if the node stays within `INDEX_BLOCK_BYTES` when a child is added under the key `separator`.
    /// `prefixes` is the number of key prefixes that the child adds to the node's Bloom filter.
    pub(crate) fn has_room(&self, separator: &[u8], prefixes: usize) -> bool {
        let filter = filter::length(self.prefixes.len() + prefixes, self.bits);
        self.children.has_room(separator, &[0; CHILD_BYTES_MAX], INDEX_BLOCK_BYTES.saturating_sub(filter))
    }

    pub(crate) fn push(&mut self, separator: &[u8], child: BlockRef, prefixes: &mut Vec<PrefixHash>) {
        if self.is_empty() {
            self.separator = separator.to_vec();
        }
        let mut value = Vec::with_capacity(CHILD_BYTES_MAX);
        put_varint(&mut value, child.number.into());
        put_varint(&mut value, child.offset);
        put_varint(&mut value, child.length.into());
        self.children.push(separator, &value);
        self.prefixes.append(prefixes);
    }

    /// Appends the finished node to `into`, and starts an empty node.
    pub(crate) fn take(&mut self, into: &mut Vec<u8>) {
        self.children.finish(|children| put_node(into, &self.prefixes, self.bits, children));
        self.prefixes.clear();
    }
}

/// Upper bound of the encoded size of a child block's position in bytes: three varints of at most 5 bytes each.
const CHILD_BYTES_MAX: usize = 15; // layout

pub(crate) fn put_node(into: &mut Vec<u8>, prefixes: &[PrefixHash], bits: FilterBits, rows: &[u8]) {
    put_prefixed(into, &filter::build(prefixes, bits));
    into.extend_from_slice(rows);
}
