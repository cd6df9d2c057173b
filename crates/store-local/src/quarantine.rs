//! Moves damaged files to the quarantine when an operator asks for it: `iris admin quarantine`.
//!
//! Nothing is deleted: damaged bytes are kept in the quarantine unchanged. A damaged log is sealed at its last intact
//! chunk before the damage, and all later segments are moved, too. The names of the files in the quarantine tell a
//! later start that the operator has accepted the loss.
//!
//! Run files are not moved here. Each contains runs of many vnodes, and a server still serves the intact ones.

use std::collections::BTreeSet;

use iris_store::LogEnd;
use iris_types::{LogId, Position};

use crate::catalog::LogEntry;
use crate::durable::{self, Health};
use crate::found_log::{Depth, FoundLog};
use crate::inspect::{Inspection, inspect};
use crate::journal::REGISTERS;
use crate::mark::{DurablePositions, MARK, Mark};
use crate::quarantine_directory;
use crate::record::Record;
use crate::run_file;
use crate::scan::{Scan, Step};
use crate::segment::{self, LOGS, SegmentHeader};
use crate::verify::verify;
use crate::{Config, Disk, DiskError, Finding, OpenError, Reason, block};

/// Result of moving a damaged file to the quarantine.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct QuarantineReport {
    /// Names of the files in the quarantine that contain the damaged bytes.
    pub kept: Vec<String>,
    /// Texts that tell the operator which data is lost, for example a range of positions of a log.
    pub lost: Vec<String>,
}

/// Reason for which a file could not be moved to the quarantine. After an error of the disk, a part of the work may be
/// done.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum QuarantineError {
    #[error(transparent)]
    Open(#[from] OpenError),
    #[error("{0} is not damaged")]
    NotDamaged(String),
    #[error("the first damage of this log is elsewhere: {0}")]
    Elsewhere(Finding),
    #[error("the registers say which logs and runs belong together: use `iris restore`")]
    Registers,
    #[error("{0} has to stay, because a server serves all its intact data: use `iris repair`")]
    Runs(String),
    #[error("{0} is no file of a store")]
    Unknown(String),
    #[error("the disk: {0}")]
    Disk(String),
}

/// Moves a damaged file to the quarantine, so that the server can start without it. `name` is the file's name in a
/// [`Finding`].
///
/// # Errors
/// Any [`QuarantineError`].
pub fn quarantine(disk: &dyn Disk, config: &Config, name: &str) -> Result<QuarantineReport, QuarantineError> {
    let report = verify(disk, &|_| {})?;
    if let Some(newer) = report.findings.iter().find(|finding| finding.reason == Reason::TooNew) {
        return Err(OpenError::Refused(newer.clone()).into());
    }
    if name == REGISTERS || report.findings.iter().any(|finding| finding.file == REGISTERS) {
        return Err(QuarantineError::Registers);
    }
    let Some(finding) = report.findings.iter().find(|finding| finding.file == name) else {
        return Err(QuarantineError::NotDamaged(name.to_owned()));
    };
    let inspection = inspect(disk, Depth::Everything)?;
    let short = name.rsplit('/').next().unwrap_or(name);
    if name == MARK {
        replace_mark(disk, &inspection)
    } else if run_file::parse_name(short).is_some() {
        Err(QuarantineError::Runs(name.to_owned()))
    } else if let Some((log, number)) = segment::parse_name(short) {
        cut_log(disk, config, inspection, log, number, finding)
    } else {
        Err(QuarantineError::Unknown(name.to_owned()))
    }
}

fn replace_mark(disk: &dyn Disk, inspection: &Inspection) -> Result<QuarantineReport, QuarantineError> {
    let mut report = QuarantineReport::default();
    if disk.list("")?.iter().any(|short| short == MARK) {
        report.kept.extend(keep_damaged(disk, "", MARK)?);
    }
    name_short_logs(disk, inspection, &mut report)?;
    Mark::create(disk, inspection.journal.store)?;
    durable::sync_directory(disk, "")?;
    report.lost.push(
        "the durable mark: if complete chunks are missing at the end of an open log, the next start cannot notice that"
            .to_owned(),
    );
    Ok(report)
}

