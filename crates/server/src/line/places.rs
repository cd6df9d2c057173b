//! All places of a running core: starts their keepers, and passes questions and commands to them.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::mpsc::{self, SyncSender};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, RwLock};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use futures_util::future::join_all;
use iris_admin::problem::Subject;
use iris_server_files::random;
use iris_server_limits::{FILE_STORE_MS_MAX, LINE_BEAT_MS, LINE_ORDERS_MAX, LINE_START_MS, LINE_WAIT_MS};
use iris_store::Engine;
use iris_worker::Cell;
use tokio::sync::{Notify, oneshot};
use tokio::time::{Instant, timeout};

use super::keeper::{Keeper, Order, Task};
use super::place::PlaceName;
use super::problems::{Shown, State};
use super::watch::{Owned, Standing};
use super::{Beat, Line, Note, Origin};
use crate::backup::directory::BackupDirectory;
use crate::backup::revocations::directories;
use crate::config::Config;
use crate::files::collector::Ownership;
use crate::monitoring::status::Status;
use crate::storage::{Maintenance, Storage, witness};

const NOT_A_REHEARSAL: &str = "a rehearsal takes nothing over: restore again without --rehearsal";

/// The way to the keepers. They end when this value is dropped.
pub(crate) struct Places {
    shared: Arc<Shared>,
    keepers: Mutex<BTreeMap<PlaceName, SyncSender<Order>>>,
    /// The time from which files may be deleted.
    deletes_from: Mutex<Instant>,
    /// Number of the files without a row that the last sweep has found in the store.
    unknown_files: AtomicUsize,
    taken_over: Notify,
}

/// The state that all keepers share.
pub(super) struct Shared {
    pub(super) config: Config,
    pub(super) engine: Engine,
    cell: Cell,
    status: Arc<Status>,
    /// The line, as this process has last stored it.
    line: Mutex<Line>,
    states: Mutex<BTreeMap<PlaceName, Shown>>,
    /// `false` once the store is about to be closed. Each write holds it for reading.
    is_open: RwLock<bool>,
}

/// Returns the places of the server `config`, whose data are in `engine`.
pub(crate) fn names(config: &Config, engine: &Engine) -> Result<BTreeSet<PlaceName>> {
    let postgres = config.storage.postgres.as_ref();
    let mut all: Vec<PathBuf> = directories(engine, config.storage.directory.as_deref())?;
    all.extend(postgres.and_then(|postgres| postgres.revocations_directory.clone()));
    let files = config.file_place(config.cells().own()).map(|_| PlaceName::Files);
    Ok(all.into_iter().map(PlaceName::Backups).chain(files).collect())
}

impl Places {
    pub(crate) fn new(config: &Config, storage: &Storage, status: &Arc<Status>) -> Result<Arc<Self>> {
        let shared = Shared {
            config: config.clone(),
            engine: storage.engine(),
            cell: storage.cell(config)?,
            status: Arc::clone(status),
            line: Mutex::new(Line::read(&storage.engine())?),
            states: Mutex::default(),
            is_open: RwLock::new(true),
        };
        let wait = Duration::from_millis(if shared.has_private_store() { 0 } else { LINE_START_MS });
        let places = Arc::new(Self {
            shared: Arc::new(shared),
            keepers: Mutex::default(),
            deletes_from: Mutex::new(Instant::now() + wait),
            unknown_files: AtomicUsize::new(0),
            taken_over: Notify::new(),
        });
        if places.line().is_rehearsal() {
            status.set_file_store(Some(State::Known(Standing::Reader)));
        }
        Ok(places)
    }

    /// Starts the keepers, and waits a moment for their first beats.
    pub(crate) async fn start(&self) -> Result<()> {
        // Another line may have taken over while this one was stopped.
        if self.line().take_over.give_up_waiting() {
            self.shared.update(|mut line| {
                line.take_over.give_up_waiting();
                Ok(line)
            })?;
        }
        self.update_keepers()?;
        self.ask_all(Task::Beat, LINE_WAIT_MS).await;
        Ok(())
    }

