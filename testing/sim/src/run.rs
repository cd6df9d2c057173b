//! Runs a seed from the first event to the verification of the recording.

use bytes::Bytes;
use iris_checkers::{Account, Device, Fact, HistoryFact, Observation, SendFact, Violation, check_all};
use iris_protocol::Versions;
use iris_types::limits::{DEDUP_WINDOW_MS, PAGE_BYTES_MAX, PAGE_ITEMS_MAX};
use iris_types::planted::Bug;
use iris_types::{Body, BodyKind, DeviceId, MessageId, Target, UserId};

use crate::Options;
use crate::canary::CANARY;
use crate::device::{DeviceProcess, user_name};
use crate::faults::DAY_MS;
use crate::inventory::{Inventory, Repeat};
use crate::options::UNTIL_IDLE_MS_MAX;
use crate::planted::plant;
use crate::server::ServerCounters;
use crate::steady_overload::Overload;
use crate::world::{Event, World};

/// Time in milliseconds without any work after which a world counts as quiet. It is longer than any delay with which
/// updates are combined, and longer than the time after which a worker sends a forward again.
const STILL_MS: u64 = 1_500;
/// Maximum number of events in a simulation. If there are more, something is in an endless loop.
const EVENTS_MAX: u64 = 3_000_000;

/// Result of running a seed.
#[derive(Debug)]
pub struct Report {
    pub seed: u64,
    pub options: Options,
    /// Hash of all events. It is always the same for a seed.
    pub trace: u64,
    pub events: u64,
    /// Number of events of each kind, in the order of `world::Event`.
    pub kinds: Vec<u64>,
    pub simulated_ms: u64,
    pub acked: u64,
    pub counters: ServerCounters,
    pub violations: Vec<Violation>,
    /// A problem that the checkers cannot detect: a machine has stopped without a reason, is in an endless loop, or has
    /// refused to start.
    pub defect: Option<String>,
    /// The last events as text. Empty unless the caller has asked for them.
    pub lines: Vec<String>,
    /// The complete recording, which the checkers have verified.
    pub recording: iris_checkers::Recording,
}

impl Report {
    #[must_use]
    pub fn is_clean(&self) -> bool {
        self.violations.is_empty() && self.defect.is_none()
    }

    /// Returns the first problem, or `None` if the seed has passed.
    #[must_use]
    pub fn first_problem(&self) -> Option<String> {
        let violation = self.violations.first().map(ToString::to_string);
        self.defect.clone().or(violation)
    }
}

/// Runs a seed, with a planted bug if `bug` is given. The report contains the last `lines_max` events as text.
#[must_use]
pub fn run(seed: u64, bug: Option<Bug>, lines_max: usize) -> Report {
    plant(bug);
    let mut options = Options::draw(seed);
    // No planted bug needs shared ids, and the seeds that find each bug stay the same without them.
    options.shares_ids &= bug.is_none();
    let mut world = World::new(seed, options.clone(), lines_max);
    world.add_devices();
    world.plan_faults();
    while world.step(options.traffic_ms) && world.can_continue() {}
    world.heal();
    // At the end of the quiet phase the devices may still renew their watches, so the second `run_until_idle` waits for
    // that.
    let is_idle = world.run_until_idle() && world.quiet_phase() && world.run_until_idle();
    if is_idle && (!options.purges || world.purge_phase()) {
        world.record_end();
        world.take_inventory();
    }
    world.audit();
    if options.flood.is_some()
        && let Err(problem) = Overload::draw(seed).run(seed)
    {
        world.defect(|| problem);
    }
    plant(None);
    world.report(seed)
}

impl World {
    fn add_devices(&mut self) {
        for user in 0..self.options.users {
            let name = user_name(user.into());
            for number in 0..self.options.devices_per_user {
                let version_1 = self.options.devices_version_1 && number % 2 == 0;
                let versions = if version_1 { Versions::ONLY_1 } else { Versions::ALL };
                let index = self.add_device(name.clone(), &format!("device-{number}"), versions, false);
                let at = self.random.u64(0..800);
                self.schedule(at, Event::DeviceStart { device: index });
                self.schedule(at, Event::Act { device: index });
            }
        }
    }

