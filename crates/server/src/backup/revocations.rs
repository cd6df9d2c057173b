//! Keeps revocations in force across a restore. A running server records each revocation in its backup directories. A
//! restore copies those that are newer than the backup into registers. The next start applies them again ("repeats"
//! them) before it accepts clients.

use std::collections::BTreeMap;
use std::ffi::OsStr;
use std::os::unix::ffi::OsStrExt as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, SyncSender};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use bytes::Bytes;
use iris_admin::management::finish_erasure;
use iris_core_runtime::{Core, REVOCATIONS_TO_REPEAT};
use iris_store::encryption::StoreKeys;
use iris_store::{Change, Compared, Engine};
use iris_types::limits::{
    BACKUP_DIRECTORIES_MAX, REVOCATIONS_PER_REGISTER_MAX, REVOCATIONS_REPEAT_MS_MAX, REVOCATIONS_RETRY_MS,
    REVOCATIONS_WAIT_MS, REVOCATIONS_WAITING_MAX,
};
use iris_worker::{AdminAnswer, Revocation, Revoked};
use tokio::sync::oneshot;

use super::since::Since;
use super::source::Source;
use super::upgrade::is_beside_data;
use crate::core_operator::CoreOperator;
use crate::storage::Storage;

/// Key of the register that lists the backup directories in which revocations are recorded. The most recently used path
/// comes first, and zero bytes separate the paths.
const DIRECTORIES: &str = "backups";

/// Records the revocations of a running server in its backup directories, so that a restore cannot undo them.
#[derive(Clone)]
pub(crate) struct Recorder {
    /// Queue to the thread that writes revocations to the backup directories. `None` if there is nothing to record: in
    /// an edge, or on a database without a directory for revocations.
    orders: Option<SyncSender<Order>>,
}

/// The places in which revocations are recorded.
struct Destination {
    /// Function that returns the directories. Those of backups can change while the server runs.
    directories: Box<dyn Fn() -> Result<Vec<PathBuf>> + Send>,
    keys: Arc<StoreKeys>,
}

impl Destination {
    fn of(storage: &Storage) -> Option<Self> {
        if let Some(source) = Source::of(storage, true) {
            let engine = source.encrypted;
            let data = source.directory;
            return Some(Self {
                directories: Box::new(move || directories(&engine, &data)),
                keys: source.keys,
            });
        }
        let directory = storage.revocations_directory()?;
        // The directory itself is not created, because its disk may not be mounted.
        let prepared = move || {
            if directory.is_dir() {
                // If this fails, so does the write, which is reported and repeated.
                let _ = Since::of(&directory).make_if_missing();
            }
            Ok(vec![directory.clone()])
        };
        Some(Self { directories: Box::new(prepared), keys: Arc::clone(storage.encrypted().keys()) })
    }
}

enum Order {
    Record(Revocation),
    /// Request to reply once all earlier revocations were written or tried. The reply has an error message for each
    /// backup directory that could not be written.
    Report(oneshot::Sender<Vec<String>>),
}

impl Recorder {
    /// Starts a thread that writes each new revocation of the core to the backup directories. The returned recorder
    /// does nothing on a database without a directory for revocations.
    pub(crate) fn start(core: &Core, storage: &Storage) -> Result<Self> {
        let Some(destination) = Destination::of(storage) else {
            return Ok(Self { orders: None });
        };
        let (orders, received) = mpsc::sync_channel(REVOCATIONS_WAITING_MAX);
        // Nobody waits for the end of this thread, because the disk of the backups may hang.
        #[allow(
            clippy::disallowed_methods,
            reason = "the server starts its threads; this one ends by itself"
        )]
        std::thread::Builder::new()
            .name("revocations".to_owned())
            .spawn(move || record(&destination, &received))?;
        let sender = orders.clone();
        core.report_revocations(Box::new(move |revocation| {
            if sender.try_send(Order::Record(revocation)).is_err() {
                tracing::error!(
                    "a revocation is not recorded, because the disk of the backups does not answer"
                );
            }
        }));
        Ok(Self { orders: Some(orders) })
    }

    /// Waits until all revocations so far are written to the backup directories, for at most `REVOCATIONS_WAIT_MS`.
    /// Returns a warning for the operator if some are not, otherwise `None`.
    pub(crate) async fn wait(&self) -> Option<String> {
        let (sender, receiver) = oneshot::channel();
        // If the queue is full, the sender is dropped, and the receiver gets an error.
        let _ = self.orders.as_ref()?.try_send(Order::Report(sender));
        let problems = match tokio::time::timeout(Duration::from_millis(REVOCATIONS_WAIT_MS), receiver).await
        {
            Ok(Ok(problems)) => problems,
            Ok(Err(_)) | Err(_) => vec!["the disk of the backups does not answer".to_owned()],
        };
        let problems = (!problems.is_empty()).then(|| problems.join("; "))?;
        Some(format!("a restore would undo revocations that are not recorded beside the backups: {problems}"))
    }
}

