//! `cargo xtask bench hot-recipient`: many users write to one who is offline, while the server is killed three times.
//! Then the recipient catches up over a slow network.
//!
//! Each message has to arrive once and in order. The server's memory must not grow with the inbox, and catching up has to
//! take far fewer round trips than pages.

use std::fs;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use iris_bench::clock::Stopwatch;
use iris_bench::generator::{Application, Generator};
use iris_bench::message_tag::MessageTag;
use iris_bench::progress::Progress;
use iris_bench::report::Report;
use iris_bench::run_seed::seed;
use iris_bench::tally::Tally;
use iris_bench::target::{OwnServer, access};
use iris_bench::{load, machine, process};
use iris_client_core::{ClientCore, ClientEvent, NewMessage, Now, Outcome, Restored};
use iris_protocol::ServerFrame;
use iris_server_files::Ready;
use iris_types::{DeviceId, UserId};
use serde_json::json;

use crate::options::HotRecipient;

const SENDERS: usize = 250;
/// Percentage of the messages after which the peak of memory is taken as the baseline.
const BASELINE_PERCENT: u64 = 30;
/// Percentages of the messages after which the server is killed. They are late, because a restart would hide a leak.
const KILL_PERCENTS: [u64; 3] = [75, 85, 95];
/// Greatest allowed ratio of the peak of memory to the baseline.
const MEMORY_FACTOR_MAX: f64 = 1.25;
/// Number of messages from which on memory is judged. With fewer, the baseline is taken before buffers have their size.
const MEMORY_MESSAGES_MIN: u64 = 1_000_000;
const PAGES_PER_ROUND_TRIP_MIN: u64 = 3;
/// Time in microseconds without progress after which the scenario fails.
const STALL_US_MAX: u64 = 60_000_000;
const TURN_US: u64 = 20_000;

/// Runs the scenario and returns the report.
pub(crate) fn hot_recipient(options: &HotRecipient) -> Result<Report> {
    let mut run = Run::start(options)?;
    run.send_until(options.messages * BASELINE_PERCENT / 100)?;
    let baseline_bytes = run.peak_bytes()?;
    for percent in KILL_PERCENTS {
        run.send_until(options.messages * percent / 100)?;
        run.kill_and_start(options)?;
    }
    run.send_until(options.messages)?;
    let sending_bytes = run.peak_bytes()?;
    let round_trips = run.catch_up(Duration::from_millis(options.round_trip_ms))?;
    let peak_bytes = run.peak_bytes()?;
    let tally = &run.users.tally;
    let mut report = Report::new("hot-recipient");
    report
        .put("seconds", run.clock.seconds())
        .put("connections", run.users.senders.len())
        .put("body_bytes", options.load.body)
        .put("kills", KILL_PERCENTS.len())
        .put("acked", tally.acked)
        .put("delivered", tally.shown)
        .put("errors", tally.errors)
        .put("lost", tally.acked.saturating_sub(tally.shown))
        .put("duplicated", tally.duplicated)
        .put("reordered", tally.reordered)
        .put("refusals", json!(tally.refusals))
        .put("baseline_peak_bytes", baseline_bytes)
        .put("sending_peak_bytes", sending_bytes)
        .put("peak_bytes", peak_bytes)
        .put("memory_factor", peak_bytes as f64 / baseline_bytes as f64)
        .put("pages", run.users.pages)
        .put("round_trips", round_trips)
        .put("machine", machine::describe(&run.ready.data_dir));
    Ok(report)
}

/// Fails if the memory has grown too much, or if catching up has taken too many round trips.
pub(crate) fn check(report: &Report) -> Result<()> {
    let factor = report.number("memory_factor").context("no figure of memory")?;
    ensure!(
        factor <= MEMORY_FACTOR_MAX || report.count("acked") < MEMORY_MESSAGES_MIN,
        "the peak of memory is {factor:.2} times the baseline; allowed is {MEMORY_FACTOR_MAX}"
    );
    let pages = report.count("pages");
    let round_trips = report.count("round_trips");
    ensure!(
        round_trips <= pages.div_ceil(PAGES_PER_ROUND_TRIP_MIN),
        "{pages} pages took {round_trips} round trips; on a slow machine, raise --round-trip-ms"
    );
    Ok(())
}

struct Run {
    clock: Stopwatch,
    server: OwnServer,
    ready: Ready,
    generator: Generator,
    users: Users,
    progress: Progress,
    /// Highest peak of memory among the server's killed processes.
    former_peak_bytes: u64,
}

impl Run {
    fn start(options: &HotRecipient) -> Result<Self> {
        let load = &options.load;
        load::check_body(load)?;
        let mut server = OwnServer::new(load, "")?;
        let ready = server.start()?;
        let clock = Stopwatch::start();
        let seed = seed()?;
        let mut generator = Generator::new(access(&ready, load.protocol, load.window)?, clock, seed)?;
        let senders = load.connections.unwrap_or(SENDERS);
        for number in 0..senders {
            let index = generator.add(UserId::new(&format!("sender-{number}"))?, DeviceId::new("bench")?);
            generator.start(index, Restored::default());
        }
        let users = Users {
            tally: Tally::new()?,
            messages: options.messages,
            window: load.window,
            recipient: UserId::new("recipient")?,
            senders: vec![Sender::default(); senders],
            pages: 0,
            has_caught_up: false,
            random: fastrand::Rng::with_seed(seed),
            filling: vec![0; load.body],
        };
        let progress = Progress::new(clock);
        Ok(Self { clock, server, ready, generator, users, progress, former_peak_bytes: 0 })
    }

