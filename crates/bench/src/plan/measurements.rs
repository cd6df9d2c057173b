//! Reads the costs of connections, messages and logins from the JSON reports of `iris bench`.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail, ensure};
use serde_json::Value;

use super::estimate::Estimate;
use super::text::{decimal, row, table};

/// Share of the workers in the processor time of a message, for reports of 0.3, which lack it. Loads have 31 to 44 %.
const USUAL_WORKER_SHARE: f64 = 0.4;

/// The figures of several benchmarks. If two reports have the same figure, the later one counts.
#[derive(Clone, Debug, Default)]
pub(super) struct Measurements {
    pub(super) processors: f64,
    pub(super) memory_gib: f64,
    /// Number of connections with which their cost was measured.
    pub(super) connections: f64,
    /// Memory of a connection, in the server and in the kernel.
    pub(super) bytes_per_connection: f64,
    /// Processor time of an idle connection in a second, which is that of its pings.
    pub(super) cpu_us_per_connection_second: f64,
    pub(super) cpu_us_per_login: f64,
    pub(super) cpu_us_per_delivery: Option<f64>,
    /// Processor time that a message takes more if its recipient is at home in another cell.
    pub(super) extra_cpu_us_between_cells: Option<f64>,
    pub(super) storage: Option<Storage>,
    /// The measured rates of messages, ascending.
    points: Vec<Point>,
    /// Sentences about weaknesses of the measurements.
    remarks: Vec<String>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Storage {
    pub(super) bytes_per_message: f64,
    /// Number of messages with which that was measured.
    pub(super) messages: f64,
}

/// The processor time of a message at one rate. It falls as the rate rises, because more messages share a commit.
#[derive(Clone, Copy, Debug)]
struct Point {
    rate: f64,
    connections: f64,
    cpu_us_per_message: f64,
    /// The part of that time which the workers take.
    worker_share: f64,
    has_several_workers: bool,
}

impl Measurements {
    /// Reads the reports in `files`.
    pub(super) fn read(files: &[PathBuf]) -> Result<Self> {
        let mut measurements = Self::default();
        for file in files {
            let report = read_report(file)?;
            let added = measurements.add(&report);
            added
                .with_context(|| format!("{} is no usable report of `iris bench --json`", file.display()))?;
        }
        measurements.finish()
    }

    pub(super) fn add(&mut self, report: &Value) -> Result<()> {
        let scenario = report["scenario"].as_str().context("it names no scenario")?;
        match scenario {
            "connections" => self.add_connections(report)?,
            "latency" | "throughput" => self.add_point(report)?,
            "group" => self.cpu_us_per_delivery = Some(number(report, "/server_cpu_us_per_delivery")?),
            "cells" => self.extra_cpu_us_between_cells = Some(number(report, "/extra_cpu_us_between_cells")?),
            "fill" => {
                let bytes_per_message = number(report, "/stored_bytes_per_message")?;
                self.storage = Some(Storage { bytes_per_message, messages: number(report, "/acked")? });
            }
            _ => {
                self.remark(&format!("The report of `{scenario}` has no figure that a plan uses."));
                return Ok(());
            }
        }
        let machine = (number(report, "/machine/cores")?, number(report, "/machine/memory_gib")?);
        ensure!(machine.0 >= 1.0 && machine.1 >= 1.0, "its machine has no processor or no memory");
        if self.processors > 0.0 && machine != (self.processors, self.memory_gib) {
            self.remark("The reports are from different machines. The plan is for that of the last one.");
        }
        (self.processors, self.memory_gib) = machine;
        if report["machine"]["build"] == "debug" {
            self.remark("A report is from a debug build, which is several times slower than a release.");
        }
        Ok(())
    }

    /// Checks that the necessary reports were added.
    pub(super) fn finish(mut self) -> Result<Self> {
        if self.connections == 0.0 {
            bail!("--measured: add the report of `iris bench connections --spawn --json FILE`");
        }
        if self.points.is_empty() {
            bail!("--measured: add a report of `iris bench latency --spawn --rate N --json FILE`");
        }
        self.points.sort_by(|one, other| one.rate.total_cmp(&other.rate));
        if self.storage.is_none() {
            self.remark("The plan ignores the disks, because there is no report of `iris bench fill`.");
        }
        Ok(self)
    }