/// Finds logs that have lost chunks, because they end before the position that the durable mark has for them. For each,
/// creates an empty file with the name of its last segment in the quarantine, and adds the loss to `report`. That file
/// tells later starts that the operator has accepted the loss.
fn name_short_logs(
    disk: &dyn Disk,
    inspection: &Inspection,
    report: &mut QuarantineReport,
) -> Result<(), DiskError> {
    for (log, durable) in &inspection.mark.marked.logs {
        let found = inspection.logs.iter().find(|found| found.log == *log);
        let Some(found) = found.filter(|found| found.end.last.0 < *durable) else {
            continue; // The log is complete, was removed, or has a finding of its own.
        };
        let last = found.segments.last().map_or(1, |segment| segment.number);
        report.kept.push(quarantine_directory::ensure_name(disk, &segment::short_name(*log, last))?);
        report.lost.push(format!("log {log}: the positions from {} to {durable}", found.end.last.0 + 1));
    }
    Ok(())
}

/// The part of a damaged log before its first damage. This part remains when an operator cuts the log.
struct IntactPart {
    last: u64,
    end: LogEnd,
    /// Contents of the damaged segment, in which everything from the damage on is replaced by blank blocks. `None` if
    /// the segment has no intact part.
    cut: Option<Vec<u8>>,
}

fn cut_log(
    disk: &dyn Disk,
    config: &Config,
    inspection: Inspection,
    log: LogId,
    number: u32,
    finding: &Finding,
) -> Result<QuarantineReport, QuarantineError> {
    let Some(entry) = inspection.journal.catalog.logs.get(&log).copied() else {
        return move_segments(disk, log, number, vec![format!("everything in {}", finding.file)]);
    };
    let numbers = numbers(disk, log)?;
    let found = FoundLog::inspect(disk, inspection.journal.store, log, entry, &numbers, Depth::Everything)?;
    match found.map_or_else(Some, |found| found.damage) {
        Some(first) if first.file != finding.file => return Err(QuarantineError::Elsewhere(first)),
        Some(_) => {}
        None => return Err(QuarantineError::NotDamaged(finding.file.clone())),
    }
    let intact = intact_part(disk, log, entry, number)?;
    let mut report = QuarantineReport::default();
    let short = segment::short_name(log, number);
    if numbers.contains(&number) {
        report.kept.extend(keep_damaged(disk, LOGS, &short)?);
    } else {
        // The segment is missing, so there are no bytes to keep. An empty file with its name tells a start that the
        // operator has accepted the loss.
        report.kept.push(quarantine_directory::ensure_name(disk, &short)?);
    }
    let sealed_at = entry.sealed.map_or("an unknown one".to_owned(), |end| end.last.to_string());
    report.lost.push(format!("log {log}: the positions from {} to {sealed_at}", intact.last + 1));
    // Later segments have to be moved before the log is sealed. If a crash came after the sealing, the next start would
    // remove them as unused files. If it comes before, the next start finds the same damage, and the operator can try
    // again.
    let behind = move_segments(disk, log, number.saturating_add(1), Vec::new())?;
    report.kept.extend(behind.kept);
    shorten(disk, config, inspection, log, number, entry, &intact)?;
    report.kept.extend(replace_by_intact(disk, &short, intact.cut.as_deref())?);
    Ok(report)
}

/// Replaces a damaged segment by `intact`, its contents up to the damage. Removes the segment if `intact` is `None`.
/// `short` is the segment's file name without directory.
///
/// If the disk cannot read the whole segment, the original file is moved to the quarantine instead of being
/// overwritten, because the disk may be able to read it later. Returns the new names of files that were moved.
fn replace_by_intact(disk: &dyn Disk, short: &str, intact: Option<&[u8]>) -> Result<Vec<String>, DiskError> {
    let name = format!("{LOGS}/{short}");
    let is_unread = matches!(segment::read_all(disk, &name), Err(DiskError::Io(_)));
    match intact {
        Some(bytes) if is_unread => {
            // The file has the name of a spare segment, so that the next start removes it if a crash comes now.
            let new = segment::spare_name(0);
            durable::remove(disk, &new)?;
            let file = disk.create(&new)?;
            file.write_at(0, bytes)?;
            durable::sync_data(&*file)?;
            // A power cut between the move and the renaming leaves the log without this segment. Its data is in the
            // quarantine then.
            let kept = quarantine_directory::move_files(disk, LOGS, &[short.to_owned()])?;
            disk.rename(&new, &name)?;
            durable::sync_directory(disk, LOGS)?;
            return Ok(kept);
        }
        Some(bytes) => {
            let file = disk.open(&name)?;
            file.write_at(0, bytes)?;
            durable::sync_data(&*file)?;
        }
        None if is_unread => return quarantine_directory::move_files(disk, LOGS, &[short.to_owned()]),
        None => durable::remove(disk, &name)?,
    }
    Ok(Vec::new())
}

