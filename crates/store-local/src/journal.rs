//! The register journal. It stores registers, the list of logs and the dropped runs.
//!
//! The journal is a single segment with frames like those of a log. The first frame is a snapshot, and each further
//! frame contains changes. When the segment is full, a new one with a new snapshot replaces it. Without the journal
//! nothing else can be read, so there are two files with the same frames. Each commit is durable in both, and a start
//! needs only one of them.
//!
//! The position of the journal is the number of commits since the store was created. It continues in a new segment.
//! Segments of logs, run files and the durable mark contain the position at which they were written, so that an
//! outdated journal is noticed.

use std::sync::Arc;

use iris_types::ChunkId;

use crate::block::Owner;
use crate::catalog::Catalog;
use crate::durable::{self, Health};
use crate::frame::{self, Header, Kind};
use crate::record::Record;
use crate::scan::{Scan, Step};
use crate::segment::{self, SegmentHeader};
use crate::{Disk, DiskError, DiskFile, Finding, Reason};
use iris_store::StoreError;

/// Name of the first of the register journal's two files.
pub(crate) const REGISTERS: &str = "registers";
/// Name of the second of the register journal's two files, which has the same contents.
pub(crate) const COPY: &str = "registers.copy";
/// Temporary and final name of each of the register journal's two files. A new journal is written under the temporary
/// names and then renamed.
const NEW: [(&str, &str); 2] = [("registers.new", REGISTERS), ("registers.copy.new", COPY)];

/// The register journal, open for writing.
pub(crate) struct Journal {
    files: [Arc<dyn DiskFile>; 2],
    pub(crate) store: [u8; 16],
    generation: u32,
    blocks: u32,
    tail: u32,
    pub(crate) chain: u64,
    /// Position of the last commit in the register journal.
    pub(crate) position: u64,
    pub(crate) catalog: Catalog,
    bytes: u64,
    buffer: Vec<u8>,
}

/// Contents of the register journal, as read from the disk when the store is opened.
#[derive(Clone, Default)]
pub(crate) struct FoundJournal {
    pub(crate) store: [u8; 16],
    pub(crate) generation: u32,
    pub(crate) chain: u64,
    pub(crate) position: u64,
    pub(crate) catalog: Catalog,
    /// Torn tail of the register journal: its byte offset in the file, and all bytes from there on. A start copies them
    /// to the quarantine. `None` if the journal has no torn tail.
    pub(crate) torn: Option<(u64, Vec<u8>)>,
    /// Damage of one of the register journal's two files, or `None` if both are intact. It loses no data, because the
    /// contents were read from the other file.
    pub(crate) damage: Option<Finding>,
}

impl FoundJournal {
    /// Reads the two files of the register journal, and returns the contents of the one with more commits. A crash
    /// during a commit may leave the last commit in only one of them.
    pub(crate) fn read(disk: &dyn Disk) -> Result<Result<Self, Finding>, DiskError> {
        let missing = |finding: &Finding| finding.reason == Reason::MissingFile;
        Ok(match (Self::read_file(disk, REGISTERS)?, Self::read_file(disk, COPY)?) {
            (Ok(one), Ok(other)) if one.store != other.store => {
                Err(Finding::new(Reason::WrongStore, COPY, 0, "the copy of the journal is of another store"))
            }
            (Ok(one), Ok(other)) if other.position > one.position => Ok(other.newer_than(&one, REGISTERS)),
            (Ok(one), Ok(other)) => Ok(one.newer_than(&other, COPY)),
            (_, Err(finding)) | (Err(finding), _) if finding.reason == Reason::TooNew => Err(finding),
            (Ok(found), Err(damage)) | (Err(damage), Ok(found)) => Ok(Self { damage: Some(damage), ..found }),
            (Err(one), Err(other)) => Err(if missing(&one) && !missing(&other) { other } else { one }),
        })
    }

