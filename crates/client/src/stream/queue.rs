//! Queue of events from the driver to the application. The application confirms through it which events it has
//! processed.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use iris_client_core::{ClientEvent, HandledUpTo, TimelineNotice};
use iris_types::limits::DROPPABLE_EVENTS_MAX;
use tokio::sync::Notify;

use super::report::{Report, StateReport};

/// Queue of events between the driver and `Events`.
#[derive(Debug, Default)]
pub(crate) struct EventQueue {
    state: Mutex<State>,
    /// Wakes the application when an event has arrived, or when there will be no more.
    pub(super) arrived: Notify,
    /// Wakes the driver when the application has confirmed an event, or has dropped `Events`.
    pub(crate) handled: Notify,
}

#[derive(Debug, Default)]
struct State {
    events: VecDeque<Report>,
    /// Mark of the event that `Events::recv` returned last. The next call confirms it as processed. `None` if there is
    /// no such event, or if it needs no confirmation.
    current: Option<HandledUpTo>,
    /// Number of events that `Events::recv_kept` has returned and that are not confirmed.
    kept: usize,
    /// Marks of skipped events, which wait until no event is kept: the mark of an inbox entry confirms all earlier ones.
    skipped: Vec<HandledUpTo>,
    handled: Vec<HandledUpTo>,
    droppable: usize,
    abandoned: bool,
    finished: bool,
}

#[allow(clippy::large_enum_variant, reason = "it is only returned, never stored")]
pub(super) enum Popped {
    Report(Report),
    Empty,
    Finished,
}

impl EventQueue {
    pub(crate) fn push(&self, report: impl Into<Report>) {
        let report = report.into();
        let mut state = self.lock();
        if state.abandoned {
            return; // Nobody reads the events. Those that matter are delivered again at the next start.
        }
        if report.is_droppable() {
            state.droppable += 1;
            if state.droppable > DROPPABLE_EVENTS_MAX {
                state.drop_oldest();
            }
        }
        state.events.push_back(report);
        drop(state);
        self.arrived.notify_one();
    }

    /// Returns the marks of the events that the application has confirmed since the last call.
    pub(crate) fn take_handled(&self) -> Vec<HandledUpTo> {
        std::mem::take(&mut self.lock().handled)
    }

    /// Returns `true` if the application has confirmed all events, or has dropped `Events`.
    pub(crate) fn is_done(&self) -> bool {
        let state = self.lock();
        let is_confirmed = state.current.is_none() && state.kept == 0 && state.handled.is_empty();
        state.abandoned || (state.events.is_empty() && is_confirmed)
    }

    /// Reports to the application that there are no more events, and that the database is closed.
    pub(crate) fn finish(&self) {
        self.lock().finished = true;
        self.arrived.notify_one();
    }

    pub(super) fn is_finished(&self) -> bool {
        self.lock().finished
    }

    pub(super) fn confirm(&self) {
        let mut state = self.lock();
        if let Some(mark) = state.current.take() {
            state.handled.push(mark);
        }
        drop(state);
        self.handled.notify_one();
    }

    pub(super) fn keep(&self) {
        let mut state = self.lock();
        state.kept += usize::from(state.current.take().is_some());
    }

    pub(super) fn confirm_kept(&self, mark: HandledUpTo) {
        let mut state = self.lock();
        state.kept = state.kept.saturating_sub(1);
        state.handled.push(mark);
        state.confirm_skipped();
        drop(state);
        self.handled.notify_one();
    }

    pub(super) fn skip(&self) {
        let mut state = self.lock();
        if let Some(mark) = state.current.take() {
            state.skipped.push(mark);
            state.confirm_skipped();
        }
    }

    pub(super) fn abandon(&self) {
        let mut state = self.lock();
        state.abandoned = true;
        state.events.clear();
        drop(state);
        self.handled.notify_one();
    }

