//! Bounds the work on a file whose offsets form loops, or name the same bytes many times.

use iris_types::limits::FILE_BYTES_MAX;

/// Maximum number of entries of one list, such as the boxes in a box. It keeps the list smaller than the largest file.
pub(crate) const PARTS_MAX: usize = FILE_BYTES_MAX as usize / 256;
/// Number of times that each byte may be visited through offsets. An intact file needs one.
const PASSES: usize = 4;

/// The bytes that may still be visited through offsets.
pub(crate) struct Budget(usize);

impl Budget {
    pub(crate) const fn of(file: &[u8]) -> Self {
        Self(file.len().saturating_mul(PASSES))
    }

    /// Counts a visit. An empty one counts as one byte.
    pub(crate) fn spend(&mut self, bytes: usize) -> Option<()> {
        self.0 = self.0.checked_sub(bytes.max(1))?;
        Some(())
    }
}

/// Appends to a list, unless it is full.
pub(crate) fn push<T>(list: &mut Vec<T>, part: T) -> Option<()> {
    (list.len() < PARTS_MAX).then(|| list.push(part))
}
