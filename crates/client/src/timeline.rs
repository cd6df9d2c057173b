//! Methods of `Client` for the timeline: the conversations as people see them, read from the device.

use iris_client_core::{Anchor, Item, QueryNumber, Reference, TimelinePage, TimelineQuery};
use iris_types::Target;
use tokio::sync::broadcast::Receiver;
use tokio::sync::broadcast::error::{RecvError, TryRecvError};

use crate::command::Command;
#[cfg(doc)]
use crate::event::Event;
use crate::{Client, ClientError};

/// A page of a conversation that follows its changes. [`Client::subscribe`] makes it. It keeps the client running, like a
/// clone of [`Client`].
#[derive(Debug)]
pub struct Subscription {
    client: Client,
    with: Target,
    at: Anchor,
    limit: usize,
    /// Names each conversation that changes. `None` stands for all.
    changes: Receiver<Option<Target>>,
    is_stale: bool,
    page: Option<TimelinePage>,
}

/// Each method returns [`ClientError::Query`] if too many queries wait, and [`ClientError::Closed`] if the client has stopped.
#[allow(clippy::missing_errors_doc, reason = "said once, above")]
impl Client {
    /// Returns up to `limit` neighbouring items of a conversation, with all edits, reactions and deletions applied. The device
    /// answers at once, also without a connection. If it lacks a part, the page says so, and the client fetches it.
    pub async fn timeline(
        &self,
        with: impl Into<Target>,
        at: Anchor,
        limit: usize,
    ) -> Result<TimelinePage, ClientError> {
        let query = TimelineQuery::Page { with: with.into(), at, limit };
        let page = self.call(|reply| Command::Page { query, reply }).await??;
        page.await.map_err(|_| ClientError::Closed)
    }

    /// Returns a subscription to the page that [`Self::timeline`] returns for these arguments.
    pub async fn subscribe(
        &self,
        with: impl Into<Target>,
        at: Anchor,
        limit: usize,
    ) -> Result<Subscription, ClientError> {
        let with = with.into();
        let changes = self.call(|reply| Command::Subscribe { reply }).await?;
        Ok(Subscription { client: self.clone(), with, at, limit, changes, is_stale: true, page: None })
    }

    /// Returns the item of a message, `None` if the conversation does not have it. If the device lacks it, waits until the
    /// history is fetched.
    pub async fn find(
        &self,
        with: impl Into<Target>,
        message: Reference,
    ) -> Result<Option<Item>, ClientError> {
        let mut pages = self.subscribe(with, Anchor::AroundMessage(message), 1).await?;
        loop {
            let page = pages.next().await?;
            if page.anchor.is_some() || !page.is_fetching {
                return Ok(page.items.iter().find(|item| page.anchor.as_ref() == Some(&item.key)).cloned());
            }
        }
    }

    /// Starts a search, or another query of the timeline, and returns its number. [`Event::Timeline`] has the
    /// answers, which the variants of [`TimelineQuery`] name.
    pub async fn ask_timeline(&self, query: TimelineQuery) -> Result<QueryNumber, ClientError> {
        Ok(self.call(|reply| Command::AskTimeline { query, reply }).await??)
    }

    /// Ends a search before its last batch.
    pub async fn end_search(&self, query: QueryNumber) -> Result<(), ClientError> {
        self.call(|reply| Command::EndSearch { query, reply }).await
    }
}

impl Subscription {
    /// Returns the page: at once in the first call, and then when it has changed. The call can be cancelled without missing
    /// a change.
    ///
    /// # Errors
    /// Those of [`Client::timeline`].
    pub async fn next(&mut self) -> Result<&TimelinePage, ClientError> {
        loop {
            while !self.is_stale {
                self.is_stale = match self.changes.recv().await {
                    Ok(changed) => changed.is_none_or(|with| with == self.with),
                    Err(RecvError::Lagged(_)) => true,
                    Err(RecvError::Closed) => return Err(ClientError::Closed),
                };
            }
            // One read covers all changes so far.
            while matches!(self.changes.try_recv(), Ok(_) | Err(TryRecvError::Lagged(_))) {}
            let page = self.client.timeline(self.with.clone(), self.at.clone(), self.limit).await?;
            self.is_stale = false;
            if self.page.as_ref() != Some(&page) {
                return Ok(self.page.insert(page));
            }
        }
    }

    /// Moves the page to another place of the conversation.
    pub fn move_to(&mut self, at: Anchor) {
        self.at = at;
        self.is_stale = true;
        self.page = None;
    }
}
