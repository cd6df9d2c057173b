//! Bloom filters over the prefixes of the keys in a run (`prefix.rs`). They let a lookup skip runs that certainly have
//! no row with its prefix.
//!
//! The filter is a blocked Bloom filter. Each prefix sets seven bits in one line of 512 bits, the size of a cache line.
//! The upper half of the prefix's hash chooses the line, and seven 9-bit pieces of a second hash choose the bits.
//! Filters are stored, so hash and layout must not change without a new format.

use iris_types::limits::FILTER_BITS_PER_PREFIX;

const LINE_BYTES: usize = 64;
const BITS_PER_PREFIX: usize = 7;

/// Hash of a key's prefix. A lookup computes it once, and tests it against the Bloom filters of many runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct PrefixHash(u64);

impl PrefixHash {
    /// Hashes the prefix of a key. The hash is not cryptographic, because a deliberate collision only causes the read
    /// of one more block. Its constants are from MurmurHash3's 64-bit finalizer and the golden ratio.
    pub(crate) fn of(prefix: &[u8]) -> Self {
        let mut state = (prefix.len() as u64).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        let (words, rest) = prefix.as_chunks::<8>();
        let mut last = [0; 8];
        for (to, from) in last.iter_mut().zip(rest) {
            *to = *from;
        }
        for word in words.iter().chain(std::iter::once(&last)) {
            state = (state ^ u64::from_be_bytes(*word)).wrapping_mul(0xff51_afd7_ed55_8ccd);
            state ^= state >> 32;
        }
        Self((state ^ (state >> 29)).wrapping_mul(0xc4ce_b9fe_1a85_ec53))
    }

    fn line(self, lines: usize) -> usize {
        (((self.0 >> 32) * lines as u64) >> 32) as usize
    }

    fn bits(self) -> impl Iterator<Item = usize> {
        let mixed = (self.0 ^ (self.0 >> 31)).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        (0..BITS_PER_PREFIX).map(move |piece| ((mixed >> (piece * 9)) & 511) as usize)
    }
}

/// Returns the length in bytes of a Bloom filter for this number of key prefixes.
pub(crate) const fn length(prefixes: usize) -> usize {
    prefixes.saturating_mul(FILTER_BITS_PER_PREFIX).div_ceil(LINE_BYTES * 8) * LINE_BYTES
}

/// Builds a Bloom filter that contains the key prefixes with these hashes.
pub(crate) fn build(hashes: &[PrefixHash]) -> Vec<u8> {
    let mut filter = vec![0; length(hashes.len())];
    let lines = filter.len() / LINE_BYTES;
    for hash in hashes {
        let start = hash.line(lines) * LINE_BYTES;
        for bit in hash.bits() {
            if let Some(byte) = filter.get_mut(start + bit / 8) {
                *byte |= 1 << (bit % 8);
            }
        }
    }
    filter
}

/// Returns `false` if the Bloom filter certainly does not contain the prefix with this hash. A filter of zero bytes
/// returns `true` for every prefix.
pub(crate) fn may_contain(filter: &[u8], hash: PrefixHash) -> bool {
    let (lines, _) = filter.as_chunks::<LINE_BYTES>();
    let Some(line) = lines.get(hash.line(lines.len())) else { return true };
    // All bits are tested, because the processor cannot predict at which one a loop would stop. It can then fetch the
    // filter of the next run while it waits for this one.
    hash.bits().fold(1, |all, bit| all & (line[bit / 8] >> (bit % 8))) == 1
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hash_of_a_prefix_never_changes() {
        let hash = |key: &[u8]| PrefixHash::of(key).0;
        assert_eq!(
            [hash(b""), hash(b"alice"), hash(b"12345678"), hash(b"a longer key of 27 bytes...")],
            [0, 0x3f4e_07cd_e3b0_9a29, 0x8800_0260_1dcb_a6ae, 0x2774_53f1_9ed5_ef60]
        );
    }

    #[test]
    fn filter_excludes_most_absent_and_no_present_prefixes() {
        let hash = |n: u32| PrefixHash::of(format!("user-{n}").as_bytes());
        let filter = build(&(0..10_000).map(hash).collect::<Vec<_>>());
        assert!((0..10_000).all(|n| may_contain(&filter, hash(n))));
        let wrong = (10_000..110_000).filter(|n| may_contain(&filter, hash(*n))).count();
        assert!(wrong < 2_000, "{wrong} of 100,000 absent prefixes pass");
    }
}
