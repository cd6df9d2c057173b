//! Records the pages of histories as readings. Worlds with removals need this, because the client core passes no stubs on to
//! its application.

use std::collections::BTreeMap;

use iris_checkers::{Fact, HistoryFact};
use iris_protocol::read_history::HistoryEnd;
use iris_types::request::{HistoryFrom, ReadHistory, RequestId};
use iris_types::{HistoryEntry, Seq, Target};

use crate::recorder::Recorder;

/// The readings on one connection. Pages that follow each other in ascending order are one reading.
#[derive(Default)]
pub(super) struct Histories {
    requested: BTreeMap<RequestId, (Reading, ReadHistory)>,
    /// Entries of the pages that have not ended yet.
    entries: BTreeMap<RequestId, Vec<HistoryEntry>>,
    /// Readings that a request for the messages after this seq continues.
    unfinished: BTreeMap<(Target, Seq), Reading>,
}

#[derive(Clone, Copy)]
struct Reading {
    number: u32,
    is_from_an_end: bool,
}

impl Histories {
    /// Notes a request. Returns the fact to record next if it begins a reading.
    pub(super) fn request(
        &mut self,
        id: RequestId,
        read: ReadHistory,
        recorder: &mut Recorder,
    ) -> Option<Fact> {
        if let HistoryFrom::After(seq) = read.from
            && let Some(reading) = self.unfinished.remove(&(read.with.clone(), seq))
        {
            self.requested.insert(id, (reading, read));
            return None;
        }
        let number = u32::try_from(recorder.recording.records.len()).unwrap_or(u32::MAX);
        let is_from_an_end = matches!(read.from, HistoryFrom::Latest | HistoryFrom::After(Seq(0)));
        let with = recorder.recording.target(&read.with);
        self.requested.insert(id, (Reading { number, is_from_an_end }, read));
        Some(Fact::History(HistoryFact::Invoke { reading: number, with }))
    }

    pub(super) fn add(&mut self, id: RequestId, entries: Vec<HistoryEntry>) {
        self.entries.entry(id).or_default().extend(entries);
    }

    /// Passes the facts of a page that has ended to `record`.
    pub(super) fn end(
        &mut self,
        page: &HistoryEnd,
        recorder: &mut Recorder,
        record: impl Fn(Fact, &mut Recorder),
    ) {
        let entries = self.entries.remove(&page.request).unwrap_or_default();
        // Nobody has asked for this page. The client core closes the connection then.
        let Some((reading, read)) = self.requested.remove(&page.request) else { return };
        for entry in &entries {
            let seen =
                recorder.seen(0, (page.conversation, entry.seq.0), entry.id, &entry.from, Some(&entry.body));
            record(Fact::History(HistoryFact::Row { reading: reading.number, seen }), recorder);
        }
        if let (true, HistoryFrom::After(_), Some(last)) = (page.more, read.from, entries.last()) {
            self.unfinished.insert((read.with, last.seq), reading);
        } else {
            let conversation = recorder.conversation(page.conversation);
            let complete = reading.is_from_an_end && !page.more;
            record(
                Fact::History(HistoryFact::Ok { reading: reading.number, conversation, complete }),
                recorder,
            );
        }
    }
}
