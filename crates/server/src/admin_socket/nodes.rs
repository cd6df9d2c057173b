//! The server's side of `iris admin node`.

use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use iris_admin::audit::Action;
use iris_admin::messages::nodes::{NodeRequest, TokenParts};
use iris_link_tls::NodeNames;
use iris_server_limits::CERTIFICATES_READ_MS;
use iris_store::{Engine, StoreError};
use iris_worker::member_has_left;

use super::unchanged::Unchanged;
use crate::config::{NODE_NAME_RULE, Role};
use crate::enrolment::open_tokens::Grant;
use crate::enrolment::removed;
use crate::enrolment::service::JoinService;
use crate::monitoring::health::Health;

/// Time after which every core has read a change of the removed names.
const SPREAD: Duration = Duration::from_millis(2 * CERTIFICATES_READ_MS);

pub(super) async fn act(
    service: Option<&JoinService>,
    health: &Health,
    engine: Engine,
    request: NodeRequest,
) -> Result<String> {
    let result = async {
        let service = service.context("this server has no [cluster], and so no other nodes")?;
        match request {
            NodeRequest::Token { node, role, secret_hash } => {
                token(service, health, &engine, node, &role, secret_hash).await
            }
            NodeRequest::Remove { node, undo: false } => remove(service, health, engine, node).await,
            NodeRequest::Remove { node, undo: true } => {
                let text = format!("the name {node} can be used again");
                change(move || removed::undo(&engine, &node)).await.map(|()| text)
            }
        }
    };
    let is_certain = |error: &anyhow::Error| !error.is::<StoreError>();
    result
        .await
        .map_err(|error| if is_certain(&error) { Unchanged(format!("{error:#}")).into() } else { error })
}

/// Returns the description of a request for the audit log.
pub(super) fn action(request: &NodeRequest) -> Action {
    match request {
        NodeRequest::Token { node, role, .. } => Action::new("join-token").about(node).detail(role),
        NodeRequest::Remove { node, undo: false } => Action::new("remove-node").about(node).urgent(),
        NodeRequest::Remove { node, undo: true } => Action::new("remove-node").about(node).detail("undo"),
    }
}

async fn token(
    service: &JoinService,
    health: &Health,
    engine: &Engine,
    node: String,
    role: &str,
    secret_hash: [u8; 32],
) -> Result<String> {
    let role: Role = serde_json::from_value(role.into())?;
    ensure!(
        running_role(service, health, engine, &node).await?.is_none(),
        "a node with the name {node} is running\n  take another name"
    );
    let authority = service.add_token(secret_hash, Grant { node, role, machine: None })?;
    let address = service.cores().into_iter().next().context("this core has no address")?.address;
    Ok(serde_json::to_string(&TokenParts { address, authority })?)
}

async fn remove(service: &JoinService, health: &Health, engine: Engine, node: String) -> Result<String> {
    ensure!(NodeNames::is_valid(&node), "`{node}` is not the name of a node: {NODE_NAME_RULE}");
    let is_known = service.cores().iter().any(|core| core.name == node);
    let note = match running_role(service, health, &engine, &node).await?.as_deref() {
        Some("edge") => "",
        Some(_) => bail!("{node} is a running core\n  first run `iris admin drain {node}`, and stop it"),
        None if is_known => "",
        None => "\nnote: no node with this name is connected, so check its spelling",
    };
    let text = format!("{node} is removed: the cores refuse its certificate, and do not renew it{note}");
    change(move || removed::add(&engine, &node)).await.map(|()| text)
}

/// Returns the role of the node with this name, or `None` if it does not run.
async fn running_role(
    service: &JoinService,
    health: &Health,
    engine: &Engine,
    node: &str,
) -> Result<Option<String>> {
    // The report of a node outlasts its stop by some seconds, so the registers count for the cores of this cluster.
    let Some(core) = service.cores().into_iter().find(|core| core.name == node) else {
        return Ok(health.nodes().into_iter().find(|other| other.name == node).map(|other| other.role));
    };
    let is_running = core.is_running && !has_just_left(engine.clone(), core.name).await?;
    Ok(is_running.then(|| "core".to_owned()))
}

/// Asks the store. A core that misses the other's last message learns of the stop only with its next heartbeat.
async fn has_just_left(engine: Engine, core: String) -> Result<bool> {
    #[allow(clippy::disallowed_methods, reason = "the call waits for the store, and ends by itself")]
    let answer = tokio::task::spawn_blocking(move || member_has_left(&engine, &core)).await?;
    Ok(answer?)
}

/// Makes a change in the store, and waits until all cores know it.
async fn change(work: impl FnOnce() -> Result<()> + Send + 'static) -> Result<()> {
    #[allow(clippy::disallowed_methods, reason = "the call waits for the store, and ends by itself")]
    tokio::task::spawn_blocking(work).await??;
    tokio::time::sleep(SPREAD).await;
    Ok(())
}
