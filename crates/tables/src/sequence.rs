//! Sequences: the runs of one age. A flush or merge of many rows writes several runs, called parts, whose keys ascend.

use std::sync::Arc;

use crate::filter::{KeptFilter, PrefixHash};
use crate::run::Run;
use crate::{Blocks, RunMeta, TableError};

/// Runs of one table and window with the same age, in the order of their parts. There is at least one.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Sequence<'a> {
    pub(crate) parts: &'a [Arc<Run>],
}

/// Returns `true` if `next` is the next part of the same sequence as `run`. `next` has to follow `run` in a manifest.
pub(crate) const fn continues(run: &RunMeta, next: &RunMeta) -> bool {
    run.table as u8 == next.table as u8
        && run.window.0 == next.window.0
        && run.age == next.age
        && run.part as u32 + 1 == next.part as u32
}

impl<'a> Sequence<'a> {
    /// Returns the index of the first run of the sequence whose last key is not less than `key`, or the number of runs
    /// if there is none. Fails only if a run that may have the key cannot be read.
    pub(crate) fn part_of(&self, key: &[u8], blocks: &dyn Blocks) -> Result<usize, TableError> {
        let (mut first, mut end) = (0_usize, self.parts.len());
        while first < end {
            let middle = first.midpoint(end);
            let is_less = match self.parts.get(middle).map(|run| run.root(blocks)) {
                Some(Ok(root)) => &*root.last_key < key,
                Some(Err(_)) => return self.readable_part_of(first, key, blocks),
                None => false,
            };
            if is_less { first = middle + 1 } else { end = middle }
        }
        Ok(first)
    }

    /// Returns the same as [`Self::part_of`], but scans the runs from the index `first` on, as a fallback when the
    /// binary search meets an unreadable run. Fails only if the keys of the neighbouring runs show that `key` may be in
    /// an unreadable one.
    fn readable_part_of(&self, first: usize, key: &[u8], blocks: &dyn Blocks) -> Result<usize, TableError> {
        let mut unreadable = None;
        for (part, run) in self.parts.iter().enumerate().skip(first) {
            match run.root(blocks) {
                Err(error) => unreadable = Some(error),
                Ok(root) if &*root.last_key < key => unreadable = None,
                Ok(root) if &*root.first_key <= key => return Ok(part),
                Ok(_) => return unreadable.map_or(Ok(part), Err),
            }
        }
        unreadable.map_or(Ok(self.parts.len()), Err)
    }
}

/// A copy of those parts of a sequence's roots that exclude it from most lookups. The summaries of a vnode lie side by
/// side in memory, whereas each root is a miss of the processor's cache.
#[derive(Debug)]
pub(crate) struct Summary {
    /// Bloom filter of the root, if the sequence is one small run.
    filter: KeptFilter,
    /// [`front`] of the greatest key. Message ids begin with a time, so new ones are greater than those of old runs.
    last_front: u64,
}

impl Summary {
    /// Returns the summary of a sequence, or `None` if its last root has not been read yet.
    pub(crate) fn of(parts: &[Arc<Run>]) -> Option<Self> {
        let root = parts.last()?.known_root()?;
        let filter = if parts.len() == 1 { root.filter.clone() } else { KeptFilter::default() };
        Some(Self { filter, last_front: front(&root.last_key) })
    }

    /// Returns `false` if the sequence certainly has no key with the prefix `prefix` and a [`front`] of at least
    /// `least_front`.
    #[inline]
    pub(crate) fn may_have(&self, least_front: u64, prefix: Option<PrefixHash>) -> bool {
        least_front <= self.last_front && self.filter.may_contain(prefix)
    }
}

/// Returns the first eight bytes of a key as a number, padded with zeros. A greater key never has a smaller front.
pub(crate) fn front(key: &[u8]) -> u64 {
    let mut bytes = [0; 8];
    bytes.iter_mut().zip(key).for_each(|(to, from)| *to = *from);
    u64::from_be_bytes(bytes)
}
