//! Counters and latencies of a benchmark.

use std::collections::BTreeMap;

use anyhow::Result;
use hdrhistogram::Histogram;
use iris_protocol::ServerFrame;
use serde_json::{Value, json};

/// Greatest latency that can be recorded: two minutes, in microseconds. A longer one is recorded as this value.
const LATENCY_US_MAX: u64 = 120_000_000;

/// Histogram of latencies in microseconds, with a precision of three significant digits.
#[derive(Clone, Debug)]
pub struct Latency(Histogram<u64>);

impl Latency {
    pub fn new() -> Result<Self> {
        Ok(Self(Histogram::new_with_bounds(1, LATENCY_US_MAX, 3)?))
    }

    pub fn record_us(&mut self, us: u64) {
        self.0.saturating_record(us.max(1));
    }

    pub(crate) fn add(&mut self, other: &Self) -> Result<()> {
        Ok(self.0.add(&other.0)?)
    }

    pub fn count(&self) -> u64 {
        self.0.len()
    }

    pub fn quantile_ms(&self, share: f64) -> f64 {
        in_ms(self.0.value_at_quantile(share))
    }

    /// Returns the 50th, 99th and 99.9th percentile and the maximum as a JSON object, in milliseconds. Returns `null`
    /// if no latency was recorded.
    pub fn json(&self) -> Value {
        if self.0.is_empty() {
            return Value::Null;
        }
        json!({
            "p50": self.quantile_ms(0.5),
            "p99": self.quantile_ms(0.99),
            "p999": self.quantile_ms(0.999),
            "max": in_ms(self.0.max()),
        })
    }
}

#[allow(clippy::cast_precision_loss)] // far below 2^52
fn in_ms(us: u64) -> f64 {
    us as f64 / 1_000.0
}

/// Counters of messages, refusals and lost connections since the start of the benchmark. `window` has counters for the
/// measured period only.
#[derive(Clone, Debug)]
pub struct Tally {
    pub sent: u64,
    pub acked: u64,
    pub shown: u64,
    /// Number of failed messages, of refused logins and connections, and of received messages that nobody has sent.
    pub errors: u64,
    /// Number of lost connections.
    pub disconnects: u64,
    /// Number of messages that a user has received more than once. An inbox entry that arrives again at the same offset
    /// is counted in `redelivered` instead.
    pub duplicated: u64,
    pub reordered: u64,
    /// Number of inbox entries that were received again at the same offset. This is allowed after a reconnect.
    pub redelivered: u64,
    /// Number of refusals that the clients have received, by the name of the error code. Clients retry most refused
    /// requests, so these do not count as `errors`.
    pub refusals: BTreeMap<&'static str, u64>,
    pub signals: Signals,
    pub window: Window,
}

/// Counters of what users have received beside messages.
#[derive(Clone, Copy, Debug, Default)]
pub struct Signals {
    pub receipts: u64,
    pub typing: u64,
    pub presence: u64,
}

impl Signals {
    pub(crate) const fn add(&mut self, other: Self) {
        self.receipts += other.receipts;
        self.typing += other.typing;
        self.presence += other.presence;
    }

    pub(crate) fn per_message(self, messages: u64) -> Value {
        let share = |count: u64| count as f64 / messages.max(1) as f64;
        json!({"receipts": share(self.receipts), "typing": share(self.typing), "presence": share(self.presence)})
    }
}

/// Counters and latencies of the messages in the measured period of a benchmark, which begins after the logins and the
/// warm-up. It lasts from `from_us` to `until_us`, in microseconds on the benchmark's clock.
#[derive(Clone, Debug)]
pub struct Window {
    pub from_us: u64,
    pub until_us: u64,
    pub acked: u64,
    pub shown: u64,
    pub send_to_ack: Latency,
    pub send_to_receive: Latency,
}

impl Tally {
    /// Creates counters that are 0, with an empty measured period.
    pub fn new() -> Result<Self> {
        Ok(Self {
            sent: 0,
            acked: 0,
            shown: 0,
            errors: 0,
            disconnects: 0,
            duplicated: 0,
            reordered: 0,
            redelivered: 0,
            refusals: BTreeMap::new(),
            signals: Signals::default(),
            window: Window::new(u64::MAX, u64::MAX)?,
        })
    }

    /// Counts a frame from the server in `refusals` if it is a refusal, and ignores all other frames.
    pub fn arrived(&mut self, frame: &ServerFrame) {
        if let ServerFrame::Refused(frame) = frame {
            *self.refusals.entry(frame.refusal.code.name()).or_default() += 1;
        }
    }

    pub fn acknowledged(&mut self, intended_us: u64, at_us: u64) {
        self.acked += 1;
        let window = &mut self.window;
        window.acked += u64::from(window.holds(at_us));
        if window.holds(intended_us) {
            window.send_to_ack.record_us(at_us.saturating_sub(intended_us));
        }
    }

    pub fn received(&mut self, intended_us: u64, at_us: u64) {
        self.shown += 1;
        let window = &mut self.window;
        window.shown += u64::from(window.holds(at_us));
        if window.holds(intended_us) {
            window.send_to_receive.record_us(at_us.saturating_sub(intended_us));
        }
    }
}

impl Window {
    pub fn new(from_us: u64, until_us: u64) -> Result<Self> {
        let (send_to_ack, send_to_receive) = (Latency::new()?, Latency::new()?);
        Ok(Self { from_us, until_us, acked: 0, shown: 0, send_to_ack, send_to_receive })
    }

    /// Adds the messages of another window of the same length.
    pub(crate) fn add(&mut self, other: &Self) -> Result<()> {
        self.acked += other.acked;
        self.shown += other.shown;
        self.send_to_ack.add(&other.send_to_ack)?;
        self.send_to_receive.add(&other.send_to_receive)
    }

    fn holds(&self, at_us: u64) -> bool {
        (self.from_us..self.until_us).contains(&at_us)
    }

    #[allow(clippy::cast_precision_loss)] // far below 2^52
    pub fn seconds(&self) -> f64 {
        self.until_us.saturating_sub(self.from_us) as f64 / 1e6
    }

    #[allow(clippy::cast_precision_loss)] // far below 2^52
    pub fn per_second(&self, count: u64) -> f64 {
        count as f64 / self.seconds()
    }
}

/// Returns the median, `None` without values.
pub(crate) fn median(mut values: Vec<f64>) -> Option<f64> {
    values.sort_by(f64::total_cmp);
    let lower = values.get(values.len().checked_sub(1)? / 2)?;
    let upper = values.get(values.len() / 2)?;
    Some(f64::midpoint(*lower, *upper))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn median_of_an_even_number_lies_between_the_middle_ones() {
        assert_eq!(median(vec![9.0, 1.0, 2.0, 4.0]), Some(3.0));
        assert_eq!(median(Vec::new()), None);
    }
}
