//! The backup that a restore uses, and the steps of a restore that are the same for files and for a database.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use iris_server_files::random;
use iris_store::key_ring::{KeyRing, MasterKeys};
use iris_store_local::BackupFile;
use iris_worker::{Cell, Generation, Revocation, Revoked};

use super::database::items_file;
use super::directory::BackupDirectory;
use super::location::Location;
use super::revocations;
use super::since::{Found, Since};
use crate::config::{self, Config};
use crate::line::place::{is_store_used, lineage_in};
use crate::line::succession::Lineage;
use crate::line::{Beat, Line, Note, Origin};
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
    /// `true` if the restored data must write to no place of the real server.
    pub(super) is_rehearsal: bool,
    /// The lines whose records the restore repeats.
    lineage: Lineage,
    /// The last beat of the last of those lines.
    end: Option<Beat>,
    /// `false` if the operator wants back what a retention has purged since the backup.
    pub(super) repeats_purges: bool,
    ring: KeyRing,
    master: MasterKeys,
}

/// The result of [`super::restore::restore_files`].
pub struct RestoredFiles {
    /// Name of the backup.
    pub name: String,
    /// Directory of all backups.
    pub backups: PathBuf,
    /// Name of the newest backup of each line that counts as a copy of the restored one.
    pub of_copies: Vec<String>,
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
    pub(super) fn open(location: Location, storage: &config::Storage, is_rehearsal: bool) -> Result<Self> {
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
        let notes = backups.notes()?;
        let lineage = Lineage::through(backups.beat_of(&name).as_ref(), &notes);
        let end = notes.iter().find(|note| Some(&note.line) == lineage.end.as_ref()).map(Note::last_beat);
        Ok(Self {
            backups,
            directory: location.directory,
            name,
            files,
            wrapped,
            is_rehearsal,
            lineage,
            end,
            ring: open.ring,
            master,
            repeats_purges: true,
        })
    }

    /// Returns the text of an error that suggests other backups.
    pub(super) fn others(&self) -> String {
        others(&self.backups, &self.name)
    }

    /// Returns the records in `directory` that this backup may lack.
    pub(super) fn revocations(&self, directory: &Path) -> Found {
        let contained = self.backups.label(&self.name).map(|label| label.contains).unwrap_or_default();
        // Each directory has its own numbers of the beats.
        let lineage = match &self.lineage.end {
            Some(end) if directory != self.directory => lineage_in(directory, end),
            _ => self.lineage.clone(),
        };
        let mut found = Since::of(directory).missing(&contained, &lineage, &self.ring, &self.master);
        found
            .revocations
            .retain(|record| self.repeats_purges || !matches!(record.revoked, Revoked::Purged(_)));
        found
    }

    /// Fills the file store of the server `config`, and returns the parts that are lost. A rehearsal leaves a store alone that
    /// a server has used.
    pub(super) fn restore_parts(&self, config: &Config) -> Result<Vec<String>> {
        if self.is_rehearsal && is_store_used(config)? {
            return Ok(Vec::new());
        }
        self.backups.restore_parts(&self.name, config)
    }

    fn of_copies(&self) -> Vec<String> {
        let mut newest = BTreeMap::new();
        for name in self.backups.names(true).unwrap_or_default() {
            if let Some(beat) = self.backups.beat_of(&name).filter(|beat| !self.lineage.includes(Some(beat)))
            {
                newest.insert(beat.line, name);
            }
        }
        newest.into_values().collect()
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
            of_copies: self.of_copies(),
            files: self.files.len(),
            generation,
            revocations: since.revocation_count(),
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

/// Gives the restored data in `storage` a new line, and a generation that is greater than `used`, which it returns. Stores the
/// `revocations` that have to be repeated, and makes the server record later ones beside the `backup`.
pub(super) fn begin_line(
    config: &Config,
    storage: &Storage,
    backup: &Chosen,
    used: Generation,
    revocations: &[Revocation],
    on_unreserved: impl FnOnce(&anyhow::Error),
) -> Result<Generation> {
    let engine = storage.engine();
    let backups = &backup.directory;
    let since = Since::of(backups);
    // A backup without the register gets it as at a start. The others need no configuration with their number of vnodes.
    let cell = Cell::read(&engine)?.map_or_else(|| storage.cell(config), Ok)?;
    let used = used.max(since.last_generation()).max(witness::last_generation(config, &cell));
    let used = if backup.is_rehearsal {
        Line::update(&engine, |line| line.next(Origin::Rehearsal))?;
        used
    } else {
        Line::begin(&engine, backup.end.as_ref())?;
        // Backups on a disk that can only be read are restored, too.
        since.reserve_generation(&cell, used).inspect_err(on_unreserved).unwrap_or(used)
    };
    let generation = Cell::take_next_generation(&engine, used)?;
    revocations::record_in(&engine, config.storage.directory.as_deref(), &std::path::absolute(backups)?)?;
    revocations::store(&engine, revocations)?;
    Ok(generation)
}

fn others(backups: &BackupDirectory, name: &str) -> String {
    let names = backups.names(true).unwrap_or_default();
    format!("cannot restore the backup {name}; --at NAME takes another one of: {}", names.join(", "))
}
