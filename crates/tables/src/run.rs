//! Reads one run: its root, and the value of a single key.

use std::sync::{Arc, OnceLock};

use bytes::Bytes;
use iris_types::BlockRef;

use crate::block::{Malformed, Rows};
use crate::cursor::{Cursor, KeyRange, Range};
use crate::filter::PrefixHash;
use crate::index::{Node, excludes, read_child};
use crate::root::Root;
use crate::sequence::Sequence;
use crate::{BlockKind, Blocks, BuiltRun, Direction, RunMeta, TableError};

/// A run that a manifest lists. Its root, which contains the top of its index, is read at the first use.
#[derive(Debug)]
pub(crate) struct Run {
    pub(crate) meta: RunMeta,
    root: OnceLock<Root>,
}

/// A run that was just written to the store. It usually keeps its decoded root, so that the first lookup need not read
/// it from the store.
#[derive(Clone, Debug)]
pub struct WrittenRun(pub(crate) Arc<Run>);

impl WrittenRun {
    #[must_use]
    pub fn meta(&self) -> &RunMeta {
        &self.0.meta
    }
}

impl From<&BuiltRun> for WrittenRun {
    fn from(built: &BuiltRun) -> Self {
        let run = Run::new(built.meta);
        // A new run has a valid root. If that were not so, reading the root from the store would return the error.
        let _ = run.root(built);
        Self(Arc::new(run))
    }
}

/// Creates the run without its root. The root is read from the store at the first use.
impl From<RunMeta> for WrittenRun {
    fn from(meta: RunMeta) -> Self {
        Self(Arc::new(Run::new(meta)))
    }
}

impl Run {
    pub(crate) const fn new(meta: RunMeta) -> Self {
        Self { meta, root: OnceLock::new() }
    }

    pub(crate) fn known_root(&self) -> Option<&Root> {
        self.root.get()
    }

    pub(crate) fn root(&self, blocks: &dyn Blocks) -> Result<&Root, TableError> {
        match self.root.get() {
            Some(root) => Ok(root),
            None => self.open(blocks).map(|(root, _)| root),
        }
    }

    /// Returns `true` if a filter in memory, in the root or in the cache, shows that the run has no row of the range.
    /// Reads nothing, so `false` may also mean that the filter is not in memory.
    pub(crate) fn is_excluded(&self, range: Range<'_>, blocks: &dyn Blocks) -> bool {
        // Without the root or a prefix, no filter can be asked.
        let (Some(root), Some(prefix)) = (self.root.get(), range.prefix) else { return false };
        if root.filter.bytes() > 0 {
            return !root.may_contain(range.prefix);
        }
        let node = if root.levels < 2 {
            Some((self.last_block(), root.node_at))
        } else {
            root.only_child_for(range.keys).map(|child| (child, 0))
        };
        node.is_some_and(|(at, offset)| {
            blocks.test_cached(at, &|block| block.get(offset..).is_some_and(|node| excludes(node, prefix)))
        })
    }

    /// Returns the position of the last block, which contains the root.
    pub(crate) const fn last_block(&self) -> BlockRef {
        self.meta.last_block()
    }

    /// Reads the last block. Returns the root of the run and the top node of the index.
    pub(crate) fn open(&self, blocks: &dyn Blocks) -> Result<(&Root, Node), TableError> {
        self.decode(&read_block(self.last_block(), BlockKind::Index, blocks)?)
    }

    /// Returns the same as [`Self::open`], but from memory if the root has the index. The node then has no filter, so the
    /// caller should ask that of the root first.
    pub(crate) fn top_node(&self, blocks: &dyn Blocks) -> Result<(&Root, Node), TableError> {
        match self.root.get() {
            Some(root @ Root { index: Some(rows), .. }) => {
                Ok((root, Node { filter: Bytes::new(), rows: rows.clone() }))
            }
            _ => self.open(blocks),
        }
    }

    fn decode(&self, block: &Bytes) -> Result<(&Root, Node), TableError> {
        let at = self.last_block();
        if let Some(root) = self.root.get() {
            return Ok((root, root.node(block).map_err(|what| TableError::malformed(at, what))?));
        }
        let (root, node) =
            Root::read(&self.meta, at, block).map_err(|what| TableError::malformed(at, what))?;
        // Two threads may read the root at the same time. `get_or_init` keeps the first result and returns it to both.
        Ok((self.root.get_or_init(|| root), node))
    }

