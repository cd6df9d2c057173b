//! The quarantine directory. It contains copies of damaged bytes, and damaged files that were moved. From the names of
//! its files, a start learns which logs an operator has cut.
//!
//! A file in the quarantine is never replaced. If the name of a new file is in use, the new file gets the ending `.2`,
//! `.3` and so on.

use std::collections::BTreeSet;

use iris_types::LogId;

use crate::durable;
use crate::segment;
use crate::{Disk, DiskError};

/// Name of the quarantine directory.
pub(crate) const QUARANTINE: &str = "quarantine";

/// Writes bytes durably to a file in the quarantine directory, which is called `short`, or `short.2` and so on if that
/// name is in use. Returns the name of the file.
pub(crate) fn keep(disk: &dyn Disk, short: &str, bytes: &[u8]) -> Result<String, DiskError> {
    disk.create_directory(QUARANTINE)?;
    let taken = taken(disk)?;
    // An earlier attempt at the same repair may have written the same bytes, possibly without making them durable. Then
    // this file is written again instead of a new one.
    let is_same = |name: &String| {
        let found = segment::read_all(disk, &format!("{QUARANTINE}/{name}"));
        taken.contains(name) && found.is_ok_and(|found| found == bytes)
    };
    let mut tried = possible_names(short).take_while(|name| taken.contains(name));
    let (name, file) = if let Some(same) = tried.find(is_same) {
        let name = format!("{QUARANTINE}/{same}");
        let file = disk.open(&name)?;
        (name, file)
    } else {
        let name = free(&taken, short);
        let file = disk.create(&name)?;
        (name, file)
    };
    file.write_at(0, bytes)?;
    durable::sync_data(&*file)?;
    durable::sync_directory(disk, QUARANTINE)?;
    Ok(name)
}

/// Durably moves files from `directory` to the quarantine directory. `shorts` are their names without directory.
/// Returns their new names, with directory.
pub(crate) fn move_files(
    disk: &dyn Disk,
    directory: &str,
    shorts: &[String],
) -> Result<Vec<String>, DiskError> {
    disk.create_directory(QUARANTINE)?;
    let taken = taken(disk)?;
    let mut moved = Vec::with_capacity(shorts.len());
    for short in shorts {
        let name = if directory.is_empty() { short.clone() } else { format!("{directory}/{short}") };
        let kept = free(&taken, short);
        disk.rename(&name, &kept)?;
        moved.push(kept);
    }
    durable::sync_directory(disk, QUARANTINE)?;
    durable::sync_directory(disk, directory)?;
    Ok(moved)
}

/// Creates an empty file named `short` in the quarantine, unless a file of that name was put there before. `short` is
/// the file name of a segment, which tells a start that an operator has cut the segment's log. Returns the name of the
/// new or existing file, with directory.
pub(crate) fn ensure_name(disk: &dyn Disk, short: &str) -> Result<String, DiskError> {
    match taken(disk)?.iter().find(|name| original(name) == short) {
        Some(name) => Ok(format!("{QUARANTINE}/{name}")),
        None => keep(disk, short, &[]),
    }
}

/// Returns the ids of the logs that an operator has cut, which are those with a segment file in the quarantine. Copies
/// of torn tails are ignored: their names end in a byte offset, so they are not names of segments.
pub(crate) fn cut_logs(disk: &dyn Disk) -> Result<BTreeSet<LogId>, DiskError> {
    Ok(taken(disk)?
        .iter()
        .filter_map(|name| segment::parse_name(original(name)))
        .map(|(log, _)| log)
        .collect())
}

fn taken(disk: &dyn Disk) -> Result<BTreeSet<String>, DiskError> {
    Ok(disk.list(QUARANTINE)?.into_iter().collect())
}

fn free(taken: &BTreeSet<String>, short: &str) -> String {
    let name = possible_names(short).find(|name| !taken.contains(name)).unwrap_or_default();
    format!("{QUARANTINE}/{name}")
}

/// Returns the names that a file may get in the quarantine, in the order in which they are tried: `short`, `short.2`,
/// `short.3` and so on.
fn possible_names(short: &str) -> impl Iterator<Item = String> {
    let numbered = format!("{short}.");
    std::iter::once(short.to_owned()).chain((2_u64..).map(move |number| format!("{numbered}{number}")))
}

/// Returns the name that a file had before it was moved to the quarantine.
fn original(name: &str) -> &str {
    match name.rsplit_once('.') {
        Some((short, number)) if number.bytes().all(|byte| byte.is_ascii_digit()) => short,
        _ => name,
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;
    use crate::SimDisk;

    #[test]
    fn new_file_never_replaces_another() {
        let disk = SimDisk::new(1);
        for (bytes, name) in [("one", "a.seg"), ("two", "a.seg.2"), ("one", "a.seg"), ("three", "a.seg.3")] {
            assert_eq!(keep(&disk, "a.seg", bytes.as_bytes()), Ok(format!("quarantine/{name}")));
            assert_eq!(segment::read_all(&disk, &format!("quarantine/{name}")), Ok(bytes.into()));
        }
        disk.create("logs/a.seg").unwrap();
        let moved = move_files(&disk, "logs", &["a.seg".to_owned()]);
        assert_eq!(moved, Ok(vec!["quarantine/a.seg.4".to_owned()]));
        assert_eq!(ensure_name(&disk, "a.seg"), Ok("quarantine/a.seg".to_owned()));
    }

    #[test]
    fn original_name_has_no_appended_number() {
        assert_eq!(original("0000000000000001.runs.2"), "0000000000000001.runs");
        assert_eq!(original("0000000000000001.runs"), "0000000000000001.runs");
        assert_eq!(original("a-00000001.seg-1024.3"), "a-00000001.seg-1024");
        assert_eq!(original("mark"), "mark");
    }
}
