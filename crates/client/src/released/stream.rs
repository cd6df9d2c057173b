//! The two streams of release 0.3: one with events, and one with events, notices and transfers.

use std::sync::Arc;

use iris_client_core as core;

use super::encryption::Alarm;
use super::events::ClientEvent;
use super::notice::Notice;
use crate::command::Command;
use crate::stream::Report;
use crate::{Client, ClientError, ConnectError, DatabaseError, Events, Transfer};

/// An item of [`Events::next`]. [`crate::event::Event`] describes the variants.
#[derive(Clone, Debug)]
pub enum Event {
    Machine(ClientEvent),
    ConnectFailed(Arc<ConnectError>),
    DatabaseFailed(Arc<DatabaseError>),
    Panicked,
}

/// An item of [`Events::next_update`].
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum Update {
    Event(Event),
    Notice(Notice),
    Transfer(Transfer),
}

impl From<Event> for Update {
    fn from(event: Event) -> Self {
        Self::Event(event)
    }
}

impl Update {
    /// Returns `None` for a report that no release has had.
    pub(super) fn of(report: Report) -> Option<Self> {
        Some(match report {
            Report::Core(event) => return Self::of_core(event),
            Report::Transfer(transfer) => Self::Transfer(transfer),
            Report::ConnectFailed(error) => Event::ConnectFailed(error).into(),
            Report::DatabaseFailed(error) => Event::DatabaseFailed(error).into(),
            Report::Panicked => Event::Panicked.into(),
        })
    }

    fn of_core(event: core::ClientEvent) -> Option<Self> {
        match ClientEvent::of(event) {
            Ok(event) => Some(Event::Machine(event).into()),
            Err(event) => event.try_into().ok().map(Self::Notice),
        }
    }
}

/// The methods of release 0.3. They skip all events that later releases have added.
impl Events {
    /// Returns the next event like [`Self::recv`], in its released form. Skips notices and transfers.
    pub async fn next(&mut self) -> Option<Event> {
        loop {
            if let Update::Event(event) = self.next_update().await? {
                return Some(event);
            }
        }
    }

    /// Returns the next event like [`Self::next`], or a notice or a transfer.
    pub async fn next_update(&mut self) -> Option<Update> {
        loop {
            match Update::of(self.pop().await?) {
                Some(update) => return Some(update),
                None => self.skip(),
            }
        }
    }

    /// Returns the next event like [`Self::next`], and keeps it unconfirmed like [`Self::recv_kept`].
    pub async fn next_kept(&mut self) -> Option<Event> {
        let event = self.next().await;
        self.keep();
        event
    }

    /// Returns the next event like [`Self::next_kept`], or a notice or a transfer.
    pub async fn next_update_kept(&mut self) -> Option<Update> {
        let update = self.next_update().await;
        self.keep();
        update
    }
}

/// The methods of release 0.3 whose arguments or results are frozen.
impl Client {
    /// Returns the same as [`Self::list_losses`], as notices.
    ///
    /// # Errors
    /// [`ClientError::Closed`] if the client has stopped.
    pub async fn losses(&self) -> Result<Vec<Notice>, ClientError> {
        let losses = self.call(|reply| Command::Losses { reply }).await?;
        Ok(losses.into_iter().filter_map(|loss| loss.try_into().ok()).collect())
    }

    /// Does the same as [`Self::dismiss_alarm`].
    ///
    /// # Errors
    /// [`ClientError::Closed`] if the client has stopped.
    pub async fn forget_alarm(&self, alarm: Alarm) -> Result<(), ClientError> {
        self.dismiss_alarm(core::Alarm::from(alarm).into()).await
    }
}
