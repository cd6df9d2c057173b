//! `iris admin import`: copies the data of another server's store, for example from files to PostgreSQL.
//!
//! Runs are copied first, then the registers that refer to them. Finally the register [`REGISTER`] marks the copy as
//! complete. Until then no server starts on the target store. Running an interrupted import again resumes it.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use anyhow::{Context, Result, bail};
use iris_console::print_line;
use iris_store::{Change, Compared, Engine, NewRun, RunInfo};
use iris_types::limits::DATABASE_BATCH_BYTES;
use iris_types::{BlockRef, RunName};
use iris_worker::{CopiedVnode, read_run, vnodes_without_logs};

use crate::backup::has_revocations_to_repeat;
use crate::cli::ServerSelection;
use crate::server;
use crate::storage::Storage;

/// Key of the register that says if the import into this store is complete. A store without an import does not have it.
const REGISTER: &str = "import";
const UNFINISHED: &[u8] = b"unfinished";
const WHOLE: &[u8] = b"whole";
/// Greatest number of registers that an import writes with one compare-and-set.
const REGISTERS_PER_CHANGE: usize = 32;
/// Error message of `iris admin import` if the source store has no data.
const NO_DATA: &str =
    "the other server has no data\n  check --from, and the section [storage] of that configuration";
/// Advice on how to empty the target store of an import, for error messages.
const HOW_TO_EMPTY: &str = "move the directory away, or run DROP SCHEMA iris CASCADE in the database";

/// Returns an error if an import into this store was interrupted, so that it has only a part of the data.
pub(crate) fn check_imported(engine: &Engine) -> Result<()> {
    if is_unfinished(engine)? {
        bail!("the import into this store was interrupted: run `iris admin import` again");
    }
    Ok(())
}

fn is_unfinished(engine: &Engine) -> Result<bool> {
    Ok(engine.registers.read(REGISTER)?.is_some_and(|value| value.bytes == UNFINISHED))
}

/// Runs `iris admin import`. `from` is the configuration file of the other server, or its directory if it was started with
/// `iris dev`.
pub(crate) fn run(from: &Path, to: &ServerSelection) -> Result<()> {
    let is_directory = from.is_dir();
    let from = ServerSelection { dir: from.to_owned(), config: (!is_directory).then(|| from.to_owned()) };
    let (from, to) = (from.configuration()?, to.configuration()?);
    if from.worker.vnodes != to.worker.vnodes {
        bail!("the number of vnodes can never be changed: set vnodes = {} in [worker]", from.worker.vnodes);
    }
    // Opening a store and flushing it would create what is missing, so each step is checked before the next.
    if !Storage::exists(&from.storage).context("cannot read the data of the other server")? {
        bail!(NO_DATA);
    }
    let source =
        Storage::open(&from.storage).context("cannot read the data of the other server: stop it first")?;
    if source.engine().registers.scan("vnode/")?.is_empty() {
        bail!(NO_DATA);
    }
    // After this everything is in runs, also if the other server was killed.
    server::flush(&from, &source).context("cannot start with the data of the other server")?;
    // A server on a database would never repeat them.
    if has_revocations_to_repeat(&source.engine())? {
        bail!(
            "the other server cannot repeat revocations that its restore has undone\n  repair it (`iris doctor --verify` says \
             how), or lift what `iris admin isolated` lists, and import again"
        );
    }
    let vnodes = vnodes_without_logs(&source.engine())?;
    if vnodes.iter().all(|one| one.runs.is_empty()) {
        bail!(NO_DATA);
    }
    let target = Storage::open_unfinished(&to.storage).context("cannot write the data")?;
    let copied = copy(&source, vnodes, &target)?;
    source.close();
    target.close();
    print_line!(
        "{copied}; everything was read again and compared.\n\
         Start the new server, and not the old one: devices would see two different histories."
    );
    Ok(())
}

fn copy(source: &Storage, vnodes: Vec<CopiedVnode>, target: &Storage) -> Result<String> {
    let (from, to) = (&source.engine(), &target.engine());
    begin(to)?;
    let mut copy = Copy { to, found: BTreeMap::new(), waiting: Vec::new(), bytes: 0, written: 0 };
    copy.found = to.runs.list()?.into_iter().map(|run| (run.name, run)).collect();
    let runs: BTreeSet<RunName> = vnodes.iter().flat_map(|one| &one.runs).map(|run| run.name).collect();
    // An earlier attempt may have copied runs that the other server has merged since.
    let stale: Vec<RunName> = copy.found.keys().filter(|name| !runs.contains(name)).copied().collect();
    to.runs.drop_runs(&stale)?;
    for one in &vnodes {
        for run in &one.runs {
            copy.add(read_run(from, one.vnode, *run)?)?;
        }
    }
    copy.write()?;
    let (written, bytes) =
        (copy.written, vnodes.iter().flat_map(|one| &one.runs).map(|run| run.bytes).sum::<u64>());
    let mut values: BTreeMap<String, bytes::Bytes> = BTreeMap::new();
    for key in source.registers()?.into_iter().filter(|key| key != REGISTER) {
        let value = from.registers.read(&key)?.with_context(|| format!("the register {key} is gone"))?;
        values.insert(key, value.bytes);
    }
    let count = vnodes.len();
    values.extend(vnodes.into_iter().map(|one| (one.key, one.entry)));
    let list: Vec<_> = values.clone().into_iter().collect();
    list.chunks(REGISTERS_PER_CHANGE).try_for_each(|values| set(to, values))?;
    compare(target, &runs, &values)?;
    set(to, &[(REGISTER.to_owned(), WHOLE.into())])?;
    let mib = bytes.div_ceil(1 << 20);
    Ok(format!("copied {count} vnodes with {} runs, {mib} MiB ({written} runs were new)", runs.len()))
}

