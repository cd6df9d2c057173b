//! State that an edge shares with its event loops: the order to stop, and counters.

use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use iris_link::ToEdge;
use iris_types::load::Load;
use iris_types::request::Answer;
use iris_types::shedding::ShedCounts;

use crate::drain_pace::DrainPace;
use crate::indicators::{ArrivalTimes, FAILURES, IndicatorCounts};
use crate::refusals::Refusals;

/// Statistics of an edge, summed over its event loops. Unless stated otherwise, each field is a total since the edge
/// started.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Statistics {
    /// Connections that are open now, including those whose handshake is not complete.
    pub connections: u64,
    pub handshakes_in_flight: u64,
    /// Connections that are logged in now.
    pub sessions: u64,
    /// Connections from which nothing is read now, because too much output waits for the client or because the core
    /// has a backlog.
    pub reading_paused: u64,
    /// Reads of connections that were deferred because the core had a backlog.
    pub reads_deferred: u64,
    /// Bytes of output that wait for clients now.
    pub output_waiting: u64,
    /// Connections of slow clients that were closed because the unsent output of all connections together exceeded its
    /// limit.
    pub closed_slow: u64,
    pub accepted: u64,
    pub handshakes_done: u64,
    pub handshakes_failed: u64,
    /// TLS ClientHellos that were answered, and the processor time of these answers in microseconds.
    pub hellos_answered: u64,
    pub hello_cpu_us: u64,
    /// Bytes that were read from sockets, counted before they are decrypted.
    pub bytes_received: u64,
    pub bytes_sent: u64,
    /// Received TLS records that contained data for the protocol.
    pub records_received: u64,
    pub records_sent: u64,
    /// System calls to write to a socket, also those that wrote nothing.
    pub writes: u64,
    /// Messages that the core has accepted from the edge: requests, logins and ends of sessions. `refused_busy` counts
    /// those for which the core had no room.
    pub submitted: u64,
    pub refused_busy: u64,
    /// Requests and typing notices that were refused or dropped because of a level of overload.
    pub shed: ShedCounts,
    /// Acknowledgements of durable messages that the core has passed to open connections.
    pub acknowledgements: u64,
    /// Inbox entries that the core has passed to open connections, as pushes or in pages.
    pub entries_out: u64,
    /// Requests and logins of open connections that the core has refused although the client is not to blame, because it
    /// is overloaded, cannot write, or has lost data.
    pub failed_requests: u64,
    /// Connections that were refused because their IP address had opened too many connections that did not log in.
    pub rate_limited: u64,
    pub indicators: IndicatorCounts,
    /// Connections that became WebSockets.
    pub websockets: u64,
    pub turns: u64,
    /// Processor time that the thread of each event loop has used, in microseconds. Updated about once a second.
    pub event_loop_cpu_us: Vec<u64>,
}

/// Order to the event loops to admit no new clients, and to send the present ones away.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct DrainOrder {
    pub(crate) pace: DrainPace,
    /// `true` if the edge stops, so that its listeners are closed. Otherwise the order may be withdrawn.
    pub(crate) is_final: bool,
}

/// State that an edge shares with its event loops: the orders to stop or to drain, and the loops' counters.
#[derive(Debug)]
pub(crate) struct Control {
    stopping: AtomicBool,
    draining: AtomicBool,
    orders: Mutex<Option<DrainOrder>>,
    emptied: Condvar,
    pub(crate) refusals: Arc<Refusals>,
    pub(crate) arrival_times: Arc<ArrivalTimes>,
    loops: Vec<Counters>,
}

/// Snapshot of one event loop's statistics, for other threads to read. The loop replaces it as a whole at the end of
/// each turn, so its values are consistent with each other.
#[derive(Debug, Default)]
pub(crate) struct Counters {
    shown: Mutex<Statistics>,
    cpu_us: AtomicU64,
    load: Mutex<Load>,
}

macro_rules! summed {
    ($($name:ident),*) => {
        impl Statistics {
            fn add(&mut self, part: &Self) {
                $(self.$name += part.$name;)*
            }
        }
    };
}

summed! {
    indicators,
    hellos_answered, hello_cpu_us,
    connections, handshakes_in_flight, sessions, reading_paused, accepted, handshakes_done, handshakes_failed, bytes_received,
    bytes_sent, records_received, records_sent, writes, submitted, refused_busy, rate_limited, websockets, turns,
    output_waiting, closed_slow, reads_deferred, acknowledgements, entries_out, shed, failed_requests
}

