//! Deletes the files of a cell that are no longer needed.
//!
//! A *collection* asks the conversation of each file's row. The conversation removes the row if the file's message is gone
//! or has not come in time, and only then are the parts deleted. A *sweep* deletes old parts that have no row, which an
//! interrupted collection or a restore leaves behind. Every core does both, and none depends on another's progress.
//!
//! A file that cannot be deleted holds up no other. It has no row any more, so the collector remembers it.

use std::collections::{BTreeSet, VecDeque};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use bytes::Bytes;
use futures_util::TryStreamExt as _;
use iris_admin::operator::Operator;
use iris_file_store::FileStore;
use iris_server_files::wall;
use iris_server_limits::{
    FILE_COLLECTION_MS, FILE_COLLECTION_RETRY_MS, FILE_SWEEP_MS, FILES_UNDELETED_MAX, ORPHAN_FILE_MS,
};
use iris_types::files::StoredFile;
use iris_types::placement::name_hash;
use iris_types::{ErrorCode, Timestamp};
use iris_worker::ClusterId;
use iris_worker::account::{AccountAnswer, AccountCall, AccountRefusal, FileCursor, ListedFile};
use tokio::time::Instant;

/// The pause after a collection is at least this many times as long as the collection, so that many files cost little.
const PAUSE_FACTOR: u32 = 20; // layout

/// The collector of one cell's files.
#[derive(Clone)]
pub(crate) struct Collector {
    store: FileStore,
    /// Id of the cell's data, as the store knows its owner.
    owner: Bytes,
    /// Files whose deletion has failed, in the order of their next attempts.
    undeleted: VecDeque<StoredFile>,
}

/// Hashes of the files that have a row. A collision only keeps a file that is not needed.
type Needed = BTreeSet<u64>;

impl Collector {
    pub(crate) fn new(store: FileStore, cluster: ClusterId) -> Self {
        Self { store, owner: format!("{cluster}\n").into(), undeleted: VecDeque::new() }
    }

    /// Collects now, and then from time to time. It never returns.
    pub(crate) async fn run(mut self, core: &impl Operator) {
        let mut next_sweep = Instant::now();
        let mut retry_ms = FILE_COLLECTION_RETRY_MS;
        loop {
            let began = Instant::now();
            let sweeps = began >= next_sweep;
            let result = self.collect(core, sweeps, wall()).await;
            match &result {
                Ok(()) if sweeps => next_sweep = began + Duration::from_millis(FILE_SWEEP_MS),
                // A cluster that is starting fails once.
                Err(error) if retry_ms > FILE_COLLECTION_RETRY_MS => {
                    tracing::warn!("files that are no longer needed are not deleted yet: {error:#}");
                }
                _ => {}
            }
            let is_done = result.is_ok();
            let pause_ms = if is_done { FILE_COLLECTION_MS } else { retry_ms };
            retry_ms =
                if is_done { FILE_COLLECTION_RETRY_MS } else { (2 * retry_ms).min(FILE_COLLECTION_MS) };
            // The time of a collection that has failed may have gone into waiting.
            let busy = if is_done { began.elapsed() * PAUSE_FACTOR } else { began.elapsed() };
            let pause = Duration::from_millis(pause_ms).max(busy);
            let next = Instant::now() + pause.min(Duration::from_millis(FILE_SWEEP_MS));
            while Instant::now() < next {
                tokio::time::sleep(Duration::from_millis(FILE_COLLECTION_RETRY_MS)).await;
                self.repeat_deletions().await;
            }
        }
    }

    /// Deletes the remembered files, until one fails again. That one goes to the end of the queue.
    async fn repeat_deletions(&mut self) {
        while let Some(file) = self.undeleted.pop_front() {
            if self.store.remove(file).await.is_err() {
                return self.undeleted.push_back(file);
            }
        }
    }