    /// Returns the processor time in microseconds that `rate` messages in a second take on one machine.
    ///
    /// The time is interpolated between the measured rates. Beyond them, a message costs as much as at the nearest one.
    pub(super) fn cpu_us_of_messages(&self, rate: f64) -> Estimate {
        let below = self.points.iter().rfind(|point| point.rate <= rate);
        let above = self.points.iter().find(|point| point.rate >= rate);
        match (below, above) {
            (Some(below), Some(above)) => {
                let width = above.rate - below.rate;
                let share = if width > 0.0 { (rate - below.rate) / width } else { 0.0 };
                let value = self.cpu_us_at(below) * (1.0 - share) + self.cpu_us_at(above) * share;
                Estimate { value, is_extrapolated: false }
            }
            _ => {
                let per_message = below.or(above).map_or(0.0, |point| self.cpu_us_at(point) / point.rate);
                Estimate { value: per_message * rate, is_extrapolated: true }
            }
        }
    }

    /// Returns the share of the workers in the processor time of messages. It is that at the highest measured rate, because only
    /// high rates fill a worker.
    pub(super) fn worker_share(&self) -> f64 {
        self.points.last().map_or(USUAL_WORKER_SHARE, |point| point.worker_share)
    }

    /// Returns `true` if the server had more than one worker at the highest measured rate.
    pub(super) fn has_several_workers(&self) -> bool {
        self.points.last().is_some_and(|point| point.has_several_workers)
    }

    /// Returns a table of the figures, and the remarks.
    pub(super) fn describe(&self) -> String {
        let line =
            |name: &str, figure: Option<f64>| row([name, &figure.map_or_else(|| "none".to_owned(), decimal)]);
        let mut rows = vec![
            row(["", "measured"]),
            line("bytes per connection", Some(self.bytes_per_connection)),
            line("stored bytes per message", self.storage.map(|storage| storage.bytes_per_message)),
            line("processor µs per second of an idle connection", Some(self.cpu_us_per_connection_second)),
            line("processor µs per login", Some(self.cpu_us_per_login)),
            line("processor µs per further delivery", self.cpu_us_per_delivery),
            line("processor µs more for a message between cells", self.extra_cpu_us_between_cells),
        ];
        for point in &self.points {
            let name = format!("processor µs per message, at {} a second", decimal(point.rate));
            rows.push(line(&name, Some(point.cpu_us_per_message)));
        }
        self.remarks.iter().fold(table(&rows), |text, remark| text + remark + "\n")
    }

    fn add_connections(&mut self, report: &Value) -> Result<()> {
        self.connections = number(report, "/connections")?;
        self.bytes_per_connection = number(report, "/bytes_per_connection")?;
        self.cpu_us_per_login = number(report, "/server_cpu_us_per_login")?;
        self.cpu_us_per_connection_second = number(report, "/server_cpu_us_per_connection_second")?;
        Ok(())
    }

    fn add_point(&mut self, report: &Value) -> Result<()> {
        let rate = number(report, "/acked_per_second")?;
        ensure!(rate > 0.0, "no message was acknowledged in it");
        let connections = number(report, "/connections")?;
        let cpu_us_per_message = number(report, "/server_cpu_us_per_message")?;
        let of_workers =
            number(report, "/workers_cpu_us_per_message").ok().filter(|_| cpu_us_per_message > 0.0);
        let worker_share = of_workers.map_or(USUAL_WORKER_SHARE, |us| us / cpu_us_per_message);
        let has_several_workers = report.pointer("/thread_cpu_us_per_message/worker-1").is_some();
        self.points.push(Point { rate, connections, cpu_us_per_message, worker_share, has_several_workers });
        Ok(())
    }

    /// Returns the processor time of a second at a measured rate, without the pings of its connections.
    fn cpu_us_at(&self, point: &Point) -> f64 {
        (point.rate * point.cpu_us_per_message - point.connections * self.cpu_us_per_connection_second)
            .max(0.0)
    }

    fn remark(&mut self, sentence: &str) {
        if !self.remarks.iter().any(|known| known == sentence) {
            self.remarks.push(sentence.to_owned());
        }
    }
}

fn read_report(file: &Path) -> Result<Value> {
    let text =
        fs::read_to_string(file).with_context(|| format!("cannot read {} as UTF-8", file.display()))?;
    serde_json::from_str(text.trim_start_matches('\u{feff}'))
        .with_context(|| format!("{} is not the JSON that `iris bench --json` writes", file.display()))
}

fn number(report: &Value, pointer: &str) -> Result<f64> {
    let number = report.pointer(pointer).and_then(Value::as_f64).filter(|number| *number >= 0.0);
    let name = pointer.trim_start_matches('/');
    number.with_context(|| format!("it has no number `{name}`; run the benchmark again with this version"))
}
