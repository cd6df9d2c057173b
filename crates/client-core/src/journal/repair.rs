//! Repairs a conversation after a restore of the server.
//!
//! The device compares its journal with the history, repeats its user's removals, sends the missing messages again, and last
//! repeats its user's own departure. The conversation's outbox is held until the missing messages are at its front.
//!
//! Only the need for a repair is stored. Each connection begins it again, and finds what the one before has left to do.

use std::collections::{BTreeMap, BTreeSet};

use iris_client_base::{RetryDelay, StoredKeys, new_message_id};
use iris_types::limits::{GROUP_ROSTER_MAX, JOURNAL_KEPT_MS, JOURNAL_REQUESTS_IN_FLIGHT_MAX, PAGE_ITEMS_MAX};
use iris_types::planted::{Bug, is_planted};
use iris_types::request::{Answer, ReadRoster, Request, RequestId};
use iris_types::{
    ChangeGroup, ConversationId, ErrorCode, GroupChange, HistoryEntry, InboxMessage, Monotonic, Offset,
    Refusal, Target, Timestamp, UserId,
};

use super::Work;
use super::comparison::{Comparison, Sought, Subject};
use super::place::Place;
use super::{LossCause, stored};
use crate::turn_outputs::AfterStored;
use crate::{ClientEvent, Draft, MessageNumber, Now, OwnMessage, UnsentMessage};

const REPAIRS: &str = "j/repair/";

/// A step of a repair that only the holder of the connection can take.
pub(crate) enum RepairStep {
    /// Send this request for the repair of this conversation.
    Ask(Target, Request),
    /// Start over on a new connection: the server was restored, and has not said so. This inbox entry is from before that.
    StartOver(Offset),
}

#[derive(Debug, Default)]
pub(super) struct Repairs {
    all: BTreeMap<Target, Repair>,
    /// Conversations that can take a step, or can from this time on.
    due: BTreeSet<(Monotonic, Target)>,
    in_flight: usize,
    /// Time at which the application was last told of a restore. It has read the histories again since.
    announced_at: Timestamp,
}

#[derive(Debug, Default)]
struct Repair {
    /// See the field of [`Comparison`].
    anchors_before: Offset,
    /// `true` if the device has started over for this restore, and `false` if it only suspects one.
    is_announced: bool,
    // The fields below are not stored.
    stage: Stage,
    comparison: Comparison,
    /// The last user of the roster that was read so far, and the number of users up to that one.
    roster_after: Option<UserId>,
    roster_count: usize,
    /// The users whose departure the server has lost, and whom the roster has.
    listed: Vec<UserId>,
    /// The one of them whose removal or departure is being repeated.
    removing: Option<UserId>,
    /// The request that is on its way.
    request: Option<RequestId>,
    refusals: u32,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
enum Stage {
    #[default]
    New,
    History,
    Roster,
    Removals,
    /// The outbox has the missing messages.
    Messages,
    Leave,
    Done,
}

impl Repairs {
    pub(super) fn restore(values: &mut StoredKeys) -> Self {
        let mut repairs = Self::default();
        stored::read_all(values, REPAIRS, &mut |reader| {
            let to = stored::read_target(reader)?;
            let anchors_before = Offset(reader.u64()?);
            repairs
                .all
                .insert(to, Repair { anchors_before, is_announced: reader.flag()?, ..Repair::default() });
            Ok(())
        });
        repairs
    }

    pub(super) fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    pub(super) fn has(&self, to: &Target) -> bool {
        self.all.contains_key(to)
    }

    /// Returns `true` if a repair has yet to find or to repeat the removals that the conversation has lost.
    pub(super) fn checks_removals(&self, to: &Target) -> bool {
        self.all.get(to).is_some_and(|repair| repair.stage < Stage::Messages)
    }

    /// Returns the time at which a refused request is repeated.
    pub(super) fn deadline(&self) -> Option<Monotonic> {
        let (at, _) = self.due.first().filter(|_| self.in_flight < JOURNAL_REQUESTS_IN_FLIGHT_MAX)?;
        Some(*at)
    }

