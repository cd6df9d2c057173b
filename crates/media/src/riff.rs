//! WebP and AVI, which both consist of RIFF chunks.

use crate::reader::{Reader, Span, write, zero};
use crate::{exif, frames};

/// Position of the flags in a WebP that begins with the chunk `VP8X`.
const FLAGS_AT: usize = 20;
const HAS_EXIF: u8 = 0x08;
const HAS_XMP: u8 = 0x04;

struct Chunk {
    kind: [u8; 4],
    body: Span,
    /// Position behind the padding.
    end: usize,
}

pub(crate) fn cleaned_webp(file: &[u8]) -> Option<Vec<u8>> {
    let file = file.get(..chunk_at(file, 0)?.end)?;
    let mut kept = file.get(..12)?.to_vec();
    let mut dropped_flags = HAS_EXIF | HAS_XMP;
    let mut at = kept.len();
    while at < file.len() {
        let Chunk { kind, body, end } = chunk_at(file, at)?;
        if matches!(&kind, b"VP8 " | b"VP8L" | b"VP8X" | b"ALPH" | b"ANIM" | b"ANMF" | b"ICCP") {
            kept.extend(file.get(at..end)?);
        } else if &kind == b"EXIF"
            && let Some(reduced) = exif::only_orientation(file.get(body)?)
        {
            let even_length = reduced.len() & !1;
            kept.extend(kind);
            kept.extend(u32::try_from(even_length).ok()?.to_le_bytes());
            kept.extend(reduced.get(..even_length)?);
            dropped_flags = HAS_XMP;
        }
        at = end;
    }
    if kept.get(12..16)? == b"VP8X" {
        *kept.get_mut(FLAGS_AT)? &= !dropped_flags;
    }
    let length = u32::try_from(kept.len() - 8).ok()?;
    write(&mut kept, 4, &length.to_le_bytes())?;
    Some(kept)
}

/// Turns all but headers, frames and indexes into padding.
pub(crate) fn clean_avi(file: &mut [u8]) -> Option<()> {
    let mut at = 0;
    while at < file.len() {
        let Chunk { kind, body, mut end } = chunk_at(file, at)?;
        match (&kind, file.get(body.clone())?.first_chunk::<4>()) {
            (b"RIFF", Some(_)) | (b"LIST", Some(b"hdrl" | b"strl" | b"odml" | b"movi" | b"rec ")) => {
                end = body.start + 4
            }
            (b"strh", Some(b"vids" | b"auds")) => {}
            // Dashboard cameras record their route in a stream of text.
            (b"strh", _) => return None,
            (
                b"avih"
                | b"strf"
                | b"vprp"
                | b"dmlh"
                | b"indx"
                | b"idx1"
                | [b'i', b'x', ..]
                | [b'0'..=b'9', ..],
                _,
            ) => {}
            _ => {
                write(file, at, b"JUNK")?;
                zero(file, &body)?;
            }
        }
        at = end;
    }
    (!frames::have_metadata(file)).then_some(())
}

fn chunk_at(file: &[u8], at: usize) -> Option<Chunk> {
    let mut reader = Reader::new(file).moved_to(at);
    reader.is_little_endian = true;
    let kind = reader.code()?;
    let length = reader.number(4)?;
    let body = reader.span(length)?;
    Some(Chunk { kind, end: file.len().min(body.end + length % 2), body })
}
