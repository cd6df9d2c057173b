//! The names of the nodes that an operator has removed. Their certificates are refused, and not renewed.

use std::collections::BTreeSet;

use anyhow::{Result, ensure};
use iris_link_tls::Identity;
use iris_server_limits::REMOVED_NODES_MAX;
use iris_store::Engine;
use serde::{Deserialize, Serialize};

use crate::storage::certificate_registers;

pub(super) const REGISTER: &str = "certificates/removed";

/// Value of the register.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Removed {
    pub(super) nodes: BTreeSet<String>,
}

/// Adds a name to the removed ones.
pub(crate) fn add(engine: &Engine, node: &str) -> Result<()> {
    certificate_registers::change(engine, REGISTER, |removed: &mut Removed| {
        removed.nodes.insert(node.to_owned());
        ensure!(
            removed.nodes.len() <= REMOVED_NODES_MAX,
            "{REMOVED_NODES_MAX} names are removed already\n  make room with --undo, for a name whose last certificate has ended"
        );
        Ok(())
    })
}

/// Lets a removed name be used again.
pub(crate) fn undo(engine: &Engine, node: &str) -> Result<()> {
    certificate_registers::change(engine, REGISTER, |removed: &mut Removed| {
        let all = Vec::from_iter(removed.nodes.iter().cloned()).join(", ");
        ensure!(removed.nodes.remove(node), "{node} is not among the removed nodes: [{all}]");
        Ok(())
    })
}

/// Makes a starting core refuse the removed nodes from its first connection on.
///
/// # Errors
/// The core is one of them.
pub(crate) fn load(engine: &Engine, identity: &Identity) -> Result<()> {
    identity.set_removed(certificate_registers::read::<Removed>(engine, REGISTER)?.nodes);
    check(identity, &identity.names().node)
}

/// Fails if `node` was removed.
pub(crate) fn check(identity: &Identity, node: &str) -> Result<()> {
    ensure!(
        !identity.is_removed(node),
        "the node {node} was removed from its cluster\n  take another name. `iris admin node remove {node} --undo` on a core \
         allows this one again, and with it all its valid certificates"
    );
    Ok(())
}