    fn wake(&mut self, to: &Target) {
        self.due.insert((Monotonic(0), to.clone()));
    }
}

impl Work<'_> {
    /// Prepares the repairs for a new connection.
    pub(crate) fn logged_in(&mut self) {
        let repairs = &mut self.journal.repairs;
        repairs.in_flight = 0;
        repairs.due.clear();
        for (to, Repair { anchors_before, is_announced, .. }) in std::mem::take(&mut repairs.all) {
            repairs.wake(&to);
            self.outbox.hold(&to);
            repairs.all.insert(to, Repair { anchors_before, is_announced, ..Repair::default() });
        }
        self.await_entries();
    }

    /// Has all conversations repaired. The inbox entry `before` is from before the restore.
    pub(crate) fn repair_all(&mut self, before: Offset, now: Now) {
        self.journal.repairs.announced_at = self.clock.read(now);
        self.stop_awaiting_entries();
        let mut targets = BTreeSet::new();
        targets.extend(self.journal.messages.all().map(|(_, entry)| entry.to.clone()));
        targets.extend(self.journal.departures.all().map(|departure| Target::Group(departure.group)));
        for to in targets {
            self.outbox.hold(&to);
            self.begin_repair(to, before, true);
        }
    }

    /// Has a conversation compared with the journal, after a sign that the server has lost what came behind the inbox entry
    /// `before`.
    pub(super) fn suspect_restore(&mut self, to: &Target, before: Offset) {
        if !self.journal.repairs.has(to) {
            self.begin_repair(to.clone(), before, false);
        }
    }

    /// Has a conversation repaired whose key log has lost key events.
    pub(crate) fn key_events_lost(&mut self, to: &Target) {
        if !self.journal.repairs.has(to) {
            self.outbox.hold(to);
            self.begin_repair(to.clone(), self.inbox.cursor(), false);
        }
    }

    /// Lets a repair go on after one of its messages has left the outbox.
    pub(super) fn repeat_ended(&mut self, to: &Target) {
        self.journal.repairs.wake(to);
    }

    /// Tells the application that a message of this device is back in the history.
    pub(crate) fn repeat_sent(&mut self, message: &OwnMessage) {
        let OwnMessage { seq, id, from, to, sent_at, body, .. } = message.clone();
        self.repeat_ended(&to);
        let notice = ClientEvent::Repeated { with: to, entry: HistoryEntry { seq, id, from, sent_at, body } };
        self.outputs.then(AfterStored::Event(notice));
    }

    /// Tells the application of a message that it has had before a restore, if that is new in the history.
    pub(crate) fn report_repeated(&mut self, message: InboxMessage) {
        let InboxMessage { conversation, seq, id, from, with, sent_at, body, .. } = message;
        if sent_at >= self.journal.repairs.announced_at {
            let entry = HistoryEntry { seq, id, from, sent_at, body };
            self.outputs.event(ClientEvent::Repeated { with: with.target(conversation), entry });
        }
    }

    /// Processes the answer to a request of a repair.
    pub(crate) fn repair_answered(
        &mut self,
        to: &Target,
        request: RequestId,
        answer: Result<Answer, Refusal>,
        now: Now,
    ) {
        self.journal.repairs.in_flight = self.journal.repairs.in_flight.saturating_sub(1);
        let retry = answer.as_ref().err().filter(|refusal| refusal.code.is_retryable());
        let retry = retry.map(|refusal| RetryDelay::of_request(*refusal, now.monotonic, self.random));
        let repairs = &mut self.journal.repairs;
        let Some(repair) = repairs.all.get_mut(to).filter(|repair| repair.request == Some(request)) else {
            return; // Another restore has begun the repair again.
        };
        repair.request = None;
        if let Some(retry) = retry {
            repairs.due.insert((retry.at(repair.refusals), to.clone()));
            repair.refusals = repair.refusals.saturating_add(1);
            return;
        }
        repair.refusals = 0;
        self.with_repair(to, |work, repair| work.take_answer(to, repair, answer));
        self.journal.repairs.wake(to);
    }