/// Copies the damaged file `short` in `directory` to the quarantine. If the disk cannot read the file, moves it there
/// instead. Returns a list with the name that the file has in the quarantine.
fn keep_damaged(disk: &dyn Disk, directory: &str, short: &str) -> Result<Vec<String>, DiskError> {
    let name = if directory.is_empty() { short.to_owned() } else { format!("{directory}/{short}") };
    match segment::read(disk, &name)? {
        Ok(bytes) => Ok(vec![quarantine_directory::keep(disk, short, &bytes)?]),
        Err(_) => quarantine_directory::move_files(disk, directory, &[short.to_owned()]),
    }
}

/// Moves segment `number` of a log and all later ones to the quarantine. `lost` describes the lost data for the report.
fn move_segments(
    disk: &dyn Disk,
    log: LogId,
    number: u32,
    lost: Vec<String>,
) -> Result<QuarantineReport, QuarantineError> {
    let shorts: Vec<String> =
        numbers(disk, log)?.range(number..).map(|number| segment::short_name(log, *number)).collect();
    let kept =
        if shorts.is_empty() { Vec::new() } else { quarantine_directory::move_files(disk, LOGS, &shorts)? };
    Ok(QuarantineReport { kept, lost })
}

fn numbers(disk: &dyn Disk, log: LogId) -> Result<BTreeSet<u32>, DiskError> {
    let parsed = disk.list(LOGS)?;
    Ok(parsed
        .iter()
        .filter_map(|short| segment::parse_name(short))
        .filter(|(of, _)| *of == log)
        .map(|(_, n)| n)
        .collect())
}

fn intact_part(disk: &dyn Disk, log: LogId, entry: LogEntry, number: u32) -> Result<IntactPart, DiskError> {
    let none = LogEnd { last: Position(entry.first.0 - 1), chunk: None };
    let mut intact = IntactPart { last: none.last.0, end: none, cut: None };
    for before in entry.first_segment..=number {
        let name = segment::name(log, before);
        let mut bytes = match segment::read(disk, &name) {
            Err(DiskError::NotFound) => break,
            bytes => match bytes? {
                Ok(bytes) => bytes,
                Err(_) => break,
            },
        };
        // The header is damaged, so the intact part of the log ends before this segment.
        let Ok(header) = SegmentHeader::decode(&name, &bytes, bytes.len() as u64) else { break };
        if header.first != intact.last + 1 || header.owner.log != log.0 || header.owner.segment != before {
            break;
        }
        let mut scan = Scan::new(&name, &bytes, &header);
        while matches!(scan.step(), Ok(Step::Frame(_))) {}
        let (tail, last, chunk) = (scan.tail, scan.last, scan.last_chunk);
        intact.last = last;
        intact.end = LogEnd { last: Position(last), chunk: chunk.or(intact.end.chunk) };
        if before == number {
            let from = segment::offset(tail) as usize;
            block::write_blank(bytes.get_mut(from..).unwrap_or_default(), tail);
            intact.cut = Some(bytes);
        }
    }
    Ok(intact)
}

/// Seals a damaged log after its last intact chunk, and removes the log from the durable mark, so that a start accepts
/// the shorter log. `number` is the number of the damaged segment.
fn shorten(
    disk: &dyn Disk,
    config: &Config,
    inspection: Inspection,
    log: LogId,
    number: u32,
    entry: LogEntry,
    intact: &IntactPart,
) -> Result<(), QuarantineError> {
    let marked = DurablePositions {
        registers: inspection.mark.marked.registers,
        logs: inspection.mark.marked.logs.iter().filter(|(of, _)| *of != log).copied().collect(),
    };
    let mut records = vec![Record::LogSealed { log, end: intact.end }];
    if intact.last < entry.first.0 {
        let first = Position(intact.last + 1);
        records.push(Record::LogTrimmed { log, first_segment: number.saturating_add(1), first });
    }
    // The mark has to be written first. Otherwise a crash in between would leave a log that ends before its durable
    // position, which is a second kind of damage.
    Mark::renew(disk, inspection.journal.store, &inspection.mark, &marked)?;
    let mut journal = inspection.journal.rewrite(disk, config.journal_bytes)?;
    let committed = journal.commit(disk, &Health::default(), &records);
    committed.map_err(|error| QuarantineError::Disk(error.to_string()))
}

impl From<DiskError> for QuarantineError {
    fn from(error: DiskError) -> Self {
        Self::Disk(error.to_string())
    }
}