    /// Lets the users send until `count` messages are acknowledged. Further ones are then still on their way.
    fn send_until(&mut self, count: u64) -> Result<()> {
        while self.users.tally.acked < count {
            self.advance("sending", |users| users.tally.acked)?;
        }
        Ok(())
    }

    fn kill_and_start(&mut self, options: &HotRecipient) -> Result<()> {
        self.former_peak_bytes = self.peak_bytes()?;
        self.server.kill()?;
        // The devices notice the loss, so that they can reconnect as soon as the server is back.
        self.generator.turn(self.clock.micros() + TURN_US, &mut self.users)?;
        self.ready = self.server.start()?;
        let access = access(&self.ready, options.load.protocol, options.load.window)?;
        self.generator.server_is_back(access.endpoint);
        Ok(())
    }

    /// Lets the recipient read the whole inbox, and returns the number of round trips. In each, the device takes all
    /// pages that have arrived and acknowledges them. It then does nothing for `round_trip`, as if the network were slow.
    fn catch_up(&mut self, round_trip: Duration) -> Result<u64> {
        let index = self.generator.add(self.users.recipient.clone(), DeviceId::new("bench")?);
        self.generator.start(index, Restored::default());
        let mut round_trips = 0;
        while !self.users.has_caught_up {
            self.advance("receiving", |users| users.pages)?;
            round_trips += 1;
            std::thread::park_timeout(round_trip);
        }
        Ok(round_trips)
    }

    /// Runs the devices until the value of `counter` has grown.
    fn advance(&mut self, phase: &str, counter: impl Fn(&Users) -> u64) -> Result<()> {
        let before = counter(&self.users);
        let until_us = self.clock.micros() + STALL_US_MAX;
        while counter(&self.users) == before {
            ensure!(self.users.tally.errors == 0, "a message has failed:\n{}", self.server.log_tail());
            ensure!(self.clock.micros() < until_us, "{phase} has stalled:\n{}", self.server.log_tail());
            self.generator.turn(self.clock.micros() + TURN_US, &mut self.users)?;
            self.progress.show(phase, &self.users.tally);
        }
        Ok(())
    }

    /// Returns the most resident memory that any process of the server has had so far.
    fn peak_bytes(&self) -> Result<u64> {
        let path = format!("/proc/{}/status", self.ready.pid);
        let status = fs::read_to_string(&path).with_context(|| format!("cannot read {path}"))?;
        let kilobytes = process::kilobytes(&status, "VmHWM:").context("the server has ended")?;
        Ok(self.former_peak_bytes.max(kilobytes * 1_024))
    }
}

/// The senders, whose devices have the first indices, and the recipient.
struct Users {
    tally: Tally,
    /// Number of messages that all senders send together.
    messages: u64,
    window: usize,
    recipient: UserId,
    senders: Vec<Sender>,
    /// Number of pages that the recipient has received.
    pages: u64,
    has_caught_up: bool,
    random: fastrand::Rng,
    filling: Vec<u8>,
}

/// Numbers of a sender's next message to send, and of the next one that the recipient expects.
#[derive(Clone, Default)]
struct Sender {
    sent: u32,
    expected: u32,
}

impl Users {
    fn is_recipient(&self, index: usize) -> bool {
        index == self.senders.len()
    }

    fn received(&mut self, tag: Option<MessageTag>) {
        let sender = tag.and_then(|tag| self.senders.get_mut(tag.sender as usize));
        let (Some(tag), Some(sender)) = (tag, sender) else {
            self.tally.errors += 1;
            return;
        };
        if tag.number < sender.expected {
            self.tally.duplicated += 1;
        } else {
            self.tally.shown += 1;
            self.tally.reordered += u64::from(tag.number > sender.expected);
            sender.expected = tag.number + 1;
        }
    }
}

impl Application for Users {
    const SEES_SENT_FRAMES: bool = false;

    fn arrived(&mut self, index: usize, frame: &ServerFrame) {
        self.tally.arrived(frame);
        self.pages += u64::from(self.is_recipient(index) && matches!(frame, ServerFrame::PageEnd(_)));
    }

    fn event(&mut self, index: usize, event: &ClientEvent, _at_us: u64) {
        match event {
            ClientEvent::Settled(settled) if matches!(settled.outcome, Outcome::Sent { .. }) => {
                self.tally.acked += 1;
            }
            ClientEvent::Settled(_) | ClientEvent::Stopped(_) => self.tally.errors += 1,
            ClientEvent::Message { message, .. } if self.is_recipient(index) => {
                self.received(MessageTag::read(&message.body));
            }
            ClientEvent::Synced if self.is_recipient(index) => self.has_caught_up = true,
            _ => {}
        }
    }

    fn refill(&mut self, index: usize, core: &mut ClientCore, now: Now) {
        let Some(sender) = self.senders.get_mut(index) else { return }; // The recipient sends nothing.
        while self.tally.sent < self.messages && core.is_ready() && core.unsettled() < self.window {
            // Encrypted bodies cannot be compressed, so these are random.
            self.random.fill(&mut self.filling);
            let tag = MessageTag { intended_us: 0, sender: index as u32, number: sender.sent };
            let to = self.recipient.clone().into();
            let message = tag.body(&self.filling).map(|body| NewMessage::new(to, body));
            if message.is_none_or(|message| core.send(message, now).is_err()) {
                self.tally.errors += 1;
                return;
            }
            sender.sent += 1;
            self.tally.sent += 1;
        }
    }
}