    /// Takes the steps of the repairs that are due, up to the first that needs the connection.
    pub(crate) fn step_repairs(&mut self, now: Now) -> Option<RepairStep> {
        while self.journal.repairs.deadline().is_some_and(|at| at <= now.monotonic)
            && let Some((_, to)) = self.journal.repairs.due.pop_first()
        {
            let Some(repair) = self.journal.repairs.all.get(&to).filter(|repair| repair.request.is_none())
            else {
                continue; // The repair has ended, or waits for an answer.
            };
            let comparison = &repair.comparison;
            let has_loss = repair.stage == Stage::History
                && comparison.request(&to).is_none()
                && !comparison.missing.is_empty();
            if has_loss && !repair.is_announced {
                return Some(RepairStep::StartOver(repair.anchors_before));
            }
            let mut request = None;
            self.with_repair(&to, |work, repair| request = work.step_repair(&to, repair, now));
            if let Some(request) = request {
                return Some(RepairStep::Ask(to, request));
            }
        }
        None
    }

    /// Records the id under which the request of a [`RepairStep::Ask`] has left.
    pub(crate) fn repair_asked(&mut self, to: &Target, id: RequestId) {
        self.journal.repairs.in_flight += 1;
        self.with_repair(to, |_, repair| repair.request = Some(id));
    }

    fn begin_repair(&mut self, to: Target, before: Offset, is_announced: bool) {
        let repairs = &mut self.journal.repairs;
        let anchors_before = repairs.all.get(&to).map_or(before, |repair| repair.anchors_before.min(before));
        stored::put(self.outputs, name(&to), |writer| {
            stored::write_target(writer, &to);
            writer.u64(anchors_before.0).u8(is_announced.into());
        });
        repairs.wake(&to);
        repairs.all.insert(to, Repair { anchors_before, is_announced, ..Repair::default() });
    }

    /// Lets `work` change a repair, and ends that if it is done.
    fn with_repair(&mut self, to: &Target, work: impl FnOnce(&mut Self, &mut Repair)) {
        let Some(mut repair) = self.journal.repairs.all.remove(to) else { return }; // The repair has ended.
        work(self, &mut repair);
        if repair.stage == Stage::Done {
            stored::delete(self.outputs, name(to));
        } else {
            self.journal.repairs.all.insert(to.clone(), repair);
        }
    }

    /// Returns the next request of a repair, or takes it to its next stage.
    fn step_repair(&mut self, to: &Target, repair: &mut Repair, now: Now) -> Option<Request> {
        if let Some(request) = self.next_request(to, repair, now) {
            return Some(request);
        }
        repair.stage = match repair.stage {
            Stage::New => {
                repair.comparison = self.new_comparison(to, repair);
                Stage::History
            }
            Stage::History => {
                self.conclude_comparison(to, &mut repair.comparison);
                Stage::Roster
            }
            Stage::Roster => Stage::Removals,
            Stage::Removals => {
                self.repeat_messages(to, repair, now);
                Stage::Messages
            }
            Stage::Messages if self.outbox.has_repeats(to) => return None,
            Stage::Messages => Stage::Leave,
            Stage::Leave | Stage::Done => Stage::Done,
        };
        self.journal.repairs.wake(to);
        None
    }

    fn next_request(&mut self, to: &Target, repair: &mut Repair, now: Now) -> Option<Request> {
        match (repair.stage, to) {
            (Stage::History, _) => repair.comparison.request(to).map(Request::ReadHistory),
            (Stage::Roster, &Target::Group(group)) => {
                self.lost_departures(group, repair).next()?;
                let after = repair.roster_after.clone();
                Some(Request::ReadRoster(ReadRoster { group, after, limit: PAGE_ITEMS_MAX as u16 }))
            }
            (Stage::Removals | Stage::Leave, &Target::Group(group)) => {
                let user = self.next_removal(group, repair)?;
                repair.removing = Some(user.clone());
                let change = if user == *self.me { GroupChange::Leave } else { GroupChange::Remove(user) };
                // Under its old id, applications would not get the change, although they have read the roster again.
                let id = new_message_id(self.clock, self.random, now);
                Some(Request::ChangeGroup(ChangeGroup { id, group, change }))
            }
            _ => None,
        }
    }

