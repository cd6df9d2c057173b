//! Idle priority for flushes and merges, so that they use the processor time that requests leave.
//!
//! Linux counts a processor that runs only threads with the policy `SCHED_IDLE` as free, and gives it at once to any other
//! thread that wakes up (sched(7)). No niceness has that effect. But such a thread hardly runs on a busy machine, and it may
//! hold a lock that a worker needs. So a watchdog thread keeps these invariants:
//!
//! - A thread is lowered only during a call that can wait, and only if the process may raise it again after the call.
//! - A thread that is starved for one interval gets its normal priority back. So do all threads if a worker falls behind.
//! - Only the watchdog changes policies. It takes no lock and allocates nothing, so it never waits for a starved thread.

use std::fs::File;
use std::os::unix::fs::FileExt as _;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Once, OnceLock};
use std::thread::Thread;
use std::time::{Duration, Instant};

use iris_types::Monotonic;
use iris_types::limits::{
    BEHIND_PRIORITY_MS, STARVATION_DIVISOR, STARVATION_INTERVAL_MS, STARVED_PRIORITY_MS_MAX,
};
use rustix::process::Pid;

use crate::scheduling::{Policy, may_leave_idle_policy, pin_io_priority};

/// State that the watchdog shares with the workers, and with up to `THREADS` threads that carry out their calls.
pub(crate) struct IdlePriority<const THREADS: usize> {
    threads: [OnceLock<WatchedThread>; THREADS],
    watchdog: OnceLock<Thread>,
    began: Instant,
    /// Milliseconds after `began` until which all threads have their normal priority.
    behind_until_ms: AtomicU64,
    is_closed: AtomicBool,
}

/// A thread whose priority the watchdog sets.
pub(crate) struct WatchedThread {
    id: Pid,
    /// The thread's file `schedstat`, which begins with its processor time in nanoseconds.
    statistics: File,
    has_deferrable_call: AtomicBool,
    /// `true` once the system has refused to change the policy. The thread logs that itself, because logging takes a lock.
    is_refused: AtomicBool,
    warning: Once,
}

impl<const THREADS: usize> IdlePriority<THREADS> {
    #[allow(
        clippy::disallowed_methods,
        reason = "is compared with processor time, so it has to be real time"
    )]
    pub(crate) fn new() -> Self {
        Self {
            threads: [const { OnceLock::new() }; THREADS],
            watchdog: OnceLock::new(),
            began: Instant::now(),
            behind_until_ms: AtomicU64::new(0),
            is_closed: AtomicBool::new(false),
        }
    }

    /// Registers the calling thread under a `number` below `THREADS` that no other thread has. Returns `None` if the
    /// system does not report its processor time or refuses to pin its I/O priority. It is then never lowered.
    pub(crate) fn register(&self, number: usize) -> Option<&WatchedThread> {
        let Some(statistics) = File::open("/proc/thread-self/schedstat").ok().filter(|_| pin_io_priority())
        else {
            tracing::debug!(
                "a thread gets no idle priority, because schedstat or ioprio_set is not available"
            );
            return None;
        };
        Some(self.threads.get(number)?.get_or_init(|| WatchedThread {
            id: rustix::thread::gettid(),
            statistics,
            has_deferrable_call: AtomicBool::new(false),
            is_refused: AtomicBool::new(false),
            warning: Once::new(),
        }))
    }

    /// Runs `call` on the calling `thread`, which may get idle priority for it.
    pub(crate) fn run<T>(&self, thread: &WatchedThread, call: impl FnOnce() -> T) -> T {
        thread.has_deferrable_call.store(true, Ordering::SeqCst);
        self.wake_watchdog();
        let result = call();
        thread.has_deferrable_call.store(false, Ordering::SeqCst);
        self.wake_watchdog();
        if thread.is_refused.load(Ordering::SeqCst) {
            thread.warning.call_once(|| {
                tracing::warn!("the system refused to change the priority of a flush or merge; allow sched_setscheduler, and set LimitNICE=+0 or ulimit -e 20");
            });
        }
        result
    }

    /// Gives all threads their normal priority for the next [`BEHIND_PRIORITY_MS`].
    pub(crate) fn keep_normal(&self) {
        let Monotonic(now_ms) = self.now();
        if self.behind_until_ms.fetch_max(now_ms + BEHIND_PRIORITY_MS, Ordering::SeqCst) <= now_ms {
            self.wake_watchdog();
        }
    }

    /// Gives all threads their normal priority for good, and ends the watchdog.
    pub(crate) fn close(&self) {
        self.is_closed.store(true, Ordering::SeqCst);
        self.wake_watchdog();
    }

    /// Runs the watchdog on the calling thread until [`Self::close`]. Returns at once if the process may not raise priorities.
    pub(crate) fn watch(&self) {
        if !may_leave_idle_policy() {
            return tracing::debug!(
                "flushes and merges get no idle priority, because they could not leave it"
            );
        }
        self.watchdog.get_or_init(std::thread::current);
        // Pairs with the fence in `wake_watchdog`: a change is either seen below, or followed by a wake-up.
        std::sync::atomic::fence(Ordering::SeqCst);
        let mut priorities = [Priority::NORMAL; THREADS];
        loop {
            let (now, is_closed) = (self.now(), self.is_closed.load(Ordering::SeqCst));
            let is_allowed = !is_closed && self.is_allowed(now);
            let threads = self.threads.iter().zip(&mut priorities);
            let checks =
                threads.filter_map(|(thread, priority)| thread.get()?.adjust(priority, is_allowed, now));
            match checks.min() {
                _ if is_closed => return,
                Some(next) => std::thread::park_timeout(Duration::from_millis(next.millis_since(now))),
                None => std::thread::park(),
            }
        }
    }

    fn is_allowed(&self, now: Monotonic) -> bool {
        self.behind_until_ms.load(Ordering::SeqCst) <= now.0
    }

    fn wake_watchdog(&self) {
        std::sync::atomic::fence(Ordering::SeqCst);
        self.watchdog.get().into_iter().for_each(Thread::unpark);
    }

    fn now(&self) -> Monotonic {
        Monotonic(self.began.elapsed().as_millis() as u64)
    }
}

