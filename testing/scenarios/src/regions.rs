//! `cargo xtask bench regions`: the regions of `iris dev --regions` under load, with delays and cuts between them.
//!
//! The scenario first measures delivery with healthy links. Then it cuts one region off for long, and measures how fast the
//! backlog drains. Short cuts follow. At the end `iris-checkers` verifies all that the clients have seen.

use std::collections::BTreeMap;
use std::ops::Range;

use anyhow::{Context, Result, ensure};
use iris_bench::clock::Stopwatch;
use iris_bench::generator::Generator;
use iris_bench::machine;
use iris_bench::options::Load;
use iris_bench::progress::Progress;
use iris_bench::report::Report;
use iris_bench::run_seed::seed;
use iris_bench::tally::Latency;
use iris_bench::target::{self, OwnServer};
use iris_checkers::{Device, Fact, Recording, SendFact};
use iris_stdio::print_error;
use iris_types::CellId;
use iris_types::placement::{Cells, VnodeCount};
use serde_json::Value;

use crate::options::{Network, Regions};
use crate::recorded_clients::RecordedClients;

/// Names that `iris dev` gives its regions. The first one is cut off for long.
pub(crate) const NAMES: [&str; 5] = ["eu", "us", "asia", "africa", "oceania"];
const CONNECTIONS: usize = 200;
/// Number of messages per second from all users together, if the options give no rate.
pub(crate) const RATE: f64 = 500.0;
const WINDOW: usize = 64;
/// Milliseconds for logins and first connections, which are not measured.
pub(crate) const WARM_UP_MS: u64 = 5_000;
/// Milliseconds that a short cut lasts. Links notice a cut after 3 seconds, so some connections survive and others do not.
const SHORT_CUT_MS: Range<u64> = 100..4_000;
/// Milliseconds between two short cuts.
const SHORT_PAUSE_MS: Range<u64> = 0..1_000;
/// Maximum number of violations of invariants that are printed.
pub(crate) const SHOWN: usize = 20;

/// The regions, and users who chat in them.
pub(crate) struct Run {
    clock: Stopwatch,
    pub(crate) server: OwnServer,
    pub(crate) clients: RecordedClients,
    progress: Progress,
}

/// A message that has reached its recipient. Times are in milliseconds.
pub(crate) struct Delivery {
    sent: u64,
    shown: u64,
    /// Homes of sender and recipient.
    cells: [CellId; 2],
}

/// Runs the scenario, and returns the report.
pub(crate) fn regions(options: &Regions) -> Result<Report> {
    let (seed, rate) = (seed()?, options.load.rate.unwrap_or(RATE));
    let mut names: Vec<&str> = NAMES.into_iter().take(options.network.regions.into()).collect();
    let mut run =
        Run::start(&options.load, &options.network, options.load.connections.unwrap_or(CONNECTIONS), rate)?;
    run.chat_for(WARM_UP_MS, "warming up")?;
    let healthy = run.chat_for(options.load.seconds * 1_000, "healthy")?;
    // The last messages of the healthy time arrive before the cut.
    run.chat_for(1_000 + 2 * u64::from(options.network.delay_ms), "healthy")?;
    let cut = run.cut(NAMES[0], options.cut_seconds * 1_000)?;
    // At twice the arrival rate, the backlog needs as long as the cut has lasted.
    while run.undelivered() > rate && run.now_ms() < cut.end + options.cut_seconds * 1_000 {
        run.chat_for(100, "draining")?;
    }
    let mut random = fastrand::Rng::with_seed(seed);
    for _ in 0..options.short_cuts {
        run.chat_for(random.u64(SHORT_PAUSE_MS), "short cuts")?;
        random.shuffle(&mut names);
        run.cut(&names[..random.usize(1..=2)].join(" "), random.u64(SHORT_CUT_MS))?;
    }
    let (homes, tally) = (run.homes(options.network.regions)?, run.clients.recorder.tally);
    let Run { server, clients, .. } = run;
    let recording = clients.finish()?;
    let violations = iris_checkers::check_all(&recording);
    violations.iter().take(SHOWN).for_each(|violation| print_error!("{violation}"));
    let deliveries = deliveries(&recording, &homes);
    let mut report = Report::new("regions");
    report
        .put("regions", options.network.regions)
        .put("delay_ms", options.network.delay_ms)
        .put("connections", homes.len())
        .put("rate", rate)
        .put("cut_seconds", options.cut_seconds)
        .put("short_cuts", options.short_cuts)
        .put("attempted", tally.attempted)
        .put("delivered", deliveries.len())
        .put("violations", violations.len())
        .put("within_a_region_ms", latency(&deliveries, &healthy, |[from, to]| from == to)?)
        .put("across_regions_ms", latency(&deliveries, &healthy, |[from, to]| from != to)?)
        .put("machine", machine::describe(&server.directory()));
    put_drain(&mut report, &deliveries, &cut)?;
    Ok(report)
}

/// Fails if the report shows a message that was lost, refused, doubled or out of order.
pub(crate) fn check(report: &Report) -> Result<()> {
    ensure!(report.count("violations") == 0, "the checkers have found violations");
    ensure!(report.count("delivered") == report.count("attempted"), "not every message was delivered once");
    ensure!(report.count("backlog") > 0, "no message has waited, so the run proves nothing about cuts");
    Ok(())
}

