//! People who chat beside the programs, each with a message now and then. They have a thread of their own, so that their
//! latency includes no wait for the generator of the programs.

use std::ops::Range;
use std::sync::atomic::{AtomicBool, Ordering};

use anyhow::Result;
use iris_client_core::{ClientCore, ClientEvent, Restored};
use iris_protocol::ServerFrame;
use serde_json::json;

use crate::client_pool::{Faults, StallDetector, add_users};
use crate::clock::Stopwatch;
use crate::generator::{Access, Application, Generator};
use crate::key_logs;
use crate::message_tag::MessageTag;
use crate::report::Report;
use crate::run_seed::seed;
use crate::schedule::Schedule;
use crate::tally::Latency;
use crate::topology::Topology;
use crate::traffic::{PEERS, Traffic};

const PEOPLE: usize = 16;
/// Messages per second of all people together. The interval is no multiple of the throttle's period.
const RATE: f64 = 37.0;

/// Observations of the people. All times are microseconds on the benchmark's clock.
pub(super) struct People {
    traffic: Traffic,
    clock: Stopwatch,
    /// Time at which each delivered message was due, and the time that it took.
    deliveries: Vec<(u64, u64)>,
    /// Each overload level that the server has reported, with the time of the report.
    levels: Vec<(u64, u8)>,
    faults: Faults,
}

/// Lets the people write in turn until `is_over` is set, and then waits for their last messages.
pub(super) fn chat(
    access: Access,
    clock: Stopwatch,
    body_bytes: usize,
    is_over: &AtomicBool,
) -> Result<People> {
    let seed = seed()?;
    let mut generator = Generator::new(access, clock, seed)?;
    let names = add_users(&mut generator, PEOPLE)?;
    let traffic = Traffic::new(Topology::ring(PEOPLE, PEERS), &names, body_bytes, clock, seed)?;
    let mut people =
        People { traffic, clock, deliveries: Vec::new(), levels: Vec::new(), faults: Faults::default() };
    for index in 0..PEOPLE {
        generator.start(index, Restored::default());
    }
    // The requests are repeated until the people have logged in.
    let conversations = people.traffic.conversations();
    key_logs::begin(&mut generator, &mut people, conversations)?;

    let mut schedule = Schedule::new(RATE, clock.micros());
    let mut writer = 0;
    while !is_over.load(Ordering::Relaxed) {
        while let Some(intended_us) = schedule.due(clock.micros()) {
            if let Some(core) = generator.core(writer) {
                people.traffic.send(writer, core, intended_us, clock.now());
            }
            generator.touch(writer);
            writer = (writer + 1) % PEOPLE;
        }
        let now_us = clock.micros();
        generator.turn(now_us + schedule.wait_us(now_us), &mut people)?;
    }

    let mut stall = StallDetector::new(clock);
    while !(people.traffic.is_delivered() && generator.cores().all(ClientCore::is_idle)) {
        generator.turn(clock.micros() + 20_000, &mut people)?;
        let tally = &people.traffic.tally;
        if stall.test(tally.acked + tally.shown, "the people", tally).is_err() {
            break; // The report counts what is missing.
        }
    }
    people.faults = Faults::of(&people.traffic, &generator);
    Ok(people)
}

impl People {
    /// Returns the delivery times of the messages that were due in the period, however late they arrived.
    pub(super) fn latency(&self, period_us: Range<u64>) -> Result<Latency> {
        let mut latency = Latency::new()?;
        for (_, took_us) in self.deliveries.iter().filter(|(due_us, _)| period_us.contains(due_us)) {
            latency.record_us(*took_us);
        }
        Ok(latency)
    }

    /// Returns the overload level that the server had last reported at that time.
    pub(super) fn level_at(&self, at_us: u64) -> u8 {
        self.levels.iter().rfind(|(reported_us, _)| *reported_us <= at_us).map_or(0, |(_, level)| *level)
    }

    /// Adds the people's faults to those of the programs in the report. Their refusals get a key of their own.
    pub(super) fn add_faults(&self, report: &mut Report) {
        let tally = &self.traffic.tally;
        self.faults.add_to(report);
        let refusals: u64 = tally.refusals.values().sum();
        report.put("people", json!({"acked": tally.acked, "refusals": refusals}));
    }
}

impl Application for People {
    const SEES_SENT_FRAMES: bool = false;

    fn arrived(&mut self, index: usize, frame: &ServerFrame) {
        if let ServerFrame::Load(load) = frame {
            self.levels.push((self.clock.micros(), load.level));
        }
        self.traffic.arrived(index, frame);
    }

    fn event(&mut self, index: usize, event: &ClientEvent, at_us: u64) {
        if let ClientEvent::Message { message, .. } = event
            && let Some(tag) = MessageTag::read(&message.body)
        {
            self.deliveries.push((tag.intended_us, at_us.saturating_sub(tag.intended_us)));
        }
        self.traffic.event(index, event, at_us);
    }

    fn closed(&mut self, index: usize) {
        self.traffic.closed(index);
    }
}