    /// Collects all files, and then sweeps if `sweeps` is set. It does not sweep unless it has read every row.
    async fn collect(&mut self, core: &impl Operator, sweeps: bool, now: Timestamp) -> Result<()> {
        let mut needed = Needed::new();
        let mut deleted = 0;
        let mut cursor = Some(FileCursor::default());
        while let Some(from) = cursor {
            let (files, next) = match core.ask_directory(AccountCall::ScanFiles { from }).await {
                Ok(AccountAnswer::Files { files, next }) => (files, next),
                // The format of the data has no files yet.
                Err(AccountRefusal::Other(refusal)) if refusal.code == ErrorCode::UnknownOpcode => {
                    return Ok(());
                }
                Err(refusal) => bail!("cannot read their rows: {refusal}"),
                Ok(_) => bail!("cannot read their rows"),
            };
            for ListedFile { stored, uploader, other } in files {
                // If a conversation cannot answer, its files stay until the next collection.
                let answer = core.ask(&uploader, AccountCall::CollectFile { stored, other }).await;
                if answer == Ok(AccountAnswer::Collected { is_released: true }) {
                    deleted += self.delete([stored]).await?;
                } else {
                    needed.insert(hash(stored));
                }
            }
            cursor = next;
        }
        if !needed.is_empty() && self.store.owner().await?.is_none() {
            self.store.claim(self.owner.clone()).await?;
        }
        if sweeps {
            deleted += self.sweep(&needed, now).await.context("cannot sweep")?;
        }
        if deleted > 0 {
            tracing::info!("deleted files that are no longer needed: {deleted}");
        }
        Ok(())
    }

    /// Deletes the files that had no row in a scan which began at `now`, unless they are young. Returns their number.
    async fn sweep(&mut self, needed: &Needed, now: Timestamp) -> Result<usize> {
        let mut orphans = BTreeSet::new();
        let mut parts = self.store.all_parts();
        while let Some((file, _)) = parts.try_next().await? {
            if now.millis_since(file.created_at) > ORPHAN_FILE_MS && !needed.contains(&hash(file)) {
                orphans.insert(file);
            }
        }
        // To a server with other data, or with none, all files look like orphans.
        if !orphans.is_empty() && self.store.owner().await?.as_ref() != Some(&self.owner) {
            tracing::warn!(
                "files without a row are kept, because the file store is not known to belong to these data: {}; see docs/files.md",
                orphans.len()
            );
            return Ok(0);
        }
        self.delete(orphans).await
    }

    /// Deletes files that have no row, and returns the number of those that are gone. It fails only if the whole store does.
    async fn delete(&mut self, files: impl IntoIterator<Item = StoredFile>) -> Result<usize> {
        let mut deleted = 0;
        for file in files {
            if let Err(error) = self.store.remove(file).await {
                // One line stands for all that fail.
                if self.undeleted.is_empty() {
                    tracing::warn!("a file that is no longer needed is not deleted yet: {error}");
                }
                if self.undeleted.len() < FILES_UNDELETED_MAX && !self.undeleted.contains(&file) {
                    self.undeleted.push_back(file);
                }
                self.store.owner().await?;
            } else {
                deleted += 1;
            }
        }
        Ok(deleted)
    }
}

