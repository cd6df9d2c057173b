//! Verifies every byte of a store, as `iris doctor --verify` does. The encryption keys are not needed.

use crate::found_log::Depth;
use crate::inspect::inspect;
use crate::parity::{PAGE_BYTES, Page};
use crate::run_file::RUNS;
use crate::run_repair::{lost_page, open_pages};
use crate::segment::{self, LOGS};
use crate::{Disk, DiskError, Finding, OpenError, Reason, block};

/// Result of `verify`: the number and total size of the store's files, and the damage that was found in them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    pub files: u64,
    pub bytes: u64,
    /// Damage and missing data that the server cannot repair by itself. Empty if there is none.
    pub findings: Vec<Finding>,
    /// Damage that the server repairs while it runs, because the data exists twice or can be restored from parity.
    pub harmless: Vec<Finding>,
}

/// Reads and checks all files, and changes nothing. Locks the disk until `disk` is dropped, so that no server changes
/// the files meanwhile. Calls `on_file` with the size of each file that it has read.
///
/// # Errors
/// [`OpenError::Locked`] if a server is running, or [`OpenError::Disk`]. Damage does not cause an error, but a finding
/// in the report.
pub fn verify(disk: &dyn Disk, on_file: &dyn Fn(u64)) -> Result<Report, OpenError> {
    disk.lock()?;
    let inspection = inspect(disk, Depth::Everything)?;
    let findings = [inspection.findings, inspection.damaged_logs].concat();
    let mut report = Report { findings, harmless: inspection.harmless, ..Report::default() };
    for directory in ["", LOGS, RUNS] {
        for short in disk.list(directory)? {
            let name = if directory.is_empty() { short.clone() } else { format!("{directory}/{short}") };
            let before = report.bytes;
            report.read(disk, &name)?;
            on_file(report.bytes - before);
        }
    }
    Ok(report)
}

impl Report {
    /// Counts the file `name` and its bytes in this report. For a run file or a segment, also verifies every page or
    /// block, because [`inspect`] reads only parts of these files.
    fn read(&mut self, disk: &dyn Disk, name: &str) -> Result<(), DiskError> {
        self.files += 1;
        self.bytes += disk.open(name)?.length()?;
        if name.ends_with(".runs") {
            self.read_runs(disk, name)
        } else if name.ends_with(".seg") && !name.contains("/spare-") {
            self.read_blocks(disk, name)
        } else {
            Ok(())
        }
    }

    fn read_runs(&mut self, disk: &dyn Disk, name: &str) -> Result<(), DiskError> {
        let pages = match open_pages(disk, name)? {
            Ok(pages) => pages,
            Err(finding) => {
                self.add(finding);
                return Ok(());
            }
        };
        let (mut repairable, mut lost) = (None, None);
        for number in 0..pages.layout.pages() {
            match pages.page(number) {
                Page::Intact(_) => {}
                Page::Computed(_) => repairable = repairable.or(Some(number)),
                Page::Lost => lost = lost.or(Some(number)),
            }
        }
        if let Some(page) = lost {
            self.add(lost_page(name, page));
        } else if let Some(page) = repairable {
            let detail = "the page is damaged, and can be computed from others";
            self.harmless.push(Finding::new(Reason::CorruptRuns, name, page * PAGE_BYTES as u64, detail));
        }
        Ok(())
    }

    /// Checks all blocks of a segment, including those that a start does not need. Reports the first damaged one.
    fn read_blocks(&mut self, disk: &dyn Disk, name: &str) -> Result<(), DiskError> {
        let bytes = match segment::read(disk, name)? {
            Ok(bytes) => bytes,
            Err(finding) => {
                self.add(finding);
                return Ok(());
            }
        };
        for (number, block) in (0..).zip(bytes.chunks(block::BLOCK_BYTES)) {
            if block::read(block, number).is_none()
                && !self.findings.iter().any(|finding| finding.file == name)
            {
                let offset = segment::offset(number);
                self.add(Finding::new(Reason::CorruptBlock, name, offset, "the block is damaged"));
            }
        }
        Ok(())
    }

    fn add(&mut self, finding: Finding) {
        if !self.findings.contains(&finding) {
            self.findings.push(finding);
        }
    }
}
