//! The choices that depend on the seed: the size of the simulated world, and the kinds of faults.
//!
//! With many seeds only a few kinds of faults happen, because constant faults would hide bugs that appear only in quiet
//! times.

use std::fmt;

use iris_types::shedding::Class;

/// First seed of the worlds with several cells.
pub const CELL_SEEDS_FROM: u64 = 1_000_000_000_000_000;
/// First seed of the worlds with overload.
pub const OVERLOAD_SEEDS_FROM: u64 = 5 * CELL_SEEDS_FROM;
/// First seed of the worlds with deletions, quiet messages and timers. Those with several cells begin [`CELL_SEEDS_FROM`] later.
pub const REMOVAL_SEEDS_FROM: u64 = 7 * CELL_SEEDS_FROM;

/// Maximum time in milliseconds until everything is delivered after the last fault. A client may wait for up to 60 s
/// before a retry.
pub(crate) const UNTIL_IDLE_MS_MAX: u64 = 120_000;

/// Maximum time in milliseconds until the level has returned to 0 after an overload of a few seconds.
const DESCENT_MS_MAX: u64 = 80_000;

/// The choices for one seed. They are printed if the seed fails.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Options {
    pub users: u16,
    pub devices_per_user: u16,
    /// Number of workers in each cell.
    pub workers: u16,
    /// Number of cells. If there are several, each is a cluster.
    pub cells: u16,
    /// Milliseconds that a message takes from one cell to another.
    pub cell_delay_ms: u64,
    /// Milliseconds by which the clock of each cell is ahead of that of the cell before it.
    pub cell_skew_ms: i64,
    /// Average time in milliseconds between two cuts between cells, or 0 if there are none.
    pub cell_cut_every_ms: u64,
    /// Average time in milliseconds between two outages of a whole cell, or 0 if there are none.
    pub cell_outage_every_ms: u64,
    pub cell_queue_bytes_max: usize,
    /// Number of the last cells that have only users who were moved there.
    pub added_cells: u16,
    /// Average time in milliseconds between two orders to move a user's home, or 0 if there are none.
    pub home_move_every_ms: u64,
    /// `true` if former homes keep the rows of users for as long as a real server does, and `false` if only briefly.
    pub keeps_homes: bool,
    /// Milliseconds between two heartbeats if the workers are members of a cluster, each in a process of its own. 0 if they
    /// are one server.
    pub heartbeat_ms: u64,
    /// Average time in milliseconds between two faults of a member, or 0 if there are none.
    pub member_fault_every_ms: u64,
    pub vnodes: u32,
    /// `true` if the server offers only version 1 of the protocol.
    pub server_version_1: bool,
    pub devices_version_1: bool,
    /// `true` if stored data is encrypted.
    pub sealed: bool,
    /// Duration of the phase with messages and faults, in milliseconds.
    pub traffic_ms: u64,
    /// Average time in milliseconds between two actions of a device.
    pub pace_ms: u64,
    /// Maximum number of messages that a device sends at once.
    pub burst_max: u64,
    /// Maximum length of a message body in bytes.
    pub body_bytes_max: usize,
    /// Limit of the server for copies of a message body in inboxes. With a small one, most inbox entries refer to the
    /// conversation.
    pub body_copies_bytes_max: usize,
    pub latency_ms_max: u64,
    pub disk_ms_max: u64,
    /// Maximum additional time in milliseconds that the second worker's log needs for an append.
    pub slow_log_ms_max: u64,
    /// Average time in milliseconds between two crashes of the server, or 0 if there are none. The other fields that
    /// end in `_every_ms` have the same meaning for other events.
    pub crash_every_ms: u64,
    pub cut_every_ms: u64,
    pub device_crash_every_ms: u64,
    pub disk_error_every_ms: u64,
    pub full_every_ms: u64,
    pub drain_every_ms: u64,
    pub clock_jump_every_ms: u64,
    pub revoke_every_ms: u64,
    /// Average time in milliseconds between two revocations of a device by a device of the same user, or 0 if there are
    /// none.
    pub revoke_device_every_ms: u64,
    /// Average time in milliseconds between two orders of an operator that move vnodes to other members.
    pub move_every_ms: u64,
    /// Average time in milliseconds between two jumps of the wall clock by several days, or 0 if there are none. They
    /// make data expire.
    pub days_every_ms: u64,
    /// `true` if a crash ends only the process and not the machine, so that no written data is lost.
    pub only_kills: bool,
    /// Percentage of appends whose outcome is left in doubt.
    pub doubts_per_cent: u8,
    /// `true` if messages between workers may be repeated, reordered or lost.
    pub unreliable_worker_links: bool,
    /// `true` if the queues of event loops overflow. Then only the last push of each connection is kept.
    pub inbox_overflows: bool,
    /// Limits of the server for waiting work. With some seeds they are so small that requests are refused because the
    /// server is busy.
    pub uncommitted_bytes_max: usize,
    pub waiting_max: usize,
    pub message_reads_max: usize,
    pub stream_backlog_max: u64,
    /// Limits of the server's memory. They are so small that flushes, merges and evictions happen constantly.
    pub flush_bytes: usize,
    pub flush_interval_ms: u64,
    pub state_cache_bytes: usize,
    pub log_tail_bytes_max: u64,
    pub waits_for_recipient: bool,
    pub acknowledge_interval_ms: u64,
    pub window: usize,
    pub push_window_entries: u32,
    /// Maximum additional time in milliseconds for a read, so that flushes and merges can finish during it.
    pub slow_read_ms_max: u64,
    /// Percentage of a device's actions that are no messages, such as changes of groups, read markers and flags. With 0
    /// there are no groups.
    pub social_per_cent: u8,
    /// `true` if users block each other.
    pub blocks: bool,
    /// `true` if users change their privacy settings.
    pub settings: bool,
    /// `true` if some messages are best-effort or guaranteed, and some groups are critical.
    pub durabilities: bool,
    /// `true` if all direct conversations are critical.
    pub critical_directs: bool,
    /// `true` if applications give some messages the id of another user's message.
    pub shares_ids: bool,
    /// `true` if a first message, or an addition to a group, is refused until its recipient has logged in.
    pub refuses_unknown: bool,
    /// `true` if the server makes invitation keys for users who have never logged in.
    pub holds_first_keys: bool,
    /// `true` if a single server treats small groups as large ones, so that their messages wait for later chunks.
    pub large_groups: bool,
    /// Class of the requests with which a crowd overloads the server during the traffic. `None` if there is no overload.
    pub flood: Option<Class>,
    /// `true` if some messages are quiet, delete others, set the timer or expire.
    pub removals: bool,
    /// `true` if the server purges the removed messages before the last phase.
    pub purges: bool,
}

