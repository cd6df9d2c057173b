//! `iris bench batched`, `single`, `light` and `mixed`: measure one load on several servers in alternating phases.
//!
//! The speed of a machine varies, so servers are compared only within a round, and the report has the median of the
//! rounds' ratios.

use anyhow::{Context, Result};
use iris_stdio::print_error;
use serde_json::{Value, json};

use crate::load::{check_body, put_by_minute, put_surroundings};
use crate::options::{Comparison, Subjects};
use crate::report::Report;
use crate::subject::Subject;
use crate::tally::{Latency, Signals, median};
use crate::target::Target;
use crate::threads;
use crate::workload::{Pace, Phase, Workload};

/// Runs the scenario, prints its report, and writes the file that the options name.
pub(crate) fn run(scenario: &str, options: &Comparison, workload: Workload) -> Result<()> {
    let load = &options.load;
    check_body(load)?;
    let target = Target::open(load, "")?;
    // The relay has no groups and no presence.
    let no_relay = options.subjects.no_relay || matches!(workload.pace, Pace::Mixed { .. });
    let subjects = Subject::all(load, &Subjects { no_relay, ..options.subjects.clone() }, &target)?;
    let phases = measure_rounds(options, workload, &subjects)?;

    let own = phases.first().context("no server was measured")?;
    let mut report = Report::new(scenario);
    report
        .put("seconds", load.seconds)
        .put("connections", workload.topology.users())
        .put("body_bytes", load.body)
        .put("protocol", load.protocol)
        .put("pairs", options.pairs);
    workload.pace.put(&mut report);
    put_own(&mut report, own)?;
    for (subject, theirs) in subjects.iter().zip(&phases).skip(1) {
        report.put(subject.name, compared(own, theirs));
    }
    phases.iter().flatten().for_each(|phase| phase.faults.add_to(&mut report));
    let rate = median_of(own, Phase::acked_per_second).unwrap_or(0.0);
    put_surroundings(&mut report, &target, load, rate, workload.topology.users())?;
    report.publish(load.json.as_deref())
}

/// Returns the phases of each subject. Every second round takes the subjects in reverse, so that a machine that slows
/// down favours none.
fn measure_rounds(options: &Comparison, workload: Workload, subjects: &[Subject]) -> Result<Vec<Vec<Phase>>> {
    let mut phases: Vec<Vec<Phase>> = subjects.iter().map(|_| Vec::new()).collect();
    for round in 1..=options.pairs {
        let mut turns: Vec<_> = subjects.iter().zip(&mut phases).collect();
        if round.is_multiple_of(2) {
            turns.reverse();
        }
        for (subject, phases) in turns {
            let title = format!("round {round} of {}, {}", options.pairs, subject.name);
            print_error!("{title}");
            let phase = subject.measure(&options.load, workload).context(title.clone())?;
            let rate = phase.acked_per_second();
            let cpu_us = phase.server_us_per_message();
            print_error!("{title}: {rate:.0} messages a second, {cpu_us:.1} µs of the server's time each");
            phases.push(phase);
        }
    }
    Ok(phases)
}

/// Adds the figures of the server under test. Latencies are those of all rounds together.
fn put_own(report: &mut Report, phases: &[Phase]) -> Result<()> {
    let mut send_to_ack = Latency::new()?;
    let mut send_to_receive = Latency::new()?;
    let mut signals = Signals::default();
    for phase in phases {
        send_to_ack.add(&phase.window.send_to_ack)?;
        send_to_receive.add(&phase.window.send_to_receive)?;
        signals.add(phase.signals);
    }
    let acked: u64 = phases.iter().map(|phase| phase.acked).sum();
    report
        .put("acked_per_second", median_of(phases, Phase::acked_per_second))
        .put("delivered_per_second", median_of(phases, |phase| phase.window.per_second(phase.window.shown)))
        .put("send_to_ack_ms", send_to_ack.json())
        .put("send_to_receive_ms", send_to_receive.json())
        .put("server_cpu_us_per_message", median_of(phases, Phase::server_us_per_message))
        .put("generator_cpu_us_per_message", median_of(phases, Phase::generator_us_per_message))
        .put("acked", acked)
        .put("per_message", signals.per_message(acked));
    threads::put(report, phases);
    if let Some(first) = phases.first() {
        put_by_minute(report, first);
    }
    Ok(())
}

/// Returns the figures of another server, and those of the server under test relative to them.
fn compared(own: &[Phase], theirs: &[Phase]) -> Value {
    let ratios = |figure: fn(&Phase) -> f64| -> Vec<f64> {
        let all = own.iter().zip(theirs).map(|(own, theirs)| figure(own) / figure(theirs));
        all.filter(|ratio| ratio.is_finite()).collect()
    };
    let cpu_ratios = ratios(Phase::server_us_per_message);
    json!({
        "acked_per_second": median_of(theirs, Phase::acked_per_second),
        "server_cpu_us_per_message": median_of(theirs, Phase::server_us_per_message),
        "median_ms": median_of(theirs, Phase::median_ms),
        "rate_ratio": median(ratios(Phase::acked_per_second)),
        "median_ms_ratio": median(ratios(Phase::median_ms)),
        "cpu_ratio_min": cpu_ratios.iter().copied().reduce(f64::min),
        "cpu_ratio_max": cpu_ratios.iter().copied().reduce(f64::max),
        "cpu_ratio": median(cpu_ratios),
    })
}

fn median_of(phases: &[Phase], figure: fn(&Phase) -> f64) -> Option<f64> {
    median(phases.iter().map(figure).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::client_pool::Faults;
    use crate::tally::Window;
    use crate::workload::ProcessorTime;

    fn phases(times_us: [u64; 3]) -> Result<Vec<Phase>> {
        let phase = |server_us| {
            Ok(Phase {
                window: Window { acked: 10, ..Window::new(0, 1_000_000)? },
                time: ProcessorTime { server_us, ..ProcessorTime::default() },
                by_minute: Vec::new(),
                acked: 10,
                signals: Signals::default(),
                faults: Faults::default(),
            })
        };
        times_us.into_iter().map(phase).collect()
    }

    #[test]
    fn ratio_is_the_median_of_the_rounds_and_not_the_ratio_of_the_medians() -> Result<()> {
        let figures = compared(&phases([100, 200, 900])?, &phases([50, 400, 300])?);
        assert_eq!(figures["cpu_ratio"], 2.0);
        assert_eq!(figures["cpu_ratio_min"], 0.5);
        assert_eq!(figures["cpu_ratio_max"], 3.0);
        assert_eq!(figures["server_cpu_us_per_message"], 30.0);
        assert_eq!(figures["median_ms_ratio"], Value::Null);
        Ok(())
    }
}
