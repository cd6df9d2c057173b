//! Queue of events from the driver to the application. The application confirms through it which events it has
//! processed.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use iris_client_core::{ClientEvent, EncryptionEvent, HandledUpTo, Notice, TimelineNotice};
use iris_types::limits::DROPPABLE_EVENTS_MAX;
use tokio::sync::Notify;

use crate::{ConnectError, DatabaseError, Transfer};

/// An event for the application.
#[derive(Clone, Debug)]
pub enum Event {
    /// An event from the client core, for example a received message or the answer to a query.
    Machine(ClientEvent),
    /// The client could not open a connection. It tries again by itself. The same reason is reported once until a
    /// connection succeeds.
    ConnectFailed(Arc<ConnectError>),
    /// The local database has failed, and the client has stopped. Received entries that were not stored are lost on
    /// this device. After a restart, the server sends them again.
    DatabaseFailed(Arc<DatabaseError>),
    /// The client has stopped because of a defect. Standard error has the details. Received entries that were not
    /// stored are lost on this device. After a restart, the server sends them again.
    Panicked,
}

impl Event {
    fn mark(&self) -> Option<HandledUpTo> {
        if let Self::Machine(event) = self { event.mark() } else { None }
    }
}

/// An event or a notice. Later versions add variants, none of which needs a confirmation.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum Update {
    Event(Event),
    Notice(Notice),
    /// An upload or download has begun, advanced or ended.
    Transfer(Transfer),
}

impl Update {
    const fn event(&self) -> Option<&Event> {
        if let Self::Event(event) = self { Some(event) } else { None }
    }

    /// Returns `true` if a full queue may drop this, because it needs no confirmation and is no answer.
    fn is_droppable(&self) -> bool {
        match self {
            Self::Event(event) => event.mark().is_none() && !is_answer(event),
            Self::Notice(Notice::Timeline(
                TimelineNotice::Page { .. } | TimelineNotice::Found { .. } | TimelineNotice::Chats { .. },
            ))
            | Self::Notice(Notice::Hooks { .. }) => false,
            Self::Notice(_) => true,
            Self::Transfer(transfer) => !transfer.is_over(),
        }
    }

    const fn is_about_encryption(&self) -> bool {
        matches!(self, Self::Event(Event::Machine(ClientEvent::Encryption(_))) | Self::Notice(_))
            // A server can cause thousands of these, which must not push out an alarm.
            && !matches!(self, Self::Notice(Notice::Repeated { .. } | Notice::Load { .. } | Notice::Changed { .. } | Notice::Timeline(_)))
    }

    /// Returns `true` for an update that a later one about the same thing makes obsolete.
    const fn is_soon_replaced(&self) -> bool {
        match self {
            Self::Event(Event::Machine(ClientEvent::Presence(_) | ClientEvent::Typing(_)))
            | Self::Notice(Notice::Timeline(TimelineNotice::Fetched { .. })) => true,
            Self::Transfer(transfer) => !transfer.is_over(),
            _ => false,
        }
    }

    const fn is_change_of_timeline(&self) -> bool {
        matches!(self, Self::Notice(Notice::Timeline(TimelineNotice::Changed { .. } | TimelineNotice::Stale)))
    }

    const fn state_report(&self) -> Option<StateReport> {
        match self {
            Self::Event(Event::Machine(ClientEvent::Ready)) => Some(StateReport::Ready),
            Self::Event(Event::Machine(ClientEvent::Synced)) => Some(StateReport::Synced),
            Self::Event(Event::Machine(ClientEvent::Disconnected)) => Some(StateReport::Disconnected),
            Self::Event(Event::Machine(ClientEvent::Encryption(EncryptionEvent::Status(_)))) => {
                Some(StateReport::Keys)
            }
            Self::Notice(Notice::Load { .. }) => Some(StateReport::Load),
            _ => None,
        }
    }
}

/// Kind of an update from which an application learns the client's state. The newest of each kind tell the present one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum StateReport {
    Ready,
    Synced,
    Disconnected,
    Keys,
    Load,
}

impl From<Event> for Update {
    fn from(event: Event) -> Self {
        Self::Event(event)
    }
}

/// Events of a client, in order. One task has to read them.
///
/// If the application asks for the next event, it confirms that it has processed the previous one. The client then
/// deletes that event from its database.
#[derive(Debug)]
pub struct Events {
    queue: Arc<EventQueue>,
}

impl Events {
    pub(crate) fn new(queue: Arc<EventQueue>) -> Self {
        Self { queue }
    }

