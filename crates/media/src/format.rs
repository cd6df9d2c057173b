//! Recognises a container by its first bytes, because names and claimed types are often wrong or missing.

use crate::SIGNATURE_BYTES;

/// A container of pictures or videos that can hold a location.
#[derive(Clone, Copy)]
pub(crate) enum Format {
    Jpeg,
    Png,
    Gif,
    WebP,
    Tiff,
    Avi,
    /// HEIC, AVIF, MP4, 3GP and QuickTime.
    Iso,
    /// JPEG XL and JPEG 2000.
    BoxedJpeg,
    /// Matroska and WebM.
    Matroska,
    Unsupported,
}

/// Offsets and bytes that identify a format. The first match counts.
const SIGNATURES: &[(usize, &[u8], Format)] = &[
    (0, b"\xff\xd8\xff", Format::Jpeg),
    (0, b"\x89PNG\r\n\x1a\n", Format::Png),
    (0, b"GIF87a", Format::Gif),
    (0, b"GIF89a", Format::Gif),
    (0, b"II*\0", Format::Tiff),
    (0, b"MM\0*", Format::Tiff),
    (0, b"II+\0", Format::Tiff),
    (0, b"MM\0+", Format::Tiff),
    (0, b"\0\0\0\x0cJXL ", Format::BoxedJpeg),
    (0, b"\0\0\0\x0cjP  ", Format::BoxedJpeg),
    (0, b"\x1a\x45\xdf\xa3", Format::Matroska),
    // Raw photos of Canon, Fujifilm, Minolta, Olympus, Panasonic and Sigma. Most others are TIFF.
    (4, b"ftypcrx ", Format::Unsupported),
    (0, b"FUJIFILMCCD-RAW", Format::Unsupported),
    (0, b"IIRO\x08\0", Format::Unsupported),
    (0, b"IIRS\x08\0", Format::Unsupported),
    (0, b"MMOR\0\0", Format::Unsupported),
    (0, b"\0MRM", Format::Unsupported),
    (0, b"FOVb", Format::Unsupported),
    (6, b"HEAPCCDR", Format::Unsupported),
    (0, b"IIU\0", Format::Unsupported),
    // Photoshop, JPEG XR, Flash Video, Windows Media and MXF.
    (0, b"8BPS\0", Format::Unsupported),
    (0, b"II\xbc\x01", Format::Unsupported),
    (0, b"FLV\x01", Format::Unsupported),
    (0, b"\x30\x26\xb2\x75\x8e\x66\xcf\x11", Format::Unsupported),
    (0, b"\x06\x0e\x2b\x34\x02\x05\x01\x01", Format::Unsupported),
];

impl Format {
    pub(crate) fn of(start: &[u8]) -> Option<Self> {
        let has = |at: usize, bytes: &[u8]| start.get(at..).is_some_and(|rest| rest.starts_with(bytes));
        if let Some((.., format)) = SIGNATURES.iter().find(|(at, bytes, _)| has(*at, bytes)) {
            return Some(*format);
        }
        // Camcorders write the location into the frames of an MPEG transport stream. Its packets have 188 or 192 bytes.
        let has_packets = |at: usize, length: usize| {
            let starts = [at, at + length, at + 2 * length];
            // The second byte has a flag and the high bits of a stream's number. A text has none of these behind a G.
            let is_binary = |at: &usize| matches!(start.get(at + 1), Some(0x00..=0x08 | 0x0e..=0x1f | b'@'));
            starts.iter().all(|at| has(*at, b"G")) && starts.iter().any(is_binary)
        };
        match (start.get(..4)?, start.get(4..8)?, start.get(8..12)?) {
            (b"RIFF", _, b"WEBP") => Some(Self::WebP),
            (b"RIFF", _, b"AVI ") => Some(Self::Avi),
            (b"OggS", ..) => start
                .windows(7)
                .take(SIGNATURE_BYTES)
                .any(|bytes| bytes == b"\x80theora")
                .then_some(Self::Unsupported),
            (_, b"ftyp", b"M4A " | b"M4B " | b"M4P ") => None,
            // The high byte of a box's size is no character, so a text like "Get free tea" does not match.
            ([0..=8, ..], b"ftyp" | b"moov" | b"mdat" | b"wide" | b"free" | b"skip" | b"pnot", _) => {
                Some(Self::Iso)
            }
            _ => (has_packets(0, 188) || has_packets(4, 192)).then_some(Self::Unsupported),
        }
    }
}
