//! Looks at the file stores, so that their failures are known before somebody needs a file.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result};
use futures_util::future::join_all;
use iris_admin::problem::{Problem, Subject};
use iris_edge::CoreLink;
use iris_file_store::FileStore;
use iris_server_limits::{DEPENDENCY_PROBE_MS, FILE_DISK_RESERVE_BYTES, FILE_LOOK_MS, FILE_THREADS_MAX};
use iris_types::Format;
use rustix::fs::Access;
use rustix::io::Errno;
use tokio::runtime::Handle;

use crate::config::Config;
use crate::dependencies::MEND_DIRECTORY;
use crate::line::problems::{State, wrong_store};
use crate::monitoring::status::Status;

/// State of the disk with the directory for files.
pub(super) struct Disk {
    /// Bytes that files may still take. The rest of its space is for messages.
    pub(super) room_bytes: u64,
    /// The reason for which this process may not write there.
    refusal: Option<Errno>,
}

/// Starts the thread for files, which probes `stores` until the process ends. Returns its runtime.
pub(crate) fn start(stores: Vec<FileStore>) -> Result<Handle> {
    let mut builder = tokio::runtime::Builder::new_current_thread();
    let runtime = builder.enable_all().thread_name("files").max_blocking_threads(FILE_THREADS_MAX).build()?;
    let handle = runtime.handle().clone();
    #[allow(clippy::disallowed_methods, reason = "the server starts its threads")]
    std::thread::Builder::new()
        .name("files".to_owned())
        .spawn(move || runtime.block_on(join_all(stores.iter().map(keep_probing))))
        .context("cannot start the thread for files")?;
    Ok(handle)
}

async fn keep_probing(store: &FileStore) {
    loop {
        store.probe().await;
        tokio::time::sleep(Duration::from_millis(DEPENDENCY_PROBE_MS)).await;
    }
}

/// Reports that an edge without a core has another store than the cores, which leave their notes in theirs. The edge then
/// refuses files, because no other node and no backup would find its uploads.
pub(super) async fn expect_notes(store: FileStore, cores: Arc<dyn CoreLink>, status: Arc<Status>) {
    loop {
        let mut pause_ms = FILE_LOOK_MS;
        // Cores of 0.3 leave none, and cannot run with a later format than theirs.
        if cores.format() > Format::FILES {
            let is_wrong = store.note_names().await.map(|notes| notes.is_empty());
            if let Ok(is_wrong) = is_wrong {
                status.set_file_store(is_wrong.then_some(State::WrongStore));
                status.post(Subject::Ownership, is_wrong.then(wrong_store));
            }
            // A core that is just starting has yet to write its note.
            if !matches!(is_wrong, Ok(true)) {
                pause_ms = DEPENDENCY_PROBE_MS;
            }
        }
        tokio::time::sleep(Duration::from_millis(pause_ms)).await;
    }
}

/// Returns the problem that a server would have with the directory for files that its `config` names.
pub(crate) fn problem_of(config: &Config) -> Option<Problem> {
    Disk::of(config.files.directory.as_ref().filter(|_| config.files.enabled)?).problem()
}

impl Disk {
    /// Looks at `directory`, or at its nearest ancestor if it does not exist yet.
    pub(super) fn of(directory: &Path) -> Self {
        let absolute: PathBuf = std::path::absolute(directory).unwrap_or_default();
        let folder = absolute.ancestors().find(|folder| folder.exists()).unwrap_or(&absolute);
        // Some network file systems report no size.
        let space = rustix::fs::statvfs(folder).ok().filter(|space| space.f_blocks > 0);
        let room_bytes = space.map_or(u64::MAX, |space| {
            let reserve = (space.f_blocks / 10).saturating_mul(space.f_frsize).min(FILE_DISK_RESERVE_BYTES);
            space.f_bavail.saturating_mul(space.f_frsize).saturating_sub(reserve)
        });
        Self { room_bytes, refusal: rustix::fs::access(folder, Access::WRITE_OK | Access::EXEC_OK).err() }
    }

    pub(super) fn problem(&self) -> Option<Problem> {
        if let Some(refusal) = self.refusal {
            let text = format!("the server may not write to the directory for files: {refusal}");
            return Some(Problem::critical(Subject::Files, &text, MEND_DIRECTORY));
        }
        let text = "the disk for files is nearly full, so new files are refused";
        let remedy = "make room on that disk, or enlarge it, until a tenth of it or 5 GiB are free. `iris admin files usage` shows whose files take it";
        (self.room_bytes == 0).then(|| Problem::critical(Subject::Files, text, remedy))
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn full_or_closed_directory_is_a_problem_and_one_that_is_still_to_be_made_is_none() {
        let folder = tempfile::tempdir().unwrap();
        let directory = folder.path().join("disk/files");
        let problem = |is_nearly_full: bool| {
            Disk { room_bytes: (!is_nearly_full).into(), ..Disk::of(&directory) }.problem()
        };
        assert_eq!(problem(false), None);
        assert!(problem(true).unwrap().text.contains("new files are refused"));
        std::fs::write(folder.path().join("disk"), "in the way").unwrap();
        assert!(problem(false).unwrap().text.contains("may not write"));
    }
}
