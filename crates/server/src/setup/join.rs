//! `iris setup --join`: gets the files of a new node from a core, and writes them.
//!
//! The node's key is written first, and its configuration last. With that key, and with no other, an interrupted join can
//! be repeated.

use std::fs;
use std::net::IpAddr;
use std::path::Path;

use anyhow::{Context, Result, anyhow, bail, ensure};
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use iris_link_tls::{JoinConnection, JoinError};
use iris_server_files::{new_certificate_key, read_private_pem};
use rcgen::{KeyPair, PublicKeyData as _};

use super::files::{self, GROUP, is_own_address, write_public, write_secret};
use super::patroni::{self, Entry};
use crate::config::{AUTHORITY_KEY, Cluster, Config, Role};
use crate::enrolment::client::{self, Refused};
use crate::enrolment::messages::{Admission, Answer, Request};
use crate::enrolment::node_files::{NODE_CERTIFICATE, NODE_KEY};
use crate::enrolment::node_renewal::fingerprints;
use crate::enrolment::postgresql_version::Installed;
use crate::enrolment::token::JoinToken;
use crate::storage::witness;
use crate::tls::cluster_authority::signer::sha256;
use crate::tls::node_certificate::read_identity;

/// Files that show that a machine has been another server.
const SECRETS: [&str; 3] = ["master.key", "tokens.secret", AUTHORITY_KEY];

/// The way in which a machine has become a node.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Joined {
    Now,
    /// It was one already, so the token is not used.
    Before,
}

/// Makes this machine the node that `token` is for. `file` is the absolute path of its configuration. `address` is the one at
/// which other nodes reach it, if that is not the one from which it reaches the core.
pub fn write(token: &JoinToken, address: Option<IpAddr>, file: &Path) -> Result<(Config, Joined)> {
    let former = file.exists().then(|| existing(file, token)).transpose()?;
    if let Some(config) = former.as_ref().filter(|config| can_start(config)) {
        return Ok((config.clone(), Joined::Before));
    }
    let own = former.as_ref().and_then(|config| config.cluster.as_ref());
    own.into_iter().try_for_each(|cluster| check_file_names(cluster, file))?;
    let key_file = file.with_file_name(NODE_KEY);
    check_machine(address, file, former.is_some() || key_file.exists())?;
    if token.has_database || patroni::is_configured(file) {
        patroni::check_path(file)?;
    }
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let connection = runtime.block_on(connect(token))?;
    let machine = address.map_or_else(|| connection.local_address(), Ok)?;
    let kept_database = patroni::read(file)?;
    if let Some(secrets) = &kept_database {
        patroni::number(secrets, machine)?;
        Installed::here().check(secrets.postgresql)?;
    }

    let new_directory = file.parent().filter(|directory| !directory.exists());
    let _lock = files::lock_directory(file)?;
    let has_new_key = !key_file.exists();
    write_secret(&key_file, new_certificate_key()?.serialize_pem().as_bytes(), GROUP)?;
    let admission = match runtime.block_on(ask(connection, token, machine, &key_file, own)) {
        Err(error) if error.is::<Refused>() => {
            if has_new_key {
                fs::remove_file(&key_file)?;
                new_directory.into_iter().try_for_each(fs::remove_dir)?;
            }
            return Err(error);
        }
        answered => answered
            .map_err(|error| anyhow!("the core has not answered: {error:#}\n  repeat this command"))?,
    };
    match &former {
        // The certificate of this node has ended. Its configuration and its secrets stay.
        Some(_) => write_public(&file.with_file_name(NODE_CERTIFICATE), &admission.certificate)?,
        None => {
            let new = admission.database.as_ref().map(|secrets| (secrets, Entry::WithTheOthers));
            if let Some((secrets, entry)) =
                new.or(kept_database.as_ref().map(|kept| (kept, Entry::AsReplacement)))
            {
                patroni::write(file, secrets, machine, entry)?;
            }
            // A new database runs before the first machine can reserve it.
            if token.is_for_move {
                witness::expect_data(&Config::of_text(&admission.configuration, file)?)?;
            }
            install(&admission, file)?;
        }
    }
    Ok((Config::read(file)?.with_role(Role::All)?, Joined::Now))
}

