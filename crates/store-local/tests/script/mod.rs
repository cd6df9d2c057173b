//! A script that uses all functions of the engine, and a model of the data that must exist afterwards.
#![allow(dead_code, clippy::unwrap_used, clippy::expect_used)]

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use iris_store::{Appended, Change, Compared, Doubt, Engine, LogEnd, NewRun, StoreError, Version};
use iris_store_local::simulated::Call;
use iris_store_local::{DiskError, LocalEngine, SimDisk};
use iris_types::{ChunkId, LogId, Position, RunName, VnodeId};

pub(crate) const STORE: [u8; 16] = [0x51; 16];
pub(crate) const FIRST: LogId = LogId([1; 16]);
pub(crate) const SECOND: LogId = LogId([2; 16]);
const THIRD: LogId = LogId([3; 16]);

/// Data that must exist because it was acknowledged, and data that may exist because the outcome of its call is
/// unknown.
#[derive(Clone, Default)]
pub(crate) struct Model {
    pub(crate) finished: bool,
    /// For each log, the acknowledged chunks, the attempted chunks, and the position before which chunks may have been
    /// trimmed.
    logs: BTreeMap<LogId, LogModel>,
    registers: BTreeMap<String, (u64, Bytes)>,
    registers_asked: Option<Vec<Change>>,
    runs: BTreeMap<RunName, Vec<Bytes>>,
    runs_asked: BTreeSet<RunName>,
}

#[derive(Clone, Default)]
struct LogModel {
    acknowledged: u64,
    asked: u64,
    trimmed_before: u64,
    sealed: Option<LogEnd>,
}

pub(crate) fn chunk(at: u64) -> ChunkId {
    let mut id = [0xc0; 16];
    id[8..].copy_from_slice(&at.to_be_bytes());
    ChunkId(id)
}

pub(crate) fn body(log: LogId, at: u64) -> Vec<u8> {
    let length = (at * 397 % 1_300) as usize;
    (0..length).map(|byte| (byte as u64 * 31 + at) as u8 ^ log.0[0]).collect()
}

pub(crate) fn run_name(number: u8) -> RunName {
    RunName([number; 16])
}

fn run(number: u8) -> NewRun {
    let block = |index: usize| Bytes::from(vec![number ^ index as u8; 100 + index * 300]);
    NewRun { vnode: VnodeId(1), name: run_name(number), blocks: (0..3).map(block).collect() }
}

/// Runs the script until a call fails. Adds acknowledged data to `model`.
pub(crate) fn run_script(engine: &LocalEngine, model: &mut Model) {
    model.finished = try_script(engine, model).is_some();
}

fn try_script(local: &LocalEngine, model: &mut Model) -> Option<()> {
    let engine = &local.engine();
    model.create(engine, FIRST)?;
    model.append(engine, FIRST, 1, 6)?;
    model.set(engine, &["vnode/1", "vnode/2"])?;
    model.put(engine, &[1, 2, 3])?;
    local.write_mark().ok()?;
    model.append(engine, FIRST, 7, 12)?;
    local.prepare_segment().ok()?;
    model.append(engine, FIRST, 13, 16)?;
    model.put(engine, &[4])?;
    model.set(engine, &["vnode/1"])?;
    model.trim(engine, FIRST, 10)?;
    model.drop_runs(engine, &[1, 3])?;
    model.create(engine, SECOND)?;
    model.append(engine, SECOND, 1, 3)?;
    model.seal(engine, FIRST)?;
    engine.runs.compact().ok()?;
    local.write_mark().ok()?;
    model.append(engine, SECOND, 4, 9)?;
    for _ in 0..6 {
        model.set(engine, &["vnode/1", "vnode/3"])?;
    }
    model.trim(engine, FIRST, 17)?;
    model.drop_runs(engine, &[2, 4])?;
    model.append(engine, SECOND, 10, 14)?;
    local.write_mark().ok()
}

/// Writes a sealed log, an unsealed log of several segments, registers and runs.
pub(crate) fn small_store(local: &LocalEngine, model: &mut Model) {
    let engine = &local.engine();
    model.create(engine, FIRST).unwrap();
    model.append(engine, FIRST, 1, 2).unwrap();
    model.set(engine, &["vnode/1"]).unwrap();
    model.put(engine, &[1, 2]).unwrap();
    model.seal(engine, FIRST).unwrap();
    local.write_mark().unwrap();
    model.create(engine, SECOND).unwrap();
    model.append(engine, SECOND, 1, 4).unwrap();
    local.prepare_segment().unwrap();
}