impl Run {
    pub(crate) fn start(load: &Load, network: &Network, users: usize, rate: f64) -> Result<Self> {
        let (mut server, names, seed) =
            (OwnServer::new(load, "")?, &NAMES[..network.regions.into()], seed()?);
        server.processes = Some(format!("--regions={}", names.len()));
        let access = target::access(&server.start()?, load.protocol, WINDOW)?;
        for (place, one) in names.iter().enumerate() {
            for other in &names[..place] {
                server.command(&format!("delay {one}-{other}={}ms", network.delay_ms))?;
            }
        }
        let (clock, users) = (Stopwatch::start(), users.max(2));
        let clients = RecordedClients::new(Generator::new(access, clock, seed)?, clock, seed, users, rate)?;
        Ok(Self { clock, server, clients, progress: Progress::new(clock) })
    }

    pub(crate) fn now_ms(&self) -> u64 {
        self.clock.micros() / 1_000
    }

    #[allow(clippy::cast_precision_loss)] // far below 2^52
    fn undelivered(&self) -> f64 {
        let tally = self.clients.recorder.tally;
        tally.attempted.saturating_sub(tally.shown) as f64
    }

    /// Lets the users chat for `ms` milliseconds, and returns that time.
    pub(crate) fn chat_for(&mut self, ms: u64, phase: &str) -> Result<Range<u64>> {
        let began = self.now_ms();
        while self.now_ms() < began + ms {
            self.clients.turn()?;
            let undelivered = self.undelivered();
            self.progress.show_line(|| format!("{phase}: {undelivered} messages are on their way"));
        }
        Ok(began..self.now_ms())
    }

    /// Cuts off one region, or two from each other, for `ms` milliseconds, and returns that time.
    fn cut(&mut self, regions: &str, ms: u64) -> Result<Range<u64>> {
        self.server.command(&format!("cut {regions}"))?;
        let time = self.chat_for(ms, &format!("cut {regions}"))?;
        self.server.command("heal").map(|()| time)
    }

    /// Returns the home of each device's user.
    pub(crate) fn homes(&self, regions: u8) -> Result<BTreeMap<Device, CellId>> {
        let cells = VnodeCount::new(1).and_then(|vnodes| Cells::new(CellId(0), regions.into(), vnodes));
        let (cells, clients) = (cells.context("too many regions")?, &self.clients);
        let home = |(index, user)| Some((clients.recorder.device(index)?, cells.of_user(user)));
        Ok(clients.users.iter().enumerate().filter_map(home).collect())
    }
}

/// Returns the messages that the devices in `homes` have shown.
pub(crate) fn deliveries(recording: &Recording, homes: &BTreeMap<Device, CellId>) -> Vec<Delivery> {
    let (mut sends, mut deliveries) = (BTreeMap::new(), Vec::new());
    for record in &recording.records {
        match (&record.fact, homes.get(&record.process)) {
            (Fact::Send(SendFact::Invoke { message, .. }), Some(from)) => {
                sends.insert(*message, (record.t, *from));
            }
            (Fact::Shown(seen), Some(to)) => {
                let delivery = |&(sent, from)| Delivery { sent, shown: record.t, cells: [from, *to] };
                deliveries.extend(sends.get(&seen.message).map(delivery));
            }
            _ => {}
        }
    }
    deliveries
}

/// Returns the times from send to delivery of the messages that were sent during `time`, between regions that `counts` accepts.
pub(crate) fn latency(
    deliveries: &[Delivery],
    time: &Range<u64>,
    counts: impl Fn([CellId; 2]) -> bool,
) -> Result<Value> {
    let mut latency = Latency::new()?;
    let counted = deliveries.iter().filter(|one| time.contains(&one.sent) && counts(one.cells));
    counted.for_each(|one| latency.record_us((one.shown - one.sent) * 1_000));
    Ok(latency.json())
}

/// Adds the figures about the long cut of the first region, and about the time until the last message from it has arrived.
#[allow(clippy::cast_precision_loss)] // far below 2^52
fn put_drain(report: &mut Report, deliveries: &[Delivery], cut: &Range<u64>) -> Result<()> {
    let crosses = |cells: [CellId; 2]| (cells[0] == CellId(0)) != (cells[1] == CellId(0));
    let crossing = || deliveries.iter().filter(|one| crosses(one.cells));
    let backlog = || crossing().filter(|one| one.sent < cut.end && one.shown >= cut.end);
    let drain = cut.end..backlog().map(|one| one.shown + 1).max().unwrap_or(cut.end);
    let per_ms = |count: usize, time: &Range<u64>| count as f64 / (time.end - time.start).max(1) as f64;
    let arrival = per_ms(crossing().filter(|one| cut.contains(&one.sent)).count(), cut);
    let delivery = per_ms(crossing().filter(|one| drain.contains(&one.shown)).count(), &drain);
    report
        .put("backlog", backlog().count())
        .put("drain_seconds", (drain.end - drain.start) as f64 / 1_000.0)
        .put("drain_to_arrival", delivery / arrival)
        .put("within_a_region_during_the_cut_ms", latency(deliveries, cut, |[from, to]| from == to)?)
        .put("within_a_region_during_the_drain_ms", latency(deliveries, &drain, |[from, to]| from == to)?);
    Ok(())
}
