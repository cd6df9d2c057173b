//! The work that one core does for its whole cell: it copies the settings, follows those about weights, and converts the user
//! directory of format 1.
//!
//! That core is the one with the vnode of the settings. Each task may run twice for a moment, or stop at any point.

use std::convert::Infallible;
use std::time::Duration;

use futures_util::future::{join_all, join3};
use iris_admin::operator::Operator;
use iris_admin::{cells, settings_copy};
use iris_server_limits::{DIRECTORY_CONVERSION_PAUSE_MS, DIRECTORY_CONVERSION_RETRY_MS, SETTINGS_READ_MS};
use iris_types::UserId;
use iris_worker::account::{AccountCall, AccountRefusal, CellCall, CellRow, DIRECTORY_HOME};
use tokio::time::MissedTickBehavior;

use super::rebalancing;
use crate::config::Config;
use crate::core_operator::CoreOperator;
use crate::monitoring::health::Health;
use crate::monitoring::status::Phase;

/// Runs the tasks whenever this process's core has that vnode.
pub(super) async fn run(health: Health) -> Infallible {
    join3(copy_settings(&health), follow_weights(&health), convert_directory(&health)).await.0
}

/// Returns this process's core if it works for the cell now.
fn in_charge(health: &Health) -> Option<CoreOperator<'_>> {
    let core = health
        .cores
        .first()
        .filter(|_| !matches!(health.status.phase(), Phase::Starting | Phase::Draining))?;
    let (Some(status), Some(own)) = (core.cluster(), &health.config.cluster) else {
        return Some(CoreOperator(core));
    };
    let vnode = core.vnodes().of_user(&UserId::new(DIRECTORY_HOME).ok()?);
    let index = (*status.owners.get(usize::from(vnode.0))?)?;
    let owner = status.members.iter().find(|member| member.index == index)?;
    // The further workers of a core have names like `core-1/2`.
    (owner.record.name.split('/').next() == Some(&own.node)).then_some(CoreOperator(core))
}

async fn copy_settings(health: &Health) -> Infallible {
    let mut ticks = tokio::time::interval(Duration::from_millis(SETTINGS_READ_MS));
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let mut has_failed = false;
    loop {
        ticks.tick().await;
        let Some(core) = in_charge(health) else { continue }; // Another core does it.
        let failure = settings_copy::update(&core).await.err();
        let failure = failure.filter(|refusal| !cells::is_before_upgrade(*refusal));
        if let Some(refusal) = failure.filter(|_| !has_failed) {
            tracing::warn!(
                "this cell keeps its last settings, because their original cannot be copied: {refusal}"
            );
        }
        has_failed = failure.is_some();
    }
}

async fn follow_weights(health: &Health) -> Infallible {
    let mut ticks = tokio::time::interval(Duration::from_millis(SETTINGS_READ_MS));
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let mut has_failed = false;
    loop {
        ticks.tick().await;
        // Another core does it, or there is only one cell.
        let Some(core) = in_charge(health).filter(|core| core.cells().count() > 1) else { continue };
        let failure = apply_weights(&core, &health.config).await.err();
        let failure = failure.filter(|refusal| !cells::is_before_upgrade(*refusal));
        if let Some(refusal) = failure.filter(|_| !has_failed) {
            tracing::warn!("this cell keeps its weights, and any rebalancing waits: {refusal}");
        }
        has_failed = failure.is_some();
    }
}

/// Gives the workers the weights of this cell's region, and takes a step of its rebalancing.
async fn apply_weights(core: &CoreOperator<'_>, config: &Config) -> Result<(), AccountRefusal> {
    let own = core.cells().own();
    let stored = core.row(own, CellRow::Weights).await?;
    let layout = core.layout(config).await?;
    let region = layout.cells.iter().find(|cell| cell.id == own).map_or("", |cell| &cell.region);
    let weights = layout.weights(region);
    // Without weights there is no row.
    let value = if weights.cells.is_empty() { Default::default() } else { weights.encode() };
    if value != stored {
        core.ask_cell(None, CellCall::WriteRow { row: CellRow::Weights, value }).await?;
    }
    rebalancing::step(core, layout.rebalancing(region), &weights).await
}

/// Converts again and again, because a cell whose upgrade is finished last may still add rows.
async fn convert_directory(health: &Health) -> Infallible {
    loop {
        let core = in_charge(health).filter(|core| cells::settings_home(core.cells()) == core.cells().own());
        let has_ended = match core {
            // After a failure the rows stay, and searches find them.
            Some(core) => convert(&core).await.is_ok(),
            None => false,
        };
        let pause_ms = if has_ended { DIRECTORY_CONVERSION_PAUSE_MS } else { DIRECTORY_CONVERSION_RETRY_MS };
        tokio::time::sleep(Duration::from_millis(pause_ms)).await;
    }
}

/// Lists each user of the old directory at the user's home, and then removes the old row.
async fn convert(core: &impl Operator) -> Result<(), AccountRefusal> {
    // This is refused until the upgrade is finished.
    core.ask_cell(None, CellCall::ReadSettings).await?;
    let mut page = core.unconverted_page(None).await?;
    if page.is_empty() {
        return Ok(());
    }
    // A cell whose upgrade is not finished searches only the old rows. It does not answer this.
    let asks = cells::all(core.cells()).map(|cell| cells::read(core, cell, CellCall::ReadSettings));
    join_all(asks).await.into_iter().collect::<Result<Vec<_>, _>>()?;
    let mut converted = 0;
    let mut left = 0;
    while let Some(last) = page.last().map(|entry| entry.user.clone()) {
        for result in join_all(page.iter().map(|entry| convert_user(core, &entry.user))).await {
            match result {
                Ok(()) => converted += 1,
                Err(AccountRefusal::Other(refusal)) if refusal.code.is_retryable() => {
                    return Err(refusal.into());
                }
                // One user with damaged rows must not hold up the others.
                Err(_) => left += 1,
            }
        }
        page = core.unconverted_page(Some(last)).await?;
    }
    if converted > 0 {
        tracing::info!(converted, left, "the user directory is converted");
    }
    Ok(())
}

async fn convert_user(core: &impl Operator, user: &UserId) -> Result<(), AccountRefusal> {
    match core.ask(user, AccountCall::UpdateListing).await {
        Ok(_) | Err(AccountRefusal::NoAccount | AccountRefusal::Erased) => {
            core.ask_directory(AccountCall::Unlist { user: user.clone() }).await.map(drop)
        }
        Err(refusal) => Err(refusal),
    }
}
