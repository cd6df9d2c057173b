//! Adds a backup to a directory, and removes old ones. These steps are the same for files and for a database.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use anyhow::{Result, bail};
use iris_core_runtime::Core;
use iris_server_files::wall;
use iris_store::Engine;
use iris_store::key_ring::OpenRing;
use iris_store_local::BackupFile;

use super::database::source::DatabaseSource;
use super::directory::{BackupDirectory, ListKeys};
use super::revocations;
use super::since::Since;
use super::source::{Source, listed};
use super::state::LacksFiles;
use super::user_files::{CopiedParts, Occasion, UserFiles};
use crate::config::Config;
use crate::storage::{REPAIR, Storage, data_key};

/// The purpose of a backup.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// It leaves little to copy for the backup of an upgrade, which replaces it.
    Preliminary,
    WayBack,
}

/// The files and keys of a backup whose data are copied, and whose list is still to be written.
pub(crate) struct Contents {
    pub(super) files: Vec<BackupFile>,
    /// Bytes of `files` that no earlier backup had.
    pub(super) new_bytes: u64,
    /// The keys with which the copied data are encrypted.
    pub(super) keys: OpenRing,
    /// Descriptions of the data that are missing, because the server has lost them.
    pub(super) lost: Vec<String>,
}

/// Description of a backup that was written.
pub(crate) struct Written {
    pub(super) name: String,
    /// Number and size of the files in the backup, as text.
    pub(super) copied: String,
    /// Lines for the operator, each behind a line break.
    pub(super) warnings: String,
    /// Description of the users' files that it lacks, with advice.
    pub(super) lacking: Option<String>,
    pub(super) lost: Vec<String>,
}

/// Returns `true` if [`BackupSource::back_up`] has added a backup with all messages, whatever files it lacks.
pub(crate) fn has_all_messages(result: &Result<String>) -> bool {
    result.as_ref().err().is_none_or(anyhow::Error::is::<LacksFiles>)
}

/// Returns the source of the backups of a server. `None` for a store that is itself a backup.
pub(crate) fn source_of(
    config: &Config,
    storage: &Storage,
    core: &Arc<Core>,
) -> Option<Arc<dyn BackupSource>> {
    let serving = || Occasion::Serving(Arc::clone(core));
    match Source::of(config, storage, serving()) {
        Some(files) => Some(Arc::new(files)),
        None => Some(Arc::new(DatabaseSource::of(config, storage, serving())?)),
    }
}

/// An open store of which backups are made.
pub(crate) trait BackupSource: Send + Sync {
    fn encrypted(&self) -> &Engine;

    /// Returns `None` if a database has the data.
    fn data_directory(&self) -> Option<&Path>;

    fn user_files(&self) -> &UserFiles;

    fn list_keys(&self) -> Result<ListKeys>;

    /// Copies the data durably to the new backup `name`. `known` are the files that earlier backups have written.
    fn write(&self, backups: &BackupDirectory, name: &str, known: &BTreeSet<BackupFile>) -> Result<Contents>;

    /// Records that the backup `name` in the directory `to` is finished. A failure is only logged, because the backup is good.
    fn finished(&self, to: &Path, name: &str);

    /// Returns the folder of the newest backup that any core on this store has made, if that is known.
    fn newest_of_any_core(&self) -> Option<PathBuf> {
        None
    }

    /// Returns `true` if the revocations in the directory `to` also serve backups that other tools make, of unknown age.
    fn has_other_backups(&self, _to: &Path) -> bool {
        false
    }

