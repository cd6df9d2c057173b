//! Queues of events for one thread, with a limited length.
//!
//! The order of the requests, their limits and the load that follows from them are the rules of [`Intake`]. The mailbox
//! adds the lock, and lets its reader sleep.

use std::borrow::Borrow;
use std::collections::VecDeque;
use std::sync::{Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use iris_link::ToCore;
use iris_link::overload::{Intake, Ticket};
use iris_server_limits::WAKE_SLACK_MS;
use iris_types::Monotonic;
use iris_types::load::Level;
use iris_types::request::Request;

/// Greatest number of requests that a worker processes in one turn. At the end of each turn its outputs are carried
/// out: calls to the storage engine, answers and pushes.
const REQUESTS_PER_TURN: usize = 1_024; // layout
/// Greatest number of requests in one turn while few are waiting.
const REQUESTS_PER_SHORT_TURN: usize = 32; // layout
/// Number of turns over which the waiting requests are divided.
const TURNS_PER_BACKLOG: usize = 16; // layout

/// Queues of events for one thread. Senders never block: if a queue is full, the sender keeps the requests that did
/// not fit.
pub(crate) struct Mailbox<T> {
    state: Mutex<State<T>>,
    arrived: Condvar,
}

struct State<T> {
    /// Requests and logins from the edges.
    intake: Intake<T>,
    /// Results of calls, events from other workers, and commands of operators. They need no limit, because a worker has
    /// a limited number of unfinished calls.
    internal: VecDeque<T>,
    /// `true` if a level was forced since the reader's last turn.
    is_level_forced: bool,
    /// `true` while the reader waits and nobody has woken it. Only then a sender makes the system call that wakes it.
    is_asleep: bool,
    /// `true` if that wait ends within [`WAKE_SLACK_MS`] by itself.
    wakes_soon: bool,
    closed: bool,
}

/// Error of adding an event to a mailbox that is closed, because the core is stopping.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Closed;

impl<T> Mailbox<T> {
    pub(crate) fn new() -> Self {
        let state = State {
            intake: Intake::default(),
            internal: VecDeque::new(),
            is_level_forced: false,
            is_asleep: false,
            wakes_soon: false,
            closed: false,
        };
        Self { state: Mutex::new(state), arrived: Condvar::new() }
    }

    /// Moves the messages of `batch`, which arrive at `now`, into the queues. Those for which there is no room stay.
    /// `Register` and `Detach` never stay, because nobody would repeat them.
    pub(crate) fn push_requests<M: Borrow<ToCore> + Into<T>>(&self, batch: &mut Vec<M>, now: Monotonic) {
        if batch.is_empty() {
            return;
        }
        let mut state = self.lock();
        let may_wait = state.wakes_soon && batch.iter().all(|message| is_patient(message.borrow()));
        let mut refused = Vec::new();
        for message in batch.drain(..) {
            let content: &ToCore = message.borrow();
            let ticket = Ticket::of(content);
            let is_essential = matches!(content, ToCore::Detach { .. } | ToCore::Register { .. });
            if !state.closed && (is_essential || state.intake.accepts(ticket.is_bulk)) {
                state.intake.push(message.into(), ticket, now);
            } else if !is_essential {
                refused.push(message);
            }
        }
        if !may_wait {
            self.wake(state);
        }
        batch.append(&mut refused);
    }

    /// Adds an event that does not come from an edge, such as the result of a call. Such events do not count towards
    /// the limit, and are processed before requests. Fails if the mailbox is closed.
    pub(crate) fn push_internal(&self, item: T) -> Result<(), Closed> {
        let mut state = self.lock();
        if state.closed {
            return Err(Closed);
        }
        state.internal.push_back(item);
        self.wake(state);
        Ok(())
    }

    /// Does the same as [`Intake::force_level`], and wakes the reader.
    pub(crate) fn force_level(&self, level: Level, until: Monotonic) {
        let mut state = self.lock();
        state.intake.force_level(level, until);
        state.is_level_forced = true;
        self.wake(state);
    }

    /// Moves all internal events into `internal`, and the requests for one turn with their times of arrival into `requests`
    /// unless that is `None`. If there is nothing to move, first blocks until an event arrives or `time_left` has passed.
    /// If `time_left` is `None`, there is no timeout.
    pub(crate) fn take(
        &self,
        internal: &mut VecDeque<T>,
        requests: Option<&mut VecDeque<(T, Monotonic)>>,
        time_left: Option<Duration>,
    ) {
        let mut state = self.lock();
        let has_any = !state.internal.is_empty() || (requests.is_some() && state.intake.waiting() > 0);
        if !has_any && !state.is_level_forced && !state.closed && time_left != Some(Duration::ZERO) {
            state.is_asleep = true;
            state.wakes_soon = time_left.is_some_and(|left| left <= Duration::from_millis(WAKE_SLACK_MS));
            state = match time_left {
                Some(time_left) => {
                    let waited = self.arrived.wait_timeout(state, time_left);
                    waited.unwrap_or_else(PoisonError::into_inner).0
                }
                None => self.arrived.wait(state).unwrap_or_else(PoisonError::into_inner),
            };
            state.is_asleep = false;
        }
        state.is_level_forced = false;
        internal.append(&mut state.internal);
        if let Some(requests) = requests {
            let limit = turn_length(state.intake.waiting());
            state.intake.take(limit, requests);
        }
    }

    /// Runs `work` on the queues of requests, to measure them or to read their load.
    pub(crate) fn with_intake<R>(&self, work: impl FnOnce(&mut Intake<T>) -> R) -> R {
        work(&mut self.lock().intake)
    }

    /// Closes the mailbox: waiting events are dropped, and new ones are refused.
    pub(crate) fn close(&self) {
        let mut state = self.lock();
        state.closed = true;
        state.internal.clear();
        state.intake = Intake::default();
        drop(state);
        self.arrived.notify_all();
    }

    pub(crate) fn is_closed(&self) -> bool {
        self.lock().closed
    }

    /// Releases the lock, and wakes the reader if it sleeps.
    fn wake(&self, mut state: MutexGuard<'_, State<T>>) {
        let is_asleep = std::mem::take(&mut state.is_asleep);
        drop(state);
        if is_asleep {
            self.arrived.notify_one();
        }
    }

    /// Locks the queues, even if another thread has panicked while it held the lock. That is safe, because each change
    /// of them is a single step.
    fn lock(&self) -> MutexGuard<'_, State<T>> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Returns `true` for a request whose sender notices no delay of some milliseconds.
const fn is_patient(message: &ToCore) -> bool {
    matches!(
        message,
        ToCore::Request {
            request: Request::Acknowledge { .. } | Request::MarkRead(_) | Request::Typing { .. },
            ..
        }
    )
}

/// Returns the greatest number of requests for the next turn. Long turns cost less per request, but nothing interrupts the
/// commit of their chunks, and their first answers leave late. So turns grow only with the number of `waiting` requests.
fn turn_length(waiting: usize) -> usize {
    (waiting / TURNS_PER_BACKLOG).clamp(REQUESTS_PER_SHORT_TURN, REQUESTS_PER_TURN)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_link::AccountBytes;
    use iris_server_limits::LINK_BYTES_MAX;
    use iris_types::UserId;
    use iris_types::request::ConnectionId;

    use super::*;

    const NOW: Monotonic = Monotonic(1);

    const fn session(slot: u32) -> ConnectionId {
        ConnectionId { edge: 0, event_loop: 0, slot, generation: 1 }
    }

    fn call(slot: u32, bytes: usize) -> ToCore {
        let call = AccountBytes(vec![0; bytes].into());
        ToCore::Account { session: session(slot), user: UserId::new("anna").unwrap(), call }
    }

    fn detach(slot: u32) -> ToCore {
        ToCore::Detach { session: session(slot), user: UserId::new("anna").unwrap() }
    }

    /// Returns the slots of the internal events, and those of the requests for one turn.
    fn taken(mailbox: &Mailbox<ToCore>) -> [Vec<u32>; 2] {
        let mut internal = VecDeque::new();
        let mut requests = VecDeque::new();
        mailbox.take(&mut internal, Some(&mut requests), Some(Duration::ZERO));
        [
            internal.iter().map(|event| event.session().slot).collect(),
            requests.iter().map(|(request, _)| request.session().slot).collect(),
        ]
    }

    #[test]
    fn turns_grow_only_with_a_backlog() {
        assert_eq!([0, 500, 1_600, 100_000].map(turn_length), [32, 32, 100, 1_024]);
    }

    #[test]
    fn full_mailbox_leaves_requests_with_the_sender_but_takes_the_ends_of_sessions() {
        let mailbox = Mailbox::new();
        let mut batch = vec![call(1, LINK_BYTES_MAX), call(2, 1), detach(3)];
        mailbox.push_requests(&mut batch, NOW);
        mailbox.push_internal(detach(9)).unwrap();
        assert_eq!(taken(&mailbox), [vec![9], vec![1, 3]]);
        mailbox.push_requests(&mut batch, NOW);
        assert_eq!(taken(&mailbox), [vec![], vec![2]]);
    }

    #[test]
    fn requests_wait_while_only_internal_events_are_taken() {
        let mailbox = Mailbox::new();
        mailbox.push_requests(&mut vec![call(1, 1), call(2, 1)], NOW);
        mailbox.push_internal(detach(9)).unwrap();
        let mut internal = VecDeque::new();
        mailbox.take(&mut internal, None, Some(Duration::ZERO));
        mailbox.take(&mut internal, None, Some(Duration::ZERO));
        assert_eq!(internal.len(), 1);
        assert_eq!(taken(&mailbox), [vec![], vec![1, 2]]);
    }

    #[test]
    fn only_a_patient_request_lets_a_reader_sleep_and_only_one_that_wakes_soon() {
        let wakes = |wakes_soon, request| {
            let mailbox = Mailbox::<ToCore>::new();
            mailbox.lock().is_asleep = true;
            mailbox.lock().wakes_soon = wakes_soon;
            let user = UserId::new("anna").unwrap();
            let device = iris_types::DeviceId::new("phone").unwrap();
            let id = iris_types::request::RequestId(1);
            let message = ToCore::Request { session: session(1), user, device, id, request, is_bulk: false };
            mailbox.push_requests(&mut vec![message], NOW);
            !mailbox.lock().is_asleep
        };
        let acknowledge = Request::Acknowledge { up_to: iris_types::Offset(1) };
        assert!(!wakes(true, acknowledge.clone()));
        assert!(wakes(false, acknowledge));
        let target = iris_types::Target::User(UserId::new("bert").unwrap());
        assert!(!wakes(true, Request::Typing { target, on: true }));
        assert!(wakes(true, Request::ListDevices));
    }

    #[test]
    fn closed_mailbox_refuses_events_and_wakes_its_reader() {
        let mailbox = Mailbox::<ToCore>::new();
        mailbox.close();
        let mut batch = vec![call(1, 1), detach(2)];
        mailbox.push_requests(&mut batch, NOW);
        assert!(matches!(batch[..], [ToCore::Account { .. }]));
        assert_eq!(mailbox.push_internal(detach(3)), Err(Closed));
        let mut items = VecDeque::new();
        mailbox.take(&mut items, None, None);
        assert!(items.is_empty() && mailbox.is_closed());
    }
}
