//! The place of backups as people give it: the directory of all of them, the folder of one, or a file in that folder.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};

use super::directory::{LIST, time_of};

/// Names of which a directory of backups has at least one beside the folders of its backups.
const SHARED: [&str; 3] = ["runs", "since", "lock"];
/// Number of directories in which a search for the backups looks, before it gives no hint.
const SEARCHED_DIRECTORIES: usize = 256;

/// A directory of backups, and the one among them that a path has named.
#[derive(Debug, PartialEq, Eq)]
pub struct Location {
    pub directory: PathBuf,
    pub name: Option<String>,
}

impl Location {
    /// Finds the backups that `path` means.
    ///
    /// # Errors
    /// There are none. The message says what to give instead.
    pub fn of(path: &Path) -> Result<Self> {
        let path = absolute(path)?;
        let real =
            path.canonicalize().with_context(|| format!("there is no directory {}", path.display()))?;
        if has_backups(&real) {
            return Ok(Self { directory: path, name: None });
        }
        if let Some(folder) = real.ancestors().take(3).find(|folder| has_files_of_a_backup(folder)) {
            let name =
                folder.file_name().and_then(|name| name.to_str()).filter(|name| time_of(name).is_some());
            let parent =
                folder.parent().filter(|parent| SHARED.iter().any(|name| parent.join(name).exists()));
            let (Some(name), Some(parent)) = (name, parent) else {
                bail!(
                    "{} looks like the folder of one backup that was renamed, or copied alone\n  it needs its time as \
                     its name, and `runs` and `since` beside it: copy the whole directory above it, and give that",
                    folder.display()
                );
            };
            return Ok(Self { directory: parent.to_owned(), name: Some(name.to_owned()) });
        }
        if !real.is_dir() {
            bail!(
                "{} is a file: give the directory of the backups, and unpack an archive first",
                path.display()
            );
        }
        // Another directory may be that of another server, so it is only suggested. A repair needs no more than `runs`.
        if let Some(other) = (!real.join("runs").is_dir()).then(|| nearby(&real)).flatten() {
            bail!("{} has no backups, but {} has: give that directory", path.display(), other.display());
        }
        Ok(Self { directory: path, name: None })
    }

    /// Takes the value of `--at`, which may be a name or the path of a folder.
    ///
    /// # Errors
    /// The path has named another backup.
    pub(super) fn at(self, at: Option<&str>) -> Result<Self> {
        let at = at.map(|at| Path::new(at.trim()).file_name().and_then(|name| name.to_str()).unwrap_or(at));
        match (&self.name, at) {
            (Some(name), Some(at)) if name != at => {
                bail!("the path names the backup {name}, but --at names {at}: give only one of them")
            }
            (None, Some(at)) => Ok(Self { name: Some(at.to_owned()), ..self }),
            _ => Ok(self),
        }
    }
}

/// Returns the directory into which `iris backup --to` writes.
///
/// # Errors
/// The path is the folder of one backup, with which all new ones would be removed some day.
pub fn target(path: &Path) -> Result<PathBuf> {
    let path = absolute(path)?;
    if is_backup(&path) && !has_backups(&path) {
        bail!("{} is the folder of one backup: give the directory above it", path.display());
    }
    Ok(path)
}

/// Returns the absolute form of `path`. A shell leaves the `~` of `--to=~/backups` as it is, so it is replaced here.
fn absolute(path: &Path) -> Result<PathBuf> {
    let in_home = path.strip_prefix("~").ok().filter(|_| !path.exists()).zip(std::env::home_dir());
    let path = in_home.map_or_else(|| path.to_owned(), |(rest, home)| home.join(rest));
    std::path::absolute(&path).with_context(|| format!("cannot resolve {}", path.display()))
}

fn is_backup(folder: &Path) -> bool {
    folder.file_name().and_then(|name| time_of(name.to_str()?)).is_some() && folder.join(LIST).is_file()
}

fn has_files_of_a_backup(folder: &Path) -> bool {
    folder.join(LIST).is_file() && crate::storage::data_key::exists(folder)
}

fn has_backups(directory: &Path) -> bool {
    entries(directory).any(|entry| is_backup(&entry))
}

fn entries(directory: &Path) -> impl Iterator<Item = PathBuf> {
    fs::read_dir(directory).into_iter().flatten().flatten().map(|entry| entry.path())
}

/// Returns a directory of backups just above `directory`, or the nearest one below it.
fn nearby(directory: &Path) -> Option<PathBuf> {
    let mut candidates = vec![directory.to_owned()];
    for searched in 0..SEARCHED_DIRECTORIES {
        let Some(next) = candidates.get(searched).cloned() else { break }; // All are searched.
        let room = SEARCHED_DIRECTORIES - candidates.len();
        candidates.extend(entries(&next).filter(|entry| entry.is_dir()).take(room));
    }
    directory
        .parent()
        .map(Path::to_owned)
        .into_iter()
        .chain(candidates)
        .find(|candidate| has_backups(candidate))
}