    /// Returns a copy of the value of a key, or `None` if the run has no row with the key. `prefix` is the hash of the
    /// key's prefix, which is tested against the run's Bloom filters.
    pub(crate) fn get(
        &self,
        key: &[u8],
        prefix: Option<PrefixHash>,
        blocks: &dyn Blocks,
    ) -> Result<Option<Bytes>, TableError> {
        let root = self.root(blocks)?;
        if key < &*root.first_key || &*root.last_key < key || !root.may_contain(prefix) {
            return Ok(None);
        }
        let (mut node, mut at) = (self.top_node(blocks)?.1, self.last_block());
        for level in (0..root.levels).rev() {
            if !node.may_contain(prefix) {
                return Ok(None);
            }
            let child = Rows::at_or_before(node.rows, key).map_err(|what| TableError::malformed(at, what))?;
            let Some(child) = child else { return Ok(None) };
            at = self.child(at, &child)?;
            node = self.read_node(at, level, blocks)?;
        }
        if !node.may_contain(prefix) {
            return Ok(None);
        }
        let found = Rows::at_or_after(node.rows, key).map_err(|what| TableError::malformed(at, what))?;
        Ok(found.filter(|row| row.key() == key).map(|row| Bytes::copy_from_slice(row.value())))
    }

    /// Returns the positions of all blocks of the run, ascending. They are found through its index.
    pub(crate) fn places(&self, blocks: &dyn Blocks) -> Result<Vec<BlockRef>, TableError> {
        let (root, node) = self.open(blocks)?;
        let mut places = vec![self.last_block()];
        let mut parents = vec![(self.last_block(), node)];
        for level in (0..root.levels).rev() {
            let mut children = Vec::new();
            for (at, node) in parents {
                children.extend(self.children(at, node)?);
            }
            places.extend(&children);
            let read = |at| Ok((at, self.read_node(at, level, blocks)?));
            // Blocks of rows have no children.
            parents = if level == 0 {
                Vec::new()
            } else {
                children.into_iter().map(read).collect::<Result<_, _>>()?
            };
        }
        places.sort_by_key(|at| at.number);
        let is_whole = places.len() == self.meta.blocks as usize
            && places.first().is_some_and(|first| (first.number, first.offset) == (0, 0))
            && places.is_sorted_by(|at, next| at.is_before(next));
        let what = Malformed("an index that does not name each block once");
        if is_whole { Ok(places) } else { Err(TableError::malformed(self.last_block(), what)) }
    }

    pub(crate) fn children(&self, at: BlockRef, node: Node) -> Result<Vec<BlockRef>, TableError> {
        let malformed = |what| TableError::malformed(at, what);
        let mut row = Rows::first(node.rows).map_err(malformed)?;
        let mut children = vec![self.child(at, &row)?];
        while row.next().map_err(malformed)? {
            children.push(self.child(at, &row)?);
        }
        Ok(children)
    }

    /// Returns the position of the child block to which `row`, a row of the index node `parent`, points.
    pub(crate) fn child(&self, parent: BlockRef, row: &Rows) -> Result<BlockRef, TableError> {
        read_child(parent, row.value()).map_err(|what| TableError::malformed(parent, what))
    }

    /// Reads a node of the index, or a block of rows if `level` is 0. `level` is the number of index levels from this
    /// node down.
    pub(crate) fn read_node(&self, at: BlockRef, level: u8, blocks: &dyn Blocks) -> Result<Node, TableError> {
        if level == 0 {
            return Ok(Node { filter: Bytes::new(), rows: read_block(at, BlockKind::Rows, blocks)? });
        }
        Node::open(&read_block(at, BlockKind::Index, blocks)?).map_err(|what| TableError::malformed(at, what))
    }
}

/// Reads the last blocks of several runs with one call, because a disk or a database returns many blocks almost as fast
/// as one. Afterwards the runs know their roots, and their top nodes are in the roots or in the cache. A run that cannot be
/// read is left as it is, so that only a lookup that needs it fails.
pub(crate) fn open_together<'a>(runs: impl Iterator<Item = &'a Arc<Run>>, blocks: &dyn Blocks) {
    let runs: Vec<_> = runs.filter(|run| run.known_root().is_none_or(|root| root.index.is_none())).collect();
    if runs.len() > 1 {
        let places: Vec<BlockRef> = runs.iter().map(|run| run.last_block()).collect();
        for (run, block) in runs.into_iter().zip(blocks.read(&places, BlockKind::Index)) {
            let _ = block.map(|block| run.decode(&block));
        }
    }
}

/// Passes the key and value of every row of a run to `visit`, ascending by key.
pub(crate) fn visit_rows(
    run: &Arc<Run>,
    mut visit: impl FnMut(&[u8], &[u8]),
    blocks: &dyn Blocks,
) -> Result<(), TableError> {
    let range = Range::new(run.meta.table, KeyRange::ALL, Direction::Forward);
    if let Some(mut row) = Cursor::open(Sequence { parts: std::slice::from_ref(run) }, range, blocks)? {
        visit(row.key(), row.value());
        while row.advance()? {
            visit(row.key(), row.value());
        }
    }
    Ok(())
}

fn read_block(block: BlockRef, kind: BlockKind, blocks: &dyn Blocks) -> Result<Bytes, TableError> {
    blocks.read_one(block, kind).map_err(|error| TableError::of_block(block, error))
}
