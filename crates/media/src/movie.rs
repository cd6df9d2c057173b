//! MP4 and QuickTime: erases user data, keys, and tracks of metadata. The orientation is in a track's header, and stays.

use crate::boxes::{self, Atom, all, find, keep_only};
use crate::budget::Budget;
use crate::reader::{Reader, zero};

/// Returns `true` for a movie with sound and without pictures, such as a song. Its tags are not a camera's.
pub(crate) fn is_sound(file: &[u8], moov: &Atom) -> bool {
    let children = moov.children(file).unwrap_or_default();
    let mut tracks = all(&children, *b"trak").peekable();
    tracks.peek().is_some() && tracks.all(|track| handler(file, track) == Some(*b"soun"))
}

pub(crate) fn clean(file: &mut [u8], moov: &Atom, budget: &mut Budget) -> Option<()> {
    let children = moov.children(file)?;
    // A compressed header, and a dashboard camera's index of positions between the frames.
    if children.iter().any(|child| matches!(&child.kind, b"cmov" | b"gps ")) {
        return None;
    }
    let has_fragments = find(&children, b"mvex").is_some();
    for track in all(&children, *b"trak") {
        match handler(file, track).as_ref() {
            Some(b"vide" | b"soun" | b"pict" | b"auxv" | b"tmcd") => clean_track(file, track)?,
            Some(b"meta" | b"camm" | b"data" | b"hint") if !has_fragments => {
                erase_samples(file, track, budget)?;
                track.erase(file)?;
            }
            None if find(&track.children(file)?, b"mdia").is_none() => clean_track(file, track)?,
            // Subtitles are content, but drones record their route in them.
            _ => return None,
        }
    }
    keep_only(file, &children, &[b"mvhd", b"trak", b"mvex", b"iods", b"pssh", b"ctab"])
}

pub(crate) fn clean_fragment(file: &mut [u8], moof: &Atom) -> Option<()> {
    for track in all(&erase_metadata_in(file, moof)?, *b"traf") {
        erase_metadata_in(file, track)?;
    }
    Some(())
}

fn handler(file: &[u8], track: &Atom) -> Option<[u8; 4]> {
    boxes::handler(file, &track.child(file, b"mdia")?.children(file)?)
}

fn clean_track(file: &mut [u8], track: &Atom) -> Option<()> {
    let children = track.children(file)?;
    for media in all(&children, *b"mdia") {
        for information in all(&erase_metadata_in(file, media)?, *b"minf") {
            for table in all(&erase_metadata_in(file, information)?, *b"stbl") {
                erase_metadata_in(file, table)?;
            }
        }
    }
    keep_only(file, &children, &[b"tkhd", b"mdia", b"edts", b"tref", b"trgr", b"tapt", b"senc"])
}

/// Erases the boxes for metadata in a box whose other children depend on the codec. Returns all children.
fn erase_metadata_in(file: &mut [u8], parent: &Atom) -> Option<Vec<Atom>> {
    let children = parent.children(file)?;
    for child in &children {
        if matches!(&child.kind, b"udta" | b"meta" | b"uuid" | b"free" | b"skip") {
            child.erase(file)?;
        }
    }
    Some(children)
}

/// Erases the samples of a track. They lie in chunks between those of the other tracks.
fn erase_samples(file: &mut [u8], track: &Atom, budget: &mut Budget) -> Option<()> {
    let table = track.child(file, b"mdia")?.child(file, b"minf")?.child(file, b"stbl")?;
    let table = file.get(table.body)?.to_vec();
    let parts = boxes::list(Reader::new(&table))?;
    let open = |kind| Some(find(&parts, kind)?.versioned(&table)?.1);
    let (mut offsets, offset_width) = open(b"stco").zip(Some(4)).or_else(|| open(b"co64").zip(Some(8)))?;
    let mut runs = open(b"stsc")?;
    let mut sizes = open(b"stsz")?;
    let _run_count = runs.take(4)?;
    let common_size = sizes.number(4)?;
    let mut samples_left = sizes.number(4)?;
    let mut samples_per_chunk = 0;
    for chunk in 1..=offsets.number(4)? {
        if runs.clone().number(4) == Some(chunk) {
            // A run has its first chunk, the samples in each chunk, and their description.
            samples_per_chunk = Reader::new(runs.take(12)?).moved_to(4).number(4)?;
        }
        samples_left = samples_left.checked_sub(samples_per_chunk)?;
        let length = match common_size {
            0 => (0..samples_per_chunk).try_fold(0, |sum, _| sizes.number(4)?.checked_add(sum))?,
            _ => common_size.checked_mul(samples_per_chunk)?,
        };
        let start = offsets.number(offset_width)?;
        budget.spend(length)?;
        zero(file, &(start..start.checked_add(length)?))?;
    }
    (samples_left == 0).then_some(())
}
