//! Container for users and conversations in memory. Each item has a numbered slot, which is used again after the item
//! was removed.

use std::cmp::Ordering;
use std::fmt;
use std::marker::PhantomData;

/// Reference to an item of a [`Slab`]. It finds nothing after the item was removed, even if its slot is used again.
pub(crate) struct Ref<K> {
    slot: u32,
    /// Serial number that the slab gave the item when it was inserted. It tells the item from earlier and later items
    /// in the same slot.
    generation: u32,
    kind: PhantomData<fn() -> K>,
}

/// Container that stores items in numbered slots and reuses the slots of removed items. `K` is a marker type for its
/// references, so that the compiler rejects a reference to a user where one to a conversation is needed.
#[derive(Debug)]
pub(crate) struct Slab<K, T> {
    slots: Vec<Slot<T>>,
    free: Vec<u32>,
    insertions: u32,
    kind: PhantomData<fn() -> K>,
}

#[derive(Debug)]
struct Slot<T> {
    generation: u32,
    item: Option<T>,
}

impl<K> Ref<K> {
    /// Placeholder reference, for which every look-up returns `None`.
    pub(crate) const NONE: Self = Self { slot: 0, generation: 0, kind: PhantomData };

    /// Returns a number below `count` that stays the same for this item. The numbers of items that were inserted one
    /// after the other are spread evenly (Fibonacci hashing).
    pub(crate) const fn spread(self, count: u64) -> u64 {
        (self.generation.wrapping_mul(0x9e37_79b9) as u64 * count) >> 32
    }

    const fn key(self) -> (u32, u32) {
        (self.slot, self.generation)
    }
}

impl<K> Clone for Ref<K> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<K> Copy for Ref<K> {}

impl<K> PartialEq for Ref<K> {
    fn eq(&self, other: &Self) -> bool {
        self.key() == other.key()
    }
}

impl<K> Eq for Ref<K> {}

impl<K> PartialOrd for Ref<K> {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl<K> Ord for Ref<K> {
    fn cmp(&self, other: &Self) -> Ordering {
        self.key().cmp(&other.key())
    }
}

impl<K> fmt::Debug for Ref<K> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "slot {} generation {}", self.slot, self.generation)
    }
}

impl<K, T> Default for Slab<K, T> {
    fn default() -> Self {
        Self { slots: Vec::new(), free: Vec::new(), insertions: 0, kind: PhantomData }
    }
}

impl<K, T> Slab<K, T> {
    /// Adds an item. Returns `None` if all 2^32 slot numbers are used.
    pub(crate) fn insert(&mut self, item: T) -> Option<Ref<K>> {
        self.insertions = self.insertions.checked_add(1).unwrap_or(1);
        let generation = self.insertions;
        let new = Slot { generation, item: Some(item) };
        let slot = match self.free.pop() {
            Some(slot) => {
                *self.slots.get_mut(slot as usize)? = new;
                slot
            }
            None => {
                let slot = u32::try_from(self.slots.len()).ok()?;
                self.slots.push(new);
                slot
            }
        };
        Some(Ref { slot, generation, kind: PhantomData })
    }

    pub(crate) fn get(&self, at: Ref<K>) -> Option<&T> {
        let slot = self.slots.get(at.slot as usize)?;
        if slot.generation == at.generation { slot.item.as_ref() } else { None }
    }

    pub(crate) fn get_mut(&mut self, at: Ref<K>) -> Option<&mut T> {
        let slot = self.slots.get_mut(at.slot as usize)?;
        if slot.generation == at.generation { slot.item.as_mut() } else { None }
    }

    pub(crate) fn remove(&mut self, at: Ref<K>) -> Option<T> {
        let slot = self.slots.get_mut(at.slot as usize).filter(|slot| slot.generation == at.generation)?;
        let item = slot.item.take()?;
        self.free.push(at.slot);
        Some(item)
    }

    /// Returns all items with their references.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (Ref<K>, &T)> {
        let used = |(slot, Slot { generation, item }): (u32, &'_ Slot<T>)| {
            let at = Ref { slot, generation: *generation, kind: PhantomData };
            item.is_some().then_some(at)
        };
        (0..).zip(&self.slots).filter_map(used).filter_map(|at| Some((at, self.get(at)?)))
    }

    pub(crate) fn len(&self) -> usize {
        self.slots.len() - self.free.len()
    }

    /// Returns the number of slots, used and free. After this many calls of [`Self::next`], every item was visited.
    pub(crate) fn span(&self) -> usize {
        self.slots.len()
    }

    /// Returns a reference to the slot that follows `at`, wrapping around from the last slot to the first. If that slot
    /// is empty, a look-up with the reference returns `None`.
    pub(crate) fn next(&self, at: Ref<K>) -> Ref<K> {
        let following = at.slot.saturating_add(1);
        let slot = if (following as usize) < self.slots.len() { following } else { 0 };
        let generation = self.slots.get(slot as usize).map_or(0, |slot| slot.generation);
        Ref { slot, generation, kind: PhantomData }
    }

    /// Frees the memory of all slots if there is no item.
    pub(crate) fn shrink(&mut self) {
        if self.len() == 0 {
            (self.slots, self.free) = (Vec::new(), Vec::new());
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[derive(Debug)]
    enum Test {}

    #[test]
    fn reference_to_a_removed_item_finds_nothing_although_the_slot_is_used_again() {
        let mut items = Slab::<Test, _>::default();
        let first = items.insert("first").unwrap();
        assert_eq!(items.remove(first), Some("first"));
        let second = items.insert("second").unwrap();
        assert_eq!((items.get(first), items.get(second)), (None, Some(&"second")));
        assert_eq!((items.remove(first), items.len()), (None, 1));
        items.remove(second);
        items.shrink();
        let third = items.insert("third").unwrap();
        assert_eq!((items.get(second), items.get(third)), (None, Some(&"third")));
    }

    #[test]
    fn walk_passes_every_item() {
        let mut items = Slab::<Test, _>::default();
        (0..9_u16).for_each(|number| assert!(items.insert(number).is_some()));
        let (mut at, mut passed) = (Ref::NONE, Vec::new());
        for _ in 0..items.span() {
            at = items.next(at);
            passed.extend(items.get(at).copied());
        }
        passed.sort_unstable();
        assert_eq!(passed, (0..9).collect::<Vec<_>>());
    }
}
