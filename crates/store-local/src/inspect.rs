//! Reads and checks a data directory when the store is opened. It changes nothing.

use std::collections::{BTreeMap, BTreeSet};

use iris_server_limits::RUN_FILES_READ_AHEAD;
use iris_types::LogId;

use crate::found_log::{Depth, FoundLog};
use crate::journal::{FoundJournal, REGISTERS};
use crate::mark::{self, MARK};
use crate::run_file::{self, RUNS, RunIndex};
use crate::run_repair;
use crate::segment::{self, LOGS, SegmentHeader};
use crate::{Disk, DiskError, Finding, Reason};

/// State of a data directory, and the damage in it.
#[derive(Default)]
pub(crate) struct Inspection {
    /// `true` if the directory contains neither a store nor remains of one, so that a start creates a new store.
    pub(crate) is_absent: bool,
    pub(crate) journal: FoundJournal,
    pub(crate) mark: mark::FoundMark,
    pub(crate) logs: Vec<FoundLog>,
    pub(crate) runs: BTreeMap<u64, RunIndex>,
    /// A finding for each run file whose header or list of runs cannot be read. The store can still be opened, but
    /// requests that need the data of these files get an error.
    pub(crate) unreadable_runs: Vec<Finding>,
    /// Highest number among the run files in the directory, or 0 if there are none. New run files get higher numbers.
    pub(crate) last_run_file: u64,
    /// Names of the files that a start removes: temporary run files, spare segments, and segments that are trimmed or
    /// were never used.
    pub(crate) leftovers: Vec<String>,
    pub(crate) findings: Vec<Finding>,
    /// Damage that loses no data: of one of the register journal's two files, or of the durable mark. A start writes
    /// the damaged file again.
    pub(crate) harmless: Vec<Finding>,
    /// Damage of logs. It prevents a start only if the start has to replay the damaged part.
    pub(crate) damaged_logs: Vec<Finding>,
}

/// Numbers of the existing segments of each log.
pub(crate) type SegmentNames = BTreeMap<LogId, BTreeSet<u32>>;

/// Reads and checks the register journal, the durable mark, the logs, and the list of runs in each run file. `depth`
/// says if the frames of sealed logs are read, too. Damage is reported in the result, not as an error.
pub(crate) fn inspect(disk: &dyn Disk, depth: Depth) -> Result<Inspection, DiskError> {
    let mut found = Inspection::default();
    let segments = found.list_segments(disk)?;
    let run_files = found.list_run_files(disk)?;
    found.last_run_file = run_files.last().copied().unwrap_or_default();
    found.mark = mark::FoundMark::read(disk)?;
    match FoundJournal::read(disk)? {
        Ok(journal) => found.journal = journal,
        Err(finding) => {
            found.is_absent = finding.reason == Reason::MissingFile
                && segments.is_empty()
                && run_files.is_empty()
                && found.mark.marked.registers == 0;
            found.findings.extend((!found.is_absent).then_some(finding));
            return Ok(found);
        }
    }
    found.harmless.extend(found.journal.damage.iter().chain(&found.mark.damage).cloned());
    found.inspect_logs(disk, &segments, depth)?;
    found.inspect_runs(disk, &run_files)?;
    found.check_mark();
    Ok(found)
}

impl Inspection {
    fn list_segments(&mut self, disk: &dyn Disk) -> Result<SegmentNames, DiskError> {
        let mut segments = SegmentNames::new();
        for short in disk.list(LOGS)? {
            if let Some((log, number)) = segment::parse_name(&short) {
                segments.entry(log).or_default().insert(number);
            } else if segment::is_spare(&short) {
                self.leftovers.push(format!("{LOGS}/{short}"));
            }
        }
        Ok(segments)
    }

    fn list_run_files(&mut self, disk: &dyn Disk) -> Result<Vec<u64>, DiskError> {
        let mut numbers = Vec::new();
        for short in disk.list(RUNS)? {
            match run_file::parse_name(&short) {
                Some(number) => numbers.push(number),
                None => {
                    let name = format!("{RUNS}/{short}");
                    let is_leftover = [run_file::NEW, run_repair::COPY].contains(&name.as_str());
                    self.leftovers.extend(is_leftover.then_some(name));
                }
            }
        }
        numbers.sort_unstable();
        Ok(numbers)
    }

