//! Writes a backup into an empty data directory or database, and gives restored data their next generation.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, bail, ensure};
use iris_server_files::{date, write_private};
use iris_store_local::{Backup, Disk as _, DiskError, RealDisk, RestoreError};
use iris_store_postgres::Lease;
use iris_types::Timestamp;
use iris_worker::{Cell, Generation, Revocation};

use super::chosen::{Chosen, RestoredFiles, begin_line};
use super::database;
use super::location::Location;
use super::revocations;
use super::since::{Contained, Found, Since};
use super::source::listed;
use crate::config::{self, FILES_FOLDER};
use crate::files::progress::Progress;
use crate::line::Line;
use crate::line::place::lineage_in;
use crate::node::region_recovery;
use crate::storage::directory_owner::{self, LOST_AND_FOUND};
use crate::storage::restore_mark::UNFINISHED;
use crate::storage::{Storage, data_key, master_keys, missing_data, witness};

/// Files that may be in a data directory although it counts as empty.
const NO_DATA: [&str; 3] = ["lock", UNFINISHED, LOST_AND_FOUND];

/// The origin of the data that PostgreSQL's tools have put into a database.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DatabaseOrigin {
    Backup,
    /// The promoted recovery copy of a lost region.
    RecoveryCopy,
}

/// The result of [`finish_database`].
pub struct RestoredDatabase {
    /// Approximate time of the last commit of a recovery copy. `None` for a backup.
    pub copy_ended_at: Option<Timestamp>,
    /// A sentence for the operator that says which revocations stay in force.
    pub revocations: String,
}

/// Finishes a restore made with PostgreSQL's tools, by giving the data a new generation. The new generation is greater
/// than the stored one, than that of the witness, and than the highest that the operator knows from earlier restores. Then
/// calls `on_generation` with it, and repeats the recorded revocations.
pub fn finish_database(
    mut config: config::Config,
    origin: DatabaseOrigin,
    used: Generation,
    on_generation: impl FnOnce(Generation),
) -> Result<RestoredDatabase> {
    let is_copy = origin == DatabaseOrigin::RecoveryCopy;
    let Some(postgres) = &mut config.storage.postgres else {
        if is_copy {
            bail!("this region has its data in files, and only one on PostgreSQL can have a recovery copy");
        }
        bail!("this server has its data in files, not in PostgreSQL: run `iris restore BACKUPS`");
    };
    // No core of a cluster may run meanwhile either.
    postgres.lease = Lease::Exclusive;
    let storage = Storage::open(&config.storage)?;
    let engine = storage.engine();
    let witnessed = Cell::read(&engine)?.map(|cell| witness::last_generation(&config, &cell));
    let used = used.max(witnessed.unwrap_or_default());
    if is_copy {
        let (generation, end) = region_recovery::continue_with_copy(&engine, used, storage.timeline())?;
        on_generation(generation);
        let revocations = repeat_in_database(&config, &storage, store_recorded(&config, &storage)?)?;
        return Ok(RestoredDatabase { copy_ended_at: Some(end), revocations });
    }
    // `iris restore --rejoin` may follow as soon as the generation is taken, and repeats only what is stored.
    let found = store_recorded(&config, &storage)?;
    region_recovery::note_restore(&engine)?;
    on_generation(Cell::take_next_generation(&engine, used)?);
    Ok(RestoredDatabase { copy_ended_at: None, revocations: repeat_in_database(&config, &storage, found)? })
}

/// Does the same as `iris restore --recovery-copy` for a standby core whose copy is promoted, unless that was done and the
/// copy has been served since.
pub(crate) fn finish_takeover(config: &config::Config) -> Result<()> {
    missing_data::check_before_opening(config)?;
    // Other cores may have joined it meanwhile.
    let storage = Storage::open(&config.storage)?;
    let is_finished = region_recovery::is_taken_over(&storage.engine(), storage.timeline())?;
    storage.close();
    drop(storage);
    if is_finished {
        return Ok(());
    }
    let mut config = config.clone();
    config.storage.postgres.iter_mut().for_each(|postgres| postgres.lease = Lease::Exclusive);
    let storage = Storage::open(&config.storage)?;
    let (generation, end) =
        region_recovery::continue_with_copy(&storage.engine(), Generation(0), storage.timeline())?;
    let revoked = repeat_in_database(&config, &storage, store_recorded(&config, &storage)?)?;
    storage.close();
    tracing::warn!(
        "the region goes on with its copy, which ends at about {}, as generation {generation}. {revoked}",
        date(end)
    );
    Ok(())
}

/// Makes a restored database a new line. Stores all revocations that are recorded for it, because the date of its backup is
/// not known. Those that the backup contains change nothing.
fn store_recorded(config: &config::Config, storage: &Storage) -> Result<Found> {
    let restored = Line::read(&storage.engine())?;
    Line::begin(&storage.engine(), None)?;
    let Some(directory) = storage.revocations_directory() else {
        return Ok(Found::default());
    };
    let ring = storage.encrypted().keys().ring().ring;
    let lineage = lineage_in(&directory, &restored.id);
    let found =
        Since::of(&directory).missing(&Contained::default(), &lineage, &ring, &master_keys(&config.storage)?);
    if !found.revocations.is_empty() {
        revocations::store(&storage.engine(), &found.revocations)?;
    }
    Ok(found)
}

