//! The proof that all machines of a move can write to the same backup directory and file store.
//!
//! The first machine makes a folder in each directory. Every other one puts a receipt into it, so a directory that is not shared
//! is found while the single server still serves.

use std::fs;
use std::path::PathBuf;

use anyhow::{Context, Result, ensure};
use iris_server_files::{hexadecimal, read_private, write_new};

use crate::config::{Config, S3};
use crate::enrolment::node_renewal::fingerprints;
use crate::files::blocking::BlockingStore;
use crate::setup::{cluster, service};
use crate::tls::cluster_authority::signer::sha256;

/// Fails unless the unit lets the server write to all shared directories.
pub fn check_unit(config: &Config) -> Result<()> {
    directories(config).try_for_each(|directory| service::check_writable(&directory))
}

/// Returns the file that exists once the machine `node` has reached all places.
pub fn receipt(config: &Config, node: &str) -> Result<PathBuf> {
    Ok(folders(config)?.last().context("the configuration has no [backup]")?.join(node))
}

/// Makes the folders, on the first machine.
pub(super) fn offer(config: &Config) -> Result<()> {
    for folder in folders(config)?.iter().filter(|folder| !folder.is_dir()) {
        fs::create_dir(folder)
            .with_context(|| format!("the server's user cannot create {}", folder.display()))?;
    }
    confirm(config)
}

/// Writes the receipts of this machine.
pub(super) fn confirm(config: &Config) -> Result<()> {
    if config.files.s3.is_some()
        && let Some(bucket) = BlockingStore::open(config, config.cells().own())?
    {
        crate::doctor::files::probe(&bucket)?;
    }
    for folder in folders(config)? {
        ensure!(
            folder.is_dir(),
            "the server's user does not see {}, which the first machine has made\n  mount the same directory here, give that \
             user the same id as there, and repeat this command. If master key, token secret or [files] have changed there \
             since this machine has joined, first copy them",
            folder.display()
        );
        write_new(&folder.join(&cluster::section(config)?.node), b"", 0o600)?;
    }
    Ok(())
}

pub(super) fn remove_receipts(config: &Config) -> Result<()> {
    Ok(folders(config)?.iter().filter(|folder| folder.exists()).try_for_each(fs::remove_dir_all)?)
}

fn directories(config: &Config) -> impl Iterator<Item = PathBuf> {
    config.file_directory().into_iter().chain(config.backup.as_ref().map(|backup| backup.directory.clone()))
}

/// Returns the folders for the receipts. They are named after what all machines need alike, because the single server may have
/// changed since one has joined.
fn folders(config: &Config) -> Result<Vec<PathBuf>> {
    let mut common = fingerprints(cluster::section(config)?)?;
    for secret in config.storage.master_key_file.iter().chain([&config.tokens.secret_file]) {
        common.push(sha256(&read_private(secret, "secret", "copy it from the first machine")?));
    }
    let bucket = config.files.s3.as_ref().map(S3::description);
    let store = bucket.or_else(|| Some(config.file_directory()?.display().to_string()));
    common.push(sha256(store.unwrap_or_default().as_bytes()));
    let id = hexadecimal(&sha256(common.as_flattened())[..8]);
    Ok(directories(config).map(|directory| directory.join(format!("move-{}", id.as_str()))).collect())
}
