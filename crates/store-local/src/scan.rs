//! Reads the frames of a segment, and distinguishes a torn tail from damage.
//!
//! Only one frame of a log is written at a time. So after the last complete frame there can be only two kinds of
//! blocks: unused ones (blank, or left from an earlier use of the file), and blocks of the one frame whose write a
//! crash has interrupted. The latter are a **torn tail**, which a start removes. A frame is acknowledged only after all
//! of its blocks are durable. So if one of its blocks still has its earlier contents, the frame was not acknowledged,
//! and damage of its other blocks does no harm.
//!
//! Every other invalid block is **damage**, because it may have belonged to an acknowledged frame. An incomplete frame
//! is also damage if a block of a later frame follows it, because the later frame was written only after the incomplete
//! one had been acknowledged. If a complete frame follows the damage, only the chunks in between are lost. A reader
//! that does not need them can continue with [`Scan::skip_damage`].

use iris_types::ChunkId;
use iris_types::planted::{Bug, is_planted};

use crate::block::{self, BLOCK_BYTES, BlockKind, Owner};
use crate::frame::{self, HEADER_BYTES, Header, HeaderError, Kind};
use crate::segment::{self, SegmentHeader};
use crate::{Finding, Reason};

/// Reads the frames of a segment one after the other.
pub(crate) struct Scan<'a> {
    name: &'a str,
    bytes: &'a [u8],
    owner: Owner,
    store: [u8; 16],
    blocks: u32,
    /// Number of the segment's first block that was not read yet.
    pub(crate) tail: u32,
    /// Position of the last chunk that was read. Before any chunk was read, it is one less than the segment's first
    /// position.
    pub(crate) last: u64,
    pub(crate) last_chunk: Option<ChunkId>,
    /// Checksums of the header and body of the frame that was read last. The next frame must repeat them in its field
    /// `chain`, which shows that no frame is missing in between.
    pub(crate) chain: u64,
    /// Highest position of the register journal that is recorded in the segment's header or in the frames read so far.
    /// Each of them records the journal's position at the time when it was written. If the journal now ends before this
    /// position, it is outdated.
    pub(crate) registers: u64,
    /// Body of the frame that was read last.
    pub(crate) body: Vec<u8>,
}

/// Result of reading one frame of a segment.
pub(crate) enum Step {
    /// The frame contains a chunk, or a commit of the register journal. Its body is in [`Scan::body`].
    Frame(Header),
    /// The frame closes a full segment. The log continues in the next segment.
    Close,
    /// There are no more complete frames in the segment. `torn` is `true` if a torn tail follows.
    Tail { torn: bool },
}

impl<'a> Scan<'a> {
    /// Creates a reader for the frames of a segment, positioned at the first frame. `name` is the segment's file name,
    /// for findings, and `bytes` is the contents of the whole file.
    pub(crate) fn new(name: &'a str, bytes: &'a [u8], header: &SegmentHeader) -> Self {
        Self {
            name,
            bytes,
            owner: header.owner,
            store: header.store,
            blocks: header.blocks,
            tail: 1,
            last: header.first.wrapping_sub(1),
            last_chunk: None,
            chain: header.chain,
            registers: header.registers,
            body: Vec::new(),
        }
    }

    /// Reads and verifies the next frame of the segment. Returns a finding if the frame is damaged. Further calls then
    /// return the same finding, until `skip_damage` moves past the damage.
    pub(crate) fn step(&mut self) -> Result<Step, Finding> {
        if self.tail >= self.blocks {
            return Ok(Step::Tail { torn: false });
        }
        let bytes = self.bytes;
        match block::classify(block::at(bytes, self.tail), self.tail, self.owner) {
            BlockKind::Damaged => Err(self.damaged_block(self.tail)),
            BlockKind::Old => self.rest(),
            BlockKind::Own(first) => self.frame(first.position, first.payload),
        }
    }

    /// Skips a damaged part of the segment and moves to the next frame. The chunks in between are lost. Returns `false`
    /// if no frame follows.
    pub(crate) fn skip_damage(&mut self) -> bool {
        let mut before = None;
        for number in self.tail..self.blocks {
            let BlockKind::Own(block) = block::classify(block::at(self.bytes, number), number, self.owner)
            else {
                continue; // The block is damaged, or left over from an earlier use of the file.
            };
            // The first block of a frame follows a block of another frame, or a damaged block. After a damaged block it
            // could also be a later block of the damaged frame. But such a block contains encrypted data, which does
            // not look like a frame's header.
            let is_first = before.replace(block.position) != Some(block.position) && number > self.tail;
            let Some(found) = frame::read(block.payload).ok().filter(|_| is_first) else {
                continue; // No frame begins here.
            };
            let Header { kind, position, chain, store, log, .. } = found.header;
            let last = if kind == Kind::Close { position } else { position.saturating_sub(1) };
            let is_ours = store == self.store && log == self.owner.log && position == block.position;
            if is_ours && last >= self.last {
                (self.tail, self.last, self.last_chunk, self.chain) = (number, last, None, chain);
                return true;
            }
        }
        false
    }

