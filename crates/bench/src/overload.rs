//! `iris bench overload`: measures goodput, and the latency of people, while programs offer more than the server can take.
//!
//! Each round measures the capacity, and then offers multiples of it at a fixed rate. Every phase ends with the delivery
//! of all its messages. Figures are compared only within a round, because the speed of a machine varies.

mod people;
mod summary;
mod throttle;

use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::ScopedJoinHandle;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, ensure};
use iris_http_client::blocking::{read_page, status_line};
use iris_stdio::print_error;
use iris_types::limits::REQUESTS_IN_FLIGHT_MAX;

use self::summary::Summary;
use crate::client_pool::ClientPool;
use crate::load::{check_body, put_faults, put_storage, put_surroundings};
use crate::options::Overload;
use crate::process;
use crate::report::Report;
use crate::schedule::Schedule;
use crate::tally::Window;
use crate::target::Target;
use crate::topology::Topology;
use crate::traffic::PEERS;

/// Number of programs if the options give none.
const PROGRAMS: usize = 200;
/// Offered loads, as multiples of the capacity.
const FACTORS: [f64; 4] = [0.5, 1.0, 2.0, 5.0];
/// Microseconds at the start of a phase that are not measured, because the queues are still filling.
const LEAD_US: u64 = 1_000_000;
/// Microseconds before the measured period at which the server's counters are read, because the programs pause for that.
const COUNTERS_AHEAD_US: u64 = 200_000;
/// Maximum time to wait for the server's metrics.
const METRICS_TIME_LIMIT: Duration = Duration::from_secs(10);

/// Figures of the measured period of one phase. The rates are those of the programs, in messages per second.
#[derive(Clone, Copy, Debug)]
struct Phase {
    from_us: u64,
    until_us: u64,
    offered: f64,
    acked: f64,
    delivered: f64,
    /// Mean time of a storage write. `None` if the measured process has no storage, like an edge.
    storage_write_ms: Option<f64>,
    server_cpu_us_per_message: f64,
}

/// A phase at the capacity, and one for each of the [`FACTORS`].
#[derive(Debug)]
struct Round {
    capacity: Phase,
    loads: Vec<Phase>,
}

/// Runs the scenario, prints its report, and writes the files that the options name.
pub(crate) fn run(options: &Overload) -> Result<()> {
    let load = &options.load;
    check_body(load)?;
    let mut target = crate::connections::open(load, load.has_edge_apart.then_some(2))?;
    target.use_edge(load.has_edge_apart.into());
    let programs = load.connections.unwrap_or(PROGRAMS).max(1);
    // With the greatest window, as much as possible of the offered load reaches the server.
    let access = target.access(load, REQUESTS_IN_FLIGHT_MAX)?;
    let mut pool = ClientPool::new(access.clone(), Topology::ring(programs, PEERS), load.body)?;
    pool.log_in(None)?;
    pool.begin_key_logs()?;

    // Only a server that the benchmark has started gets signals from it.
    let run_percent = if load.spawn { options.run_percent } else { 100 };
    let pid = target.pid();
    let clock = pool.clock;
    let is_over = AtomicBool::new(false);
    let (rounds, people) = std::thread::scope(|scope| -> Result<_> {
        let end = SetOnDrop(&is_over);
        let throttle = scope.spawn(|| throttle::run(pid, run_percent, &is_over));
        let people = scope.spawn(|| people::chat(access, clock, load.body, &is_over));
        let rounds = measure_rounds(options, &target, &mut pool)?;
        drop(end);
        join(throttle)?;
        Ok((rounds, join(people)?))
    })?;

    let summary = Summary::new(&rounds, &people)?;
    let mut report = Report::new("overload");
    report
        .put("seconds", load.seconds)
        .put("connections", programs)
        .put("body_bytes", load.body)
        .put("protocol", load.protocol)
        .put("window", load.window)
        .put("pairs", rounds.len())
        .put("run_percent", run_percent)
        .put("acked", pool.traffic.tally.acked)
        .put("delivered", pool.traffic.tally.shown);
    summary.put(&mut report);
    put_faults(&mut report, &pool);
    people.add_faults(&mut report);
    let statistics = target.statistics()?;
    put_storage(&mut report, &statistics);
    report.put("server", statistics);
    drop(pool);
    put_surroundings(&mut report, &target, load, summary.capacity_per_second(), programs)?;
    let published = report.publish(load.json.as_deref());
    if !summary.was_offered() {
        print_error!(
            "this machine could not offer each load: slow the server down more, for example with --run-percent"
        );
    }
    if let Some(path) = &options.svg {
        summary.chart().write(path)?;
    }
    published
}

