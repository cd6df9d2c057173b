//! Medians over the rounds of the overload benchmark, as figures of its report and as a chart.

use anyhow::Result;
use serde_json::{Map, Value, json};

use super::people::People;
use super::{FACTORS, Phase, Round};
use crate::chart::{Chart, Panel, Series};
use crate::report::Report;
use crate::tally::median;

/// The phases at the capacity, and those at each of the [`FACTORS`].
pub(super) struct Summary {
    capacity: Samples,
    loads: Vec<Samples>,
}

/// The phases of all rounds at one offered load.
struct Samples(Vec<Sample>);

/// One phase, with the capacity of its round and what the people saw meanwhile.
struct Sample {
    phase: Phase,
    capacity: f64,
    /// Median and 99th percentile of a person's delivery. `None` if no message of that time has arrived.
    person_ms: Option<f64>,
    person_p99_ms: Option<f64>,
    level: u8,
}

impl Summary {
    pub(super) fn new(rounds: &[Round], people: &People) -> Result<Self> {
        let mut capacity = Samples(Vec::new());
        let mut loads: Vec<Samples> = FACTORS.iter().map(|_| Samples(Vec::new())).collect();
        for round in rounds {
            capacity.0.push(Sample::new(round.capacity, round, people)?);
            for (samples, phase) in loads.iter_mut().zip(&round.loads) {
                samples.0.push(Sample::new(*phase, round, people)?);
            }
        }
        Ok(Self { capacity, loads })
    }

    pub(super) fn capacity_per_second(&self) -> f64 {
        self.capacity.median(|sample| Some(sample.capacity)).unwrap_or(0.0)
    }

    /// Returns `true` if the generator has offered at least nine tenths of each load.
    pub(super) fn was_offered(&self) -> bool {
        let mut loads = FACTORS.iter().zip(&self.loads);
        loads.all(|(factor, samples)| samples.median(Sample::offered_ratio) >= Some(0.9 * factor))
    }

    pub(super) fn put(&self, report: &mut Report) {
        let named =
            FACTORS.iter().zip(&self.loads).map(|(factor, samples)| (format!("{factor}x"), samples.json()));
        let loads: Map<String, Value> = named.collect();
        report
            .put("acked_per_second", self.capacity_per_second())
            .put("delivered_per_second", self.capacity.median(|sample| Some(sample.phase.delivered)))
            .put("at_capacity", self.capacity.json())
            .put("at", loads);
    }

    pub(super) fn chart(&self) -> Chart {
        let series = |name: &str, figure: fn(&Sample) -> Option<f64>| {
            let point = |samples: &Samples| samples.median(Sample::offered_ratio).zip(samples.median(figure));
            Series::new(name, self.loads.iter().filter_map(point).collect())
        };
        let goodput = vec![
            series("acknowledged", |sample| Some(sample.phase.acked)),
            series("delivered", |sample| Some(sample.phase.delivered)),
            series("capacity", |sample| Some(sample.capacity)),
        ];
        let latency = vec![
            series("a person's delivery, median", |sample| sample.person_ms),
            series("99th percentile", |sample| sample.person_p99_ms),
            series("storage write, mean", |sample| sample.phase.storage_write_ms),
        ];
        Chart {
            title: "Goodput and a person's latency under overload".to_owned(),
            x_title: "offered load, as a multiple of the capacity".to_owned(),
            panels: vec![
                Panel { y_title: "messages a second".to_owned(), series: goodput },
                Panel { y_title: "milliseconds".to_owned(), series: latency },
            ],
        }
    }
}

impl Samples {
    /// Returns the median of a figure over the rounds that have it.
    fn median(&self, figure: fn(&Sample) -> Option<f64>) -> Option<f64> {
        median(self.0.iter().filter_map(figure).collect())
    }

    fn json(&self) -> Value {
        json!({
            "offered_ratio": self.median(Sample::offered_ratio),
            "goodput_per_second": self.median(|sample| Some(sample.phase.acked)),
            "goodput_ratio": self.median(Sample::goodput_ratio),
            "goodput_ratio_min": self.0.iter().filter_map(Sample::goodput_ratio).reduce(f64::min),
            "delivered_per_second": self.median(|sample| Some(sample.phase.delivered)),
            "person_ms": self.median(|sample| sample.person_ms),
            "person_p99_ms": self.median(|sample| sample.person_p99_ms),
            "person_in_storage_writes": self.median(Sample::person_in_storage_writes),
            "storage_write_mean_ms": self.median(|sample| sample.phase.storage_write_ms),
            "server_cpu_us_per_message": self.median(|sample| Some(sample.phase.server_cpu_us_per_message)),
            "level_max": self.0.iter().map(|sample| sample.level).max(),
        })
    }
}

impl Sample {
    fn new(phase: Phase, round: &Round, people: &People) -> Result<Self> {
        let latency = people.latency(phase.from_us..phase.until_us)?;
        let quantile_ms = |share: f64| (latency.count() > 0).then(|| latency.quantile_ms(share));
        Ok(Self {
            phase,
            capacity: round.capacity.acked,
            person_ms: quantile_ms(0.5),
            person_p99_ms: quantile_ms(0.99),
            level: people.level_at(phase.until_us),
        })
    }

    fn offered_ratio(&self) -> Option<f64> {
        ratio(self.phase.offered, self.capacity)
    }

    fn goodput_ratio(&self) -> Option<f64> {
        ratio(self.phase.acked, self.capacity)
    }

    fn person_in_storage_writes(&self) -> Option<f64> {
        ratio(self.person_ms?, self.phase.storage_write_ms?)
    }
}

fn ratio(value: f64, base: f64) -> Option<f64> {
    (base > 0.0).then(|| value / base)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn goodput_is_compared_with_the_capacity_of_its_own_round() {
        let sample = |(acked, capacity): (f64, f64)| Sample {
            phase: Phase {
                from_us: 0,
                until_us: 1,
                offered: 2.0 * capacity,
                acked,
                delivered: acked,
                storage_write_ms: None,
                server_cpu_us_per_message: 1.0,
            },
            capacity,
            person_ms: Some(5.0),
            person_p99_ms: None,
            level: 3,
        };
        let figures = Samples([(50.0, 100.0), (400.0, 400.0), (600.0, 800.0)].map(sample).into()).json();
        assert_eq!(figures["offered_ratio"], 2.0);
        assert_eq!(figures["goodput_ratio"], 0.75);
        assert_eq!(figures["goodput_ratio_min"], 0.5);
        assert!(figures["person_in_storage_writes"].is_null());
    }
}
