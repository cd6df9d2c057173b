//! Checks a backup: reads all of it, and starts a server on a copy of it.

use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

use anyhow::{Context, Result, bail, ensure};
use iris_server_files::wall;
use iris_server_limits::BACKUP_MS_MAX;
use iris_store::key_ring::{MasterKeys, OpenRing};
use iris_store_local::{Backup, BackupFile, RealDisk};
use iris_types::Timestamp;

use super::chosen::check_engine;
use super::database::opened::{OpenedBackup, damaged_runs};
use super::directory::BackupDirectory;
use super::location::Location;
use super::rejoin::check_format;
use super::state::{Check, LacksFiles};
use crate::config::{Config, OF_AN_EDGE};
use crate::files::progress::Progress;
use crate::node::offline_core;
use crate::storage::{Storage, data_key, directory_owner, master_keys};

/// Name of the temporary directory in which `iris backup --check` starts a server on a copy of a backup. Its run files
/// are hard links to those of the backup, if the file system allows it. The copy of a database is in memory, and the
/// directory only shows that a check is under way.
const COPY: &str = "check";

/// Checks the backup in the folder `path`, or the newest one if that is the directory of all backups. Returns a summary for
/// the operator.
pub fn check_path(path: &Path, config: &Config) -> Result<String> {
    ensure!(!config.storage.is_absent(), OF_AN_EDGE);
    let Location { directory, name } = Location::of(path)?;
    directory_owner::check_new(&directory)?;
    check(&directory, name.as_deref(), config)
}

/// Checks the backup `name` in `directory`, or else the newest one. The result for the newest is recorded there. Returns a
/// summary for the operator.
pub(crate) fn check(directory: &Path, name: Option<&str>, config: &Config) -> Result<String> {
    // This fails if the directory is missing, which the next line would create.
    BackupDirectory::open(directory)?;
    let backups = BackupDirectory::make(directory)?;
    let name = backups.choose(name)?;
    let master = master_keys(&config.storage)?;
    let checked = read_and_start((directory, &backups), &name, &master, config);
    let lacks_only_files = checked.as_ref().is_err_and(anyhow::Error::is::<LacksFiles>);
    if backups.newest_whole()?.as_ref() == Some(&name)
        && let Err(error) =
            (Check { at: wall(), is_good: checked.is_ok(), lacks_only_files }).write(directory)
    {
        tracing::warn!("the result of the check is not recorded: {error:#}");
    }
    checked
}

/// Returns `true` if a check of `directory` has started a server on its copy, and has not ended.
pub(super) fn is_unfinished(directory: &Path) -> bool {
    directory.join(COPY).exists()
}

/// Returns `true` if such a check has begun within the longest time that a backup may take.
pub(super) fn began_recently(directory: &Path, now: Timestamp) -> bool {
    let modified_s = fs::metadata(directory.join(COPY)).map(|copy| copy.mtime().unsigned_abs());
    modified_s.is_ok_and(|seconds| now.0.abs_diff(seconds.saturating_mul(1_000)) < BACKUP_MS_MAX)
}

fn read_and_start(
    (directory, backups): (&Path, &BackupDirectory),
    name: &str,
    master: &MasterKeys,
    config: &Config,
) -> Result<String> {
    let folder = backups.folder(name);
    let OpenRing { ring, wrapped, .. } = data_key::read(&folder, master)?;
    let files = backups.read_list(name, &ring)?;
    check_engine(name, &files, &config.storage)?;
    let is_database = config.storage.postgres.is_some();
    let damaged = if is_database {
        damaged_runs(directory, &files)
    } else {
        Backup { shared: &backups.disk, own: &RealDisk::open(&folder)?, files: &files }
            .damaged_files(&Progress::of_data("checking"))
    };
    if !damaged.is_empty() {
        bail!(
            "the backup {name} is damaged: {}\n  make another one, in another directory",
            damaged.join(", ")
        );
    }
    let cell = with_copy(directory, name, &files, &wrapped, config, |config, storage| {
        offline_core::try_start(config, storage).with_context(|| no_start(name))?;
        storage.cell(config)
    })?;
    let parts = backups.damaged_parts(name)?;
    if parts.count > 0 {
        bail!(LacksFiles(format!(
            "the backup {name} has all messages, but these parts of users' files are damaged or missing in it:{}\n  the next \
             backup copies them again if the server has them; if a check of that one names them, too, move them away, and back up",
            parts.list()
        )));
    }
    let read = format!("the backup {name} is whole: {} files were read", files.len());
    match check_format(&cell) {
        Err(error) if !config.regions.is_empty() => Ok(format!("{read}\nwarning: {error}")),
        _ => Ok(format!("{read}, and a server starts with it")),
    }
}

/// Opens a temporary copy of the backup `name` in the locked `directory`, and calls `work` with its configuration and its
/// store. `files` are those of the backup, and `wrapped` is its key ring.
pub(super) fn with_copy<T>(
    directory: &Path,
    name: &str,
    files: &[BackupFile],
    wrapped: &[u8],
    config: &Config,
    work: impl FnOnce(&Config, &Storage) -> Result<T>,
) -> Result<T> {
    let mut config = config.clone();
    let copy = directory.join(COPY);
    remove(&copy)?;
    let opened = if config.storage.postgres.is_some() {
        fs::create_dir(&copy)?;
        OpenedBackup::open(directory, name, files).and_then(|backup| {
            Storage::in_memory(backup.engine(), &config.storage).with_context(|| no_start(name))
        })
    } else {
        config.storage.directory = Some(copy.clone());
        write_copy(directory, &directory.join(name), &copy, files)
            .and_then(|()| data_key::write(&copy, wrapped))
            .and_then(|()| Storage::open(&config.storage).with_context(|| no_start(name)))
    };
    let result = opened.and_then(|storage| work(&config, &storage));
    // A copy that is left after an error could fill the disk.
    remove(&copy)?;
    result
}

fn no_start(name: &str) -> String {
    format!("no server starts with the backup {name}")
}

fn remove(copy: &Path) -> Result<()> {
    if copy.exists() { Ok(fs::remove_dir_all(copy)?) } else { Ok(()) }
}

fn write_copy(directory: &Path, folder: &Path, copy: &Path, files: &[BackupFile]) -> Result<()> {
    for part in ["logs", "runs"] {
        fs::create_dir_all(copy.join(part))?;
    }
    for file in files {
        let to = copy.join(file.name_in_store());
        let copied = if file.is_shared() {
            // A hard link is safe, because a server never changes run files. If the file system has no hard links, the
            // file is copied.
            let from = directory.join(&file.name);
            fs::hard_link(&from, &to).or_else(|_| fs::copy(&from, &to).map(drop))
        } else {
            fs::copy(folder.join(&file.name), &to).map(drop)
        };
        copied.with_context(|| format!("cannot copy {}", file.name))?;
    }
    Ok(())
}
