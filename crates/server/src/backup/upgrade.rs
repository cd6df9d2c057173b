//! Makes a backup when another version of Iris starts on a data directory for the first time, before any worker runs.
//! The version before can copy most of it while it still serves.

use std::ffi::OsStr;
use std::os::unix::ffi::OsStrExt as _;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use iris_server_files::write_private;
use iris_server_limits::UPGRADE_BACKUPS_MAX;
use iris_types::Format;

use super::directory::BackupDirectory;
use super::source::{Source, listed};
use super::upgrade_files::{FILE, OWN_BACKUPS, is_beside_data, last_version};
use super::writing::{BackupSource as _, Purpose, Written};
use crate::config::Config;
use crate::line::Line;
use crate::version::THIS_BUILD;

/// Name of the file in the data directory that says where its last finished backup is. It has the path of the data
/// directory, a zero byte, and the path of the backup directory. No backup contains it, and it does not count at another
/// path, so that a copy of the data never adds to the backups of the original by itself.
const LAST_BACKUP: &str = "last-backup";

impl Source {
    /// Makes a backup if another build has served the data last, or if their format is about to rise from `outdated`.
    /// Then records this build. Returns `true` if it has made a backup.
    ///
    /// The backup goes to the directory of the latest one, so it copies only what is new. The directory of `[backup]` counts if
    /// the data do not know their backups, as after a restore. Without either, the backup goes to `OWN_BACKUPS`.
    ///
    /// # Errors
    /// Another build has served the data, and the backup in the operator's directory has failed. That build stays
    /// recorded, so the next start tries again. Other failures are only logged.
    pub(crate) fn back_up_before_upgrade(&self, config: &Config, outdated: Option<Format>) -> Result<bool> {
        let scheduled = self.scheduled_backups(config)?;
        let file = self.directory.join(FILE);
        let this = THIS_BUILD.to_string();
        // There is none if the data are new, restored or imported, or if the file is damaged.
        let last = last_version(&file);
        let has_backup = match (last.as_ref().filter(|last| **last != this), outdated) {
            (Some(other), _) => {
                let state = format!("as version {other} left them");
                match self.known_backups(scheduled) {
                    Some(to) => self.back_up_into(&to, &state).map(|()| true).with_context(|| {
                        format!(
                            "version {other} has served these data, and version {this} starts only after a backup\n  \
                             make one with `iris backup --config FILE --to DIRECTORY`, and start again; the server has to be able to \
                             write there too, and the service of the package may write only in /var/backups/iris\n  \
                             to start without a backup, remove {}",
                            file.display()
                        )
                    })?,
                    None => self.try_to_back_up(None, &state),
                }
            }
            (None, Some(format)) => {
                self.try_to_back_up(self.known_backups(scheduled), &format!("in format {format}"))
            }
            (None, None) => false,
        };
        // A server on a full disk has to start, because it still serves reads.
        if last.as_ref() != Some(&this)
            && let Err(error) = write_private(&file, format!("{this}\n").as_bytes())
        {
            tracing::warn!("the version of Iris is not recorded beside the data: {error:#}");
        }
        Ok(has_backup)
    }

    /// Makes a backup where [`Self::back_up_before_upgrade`] will make its own, so that little is left to copy then. Returns a
    /// summary for the operator.
    pub(crate) fn prepare_upgrade(&self, config: &Config) -> Result<String> {
        const STATE: &str = "from before an upgrade";
        match self.known_backups(self.scheduled_backups(config)?) {
            Some(to) => self.back_up_into(&to, STATE)?,
            // Afterwards the next version still has to find room for two copies.
            None if 3 * self.bytes_of_a_copy()? > self.room()? => {
                bail!(
                    "the server knows no directory for backups, and its own disk has too little room: make one with `iris backup --config FILE --to DIRECTORY`"
                )
            }
            None => self.back_up_beside_data(STATE, Purpose::Preliminary)?,
        }
        Ok("most of the backup is made: the next version copies only what is new at its start".to_owned())
    }

