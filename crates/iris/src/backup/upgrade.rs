//! Makes a backup when another version of Iris starts on a data directory for the first time, before any worker runs.

use std::ffi::OsStr;
use std::os::unix::ffi::OsStrExt as _;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use iris_server_files::write_private;

use super::directory::BackupDirectory;
use super::{Source, Written, listed};

/// Name of the file in the data directory that names the version of Iris that has served the data last.
const FILE: &str = "version";
/// Name of the file in the data directory that says where its last finished backup is. It has the path of the data
/// directory, a zero byte, and the path of the backup directory. No backup contains it, and it does not count at another
/// path, so that a copy of the data never adds to the backups of the original by itself.
const LAST_BACKUP: &str = "last-backup";
const THIS_VERSION: &str = env!("CARGO_PKG_VERSION");

impl Source {
    /// Makes a backup if another version has served the data last, and then records this version. The
    /// backup goes to the directory of the latest one, so it copies only what is new. If there has never been a backup,
    /// only logs a warning. `scheduled` is the directory of `[backup]`. It counts if the data do not know their backups,
    /// as after a restore.
    ///
    /// # Errors
    /// The backup has failed. The earlier version stays recorded, so the next start tries again.
    pub(crate) fn back_up_before_upgrade(&self, scheduled: Option<&Path>) -> Result<()> {
        let file = self.directory.join(FILE);
        match last_version(&file) {
            Some(last) if last == THIS_VERSION => return Ok(()),
            Some(last) => self.back_up_data_of(&last, scheduled).with_context(|| {
                format!(
                    "version {last} has served these data, and version {THIS_VERSION} starts only after a backup\n  \
                     make one with `iris backup --config FILE --to DIRECTORY`, and start again; to start without one, remove {}",
                    file.display()
                )
            })?,
            // The data are new, restored or imported, or the file is damaged.
            None => {}
        }
        // A server on a full disk has to start, because it still serves reads.
        if let Err(error) = write_private(&file, format!("{THIS_VERSION}\n").as_bytes()) {
            tracing::warn!("the version of Iris is not recorded beside the data: {error:#}");
        }
        Ok(())
    }

    /// Records that a backup in the directory `to` was finished. A failure is only logged, because the backup is good.
    pub(super) fn record_last_backup(&self, to: &Path) {
        let record = || {
            let paths = [self.directory.canonicalize()?, std::path::absolute(to)?];
            let bytes = paths.each_ref().map(|path| path.as_os_str().as_bytes()).join(&0);
            write_private(&self.directory.join(LAST_BACKUP), &bytes)
        };
        if let Err(error) = record() {
            tracing::warn!("the place of this backup is not recorded for an upgrade: {error:#}");
        }
    }

    /// Returns the directory of the last finished backup of this data directory, or `None` if none is recorded.
    fn last_backup(&self) -> Option<PathBuf> {
        let bytes = std::fs::read(self.directory.join(LAST_BACKUP)).ok()?;
        let mut paths = bytes.split(|byte| *byte == 0).map(|path| PathBuf::from(OsStr::from_bytes(path)));
        let (data, to) = (paths.next()?, paths.next()?);
        (data == self.directory.canonicalize().ok()?).then_some(to)
    }

    fn back_up_data_of(&self, version: &str, scheduled: Option<&Path>) -> Result<()> {
        let has_backups = |to: &&Path| {
            BackupDirectory::open(to).and_then(|all| all.newest_whole()).is_ok_and(|newest| newest.is_some())
        };
        let Some(to) = self.last_backup().or_else(|| scheduled.filter(has_backups).map(Path::to_owned))
        else {
            tracing::warn!("version {version} has served these data, and there is no backup to go back to");
            return Ok(());
        };
        // An empty directory may be the mount point of a disk that is away. A full copy could fill the disk below it.
        if BackupDirectory::open(&to)?.names(true)?.is_empty() {
            bail!("the earlier backups are not in {}", to.display());
        }
        tracing::info!("version {version} has served these data: making a backup in {}", to.display());
        let (_, Written { name, copied, lost }) = self.write_next(&to)?;
        tracing::info!(
            "backup {name} in {} has the data as version {version} left them: {copied}",
            to.display()
        );
        // Damage that harms some users must not keep the server from serving the others.
        if !lost.is_empty() {
            tracing::error!("the backup {name} lacks what the server has lost:{}", listed(&lost));
        }
        Ok(())
    }
}

/// Returns the version that `file` names. Returns `None` if the file is missing, unreadable or names no version.
fn last_version(file: &Path) -> Option<String> {
    let text = std::fs::read_to_string(file).ok()?;
    let version = text.strip_suffix('\n')?;
    let is_allowed = |letter: char| letter.is_ascii_alphanumeric() || ".-+".contains(letter);
    (version.starts_with(|first: char| first.is_ascii_digit()) && version.chars().all(is_allowed))
        .then(|| version.to_owned())
}
