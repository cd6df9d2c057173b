//! Reads and writes fields, with every bound checked.

use std::ops::Range;

/// Positions in a file.
pub(crate) type Span = Range<usize>;

/// A cursor in a file. Numbers are big-endian by default.
#[derive(Clone)]
pub(crate) struct Reader<'a> {
    bytes: &'a [u8],
    pub(crate) at: usize,
    pub(crate) is_little_endian: bool,
}

impl<'a> Reader<'a> {
    pub(crate) const fn new(bytes: &'a [u8]) -> Self {
        Self { bytes, at: 0, is_little_endian: false }
    }

    /// Returns a reader of a part of a file. Its positions count from the start of the file.
    pub(crate) fn within(file: &'a [u8], span: &Span) -> Option<Self> {
        Some(Self::new(file.get(..span.end)?).moved_to(span.start))
    }

    pub(crate) const fn moved_to(&self, at: usize) -> Self {
        Self { at, ..*self }
    }

    pub(crate) fn rest(&self) -> &'a [u8] {
        self.bytes.get(self.at..).unwrap_or_default()
    }

    /// Returns the bytes from `start` up to the cursor.
    pub(crate) fn since(&self, start: usize) -> Option<&'a [u8]> {
        self.bytes.get(start..self.at)
    }

    pub(crate) fn take(&mut self, length: usize) -> Option<&'a [u8]> {
        let taken = self.rest().get(..length)?;
        self.at += length;
        Some(taken)
    }

    /// Skips `length` bytes, and returns their positions.
    pub(crate) fn span(&mut self, length: usize) -> Option<Span> {
        let start = self.at;
        self.take(length).map(|_| start..self.at)
    }

    pub(crate) fn byte(&mut self) -> Option<u8> {
        self.take(1)?.first().copied()
    }

    /// Reads a four-character code.
    pub(crate) fn code(&mut self) -> Option<[u8; 4]> {
        self.take(4)?.try_into().ok()
    }

    /// Reads an unsigned number of `width` bytes.
    pub(crate) fn number(&mut self, width: usize) -> Option<usize> {
        let mut digits = self.take(width)?.iter();
        let append = |number: usize, digit: &u8| Some(number.checked_mul(256)? | usize::from(*digit));
        if self.is_little_endian { digits.try_rfold(0, append) } else { digits.try_fold(0, append) }
    }
}

/// Overwrites the bytes from `at` on.
pub(crate) fn write(file: &mut [u8], at: usize, bytes: &[u8]) -> Option<()> {
    file.get_mut(at..)?.get_mut(..bytes.len())?.copy_from_slice(bytes);
    Some(())
}

pub(crate) fn zero(file: &mut [u8], span: &Span) -> Option<()> {
    file.get_mut(span.clone())?.fill(0);
    Some(())
}
