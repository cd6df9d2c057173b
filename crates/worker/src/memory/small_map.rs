//! A map for few items, of which every user in memory has one.

/// Number of items whose room a removal never frees, because new items usually follow it.
const ROOM_KEPT: usize = 32; // layout

/// A map in a sorted list. A `BTreeMap` makes room for eleven items at its first insertion, and this one for one. An
/// insertion moves all greater items, so the number of items needs a small bound.
#[derive(Debug)]
pub(crate) struct SmallMap<K, V>(Vec<(K, V)>);

impl<K, V> Default for SmallMap<K, V> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<K: Ord, V> SmallMap<K, V> {
    pub(crate) const fn len(&self) -> usize {
        self.0.len()
    }

    pub(crate) fn contains_key(&self, key: &K) -> bool {
        self.search(key).is_ok()
    }

    pub(crate) fn get(&self, key: &K) -> Option<&V> {
        let index = self.search(key).ok()?;
        self.0.get(index).map(|(_, value)| value)
    }

    pub(crate) fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        let index = self.search(key).ok()?;
        self.0.get_mut(index).map(|(_, value)| value)
    }

    /// Adds an item, or replaces the one with the same key.
    pub(crate) fn insert(&mut self, key: K, value: V) {
        match self.search(&key) {
            Ok(index) => self.0[index] = (key, value),
            Err(index) => {
                if self.0.len() == self.0.capacity() {
                    self.0.reserve_exact(self.0.len().max(1));
                }
                self.0.insert(index, (key, value));
            }
        }
    }

    /// Removes the items for which `keeps` returns `false`. Frees memory if few remain.
    pub(crate) fn retain(&mut self, mut keeps: impl FnMut(&K, &V) -> bool) {
        self.0.retain(|(key, value)| keeps(key, value));
        self.0.shrink_to(ROOM_KEPT.max(2 * self.0.len()));
    }

    pub(crate) fn clear(&mut self) {
        self.0 = Vec::new();
    }

    fn search(&self, key: &K) -> Result<usize, usize> {
        self.0.binary_search_by(|(other, _)| other.cmp(key))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    #[test]
    fn map_has_the_items_of_a_tree_after_the_same_changes() {
        let mut map = SmallMap::default();
        let mut tree = BTreeMap::new();
        for step in 0..1_000_u32 {
            let key = step * step % 37;
            map.insert(key, step);
            tree.insert(key, step);
            if step % 50 == 49 {
                map.retain(|_, value| value % 3 == 0);
                tree.retain(|_, value| *value % 3 == 0);
            }
            assert_eq!(map.len(), tree.len());
            assert!((0..37).all(|key| map.get(&key) == tree.get(&key)), "step {step}");
        }
    }

    #[test]
    fn room_follows_the_number_of_items() {
        let mut map = SmallMap::default();
        map.insert(1, 1);
        assert_eq!(map.0.capacity(), 1);
        (2..100).for_each(|key| map.insert(key, key));
        map.retain(|key, _| *key == 1);
        assert_eq!(map.0.capacity(), ROOM_KEPT);
    }
}
