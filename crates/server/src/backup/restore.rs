//! `iris restore`: writes a backup into an empty data directory, and gives restored data their next generation.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, bail};
use iris_server_files::write_private;
use iris_stdio::{print_error, print_line};
use iris_store_local::{Backup, Disk as _, DiskError, RealDisk, RestoreError};
use iris_store_postgres::Lease;
use iris_types::Timestamp;
use iris_worker::{Cell, Generation, Revocation};

use super::directory::{BackupDirectory, time_of};
use super::location::Location;
use super::since::Since;
use super::{NOT_FOR_REGIONS, listed, revocations};
use crate::cli::Restore;
use crate::clock::date;
use crate::config;
use crate::data_key;
use crate::storage::{REPAIR, Storage, master_key, missing_data, witness};
use crate::{owner, recovery};

/// Name of a file that exists in the data directory while a restore is under way.
const UNFINISHED: &str = "restoring";
/// Files that may be in a data directory although it counts as empty.
const NO_DATA: [&str; 3] = ["lock", UNFINISHED, owner::LOST_AND_FOUND];

/// Returns an error if an interrupted restore has left the data directory incomplete.
pub(crate) fn check_restored(directory: &Path) -> Result<()> {
    if directory.join(UNFINISHED).exists() {
        bail!("a restore into {} was interrupted: run `iris restore` again", directory.display());
    }
    Ok(())
}

pub(crate) fn restore(arguments: &Restore) -> Result<()> {
    let config = arguments.server.configuration()?;
    match &arguments.from {
        Some(from) => restore_files(from, arguments, &config),
        None => finish_database(config, arguments),
    }
}

/// Finishes a restore made with PostgreSQL's tools, by giving the data a new generation. The new generation is greater
/// than the stored one, than that of the witness, and than the highest that the operator knows from earlier restores. Then
/// repeats the recorded revocations.
fn finish_database(mut config: config::Config, arguments: &Restore) -> Result<()> {
    let Some(postgres) = &mut config.storage.postgres else {
        if arguments.recovery_copy {
            bail!("this region has its data in files, and only one on PostgreSQL can have a recovery copy");
        }
        bail!("this server has its data in files, not in PostgreSQL: run `iris restore BACKUPS`");
    };
    // No core of a cluster may run meanwhile either.
    postgres.lease = Lease::Exclusive;
    let storage = Storage::open(&config.storage)?;
    let engine = storage.engine();
    let witnessed = Cell::read(&engine)?.map(|cell| witness::last_generation(&config, &cell));
    let used = Generation(arguments.after_generation).max(witnessed.unwrap_or_default());
    let (generation, source) = if arguments.recovery_copy {
        let (generation, end) = recovery::continue_with_copy(&engine, used, storage.timeline())?;
        (generation, format!("last commit of the copy, at about {},", date(end)))
    } else {
        recovery::note_restore(&engine)?;
        (Cell::take_next_generation(&engine, used)?, "backup".to_owned())
    };
    print_line!("the data are now generation {generation}");
    if !config.regions.is_empty() && !arguments.recovery_copy {
        bail!("no core will serve these data: {NOT_FOR_REGIONS}");
    }
    let revoked = repeat_in_database(&config, &storage)?;
    print_line!(
        "Start the server. Clients notice by themselves that messages since the {source} are gone.\n{revoked}"
    );
    Ok(())
}

/// Does the same as `iris restore --recovery-copy` for a standby core whose copy is promoted, unless that was done and the
/// copy has been served since.
pub(crate) fn finish_takeover(config: &config::Config) -> Result<()> {
    missing_data::check_before_opening(config)?;
    // Other cores may have joined it meanwhile.
    let storage = Storage::open(&config.storage)?;
    let is_finished = recovery::is_taken_over(&storage.engine(), storage.timeline())?;
    storage.close();
    drop(storage);
    if is_finished {
        return Ok(());
    }
    let mut config = config.clone();
    config.storage.postgres.iter_mut().for_each(|postgres| postgres.lease = Lease::Exclusive);
    let storage = Storage::open(&config.storage)?;
    let (generation, end) =
        recovery::continue_with_copy(&storage.engine(), Generation(0), storage.timeline())?;
    let revoked = repeat_in_database(&config, &storage)?;
    storage.close();
    tracing::warn!(
        "the region goes on with its copy, which ends at about {}, as generation {generation}. {revoked}",
        date(end)
    );
    Ok(())
}