    /// Starts the thread that finds the directories which other cores and commands have added. It also beats, for the
    /// witness of a server without places.
    pub(crate) fn maintain(self: &Arc<Self>, maintenance: &mut Maintenance) -> Result<()> {
        let places = Arc::clone(self);
        maintenance.start("places", move |stop: &AtomicBool| {
            loop {
                std::thread::park_timeout(Duration::from_millis(LINE_BEAT_MS));
                if stop.load(Ordering::SeqCst) {
                    return;
                }
                // The failure of a store is reported elsewhere.
                let _ = places.update_keepers().and_then(|()| places.shared.beat(None));
            }
        })
    }

    pub(crate) fn line(&self) -> Line {
        self.shared.line()
    }

    /// Beats in `directory` after a backup, and waits a moment for that. A restore then knows that this line has outlived
    /// its copies.
    pub(crate) fn after_backup(&self, directory: &Path) {
        let beat = || -> Result<State> {
            self.update_keepers()?;
            let runtime = tokio::runtime::Builder::new_current_thread().enable_time().build()?;
            runtime.block_on(self.ask(&PlaceName::Backups(directory.to_owned()), Task::Beat, LINE_WAIT_MS))
        };
        // The keeper goes on trying, and logs its failure.
        let _ = beat();
    }

    /// Describes what [`Self::take_over`] would let this server delete.
    pub(crate) async fn preview(&self) -> Result<String> {
        let line = self.line();
        ensure!(!line.is_rehearsal(), NOT_A_REHEARSAL);
        let mut text = Vec::new();
        for (name, state) in self.ask_all(Task::Glance, FILE_STORE_MS_MAX).await {
            text.push(match &state {
                Ok(state) => state.describe(&name),
                Err(error) => format!("{name} cannot be read: {error:#}"),
            });
            match (&name, state) {
                (_, Err(_)) => {}
                (PlaceName::Files, Ok(_)) => text.push(format!(
                    "  files that this server does not know, and deletes as the owner: {} at its last count",
                    self.unknown_files.load(Ordering::Relaxed)
                )),
                (PlaceName::Backups(directory), Ok(_)) => text.push(format!(
                    "  backups by other servers, which it removes as newer ones displace them: {}",
                    BackupDirectory::open(directory)?.count_of_others(&line.id)?
                )),
            }
        }
        ensure!(!text.is_empty(), "this server has no file store, and has made no backup");
        Ok(text.join("\n"))
    }

    /// Makes this server the owner of all its places. One that is away follows when it is back.
    pub(crate) async fn take_over(&self) -> Result<String> {
        ensure!(!self.line().is_rehearsal(), NOT_A_REHEARSAL);
        let shared = Arc::clone(&self.shared);
        let store = move || {
            let places = names(&shared.config, &shared.engine)?;
            shared.update(|line| Ok(Line { take_over: line.take_over.next(places.clone()), ..line }))
        };
        #[allow(clippy::disallowed_methods, reason = "a database that hangs must not stop the time limit")]
        tokio::task::spawn_blocking(store).await??;
        let results = self.ask_all(Task::Adopt, FILE_STORE_MS_MAX).await;
        *lock(&self.deletes_from) = Instant::now();
        self.taken_over.notify_one();
        let describe = |(name, result): &(PlaceName, Result<State>)| match result {
            Ok(state) => state.describe(name),
            Err(error) => {
                format!("warning: this server takes over {name} as soon as it can write there: {error:#}")
            }
        };
        Ok(results.iter().map(describe).collect::<Vec<_>>().join("\n"))
    }

    /// Ends all writes to a data directory, after a last beat, by which any copy of it from before this stop is known as stale.
    pub(crate) fn close(&self) {
        // A database needs no closing, and may not answer.
        if self.shared.config.storage.postgres.is_none() {
            // A server on a full disk stops without that beat.
            let _ = self.shared.beat(None);
            *self.shared.is_open.write().unwrap_or_else(PoisonError::into_inner) = false;
        }
        lock(&self.keepers).clear();
    }

