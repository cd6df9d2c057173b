//! Prepares a picture for sending: makes a thumbnail, and turns a photo upright and encodes it again without its metadata.

use std::io::Cursor;

use image::codecs::jpeg::JpegEncoder;
use image::codecs::png::PngEncoder;
use image::metadata::Orientation;
use image::{
    DynamicImage, ImageDecoder as _, ImageEncoder, ImageError, ImageFormat, ImageReader, ImageResult, Rgb,
    RgbImage,
};
use iris_media::without_metadata;
use iris_types::limits::{PICTURE_PIXELS_MAX, THUMBNAIL_BYTES_MAX};

use super::error::TransferError;

const PHOTO_QUALITY: u8 = 88;
const THUMBNAIL_QUALITY: u8 = 60;
/// Lengths of a thumbnail's longer side, in the order in which they are tried. The last one fits even for noise.
const THUMBNAIL_SIDES: [u32; 3] = [320, 200, 96];

/// A picture that is ready to be sent.
pub(super) struct Picture {
    /// The new encoding. `None` if the picture keeps its bytes, and with them its animation and its gamma.
    pub(super) bytes: Option<Vec<u8>>,
    pub(super) format: ImageFormat,
    pub(super) width: u32,
    pub(super) height: u32,
    /// A JPEG of at most [`THUMBNAIL_BYTES_MAX`].
    pub(super) thumbnail: Option<Vec<u8>>,
}

/// Returns the format of a file that begins with `start`, `None` unless it is one of the four that clients show.
pub(super) fn format_of(start: &[u8]) -> Option<ImageFormat> {
    image::guess_format(start).ok().filter(ImageFormat::reading_enabled)
}

/// Decodes a picture. A JPEG is encoded again. So is a PNG or WebP that has to be turned, or whose metadata cannot be removed
/// otherwise: as PNG if it was one or has transparency, else as JPEG. Blocks.
pub(super) fn prepare(original: &[u8], format: ImageFormat) -> Result<Picture, TransferError> {
    let mut decoder =
        ImageReader::with_format(Cursor::new(original), format).into_decoder().map_err(undecodable)?;
    let (width, height) = decoder.dimensions();
    if u64::from(width) * u64::from(height) > PICTURE_PIXELS_MAX {
        return Err(TransferError::TooManyPixels);
    }
    let orientation = decoder.orientation().map_err(undecodable)?;
    // A profile for another colour model, such as CMYK, does not describe the decoded pixels.
    let is_for_rgb = |profile: &Vec<u8>| profile.get(16..20) == Some(b"RGB ");
    let profile = decoder.icc_profile().ok().flatten().filter(is_for_rgb);
    let mut image = DynamicImage::from_decoder(decoder).map_err(undecodable)?;
    image.apply_orientation(orientation);

    let keeps_bytes = match format {
        ImageFormat::Jpeg => false,
        ImageFormat::Gif => true,
        _ => orientation == Orientation::NoTransforms && without_metadata(original.to_vec()).is_ok(),
    };
    let mut encoded = Vec::new();
    let format = match format {
        _ if keeps_bytes => format,
        _ if format == ImageFormat::Png || image.has_alpha() => {
            encode(&image, PngEncoder::new(&mut encoded), profile).map_err(undecodable)?;
            ImageFormat::Png
        }
        _ => {
            let encoder = JpegEncoder::new_with_quality(&mut encoded, PHOTO_QUALITY);
            encode(&image, encoder, profile).map_err(undecodable)?;
            ImageFormat::Jpeg
        }
    };
    Ok(Picture {
        bytes: (!keeps_bytes).then_some(encoded),
        format,
        width: image.width(),
        height: image.height(),
        thumbnail: thumbnail(&image).map_err(undecodable)?,
    })
}

fn encode(image: &DynamicImage, mut encoder: impl ImageEncoder, profile: Option<Vec<u8>>) -> ImageResult<()> {
    if let Some(profile) = profile {
        encoder.set_icc_profile(profile).map_err(ImageError::Unsupported)?;
    }
    image.write_with_encoder(encoder)
}

fn thumbnail(image: &DynamicImage) -> ImageResult<Option<Vec<u8>>> {
    for side in THUMBNAIL_SIDES {
        let side = side.min(image.width().max(image.height()));
        let mut bytes = Vec::new();
        JpegEncoder::new_with_quality(&mut bytes, THUMBNAIL_QUALITY)
            .encode_image(&on_white(&image.thumbnail(side, side)))?;
        if bytes.len() <= THUMBNAIL_BYTES_MAX {
            return Ok(Some(bytes));
        }
    }
    Ok(None)
}

