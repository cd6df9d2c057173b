//! The names of the files with records: `KIND-MILLISECONDS-WRITER-NUMBER-LINE-BEAT`. Releases up to 0.3 end them after the
//! writer, and only they read the time.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::line::{Beat, LineId};

/// Kind of the lists of revocations that all releases read.
pub(super) const REVOKED: &str = "revoked-";
/// Prefix of such a list that also has revocations of which 0.2 knows nothing.
pub(super) const FULL: &str = "full-";
/// Kind of the lists of which 0.3 knows nothing: deletions, and changes of the retention and of devices.
pub(super) const REMOVED: &str = "removed-";

/// The origin of a file with records.
pub(super) struct RecordName<'a> {
    /// Random name of the thread that has written it.
    writer: &'a str,
    /// Its position among the files of that writer.
    number: u64,
    /// The last beat in the directory of the line that has written it.
    pub(super) beat: Option<Beat>,
}

/// The records that a backup contains, as the number of the last file of each writer. No clock has a part in this.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(in crate::backup) struct Contained(BTreeMap<String, u64>);

impl<'a> RecordName<'a> {
    /// Returns `None` unless `name` is that of a completely written file with records.
    pub(super) fn parse(name: &'a str) -> Option<Self> {
        let name = name.strip_prefix(FULL).unwrap_or(name);
        let fields = name.strip_prefix(REVOKED).or_else(|| name.strip_prefix(REMOVED));
        let fields: Vec<&str> = fields.filter(|fields| !fields.contains('.'))?.split('-').collect();
        match fields[..] {
            [_, writer] => Some(Self { writer, number: 0, beat: None }),
            [_, writer, number, line, beat] => {
                let beat = Beat { line: LineId::parse(line)?, number: beat.parse().ok()? };
                Some(Self { writer, number: number.parse().ok()?, beat: Some(beat) })
            }
            _ => None,
        }
    }
}

impl Contained {
    pub(super) fn add(&mut self, record: &RecordName<'_>) {
        let last = self.0.entry(record.writer.to_owned()).or_default();
        *last = record.number.max(*last);
    }

    pub(super) fn has(&self, record: &RecordName<'_>) -> bool {
        self.0.get(record.writer).is_some_and(|last| record.number <= *last)
    }
}
