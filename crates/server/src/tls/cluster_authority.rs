//! A small certificate authority for the nodes of one cluster.
//!
//! ```text
//! DIR/ca.pem            certificate of the authority, which every node needs
//! DIR/ca.key            its key, which only a core may get: see `signer`
//! DIR/nodes/NAME.pem    certificate of a node
//! DIR/nodes/NAME.key    its key
//! ```

pub mod signer;

use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, UNIX_EPOCH};

use anyhow::{Context, Result, bail};
use iris_link_tls::{NodeNames, NodeRole};
use iris_server_files::{
    hexadecimal, new_certificate_key, random, read_pem, read_private_pem, wall, write_new, write_private,
};
use iris_server_limits::AUTHORITY_DAYS;
use iris_types::Timestamp;
use rcgen::{
    BasicConstraints, CertificateParams, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair,
    KeyUsagePurpose,
};
use x509_parser::pem::Pem;
use zeroize::Zeroizing;

use crate::config::{NODE_NAME_RULE, Role};

const DAY_MS: u64 = 86_400_000; // layout
/// Beginning of the common name in the certificate of a cluster's certificate authority. The cluster's id follows.
const AUTHORITY: &str = "Iris cluster ";

/// The files of a new authority.
pub struct NewAuthority {
    pub certificate_file: PathBuf,
    pub key_file: PathBuf,
    pub ends_at: Timestamp,
}

/// A file that the authority has written for a node.
pub enum NodeFile<'a> {
    Key { file: &'a Path, node: &'a str },
    Certificate { file: &'a Path, ends_at: Timestamp },
}

