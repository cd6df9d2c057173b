//! Schedules the steps of conversations. Answers and changes of keys record facts, and make a conversation due.

use iris_client_base::MessageNumber;
use iris_types::keys::KeyAnswer;
use iris_types::limits::POLICY_REPEATS_MAX;
use iris_types::request::Answer;
use iris_types::{ConversationId, ErrorCode, Monotonic, Refusal, Target, UserId};

use super::announce::Listing;
use super::halt::{Halt, Step};
use super::state::epoch::Epoch;
use super::state::roster::Roster;
use super::state::{Conversation, Work};
use super::step::Progress;
use super::tag::{Asked, Tag};
use crate::users::Change;
use crate::{EncryptionStatus, Keys, Turn, WaitReason};

/// The result of a step, which the caller passes to [`Keys::conclude`].
pub struct Stepped {
    progress: Progress,
    /// `true` if arrivals and pages no longer wait for this conversation's key log.
    pub has_progressed: bool,
}

/// Ability of a conversation to encrypt the messages that wait in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Readiness {
    Ready,
    /// A person has to act.
    Waits(WaitReason),
    /// The messages fail.
    Refused(Refusal),
}

impl Readiness {
    pub(super) fn to_step(&self) -> Step {
        match self {
            Self::Ready => Ok(()),
            Self::Waits(reason) => Err(Halt::Waits(reason.clone())),
            Self::Refused(refusal) => Err(Halt::Refused(*refusal)),
        }
    }
}

