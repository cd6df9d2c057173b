//! Stores the address of a named server, and serves its former ones.

use std::time::Duration;

use iris_admin::operator::Operator as _;
use iris_admin::organisation::{Settings, store_addresses};
use iris_core_runtime::Core;
use iris_http_api::Api;
use iris_server_files::wall;
use iris_server_limits::SETTINGS_READ_MS;
use iris_worker::account::AccountRefusal;

use crate::address::{self, certificate_for};
use crate::config::Config;
use crate::core_operator::CoreOperator;
use crate::tls::credentials::{Credentials, read_certificate};

/// Compares the configured address with the stored ones. Runs while the server serves, so that a full or damaged disk
/// does not keep it from starting.
pub(super) async fn remember(config: &Config, credentials: &Credentials, core: &Core, api: &Api) {
    // A server without a name does not know its address.
    let Some(present) = address::configured(config) else { return };
    let core = &CoreOperator(core);
    let stored = until_done(|| Settings::read_original(core)).await.addresses();
    let now = wall();
    let addresses = stored.with(&present, now);
    for former in addresses.former(now) {
        keep_serving(config, credentials, address::split(former).0);
        tracing::warn!(
            "the address has changed from {former} to {present}, and browsers have their keys at the former one\n  \
             {}; `iris doctor` names the people who need it",
            address::describe(config, former, now)
        );
    }
    api.set_addresses(addresses.clone());
    if addresses != stored {
        until_done(|| core.ask_directory(store_addresses(&addresses))).await;
    }
}

/// Presents the stored certificate of a former name to the clients that ask for that name.
fn keep_serving(config: &Config, credentials: &Credentials, name: &str) {
    let is_other = |files: &_| config.name.as_deref() != Some(name) && config.tls.as_ref() != Some(files);
    let files = certificate_for(config, name, wall()).map(|(files, _)| files).filter(is_other);
    // There is no such certificate, or it is the one in use.
    let Some((files, tls)) = files.zip(credentials.tls()) else { return };
    match read_certificate(&files) {
        Ok((former, _)) => tls.add_name(name, &former),
        Err(error) => tracing::error!("{name} cannot be served: {error:#}"),
    }
}

/// Repeats a call until the core accepts it.
async fn until_done<T, F: Future<Output = Result<T, AccountRefusal>>>(call: impl Fn() -> F) -> T {
    let mut ticks = tokio::time::interval(Duration::from_millis(SETTINGS_READ_MS));
    ticks.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    loop {
        ticks.tick().await;
        if let Ok(result) = call().await {
            return result;
        }
    }
}
