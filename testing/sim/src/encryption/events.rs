//! Handles the outputs of a client core, and checks E1 for each message that it shows.

use iris_client_core::{
    Alarm, ClientEvent, ContentError, EncryptionEvent, EncryptionFailure, EncryptionQuery, EncryptionStatus,
    Failure, Outcome, Query, SettledMessage, StoreOperation, WaitReason,
};
use iris_types::{Body, BodyKind, ErrorCode, GroupChange, InboxMessage, Refusal, Target};

use super::Check;
use super::exceptions::Exception;
use super::messages::{Sighting, number_of};
use super::swarm::Switch;
use super::wire::shortened;
use crate::world::World;

/// Returns the kind of a body, but `ENCRYPTED` for both kinds of a message without keys. The checks treat them alike.
pub(super) fn kind_of(body: &Body) -> BodyKind {
    if body.kind() == BodyKind::NO_KEY { BodyKind::ENCRYPTED } else { body.kind() }
}

impl World {
    /// Records the changes of a store when the client core asks for them.
    pub(crate) fn observe_store(&mut self, index: usize, operations: &[StoreOperation]) {
        self.recorder.note(|| shortened(format!("d{index} stores {operations:?}")));
        for operation in operations {
            match operation {
                StoreOperation::PutUnsent(unsent) => {
                    self.encryption.messages.note_unsent(unsent);
                    self.encryption.promises.ids.extend(unsent.id.map(|id| ((index, unsent.number), id)));
                    let writer = unsent.id.map(|id| (id, self.devices[index].name.clone()));
                    self.encryption.contents.writers.extend(writer);
                    if self.encryption.choices.has_content {
                        self.encryption.note_content(unsent);
                    }
                }
                StoreOperation::PutKeys { bytes: Some(bytes), .. } => self.encryption.note_keys(index, bytes),
                StoreOperation::PutSent(own) if !self.encryption.choices.has_content => {
                    let (conversation, from) = (own.conversation, &self.devices[index].user.clone());
                    self.check_shown(
                        index,
                        &Sighting { conversation, seq: own.seq, id: own.id, from, body: &own.body },
                    );
                }
                _ => {}
            }
        }
    }

    /// Returns `true` if the application has crashed, just before a store was durable or just after it.
    pub(crate) fn crashes_at_store(&mut self, index: usize) -> bool {
        let per_mille = self.encryption.choices.crashes_per_mille;
        let crashes = per_mille > 0 && self.is_traffic && self.random.u16(..1_000) < per_mille;
        if crashes {
            self.encryption.acted.insert(Switch::StoreCrashes);
            if self.random.bool() {
                self.devices[index].database.apply_next();
            }
            let back_in_ms = self.random.u64(1..500);
            self.crash_device(index, back_in_ms);
        }
        crashes
    }

