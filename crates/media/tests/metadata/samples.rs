//! Builds small files with [`PLACE`] wherever their containers can have a location, and with [`PIXELS`] as their content.

pub(crate) const PLACE: &[u8] = b"+48.8584+002.2945/";
pub(crate) const PIXELS: &[u8] = b"the coded pixels";
/// The field of a big-endian directory that turns a picture to the right.
pub(crate) const TURNED: &[u8] = b"\x01\x12\0\x03\0\0\0\x01\0\x06";

/// Concatenates bytes of different types.
macro_rules! join {
    ($($part:expr),* $(,)?) => { [$(&$part[..]),*].concat() };
}

fn words(numbers: &[usize]) -> Vec<u8> {
    numbers.iter().flat_map(|number| (*number as u32).to_be_bytes()).collect()
}

/// Returns a TIFF with offsets of `width` bytes. It has a description, XMP, a GPS directory, an unused rest, and `last_tag`.
pub(crate) fn tiff(order: &[u8; 2], width: usize, last_tag: usize) -> Vec<u8> {
    let number = |value: usize, bytes: usize| match order {
        b"II" => value.to_le_bytes()[..bytes].to_vec(),
        _ => value.to_be_bytes()[8 - bytes..].to_vec(),
    };
    let short = |tag, value| {
        join![number(tag, 2), number(3, 2), number(1, width), number(value, 2), number(0, width - 2)]
    };
    let pixels_at = 2 * width;
    let place_at = pixels_at + PIXELS.len();
    let place =
        |tag| join![number(tag, 2), number(2, 2), number(PLACE.len(), width), number(place_at, width)];
    let directory = |fields: &[Vec<u8>]| {
        join![number(fields.len(), if width == 4 { 2 } else { 8 }), fields.concat(), number(0, width)]
    };
    let gps = directory(&[place(28)]);
    let gps_at = place_at + 2 * PLACE.len();
    let page = directory(&[
        place(270),
        short(273, pixels_at),
        short(274, 6),
        short(279, PIXELS.len()),
        place(700),
        short(34_853, gps_at),
        place(last_tag),
    ]);
    let version = if width == 4 { number(42, 2) } else { join![number(43, 2), number(8, 2), number(0, 2)] };
    join![order, version, number(gps_at + gps.len(), width), PIXELS, PLACE, PLACE, gps, page]
}

fn exif() -> Vec<u8> {
    tiff(b"II", 4, 37_500)
}

/// Returns a motion photo with two scans.
pub(crate) fn jpeg() -> Vec<u8> {
    let segment =
        |marker: u8, body: &[u8]| join![[0xff, marker], (body.len() as u16 + 2).to_be_bytes(), body];
    let thumbnail = join![b"\xff\xd8", segment(0xfe, PLACE), b"\xff\xd9"];
    join![
        b"\xff\xd8",
        segment(0xe0, &join![b"JFXX\0\x10", thumbnail]),
        segment(0xe1, &join![b"Exif\0\0", exif(), thumbnail]),
        segment(0xe1, &join![b"http://ns.adobe.com/xap/1.0/\0", PLACE]),
        segment(0xe2, b"ICC_PROFILE\0"),
        b"\xff\xff",
        segment(0xed, PLACE),
        segment(0xda, b"scan"),
        b"\xff\0\xff\xd0",
        segment(0xfe, PLACE),
        segment(0xda, b"scan"),
        PIXELS,
        b"\xff\xd9",
        movie(b"vide", b"meta"),
    ]
}

pub(crate) fn png() -> Vec<u8> {
    let chunk = |kind: &[u8], body: &[u8]| join![words(&[body.len()]), kind, body, [0; 4]];
    let texts = [b"tEXt", b"zTXt", b"iTXt", b"caBX"].map(|kind| chunk(kind, PLACE)).concat();
    join![
        b"\x89PNG\r\n\x1a\n",
        chunk(b"acTL", b""),
        chunk(b"eXIf", &exif()),
        chunk(b"IDAT", PIXELS),
        texts,
        chunk(b"IEND", b""),
        PLACE
    ]
}

pub(crate) fn gif() -> Vec<u8> {
    let block = |start: &[u8], body: &[u8]| join![start, [body.len() as u8], body, [0]];
    join![
        b"GIF89a\x01\0\x01\0\x80\0\0rgbRGB",
        block(b"!\xff\x0bNETSCAPE2.0", b"\x01\0\0"),
        block(b"!\xff\x0bXMP DataXMP", PLACE),
        block(b",\0\0\0\0\x01\0\x01\0\0\x02", PIXELS),
        block(b"!\xfe", PLACE),
        b";",
        PLACE,
    ]
}

fn riff(kind: &[u8], body: &[u8]) -> Vec<u8> {
    join![kind, (body.len() as u32).to_le_bytes(), body, vec![0; body.len() % 2]]
}

pub(crate) fn webp() -> Vec<u8> {
    let chunks = join![
        b"WEBP",
        riff(b"VP8X", b"\x0e"),
        riff(b"ANMF", PIXELS),
        riff(b"EXIF", &exif()),
        riff(b"XMP ", PLACE)
    ];
    join![riff(b"RIFF", &chunks), PLACE]
}

pub(crate) fn avi(stream: &[u8]) -> Vec<u8> {
    let list = |kind: &[u8], body: &[u8]| riff(b"LIST", &join![kind, body]);
    let header = list(b"hdrl", &list(b"strl", &join![riff(b"strh", stream), riff(b"strd", PLACE)]));
    riff(
        b"RIFF",
        &join![
            b"AVI ",
            header,
            list(b"INFO", PLACE),
            list(b"movi", &riff(b"00dc", PIXELS)),
            riff(b"_PMX", PLACE)
        ],
    )
}