    /// Compares the register journal's two files, and returns `self`, the contents of the newer one. `older` is the
    /// contents of the other file, and `name` is that file's name. If `older` lacks more than one commit, which a crash
    /// cannot cause, the result reports that file as damaged.
    fn newer_than(self, older: &Self, name: &str) -> Self {
        let detail = "the other copy of the journal is newer";
        let is_old = self.position - older.position > 1;
        Self { damage: is_old.then(|| Finding::new(Reason::RegistersTooOld, name, 0, detail)), ..self }
    }

    fn read_file(disk: &dyn Disk, name: &str) -> Result<Result<Self, Finding>, DiskError> {
        let bytes = match segment::read(disk, name) {
            Err(DiskError::NotFound) => {
                return Ok(Err(Finding::new(Reason::MissingFile, name, 0, "there is no register journal")));
            }
            bytes => bytes?,
        };
        Ok(bytes.and_then(|bytes| Self::parse(name, &bytes)))
    }

    fn parse(name: &str, bytes: &[u8]) -> Result<Self, Finding> {
        let header = SegmentHeader::decode(name, bytes, bytes.len() as u64)?;
        if header.owner.log != header.store {
            return Err(Finding::new(Reason::WrongStore, name, 0, "the journal is of another store"));
        }
        let mut found = Self { store: header.store, generation: header.owner.segment, ..Self::default() };
        let mut scan = Scan::new(name, bytes, &header);
        loop {
            let offset = segment::offset(scan.tail);
            let bad = |detail| Finding::new(Reason::CorruptFrame, name, offset, detail);
            match scan.step()? {
                Step::Frame(frame) => {
                    let first = scan.last == header.first;
                    if frame.kind != if first { Kind::Snapshot } else { Kind::Changes } {
                        return Err(bad("the frame is not of the kind that belongs here"));
                    }
                    let records = Record::decode_all(&scan.body).ok_or_else(|| bad("unreadable records"))?;
                    records.iter().for_each(|record| found.catalog.apply(record));
                }
                Step::Close => return Err(bad("a register journal is not closed")),
                Step::Tail { .. } if scan.last < header.first => return Err(bad("the snapshot is missing")),
                Step::Tail { torn } => {
                    found.torn = torn.then(|| (offset, scan.rest_bytes().to_vec()));
                    (found.chain, found.position) = (scan.chain, scan.last);
                    return Ok(found);
                }
            }
        }
    }

    /// Replaces the register journal on the disk by a new one that contains only a snapshot of the current state, and
    /// returns it open for writing. `bytes` is the minimum size of each new file. This also makes the state durable, in
    /// case an earlier process failed to sync it.
    pub(crate) fn rewrite(self, disk: &dyn Disk, bytes: u64) -> Result<Journal, DiskError> {
        let generation = self.generation.wrapping_add(1);
        let mut body = Vec::new();
        self.catalog.encode(&mut body);
        let mut journal =
            Journal::write_new(disk, self.store, generation, (self.position, self.chain), &body, bytes)?;
        journal.catalog = self.catalog;
        Ok(journal)
    }
}

impl Journal {
    /// Creates the empty register journal of the new store with the id `store`. `bytes` is the size of each of its
    /// files.
    pub(crate) fn create(disk: &dyn Disk, store: [u8; 16], bytes: u64) -> Result<Self, DiskError> {
        Self::write_new(disk, store, 1, (0, 0), &[], bytes)
    }

    /// Writes a register journal with the state in `catalog` to `disk`, the directory of a backup. `before` is the
    /// position of the original journal's last commit, and the checksums of that commit's frame. The copy continues
    /// from these values.
    pub(crate) fn write_copy(
        disk: &dyn Disk,
        store: [u8; 16],
        before: (u64, u64),
        catalog: &Catalog,
    ) -> Result<(), DiskError> {
        let mut body = Vec::new();
        catalog.encode(&mut body);
        Self::write_new(disk, store, 1, before, &body, 0).map(drop)
    }

    /// Commits records to the register journal durably. After the error `NoSpace` none of them is committed.
    pub(crate) fn commit(
        &mut self,
        disk: &dyn Disk,
        health: &Health,
        records: &[Record],
    ) -> Result<(), StoreError> {
        health.check()?;
        let mut body = Vec::new();
        records.iter().for_each(|record| record.encode(&mut body));
        if self.tail + frame::blocks(body.len()) <= self.blocks {
            self.append(&body).map_err(|error| health.store_error(durable::fatal(error)))?;
        } else {
            self.start_new_file(disk, &body).map_err(|error| health.store_error(error))?;
        }
        records.iter().for_each(|record| self.catalog.apply(record));
        Ok(())
    }

