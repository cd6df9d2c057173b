//! `iris backup`, `iris restore` and `iris repair`. If a server is running, it does the work itself. Otherwise the
//! command opens the data directory.

mod check;
mod directory;
mod location;
mod requests;
mod restore;
mod revocations;
mod schedule;
mod since;
mod state;
mod upgrade;

use std::cell::Cell;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use iris_edge::{Clock, SystemClock};
use iris_stdio::{print_error, print_line};
use iris_store::Engine;
use iris_store::keys::DataKey;
use iris_store_local::{BackupFile, BackupTarget, LocalEngine, RealDisk};
use iris_types::limits::BACKUP_MS_MAX;
use iris_worker::named_runs;

use crate::admin::{Job, give_job};
use crate::cli::{Backup, Repair, ServerSelection};
use crate::clock::wall;
use crate::data_key;
use crate::data_turn::DataTurn;
use crate::owner;
use crate::storage::{REPAIR, Storage};
use directory::BackupDirectory;
use location::Location;
use since::Since;

pub(crate) use directory::has_backup_for;
pub(crate) use requests::BackupRequests;
pub(crate) use restore::{check_restored, finish_takeover, restore};
pub(crate) use revocations::{Recorder, has_revocations_to_repeat, repeat_revocations};
pub(crate) use schedule::start_schedule;
pub(crate) use state::BackupState;

/// Interval at which `iris backup --every` tries again to reach the server, while it is not running.
const LOOK_FOR_SERVER: Duration = Duration::from_secs(5);
/// Maximum number of lines, such as names of damaged files, that an error message lists. Further ones are only counted.
const LINES_MAX: usize = 20; // layout

/// The limit of a region's backups, which every command names that could be taken to promise a restore.
const NOT_FOR_REGIONS: &str = "a region cannot be restored from a backup, because the other regions have seen newer data. \
                               Its backups serve `iris repair`; only a recovery copy outlasts its loss: see docs/regions.md";

/// Niceness of a thread that makes a backup. It gets about a tenth of the processor time of a thread that serves
/// clients. With much less, it would hold the store's locks for too long on a busy machine.
const NICENESS: i32 = 10; // layout

/// Length of the pause after each piece of a backup while clients write, as a multiple of the time that the piece took.
/// Niceness does not keep the backup's syncs from delaying those of the log.
const PAUSE_FACTOR: u64 = 3; // layout
/// Longest such pause.
const PAUSE_MAX: Duration = Duration::from_millis(30); // layout

/// Lowers the priority of the calling thread, which is about to make a backup in a running server.
pub(crate) fn yield_to_clients() {
    // On Linux, this changes only the calling thread. If it fails, the thread keeps its priority.
    let _ = rustix::process::setpriority_process(None, NICENESS);
}

/// The open store of a server on files, with the keys that backups and repairs need.
pub(crate) struct Source {
    pub(crate) engine: LocalEngine,
    pub(crate) encrypted: Engine,
    /// The data directory.
    pub(crate) directory: PathBuf,
    pub(crate) key: DataKey,
    /// The data key, encrypted with the master key. Each backup contains it.
    pub(crate) wrapped: Vec<u8>,
    /// `true` if a running server uses the store. The summary of a repair then advises a restart, because the server
    /// keeps refusing requests for data that it could not read at startup.
    pub(crate) serves: bool,
}

impl Source {
    /// Makes a backup in the directory `to`. If `keep` is given, removes the oldest backups so that this number
    /// remains. Returns a summary for the operator.
    ///
    /// # Errors
    /// The error says what the operator can do. The next backup continues the work of a failed one. If the store has
    /// lost data, the backup is made all the same, but an error is returned and no older backup is removed.
    pub(crate) fn back_up(&self, to: &Path, keep: Option<u32>) -> Result<String> {
        let (backups, Written { name, copied, lost }) = self.write_next(to)?;
        if !lost.is_empty() {
            bail!(
                "the backup {name} in {} lacks what the server has lost:{}\n  older ones may have it, so none was \
                 removed: {REPAIR}",
                to.display(),
                listed(&lost)
            );
        }
        let removed = keep.map_or(Ok(0), |keep| backups.prune(keep, &self.key))?;
        if let Some(oldest) = backups.names(true)?.first().and_then(|name| directory::time_of(name)) {
            Since::of(to).prune(oldest)?;
        }
        let removed = if removed > 0 { format!(", {removed} older ones removed") } else { String::new() };
        Ok(format!("backup {name} in {}: {copied}{removed}", to.display()))
    }

