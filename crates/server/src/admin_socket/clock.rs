//! The server's side of `iris admin clock`.

use std::sync::Arc;

use anyhow::{Context, Result, ensure};
use iris_admin::audit::Action;
use iris_admin::messages::clock::ClockRequest;
use iris_server_files::{date, wall};
use iris_server_limits::CLOCK_STORE_MS;
use iris_store::Engine;
use iris_types::Timestamp;

use super::unchanged::Unchanged;
use crate::monitoring::health::Health;

const OUTDATED: &str = "the clock no longer shows the time that you have confirmed: run the command again";

pub(super) async fn act(health: &Health, engine: Engine, request: ClockRequest) -> Result<String> {
    let clock = Arc::clone(health.status.clock.get().context("this node has no core")?);
    let cores = health.cores.clone();
    let status = Arc::clone(&health.status);
    let work = move || match request {
        ClockRequest::Show => Ok(serde_json::to_string(&clock.report(&engine)?)?),
        ClockRequest::RetentionCountdown => Ok(clock.retention_countdown(&engine)?.unwrap_or_default()),
        ClockRequest::Confirm { wall_ms } => {
            ensure!(wall().0.abs_diff(wall_ms) <= CLOCK_STORE_MS, Unchanged(OUTDATED.to_owned()));
            clock.confirm(&engine, &cores)?;
            status.files.removed.notify_one();
            Ok("the clock is confirmed, and the server deletes by it".to_owned())
        }
    };
    #[allow(clippy::disallowed_methods, reason = "the engine blocks, and may wait for a database")]
    tokio::task::spawn_blocking(work).await?
}

/// Returns the description of a request for the audit log, or `None` if it only reads.
pub(super) fn action(request: ClockRequest) -> Option<Action> {
    match request {
        ClockRequest::Confirm { wall_ms } => {
            Some(Action::new("confirm-clock").detail(date(Timestamp(wall_ms))))
        }
        ClockRequest::Show | ClockRequest::RetentionCountdown => None,
    }
}