    /// Returns the next event. `None` if the client was closed and all events were read: the database is closed then,
    /// too. The call can be cancelled without losing an event.
    pub async fn next(&mut self) -> Option<Event> {
        loop {
            if let Update::Event(event) = self.next_update().await? {
                return Some(event);
            }
        }
    }

    /// Returns the next event like [`Self::next`], or a notice, which that method skips.
    pub async fn next_update(&mut self) -> Option<Update> {
        self.queue.confirm();
        loop {
            // The future is created before the queue is read. Otherwise a notification between the two steps would be
            // missed.
            let arrived = self.queue.arrived.notified();
            match self.queue.pop() {
                Popped::Update(update) => return Some(update),
                Popped::Finished => return None,
                Popped::Empty => arrived.await,
            }
        }
    }

    /// Returns the next event like `next`, but a later call does not confirm it automatically. This lets an application
    /// process several events at a time. It has to pass each event's [`ClientEvent::mark`] to [`Self::handled`]. The
    /// call can be cancelled without losing an event.
    pub async fn next_kept(&mut self) -> Option<Event> {
        let event = self.next().await;
        self.queue.keep();
        event
    }

    /// Returns the next event like [`Self::next_kept`], or a notice, which that method skips.
    pub async fn next_update_kept(&mut self) -> Option<Update> {
        let update = self.next_update().await;
        self.queue.keep();
        update
    }

    /// Confirms that the application has processed an event that [`Self::next_kept`] returned. Call it once for each
    /// event that has a [`ClientEvent::mark`].
    pub fn handled(&mut self, mark: HandledUpTo) {
        self.queue.confirm_kept(mark);
    }

    /// Stops reading events, and waits until the client has shut down and closed its database. Call `Client::close`
    /// first. Unread inbox entries and results of messages are delivered after the next start.
    pub async fn finished(self) {
        self.queue.abandon();
        loop {
            let arrived = self.queue.arrived.notified();
            if self.queue.lock().finished {
                return; // The driver has closed the database.
            }
            arrived.await;
        }
    }
}

impl Drop for Events {
    fn drop(&mut self) {
        self.queue.abandon();
    }
}

/// Queue of events between the driver and [`Events`].
#[derive(Debug, Default)]
pub(crate) struct EventQueue {
    state: Mutex<State>,
    /// Wakes the application when an event has arrived, or when there will be no more.
    arrived: Notify,
    /// Wakes the driver when the application has confirmed an event, or has dropped [`Events`].
    pub(crate) handled: Notify,
}

#[derive(Debug, Default)]
struct State {
    events: VecDeque<Update>,
    /// Mark of the event that `Events::next` returned last. The next call confirms it as processed. `None` if there is
    /// no such event, or if it needs no confirmation.
    current: Option<HandledUpTo>,
    /// Number of events that [`Events::next_kept`] has returned and that are not confirmed.
    kept: usize,
    handled: Vec<HandledUpTo>,
    droppable: usize,
    abandoned: bool,
    finished: bool,
}

#[allow(clippy::large_enum_variant, reason = "it is only returned, never stored")]
enum Popped {
    Update(Update),
    Empty,
    Finished,
}

impl EventQueue {
    pub(crate) fn push(&self, update: impl Into<Update>) {
        let update = update.into();
        let mut state = self.lock();
        if state.abandoned {
            return; // Nobody reads the events. Those that matter are delivered again at the next start.
        }
        if update.is_droppable() {
            state.droppable += 1;
            if state.droppable > DROPPABLE_EVENTS_MAX {
                state.drop_oldest();
            }
        }
        state.events.push_back(update);
        drop(state);
        self.arrived.notify_one();
    }

    /// Returns the [`ClientEvent::mark`]s of the events that the application has confirmed since the last call.
    pub(crate) fn take_handled(&self) -> Vec<HandledUpTo> {
        std::mem::take(&mut self.lock().handled)
    }

    /// Returns `true` if the application has confirmed all events, or has dropped [`Events`].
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

    fn confirm(&self) {
        let mut state = self.lock();
        if let Some(mark) = state.current.take() {
            state.handled.push(mark);
        }
        drop(state);
        self.handled.notify_one();
    }

    fn keep(&self) {
        let mut state = self.lock();
        state.kept += usize::from(state.current.take().is_some());
    }

    fn confirm_kept(&self, mark: HandledUpTo) {
        let mut state = self.lock();
        state.kept = state.kept.saturating_sub(1);
        state.handled.push(mark);
        drop(state);
        self.handled.notify_one();
    }