impl Options {
    /// Draws the options of a seed.
    #[must_use]
    pub fn draw(seed: u64) -> Self {
        let (options, mut random) = Self::draw_single(seed);
        if (REMOVAL_SEEDS_FROM..REMOVAL_SEEDS_FROM + 2 * CELL_SEEDS_FROM).contains(&seed) {
            return options.spread(seed - REMOVAL_SEEDS_FROM, &mut random).with_removals(&mut random);
        }
        options.spread(seed, &mut random)
    }

    /// Draws the options of one server, and returns the generator for further choices. The newer options come from a
    /// generator apart, so that they do not change the others.
    pub(crate) fn draw_single(seed: u64) -> (Self, fastrand::Rng) {
        let mut random = fastrand::Rng::with_seed(seed ^ 0x6f70_7469_6f6e_7321);
        let days = random.u8(..5) == 0;
        let revokes = !days && random.u8(..4) == 0;
        let mut apart = fastrand::Rng::with_seed(seed ^ 0x6475_7261_626c_6521);
        let options = Self {
            cells: 1,
            cell_delay_ms: 0,
            cell_skew_ms: 0,
            cell_cut_every_ms: 0,
            cell_outage_every_ms: 0,
            cell_queue_bytes_max: 0,
            added_cells: 0,
            home_move_every_ms: 0,
            keeps_homes: false,
            heartbeat_ms: 0,
            member_fault_every_ms: 0,
            users: random.u16(2..=6),
            devices_per_user: random.u16(1..=2),
            workers: random.u16(1..=2),
            vnodes: [1, 2, 4, 8, 8][random.usize(..5)],
            server_version_1: random.u8(..6) == 0,
            devices_version_1: random.bool(),
            sealed: random.u8(..4) == 0,
            traffic_ms: random.u64(4_000..=12_000),
            pace_ms: random.u64(60..=400),
            burst_max: random.u64(1..=6),
            body_bytes_max: [40, 40, 200, 2_000][random.usize(..4)],
            body_copies_bytes_max: [0, 100, 4_096][random.usize(..3)],
            latency_ms_max: random.u64(1..=40),
            disk_ms_max: [1, 4, 20, 60, 400][random.usize(..5)],
            slow_log_ms_max: [0, 300][random.usize(..2)],
            crash_every_ms: often(&mut random, 3, 700..=4_000),
            cut_every_ms: often(&mut random, 2, 200..=3_000),
            device_crash_every_ms: often(&mut random, 2, 400..=3_000),
            disk_error_every_ms: often(&mut random, 1, 1_000..=5_000),
            full_every_ms: often(&mut random, 1, 2_000..=6_000),
            drain_every_ms: often(&mut random, 1, 2_000..=8_000),
            clock_jump_every_ms: if revokes { 0 } else { often(&mut random, 1, 500..=4_000) },
            revoke_every_ms: if revokes { random.u64(4_000..=12_000) } else { 0 },
            days_every_ms: if days { random.u64(2_000..=5_000) } else { 0 },
            only_kills: random.u8(..4) == 0,
            doubts_per_cent: [0, 0, 0, 10][random.usize(..4)],
            unreliable_worker_links: random.bool(),
            inbox_overflows: random.u8(..3) == 0,
            uncommitted_bytes_max: [8_000, 20_000, 1_000_000, 1_000_000][random.usize(..4)],
            waiting_max: [12, 1_000, 1_000][random.usize(..3)],
            stream_backlog_max: [12, 1_000, 1_000][random.usize(..3)],
            flush_bytes: [600, 2_000, 8_000, 100_000][random.usize(..4)],
            flush_interval_ms: [200, 1_000, 5_000, 60_000][random.usize(..4)],
            state_cache_bytes: [0, 2_000, 20_000, 1_000_000][random.usize(..4)],
            log_tail_bytes_max: [8_000, 60_000, 1_000_000][random.usize(..3)],
            waits_for_recipient: random.bool(),
            acknowledge_interval_ms: [0, 20, 250][random.usize(..3)],
            window: [1, 4, 32][random.usize(..3)],
            push_window_entries: [2, 8, 4_096][random.usize(..3)],
            slow_read_ms_max: [0, 0, 600][random.usize(..3)],
            revoke_device_every_ms: often(&mut random, 3, 700..=4_000),
            social_per_cent: [0, 20, 40, 40, 60][random.usize(..5)],
            blocks: random.u8(..3) < 2,
            settings: random.u8(..3) == 0,
            move_every_ms: often(&mut random, 2, 300..=3_000),
            message_reads_max: [2, 1_000, 1_000][random.usize(..3)],
            durabilities: apart.u8(..3) == 0,
            critical_directs: apart.u8(..5) == 0,
            holds_first_keys: false,
            flood: None,
            removals: false,
            purges: false,
            refuses_unknown: apart.u8(..3) == 0,
            large_groups: apart.u8(..3) == 0,
            shares_ids: apart.u8(..6) == 0,
        };
        (options, random)
    }