fn measure_rounds(options: &Overload, target: &Target, pool: &mut ClientPool) -> Result<Vec<Round>> {
    let window = options.load.window.max(1);
    let phase_us = options.load.seconds.max(1).saturating_mul(1_000_000) / u64::from(options.pairs);
    // The first messages begin the conversations, which costs more than later ones.
    pool.keep_sending(window);
    pool.run("warm-up", pool.clock.micros() + 2 * LEAD_US, None)?;
    pool.drain()?;

    let mut rounds = Vec::new();
    // A drain that gives up leaves messages behind, for which each later one would wait again.
    while rounds.len() < usize::from(options.pairs) && (rounds.is_empty() || pool.traffic.is_delivered()) {
        pool.keep_sending(window);
        let capacity = measure_phase(target, pool, "capacity", phase_us, None)?;
        ensure!(capacity.acked > 0.0, "no message was acknowledged in a phase: raise --seconds");
        let mut loads = Vec::new();
        for factor in FACTORS {
            let schedule = Schedule::new(factor * capacity.acked, pool.clock.micros());
            loads.push(measure_phase(target, pool, &format!("{factor} times"), phase_us, Some(schedule))?);
        }
        rounds.push(Round { capacity, loads });
    }
    Ok(rounds)
}

/// Lets the programs send by `schedule`, or else by their windows. Then waits until all is delivered.
fn measure_phase(
    target: &Target,
    pool: &mut ClientPool,
    label: &str,
    measured_us: u64,
    mut schedule: Option<Schedule>,
) -> Result<Phase> {
    let from_us = pool.clock.micros() + LEAD_US;
    let until_us = from_us + measured_us;
    pool.traffic.tally.window = Window::new(from_us, until_us)?;
    pool.run(label, from_us - COUNTERS_AHEAD_US, schedule.as_mut())?;
    let before = Counters::read(target, pool)?;
    pool.run(label, from_us, schedule.as_mut())?;
    let sent_before = pool.traffic.tally.sent;
    let began_us = pool.clock.micros();
    pool.run(label, until_us, schedule.as_mut())?;
    // A generator that cannot keep up ends late, and offers less than its schedule asks for.
    let sending_us = (pool.clock.micros() - began_us).max(1);
    let offered = (pool.traffic.tally.sent - sent_before) as f64 * 1e6 / sending_us as f64;
    let after = Counters::read(target, pool)?;
    pool.drain()?;

    let window = &pool.traffic.tally.window;
    let writes = after.writes - before.writes;
    let cpu_us = after.cpu_us.saturating_sub(before.cpu_us);
    Ok(Phase {
        from_us,
        until_us,
        offered,
        acked: window.per_second(window.acked),
        delivered: window.per_second(window.shown),
        storage_write_ms: (writes > 0.0).then(|| (after.write_seconds - before.write_seconds) * 1e3 / writes),
        server_cpu_us_per_message: cpu_us as f64 / (after.acked - before.acked).max(1) as f64,
    })
}

/// Totals since the start of the server.
struct Counters {
    writes: f64,
    write_seconds: f64,
    cpu_us: u64,
    acked: u64,
}

impl Counters {
    fn read(target: &Target, pool: &ClientPool) -> Result<Self> {
        let cpu_us = process::family_cpu_us(target.pid())?;
        let page = read_page(target.ready.admin_address, "/metrics", METRICS_TIME_LIMIT)
            .context("the admin listener does not answer")?;
        ensure!(page.status() == 200, "GET /metrics: {}", status_line(&page));
        Ok(Self {
            writes: metric_sum(page.body(), "iris_storage_write_seconds_count"),
            write_seconds: metric_sum(page.body(), "iris_storage_write_seconds_sum"),
            cpu_us,
            acked: pool.traffic.tally.acked,
        })
    }
}

/// Returns the sum of a metric's samples over all labels.
fn metric_sum(page: &str, name: &str) -> f64 {
    let samples = page.lines().filter(|line| line.split(['{', ' ']).next() == Some(name));
    samples.filter_map(|line| line.rsplit_once(' ')?.1.parse::<f64>().ok()).sum()
}

/// Guard that tells the other threads to end, also if the measurement fails.
struct SetOnDrop<'a>(&'a AtomicBool);

impl Drop for SetOnDrop<'_> {
    fn drop(&mut self) {
        self.0.store(true, Ordering::Relaxed);
    }
}

fn join<T>(thread: ScopedJoinHandle<'_, Result<T>>) -> Result<T> {
    thread.join().map_err(|_| anyhow!("a thread of the benchmark has panicked"))?
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn metric_is_summed_over_its_labels_only() {
        let page = "# HELP a_sum 7\na_sum{worker=\"0\"} 1.5\na_sum{worker=\"1\"} 2\na_summary 9\nb 4\n";
        assert_eq!(
            [metric_sum(page, "a_sum"), metric_sum(page, "b"), metric_sum(page, "c")],
            [3.5, 4.0, 0.0]
        );
    }
}
