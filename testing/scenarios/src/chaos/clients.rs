//! The thread of the clients, and what it shares with the thread that causes the faults.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};

use anyhow::Result;
use iris_bench::clock::Stopwatch;
use iris_bench::generator::{Access, Generator};
use iris_checkers::Recording;

use super::machines::EDGES;
use super::setup::CLIENT_PORT;
use super::timeline::Timeline;
use crate::recorded_clients::RecordedClients;

pub(super) const USERS: usize = 20;

/// State that the clients share with the thread that causes the faults.
#[derive(Default)]
pub(super) struct Shared {
    timeline: Mutex<Timeline>,
    wants_restart: AtomicBool,
    is_finished: AtomicBool,
}

impl Shared {
    pub(super) fn timeline(&self) -> MutexGuard<'_, Timeline> {
        self.timeline.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Kills and starts all clients. Then each edge has half of them again.
    pub(super) fn restart_clients(&self) {
        self.wants_restart.store(true, Ordering::Relaxed);
    }

    /// Tells the clients that no further fault comes.
    pub(super) fn finish(&self) {
        self.is_finished.store(true, Ordering::Relaxed);
    }
}

/// Lets the users send `rate` messages a second until [`Shared::finish`] is called, and returns what they have seen.
pub(super) fn chat(
    access: Access,
    clock: Stopwatch,
    seed: u64,
    rate: u32,
    shared: &Shared,
) -> Result<Recording> {
    let mut generator = Generator::new(access, clock, seed)?;
    generator.spread_over(EDGES.map(|edge| (edge.address(), CLIENT_PORT).into()).to_vec());
    let (mut clients, mut known) = (RecordedClients::new(generator, clock, seed, USERS, rate.into())?, 0);
    while !shared.is_finished.load(Ordering::Relaxed) {
        if shared.wants_restart.swap(false, Ordering::Relaxed) {
            clients.restart();
        }
        clients.turn()?;
        let (records, mut timeline) = (&clients.recorder.history.records, shared.timeline());
        records[std::mem::replace(&mut known, records.len())..]
            .iter()
            .for_each(|record| timeline.add(record));
    }
    clients.finish()
}
