//! The files that upgrades keep in a data directory.

use std::path::Path;

use crate::version::THIS_BUILD;

/// Name of the file in the data directory that names the build of Iris that has served the data last.
pub(super) const FILE: &str = "version";
/// Name of the folder in the data directory that takes the backup before an upgrade if the server knows no other place.
/// It is the only place that is certain to be writable, private, and on a disk that lasts as long as the data.
pub(super) const OWN_BACKUPS: &str = "upgrade-backups";

/// Returns `true` if `directory` is `OWN_BACKUPS` in the data directory `data`. An operator may remove it at any time.
pub(super) fn is_beside_data(directory: &Path, data: &Path) -> bool {
    let is_data = |parent: &Path| match (parent.canonicalize(), data.canonicalize()) {
        (Ok(parent), Ok(data)) => parent == data,
        _ => false,
    };
    directory.ends_with(OWN_BACKUPS) && directory.parent().is_some_and(is_data)
}

/// Returns the version that `file` names. Returns `None` if the file is missing, unreadable or names no version.
pub(super) fn last_version(file: &Path) -> Option<String> {
    let text = std::fs::read_to_string(file).ok()?;
    let version = text.strip_suffix('\n')?;
    let is_allowed = |letter: char| letter.is_ascii_alphanumeric() || ".-+".contains(letter);
    (version.starts_with(|first: char| first.is_ascii_digit()) && version.chars().all(is_allowed))
        .then(|| version.to_owned())
}

/// Returns `true` if another build has served the data in `directory` last, so that no worker may run before a backup.
pub(crate) fn awaits_backup(directory: &Path) -> bool {
    last_version(&directory.join(FILE)).is_some_and(|last| last != THIS_BUILD.to_string())
}
