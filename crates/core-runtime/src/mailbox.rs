//! Queue of events for one thread, with a limited length.
//!
//! Requests are taken in their order, with one exception: a few short reads may overtake the others, so that a user who
//! opens a conversation does not wait behind thousands of messages. See [`Precedence`].

use std::collections::VecDeque;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

/// Greatest number of requests that one call of `Mailbox::take` returns. The others stay in the mailbox and count
/// towards its limit. If all were taken at once, the mailbox could fill again, and twice the limit would be in memory.
const REQUESTS_PER_TAKE: usize = 1_024; // layout
/// Greatest number of requests that overtake others between two calls of `Mailbox::take`. Further ones wait in order, so
/// that a flood of them does not starve the others.
const OVERTAKING_MAX: usize = 16; // layout

/// Queue of events for one thread. Senders never block: if the queue is full, the sender keeps the requests that did
/// not fit.
pub(crate) struct Mailbox<T> {
    queue: Mutex<Queue<T>>,
    arrived: Condvar,
    /// `true` if [`Queue::urgent`] has events. It can be read without the lock.
    has_urgent: AtomicBool,
    /// Limit on the waiting requests. Internal events (see [`Queue::internal`]) need none, because a worker has a
    /// limited number of unfinished calls.
    bound: Bound,
}

/// Limit on the waiting requests: their number, and the memory that they use.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Bound {
    pub(crate) items: usize,
    pub(crate) bytes: usize,
}

/// An event that can wait in a mailbox.
pub(crate) trait Item {
    /// Returns an estimate of the event's memory, so that a mailbox can limit the size of its queue.
    fn bytes(&self) -> usize;

    fn precedence(&self) -> Precedence {
        Precedence::InOrder
    }
}

/// Rule for the place of a request among those that came before and after it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Precedence {
    InOrder,
    /// The request may be handled before earlier ones, except a barrier.
    Overtakes,
    /// No later request is handled before this one.
    Barrier,
}

struct Queue<T> {
    /// Requests and logins from the edge, in their order, in batches of at most [`REQUESTS_PER_TAKE`]. A single buffer
    /// would keep the size of the largest burst, which is tens of megabytes.
    requests: VecDeque<Vec<T>>,
    request_count: usize,
    request_bytes: usize,
    /// Results of calls, events from other workers, and commands of operators.
    internal: VecDeque<T>,
    /// Requests that overtake the others, and results of the calls for them.
    urgent: VecDeque<T>,
    /// Number of requests in `urgent`.
    overtaking: usize,
    /// Number of requests that wait up to and including the last barrier, or 0 if no barrier waits. Requests that the
    /// reader has taken count until it asks for more.
    up_to_barrier: usize,
    /// Number of requests that the reader took when it last asked for some.
    taken: usize,
    closed: bool,
}

impl<T: Item> Queue<T> {
    fn push_request(&mut self, request: T) {
        match request.precedence() {
            Precedence::Overtakes if self.up_to_barrier == 0 && self.overtaking < OVERTAKING_MAX => {
                self.overtaking += 1;
                return self.urgent.push_back(request);
            }
            Precedence::Barrier => self.up_to_barrier = self.taken + self.request_count + 1,
            Precedence::Overtakes | Precedence::InOrder => {}
        }
        self.request_count += 1;
        self.request_bytes += request.bytes();
        match self.requests.back_mut().filter(|batch| batch.len() < REQUESTS_PER_TAKE) {
            Some(batch) => batch.push(request),
            None => self.requests.push_back(vec![request]),
        }
    }

    fn move_requests(&mut self, to: &mut VecDeque<T>) {
        let Some(batch) = self.requests.front_mut() else { return }; // No request has come yet.
        self.taken = batch.len();
        self.request_count -= batch.len();
        self.request_bytes -= batch.iter().map(T::bytes).sum::<usize>();
        to.extend(batch.drain(..));
        // The last batch keeps its memory for the next requests.
        if self.requests.len() > 1 {
            self.requests.pop_front();
        }
    }
}

/// Error of adding an event to a mailbox that is closed, because the core is stopping.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Closed;

