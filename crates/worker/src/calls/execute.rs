//! Carries out calls. These functions block, so they run on threads of their own.

use std::collections::BTreeMap;

use bytes::Bytes;
use iris_store::{Engine, NewRun, RunInfo, StoreError};
use iris_tables::{
    BlockKind, Blocks, BuiltRun, Direction, Limit, Manifest, MemTable, RunSet, Table, TableError, Window,
    WrittenRun,
};
use iris_types::planted::{Bug, is_planted};
use iris_types::{ConversationId, LogId, MessageId, Offset, RunName, Seq, Timestamp, VnodeId};
use iris_vnode::page::Row;
use iris_vnode::stream_ends::StreamEnds;
use iris_vnode::{Map, rows};

use crate::calls::blocks::{EngineBlocks, SharedCache};
use crate::calls::call::{
    Call, CallResult, Expire, ExpireVnode, Flush, FlushVnode, Loaded, Outcome, PendingRows, Survey, Trimmed,
    Work,
};
use crate::calls::read::{Read, ReadResult, ReadWhat, page_limit};
use crate::calls::run_writer::RunWriter;
use crate::calls::{cut_log, directory, members, merge, ownership, recover};

/// Classifier that tells errors caused by damaged runs from other read errors. With damaged runs the worker still
/// starts, and only requests that need the damaged rows fail.
pub(crate) struct Damage {
    has_unreadable_files: bool,
}

impl Damage {
    pub(crate) fn of(engine: &Engine) -> Self {
        // If the engine does not answer, missing runs do not count as damage.
        Self { has_unreadable_files: engine.runs.has_unreadable_files().unwrap_or_default() }
    }

    /// Returns `true` if `error` was caused by a damaged run. Returns `false` for an I/O error, which is temporary, and
    /// for a run that is missing although the engine has no unreadable files.
    pub(crate) const fn explains(&self, error: &TableError) -> bool {
        match error {
            TableError::Corrupt { .. } => true,
            TableError::Missing { .. } => self.has_unreadable_files,
            TableError::Io { .. } => false,
        }
    }
}

/// The greatest inbox offset of each user in a set of expired runs.
type Highest = BTreeMap<Bytes, Offset>;

/// Carries out one call, blocking until it is done.
#[must_use]
pub fn execute(call: Call, engine: &Engine, cache: &SharedCache) -> CallResult {
    let blocks = EngineBlocks { runs: engine.runs.as_ref(), cache: Some(cache) };
    // For calls that read many blocks once. They would evict blocks from the cache that are read often.
    let uncached = EngineBlocks { runs: engine.runs.as_ref(), cache: None };
    let logs = &engine.logs;
    CallResult(match call.0 {
        Work::CreateLog(log) => Outcome::Done(logs.create(log)),
        Work::Append { log, at, chunk, bytes } => Outcome::Appended(logs.append(log, at, chunk, &bytes)),
        Work::Resolve { log, at, chunk } => Outcome::Resolved(logs.resolve(log, at, chunk)),
        Work::AwaitCopies { log, at } => Outcome::Copies(logs.await_copies(log, at)),
        Work::Survey => Outcome::Survey(survey(engine)),
        Work::Seal(ids) => Outcome::Sealed(ids.iter().map(|id| logs.seal(*id)).collect()),
        Work::Recover(work) => Outcome::Recovered(recover::recover(work, engine)),
        Work::Repair(work) => Outcome::Recovered(cut_log::repair(work, engine, &blocks)),
        Work::Check(sets) => Outcome::Checked(check(&sets, engine)),
        Work::CompareAndSet(changes) => Outcome::Compared(engine.registers.compare_and_set(&changes)),
        Work::ReadDirectory => Outcome::Directory(engine.registers.scan(directory::PREFIX)),
        Work::LoadPending(sets) => Outcome::Pending(
            load_pending(&sets, engine, &uncached).map(|(vnode, rows)| Ok((vnode, rows?))).collect(),
        ),
        Work::LoadEachPending(sets) => Outcome::EachPending(load_pending(&sets, engine, &uncached).collect()),
        Work::Trim { log, before } => Outcome::Done(logs.trim(log, before)),
        Work::Load { reads, owner, .. } => load_as_owner(&reads, owner, engine, cache),
        Work::Heartbeat(work) => Outcome::Heartbeat(members::heartbeat(&work, engine)),
        Work::ReadOwnership => Outcome::Ownership(ownership::read_ownership(engine)),
        Work::Fence(logs) => Outcome::Fenced(ownership::fence(&logs, engine)),
        Work::CollectLogs { vnodes } => Outcome::Done(ownership::collect_logs(vnodes, engine)),
        Work::Flush(work) => Outcome::Flushed(flush(work, engine, cache)),
        Work::Merge { merges, .. } => Outcome::Merged(merge::merge_all(merges, engine, cache)),
        Work::Expire(work) => Outcome::Expired(expire(work, engine, &uncached, &blocks)),
        Work::ListRuns => Outcome::Runs(engine.runs.list()),
        Work::DropRuns(names) => Outcome::Done(drop_runs(&names, engine, cache)),
        Work::WarmUp { runs, bytes_max } => {
            warm_up(&runs, bytes_max, engine, cache);
            Outcome::Done(Ok(()))
        }
        Work::Discard(tables) => {
            drop(tables);
            Outcome::Done(Ok(()))
        }
    })
}