/// Repeats all revocations that are recorded for a database, because the date of its backup is not known. Those that the
/// backup contains change nothing. Returns a sentence for the operator.
fn repeat_in_database(config: &config::Config, storage: &Storage) -> Result<String> {
    let Some((directory, key)) = storage.revocations_directory() else {
        return Ok(
            "What was revoked since then is valid again: repeat `iris admin revoke` for it.".to_owned()
        );
    };
    let found = Since::of(&directory).after(Timestamp(0), &key);
    if !found.revocations.is_empty() {
        revocations::store(&storage.engine(), &found.revocations)?;
    }
    if revocations::has_revocations_to_repeat(&storage.engine())? {
        crate::server::flush(config, storage)
            .context("cannot repeat the revocations: run this command again")?;
    }
    if revocations::has_revocations_to_repeat(&storage.engine())? {
        bail!(
            "the data of some users are damaged or isolated; they are refused until this command can repeat their revocations"
        );
    }
    if !found.unreadable.is_empty() {
        bail!(
            "some revocations cannot be read, so repeat `iris admin revoke` for what was revoked after the backup:{}",
            listed(&found.unreadable)
        );
    }
    Ok(format!(
        "Revocations that are recorded in {} stay in force: {}.",
        directory.display(),
        found.revocations.len()
    ))
}

fn restore_files(path: &Path, arguments: &Restore, config: &config::Config) -> Result<()> {
    let directory = config.storage.directory()?;
    if !config.regions.is_empty() {
        bail!("nothing was restored: {NOT_FOR_REGIONS}");
    }
    let location = Location::of(path)?.at(arguments.at.as_deref())?;
    let from = &location.directory;
    let backups = BackupDirectory::open(from)?;
    owner::check_new(directory)?;
    let name = backups.choose(location.name.as_deref())?;
    let master =
        master_key(&config.storage).context("a backup needs the master key of the server that made it")?;
    let others = || {
        let names = backups.names(true).unwrap_or_default();
        format!("cannot restore the backup {name}; --at NAME takes another one of: {}", names.join(", "))
    };
    let (key, wrapped) = data_key::read(&backups.folder(&name), &master).with_context(others)?;
    let files = backups.read_list(&name, &key).with_context(others)?;
    let own = RealDisk::open(&backups.folder(&name))?;
    let backup = Backup { shared: &backups.disk, own: &own, files: &files };
    let lost = write(&backup, &wrapped, directory, &others)?;
    let since = Since::of(from).after(time_of(&name).unwrap_or_default(), &key);
    let used = Generation(arguments.after_generation);
    let generation = finish(config, from, used, &since.revocations).with_context(others)?;
    print_line!(
        "restored the backup {name} to {}: {} files, generation {generation}\n\
         Start the server. Clients notice by themselves that messages since then are gone.\n\
         Revocations that are recorded beside the backups stay in force: {}.\n\
         They are known only as far as they were recorded in {}: repeat `iris admin revoke` for any other.",
        directory.display(),
        files.len(),
        since.revocations.len(),
        from.display()
    );
    if !since.unreadable.is_empty() {
        print_error!(
            "iris: others may be lost, so repeat `iris admin revoke` for what was revoked after the backup:{}",
            listed(&since.unreadable)
        );
    }
    if !lost.is_empty() {
        bail!(
            "a part of these files is lost in the backup, and the server will refuse requests that need it:{}\n  other \
             backups may have it: {REPAIR}",
            listed(&lost)
        );
    }
    Ok(())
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
        // This file or directory is left over from an interrupted restore.
        let path = directory.join(&name);
        if path.is_dir() { fs::remove_dir_all(path) } else { fs::remove_file(path) }?;
    }
    write_private(&unfinished, b"")?;
    let lost = backup.restore(&disk).map_err(|error| match error {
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
    backups: &Path,
    used: Generation,
    revocations: &[Revocation],
) -> Result<Generation> {
    let storage = Storage::open_restored(&config.storage)?;
    let (engine, since) = (storage.engine(), Since::of(backups));
    // A backup without the register gets it as at a start. The others need no configuration with their number of vnodes.
    let cell = Cell::read(&engine)?.map_or_else(|| storage.cell(config), Ok)?;
    let used = used.max(since.last_generation()).max(witness::last_generation(config, &cell));
    // Backups on a disk that can only be read are restored, too.
    let used = since.reserve_generation(&cell, used).unwrap_or_else(|error| {
        print_error!("iris: {error:#}\n  give another restore of these backups --after-generation");
        used
    });
    let generation = Cell::take_next_generation(&engine, used)?;
    let data = config.storage.directory()?;
    revocations::record_in(&engine, data, &std::path::absolute(backups)?)?;
    revocations::store(&engine, revocations)?;
    let disk = RealDisk::open(data)?;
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