    /// Makes a backup in the directory `to`. If `keep` is given, removes the oldest backups so that this number
    /// remains. Returns a summary for the operator.
    ///
    /// # Errors
    /// The error says what the operator can do. The next backup continues the work of a failed one. If the store has
    /// lost data, the backup is made all the same, but an error is returned and no older backup is removed.
    fn back_up(&self, to: &Path, keep: Option<u32>) -> Result<String> {
        let (backups, Written { name, copied, warnings, lacking, lost }) =
            self.write_next(to, Purpose::WayBack)?;
        if !lost.is_empty() {
            let advice = if self.data_directory().is_some() { REPAIR } else { "restore one of them" };
            bail!(
                "the backup {name} in {} lacks what the server has lost:{}\n  older ones may have it, so none was \
                 removed: {advice}",
                to.display(),
                listed(&lost)
            );
        }
        let removed = keep.map_or(Ok(0), |keep| backups.prune(keep, &self.list_keys()?))?;
        if !self.has_other_backups(to) {
            backups.prune_records(&self.list_keys()?.line)?;
        }
        let removed = if removed > 0 { format!(", {removed} older ones removed") } else { String::new() };
        // Its list names the missing files, too, so the pruning has removed no copy of them.
        if let Some(lacking) = lacking {
            bail!(LacksFiles(format!(
                "the backup {name} in {} has all messages{removed}, but {lacking}{warnings}",
                to.display()
            )));
        }
        Ok(format!("backup {name} in {}: {copied}{removed}{warnings}", to.display()))
    }

    /// Adds a backup to the directory `to`, even if the store has lost data. Returns the directory, still locked.
    fn write_next(&self, to: &Path, purpose: Purpose) -> Result<(BackupDirectory, Written)> {
        let data = self.data_directory().and_then(|data| data.canonicalize().ok());
        if data.is_some() && data == to.canonicalize().ok() {
            bail!("{} is the data directory: give another one, best on another disk", to.display());
        }
        let backups = BackupDirectory::make(to)?;
        let keys = self.list_keys()?;
        let known = backups.known(&keys)?;
        backups.remove_unfinished()?;
        Since::of(to).make()?;
        let label = backups.new_label(&keys.line, wall())?;
        // This comes first, so that each revocation is in the backup, or is recorded beside it.
        if let Err(error) = revocations::record_in(self.encrypted(), self.data_directory(), to) {
            // A server that cannot write its own disk needs a backup most.
            tracing::error!("revocations are not recorded in {}: {error:#}", to.display());
        }
        let name = backups.new_name(wall())?;
        let done = self.user_files().add_to(&backups, &name, || self.write(&backups, &name, &known));
        let done = done.and_then(|(contents, parts)| {
            backups.write_label(&name, &label)?;
            // Before it is finished, so that no crash leaves it as one that displaces an older backup.
            if purpose == Purpose::Preliminary {
                backups.mark_preliminary(&name)?;
            }
            finish(&backups, &name, contents, parts)
        });
        if done.is_err() {
            // An unfinished backup may have filled the disk. If its removal fails, the next backup removes it.
            let _ = backups.remove_unfinished();
        }
        let mut written = done?;
        if data.is_some_and(|data| to.canonicalize().is_ok_and(|to| to.starts_with(data))) {
            written.warnings += "\nwarning: this backup is inside the data directory, and is lost with it: give one on another disk";
        }
        self.finished(to, &written.name);
        Ok((backups, written))
    }
}

/// Writes the keys and the list of the backup `name`, which then counts as finished.
fn finish(backups: &BackupDirectory, name: &str, contents: Contents, parts: CopiedParts) -> Result<Written> {
    let Contents { files, new_bytes, keys, lost } = contents;
    data_key::write(&backups.folder(name), &keys.wrapped)?;
    let name = if lost.is_empty() { name.to_owned() } else { backups.mark_incomplete(name)? };
    backups.write_list(&name, &files, &keys.ring.current)?;
    let bytes: u64 = files.iter().map(|file| file.bytes).sum();
    let mib = |bytes: u64| bytes.div_ceil(1 << 20);
    let copied = format!(
        "{} files, {} MiB, {} MiB of them new",
        files.len(),
        mib(bytes + parts.bytes),
        mib(new_bytes + parts.new_bytes)
    );
    Ok(Written { name, copied, warnings: parts.warnings, lacking: parts.lacking, lost })
}