    /// Adds deletions, quiet messages and timers, which version 1 of the protocol does not have.
    fn with_removals(self, random: &mut fastrand::Rng) -> Self {
        // Like all jumps by days, that before the purge is left out in worlds that revoke tokens.
        let purges = self.revoke_every_ms == 0 && random.u8(..4) > 0;
        Self { removals: true, purges, server_version_1: false, devices_version_1: false, ..self }
    }

    /// Chooses between one server, a cluster and several cells.
    fn spread(self, seed: u64, random: &mut fastrand::Rng) -> Self {
        if (CELL_SEEDS_FROM..2 * CELL_SEEDS_FROM).contains(&seed) {
            self.into_cluster(random).into_cells(random).with_moves_and_outages(seed)
        } else if (OVERLOAD_SEEDS_FROM..OVERLOAD_SEEDS_FROM + CELL_SEEDS_FROM).contains(&seed) {
            self.into_overload(random)
        } else if random.u8(..3) == 0 {
            self.into_cluster(random)
        } else {
            Self { move_every_ms: 0, ..self }
        }
    }

    /// Returns the choices for one server under overload. Only connections and devices fail, so that the levels have time to
    /// rise, and no receipt may be left out.
    fn into_overload(self, random: &mut fastrand::Rng) -> Self {
        Self {
            flood: Some([Class::Receipts, Class::Reads, Class::Sends][random.usize(..3)]),
            stream_backlog_max: 1_000,
            crash_every_ms: 0,
            disk_error_every_ms: 0,
            full_every_ms: 0,
            drain_every_ms: 0,
            clock_jump_every_ms: 0,
            revoke_every_ms: 0,
            days_every_ms: 0,
            move_every_ms: 0,
            ..self
        }
    }