    fn append(&mut self, body: &[u8]) -> Result<(), DiskError> {
        let header = header(Kind::Changes, self.store, self.position + 1, self.chain);
        let owner = Owner { log: self.store, segment: self.generation };
        let link = frame::write(&mut self.buffer, owner, self.tail, &header, body);
        for file in &self.files {
            file.write_at(segment::offset(self.tail), &self.buffer)?;
        }
        for file in &self.files {
            durable::sync_data(&**file)?;
        }
        self.tail += frame::blocks(body.len());
        self.position += 1;
        self.chain = link;
        Ok(())
    }

    fn start_new_file(&mut self, disk: &dyn Disk, changes: &[u8]) -> Result<(), DiskError> {
        let mut body = Vec::new();
        self.catalog.encode(&mut body);
        body.extend_from_slice(changes);
        let before = (self.position, self.chain);
        let generation = self.generation.wrapping_add(1);
        let new = Self::write_new(disk, self.store, generation, before, &body, self.bytes)?;
        let catalog = std::mem::take(&mut self.catalog);
        *self = Self { catalog, ..new };
        Ok(())
    }

    /// Writes both files of a new register journal, with the snapshot `body`, and replaces the old files by them.
    /// `before` is the position of the old journal's last commit, and the checksums of that commit's frame. `bytes` is
    /// the minimum size of each file. After the error `NoSpace` the old journal is unchanged.
    fn write_new(
        disk: &dyn Disk,
        store: [u8; 16],
        generation: u32,
        before: (u64, u64),
        body: &[u8],
        bytes: u64,
    ) -> Result<Self, DiskError> {
        let written = Self::write_files(disk, store, generation, before, body, bytes);
        if written.is_err() {
            for (new, _) in NEW {
                // If this fails, the file is removed before the next journal is written.
                let _ = durable::remove(disk, new);
            }
        }
        let journal = written?;
        let [first, second] = NEW.map(|(new, name)| move || disk.rename(new, name));
        first()?;
        second().map_err(durable::fatal)?;
        durable::sync_directory(disk, "")?;
        Ok(journal)
    }

    fn write_files(
        disk: &dyn Disk,
        store: [u8; 16],
        generation: u32,
        (position, chain): (u64, u64),
        body: &[u8],
        bytes: u64,
    ) -> Result<Self, DiskError> {
        let count = frame::blocks(body.len());
        // Besides the snapshot, there is room for changes of at least the same size.
        let blocks = segment::blocks_of(bytes).max(count.saturating_mul(2).saturating_add(4));
        let owner = Owner { log: store, segment: generation };
        let first = SegmentHeader { store, owner, blocks, first: position + 1, chain, registers: 0 };
        let mut buffer = Vec::new();
        let link =
            frame::write(&mut buffer, owner, 1, &header(Kind::Snapshot, store, position + 1, chain), body);
        let write = |name| {
            durable::remove(disk, name)?;
            let file = segment::prewrite(disk, name, blocks)?;
            file.write_at(0, &first.encode())?;
            file.write_at(segment::offset(1), &buffer)?;
            durable::sync_data(&*file)?;
            Ok::<_, DiskError>(file)
        };
        let [one, other] = NEW.map(|(new, _)| new);
        let files = [write(one)?, write(other)?];
        Ok(Self {
            files,
            store,
            generation,
            blocks,
            tail: 1 + count,
            chain: link,
            position: position + 1,
            catalog: Catalog::default(),
            bytes,
            buffer,
        })
    }
}

fn header(kind: Kind, store: [u8; 16], position: u64, chain: u64) -> Header {
    let chunk = ChunkId([0; 16]);
    Header {
        kind,
        store,
        log: store,
        position,
        chunk,
        chain,
        durable: position.saturating_sub(1),
        registers: 0,
    }
}
