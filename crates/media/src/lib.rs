//! Removes the location from pictures and videos, without decoding them.
//!
//! A location can be in Exif, XMP, IPTC, a maker's notes, a comment, a preview or an appended video. So each module keeps the
//! parts of its container that a viewer needs, including orientation and colours, and drops the others. Containers with
//! offsets keep their length: their metadata are overwritten.
//!
//! [`is_media`] recognises a file by its bytes, and [`without_metadata`] cleans it. Time and memory are linear in its size, and
//! nothing is recursive. Inside the crate, `None` means that the file is damaged or has a part that is not understood.
//!
//! This crate does not decode frames, and does not find what somebody hides in a file on purpose.

#![forbid(unsafe_code)]
#![deny(clippy::indexing_slicing, clippy::panic)]

mod boxes;
mod budget;
mod exif;
mod format;
mod frames;
mod gif;
mod heif;
mod iso;
mod jpeg;
mod matroska;
mod movie;
mod png;
mod reader;
mod riff;
mod tiff;

use iris_types::limits::FILE_BYTES_MAX;

use crate::format::Format;

/// Number of bytes at the start of a file by which it is recognised.
pub const SIGNATURE_BYTES: usize = 512;

/// A picture or video is damaged, too large, or of a kind whose metadata cannot be told from its content.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the metadata of this picture or video cannot be removed")]
pub struct Unremovable;

/// Returns `true` if a file that begins with `start` can be a picture or video with metadata.
#[must_use]
pub fn is_media(start: &[u8]) -> bool {
    Format::of(start).is_some()
}

/// Returns a picture or video without its metadata, and any other file unchanged. The result is never longer.
///
/// # Errors
/// [`Unremovable`] if a location could remain.
pub fn without_metadata(mut file: Vec<u8>) -> Result<Vec<u8>, Unremovable> {
    let Some(format) = Format::of(&file) else { return Ok(file) };
    if file.len() as u64 > FILE_BYTES_MAX {
        return Err(Unremovable);
    }
    let cleaned = match format {
        Format::Jpeg => jpeg::cleaned(&file),
        Format::Png => png::cleaned(&file),
        Format::Gif => gif::cleaned(&file),
        Format::WebP => riff::cleaned_webp(&file),
        Format::Tiff => tiff::cleaned(&file),
        Format::Avi => riff::clean_avi(&mut file).map(|()| file),
        Format::Iso => iso::clean(&mut file).map(|()| file),
        Format::BoxedJpeg => iso::clean_boxed_jpeg(&mut file).map(|()| file),
        Format::Matroska => matroska::clean(&mut file).map(|()| file),
        Format::Unsupported => None,
    };
    cleaned.ok_or(Unremovable)
}