    /// Returns the choices for a cluster. Its processes fail one by one much more often than all together.
    pub(crate) fn into_cluster(self, random: &mut fastrand::Rng) -> Self {
        Self {
            workers: random.u16(2..=3),
            heartbeat_ms: random.u64(200..=400).max(self.disk_ms_max),
            member_fault_every_ms: random.u64(600..=4_000),
            crash_every_ms: 4 * self.crash_every_ms,
            disk_error_every_ms: 4 * self.disk_error_every_ms,
            drain_every_ms: 0,
            ..self
        }
    }

    /// Returns the choices for several cells. Some cuts outlast every time-out, and during some the clocks jump by days.
    pub(crate) fn into_cells(self, random: &mut fastrand::Rng) -> Self {
        let is_long = random.u8(..4) == 0;
        Self {
            cells: [2, 2, 3, 5][random.usize(..4)],
            workers: random.u16(1..=2),
            users: self.users.max(3),
            cell_delay_ms: [1, 40, 150][random.usize(..3)],
            // The checkers date revocations by one clock.
            cell_skew_ms: if self.revoke_every_ms > 0 { 0 } else { random.i64(-2_000..=2_000) },
            cell_cut_every_ms: often(random, 3, 500..=5_000),
            cell_queue_bytes_max: [2_000, 1_000_000, 1_000_000][random.usize(..3)],
            member_fault_every_ms: often(random, 3, 600..=4_000),
            traffic_ms: if is_long { 3 * self.traffic_ms } else { self.traffic_ms },
            pace_ms: if is_long { 3 * self.pace_ms } else { self.pace_ms },
            ..self
        }
    }

    /// Lets homes move in three of four worlds with several cells, and whole cells fail in one of four.
    fn with_moves_and_outages(self, seed: u64) -> Self {
        let mut random = fastrand::Rng::with_seed(!seed);
        let home_move_every_ms = often(&mut random, 3, 100..=2_000);
        Self {
            home_move_every_ms,
            added_cells: u16::from(home_move_every_ms > 0 && random.u8(..4) == 0),
            cell_outage_every_ms: often(&mut random, 1, 2_000..=8_000),
            ..self
        }
    }

    pub(crate) const fn is_cluster(&self) -> bool {
        self.heartbeat_ms > 0
    }
}

impl Options {
    /// Returns the maximum time in milliseconds until a message that is sent again gets its answer, if there is little
    /// other traffic. It consists of the way through the network and back, a lookup, and a commit that may have to wait
    /// for another one.
    pub(crate) const fn answer_ms_max(&self) -> u64 {
        let in_cell =
            2 * self.latency_ms_max + 3 * self.disk_ms_max + 2 * self.slow_log_ms_max + self.slow_read_ms_max;
        // A queued message is committed in two cells, and so is its result.
        if self.cells > 1 { 4 * in_cell + 2 * self.cell_delay_ms } else { in_cell }
    }

    /// Returns the maximum time in milliseconds until everything is delivered after the last fault. A message that is too old
    /// gets a new id only after a search of the history, and each page of that may have to come from another cell.
    /// After overload, clients are refused until the level has fallen.
    pub(crate) const fn until_idle_ms_max(&self) -> u64 {
        if self.flood.is_some() {
            return UNTIL_IDLE_MS_MAX + DESCENT_MS_MAX;
        }
        if self.cells > 1 && self.days_every_ms > 0 { 3 * UNTIL_IDLE_MS_MAX } else { UNTIL_IDLE_MS_MAX }
    }

    /// Returns `true` if the server may leave out no receipt, because its queues are long enough and no data expires.
    pub(crate) fn has_all_receipts(&self) -> bool {
        self.stream_backlog_max >= 1_000 && self.days_every_ms == 0
    }
}

/// Returns a random time in `range` for `quarters` of four seeds, and 0 for the others.
fn often(random: &mut fastrand::Rng, quarters: u8, range: std::ops::RangeInclusive<u64>) -> u64 {
    let every_ms = random.u64(range);
    if random.u8(..4) < quarters { every_ms } else { 0 }
}

impl fmt::Display for Options {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self:?}")
    }
}