/// Runs the recorder's thread: writes the revocations from `orders` to all backup directories, and retries failed
/// writes. Returns when all senders are dropped.
fn record(destination: &Destination, orders: &Receiver<Order>) {
    let mut waiting: BTreeMap<PathBuf, Vec<Revocation>> = BTreeMap::new();
    loop {
        let first = match orders.recv_timeout(Duration::from_millis(REVOCATIONS_RETRY_MS)) {
            Err(RecvTimeoutError::Disconnected) => return,
            first => first.ok(),
        };
        let (mut new, mut reports) = (Vec::new(), Vec::new());
        for order in first.into_iter().chain(orders.try_iter().take(REVOCATIONS_WAITING_MAX)) {
            match order {
                Order::Record(revocation) => new.push(revocation),
                Order::Report(report) => reports.push(report),
            }
        }
        let problems =
            write(destination, &mut waiting, &new).unwrap_or_else(|error| vec![format!("{error:#}")]);
        if !new.is_empty() && !problems.is_empty() {
            tracing::warn!("a revocation is not recorded beside the backups yet: {}", problems.join("; "));
        }
        // If the operator has stopped waiting, nobody gets the report.
        reports.into_iter().for_each(|report| drop(report.send(problems.clone())));
    }
}

/// Writes the revocations `new` to each backup directory, together with those in `waiting`, whose write has failed
/// before. Returns an error message for each directory that cannot be written.
fn write(
    destination: &Destination,
    waiting: &mut BTreeMap<PathBuf, Vec<Revocation>>,
    new: &[Revocation],
) -> Result<Vec<String>> {
    let directories = (destination.directories)()?;
    waiting.retain(|directory, _| directories.contains(directory));
    let mut problems = Vec::new();
    for directory in directories {
        let since = Since::of(&directory);
        let revocations = waiting.entry(directory.clone()).or_default();
        revocations.extend_from_slice(new);
        match if revocations.is_empty() { Ok(()) } else { since.add(revocations, &destination.keys.ring()) } {
            Ok(()) => revocations.clear(),
            Err(error) => problems.push(format!("{error:#}")),
        }
        if revocations.len() > REVOCATIONS_WAITING_MAX {
            revocations.truncate(REVOCATIONS_WAITING_MAX);
            tracing::error!(
                "a revocation will never be recorded in {}: make a new backup",
                directory.display()
            );
        }
    }
    Ok(problems)
}

/// Returns the directories in which the server with the data directory `data` records revocations.
fn directories(engine: &Engine, data: &Path) -> Result<Vec<PathBuf>> {
    let bytes = engine.registers.read(DIRECTORIES)?.map(|value| value.bytes).unwrap_or_default();
    let paths = bytes.split(|byte| *byte == 0).filter(|path| !path.is_empty());
    let paths = paths.map(|path| PathBuf::from(OsStr::from_bytes(path)));
    // Any other directory that is missing may be on a disk that is away, which has to be reported.
    Ok(paths.filter(|path| !is_beside_data(path, data) || path.exists()).collect())
}

/// Makes the server record later revocations in a directory of backups. Its path has to be absolute. `data` is the
/// data directory.
pub(super) fn record_in(engine: &Engine, data: &Path, directory: &Path) -> Result<()> {
    loop {
        let stored = engine.registers.read(DIRECTORIES)?;
        let others = directories(engine, data)?;
        let all = std::iter::once(directory)
            .chain(others.iter().map(PathBuf::as_path).filter(|one| *one != directory));
        let paths: Vec<&[u8]> =
            all.take(BACKUP_DIRECTORIES_MAX).map(|path| path.as_os_str().as_bytes()).collect();
        let bytes = Bytes::from(paths.join(&0));
        if stored.as_ref().is_some_and(|stored| stored.bytes == bytes) {
            return Ok(());
        }
        let change =
            Change { key: DIRECTORIES.to_owned(), expected: stored.map(|value| value.version), bytes };
        // After a conflict with another backup, the next round adds to its list.
        if engine.registers.compare_and_set(&[change])? == Compared::Set {
            return Ok(());
        }
    }
}

