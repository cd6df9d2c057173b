//! The events of a client, and the handle by which an application reads and confirms them.

mod queue;

use std::sync::Arc;

use iris_client_core::{ClientEvent, EncryptionEvent, HandledUpTo, Notice, TimelineNotice};

use self::queue::Popped;
pub(crate) use self::queue::{EventQueue, FinishOnDrop};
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
            if self.queue.is_finished() {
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

/// Returns `true` if an event must not be dropped, because it answers a query or reports the end of the client.
const fn is_answer(event: &Event) -> bool {
    match event {
        Event::Machine(ClientEvent::Stopped(_)) | Event::DatabaseFailed(_) | Event::Panicked => true,
        Event::Machine(event) => event.answers().is_some(),
        Event::ConnectFailed(_) => false,
    }
}