impl Keys {
    /// Lets `work` use a conversation.
    pub(super) fn with_conversation<T>(
        &mut self,
        target: &Target,
        turn: &mut Turn<'_>,
        work: impl FnOnce(&mut Conversation, &mut Work<'_>) -> T,
    ) -> T {
        let (keys, mut w) = self.work(turn);
        w.derived = std::mem::take(&mut keys.derived);
        let conversation = keys.conversation(target.conversation(w.me), target);
        let result = work(conversation, &mut w);
        conversation.report_resets(&mut w);
        keys.derived = w.derived;
        result
    }

    pub(super) fn wake(&mut self, target: &Target, me: &UserId) {
        self.conversations.due.insert(target.conversation(me));
    }

    /// Returns `true` if a conversation has to take a step.
    #[must_use]
    pub fn has_due_conversation(&self) -> bool {
        !self.conversations.due.is_empty()
    }

    /// Makes the conversations due whose time has come, or whose users' keys have changed. `is_in_flight` tells if the server
    /// may be answering a message, whose ciphertext then has to stay.
    pub fn begin_steps(&mut self, is_in_flight: &dyn Fn(MessageNumber) -> bool, turn: &mut Turn<'_>) {
        let (_, keys, mut cx) = self.split(turn);
        keys.unused.drain(..).for_each(|name| cx.delete(name));
        keys.due.extend(keys.timers.extract_if(.., |_, at| *at <= cx.now).map(|(id, _)| id));
        while let Some(change) = self.users.next_change() {
            self.users_changed(&change, turn);
            if matches!(change, Change::OwnBranchAbandoned | Change::ServerRestored) {
                self.outdate_ciphertexts(is_in_flight, turn.outputs);
            }
        }
    }

    /// Returns the next conversation that has to take a step.
    pub fn next_due(&mut self, turn: &mut Turn<'_>) -> Option<Target> {
        let me = turn.me;
        let (users, keys, mut cx) = self.split(turn);
        if keys.due.is_empty() && users.own().is_some() {
            keys.announce(me, &mut cx);
        }
        std::iter::from_fn(|| keys.due.pop_first()).find_map(|id| Some(keys.all.get(&id)?.target.clone()))
    }

    /// Does all that is possible now in a conversation.
    pub fn step(&mut self, target: &Target, turn: &mut Turn<'_>) -> Stepped {
        let version = self.conversations.version;
        self.with_conversation(target, turn, |conversation, w| {
            let was_following = conversation.is_following();
            let (progress, is_refused) = conversation.step_and_conclude(w, version);
            Stepped { progress, has_progressed: is_refused || was_following && !conversation.is_following() }
        })
    }

    /// Schedules the next step of a conversation. Returns the news for its messages and queries, `None` if they go on waiting
    /// for the server.
    pub fn conclude(&mut self, id: ConversationId, stepped: Stepped, now: Monotonic) -> Option<Readiness> {
        let Progress { write, rest } = stepped.progress;
        let keys = &mut self.conversations;
        let halts = || write.iter().chain(&rest).filter_map(|step| step.as_ref().err());
        let times = halts().filter_map(|halt| if let Halt::Until(at) = halt { Some(*at) } else { None });
        keys.timers.remove(&id);
        keys.timers.extend(times.min().map(|at| (id, at)));
        keys.halted.remove(&id);
        if halts().any(|halt| !matches!(halt, Halt::Refused(_))) {
            // A key event may be in a pause between two attempts.
            let has_key_event = keys.all.get(&id).is_some_and(|it| it.own_event.is_some());
            let has_askers = keys.all.get(&id).is_some_and(|it| !it.opening.askers.is_empty());
            // The next try of the waiting messages can be hours away, and nobody else waits for it.
            let next_try = keys.all.get(&id).and_then(|it| it.waiting.repeat_at);
            let is_busy = |halt: &Halt| match halt {
                Halt::Until(at) if *at <= now.plus_millis(1) => true,
                Halt::Until(at) => has_key_event || has_askers && next_try != Some(*at),
                halt => *halt == Halt::Server,
            };
            keys.halted.insert(id, halts().any(is_busy));
        }
        match write? {
            Ok(()) => Some(Readiness::Ready),
            Err(Halt::Waits(reason)) => Some(Readiness::Waits(reason)),
            Err(Halt::Refused(refusal)) => Some(Readiness::Refused(refusal)),
            Err(Halt::Server | Halt::Until(_)) => None,
        }
    }

    /// Forgets the keys that the steps have derived, and stores all that they have changed.
    pub fn end_steps(&mut self, turn: &mut Turn<'_>) {
        self.conversations.derived.end_turn();
        self.save(turn);
    }

    /// Stores the conversations that have changed in this turn.
    pub fn save(&mut self, turn: &mut Turn<'_>) {
        let (_, keys, mut cx) = self.split(turn);
        for id in std::mem::take(&mut keys.touched) {
            keys.all.entry(id).and_modify(|conversation| conversation.save(&mut cx));
        }
    }

    fn users_changed(&mut self, change: &Change, turn: &mut Turn<'_>) {
        let (keys, mut w) = self.work(turn);
        if let Change::RootKeys(id) = change {
            return keys.due.extend(keys.halted.contains_key(id).then_some(*id));
        }
        keys.version += 1;
        keys.wake_halted();
        let concerns_all =
            matches!(change, Change::DeviceKeyDropped | Change::KeyBackup | Change::ServerRestored);
        for conversation in keys.all.values_mut().filter(|_| concerns_all) {
            keys.touched.insert(conversation.id);
            keys.due.extend(conversation.users_changed(&mut w, change).then_some(conversation.id));
        }
        match change {
            Change::DeviceList(user) if w.users.has_changed_keys(user) => {
                for conversation in keys.all.values_mut() {
                    conversation.changed_user_read(&mut w, user);
                    keys.touched.extend(conversation.unsaved.resets.then_some(conversation.id));
                }
            }
            Change::OwnDevices { must_announce: true } => keys.begin_announcement(&mut w.cx),
            Change::ServerRestored => {
                keys.begin_announcement(&mut w.cx);
                drop(w);
                self.end_transcripts(turn);
            }
            _ => {}
        }
    }

    pub(crate) fn conversation_answered(
        &mut self,
        tag: Tag,
        answer: Result<Answer, Refusal>,
        turn: &mut Turn<'_>,
    ) {
        let keys = &mut self.conversations;
        let Tag::Conversation(id, asked) = tag else {
            return keys.conversations_listed(if let Ok(Answer::Conversations(page)) = answer {
                Some(page)
            } else {
                None
            });
        };
        let Some(target) = keys.all.get(&id).map(|conversation| conversation.target.clone()) else { return }; // No conversation is ever removed.
        keys.due.insert(id);
        self.with_conversation(&target, turn, |conversation, w| conversation.answered(w, asked, answer));
    }
}

impl Conversation {
    /// Takes a step, and updates the state by its result. Also returns `true` after a final refusal.
    fn step_and_conclude(&mut self, w: &mut Work<'_>, version: u64) -> (Progress, bool) {
        let mut progress = self.step(w);
        let is_refusal = |step: &&Step| matches!(step, Err(Halt::Refused(_)));
        if let Some(mut refusal) = progress.write.iter().chain(&progress.rest).find(is_refusal).cloned() {
            // The messages of a user who has asked to join stay in the outbox until a member lets them in.
            if self.opening.is_asking
                && matches!(&refusal, Err(Halt::Refused(it)) if it.code == ErrorCode::NotMember)
            {
                self.opening.unstored.has_waiting_sends |= self.has_sends;
                refusal = Err(Halt::Waits(WaitReason::NotAdmitted));
            } else if self.has_sends {
                // Otherwise those that are encrypted already would wait for the same refusal again and again.
                self.set_asking(false);
            }
            self.answer_state(w, &Roster::default());
            self.give_up(w);
            // A former member still decrypts with the keys that it has.
            let goes_on = self.is_following() || self.record.followed.is_some() && !self.waiting.is_empty();
            let waiting = if goes_on { Err(w.next_turn()) } else { Ok(()) };
            return (Progress { write: Some(refusal), rest: [Ok(()), waiting, Ok(()), Ok(())] }, true);
        }
        if w.cx.requests.is_server_old {
            self.answer_state(w, &Roster::default());
            return (progress, false);
        }
        if progress.rest[0] == Err(Halt::Waits(WaitReason::NotApproved)) {
            if matches!(w.users.status(), EncryptionStatus::SettingUp | EncryptionStatus::Ready { .. }) {
                progress.write = None;
            } else {
                self.answer_state(w, &Roster::default());
            }
        }
        match (&progress.write, self.planning.poll_at) {
            (Some(Ok(())), _) => {
                let has_read_lists =
                    std::mem::take(&mut self.has_sends) || self.unannounced_user(w.me).is_none();
                self.planning.ready = has_read_lists.then_some(version);
            }
            (Some(Err(halt)), Some(at)) if halt.is_polled() => {
                progress.rest[2] = Err(Halt::Until(at));
            }
            _ => {}
        }
        (progress, false)
    }

