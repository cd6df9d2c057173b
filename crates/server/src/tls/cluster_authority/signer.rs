//! The authority of a cluster in the hands of a core, which signs the certificates of nodes with it.

use std::fs::{self, File, Permissions};
use std::os::unix::fs::{MetadataExt as _, PermissionsExt as _, fchown};
use std::path::PathBuf;
use std::time::{Duration, UNIX_EPOCH};

use anyhow::{Context, Result, ensure};
use aws_lc_rs::digest::{SHA256, digest};
use iris_link_tls::{NodeNames, NodeRole};
use iris_server_files::{read_pem, read_private_pem, wall, write_private};
use iris_server_limits::NODE_CERTIFICATE_DAYS;
use iris_types::pasted;
use rcgen::{Issuer, KeyPair, PKCS_ECDSA_P256_SHA256, PublicKeyData, SignatureAlgorithm};
use rustix::fs::{Mode, OFlags};
use x509_parser::pem::Pem;

use super::{DAY_MS, authority_params, cluster_of, node_params};
use crate::config::{Cluster, Config, OF_AN_EDGE};

/// Advice for an operator whose core cannot sign.
pub(crate) const HOW_TO_DELEGATE: &str =
    "give it the key with `iris admin certs delegate --config FILE < iris-certs/ca.key`";
/// Length of a public key on the curve P-256, in uncompressed form.
const PUBLIC_KEY_BYTES: usize = 65;

/// The key of a cluster's authority, and the terms on which a core signs with it.
pub(crate) struct Signer {
    cluster: String,
    issuer: Issuer<'static, KeyPair>,
    /// Hash of the authority's certificate, by which a new machine recognises the cluster.
    pub(crate) fingerprint: [u8; 32],
    lifetime_ms: u64,
}

/// The public key of a node, whose private key stays on its machine.
struct PublicKey<'a>(&'a [u8]);

impl Signer {
    /// Reads the key of the authority. Returns `None` if this node has none.
    pub(crate) fn read(cluster: &Cluster) -> Result<Option<Self>> {
        let file = cluster.authority_key_file();
        if !file.exists() {
            return Ok(None);
        }
        let key = read_private_pem(&file, "key of the authority", HOW_TO_DELEGATE)?;
        Self::with_key(cluster, &key).with_context(|| format!("cannot use {}", file.display())).map(Some)
    }

    fn with_key(cluster: &Cluster, key: &str) -> Result<Self> {
        let file = cluster.ca_file.display();
        let key = KeyPair::from_pem(key).ok().context("this is no private key in PEM form")?;
        let authorities = read_pem(&cluster.ca_file).with_context(|| format!("cannot read {file}"))?;
        let has_key = |pem: &Pem| {
            pem.parse_x509().is_ok_and(|own| *own.public_key().subject_public_key.data == *key.der_bytes())
        };
        let authority = Pem::iter_from_buffer(authorities.as_bytes()).flatten().find(has_key);
        let authority = authority.with_context(|| {
            format!("this is not the key of the authority in {file}\n  take `ca.key` from the same `iris admin certs init`")
        })?;
        let id =
            cluster_of(&authority).with_context(|| format!("{file} is not the authority of a cluster"))?;
        let usual_ms = u64::from(NODE_CERTIFICATE_DAYS) * DAY_MS;
        Ok(Self {
            issuer: Issuer::new(authority_params(&id)?, key),
            cluster: id,
            fingerprint: sha256(&authority.contents),
            lifetime_ms: cluster.certificate_lifetime.map_or(usual_ms, |time| time.as_millis() as u64),
        })
    }

    /// Returns a certificate in PEM form for the node that has this public key. It begins a little earlier, because
    /// clocks differ.
    pub(crate) fn sign(&self, node: &str, roles: &[NodeRole], public_key: &[u8]) -> Result<String> {
        ensure!(public_key.len() == PUBLIC_KEY_BYTES, "the key of a node has to be one on the curve P-256");
        ensure!(NodeNames::is_valid(node), "this is not the name of a node");
        let names = NodeNames { cluster: self.cluster.clone(), node: node.to_owned(), roles: roles.to_vec() };
        let mut params = node_params(&names)?;
        let now = UNIX_EPOCH + Duration::from_millis(wall().0);
        params.not_before = (now - Duration::from_millis(DAY_MS.min(self.lifetime_ms / 10))).into();
        params.not_after = (now + Duration::from_millis(self.lifetime_ms)).into();
        Ok(params.signed_by(&PublicKey(public_key), &self.issuer)?.pem())
    }
}

impl PublicKeyData for PublicKey<'_> {
    fn der_bytes(&self) -> &[u8] {
        self.0
    }

    fn algorithm(&self) -> &'static SignatureAlgorithm {
        &PKCS_ECDSA_P256_SHA256
    }
}

/// Gives the core with this configuration the `key` of its cluster's authority. Returns the file that has it now, with the
/// owner and the permissions of the node's own key.
pub fn delegate(config: &Config, key: &[u8]) -> Result<PathBuf> {
    let cluster =
        config.cluster.as_ref().context("this server has no [cluster], and so no node certificate")?;
    ensure!(!config.storage.is_absent(), OF_AN_EDGE);
    let key = pasted::pem(key)?;
    Signer::with_key(cluster, &key)?;
    let own = &cluster.key_file;
    let model = fs::metadata(own).with_context(|| format!("cannot read {}", own.display()))?;
    let file = cluster.authority_key_file();
    write_private(&file, key.as_bytes())?;
    let hand_over = || {
        let opened = File::from(rustix::fs::open(&file, OFlags::NOFOLLOW | OFlags::CLOEXEC, Mode::empty())?);
        fchown(&opened, Some(model.uid()), Some(model.gid()))?;
        opened.set_permissions(Permissions::from_mode(model.mode() & 0o640))
    };
    hand_over().with_context(|| format!("cannot give {} to the server: run this as root", file.display()))?;
    Ok(file)
}

/// Returns the SHA-256 hash of a certificate or a secret.
pub(crate) fn sha256(bytes: &[u8]) -> [u8; 32] {
    let mut hash = [0; 32];
    hash.copy_from_slice(digest(&SHA256, bytes).as_ref());
    hash
}
