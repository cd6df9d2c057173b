//! A core that no edge can reach, for the work on a store that needs its workers: a test start, a flush, and the end of a
//! restore.

use anyhow::{Result, bail};
use iris_core_runtime::CoreEvent;
use tokio::runtime::Runtime;
use tokio::sync::mpsc;

use super::parts::{Parts, start_core};
use super::process::HOW_TO_START;
use super::region_recovery;
use crate::backup::revocations::{has_revocations_to_repeat, repeat_revocations};
use crate::config::Config;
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
    single.worker.workers = 1;
    runtime()?.block_on(async {
        finish_restore(config, storage).await?;
        OfflineCore::start(&single, storage, None).await?.drain().await
    })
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
