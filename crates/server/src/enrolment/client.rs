//! The side that asks a core.

use std::sync::Arc;

use anyhow::{Context, Result, bail};
use iris_link_tls::{JoinConnection, JoinError};
use iris_worker::MemberState;

use super::messages::{Answer, Request};
use crate::monitoring::health::Health;
use crate::tls::cluster_authority::signer::sha256;

/// Error for a request that a core has answered with a refusal, so that it has certainly changed nothing.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub(crate) struct Refused(String);

/// Returns the addresses of the cores of this node's cluster. A standby core knows only those that its region lists.
pub(super) fn cores(health: &Health) -> Vec<String> {
    let mut addresses: Vec<String> = health.links.iter().flat_map(|links| links.addresses()).collect();
    if let Some(view) = health.cores.first().and_then(|core| core.cluster()) {
        let present = view.members.iter().filter(|member| member.record.state != MemberState::Left);
        addresses.extend(present.map(|member| member.record.address.clone()));
    }
    let own = health.config.regions.get(usize::from(health.config.cells().own().0));
    addresses.extend(own.iter().flat_map(|region| region.cores.iter().cloned()));
    addresses.sort_unstable();
    addresses.dedup();
    addresses
}

/// Connects without a certificate to a core of the authority that has one of these fingerprints.
pub(crate) async fn connect(address: &str, authorities: Vec<[u8; 32]>) -> Result<JoinConnection, JoinError> {
    JoinConnection::as_stranger(address, Arc::new(move |shown| authorities.contains(&sha256(shown)))).await
}

/// Sends a request, and returns the answer. A refusal is the error [`Refused`].
pub(crate) async fn ask(connection: JoinConnection, request: &Request) -> Result<Answer> {
    let bytes = connection.ask(&serde_json::to_vec(request)?).await?;
    // The parser's error could quote a secret.
    match serde_json::from_slice(&bytes).ok().context("the core's answer makes no sense: another version?")? {
        Answer::Refused(reason) => bail!(Refused(reason)),
        answer => Ok(answer),
    }
}
