//! Holds. While a backup copies files, the engine neither removes nor reuses files that the backup may need.

use std::collections::BTreeSet;

use iris_store::StoreError;
use iris_types::{LogId, RunName};

use crate::durable::{self, lock};
use crate::engine::Shared;
use crate::log::Segment;
use crate::record::Record;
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
    /// Run files that the engine no longer needs, but keeps until the hold ends: the number of each file, and the names
    /// of the runs in it.
    run_files: Vec<(u64, Vec<RunName>)>,
    segments: Vec<(LogId, Segment)>,
}

impl Hold {
    /// Starts a hold, so that the engine keeps all files while a backup copies them. Returns the number that identifies
    /// the hold, or `None` if another backup is running.
    pub(crate) fn start(&mut self) -> Option<u64> {
        if self.active.is_some() {
            return None;
        }
        self.last += 1;
        self.active = Some(self.last);
        self.active
    }
}

impl Shared {
    /// Postpones the removal of run files until the running backup has ended, and returns `true`. `files` has the
    /// number of each file and the names of its runs. Returns `false` if no backup is running; the caller then has to
    /// remove the files itself.
    pub(crate) fn hold_run_files(&self, files: &[(u64, Vec<RunName>)]) -> Result<bool, StoreError> {
        if lock(&self.hold).active.is_none() {
            return Ok(false);
        }
        // If the process is killed before the hold ends, the next start finds these files. The records prevent that
        // their dropped runs exist again.
        let dropped = |name: &&RunName| !self.runs_ref().runs.contains_key(name);
        let names = files.iter().flat_map(|(_, names)| names).filter(dropped);
        let records: Vec<Record> = names.copied().map(Record::RunDropped).collect();
        if !records.is_empty() {
            self.commit(&records)?;
        }
        lock(&self.hold).run_files.extend_from_slice(files);
        Ok(true)
    }

    /// Postpones the removal of a trimmed segment until the backup that is under way has ended. Returns `false` if no
    /// backup has a hold, so that the caller has to remove or reuse the segment.
    pub(crate) fn hold_segment(&self, log: LogId, segment: &Segment) -> bool {
        let mut hold = lock(&self.hold);
        let is_held = hold.active.is_some();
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
        let (run_files, segments) = {
            let mut hold = lock(&self.hold);
            if hold.active.take_if(|active| *active == number).is_none() {
                return Ok(());
            }
            (std::mem::take(&mut hold.run_files), std::mem::take(&mut hold.segments))
        };
        for (log, segment) in segments {
            let removed = durable::remove(&*self.disk, &segment::name(log, segment.number));
            removed.map_err(|error| self.health.store_error(durable::fatal(error)))?;
        }
        if run_files.is_empty() {
            return Ok(());
        }
        for (number, _) in &run_files {
            let removed = durable::remove(&*self.disk, &run_file::name(*number));
            removed.map_err(|error| self.health.store_error(durable::fatal(error)))?;
        }
        durable::sync_directory(&*self.disk, RUNS).map_err(|error| self.health.store_error(error))?;
        let mut journal = lock(&self.journal);
        let table = self.runs_ref();
        let kept: BTreeSet<&RunName> = table.files.values().flat_map(|file| &file.names).collect();
        let removed = run_files.iter().flat_map(|(_, names)| names);
        for name in removed.filter(|name| !kept.contains(name)) {
            journal.catalog.dropped.remove(name);
        }
        Ok(())
    }
}
