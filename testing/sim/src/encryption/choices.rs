//! The choices that depend on the seed of a world with encryption.

use iris_types::planted::{Bug, is_planted};

use super::attacker::Attack;
use super::swarm::Switches;
use crate::Options;

/// The first seed of the harsh worlds, in which devices and members change so often that rare races are common.
pub const HARSH_SEEDS_FROM: u64 = 1_000_000_000_000_000_000;

/// One of this many seeds with an honest server has a restore.
const SEEDS_PER_RESTORE: u64 = 8;

/// Seeds whose honest worlds have replies, edits, reactions and deletions. They are a range of their own, because T1 takes
/// the place of the checks that know only texts.
const CONTENT_SEEDS: std::ops::Range<u64> = 900_000_000_000_000_000..HARSH_SEEDS_FROM;

/// Number of times that a user loses all storage during the traffic.
pub(super) const WIPES: u8 = 3;

/// Behaviour of the server.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Server {
    #[default]
    Honest,
    /// The server changes frames and invents requests. The last user is its accomplice.
    Hostile,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Choices {
    pub(super) server: Server,
    pub(super) is_harsh: bool,
    /// `false` in the worlds in which thieves copy the state of devices. No devices come or go there.
    pub(super) key_backup: bool,
    /// Number of times that a device comes, goes, or gets another storage.
    pub(super) device_changes: u8,
    /// Percentage of a device's actions that concern groups.
    pub(super) groups_per_cent: u8,
    /// Percentage of the users who sign in late.
    pub(super) late_per_cent: u8,
    /// Number of one-time prekeys that a device leaves at the server. It is small, so that they run out.
    pub(super) prekeys: usize,
    /// Number of stores in a thousand at which the application crashes.
    pub(super) crashes_per_mille: u16,
    /// Number of times that a user is yet to lose all storage. `None` outside the worlds of G4.
    pub(super) wipes: Option<u8>,
    pub(super) has_restore: bool,
    /// `true` in the worlds of G6, in which only some cells may be restored.
    pub(super) has_rejoin: bool,
    /// `true` if devices keep timelines, and messages can be changes of others.
    pub(super) has_content: bool,
    pub(super) attacks: Vec<Attack>,
    /// The switches of a world of the swarm. `None` in a preset.
    pub(super) swarm: Option<Switches>,
}

impl Choices {
    /// Returns the choices, and those for the server and the faults.
    pub(super) fn draw(seed: u64, server: Server) -> (Self, Options) {
        let mut random = fastrand::Rng::with_seed(seed ^ 0x656e_6372_7970_7421);
        let (usual, is_hostile) = (Options::draw(seed), server == Server::Hostile);
        // These planted bugs show only without a key backup, which has the root keys anyway.
        let key_backup =
            random.u8(..8) > 0 && !is_planted(Bug::ExporterKept) && !is_planted(Bug::TransactionSplit);
        let has_changes = key_backup && !is_hostile;
        // Ordinary worlds rarely lose a device that has written.
        let is_harsh = seed >= HARSH_SEEDS_FROM || is_planted(Bug::LostDeviceUnmarked);
        let mut choices = Self {
            server,
            is_harsh: has_changes && is_harsh,
            key_backup,
            device_changes: if has_changes { random.u8(..=4) } else { 0 },
            groups_per_cent: [0, 20, 35, 50][random.usize(usize::from(is_hostile)..4)],
            late_per_cent: if has_changes { [0, 0, 40][random.usize(..3)] } else { 0 },
            prekeys: [0, 1, 3][random.usize(..3)],
            crashes_per_mille: [0, 0, 10, 40][random.usize(..4)],
            wipes: wipes_of(seed).filter(|_| has_changes && !has_restore(seed)),
            has_restore: !is_hostile && has_restore(seed),
            has_rejoin: false,
            has_content: false,
            attacks: if is_hostile { Attack::draw(&mut random) } else { Vec::new() },
            swarm: None,
        };
        let mut options = Self::scale_down(usual, &mut random);
        options.users = options.users.max(if is_hostile { 3 } else { 2 });
        options.days_every_ms *= if has_changes && random.bool() { 2 } else { 0 };
        if choices.is_harsh {
            choices.device_changes = random.u8(4..=9);
            choices.groups_per_cent = [10, 40, 60][random.usize(..3)];
            (options.users, options.pace_ms) = (options.users.min(3), options.pace_ms / 2);
            options.burst_max = 1;
        }
        if choices.wipes.is_some() {
            // An identity reset would end the recovery key.
            choices.device_changes = 0;
        }
        if choices.attacks == [Attack::Withhold] {
            // An alarm is not repeated after a restart.
            (choices.crashes_per_mille, options.device_crash_every_ms, options.revoke_every_ms) = (0, 0, 0);
        }
        if choices.attacks.iter().any(|attack| attack.forks()) {
            (choices.groups_per_cent, options.users) = (50, 4);
        }
        (choices, options)
    }