    /// Processes a change that concerns all conversations. Returns `true` if this one has to take a step.
    fn users_changed(&mut self, w: &mut Work<'_>, change: &Change) -> bool {
        if *change != Change::DeviceKeyDropped {
            self.forget_box_search(w);
        }
        match change {
            Change::DeviceKeyDropped => self.drop_secrets(w),
            Change::ServerRestored => {
                self.forget_waiting(w);
                self.forget_past();
                self.set_listing(Listing::Unknown);
                self.cancel_additions(w);
                self.set_asking(false);
                self.roster.forget();
                self.readers.forget_places(self.admissions.as_ref());
                self.expect_returns();
                self.distrust_marker_with_floor();
                // The floors may name places that the server has lost.
                self.floors.remembered.clear();
                if !self.floors.of.is_empty() {
                    self.begin_floors();
                }
                self.unsaved.admissions = true;
                self.epochs.values_mut().for_each(Epoch::forget_messages);
                self.unsaved.epochs.extend(self.epochs.keys());
                let record = self.change();
                (record.seen, record.unplaced, record.named, record.entered, record.ahead) =
                    Default::default();
                (record.witnessed, record.outside) = Default::default();
                // All key backups may have lost the root key of the current key epoch.
                record.must_re_key = true;
                // The next read shows if the key log has lost anything.
                self.check.is_reading |= w.users.hold_root_keys(self.id);
                if self.record.followed.is_some() || self.check.is_reading || self.own_event.is_some() {
                    self.read_key_log();
                }
                self.outdate_own_event(w);
                // The announcement goes through all conversations, a few at a time.
                return self.has_sends || !self.opening.askers.is_empty();
            }
            _ if self.waiting.is_empty() => {}
            _ => self.waiting.retry(w.users.moment()),
        }
        self.has_work()
    }

