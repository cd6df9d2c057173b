//! Holds. While a backup copies files, the engine neither removes nor reuses files that the backup still has to copy.
//!
//! Other files are removed and reused as usual. Otherwise a long backup would keep everything that is written meanwhile,
//! and each new segment would have to be filled with zeros first.

use std::collections::BTreeSet;

use iris_store::StoreError;
use iris_types::{LogId, RunName};

use crate::durable::{self, lock};
use crate::engine::Shared;
use crate::log::Segment;
use crate::run_file::{self, RUNS};
use crate::segment;

/// State of a backup's hold: the run files and segments that the engine no longer needs, but keeps because the running
/// backup may still copy them. They are removed when the hold ends.
#[derive(Default)]
pub(crate) struct Hold {
    /// Number that identifies the hold of the backup that is under way. `None` while no backup has a hold.
    active: Option<u64>,
    /// Number of the hold that was started last, even if it has ended. The next hold gets the next number.
    last: u64,
    /// Names of the segments and run files that the backup has not copied yet.
    pending: BTreeSet<String>,
    /// Numbers of the run files that the engine no longer needs, but keeps until the hold ends.
    run_files: Vec<u64>,
    /// Names of the runs in these files.
    runs: BTreeSet<RunName>,
    segments: Vec<(LogId, Segment)>,
}

impl Hold {
    /// Starts a hold, so that the engine keeps the `files` at least until a backup has copied them. Returns the number that
    /// identifies the hold, or `None` if another backup is running.
    pub(crate) fn start(&mut self, files: BTreeSet<String>) -> Option<u64> {
        if self.active.is_some() {
            return None;
        }
        self.last += 1;
        self.active = Some(self.last);
        self.pending = files;
        self.active
    }

    /// Records that the backup with the hold `number` has copied `file`. Does nothing if this hold has ended.
    pub(crate) fn record_copied(&mut self, number: u64, file: &str) {
        if self.active == Some(number) {
            self.pending.remove(file);
        }
    }

    /// Returns `true` if run file `number` is on the disk only because of the hold. Repairs treat such a file as removed.
    pub(crate) fn has_run_file(&self, number: u64) -> bool {
        self.run_files.contains(&number)
    }

    /// Returns `true` if a kept file contains the run `name`. If that run is dropped, the register journal has to say so
    /// until the hold ends, even if the file to which the run has moved is removed.
    pub(crate) fn has_run(&self, name: &RunName) -> bool {
        self.runs.contains(name)
    }

    /// Returns `true` if the running backup has not copied run file `number` yet.
    pub(crate) fn needs_run_file(&self, number: u64) -> bool {
        self.pending.contains(&run_file::name(number))
    }

    /// Postpones the removal of run file `number`, which contains the runs `names`, until the running backup has ended.
    /// Returns `false` if no backup needs it, so that the caller has to remove the file.
    ///
    /// A start after a crash finds the kept file, so the register journal must already list its dropped runs.
    pub(crate) fn keep_run_file(&mut self, number: u64, names: &[RunName]) -> bool {
        let is_needed = self.needs_run_file(number);
        if is_needed {
            self.runs.extend(names);
            self.run_files.push(number);
        }
        is_needed
    }
}

impl Shared {
    /// Postpones the removal of a trimmed segment until the backup that is under way has ended. Returns `false` if no
    /// backup needs it, so that the caller has to remove or reuse the segment.
    pub(crate) fn hold_segment(&self, log: LogId, segment: &Segment) -> bool {
        let mut hold = lock(&self.hold);
        let is_held = hold.pending.contains(&segment::name(log, segment.number));
        if is_held {
            hold.segments.push((log, segment.clone()));
        }
        is_held
    }

    /// Returns the number that identifies the hold of the running backup, or `None` if no backup is running.
    pub(crate) fn active_hold(&self) -> Option<u64> {
        lock(&self.hold).active
    }

    /// Ends the hold `number` of a backup, and removes the segments and run files that were kept only for that backup.
    /// Does nothing if this hold has already ended.
    pub(crate) fn end_hold(&self, number: u64) -> Result<(), StoreError> {
        let _writer = lock(&self.runs_writer);
        let Hold { run_files, runs, segments, .. } = {
            let mut hold = lock(&self.hold);
            if hold.active != Some(number) {
                return Ok(());
            }
            std::mem::replace(&mut *hold, Hold { last: number, ..Hold::default() })
        };
        for (log, segment) in segments {
            let removed = durable::remove(&*self.disk, &segment::name(log, segment.number));
            removed.map_err(|error| self.health.store_error(durable::fatal(error)))?;
        }
        if run_files.is_empty() {
            return Ok(());
        }
        for number in &run_files {
            let removed = durable::remove(&*self.disk, &run_file::name(*number));
            removed.map_err(|error| self.health.store_error(durable::fatal(error)))?;
        }
        durable::sync_directory(&*self.disk, RUNS).map_err(|error| self.health.store_error(error))?;
        let mut journal = lock(&self.journal);
        let table = self.runs_ref();
        let kept: BTreeSet<&RunName> = table.files.values().flat_map(|file| &file.names).collect();
        for name in runs.iter().filter(|name| !kept.contains(name)) {
            journal.catalog.dropped.remove(name);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use std::sync::Arc;

    use iris_store::{NewRun, Runs as _};
    use iris_types::VnodeId;

    use super::*;
    use crate::run_repair::Repair;
    use crate::{Config, LocalEngine, SimDisk};

    /// A repair may have chosen the file before its last run was dropped.
    #[test]
    fn repairs_do_not_mistake_a_kept_file_for_an_unreadable_one() {
        let disk = SimDisk::new(1);
        let engine = LocalEngine::open(Arc::new(disk.clone()), Config::small([1; 16])).unwrap();
        let (shared, name) = (&engine.shared, RunName([1; 16]));
        engine.put(vec![NewRun { vnode: VnodeId(1), name, blocks: vec!["block".into()] }]).unwrap();
        let number = *shared.runs_ref().files.keys().next().unwrap();
        lock(&shared.hold).start([run_file::name(number)].into()).unwrap();
        engine.drop_runs(&[name]).unwrap();
        let files = disk.files();
        assert!(matches!(shared.repair(number), Ok(Repair::Gone)));
        assert_eq!(shared.read_again(number), Ok(false));
        assert!(shared.runs_ref().files.is_empty());
        assert_eq!(disk.files(), files);
    }

    #[test]
    fn backup_that_was_given_up_releases_no_file_of_the_next_one() {
        let mut hold = Hold { last: 1, ..Hold::default() };
        let next = hold.start(["file".to_owned()].into()).unwrap();
        hold.record_copied(1, "file");
        assert!(hold.pending.contains("file"));
        hold.record_copied(next, "file");
        assert!(hold.pending.is_empty());
    }
}
