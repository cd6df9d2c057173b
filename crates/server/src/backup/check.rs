//! Checks a backup: reads all of it, and starts a server on a copy of it.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, bail};
use iris_server_files::wall;
use iris_store::key_ring::{MasterKeys, OpenRing};
use iris_store_local::{Backup, BackupFile, RealDisk};

use super::directory::{BackupDirectory, time_of};
use super::location::Location;
use super::source::NOT_FOR_REGIONS;
use super::state::Check;
use crate::config::Config;
use crate::node::offline_core;
use crate::storage::{data_key, directory_owner, master_keys};

/// Name of the temporary directory in which `iris backup --check` starts a server on a copy of a backup. Its run files
/// are hard links to those of the backup, if the file system allows it.
const COPY: &str = "check";

/// Checks the backup in the folder `path`, or the newest one if that is the directory of all backups. Returns a summary for
/// the operator.
pub fn check_path(path: &Path, config: &Config) -> Result<String> {
    // This fails for a server on a database.
    config.storage.directory()?;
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
    let checked = read_and_start((directory, &backups), &name, &master, config.clone());
    if backups.newest_whole()? == time_of(&name)
        && let Err(error) = (Check { at: wall(), is_good: checked.is_ok() }).write(directory)
    {
        tracing::warn!("the result of the check is not recorded: {error:#}");
    }
    checked
}

/// Returns `true` if a check of `directory` has started a server on its copy, and has not ended.
pub(super) fn is_unfinished(directory: &Path) -> bool {
    directory.join(COPY).exists()
}

fn read_and_start(
    (directory, backups): (&Path, &BackupDirectory),
    name: &str,
    master: &MasterKeys,
    mut config: Config,
) -> Result<String> {
    let folder = backups.folder(name);
    let OpenRing { ring, wrapped, .. } = data_key::read(&folder, master)?;
    let files = backups.read_list(name, &ring)?;
    let own = RealDisk::open(&folder)?;
    let mut damaged = Backup { shared: &backups.disk, own: &own, files: &files }.damaged_files();
    damaged.extend(backups.damaged_parts(name)?);
    if !damaged.is_empty() {
        bail!(
            "the backup {name} is damaged: {}\n  make another one, in another directory",
            damaged.join(", ")
        );
    }
    let copy = directory.join(COPY);
    remove(&copy)?;
    config.storage.directory = Some(copy.clone());
    let started = write_copy(directory, &folder, &copy, &files)
        .and_then(|()| data_key::write(&copy, &wrapped))
        .and_then(|()| {
            offline_core::try_start(&config)
                .with_context(|| format!("no server starts with the backup {name}"))
        });
    // A copy that is left after an error could fill the disk.
    remove(&copy)?;
    started?;
    let read = format!("the backup {name} is whole: {} files were read", files.len());
    if config.regions.is_empty() {
        Ok(format!("{read}, and a server starts with it"))
    } else {
        Ok(format!("{read}\nwarning: {NOT_FOR_REGIONS}"))
    }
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