    fn answered(&mut self, w: &mut Work<'_>, asked: Asked, answer: Result<Answer, Refusal>) {
        if asked == Asked::Page {
            self.check.has_answer = true;
            self.check.was_refused = answer.is_err();
        }
        match (asked, answer) {
            (Asked::Put(part), answer) => self.put_answered(w, part, answer.map(drop)),
            (Asked::Box(read), answer) => self.box_read(read, answer.ok()),
            (Asked::Page, Ok(Answer::Keys(KeyAnswer::KeyLog(page)))) => self.reading.page = Some(page),
            (Asked::Range(number, from, length), Ok(Answer::Keys(KeyAnswer::KeyEventBytes(bytes)))) => {
                let is_checked = self.reading.grants.as_ref().is_some_and(|it| it.walk.is_at(number));
                if self.is_applying(number) || is_checked || self.reading.replay.walk.is_at(number) {
                    self.reading.ranges.insert((number, from, length), bytes);
                }
            }
            (Asked::Earlier(after), Ok(Answer::Keys(KeyAnswer::KeyLog(page)))) => {
                if let Some(check) = &mut self.reading.grants {
                    check.walk.take_page(after, page.events);
                }
            }
            (Asked::Replay(after), Ok(Answer::Keys(KeyAnswer::KeyLog(page)))) => {
                self.reading.replay.walk.take_page(after, page.events);
            }
            (Asked::Replay(after), _) => self.reading.replay.walk.take_page(after, Vec::new()),
            (Asked::Past(after), Ok(Answer::Keys(KeyAnswer::KeyLog(page)))) => {
                self.past.unstored.walk.take_page(after, page.events);
            }
            (Asked::LetIn(user), answer) => self.asker_added(&user, answer.err().map(|refusal| refusal.code)),
            // A server that confirms a change and never shows it must not keep the device busy.
            (Asked::Policy, Ok(_)) if self.policy_changes < POLICY_REPEATS_MAX => {
                self.policy_changes += 1;
                self.read_again();
            }
            // The refusal has corrected the device's clock, so the next attempt has a better id.
            (Asked::Policy, Err(refusal)) if refusal.code == ErrorCode::IdInFuture => {}
            (Asked::Askers(round), Ok(Answer::Roster(page))) => self.roster.take_askers(round, page),
            (Asked::Head(number), Ok(Answer::Keys(KeyAnswer::KeyLog(page)))) => {
                self.reading
                    .heads
                    .insert(number, page.events.into_iter().find(|event| event.number == number));
            }
            (Asked::EarlierPage(first), Ok(Answer::Keys(KeyAnswer::KeyLog(page)))) => {
                self.reading.earlier.take_page(first, page.events);
            }
            (Asked::EarlierPage(first), _) => self.reading.earlier.take_page(first, Vec::new()),
            (Asked::EarlierBytes(number, from), Ok(Answer::Keys(KeyAnswer::KeyEventBytes(bytes)))) => {
                self.reading.earlier.take_bytes(number, from, &bytes);
            }
            (Asked::EarlierBytes(number, from), _) => self.reading.earlier.take_bytes(number, from, &[]),
            (Asked::Prekeys(devices, wants_one_time), answer) => {
                let prekeys = if let Ok(Answer::Keys(KeyAnswer::Prekeys(prekeys))) = answer {
                    prekeys
                } else {
                    Vec::new()
                };
                self.claimed(w, devices, wants_one_time, &prekeys);
            }
            (Asked::Roster(round), Ok(Answer::Roster(page))) => self.roster.take_page(round, page),
            (Asked::Group(round), Ok(Answer::Group(group))) => {
                self.roster.take_summary(round, &group);
                self.title = Some(group.title);
            }
            (asked, answer) => {
                self.reading.is_refused |=
                    !matches!(asked, Asked::Roster(_) | Asked::Group(_) | Asked::Askers(_) | Asked::Policy);
                self.refusal = Some(answer.err().unwrap_or(ErrorCode::BadFrame.into()));
            }
        }
    }
}
