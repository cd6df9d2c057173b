//! Comparison of keys. Keys are short and a merge compares each several times, so the call of the C library's `memcmp`
//! would cost more than the comparison.

use std::cmp::Ordering;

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
        let mut keys: Vec<Vec<u8>> = (0..20).map(|length| vec![7; length]).collect();
        for (place, byte) in (0..19).flat_map(|place| [0, 6, 8, 255].map(|byte| (place, byte))) {
            keys.push([&[7; 19][..place], &[byte]].concat());
            keys.push([&[7; 19][..place], &[byte], &[7; 19][place..]].concat());
        }
        for (one, other) in keys.iter().flat_map(|one| keys.iter().map(move |other| (one, other))) {
            assert_eq!(compare(one, other), one.cmp(other));
            assert_eq!(shared_bytes(one, other), one.iter().zip(other).take_while(|(a, b)| a == b).count());
        }
    }
}
