//! GIF: keeps the frames with their timing, and drops comments and XMP.

use crate::reader::Reader;

/// Beginnings of the extensions for timing, drawn text, repetition and the colour profile.
const KEPT: &[&[u8]] =
    &[b"\xf9", b"\x01", b"\xff\x0bNETSCAPE2.0", b"\xff\x0bANIMEXTS1.0", b"\xff\x0bICCRGBG1012"];
const EXTENSION: u8 = b'!';
const FRAME: u8 = b',';
const TRAILER: u8 = b';';

pub(crate) fn cleaned(file: &[u8]) -> Option<Vec<u8>> {
    let mut reader = Reader::new(file);
    let flags = *reader.take(13)?.get(10)?;
    reader.take(palette_length(flags))?;
    let mut kept = reader.since(0)?.to_vec();
    // Viewers need no trailer.
    while let Some(introducer) = reader.byte() {
        let start = reader.at - 1;
        let is_kept = match introducer {
            EXTENSION => KEPT.iter().any(|kind| reader.rest().starts_with(kind)),
            FRAME => {
                let flags = *reader.take(9)?.last()?;
                reader.take(palette_length(flags))?;
                true
            }
            TRAILER => {
                kept.push(TRAILER);
                break;
            }
            // Some encoders end a block twice.
            0 => continue,
            _ => return None,
        };
        let _label_or_code_size = reader.byte()?;
        while let length @ 1.. = reader.byte()? {
            reader.take(length.into())?;
        }
        if is_kept {
            kept.extend(reader.since(start)?);
        }
    }
    Some(kept)
}

const fn palette_length(flags: u8) -> usize {
    if flags & 0x80 == 0 { 0 } else { 6 << (flags & 7) }
}