/// Returns an error unless the target has exactly these runs and registers. An earlier attempt may have left others, and a
/// database may have lost some at a fail-over.
fn compare(
    target: &Storage,
    runs: &BTreeSet<RunName>,
    values: &BTreeMap<String, bytes::Bytes>,
) -> Result<()> {
    let to = target.engine();
    let found: BTreeSet<RunName> = to.runs.list()?.into_iter().map(|run| run.name).collect();
    if let Some(name) = found.symmetric_difference(runs).next() {
        bail!("only one of the two stores has the run {name}\n  run `iris admin import` again");
    }
    let keys: BTreeSet<String> = target.registers()?.into_iter().chain(values.keys().cloned()).collect();
    for key in keys.iter().filter(|key| *key != REGISTER) {
        if !values.contains_key(key)
            || to.registers.read(key)?.map(|value| value.bytes).as_ref() != values.get(key)
        {
            bail!(
                "the register {key} differs from that of the other server\n  to begin anew: {HOW_TO_EMPTY}"
            );
        }
    }
    Ok(())
}

/// Marks the target store as having an unfinished import, so that no server starts on it. Fails if the store contains
/// data that do not come from an interrupted import.
fn begin(to: &Engine) -> Result<()> {
    if is_unfinished(to)? {
        return Ok(());
    }
    if !to.registers.scan("vnode/")?.is_empty() || !to.runs.list()?.is_empty() {
        bail!("there are data already, which an import would replace\n  if they can go: {HOW_TO_EMPTY}");
    }
    set(to, &[(REGISTER.to_owned(), UNFINISHED.into())])
}

/// Sets registers to these values, and reads them back to verify them.
fn set(to: &Engine, values: &[(String, bytes::Bytes)]) -> Result<()> {
    let mut changes = Vec::new();
    for (key, bytes) in values {
        let expected = to.registers.read(key)?.map(|value| value.version);
        changes.push(Change { key: key.clone(), expected, bytes: bytes.clone() });
    }
    if let Compared::Conflict { key, .. } = to.registers.compare_and_set(&changes)? {
        bail!("another process has changed {key}");
    }
    for (key, bytes) in values {
        if to.registers.read(key)?.is_none_or(|value| value.bytes != bytes) {
            bail!("the register {key} is not what was written");
        }
    }
    Ok(())
}

/// Writer that copies the runs of an import to the target engine in batches, and verifies them.
struct Copy<'a> {
    to: &'a Engine,
    /// Runs that the target already has, from an interrupted import.
    found: BTreeMap<RunName, RunInfo>,
    waiting: Vec<NewRun>,
    /// Size in bytes of the runs in `waiting`, which are not written yet.
    bytes: usize,
    /// Number of runs that this import has written, not counting those in `found`.
    written: usize,
}

impl Copy<'_> {
    fn add(&mut self, run: NewRun) -> Result<()> {
        self.bytes += run.blocks.iter().map(bytes::Bytes::len).sum::<usize>();
        self.waiting.push(run);
        if self.bytes >= DATABASE_BATCH_BYTES { self.write() } else { Ok(()) }
    }

    /// Writes the runs in `waiting` that the target does not have yet. Then reads all runs in `waiting` back from the
    /// target to verify them.
    fn write(&mut self) -> Result<()> {
        self.bytes = 0;
        let waiting = std::mem::take(&mut self.waiting);
        let new: Vec<NewRun> =
            waiting.iter().filter(|run| !self.found.contains_key(&run.name)).cloned().collect();
        self.written += new.len();
        self.to.runs.put(&new)?;
        for run in &waiting {
            let places: Vec<BlockRef> = run.places().collect();
            let read = self.to.runs.get(&places);
            if read.len() != run.blocks.len()
                || read.iter().zip(&run.blocks).any(|(read, block)| read.as_ref() != Ok(block))
            {
                // The run cannot be replaced: its name determines key and nonces, so a store takes each name only once.
                bail!(
                    "the run {} differs from that of the other server\n  to begin anew: {HOW_TO_EMPTY}",
                    run.name
                );
            }
        }
        Ok(())
    }
}