/// Repeats the stored revocations, unless the rejoin of a region will. Returns a sentence for the operator about those `found`.
fn repeat_in_database(config: &config::Config, storage: &Storage, found: Found) -> Result<String> {
    if config.regions.is_empty() || !region_recovery::awaits_rejoin(&storage.engine())? {
        repeat_stored(config, storage)?;
    }
    if !found.unreadable.is_empty() {
        bail!(
            "some revocations cannot be read, so repeat `iris admin revoke` for what was revoked after the backup:{}",
            listed(&found.unreadable)
        );
    }
    let Some(directory) = storage.revocations_directory() else {
        return Ok(
            "What was revoked since then is valid again: repeat `iris admin revoke` for it.".to_owned()
        );
    };
    Ok(format!(
        "Revocations that are recorded in {} stay in force: {}.",
        directory.display(),
        found.revocation_count()
    ))
}

/// Repeats the revocations that are stored in a database. A core on files does that at its start.
fn repeat_stored(config: &config::Config, storage: &Storage) -> Result<()> {
    if revocations::has_revocations_to_repeat(&storage.engine())? {
        crate::node::offline_core::flush(config, storage)
            .context("cannot repeat the revocations: run this command again")?;
    }
    ensure!(
        !revocations::has_revocations_to_repeat(&storage.engine())?,
        "the data of some users are damaged or isolated; they are refused until this command can repeat their revocations"
    );
    Ok(())
}

/// Restores a backup into the empty data directory or database. `path` is its folder, or the directory of all backups, of which
/// the one named `at` or else the newest is taken. The new generation is greater than `used`. `on_unreserved` gets the reason if
/// that generation cannot be recorded beside the backups.
pub fn restore_files(
    config: &config::Config,
    path: &Path,
    at: Option<&str>,
    is_rehearsal: bool,
    repeats_purges: bool,
    used: Generation,
    on_unreserved: impl FnOnce(&anyhow::Error),
) -> Result<RestoredFiles> {
    ensure!(!config.storage.is_absent(), config::OF_AN_EDGE);
    let mut backup = Chosen::open(Location::of(path)?.at(at)?, &config.storage, is_rehearsal)?;
    backup.repeats_purges = repeats_purges;
    if let Some(postgres) = &config.storage.postgres {
        return database::restore::restore(config, postgres, &backup, used, on_unreserved);
    }
    let directory = config.storage.directory()?;
    directory_owner::check_new(directory)?;
    let Chosen { backups, name, files, .. } = &backup;
    let others = || backup.others();
    let own = RealDisk::open(&backups.folder(name))?;
    let lost =
        write(&Backup { shared: &backups.disk, own: &own, files }, &backup.wrapped, directory, &others)?;
    let lost_parts = backup.restore_parts(config).with_context(others)?;
    let since = backup.revocations(&backup.directory);
    let generation = finish(config, &backup, used, &since.revocations, on_unreserved).with_context(others)?;
    Ok(backup.restored(generation, since, lost, lost_parts))
}

/// Writes the files of a backup and the encrypted data key `wrapped` to the data directory. Returns the names of the
/// files of which the backup lacks a part. `others` builds the error text that suggests other backups.
fn write(
    backup: &Backup<'_>,
    wrapped: &[u8],
    directory: &Path,
    others: &dyn Fn() -> String,
) -> Result<Vec<String>> {
    let disk = RealDisk::open(directory).with_context(|| format!("cannot write {}", directory.display()))?;
    match disk.lock() {
        Err(DiskError::Locked) => bail!("a server uses {}: stop it first", directory.display()),
        locked => locked?,
    }
    let unfinished = directory.join(UNFINISHED);
    for name in names(directory)? {
        if !unfinished.exists() {
            bail!("{} is not empty ({name}): move it away first", directory.display());
        }
        // This file or directory is left over from an interrupted restore. Users' files are checked, and kept.
        if name == FILES_FOLDER {
            continue;
        }
        let path = directory.join(&name);
        if path.is_dir() { fs::remove_dir_all(path) } else { fs::remove_file(path) }?;
    }
    write_private(&unfinished, b"")?;
    let lost = backup.restore(&disk, &Progress::of_data("restoring")).map_err(|error| match error {
        RestoreError::Damaged(_) => anyhow::Error::new(error).context(others()),
        RestoreError::Disk(_) => error.into(),
    })?;
    data_key::write(directory, wrapped)?;
    Ok(lost)
}

/// Finishes a restore of files. Stores a new generation greater than `used`, and the `revocations` that the next start
/// has to reapply. Then removes the marker file that keeps servers from starting, and returns the new generation.
fn finish(
    config: &config::Config,
    backup: &Chosen,
    used: Generation,
    revocations: &[Revocation],
    on_unreserved: impl FnOnce(&anyhow::Error),
) -> Result<Generation> {
    let storage = Storage::open_restored(&config.storage)?;
    let generation = begin_line(config, &storage, backup, used, revocations, on_unreserved)?;
    let disk = RealDisk::open(config.storage.directory()?)?;
    disk.remove(UNFINISHED)?;
    disk.sync_directory("")?;
    Ok(generation)
}

/// Returns the names of everything in `directory` except [`NO_DATA`].
fn names(directory: &Path) -> Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(directory)? {
        let name = entry?.file_name().to_string_lossy().into_owned();
        if !NO_DATA.contains(&name.as_str()) {
            names.push(name);
        }
    }
    Ok(names)
}
