//! Tests of the removal of metadata.
#![allow(clippy::unwrap_used)]

mod samples;

use iris_media::{SIGNATURE_BYTES, Unremovable, is_media, without_metadata};

use crate::samples::{PIXELS, PLACE, TURNED};

/// CRC-32 of the chunk with only the orientation, as zlib computes it.
const PNG_CHECKSUM: &[u8] = b"\xd6\x67\x4b\x69";

/// A file, and the bytes that it has to contain afterwards beside its pixels.
struct Case {
    name: &'static str,
    file: Vec<u8>,
    kept: &'static [&'static [u8]],
}

fn shrinking() -> Vec<Case> {
    vec![
        Case { name: "JPEG", file: samples::jpeg(), kept: &[TURNED, b"ICC_PROFILE", b"\xff\0\xff\xd0"] },
        Case { name: "PNG", file: samples::png(), kept: &[TURNED, b"acTL", PNG_CHECKSUM] },
        Case { name: "GIF", file: samples::gif(), kept: &[b"NETSCAPE2.0", b"rgbRGB"] },
        Case { name: "WebP", file: samples::webp(), kept: &[TURNED, b"VP8X\x01\0\0\0\x0a"] },
    ]
}

fn with_offsets() -> Vec<Case> {
    vec![
        Case { name: "TIFF", file: samples::tiff(b"MM", 4, 37_500), kept: &[TURNED] },
        Case {
            name: "BigTIFF",
            file: samples::tiff(b"II", 8, 37_500),
            kept: &[b"\x12\x01\x03\0\x01\0\0\0\0\0\0\0\x06"],
        },
        Case { name: "HEIC", file: samples::heic(), kept: &[TURNED, b"irot\x03", b"ICC_PROFILE"] },
        Case { name: "JPEG XL", file: samples::jpeg_xl(), kept: &[] },
        Case { name: "QuickTime", file: samples::movie(b"vide", b"meta"), kept: &[b"tkhdmatrix"] },
        Case { name: "WebM", file: samples::webm(&[1, 2]), kept: &[b"ROTATE"] },
        Case { name: "AVI", file: samples::avi(b"vids"), kept: &[b"vids"] },
    ]
}

fn cases() -> impl Iterator<Item = Case> {
    shrinking().into_iter().chain(with_offsets())
}

fn position(file: &[u8], part: &[u8]) -> Option<usize> {
    file.windows(part.len()).position(|window| window == part)
}

#[test]
fn location_goes_while_pixels_and_orientation_stay() {
    for Case { name, file, kept } in cases() {
        assert!(is_media(&file[..SIGNATURE_BYTES.min(file.len())]), "{name}");
        let cleaned = without_metadata(file).unwrap_or_else(|error| panic!("{name}: {error}"));
        assert_eq!(position(&cleaned, PLACE), None, "{name}");
        for part in kept.iter().chain([&PIXELS]) {
            assert!(position(&cleaned, part).is_some(), "{name} has lost {}", part.escape_ascii());
        }
        assert_eq!(without_metadata(cleaned.clone()), Ok(cleaned), "{name} is cleaned again");
    }
}

#[test]
fn offsets_stay_valid() {
    for Case { name, file, .. } in with_offsets() {
        let cleaned = without_metadata(file.clone()).unwrap();
        assert_eq!(cleaned.len(), file.len(), "{name}");
        assert_eq!(position(&cleaned, PIXELS), position(&file, PIXELS), "{name}");
    }
}

#[test]
fn sounds_and_other_files_keep_their_bytes() {
    let others = ["", "Get free tea at noon", "%PDF-1.7 and more", "RIFF\0\0\0\0WAVE"].map(Vec::from);
    for file in
        others.into_iter().chain([vec![b'G'; 600], samples::movie(b"soun", b"soun"), samples::webm(&[2])])
    {
        assert_eq!(without_metadata(file.clone()), Ok(file));
    }
}

#[test]
fn file_whose_location_could_remain_is_refused() {
    for (name, file) in [
        ("DNG", samples::tiff(b"II", 4, 50_706)),
        ("RAF", b"FUJIFILMCCD-RAW 0201".to_vec()),
        ("transport stream", b"G@\0\x10".repeat(200)),
        ("cut transport stream", b"G\x10\x11\x13".repeat(200)),
        (
            "Theora behind another stream",
            [&b"OggS"[..], &[0; 24], b"fishead", &[0; 90], b"\x80theora"].concat(),
        ),
        ("QuickTime with subtitles", samples::movie(b"vide", b"sbtl")),
        ("WebM with subtitles", samples::webm(&[1, 17])),
        ("AVI with text", samples::avi(b"txts")),
        ("HEIC with an unknown end", [&samples::heic(), PLACE].concat()),
    ] {
        assert_eq!(without_metadata(file), Err(Unremovable), "{name}");
    }
}

#[test]
fn video_with_metadata_among_its_frames_is_refused() {
    for video in [samples::movie(b"vide", b"meta"), samples::webm(&[1]), samples::avi(b"vids")] {
        for frame in [
            &b"\xff\xd8\xff\xe1\0\x40Exif\0\0"[..],
            b"freeGPS ",
            b"$GPRMC,",
            b"\xa9xyz\0\x12\x15\xc7+52",
            b"<rdf:RDF",
        ] {
            let mut file = video.clone();
            file[position(&video, PIXELS).unwrap()..][..frame.len()].copy_from_slice(frame);
            assert_eq!(without_metadata(file), Err(Unremovable));
        }
    }
}

#[test]
fn former_header_among_the_frames_is_erased() {
    use samples::atom;
    let header = atom(b"hoov", &[atom(b"mvhd", &[0; 100]), atom(b"udta", PLACE)].concat());
    let data = atom(b"mdat", &[&b"before"[..], &header, b"after"].concat());
    let cleaned = without_metadata([atom(b"ftyp", b"qt  "), data, atom(b"moov", b"")].concat()).unwrap();
    assert_eq!(position(&cleaned, PLACE), None);
    assert!(position(&cleaned, b"before").is_some() && position(&cleaned, b"after").is_some());
}

#[test]
fn loop_of_directories_is_refused() {
    let mut file = samples::tiff(b"MM", 4, 37_500);
    let next_directory = file.len() - 4;
    file.copy_within(4..8, next_directory);
    assert_eq!(without_metadata(file), Err(Unremovable));
}

#[test]
fn cut_file_is_refused_or_has_no_location() {
    for Case { name, file, .. } in cases() {
        for length in 0..file.len() {
            let cleaned = without_metadata(file[..length].to_vec()).unwrap_or_default();
            assert_eq!(position(&cleaned, PLACE), None, "{name}, cut to {length}");
        }
    }
}

#[test]
fn mutated_file_neither_panics_nor_grows() {
    for Case { name, file, .. } in cases() {
        for seed in 0..5_000 {
            let mut random = fastrand::Rng::with_seed(seed);
            let mut file = file.clone();
            for _ in 0..random.usize(1..4) {
                let start = random.usize(..file.len());
                let end = file.len().min(start + random.usize(1..=8));
                match random.u8(..5) {
                    0 => file[start..end].fill(0),
                    1 => file[start..end].fill(0xff),
                    2 => drop(file.drain(start..end)),
                    3 => file[start] = random.u8(..16),
                    _ => file[start] = random.u8(..),
                }
            }
            let length = file.len();
            let cleaned = std::panic::catch_unwind(|| without_metadata(file).unwrap_or_default());
            assert!(cleaned.is_ok_and(|cleaned| cleaned.len() <= length), "{name}, seed {seed}");
        }
    }
}