    pub(crate) fn add_device(&mut self, user: UserId, name: &str, versions: Versions, fresh: bool) -> usize {
        let name = DeviceId::new(name).unwrap_or_else(|_| unreachable!("a valid name"));
        let recording = &mut self.recorder.recording;
        let device =
            if fresh { recording.fresh_device(&user, &name) } else { recording.device(&user, &name) };
        self.devices.push(DeviceProcess::new(user, name, device, 0, versions));
        self.devices.len() - 1
    }

    pub(crate) fn can_continue(&mut self) -> bool {
        if self.events > EVENTS_MAX {
            self.defect(|| "endless loop: more events than any correct run needs".to_owned());
        }
        self.defect.is_none()
    }

    /// Runs the simulation until there is nothing left to do. Returns `false` if this takes too long.
    pub(crate) fn run_until_idle(&mut self) -> bool {
        let deadline = self.now + self.options.until_idle_ms_max();
        while self.can_continue() {
            // Devices renew their watches even in a quiet world. The server may have to read rows for this, so waiting
            // requests matter, too.
            let rests = self.is_idle()
                && self.server.waiting() == 0
                && !self.server.has_work_for_other_cells()
                && !self.server.is_cell_down()
                && self.devices.iter().all(DeviceProcess::is_idle);
            if rests && self.server.accepts() && self.server.is_settled() && !self.server.is_read_only() {
                let still_at = self.active_at + STILL_MS;
                if self.now >= still_at {
                    self.recorder.observe(Observation::Converged);
                    return true;
                }
                self.step(still_at);
            } else if !self.step(deadline) {
                self.record_unfinished();
                return false;
            }
        }
        false
    }

    fn record_unfinished(&mut self) {
        self.recorder.now = self.now;
        for process in &self.devices {
            // The application is not running.
            let Some(core) = &process.core else { continue };
            if core.unsettled() > 0 {
                let left = Observation::OutboxLeft { count: core.unsettled() as u64 };
                self.recorder.fact(process.device, process.incarnation, Fact::Observed(left));
            }
        }
        let states: Vec<String> = self.devices.iter().map(DeviceProcess::state).collect();
        let (still, accepts) = (self.is_idle(), self.server.accepts());
        self.recorder.note(|| format!("not idle: still {still}, server {accepts}, {states:?}"));
    }

    fn record_end(&mut self) {
        for process in self.devices.iter().filter(|process| !process.is_retired()) {
            self.recorder.fact(process.device, process.incarnation, Fact::InboxComplete);
        }
        let sum = |field: fn(&DeviceProcess) -> u64| self.devices.iter().map(field).sum::<u64>();
        let attempted = sum(|process| process.counters.attempted);
        let (acked, refused) =
            (sum(|process| process.counters.acked), sum(|process| process.counters.refused));
        let indeterminate = attempted.saturating_sub(acked + refused);
        self.recorder.observe(Observation::Counted { attempted, acked, refused, indeterminate });
        let waiting = self.server.waiting();
        self.recorder.observe(Observation::Idle { what: 0, value: waiting, baseline: 0 });
    }

    fn take_inventory(&mut self) {
        let mut most_requests = 0;
        for user in 0..self.options.users {
            let name = user_name(user.into());
            let repeats = self.repeats_of(&name);
            let requests = repeats.iter().map(|repeat| 1 + self.pages_searched(&name, repeat));
            most_requests = most_requests.max(requests.sum());
            let index = self.add_device(name, "fresh", Versions::ALL, true);
            if let Some(process) = self.devices.get_mut(index) {
                process.inventory = Some(Inventory::new(repeats));
            }
            self.schedule(self.now, Event::DeviceStart { device: index });
        }
        // The time limit grows with the number of messages, because a device sends them again one after the other.
        let bound_ms = UNTIL_IDLE_MS_MAX + most_requests * self.options.answer_ms_max();
        self.recorder.observe(Observation::Healed { bound_ms });
        let deadline = self.now + bound_ms;
        while self.can_continue() {
            let is_done = |process: &DeviceProcess| process.inventory.as_ref().is_none_or(Inventory::is_done);
            if self.devices.iter().all(is_done) {
                self.recorder.observe(Observation::Converged);
                return;
            }
            if !self.step(deadline) {
                return self.record_unfinished();
            }
        }
    }

