//! `iris bench curve`: measures latency and processor time at rising rates, up to the capacity for single messages.

use anyhow::{Context, Result, ensure};
use iris_stdio::print_error;
use serde_json::{Map, Value, json};

use crate::chart::{Chart, Panel, Series};
use crate::load::{check_body, put_surroundings};
use crate::options::Curve;
use crate::report::Report;
use crate::subject::Subject;
use crate::target::Target;
use crate::workload::{Pace, Phase, Workload};

/// Offered rates, in percent of the greatest.
const PERCENTS: [u8; 5] = [10, 25, 50, 75, 90];

/// Runs the scenario, prints its report, and writes the files that the options name.
pub(crate) fn run(options: &Curve) -> Result<()> {
    let load = &options.load;
    check_body(load)?;
    let target = Target::open(load, "")?;
    let subjects = Subject::all(load, &options.subjects, &target)?;
    let single = Workload::single(load);
    let mut report = Report::new("curve");
    let capacity = match load.rate {
        Some(rate) => rate,
        None => {
            print_error!("measuring the capacity");
            let phase = subjects.first().context("no server to measure")?.measure(load, single)?;
            phase.faults.add_to(&mut report);
            phase.acked_per_second()
        }
    };
    ensure!(capacity > 0.0, "the capacity is 0: raise --seconds, or give a --rate");

    let mut curves: Vec<Vec<Phase>> = subjects.iter().map(|_| Vec::new()).collect();
    for percent in PERCENTS {
        let per_second = capacity * f64::from(percent) / 100.0;
        for (subject, curve) in subjects.iter().zip(&mut curves) {
            print_error!("{per_second:.0} messages a second, {}", subject.name);
            let phase = subject.measure(load, Workload { pace: Pace::Open { per_second }, ..single })?;
            phase.faults.add_to(&mut report);
            curve.push(phase);
        }
    }

    report
        .put("seconds", load.seconds)
        .put("connections", single.topology.users())
        .put("body_bytes", load.body)
        .put("protocol", load.protocol)
        .put("rate", capacity);
    for (subject, curve) in subjects.iter().zip(&curves) {
        report.put(subject.name, points(curve));
    }
    put_surroundings(&mut report, &target, load, capacity, single.topology.users())?;
    let published = report.publish(load.json.as_deref());
    if let Some(path) = &options.svg {
        chart(&subjects, &curves).write(path)?;
    }
    published
}

fn points(curve: &[Phase]) -> Map<String, Value> {
    let point = |(percent, phase): (&u8, &Phase)| {
        let figures = json!({
            "acked_per_second": phase.acked_per_second(),
            "send_to_receive_ms": phase.window.send_to_receive.json(),
            "server_cpu_us_per_message": phase.server_us_per_message(),
        });
        (format!("{percent}%"), figures)
    };
    PERCENTS.iter().zip(curve).map(point).collect()
}

fn chart(subjects: &[Subject], curves: &[Vec<Phase>]) -> Chart {
    let panel = |y_title: &str, figure: fn(&Phase) -> f64| {
        let series = subjects.iter().zip(curves).map(|(subject, curve)| {
            let points = curve.iter().map(|phase| (phase.acked_per_second(), figure(phase)));
            Series::new(subject.name, points.collect())
        });
        Panel { y_title: y_title.to_owned(), series: series.collect() }
    };
    Chart {
        title: "Time until delivery, and its cost, against the load".to_owned(),
        x_title: "acknowledged messages a second".to_owned(),
        panels: vec![
            panel("median, in ms", Phase::median_ms),
            panel("99th percentile, in ms", |phase| phase.window.send_to_receive.quantile_ms(0.99)),
            panel("server's µs for a message", Phase::server_us_per_message),
        ],
    }
}
