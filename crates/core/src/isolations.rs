//! The thread that synchronises isolations between the workers and the store. It stores the isolations that this core's
//! defects have triggered, and regularly passes all stored ones to the workers, including those of other processes.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::Duration;

use iris_store::{Engine, StoreError};
use iris_types::limits::{ISOLATIONS_MAX, ISOLATIONS_READ_MS};
use iris_worker::{Isolation, Lift};

use crate::CoreState;
use crate::event::Event;
use crate::mailbox::MemorySize;

/// Callback that receives the isolations that were read or lifted, or the error of the store. It is dropped without
/// being called if the core stops first.
pub type IsolationReply = Box<dyn FnOnce(Result<Vec<Isolation>, StoreError>) + Send>;

/// An order for the thread that stores isolations: add some, read all, or lift some.
pub(crate) enum Order {
    Add(Vec<Isolation>),
    Read(IsolationReply),
    Lift(Lift, IsolationReply),
}

impl MemorySize for Order {
    fn bytes(&self) -> usize {
        size_of::<Self>()
    }
}

/// State of the thread that stores new isolations, and passes the stored ones to the workers.
pub(crate) struct Isolations {
    engine: Engine,
    shared: Arc<CoreState>,
    /// The list of stored isolations that was last sent to the workers.
    told: Vec<Isolation>,
    /// Isolations that this core's workers have triggered and that still have to be written to the store.
    new: Vec<Isolation>,
}

impl Isolations {
    /// Reads the stored isolations, and puts them into the workers' mailboxes. So the workers get them before any request.
    pub(crate) fn read(engine: &Engine, shared: &Arc<CoreState>) -> Result<Self, StoreError> {
        let mut isolations =
            Self { engine: engine.clone(), shared: Arc::clone(shared), told: Vec::new(), new: Vec::new() };
        isolations.exchange()?;
        Ok(isolations)
    }

    pub(crate) fn run(mut self) {
        let mut orders = VecDeque::new();
        let mut has_failed = false;
        loop {
            self.shared.isolations.take(&mut orders, None, Some(Duration::from_millis(ISOLATIONS_READ_MS)));
            if self.shared.isolations.is_closed() {
                return;
            }
            orders.drain(..).for_each(|order| self.carry_out(order));
            let error = self.exchange().err().filter(|_| !self.new.is_empty());
            if let Some(error) = error.as_ref().filter(|_| !has_failed) {
                tracing::warn!(%error, "an isolation is not stored yet, so that only this process applies it");
            }
            has_failed = error.is_some();
        }
    }

    fn carry_out(&mut self, order: Order) {
        match order {
            Order::Add(new) => {
                self.new.extend(new);
                self.new.truncate(ISOLATIONS_MAX);
            }
            Order::Read(reply) => reply(self.exchange().map(|()| self.told.clone())),
            Order::Lift(lift, reply) => reply(self.lift(&lift)),
        }
    }

    fn lift(&mut self, lift: &Lift) -> Result<Vec<Isolation>, StoreError> {
        // A worker lifts only what it knows to have been stored.
        self.exchange()?;
        let lifted = Isolation::lift(&self.engine, lift)?;
        self.exchange()?;
        Ok(lifted)
    }

    /// Stores the new isolations, and tells the workers if the stored ones have changed.
    fn exchange(&mut self) -> Result<(), StoreError> {
        let stored = Isolation::add(&self.engine, &self.new)?;
        self.new.clear();
        for isolation in stored.iter().filter(|isolation| !self.told.contains(isolation)) {
            tracing::warn!("isolated after defects, until `iris admin lift`: {isolation}");
        }
        if stored != self.told {
            for mailbox in &self.shared.mailboxes {
                // The mailbox is closed only if the core stops.
                let _ = mailbox.push_internal(Event::Isolations(stored.clone()));
            }
            self.told = stored;
        }
        Ok(())
    }
}