    /// Estimates the number of pages of history that a device of `user` searches for the message `repeat`. It searches only if
    /// the server refuses the id as too old. A day is left for the skew of clocks and for the time that the inventory takes.
    fn pages_searched(&self, user: &UserId, repeat: &Repeat) -> u64 {
        if repeat.id.timestamp() > self.wall(0).minus_millis(DEDUP_WINDOW_MS - DAY_MS) {
            return 0;
        }
        // The authors of messages are not known here, so all direct ones to either of the two users count.
        let own = matches!(repeat.to, Target::User(_)).then(|| Target::from(user));
        let is_searched = |to: &Target| *to == repeat.to || Some(to) == own.as_ref();
        let bodies = self.sent.values().filter(|(to, _)| is_searched(to)).map(|(_, body)| body);
        // A page ends at its limit of bytes or of items, so each message counts with its share of both.
        let bytes: usize = bodies.map(|body| body.bytes().len() + PAGE_BYTES_MAX / PAGE_ITEMS_MAX).sum();
        bytes.div_ceil(PAGE_BYTES_MAX) as u64
    }

    /// Returns all acknowledged messages of a user, which are to be sent again. Some of them appear a second time with
    /// another body.
    fn repeats_of(&mut self, user: &UserId) -> Vec<Repeat> {
        let number = self.recorder.user(user);
        let recording = &self.recorder.recording;
        let mut acked = std::collections::BTreeSet::new();
        for record in &recording.records {
            if let Fact::Send(SendFact::Ok { message, .. }) = record.fact
                && recording.user_of(record.process) == Some(number)
            {
                acked.insert(message);
            }
        }
        let mut repeats = Vec::new();
        for message in acked {
            // Changes of groups are not sent again.
            let Some((to, body)) = self.sent.get(&message) else { continue };
            let id = recording.message_id(message).and_then(|id| MessageId::from_bytes(id).ok());
            let Some(id) = id else { unreachable!("an acknowledged message has an id") };
            repeats.push(Repeat { id, to: to.clone(), body: body.clone() });
            if self.random.u8(..8) == 0
                && let Ok(body) = Body::new(BodyKind::TEXT, Bytes::from_static(b"something else"))
            {
                repeats.push(Repeat { id, to: to.clone(), body });
            }
        }
        repeats
    }

    fn audit(&mut self) {
        self.recorder.now = self.now;
        if self.options.sealed && self.defect.is_none() {
            for needle in [CANARY.as_bytes(), b"person-"] {
                if !self.storage.files_with(needle).is_empty() {
                    self.recorder.observe(Observation::PlainText { place: 0 });
                }
            }
        }
        if self.options.removals {
            self.audit_removals();
        }
        self.audit_gaps();
        self.audit_inboxes();
    }

    /// Checks that no device was told of a gap after the end that the inbox had at the device's first login. Only entries
    /// that expire are deleted before all devices have them.
    fn audit_gaps(&mut self) {
        let mut ends = std::collections::BTreeMap::new();
        let mut wrong = None;
        for record in &self.recorder.recording.records {
            match record.fact {
                Fact::Login(iris_checkers::LoginFact::Ok { last, .. }) => {
                    ends.entry(record.process).or_insert(last);
                }
                Fact::Gap { first, last } if ends.get(&record.process).is_some_and(|end| last > *end) => {
                    wrong = wrong.or(Some((record.process, first, last)));
                }
                _ => {}
            }
        }
        if let Some((device, first, last)) = wrong.filter(|_| self.options.days_every_ms == 0) {
            self.defect(|| format!("{device:?} was told that the entries {first} to {last} are deleted"));
        }
    }

