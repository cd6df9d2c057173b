//! Reads and checks an existing log when the store is opened.

use std::collections::BTreeSet;
use std::ops::ControlFlow;

use iris_store::LogEnd;
use iris_types::{LogId, Position};

use crate::block::{BLOCK_BYTES, Owner};
use crate::catalog::LogEntry;
use crate::frame::Kind;
use crate::log::Segment;
use crate::scan::{Scan, Step};
use crate::segment::{self, SegmentHeader};
use crate::{Disk, DiskError, Finding, Reason};

/// State of a log that was found on the disk when the store was opened: its end, its segments, and any damage.
pub(crate) struct FoundLog {
    pub(crate) log: LogId,
    pub(crate) sealed: Option<LogEnd>,
    pub(crate) end: LogEnd,
    pub(crate) segments: Vec<Segment>,
    /// Highest position of the register journal that is recorded in the log's frames. Each frame records the journal's
    /// position at the time when the frame was written. If the journal now ends before this position, it has lost
    /// commits or was replaced by an older copy.
    pub(crate) registers: u64,
    /// The log's last segment, which a start writes again to make it durable. `None` if the log is sealed.
    pub(crate) last: Option<LastSegment>,
    /// Names of the log's segment files that a start removes: trimmed segments, and unused ones after the log's end.
    pub(crate) leftovers: Vec<String>,
    /// The first damage in the log, or `None` if none was found. It does not prevent opening the store, but a replay of
    /// the damaged part returns an error. After a clean stop, no part of the log has to be replayed.
    pub(crate) damage: Option<Finding>,
}

/// The last segment of a log that is not sealed. A start writes it again: if an earlier process failed to sync it, its
/// contents may be in the page cache only.
pub(crate) struct LastSegment {
    pub(crate) name: String,
    pub(crate) bytes: Vec<u8>,
    /// Number of the first block after the segment's last complete frame. A torn tail, if there is one, begins here.
    pub(crate) tail: u32,
    pub(crate) torn: bool,
}

/// Reader that checks the segments of one log in ascending order when the store is opened, and collects the results in
/// `found`.
struct SegmentReader<'a> {
    disk: &'a dyn Disk,
    store: [u8; 16],
    entry: LogEntry,
    numbers: &'a BTreeSet<u32>,
    found: FoundLog,
    number: u32,
    next: u64,
    chain: Option<u64>,
}

/// Choice of the logs that are read and checked when a store is inspected: those that a start needs, or all.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Depth {
    /// Reads only the frames of unsealed logs, as a start does. The frames of sealed logs are skipped, because the
    /// register journal has their end and a replay checks them. After a clean stop all logs are sealed.
    Start,
    Everything,
}

impl FoundLog {
    /// Reads and checks the segments of a log. `entry` is the register journal's data about the log, and `numbers` has
    /// the numbers of its segment files on the disk. Returns the state of the log, or a finding if its damage prevents
    /// a start.
    pub(crate) fn inspect(
        disk: &dyn Disk,
        store: [u8; 16],
        log: LogId,
        entry: LogEntry,
        numbers: &BTreeSet<u32>,
        depth: Depth,
    ) -> Result<Result<Self, Finding>, DiskError> {
        let end = entry.sealed.unwrap_or(LogEnd { last: Position(entry.first.0 - 1), chunk: None });
        let found = Self {
            log,
            sealed: entry.sealed,
            end,
            segments: Vec::new(),
            registers: 0,
            last: None,
            leftovers: Vec::new(),
            damage: None,
        };
        let number = entry.first_segment;
        let mut reader =
            SegmentReader { disk, store, entry, numbers, found, number, next: entry.first.0, chain: None };
        if entry.sealed.is_none_or(|end| end.last >= entry.first) {
            loop {
                let read = match entry.sealed {
                    Some(end) if depth == Depth::Start => Ok(reader.skip(end)?),
                    _ => reader.segment()?,
                };
                let flow = match (read, entry.sealed) {
                    (Ok(flow), _) => flow,
                    (Err(damage), Some(end)) if damage.is_damage() => {
                        reader.found.damage.get_or_insert(damage);
                        reader.skip(end)?
                    }
                    // Damage in a log that is not sealed prevents a start, because the end of the log may be lost.
                    (Err(damage), _) => return Ok(Err(damage)),
                };
                if flow.is_break() {
                    break;
                }
            }
        }
        reader.finish()
    }
}