    fn take_answer(&mut self, to: &Target, repair: &mut Repair, answer: Result<Answer, Refusal>) {
        match (repair.stage, to, answer) {
            (Stage::History, _, Ok(Answer::HistoryPage(page))) => repair.comparison.take_page(&page),
            (Stage::History, ..) => repair.comparison.refused(),
            (Stage::Roster, &Target::Group(group), Ok(Answer::Roster(page))) => {
                let listed = self.lost_departures(group, repair);
                let listed = listed.filter(|user| page.items.iter().any(|item| item.user == **user));
                repair.listed.extend(Vec::from_iter(listed.cloned()));
                repair.roster_count += page.items.len();
                repair.roster_after = page.items.last().map(|item| item.user.clone());
                if !page.more || page.items.is_empty() || repair.roster_count >= GROUP_ROSTER_MAX {
                    self.conclude_roster(group, repair);
                }
            }
            (Stage::Roster, &Target::Group(group), _) => self.conclude_roster(group, repair),
            (_, &Target::Group(group), answer) => {
                let Some(user) = repair.removing.take() else { return }; // No other stage has requests.
                repair.listed.retain(|listed| *listed != user);
                match answer {
                    Ok(Answer::Sent(sent)) => self.record_own_departure(group, user, &sent),
                    // The inbox has shown that another device was faster.
                    _ if !self.lost_departures(group, repair).any(|lost| *lost == user) => {}
                    Err(refusal) if refusal.code != ErrorCode::UnknownMember && user != *self.me => {
                        self.report_brought_back(group, &user);
                    }
                    _ => self.forget_departure(group, &user),
                }
            }
            _ => {}
        }
    }

    fn new_comparison(&self, to: &Target, repair: &Repair) -> Comparison {
        let messages = self.journal.messages.all().filter(|(_, entry)| entry.to == *to);
        let mut sought = Vec::from_iter(messages.map(|(number, entry)| Sought {
            subject: Subject::Message(*number),
            author: self.me.clone(),
            place: entry.place,
        }));
        let mut displaced = Vec::new();
        for departure in self.journal.departures.all().filter(|it| Target::Group(it.group) == *to) {
            let subject = Subject::Departure(departure.user.clone(), departure.latest);
            let list = if departure.is_brought_back { &mut displaced } else { &mut sought };
            list.push(Sought { subject, author: departure.author.clone(), place: departure.place });
        }
        Comparison::new(sought, displaced, repair.anchors_before, !repair.is_announced)
    }

    /// Records the new places of the messages that the history has, and the returns that it shows.
    fn conclude_comparison(&mut self, to: &Target, comparison: &mut Comparison) {
        for (sought, seq, sent_at) in comparison.moved.drain(..) {
            if let Subject::Message(number) = sought.subject
                && let Some(mut entry) = self.journal.messages.remove(number, self.outputs)
            {
                entry.place = Place { seq, sent_at, after_entry: self.inbox.cursor(), ..entry.place };
                self.journal.messages.add(number, entry, self.outputs);
                if !self.outbox.is_repeat(number) {
                    self.drop_ciphertext(number);
                }
            }
        }
        if let Target::Group(group) = to {
            comparison.returned.drain(..).for_each(|user| self.forget_departure(*group, &user));
        }
    }