impl<T: Item> Mailbox<T> {
    pub(crate) const fn new(bound: Bound) -> Self {
        let queue = Queue {
            requests: VecDeque::new(),
            request_count: 0,
            request_bytes: 0,
            internal: VecDeque::new(),
            urgent: VecDeque::new(),
            overtaking: 0,
            up_to_barrier: 0,
            taken: 0,
            closed: false,
        };
        Self { queue: Mutex::new(queue), arrived: Condvar::new(), has_urgent: AtomicBool::new(false), bound }
    }

    /// Moves requests from the front of `batch` into the queue, until the queue is full. Returns the number of moved
    /// requests.
    pub(crate) fn push_while_room<U: Into<T>>(&self, batch: &mut Vec<U>) -> usize {
        let mut queue = self.lock();
        let room = if queue.closed { 0 } else { self.bound.items.saturating_sub(queue.request_count) };
        let mut rest = std::mem::take(batch).into_iter();
        let mut taken = 0;
        while taken < room
            && queue.request_bytes < self.bound.bytes
            && let Some(item) = rest.next()
        {
            queue.push_request(item.into());
            taken += 1;
        }
        self.note_urgent(&queue);
        drop(queue);
        batch.extend(rest);
        if taken > 0 {
            self.arrived.notify_one();
        }
        taken
    }

    /// Adds a request, even if the queue is full. Only for messages that nobody would repeat: the registration of a
    /// session that is open already, and the end of a session.
    pub(crate) fn push_always(&self, item: T) -> Result<(), Closed> {
        self.add(|queue| queue.push_request(item))
    }

    /// Adds an event that does not come from an edge, such as the result of a call. Such events do not count towards
    /// the limit, and are processed before requests. Fails if the mailbox is closed.
    pub(crate) fn push_internal(&self, item: T) -> Result<(), Closed> {
        self.add(|queue| queue.internal.push_back(item))
    }

    /// Adds an event like [`Self::push_internal`], but ahead of the other internal events.
    pub(crate) fn push_urgent(&self, item: T) -> Result<(), Closed> {
        self.add(|queue| queue.urgent.push_back(item))
    }

    /// Returns `true` if urgent events wait, so that the reader should interrupt its work and call [`Self::take`].
    pub(crate) fn has_urgent(&self) -> bool {
        self.has_urgent.load(Ordering::Relaxed)
    }

    fn note_urgent(&self, queue: &Queue<T>) {
        self.has_urgent.store(!queue.urgent.is_empty(), Ordering::Relaxed);
    }

    fn add(&self, add: impl FnOnce(&mut Queue<T>)) -> Result<(), Closed> {
        let mut queue = self.lock();
        if queue.closed {
            return Err(Closed);
        }
        add(&mut queue);
        self.note_urgent(&queue);
        drop(queue);
        self.arrived.notify_one();
        Ok(())
    }

    /// Moves all urgent and then all internal events into `internal`, and up to [`REQUESTS_PER_TAKE`] requests into
    /// `requests` unless that is `None`. Returns the number of urgent events. If there is nothing to move, first blocks
    /// until an event arrives or `time_left` has passed. If `time_left` is `None`, there is no timeout.
    ///
    /// The reader may ask for requests only after it has handled all that it took before.
    pub(crate) fn take(
        &self,
        internal: &mut VecDeque<T>,
        requests: Option<&mut VecDeque<T>>,
        time_left: Option<Duration>,
    ) -> usize {
        let mut queue = self.lock();
        if requests.is_some() {
            queue.up_to_barrier = queue.up_to_barrier.saturating_sub(std::mem::take(&mut queue.taken));
        }
        let has_any = !queue.urgent.is_empty()
            || !queue.internal.is_empty()
            || (requests.is_some() && queue.request_count > 0);
        if !has_any && !queue.closed {
            queue = match time_left {
                Some(time_left) => {
                    let waited = self.arrived.wait_timeout(queue, time_left);
                    waited.unwrap_or_else(PoisonError::into_inner).0
                }
                None => self.arrived.wait(queue).unwrap_or_else(PoisonError::into_inner),
            };
        }
        let urgent = queue.urgent.len();
        internal.append(&mut queue.urgent);
        internal.append(&mut queue.internal);
        queue.overtaking = 0;
        self.note_urgent(&queue);
        if let Some(requests) = requests {
            queue.move_requests(requests);
        }
        urgent
    }

