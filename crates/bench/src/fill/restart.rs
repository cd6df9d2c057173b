//! Measures the starts of a filled server, and then a load that needs old data, which no cache has.

use std::fs::{self, File};
use std::path::Path;
use std::time::Duration;

use anyhow::{Context, Result};
use iris_types::UserId;
use serde_json::json;

use super::{Run, resident_bytes_max};
use crate::clock::Stopwatch;
use crate::generator::Generator;
use crate::options::Load;
use crate::page_reader::{ColdConversation, PAGES_PER_SECOND, read_during};
use crate::report::Report;
use crate::schedule::Schedule;
use crate::tally::{Latency, Window};

/// Divisor of the rate for the first measurement after the restart. With it, a small machine has time to
/// spare, so that pages wait for the disk and not for a processor.
const LIGHT_LOAD_DIVISOR: f64 = 10.0;
/// Number of users who send messages after the restart, unless that is more than half of them. Others read pages.
const SENDERS_AFTER: usize = 1_000;
/// Time in microseconds for which the full load goes on after the last part, until the server is killed.
const KILL_AFTER_US: u64 = 5_000_000;
/// Time for which the server stays stopped after its files were removed from the page cache. A virtual machine may give the
/// freed gigabytes back to its host, and its disk stalls again and again until that is done.
const REST: Duration = Duration::from_secs(30);

impl Run {
    /// Measures how long the server takes to start after a kill at full load, and after a clean stop. The second
    /// start finds no run in the page cache, as after a start of the machine.
    pub(super) fn restart(&mut self, report: &mut Report) -> Result<()> {
        self.filler.quota = u64::MAX;
        (0..self.names.len()).for_each(|index| self.generator.touch(index));
        let kill_at_us = self.clock.micros() + KILL_AFTER_US;
        while self.clock.micros() < kill_at_us {
            self.turn(20_000)?;
        }
        self.filler.quota = 0;
        let tail = self.target.statistics()?.pointer("/worker/log_tail_bytes").cloned();
        let runs = self.target.ready.data_dir.join("runs");
        let own = self.target.own().context("not our own server")?;
        own.kill()?;
        let clock = Stopwatch::start();
        let pid = own.start()?.pid;
        report.put("ready_seconds_after_kill", clock.seconds()).put("log_tail_bytes_at_kill", tail);
        report.put("server_resident_bytes_max_after_kill", resident_bytes_max(pid)?);
        own.stop()?;
        remove_from_page_cache(&runs)?;
        std::thread::park_timeout(REST);
        let clock = Stopwatch::start();
        let ready = own.start()?;
        report.put("ready_seconds_after_stop", clock.seconds());
        self.target.ready = ready;
        Ok(())
    }

    /// Measures messages to random users together with history queries. Then sends old messages again, which the server
    /// must recognise.
    pub(super) fn measure_after_restart(
        &mut self,
        load: &Load,
        rate: f64,
        report: &mut Report,
    ) -> Result<()> {
        self.generator = Generator::new(self.target.access(load, 256)?, self.clock, self.random.u64(..))?;
        self.filler.forget_devices();
        let senders = self.names.len().div_ceil(2).min(SENDERS_AFTER);
        let [first, second] = self.conversations_to_read(load, senders)?;
        self.log_in(senders)?;
        let mut cold = self.remembered_of(senders);
        let mut cold_later = cold.split_off(cold.len() / 2);
        let at_light_load = read_during(self.target.access(load, 1)?, self.random.u64(..), first, || {
            self.mixed_load(load.seconds, rate / LIGHT_LOAD_DIVISOR, senders, &mut cold)
        })?;
        self.wait_for_answers()?;
        self.filler.pages = Latency::new()?;
        let at_full_load = read_during(self.target.access(load, 1)?, self.random.u64(..), second, || {
            let from_us = self.clock.micros();
            self.filler.tally.window = Window::new(from_us, from_us + load.seconds * 1_000_000)?;
            self.mixed_load(load.seconds, rate, senders, &mut cold_later)
        })?;
        self.wait_for_answers()?;
        let again = self.repeat_remembered(senders)?;
        let window = &self.filler.tally.window;
        // A small fill leaves no conversation for the readers, so only the senders have read pages.
        let cold_pages = if at_full_load.cold.count() > 0 { &at_full_load.cold } else { &self.filler.pages };
        report.put(
            "after_restart",
            json!({
                "seconds": window.seconds(),
                "connections": senders,
                "offered_per_second": rate,
                "acked_per_second": window.per_second(window.acked),
                "send_to_ack_ms": window.send_to_ack.json(),
                "server_resident_bytes_max": resident_bytes_max(self.target.pid())?,
                "cached_page_ms": at_full_load.cached.json(),
                "cached_page_ms_at_a_tenth_of_the_load": at_light_load.cached.json(),
                "cold_page_ms": cold_pages.json(),
                "cold_page_ms_through_the_busy_generator": self.filler.pages.json(),
                "cold_page_ms_at_a_tenth_of_the_load": at_light_load.cold.json(),
                "cold_pages": cold_pages.count(),
                "pages_refused": at_light_load.refusals + at_full_load.refusals,
                "cold_pages_empty": self.filler.empty_pages,
                "old_ids_repeated": again,
                "old_ids_forgotten": self.filler.forgotten,
                "disk_and_memory": self.disk_and_memory()?,
            }),
        );
        Ok(())
    }

