//! Limits by which workers and event loops detect overload, and change their level.

use iris_types::limits::REQUESTS_IN_FLIGHT_MAX;

/// Milliseconds of an interval in which the smallest waiting time of a queue is measured. A burst is gone within it.
pub const LOAD_INTERVAL_MS: u64 = 100;
/// Milliseconds of waiting in the interactive queue, or of an event loop's turn, above which it is behind.
pub const INTERACTIVE_WAIT_MS_MAX: u64 = 20;
/// Least number of interactive requests that have to wait during a whole interval for their queue to be behind. If fewer
/// wait long, the machine is slow, and shedding would gain little.
pub const INTERACTIVE_STANDING_MIN: usize = 256;
/// Milliseconds of waiting in the bulk queue above which it is behind. It has room for the work of this time.
pub const BULK_WAIT_MS_MAX: u64 = 200;
/// Least number of bulk requests that have to wait during a whole interval for their queue to be behind. One connection
/// cannot have so many.
pub const BULK_STANDING_MIN: usize = 2 * REQUESTS_IN_FLIGHT_MAX;
/// Number of requests for which the bulk queue has room, however few the worker has taken recently.
pub const BULK_CAPACITY_MIN: usize = 2 * BULK_STANDING_MIN;
/// Divisor of a turn's length that gives the part which is reserved for bulk requests: a quarter.
pub const BULK_TURN_DIVISOR: usize = 4;
/// Number of intervals in a row in which a queue has to be behind before the level rises by one.
pub const LEVEL_RISE_INTERVALS: u32 = 3;
/// Milliseconds without a queue that is behind after which the level falls by one.
pub const LEVEL_HOLD_MS_MIN: u64 = 5_000;
/// Milliseconds after a fall within which a return to the level shows that the fall came too early.
pub const LEVEL_RELAPSE_MS: u64 = 60_000;
/// Factor by which the time before a fall grows after each fall that came too early. With it, steady overload causes at
/// most three such falls in ten minutes.
pub const LEVEL_HOLD_FACTOR: u64 = 8;
/// Greatest time in milliseconds before a fall.
pub const LEVEL_HOLD_MS_MAX: u64 = 300_000;
/// Percentage of the admitted users that is refused in addition after each interval that is behind at the highest level.
pub const REFUSED_GROWTH_PERCENT: u8 = 5;
/// Greatest percentage of the users whose sends are refused because of measured overload.
pub const REFUSED_PERCENT_MAX: u8 = 99;
/// Milliseconds for which an edge goes by the room that a core has reported. Afterwards only the link's credit limits it.
pub const REPORTED_ROOM_MS_MAX: u64 = 1_000;
/// Milliseconds of work for which an edge lets bulk sends wait at a core without room. Further ones are refused with `busy`, so
/// that none waits until its client gives up the connection.
pub const LINK_BACKLOG_MS_MAX: u64 = 3_000;
/// Number of requests that may wait there, however few the core has answered recently.
pub const LINK_BACKLOG_MIN: usize = BULK_CAPACITY_MIN;
/// Number of requests for pages of history that an event loop passes on in a second at level 4. Those of one loop take about a
/// hundredth of a worker's time, because it serves only those that it has in memory.
pub const OVERLOAD_PAGES_PER_SECOND: u32 = 200;
/// Milliseconds for which receipts are gathered at the levels that delay them.
pub const DELAYED_RECEIPTS_MS: u64 = 30_000;
/// Milliseconds over which a worker spreads delayed receipts and renewals of watches once its level has fallen. All at
/// once, they could raise the level again.
pub const CATCH_UP_MS: u64 = 1_000;
/// Greatest duration in seconds of a drill (1 hour), so that a forgotten one ends by itself.
pub const DRILL_SECONDS_MAX: u64 = 3_600;