    /// Returns the directory of `[backup]`, unless this server is a rehearsal, which must not write there.
    fn scheduled_backups<'a>(&self, config: &'a Config) -> Result<Option<&'a Path>> {
        let is_real = !Line::read(&self.encrypted)?.is_rehearsal();
        Ok(config.backup.as_ref().map(|backup| backup.directory.as_path()).filter(|_| is_real))
    }

    fn room(&self) -> Result<u64> {
        let space = self.engine.free_space()?;
        Ok(space.free_bytes.saturating_sub(space.reserve_bytes))
    }

    fn bytes_of_a_copy(&self) -> Result<u64> {
        let data = bytes_in(&self.directory.join("runs"))? + bytes_in(&self.directory.join("logs"))?;
        Ok(data + self.user_files().bytes_in_directory()?)
    }

    /// Records that a backup in the directory `to` was finished. A failure is only logged, because the backup is good.
    pub(super) fn record_last_backup(&self, to: &Path) {
        if is_beside_data(to, &self.directory) {
            return; // The next upgrade must not miss this directory.
        }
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

    /// Returns the directory in which the operator keeps the backups of these data, if there is one.
    fn known_backups(&self, scheduled: Option<&Path>) -> Option<PathBuf> {
        let has_backups = |to: &&Path| {
            BackupDirectory::open(to).and_then(|all| all.newest_whole()).is_ok_and(|newest| newest.is_some())
        };
        self.last_backup().or_else(|| scheduled.filter(has_backups).map(Path::to_owned))
    }

    /// Makes a backup in `known`, or else in `OWN_BACKUPS`. Returns `false` after a failure, which it logs.
    fn try_to_back_up(&self, known: Option<PathBuf>, state: &str) -> bool {
        let result = known.map_or_else(
            || self.back_up_beside_data(state, Purpose::WayBack),
            |to| self.back_up_into(&to, state),
        );
        if let Err(error) = &result {
            tracing::warn!(
                "there is no backup to go back to: {error:#}; make one with `iris backup --config FILE --to DIRECTORY`"
            );
        }
        result.is_ok()
    }

    fn back_up_into(&self, to: &Path, state: &str) -> Result<()> {
        // An empty directory may be the mount point of a disk that is away. A full copy could fill the disk below it.
        if BackupDirectory::open(to)?.names(true)?.is_empty() {
            bail!("the earlier backups are not in {}", to.display());
        }
        self.write_and_log(to, state, Purpose::WayBack).map(drop)
    }

    /// Makes a backup in `OWN_BACKUPS`, if that takes at most half of the room that the server has left.
    fn back_up_beside_data(&self, state: &str, purpose: Purpose) -> Result<()> {
        let needed = self.bytes_of_a_copy()?;
        if needed > self.room()? / 2 {
            bail!(
                "the server knows no directory for backups, and a copy of {} MiB would take more than half of the room on its own disk",
                needed.div_ceil(1 << 20)
            );
        }
        let to = std::path::absolute(self.directory.join(OWN_BACKUPS))?;
        let written = self.write_and_log(&to, state, purpose).and_then(|(backups, written)| {
            if written.lost.is_empty() { backups.remove_preliminary_before(&written.name) } else { Ok(()) }
        });
        let keep = UPGRADE_BACKUPS_MAX + u32::from(purpose == Purpose::Preliminary || written.is_err());
        // This also removes the run files that a failed backup has copied.
        match BackupDirectory::make(&to).and_then(|all| all.prune(keep, &self.list_keys()?)) {
            Ok(0) => {}
            Ok(removed) => tracing::info!(
                "older backups removed from {}, which keeps the last {UPGRADE_BACKUPS_MAX}: {removed}",
                to.display()
            ),
            Err(error) => tracing::warn!("older backups in {} are not removed: {error:#}", to.display()),
        }
        written?;
        tracing::warn!(
            "this backup is on the disk of the data, because the server knows no other place; when the new version works, remove it: rm -r {}",
            to.display()
        );
        Ok(())
    }

    /// Adds a backup to the directory `to`. `state` describes the data for the log. Returns the directory, still locked.
    fn write_and_log(&self, to: &Path, state: &str, purpose: Purpose) -> Result<(BackupDirectory, Written)> {
        tracing::info!("making a backup of the data {state} in {}", to.display());
        let (backups, written) = self.write_next(to, purpose)?;
        let Written { name, copied, lacking, lost, .. } = &written;
        tracing::info!("backup {name} in {} has the data {state}: {copied}", to.display());
        if let Some(lacking) = lacking {
            tracing::error!("the backup {name} has all messages, but {lacking}");
        }
        // Damage that harms some users must not keep the server from serving the others.
        if !lost.is_empty() {
            tracing::error!("the backup {name} lacks what the server has lost:{}", listed(lost));
        }
        Ok((backups, written))
    }
}

/// Returns the total length of the files in a folder, without those that a running server removes meanwhile.
fn bytes_in(folder: &Path) -> std::io::Result<u64> {
    let length = |entry: std::fs::DirEntry| entry.metadata().map_or(0, |file| file.len());
    std::fs::read_dir(folder)?.map(|entry| entry.map(length)).sum()
}
