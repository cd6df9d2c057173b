//! Checks the owner of a data directory. A command that runs as another user would leave files there that the server
//! cannot open.

use std::fs::{self, File, OpenOptions};
use std::io::{self, ErrorKind};
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};

/// User id of `root`, who may open every file.
const ROOT: u32 = 0;
/// Directory of `root` that a new ext4 file system has. It is no part of the data.
pub(crate) const LOST_AND_FOUND: &str = "lost+found";

/// Returns an error if the data directory contains files of another user, usually because the command does not run as
/// the server's user. Changes nothing.
///
/// # Errors
/// The text says as which user to run the command.
pub(crate) fn check(directory: &Path) -> Result<()> {
    let found = foreign_file(directory, user()).with_context(|| cannot_read(directory))?;
    found.map_or(Ok(()), |(file, owner)| refuse(directory, &file, owner))
}

/// Returns an error if `root` is about to write in a directory of another user, or to create `directory` in one. That
/// user's server could not open the new files, and its links could lead `root` to any file of the machine.
///
/// # Errors
/// As [`check`].
pub(crate) fn check_new(directory: &Path) -> Result<()> {
    let parent = directory.ancestors().find(|folder| folder.is_dir()).unwrap_or(Path::new("/"));
    let owner = fs::metadata(parent).with_context(|| cannot_read(parent))?.uid();
    // Only `root` can write in the directory of another user without permission. For other users the file system checks
    // this.
    if user() == ROOT && owner != ROOT { refuse(directory, parent, owner) } else { Ok(()) }
}

fn cannot_read(directory: &Path) -> String {
    format!("cannot read {}", directory.display())
}

fn user() -> u32 {
    rustix::process::geteuid().as_raw()
}

fn refuse(directory: &Path, file: &Path, owner: u32) -> Result<()> {
    let (owner, me) = (name(owner), name(user()));
    bail!(
        "{file} belongs to the user {owner}, and this command runs as {me}\n  run it as the user of the server; if that \
         is {me}, let root run `chown -R '{me}' {directory}` first",
        file = file.display(),
        directory = directory.display()
    );
}

/// Finds a file in the data directory that belongs to another user and that the user id `user` cannot open. Returns its
/// path and its owner's id, or `None` if there is none. For `root`, any file of another user counts.
fn foreign_file(directory: &Path, user: u32) -> io::Result<Option<(PathBuf, u32)>> {
    for folder in ["", "logs", "runs"].map(|name| directory.join(name)) {
        let entries = match fs::read_dir(&folder) {
            // The server has not created this directory yet.
            Err(error) if error.kind() == ErrorKind::NotFound => continue,
            Err(error) if error.kind() == ErrorKind::PermissionDenied => {
                let owner = fs::metadata(&folder)?.uid();
                return Ok(Some((folder, owner)));
            }
            entries => entries?,
        };
        for entry in entries {
            let file = entry?.path();
            // A running server may have removed the file meanwhile.
            let Ok(owner) = fs::symlink_metadata(&file).map(|metadata| metadata.uid()) else { continue };
            if owner != user && !file.ends_with(LOST_AND_FOUND) && (user == ROOT || is_denied(&file)) {
                return Ok(Some((file, owner)));
            }
        }
    }
    Ok(None)
}

fn is_denied(file: &Path) -> bool {
    let opened =
        if file.is_dir() { File::open(file) } else { OpenOptions::new().read(true).write(true).open(file) };
    opened.is_err_and(|error| error.kind() == ErrorKind::PermissionDenied)
}

/// Returns the name of the operating system user with this id. If it is unknown, returns the id, which `chown`
/// also accepts.
fn name(user: u32) -> String {
    let users = fs::read_to_string("/etc/passwd").unwrap_or_default();
    let named = users.lines().find_map(|line| {
        let mut fields = line.split(':');
        let name = fields.next()?;
        (fields.nth(1)?.parse() == Ok(user)).then(|| name.to_owned())
    });
    named.unwrap_or_else(|| user.to_string())
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn root_does_not_open_the_data_of_another_user() {
        let folder = tempfile::tempdir().unwrap();
        assert_eq!(foreign_file(folder.path(), ROOT).unwrap(), None);
        assert_eq!(foreign_file(&folder.path().join("new"), ROOT).unwrap(), None);
        fs::create_dir(folder.path().join("runs")).unwrap();
        let file = folder.path().join("runs/1.runs");
        fs::write(&file, "").unwrap();
        assert_eq!(foreign_file(folder.path(), user()).unwrap(), None);
        if user() == ROOT {
            std::os::unix::fs::chown(&file, Some(65_534), None).unwrap();
        }
        assert!(foreign_file(folder.path(), ROOT).unwrap().is_some());
        assert_eq!(name(ROOT), "root");
        assert_eq!(name(4_000_000_000), "4000000000");
    }
}
