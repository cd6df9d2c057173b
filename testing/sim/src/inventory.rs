//! The last phase of a simulation. For each user, a new device reads the whole inbox, all conversations in both
//! directions, and the members of groups. Then it sends all messages of the user again, to check the server's answers.

use std::collections::{BTreeMap, VecDeque};

use iris_checkers::{Fact, Message, RepeatFact};
use iris_client_core::{MessageNumber, Outcome, Query, RosterQuery, SettledMessage};
use iris_types::request::HistoryFrom;
use iris_types::{
    Body, ConversationId, ConversationSummary, MembershipStatus, MessageId, ReceiptPage, Refusal, Role,
    RosterItem, Seq, Target,
};

use crate::recorder::hash_of;
use crate::world::World;

/// Work of a new device in the last phase of a simulation: it reads all data of its user and sends all messages again.
#[derive(Default)]
pub(crate) struct Inventory {
    step: Step,
    reads: VecDeque<Read>,
    /// Messages to send again. Some are in the list a second time, with another body.
    repeats: VecDeque<Repeat>,
    running: BTreeMap<MessageNumber, (MessageId, u64)>,
}

/// Data that the device has to request.
enum Read {
    History(Target, HistoryFrom),
    Roster(ConversationId),
    /// Receipts for the message with this `seq`.
    Receipts(Target, Seq),
}

/// A committed message of the user, which is sent again with the same id.
#[derive(Clone)]
pub(crate) struct Repeat {
    pub(crate) id: MessageId,
    pub(crate) to: Target,
    pub(crate) body: Body,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Step {
    #[default]
    Syncing,
    Listing,
    Reading,
    Repeating,
    Done,
}

impl Inventory {
    pub(crate) fn new(repeats: Vec<Repeat>) -> Self {
        Self { repeats: repeats.into(), ..Self::default() }
    }

    pub(crate) fn is_done(&self) -> bool {
        self.step == Step::Done
    }

    pub(crate) fn repeats(&mut self, number: MessageNumber, id: Option<MessageId>, body: &Body) {
        if let Some(id) = id {
            self.running.insert(number, (id, hash_of(body)));
        }
    }

    /// Moves the work from step `from` to step `to`. Returns `false`, and does nothing, if it is at another step.
    fn advance(&mut self, from: Step, to: Step) -> bool {
        let is_time = self.step == from;
        if is_time {
            self.step = to;
        }
        is_time
    }
}

impl World {
    fn inventory(&mut self, index: usize) -> Option<&mut Inventory> {
        self.devices.get_mut(index)?.inventory.as_mut()
    }

    pub(crate) fn inventory_synced(&mut self, index: usize) {
        // This is not one of the new devices.
        let Some(inventory) = self.inventory(index) else { return };
        if inventory.advance(Step::Syncing, Step::Listing) {
            let process = &self.devices[index];
            let (device, incarnation) = (process.device, process.incarnation);
            self.recorder.fact(device, incarnation, Fact::InboxComplete);
            self.ask_conversations(index);
        }
    }

    pub(crate) fn inventory_listed(&mut self, index: usize, items: &[ConversationSummary]) {
        // This is not one of the new devices.
        let Some(inventory) = self.inventory(index) else { return };
        if !inventory.advance(Step::Listing, Step::Reading) {
            return;
        }
        for item in items {
            let target = item.with.target(item.conversation);
            inventory.reads.push_back(Read::History(target.clone(), HistoryFrom::After(Seq(0))));
            inventory.reads.push_back(Read::History(target.clone(), HistoryFrom::Latest));
            if let Target::Group(group) = target
                && item.standing != MembershipStatus::Gone
            {
                inventory.reads.push_back(Read::Roster(group));
            }
            if item.standing == MembershipStatus::Member {
                inventory.reads.push_back(Read::Receipts(target, item.last_seq));
            }
        }
        self.inventory_read(index);
    }

