//! HEIC and AVIF (ISO/IEC 23008-12): overwrites the items with metadata. The orientation is a property of a picture, and stays.

use crate::boxes::{self, Atom, find, keep_only};
use crate::budget::{Budget, push};
use crate::reader::{Reader, Span, write, zero};
use crate::{exif, jpeg};

/// Types of coded and derived pictures.
const PICTURES: &[&[u8; 4]] = &[
    b"hvc1", b"hvt1", b"lhv1", b"av01", b"avc1", b"vvc1", b"j2k1", b"unci", b"mski", b"grid", b"iden",
    b"iovl", b"tmap", b"sato",
];
const EMPTY_XMP: &[u8] = b"<x:xmpmeta xmlns:x='adobe:ns:meta/'></x:xmpmeta>";

/// A part of the data of an item.
struct Extent {
    item: usize,
    span: Span,
}

/// Returns the boxes in a box `meta`, if that describes pictures.
pub(crate) fn children(file: &[u8], meta: &Atom) -> Option<Vec<Atom>> {
    let children = boxes::list(meta.versioned(file)?.1)?;
    find(&children, b"iloc").is_some().then_some(children)
}

/// Cleans the items and the boxes of a box `meta`. Returns the places of the items.
pub(crate) fn clean(file: &mut [u8], children: &[Atom], budget: &mut Budget) -> Option<Vec<Span>> {
    let extents = extents(file, children)?;
    let (version, mut reader) = find(children, b"iinf")?.versioned(file)?;
    let _count = reader.take(if version == 0 { 2 } else { 4 })?;
    let mut used = Vec::new();
    for entry in boxes::list(reader)? {
        let (version, mut reader) = entry.versioned(file).filter(|(version, _)| matches!(version, 2 | 3))?;
        let item = reader.number(if version == 2 { 2 } else { 4 })?;
        let _protection = reader.take(2)?;
        let description = reader.at..entry.body.end;
        let first = used.len();
        let from_item = extents.get(extents.partition_point(|extent| extent.item < item)..)?;
        for extent in from_item.iter().take_while(|extent| extent.item == item) {
            push(&mut used, extent.span.clone())?;
        }
        clean_item(file, &description, used.get(first..)?, budget)?;
    }
    if let Some(properties) = find(children, b"iprp") {
        // Descriptions keep their boxes, because pictures refer to properties by position.
        for description in boxes::all(&properties.child(file, b"ipco")?.children(file)?, *b"udes") {
            zero(file, &description.body)?;
        }
    }
    keep_only(
        file,
        children,
        &[b"hdlr", b"dinf", b"pitm", b"iloc", b"iinf", b"iref", b"iprp", b"idat", b"grpl"],
    )?;
    Some(used)
}

/// Cleans an item. Its `description` has the type, and then name, media type and encoding as strings.
fn clean_item(file: &mut [u8], description: &Span, spans: &[Span], budget: &mut Budget) -> Option<()> {
    let mut reader = Reader::within(file, description)?;
    let kind = reader.code()?;
    if PICTURES.contains(&&kind) {
        return Some(());
    }
    let mut strings = reader.rest().split(|byte| *byte == 0).skip(1);
    let media_type = strings.next().unwrap_or_default();
    let encoding = strings.next().unwrap_or_default();
    let mut data = Vec::new();
    for span in spans {
        budget.spend(span.len())?;
        data.extend(file.get(span.clone())?);
    }
    let (replacement, padding) = match (&kind, media_type, encoding) {
        (b"Exif", ..) => (reduced_exif(&data), 0),
        (b"jpeg", ..) | (b"mime", b"image/jpeg", _) => (jpeg::cleaned(&data)?, 0),
        (b"mime", b"application/rdf+xml", b"") => (EMPTY_XMP.to_vec(), b' '),
        (b"mime" | b"uri " | b"iptc" | b"free", ..) => {
            // Viewers skip an item of an unknown type, but could refuse one whose data do not fit its type.
            write(file, description.start, b"free")?;
            (Vec::new(), 0)
        }
        _ => return None,
    };
    let mut replacement = replacement.into_iter();
    for span in spans {
        file.get_mut(span.clone())?.fill_with(|| replacement.next().unwrap_or(padding));
    }
    Some(())
}

/// Reduces an Exif item, which begins with the distance to its TIFF header.
fn reduced_exif(item: &[u8]) -> Vec<u8> {
    let mut reader = Reader::new(item);
    let skipped = reader.number(4).and_then(|distance| reader.take(distance));
    let prefix = skipped.filter(|skipped| *skipped == exif::PREFIX).unwrap_or_default();
    let reduced = exif::only_orientation(reader.rest());
    [&[0, 0, 0, prefix.len() as u8], prefix, reduced.as_deref().unwrap_or(exif::EMPTY)].concat()
}

/// Reads the box `iloc`. Returns the extents, ordered by their items.
fn extents(file: &[u8], children: &[Atom]) -> Option<Vec<Extent>> {
    let (version, mut reader) =
        find(children, b"iloc")?.versioned(file).filter(|(version, _)| *version <= 2)?;
    let widths = reader.number(2)?;
    let [offset_width, length_width, base_width, index_width] =
        [12, 8, 4, 0].map(|shift| (widths >> shift) & 15);
    let id_width = if version < 2 { 2 } else { 4 };
    let inline_data = find(children, b"idat");
    let mut extents = Vec::new();
    for _ in 0..reader.number(id_width)? {
        let item = reader.number(id_width)?;
        let construction_method = if version == 0 { 0 } else { reader.number(2)? };
        let other_file = reader.number(2)?;
        let source = match (construction_method, other_file) {
            (0, 0) => Reader::new(file),
            (1, 0) => Reader::within(file, &inline_data?.body)?,
            _ => return None,
        };
        let base = reader.number(base_width)?;
        for _ in 0..reader.number(2)? {
            reader.take(if version == 0 { 0 } else { index_width })?;
            let mut data = source.clone();
            data.take(base.checked_add(reader.number(offset_width)?)?)?;
            // The length 0 stands for the whole source, in which pixels and metadata cannot be told apart.
            let length = reader.number(length_width).filter(|length| *length > 0)?;
            push(&mut extents, Extent { item, span: data.span(length)? })?;
        }
    }
    extents.sort_by_key(|extent| extent.item);
    Some(extents)
}