    fn inspect_logs(
        &mut self,
        disk: &dyn Disk,
        segments: &SegmentNames,
        depth: Depth,
    ) -> Result<(), DiskError> {
        let none = BTreeSet::new();
        let logs = self.journal.catalog.logs.clone();
        for (log, entry) in &logs {
            let numbers = segments.get(log).unwrap_or(&none);
            match FoundLog::inspect(disk, self.journal.store, *log, *entry, numbers, depth)? {
                Ok(found) => {
                    self.check_registers(found.registers, &segment::name(*log, entry.first_segment));
                    self.leftovers.extend(found.leftovers.iter().cloned());
                    self.damaged_logs.extend(found.damage.clone());
                    self.logs.push(found);
                }
                Err(finding) => self.findings.push(finding),
            }
        }
        for (log, numbers) in segments.iter().filter(|(log, _)| !logs.contains_key(*log)) {
            for number in numbers {
                self.inspect_unknown(disk, &segment::name(*log, *number))?;
            }
        }
        Ok(())
    }

    /// Checks a segment file of a log that the register journal does not list. An empty segment comes from a crash
    /// while the log was created, and is added to `leftovers`. A segment with chunks shows that the journal is
    /// outdated, and is added to `findings`.
    fn inspect_unknown(&mut self, disk: &dyn Disk, name: &str) -> Result<(), DiskError> {
        let bytes = match segment::read(disk, name)? {
            Ok(bytes) => bytes,
            Err(finding) => {
                self.findings.push(finding);
                return Ok(());
            }
        };
        let finding = match SegmentHeader::decode(name, &bytes, bytes.len() as u64) {
            Ok(header) if crate::scan::is_unused(name, &bytes, &header) => {
                self.check_registers(header.registers, name);
                self.leftovers.push(name.to_owned());
                return Ok(());
            }
            Ok(_) => Finding::new(Reason::RegistersTooOld, name, 0, "the registers do not know this log"),
            Err(finding) => finding,
        };
        self.findings.push(finding);
        Ok(())
    }

    fn inspect_runs(&mut self, disk: &dyn Disk, numbers: &[u64]) -> Result<(), DiskError> {
        let mut ahead = numbers.iter().copied();
        ahead.by_ref().take(RUN_FILES_READ_AHEAD).for_each(|number| run_file::announce_read(disk, number));
        for number in numbers {
            if let Some(later) = ahead.next() {
                run_file::announce_read(disk, later);
            }
            let name = run_file::name(*number);
            match run_file::read(disk, &name)? {
                Ok(index) if index.store != self.journal.store => {
                    self.findings.push(Finding::new(
                        Reason::WrongStore,
                        &name,
                        8,
                        "the runs are of another store",
                    ));
                }
                Ok(index) => {
                    self.check_registers(index.registers, &name);
                    self.runs.insert(*number, index);
                }
                Err(finding) if finding.reason == Reason::TooNew => self.findings.push(finding),
                Err(finding) => self.unreadable_runs.push(finding),
            }
        }
        Ok(())
    }

    /// Checks that the register journal is not older than the file `name`, which was written when the journal had
    /// reached `position`. If the journal ends earlier, it was replaced by an older copy or has lost commits.
    fn check_registers(&mut self, position: u64, name: &str) {
        if position > self.journal.position {
            let detail =
                format!("{name} was written at commit {position}, they end at {}", self.journal.position);
            self.findings.push(Finding::new(Reason::RegistersTooOld, REGISTERS, 0, detail));
        }
    }

    fn check_mark(&mut self) {
        if self.mark.sequence > 0 && self.mark.store != self.journal.store {
            self.findings.push(Finding::new(Reason::WrongStore, MARK, 0, "the mark is of another store"));
        }
        self.check_registers(self.mark.marked.registers, MARK);
        let ends: BTreeMap<LogId, u64> = self.logs.iter().map(|log| (log.log, log.end.last.0)).collect();
        for (log, position) in &self.mark.marked.logs {
            let damaged = self.journal.catalog.logs.contains_key(log) && !ends.contains_key(log);
            let end = ends.get(log).copied().unwrap_or_default();
            if !damaged && end < *position {
                let detail = format!("log {log} was durable up to {position} and ends at {end}");
                self.findings.push(Finding::new(Reason::MarkAboveEnd, MARK, 0, detail));
            }
        }
    }
}
