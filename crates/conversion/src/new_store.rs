//! Writes the converted rows to a new store, and reads them again.

use std::path::Path;
use std::sync::Arc;

use bytes::Bytes;
use iris_server_limits::RECOVER_BYTES_MAX;
use iris_store::encryption::encrypt;
use iris_store::{Change, Compared, Engine, NewRun};
use iris_store_local::{Disk as _, LocalEngine, RealDisk};
use iris_tables::{
    BlockError, BlockKind, Blocks, Manifest, MemTable, RunMeta, RunSet, Table, Window, unpack,
};
use iris_types::placement::VnodeCount;
use iris_types::{BlockRef, RunName, Timestamp, VnodeId};
use iris_vnode::stream_ends::StreamEnds;
use iris_worker::{Cell, ClusterId, unowned_entry};

use crate::ConversionError;
use crate::options::{Options, Progress};

/// A store that is being filled.
pub(crate) struct NewStore<'a> {
    options: &'a Options<'a>,
    local: LocalEngine,
    engine: Engine,
    /// Runs that are built and not written yet. Those of several vnodes share a file.
    waiting: Vec<NewRun>,
    waiting_bytes: u64,
    vnodes: Vec<WrittenVnode>,
}

/// Writer of the rows of one vnode. Each key is put once.
pub(crate) struct VnodeWriter<'a, 'b> {
    store: &'a mut NewStore<'b>,
    vnode: VnodeId,
    rows: MemTable,
    age: u64,
    runs: Vec<RunMeta>,
    digest: Digest,
}

struct WrittenVnode {
    entry: Change,
    manifest: Manifest,
    digest: Digest,
}

/// Number and checksum of some rows, which do not depend on their order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Digest {
    rows: u64,
    sum: u64,
}

impl<'a> NewStore<'a> {
    /// Creates an empty store with its data key in `directory`.
    pub(crate) fn create(directory: &Path, options: &'a Options<'a>) -> Result<Self, ConversionError> {
        let disk = Arc::new(RealDisk::open(directory)?);
        for name in ["keys", "keys.copy"] {
            let file = disk.create(name)?;
            file.write_at(0, options.wrapped_key)?;
            file.sync_data()?;
        }
        disk.sync_directory("")?;
        let local = LocalEngine::open(disk, options.files.clone())?;
        let engine = encrypt(local.engine(), options.new_key, Arc::clone(&options.randomness))
            .map_err(|error| ConversionError::Io(error.to_string()))?;
        Ok(Self { options, local, engine, waiting: Vec::new(), waiting_bytes: 0, vnodes: Vec::new() })
    }

    pub(crate) fn begin(&mut self, vnode: VnodeId) -> VnodeWriter<'_, 'a> {
        let rows = MemTable::new();
        VnodeWriter { store: self, vnode, rows, age: 0, runs: Vec::new(), digest: Digest::default() }
    }

    /// Writes what is left and the registers, compares all rows with those that were put, and closes the store.
    pub(crate) fn finish(mut self, cluster: ClusterId) -> Result<Progress, ConversionError> {
        self.write_runs()?;
        self.write_registers(cluster)?;
        self.vnodes.iter().try_for_each(|vnode| self.check(vnode))?;
        self.local.close()?;
        let runs = || self.vnodes.iter().flat_map(|vnode| vnode.manifest.runs());
        let messages = runs().filter(|run| run.table == Table::Messages).map(|run| run.rows).sum();
        Ok(Progress::Checked { messages, rows: runs().map(|run| run.rows).sum() })
    }

    fn write_runs(&mut self) -> Result<(), ConversionError> {
        // A server could not go on below the reserve, and other programs may need the disk.
        let space = self.local.free_space()?;
        if space.free_bytes < space.reserve_bytes + std::mem::take(&mut self.waiting_bytes) {
            return Err(ConversionError::NoSpace);
        }
        Ok(self.engine.runs.put(std::mem::take(&mut self.waiting))?)
    }

