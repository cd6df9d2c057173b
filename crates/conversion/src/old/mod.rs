//! Reads the store of 0.1, without changing a byte of it.
//!
//! Integers are big-endian and have a fixed width. A name follows its length in one byte.
//!
//! Directory entry, in the register `vnode/NNNNN`: version 1 (2), epoch 8, log 16, checkpoint 8, dedup horizon 8,
//! checksum 4, version 1, number of runs 4, and for each run: name 16, table 1, level 1, window 4, age 8, blocks 4,
//! bytes 8, rows 8.

mod events;
mod read_only;
mod run_files;
mod runs;

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

use bytes::Bytes;
use iris_store::encryption::encrypt;
use iris_store::keys::DataKey;
use iris_store::memory::MemoryEngine;
use iris_store::{Engine, StoreError};
use iris_store_local::{Config, LocalEngine, RealDisk, read_registers};
use iris_types::{LogId, Position, RunName, Timestamp, VnodeId};
use iris_vnode::Malformed;
use iris_vnode::codec::Reader;
use iris_worker::ClusterId;

use crate::ConversionError;
use crate::options::LostRun;
pub(crate) use events::read_recipient;
use events::{Event, EventReader};
use read_only::{ReadOnlyDisk, ReadOnlyRegisters};
use run_files::RunFiles;
use runs::Run;

const ENTRY_PREFIX: &str = "vnode/";
/// First byte of a directory entry of 0.1. Later entries begin with their format in two bytes, so with 0.
const ENTRY_VERSION: u8 = 2;

/// A table of 0.1. See [`crate::rows`] for its rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Table {
    History = 1,
    Inbox = 2,
    Dedup = 3,
    Head = 4,
    Stream = 5,
}

/// Key and value of a row.
pub(crate) type Row = (Bytes, Bytes);
/// The rows of a vnode that are only in the log.
type Tail = BTreeMap<Table, BTreeMap<Bytes, Bytes>>;

/// The open store of 0.1.
pub(crate) struct OldStore {
    engine: Engine,
    files: Arc<RunFiles>,
    id: [u8; 16],
    /// Directory entries, by the log of their last owner.
    entries: BTreeMap<LogId, BTreeMap<VnodeId, Entry>>,
}

/// A vnode with all its rows: those in runs, and those in the log.
pub(crate) struct OldVnode<'a> {
    pub(crate) id: VnodeId,
    pub(crate) dedup_horizon: Timestamp,
    store: &'a OldStore,
    runs: &'a [Run],
    tail: Tail,
}

struct Entry {
    epoch: u64,
    log: LogId,
    checkpoint: Position,
    dedup_horizon: Timestamp,
    runs: Vec<Run>,
}

/// Returns `true` if the registers in `directory` are those of 0.1. Returns `false` if they cannot be read, because a
/// start then reports the reason, and changes nothing.
pub(crate) fn is_in(directory: &Path, key: &DataKey) -> bool {
    let first_entry = || {
        let mut registers = read_registers(&RealDisk::open(directory).ok()?).ok()?;
        let (name, value) = registers.split_off(ENTRY_PREFIX).pop_first()?;
        let registers = Arc::new(ReadOnlyRegisters(BTreeMap::from([(name, value)])));
        let engine = decrypting(Engine { registers, ..MemoryEngine::new().engine() }, key).ok()?;
        engine.registers.scan(ENTRY_PREFIX).ok()?.pop()
    };
    first_entry().is_some_and(|(_, entry)| entry.bytes.first() == Some(&ENTRY_VERSION))
}

fn decrypting(engine: Engine, key: &DataKey) -> Result<Engine, ConversionError> {
    // Only writes to registers need randomness.
    encrypt(engine, key, Arc::new(|_: &mut [u8]| {})).map_err(|error| ConversionError::Io(error.to_string()))
}

impl OldStore {
    /// Checks the logs and registers as a start does, and reads the directory entries.
    pub(crate) fn open(directory: &Path, key: &DataKey) -> Result<Self, ConversionError> {
        let files = Arc::new(RunFiles::open(RealDisk::open(directory)?)?);
        let disk = ReadOnlyDisk(RealDisk::open(directory)?);
        let local = LocalEngine::open(Arc::new(disk), Config::small([0; 16]))?;
        let engine = decrypting(Engine { runs: files.clone(), ..local.engine() }, key)?;
        let mut entries: BTreeMap<LogId, BTreeMap<VnodeId, Entry>> = BTreeMap::new();
        for (name, value) in engine.registers.scan(ENTRY_PREFIX)? {
            let number = name.trim_start_matches(ENTRY_PREFIX).parse();
            let vnode = VnodeId(number.map_err(|_| Malformed("name of a directory entry"))?);
            let entry = Entry::decode(value.bytes)?;
            entries.entry(entry.log).or_default().insert(vnode, entry);
        }
        if engine.logs.cut()?.iter().any(|log| entries.contains_key(log)) {
            return Err(ConversionError::CutLog);
        }
        Ok(Self { engine, files, id: local.store_id(), entries })
    }

    /// Returns an id that follows from that of the store. A server that has gone back to 0.1 and is upgraded again thus
    /// recognises the data as its own.
    pub(crate) fn cluster_id(&self) -> ClusterId {
        ClusterId(std::array::from_fn(|index| self.id[index]))
    }

