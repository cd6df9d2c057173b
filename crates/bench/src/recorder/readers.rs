//! The new devices that read the whole inbox and every conversation at the end of a run.

use std::collections::{BTreeMap, VecDeque};
use std::num::NonZeroU64;

use iris_checkers::{Fact, HistoryFact};
use iris_client_core::{ClientCore, ClientEvent, HistoryQuery, QueryNumber};
use iris_types::request::HistoryFrom;
use iris_types::{Seq, UserId};

use super::Recorder;

/// Progress of a new device that reads all data at the end.
#[derive(Debug, Default)]
pub(super) struct Reader {
    /// Users whose conversation is not read yet. `None` until the device has received the list of conversations.
    unread: Option<VecDeque<UserId>>,
    asked: Option<QueryNumber>,
}

impl Recorder {
    /// Returns `true` if every new device has read all conversations.
    pub fn has_read_all(&self) -> bool {
        self.devices.iter().all(|device| device.reader.as_ref().is_none_or(Reader::is_done))
    }

    /// Returns `true` if every new device has come as far in its inbox as the other devices of its user. A late receipt reaches
    /// them one after the other, so a recording may end only then.
    pub fn have_readers_caught_up(&self) -> bool {
        let mut last: BTreeMap<&UserId, u64> = BTreeMap::new();
        for device in &self.devices {
            let offset = last.entry(&device.user).or_default();
            *offset = device.last_offset.max(*offset);
        }
        let mut readers = self.devices.iter().filter(|device| device.reader.is_some());
        readers.all(|device| last.get(&device.user) == Some(&device.last_offset))
    }

    /// Starts the next query of a new device when the previous one is answered.
    pub(super) fn ask_next(&mut self, index: usize, core: &mut ClientCore) {
        let Some(device) = self.devices.get_mut(index).filter(|device| device.synced) else { return };
        let Some(reader) = device.reader.as_mut().filter(|reader| reader.asked.is_none()) else { return };
        let Some(unread) = &mut reader.unread else {
            reader.asked = core.conversations().ok();
            return;
        };
        let Some(with) = unread.pop_front() else { return };
        let question =
            HistoryQuery { with: (&with).into(), from: HistoryFrom::After(Seq(0)), limit: NonZeroU64::MAX };
        reader.asked = core.history(question).ok();
        if let Some(query) = reader.asked {
            let reading = u32::try_from(query.0).unwrap_or(u32::MAX);
            let with = self.history.user(&with).into();
            self.fact(index, Fact::History(HistoryFact::Invoke { reading, with }));
        }
    }

    /// Returns the number of a history query, if it is the one for which the device is waiting.
    fn reading(&self, index: usize, query: QueryNumber) -> Option<u32> {
        let asked = self.devices.get(index)?.reader.as_ref()?.asked?;
        (asked == query).then(|| u32::try_from(query.0).unwrap_or(u32::MAX))
    }

    pub(super) fn reading_event(&mut self, index: usize, event: &ClientEvent) {
        match event {
            ClientEvent::Conversations { items, .. } => {
                // All conversations are direct, because this scenario creates no groups.
                let direct = items.iter().filter_map(|item| Some((item, item.with.user()?)));
                for (item, with) in direct.clone() {
                    let conversation = self.history.conversation(item.conversation);
                    let with = self.history.user(with).into();
                    self.fact(index, Fact::Listed { conversation, with, last: item.last_seq.0 });
                }
                if let Some(reader) = self.devices.get_mut(index).and_then(|device| device.reader.as_mut()) {
                    reader.asked = None;
                    reader.unread = Some(direct.map(|(_, with)| with.clone()).collect());
                }
            }
            ClientEvent::HistoryPage { query, conversation, entries, .. } => {
                let Some(reading) = self.reading(index, *query) else { return };
                for entry in entries {
                    let place = (*conversation, entry.seq);
                    let seen = self.seen(0, place, entry.id, &entry.from, Some(&entry.body));
                    self.fact(index, Fact::History(HistoryFact::Row { reading, seen }));
                }
            }
            ClientEvent::HistoryEnd { query, with, more, .. } => {
                let (Some(reading), Some(user)) = (self.reading(index, *query), self.user(index)) else {
                    return;
                };
                let conversation = with.conversation(user);
                let conversation = self.history.conversation(conversation);
                let fact = HistoryFact::Ok { reading, conversation, complete: !more };
                self.fact(index, Fact::History(fact));
                self.next_reading(index);
            }
            ClientEvent::QueryFailed { query, refusal } => {
                if let Some(reading) = self.reading(index, *query) {
                    let code = refusal.code as u16;
                    self.fact(index, Fact::History(HistoryFact::Fail { reading, code }));
                    self.next_reading(index);
                }
            }
            _ => {}
        }
    }

    fn next_reading(&mut self, index: usize) {
        if let Some(reader) = self.devices.get_mut(index).and_then(|device| device.reader.as_mut()) {
            reader.asked = None;
        }
    }
}

impl Reader {
    fn is_done(&self) -> bool {
        self.asked.is_none() && self.unread.as_ref().is_some_and(VecDeque::is_empty)
    }
}