    fn write_registers(&self, cluster: ClusterId) -> Result<(), ConversionError> {
        let entries = self.vnodes.iter().map(|vnode| &vnode.entry);
        let changes: Vec<Change> = entries.chain(self.options.registers).cloned().collect();
        if let Compared::Conflict { key, .. } = self.engine.registers.compare_and_set(&changes)? {
            return Err(ConversionError::Mismatch(format!("the register {key} exists already")));
        }
        let count = u32::try_from(self.vnodes.len()).ok().and_then(VnodeCount::new);
        let count = count.ok_or_else(|| ConversionError::Damaged("the number of vnodes".to_owned()))?;
        Cell::read_or_create(&self.engine, count, cluster, self.options.now)
            .map_err(|error| ConversionError::Io(error.to_string()))?;
        Ok(())
    }

    fn check(&self, vnode: &WrittenVnode) -> Result<(), ConversionError> {
        let runs = RunSet::open(vnode.manifest.clone());
        let mut found = Digest::default();
        for run in vnode.manifest.runs() {
            runs.visit_run(run.name, &mut |key, value| found.add(run.table, key, value), self)
                .map_err(|error| ConversionError::Mismatch(error.to_string()))?;
        }
        if found == vnode.digest {
            return Ok(());
        }
        let WrittenVnode { entry, digest, .. } = vnode;
        Err(ConversionError::Mismatch(format!("{} has {found:?} instead of {digest:?}", entry.key)))
    }

    fn run_name(&self) -> RunName {
        let mut bytes = [0; 16];
        (self.options.randomness)(&mut bytes);
        RunName(bytes)
    }
}

impl Blocks for NewStore<'_> {
    fn read(&self, blocks: &[BlockRef], _kind: BlockKind) -> Vec<Result<Bytes, BlockError>> {
        let stored = self.engine.runs.get(blocks).into_iter();
        stored.map(|block| unpack(&block.map_err(|error| BlockError::Io(error.to_string()))?)).collect()
    }
}

impl VnodeWriter<'_, '_> {
    /// Adds a row to a table without time windows.
    pub(crate) fn put(&mut self, table: Table, key: &[u8], value: &[u8]) -> Result<(), ConversionError> {
        self.put_dated(table, Timestamp(0), key, value)
    }

    /// Adds a row to the time window that contains `at`.
    pub(crate) fn put_dated(
        &mut self,
        table: Table,
        at: Timestamp,
        key: &[u8],
        value: &[u8],
    ) -> Result<(), ConversionError> {
        self.rows.put(table, Window::of(at), key, value);
        self.digest.add(table, key, value);
        if self.rows.bytes() >= RECOVER_BYTES_MAX { self.build_runs() } else { Ok(()) }
    }

    pub(crate) fn finish(
        mut self,
        dedup_horizon: Timestamp,
        stream_ends: StreamEnds,
    ) -> Result<(), ConversionError> {
        self.build_runs()?;
        let manifest = Manifest::default().change(&[], self.runs);
        let entry = unowned_entry(self.vnode, dedup_horizon, stream_ends, manifest.clone());
        self.store.vnodes.push(WrittenVnode { entry, manifest, digest: self.digest });
        Ok(())
    }

    fn build_runs(&mut self) -> Result<(), ConversionError> {
        self.age += 1;
        let built = std::mem::take(&mut self.rows).build_runs(&mut || self.store.run_name(), self.age);
        for run in built {
            self.runs.push(run.meta);
            self.store.waiting_bytes += run.meta.bytes;
            self.store.waiting.push(NewRun { vnode: self.vnode, name: run.meta.name, blocks: run.blocks });
        }
        if self.store.waiting_bytes >= RECOVER_BYTES_MAX as u64 { self.store.write_runs() } else { Ok(()) }
    }
}

impl Digest {
    fn add(&mut self, table: Table, key: &[u8], value: &[u8]) {
        let checksum = [key, value].into_iter().fold(table.number().into(), crc32c::crc32c_append);
        self.rows += 1;
        self.sum = self.sum.wrapping_add(checksum.into());
    }
}