/// Makes key and certificate of a node that has none, with the authority in `directory`. Reports each file that is written.
pub fn issue(
    directory: &Path,
    node: &str,
    role: Role,
    days: u16,
    report: &dyn Fn(NodeFile<'_>),
) -> Result<()> {
    let authority = Authority::read(directory)?;
    let file = authority.certificate_of(node)?;
    if file.exists() {
        bail!(
            "{} exists\n  use `iris admin certs renew`, or remove the file for another role",
            file.display()
        );
    }
    authority.issue(node, role.in_certificate().to_vec(), days, None, report)
}

/// Renews the certificate of `node`, or else those of all nodes. Reports each file that is written.
pub fn renew(directory: &Path, node: Option<&str>, days: u16, report: &dyn Fn(NodeFile<'_>)) -> Result<()> {
    let authority = Authority::read(directory)?;
    match node {
        Some(node) => authority.renew(node, days, report),
        None => authority.nodes()?.iter().try_for_each(|node| authority.renew(node, days, report)),
    }
}

/// Makes the authority of a new cluster in `directory`.
pub fn init(directory: &Path) -> Result<NewAuthority> {
    let directory = std::path::absolute(directory)?;
    let certificate = directory.join("ca.pem");
    let key_file = directory.join("ca.key");
    if let Some(file) = [&certificate, &key_file].into_iter().find(|file| file.exists()) {
        bail!("{} exists: its nodes would not trust a new authority\n  give another --dir", file.display());
    }
    fs::create_dir_all(directory.join("nodes"))
        .with_context(|| format!("cannot create {}", directory.display()))?;
    let (pem, key, ends_at) = new_authority()?;
    write_private(&key_file, key.as_bytes())?;
    write_new(&certificate, pem.as_bytes(), 0o644)?;
    Ok(NewAuthority { certificate_file: certificate, key_file, ends_at })
}

/// Returns the certificate and the key of a new authority in PEM form, and the time at which it ends.
pub(crate) fn new_authority() -> Result<(String, Zeroizing<String>, Timestamp)> {
    let mut params = authority_params(&hexadecimal(&*random::<8>()?))?;
    let key = new_certificate_key()?;
    let ends_at = set_validity(&mut params, AUTHORITY_DAYS);
    Ok((params.self_signed(&key)?.pem(), Zeroizing::new(key.serialize_pem()), ends_at))
}

/// The certificate authority of a cluster, read from the files that `iris admin certs init` has written.
struct Authority {
    /// Folder with the certificates and private keys of the nodes.
    nodes: PathBuf,
    cluster: String,
    issuer: Issuer<'static, KeyPair>,
}

impl Authority {
    fn read(directory: &Path) -> Result<Self> {
        const HOW: &str = "make an authority with `iris admin certs init`, or give its --dir";
        let directory = std::path::absolute(directory)?;
        let key = read_key(&directory.join("ca.key"), HOW)?;
        let file = directory.join("ca.pem");
        let pem = read_certificate(&file, HOW)?;
        let cluster = cluster_of(&pem)
            .with_context(|| format!("{} is not the authority of a cluster\n  {HOW}", file.display()))?;
        let issuer = Issuer::new(authority_params(&cluster)?, key);
        Ok(Self { nodes: directory.join("nodes"), cluster, issuer })
    }

    fn certificate_of(&self, node: &str) -> Result<PathBuf> {
        if !NodeNames::is_valid(node) {
            bail!("`{node}` is not the name of a node: {NODE_NAME_RULE}");
        }
        Ok(self.nodes.join(format!("{node}.pem")))
    }

    /// Returns the names of all nodes that have a certificate.
    fn nodes(&self) -> Result<Vec<String>> {
        let mut nodes = Vec::new();
        for entry in
            fs::read_dir(&self.nodes).with_context(|| format!("cannot read {}", self.nodes.display()))?
        {
            nodes.extend(
                entry?.file_name().to_str().and_then(|name| name.strip_suffix(".pem")).map(str::to_owned),
            );
        }
        if nodes.is_empty() {
            bail!("{} has no certificate\n  make one with `iris admin certs issue`", self.nodes.display());
        }
        nodes.sort();
        Ok(nodes)
    }

    /// Issues a new certificate for `node`, valid for `days`, with the roles of its current one. Reuses the private
    /// key, so that only one file has to be copied to the node. Creates a new key if the key file is missing.
    fn renew(&self, node: &str, days: u16, report: &dyn Fn(NodeFile<'_>)) -> Result<()> {
        let file = self.certificate_of(node)?;
        let pem = read_certificate(&file, "make it with `iris admin certs issue`")?;
        let names = NodeNames::of_certificate(&pem.contents)
            .with_context(|| format!("{} is not the certificate of a node", file.display()))?;
        let key_file = file.with_extension("key");
        let key = key_file.exists().then(|| read_key(&key_file, "remove it to get a new one")).transpose()?;
        self.issue(node, names.roles, days, key, report)
    }

    fn issue(
        &self,
        node: &str,
        roles: Vec<NodeRole>,
        days: u16,
        key: Option<KeyPair>,
        report: &dyn Fn(NodeFile<'_>),
    ) -> Result<()> {
        let file = self.certificate_of(node)?;
        let names = NodeNames { cluster: self.cluster.clone(), node: node.to_owned(), roles };
        let mut params = node_params(&names)?;
        let ends_at = set_validity(&mut params, days);
        let key = match key {
            Some(key) => key,
            None => {
                let key = new_certificate_key()?;
                let key_file = file.with_extension("key");
                write_private(&key_file, key.serialize_pem().as_bytes())?;
                report(NodeFile::Key { file: &key_file, node });
                key
            }
        };
        write_new(&file, params.signed_by(&key, &self.issuer)?.pem().as_bytes(), 0o644)?;
        report(NodeFile::Certificate { file: &file, ends_at });
        Ok(())
    }
}

/// Returns the id of the cluster whose authority has this certificate, or `None` if it is any other.
fn cluster_of(authority: &Pem) -> Option<String> {
    let certificate = authority.parse_x509().ok()?;
    let name = certificate.subject().iter_common_name().next()?.as_str().ok()?;
    name.strip_prefix(AUTHORITY).map(str::to_owned)
}

/// Returns the description of a node's certificate, without its dates.
fn node_params(names: &NodeNames) -> Result<CertificateParams> {
    let mut params = CertificateParams::new(names.dns_names())?;
    params.distinguished_name.push(DnType::CommonName, &names.node);
    params.key_usages = vec![KeyUsagePurpose::DigitalSignature];
    params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ClientAuth];
    if names.roles.contains(&NodeRole::Core) {
        params.extended_key_usages.push(ExtendedKeyUsagePurpose::ServerAuth);
    }
    // Otherwise it would be derived from the key, which a renewal by hand keeps.
    params.serial_number = Some(random::<16>()?.to_vec().into());
    Ok(params)
}

fn authority_params(cluster: &str) -> Result<CertificateParams> {
    let mut params = CertificateParams::new(Vec::new())?;
    params.distinguished_name.push(DnType::CommonName, format!("{AUTHORITY}{cluster}"));
    params.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
    params.key_usages = vec![KeyUsagePurpose::KeyCertSign];
    Ok(params)
}

/// Makes a certificate valid for `days` from now on, and returns the time at which it expires. Its validity begins a
/// day ago, because clocks differ.
pub(crate) fn set_validity(params: &mut CertificateParams, days: u16) -> Timestamp {
    let now = wall().0;
    let at = |ms| (UNIX_EPOCH + Duration::from_millis(ms)).into();
    let ends_at = now + u64::from(days) * DAY_MS;
    (params.not_before, params.not_after) = (at(now.saturating_sub(DAY_MS)), at(ends_at));
    Timestamp(ends_at)
}

fn read_key(file: &Path, advice: &str) -> Result<KeyPair> {
    let key = KeyPair::from_pem(&read_private_pem(file, "private key", advice)?).ok();
    key.with_context(|| format!("{} is not a private key\n  {advice}", file.display()))
}

fn read_certificate(file: &Path, advice: &str) -> Result<Pem> {
    let text = read_pem(file).with_context(|| format!("cannot read {}\n  {advice}", file.display()))?;
    let pem = Pem::iter_from_buffer(text.as_bytes()).next().and_then(Result::ok);
    pem.with_context(|| format!("{} is not a certificate\n  {advice}", file.display()))
}