/// Writes three files with two runs each. Then drops the larger run of each file, so that the files can be compacted.
pub(crate) fn put_pairs_and_drop_halves(local: &LocalEngine, model: &mut Model) {
    let engine = &local.engine();
    for first in [10, 20, 30] {
        model.put(engine, &[first, first + 1, first + 2]).unwrap();
        model.drop_runs(engine, &[first + 1, first + 2]).unwrap();
    }
}

/// Appends a chunk that fits into one block.
pub(crate) fn append_small(local: &LocalEngine, log: LogId, at: u64) {
    let answer = local.engine().logs.append(log, Position(at), chunk(at), b"small");
    assert_eq!(answer, Appended::Committed);
}

/// Writes one more run.
pub(crate) fn put_run(local: &LocalEngine, number: u8) {
    local.engine().runs.put(vec![run(number)]).unwrap();
}

/// Writes further data, which copies of the small store do not have.
pub(crate) fn go_on(local: &LocalEngine, model: &mut Model) {
    let engine = &local.engine();
    model.append(engine, SECOND, 5, 8).unwrap();
    model.set(engine, &["vnode/1"]).unwrap();
}

/// Writes several more runs.
pub(crate) fn put(local: &LocalEngine, model: &mut Model, numbers: &[u8]) {
    model.put(&local.engine(), numbers).unwrap();
}

/// Changes a register in `commits` separate commits.
pub(crate) fn set_register(local: &LocalEngine, model: &mut Model, commits: usize) {
    (0..commits).for_each(|_| model.set(&local.engine(), &["vnode/1"]).unwrap());
}

/// Drops several runs.
pub(crate) fn drop_runs(local: &LocalEngine, model: &mut Model, numbers: &[u8]) {
    model.drop_runs(&local.engine(), numbers).unwrap();
}

/// Writes a run and a log of several segments. Then drops the run and trims the log.
pub(crate) fn write_and_discard(local: &LocalEngine, model: &mut Model) {
    let engine = &local.engine();
    model.put(engine, &[40]).unwrap();
    model.drop_runs(engine, &[40]).unwrap();
    model.create(engine, THIRD).unwrap();
    model.append(engine, THIRD, 1, 8).unwrap();
    model.trim(engine, THIRD, 8).unwrap();
}

/// Changes a store so that hardly any of its files remains. The store has to contain the data of [`small_store`] and
/// [`put_pairs_and_drop_halves`].
pub(crate) fn replace_everything(local: &LocalEngine, model: &mut Model) {
    let engine = &local.engine();
    model.append(engine, SECOND, 5, 12).unwrap();
    model.trim(engine, FIRST, 3).unwrap();
    model.trim(engine, SECOND, 10).unwrap();
    model.drop_runs(engine, &[1, 2, 10]).unwrap();
    engine.runs.compact().unwrap();
    model.drop_runs(engine, &[20]).unwrap();
    model.put(engine, &[40, 41]).unwrap();
    for _ in 0..6 {
        model.set(engine, &["vnode/1", "vnode/3"]).unwrap();
    }
    model.create(engine, THIRD).unwrap();
    model.append(engine, THIRD, 1, 8).unwrap();
    local.write_mark().unwrap();
}

impl Model {
    fn create(&mut self, engine: &Engine, log: LogId) -> Option<()> {
        engine.logs.create(log).ok()?;
        self.logs.insert(log, LogModel::default());
        Some(())
    }

    fn acknowledge(&mut self, log: LogId, last: u64) {
        let model = self.logs.entry(log).or_default();
        (model.acknowledged, model.asked) = (last, last);
    }

    fn append(&mut self, engine: &Engine, log: LogId, first: u64, last: u64) -> Option<()> {
        let model = self.logs.get_mut(&log)?;
        for at in first..=last {
            model.asked = at;
            let mut answer = engine.logs.append(log, Position(at), chunk(at), &body(log, at));
            if answer == Appended::InDoubt(Doubt::NoSpace) {
                // There is space again, so the same chunk can be appended.
                answer = engine.logs.append(log, Position(at), chunk(at), &body(log, at));
            }
            if answer != Appended::Committed {
                return None;
            }
            model.acknowledged = at;
        }
        Some(())
    }