    /// Returns the number of requests that wait in order.
    pub(crate) fn waiting(&self) -> usize {
        self.lock().request_count
    }

    /// Returns the number of further requests with which the queue would reach `bound`, if they are as large as those
    /// that wait.
    pub(crate) fn room_below(&self, bound: Bound) -> usize {
        let queue = self.lock();
        let average_bytes = queue.request_bytes.checked_div(queue.request_count).unwrap_or(0);
        let by_bytes = bound.bytes.saturating_sub(queue.request_bytes) / average_bytes.max(1);
        bound.items.saturating_sub(queue.request_count).min(by_bytes)
    }

    /// Closes the mailbox: waiting events are dropped, and new ones are refused.
    pub(crate) fn close(&self) {
        let mut queue = self.lock();
        queue.closed = true;
        queue.urgent.clear();
        queue.internal.clear();
        queue.requests.clear();
        (queue.request_count, queue.request_bytes) = (0, 0);
        drop(queue);
        self.arrived.notify_all();
    }

    pub(crate) fn is_closed(&self) -> bool {
        self.lock().closed
    }

    /// Locks the queue, even if another thread has panicked while it held the lock. That is safe, because each change
    /// of the queue is a single step.
    fn lock(&self) -> MutexGuard<'_, Queue<T>> {
        self.queue.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    impl Item for u32 {
        fn bytes(&self) -> usize {
            *self as usize
        }

        fn precedence(&self) -> Precedence {
            match *self {
                READ => Precedence::Overtakes,
                BARRIER => Precedence::Barrier,
                _ => Precedence::InOrder,
            }
        }
    }

    const READ: u32 = 70_001;
    const BARRIER: u32 = 70_002;
    const UNBOUNDED: Bound = Bound { items: usize::MAX, bytes: usize::MAX };

    const BOUND: Bound = Bound { items: 3, bytes: 1_000 };

    fn taken(mailbox: &Mailbox<u32>) -> [Vec<u32>; 2] {
        let (mut internal, mut requests) = (VecDeque::new(), VecDeque::new());
        mailbox.take(&mut internal, Some(&mut requests), Some(Duration::ZERO));
        [internal.into(), requests.into()]
    }

    #[test]
    fn full_mailbox_leaves_the_rest_with_the_sender() {
        let mailbox = Mailbox::new(BOUND);
        let mut batch = vec![1_u32, 2, 3, 4];
        assert_eq!(mailbox.push_while_room(&mut batch), 3);
        assert_eq!(batch, [4]);
        assert_eq!(mailbox.push_while_room(&mut batch), 0);
        assert_eq!((mailbox.push_internal(9), mailbox.push_always(5)), (Ok(()), Ok(())));
        assert_eq!(taken(&mailbox), [vec![9], vec![1, 2, 3, 5]]);
        assert_eq!(mailbox.push_while_room(&mut batch), 1);
        assert_eq!(taken(&mailbox), [vec![], vec![4]]);
    }

    #[test]
    fn requests_that_were_not_taken_count_towards_the_limit() {
        let mailbox = Mailbox::new(Bound { items: usize::MAX, bytes: 3 * REQUESTS_PER_TAKE });
        let push_many = || mailbox.push_while_room(&mut vec![1_u32; 9 * REQUESTS_PER_TAKE]);
        assert_eq!(push_many(), 3 * REQUESTS_PER_TAKE);
        assert_eq!(taken(&mailbox)[1].len(), REQUESTS_PER_TAKE);
        assert_eq!(push_many(), REQUESTS_PER_TAKE);
    }

    #[test]
    fn requests_keep_their_order_over_several_takes() {
        let mailbox = Mailbox::new(UNBOUNDED);
        let (all, mut got): (Vec<u32>, _) = ((0..5_000).collect(), Vec::new());
        for burst in all.chunks(2 * REQUESTS_PER_TAKE + 1) {
            mailbox.push_while_room(&mut burst.to_vec());
            got.extend(taken(&mailbox).concat());
        }
        (0..3).for_each(|_| got.extend(taken(&mailbox).concat()));
        assert_eq!(got, all);
    }

