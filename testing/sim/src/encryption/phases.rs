//! Runs a seed of a world with encryption, from the first event to the checks.

use std::hash::Hasher;
use std::panic::{AssertUnwindSafe, catch_unwind};

use iris_types::limits::BACKUP_SECRETS_WAIT_MS;
use iris_types::planted::Bug;

use super::choices::Choices;
use super::invitations::Arrival;
use super::{Check, Report, Scenario, Server, rejoins};
use crate::planted::plant;
use crate::world::{Event, World};

/// Maximum time in milliseconds until all devices rest after the last fault. It allows for several retries of 60 s.
const SETTLE_MS_MAX: u64 = 300_000;
/// Time in milliseconds without any work after which a world counts as quiet.
const STILL_MS: u64 = 1_500;
/// Time in milliseconds without any work after which a message that waits is taken to wait for ever.
const PATIENCE_MS: u64 = 70_000;
/// Time in milliseconds for which a world at rest must have no traffic.
const SILENCE_MS: u64 = 32_000;
/// Time in milliseconds for which devices go on after the last attack.
const AFTER_ATTACKS_MS: u64 = 15_000;

/// Runs a seed, with a planted bug if `bug` is given. The report contains the last `lines_max` events as text.
#[must_use]
pub fn run(seed: u64, server: Server, bug: Option<Bug>, lines_max: usize) -> Report {
    plant(bug);
    let (mut choices, mut options) =
        rejoins::draw(seed, server).unwrap_or_else(|| Choices::draw(seed, server));
    let arrival =
        if choices.has_rejoin { None } else { Arrival::draw(seed, bug, &mut choices, &mut options) };
    if arrival.is_none() {
        choices.add_content(seed, bug, &mut options);
    }
    let described = format!("{choices:?}, newcomer: {arrival:?}\n{options}");
    let mut world = World::new(seed, options, lines_max);
    world.encryption = Scenario { is_on: true, choices, ..Scenario::default() };
    run_world(world, described, |world| match server {
        _ if let Some(arrival) = arrival => world.run_with_newcomer(arrival),
        Server::Honest if world.encryption.choices.has_rejoin => world.run_with_rejoin(),
        Server::Honest if world.encryption.choices.has_content => world.run_with_content(),
        Server::Honest if world.encryption.choices.has_restore => world.run_restored(),
        Server::Honest => world.run_honest(),
        Server::Hostile => world.run_hostile(),
    })
}

/// Runs the phases of a world, and ends the planted bug. `choices` describes the world in the report.
pub(super) fn run_world(mut world: World, choices: String, phases: impl FnOnce(&mut World)) -> Report {
    if catch_unwind(AssertUnwindSafe(|| phases(&mut world))).is_err() {
        world.defect(|| "a panic".to_owned());
    }
    plant(None);
    let Scenario { mut totals, mut problems, acted, .. } = world.encryption;
    world.defect.into_iter().for_each(|defect| problems.0.insert(0, (Check::Defect, defect)));
    (totals.seeds, totals.failed) = (1, u64::from(!problems.0.is_empty()));
    let trace = world.recorder.trace.finish();
    Report { choices, trace, totals, problems: problems.0, acted, lines: world.recorder.last_lines() }
}

impl World {
    fn run_honest(&mut self) {
        self.add_people();
        // Without a key backup, a device reads only what is written after its approval.
        if self.encryption.choices.key_backup || self.settle() {
            self.plan_faults();
            self.run_traffic(self.options.traffic_ms);
            self.heal();
            self.run_quiet_phase();
            self.check_wipes();
        }
        self.check_secrecy();
    }

    pub(super) fn run_quiet_phase(&mut self) {
        let rests = self.settle()
            && self.re_key_after_thefts()
            && self.write_everywhere()
            && self.read_histories()
            && self.open_chats()
            && self.ask_summaries();
        if rests {
            self.check_delivery();
            self.encryption.check_marks_and_lines();
            self.check_silence();
            if self.encryption.choices.key_backup && self.random.u8(..3) == 0 && self.run_absence() {
                self.check_delivery();
            }
        }
    }

    /// Lets all users meet each other while the server is honest, because no first contact is safe. Then it attacks.
    fn run_hostile(&mut self) {
        self.add_people();
        if self.settle() && self.meet_everybody() {
            self.run_traffic(self.options.traffic_ms / 3);
            if self.settle() && self.write_everywhere() {
                self.begin_attacks();
                self.plan_faults();
                self.run_traffic(self.options.traffic_ms);
                self.heal();
                self.pass(self.now + AFTER_ATTACKS_MS);
            }
        }
        self.check_attacks();
    }

    pub(super) fn run_traffic(&mut self, duration_ms: u64) {
        self.begin_traffic();
        self.pass(self.now + duration_ms);
        self.is_traffic = false;
    }

    pub(super) fn begin_traffic(&mut self) {
        self.recorder.note(|| "phase: traffic".to_owned());
        self.is_traffic = true;
        for device in 0..self.devices.len() {
            let at = self.now + self.random.u64(..=self.options.pace_ms);
            self.schedule(at, Event::Act { device });
        }
    }

    /// Runs until all devices are approved and have nothing left to do. Returns `false` if this takes too long.
    pub(super) fn settle(&mut self) -> bool {
        self.recorder.note(|| "phase: settle".to_owned());
        self.is_traffic = false;
        self.switch_off_copies();
        let (mut deadline, mut has_waited_for_secrets) = (self.now + SETTLE_MS_MAX, false);
        while self.can_continue() && self.now < deadline {
            (0..self.devices.len()).for_each(|index| self.attend(index));
            self.pass(self.now + STILL_MS / 3);
            let still_ms = self.now - self.encryption.wire.active_at;
            let serves = self.server.accepts() && !self.server.is_cell_down();
            let rests = still_ms >= STILL_MS && serves && self.busy_devices().is_empty();
            if rests && !self.has_waiting_messages() {
                return true;
            }
            if rests && still_ms >= PATIENCE_MS {
                if has_waited_for_secrets || !self.encryption.lacks_backup_secrets() {
                    return true;
                }
                // The newest secret of a key backup is lost. Devices wait this long for it, and then add one.
                self.pass(self.now + BACKUP_SECRETS_WAIT_MS);
                (deadline, has_waited_for_secrets) = (deadline + BACKUP_SECRETS_WAIT_MS, true);
            }
        }
        let text = format!("the world does not come to rest: {:?}", self.busy_devices());
        self.encryption.problems.add(Check::E3, text);
        false
    }

    pub(super) fn check_silence(&mut self) {
        self.recorder.note(|| "phase: silence".to_owned());
        // A device searches again for keys that it lacks, with ever longer pauses.
        let is_searching = self.encryption.live_devices().into_iter().any(|index| {
            self.devices[index].database.restored().keys.iter().any(|(name, _)| name.contains("/waiting/"))
        });
        let (latest, mut silent_from) = (self.now + if is_searching { SETTLE_MS_MAX } else { 0 }, self.now);
        while silent_from <= latest {
            self.pass(silent_from + SILENCE_MS);
            if self.encryption.wire.asked_at <= silent_from {
                return;
            }
            silent_from = self.encryption.wire.asked_at;
        }
        self.encryption.problems.add(Check::Calm, "devices at rest go on making requests".to_owned());
    }
}