    /// Returns old conversations of the users after the first `senders`, for two measurements. A small fill may have
    /// none.
    fn conversations_to_read(&mut self, load: &Load, senders: usize) -> Result<[Vec<ColdConversation>; 2]> {
        let remembered = self.filler.remembered.iter();
        let mut conversations: Vec<_> = remembered
            .filter(|message| message.sender >= senders && message.is_acknowledged())
            .map(|message| (message.sender, message.to.clone()))
            .collect();
        conversations.sort();
        conversations.dedup();
        let cold = |(sender, other): (usize, UserId)| {
            let user = self.names.get(sender)?.clone();
            let cursor = *self.filler.cursors.get(sender)?;
            Some(ColdConversation { user, cursor, other })
        };
        let mut conversations: Vec<_> = conversations.into_iter().filter_map(cold).collect();
        self.random.shuffle(&mut conversations);
        conversations.truncate(usize::try_from(2 * load.seconds * u64::from(PAGES_PER_SECOND))?);
        Ok([conversations.split_off(conversations.len() / 2), conversations])
    }

    /// Sends `rate` messages per second, and reads the conversations of the remembered messages in `cold`.
    fn mixed_load(
        &mut self,
        seconds: u64,
        rate: f64,
        senders: usize,
        cold: &mut Vec<(usize, usize)>,
    ) -> Result<()> {
        let start_us = self.clock.micros();
        let mut sends = Schedule::new(rate, start_us);
        let mut pages = Schedule::new(PAGES_PER_SECOND.into(), start_us);
        while self.clock.micros() < start_us + seconds * 1_000_000 {
            let now_us = self.clock.micros();
            while let Some(intended_us) = sends.due(now_us) {
                let index = self.random.usize(..senders);
                let now = self.generator.now();
                if let Some(core) = self.generator.core(index) {
                    self.filler.send(index, core, intended_us, now);
                    self.generator.touch(index);
                }
            }
            // Each conversation is read only once, because after that it is in the server's memory.
            while pages.due(now_us).is_some() {
                let Some((index, which)) = cold.pop() else { break };
                if let Some(core) = self.generator.core(index) {
                    self.filler.read_newest(which, core);
                    self.generator.touch(index);
                }
            }
            self.generator.turn(now_us + sends.wait_us(now_us), &mut self.filler)?;
            let acked = self.filler.tally.acked;
            self.progress.show_line(|| format!("{acked} acknowledged"));
        }
        Ok(())
    }

    /// Returns the remembered messages of the first `senders` users in random order, each with the index of its sender.
    fn remembered_of(&mut self, senders: usize) -> Vec<(usize, usize)> {
        let numbered = self.filler.remembered.iter().enumerate();
        let mut list: Vec<_> = numbered
            .filter(|(_, message)| message.sender < senders && message.is_acknowledged())
            .map(|(which, message)| (message.sender, which))
            .collect();
        self.random.shuffle(&mut list);
        list
    }

    fn repeat_remembered(&mut self, senders: usize) -> Result<usize> {
        let list = self.remembered_of(senders);
        for (index, which) in &list {
            let now = self.generator.now();
            if let Some(core) = self.generator.core(*index) {
                self.filler.repeat(*which, core, now);
                self.generator.touch(*index);
            }
        }
        self.wait_for_answers()?;
        Ok(list.len())
    }
}

/// Makes the system forget the contents of the files in a directory, so that the next read of them goes to the disk.
fn remove_from_page_cache(directory: &Path) -> Result<()> {
    for entry in fs::read_dir(directory)? {
        rustix::fs::fadvise(File::open(entry?.path())?, 0, None, rustix::fs::Advice::DontNeed)?;
    }
    Ok(())
}
