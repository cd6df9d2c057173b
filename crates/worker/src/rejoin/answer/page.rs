//! One answer with rows, and the reads from which it is made. It counts their work, so that the answer is in time.

use std::collections::BTreeMap;
use std::ops::Range;

use bytes::Bytes;
use iris_server_limits::{REJOIN_ANSWER_BYTES, REJOIN_ANSWER_WORK_MAX, REJOIN_READ_WORK, REJOIN_SCAN_ROWS};
use iris_store::StoreError;
use iris_tables::{Direction, Limit, RunSet, Table};
use iris_types::VnodeId;
use iris_vnode::page::Row;

use super::Answerer;
use crate::calls::blocks::EngineBlocks;
use crate::calls::cut_log::unreadable;
use crate::calls::directory::{self, Entry};
use crate::rejoin::question::FoundRow;

pub(super) struct Page<'a> {
    pub(super) cell: &'a Answerer,
    pub(super) rows: Vec<FoundRow>,
    /// The runs of each vnode when this page first needed them.
    runs: BTreeMap<VnodeId, RunSet>,
    bytes: usize,
    work: usize,
}

impl<'a> Page<'a> {
    pub(super) const fn new(cell: &'a Answerer) -> Self {
        Self { cell, rows: Vec::new(), runs: BTreeMap::new(), bytes: 0, work: 0 }
    }

    pub(super) const fn is_full(&self) -> bool {
        self.bytes >= REJOIN_ANSWER_BYTES || self.work >= REJOIN_ANSWER_WORK_MAX
    }

    pub(super) fn add(&mut self, vnode: VnodeId, table: Table, key: Bytes, value: Bytes) {
        self.bytes += key.len() + value.len();
        self.rows.push(FoundRow { vnode, table, key, value });
    }

    /// Adds the rows of a scan whose keys are wanted, until the page is full. Returns the key at which the range goes on,
    /// or `None` if it has ended.
    pub(super) fn add_rows(
        &mut self,
        vnode: VnodeId,
        table: Table,
        found: Vec<Row>,
        is_wanted: impl Fn(&[u8]) -> bool,
    ) -> Option<Bytes> {
        let behind = found.get(REJOIN_SCAN_ROWS - 1).map(|(key, _)| [&key[..], &[0]].concat().into());
        for (key, value) in found.into_iter().filter(|(key, _)| is_wanted(key)) {
            if self.bytes >= REJOIN_ANSWER_BYTES {
                return Some(key);
            }
            self.add(vnode, table, key, value);
        }
        behind
    }

    /// Returns the first `count` rows of a range.
    pub(super) fn scan(
        &mut self,
        vnode: VnodeId,
        table: Table,
        keys: &Range<Bytes>,
        count: usize,
    ) -> Result<Vec<Row>, StoreError> {
        let blocks = self.blocks();
        let limit = Limit { rows: count, bytes: usize::MAX };
        let found = self.runs(vnode)?.scan(table, &keys.start, &keys.end, Direction::Forward, limit, &blocks);
        let found = found.map_err(unreadable)?;
        self.work += REJOIN_READ_WORK + found.len().min(REJOIN_SCAN_ROWS);
        Ok(found)
    }

    pub(super) fn get(
        &mut self,
        vnode: VnodeId,
        table: Table,
        key: &[u8],
    ) -> Result<Option<Bytes>, StoreError> {
        self.work += REJOIN_READ_WORK;
        let blocks = self.blocks();
        self.runs(vnode)?.get(table, key, &blocks).map_err(unreadable)
    }

    fn blocks(&self) -> EngineBlocks<'a> {
        EngineBlocks { runs: self.cell.engine.runs.as_ref(), cache: Some(&self.cell.cache) }
    }

    fn runs(&mut self, vnode: VnodeId) -> Result<&RunSet, StoreError> {
        use std::collections::btree_map::Entry::{Occupied, Vacant};
        match self.runs.entry(vnode) {
            Occupied(known) => Ok(known.into_mut()),
            Vacant(new) => {
                self.work += 2 * REJOIN_READ_WORK;
                let key = directory::key(vnode);
                let value = self.cell.engine.registers.read(&key)?;
                let value = value.ok_or_else(|| StoreError::Corrupt { what: format!("{key} is missing") })?;
                let entry = Entry::decode(value.bytes).map_err(|error| error.of_register(&key))?;
                Ok(new.insert(RunSet::open(entry.manifest)))
            }
        }
    }
}