/// Stores new runs, each with its vnode, in the engine. Does nothing if there are none.
pub(crate) fn put_runs<'a>(
    built: impl Iterator<Item = (VnodeId, &'a BuiltRun)>,
    engine: &Engine,
) -> Result<(), StoreError> {
    let new = |(vnode, run): (VnodeId, &BuiltRun)| NewRun {
        vnode,
        name: run.meta.name,
        blocks: run.blocks.clone(),
    };
    let runs: Vec<NewRun> = built.map(new).collect();
    if runs.is_empty() { Ok(()) } else { engine.runs.put(runs) }
}

fn survey(engine: &Engine) -> Result<Survey, StoreError> {
    let logs = engine.logs.list()?;
    let directory = engine.registers.scan(directory::PREFIX)?;
    let had_members = !members::read_members(engine)?.records.is_empty();
    Ok(Survey { logs, directory, had_members, runs: engine.runs.list()?, cut: engine.logs.cut()? })
}

fn check(sets: &[RunSet], engine: &Engine) -> Result<(), TableError> {
    let list = engine.runs.list();
    let what =
        |error: StoreError| TableError::Io { run: RunName([0; 16]), block: 0, what: error.to_string() };
    let found: BTreeMap<RunName, RunInfo> =
        list.map_err(what)?.into_iter().map(|info| (info.name, info)).collect();
    let damage = Damage::of(engine);
    for run in sets.iter().flat_map(|set| set.manifest().runs()) {
        let error = match found.get(&run.name) {
            Some(info) if (info.blocks, info.bytes) == (run.blocks, run.bytes) => continue,
            Some(_) => {
                let what = "the run has another length than the directory says".to_owned();
                TableError::Corrupt { run: run.name, block: 0, what }
            }
            None => TableError::Missing { run: run.name, block: 0 },
        };
        if !damage.explains(&error) {
            return Err(error);
        }
    }
    Ok(())
}

/// Reads rows. `owner` is the worker's log if it is a member of a cluster. If a row or run is missing or damaged and
/// that log is sealed, returns `OwnerSealed` instead, because the vnode's new owner may have replaced the runs.
fn load_as_owner(reads: &[Read], owner: Option<LogId>, engine: &Engine, cache: &SharedCache) -> Outcome {
    let mut loaded = load_all(reads, engine, cache);
    let misses = |read: &Read, result: &Result<ReadResult, TableError>| match (&read.what, result) {
        (ReadWhat::Message(_), Ok(ReadResult::Keys(values))) => matches!(values[..], [None]),
        (ReadWhat::MessageWithId(_), Ok(ReadResult::Keys(values))) => {
            matches!(values[..], [Some(_), None])
        }
        (_, result) => matches!(result, Err(TableError::Missing { .. } | TableError::Corrupt { .. })),
    };
    let has_missed = || reads.iter().zip(&loaded.results).any(|(read, result)| misses(read, result));
    match owner.filter(|_| has_missed()).map(|log| ownership::is_sealed(log, engine)) {
        Some(Ok(true)) => return Outcome::OwnerSealed,
        Some(Err(error)) => {
            let unknown = TableError::Io { run: RunName([0; 16]), block: 0, what: error.to_string() };
            let missed = reads.iter().zip(&mut loaded.results).filter(|(read, result)| misses(read, result));
            missed.for_each(|(_, result)| *result = Err(unknown.clone()));
        }
        Some(Ok(false)) | None => {}
    }
    Outcome::Loaded(loaded)
}