/// Returns the picture in front of a white background, because a JPEG has no transparency.
fn on_white(image: &DynamicImage) -> RgbImage {
    let image = image.to_rgba8();
    RgbImage::from_fn(image.width(), image.height(), |x, y| {
        let [red, green, blue, alpha] = image.get_pixel(x, y).0;
        let blend = |value: u8| 255 - (u16::from(255 - value) * u16::from(alpha) / 255) as u8;
        Rgb([red, green, blue].map(blend))
    })
}

fn undecodable(error: ImageError) -> TransferError {
    match error {
        ImageError::Limits(_) => TransferError::TooManyPixels,
        _ => TransferError::Undecodable,
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use image::{Rgba, RgbaImage};

    use super::*;

    fn prepared(bytes: &[u8]) -> Result<Picture, TransferError> {
        prepare(bytes, format_of(bytes).unwrap())
    }

    fn encoded(image: impl Into<DynamicImage>, format: ImageFormat) -> Vec<u8> {
        let mut bytes = Vec::new();
        image.into().write_to(Cursor::new(&mut bytes), format).unwrap();
        bytes
    }

    #[test]
    fn rotated_photo_is_turned_upright_and_loses_its_metadata() {
        // One field, the orientation 6: turn right. Other bytes stand for the location.
        let exif = b"MM\0\x2a\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0 52.52N 13.40E";
        let dark_on_the_left = RgbImage::from_fn(32, 16, |x, _| Rgb([if x < 16 { 0 } else { 255 }; 3]));
        let mut photo = Vec::new();
        let mut encoder = JpegEncoder::new(&mut photo);
        encoder.set_exif_metadata(exif.to_vec()).unwrap();
        encoder.encode_image(&dark_on_the_left).unwrap();
        let has = |bytes: &[u8], part: &[u8]| bytes.windows(part.len()).any(|window| window == part);
        assert!(has(&photo, b"52.52N"));

        let picture = prepared(&photo).unwrap();
        assert_eq!((picture.format, picture.width, picture.height), (ImageFormat::Jpeg, 16, 32));
        for bytes in [picture.bytes.unwrap(), picture.thumbnail.unwrap()] {
            assert!(!has(&bytes, b"52.52N") && !has(&bytes, b"Exif"));
            let image = image::load_from_memory(&bytes).unwrap().into_rgb8();
            assert!(image.get_pixel(8, 2).0[0] < 32 && image.get_pixel(8, 29).0[0] > 224);
        }
    }

    #[test]
    fn transparency_is_white_in_the_thumbnail() {
        let clear = RgbaImage::from_pixel(8, 8, Rgba([0; 4]));
        let picture = prepared(&encoded(clear, ImageFormat::WebP)).unwrap();
        let thumbnail = image::load_from_memory(&picture.thumbnail.unwrap()).unwrap().into_rgb8();
        assert!(thumbnail.get_pixel(4, 4).0[0] > 250);
    }

    #[test]
    fn formats_that_can_move_keep_their_bytes() {
        for format in [ImageFormat::Gif, ImageFormat::WebP, ImageFormat::Png] {
            let picture = prepared(&encoded(RgbaImage::new(3, 2), format)).unwrap();
            assert!(picture.bytes.is_none() && picture.thumbnail.is_some());
            assert_eq!((picture.format, picture.width, picture.height), (format, 3, 2));
        }
    }

    #[test]
    fn png_without_its_end_is_encoded_again() {
        let png = encoded(RgbImage::new(8, 8), ImageFormat::Png);
        assert!(prepared(&png[..png.len() - 4]).unwrap().bytes.is_some());
    }

    #[test]
    fn cut_and_huge_pictures_are_refused() {
        let png = encoded(RgbImage::new(8, 8), ImageFormat::Png);
        assert!(matches!(prepared(&png[..png.len() / 2]), Err(TransferError::Undecodable)));
        let mut gif = encoded(RgbaImage::new(3, 2), ImageFormat::Gif);
        // Width and height of the screen.
        gif[6..10].fill(0x7f);
        assert!(matches!(prepared(&gif), Err(TransferError::TooManyPixels)));
    }

    #[test]
    fn markup_and_other_formats_are_no_pictures() {
        for start in [&b"<svg xmlns="[..], b"<html>", b"BM is a car maker", b"II*\0", b""] {
            assert_eq!(format_of(start), None);
        }
    }
}