    /// Adds a backup to the directory `to`, even if the store has lost data. Returns the directory, still locked.
    fn write_next(&self, to: &Path) -> Result<(BackupDirectory, Written)> {
        if to.canonicalize().is_ok_and(|to| self.directory.canonicalize().is_ok_and(|data| data == to)) {
            bail!("{} is the data directory: give another one, best on another disk", to.display());
        }
        let backups = BackupDirectory::make(to)?;
        let known = backups.known(&self.key)?;
        backups.remove_unfinished()?;
        Since::of(to).make()?;
        // This comes first, so that each revocation is in the backup, or is recorded beside it.
        if let Err(error) = revocations::record_in(&self.encrypted, &self.directory, to) {
            // A server that cannot write its own disk needs a backup most.
            tracing::error!("revocations are not recorded in {}: {error:#}", to.display());
        }
        let name = backups.new_name(wall())?;
        let done = self.write(&backups, &name, &known);
        if done.is_err() {
            // An unfinished backup may have filled the disk. If its removal fails, the next backup removes it.
            let _ = backups.remove_unfinished();
        }
        let written = done?;
        self.record_last_backup(to);
        Ok((backups, written))
    }

    fn write(&self, backups: &BackupDirectory, name: &str, known: &BTreeSet<BackupFile>) -> Result<Written> {
        let folder = backups.folder(name);
        let own = RealDisk::open(&folder).with_context(|| format!("cannot write {}", folder.display()))?;
        let clock = SystemClock::new();
        let began = clock.now().monotonic;
        let should_stop = || clock.now().monotonic.millis_since(began) > BACKUP_MS_MAX;
        let resumed = Cell::new(began);
        let give_way = || {
            let busy_ms = clock.now().monotonic.millis_since(resumed.get()).max(1);
            std::thread::park_timeout(Duration::from_millis(busy_ms * PAUSE_FACTOR).min(PAUSE_MAX));
            resumed.set(clock.now().monotonic);
        };
        let (should_stop, give_way) = (&should_stop, &give_way);
        let target = BackupTarget { shared: &backups.disk, own: &own, known, should_stop, give_way };
        let report = self.engine.back_up(&target)?;
        data_key::write(&folder, &self.wrapped)?;
        let missing = self.engine.missing_runs(&|| named_runs(&self.encrypted))?;
        let lost: Vec<String> = report
            .damaged
            .iter()
            .map(ToString::to_string)
            .chain(missing.iter().map(|run| format!("run {run}")))
            .collect();
        let name = if lost.is_empty() { name.to_owned() } else { backups.mark_incomplete(name)? };
        backups.write_list(&name, &report.files, &self.key)?;
        let bytes: u64 = report.files.iter().map(|file| file.bytes).sum();
        let mib = |bytes: u64| bytes.div_ceil(1 << 20);
        let copied = format!(
            "{} files, {} MiB, {} MiB of them new",
            report.files.len(),
            mib(bytes),
            mib(report.copied_bytes)
        );
        Ok(Written { name, copied, lost })
    }

    /// Restores lost parts of run files from the backups in the directory `from`. Returns a summary for the operator.
    ///
    /// # Errors
    /// Some parts are in no backup, or a disk failed.
    pub(crate) fn repair(&self, from: &Path) -> Result<String> {
        let backups = BackupDirectory::open(from)?;
        let report = self.engine.restore_from_backups(&backups.disk, &|| named_runs(&self.encrypted))?;
        let repaired = match &report.repaired[..] {
            [] => "nothing was repaired".to_owned(),
            files if self.serves => {
                format!(
                    "repaired: {}\nRestart the server, so that it serves everybody again.",
                    files.join(", ")
                )
            }
            files => format!("repaired: {}", files.join(", ")),
        };
        if report.lost.is_empty() && report.missing.is_empty() {
            return Ok(if report.repaired.is_empty() {
                "no run file lacks anything".to_owned()
            } else {
                repaired
            });
        }
        let mut lost: Vec<String> = report.lost.iter().map(ToString::to_string).collect();
        lost.extend(report.missing.iter().map(|run| format!("run {run}")));
        bail!("{repaired}; these backups do not have:{}", listed(&lost))
    }
}