/// Reads the roots of message ids, conversations and users, and about `budget` bytes of users and filters.
fn warm_up(runs: &RunSet, budget: usize, engine: &Engine, cache: &SharedCache) {
    let blocks = EngineBlocks { runs: engine.runs.as_ref(), cache: Some(cache) };
    runs.preload(Table::MessageIds, BlockKind::Index, 0, &blocks);
    let budget = runs.preload(Table::Conversations, BlockKind::Index, budget, &blocks);
    runs.preload(Table::Users, BlockKind::Rows, budget, &blocks);
}

fn load_all(reads: &[Read], engine: &Engine, cache: &SharedCache) -> Loaded {
    let mut loaded = Loaded { results: Vec::with_capacity(reads.len()), pages_of_all_runs: 0 };
    for read in reads {
        let for_backlogs = read.what.is_backlog().then(|| cache.for_backlogs());
        let blocks =
            &EngineBlocks { runs: engine.runs.as_ref(), cache: for_backlogs.as_ref().or(Some(cache)) };
        let result = load(read, blocks, &mut loaded.pages_of_all_runs);
        if read.prefetched_messages > 0
            && let Ok(ReadResult::Rows(state)) = &result
        {
            prefetch_messages(read, state, blocks);
        }
        loaded.results.push(result);
    }
    loaded
}

/// Reads the newest messages of the conversation with the rows `state` into the block cache. Errors are left to the read of
/// the page, because the conversation can be used without its old messages.
fn prefetch_messages(read: &Read, state: &[Row], blocks: &dyn Blocks) {
    if let Some((key, head)) = state.first()
        && let Some(id) = key.first_chunk().copied().map(ConversationId)
        && *key == rows::conversation_key(id)
        && let Ok((last, _)) = rows::read_conversation(head.clone())
    {
        let [from, to] = [1, last.0.saturating_add(1)].map(|seq| rows::message_key(id, Seq(seq)));
        let limit = page_limit(read.prefetched_messages);
        let _ = read.runs.scan_dense(Table::Messages, &from, &to, Direction::Backward, limit, blocks);
    }
}

fn load(read: &Read, blocks: &dyn Blocks, pages_of_all_runs: &mut u64) -> Result<ReadResult, TableError> {
    let runs = &read.runs;
    match &read.what {
        ReadWhat::MessageWithId(name) => {
            let found = name.find_rows(&|table, key| match runs.get(table, key, blocks) {
                Err(TableError::Corrupt { .. } | TableError::Missing { .. }) if table == Table::Messages => {
                    Ok(None)
                }
                value => value,
            })?;
            Ok(ReadResult::Keys(vec![found.id, found.message]))
        }
        ReadWhat::Message((conversation, seq)) => {
            let key = rows::message_key(*conversation, *seq);
            runs.get(Table::Messages, &key, blocks).map(|message| ReadResult::Keys(vec![message]))
        }
        ReadWhat::Keys { table, keys } => keys
            .iter()
            .map(|key| runs.get(*table, key, blocks))
            .collect::<Result<_, _>>()
            .map(ReadResult::Keys),
        ReadWhat::Range { table, from, to, direction, limit, is_dense: false } => {
            runs.read_roots(*table, blocks);
            runs.scan(*table, from, to, *direction, *limit, blocks).map(ReadResult::Rows)
        }
        ReadWhat::Range { table, from, to, direction, limit, is_dense: true } => {
            let page = runs.scan_dense(*table, from, to, *direction, *limit, blocks)?;
            *pages_of_all_runs += u64::from(page.has_read_all_runs);
            Ok(ReadResult::Rows(page.rows))
        }
    }
}

/// Reads the pending work of each vnode in `sets`. If some of a vnode's runs are damaged, its result has only the
/// readable forwards and is marked `is_damaged`.
fn load_pending(
    sets: &[(VnodeId, RunSet)],
    engine: &Engine,
    blocks: &dyn Blocks,
) -> impl Iterator<Item = (VnodeId, Result<PendingRows, TableError>)> {
    let damage = Damage::of(engine);
    let load = move |runs: &RunSet| match pending_rows(runs, blocks) {
        Err(error) if damage.explains(&error) => {
            Ok(PendingRows { rows: readable_forwards(runs, &damage, blocks)?, is_damaged: true })
        }
        rows => Ok(PendingRows { rows: rows?, is_damaged: false }),
    };
    sets.iter().map(move |(vnode, runs)| (*vnode, load(runs)))
}