impl WatchedThread {
    /// Updates `priority`, and applies it to the thread. Returns the time of the next check, or `None` if the thread has no
    /// call that can wait.
    fn adjust(&self, priority: &mut Priority, is_allowed: bool, now: Monotonic) -> Option<Monotonic> {
        let has_call = self.has_deferrable_call.load(Ordering::SeqCst);
        let used_us = if has_call && is_allowed { self.used_us() } else { None };
        priority.update(used_us.map(|used_us| Sample { at: now, used_us }));
        let wanted = if priority.is_idle() { Policy::Idle } else { Policy::Normal };
        if Policy::of(self.id).is_some_and(|policy| policy != wanted) {
            // If the system refuses, the next check tries again.
            self.is_refused.fetch_or(!wanted.apply_to(self.id), Ordering::SeqCst);
        }
        has_call
            .then(|| priority.idle_since.map_or(now, |since| since.at).plus_millis(STARVATION_INTERVAL_MS))
    }

    /// Returns the processor time of the thread in microseconds.
    fn used_us(&self) -> Option<u64> {
        let mut bytes = [0; 32];
        self.statistics.read_at(&mut bytes, 0).ok()?;
        let (nanoseconds, _) = str::from_utf8(&bytes).ok()?.split_once(' ')?;
        Some(nanoseconds.parse::<u64>().ok()? / 1_000)
    }
}

/// The processor time that a thread has used until some moment.
#[derive(Clone, Copy)]
struct Sample {
    at: Monotonic,
    used_us: u64,
}

/// Decides on the priority of one thread.
#[derive(Clone, Copy)]
struct Priority {
    /// Beginning of the current interval at idle priority. `None` at normal priority.
    idle_since: Option<Sample>,
    normal_until: Monotonic,
    /// Time at normal priority after the next starved interval. It doubles with each such interval in a row, so that a
    /// machine that stays busy is rarely tried.
    backoff_ms: u64,
}

impl Priority {
    const NORMAL: Self =
        Self { idle_since: None, normal_until: Monotonic::ZERO, backoff_ms: STARVATION_INTERVAL_MS };

    const fn is_idle(&self) -> bool {
        self.idle_since.is_some()
    }

