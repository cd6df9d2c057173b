//! Makes a backup when another version of Iris starts on a data directory for the first time, before any worker runs.

use std::path::Path;

use anyhow::{Context, Result, bail};
use iris_server_files::write_private;

use super::directory::BackupDirectory;
use super::{Source, Written, listed, revocations};

/// Name of the file in the data directory that names the version of Iris that has served the data last.
const FILE: &str = "version";
const THIS_VERSION: &str = env!("CARGO_PKG_VERSION");

impl Source {
    /// Makes a backup if another version has served the data in `directory` last, and then records this version. The
    /// backup goes to the directory of the latest one, so it copies only what is new. If there has never been a backup,
    /// only logs a warning.
    ///
    /// # Errors
    /// The backup has failed. The earlier version stays recorded, so the next start tries again.
    pub(crate) fn back_up_before_upgrade(&self, directory: &Path) -> Result<()> {
        let file = directory.join(FILE);
        match last_version(&file) {
            Some(last) if last == THIS_VERSION => return Ok(()),
            Some(last) => self.back_up_data_of(&last).with_context(|| {
                format!(
                    "version {last} has served these data, and version {THIS_VERSION} starts only after a backup\n  \
                     make one with `iris backup --to DIRECTORY`, and start again; to start without one, remove {}",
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

    fn back_up_data_of(&self, version: &str) -> Result<()> {
        let Some(to) = revocations::directories(&self.encrypted)?.into_iter().next() else {
            tracing::warn!("version {version} has served these data, and there is no backup to go back to");
            return Ok(());
        };
        // An empty directory may be the mount point of a disk that is away. A full copy could fill the disk below it.
        if BackupDirectory::open(&to)?.names(true)?.is_empty() {
            bail!("the earlier backups are not in {}", to.display());
        }
        tracing::info!("version {version} has served these data: making a backup in {}", to.display());
        let (_, Written { name, copied, lost }) = self.write_next(&to)?;
        tracing::info!("the backup from before the upgrade is {name} in {}: {copied}", to.display());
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