impl Statistics {
    /// Counts a message from the core for an open connection.
    pub(crate) fn count(&mut self, message: &ToEdge) {
        match message {
            ToEdge::Push { .. } => self.entries_out += 1,
            ToEdge::Answer { answer: Answer::Sent(_), .. } => self.acknowledgements += 1,
            ToEdge::Answer { answer: Answer::InboxPage(page), .. } => {
                self.entries_out += page.entries.len() as u64
            }
            ToEdge::Answer { answer: Answer::Refused { refusal, .. }, .. } => {
                self.failed_requests += u64::from(FAILURES.contains(&refusal.code));
            }
            _ => {}
        }
    }
}

impl Counters {
    /// Makes the current counters of an event loop visible to other threads.
    pub(crate) fn publish(&self, totals: &Statistics) {
        self.shown().clone_from(totals);
    }

    pub(crate) fn set_cpu(&self, micros: u64) {
        self.cpu_us.store(micros, Ordering::Relaxed);
    }

    pub(crate) fn set_load(&self, load: Load) {
        *self.load() = load;
    }

    fn load(&self) -> MutexGuard<'_, Load> {
        self.load.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn add_to(&self, sum: &mut Statistics) {
        sum.add(&self.shown());
        sum.event_loop_cpu_us.push(self.cpu_us.load(Ordering::Relaxed));
    }

    fn shown(&self) -> MutexGuard<'_, Statistics> {
        self.shown.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Control {
    pub(crate) fn new(event_loops: usize) -> Self {
        Self {
            stopping: AtomicBool::new(false),
            draining: AtomicBool::new(false),
            orders: Mutex::new(None),
            emptied: Condvar::new(),
            refusals: Arc::default(),
            arrival_times: Arc::default(),
            loops: (0..event_loops).map(|_| Counters::default()).collect(),
        }
    }

    pub(crate) fn stop(&self) {
        self.stopping.store(true, Ordering::SeqCst);
    }

    pub(crate) fn is_stopping(&self) -> bool {
        self.stopping.load(Ordering::SeqCst)
    }

    /// Replaces the order to drain, unless it is final. `None` withdraws it.
    pub(crate) fn set_drain_order(&self, order: Option<DrainOrder>) {
        let mut current = self.orders();
        if current.is_none_or(|current| !current.is_final) {
            *current = order;
            self.draining.store(order.is_some(), Ordering::SeqCst);
        }
    }

    /// Returns the order to drain, `None` if there is none.
    pub(crate) fn drain_order(&self) -> Option<DrainOrder> {
        if self.draining.load(Ordering::SeqCst) { *self.orders() } else { None }
    }

    pub(crate) fn counters(&self, event_loop: usize) -> Option<&Counters> {
        self.loops.get(event_loop)
    }

    /// Wakes the caller of [`Self::wait_until_empty`]. An event loop calls this when its last connection is closed.
    pub(crate) fn announce_empty(&self) {
        drop(self.orders());
        self.emptied.notify_all();
    }

    pub(crate) fn wait_until_empty(&self, limit: Duration) -> bool {
        let guard = self.orders();
        let result = self.emptied.wait_timeout_while(guard, limit, |_| !self.is_empty());
        drop(result);
        self.is_empty()
    }

    pub(crate) fn statistics(&self) -> Statistics {
        let mut sum = Statistics::default();
        self.loops.iter().for_each(|counters| counters.add_to(&mut sum));
        sum
    }

    pub(crate) fn highest_load(&self) -> Load {
        self.loops.iter().map(|counters| *counters.load()).fold(Load::default(), Load::higher)
    }

    fn is_empty(&self) -> bool {
        self.loops.iter().all(|counters| counters.shown().connections == 0)
    }

    fn orders(&self) -> MutexGuard<'_, Option<DrainOrder>> {
        self.orders.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use iris_types::ErrorCode;

    use super::*;

    #[test]
    fn only_refusals_that_the_server_causes_count_as_failed_requests() {
        let session = iris_types::request::ConnectionId { edge: 0, event_loop: 0, slot: 0, generation: 0 };
        let mut statistics = Statistics::default();
        let counts = [ErrorCode::NotMember, ErrorCode::RateLimited, ErrorCode::StorageFull].map(|code| {
            let answer = Answer::Refused { refusal: code.into(), server_time: iris_types::Timestamp(0) };
            statistics.count(&ToEdge::Answer { session, id: iris_types::request::RequestId(1), answer });
            statistics.failed_requests
        });
        assert_eq!(counts, [0, 0, 1]);
    }

    #[test]
    fn published_counters_are_consistent() {
        let control = Control::new(1);
        std::thread::scope(|scope| {
            scope.spawn(|| {
                for turns in 1..=50_000 {
                    let totals = Statistics { connections: turns, turns, ..Statistics::default() };
                    control.counters(0).into_iter().for_each(|counters| counters.publish(&totals));
                }
            });
            loop {
                let seen = control.statistics();
                assert_eq!(seen.connections, seen.turns);
                if seen.turns == 50_000 {
                    return;
                }
            }
        });
    }
}