fn hash(file: StoredFile) -> u64 {
    name_hash(file.to_string().as_bytes())
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_file_store::Access;
    use iris_types::placement::Cells;
    use iris_types::{CellId, Refusal, UserId};

    use super::*;

    const NOW: Timestamp = Timestamp(10 * ORPHAN_FILE_MS);
    /// The times at which the files in the store were created. They stand for the files.
    const KEPT: u64 = 1;
    const RELEASED: u64 = 2;
    const UNANSWERED: u64 = 3;
    const OLD_ORPHAN: u64 = 4;
    const YOUNG_ORPHAN: u64 = NOW.0 - ORPHAN_FILE_MS;
    const ALL: [u64; 5] = [KEPT, RELEASED, UNANSWERED, OLD_ORPHAN, YOUNG_ORPHAN];

    /// A core with two vnodes. The first has the rows, and the second none.
    struct Rows {
        files: &'static [u64],
        is_second_readable: bool,
    }

    fn file(created_ms: u64) -> StoredFile {
        StoredFile::parse(&format!("{0}-{0}-{created_ms}", "ab".repeat(16))).unwrap()
    }

    impl Operator for Rows {
        async fn ask(&self, user: &UserId, call: AccountCall) -> Result<AccountAnswer, AccountRefusal> {
            let listed = |ms: &u64| ListedFile { stored: file(*ms), uploader: user.clone(), other: None };
            match call {
                AccountCall::ScanFiles { from } if from.vnode == 0 => Ok(AccountAnswer::Files {
                    files: self.files.iter().map(listed).collect(),
                    next: Some(FileCursor { vnode: 1, after: None }),
                }),
                AccountCall::ScanFiles { .. } if self.is_second_readable => {
                    Ok(AccountAnswer::Files { files: Vec::new(), next: None })
                }
                AccountCall::CollectFile { stored, .. } if stored != file(UNANSWERED) => {
                    Ok(AccountAnswer::Collected { is_released: stored == file(RELEASED) })
                }
                _ => Err(Refusal::new(ErrorCode::DataCorrupt).into()),
            }
        }

        fn cells(&self) -> Cells {
            Cells::SINGLE
        }
    }

    /// Collects a store with all files, which `owner` has claimed. Returns the success, and the files that are left.
    async fn left_by(rows: Rows, owner: Option<&'static str>) -> (bool, Vec<u64>) {
        let folder = tempfile::tempdir().unwrap();
        let store = FileStore::in_directory(folder.path(), CellId(0), Access::default()).unwrap();
        for ms in ALL {
            store.put(file(ms), 0, "part".into()).await.unwrap();
        }
        if let Some(owner) = owner {
            store.claim(owner.into()).await.unwrap();
        }
        let result = Collector::new(store.clone(), ClusterId([1; 8])).collect(&rows, true, NOW).await;
        let parts = store.all_parts().map_ok(|(file, _)| file.created_at.0);
        let mut left: Vec<u64> = parts.try_collect().await.unwrap();
        left.sort_unstable();
        (result.is_ok(), left)
    }

    #[tokio::test]
    async fn released_files_and_old_orphans_are_deleted() {
        let rows = Rows { files: &[KEPT, RELEASED, UNANSWERED], is_second_readable: true };
        assert_eq!(left_by(rows, None).await, (true, vec![KEPT, UNANSWERED, YOUNG_ORPHAN]));
    }

    #[tokio::test]
    async fn file_that_cannot_be_deleted_holds_up_no_other_and_is_tried_again() {
        let folder = tempfile::tempdir().unwrap();
        let store = FileStore::in_directory(folder.path(), CellId(0), Access::default()).unwrap();
        store.put(file(OLD_ORPHAN), 0, "part".into()).await.unwrap();
        let obstacle = folder.path().join("0").join(file(RELEASED).to_string());
        std::fs::write(&obstacle, "no folder").unwrap();
        let mut collector = Collector::new(store.clone(), ClusterId([1; 8]));
        collector
            .collect(&Rows { files: &[RELEASED, KEPT], is_second_readable: true }, true, NOW)
            .await
            .unwrap();
        assert!(store.parts(file(OLD_ORPHAN)).await.unwrap().is_empty());
        collector.repeat_deletions().await;
        std::fs::remove_file(&obstacle).unwrap();
        store.put(file(RELEASED), 0, "part".into()).await.unwrap();
        collector.repeat_deletions().await;
        assert!(!obstacle.exists() && collector.undeleted.is_empty());
    }

    #[tokio::test]
    async fn nothing_is_swept_after_an_unreadable_row_or_by_a_server_with_other_data() {
        let damaged = Rows { files: &[KEPT], is_second_readable: false };
        assert_eq!(left_by(damaged, None).await, (false, ALL.to_vec()));
        let empty = Rows { files: &[], is_second_readable: true };
        assert_eq!(left_by(empty, None).await, (true, ALL.to_vec()));
        let other = Rows { files: &[KEPT], is_second_readable: true };
        assert_eq!(left_by(other, Some("another cluster")).await, (true, ALL.to_vec()));
    }
}
