//! Outputs of a turn: changes for the database, steps that wait until these are stored, and work for the driver.

use std::collections::VecDeque;

use iris_types::planted::{Bug, is_planted};
use iris_types::{Cursor, Offset};

use crate::journal::LastMessage;
use crate::{ClientEvent, MessageNumber, Output, StoreOperation, StoreToken};

/// A step that has to wait until earlier changes are stored in the database.
#[derive(Debug)]
#[allow(
    clippy::large_enum_variant,
    reason = "most values are events, and a box would cost each an allocation"
)]
pub(crate) enum AfterStored {
    Event(ClientEvent),
    /// A lost message is durable, and has its body if the database has kept that. Report it.
    Lost(MessageNumber),
    /// A new message is durable in the outbox. Report `ClientEvent::Stored`, and queue the message for sending.
    MessageStored(MessageNumber),
    /// The id of a message in the outbox is durable. Queue the message for sending.
    IdStored(MessageNumber),
    /// The device has stored all inbox entries up to this offset, so it can acknowledge them.
    Cursor(Offset),
}

/// Outputs of the current turn, and steps that wait until earlier changes are stored.
#[derive(Debug, Default)]
pub(crate) struct TurnOutputs {
    pub(crate) ready: Vec<Output>,
    operations: Vec<StoreOperation>,
    after: Vec<AfterStored>,
    /// Latest cursor of this turn, which replaces earlier ones. `None` if the cursor has not changed.
    cursor: Option<Cursor>,
    last_message: Option<LastMessage>,
    shown: Option<Offset>,
    stores: VecDeque<(StoreToken, Vec<AfterStored>)>,
    last_token: StoreToken,
}

impl TurnOutputs {
    pub(crate) fn push(&mut self, output: Output) {
        self.ready.push(output);
    }

    pub(crate) fn event(&mut self, event: ClientEvent) {
        self.push(Output::Event(event));
    }

    pub(crate) fn store(&mut self, operation: StoreOperation) {
        self.operations.push(operation);
    }

    /// Returns the changes that the next store will have.
    pub(crate) fn operations(&self) -> &[StoreOperation] {
        &self.operations
    }

    /// Returns the steps that will wait for the next store.
    pub(crate) fn steps(&self) -> &[AfterStored] {
        &self.after
    }

    pub(crate) fn then(&mut self, after: AfterStored) {
        self.after.push(after);
    }

    pub(crate) fn set_cursor(&mut self, cursor: Cursor) {
        self.cursor = Some(cursor);
    }

    /// Has `message` stored with the cursor, in place of an earlier one of this turn.
    pub(crate) fn set_last_message(&mut self, message: LastMessage) {
        self.last_message = Some(message);
    }

    pub(crate) fn set_shown(&mut self, shown: Offset) {
        self.shown = self.shown.max(Some(shown));
    }

    /// Returns `true` if no database change is waiting to be passed to the driver or to be confirmed by it.
    pub(crate) fn is_empty(&self) -> bool {
        self.stores.is_empty()
            && self.operations.is_empty()
            && self.after.is_empty()
            && self.cursor.is_none()
            && self.shown.is_none()
    }

    /// Returns the token of the store that contains the newest change, or will contain it at the end of this turn.
    pub(crate) fn newest_token(&self) -> StoreToken {
        StoreToken(self.last_token.0 + u64::from(!self.operations.is_empty()))
    }

    pub(crate) fn is_durable(&self, token: StoreToken) -> bool {
        self.stores.front().map_or(token <= self.last_token, |(oldest, _)| token < *oldest)
    }

    /// Removes and returns the steps that were waiting for the `Output::Store`s up to `token`, which are now durable.
    pub(crate) fn stored(&mut self, token: StoreToken) -> Vec<AfterStored> {
        let mut done = Vec::new();
        while self.stores.front().is_some_and(|(front, _)| *front <= token) {
            if let Some((_, mut after)) = self.stores.pop_front() {
                if done.is_empty() { done = after } else { done.append(&mut after) }
            }
        }
        done
    }

    /// Emits the database changes of this turn as one [`Output::Store`]. The turn's `AfterStored` steps wait until all
    /// stores so far are durable. Returns the steps if no store is outstanding, so that the caller runs them now.
    /// Otherwise returns an empty list.
    pub(crate) fn finish(&mut self) -> Vec<AfterStored> {
        if let Some(message) = self.last_message.take() {
            message.store(self);
        }
        if let Some(cursor) = self.cursor.take() {
            self.operations.push(StoreOperation::SetCursor(cursor));
            self.after.push(AfterStored::Cursor(cursor.offset));
        }
        if let Some(shown) = self.shown.take() {
            self.operations.push(StoreOperation::SetShown(shown));
        }
        let after = std::mem::take(&mut self.after);
        if self.operations.is_empty() {
            let Some((_, last)) = self.stores.back_mut() else { return after };
            last.extend(after);
            return Vec::new();
        }
        let mut operations = std::mem::take(&mut self.operations);
        if is_planted(Bug::TransactionSplit) {
            let keys = operations.extract_if(.., |it| matches!(it, StoreOperation::PutKeys { .. })).collect();
            self.emit(keys, Vec::new());
        }
        self.emit(operations, after);
        Vec::new()
    }

    fn emit(&mut self, operations: Vec<StoreOperation>, after: Vec<AfterStored>) {
        let token = StoreToken(self.last_token.0 + 1);
        self.last_token = token;
        self.stores.push_back((token, after));
        self.push(Output::Store { token, operations });
    }
}

/// Lets the keys and the timeline act in a turn.
impl<E: Into<ClientEvent>> iris_client_base::Outputs<E> for TurnOutputs {
    fn store(&mut self, operation: StoreOperation) {
        self.store(operation);
    }

    fn event(&mut self, event: E) {
        self.event(event.into());
    }

    fn event_once_stored(&mut self, event: E) {
        self.then(AfterStored::Event(event.into()));
    }

    fn newest_token(&self) -> StoreToken {
        self.newest_token()
    }

    fn is_durable(&self, token: StoreToken) -> bool {
        self.is_durable(token)
    }
}