    /// Takes the next sample, or `None` if the thread has to have its normal priority.
    fn update(&mut self, sample: Option<Sample>) {
        // At normal priority there is no interval to check.
        let (Some(since), Some(now)) = (self.idle_since, sample) else {
            self.idle_since = sample.filter(|now| now.at >= self.normal_until);
            return;
        };
        let interval_ms = now.at.millis_since(since.at);
        if interval_ms < STARVATION_INTERVAL_MS {
            return;
        }
        // A thread that has waited for the disk counts as starved, too. Raising it takes little time from others.
        let is_starved = now.used_us.saturating_sub(since.used_us) * STARVATION_DIVISOR < interval_ms * 1_000;
        *self = if is_starved {
            let backoff_ms = (2 * self.backoff_ms).min(STARVED_PRIORITY_MS_MAX);
            Self { idle_since: None, normal_until: now.at.plus_millis(self.backoff_ms), backoff_ms }
        } else {
            Self { idle_since: sample, ..Self::NORMAL }
        };
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    /// Returns the lengths in milliseconds of the times at idle and at normal priority, which alternate. The thread gets
    /// `percent` of a processor at each time.
    fn phases(end_ms: u64, percent: fn(u64) -> u64) -> Vec<usize> {
        let (mut priority, mut used_us) = (Priority::NORMAL, 0);
        let is_idle = |ms| {
            priority.update(Some(Sample { at: Monotonic(ms), used_us }));
            used_us += 10 * percent(ms);
            priority.is_idle()
        };
        let states: Vec<bool> = (0..end_ms).map(is_idle).collect();
        assert!(states[0]);
        states.chunk_by(PartialEq::eq).map(<[_]>::len).collect()
    }

    #[test]
    fn thread_with_a_twentieth_of_a_processor_stays_at_idle_priority() {
        assert_eq!(phases(1_000, |_| 5), [1_000]);
    }

    #[test]
    fn starved_thread_gets_normal_priority_for_longer_each_time_up_to_a_limit() {
        let normal = [100, 200, 400, 800, 1_600, 3_200, 6_400, 6_400, 100];
        assert_eq!(phases(20_100, |_| 4), normal.map(|ms| [100, ms]).concat());
    }

    #[test]
    fn interval_with_progress_resets_the_backoff() {
        let percent = |ms| if (500..600).contains(&ms) { 50 } else { 0 };
        assert_eq!(phases(900, percent), [100, 100, 100, 200, 200, 100, 100]);
    }

    /// Runs `test` with a watched thread that is blocked throughout. Without the permission for idle priority, checks
    /// instead that the watchdog ends at once.
    fn with_blocked_thread(test: impl FnOnce(&IdlePriority<1>, &WatchedThread) + Send) {
        let shared = IdlePriority::new();
        let thread = shared.register(0).unwrap();
        let run = || {
            if may_leave_idle_policy() {
                test(&shared, thread);
            } else {
                shared.run(thread, || shared.watch());
            }
        };
        std::thread::scope(|scope| drop(scope.spawn(run)));
        assert_eq!(Policy::of(thread.id), Some(Policy::Normal));
    }

    #[test]
    fn thread_has_the_idle_policy_only_while_nothing_speaks_against_it() {
        with_blocked_thread(|shared, thread| {
            let mut priority = Priority::NORMAL;
            let mut adjust = |ms| {
                let next = thread.adjust(&mut priority, shared.is_allowed(Monotonic(ms)), Monotonic(ms));
                (Policy::of(thread.id).unwrap(), next.map(|next| next.0))
            };
            assert_eq!(adjust(0), (Policy::Normal, None));
            shared.run(thread, || {
                assert_eq!(adjust(0), (Policy::Idle, Some(100)));
                assert_eq!(adjust(10), (Policy::Idle, Some(100)), "a wake-up does not postpone the check");
                shared.keep_normal();
                assert_eq!(adjust(20), (Policy::Normal, Some(120)), "a worker is behind");
                assert_eq!(adjust(800_000), (Policy::Idle, Some(800_100)));
                assert_eq!(adjust(900_000), (Policy::Normal, Some(900_100)), "starved");
                assert_eq!(adjust(900_100), (Policy::Idle, Some(900_200)));
            });
            assert_eq!(adjust(900_110), (Policy::Normal, None), "the call has ended");
        });
    }

    #[test]
    fn refusal_to_raise_a_thread_is_logged() {
        use rustix::thread::{CapabilitySet, capabilities, set_capabilities};
        let check = || {
            let shared = IdlePriority::<1>::new();
            let thread = shared.register(0).unwrap();
            // This changes only the calling thread.
            let mut sets = capabilities(None).unwrap();
            sets.effective.remove(CapabilitySet::SYS_NICE);
            set_capabilities(None, sets).unwrap();
            let (may_leave, mut priority) = (may_leave_idle_policy(), Priority::NORMAL);
            let has_warned = [true, false].map(|is_allowed| {
                shared.run(thread, || thread.adjust(&mut priority, is_allowed, Monotonic::ZERO));
                thread.warning.is_completed()
            });
            assert_eq!(has_warned, [false, !may_leave]);
        };
        std::thread::scope(|scope| drop(scope.spawn(check)));
    }

    #[test]
    fn watchdog_raises_a_starved_thread_by_itself_and_all_threads_at_its_end() {
        with_blocked_thread(|shared, thread| {
            // The system sends no event when a policy changes.
            let is_reached = |policy| {
                let polls = std::iter::repeat_with(|| Policy::of(thread.id));
                polls.take_while(|_| shared.now() < Monotonic(60_000)).any(|found| found == Some(policy))
            };
            shared.run(thread, || {
                std::thread::scope(|scope| {
                    scope.spawn(|| shared.watch());
                    let reached = [Policy::Idle, Policy::Normal, Policy::Idle].map(is_reached);
                    shared.close();
                    assert_eq!(reached, [true; 3]);
                });
            });
        });
    }
}
