//! Builds runs from sorted rows.

use bytes::Bytes;
use iris_server_limits::RUN_BYTES_MAX;
use iris_types::{BlockRef, RunName};

use crate::block::BlockWriter;
use crate::compression::{Packer, pack, pack_plain, unpack};
use crate::filter::{FilterBits, PrefixHash};
use crate::index::{NodeWriter, put_node};
use crate::key::shared_bytes;
use crate::prefix::prefix_of;
use crate::{BlockError, BlockKind, Blocks, RunMeta, Table, Window, root};

/// A complete run in memory that is not written to the store yet.
#[derive(Clone, Debug)]
pub struct BuiltRun {
    pub meta: RunMeta,
    pub blocks: Vec<Bytes>,
}

/// Reads blocks of the run from memory, so that a new run can be opened before it is written.
impl Blocks for BuiltRun {
    fn read(&self, blocks: &[BlockRef], _kind: BlockKind) -> Vec<Result<Bytes, BlockError>> {
        let read = |block: &BlockRef| {
            let found =
                if block.run == self.meta.name { self.blocks.get(block.number as usize) } else { None };
            unpack(found.ok_or(BlockError::Missing)?)
        };
        blocks.iter().map(read).collect()
    }
}

/// Function that returns a new name for a run at each call.
pub(crate) type RunNames<'a> = dyn FnMut() -> RunName + 'a;

/// Builds runs from rows in strictly ascending order of their keys. Many rows become several runs of the same age,
/// called parts, with ascending keys.
pub(crate) struct RunBuilder {
    /// Template for the metadata of the next run. Its name is all zeros, and is replaced when the run gets its first
    /// row.
    next: RunMeta,
    bits: FilterBits,
    part: Option<PartBuilder>,
}

impl RunBuilder {
    pub(crate) const fn new(table: Table, window: Window, level: u8, age: u64, bits: FilterBits) -> Self {
        let name = RunName([0; 16]);
        let next =
            RunMeta { name, table, window, level, age, part: 0, blocks: 0, bytes: 0, root_bytes: 0, rows: 0 };
        Self { next, bits, part: None }
    }

    /// Adds a row. If the current run is full, returns it and begins a new run with this row, named by `names`.
    /// Otherwise returns `None`.
    pub(crate) fn push(&mut self, names: &mut RunNames<'_>, key: &[u8], value: &[u8]) -> Option<BuiltRun> {
        let finished = self.part.take_if(|part| part.is_full(key, value)).map(PartBuilder::finish);
        let part = self.part.get_or_insert_with(|| {
            let meta = RunMeta { name: names(), ..self.next };
            self.next.part += 1;
            PartBuilder::new(meta, self.bits)
        });
        part.push(key, value);
        finished
    }

    /// Finishes and returns the run that is being filled, or `None` if no row was ever added.
    pub(crate) fn finish(self) -> Option<BuiltRun> {
        self.part.map(PartBuilder::finish)
    }
}

/// Builds one run of at most about `RUN_BYTES_MAX` bytes.
pub(crate) struct PartBuilder {
    meta: RunMeta,
    bits: FilterBits,
    blocks: Vec<Bytes>,
    /// Block of rows that is being filled. The run's index will list it under the key `separator`, and add the key
    /// prefixes in `prefixes` to its Bloom filter.
    rows: BlockWriter,
    separator: Vec<u8>,
    prefixes: Vec<PrefixHash>,
    /// Number of bytes that a key has to share with the last one to have the same prefix, which is not hashed again.
    prefix_bytes: usize,
    /// Nodes of the run's index that are being filled. `lower` lists blocks of rows, and `upper` lists finished nodes
    /// of the lower level.
    lower: NodeWriter,
    upper: NodeWriter,
    first_key: Vec<u8>,
    packer: Packer,
}

impl PartBuilder {
    pub(crate) fn new(meta: RunMeta, bits: FilterBits) -> Self {
        Self {
            meta,
            bits,
            blocks: Vec::new(),
            rows: BlockWriter::default(),
            separator: Vec::new(),
            prefixes: Vec::new(),
            prefix_bytes: usize::MAX,
            lower: NodeWriter::new(bits),
            upper: NodeWriter::new(bits),
            first_key: Vec::new(),
            packer: Packer::default(),
        }
    }

    fn has_room_in_block(&self, key: &[u8], value: &[u8]) -> bool {
        self.rows.is_empty() || self.rows.has_room(key, value, self.meta.table.block_bytes())
    }

    fn is_full(&self, key: &[u8], value: &[u8]) -> bool {
        !self.has_room_in_block(key, value) && self.meta.bytes + self.rows.length() as u64 >= RUN_BYTES_MAX
    }

    pub(crate) fn push(&mut self, key: &[u8], value: &[u8]) {
        if !self.has_room_in_block(key, value) {
            self.close_rows();
        }
        if self.meta.rows == 0 {
            self.first_key.extend_from_slice(key);
        } else if self.rows.is_empty() {
            let shared = shared_bytes(self.rows.last_key(), key);
            self.separator.clear();
            self.separator.extend(key.iter().take(shared + 1));
        }
        // The first key of a block shares nothing, so the filter gets all prefixes of each block.
        let shared = self.rows.push(key, value);
        if shared < self.prefix_bytes
            && let Some(prefix) = prefix_of(self.meta.table, key)
        {
            // A key that is all prefix may be the start of a longer prefix.
            self.prefix_bytes = if prefix.len() < key.len() { prefix.len() } else { usize::MAX };
            let hash = PrefixHash::of(prefix);
            if self.prefixes.last() != Some(&hash) {
                self.prefixes.push(hash);
            }
        }
        self.meta.rows += 1;
    }

    pub(crate) fn finish(mut self) -> BuiltRun {
        let mut node = Vec::new();
        let levels = if self.blocks.is_empty() {
            self.rows.finish(|rows| put_node(&mut node, &self.prefixes, self.bits, rows));
            0
        } else {
            self.close_rows();
            if self.upper.is_empty() {
                self.lower.take(&mut node);
                1
            } else {
                self.close_lower();
                self.upper.take(&mut node);
                2
            }
        };
        let mut root = root::encode(&self.meta, &self.first_key, self.rows.last_key(), levels);
        root.append(&mut node);
        self.meta.root_bytes = self.store(pack(&root)).length;
        BuiltRun { meta: self.meta, blocks: self.blocks }
    }

    fn close_rows(&mut self) {
        let rows = self.rows.finish(|rows| self.packer.pack(rows));
        let block = self.store(rows);
        if !self.lower.is_empty() && !self.lower.has_room(&self.separator, self.prefixes.len()) {
            self.close_lower();
        }
        self.lower.push(&self.separator, block, &mut self.prefixes);
    }

    fn close_lower(&mut self) {
        let mut node = Vec::new();
        self.lower.take(&mut node);
        // Most of the node is a filter, whose bits are random.
        let block = self.store(pack_plain(&node));
        self.upper.push(&self.lower.separator, block, &mut Vec::new());
    }

    fn store(&mut self, stored: Bytes) -> BlockRef {
        let meta = &mut self.meta;
        let length = stored.len() as u32;
        let block = BlockRef { run: meta.name, number: meta.blocks, offset: meta.bytes, length };
        meta.blocks += 1;
        meta.bytes += u64::from(length);
        self.blocks.push(stored);
        block
    }
}
