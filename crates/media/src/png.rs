//! PNG: keeps the chunks for pixels, colours and animation.

use crate::exif;
use crate::reader::Reader;

const KEPT: &[&[u8; 4]] = &[
    b"IHDR", b"PLTE", b"IDAT", b"IEND", b"tRNS", b"cHRM", b"gAMA", b"iCCP", b"sBIT", b"sRGB", b"cICP",
    b"mDCV", b"cLLI", b"bKGD", b"pHYs", b"acTL", b"fcTL", b"fdAT", b"CgBI",
];

pub(crate) fn cleaned(file: &[u8]) -> Option<Vec<u8>> {
    let mut reader = Reader::new(file);
    let mut kept = Vec::with_capacity(file.len());
    kept.extend(reader.take(8)?);
    loop {
        let start = reader.at;
        let length = reader.number(4)?;
        let kind = reader.code()?;
        let body = reader.take(length)?;
        let _checksum = reader.take(4)?;
        if KEPT.contains(&&kind) {
            kept.extend(reader.since(start)?);
        } else if &kind == b"eXIf"
            && let Some(reduced) = exif::only_orientation(body)
        {
            let chunk = [kind.as_slice(), &reduced].concat();
            kept.extend(u32::try_from(reduced.len()).ok()?.to_be_bytes());
            kept.extend(&chunk);
            kept.extend(crc32(&chunk).to_be_bytes());
        }
        if &kind == b"IEND" {
            return Some(kept);
        }
    }
}

/// Computes the checksum bit by bit, because a library's tables would enlarge the web client for 30 bytes of input.
fn crc32(bytes: &[u8]) -> u32 {
    let shift = |crc: u32, _| (crc >> 1) ^ (0xedb8_8320 * (crc & 1));
    !bytes.iter().fold(!0, |crc, byte| (0..8).fold(crc ^ u32::from(*byte), shift))
}
