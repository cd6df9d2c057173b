//! A core that no edge can reach, for the work on a store that needs its workers: a test start, a flush, and the end of a
//! restore.

use std::time::Duration;

use anyhow::{Context as _, Result, bail};
use iris_core_runtime::{Core, CoreEvent};
use iris_server_limits::FILE_ROW_ANSWER_MS_MAX;
use iris_worker::Cell;
use tokio::runtime::Runtime;
use tokio::sync::mpsc;

use super::parts::{Parts, start_core};
use super::process::HOW_TO_START;
use super::region_recovery;
use crate::backup::retention::{self, Retention};
use crate::backup::revocations::{has_revocations_to_repeat, repeat_revocations};
use crate::config::Config;
use crate::core_operator::CoreOperator;
use crate::storage::Storage;

/// A ready core without clients. It stops when this value is dropped.
struct OfflineCore {
    parts: Parts,
    events: mpsc::Receiver<CoreEvent>,
}

impl OfflineCore {
    /// Starts the core, and waits until it is ready. `advice` follows the reason if a worker refuses to start.
    async fn start(config: &Config, storage: &Storage, advice: Option<&str>) -> Result<Self> {
        let (reports, events) = mpsc::channel(64);
        let mut core = Self { parts: start_core(config, storage, &[], None, reports, None)?, events };
        match core.events.recv().await {
            Some(CoreEvent::Ready) => Ok(core),
            Some(CoreEvent::Stopped(reason)) => match advice {
                Some(advice) => bail!("{reason}\n  {advice}"),
                None => bail!("{reason}"),
            },
            Some(CoreEvent::Drained | CoreEvent::Restarted { .. }) | None => {
                bail!("the core ended at its start")
            }
        }
    }

    /// Flushes all vnodes, and stops the core.
    async fn drain(mut self) -> Result<()> {
        self.parts.first.drain();
        loop {
            match self.events.recv().await {
                Some(CoreEvent::Drained) => return Ok(()),
                Some(CoreEvent::Ready | CoreEvent::Restarted { .. }) => {}
                Some(CoreEvent::Stopped(reason)) => bail!("{reason}"),
                None => bail!("the core ended before it had flushed"),
            }
        }
    }
}

/// Starts the core on a store, and stops it as soon as it is ready. `iris backup --check` uses this to test a copy.
///
/// # Errors
/// The reason for which a server would not start.
pub(crate) fn try_start(config: &Config, storage: &Storage) -> Result<()> {
    runtime()?.block_on(OfflineCore::start(config, storage, None)).map(drop)
}

/// Starts the core, and stops it as soon as it has flushed all vnodes. Afterwards the logs are not needed, so `iris admin
/// import` can copy the data without them.
///
/// # Errors
/// The reason for which a server would not start.
pub(crate) fn flush(config: &Config, storage: &Storage) -> Result<()> {
    // One worker does it, because one of several could commit the events of another after its own last flush.
    let mut single = config.clone();
    single.worker.workers = Some(1);
    runtime()?.block_on(async {
        finish_restore(config, storage).await?;
        OfflineCore::start(&single, storage, None).await?.drain().await
    })
}

/// Starts the core on existing data, and calls `work` with it, outside any runtime. Then flushes, as a clean stop does.
pub(crate) fn with_core<T>(
    config: &Config,
    storage: &Storage,
    work: impl FnOnce(&Core) -> Result<T>,
) -> Result<T> {
    runtime()?.block_on(finish_restore(&with_one_worker(config, storage)?, storage))?;
    with_core_as_stored(config, storage, work)
}

fn with_one_worker(config: &Config, storage: &Storage) -> Result<Config> {
    let cell = Cell::read(&storage.engine())?.context("no server has run with these data yet")?;
    let mut single = config.clone();
    single.worker.workers = Some(1);
    single.worker.vnodes = cell.vnodes.get();
    Ok(single)
}

/// Does the same as [`with_core`], but leaves the revocations of a restore to the first start.
fn with_core_as_stored<T>(
    config: &Config,
    storage: &Storage,
    work: impl FnOnce(&Core) -> Result<T>,
) -> Result<T> {
    let single = with_one_worker(config, storage)?;
    let runtime = runtime()?;
    let core = runtime.block_on(OfflineCore::start(&single, storage, None))?;
    let result = work(&core.parts.first);
    // On a full disk the flush cannot end. The log has all changes then.
    let limit = Duration::from_millis(FILE_ROW_ANSWER_MS_MAX);
    if !matches!(runtime.block_on(async { tokio::time::timeout(limit, core.drain()).await }), Ok(Ok(()))) {
        tracing::warn!("the logs are not flushed, so the next start reads them");
    }
    result
}

/// Applies again the revocations that a restore has undone, if there are any. No revoked token is accepted meanwhile,
/// because no edge can reach the core. A region keeps them until its rejoin, which may fetch the revoked users first.
pub(super) async fn finish_restore(config: &Config, storage: &Storage) -> Result<()> {
    if !config.regions.is_empty() && region_recovery::awaits_rejoin(&storage.engine())? {
        return Ok(());
    }
    repeat_stored(config, storage).await
}

/// Applies the revocations again as the last step of a rejoin, and flushes.
pub(crate) fn finish_rejoin(config: &Config, storage: &Storage) -> Result<()> {
    runtime()?.block_on(repeat_stored(config, storage))?;
    flush(config, storage)
}

/// Returns the retention with which restored data will be served.
///
/// # Errors
/// The reason for which a server would not start, or another process has the store.
pub fn restored_retention(config: &Config) -> Result<Retention> {
    let mut config = config.clone();
    if let Some(postgres) = &mut config.storage.postgres {
        postgres.lease = iris_store_postgres::Lease::Exclusive;
    }
    let storage = Storage::open(&config.storage)?;
    let found = with_core_as_stored(&config, &storage, |core| {
        runtime()?.block_on(retention::resulting(&storage.engine(), &CoreOperator(core)))
    });
    storage.close();
    found
}

async fn repeat_stored(config: &Config, storage: &Storage) -> Result<()> {
    if !has_revocations_to_repeat(&storage.engine())? {
        return Ok(());
    }
    let core = OfflineCore::start(config, storage, Some(HOW_TO_START)).await?;
    repeat_revocations(&storage.engine(), &core.parts.first).await
}

fn runtime() -> std::io::Result<Runtime> {
    tokio::runtime::Builder::new_current_thread().enable_all().build()
}