    #[test]
    fn limited_number_of_reads_overtakes_all_other_events() {
        let mailbox = Mailbox::new(UNBOUNDED);
        mailbox.push_internal(9).unwrap();
        mailbox.push_while_room(&mut vec![1_u32]);
        assert!(!mailbox.has_urgent());
        for rest in [vec![9], vec![]] {
            mailbox.push_while_room(&mut vec![READ; OVERTAKING_MAX + 1]);
            mailbox.push_urgent(8).unwrap();
            assert!(mailbox.has_urgent());
            let mut internal = VecDeque::new();
            assert_eq!(mailbox.take(&mut internal, None, None), OVERTAKING_MAX + 1);
            assert_eq!(internal, [vec![READ; OVERTAKING_MAX], vec![8], rest].concat());
            assert!(!mailbox.has_urgent());
        }
        assert_eq!(taken(&mailbox), [vec![], vec![1, READ, READ]]);
    }

    #[test]
    fn no_read_overtakes_a_barrier_that_is_not_handled_yet() {
        let mailbox = Mailbox::new(UNBOUNDED);
        let overtakes = || {
            mailbox.push_while_room(&mut vec![READ]);
            mailbox.take(&mut VecDeque::new(), None, Some(Duration::ZERO)) == 1
        };
        mailbox.push_while_room(&mut vec![1_u32; 2 * REQUESTS_PER_TAKE]);
        taken(&mailbox);
        mailbox.push_while_room(&mut vec![BARRIER]);
        assert!(!overtakes());
        assert_eq!(taken(&mailbox)[1].len(), REQUESTS_PER_TAKE);
        assert!(!overtakes());
        assert_eq!(taken(&mailbox)[1], [BARRIER, READ, READ]);
        assert!(!overtakes(), "the reader may still hold the barrier");
        assert_eq!(taken(&mailbox)[1], [READ]);
        assert!(overtakes());
    }

    #[test]
    fn large_items_fill_the_mailbox() {
        let mailbox = Mailbox::new(BOUND);
        let mut batch = vec![999_u32, 5_000, 1];
        assert_eq!(
            mailbox.push_while_room(&mut batch),
            2,
            "one more than fits, so that any size is taken at last"
        );
        assert_eq!(taken(&mailbox), [vec![], vec![999, 5_000]]);
        assert_eq!(mailbox.push_while_room(&mut batch), 1);
    }

    #[test]
    fn room_ends_at_the_number_of_requests_or_at_their_bytes() {
        let room_after = |mut requests: Vec<u32>| {
            let mailbox = Mailbox::<u32>::new(Bound { items: 100, bytes: 10_000 });
            mailbox.push_while_room(&mut requests);
            mailbox.room_below(Bound { items: 10, bytes: 1_000 })
        };
        let queues = [vec![], vec![1; 4], vec![1; 12], vec![200; 3], vec![600; 2]];
        assert_eq!(queues.map(room_after), [10, 6, 0, 2, 0]);
    }

    #[test]
    fn requests_wait_while_only_internal_events_are_taken() {
        let mailbox = Mailbox::new(BOUND);
        mailbox.push_while_room(&mut vec![1_u32, 2]);
        mailbox.push_internal(9).unwrap();
        let mut internal = VecDeque::new();
        mailbox.take(&mut internal, None, Some(Duration::ZERO));
        mailbox.take(&mut internal, None, Some(Duration::ZERO));
        assert_eq!(internal, [9]);
        assert_eq!(taken(&mailbox), [vec![], vec![1, 2]]);
    }

    #[test]
    fn closed_mailbox_refuses_events_and_wakes_its_reader() {
        let mailbox = Mailbox::<u32>::new(BOUND);
        mailbox.close();
        assert_eq!(mailbox.push_while_room(&mut vec![1_u32]), 0);
        assert_eq!((mailbox.push_internal(1), mailbox.push_always(1)), (Err(Closed), Err(Closed)));
        let mut items = VecDeque::new();
        mailbox.take(&mut items, None, None);
        assert!(items.is_empty() && mailbox.is_closed());
    }
}
