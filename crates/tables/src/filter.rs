//! Bloom filters over the prefixes of the keys in a run (`prefix.rs`). They let a lookup skip runs that certainly have
//! no row with its prefix.
//!
//! The filter is a blocked Bloom filter. Each prefix sets seven bits in one line of 512 bits, the size of a cache line.
//! The upper half of the prefix's hash chooses the line, and seven 9-bit pieces of a second hash choose the bits.
//! Filters are stored, so hash and layout must not change without a new format.

use std::sync::Arc;

use iris_server_limits::{
    CONVERSATION_FILTER_BITS_PER_PREFIX, FILTER_BITS_PER_PREFIX, NEWER_FILTER_BITS_PER_PREFIX,
};

use crate::Table;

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

    /// Chooses one of the `lines` of a filter.
    const fn line(self, lines: usize) -> usize {
        (((self.0 >> 32) * lines as u64) >> 32) as usize
    }

    fn bits(self) -> impl Iterator<Item = usize> {
        let mixed = (self.0 ^ (self.0 >> 31)).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        (0..BITS_PER_PREFIX).map(move |piece| ((mixed >> (piece * 9)) & 511) as usize)
    }
}

/// Number of bits that a new filter gets for each prefix. Readers need not know it, because they see the filter's length.
#[derive(Clone, Copy, Debug)]
pub(crate) struct FilterBits(usize);

impl FilterBits {
    /// Returns the bits for a run of `table`. `is_oldest` is `true` if no run of the table is older. Newer runs are many and
    /// small, so their filters avoid the most reads for their memory (Dayan et al., "Monkey", SIGMOD 2017).
    pub(crate) const fn of(table: Table, is_oldest: bool) -> Self {
        Self(if table.is_replaced() && !is_oldest {
            NEWER_FILTER_BITS_PER_PREFIX
        } else if matches!(table, Table::Conversations) {
            CONVERSATION_FILTER_BITS_PER_PREFIX
        } else {
            FILTER_BITS_PER_PREFIX
        })
    }
}

/// Returns the length in bytes of a Bloom filter for this number of key prefixes.
pub(crate) const fn length(prefixes: usize, bits: FilterBits) -> usize {
    prefixes.saturating_mul(bits.0).div_ceil(LINE_BYTES * 8) * LINE_BYTES
}

/// Builds a Bloom filter that contains the key prefixes with these hashes.
pub(crate) fn build(hashes: &[PrefixHash], bits: FilterBits) -> Vec<u8> {
    let mut filter = vec![0; length(hashes.len(), bits)];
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
    lines.get(hash.line(lines.len())).is_none_or(|line| has_bits(line, hash))
}

#[inline]
fn has_bits(line: &[u8; LINE_BYTES], hash: PrefixHash) -> bool {
    // All bits are tested, because the processor cannot predict at which one a loop would stop. It can then fetch the
    // filter of the next run while it waits for this one.
    hash.bits().fold(1, |all, bit| all & (line[bit / 8] >> (bit % 8))) == 1
}

/// A Bloom filter that stays in memory. Clones share it. The default is empty, and excludes no prefix.
#[derive(Clone, Debug, Default)]
pub(crate) struct KeptFilter(Arc<[Line]>);

/// A line of a filter, aligned so that a test reads one line of the processor's cache and not two.
#[derive(Debug)]
#[repr(align(64))]
struct Line([u8; LINE_BYTES]);

impl KeptFilter {
    pub(crate) fn copy_of(filter: &[u8]) -> Self {
        Self(filter.as_chunks().0.iter().copied().map(Line).collect())
    }

    pub(crate) fn bytes(&self) -> usize {
        self.0.len() * LINE_BYTES
    }

    /// Returns `false` if the filter certainly does not contain the prefix. Returns `true` if `prefix` is `None`.
    #[inline]
    pub(crate) fn may_contain(&self, prefix: Option<PrefixHash>) -> bool {
        prefix
            .is_none_or(|hash| self.0.get(hash.line(self.0.len())).is_none_or(|line| has_bits(&line.0, hash)))
    }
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
        for (is_oldest, wrong_max) in [(true, 1_300), (false, 150)] {
            let bits = FilterBits::of(Table::Users, is_oldest);
            let filter = build(&(0..10_000).map(hash).collect::<Vec<_>>(), bits);
            assert!((0..10_000).all(|n| may_contain(&filter, hash(n))));
            let wrong = (10_000..110_000).filter(|n| may_contain(&filter, hash(*n))).count();
            assert!(wrong <= wrong_max, "{wrong} of 100,000 absent prefixes pass");
        }
    }
}
