//! The samples of a soak test, the verdict on them, and their plot.

use std::fmt;

use anyhow::{Context, Result, ensure};
use iris_bench::chart::{Chart, Panel, Series};
use serde::Serialize;
use serde_json::Value;

use super::timings::Medians;

/// Greatest allowed ratio of the memory in the last quarter to that in the second one.
const MEMORY_FACTOR_MAX: f64 = 1.01;
/// The same for the time of a delivery, relative to that of a ping.
const LATENCY_FACTOR_MAX: f64 = 1.25;

/// The server's memory at one moment, and the median times since the previous sample.
#[derive(Clone, Copy, Debug, Serialize)]
pub(super) struct Sample {
    seconds: f64,
    /// Bytes that the server has allocated, less `index_bytes`.
    memory_bytes: u64,
    /// Bytes of the indexes of runs, which grow with the stored data.
    index_bytes: u64,
    /// Bytes of the memory tables. They are part of `memory_bytes`.
    dirty_bytes: u64,
    /// Bytes of the loaded users and conversations. They are part of `memory_bytes`.
    state_bytes: u64,
    delivery_ms: Option<f64>,
    ping_ms: Option<f64>,
}

/// The two quarters that are compared. The first quarter is the warm-up.
#[derive(Clone, Copy, Debug, Serialize)]
pub(super) struct Growth {
    second: Quarter,
    last: Quarter,
}

/// Medians of the samples in a quarter of the run. A median ignores the moments in which a merge or a backup runs.
#[derive(Clone, Copy, Debug, Serialize)]
struct Quarter {
    memory_bytes: f64,
    delivery_ms: f64,
    ping_ms: f64,
}

impl Sample {
    /// Creates a sample from the server's page `/stats`.
    pub(super) fn new(seconds: f64, statistics: &Value, medians: Medians) -> Result<Self> {
        let read = |pointer: &str| {
            let bytes = statistics.pointer(pointer).and_then(Value::as_u64);
            bytes.with_context(|| format!("/stats has no {pointer}: the server is too old for this test"))
        };
        let index_bytes = read("/worker/index_bytes")?;
        Ok(Self {
            seconds,
            memory_bytes: read("/process/allocated_bytes")?.saturating_sub(index_bytes),
            index_bytes,
            dirty_bytes: read("/worker/dirty_bytes")?,
            state_bytes: read("/worker/state_bytes")?,
            delivery_ms: medians.delivery_ms,
            ping_ms: medians.ping_ms,
        })
    }
}

impl fmt::Display for Sample {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let time = |ms: Option<f64>| ms.map_or_else(|| "none".to_owned(), |ms| format!("{ms:.2} ms"));
        write!(f, "{:>6.0} s  memory {:.2} MB", self.seconds, self.memory_bytes as f64 / 1e6)?;
        write!(f, "  delivery {}  ping {}", time(self.delivery_ms), time(self.ping_ms))
    }
}

impl Growth {
    /// Returns the quarters of a run of `seconds`, or `None` if one of them has no delivery or no ping.
    pub(super) fn of(samples: &[Sample], seconds: f64) -> Option<Self> {
        let quarter = |number: f64| {
            let is_inside = |sample: &&Sample| (sample.seconds * 4.0 / seconds).ceil() == number;
            Quarter::of(&samples.iter().filter(is_inside).copied().collect::<Vec<_>>())
        };
        Some(Self { second: quarter(2.0)?, last: quarter(4.0)? })
    }

    pub(super) fn memory_factor(&self) -> f64 {
        self.last.memory_bytes / self.second.memory_bytes
    }

    /// Returns the growth of the time of a delivery, relative to that of a ping.
    pub(super) fn latency_factor(&self) -> f64 {
        (self.last.delivery_ms / self.last.ping_ms) / (self.second.delivery_ms / self.second.ping_ms)
    }

    /// Fails if memory or latency has grown by more than is allowed.
    pub(super) fn check(&self) -> Result<()> {
        let memory = self.memory_factor();
        ensure!(
            memory <= MEMORY_FACTOR_MAX,
            "the memory has grown by a factor of {memory:.3}; allowed is {MEMORY_FACTOR_MAX}"
        );
        let latency = self.latency_factor();
        ensure!(
            latency <= LATENCY_FACTOR_MAX,
            "the latency relative to pings has grown by a factor of {latency:.2}; allowed is {LATENCY_FACTOR_MAX}"
        );
        Ok(())
    }
}