    pub(crate) fn encrypted_event(&mut self, index: usize, event: ClientEvent) {
        self.recorder.note(|| shortened(format!("d{index} shows {event:?}")));
        let (mark, device) = (event.mark(), &mut self.encryption.devices[index]);
        let asked = event.answers().and_then(|query| device.asked.1.remove(&query));
        match event {
            ClientEvent::Message { message, .. } => self.show(index, &message),
            ClientEvent::Settled(settled) => {
                self.settled(index, &settled);
                self.wipe_at_acknowledgement(index, &settled);
            }
            ClientEvent::HistoryPage { conversation, entries, .. } => {
                for entry in &entries {
                    let (seq, id, from, body) = (entry.seq, entry.id, &entry.from, &entry.body);
                    self.check_shown(index, &Sighting { conversation, seq, id, from, body });
                    self.encryption.devices[index].read.insert(id, kind_of(body));
                }
            }
            ClientEvent::Repeated { entry, .. } => {
                device.shown.entry(entry.id).and_modify(|kind| *kind = kind_of(&entry.body));
            }
            ClientEvent::Synced => {
                self.devices[index].synced = true;
                device.complete_from.get_or_insert(self.now);
            }
            ClientEvent::Conversations { items, .. } => _ = self.encryption.cells.lists.insert(index, items),
            ClientEvent::Pins { with, items, .. } => self.check_pins(index, &with, &items),
            ClientEvent::Gap { .. } => device.complete_from = None,
            ClientEvent::ServerRestored { .. } if self.encryption.is_restored => {
                device.last_shown.clear();
                device.stubs.clear();
            }
            ClientEvent::ServerRestored { .. } if self.encryption.attacker.is_active => {
                device.last_shown.clear();
                device.stubs.clear();
                self.encryption.attacker.alarmed.insert(index);
            }
            ClientEvent::ServerRestored { .. } => {
                self.encryption
                    .problems
                    .add(Check::Calm, format!("d{index} believes that the server was restored"));
            }
            ClientEvent::Stopped(refusal) => return self.stopped(index, refusal),
            ClientEvent::GroupChanged { seq: None, .. } => {
                if let Some(Query::ChangeGroup { group, change: GroupChange::Remove(user) }) = asked {
                    device.empty_removals.insert((group, user.clone()));
                    self.encryption.note_empty_removal(group, user);
                }
            }
            ClientEvent::Done { .. } => self.query_ended(index, asked, None),
            ClientEvent::QueryFailed { refusal, .. } => self.query_refused(index, asked, refusal),
            ClientEvent::Encryption(event) => self.encryption_event(index, event, asked),
            _ => {}
        }
        if let (Some(mark), Some(core)) = (mark, &mut self.devices[index].core) {
            core.handled(mark);
        }
    }

    fn encryption_event(&mut self, index: usize, event: EncryptionEvent, asked: Option<Query>) {
        self.check_question(index, &event, asked.as_ref());
        if let EncryptionEvent::IdentityChanged { user, .. } = &event {
            self.encryption.newcomer.lines.insert((index, user.clone()));
        }
        let device = &mut self.encryption.devices[index];
        match event {
            EncryptionEvent::Status(status) => {
                device.was_ready |= matches!(status, EncryptionStatus::Ready { .. });
                device.status = Some(status);
            }
            EncryptionEvent::Decrypted { message, .. } => {
                for kinds in [&mut device.shown, &mut device.read] {
                    kinds.entry(message.id).and_modify(|kind| *kind = message.body.kind());
                }
                device.undecrypted = device.undecrypted.saturating_sub(1);
                self.check_shown(index, &Sighting::of(&message));
            }
            EncryptionEvent::Summary { undecrypted, .. } => device.undecrypted = undecrypted,
            EncryptionEvent::RecoveryKey { key, .. } => {
                let person = &mut self.encryption.people[device.person];
                if person.configured_key.is_some() {
                    person.configured_key = Some(key.clone());
                }
                person.recovery_key = Some(key);
            }
            EncryptionEvent::Failed { failure, .. } => self.query_ended(index, asked, Some(failure)),
            EncryptionEvent::SendWaits {
                to: Target::Group(group), reason: WaitReason::NotAdmitted, ..
            } => {
                device.not_admitted.entry(group).or_insert(self.now);
            }
            EncryptionEvent::Alarm(alarm) => self.alarm(index, &alarm),
            _ => {}
        }
    }

