//! Starts the parts of a node that give and fetch certificates.

use std::sync::Arc;

use anyhow::Result;
use iris_core_runtime::Core;
use iris_worker::{MemberState, MemberStatus};

use super::cluster::Links;
use super::core_node::CoreNode;
use super::operators::start_task;
use super::process::Reporter;
use crate::enrolment::service::{JoinService, KnownCore};
use crate::enrolment::watch::{CoreWatch, fetch_for_edge};
use crate::monitoring::health::Health;
use crate::tls::renewal::Renewal;

/// Lets a core of a cluster answer requests for certificates, and returns the part that does so. Returns `None` for any
/// other process.
pub(super) fn start(
    health: &Health,
    core: Option<&CoreNode>,
    links: &Links,
    reporter: Reporter,
) -> Result<Option<Arc<JoinService>>> {
    let Some(identity) = health.credentials.identity() else { return Ok(None) };
    let Some((core, (_, address))) = core.zip(links.listeners.first()) else {
        if health.config.renews_certificate() {
            start_task("fetch of the certificate for clients", fetch_for_edge(health.clone()));
        }
        return Ok(None);
    };
    let first = Arc::clone(core.first());
    let name = identity.names().node;
    let address = address.clone();
    let service =
        JoinService::new(&health.config, identity, move || known_cores(&first, &name, &address), None)?;
    for (listener, _) in &links.listeners {
        listener.answer_joins(service.handler());
    }
    let renewal = Renewal::of_core(
        &health.config,
        &health.credentials,
        &health.status.dependencies,
        core.storage.engine(),
    )?;
    let watch = CoreWatch::new(health, core.storage.engine(), Arc::clone(&service))?;
    // All other nodes refuse a removed core, so it must not keep its vnodes.
    start_task("watch of the certificates", async move {
        let reason = watch.run().await.to_string();
        reporter.exit(&reason) as ()
    });
    renewal.map(Renewal::start).transpose()?;
    Ok(Some(service))
}

/// Returns this core, which has this name and address, and then the other cores of its cluster.
fn known_cores(core: &Core, name: &str, address: &str) -> Vec<KnownCore> {
    let own = KnownCore { name: name.to_owned(), address: address.to_owned(), is_running: true };
    let known = |MemberStatus { record, is_suspect, .. }: &MemberStatus| KnownCore {
        name: record.name.clone(),
        address: record.address.clone(),
        is_running: record.state != MemberState::Left && !is_suspect,
    };
    let cluster = core.cluster();
    let members = cluster.iter().flat_map(|cluster| &cluster.members).map(known);
    // The name of a further worker has a slash.
    std::iter::once(own)
        .chain(members.filter(|other| other.name != name && !other.name.contains('/')))
        .collect()
}