    /// Returns the users whose departure the history lacks, unless the inbox has shown another one or a return since.
    fn lost_departures<'a>(
        &'a self,
        group: ConversationId,
        repair: &'a Repair,
    ) -> impl Iterator<Item = &'a UserId> {
        repair.comparison.missing.iter().filter_map(move |sought| match &sought.subject {
            Subject::Departure(user, _) => {
                self.journal.departures.get(group, user).filter(|it| it.place == sought.place).map(|_| user)
            }
            Subject::Message(_) => None,
        })
    }

    /// Keeps the keys from the users whom the restore has brought back. Reports those whom this user has not removed.
    fn conclude_roster(&mut self, group: ConversationId, repair: &mut Repair) {
        repair.stage = Stage::Removals;
        for user in Vec::from_iter(self.lost_departures(group, repair).cloned()) {
            let is_own_change = self.is_own_departure(group, &user);
            let is_own_user = user == *self.me;
            if !repair.listed.contains(&user) || is_own_user && !is_own_change {
                self.forget_departure(group, &user);
            } else if !is_own_user {
                self.keep_keys_from(group, &user);
                if !is_own_change {
                    self.report_brought_back(group, &user);
                }
            }
        }
    }

    fn is_own_departure(&self, group: ConversationId, user: &UserId) -> bool {
        self.journal.departures.get(group, user).is_some_and(|departure| departure.author == *self.me)
    }

    /// Returns the next user whom this user has removed, or in the stage `Leave` this user.
    fn next_removal(&self, group: ConversationId, repair: &Repair) -> Option<UserId> {
        let is_next = |user: &&UserId| {
            (**user == *self.me) == (repair.stage == Stage::Leave)
                && repair.listed.contains(user)
                && self.is_own_departure(group, user)
        };
        self.lost_departures(group, repair)
            .find(is_next)
            .filter(|_| !is_planted(Bug::LostRemovalForgotten))
            .cloned()
    }

    /// Puts the missing messages at the front of the outbox, or reports them as lost.
    fn repeat_messages(&mut self, to: &Target, repair: &Repair, now: Now) {
        let mut missing = BTreeSet::new();
        for sought in repair.comparison.missing.iter().filter(|_| !is_planted(Bug::LostMessageForgotten)) {
            if let Subject::Message(number) = sought.subject
                && self.journal.messages.get(number).is_some_and(|entry| entry.place == sought.place)
                && !self.outbox.is_repeat(number)
            {
                missing.insert(number);
            }
        }
        for number in missing {
            match self.repetition(number, repair.comparison.last_join, self.clock.read(now)) {
                Ok(unsent) => self.outbox.repeat(unsent),
                Err(cause) => self.give_up_repeat(number, cause),
            }
        }
        self.outbox.release(to);
    }

    /// Returns a missing message for the outbox. An encrypted one is checked against its readers when the keys are ready.
    fn repetition(
        &self,
        number: MessageNumber,
        last_join: Timestamp,
        now: Timestamp,
    ) -> Result<UnsentMessage, LossCause> {
        let entry = self.journal.messages.get(number).ok_or(LossCause::TooOld)?;
        let place = &entry.place;
        let content =
            entry.content.clone().filter(|_| now.millis_since(place.id.timestamp()) <= JOURNAL_KEPT_MS);
        let content = content.ok_or(LossCause::TooOld)?;
        let has_new_reader = if content.readers.is_some() {
            self.keys.is_none()
        } else {
            let mut departures = self.journal.departures.of(entry.conversation);
            last_join > place.sent_at || departures.any(|it| it.is_brought_back && it.place.is_before(place))
        };
        if has_new_reader {
            return Err(LossCause::ReadersChanged);
        }
        Ok(UnsentMessage {
            number,
            to: entry.to.clone(),
            body: Draft::for_repeat(content.body, entry.end()),
            id: Some(place.id),
            id_given: true,
            reference: None,
            durability: content.durability,
            is_queued: false,
        })
    }
}

/// Returns the name of the stored need to repair a conversation.
fn name(to: &Target) -> String {
    match to {
        Target::User(user) => format!("{REPAIRS}user/{user}"),
        Target::Group(group) => format!("{REPAIRS}group/{group}"),
    }
}