    fn alarm(&mut self, index: usize, alarm: &Alarm) {
        let scenario = &mut self.encryption;
        scenario.totals.alarms += 1;
        if scenario.attacker.is_active {
            scenario.attacker.alarmed.insert(index);
        } else if scenario.is_restored
            && !scenario.choices.has_rejoin
            && scenario.choices.swarm.is_none()
            && matches!(alarm, Alarm::DeviceListCut { .. })
        {
            // The alarm is true: the server has lost entries, and the device may have no other sign of the restore.
            scenario.totals.exceptions.count(Exception::CutListAlarm);
        } else if let Alarm::NotAdmitted { conversation: group, user } = alarm
            && !scenario.choices.has_rejoin
            && scenario.messages.dropped_after_restore(*group).contains(user)
        {
            // The alarm is true, and ends with a repeated departure or a new admission.
            scenario.totals.exceptions.count(Exception::AdmissionAlarm);
        } else if let Alarm::NotAdmitted { conversation: group, user } = alarm.clone()
            && scenario.messages.overlaps.contains(&(group, user.clone()))
        {
            // The alarm is true, and the user does what it asks for.
            scenario.totals.exceptions.count(Exception::AdmissionAlarm);
            let query = EncryptionQuery::Admit { group, user };
            self.devices[index].core.iter_mut().for_each(|core| _ = core.ask(query.clone()));
        } else {
            scenario.problems.add(Check::Calm, format!("d{index} raises {alarm:?}"));
        }
    }

    fn query_ended(&mut self, index: usize, asked: Option<Query>, failure: Option<EncryptionFailure>) {
        let person = &mut self.encryption.people[self.encryption.devices[index].person];
        match (asked, failure) {
            (
                Some(Query::Encryption(
                    EncryptionQuery::RemoveDevice { device, .. }
                    | EncryptionQuery::RemoveLostDevice { device, .. },
                )),
                None,
            ) => {
                person.to_remove.remove(&device);
                for other in self.encryption.live_devices() {
                    if self.devices[other].name == device {
                        self.switch_off(other);
                    }
                }
            }
            (Some(Query::Encryption(EncryptionQuery::Agree { with, user })), None) => {
                self.check_agreement(index, &with, &user);
            }
            // A sign-in gives the key again. A second device can have tried it before the first has installed it.
            (_, Some(EncryptionFailure::WrongRecoveryKey)) if self.encryption.choices.wipes.is_some() => {}
            (_, Some(EncryptionFailure::WrongRecoveryKey)) => person.recovery_key = None,
            _ => {}
        }
    }

    fn query_refused(&mut self, index: usize, asked: Option<Query>, refusal: Refusal) {
        // A device that has never signed in need not be removed.
        if refusal.code == ErrorCode::UnknownDevice {
            self.query_ended(index, asked, None);
        }
    }

    fn stopped(&mut self, index: usize, refusal: Refusal) {
        if refusal.code == ErrorCode::DeviceRevoked {
            return self.switch_off(index);
        }
        let back_in_ms = self.random.u64(50..1_500);
        self.crash_device(index, back_in_ms);
    }

    fn settled(&mut self, index: usize, settled: &SettledMessage) {
        let scenario = &mut self.encryption;
        if scenario.is_further_deletion(settled) {
            return;
        }
        let Some(number) = number_of(settled.reference.as_ref()) else {
            return scenario
                .problems
                .add(Check::E1, format!("d{index} has lost the reference of {settled:?}"));
        };
        let conversation = scenario.messages.written[number].conversation;
        scenario.note_acknowledgement(index, settled);
        scenario.devices[index].not_admitted.remove(&conversation);
        let Outcome::Failed(failure) = settled.outcome else {
            return scenario.devices[index].shown.extend(settled.id.map(|id| (id, BodyKind::DECRYPTED_TEXT)));
        };
        let is_outside = matches!(failure, Failure::Refused(it) if matches!(it.code, ErrorCode::NotMember | ErrorCode::UnknownUser));
        let is_own_deletion = scenario.is_own_deletion(number);
        if is_outside && !is_own_deletion {
            return;
        }
        let exception = self.excuse_of(index, number, failure);
        let scenario = &mut self.encryption;
        if let Some(exception) = exception {
            scenario.totals.exceptions.count(exception);
        } else if !scenario.attacker.is_active {
            let check = if is_own_deletion { Check::I4 } else { Check::E3 };
            scenario.problems.add(check, format!("text {number} of d{index} ends with {failure:?}"));
        }
    }