    fn seal(&mut self, engine: &Engine, log: LogId) -> Option<()> {
        let end = engine.logs.seal(log).ok()?;
        let model = self.logs.get_mut(&log)?;
        model.sealed = Some(end);
        Some(())
    }

    fn trim(&mut self, engine: &Engine, log: LogId, before: u64) -> Option<()> {
        self.logs.get_mut(&log)?.trimmed_before = before;
        engine.logs.trim(log, Position(before)).ok()
    }

    fn set(&mut self, engine: &Engine, keys: &[&str]) -> Option<()> {
        let change = |key: &&str| {
            let version = self.registers.get(*key).map(|(version, _)| *version);
            let bytes = Bytes::from(format!("{key} at {}", version.unwrap_or(0) + 1).repeat(20));
            Change { key: (*key).to_owned(), expected: version.map(Version), bytes }
        };
        let changes: Vec<Change> = keys.iter().map(change).collect();
        self.registers_asked = Some(changes.clone());
        if engine.registers.compare_and_set(&changes) != Ok(Compared::Set) {
            return None;
        }
        self.registers_asked = None;
        for change in changes {
            self.registers.insert(change.key.clone(), (change.version().0, change.bytes));
        }
        Some(())
    }

    fn put(&mut self, engine: &Engine, numbers: &[u8]) -> Option<()> {
        let runs: Vec<NewRun> = numbers.iter().map(|number| run(*number)).collect();
        self.runs_asked.extend(runs.iter().map(|run| run.name));
        engine.runs.put(runs.clone()).ok()?;
        self.runs.extend(runs.into_iter().map(|run| (run.name, run.blocks)));
        Some(())
    }

    fn drop_runs(&mut self, engine: &Engine, numbers: &[u8]) -> Option<()> {
        let names: Vec<RunName> = numbers.iter().map(|number| run_name(*number)).collect();
        self.runs.retain(|name, _| !names.contains(name));
        engine.runs.drop_runs(&names).ok()?;
        self.runs_asked.retain(|name| !names.contains(name));
        Some(())
    }

    /// Checks that the engine has all acknowledged data, and no data that was never written.
    pub(crate) fn check(&self, engine: &Engine, case: &str) {
        for (log, model) in &self.logs {
            model.check(engine, *log, case);
        }
        self.check_registers(engine, case);
        self.check_runs(engine, case);
    }

    /// Does the same as [`Self::check`], but allows reads to report damaged or missing data. Returns `true` if one did.
    pub(crate) fn check_readable(&self, engine: &Engine, case: &str) -> bool {
        let mut corrupt = false;
        for (log, model) in &self.logs {
            corrupt |= !model.check_readable(engine, *log, case);
        }
        self.check_registers(engine, case);
        for (name, blocks) in &self.runs {
            for (read, block) in read_blocks(engine, *name, blocks).into_iter().zip(blocks) {
                match read {
                    Err(StoreError::Corrupt { .. } | StoreError::NoSuchRun(_)) => corrupt = true,
                    read => assert_eq!(read.as_ref(), Ok(block), "{case}: run {name}"),
                }
            }
        }
        corrupt
    }

    /// Checks that the chunks that are left of a log have the right contents.
    pub(crate) fn check_prefix(&self, engine: &Engine, log: LogId, case: &str) {
        let end = engine.logs.seal(log).unwrap();
        assert!(end.last.0 <= self.logs[&log].acknowledged, "{case}");
        let mut next = 1;
        let replayed = engine.logs.replay(log, Position(1), &mut |found| {
            assert!(found.bytes == body(log, next), "{case}: {log} at {next}");
            next += 1;
            Ok(())
        });
        match replayed {
            Ok(()) => assert_eq!(next, end.last.0 + 1, "{case}"),
            Err(StoreError::NoSuchPosition { .. } | StoreError::Corrupt { .. }) => {}
            Err(error) => panic!("{case}: {error}"),
        }
    }

    fn check_registers(&self, engine: &Engine, case: &str) {
        let found = engine.registers.scan("").unwrap();
        let found: BTreeMap<String, (u64, Bytes)> =
            found.into_iter().map(|(key, value)| (key, (value.version.0, value.bytes))).collect();
        let mut after = self.registers.clone();
        for change in self.registers_asked.iter().flatten() {
            after.insert(change.key.clone(), (change.version().0, change.bytes.clone()));
        }
        assert!(found == self.registers || found == after, "{case}: the registers are {:?}", found.keys());
    }