fn pending_rows(runs: &RunSet, blocks: &dyn Blocks) -> Result<Vec<Row>, TableError> {
    let all = Limit { rows: usize::MAX, bytes: usize::MAX };
    runs.scan(Table::Pending, &[0], &[u8::MAX], Direction::Forward, all, blocks)
}

/// Returns the forwards in the undamaged runs of pending work, ascending by key. They are up to date, because the row
/// of a forward is never rewritten.
fn readable_forwards(runs: &RunSet, damage: &Damage, blocks: &dyn Blocks) -> Result<Vec<Row>, TableError> {
    let mut forwards = BTreeMap::new();
    for run in runs.manifest().runs().iter().filter(|run| run.table == Table::Pending) {
        let only = Manifest::default().change(&[], [*run]);
        match pending_rows(&RunSet::open(only), blocks) {
            Ok(rows) => {
                forwards.extend(rows.into_iter().filter(|(key, _)| rows::split_forward_key(key).is_some()))
            }
            Err(error) if damage.explains(&error) => {}
            Err(error) => return Err(error),
        }
    }
    Ok(forwards.into_iter().collect())
}

fn flush(
    mut work: Flush,
    engine: &Engine,
    cache: &SharedCache,
) -> Result<Vec<(VnodeId, Vec<WrittenRun>)>, StoreError> {
    RunWriter::run(engine, |output| {
        let mut written = Vec::with_capacity(work.vnodes.len());
        for flushed in &work.vnodes {
            let mut runs = Vec::new();
            build_vnode(flushed, &mut || work.names.run(), &mut |run| {
                runs.push(WrittenRun::from(&run));
                cache.insert_run(&run, work.cached_run_bytes_max);
                output.add(flushed.vnode, run)
            })?;
            written.push((flushed.vnode, runs));
        }
        Ok(written)
    })
}

fn build_vnode(
    vnode: &FlushVnode,
    names: &mut dyn FnMut() -> RunName,
    built: &mut dyn FnMut(BuiltRun) -> Result<(), StoreError>,
) -> Result<(), StoreError> {
    let elided: Map<&[u8], Offset> =
        vnode.elided.iter().map(|(user, offset)| (user.as_bytes(), *offset)).collect();
    let is_elided = |key: &[u8]| {
        rows::split_inbox_key(key)
            .is_some_and(|(user, offset)| elided.get(user).is_some_and(|up_to| offset <= *up_to))
    };
    let is_last_offset_elided = |key: &[u8]| {
        is_planted(Bug::LastOffsetNotFlushed)
            && rows::split_last_offset_key(key).is_some_and(|user| elided.contains_key(user))
    };
    let mut keep = |table, key: &[u8], _value: &[u8]| match table {
        Table::Inbox => !is_elided(key),
        Table::Pending => !is_confirmed(key, &vnode.stream_ends),
        Table::Users => !is_last_offset_elided(key),
        Table::Messages
        | Table::MessageIds
        | Table::Conversations
        | Table::KeyEvents
        | Table::UserKeys
        | Table::Files
        | Table::ConversationLists => true,
    };
    vnode.mem.build_runs_where(names, vnode.age, &mut keep, built)
}

/// Returns `true` if `key`, a key of the table of pending work, belongs to a forward that its destination has confirmed
/// according to `ends`. Such a row is no longer needed.
pub(crate) fn is_confirmed(key: &[u8], ends: &StreamEnds) -> bool {
    rows::split_forward_key(key)
        .is_some_and(|(destination, position)| ends.has_confirmed(destination, position))
}

/// Prepares the deletion of expired runs: finds the last deleted inbox offset of each user, and writes these offsets as
/// new runs. `blocks` reads the expired runs and bypasses the cache, because they are read only once. `cached` reads
/// the other runs.
fn expire(
    mut work: Expire,
    engine: &Engine,
    blocks: &dyn Blocks,
    cached: &dyn Blocks,
) -> Result<Vec<Trimmed>, StoreError> {
    let expire = |vnode| expire_vnode(vnode, &mut || work.names.run(), blocks, cached);
    let trimmed: Vec<Trimmed> = work.vnodes.iter().map(expire).collect();
    put_runs(trimmed.iter().flat_map(|one| one.built.iter().map(|run| (one.vnode, run))), engine)?;
    Ok(trimmed)
}