/// Reads a configuration that is there already. Refuses it unless it is that of a node of the token's cluster.
fn existing(file: &Path, token: &JoinToken) -> Result<Config> {
    let config = Config::read(file)?;
    let authorities = config.cluster.as_ref().map(fingerprints).transpose()?;
    ensure!(
        authorities.is_some_and(|own| own.contains(&token.authority)),
        "{} is the configuration of another server than the cluster of this token\n  if this machine is to join all the same, \
         stop that server, and move the directory of that file and the server's data away",
        file.display()
    );
    config.with_role(Role::All)
}

/// Returns `true` if a node has a valid certificate, or can sign one.
fn can_start(config: &Config) -> bool {
    config
        .cluster
        .iter()
        .any(|cluster| cluster.authority_key_file().exists() || read_identity(cluster, &[]).is_ok())
}

/// Fails if this machine could not use the answer, so that the token stays unused.
fn check_machine(address: Option<IpAddr>, file: &Path, has_tried_before: bool) -> Result<()> {
    files::check_directory(file)?;
    if let Some(address) = address.filter(|address| address.is_unspecified() || !is_own_address(*address)) {
        bail!("this machine does not have the address {address}\n  give one that `ip address` shows");
    }
    let mut secrets = SECRETS.iter().map(|name| file.with_file_name(name));
    if let Some(secret) = secrets.find(|secret| secret.exists() && !has_tried_before) {
        bail!(
            "{} is left from another server\n  move it away, and keep it as long as that server's backups",
            secret.display()
        );
    }
    Ok(())
}

async fn connect(token: &JoinToken) -> Result<JoinConnection> {
    const NEW: &str = "take a token from the cluster that this machine is to join";
    let address = &token.address;
    client::connect(address, vec![token.authority]).await.map_err(|error| match error {
        JoinError::OtherCluster => anyhow!("{address} belongs to another cluster than this token\n  {NEW}"),
        JoinError::Failed(reason) => anyhow!(
            "cannot reach the core at {address}: {reason}\n  `iris setup --cluster` or the server has to run there, its port \
             has to be open to this machine, and both clocks have to be right. Then repeat this command"
        ),
    })
}

async fn ask(
    connection: JoinConnection,
    token: &JoinToken,
    machine: IpAddr,
    key_file: &Path,
    former: Option<&Cluster>,
) -> Result<Admission> {
    let key = KeyPair::from_pem(&read_private_pem(key_file, "private key", "remove the file")?)?;
    let request = Request::Join {
        secret: token.secret.0.to_vec(),
        attempt: sha256(&[b"iris join attempt", key.serialized_der()].concat()).to_vec(),
        machine,
        public_key: key.der_bytes().to_vec(),
        former: former.map(|cluster| (cluster.node.clone(), cluster.role)),
        postgresql: Installed::here(),
    };
    match client::ask(connection, &request).await? {
        Answer::Joined(admission) => Ok(*admission),
        _ => bail!("its answer makes no sense"),
    }
}

/// Writes the files of a new node. Never replaces a secret.
fn install(admission: &Admission, file: &Path) -> Result<()> {
    Config::of_text(&admission.configuration, file)
        .context("the core's configuration does not fit this version")?;
    for (name, contents) in &admission.files {
        ensure!(
            Path::new(name).file_name().is_some_and(|base| base == name.as_str()),
            "the core names a file {name:?}"
        );
        let path = file.with_file_name(name);
        let bytes = BASE64_STANDARD.decode(contents).ok().context("the core's answer makes no sense")?;
        ensure!(
            !path.exists() || fs::read(&path).is_ok_and(|found| found == bytes),
            "{} is not the file of this cluster\n  move it away, and repeat this command",
            path.display()
        );
        write_secret(&path, &bytes, GROUP)?;
    }
    write_public(&file.with_file_name(NODE_CERTIFICATE), &admission.certificate)?;
    write_public(file, &admission.configuration)
}

/// Fails if a node would not read the certificate that a join writes, or has its key elsewhere.
fn check_file_names(cluster: &Cluster, file: &Path) -> Result<()> {
    ensure!(
        cluster.certificate_file == file.with_file_name(NODE_CERTIFICATE)
            && cluster.key_file == file.with_file_name(NODE_KEY),
        "{} names other files than {NODE_CERTIFICATE} and {NODE_KEY}, which a join writes\n  name these in [cluster], or \
         move that file away",
        file.display()
    );
    Ok(())
}
