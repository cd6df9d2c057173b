//! Records the revocations, deletions and changes of devices of a running server in its backup directories, so that a restore
//! cannot undo them.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, SyncSender};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::Duration;

use anyhow::Result;
use iris_admin::problem::{Problem, Severity, Subject};
use iris_core_runtime::Core;
use iris_edge::{Clock as _, SystemClock};
use iris_server_files::wall;
use iris_server_limits::{REVOCATIONS_RETRY_MS, REVOCATIONS_WAIT_MS, REVOCATIONS_WAITING_MAX};
use iris_store::Engine;
use iris_store::encryption::StoreKeys;
use iris_worker::Revocation;
use tokio::sync::oneshot;
use tokio::time::{Instant, timeout_at};

use super::frequent_records::{FrequentRecords, is_frequent};
use super::revocation_writer::{PendingWrite, RevocationWriter, append};
use super::revocations::directories;
use super::since::{RecordWriter, Since};
use crate::line::places::Places;
use crate::monitoring::status::Status;
use crate::storage::Storage;

const NOT_RECORDED: &str = "a restore would undo revocations that are not recorded beside the backups";
const NO_LIST: &str = "the list of the backup directories cannot be read in time";

/// The way to the thread that passes revocations on to the writers of the backup directories.
#[derive(Clone)]
pub(crate) struct Recorder {
    orders: SyncSender<Order>,
    status: Arc<OnceLock<Outlet>>,
}

struct Outlet {
    status: Arc<Status>,
    posts_problems: bool,
}

enum Order {
    Record(Revocation),
    /// The queue of frequent records is no longer empty.
    Wake,
    /// Request to reply once the writers have all earlier revocations.
    Report(oneshot::Sender<Report>),
}

struct Report {
    /// Error message if a backup directory may have no writer.
    problem: Option<String>,
    writes: Vec<PendingWrite>,
}

/// State of the recorder's thread, which never waits for a disk of the backups.
struct Dispatcher {
    engine: Engine,
    /// The data directory. `None` for a database.
    data: Option<PathBuf>,
    /// The configured directory for the revocations of a database.
    configured: Option<PathBuf>,
    keys: Arc<StoreKeys>,
    places: Arc<Places>,
    status: Arc<OnceLock<Outlet>>,
    frequent: Arc<Mutex<FrequentRecords>>,
    /// The known directories.
    writers: BTreeMap<PathBuf, RevocationWriter>,
    /// Revocations since the directories were last read from the store. A backup may have added one meanwhile.
    recent: Vec<Revocation>,
    /// The warning that was shown last.
    shown: Option<String>,
}

impl Recorder {
    /// Starts the threads that write each new revocation of `cores`, the parts of a core, to the backup directories.
    pub(crate) fn start(cores: &[Arc<Core>], storage: &Storage, places: &Arc<Places>) -> Result<Self> {
        let status = Arc::default();
        let frequent = Arc::default();
        let mut dispatcher = Dispatcher {
            engine: storage.engine(),
            data: storage.data_directory().map(Path::to_owned),
            configured: storage.revocations_directory(),
            keys: Arc::clone(storage.encrypted().keys()),
            places: Arc::clone(places),
            status: Arc::clone(&status),
            frequent: Arc::clone(&frequent),
            writers: BTreeMap::new(),
            recent: Vec::new(),
            shown: None,
        };
        if let Some(configured) = storage.revocations_directory() {
            dispatcher.add_directory(configured)?;
        }
        let (orders, received) = mpsc::sync_channel(REVOCATIONS_WAITING_MAX);
        // Nobody waits for the end of this thread, because the store may hang.
        #[allow(
            clippy::disallowed_methods,
            reason = "the server starts its threads; this one ends by itself"
        )]
        std::thread::Builder::new()
            .name("revocations".to_owned())
            .spawn(move || dispatcher.run(&received))?;
        for core in cores {
            let sender = orders.clone();
            let frequent = Arc::clone(&frequent);
            core.report_revocations(Box::new(move |record| take_record(&sender, &frequent, record)));
        }
        Ok(Self { orders, status })
    }

    /// Lets the recorder request backups. With `posts_problems` it also shows revocations that are not recorded as a problem.
    /// A cluster needs that, because the core that answers the operator is not always the one that records.
    pub(crate) fn report_to(&self, status: &Arc<Status>, posts_problems: bool) {
        self.status.get_or_init(|| Outlet { status: Arc::clone(status), posts_problems });
    }

    /// Waits until all revocations so far are written to the backup directories, for at most `REVOCATIONS_WAIT_MS`.
    /// Returns a warning for the operator if some are not, otherwise `None`.
    pub(crate) async fn wait(&self) -> Option<String> {
        let deadline = Instant::now() + Duration::from_millis(REVOCATIONS_WAIT_MS);
        let (sender, receiver) = oneshot::channel();
        // If the queue is full, the sender is dropped, and the receiver gets an error.
        let _ = self.orders.try_send(Order::Report(sender));
        let Ok(Ok(report)) = timeout_at(deadline, receiver).await else {
            return warning(&[NO_LIST.to_owned()]);
        };
        let mut problems: Vec<String> = report.problem.into_iter().collect();
        for write in report.writes {
            problems.extend(write.problem(deadline).await);
        }
        warning(&problems)
    }
}