    /// Returns the runs that the operator has given up. The rows of all other runs are converted.
    ///
    /// # Errors
    /// One of them is of the table Head. Older rows would count again, so that revoked tokens would be valid, and seqs
    /// and offsets would be used twice. Rows of the other tables never change.
    pub(crate) fn lost_runs(&self) -> Result<Vec<LostRun>, ConversionError> {
        let runs = self.entries.values().flat_map(BTreeMap::values).flat_map(|entry| &entry.runs);
        let describe = |run: &Run| {
            let contents = match run.table {
                Table::History => "messages",
                Table::Inbox => "inbox entries",
                Table::Dedup => "message ids",
                Table::Stream => "forwards",
                Table::Head => return Err(ConversionError::StateLost(run.name)),
            };
            Ok(LostRun { name: run.name, rows: run.rows, contents })
        };
        runs.filter(|run| self.files.is_given_up(run.name)).map(describe).collect()
    }

    pub(crate) fn vnode_count(&self) -> usize {
        self.entries.values().map(BTreeMap::len).sum()
    }

    /// Passes each vnode to `visit`.
    pub(crate) fn visit_vnodes(
        &self,
        visit: &mut dyn FnMut(&mut OldVnode<'_>) -> Result<(), ConversionError>,
    ) -> Result<(), ConversionError> {
        for (log, entries) in &self.entries {
            let mut tails = self.replay(*log, entries)?;
            for (id, Entry { dedup_horizon, runs, .. }) in entries {
                let tail = tails.remove(id).unwrap_or_default();
                visit(&mut OldVnode { id: *id, dedup_horizon: *dedup_horizon, store: self, runs, tail })?;
            }
        }
        Ok(())
    }

    /// Returns the rows of the events that follow the checkpoints of `entries` in their log.
    fn replay(
        &self,
        log: LogId,
        entries: &BTreeMap<VnodeId, Entry>,
    ) -> Result<BTreeMap<VnodeId, Tail>, ConversionError> {
        let last = self.engine.logs.seal(log)?.last;
        if entries.values().any(|entry| entry.checkpoint > last) {
            return Err(ConversionError::Damaged(format!("log {log} ends at {last}, before a checkpoint")));
        }
        let mut tails: BTreeMap<VnodeId, Tail> = BTreeMap::new();
        let least = entries.values().map(|entry| entry.checkpoint).min().unwrap_or(last);
        let mut apply = |position: Position, chunk: &[u8]| {
            let mut events = EventReader::new(Bytes::copy_from_slice(chunk))?;
            while let Some(Event { vnode, epoch, rows }) = events.next_event()? {
                let is_new = |entry: &Entry| entry.epoch == epoch && position > entry.checkpoint;
                if entries.get(&vnode).is_some_and(is_new) {
                    let tail = tails.entry(vnode).or_default();
                    for (table, key, value) in rows {
                        tail.entry(table).or_default().insert(key, value);
                    }
                }
            }
            Ok(())
        };
        self.engine.logs.replay(log, Position(least.0 + 1), &mut |chunk| {
            apply(chunk.position, chunk.bytes).map_err(|error: Malformed| StoreError::Corrupt {
                what: format!("log {log}, chunk {}: {error}", chunk.position),
            })
        })?;
        Ok(tails)
    }
}

impl<'a> OldVnode<'a> {
    /// Returns `true` if the operator has given up a run of a table.
    pub(crate) fn has_lost(&self, table: Table) -> bool {
        self.runs.iter().any(|run| run.table == table && self.store.files.is_given_up(run.name))
    }

    /// Returns the newest row of each key of a table, ascending by key. Call it once for each table.
    pub(crate) fn rows(
        &mut self,
        table: Table,
    ) -> Result<impl Iterator<Item = Result<Row, ConversionError>> + use<'a>, ConversionError> {
        let store = self.store;
        let mut runs: Vec<&Run> = self.runs.iter().filter(|run| run.table == table).collect();
        runs.retain(|run| !store.files.is_given_up(run.name));
        runs.sort_by_key(|run| std::cmp::Reverse(run.age));
        let tail = self.tail.remove(&table).unwrap_or_default();
        let mut sources: Vec<runs::Source<'a>> = vec![Box::new(tail.into_iter().map(Ok))];
        for run in runs {
            sources.push(Box::new(run.rows(&*store.engine.runs, store.files.name_of(run.name)?)));
        }
        runs::Merged::new(sources)
    }
}

impl Entry {
    fn decode(bytes: Bytes) -> Result<Self, Malformed> {
        let mut reader = Reader::new(bytes, "directory entry");
        if reader.u8()? != ENTRY_VERSION {
            return Err(reader.malformed());
        }
        let epoch = reader.u64()?;
        let log = LogId(reader.array()?);
        let checkpoint = Position(reader.u64()?);
        let dedup_horizon = Timestamp(reader.u64()?);
        // The checksum and the version of the manifest. Decryption has verified all bytes.
        reader.bytes(5)?;
        let runs = (0..reader.u32()?).map(|_| read_run(&mut reader)).collect::<Result<_, _>>()?;
        reader.end()?;
        Ok(Self { epoch, log, checkpoint, dedup_horizon, runs })
    }
}

fn read_run(reader: &mut Reader) -> Result<Run, Malformed> {
    let name = RunName(reader.array()?);
    let number = reader.u8()?;
    let tables = [Table::History, Table::Inbox, Table::Dedup, Table::Head, Table::Stream];
    let table = tables.into_iter().find(|table| *table as u8 == number).ok_or(reader.malformed())?;
    let _level_and_window = reader.bytes(5)?;
    let age = reader.u64()?;
    let _blocks_and_bytes = reader.bytes(12)?;
    Ok(Run { name, table, age, rows: reader.u64()? })
}