/// Description of a backup that was written.
struct Written {
    name: String,
    /// Number and size of the files in the backup, as text.
    copied: String,
    /// Descriptions of the data that is missing in the backup, because the server has lost it.
    lost: Vec<String>,
}

/// Formats `lines` as an indented list for an error message. After `LINES_MAX` lines it ends with "and N more".
fn listed(lines: &[String]) -> String {
    let mut text: String = lines.iter().take(LINES_MAX).map(|line| format!("\n  {line}")).collect();
    if let Some(more @ 1..) = lines.len().checked_sub(LINES_MAX) {
        text.push_str(&format!("\n  and {more} more"));
    }
    text
}

/// Runs `iris backup`.
pub(crate) fn run(arguments: &Backup) -> Result<()> {
    let config = arguments.server.configuration()?;
    if let Some(path) = &arguments.check {
        config.storage.directory()?;
        let Location { directory, name } = Location::of(path)?;
        owner::check_new(&directory)?;
        print_line!("{}", check::check(&directory, name.as_deref(), &config)?);
        return Ok(());
    }
    let to = location::target(arguments.to.as_deref().context("give --to DIRECTORY")?)?;
    if !config.regions.is_empty() {
        print_error!("iris: warning: {NOT_FOR_REGIONS}");
    }
    let job = Job::BackUp { to: to.clone(), keep: arguments.keep };
    match arguments.every {
        None => act(&arguments.server, &job, |source| source.back_up(&to, arguments.keep)),
        Some(every) => repeat(&arguments.server, &job, every),
    }
}

/// Asks the server for a backup at the interval `every`, for ever. If no server is running, waits for one instead of
/// opening the data directory, which would delay the server's start.
fn repeat(server: &ServerSelection, job: &Job, every: Duration) -> ! {
    // This clock is monotonic. If the wall clock were used and set back, the next backup would be late by as much.
    let clock = SystemClock::new();
    let mut is_waiting = false;
    loop {
        let began = clock.now().monotonic;
        let done = give_job(server, job);
        let was_waiting = std::mem::replace(&mut is_waiting, matches!(done, Ok(None)));
        let pause = if is_waiting { every.min(LOOK_FOR_SERVER) } else { every };
        match done {
            Ok(Some(text)) => print_line!("{text}"),
            Ok(None) if was_waiting => {}
            Ok(None) => print_error!("iris: no server runs; the next backup is made when one does"),
            Err(error) => print_error!("iris: {error:#}"),
        }
        let next = began.plus_millis(pause.as_millis() as u64);
        while let left @ 1.. = next.millis_since(clock.now().monotonic) {
            std::thread::park_timeout(Duration::from_millis(left));
        }
    }
}

/// Runs `iris repair`.
pub(crate) fn repair(arguments: &Repair) -> Result<()> {
    let from = Location::of(arguments.from.as_deref().context("give --from DIRECTORY")?)?.directory;
    act(&arguments.server, &Job::Repair { from: from.clone() }, |source| source.repair(&from))
}

/// Sends a backup or repair job to the running server, and prints the result. If no server is running, opens the data
/// directory and calls `here` to do the job in this process.
fn act(server: &ServerSelection, job: &Job, here: impl FnOnce(&Source) -> Result<String>) -> Result<()> {
    let text = match give_job(server, job)? {
        Some(text) => text,
        None => act_without_server(server, job, here)?,
    };
    print_line!("{text}");
    Ok(())
}

fn act_without_server(
    server: &ServerSelection,
    job: &Job,
    here: impl FnOnce(&Source) -> Result<String>,
) -> Result<String> {
    let config = server.configuration()?.storage;
    let directory = config.directory()?;
    owner::check(directory)?;
    if !data_key::exists(directory) {
        bail!("no server runs, and {} has no data key: is this its directory?", directory.display());
    }
    let _turn = DataTurn::wait(Some(directory));
    // A server may have started during the wait.
    if let Some(text) = give_job(server, job)? {
        return Ok(text);
    }
    let storage = Storage::open(&config)?;
    let text = storage.backup_source(false).context("no files").and_then(|source| here(&source));
    storage.close();
    text
}