    fn frame(&mut self, position: u64, payload: &[u8]) -> Result<Step, Finding> {
        let found = frame::read(payload).map_err(|error| match error {
            HeaderError::TooNew(version) => self.finding(Reason::TooNew, format!("format version {version}")),
            HeaderError::Malformed(what) => self.finding(Reason::CorruptFrame, what),
        })?;
        let header = found.header;
        let closes = header.kind == Kind::Close;
        self.check_header(&header, position)?;
        let count = frame::blocks(found.length as usize);
        if self.blocks - self.tail < count {
            return Err(self.finding(Reason::CorruptFrame, "the frame is longer than its segment"));
        }
        if !self.collect_body(count, found.length as usize, header.position)? {
            if !is_planted(Bug::TornTailKept) {
                return self.rest();
            }
        } else if crc32c::crc32c(&self.body) != found.body_checksum {
            return Err(self.finding(Reason::CorruptFrame, "the body's checksum does not match"));
        }
        if closes && self.body != self.owner.segment.wrapping_add(1).to_be_bytes() {
            return Err(self.finding(Reason::CorruptFrame, "the segment names another one than the next"));
        }
        self.tail += count;
        self.registers = self.registers.max(header.registers);
        if closes {
            return Ok(Step::Close);
        }
        // The closing frame is not part of the chain: the first frame of the next segment refers to the last chunk.
        self.chain = found.link;
        self.last = header.position;
        self.last_chunk = Some(header.chunk);
        Ok(Step::Frame(header))
    }

    fn check_header(&self, header: &Header, position: u64) -> Result<(), Finding> {
        let next = if header.kind == Kind::Close { self.last } else { self.last.wrapping_add(1) };
        if header.store != self.store || header.log != self.owner.log {
            return Err(self.finding(Reason::WrongStore, "the frame is of another store or log"));
        }
        if header.position != next || position != next {
            let detail = format!("position {} where {next} belongs", header.position);
            return Err(self.finding(Reason::Gap, detail));
        }
        if header.chain != self.chain {
            return Err(self.finding(Reason::CorruptFrame, "the frame does not follow the one before"));
        }
        if header.durable > header.position {
            return Err(self.finding(Reason::CorruptFrame, "the frame names a later durable one"));
        }
        Ok(())
    }

    /// Copies the body of the current frame from its blocks to `self.body`. The frame fills `count` blocks, has a body
    /// of `length` bytes, and is at log position `position`. Returns `false` if some of its blocks were never written,
    /// so that the frame is a torn tail.
    fn collect_body(&mut self, count: u32, length: usize, position: u64) -> Result<bool, Finding> {
        let bytes = self.bytes;
        let (mut whole, mut damaged) = (true, None);
        self.body.clear();
        for number in self.tail..self.tail + count {
            let skip = if number == self.tail { HEADER_BYTES } else { 0 };
            match block::classify(block::at(bytes, number), number, self.owner) {
                BlockKind::Damaged => damaged = damaged.or(Some(number)),
                BlockKind::Own(block) if block.position == position => {
                    let left = length - self.body.len();
                    let payload = block.payload.get(skip..).unwrap_or_default();
                    self.body.extend_from_slice(payload.get(..left.min(payload.len())).unwrap_or_default());
                }
                BlockKind::Own(block) => return Err(self.later_block(number, block.position)),
                BlockKind::Old => {
                    whole = false;
                    let missing = (block::PAYLOAD_BYTES - skip).min(length - self.body.len());
                    self.body.resize(self.body.len() + missing, 0);
                }
            }
        }
        match damaged.filter(|_| whole) {
            Some(number) => Err(self.damaged_block(number)),
            None => Ok(whole),
        }
    }

    /// Checks the blocks after the last complete frame, and returns `Step::Tail`, which tells if they contain a torn
    /// tail. Returns a finding if one of them belongs to a frame at any position but the next.
    fn rest(&self) -> Result<Step, Finding> {
        let mut torn = false;
        for number in self.tail..self.blocks {
            match block::classify(block::at(self.bytes, number), number, self.owner) {
                BlockKind::Damaged => torn = true,
                BlockKind::Own(block) if block.position == self.last.wrapping_add(1) => torn = true,
                BlockKind::Own(block) => return Err(self.later_block(number, block.position)),
                BlockKind::Old => {}
            }
        }
        Ok(Step::Tail { torn })
    }

    fn damaged_block(&self, number: u32) -> Finding {
        let detail = "the block is damaged: it has neither its new contents nor its former ones";
        Finding::new(Reason::CorruptBlock, self.name, segment::offset(number), detail)
    }

    fn later_block(&self, number: u32, position: u64) -> Finding {
        let detail =
            format!("a block of position {position} stands behind the last whole frame, {}", self.last);
        Finding::new(Reason::Gap, self.name, segment::offset(number), detail)
    }

    fn finding(&self, reason: Reason, detail: impl Into<String>) -> Finding {
        Finding::new(reason, self.name, segment::offset(self.tail), detail)
    }

    /// Returns the segment's bytes after the last complete frame.
    pub(crate) fn rest_bytes(&self) -> &'a [u8] {
        self.bytes.get(self.tail as usize * BLOCK_BYTES..).unwrap_or_default()
    }
}

/// Returns `true` if a segment has no frames yet.
pub(crate) fn is_unused(name: &str, bytes: &[u8], header: &SegmentHeader) -> bool {
    matches!(Scan::new(name, bytes, header).step(), Ok(Step::Tail { torn: false }))
}
