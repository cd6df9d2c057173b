//! The top level of files that consist of boxes. One file can have both pictures (`heif.rs`) and a movie (`movie.rs`).

use crate::boxes::{self, Atom, all, find, keep_only};
use crate::budget::Budget;
use crate::reader::{Reader, Span, zero};
use crate::{frames, heif, movie};

pub(crate) fn clean(file: &mut [u8]) -> Option<()> {
    let top = boxes::list(Reader::new(file))?;
    let mut budget = Budget::of(file);
    let mut items = None;
    if find(&top, b"meta").is_none() && find(&top, b"moov").is_some_and(|moov| movie::is_sound(file, moov)) {
        return Some(());
    }
    for meta in all(&top, *b"meta") {
        match heif::children(file, meta) {
            Some(children) if items.is_none() => items = Some(heif::clean(file, &children, &mut budget)?),
            Some(_) => return None,
            None => meta.erase(file)?,
        }
    }
    for moov in all(&top, *b"moov") {
        movie::clean(file, moov, &mut budget)?;
    }
    for moof in all(&top, *b"moof") {
        movie::clean_fragment(file, moof)?;
    }
    keep_only(
        file,
        &top,
        &[b"ftyp", b"meta", b"moov", b"mdat", b"moof", b"mfra", b"sidx", b"ssix", b"styp"],
    )?;
    match find(&top, b"moov") {
        Some(_) => {
            all(&top, *b"mdat").try_for_each(|data| erase_former_headers(file, &data.body))?;
            (!frames::have_metadata(file)).then_some(())
        }
        None => erase_unused_data(file, &top, items?),
    }
}

/// Cleans JPEG XL and JPEG 2000. The orientation of JPEG XL is in its codestream.
pub(crate) fn clean_boxed_jpeg(file: &mut [u8]) -> Option<()> {
    let top = boxes::list(Reader::new(file))?;
    top.iter().find(|atom| matches!(&atom.kind, b"jxlc" | b"jxlp" | b"jp2c"))?;
    let kept = [
        b"ftyp", b"JXL ", b"jxll", b"jxli", b"jxlc", b"jxlp", b"jP  ", b"rreq", b"jp2h", b"jpch", b"jplh",
        b"jp2c",
    ];
    // FFmpeg takes a file with a box `free` for a movie. Decoders skip any unknown box.
    top.iter().filter(|atom| !kept.contains(&&atom.kind)).try_for_each(|atom| atom.erase_as(file, b"void"))
}

/// Erases the headers that a recorder has written among the frames, in case that it is interrupted. They have the same tags as the
/// final one. The recorder may have renamed them, so they are recognised by their first child.
fn erase_former_headers(file: &mut [u8], data: &Span) -> Option<()> {
    let is_header = |bytes: &[u8]| matches!(bytes, [.., 0, 0, 0, 108 | 120, b'm', b'v', b'h', b'd']);
    let mut at = data.start;
    while let Some(found) = file.get(at..data.end)?.windows(16).position(is_header) {
        let mut reader = Reader::within(file, &(at + found..data.end))?;
        let length = reader.number(4)?.checked_sub(8)?;
        reader.code()?;
        let body = reader.span(length)?;
        boxes::list(Reader::within(file, &body)?)?;
        zero(file, &body)?;
        at = body.end;
    }
    Some(())
}

/// Erases the media data that no item uses, such as former Exif data or an appended video.
fn erase_unused_data(file: &mut [u8], top: &[Atom], mut used: Vec<Span>) -> Option<()> {
    used.sort_unstable_by_key(|span| span.start);
    let mut used = used.into_iter().peekable();
    let mut at = 0;
    for Atom { body, .. } in all(top, *b"mdat") {
        at = body.start.max(at);
        while let Some(span) = used.next_if(|span| span.start < body.end) {
            zero(file, &(at..span.start.max(at)))?;
            at = span.end.max(at);
        }
        zero(file, &(at..body.end.max(at)))?;
    }
    Some(())
}
