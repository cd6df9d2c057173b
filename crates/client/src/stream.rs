//! The handle by which an application reads and confirms the events of its client.

mod queue;
mod report;

use std::sync::Arc;

use iris_client_core::HandledUpTo;

use self::queue::Popped;
pub(crate) use self::queue::{EventQueue, FinishOnDrop};
#[cfg_attr(not(feature = "internal"), allow(unreachable_pub, reason = "only that feature exports it"))]
pub use self::report::Report;
use crate::event::Event;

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
    pub async fn recv(&mut self) -> Option<Event> {
        loop {
            match Event::of(self.pop().await?) {
                Some(event) => return Some(event),
                None => self.skip(),
            }
        }
    }

    /// Returns the next event like [`Self::recv`], but a later call does not confirm it automatically. This lets an
    /// application process several events at a time. It has to pass each event's [`Event::mark`] to [`Self::handled`]. The
    /// call can be cancelled without losing an event.
    pub async fn recv_kept(&mut self) -> Option<Event> {
        let event = self.recv().await;
        self.keep();
        event
    }

    /// Confirms that the application has processed an event that [`Self::recv_kept`] returned. Call it once for each
    /// event that has an [`Event::mark`].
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

    /// Confirms the last report, and waits for the next one. Each stream of the SDK converts that into its own form.
    pub(crate) async fn pop(&mut self) -> Option<Report> {
        self.queue.confirm();
        loop {
            // The future is created before the queue is read. Otherwise a notification between the two steps would be
            // missed.
            let arrived = self.queue.arrived.notified();
            match self.queue.pop() {
                Popped::Report(report) => return Some(report),
                Popped::Finished => return None,
                Popped::Empty => arrived.await,
            }
        }
    }

    /// Leaves the confirmation of the last report to [`Self::handled`].
    pub(crate) fn keep(&mut self) {
        self.queue.keep();
    }

    /// Drops the last report, which the application's stream does not have.
    pub(crate) fn skip(&mut self) {
        self.queue.skip();
    }
}

impl Drop for Events {
    fn drop(&mut self) {
        self.queue.abandon();
    }
}