    /// Requests the next data that this device has to read. Called when the previous request is answered.
    pub(crate) fn inventory_read(&mut self, index: usize) {
        // This is not one of the new devices.
        let Some(inventory) = self.inventory(index) else { return };
        match inventory.reads.pop_front() {
            Some(Read::History(with, from)) => self.read(index, &with, from, 1_000_000),
            Some(Read::Roster(group)) => {
                self.ask(index, Query::Roster(RosterQuery { group, after: None, limit: None }));
            }
            Some(Read::Receipts(target, seq)) => self.ask(index, Query::Receipts { target, seq }),
            None => {
                if inventory.advance(Step::Reading, Step::Repeating) {
                    self.inventory_repeat(index);
                }
            }
        }
    }

    /// Records the members of a group. Other devices request them as well, but their answers are not recorded.
    pub(crate) fn inventory_roster(&mut self, index: usize, group: ConversationId, items: &[RosterItem]) {
        if self.inventory(index).is_none() {
            return;
        }
        let group = self.recorder.conversation(group);
        for item in items {
            let user = self.recorder.user(&item.user);
            let role = item.role.map_or(0, Role::number);
            self.inventory_fact(index, Fact::RosterMember { group, user, role, since: item.since.0 });
        }
        self.inventory_fact(index, Fact::RosterEnd { group });
        self.inventory_read(index);
    }

    pub(crate) fn inventory_receipts(
        &mut self,
        index: usize,
        target: &Target,
        seq: Seq,
        receipts: &ReceiptPage,
    ) {
        let process = &self.devices[index];
        if process.inventory.is_none() {
            return;
        }
        let conversation = self.recorder.conversation(target.conversation(&process.user));
        for (user, marks) in &receipts.recipients {
            let user = self.recorder.user(user);
            let (delivered, read) = (marks.delivered.0, marks.read.0);
            self.inventory_fact(index, Fact::ReceiptMarkers { conversation, user, delivered, read });
        }
        let ReceiptPage { delivered, read, members, .. } = *receipts;
        self.inventory_fact(index, Fact::ReceiptsEnd { conversation, seq: seq.0, delivered, read, members });
        self.inventory_read(index);
    }

    fn inventory_fact(&mut self, index: usize, fact: Fact) {
        if let Some(process) = self.devices.get(index) {
            self.recorder.fact(process.device, process.incarnation, fact);
        }
    }

    pub(crate) fn inventory_settled(&mut self, index: usize, settled: &SettledMessage) {
        let process = &mut self.devices[index];
        let (device, incarnation) = (process.device, process.incarnation);
        // This is not one of the new devices.
        let Some(inventory) = &mut process.inventory else { return };
        // The outcome of this message is already recorded.
        let Some((id, body)) = inventory.running.remove(&settled.number) else { return };
        let message: Message = self.recorder.message(&process.user, id);
        let fact = match settled.outcome {
            Outcome::Sent { conversation, seq, .. } => {
                let conversation = self.recorder.conversation(conversation);
                RepeatFact::Ok { message, body, conversation, seq: seq.0 }
            }
            Outcome::Accepted => return, // Repetitions have the default durability.
            Outcome::Failed(failure) => {
                RepeatFact::Fail { message, body, code: failure.to_released().code as u16 }
            }
        };
        self.recorder.fact(device, incarnation, Fact::Repeat(fact));
        self.inventory_repeat(index);
    }

    pub(crate) fn inventory_failed(&mut self, index: usize, refusal: Refusal) {
        if self.inventory(index).is_some() {
            self.defect(|| format!("the inventory of device {index} is refused: {refusal}"));
        }
    }

    /// Sends the next message a second time. Only one is sent at a time, because the client core delays further
    /// messages after a conflict.
    fn inventory_repeat(&mut self, index: usize) {
        // This is not one of the new devices.
        let Some(inventory) = self.inventory(index) else { return };
        if inventory.step != Step::Repeating || !inventory.running.is_empty() {
            return;
        }
        match inventory.repeats.pop_front() {
            Some(repeat) => self.send(index, repeat.to, repeat.body, Some(repeat.id)),
            None => inventory.step = Step::Done,
        }
    }
}
