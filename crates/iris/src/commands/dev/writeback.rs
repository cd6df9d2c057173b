//! Spreads the writes of growing tables over time, because the three database servers share one disk.
//!
//! PostgreSQL extends a table with pages of zeros, and leaves it to the system to write them. Linux collects them for half a
//! minute, and every commit then waits for that burst. On machines of their own, databases get the same effect from a
//! small `vm.dirty_background_bytes`, which a development server must not set.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::num::NonZeroU64;
use std::path::{Path, PathBuf};

use rustix::fs::{Advice, fadvise};

/// Directory of the tables of the database `postgres` in a server's directory. Its object id is 5 since PostgreSQL 15.
const TABLES: &str = "data/base/5";

/// Lengths that the files of tables had at the last look.
#[derive(Default)]
pub(super) struct Writeback {
    lengths: BTreeMap<PathBuf, u64>,
}

impl Writeback {
    /// Makes the system begin to write what was added to the tables of the server in `home` since the last call. Returns
    /// the number of these bytes. Errors are ignored, because the system writes them later anyway.
    pub(super) fn start(&mut self, home: &Path) -> u64 {
        let mut bytes = 0;
        for entry in fs::read_dir(home.join(TABLES)).into_iter().flatten().flatten() {
            let length = entry.metadata().map_or(0, |metadata| metadata.len());
            let before = self.lengths.insert(entry.path(), length).unwrap_or(length);
            if let Some(added) = NonZeroU64::new(length.saturating_sub(before))
                && let Ok(file) = File::open(entry.path())
            {
                // This neither waits nor takes a write error away from PostgreSQL, as a sync would.
                bytes += fadvise(&file, before, Some(added), Advice::DontNeed).map_or(0, |()| added.get());
            }
        }
        bytes
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn only_new_bytes_of_tables_are_written() {
        let (home, mut writeback) = (tempfile::tempdir().unwrap(), Writeback::default());
        assert_eq!(writeback.start(home.path()), 0);
        fs::create_dir_all(home.path().join(TABLES)).unwrap();
        let written = [100, 300, 300, 50, 80].map(|length| {
            fs::write(home.path().join(TABLES).join("16396"), vec![0; length]).unwrap();
            writeback.start(home.path())
        });
        assert_eq!(written, [0, 200, 0, 0, 30]);
    }
}
