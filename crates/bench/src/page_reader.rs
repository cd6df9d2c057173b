//! Users of `fill` who only open old conversations.
//!
//! They have a generator of their own, for a thread of their own. A generator that sends thousands of messages a second serves
//! its devices one after the other, so a page would wait for it longer than for the server.
//!
//! Each page is read twice. The second time it comes from the server's memory, under the same load. So its latency shows the
//! part of the first that no change of the storage can remove.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result, anyhow, ensure};
use iris_client_core::{ClientEvent, QueryNumber, Restored};
use iris_protocol::ServerFrame;
use iris_types::{Cursor, DeviceId, UserId};

use crate::clock::Stopwatch;
use crate::filler::newest_page;
use crate::generator::{Access, Application, Generator};
use crate::schedule::Schedule;
use crate::tally::Latency;

/// Number of cold pages that are read per second.
pub(crate) const PAGES_PER_SECOND: u32 = 20;
/// Time in microseconds without an answer after which the scenario fails.
const WAIT_US_MAX: u64 = 60_000_000;

/// A direct conversation to read, and the cursor that the device of its reader, `user`, has stored.
pub(crate) struct ColdConversation {
    pub(crate) user: UserId,
    pub(crate) cursor: Cursor,
    pub(crate) other: UserId,
}

/// Latencies of pages, counted from the time for which each was scheduled.
pub(crate) struct PageLatencies {
    pub(crate) cold: Latency,
    /// Pages that were read for the first time a second earlier.
    pub(crate) cached: Latency,
    /// Number of times that the server has refused a page, which the client then asked for again.
    pub(crate) refusals: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum PageKind {
    Cold,
    Cached,
}

/// Logs in the reader of each of the `conversations`. Then reads the newest page of one after the other, while
/// `load` runs.
pub(crate) fn read_during(
    access: Access,
    seed: u64,
    conversations: Vec<ColdConversation>,
    load: impl FnOnce() -> Result<()>,
) -> Result<PageLatencies> {
    let (logged_in, start) = std::sync::mpsc::sync_channel(1);
    std::thread::scope(|scope| {
        let reading = scope.spawn(move || {
            let reader = PageReader::new(access, seed, conversations)?;
            logged_in.send(())?;
            reader.read()
        });
        // If a login has failed, the thread returns the error.
        if start.recv().is_ok() {
            load()?;
        }
        reading.join().map_err(|_| anyhow!("the reader of pages panicked"))?
    })
}

/// Devices that read the newest page of each of some conversations.
struct PageReader {
    clock: Stopwatch,
    generator: Generator,
    /// Conversations that are not read yet: the index of the reading device, and the other user.
    unread: Vec<(usize, UserId)>,
    answers: Answers,
}

struct Answers {
    synced: BTreeSet<usize>,
    /// Kind of each unanswered query and the time for which it was scheduled, by device and number.
    asked: BTreeMap<(usize, QueryNumber), (PageKind, u64)>,
    latencies: PageLatencies,
    /// Number of final refusals, empty pages and lost connections.
    failures: u64,
}

impl PageReader {
    fn new(access: Access, seed: u64, conversations: Vec<ColdConversation>) -> Result<Self> {
        let (clock, device) = (Stopwatch::start(), DeviceId::new("bench")?);
        let answers = Answers {
            synced: BTreeSet::new(),
            asked: BTreeMap::new(),
            latencies: PageLatencies { cold: Latency::new()?, cached: Latency::new()?, refusals: 0 },
            failures: 0,
        };
        let mut reader =
            Self { clock, generator: Generator::new(access, clock, seed)?, unread: Vec::new(), answers };
        let mut devices = BTreeMap::new();
        for ColdConversation { user, cursor, other } in conversations {
            let index = *devices.entry(user).or_insert_with_key(|user| {
                let index = reader.generator.add(user.clone(), device.clone());
                reader.generator.start(index, Restored { cursor, ..Restored::default() });
                index
            });
            reader.wait_until(|answers| answers.synced.contains(&index))?;
            reader.unread.push((index, other));
        }
        Ok(reader)
    }

    fn read(mut self) -> Result<PageLatencies> {
        let mut schedule = Schedule::new((2 * PAGES_PER_SECOND).into(), self.clock.micros());
        for (kind, (index, other)) in reading_order(&std::mem::take(&mut self.unread)) {
            let intended_us = loop {
                let now_us = self.clock.micros();
                match schedule.due(now_us) {
                    Some(intended_us) => break intended_us,
                    None => self.generator.turn(now_us + schedule.wait_us(now_us), &mut self.answers)?,
                }
            };
            let core = self.generator.core(*index).context("a reader has no client")?;
            self.answers.asked.insert((*index, core.history(newest_page(other))?), (kind, intended_us));
            self.generator.touch(*index);
        }
        self.wait_until(|answers| answers.asked.is_empty())?;
        Ok(self.answers.latencies)
    }

    fn wait_until(&mut self, is_done: impl Fn(&Answers) -> bool) -> Result<()> {
        let end_us = self.clock.micros() + WAIT_US_MAX;
        while !is_done(&self.answers) && self.answers.failures == 0 {
            ensure!(self.clock.micros() < end_us, "a reader of pages got no answer");
            self.generator.turn(end_us, &mut self.answers)?;
        }
        let failures = self.answers.failures;
        ensure!(failures == 0, "readers of pages had {failures} refusals, empty pages or lost connections");
        Ok(())
    }
}

/// Returns each of the `conversations` for a cold page, followed by the one of a second earlier for a cached page. During the
/// first second, that is the first conversation.
fn reading_order<T>(conversations: &[T]) -> impl Iterator<Item = (PageKind, &T)> {
    let first = conversations.first().into_iter().cycle().take(PAGES_PER_SECOND as usize);
    let pairs = conversations.iter().zip(first.chain(conversations));
    pairs.flat_map(|(cold, earlier)| [(PageKind::Cold, cold), (PageKind::Cached, earlier)])
}

impl Application for Answers {
    const SEES_SENT_FRAMES: bool = false;

    fn arrived(&mut self, _who: usize, frame: &ServerFrame) {
        self.latencies.refusals += u64::from(matches!(frame, ServerFrame::Refused(_)));
    }

    fn event(&mut self, index: usize, event: &ClientEvent, at_us: u64) {
        match event {
            ClientEvent::Synced => self.synced.extend([index]),
            ClientEvent::HistoryEnd { query, count: 1.., .. } => {
                if let Some((kind, intended_us)) = self.asked.remove(&(index, *query)) {
                    let latency = match kind {
                        PageKind::Cold => &mut self.latencies.cold,
                        PageKind::Cached => &mut self.latencies.cached,
                    };
                    latency.record_us(at_us.saturating_sub(intended_us));
                }
            }
            ClientEvent::HistoryEnd { .. }
            | ClientEvent::QueryFailed { .. }
            | ClientEvent::Disconnected
            | ClientEvent::Refused(_)
            | ClientEvent::Stopped(_) => self.failures += 1,
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_conversation_is_cold_once_and_cached_a_second_later() {
        let conversations: Vec<u32> = (0..3 * PAGES_PER_SECOND).collect();
        let order: Vec<_> = reading_order(&conversations).map(|(kind, number)| (kind, *number)).collect();
        let pair = |number: &u32| {
            [(PageKind::Cold, *number), (PageKind::Cached, number.saturating_sub(PAGES_PER_SECOND))]
        };
        assert_eq!(order, conversations.iter().flat_map(pair).collect::<Vec<_>>());
    }
}
