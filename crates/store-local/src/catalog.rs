//! The state that the register journal describes: registers, existing logs, and dropped runs.

use std::collections::{BTreeMap, BTreeSet};

use iris_store::{LogEnd, Value};
use iris_types::{LogId, Position, RunName};

use crate::record::Record;

/// The state that the register journal describes: registers, logs and dropped runs.
#[derive(Clone, Debug, Default)]
pub(crate) struct Catalog {
    pub(crate) registers: BTreeMap<String, Value>,
    pub(crate) logs: BTreeMap<LogId, LogEntry>,
    /// Dropped runs whose file still exists, because it also contains other runs.
    pub(crate) dropped: BTreeSet<RunName>,
}

/// The register journal's data about one log: its end (`sealed`, which is `None` until the log is sealed), and how far
/// it is trimmed. Neither can be read from the log's segments.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LogEntry {
    pub(crate) sealed: Option<LogEnd>,
    /// Number of the oldest segment that is not trimmed.
    pub(crate) first_segment: u32,
    /// Position of the log's oldest chunk that is not trimmed.
    pub(crate) first: Position,
}

impl Catalog {
    pub(crate) fn apply(&mut self, record: &Record) {
        match record {
            Record::Set { key, value } => {
                self.registers.insert(key.clone(), value.clone());
            }
            Record::LogCreated(log) => {
                self.logs.entry(*log).or_default();
            }
            Record::LogSealed { log, end } => self.logs.entry(*log).or_default().sealed = Some(*end),
            Record::LogTrimmed { log, first_segment, first } => {
                let entry = self.logs.entry(*log).or_default();
                (entry.first_segment, entry.first) = (*first_segment, *first);
            }
            Record::RunDropped(name) => {
                self.dropped.insert(*name);
            }
        }
    }

    /// Appends the whole catalog to `out` as records of the register journal, for the snapshot with which a new journal
    /// begins. Applying these records to an empty catalog restores it.
    pub(crate) fn encode(&self, out: &mut Vec<u8>) {
        for (key, value) in &self.registers {
            Record::Set { key: key.clone(), value: value.clone() }.encode(out);
        }
        for (log, entry) in &self.logs {
            Record::LogCreated(*log).encode(out);
            if *entry != (LogEntry { sealed: entry.sealed, ..LogEntry::default() }) {
                let LogEntry { first_segment, first, .. } = *entry;
                Record::LogTrimmed { log: *log, first_segment, first }.encode(out);
            }
            if let Some(end) = entry.sealed {
                Record::LogSealed { log: *log, end }.encode(out);
            }
        }
        for name in &self.dropped {
            Record::RunDropped(*name).encode(out);
        }
    }
}

impl Default for LogEntry {
    /// Returns the entry of a newly created log, which is neither sealed nor trimmed.
    fn default() -> Self {
        Self { sealed: None, first_segment: 1, first: Position(1) }
    }
}