fn expire_vnode(
    work: &ExpireVnode,
    names: &mut dyn FnMut() -> RunName,
    blocks: &dyn Blocks,
    cached: &dyn Blocks,
) -> Trimmed {
    let (mut highest, mut dropped, mut failed) = (Highest::new(), Vec::new(), Vec::new());
    for (window, runs) in &work.inbox {
        match highest_of(work, runs, blocks) {
            Ok(found) => {
                found.into_iter().for_each(|(user, offset)| raise(&mut highest, user, offset));
                dropped.extend(runs);
            }
            Err(error) => failed.push((Table::Inbox, *window, error)),
        }
    }
    let (mem, users) = trim(work, highest, cached).unwrap_or_else(|error| {
        dropped.clear();
        failed = work.inbox.keys().map(|window| (Table::Inbox, *window, error.clone())).collect();
        (MemTable::new(), Vec::new())
    });
    let mut forgets = Timestamp::default();
    for (window, runs) in &work.dedup {
        let ids = runs.iter().map(|run| newest_id(&work.runs, *run, blocks));
        match ids.collect::<Result<Vec<_>, _>>() {
            Ok(ids) => {
                forgets = ids.into_iter().map(|id| id.plus_millis(1)).fold(forgets, Timestamp::max);
                dropped.extend(runs);
            }
            Err(error) => failed.push((Table::MessageIds, *window, error)),
        }
    }
    let built = mem.build_runs(names, work.age);
    Trimmed { vnode: work.vnode, built, users, dropped, forgets, failed }
}

/// Returns the time of the newest message id in a run of the table MessageIds.
fn newest_id(runs: &RunSet, run: RunName, blocks: &dyn Blocks) -> Result<Timestamp, TableError> {
    let id = rows::split_message_id_key(runs.last_key(run, blocks)?);
    let what = || "a key of the table MessageIds has no message id".to_owned();
    id.map(MessageId::timestamp).ok_or_else(|| TableError::Corrupt { run, block: 0, what: what() })
}

fn highest_of(work: &ExpireVnode, runs: &[RunName], blocks: &dyn Blocks) -> Result<Highest, TableError> {
    let mut highest = Highest::new();
    for run in runs {
        let mut visit = |key: &[u8], _value: &[u8]| {
            if let Some((user, offset)) = rows::split_inbox_key(key) {
                match highest.get_mut(user) {
                    Some(up_to) => *up_to = offset.max(*up_to),
                    None => drop(highest.insert(Bytes::copy_from_slice(user), offset)),
                }
            }
        };
        work.runs.visit_run(*run, &mut visit, blocks)?;
    }
    Ok(highest)
}

fn raise(highest: &mut Highest, user: Bytes, offset: Offset) {
    let up_to = highest.entry(user).or_default();
    *up_to = offset.max(*up_to);
}

/// Returns the last deleted inbox offset of each user, and a memory table that stores these offsets. The offset is the
/// highest one in the expired runs, or the one that is stored already if that is higher.
fn trim(
    work: &ExpireVnode,
    highest: Highest,
    blocks: &dyn Blocks,
) -> Result<(MemTable, Vec<(Bytes, Offset)>), TableError> {
    let (mut mem, mut users) = (MemTable::new(), Vec::with_capacity(highest.len()));
    for (user, offset) in highest {
        let key = rows::trimmed_key(&user);
        let before = work.runs.get(Table::Users, &key, blocks)?;
        let before = before.and_then(|value| rows::read_offset(value).ok()).unwrap_or_default();
        let offset = offset.max(before);
        mem.put(Table::Users, Window::default(), &key, &rows::offset_value(offset));
        users.push((user, offset));
    }
    Ok((mem, users))
}

fn drop_runs(names: &[RunName], engine: &Engine, cache: &SharedCache) -> Result<(), StoreError> {
    cache.remove_runs(names);
    engine.runs.drop_runs(names)?;
    engine.runs.compact()
}

/// Returns `error` with the id of the log added to its text if it reports corruption. Other errors are returned
/// unchanged.
pub(crate) fn log_error(log: LogId, error: &StoreError) -> StoreError {
    match error {
        StoreError::Corrupt { what } => StoreError::Corrupt { what: format!("log {log}: {what}") },
        other => other.clone(),
    }
}
