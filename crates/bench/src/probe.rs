//! Simulated users for the scenarios `group` and `presence`. Their client events are queued, so that a scenario can
//! inspect each event or wait for a particular one.

use std::collections::VecDeque;

use anyhow::{Result, bail};
use iris_client_core::{ClientEvent, Query, QueryNumber, Restored};
use iris_protocol::ServerFrame;
use iris_stdio::print_error;
use iris_types::UserId;

use crate::client_pool::add_users;
use crate::clock::Stopwatch;
use crate::generator::{Access, Application, Generator};
use crate::options::Load;
use crate::run_seed::seed;

/// Maximum time in microseconds that a scenario waits for an expected client event, or for all users to log in.
const WAIT_US_MAX: u64 = 60_000_000;
/// Maximum number of logins that are under way at once.
const LOGINS_AT_ONCE: usize = 128;

/// The simulated users of a scenario, and the events that they have received.
pub(crate) struct Probe {
    pub(crate) clock: Stopwatch,
    pub(crate) generator: Generator,
    pub(crate) names: Vec<UserId>,
    pub(crate) random: fastrand::Rng,
    pub(crate) unread: UnreadEvents,
}

/// Queue of the simulated users' client events that the scenario has not handled yet. Also counts completed inbox
/// syncs, refusals and lost connections.
#[derive(Default)]
pub(crate) struct UnreadEvents {
    pub(crate) events: VecDeque<ReceivedEvent>,
    pub(crate) synced: usize,
    pub(crate) refused: u64,
    pub(crate) disconnects: u64,
}

/// An event that the user `index` has received, `at_us` microseconds after the start of the benchmark's clock.
pub(crate) struct ReceivedEvent {
    pub(crate) index: usize,
    pub(crate) event: ClientEvent,
    pub(crate) at_us: u64,
}

impl Application for UnreadEvents {
    const SEES_SENT_FRAMES: bool = false;

    fn arrived(&mut self, _who: usize, frame: &ServerFrame) {
        self.refused += u64::from(matches!(frame, ServerFrame::Refused(_)));
    }

    fn event(&mut self, index: usize, event: &ClientEvent, at_us: u64) {
        match event {
            ClientEvent::Synced => self.synced += 1,
            ClientEvent::Disconnected => self.disconnects += 1,
            _ => {}
        }
        self.events.push_back(ReceivedEvent { index, event: event.clone(), at_us });
    }
}

impl Probe {
    /// Creates users, each with one device, without logging them in. Their names have never been used before on the
    /// server.
    pub(crate) fn new(access: Access, size: usize) -> Result<Self> {
        let (clock, seed) = (Stopwatch::start(), seed()?);
        let mut generator = Generator::new(access, clock, seed)?;
        let names = add_users(&mut generator, size)?;
        let random = fastrand::Rng::with_seed(seed);
        Ok(Self { clock, generator, names, random, unread: UnreadEvents::default() })
    }

    pub(crate) fn log_in(&mut self) -> Result<()> {
        let (size, until_us) = (self.names.len(), self.clock.micros() + WAIT_US_MAX);
        let mut started = 0;
        while self.unread.synced < size {
            while started < size && started - self.unread.synced.min(started) < LOGINS_AT_ONCE {
                self.generator.start(started, Restored::default());
                started += 1;
            }
            self.turn(10_000)?;
            if self.clock.micros() > until_us {
                bail!("{} of {size} users logged in within a minute", self.unread.synced);
            }
        }
        print_error!("logged in {size} of {size}");
        Ok(())
    }

    /// Lets the simulated users send and receive. Returns after the next socket events or timers are handled, or after
    /// `wait_us` microseconds.
    pub(crate) fn turn(&mut self, wait_us: u64) -> Result<()> {
        self.generator.turn(self.clock.micros() + wait_us, &mut self.unread)
    }

    pub(crate) fn ask(&mut self, index: usize, question: impl Into<Query>) -> Result<QueryNumber> {
        let Some(core) = self.generator.core(index) else { bail!("device {index} is not there") };
        let number = core.ask(question)?;
        self.generator.touch(index);
        Ok(number)
    }

    /// Runs the simulated users and passes each of their events to `look`, until `look` returns a value. Returns that
    /// value, and discards the events before it. Fails after a minute, or if a query is refused; `what` names the
    /// awaited event in the error.
    pub(crate) fn wait_for<T>(
        &mut self,
        what: &str,
        mut look: impl FnMut(&ReceivedEvent) -> Option<T>,
    ) -> Result<T> {
        let until_us = self.clock.micros() + WAIT_US_MAX;
        loop {
            while let Some(received) = self.unread.events.pop_front() {
                if let ClientEvent::QueryFailed { refusal, .. } = &received.event {
                    bail!("{what}: refused with {refusal}");
                }
                if let Some(found) = look(&received) {
                    return Ok(found);
                }
            }
            if self.clock.micros() > until_us {
                bail!("{what}: nothing came for a minute");
            }
            self.turn(10_000)?;
        }
    }
}

/// Returns the number of users for a scenario: `wanted` if the options give it, otherwise `default`, but at least 2.
pub(crate) fn size(wanted: Option<usize>, default: usize) -> usize {
    wanted.unwrap_or(default).max(2)
}

/// Returns an error if the message length in the option `--body` is too short for a `MessageTag`, or above the limit
/// for bodies.
pub(crate) fn check(load: &Load) -> Result<()> {
    crate::load::check_body(load)
}
