//! Records the revocations of a running server in its backup directories, so that a restore cannot undo them.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, SyncSender};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use anyhow::Result;
use iris_admin::problem::{Problem, Severity, Subject};
use iris_core_runtime::Core;
use iris_store::Engine;
use iris_store::encryption::StoreKeys;
use iris_types::limits::{REVOCATIONS_RETRY_MS, REVOCATIONS_WAIT_MS, REVOCATIONS_WAITING_MAX};
use iris_worker::{Revocation, Revoked};
use tokio::sync::oneshot;

use super::revocations::directories;
use super::since::Since;
use crate::monitoring::status::Status;
use crate::storage::Storage;

const NOT_RECORDED: &str = "a restore would undo revocations that are not recorded beside the backups";

/// The way to the thread that writes revocations to the backup directories.
#[derive(Clone)]
pub(crate) struct Recorder {
    orders: SyncSender<Order>,
    status: Arc<OnceLock<Arc<Status>>>,
}

enum Order {
    Record(Revocation),
    /// Request to reply once all earlier revocations were written or tried. The reply has an error message for each
    /// backup directory that could not be written.
    Report(oneshot::Sender<Vec<String>>),
}

/// State of the recorder's thread.
struct Writer {
    engine: Engine,
    /// The data directory. `None` for a database.
    data: Option<PathBuf>,
    /// The configured directory for the revocations of a database.
    configured: Option<PathBuf>,
    keys: Arc<StoreKeys>,
    status: Arc<OnceLock<Arc<Status>>>,
    /// The known directories, each with the revocations that are not written there yet.
    waiting: BTreeMap<PathBuf, Vec<Revocation>>,
    /// Revocations since the directories were last read from the store. A backup may have added one meanwhile.
    recent: Vec<Revocation>,
}

impl Recorder {
    /// Starts a thread that writes each new revocation of `cores`, the parts of a core, to the backup directories.
    pub(crate) fn start(cores: &[Arc<Core>], storage: &Storage) -> Result<Self> {
        let status = Arc::default();
        let configured = storage.revocations_directory();
        let writer = Writer {
            engine: storage.engine(),
            data: storage.data_directory().map(Path::to_owned),
            waiting: configured.iter().map(|directory| (directory.clone(), Vec::new())).collect(),
            configured,
            keys: Arc::clone(storage.encrypted().keys()),
            status: Arc::clone(&status),
            recent: Vec::new(),
        };
        let (orders, received) = mpsc::sync_channel(REVOCATIONS_WAITING_MAX);
        // Nobody waits for the end of this thread, because the disk of the backups may hang.
        #[allow(
            clippy::disallowed_methods,
            reason = "the server starts its threads; this one ends by itself"
        )]
        std::thread::Builder::new().name("revocations".to_owned()).spawn(move || writer.run(&received))?;
        for core in cores {
            let sender = orders.clone();
            core.report_revocations(Box::new(move |revocation| {
                if sender.try_send(Order::Record(revocation)).is_err() {
                    tracing::error!(
                        "a revocation is not recorded, because the disk of the backups does not answer"
                    );
                }
            }));
        }
        Ok(Self { orders, status })
    }

    /// Shows revocations that are not recorded as a problem. A cluster needs that, because the core that answers the
    /// operator is not always the one that records.
    pub(crate) fn post_problems(&self, status: &Arc<Status>) {
        self.status.get_or_init(|| Arc::clone(status));
    }

    /// Waits until all revocations so far are written to the backup directories, for at most `REVOCATIONS_WAIT_MS`.
    /// Returns a warning for the operator if some are not, otherwise `None`.
    pub(crate) async fn wait(&self) -> Option<String> {
        let (sender, receiver) = oneshot::channel();
        // If the queue is full, the sender is dropped, and the receiver gets an error.
        let _ = self.orders.try_send(Order::Report(sender));
        let problems = match tokio::time::timeout(Duration::from_millis(REVOCATIONS_WAIT_MS), receiver).await
        {
            Ok(Ok(problems)) => problems,
            Ok(Err(_)) | Err(_) => vec!["the disk of the backups does not answer".to_owned()],
        };
        warning(&problems)
    }
}

