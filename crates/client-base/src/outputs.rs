//! The means by which a part of a client changes the database and tells the application.

use std::fmt;

use crate::{MemoryDatabase, Recognised, StoreOperation, StoreToken};

/// The receiver of what a part does in a turn. `E` is the part's type of events.
///
/// All operations of one turn are stored in one transaction, together with those of the other parts.
pub trait Outputs<E> {
    fn store(&mut self, operation: StoreOperation);

    /// Passes an event to the application now.
    fn event(&mut self, event: E);

    /// Passes an event to the application once all operations so far are durable.
    fn event_once_stored(&mut self, event: E);

    /// Returns the token of the transaction that has the newest operation, or will have it at the end of this turn.
    fn newest_token(&self) -> StoreToken;

    fn is_durable(&self, token: StoreToken) -> bool;
}

/// Writes only the name. With `Debug` as a supertrait, the WebAssembly would carry the formatting of all events.
impl<E> fmt::Debug for dyn Outputs<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Outputs")
    }
}

/// Outputs with a database in memory, for tests and examples of a part alone.
#[derive(Debug)]
pub struct MemoryOutputs<E> {
    pub database: MemoryDatabase,
    /// The events that the application has got.
    pub events: Vec<E>,
    operations: Vec<StoreOperation>,
    waiting: Vec<E>,
    durable: StoreToken,
}

impl<E> Default for MemoryOutputs<E> {
    fn default() -> Self {
        Self {
            database: MemoryDatabase::default(),
            events: Vec::new(),
            operations: Vec::new(),
            waiting: Vec::new(),
            durable: StoreToken::default(),
        }
    }
}

impl<E> MemoryOutputs<E> {
    /// Ends a turn: stores its operations, and passes on the events that have waited for that. Returns the results of reads.
    pub fn commit(&mut self) -> Vec<Recognised> {
        self.durable = self.newest_token();
        self.events.append(&mut self.waiting);
        self.database.apply(std::mem::take(&mut self.operations))
    }
}

impl<E> Outputs<E> for MemoryOutputs<E> {
    fn store(&mut self, operation: StoreOperation) {
        self.operations.push(operation);
    }

    fn event(&mut self, event: E) {
        self.events.push(event);
    }

    fn event_once_stored(&mut self, event: E) {
        self.waiting.push(event);
    }

    fn newest_token(&self) -> StoreToken {
        StoreToken(self.durable.0 + u64::from(!self.operations.is_empty()))
    }

    fn is_durable(&self, token: StoreToken) -> bool {
        token <= self.durable
    }
}
