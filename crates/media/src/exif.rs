//! Reads the directories of TIFF, which Exif uses too, and reduces Exif data to their orientation.

use crate::budget::push;
use crate::reader::{Reader, Span};

/// Prefix of Exif data in a JPEG. Some programs write it in other containers, too.
pub(crate) const PREFIX: &[u8] = b"Exif\0\0";
/// Exif data without a field.
pub(crate) const EMPTY: &[u8] = b"MM\0*\0\0\0\x08\0\0\0\0\0\0";
const ORIENTATION: usize = 274;

/// A TIFF or BigTIFF structure.
pub(crate) struct Tiff<'a> {
    pub(crate) reader: Reader<'a>,
    /// Bytes of an offset. The first directory's offset is at this position, too.
    pub(crate) offset_width: usize,
    /// Bytes of the number of a directory's fields.
    pub(crate) count_width: usize,
}

/// An entry of a directory.
pub(crate) struct Field {
    pub(crate) tag: usize,
    pub(crate) entry: Span,
}

impl<'a> Tiff<'a> {
    pub(crate) fn new(bytes: &'a [u8]) -> Option<Self> {
        let mut reader = Reader::new(bytes);
        reader.is_little_endian = reader.take(2)? == b"II";
        match reader.number(2)? {
            42 => Some(Self { reader, offset_width: 4, count_width: 2 }),
            43 => Some(Self { reader, offset_width: 8, count_width: 8 }),
            _ => None,
        }
    }

    pub(crate) fn first_directory(&self) -> Option<usize> {
        self.reader.moved_to(self.offset_width).number(self.offset_width)
    }

    /// Returns the fields of a directory, and a reader at the offset of the next one.
    pub(crate) fn directory(&self, at: usize) -> Option<(Vec<Field>, Reader<'a>)> {
        let mut reader = self.reader.moved_to(at);
        let mut fields = Vec::new();
        for _ in 0..reader.number(self.count_width)? {
            let tag = reader.clone().number(2)?;
            push(&mut fields, Field { tag, entry: reader.span(4 + 2 * self.offset_width)? })?;
        }
        Some((fields, reader))
    }

    /// Returns the place of a field's values, and the bytes of each. Short values are in the entry itself.
    pub(crate) fn values(&self, field: &Field) -> Option<(Span, usize)> {
        let mut reader = self.reader.moved_to(field.entry.start + 2);
        let width = match reader.number(2)? {
            1 | 2 | 6 | 7 => 1,
            3 | 8 => 2,
            4 | 9 | 11 | 13 => 4,
            5 | 10 | 12 | 16..=18 => 8,
            _ => return None,
        };
        let length = reader.number(self.offset_width)?.checked_mul(width)?;
        if length > self.offset_width {
            reader.at = reader.number(self.offset_width)?;
        }
        Some((reader.span(length)?, width))
    }

    /// Returns the values of the field with this tag. A missing field has none.
    pub(crate) fn numbers(&self, fields: &[Field], tag: usize) -> Option<Vec<usize>> {
        let mut numbers = Vec::new();
        if let Some(field) = fields.iter().find(|field| field.tag == tag) {
            let (span, width) = self.values(field)?;
            for at in span.step_by(width) {
                push(&mut numbers, self.reader.moved_to(at).number(width)?)?;
            }
        }
        Some(numbers)
    }
}

/// Returns Exif data that have only the orientation of `exif`, and are no longer. `None` if it has no readable orientation.
pub(crate) fn only_orientation(exif: &[u8]) -> Option<Vec<u8>> {
    let exif = exif.strip_prefix(PREFIX).unwrap_or(exif);
    let tiff = Tiff::new(exif)?;
    let (fields, _) = tiff.directory(tiff.first_directory()?)?;
    let orientation = u8::try_from(*tiff.numbers(&fields, ORIENTATION)?.first()?).ok()?;
    // The header, and a directory with one field of one 16-bit number.
    let mut reduced = b"MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01".to_vec();
    reduced.extend([0, orientation, 0, 0, 0, 0, 0, 0]);
    // Some programs omit the offset of the next directory.
    reduced.truncate(exif.len());
    Some(reduced)
}
