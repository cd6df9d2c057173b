//! Comparison of keys. Keys are short and a merge compares each several times, so the call of the C library's `memcmp`
//! would cost more than the comparison.

use std::cmp::Ordering;

/// The first 32 bytes of a key as numbers, padded with zeros. Keys with different heads are in the order of their heads,
/// which are compared without a loop.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Head(u128, u128);

impl Head {
    #[inline]
    pub(crate) fn of(key: &[u8]) -> Self {
        let number = |bytes: &[u8; 16]| u128::from_be_bytes(*bytes);
        match (key.as_chunks(), key.last_chunk()) {
            (([first, second, ..], _), _) => Self(number(first), number(second)),
            // The last 16 bytes overlap the first 16. The shift removes the overlap.
            (([first], rest), Some(last)) => {
                Self(number(first), number(last).unbounded_shl(128 - 8 * rest.len() as u32))
            }
            _ => {
                let mut padded = [0; 16];
                padded.iter_mut().zip(key).for_each(|(to, from)| *to = *from);
                Self(number(&padded), 0)
            }
        }
    }
}

/// Returns the number of bytes at their start that two keys have in common.
#[inline]
pub(crate) fn shared_bytes(one: &[u8], other: &[u8]) -> usize {
    let mut shared = 0;
    for (one, other) in one.as_chunks::<8>().0.iter().zip(other.as_chunks().0) {
        let difference = u64::from_be_bytes(*one) ^ u64::from_be_bytes(*other);
        if difference != 0 {
            return shared + difference.leading_zeros() as usize / 8;
        }
        shared += 8;
    }
    while one.get(shared).is_some_and(|byte| other.get(shared) == Some(byte)) {
        shared += 1;
    }
    shared
}

/// Compares two keys byte by byte, as [`Ord`] does for slices.
#[inline]
pub(crate) fn compare(one: &[u8], other: &[u8]) -> Ordering {
    let shared = shared_bytes(one, other);
    one.get(shared).cmp(&other.get(shared))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_are_ordered_like_slices() {
        let mut keys: Vec<Vec<u8>> = (0..40).map(|length| vec![7; length]).collect();
        for (place, byte) in (0..39).flat_map(|place| [0, 6, 8, 255].map(|byte| (place, byte))) {
            keys.push([&[7; 39][..place], &[byte]].concat());
            keys.push([&[7; 39][..place], &[byte], &[7; 39][place..]].concat());
        }
        let padded = |key: &[u8]| [key, &[0; 32]].concat()[..32].to_vec();
        for (one, other) in keys.iter().flat_map(|one| keys.iter().map(move |other| (one, other))) {
            assert_eq!(compare(one, other), one.cmp(other));
            assert_eq!(Head::of(one).cmp(&Head::of(other)), padded(one).cmp(&padded(other)));
            assert_eq!(shared_bytes(one, other), one.iter().zip(other).take_while(|(a, b)| a == b).count());
        }
    }
}
