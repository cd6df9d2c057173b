//! JPEG: keeps the segments of the first picture. Phones append previews and the video of a motion photo behind it.

use crate::exif;
use crate::reader::Reader;

const START_OF_SCAN: u8 = 0xda;
const END_OF_IMAGE: u8 = 0xd9;
const APP1: u8 = 0xe1;

pub(crate) fn cleaned(file: &[u8]) -> Option<Vec<u8>> {
    let mut reader = Reader::new(file);
    let mut kept = Vec::with_capacity(file.len());
    kept.extend(reader.take(2).filter(|start| start == b"\xff\xd8")?);
    // Viewers show a picture whose end is missing.
    while !reader.rest().is_empty() {
        let marker = marker(&mut reader)?;
        if marker == END_OF_IMAGE {
            kept.extend([0xff, marker]);
            break;
        }
        let length = reader.number(2)?.checked_sub(2)?;
        let body = reader.take(length)?;
        match marker {
            // Frames, tables and scans.
            0xc0..=0xcf | 0xda..=0xdf => append(&mut kept, marker, body)?,
            // Resolution and colours.
            0xe0 if body.starts_with(b"JFIF\0") => append(&mut kept, marker, body)?,
            0xe2 if body.starts_with(b"ICC_PROFILE\0") => append(&mut kept, marker, body)?,
            0xee if body.starts_with(b"Adobe") => append(&mut kept, marker, body)?,
            APP1 if body.starts_with(exif::PREFIX) => {
                if let Some(reduced) = exif::only_orientation(body) {
                    append(&mut kept, marker, &[exif::PREFIX, &reduced].concat())?;
                }
            }
            // Other data of applications, and comments.
            0xe0..=0xef | 0xfe => {}
            _ => return None,
        }
        if marker == START_OF_SCAN {
            kept.extend(reader.take(scan_length(reader.rest()))?);
        }
    }
    Some(kept)
}

/// Reads a marker and the fill bytes before it.
fn marker(reader: &mut Reader<'_>) -> Option<u8> {
    let fill = reader.rest().iter().position(|byte| *byte != 0xff).filter(|fill| *fill > 0)?;
    reader.take(fill)?;
    reader.byte()
}

/// Returns the number of bytes before the next marker that is no restart marker.
fn scan_length(bytes: &[u8]) -> usize {
    bytes.windows(2).position(|pair| matches!(pair, [0xff, 0x01..=0xcf | 0xd8..=0xfe])).unwrap_or(bytes.len())
}

fn append(kept: &mut Vec<u8>, marker: u8, body: &[u8]) -> Option<()> {
    kept.extend([0xff, marker]);
    kept.extend(u16::try_from(body.len() + 2).ok()?.to_be_bytes());
    kept.extend(body);
    Some(())
}
