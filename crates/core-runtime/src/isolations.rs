//! The thread that synchronises isolations between the workers and the store. It stores the isolations that this core's
//! defects have triggered, and regularly passes all stored ones to the workers, including those of other processes.
//!
//! It also isolates users with revocations that a restore has undone, until these are in force again. These isolations
//! are not stored, so no operator can lift them.

use std::collections::{BTreeSet, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use iris_server_limits::{ISOLATIONS_MAX, ISOLATIONS_READ_MS};
use iris_store::{Engine, StoreError, Value};
use iris_worker::{Isolation, Lift, Revocation};

use crate::CoreState;
use crate::event::Event;

/// Key prefix of the registers in which a restore stores the revocations made after its backup. A core refuses the
/// users that they name, until the revocations are repeated and removed from the registers.
pub const REVOCATIONS_TO_REPEAT: &str = "revocations/";
/// The same for new devices and the writes to device lists. Earlier versions do not read these registers.
pub const DEVICE_CHANGES_TO_REPEAT: &str = "restored/devices/";

/// Callback that receives the isolations that were read or lifted, or the error of the store. It is dropped without
/// being called if the core stops first.
pub type IsolationReply = Box<dyn FnOnce(Result<Vec<Isolation>, StoreError>) + Send>;

/// An order for the thread that stores isolations: add some, read all, or lift some.
pub(crate) enum Order {
    Add(Vec<Isolation>),
    Read(IsolationReply),
    Lift(Lift, IsolationReply),
}

/// State of the thread that stores new isolations, and passes the stored ones to the workers.
pub(crate) struct Isolations {
    engine: Engine,
    shared: Arc<CoreState>,
    /// The list of stored isolations that was last sent to the workers.
    told: Vec<Isolation>,
    /// Isolations that this core's workers have triggered and that still have to be written to the store.
    new: Vec<Isolation>,
    /// Isolations of the users whose revocations still have to be repeated. Without them a revoked device could log in
    /// as soon as its user's damaged rows are readable again.
    awaiting_revocation: BTreeSet<Isolation>,
}

impl Isolations {
    /// Reads the stored isolations, and puts them into the workers' mailboxes. So the workers get them before any request.
    pub(crate) fn read(engine: &Engine, shared: &Arc<CoreState>) -> Result<Self, StoreError> {
        let mut isolations = Self {
            engine: engine.clone(),
            shared: Arc::clone(shared),
            told: Vec::new(),
            new: Vec::new(),
            awaiting_revocation: awaiting_revocation(engine)?,
        };
        if !isolations.awaiting_revocation.is_empty() {
            isolations.tell_workers();
        }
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
        // Only a restore adds revocations to repeat, and no core runs during a restore.
        let awaiting = if self.awaiting_revocation.is_empty() {
            BTreeSet::new()
        } else {
            awaiting_revocation(&self.engine)?
        };
        if stored != self.told || awaiting != self.awaiting_revocation {
            (self.told, self.awaiting_revocation) = (stored, awaiting);
            self.tell_workers();
        }
        Ok(())
    }

    fn tell_workers(&self) {
        for mailbox in &self.shared.mailboxes {
            let all = self.told.iter().chain(&self.awaiting_revocation).cloned().collect();
            // The mailbox is closed only if the core stops.
            let _ = mailbox.push_internal(Event::Isolations(all));
        }
    }
}

/// Returns the registers with revocations and changes of devices to repeat, in their order.
///
/// # Errors
/// Any [`StoreError`].
pub fn registers_to_repeat(engine: &Engine) -> Result<Vec<(String, Value)>, StoreError> {
    let mut registers = engine.registers.scan(REVOCATIONS_TO_REPEAT)?;
    registers.extend(engine.registers.scan(DEVICE_CHANGES_TO_REPEAT)?);
    Ok(registers)
}

/// Returns an isolation for each user who has a revocation that a restore has undone and that is not repeated yet.
fn awaiting_revocation(engine: &Engine) -> Result<BTreeSet<Isolation>, StoreError> {
    let mut isolations = BTreeSet::new();
    for (key, value) in registers_to_repeat(engine)? {
        let revocations = Revocation::decode_all(value.bytes)
            .map_err(|error| StoreError::Corrupt { what: format!("register {key}: {error}") })?;
        isolations.extend(revocations.into_iter().map(|revocation| Isolation::User(revocation.user)));
    }
    Ok(isolations)
}