impl Writer {
    /// Writes the revocations from `orders` to all backup directories, and retries failed writes. Returns when all senders
    /// are dropped.
    fn run(mut self, orders: &Receiver<Order>) {
        // If this fails, the first revocation tries again.
        let _ = self.read_directories();
        self.prepare_configured();
        loop {
            let first = match orders.recv_timeout(Duration::from_millis(REVOCATIONS_RETRY_MS)) {
                Err(RecvTimeoutError::Disconnected) => return,
                first => first.ok(),
            };
            let mut new = Vec::new();
            let mut reports = Vec::new();
            for order in first.into_iter().chain(orders.try_iter().take(REVOCATIONS_WAITING_MAX)) {
                match order {
                    Order::Record(revocation) => new.push(revocation),
                    Order::Report(report) => reports.push(report),
                }
            }
            self.prepare_configured();
            let problems = self.record(&new);
            if !new.is_empty() && !problems.is_empty() {
                tracing::warn!(
                    "a revocation is not recorded beside the backups yet: {}",
                    problems.join("; ")
                );
            }
            if let Some(status) = self.status.get() {
                let remedy = "mount each directory of backups on all cores, and let them write there";
                let problem = |text: String| Problem::new(Severity::Warning, Subject::Backups, &text, remedy);
                status.post(Subject::Backups, warning(&problems).map(problem));
            }
            // If the operator has stopped waiting, nobody gets the report.
            reports.into_iter().for_each(|report| drop(report.send(problems.clone())));
        }
    }

    /// Creates the folder in the configured directory. The directory itself is not created, because its disk may not be
    /// mounted.
    fn prepare_configured(&self) {
        if let Some(configured) = self.configured.as_ref().filter(|configured| configured.is_dir()) {
            // If this fails, so does the write, which is reported and repeated.
            let _ = Since::of(configured).make_if_missing();
        }
    }

    /// Writes the revocations `new` to each directory, together with those whose write has failed before. Returns an error
    /// message for each directory that cannot be written.
    fn record(&mut self, new: &[Revocation]) -> Vec<String> {
        for revocations in self.waiting.values_mut().chain([&mut self.recent]) {
            revocations.extend_from_slice(new);
            if revocations.len() > REVOCATIONS_WAITING_MAX {
                shorten(revocations, REVOCATIONS_WAITING_MAX);
                tracing::error!("a revocation will never be recorded beside the backups: make a new backup");
            }
        }
        // The known directories come first, because the store may be lost just after it has committed a revocation.
        let mut problems = self.write_waiting();
        if self.recent.is_empty() && problems.is_empty() {
            return problems;
        }
        if let Err(error) = self.read_directories() {
            problems.push(format!("{error:#}"));
            return problems;
        }
        self.write_waiting()
    }

    /// Updates the known directories. New ones get the recent revocations.
    fn read_directories(&mut self) -> Result<()> {
        let mut all = directories(&self.engine, self.data.as_deref())?;
        all.extend(self.configured.clone());
        self.waiting.retain(|directory, _| all.contains(directory));
        for directory in all {
            self.waiting.entry(directory).or_insert_with(|| self.recent.clone());
        }
        self.recent.clear();
        Ok(())
    }

    fn write_waiting(&mut self) -> Vec<String> {
        let mut problems = Vec::new();
        for (directory, revocations) in self.waiting.iter_mut().filter(|(_, waiting)| !waiting.is_empty()) {
            match Since::of(directory).add(revocations, &self.keys.ring()) {
                Ok(()) => revocations.clear(),
                Err(error) => problems.push(format!("{error:#}")),
            }
        }
        problems
    }
}

/// Drops all but `count` revocations: first those of the tokens that expire first, and only then the newest. The end of one
/// API key revokes a token of each of its bot's users, which must not crowd out a revocation that lasts.
fn shorten(revocations: &mut Vec<Revocation>, count: usize) {
    let mut tokens = BTreeSet::new();
    for (index, revocation) in revocations.iter().enumerate() {
        if let Revoked::Token { expires_at, .. } = revocation.revoked {
            tokens.insert((expires_at, index));
        }
    }
    let excess = revocations.len().saturating_sub(count);
    let dropped: BTreeSet<usize> = tokens.into_iter().take(excess).map(|(_, index)| index).collect();
    let kept =
        std::mem::take(revocations).into_iter().enumerate().filter(|(index, _)| !dropped.contains(index));
    revocations.extend(kept.map(|(_, revocation)| revocation).take(count));
}

fn warning(problems: &[String]) -> Option<String> {
    (!problems.is_empty()).then(|| format!("{NOT_RECORDED}: {}", problems.join("; ")))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_types::{Timestamp, UserId};

    use super::*;

    #[test]
    fn full_queue_drops_the_tokens_that_expire_first_and_only_then_the_newest() {
        let token = |expires_at| Revoked::Token { id: [1; 16], expires_at: Timestamp(expires_at) };
        let user = UserId::new("anna").unwrap();
        let all = [Revoked::Link, token(30), token(10), token(20), Revoked::Account]
            .map(|revoked| Revocation { user: user.clone(), at: Timestamp(1), revoked });
        let kept = |count| {
            let mut revocations = all.to_vec();
            shorten(&mut revocations, count);
            revocations.into_iter().map(|revocation| revocation.revoked).collect::<Vec<_>>()
        };
        assert_eq!(kept(4), [Revoked::Link, token(30), token(20), Revoked::Account]);
        assert_eq!(kept(2), [Revoked::Link, Revoked::Account]);
        assert_eq!(kept(1), [Revoked::Link]);
    }
}
