//! The certificate with which a node proves its name to the others: the one that it was given, or its own renewal of that.

use std::fs::DirBuilder;
use std::os::unix::fs::DirBuilderExt as _;
use std::path::Path;

use anyhow::{Context, Result, bail};
use iris_link_tls::{Identity, NodeRole};
use iris_server_files::{read_pem, read_private_pem, write_private};

use super::certificate::Validity;
use crate::config::Cluster;

const HOW: &str = "copy the files that `iris admin certs` has made for this node, or run `iris setup --join` with a new token";

/// Reads the certificate of a node, its private key and the cluster's authority. Of the configured certificate and the
/// renewed one, takes the usable one that lasts longer.
///
/// # Errors
/// Neither has the node's name, allows these roles, and belongs to its key and to the authority.
pub(crate) fn read_identity(cluster: &Cluster, roles: &[NodeRole]) -> Result<(Identity, Option<Validity>)> {
    let given = read_files(cluster, &cluster.certificate_file, &cluster.key_file, roles);
    let renewed = cluster.renewed_file.as_ref().and_then(|file| read_files(cluster, file, file, roles).ok());
    let end = |(_, validity): &(Identity, Option<Validity>)| validity.map(|validity| validity.ends_at);
    match (given, renewed) {
        (Ok(given), Some(renewed)) if end(&given) >= end(&renewed) => Ok(given),
        (_, Some(renewed)) => Ok(renewed),
        (given, None) => given,
    }
}

/// Returns the identity in `pem`, which has a new certificate of this node and its key.
pub(crate) fn check_renewed(cluster: &Cluster, pem: &str) -> Result<(Identity, Option<Validity>)> {
    let authorities = read_certificates(&cluster.ca_file)?;
    let identity = Identity::from_pem(authorities.as_bytes(), pem.as_bytes(), pem.as_bytes())
        .context("the new certificate cannot be used")?;
    Ok((identity, Validity::of_pem(pem.as_bytes())))
}

/// Writes a new certificate and its key to the file in which they outlast a restart.
pub(crate) fn store_renewed(cluster: &Cluster, pem: &str) -> Result<()> {
    let file = cluster.renewed_file.as_ref().context("this node has no place for its certificate")?;
    if let Some(directory) = file.parent() {
        let created = DirBuilder::new().recursive(true).mode(0o700).create(directory);
        created.with_context(|| format!("cannot create {}", directory.display()))?;
    }
    write_private(file, pem.as_bytes())
}

/// Reads a file with the certificates of a node or of its authority.
pub(crate) fn read_certificates(file: &Path) -> Result<zeroize::Zeroizing<String>> {
    read_pem(file).with_context(|| format!("cannot read the certificate {}\n  {HOW}", file.display()))
}

fn read_files(
    cluster: &Cluster,
    certificate_file: &Path,
    key_file: &Path,
    roles: &[NodeRole],
) -> Result<(Identity, Option<Validity>)> {
    let authorities = read_certificates(&cluster.ca_file)?;
    let chain = read_certificates(certificate_file)?;
    let key = read_private_pem(key_file, "private key", HOW)?;
    let file = certificate_file.display();
    let identity = match Identity::from_pem(authorities.as_bytes(), chain.as_bytes(), key.as_bytes()) {
        Ok(identity) => identity,
        Err(error) => bail!(
            "cannot use {file} with {} and {}: {error}\n  {HOW}",
            key_file.display(),
            cluster.ca_file.display()
        ),
    };
    let names = identity.names();
    if names.node != cluster.node {
        bail!("{file} is the certificate of {}, but cluster.node is {}\n  {HOW}", names.node, cluster.node);
    }
    if let Some(role) = roles.iter().find(|role| !names.roles.contains(role)) {
        bail!(
            "{file} does not allow the role {role}\n  give another --role, or issue a certificate for this one"
        );
    }
    Ok((identity, Validity::of_pem(chain.as_bytes())))
}
