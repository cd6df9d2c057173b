//! Log blocks: the checksummed units of 512 bytes of which segments, the register journal and the durable mark consist.
//!
//! Every disk writes a block completely or not at all. Each block contains its own number and a checksum. So after an
//! interrupted write each block either has its new contents, or is still a valid block from before: a blank one, or one
//! of an earlier owner of the file. Any other block is damaged.
//!
//! # Layout, 512 bytes, big-endian
//!
//! | offset | bytes | field |
//! |---|---|---|
//! | 0 | 4 | CRC32C of bytes 4 to 512 |
//! | 4 | 4 | number of the block in its file |
//! | 8 | 16 | owner: id of the log (of the store, for the register journal); zero when blank |
//! | 24 | 4 | owner: segment of the log; zero when blank |
//! | 28 | 8 | position of the frame; zero when blank and in a segment's first block |
//! | 36 | 476 | payload, followed by zeros |

/// Length in bytes of a block, the unit of all files except run files.
pub(crate) const BLOCK_BYTES: usize = 512;
/// Maximum length of a block's payload in bytes.
pub(crate) const PAYLOAD_BYTES: usize = BLOCK_BYTES - PAYLOAD_AT;

const PAYLOAD_AT: usize = 36;

/// Owner that a block's header names: the id of a log and the number of one of its segments. Segment files are reused,
/// so the owner tells current blocks from leftover ones. The register journal uses the store's id as its log id.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Owner {
    pub(crate) log: [u8; 16],
    pub(crate) segment: u32,
}

/// A decoded log block whose checksum and number are correct. `position` is the log position of the frame to which the
/// block belongs.
pub(crate) struct Block<'a> {
    pub(crate) owner: Owner,
    pub(crate) position: u64,
    pub(crate) payload: &'a [u8],
}

/// Result of `classify`: a log block belongs to the segment that is being read, is unused by it, or is damaged.
pub(crate) enum BlockKind<'a> {
    /// The block is valid and was written for the segment that is being read.
    Own(Block<'a>),
    /// The block is valid, but blank or left over from an earlier use of the file. The current segment has not reached
    /// this block yet, or a crash has interrupted the write.
    Old,
    /// The block is damaged, or was written to the wrong place.
    Damaged,
}

/// Encodes a block into `into`, which has to be [`BLOCK_BYTES`] long. `number` is its place in its file, and `position`
/// is the log position of its frame. The two parts of `payload` are joined, and each may be empty.
pub(crate) fn write(into: &mut [u8], number: u32, owner: Owner, position: u64, payload: [&[u8]; 2]) {
    into[4..8].copy_from_slice(&number.to_be_bytes());
    into[8..24].copy_from_slice(&owner.log);
    into[24..28].copy_from_slice(&owner.segment.to_be_bytes());
    into[28..PAYLOAD_AT].copy_from_slice(&position.to_be_bytes());
    let middle = PAYLOAD_AT + payload[0].len();
    let end = middle + payload[1].len();
    into[PAYLOAD_AT..middle].copy_from_slice(payload[0]);
    into[middle..end].copy_from_slice(payload[1]);
    into[end..].fill(0);
    let checksum = crc32c::crc32c(&into[4..]);
    into[..4].copy_from_slice(&checksum.to_be_bytes());
}

/// Fills `into` with blank blocks: valid blocks without owner and payload. The first has the number `number`.
pub(crate) fn write_blank(into: &mut [u8], number: u32) {
    for (number, block) in (number..).zip(into.as_chunks_mut::<BLOCK_BYTES>().0) {
        write(block, number, Owner::default(), 0, [&[], &[]]);
    }
}

/// Decodes a log block. `number` is the index at which the block was found in its file. Returns `None` if `bytes` is
/// not one block long, the checksum is wrong, or the block's header contains another number.
pub(crate) fn read(bytes: &[u8], number: u32) -> Option<Block<'_>> {
    let bytes: &[u8; BLOCK_BYTES] = bytes.try_into().ok()?;
    let (head, payload) = bytes.split_at(PAYLOAD_AT);
    let checksum = u32::from_be_bytes(head[..4].try_into().ok()?);
    if crc32c::crc32c(&bytes[4..]) != checksum || head[4..8] != number.to_be_bytes() {
        return None;
    }
    let owner = Owner {
        log: head[8..24].try_into().ok()?,
        segment: u32::from_be_bytes(head[24..28].try_into().ok()?),
    };
    Some(Block { owner, position: u64::from_be_bytes(head[28..].try_into().ok()?), payload })
}

/// Decodes block `number` of the segment `owner`, and tells if the block was written for this segment, is blank or left
/// over from an earlier use of the file, or is damaged.
pub(crate) fn classify(bytes: &[u8], number: u32, owner: Owner) -> BlockKind<'_> {
    match read(bytes, number) {
        Some(block) if block.owner == owner => BlockKind::Own(block),
        Some(block) if block.owner.log == owner.log && block.owner.segment > owner.segment => {
            BlockKind::Damaged
        }
        Some(_) => BlockKind::Old,
        None => BlockKind::Damaged,
    }
}

/// Returns the bytes of block `number` in the contents of a file, or an empty slice if the file is shorter.
pub(crate) fn at(bytes: &[u8], number: u32) -> &[u8] {
    let from = number as usize * BLOCK_BYTES;
    bytes.get(from..from + BLOCK_BYTES).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    const OWNER: Owner = Owner { log: [7; 16], segment: 3 };

    fn block() -> Vec<u8> {
        let mut bytes = vec![0xee; BLOCK_BYTES];
        write(&mut bytes, 9, OWNER, 41, [b"hel", b"lo"]);
        bytes
    }

    #[test]
    fn written_block_can_be_read() {
        let bytes = block();
        assert!(matches!(
            classify(&bytes, 9, OWNER),
            BlockKind::Own(block) if block.position == 41 && block.payload.starts_with(b"hello\0")
        ));
        assert!(matches!(classify(&bytes, 9, Owner { segment: 4, ..OWNER }), BlockKind::Old));
        assert!(matches!(classify(&bytes, 9, Owner { segment: 2, ..OWNER }), BlockKind::Damaged));
        assert!(matches!(classify(&bytes, 8, OWNER), BlockKind::Damaged));
    }

    #[test]
    fn flipped_bit_makes_a_block_invalid() {
        for bit in 0..BLOCK_BYTES * 8 {
            let mut bytes = block();
            bytes[bit / 8] ^= 1 << (bit % 8);
            assert!(read(&bytes, 9).is_none(), "bit {bit}");
        }
    }
}