impl Dispatcher {
    /// Passes the revocations from `orders` on to the writers of all backup directories. Returns when all senders are dropped.
    fn run(mut self, orders: &Receiver<Order>) {
        // If this fails, the first revocation tries again.
        let _ = self.read_directories();
        let clock = SystemClock::new();
        loop {
            let first = match orders.recv_timeout(Duration::from_millis(REVOCATIONS_RETRY_MS)) {
                Err(RecvTimeoutError::Disconnected) => return,
                first => first.ok(),
            };
            let mut new = Vec::new();
            let mut callers = Vec::new();
            for order in first.into_iter().chain(orders.try_iter().take(REVOCATIONS_WAITING_MAX)) {
                match order {
                    Order::Record(revocation) => new.push(revocation),
                    Order::Wake => {}
                    Order::Report(caller) => callers.push(caller),
                }
            }
            new.extend(lock(&self.frequent).take(clock.now().monotonic, !callers.is_empty()));
            let problem = self.record(&new).err().map(|error| format!("{error:#}"));
            for caller in callers {
                let writes = self.writers.values().map(RevocationWriter::pending_write).collect();
                // If the operator has stopped waiting, nobody gets the report.
                let _ = caller.send(Report { problem: problem.clone(), writes });
            }
            self.show_problems(problem);
            self.make_up_for_drops();
        }
    }

    /// Requests a backup if records were dropped, because a restore of that backup does not need them.
    fn make_up_for_drops(&self) {
        let Some(Outlet { status, .. }) = self.status.get() else { return }; // The server is starting.
        let mut needs_backup = std::mem::take(&mut lock(&self.frequent).needs_backup);
        for writer in self.writers.values() {
            needs_backup |= writer.take_need_for_backup();
        }
        let requests = &status.backup_requests;
        if needs_backup && status.backups().is_none() {
            tracing::error!(
                "there were too many revocations or deletions, so a restore could undo some: make a new backup"
            );
            requests.ask_operator();
        } else if needs_backup && (requests.is_pending() || !requests.request(wall())) {
            // A backup that has begun may lack them, so a later round asks again.
            lock(&self.frequent).needs_backup = true;
        }
    }

    /// Gives the revocations `new` to the writer of each directory.
    fn record(&mut self, new: &[Revocation]) -> Result<()> {
        // The known directories come first, because the store may be lost just after it has committed a revocation.
        for writer in self.writers.values() {
            writer.add(new);
        }
        if append(&mut self.recent, new) {
            lock(&self.frequent).needs_backup = true;
        }
        // A directory that cannot be written may have left the list.
        if self.recent.is_empty() && self.writers.values().all(|writer| writer.problem().is_none()) {
            return Ok(());
        }
        self.read_directories()
    }

    /// Updates the known directories. New ones get the recent revocations.
    fn read_directories(&mut self) -> Result<()> {
        let mut all = directories(&self.engine, self.data.as_deref())?;
        all.extend(self.configured.clone());
        self.writers.retain(|directory, _| all.contains(directory));
        for directory in all {
            if !self.writers.contains_key(&directory) {
                self.add_directory(directory)?;
            }
        }
        self.recent.clear();
        Ok(())
    }

    fn add_directory(&mut self, directory: PathBuf) -> Result<()> {
        let since = Since::of(&directory);
        let configured = self.configured.clone().filter(|configured| *configured == directory);
        let keys = Arc::clone(&self.keys);
        let places = Arc::clone(&self.places);
        let records = RecordWriter::new(&directory)?;
        let write = move |revocations: &[Revocation]| -> Result<()> {
            // No backup creates the folder in the configured directory. That directory is not created, because its disk may not
            // be mounted.
            if configured.as_deref().is_some_and(Path::is_dir) {
                // If this fails, so does the write, which is reported and repeated.
                let _ = since.make_if_missing();
            }
            if revocations.is_empty() {
                Ok(())
            } else {
                records.add(revocations, &places.line(), &keys.ring())
            }
        };
        let writer = RevocationWriter::start(&directory, write)?;
        writer.add(&self.recent);
        self.writers.insert(directory, writer);
        Ok(())
    }

    /// Posts `problem` together with those of the writers, and logs them if they have changed.
    fn show_problems(&mut self, problem: Option<String>) {
        let problems: Vec<String> =
            self.writers.values().filter_map(RevocationWriter::problem).chain(problem).collect();
        let text = warning(&problems);
        if text != self.shown
            && let Some(text) = &text
        {
            tracing::warn!("{text}");
        }
        if let Some(Outlet { status, posts_problems: true }) = self.status.get() {
            let remedy = "mount each directory of backups on all cores, and let them write there";
            let posted =
                text.as_ref().map(|text| Problem::new(Severity::Warning, Subject::Backups, text, remedy));
            status.post(Subject::Backups, posted);
        }
        self.shown = text;
    }
}

/// Passes a record on to the recorder's thread. A worker calls this, so it never waits for that thread.
fn take_record(orders: &SyncSender<Order>, frequent: &Mutex<FrequentRecords>, record: Revocation) {
    if is_frequent(&record) {
        if lock(frequent).push(record) {
            // If the channel is full, the thread has a round to come anyway.
            let _ = orders.try_send(Order::Wake);
        }
    } else if orders.try_send(Order::Record(record)).is_err() {
        tracing::error!("a revocation is not recorded, because {NO_LIST}: make a new backup");
        lock(frequent).needs_backup = true;
    }
}

fn lock(frequent: &Mutex<FrequentRecords>) -> MutexGuard<'_, FrequentRecords> {
    frequent.lock().unwrap_or_else(PoisonError::into_inner)
}

fn warning(problems: &[String]) -> Option<String> {
    (!problems.is_empty()).then(|| format!("{NOT_RECORDED}: {}", problems.join("; ")))
}
