//! The order of this client's reads.

/// A point in the order of this client's reads. It tells if an answer is at least as new as some event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Moment(u64);

impl Moment {
    /// The start of the client.
    pub(crate) const START: Self = Self(0);

    /// Advances the count for a read that begins now, and returns the moment of that read.
    pub(super) const fn next(&mut self) -> Self {
        self.0 += 1;
        *self
    }
}
