//! Compression of blocks.
//!
//! ```text
//! 0  1  codec: 0 plain, 1 LZ4
//! 1  4  length of the plain bytes, big-endian; LZ4 only
//!       bytes
//! ```

use bytes::Bytes;
use iris_server_limits::COMPRESSED_BLOCK_BYTES_MAX;

use crate::BlockError;

const PLAIN: u8 = 0;
const LZ4: u8 = 1;
/// Length in bytes of the header before LZ4 data. It contains the codec's number and the length of the plain bytes.
const LZ4_HEADER_BYTES: usize = 5;
/// Number of blocks that [`Packer`] does not try to compress after an attempt has failed.
const SKIPPED_BLOCKS: u8 = 7;

/// Converts a block to the form in which it is stored. The block is compressed if that saves at least an eighth of its
/// size. Otherwise, as with encrypted message bodies, it is stored as it is.
pub(crate) fn pack(plain: &[u8]) -> Bytes {
    let compressed = (plain.len() <= COMPRESSED_BLOCK_BYTES_MAX).then(|| compress(plain));
    if let Some(compressed) = compressed.filter(|stored| stored.len() < plain.len() - plain.len() / 8) {
        // A copy, because the buffer has room for the worst case, and a merge keeps many blocks in memory.
        return Bytes::copy_from_slice(&compressed);
    }
    pack_plain(plain)
}

/// Compresses the blocks of one run. After a block that did not become smaller, the next few are stored without an
/// attempt, because the blocks of a run are alike.
#[derive(Default)]
pub(crate) struct Packer {
    /// Number of further blocks that are stored without an attempt to compress them.
    to_skip: u8,
}

impl Packer {
    /// Converts the next block of rows to the form in which it is stored.
    pub(crate) fn pack(&mut self, plain: &[u8]) -> Bytes {
        if let Some(left) = self.to_skip.checked_sub(1) {
            self.to_skip = left;
            return pack_plain(plain);
        }
        let stored = pack(plain);
        self.to_skip = if stored.first() == Some(&PLAIN) { SKIPPED_BLOCKS } else { 0 };
        stored
    }
}

/// Converts a block to the form in which it is stored, without compressing it.
pub(crate) fn pack_plain(plain: &[u8]) -> Bytes {
    let mut stored = Vec::with_capacity(1 + plain.len());
    stored.push(PLAIN);
    stored.extend_from_slice(plain);
    stored.into()
}

fn compress(plain: &[u8]) -> Vec<u8> {
    let mut stored = vec![0; LZ4_HEADER_BYTES + lz4_flex::block::get_maximum_output_size(plain.len())];
    let (header, body) = stored.split_at_mut(LZ4_HEADER_BYTES);
    header[0] = LZ4;
    header[1..].copy_from_slice(&(plain.len() as u32).to_be_bytes());
    // The buffer has the size that the library asks for, so this cannot fail. If it did, the block would stay plain.
    let length = lz4_flex::block::compress_into(plain, body).unwrap_or(plain.len());
    stored.truncate(LZ4_HEADER_BYTES + length);
    stored
}

/// Returns the plain contents of a stored block.
///
/// # Errors
/// [`BlockError::Corrupt`] if the bytes are not a block that this crate has written.
pub fn unpack(stored: &Bytes) -> Result<Bytes, BlockError> {
    let corrupt = |what: &str| BlockError::Corrupt(what.to_owned());
    match stored.first() {
        Some(&PLAIN) => Ok(stored.slice(1..)),
        Some(&LZ4) => {
            let (header, body) = stored
                .split_first_chunk::<LZ4_HEADER_BYTES>()
                .ok_or_else(|| corrupt("a block is too short"))?;
            let [_, length @ ..] = *header;
            let length = u32::from_be_bytes(length) as usize;
            if length > COMPRESSED_BLOCK_BYTES_MAX {
                return Err(corrupt("a compressed block is longer than any can be"));
            }
            let mut plain = vec![0; length];
            match lz4_flex::block::decompress_into(body, &mut plain) {
                Ok(found) if found == length => Ok(plain.into()),
                Ok(_) | Err(_) => Err(corrupt("a block cannot be decompressed")),
            }
        }
        Some(_) | None => Err(corrupt("a block's codec is not known")),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn block_is_compressed_where_that_saves_space() {
        let text = b"hello, hello, hello, hello, hello, hello, hello, hello".repeat(9);
        let mut random = fastrand::Rng::with_seed(1);
        let noise: Vec<u8> = std::iter::repeat_with(|| random.u8(..)).take(9_000).collect();
        for (plain, codec) in [(&text, LZ4), (&noise, PLAIN), (&Vec::new(), PLAIN)] {
            let stored = pack(plain);
            assert_eq!((stored[0], unpack(&stored).unwrap()), (codec, Bytes::copy_from_slice(plain)));
            assert!(stored.len() <= plain.len() + 1);
        }
    }

    #[test]
    fn compression_is_tried_again_a_few_blocks_after_it_has_failed() {
        let (mut packer, mut random) = (Packer::default(), fastrand::Rng::with_seed(1));
        let noise: Vec<u8> = std::iter::repeat_with(|| random.u8(..)).take(9_000).collect();
        assert_eq!(packer.pack(&noise)[0], PLAIN);
        let codecs: Vec<u8> = (0..9).map(|_| packer.pack(&[7; 1_000])[0]).collect();
        assert_eq!(codecs, [[PLAIN; 7].as_slice(), &[LZ4; 2]].concat());
    }

    #[test]
    fn invalid_block_is_an_error() {
        let stored = pack(&[7; 1_000]);
        assert!((0..stored.len()).all(|length| unpack(&stored.slice(..length)).is_err()));
        let with_length = |length: u32| [&[LZ4], &length.to_be_bytes()[..], &stored[5..]].concat();
        for length in [0, 999, 1_001, u32::MAX] {
            assert!(unpack(&with_length(length).into()).is_err(), "{length}");
        }
        assert!(unpack(&Bytes::from_static(&[2, 0])).is_err());
    }
}