    /// Records for each inbox how many entries it had, and how many the new device has received or was told to be
    /// deleted. The checker for I24 compares these numbers.
    fn audit_inboxes(&mut self) {
        let mut accounts = Vec::new();
        for process in self.devices.iter().filter(|process| process.inventory.is_some()) {
            let mut account = Account { kind: 1, ..Account::default() };
            let mut offsets = std::collections::BTreeSet::new();
            let mut is_complete = false;
            for record in
                self.recorder.recording.records.iter().filter(|record| record.process == process.device)
            {
                match record.fact {
                    Fact::Login(iris_checkers::LoginFact::Ok { last, .. }) if account.taken_in == 0 => {
                        account.taken_in = last;
                    }
                    Fact::Gap { first, last } => account.expired += last + 1 - first,
                    Fact::InboxComplete => is_complete = true,
                    fact => {
                        let offset = fact.offset().filter(|_| !is_complete);
                        offsets.extend(offset.filter(|offset| *offset <= account.taken_in));
                    }
                }
            }
            account.live = offsets.len() as u64;
            if is_complete {
                accounts.push(account);
            }
        }
        accounts.into_iter().for_each(|account| self.recorder.observe(Observation::Audit(account)));
        self.audit_conversations();
    }

    /// Records how many durable messages there are in direct conversations, and how many of them devices have read in
    /// the history. The checker for I24 compares these numbers.
    fn audit_conversations(&mut self) {
        let records = &self.recorder.recording.records;
        let mut read = std::collections::BTreeSet::new();
        let mut durable = std::collections::BTreeSet::new();
        let groups: std::collections::BTreeSet<_> = records
            .iter()
            .filter_map(|record| match record.fact {
                Fact::GroupCreation { group, .. } => Some(group),
                _ => None,
            })
            .collect();
        // The run ended before the devices had received everything, so nothing can be compared.
        let Some(begin) = records
            .iter()
            .rposition(|record| record.fact == Fact::InboxComplete && record.process != Device::NOBODY)
        else {
            return;
        };
        let was_read = records.iter().skip(begin).any(|record| matches!(record.fact, Fact::Repeat(_)));
        for record in records {
            match record.fact {
                Fact::History(HistoryFact::Row { seen, .. }) => {
                    read.insert((seen.conversation, seen.seq, seen.message));
                }
                // Groups are left out, because there may be messages in them that no user may read any more.
                Fact::Observed(Observation::Durable { conversation, seq, message, .. })
                    if !groups.contains(&conversation) =>
                {
                    durable.insert((conversation, seq, message));
                }
                _ => {}
            }
        }
        if was_read && self.defect.is_none() {
            let live = durable.intersection(&read).count() as u64;
            let account = Account { kind: 2, taken_in: durable.len() as u64, live, ..Account::default() };
            self.recorder.observe(Observation::Audit(account));
        }
    }

    fn report(mut self, seed: u64) -> Report {
        let violations = check_all(&self.recorder.recording);
        let is_ack = |record: &&iris_checkers::Record| matches!(record.fact, Fact::Send(SendFact::Ok { .. }));
        let acked = self.recorder.recording.records.iter().filter(is_ack).count() as u64;
        let counters = self.server.final_counters();
        let recording = std::mem::take(&mut self.recorder.recording);
        Report {
            seed,
            options: Options::draw(seed),
            trace: std::hash::Hasher::finish(&self.recorder.trace),
            events: self.events,
            kinds: self.kinds.to_vec(),
            simulated_ms: self.now,
            acked,
            counters,
            violations,
            defect: self.defect,
            lines: self.recorder.last_lines(),
            recording,
        }
    }
}