    fn update_keepers(&self) -> Result<()> {
        let all = names(&self.shared.config, &self.shared.engine)?;
        let mut keepers = lock(&self.keepers);
        keepers.retain(|name, _| all.contains(name));
        for name in all {
            if let std::collections::btree_map::Entry::Vacant(entry) = keepers.entry(name) {
                let keeper = Keeper::new(entry.key().clone(), Arc::clone(&self.shared))?;
                let (orders, received) = mpsc::sync_channel(LINE_ORDERS_MAX);
                #[allow(
                    clippy::disallowed_methods,
                    reason = "nobody waits for this thread, because its disk may hang"
                )]
                std::thread::Builder::new().name("place".to_owned()).spawn(move || keeper.run(&received))?;
                entry.insert(orders);
            }
        }
        Ok(())
    }

    async fn ask_all(&self, task: Task, limit_ms: u64) -> Vec<(PlaceName, Result<State>)> {
        let all: Vec<PlaceName> = lock(&self.keepers).keys().cloned().collect();
        let results = join_all(all.iter().map(|name| self.ask(name, task, limit_ms))).await;
        all.into_iter().zip(results).collect()
    }

    async fn ask(&self, name: &PlaceName, task: Task, limit_ms: u64) -> Result<State> {
        let (caller, result) = oneshot::channel();
        // An order that is not taken is dropped, and then `result` fails.
        drop(lock(&self.keepers).get(name).map(move |keeper| keeper.try_send((task, caller))));
        let answer = timeout(Duration::from_millis(limit_ms), result).await;
        answer.ok().and_then(Result::ok).context("no answer in time")?
    }
}

impl Ownership for Arc<Places> {
    async fn owned(&self) -> Result<Option<Owned>> {
        if Instant::now() < *lock(&self.deletes_from) {
            return Ok(None);
        }
        Ok(match self.ask(&PlaceName::Files, Task::Glance, FILE_STORE_MS_MAX).await? {
            State::Known(standing) => standing.owned(),
            State::WrongStore => None,
        })
    }

    /// Lets a server that has no files go on with another store. A node of a cluster does not, because it may only lack a mount.
    async fn found_no_rows(&self) -> Result<()> {
        if self.shared.config.cluster.is_none() && self.shared.status.file_store() == Some(State::WrongStore)
        {
            self.ask(&PlaceName::Files, Task::Adopt, FILE_STORE_MS_MAX).await?;
        }
        Ok(())
    }

    async fn is_owner(&self) -> Result<bool> {
        let state = self.ask(&PlaceName::Files, Task::Glance, FILE_STORE_MS_MAX).await?;
        Ok(state == State::Known(Standing::Owner))
    }

    async fn taken_over(&self) {
        self.taken_over.notified().await;
    }

    async fn files_removed(&self) {
        self.shared.status.files.removed.notified().await;
    }

    fn found_unknown(&self, count: usize) {
        self.unknown_files.store(count, Ordering::Relaxed);
    }
}

impl Shared {
    /// Returns `true` if the files are in the data directory, so that each copy of the server has its own.
    pub(super) fn has_private_store(&self) -> bool {
        self.config.files_beside_data().is_some() && self.config.file_directory().is_some()
    }

    pub(super) fn line(&self) -> Line {
        lock(&self.line).clone()
    }

    /// Raises the counter in the register and in the witness. `found` is this line's note in a place. If a clone has written
    /// that, these data go on as a new line.
    pub(super) fn beat(&self, found: Option<&Note>) -> Result<Line> {
        self.update(|mut line| {
            if let Some(note) = found.filter(|note| line.is_cloned(note) && !line.is_rehearsal()) {
                let common =
                    Beat { line: line.id.clone(), number: line.beats.min(note.beats.saturating_sub(1)) };
                line = line.next_in_place(Origin::Fork(common))?;
            }
            line.beat(u32::from_be_bytes(*random::<4>()?));
            Ok(line)
        })
    }

    pub(super) fn update(&self, change: impl Fn(Line) -> Result<Line>) -> Result<Line> {
        let is_open = self.is_open.read().unwrap_or_else(PoisonError::into_inner);
        ensure!(*is_open, "the server is stopping");
        let line = Line::update(&self.engine, change)?;
        let mut known = lock(&self.line);
        if !line.is_behind(&known.last_beat()) {
            witness::record_beat(&self.config, &self.cell, &line.last_beat());
            known.clone_from(&line);
        }
        Ok(line)
    }

    /// Shows the state of a place to operators. The default forgets the place.
    pub(super) fn show(&self, name: &PlaceName, shown: Shown) {
        let mut states = lock(&self.states);
        if *name == PlaceName::Files {
            self.status.set_file_store(shown.state);
        }
        states.insert(name.clone(), shown);
        states.retain(|_, shown| *shown != Shown::default());
        self.status.post(Subject::Ownership, states.iter().flat_map(|(name, shown)| shown.problems(name)));
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