    fn abandon(&self) {
        let mut state = self.lock();
        state.abandoned = true;
        state.events.clear();
        drop(state);
        self.handled.notify_one();
    }

    fn pop(&self) -> Popped {
        let mut state = self.lock();
        let Some(update) = state.events.pop_front() else {
            return if state.finished { Popped::Finished } else { Popped::Empty };
        };
        state.current = update.event().and_then(Event::mark);
        if update.is_droppable() {
            state.droppable -= 1;
        }
        Popped::Update(update)
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Guard that marks the event queue as finished when the driver's task ends, even by a panic. Otherwise `Events::next`
/// could wait for ever.
pub(crate) struct FinishOnDrop(pub(crate) Arc<EventQueue>);

impl Drop for FinishOnDrop {
    fn drop(&mut self) {
        if std::thread::panicking() {
            self.0.push(Event::Panicked);
        }
        self.0.finish();
    }
}

impl State {
    /// Makes room in a full queue. If it has several changes of the timeline, one notice that all is stale replaces them.
    /// Otherwise drops the oldest notice of presence, typing or progress, because later ones replace these. If
    /// there is none, drops the oldest event that needs no confirmation and is no answer. Events about encryption go
    /// last, because a server could otherwise hide an alarm behind other events. The newest report of each state stays.
    fn drop_oldest(&mut self) {
        let changes = self.events.iter().filter(|update| update.is_change_of_timeline()).count();
        if changes > 1 {
            self.events.retain(|update| !update.is_change_of_timeline());
            self.events.push_back(Update::Notice(Notice::Timeline(TimelineNotice::Stale)));
            self.droppable -= changes - 1;
            return;
        }
        let oldest = self.events.iter().position(Update::is_soon_replaced);
        let is_harmless = |update: &Update| {
            update.is_droppable() && !update.is_about_encryption() && !update.is_change_of_timeline()
        };
        let oldest = oldest.or_else(|| self.oldest_to_drop(is_harmless));
        if let Some(at) = oldest.or_else(|| self.oldest_to_drop(Update::is_droppable)) {
            self.events.remove(at);
            self.droppable -= 1;
        }
    }

    /// Returns the place of the oldest update that `may_go` accepts, and that is not the newest report of a state.
    fn oldest_to_drop(&self, may_go: impl Fn(&Update) -> bool) -> Option<usize> {
        self.events.iter().enumerate().position(|(at, update)| {
            let is_repeated = |report: StateReport| {
                self.events.range(at + 1..).any(|later| later.state_report() == Some(report))
            };
            may_go(update) && update.state_report().is_none_or(is_repeated)
        })
    }
}

/// Returns `true` if an event must not be dropped, because it answers a query or reports the end of the client.
const fn is_answer(event: &Event) -> bool {
    match event {
        Event::Machine(ClientEvent::Stopped(_)) | Event::DatabaseFailed(_) | Event::Panicked => true,
        Event::Machine(event) => event.answers().is_some(),
        Event::ConnectFailed(_) => false,
    }
}

#[cfg(test)]
mod tests {
    use iris_client_core::QueryNumber;
    use iris_types::{ConversationId, Offset, Typing, UserId};

    use super::*;

    fn gap(last: u64) -> Event {
        Event::Machine(ClientEvent::Gap { first: Offset(1), last: Offset(last) })
    }

    fn end() -> Event {
        let (query, refusal) = (QueryNumber(1), iris_types::ErrorCode::NotMember.into());
        Event::Machine(ClientEvent::QueryFailed { query, refusal })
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
        assert!(matches!(events.next().await, Some(Event::Panicked)));
        assert!(events.next().await.is_none());
    }

    #[tokio::test]
    async fn event_is_confirmed_by_asking_for_the_next_one() {
        let queue = Arc::new(EventQueue::default());
        let mut events = Events::new(Arc::clone(&queue));
        queue.push(gap(3));
        queue.push(gap(4));
        assert!(events.next().await.is_some());
        assert_eq!(queue.take_handled(), []);
        assert!(!queue.is_done());
        assert!(events.next().await.is_some());
        assert_eq!(queue.take_handled(), [HandledUpTo::Entries(Offset(3))]);
        queue.finish();
        assert!(events.next().await.is_none());
        assert_eq!(queue.take_handled(), [HandledUpTo::Entries(Offset(4))]);
        assert!(queue.is_done());
    }

    #[tokio::test]
    async fn kept_event_is_confirmed_by_its_mark() {
        let queue = Arc::new(EventQueue::default());
        let mut events = Events::new(Arc::clone(&queue));
        queue.push(gap(3));
        queue.push(gap(4));
        assert!(events.next_kept().await.is_some() && events.next_kept().await.is_some());
        assert_eq!(queue.take_handled(), []);
        events.handled(HandledUpTo::Entries(Offset(3)));
        assert_eq!(queue.take_handled(), [HandledUpTo::Entries(Offset(3))]);
        assert!(!queue.is_done());
        events.handled(HandledUpTo::Entries(Offset(4)));
        assert_eq!(queue.take_handled(), [HandledUpTo::Entries(Offset(4))]);
        assert!(queue.is_done());
    }

    #[tokio::test]
    async fn notice_reaches_only_an_application_that_asks_for_updates() {
        let queue = Arc::new(EventQueue::default());
        let mut events = Events::new(Arc::clone(&queue));
        for last in [3, 4] {
            queue.push(Update::Notice(Notice::cannot_read(ConversationId([1; 16]).into(), Vec::new(), true)));
            queue.push(gap(last));
        }
        assert!(matches!(events.next().await, Some(Event::Machine(ClientEvent::Gap { .. }))));
        assert!(matches!(events.next_update().await, Some(Update::Notice(_))));
        assert_eq!(queue.take_handled(), [HandledUpTo::Entries(Offset(3))]);
    }

    #[test]
    fn unread_events_are_bounded() {
        let queue = EventQueue::default();
        for _ in 0..3 * DROPPABLE_EVENTS_MAX {
            queue.push(Event::Machine(ClientEvent::Disconnected));
        }
        queue.push(gap(3));
        queue.push(end());
        assert_eq!(queue.lock().events.len(), DROPPABLE_EVENTS_MAX + 2);
    }

    #[test]
    fn flood_of_notices_leaves_the_newest_report_of_each_state() {
        let queue = EventQueue::default();
        let status = EncryptionEvent::Status(iris_client_core::EncryptionStatus::SettingUp);
        queue.push(Event::Machine(ClientEvent::Encryption(status)));
        queue.push(Update::Notice(Notice::load(0)));
        for _ in 0..2 {
            for event in [ClientEvent::Disconnected, ClientEvent::Ready, ClientEvent::Synced] {
                queue.push(Event::Machine(event));
            }
        }
        for _ in 0..2 * DROPPABLE_EVENTS_MAX {
            queue.push(Update::Notice(Notice::loss_ended(ConversationId([1; 16]).into())));
        }
        let state = queue.lock();
        assert_eq!(state.events.len(), DROPPABLE_EVENTS_MAX);
        let reports: Vec<StateReport> = state.events.iter().filter_map(Update::state_report).collect();
        let connection = [StateReport::Disconnected, StateReport::Ready, StateReport::Synced];
        assert_eq!(reports[..2], [StateReport::Keys, StateReport::Load]);
        assert_eq!(reports[2..], connection);
    }

    #[test]
    fn changes_of_the_timeline_that_overflow_the_queue_become_one_notice() {
        let queue = EventQueue::default();
        queue.push(Event::Machine(ClientEvent::Ready));
        let conversation = ConversationId([1; 16]);
        let changed = TimelineNotice::Changed {
            with: conversation.into(),
            conversation,
            keys: Vec::new(),
            gone: Vec::new(),
        };
        for _ in 0..DROPPABLE_EVENTS_MAX {
            queue.push(Update::Notice(Notice::Timeline(changed.clone())));
        }
        let state = queue.lock();
        assert_eq!((state.events.len(), state.droppable), (3, 3));
        assert!(matches!(state.events[0], Update::Event(Event::Machine(ClientEvent::Ready))));
        assert!(matches!(state.events[1], Update::Notice(Notice::Timeline(TimelineNotice::Stale))));
    }

    #[test]
    fn typing_events_do_not_replace_connection_events() -> Result<(), iris_types::InvalidName> {
        let queue = EventQueue::default();
        queue.push(Event::Machine(ClientEvent::Ready));
        for number in 0..3 * DROPPABLE_EVENTS_MAX as u64 {
            let conversation = ConversationId([number as u8; 16]);
            let typing = Typing { conversation, user: UserId::new("bob")?, on: true };
            queue.push(Event::Machine(ClientEvent::Typing(typing)));
        }
        let state = queue.lock();
        assert_eq!(state.events.len(), DROPPABLE_EVENTS_MAX);
        assert!(matches!(
            state.events.front().and_then(Update::event),
            Some(Event::Machine(ClientEvent::Ready))
        ));
        Ok(())
    }
}
