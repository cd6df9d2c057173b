//! New kinds for stored bodies whose kinds are reserved today.
//!
//! In 0.1 applications could use every kind from 2 on. Today a client would try to decrypt kind 2, and rejects the kinds
//! from 240 on. So such bodies keep their bytes, and get a kind that no stored message has.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use iris_types::BodyKind;

/// Kinds that applications may use today.
const FREE: RangeInclusive<u8> = 3..=239;

/// The change of the kind of some stored messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MovedKind {
    pub from: u8,
    pub to: u8,
    pub messages: u64,
    /// `true` if other messages have the kind `to`, too. This happens only if no unused kind is left.
    pub is_shared: bool,
}

/// The new kind of each reserved kind that stored messages have.
#[derive(Debug, Default)]
pub(crate) struct Kinds(BTreeMap<u8, MovedKind>);

impl Kinds {
    /// Chooses the new kinds. `counts` has the number of stored messages of each kind.
    pub(crate) fn new(counts: [u64; 256]) -> Self {
        let mut is_used = counts.map(|count| count > 0);
        let mut moved = BTreeMap::new();
        for (from, messages) in (0..=u8::MAX).zip(counts).filter(|(_, messages)| *messages > 0) {
            let Some(usual) = usual_replacement(from) else { continue };
            // The usual replacements of the other kinds come last.
            let mut candidates = [usual].into_iter().chain((3..223).rev()).chain(FREE);
            let unused = candidates.find(|kind| !is_used[usize::from(*kind)]);
            let to = unused.unwrap_or(usual);
            is_used[usize::from(to)] = true;
            moved.insert(from, MovedKind { from, to, messages, is_shared: unused.is_none() });
        }
        Self(moved)
    }

    pub(crate) fn moved(&self) -> impl Iterator<Item = MovedKind> {
        self.0.values().copied()
    }

    pub(crate) fn convert(&self, kind: u8) -> BodyKind {
        // An inbox can have a message that its conversation has lost with a cut log, so that it was not counted.
        let chosen = self.0.get(&kind).map(|moved| moved.to);
        BodyKind(chosen.or_else(|| usual_replacement(kind)).unwrap_or(kind))
    }
}

/// Returns the kind that replaces a reserved one unless it is in use. `None` if `kind` is not reserved.
const fn usual_replacement(kind: u8) -> Option<u8> {
    match kind {
        2 => Some(223),
        240.. => Some(kind - 16),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    fn kinds(used: &[u8]) -> Kinds {
        Kinds::new(std::array::from_fn(|kind| u64::from(used.contains(&(kind as u8)))))
    }

    #[test]
    fn reserved_kinds_move_and_others_stay() {
        let used = [0, 1, 2, 7, 240, 255];
        assert_eq!(used.map(|kind| kinds(&used).convert(kind).0), [0, 1, 223, 7, 224, 239]);
        let used = [2, 223, 255];
        assert_eq!(used.map(|kind| kinds(&used).convert(kind).0), [222, 223, 239]);
    }

    #[test]
    fn different_kinds_stay_different_while_unused_ones_are_left() {
        let used: Vec<u8> = [0, 1, 2].into_iter().chain(20..=255).collect();
        let kinds = kinds(&used);
        let converted: BTreeSet<u8> = used.iter().map(|kind| kinds.convert(*kind).0).collect();
        assert_eq!(converted.len(), used.len());
        assert!(kinds.moved().all(|moved| FREE.contains(&moved.to) && !moved.is_shared));
    }

    #[test]
    fn kind_is_shared_if_all_are_in_use() {
        let kinds = Kinds::new([1; 256]);
        assert_eq!(kinds.moved().filter(|moved| moved.is_shared && FREE.contains(&moved.to)).count(), 17);
    }
}
