//! Ids of stored objects.

use std::fmt;

macro_rules! name {
    ($(#[$doc:meta])* $name:ident) => {
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub struct $name(pub [u8; 16]);

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.iter().try_for_each(|byte| write!(f, "{byte:02x}"))
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, "{}({self})", stringify!($name))
            }
        }
    };
}

name! {
    /// Id of a commit log: random, and never used again.
    LogId
}
name! {
    /// Unique id of a chunk in a log. After an append in doubt, the worker compares it with the id in the log to learn
    /// if its chunk was written.
    ChunkId
}
name! {
    /// Id of a run: random, and never used again.
    RunName
}

/// Place of a block in a run, not counting the bytes that encryption adds to blocks. See [`BlockRef::with_overhead`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BlockRef {
    pub run: RunName,
    /// Number of the block in its run. The first is 0.
    pub number: u32,
    /// Total length in bytes of the blocks before this one.
    pub offset: u64,
    pub length: u32,
}

impl BlockRef {
    /// Returns the offset and length that the block has in storage, if `overhead` bytes are added to every block of the
    /// run, as encryption does.
    #[must_use]
    pub fn with_overhead(self, overhead: u32) -> Self {
        let offset = self.offset.saturating_add(u64::from(self.number) * u64::from(overhead));
        Self { offset, length: self.length.saturating_add(overhead), ..self }
    }

    /// Returns `true` if `other` is the next block of the same run.
    #[must_use]
    pub fn is_before(&self, other: &Self) -> bool {
        self.run == other.run
            && self.number.checked_add(1) == Some(other.number)
            && self.offset.checked_add(u64::from(self.length)) == Some(other.offset)
    }
}