    /// Makes a world small and slow enough for devices that encrypt, because keys cost time.
    pub(super) fn scale_down(usual: Options, random: &mut fastrand::Rng) -> Options {
        Options {
            users: [2, 2, 3, 3, 3, 4][random.usize(..6)],
            traffic_ms: random.u64(2_500..=6_000),
            pace_ms: random.u64(400..=1_200),
            burst_max: random.u64(1..=3),
            disk_ms_max: usual.disk_ms_max.min(60),
            slow_read_ms_max: usual.slow_read_ms_max / 4,
            slow_log_ms_max: usual.slow_log_ms_max / 3,
            crash_every_ms: 2 * usual.crash_every_ms,
            flush_bytes: 8 * usual.flush_bytes,
            log_tail_bytes_max: 4 * usual.log_tail_bytes_max,
            uncommitted_bytes_max: 2 * usual.uncommitted_bytes_max,
            revoke_device_every_ms: 0,
            ..usual
        }
    }

    /// Returns `true` in the preset with replies, edits, reactions and deletions.
    pub(super) const fn is_content_preset(&self) -> bool {
        self.has_content && self.swarm.is_none()
    }

    /// Turns the honest worlds of [`CONTENT_SEEDS`] into those of T1. It draws no random number, so that the others stay as they are.
    pub(super) fn add_content(&mut self, seed: u64, bug: Option<Bug>, options: &mut Options) {
        self.has_content = match bug {
            Some(bug) => matches!(bug, Bug::StubSkipped | Bug::DeletedStubUnexplained),
            None => self.server == Server::Honest && CONTENT_SEEDS.contains(&seed),
        };
        if self.has_content {
            self.key_backup = true;
            self.wipes = None;
            self.has_restore |= bug.is_none() && seed % 2 == 1;
            self.device_changes = if self.has_restore { 0 } else { self.device_changes.max(2) };
            self.late_per_cent = 0;
            options.days_every_ms = 0;
            options.refuses_unknown = false;
        }
    }

    /// Returns `true` if the server may show a device false members at its beginning. Only a strict one withstands that.
    pub(super) fn is_strict(&self) -> bool {
        self.attacks.iter().any(|attack| !matches!(attack, Attack::Withhold | Attack::HideRemovals { .. }))
    }

    pub(super) fn is_hostile(&self) -> bool {
        self.server == Server::Hostile
    }
}

/// Returns `true` if the server of this seed is restored.
fn has_restore(seed: u64) -> bool {
    let bugs = [Bug::LostMessageForgotten, Bug::RepeatedForNewReader, Bug::LostRemovalForgotten];
    seed % SEEDS_PER_RESTORE == SEEDS_PER_RESTORE - 1 || bugs.into_iter().any(is_planted)
}

/// Returns the number of wipes in the world of a seed, or `None` if it is not one of these worlds.
fn wipes_of(seed: u64) -> Option<u8> {
    (seed % 7 == 6).then_some(WIPES)
}
