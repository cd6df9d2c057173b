//! Builds B-trees with little code, because browsers have to load it.

/// Replaces `collect` for a `BTreeMap` or a `BTreeSet`. Their `collect` sorts first, which adds a whole sorting algorithm
/// for each type of item to the WebAssembly module.
pub trait CollectTree: Iterator + Sized {
    /// Inserts the items into an empty collection. A later value replaces an earlier one with the same key.
    fn collect_tree<C: Default + Extend<Self::Item>>(self) -> C {
        let mut tree = C::default();
        tree.extend(self);
        tree
    }

    /// Does the same with results, up to the first error.
    fn try_collect_tree<T, E, C: Default + Extend<T>>(self) -> Result<C, E>
    where
        Self: Iterator<Item = Result<T, E>>,
    {
        let mut tree = C::default();
        for item in self {
            tree.extend([item?]);
        }
        Ok(tree)
    }
}

impl<I: Iterator> CollectTree for I {}