    fn check_runs(&self, engine: &Engine, case: &str) {
        for (name, blocks) in &self.runs {
            for (read, block) in read_blocks(engine, *name, blocks).into_iter().zip(blocks) {
                assert_eq!(read.as_ref(), Ok(block), "{case}: run {name}");
            }
        }
        for info in engine.runs.list().unwrap() {
            assert!(self.runs_asked.contains(&info.name), "{case}: run {} came back", info.name);
        }
    }
}

/// Reads all blocks of the run that [`run`] returns.
pub(crate) fn read_run(engine: &Engine, number: u8) -> Vec<Result<Bytes, StoreError>> {
    read_blocks(engine, run_name(number), &run(number).blocks)
}

/// Reads the run `name`, which has to consist of `blocks`.
fn read_blocks(engine: &Engine, name: RunName, blocks: &[Bytes]) -> Vec<Result<Bytes, StoreError>> {
    let run = NewRun { vnode: VnodeId(0), name, blocks: blocks.to_vec() };
    engine.runs.get(&run.places().collect::<Vec<_>>())
}

impl LogModel {
    fn check(&self, engine: &Engine, log: LogId, case: &str) {
        assert!(self.check_readable(engine, log, case), "{case}: replay of {log}");
    }

    /// Checks the contents of a log. Returns `false` if its replay reports damage.
    fn check_readable(&self, engine: &Engine, log: LogId, case: &str) -> bool {
        let end = engine.logs.seal(log).unwrap_or_else(|error| panic!("{case}: sealing {log}: {error}"));
        if let Some(sealed) = self.sealed {
            assert_eq!(end, sealed, "{case}: the end of {log}");
        }
        let last = end.last.0;
        assert!((self.acknowledged..=self.asked).contains(&last), "{case}: {log} ends at {last}");
        let from = self.trimmed_before.clamp(1, last + 1);
        let mut next = from;
        let replayed = engine.logs.replay(log, Position(from), &mut |found| {
            assert_eq!((found.position.0, found.chunk), (next, chunk(next)), "{case}: {log}");
            assert!(found.bytes == body(log, next), "{case}: {log} at {next} has other bytes");
            next += 1;
            Ok(())
        });
        if let Err(StoreError::Corrupt { .. } | StoreError::NoSuchPosition { .. }) = replayed {
            return false;
        }
        assert_eq!((replayed, next), (Ok(()), last + 1), "{case}: replay of {log}");
        true
    }
}

/// Appends chunks until there is no space for a new segment. Then removes the limit and appends the refused chunk
/// again.
pub(crate) fn fill_until_no_space(disk: &SimDisk, local: &LocalEngine) {
    let engine = &local.engine();
    let mut model = Model::default();
    model.create(engine, FIRST).unwrap();
    let used: u64 = disk.files().iter().map(|(_, length)| length).sum();
    disk.set_capacity(Some(used + 10 * 1_024));
    let append = |at| engine.logs.append(FIRST, Position(at), chunk(at), &body(FIRST, at));
    let mut at = 1;
    while append(at) == Appended::Committed {
        at += 1;
    }
    for _ in 0..2 {
        assert_eq!(append(at), Appended::InDoubt(Doubt::NoSpace));
    }
    let other = engine.logs.append(FIRST, Position(at), ChunkId([9; 16]), b"other");
    assert!(matches!(other, Appended::InDoubt(Doubt::Misuse(_))));
    assert_eq!(engine.logs.resolve(FIRST, Position(at), chunk(at)), Ok(iris_store::Resolved::Open));
    disk.set_capacity(None);
    assert_eq!(append(at), Appended::Committed);
    model.acknowledge(FIRST, at);
    model.check(engine, "after no space");
}

/// Appends chunks to a new log until there is no space for a second segment.
pub(crate) fn one_segment_of_the_reserve(local: &LocalEngine) {
    let engine = &local.engine();
    engine.logs.create(FIRST).unwrap();
    let append = |at| engine.logs.append(FIRST, Position(at), chunk(at), &body(FIRST, at));
    let committed = (1..100).take_while(|at| append(*at) == Appended::Committed).count() as u64;
    assert!(committed > 1);
    assert_eq!(append(committed + 1), Appended::InDoubt(Doubt::NoSpace));
}