/// Stores revocations made after the restored backup in new registers, so that the next start applies them again.
/// Revocations stored earlier are kept.
pub(super) fn store(engine: &Engine, revocations: &[Revocation]) -> Result<()> {
    let first = engine.registers.scan(REVOCATIONS_TO_REPEAT)?.len();
    for (number, part) in (first..).zip(revocations.chunks(REVOCATIONS_PER_REGISTER_MAX)) {
        let bytes = Revocation::encode_all(part);
        set(engine, Change { key: format!("{REVOCATIONS_TO_REPEAT}{number:06}"), expected: None, bytes })?;
    }
    Ok(())
}

/// Returns `true` if a restore has stored revocations that the server still has to apply again.
pub(crate) fn has_revocations_to_repeat(engine: &Engine) -> Result<bool> {
    let none = Revocation::encode_all(&[]);
    Ok(engine.registers.scan(REVOCATIONS_TO_REPEAT)?.iter().any(|(_, value)| value.bytes != none))
}

/// Applies again the revocations that a restore has undone. The server calls this at startup, once the core is ready
/// and before it serves clients. Revocations refused with `data_corrupt` stay stored for the next call, which follows a
/// repair, the lifting of an isolation, or a restart. Until then the core refuses their users.
pub(crate) async fn repeat_revocations(engine: &Engine, core: &Core) -> Result<()> {
    let operator = CoreOperator(core);
    for (key, value) in engine.registers.scan(REVOCATIONS_TO_REPEAT)? {
        let all =
            Revocation::decode_all(value.bytes).with_context(|| format!("cannot read the register {key}"))?;
        let ask = |revocation: &Revocation| {
            let (sender, receiver) = oneshot::channel();
            // If the start has failed meanwhile, nobody receives the answer.
            core.repeat_revocation(revocation.clone(), Box::new(move |answer| drop(sender.send(answer))));
            receiver
        };
        let (answers, mut left): (Vec<_>, Vec<Revocation>) = (all.iter().map(ask).collect(), Vec::new());
        for (revocation, answer) in all.iter().zip(answers) {
            // A worker that stops for good, for example because the disk is full, answers nothing.
            let answer = tokio::time::timeout(Duration::from_millis(REVOCATIONS_REPEAT_MS_MAX), answer).await;
            let advice = "cannot store a revocation from before the restore: check the disk, and start again";
            match answer.context(advice)?.context(advice)? {
                AdminAnswer::Done
                | AdminAnswer::Devices(_)
                | AdminAnswer::Home(_)
                | AdminAnswer::Sent { .. }
                | AdminAnswer::Account(_)
                | AdminAnswer::Groups { .. } => {}
                AdminAnswer::Refused(refusal) if refusal.code == iris_types::ErrorCode::DataCorrupt => {
                    tracing::error!(user = %revocation.user, "a revocation waits until the user's data are repaired; the user is refused until `iris repair` or a restart repeats it");
                    left.push(revocation.clone());
                }
                AdminAnswer::Refused(refusal) => {
                    bail!(
                        "cannot repeat a revocation from before the restore ({refusal}): start the server again"
                    )
                }
            }
        }
        let is_erasure = |one: &&Revocation| one.revoked == Revoked::Erased && !left.contains(one);
        for Revocation { user, .. } in all.iter().filter(is_erasure) {
            // The user is locked out already, so a damaged group must not prevent the start.
            let finished = tokio::time::timeout(
                Duration::from_millis(REVOCATIONS_REPEAT_MS_MAX),
                finish_erasure(&operator, user),
            );
            if !matches!(finished.await, Ok(Ok(()))) {
                tracing::warn!(%user, "an erased user may be in the directory or in groups: repeat `iris admin erase`");
            }
        }
        if left != all {
            tracing::info!("repeated {} revocations that the restore had undone", all.len() - left.len());
            set(engine, Change { key, expected: Some(value.version), bytes: Revocation::encode_all(&left) })?;
        }
    }
    Ok(())
}

fn set(engine: &Engine, change: Change) -> Result<()> {
    match engine.registers.compare_and_set(&[change])? {
        Compared::Set => Ok(()),
        Compared::Conflict { key, .. } => bail!("another process has changed {key}"),
    }
}