impl Quarter {
    fn of(samples: &[Sample]) -> Option<Self> {
        Some(Self {
            memory_bytes: median(samples, |sample| Some(sample.memory_bytes as f64))?,
            delivery_ms: median(samples, |sample| sample.delivery_ms)?,
            ping_ms: median(samples, |sample| sample.ping_ms)?,
        })
    }
}

fn median(samples: &[Sample], figure: fn(&Sample) -> Option<f64>) -> Option<f64> {
    let mut values: Vec<f64> = samples.iter().filter_map(figure).collect();
    values.sort_by(f64::total_cmp);
    values.get(values.len() / 2).copied()
}

/// Returns a picture of memory and latency over time, as SVG.
pub(super) fn plot(samples: &[Sample]) -> String {
    let series = |name: &str, figure: fn(&Sample) -> Option<f64>| {
        let point = |sample: &Sample| Some((sample.seconds / 60.0, figure(sample)?));
        Series::new(name, samples.iter().filter_map(point).collect())
    };
    let memory = Panel {
        y_title: "megabytes".to_owned(),
        series: vec![
            series("allocated, without indexes", |sample| Some(sample.memory_bytes as f64 / 1e6)),
            series("indexes of runs", |sample| Some(sample.index_bytes as f64 / 1e6)),
        ],
    };
    let latency = Panel {
        y_title: "median, ms".to_owned(),
        series: vec![
            series("delivery", |sample| sample.delivery_ms),
            series("ping", |sample| sample.ping_ms),
        ],
    };
    let title = "Soak test: memory and latency of the server".to_owned();
    Chart { title, x_title: "minutes".to_owned(), panels: vec![memory, latency] }.to_svg()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use serde_json::json;

    use super::*;

    /// Returns the error of a run of 100 seconds. `at` gives allocated bytes, index bytes, delivery and ping for a second.
    fn error_of(at: fn(u64) -> (u64, u64, f64, f64)) -> Option<String> {
        let sample = |second: u64| {
            let (allocated, index, delivery_ms, ping_ms) = at(second);
            let statistics = json!({
                "process": {"allocated_bytes": allocated},
                "worker": {"index_bytes": index, "dirty_bytes": 0, "state_bytes": 0},
            });
            let medians = Medians { delivery_ms: Some(delivery_ms), ping_ms: Some(ping_ms) };
            Sample::new(second as f64, &statistics, medians).unwrap()
        };
        let samples: Vec<Sample> = (1..=100).map(sample).collect();
        Growth::of(&samples, 100.0).unwrap().check().err().map(|error| error.to_string())
    }

    #[test]
    fn leak_fails_unless_it_is_below_one_percent() {
        assert_eq!(error_of(|second| (1_000_000 + 190 * second, 0, 4.0, 1.0)), None);
        let error = error_of(|second| (1_000_000 + 220 * second, 0, 4.0, 1.0)).unwrap();
        assert!(error.starts_with("the memory has grown by a factor of 1.011"), "{error}");
    }

    #[test]
    fn warm_up_indexes_and_a_short_peak_are_no_leak() {
        assert_eq!(error_of(|second| (40_000 * second.min(25), 0, 4.0, 1.0)), None);
        assert_eq!(error_of(|second| (1_000_000 + 9_000 * second, 9_000 * second, 4.0, 1.0)), None);
        assert_eq!(error_of(|second| (if second == 90 { 9_000_000 } else { 1_000_000 }, 0, 4.0, 1.0)), None);
    }

    #[test]
    fn slower_deliveries_fail_unless_pings_are_slower_too() {
        let error = error_of(|second| (1_000_000, 0, second as f64, 1.0)).unwrap();
        assert!(error.starts_with("the latency"), "{error}");
        assert_eq!(error_of(|second| (1_000_000, 0, 4.0 * second as f64, second as f64)), None);
    }

    #[test]
    fn run_without_samples_has_no_verdict() {
        assert!(Growth::of(&[], 100.0).is_none());
    }
}
