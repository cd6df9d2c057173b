//! The backup that a restore uses, and the steps of a restore that are the same for files and for a database.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use iris_server_files::random;
use iris_store::key_ring::{KeyRing, MasterKeys};
use iris_store_local::BackupFile;
use iris_worker::{Cell, Generation, Revocation};

use super::database::items_file;
use super::directory::{BackupDirectory, time_of};
use super::location::Location;
use super::revocations;
use super::since::{Found, Since};
use crate::config::{self, Config};
use crate::storage::{Storage, data_key, master_keys, witness};

/// Note on a backup whose key ring cannot be opened.
const AFTER_ROTATION: &str =
    "if it is older than the master key, `previous_master_key_file` has to have the key before";

/// A finished backup whose keys and list are open.
pub(super) struct Chosen {
    pub(super) backups: BackupDirectory,
    /// Directory of all backups.
    pub(super) directory: PathBuf,
    pub(super) name: String,
    pub(super) files: Vec<BackupFile>,
    /// The backup's key ring under the current master key, so that the restored data do not depend on the previous one.
    pub(super) wrapped: Vec<u8>,
    ring: KeyRing,
    master: MasterKeys,
}

/// The result of [`super::restore::restore_files`].
pub struct RestoredFiles {
    /// Name of the backup.
    pub name: String,
    /// Directory of all backups.
    pub backups: PathBuf,
    /// Number of the restored files.
    pub files: usize,
    pub generation: Generation,
    /// Number of the revocations since the backup, which stay in force.
    pub revocations: usize,
    /// Descriptions of the records of revocations that cannot be read.
    pub unreadable: Vec<String>,
    /// Names of the files of which the backup lacks a part.
    pub lost: Vec<String>,
    /// Names of the parts of users' files that are missing or damaged in the backup.
    pub lost_parts: Vec<String>,
}

impl Chosen {
    /// Opens the backup at `location`, or the newest one there, for the server with the section `storage`.
    pub(super) fn open(location: Location, storage: &config::Storage) -> Result<Self> {
        let backups = BackupDirectory::open(&location.directory)?;
        let name = backups.choose(location.name.as_deref())?;
        let master =
            master_keys(storage).context("a backup needs the master key of the server that made it")?;
        let others = || others(&backups, &name);
        let open =
            data_key::read(&backups.folder(&name), &master).context(AFTER_ROTATION).with_context(others)?;
        let files = backups.read_list(&name, &open.ring).with_context(others)?;
        check_engine(&name, &files, storage)?;
        let is_current = open.master == master.current;
        let wrapped =
            if is_current { open.wrapped } else { open.ring.wrap(&master.current, *random::<12>()?)? };
        Ok(Self { backups, directory: location.directory, name, files, wrapped, ring: open.ring, master })
    }

    /// Returns the text of an error that suggests other backups.
    pub(super) fn others(&self) -> String {
        others(&self.backups, &self.name)
    }

    /// Returns the revocations in `since` that this backup may lack.
    pub(super) fn revocations(&self, since: &Since) -> Found {
        since.after(time_of(&self.name).unwrap_or_default(), &self.ring, &self.master)
    }

    pub(super) fn restored(
        &self,
        generation: Generation,
        since: Found,
        lost: Vec<String>,
        lost_parts: Vec<String>,
    ) -> RestoredFiles {
        RestoredFiles {
            name: self.name.clone(),
            backups: self.directory.clone(),
            files: self.files.len(),
            generation,
            revocations: since.revocations.len(),
            unreadable: since.unreadable,
            lost,
            lost_parts,
        }
    }
}

/// Refuses the backup `name` with the list `files` if it is of another engine than the server with the section `storage`.
pub(super) fn check_engine(name: &str, files: &[BackupFile], storage: &config::Storage) -> Result<()> {
    let (found, key) = match (files.iter().any(items_file::is_named), storage.postgres.is_some()) {
        (true, false) => ("a database", "[storage.postgres]"),
        (false, true) => ("a data directory", "`directory` in [storage]"),
        _ => return Ok(()),
    };
    anyhow::bail!(
        "the backup {name} is of {found}, and this server keeps its data in another way\n  give a configuration with \
         {key}; after a restore, `iris admin import` can move the data"
    )
}

/// Gives the restored data in `storage` a new generation that is greater than `used`, and returns it. Stores the `revocations`
/// that have to be repeated, and makes the server record later ones in the directory `backups`.
pub(super) fn take_over(
    config: &Config,
    storage: &Storage,
    backups: &Path,
    used: Generation,
    revocations: &[Revocation],
    on_unreserved: impl FnOnce(&anyhow::Error),
) -> Result<Generation> {
    let engine = storage.engine();
    let since = Since::of(backups);
    // A backup without the register gets it as at a start. The others need no configuration with their number of vnodes.
    let cell = Cell::read(&engine)?.map_or_else(|| storage.cell(config), Ok)?;
    let used = used.max(since.last_generation()).max(witness::last_generation(config, &cell));
    // Backups on a disk that can only be read are restored, too.
    let used = since.reserve_generation(&cell, used).unwrap_or_else(|error| {
        on_unreserved(&error);
        used
    });
    let generation = Cell::take_next_generation(&engine, used)?;
    revocations::record_in(&engine, config.storage.directory.as_deref(), &std::path::absolute(backups)?)?;
    revocations::store(&engine, revocations)?;
    Ok(generation)
}

fn others(backups: &BackupDirectory, name: &str) -> String {
    let names = backups.names(true).unwrap_or_default();
    format!("cannot restore the backup {name}; --at NAME takes another one of: {}", names.join(", "))
}