    pub(super) fn pop(&self) -> Popped {
        let mut state = self.lock();
        let Some(report) = state.events.pop_front() else {
            return if state.finished { Popped::Finished } else { Popped::Empty };
        };
        state.current = report.mark();
        if report.is_droppable() {
            state.droppable -= 1;
        }
        Popped::Report(report)
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Guard that marks the event queue as finished when the driver's task ends, even by a panic. Otherwise `Events::recv`
/// could wait for ever.
pub(crate) struct FinishOnDrop(pub(crate) Arc<EventQueue>);

impl Drop for FinishOnDrop {
    fn drop(&mut self) {
        if std::thread::panicking() {
            self.0.push(Report::Panicked);
        }
        self.0.finish();
    }
}

impl State {
    fn confirm_skipped(&mut self) {
        if self.kept == 0 {
            self.handled.append(&mut self.skipped);
        }
    }

    /// Makes room in a full queue. If it has several changes of the timeline, one notice that all is stale replaces them.
    /// Otherwise drops the oldest notice of presence, typing or progress, because later ones replace these. If
    /// there is none, drops the oldest event that needs no confirmation and is no answer. Events about encryption go
    /// last, because a server could otherwise hide an alarm behind other events. The newest report of each state stays.
    fn drop_oldest(&mut self) {
        let changes = self.events.iter().filter(|report| report.is_change_of_timeline()).count();
        if changes > 1 {
            self.events.retain(|report| !report.is_change_of_timeline());
            self.events.push_back(Report::Core(ClientEvent::Timeline(TimelineNotice::Stale)));
            self.droppable -= changes - 1;
            return;
        }
        let oldest = self.events.iter().position(Report::is_soon_replaced);
        let is_harmless = |report: &Report| {
            report.is_droppable() && !report.is_about_encryption() && !report.is_change_of_timeline()
        };
        let oldest = oldest.or_else(|| self.oldest_to_drop(is_harmless));
        if let Some(at) = oldest.or_else(|| self.oldest_to_drop(Report::is_droppable)) {
            self.events.remove(at);
            self.droppable -= 1;
        }
    }

    /// Returns the place of the oldest report that `may_go` accepts, and that is not the newest report of a state.
    fn oldest_to_drop(&self, may_go: impl Fn(&Report) -> bool) -> Option<usize> {
        self.events.iter().enumerate().position(|(at, report)| {
            let is_repeated = |kind: StateReport| {
                self.events.range(at + 1..).any(|later| later.state_report() == Some(kind))
            };
            may_go(report) && report.state_report().is_none_or(is_repeated)
        })
    }
}

#[cfg(test)]
mod tests {
    use iris_client_core::{EncryptionEvent, QueryNumber};
    use iris_types::{ConversationId, Offset, Typing, UserId};

    use super::*;
    use crate::Events;

    fn gap(last: u64) -> Report {
        Report::Core(ClientEvent::Gap { first: Offset(1), last: Offset(last) })
    }

    fn end() -> Report {
        let query = QueryNumber(1);
        let refusal = iris_types::ErrorCode::NotMember.into();
        Report::Core(ClientEvent::QueryFailed { query, refusal })
    }

    #[tokio::test]
    async fn driver_panic_is_the_last_event() {
        let queue = Arc::new(EventQueue::default());
        let mut events = Events::new(Arc::clone(&queue));
        let panicked = std::panic::catch_unwind(|| {
            let _finish = FinishOnDrop(queue);
            panic!("a defect of the driver");
        });
        assert!(panicked.is_err());
        assert!(matches!(events.recv().await, Some(crate::event::Event::Panicked)));
        assert!(events.recv().await.is_none());
    }

    #[tokio::test]
    async fn event_is_confirmed_by_asking_for_the_next_one() {
        let queue = Arc::new(EventQueue::default());
        let mut events = Events::new(Arc::clone(&queue));
        queue.push(gap(3));
        queue.push(gap(4));
        assert!(events.recv().await.is_some());
        assert_eq!(queue.take_handled(), []);
        assert!(!queue.is_done());
        assert!(events.recv().await.is_some());
        assert_eq!(queue.take_handled(), [HandledUpTo::Entries(Offset(3))]);
        queue.finish();
        assert!(events.recv().await.is_none());
        assert_eq!(queue.take_handled(), [HandledUpTo::Entries(Offset(4))]);
        assert!(queue.is_done());
    }

    #[tokio::test]
    async fn kept_event_is_confirmed_by_its_mark() {
        let queue = Arc::new(EventQueue::default());
        let mut events = Events::new(Arc::clone(&queue));
        queue.push(gap(3));
        queue.push(gap(4));
        assert!(events.recv_kept().await.is_some() && events.recv_kept().await.is_some());
        assert_eq!(queue.take_handled(), []);
        events.handled(HandledUpTo::Entries(Offset(3)));
        assert_eq!(queue.take_handled(), [HandledUpTo::Entries(Offset(3))]);
        assert!(!queue.is_done());
        events.handled(HandledUpTo::Entries(Offset(4)));
        assert_eq!(queue.take_handled(), [HandledUpTo::Entries(Offset(4))]);
        assert!(queue.is_done());
    }

    #[tokio::test]
    async fn skipped_event_confirms_nothing_while_an_earlier_one_is_kept() {
        let queue = Arc::new(EventQueue::default());
        let mut events = Events::new(Arc::clone(&queue));
        queue.push(gap(3));
        queue.push(gap(4));
        assert!(events.recv_kept().await.is_some() && events.pop().await.is_some());
        events.skip();
        assert_eq!(queue.take_handled(), []);
        events.handled(HandledUpTo::Entries(Offset(3)));
        assert_eq!(queue.take_handled(), [3, 4].map(|last| HandledUpTo::Entries(Offset(last))));
        assert!(queue.is_done());
    }

    #[tokio::test]
    async fn notice_reaches_only_a_released_program_that_asks_for_updates() {
        let queue = Arc::new(EventQueue::default());
        let mut events = Events::new(Arc::clone(&queue));
        for last in [3, 4] {
            queue.push(ClientEvent::LossEnded { with: ConversationId([1; 16]).into() });
            queue.push(gap(last));
        }
        assert!(matches!(events.next().await, Some(crate::Event::Machine(crate::ClientEvent::Gap { .. }))));
        assert!(matches!(events.next_update().await, Some(crate::Update::Notice(_))));
        assert_eq!(queue.take_handled(), [HandledUpTo::Entries(Offset(3))]);
    }

    #[test]
    fn unread_events_are_bounded() {
        let queue = EventQueue::default();
        for _ in 0..3 * DROPPABLE_EVENTS_MAX {
            queue.push(Report::Core(ClientEvent::Disconnected));
        }
        queue.push(gap(3));
        queue.push(end());
        assert_eq!(queue.lock().events.len(), DROPPABLE_EVENTS_MAX + 2);
    }

    #[test]
    fn flood_of_notices_leaves_the_newest_report_of_each_state() {
        let queue = EventQueue::default();
        let status = EncryptionEvent::Status(iris_client_core::EncryptionStatus::SettingUp);
        queue.push(Report::Core(ClientEvent::Encryption(status)));
        queue.push(Report::Core(ClientEvent::Load { level: 0, is_busy: false }));
        for _ in 0..2 {
            for event in [ClientEvent::Disconnected, ClientEvent::Ready, ClientEvent::Synced] {
                queue.push(Report::Core(event));
            }
        }
        for _ in 0..2 * DROPPABLE_EVENTS_MAX {
            queue.push(Report::Core(ClientEvent::LossEnded { with: ConversationId([1; 16]).into() }));
        }
        let state = queue.lock();
        assert_eq!(state.events.len(), DROPPABLE_EVENTS_MAX);
        let reports: Vec<StateReport> = state.events.iter().filter_map(Report::state_report).collect();
        let connection = [StateReport::Disconnected, StateReport::Ready, StateReport::Synced];
        assert_eq!(reports[..2], [StateReport::Keys, StateReport::Load]);
        assert_eq!(reports[2..], connection);
    }

    #[test]
    fn changes_of_the_timeline_that_overflow_the_queue_become_one_notice() {
        let queue = EventQueue::default();
        queue.push(Report::Core(ClientEvent::Ready));
        let conversation = ConversationId([1; 16]);
        let changed = TimelineNotice::Changed {
            with: conversation.into(),
            conversation,
            keys: Vec::new(),
            gone: Vec::new(),
        };
        for _ in 0..DROPPABLE_EVENTS_MAX {
            queue.push(Report::Core(ClientEvent::Timeline(changed.clone())));
        }
        let state = queue.lock();
        assert_eq!((state.events.len(), state.droppable), (3, 3));
        assert!(matches!(state.events[0], Report::Core(ClientEvent::Ready)));
        assert!(matches!(state.events[1], Report::Core(ClientEvent::Timeline(TimelineNotice::Stale))));
    }

    #[test]
    fn typing_events_do_not_replace_connection_events() -> Result<(), iris_types::InvalidName> {
        let queue = EventQueue::default();
        queue.push(Report::Core(ClientEvent::Ready));
        for number in 0..3 * DROPPABLE_EVENTS_MAX as u64 {
            let conversation = ConversationId([number as u8; 16]);
            let typing = Typing { conversation, user: UserId::new("bob")?, on: true };
            queue.push(Report::Core(ClientEvent::Typing(typing)));
        }
        let state = queue.lock();
        assert_eq!(state.events.len(), DROPPABLE_EVENTS_MAX);
        assert!(matches!(state.events.front(), Some(Report::Core(ClientEvent::Ready))));
        Ok(())
    }
}