impl SegmentReader<'_> {
    fn segment(&mut self) -> Result<Result<ControlFlow<()>, Finding>, DiskError> {
        let name = segment::name(self.found.log, self.number);
        if !self.numbers.contains(&self.number) {
            let detail = format!("position {} of the log should be here", self.next);
            return Ok(Err(Finding::new(Reason::MissingFile, &name, 0, detail)));
        }
        Ok(segment::read(self.disk, &name)?.and_then(|bytes| self.read(name, bytes)))
    }

    /// Adds the next segment of a sealed log to `self.found` without reading its frames. The segment's last position is
    /// taken from the header of the following segment, or from `end`, the end of the log. Returns `Break` if no segment
    /// is left to add.
    fn skip(&mut self, end: LogEnd) -> Result<ControlFlow<()>, DiskError> {
        // The file of the directly following segment may be missing although later ones exist.
        let has_next = self.numbers.range(self.number.saturating_add(1)..).next().is_some();
        let next = self.first_of_next()?.filter(|first| *first >= self.next);
        match next {
            Some(first) if first <= end.last.0 => {
                self.add_unread(self.number, first - 1)?;
                (self.next, self.chain) = (first, None);
                self.number = self.number.saturating_add(1);
                return Ok(ControlFlow::Continue(()));
            }
            None if has_next => {
                // The next segment is damaged or missing, so it is unknown which of the remaining segments contains
                // which positions.
                for number in self.numbers.range(self.number..).copied().collect::<Vec<_>>() {
                    self.add_unread(number, end.last.0)?;
                }
                self.number = u32::MAX;
            }
            Some(_) | None => {
                self.add_unread(self.number, end.last.0)?;
                self.number = self.number.saturating_add(1);
            }
        }
        Ok(ControlFlow::Break(()))
    }

    fn first_of_next(&self) -> Result<Option<u64>, DiskError> {
        let number = self.number.saturating_add(1);
        if !self.numbers.contains(&number) {
            return Ok(None);
        }
        let name = segment::name(self.found.log, number);
        let file = self.disk.open(&name)?;
        let (length, mut block) = (file.length()?, [0; BLOCK_BYTES]);
        let read = file.read_at(0, &mut block);
        let header = read.ok().and_then(|()| SegmentHeader::decode(&name, &block, length).ok());
        let owner = Owner { log: self.found.log.0, segment: number };
        Ok(header.filter(|header| header.owner == owner).map(|header| header.first))
    }

    fn add_unread(&mut self, number: u32, last: u64) -> Result<(), DiskError> {
        let length = match self.disk.open(&segment::name(self.found.log, number)) {
            Err(DiskError::NotFound) => 0,
            file => file?.length()?,
        };
        let blocks = segment::blocks_of(length);
        self.found.segments.push(Segment { number, blocks, first: self.next, last });
        Ok(())
    }

    fn read(&mut self, name: String, bytes: Vec<u8>) -> Result<ControlFlow<()>, Finding> {
        let header = SegmentHeader::decode(&name, &bytes, bytes.len() as u64)?;
        self.check_header(&name, &header)?;
        let mut scan = Scan::new(&name, &bytes, &header);
        let mut torn = false;
        let flow = loop {
            let step = match scan.step() {
                Err(damage) if damage.is_damage() && scan.skip_damage() => {
                    self.found.damage.get_or_insert(damage);
                    continue;
                }
                step => step?,
            };
            match step {
                Step::Frame(frame) if frame.kind != Kind::Chunk => {
                    let offset = segment::offset(scan.tail);
                    return Err(Finding::new(Reason::CorruptFrame, &name, offset, "the frame is no chunk"));
                }
                Step::Frame(frame) if self.entry.sealed.is_some_and(|end| end.last.0 == frame.position) => {
                    if self.found.end.chunk != Some(frame.chunk) {
                        let detail = "the log was sealed with another chunk at its end";
                        return Err(Finding::new(Reason::CorruptFrame, &name, 0, detail));
                    }
                    break ControlFlow::Break(());
                }
                Step::Frame(_) => {}
                Step::Close => break ControlFlow::Continue(()),
                // The damaged chunk is the last one, so its id cannot be compared.
                Step::Tail { .. } if scan.last >= header.first && scan.last_chunk.is_none() => {
                    let detail = "the last chunk of the log is damaged";
                    return Err(Finding::new(
                        Reason::CorruptFrame,
                        &name,
                        segment::offset(scan.tail),
                        detail,
                    ));
                }
                Step::Tail { torn: found } => {
                    torn = found;
                    self.check_end(&name, scan.last)?;
                    break ControlFlow::Break(());
                }
            }
        };
        self.found.registers = self.found.registers.max(scan.registers);
        let (number, blocks) = (self.number, header.blocks);
        self.found.segments.push(Segment { number, blocks, first: header.first, last: scan.last });
        if self.entry.sealed.is_none() && scan.last_chunk.is_some() {
            self.found.end.chunk = scan.last_chunk;
        }
        if self.entry.sealed.is_none() {
            self.found.end.last = Position(scan.last);
        }
        (self.next, self.chain) = (scan.last + 1, Some(scan.chain));
        self.number = self.number.saturating_add(1);
        let tail = scan.tail;
        if flow.is_break() && self.entry.sealed.is_none() {
            self.found.last = Some(LastSegment { name, bytes, tail, torn });
        }
        Ok(flow)
    }

    fn check_header(&self, name: &str, header: &SegmentHeader) -> Result<(), Finding> {
        let owner = Owner { log: self.found.log.0, segment: self.number };
        if header.store != self.store || header.owner != owner {
            return Err(Finding::new(Reason::WrongStore, name, 0, "the segment is of another store or log"));
        }
        if header.first != self.next {
            let detail = format!("the segment starts at {}, not at {}", header.first, self.next);
            return Err(Finding::new(Reason::Gap, name, 0, detail));
        }
        if self.chain.is_some_and(|chain| chain != header.chain) {
            return Err(Finding::new(
                Reason::CorruptFrame,
                name,
                0,
                "the segment does not follow the one before",
            ));
        }
        Ok(())
    }

    /// Returns an error if the log is sealed and has lost chunks at its end: `last`, the last position that was found
    /// in the segment `name`, is lower than the position at which the log was sealed.
    fn check_end(&self, name: &str, last: u64) -> Result<(), Finding> {
        match self.entry.sealed {
            Some(end) if last < end.last.0 => {
                let detail = format!("the log ends at {last} and was sealed at {}", end.last);
                Err(Finding::new(Reason::Gap, name, 0, detail))
            }
            _ => Ok(()),
        }
    }

    /// Returns the state of the log after all its segments were read. Segment files before the log's first and after
    /// its last segment are listed in `leftovers`, to be removed. Returns a finding instead if an unsealed log has a
    /// later file that is not just an unused next segment.
    fn finish(mut self) -> Result<Result<FoundLog, Finding>, DiskError> {
        let first = self.entry.first_segment;
        let behind = self.number;
        for number in self.numbers.iter().filter(|number| **number < first || **number >= behind) {
            let name = segment::name(self.found.log, *number);
            // Earlier segments were trimmed, and other logs may have reused their files. Later segments of a sealed log
            // were never used. Neither needs a check.
            if *number >= behind && self.found.sealed.is_none() {
                let bytes = match segment::read(self.disk, &name)? {
                    Ok(bytes) => bytes,
                    Err(finding) => return Ok(Err(finding)),
                };
                if !self.is_next(&name, *number, &bytes) {
                    let detail = "the segments before it are not full";
                    return Ok(Err(Finding::new(Reason::Gap, &name, 0, detail)));
                }
            }
            self.found.leftovers.push(name);
        }
        Ok(Ok(self.found))
    }

    /// Returns `true` if the file directly follows the log's last segment and contains no frames. A crash while the log
    /// changes to a new segment leaves such a file.
    fn is_next(&self, name: &str, number: u32, bytes: &[u8]) -> bool {
        let torn = self.found.last.as_ref().is_some_and(|last| last.torn);
        number == self.number
            && !torn
            && SegmentHeader::decode(name, bytes, bytes.len() as u64).is_ok_and(|header| {
                self.check_header(name, &header).is_ok() && crate::scan::is_unused(name, bytes, &header)
            })
    }
}
