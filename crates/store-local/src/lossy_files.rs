//! Finds run files with damage that parity cannot repair, and moves them to the quarantine once an operator has
//! accepted the loss of the damaged data.

use std::collections::BTreeSet;

use iris_store::StoreError;
use iris_types::RunName;

use crate::durable::lock;
use crate::engine::LocalEngine;
use crate::parity::Page;
use crate::quarantine_directory;
use crate::run_file::{self, RUNS};
use crate::run_repair::open_pages;

/// Run files with damage that parity cannot repair.
#[derive(Clone, Debug, Default)]
pub struct LossyFiles {
    numbers: Vec<u64>,
    /// Names of the runs that are stored in these damaged files and are not dropped. Many of the runs may be intact.
    pub runs: BTreeSet<RunName>,
}

impl LossyFiles {
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.numbers.is_empty()
    }
}

impl LocalEngine {
    /// Reads all run files, and returns those that are unreadable or have pages that parity cannot restore.
    ///
    /// # Errors
    /// The directory cannot be read.
    pub fn lossy_files(&self) -> Result<LossyFiles, StoreError> {
        let disk = &*self.shared.disk;
        let mut numbers = Vec::new();
        for number in disk.list(RUNS)?.iter().filter_map(|short| run_file::parse_name(short)) {
            let is_whole = self.shared.runs_ref().files.contains_key(&number)
                && open_pages(disk, &run_file::name(number))?.is_ok_and(|pages| {
                    (0..pages.layout.pages()).all(|page| !matches!(pages.page(page), Page::Lost))
                });
            numbers.extend((!is_whole).then_some(number));
        }
        let table = self.shared.runs_ref();
        let runs =
            table.runs.iter().filter(|(_, run)| numbers.contains(&run.file)).map(|(name, _)| *name).collect();
        Ok(LossyFiles { numbers, runs })
    }

    /// Moves run files with lost pages to the quarantine, and returns their new names. Before the call, their runs have
    /// to be removed from all manifests.
    ///
    /// # Errors
    /// A file cannot be moved.
    pub fn set_aside(&self, files: &LossyFiles) -> Result<Vec<String>, StoreError> {
        let _writer = lock(&self.shared.runs_writer);
        let short = |number: &u64| run_file::name(*number).rsplit('/').next().unwrap_or_default().to_owned();
        let shorts: Vec<String> = files.numbers.iter().map(short).collect();
        let kept = quarantine_directory::move_files(&*self.shared.disk, RUNS, &shorts)?;
        let mut table = self.shared.runs_mut();
        table.drop_runs(&files.runs.iter().copied().collect::<Vec<_>>());
        for number in &files.numbers {
            table.close(*number);
            table.files.remove(number);
            self.shared.damaged_files.forget(*number);
        }
        drop(table);
        lock(&self.shared.unreadable).clear();
        Ok(kept)
    }
}