    /// Returns the reason for which the written message `number` may fail in this way.
    fn excuse_of(&self, index: usize, number: usize, failure: Failure) -> Option<Exception> {
        let scenario = &self.encryption;
        let below_floor = || scenario.may_be_below_floor(number).then_some(Exception::ChangeBelowFloor);
        match failure {
            Failure::Refused(refusal) => match refusal.code {
                ErrorCode::NotAllowed if scenario.choices.swarm.is_some() => scenario
                    .may_lack_role(number)
                    .then_some(Exception::DeletionWithoutRole)
                    .or_else(below_floor),
                ErrorCode::IdConflict => {
                    scenario.messages.written[number].is_copied.then_some(Exception::SentByCopy)
                }
                ErrorCode::IdTooOld | ErrorCode::Expired => (self.days_ms > 0).then_some(Exception::TooOld),
                _ => None,
            },
            Failure::Content(ContentError::BeforeNewKeys) => below_floor(),
            Failure::Content(error) => {
                scenario.may_lack_target(index, number, error).then_some(Exception::TargetGone)
            }
        }
    }

    fn show(&mut self, index: usize, message: &InboxMessage) {
        let (scenario, sighting) = (&mut self.encryption, Sighting::of(message));
        let device = &mut scenario.devices[index];
        let is_repeated = device.shown.insert(message.id, kind_of(&message.body)).is_some();
        let is_late = device.last_shown.insert(message.conversation, message.seq) >= Some(message.seq);
        if (is_repeated || is_late) && !scenario.attacker.is_active {
            let text =
                format!("d{index} shows message {} in {} twice or late", message.seq.0, message.conversation);
            scenario.problems.add(Check::E1, text);
        }
        self.check_shown(index, &sighting);
        self.encryption.attacker.note_shown(index, &sighting);
    }

    /// Checks that a message has the text, the author and the conversation with which it was written.
    fn check_shown(&mut self, index: usize, sighting: &Sighting<'_>) {
        let Sighting { conversation, seq, id, from, body } = *sighting;
        let is_attacked = self.encryption.attacker.is_active;
        if body.kind() == BodyKind::DOUBTFUL_TEXT && !is_attacked {
            self.check_mark(index, id);
        }
        let scenario = &mut self.encryption;
        if !is_attacked {
            scenario.messages.places.insert((id, conversation, seq));
        }
        if scenario.choices.has_content {
            return scenario.check_shown_content(index, sighting);
        }
        let written = scenario.messages.text(id).filter(|written| {
            written.text == *body.bytes() && written.author == *from && written.conversation == conversation
        });
        let is_right = match body.kind() {
            BodyKind::CHANGE | BodyKind::ENCRYPTED | BodyKind::NO_KEY => true,
            BodyKind::DECRYPTED_TEXT => {
                written.is_some()
                    || scenario.is_accomplice(from) && scenario.may_begin_falsely(index, conversation)
            }
            // The application marks such a text. The attacker can sign only with an invented identity, or as the accomplice.
            BodyKind::DOUBTFUL_TEXT => {
                written.is_some() || scenario.attacker.has_reset(from) || scenario.is_accomplice(from)
            }
            BodyKind::REJECTED => is_attacked,
            // A copy of an outbox learns from the inbox that the original has sent a message, but not in which form.
            BodyKind::TEXT if written.is_some_and(|written| written.is_copied) => {
                scenario.devices[index].is_copy || written.is_some_and(|written| written.device == index)
            }
            _ => is_attacked && !scenario.attacker.has_shown_encrypted_before(index, conversation, seq),
        };
        if !is_right {
            let text = format!("d{index} shows {body:?} as message {} of {from} in {conversation}", seq.0);
            scenario.problems.add(Check::E1, text);
        }
    }
}
