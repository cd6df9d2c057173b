//! The seqs of a conversation that restores of its cell have lost. Other cells have seen them, so they are not given out
//! again, and the history leaves them out.
//!
//! Layout: number of ranges, each: first seq, last seq.

use bytes::Bytes;
use iris_types::Seq;

use crate::codec::{Malformed, Reader, put_varint};

/// Ascending ranges of seqs without messages, each as its first and last seq.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LostSeqs(Vec<(Seq, Seq)>);

impl LostSeqs {
    /// Adds the seqs behind `kept`, up to `last`. All others have to be at most `kept`.
    pub fn add(&mut self, kept: Seq, last: Seq) {
        self.0.push((Seq(kept.0.saturating_add(1)), last));
    }

    /// Returns the parts of the ascending `ranges` that are not lost.
    #[must_use]
    pub fn take_out_of(&self, ranges: &[(Seq, Seq)]) -> Vec<(Seq, Seq)> {
        let mut left = Vec::new();
        for &(mut first, last) in ranges {
            for &(lost_first, lost_last) in self.0.iter().take_while(|(lost_first, _)| *lost_first <= last) {
                if first < lost_first {
                    left.push((first, Seq(lost_first.0 - 1)));
                }
                first = first.max(Seq(lost_last.0.saturating_add(1)));
            }
            if first <= last {
                left.push((first, last));
            }
        }
        left
    }

    #[must_use]
    pub fn encode(&self) -> Bytes {
        let mut bytes = Vec::new();
        put_varint(&mut bytes, self.0.len() as u64);
        for (first, last) in &self.0 {
            put_varint(&mut bytes, first.0);
            put_varint(&mut bytes, last.0);
        }
        bytes.into()
    }

    /// Reads the row.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn decode(value: Bytes) -> Result<Self, Malformed> {
        let mut reader = Reader::new(value, "lost seqs");
        let mut ranges = Vec::new();
        let mut before = Seq::ZERO;
        for _ in 0..reader.count()? {
            let first = reader.seq()?;
            let last = reader.seq()?;
            if first <= before || last < first {
                return Err(reader.malformed());
            }
            ranges.push((first, last));
            before = last;
        }
        reader.tagged().end()?;
        Ok(Self(ranges))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn exactly_the_lost_seqs_are_taken_out_of_any_range() {
        let mut lost = LostSeqs::default();
        for (kept, last) in [(0, 1), (3, 5), (5, 6), (8, 9)] {
            lost.add(Seq(kept), Seq(last));
        }
        assert_eq!(LostSeqs::decode(lost.encode()), Ok(lost.clone()));
        for (first, last) in (1..=11).flat_map(|first| (first..=11).map(move |last| (first, last))) {
            let left = lost.take_out_of(&[(Seq(first), Seq(last))]);
            assert!(left.iter().all(|(first, last)| first <= last));
            let seqs = Vec::from_iter(left.iter().flat_map(|(first, last)| first.0..=last.0));
            let expected = (first..=last).filter(|seq| [2, 3, 7, 8, 10, 11].contains(seq));
            assert_eq!(seqs, Vec::from_iter(expected));
        }
    }

    #[test]
    fn ranges_that_do_not_ascend_are_malformed() {
        for bytes in [&[1, 0, 1][..], &[1, 3, 2], &[2, 1, 4, 4, 5]] {
            assert!(LostSeqs::decode(Bytes::copy_from_slice(bytes)).is_err(), "{bytes:?}");
        }
    }
}
