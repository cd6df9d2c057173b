//! Passes the timeline's notices to the calls and subscriptions that wait for them.

use std::collections::BTreeMap;

use iris_client_core::{ClientEvent, QueryNumber, TimelineNotice, TimelinePage};
use iris_types::Target;
use iris_types::limits::DROPPABLE_EVENTS_MAX;
use tokio::sync::{broadcast, oneshot};

use crate::export_answers::Answers;

/// The readers of the timeline.
#[derive(Debug)]
pub(crate) struct Readers {
    /// Calls of `Client::timeline`, by query. The client core bounds their number.
    pages: BTreeMap<QueryNumber, oneshot::Sender<TimelinePage>>,
    /// Names each conversation that changes. `None` stands for all.
    changes: broadcast::Sender<Option<Target>>,
    /// `true` if the application wants events about changes.
    reports_changes: bool,
    pub(crate) exports: Answers,
}

impl Readers {
    pub(crate) fn new(reports_changes: bool) -> Self {
        Self {
            pages: BTreeMap::new(),
            changes: broadcast::Sender::new(DROPPABLE_EVENTS_MAX),
            reports_changes,
            exports: Answers::default(),
        }
    }

    /// Returns the channel that gets the answer to a query for a page.
    pub(crate) fn await_page(&mut self, query: QueryNumber) -> oneshot::Receiver<TimelinePage> {
        let (sender, receiver) = oneshot::channel();
        self.pages.insert(query, sender);
        receiver
    }

    pub(crate) fn subscribe(&self) -> broadcast::Receiver<Option<Target>> {
        self.changes.subscribe()
    }

    /// Ends the subscriptions and the exports, because the client has closed.
    pub(crate) fn close(&mut self) {
        self.changes = broadcast::Sender::new(1);
        self.exports = Answers::default();
    }

    /// Takes an event of the client core. Returns it if the application gets it.
    pub(crate) fn intercept(&mut self, event: ClientEvent) -> Option<ClientEvent> {
        let event = self.exports.intercept(event)?;
        match event {
            ClientEvent::Timeline(TimelineNotice::Page { query, page })
                if self.pages.contains_key(&query) =>
            {
                // The caller may have stopped waiting.
                drop(self.pages.remove(&query)?.send(page));
                None
            }
            ClientEvent::Timeline(TimelineNotice::Fetched { ref with, .. }) => {
                self.announce(Some(with));
                Some(event)
            }
            ClientEvent::Timeline(TimelineNotice::Changed { ref with, .. }) => {
                self.announce(Some(with));
                self.reports_changes.then_some(event)
            }
            ClientEvent::Timeline(TimelineNotice::Stale) => {
                self.announce(None);
                self.reports_changes.then_some(event)
            }
            ClientEvent::Changed { .. } => self.reports_changes.then_some(event),
            event => Some(event),
        }
    }

    fn announce(&self, changed: Option<&Target>) {
        // It fails if nobody has subscribed.
        drop(self.changes.send(changed.cloned()));
    }
}
