//! Records the events that a device's client core passes to the application.

use iris_checkers::{ConversationState, Device, Fact, HistoryFact, SendFact};
use iris_client_core::{ClientEvent, Outcome, QueryNumber, SettledMessage};
use iris_types::request::HistoryFrom;
use iris_types::{ConversationId, ConversationSummary, HistoryEntry, Target};

use crate::world::World;

impl World {
    pub(super) fn device_event(&mut self, index: usize, event: ClientEvent) {
        let mark = event.mark();
        let process = &mut self.devices[index];
        let (device, incarnation) = (process.device, process.incarnation);
        match event {
            ClientEvent::Message { offset, message } => {
                let place = (message.conversation, message.seq.0);
                let body = Some(&message.body);
                let seen = self.recorder.seen(offset.0, place, message.id, &message.from, body);
                self.recorder.fact(device, incarnation, Fact::Shown(seen));
                self.learn(index, &message);
            }
            ClientEvent::State { state, .. } if state.flags.has(iris_types::Flags::BLOCKED) => {
                self.block_shown(index, state.conversation);
            }
            ClientEvent::GroupCreated { group, .. } => self.learn_group(group),
            ClientEvent::Roster { group, items, .. } => self.inventory_roster(index, group, &items),
            ClientEvent::Receipts { target, seq, receipts, .. } => {
                self.inventory_receipts(index, &target, seq, &receipts);
            }
            ClientEvent::Gap { first, last } => {
                self.recorder.fact(device, incarnation, Fact::Gap { first: first.0, last: last.0 });
            }
            ClientEvent::ServerRestored { .. } => {
                self.defect(|| format!("device {} believes that the server was restored", device.0));
            }
            ClientEvent::Settled(settled) => self.send_settled(index, &settled),
            ClientEvent::HistoryPage { query, conversation, entries, .. } => {
                self.history_rows(index, query, conversation, &entries);
            }
            ClientEvent::HistoryEnd { query, with, more, .. } => {
                self.history_ends(index, query, &with, more);
            }
            ClientEvent::Conversations { items, .. } => {
                for item in &items {
                    self.listed((device, incarnation), item);
                }
                self.inventory_listed(index, &items);
            }
            ClientEvent::QueryFailed { query, refusal } => {
                if let Some(reading) = process.readings.remove(&query) {
                    let fact = HistoryFact::Fail { reading: reading.number, code: refusal.code as u16 };
                    self.recorder.fact(device, incarnation, Fact::History(fact));
                }
                self.inventory_failed(index, refusal);
            }
            ClientEvent::Synced => {
                process.synced = true;
                self.inventory_synced(index);
            }
            ClientEvent::Stopped(refusal) => return self.device_stopped(index, refusal),
            ClientEvent::Refused(refusal) => {
                self.recorder.note(|| format!("device {} is refused: {refusal}", device.0));
            }
            ClientEvent::Done { query } => self.change_done(index, query),
            // The other events were recorded when their frames arrived.
            _ => {}
        }
        let core = self.devices.get_mut(index).and_then(|process| process.core.as_mut());
        if let (Some(mark), Some(core)) = (mark, core) {
            core.handled(mark);
        }
    }

    fn listed(&mut self, (device, incarnation): (Device, u32), item: &ConversationSummary) {
        let conversation = self.recorder.conversation(item.conversation);
        let with = self.recorder.recording.target(&item.with.target(item.conversation));
        let last = item.last_seq.0;
        self.recorder.removals.note_listed(device, conversation, item);
        self.recorder.fact(device, incarnation, Fact::Listed { conversation, with, last });
        let standing = ConversationState {
            conversation,
            last,
            read: item.read.0,
            unread: item.unread,
            flags: iris_checkers::recorded_flags(item.flags),
            standing: item.standing.number(),
        };
        self.recorder.fact(device, incarnation, Fact::ListedState(standing));
    }

    pub(super) fn send_settled(&mut self, index: usize, settled: &SettledMessage) {
        let process = &mut self.devices[index];
        if process.inventory.is_some() {
            self.inventory_settled(index, settled);
            return;
        }
        let (device, incarnation) = (process.device, process.incarnation);
        let known = process.sends.get(&settled.number).copied();
        let message = match (settled.id, known) {
            (Some(id), _) => self.recorder.message(&process.user, id),
            (None, Some(message)) => message,
            (None, None) => return,
        };
        let fact = match settled.outcome {
            Outcome::Sent { conversation, seq, sent_at, .. } => {
                process.counters.acked += 1;
                let conversation = self.recorder.conversation(conversation);
                SendFact::Ok { message, conversation, seq: seq.0, sent_at: sent_at.0 }
            }
            // The checkers demand nothing of such a message, except that all see the same of it.
            Outcome::Accepted => SendFact::Info { message },
            Outcome::Failed(failure) => {
                process.counters.refused += 1;
                SendFact::Fail { message, code: failure.to_released().code as u16 }
            }
        };
        self.recorder.fact(device, incarnation, Fact::Send(fact));
    }

    pub(super) fn history_rows(
        &mut self,
        index: usize,
        query: QueryNumber,
        conversation: ConversationId,
        entries: &[HistoryEntry],
    ) {
        let process = &self.devices[index];
        // The application was restarted after it had started this reading.
        let Some(reading) = process.readings.get(&query).map(|reading| reading.number) else { return };
        let (device, incarnation) = (process.device, process.incarnation);
        for entry in entries {
            let place = (conversation, entry.seq.0);
            let seen = self.recorder.seen(0, place, entry.id, &entry.from, Some(&entry.body));
            self.recorder.fact(device, incarnation, Fact::History(HistoryFact::Row { reading, seen }));
        }
    }

    pub(super) fn history_ends(&mut self, index: usize, query: QueryNumber, with: &Target, more: bool) {
        let process = &mut self.devices[index];
        // The application was restarted after it had started this reading.
        let Some(reading) = process.readings.remove(&query) else { return };
        let (device, incarnation) = (process.device, process.incarnation);
        let conversation = with.conversation(&process.user);
        let conversation = self.recorder.conversation(conversation);
        let from_an_end = match reading.from {
            HistoryFrom::Latest => true,
            HistoryFrom::After(seq) => seq.0 == 0,
            HistoryFrom::Before(_) => false,
        };
        let complete = from_an_end && !more && !self.recorder.records_pages;
        let fact = HistoryFact::Ok { reading: reading.number, conversation, complete };
        self.recorder.fact(device, incarnation, Fact::History(fact));
        self.inventory_read(index);
    }
}
