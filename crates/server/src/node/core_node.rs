//! The core of a server with its store, from its start to its last flush.

use std::sync::Arc;

use anyhow::Result;
use iris_core_runtime::{Core, CoreEvent};
use iris_edge::{EdgeLink, FailureHandler};
use iris_types::traces::Tracer;
use iris_worker::StopReason;
use tokio::sync::mpsc;

use super::cluster::{ClusterNode, Links};
use super::offline_core::finish_restore;
use super::parts::{Parts, start_core};
use super::process::clock_of_the_core;
use crate::backup::recorder::Recorder;
use crate::backup::schedule::start_schedule;
use crate::backup::stale;
use crate::config::Config;
use crate::core_operator::CoreOperator;
use crate::enrolment::removed;
use crate::files;
use crate::files::collector::Collector;
use crate::key_rotation::KeyRotation;
use crate::line::places::Places;
use crate::monitoring::status::Status;
use crate::storage::{Maintenance, Storage, witness};
use crate::tls::credentials::Credentials;
use crate::upgrade;
use crate::web_push::{self, Outcomes};

/// The running core of this process. Its workers stop when this value is dropped, also after an error.
pub(super) struct CoreNode {
    pub(super) recorder: Recorder,
    pub(super) notifications: Arc<Outcomes>,
    pub(super) keys: Arc<KeyRotation>,
    /// `None` if the cell has no files.
    collector: Option<Collector<Arc<Places>>>,
    pub(super) places: Arc<Places>,
    pub(super) parts: Parts,
    /// The last field, so that it is dropped after the workers have stopped.
    pub(super) storage: Storage,
}

/// The ways by which a core reports to the rest of its server.
pub(super) struct Outlets<'a> {
    pub(super) reports: mpsc::Sender<CoreEvent>,
    pub(super) on_failure: &'a FailureHandler,
    pub(super) tracer: Option<&'a Tracer>,
    pub(super) status: &'a Arc<Status>,
}

impl CoreNode {
    /// Opens the store, and prepares it for this version of Iris, which may take a backup. Fails if this node was removed
    /// from its cluster.
    pub(super) fn open_storage(config: &Config, credentials: &Credentials) -> Result<Storage> {
        let storage = Storage::open_to_serve(config)?;
        stale::catch_up(config, &storage).inspect_err(|_| storage.close())?;
        upgrade::prepare(config, &storage).inspect_err(|_| storage.close())?;
        if let Some(identity) = credentials.identity() {
            removed::load(&storage.engine(), &identity).inspect_err(|_| storage.close())?;
        }
        Ok(storage)
    }

    /// Starts the workers on `storage`. They send [`CoreEvent::Ready`] to `outlets` when they have replayed their logs.
    /// `inboxes` are the queues of this process's edge, and `cluster` is `None` outside a cluster.
    pub(super) async fn start(
        config: &Config,
        storage: Storage,
        inboxes: &[Arc<dyn EdgeLink>],
        cluster: Option<&ClusterNode>,
        outlets: Outlets<'_>,
    ) -> Result<Self> {
        let Outlets { reports, on_failure, tracer, status } = outlets;
        // The restore of a database has repeated its revocations itself, and so has an import.
        if storage.local().is_some() {
            finish_restore(config, &storage).await?;
        }
        // In a cluster, the edge reaches the core of its own process like any other.
        let direct = if cluster.is_none() { inboxes } else { &[] };
        let parts = start_core(config, &storage, direct, cluster, reports, tracer)?;
        status.clock.get_or_init(|| Arc::clone(&parts.clock));
        let cell = storage.cell(config)?;
        witness::record(config, &cell);
        let files = files::open(config, config.cells().own(), &status.dependencies)?;
        // An edge in this process watches all stores.
        if let Some(store) = files.as_ref().filter(|_| !config.role.has_edge()) {
            files::watch::start(vec![store.clone()])?;
        }
        let places = Places::new(config, &storage, status)?;
        let collector = files.map(|store| Collector::new(store, cell.cluster, Arc::clone(&places)));
        let mut pushes = config.notifications.clone();
        pushes.enabled &= !places.line().is_rehearsal();
        let notifications =
            web_push::start(&pushes, &parts.first, &parts.all, &status.dependencies, on_failure)?;
        let recorder = Recorder::start(&parts.all, &storage, &places)?;
        places.start().await?;
        let keys = KeyRotation::new(storage.encrypted().clone());
        Ok(Self { recorder, notifications, keys, collector, places, parts, storage })
    }

    /// Returns the part that carries out the commands of operators.
    pub(super) const fn first(&self) -> &Arc<Core> {
        &self.parts.first
    }

    /// Starts the threads that maintain the store, which run until the returned value is dropped, and the schedule of
    /// backups.
    pub(super) fn maintain(&self, config: &Config, status: &Arc<Status>) -> Result<Maintenance> {
        let mut maintenance = self.storage.maintain(self.first(), status, clock_of_the_core())?;
        crate::monitoring::unfinished::watch(config, &self.storage, status, &mut maintenance)?;
        self.keys.start(&self.parts.all, &mut maintenance)?;
        self.places.maintain(&mut maintenance)?;
        let clock = Arc::clone(&self.parts.clock);
        let engine = self.storage.engine();
        let cores = self.parts.all.clone();
        maintenance.start("clock", move |stop| clock.run(&engine, &cores, stop))?;
        self.recorder.report_to(status, config.is_member());
        files::survey::start(config, &self.parts.all, status)?;
        start_schedule(config, &self.storage, self.first(), &self.places, status)?;
        Ok(maintenance)
    }

    /// Deletes the files that are no longer needed, for as long as it is polled. Returns at once if there are no files.
    pub(super) async fn collect_files(&self) {
        if let Some(collector) = self.collector.clone() {
            Box::pin(collector.run(&CoreOperator(self.first()), &self.parts.clock)).await;
        }
    }

    /// Commits and flushes everything. The error is the reason for which a worker has stopped instead.
    pub(super) async fn drain(
        &self,
        links: &mut Links,
        events: &mut mpsc::Receiver<CoreEvent>,
    ) -> Result<(), StopReason> {
        // A draining core would refuse requests. Without their links, other edges hold them, and keep their clients. A
        // member needs its links, because it serves each vnode until it has released it.
        if self.first().cluster().is_none() {
            links.listeners.clear();
        }
        for part in &self.parts.all {
            part.drain();
        }
        while let Some(event) = events.recv().await {
            match event {
                CoreEvent::Drained => break,
                CoreEvent::Stopped(reason) => return Err(reason),
                CoreEvent::Ready | CoreEvent::Restarted { .. } => {}
            }
        }
        Ok(())
    }

    /// Waits until all revocations are recorded. Then stops the threads of a drained core, and closes its store.
    pub(super) async fn close(self, maintenance: Option<Maintenance>) {
        if let Some(warning) = self.recorder.wait().await {
            tracing::error!("{warning}");
        }
        drop(maintenance);
        self.places.close();
        drop(self.parts);
        self.storage.close();
    }
}