/// Lets each call fail once for lack of a file descriptor. A repetition of the call must succeed.
pub(crate) fn without_descriptors(disk: &SimDisk, local: &LocalEngine) {
    let engine = &local.engine();
    let fails = |call| disk.fail_next(call, DiskError::TooManyFiles);
    let is_passing = |error: StoreError| matches!(error, StoreError::Io(_));
    let mut model = Model::default();
    fails(Call::Create);
    assert!(engine.logs.create(FIRST).is_err_and(is_passing));
    model.create(engine, FIRST).unwrap();
    fails(Call::Create);
    assert!(local.prepare_segment().is_err_and(is_passing));
    local.prepare_segment().unwrap();
    // The log changes first to a spare segment, which has to be opened, and then to a new file.
    let mut waited = 0;
    for (call, last) in [(Call::Read, 8), (Call::Create, 16)] {
        fails(call);
        for at in last - 7..=last {
            let mut answer = engine.logs.append(FIRST, Position(at), chunk(at), &body(FIRST, at));
            if answer == Appended::InDoubt(Doubt::NoSpace) {
                waited += 1;
                answer = engine.logs.append(FIRST, Position(at), chunk(at), &body(FIRST, at));
            }
            assert_eq!(answer, Appended::Committed);
        }
    }
    assert_eq!(waited, 2);
    model.acknowledge(FIRST, 16);
    fails(Call::Create);
    assert!(engine.runs.put(vec![run(1)]).is_err_and(is_passing));
    model.put(engine, &[1]).unwrap();
    fails(Call::Read);
    assert!(read_run(engine, 1).remove(0).is_err_and(is_passing));
    // Changes registers until the journal is full and needs a new file.
    fails(Call::Create);
    let refused = (0..100).find(|_| model.set(engine, &["vnode/1"]).is_none());
    assert!(refused.is_some());
    model.set(engine, &["vnode/1"]).unwrap();
    local.write_mark().unwrap();
    model.check(engine, "after descriptors ran out");
}

/// Lets one sync fail. From then on the engine must refuse every call that writes.
pub(crate) fn poison(disk: &SimDisk, local: &LocalEngine) {
    let engine = &local.engine();
    let mut model = Model::default();
    model.create(engine, FIRST).unwrap();
    model.append(engine, FIRST, 1, 3).unwrap();
    disk.fail_next(Call::SyncData, DiskError::Io("injected".to_owned()));
    for _ in 0..2 {
        let answer = engine.logs.append(FIRST, Position(4), chunk(4), &body(FIRST, 4));
        assert!(matches!(answer, Appended::InDoubt(Doubt::Poisoned(_))), "{answer:?}");
    }
    let is_poisoned = |error: StoreError| matches!(error, StoreError::Poisoned(_));
    assert!(engine.logs.create(SECOND).is_err_and(is_poisoned));
    assert!(engine.logs.seal(FIRST).is_err_and(is_poisoned));
    assert!(engine.runs.put(vec![run(1)]).is_err_and(is_poisoned));
    assert!(local.write_mark().is_err_and(is_poisoned));
    assert!(local.prepare_segment().is_err_and(is_poisoned));
    let change = Change { key: "a".to_owned(), expected: None, bytes: Bytes::new() };
    assert!(engine.registers.compare_and_set(&[change]).is_err_and(is_poisoned));
}

/// Writes a chunk and the mark. Then begins to write a large second chunk, which is never synced.
pub(crate) fn start_of_torn_tail(disk: &SimDisk, local: &LocalEngine) {
    let engine = &local.engine();
    let mut model = Model::default();
    model.create(engine, FIRST).unwrap();
    model.append(engine, FIRST, 1, 1).unwrap();
    local.write_mark().unwrap();
    disk.cut_power_after(disk.counters().changes + 1);
    let answer = engine.logs.append(FIRST, Position(2), chunk(2), &body(FIRST, 2).repeat(2));
    assert!(matches!(answer, Appended::InDoubt(Doubt::Poisoned(_))));
}

pub(crate) fn model_of_torn_tail(model: &mut Model) {
    model.logs.insert(FIRST, LogModel { acknowledged: 1, asked: 1, ..LogModel::default() });
}
