//! Applies the organisation's settings to the core and the edge of this process.

use std::convert::Infallible;
use std::time::Duration;

use iris_admin::limits::Limits;
use iris_admin::organisation::Settings;
use iris_admin::settings_reader::SettingsRequests;
use iris_server_limits::SETTINGS_READ_MS;
use tokio::time::MissedTickBehavior;

use super::edge_node::EdgeNode;
use crate::core_operator::CoreOperator;
use crate::monitoring::health::Health;

/// Reads the settings again and again, and at each request, and applies each change. While they cannot be read, the last
/// ones stay in effect.
pub(super) async fn follow(
    configured: Limits,
    health: &Health,
    edge: Option<&EdgeNode<'_>>,
    mut requests: SettingsRequests,
) -> Infallible {
    let cores = &health.cores;
    let (mut applied, mut ticks) =
        (Settings::default(), tokio::time::interval(Duration::from_millis(SETTINGS_READ_MS)));
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        // The end of this round drops the request, which answers it.
        let _request = tokio::select! {
            _ = ticks.tick() => None,
            Some(request) = requests.recv() => Some(request),
        };
        let read = match (cores.first(), edge) {
            (Some(core), _) => Settings::read(&CoreOperator(core)).await.ok(),
            (None, Some(edge)) => Settings::read(&edge.api).await.ok(),
            (None, None) => None,
        };
        // Nothing has changed, or the settings cannot be read now.
        let Some(settings) = read.filter(|read| *read != applied) else { continue };
        let limits = settings.limits(configured);
        for core in cores {
            core.set_limits(limits.messages(), limits.bot_messages(), limits.group_members as usize);
        }
        cores.iter().for_each(|core| core.set_file_quota(limits.file_quota()));
        cores.iter().for_each(|core| core.set_retention(settings.retention_days()));
        if let Some(clock) = health.status.clock.get() {
            clock.note_retention(settings.retention_days());
        }
        if let Some(EdgeNode { edge, api }) = edge {
            edge.set_login_limits(limits.admission());
            api.apply(&settings);
        }
        let retention = settings.retention_days().map(|days| format!("; days to keep messages: {days}"));
        tracing::info!("the organisation's settings are applied: {limits}{}", retention.unwrap_or_default());
        applied = settings;
    }
}
