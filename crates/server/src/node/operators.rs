//! Starts the listeners for operators: the HTTP pages, and the socket of `iris admin`. Also starts the tasks that go on with
//! their commands.

mod cell_tasks;
mod rebalancing;

use std::fmt::Debug;
use std::fs::DirBuilder;
use std::net::SocketAddr;
use std::os::unix::fs::DirBuilderExt as _;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use anyhow::{Context, Result};
use iris_admin::settings_reader::SettingsReader;

use super::core_node::CoreNode;
use crate::admin_socket::AdminSocket;
use crate::backup::source::Source;
use crate::backup::user_files::Occasion;
use crate::backup::writing::source_of;
use crate::config::Config;
use crate::enrolment::node_renewal;
use crate::enrolment::service::JoinService;
use crate::monitoring::health::{self, Health};
use crate::storage::losses;
use crate::upgrade::Deployment;

/// Starts the HTTP pages for operators, and the socket of `iris admin` if the process has a core. Returns the address of
/// the pages.
pub(super) async fn serve(
    config: &Config,
    health: &Health,
    core: Option<&CoreNode>,
    settings: &SettingsReader,
    joins: Option<Arc<JoinService>>,
) -> Result<SocketAddr> {
    // This precedes the first page, because Prometheus would take a later rise for a new loss.
    if let Some(core) = core {
        health.status.lost_by_repair.store(losses::given_up(&core.storage.engine())?, Ordering::Relaxed);
    }
    let address = serve_pages(health).await?;
    if let Some(CoreNode { parts, storage, recorder, keys, places, .. }) = core {
        let socket = bind_admin_socket(config)?;
        let admin = AdminSocket {
            health: health.clone(),
            credentials: Arc::clone(&health.credentials),
            status: Arc::clone(&health.status),
            engine: storage.engine(),
            recorder: recorder.clone(),
            configured: config.limits,
            settings: settings.clone(),
            regions: config.regions.iter().map(|region| region.name.clone()).collect(),
            deployment: Deployment::new(config, Arc::clone(&parts.gate)),
            keys: Arc::clone(keys),
            joins,
            places: Arc::clone(places),
            core: Arc::clone(&parts.first),
            backup: source_of(config, storage, &parts.first).context("the store has no backups")?,
            files: Source::of(config, storage, Occasion::Serving(Arc::clone(&parts.first))).map(Arc::new),
        };
        start_task("socket of `iris admin`", admin.serve(socket));
        start_task("work for the whole cell", cell_tasks::run(health.clone()));
    }
    Ok(address)
}

/// Starts the HTTP pages for operators, and the tasks that watch for problems and renew the node's certificate. Returns the
/// address of the pages.
pub(super) async fn serve_pages(health: &Health) -> Result<SocketAddr> {
    start_task("renewal of the node certificate", node_renewal::run(health.clone()));
    let listen = health.config.admin.listen;
    let listener = tokio::net::TcpListener::bind(listen)
        .await
        .with_context(|| format!("cannot listen on {listen} (admin.listen)"))?;
    let address = listener.local_addr()?;
    let router = health::router(health.clone());
    start_task("HTTP listener for operators", async move { axum::serve(listener, router).await });
    start_task("watch for problems", health::monitor(health.clone()));
    Ok(address)
}

/// Starts a task that must run as long as the server. If it ends earlier, an error is logged.
#[allow(clippy::disallowed_methods, reason = "the composition root starts its tasks")]
pub(super) fn start_task<T: Debug + Send + 'static>(
    name: &'static str,
    task: impl Future<Output = T> + Send + 'static,
) {
    tokio::spawn(async move {
        let ended = tokio::spawn(task).await;
        tracing::error!(?ended, "the {name} ended; it works again after a restart");
    });
}

fn bind_admin_socket(config: &Config) -> Result<tokio::net::UnixListener> {
    let path = &config.admin.socket;
    // A named server on a database may have written nothing to its state directory yet.
    if let Some(directory) = path.parent().filter(|_| config.name.is_some()) {
        let created = DirBuilder::new().recursive(true).mode(0o700).create(directory);
        created.with_context(|| format!("cannot create {}", directory.display()))?;
    }
    let listener = iris_admin::socket::bind(path)
        .with_context(|| format!("cannot listen at {} (admin.socket)", path.display()))?;
    listener.set_nonblocking(true)?;
    Ok(tokio::net::UnixListener::from_std(listener)?)
}
