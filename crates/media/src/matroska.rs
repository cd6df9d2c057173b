//! Matroska and WebM (RFC 9559): turns tags, attachments and the title into padding.

use crate::budget::push;
use crate::frames;
use crate::reader::{Reader, Span, write, zero};

const HEADER: usize = 0x1a45_dfa3;
const SEGMENT: usize = 0x1853_8067;
const SEEK_HEAD: usize = 0x114d_9b74;
const INFO: usize = 0x1549_a966;
const TITLE: usize = 0x7ba9;
const TRACKS: usize = 0x1654_ae6b;
const TRACK_ENTRY: usize = 0xae;
const TRACK_TYPE: usize = 0x83;
const CLUSTER: usize = 0x1f43_b675;
/// Timestamp, position, previous size, simple block and block group.
const IN_CLUSTER: [usize; 5] = [0xe7, 0xa7, 0xab, 0xa3, 0xa0];
const CUES: usize = 0x1c53_bb6b;
const CHAPTERS: usize = 0x1043_a770;
const ATTACHMENTS: usize = 0x1941_a469;
const TAGS: usize = 0x1254_c367;
const TAG: usize = 0x7373;
const TARGETS: usize = 0x63c0;
const SIMPLE_TAG: usize = 0x67c8;
const TAG_NAME: usize = 0x45a3;
const CHECKSUM: usize = 0xbf;
const VOID: usize = 0xec;
const VIDEO: usize = 1;
const AUDIO: usize = 2;

struct Element {
    id: usize,
    start: usize,
    /// Empty for a segment and for a cluster of unknown size, so that their children follow as if they were siblings.
    body: Span,
}

pub(crate) fn clean(file: &mut [u8]) -> Option<()> {
    let top = elements(file, &(0..file.len()))?;
    let types = track_types(file, &top)?;
    if !types.is_empty() && !types.contains(&VIDEO) {
        return Some(());
    }
    // Subtitles and tracks of metadata can have a route.
    if types.iter().any(|kind| ![VIDEO, AUDIO].contains(kind)) {
        return None;
    }
    for element in &top {
        match element.id {
            HEADER | SEGMENT | SEEK_HEAD | TRACKS | CLUSTER | CUES | CHAPTERS => {}
            INFO => retain(file, element, |_, child| ![TITLE, CHECKSUM, VOID].contains(&child.id))?,
            // The emptied elements stay, because the seek head points to them.
            ATTACHMENTS => retain(file, element, |_, _| false)?,
            TAGS => {
                retain(file, element, |_, child| child.id == TAG)?;
                for tag in children(file, element, TAG)? {
                    retain(file, &tag, |file, child| child.id == TARGETS || is_rotation(file, child))?;
                }
            }
            VOID | CHECKSUM => erase(file, element)?,
            _ => return None,
        }
    }
    (!frames::have_metadata(file)).then_some(())
}

fn track_types(file: &[u8], top: &[Element]) -> Option<Vec<usize>> {
    let mut types = Vec::new();
    for tracks in top.iter().filter(|element| element.id == TRACKS) {
        for track in children(file, tracks, TRACK_ENTRY)? {
            let body = children(file, &track, TRACK_TYPE)?.next()?.body;
            push(&mut types, Reader::within(file, &body)?.number(body.len())?)?;
        }
    }
    Some(types)
}

/// Returns `true` for the tag in which older programs store the orientation. Newer ones have it in the track.
fn is_rotation(file: &[u8], tag: &Element) -> bool {
    let parts = elements(file, &tag.body).unwrap_or_default();
    let is_name = |part: &Element| part.id == TAG_NAME && file.get(part.body.clone()) == Some(b"ROTATE");
    tag.id == SIMPLE_TAG && parts.iter().any(is_name) && parts.iter().all(|part| part.id != SIMPLE_TAG)
}

fn children(file: &[u8], parent: &Element, id: usize) -> Option<impl Iterator<Item = Element> + use<>> {
    Some(elements(file, &parent.body)?.into_iter().filter(move |child| child.id == id))
}

fn retain(file: &mut [u8], parent: &Element, is_kept: fn(&[u8], &Element) -> bool) -> Option<()> {
    for child in elements(file, &parent.body)? {
        if !is_kept(file, &child) {
            erase(file, &child)?;
        }
    }
    Some(())
}

/// Overwrites an element with padding of the same length.
fn erase(file: &mut [u8], element: &Element) -> Option<()> {
    let whole = element.start..element.body.end;
    let width = (whole.len() - 1).min(8);
    let size = (1 << (7 * width)) | (whole.len() - 1 - width) as u64;
    zero(file, &whole)?;
    write(file, whole.start, &[VOID as u8])?;
    write(file, whole.start + 1, size.to_be_bytes().get(8 - width..)?)
}

/// Returns the elements that fill a span, without the contents of clusters.
fn elements(file: &[u8], span: &Span) -> Option<Vec<Element>> {
    let mut reader = Reader::within(file, span)?;
    let mut elements = Vec::new();
    let mut is_in_cluster = false;
    while !reader.rest().is_empty() {
        let start = reader.at;
        let id = reader.number(next_width(&reader).filter(|width| *width <= 4)?)?;
        let width = next_width(&reader).filter(|width| *width <= 8)?;
        let unknown = (1 << (7 * width)) - 1;
        let size = reader.take(width)?.iter().fold(0, |size, byte| (size << 8) | u64::from(*byte)) & unknown;
        let is_open = id == SEGMENT || (id == CLUSTER && size == unknown);
        is_in_cluster |= id == CLUSTER;
        let body = reader.span(if is_open { 0 } else { size.try_into().ok()? })?;
        if !(is_in_cluster && IN_CLUSTER.contains(&id)) {
            push(&mut elements, Element { id, start, body })?;
        }
    }
    Some(elements)
}

/// Returns the bytes of the variable-length number at the cursor.
fn next_width(reader: &Reader<'_>) -> Option<usize> {
    Some(reader.rest().first()?.leading_zeros() as usize + 1)
}
