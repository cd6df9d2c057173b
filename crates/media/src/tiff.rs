//! TIFF: copies the pages into an empty file of the same length. So metadata that no directory names any more go, too.

use crate::budget::Budget;
use crate::exif::{Field, Tiff};
use crate::jpeg;
use crate::reader::{Span, write};

const COMPRESSION: usize = 259;
const JPEG_COMPRESSION: usize = 7;
const PHOTOMETRIC_INTERPRETATION: usize = 262;
/// Tags of the offsets and lengths of strips, and of tiles.
const PIXELS: [(usize, usize); 2] = [(273, 279), (324, 325)];

/// A file and its cleaned copy.
struct Copier<'a> {
    file: &'a [u8],
    tiff: Tiff<'a>,
    copy: Vec<u8>,
    budget: Budget,
}

pub(crate) fn cleaned(file: &[u8]) -> Option<Vec<u8>> {
    let tiff = Tiff::new(file)?;
    let header = 0..2 * tiff.offset_width;
    let mut next = tiff.first_directory().filter(|at| *at != 0)?;
    let mut copier = Copier { file, tiff, copy: vec![0; file.len()], budget: Budget::of(file) };
    copier.keep(header)?;
    while next != 0 {
        next = copier.keep_page(next)?;
    }
    Some(copier.copy)
}

impl Copier<'_> {
    fn keep(&mut self, span: Span) -> Option<()> {
        self.budget.spend(span.len())?;
        write(&mut self.copy, span.start, self.file.get(span)?)
    }

    /// Copies the page whose directory is at `at`. Returns the offset of the next directory.
    fn keep_page(&mut self, at: usize) -> Option<usize> {
        let (mut fields, mut next) = self.tiff.directory(at)?;
        self.budget.spend(next.at - at)?;
        if self.is_raw(&fields)? {
            return None;
        }
        fields.retain(|field| describes_pixels(field.tag));
        let mut directory = (fields.len() as u64).to_le_bytes().get(..self.tiff.count_width)?.to_vec();
        if !next.is_little_endian {
            directory.reverse();
        }
        for field in &fields {
            directory.extend(self.file.get(field.entry.clone())?);
            let (values, _) = self.tiff.values(field)?;
            if values.len() > self.tiff.offset_width {
                self.keep(values)?;
            }
        }
        directory.extend(next.clone().take(self.tiff.offset_width)?);
        self.keep_pixels(&fields)?;
        write(&mut self.copy, at, &directory)?;
        next.number(self.tiff.offset_width)
    }

    fn keep_pixels(&mut self, fields: &[Field]) -> Option<()> {
        let is_jpeg = self.tiff.numbers(fields, COMPRESSION)? == [JPEG_COMPRESSION];
        let mut has_pixels = false;
        for (offsets, lengths) in PIXELS {
            let lengths = self.tiff.numbers(fields, lengths)?;
            for (index, offset) in self.tiff.numbers(fields, offsets)?.into_iter().enumerate() {
                let span = self.tiff.reader.moved_to(offset).span(*lengths.get(index)?)?;
                has_pixels = true;
                if is_jpeg && !span.is_empty() {
                    self.budget.spend(span.len())?;
                    write(&mut self.copy, offset, &jpeg::cleaned(self.file.get(span)?)?)?;
                } else {
                    self.keep(span)?;
                }
            }
        }
        has_pixels.then_some(())
    }

    /// Returns `true` for a page of a raw photo, which cannot be developed without its maker's notes.
    fn is_raw(&self, fields: &[Field]) -> Option<bool> {
        // Subdirectories, and the version of DNG.
        let has_raw_tag = fields.iter().any(|field| matches!(field.tag, 330 | 50_706));
        let has_sensor_data =
            matches!(self.tiff.numbers(fields, PHOTOMETRIC_INTERPRETATION)?.first(), Some(32_803 | 34_892));
        let has_old_jpeg = self.tiff.numbers(fields, COMPRESSION)? == [6];
        Some(has_raw_tag || has_sensor_data || has_old_jpeg)
    }
}

const fn describes_pixels(tag: usize) -> bool {
    matches!(
        tag,
        // Size, compression, strips, orientation, resolution, fax options and page number.
        254..=266 | 273 | 274 | 277..=284 | 290..=297
        // Predictor, palette, tiles, inks and the format of samples.
        | 301 | 317..=325 | 332..=336 | 338..=342
        // JPEG tables, YCbCr, depth, the colour profile, and the parameters of LERC.
        | 347 | 529..=532 | 32_995..=32_998 | 34_675 | 50_674
    )
}