pub(crate) fn atom(kind: &[u8], body: &[u8]) -> Vec<u8> {
    join![words(&[body.len() + 8]), kind, body]
}

pub(crate) fn jpeg_xl() -> Vec<u8> {
    join![atom(b"JXL ", b"\r\n\x87\n"), atom(b"Exif", PLACE), atom(b"brob", PLACE), atom(b"jxlc", PIXELS)]
}

/// Returns a HEIC with Exif in two extents, XMP in the box `idat`, compressed XMP, a JPEG as preview, unused data and a video.
pub(crate) fn heic() -> Vec<u8> {
    let exif = join![b"\0\0\0\x06Exif\0\0", exif()];
    let jpeg = jpeg();
    let data = [PLACE, PIXELS, &exif[..12], PLACE, &exif[12..], &jpeg, PLACE];
    let extent = |index: usize| words(&[data[..index].concat().len(), data[index].len()]);
    // The media data begin at 20.
    let in_file = |id: u8, extents: &[Vec<u8>]| {
        join![[0, id, 0, 0, 0, 0], words(&[20]), [0, extents.len() as u8], extents.concat()]
    };
    let locations = join![
        b"\x01\0\0\0\x44\x40\0\x05",
        in_file(2, &[extent(2), extent(4)]),
        in_file(1, &[extent(1)]),
        join![[0, 3, 0, 1, 0, 0], words(&[0]), [0, 1], extent(0)],
        in_file(4, &[extent(3)]),
        in_file(5, &[extent(5)]),
    ];
    let types =
        ["hvc1\0", "Exif\0", "mime\0application/rdf+xml\0", "mime\0application/rdf+xml\0deflate\0", "jpeg\0"];
    let entry = |(kind, id): (&str, u8)| atom(b"infe", &join![[2, 0, 0, 0, 0, id, 0, 0], kind.as_bytes()]);
    let entries: Vec<u8> = types.into_iter().zip(1..).flat_map(entry).collect();
    let meta = join![
        [0; 4],
        atom(b"iloc", &locations),
        atom(b"iinf", &join![[0, 0, 0, 0, 0, 5], entries]),
        atom(b"iprp", &atom(b"ipco", &join![atom(b"irot", b"\x03"), atom(b"udes", PLACE)])),
        atom(b"idat", PLACE),
        atom(b"xml ", PLACE),
    ];
    join![atom(b"ftyp", b"heic"), atom(b"mdat", &data.concat()), atom(b"meta", &meta), atom(b"mpvd", PLACE)]
}

/// Returns a movie with two tracks of these kinds. The second has three samples in two chunks, around the pixels.
pub(crate) fn movie(first: &[u8], second: &[u8]) -> Vec<u8> {
    let user_data = atom(b"udta", &join![atom(b"\xa9xyz", PLACE), atom(b"loci", PLACE)]);
    let metadata =
        join![user_data, atom(b"meta", &atom(b"ilst", PLACE)), atom(b"uuid", PLACE), atom(b"free", PLACE)];
    let track = |handler: &[u8], table: &[u8]| {
        let media =
            join![atom(b"hdlr", &join![[0; 8], handler]), atom(b"minf", &atom(b"stbl", table)), metadata];
        atom(b"trak", &join![atom(b"tkhd", b"matrix"), atom(b"mdia", &media), metadata, [0; 4]])
    };
    let size = PLACE.len();
    let table = join![
        atom(b"stco", &words(&[0, 2, 28, 28 + 2 * size + PIXELS.len()])),
        atom(b"stsc", &words(&[0, 2, 1, 2, 1, 2, 1, 1])),
        atom(b"stsz", &words(&[0, 0, 3, size, size, size])),
    ];
    let data = join![PLACE, PLACE, PIXELS, PLACE];
    join![
        atom(b"ftyp", b"qt  "),
        join![words(&[1]), b"mdat", words(&[0, 16 + data.len()]), data],
        atom(b"moov", &join![track(first, b""), track(second, &table), metadata]),
        atom(b"moof", &atom(b"traf", &metadata)),
        join![words(&[0]), b"uuid", PLACE],
    ]
}

/// Returns a WebM with tracks of these types. Segment and cluster have no size, as in a browser's recording.
pub(crate) fn webm(types: &[u8]) -> Vec<u8> {
    let element = |id: &[u8], body: &[u8]| join![id, (0x4000 | body.len() as u16).to_be_bytes(), body];
    let tag = |name: &[u8], value: &[u8]| {
        element(b"\x67\xc8", &join![element(b"\x45\xa3", name), element(b"\x44\x87", value)])
    };
    let tracks: Vec<u8> =
        types.iter().flat_map(|kind| element(b"\xae", &element(b"\x83", &[*kind]))).collect();
    join![
        element(b"\x1a\x45\xdf\xa3", b""),
        b"\x18\x53\x80\x67\x01\xff\xff\xff\xff\xff\xff\xff",
        element(b"\x15\x49\xa9\x66", &element(b"\x7b\xa9", PLACE)),
        element(b"\x16\x54\xae\x6b", &tracks),
        b"\x1f\x43\xb6\x75\xff",
        element(b"\xa3", PIXELS),
        element(
            b"\x12\x54\xc3\x67",
            &element(b"\x73\x73", &join![tag(b"LOCATION", PLACE), tag(b"ROTATE", b"90")])
        ),
        element(b"\x19\x41\xa4\x69", &element(b"\x61\xa7", PLACE)),
        element(b"\xec", PLACE),
    ]
}
