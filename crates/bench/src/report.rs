//! The report of a benchmark: a table for people, and JSON for programs.

use std::path::Path;

use anyhow::{Context, Result, bail};
use serde_json::{Map, Value};

/// Report of a benchmark: measured values with their names, in the order in which they are printed.
#[derive(Clone, Debug, Default)]
pub struct Report(Vec<(String, Value)>);

/// JSON keys that every report contains, so that programs can rely on them. The value is `null` if the scenario does
/// not measure it.
const KEYS: &[&str] = &[
    "scenario",
    "seconds",
    "connections",
    "body_bytes",
    "acked_per_second",
    "delivered_per_second",
    "send_to_ack_ms",
    "send_to_receive_ms",
    "storage_write_ms",
    "server_cpu_us_per_message",
    "server_bytes_per_connection",
    "kernel_bytes_per_connection",
    "errors",
    "lost",
    "duplicated",
    "reordered",
    "floors",
    "machine",
];

/// Keys of the report's counters of broken guarantees, such as lost messages. The benchmark fails if one of these
/// counters is not 0.
const PROMISES: [&str; 5] = ["lost", "duplicated", "reordered", "unanswered", "violations"];

/// Key under which a report contains the server's statistics from `/stats`. They appear only in the JSON file, because
/// they are too long for the printed table.
const DETAILS: &str = "server";

impl Report {
    pub fn new(scenario: &str) -> Self {
        let mut report = Self(KEYS.iter().map(|key| ((*key).to_owned(), Value::Null)).collect());
        report.put("scenario", scenario);
        report
    }

    pub fn put(&mut self, key: &str, value: impl Into<Value>) -> &mut Self {
        let value = value.into();
        match self.0.iter_mut().find(|(name, _)| name == key) {
            Some((_, place)) => *place = value,
            None => self.0.push((key.to_owned(), value)),
        }
        self
    }

    /// Adds to a counter, which is 0 if the report does not have it yet.
    pub(crate) fn add(&mut self, key: &str, count: u64) {
        let sum = self.count(key) + count;
        self.put(key, sum);
    }

    pub fn count(&self, key: &str) -> u64 {
        self.get(key).and_then(Value::as_u64).unwrap_or(0)
    }

    pub fn number(&self, key: &str) -> Option<f64> {
        self.get(key).and_then(Value::as_f64)
    }

    fn get(&self, key: &str) -> Option<&Value> {
        self.0.iter().find(|(name, _)| name == key).map(|(_, value)| value)
    }

    /// Prints the report as a table on standard output. If `json` is a path, also writes the report to that file as
    /// JSON.
    ///
    /// # Errors
    /// The file cannot be written, or a message was lost, duplicated, out of order or not answered.
    pub fn publish(&self, json: Option<&Path>) -> Result<()> {
        iris_stdio::print(format_args!("{}", self.table()))?;
        if let Some(path) = json {
            let map: Map<_, _> = self.0.iter().cloned().collect();
            let text = serde_json::to_string_pretty(&map)? + "\n";
            std::fs::write(path, text).with_context(|| format!("cannot write {}", path.display()))?;
        }
        let broken: Vec<_> = PROMISES
            .iter()
            .filter(|key| self.count(key) > 0)
            .map(|key| format!("{key}: {}", self.count(key)))
            .collect();
        if !broken.is_empty() {
            bail!("{}", broken.join(", "));
        }
        Ok(())
    }

    fn table(&self) -> String {
        let shown = self.0.iter().filter(|(name, _)| name != DETAILS);
        let rows = rows(shown.map(|(name, value)| (name.as_str(), value)));
        let width = rows.iter().map(|(name, _)| name.len()).max().unwrap_or(0);
        rows.iter().map(|(name, value)| format!("{name:<width$}  {value}\n")).collect()
    }
}

/// Converts the values of a report to rows of a table, each with a name and a text. Leaves out values that are `null`.
pub fn rows<'f>(figures: impl Iterator<Item = (&'f str, &'f Value)>) -> Vec<(String, String)> {
    let mut rows = Vec::new();
    figures.for_each(|(name, value)| flatten(name, value, &mut rows));
    rows
}

/// Appends the table rows for the JSON `value` to `rows`, as pairs of name and text. The name is `prefix`, followed by
/// `.key` for each level of nested objects. All percentiles of a latency share one row.
fn flatten(prefix: &str, value: &Value, rows: &mut Vec<(String, String)>) {
    match value {
        Value::Null => {}
        Value::Object(map) if map.contains_key("p99") => {
            let parts: Vec<_> = map.iter().map(|(key, value)| format!("{key} {}", plain(value))).collect();
            rows.push((prefix.to_owned(), parts.join("  ")));
        }
        Value::Object(map) => {
            for (key, value) in map {
                flatten(&format!("{prefix}.{key}"), value, rows);
            }
        }
        Value::Array(values) => {
            rows.extend(values.iter().map(|value| (prefix.to_owned(), plain(value))));
        }
        value => rows.push((prefix.to_owned(), plain(value))),
    }
}

/// Formats a JSON value for the report's table. Floating-point numbers get two decimals, or none from 1,000 on.
pub fn plain(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Number(number) if number.is_f64() => {
            let number = number.as_f64().unwrap_or(0.0);
            if number.abs() >= 1_000.0 { format!("{number:.0}") } else { format!("{number:.2}") }
        }
        Value::Array(values) => values.iter().map(plain).collect::<Vec<_>>().join("  "),
        value => value.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn every_promised_key_is_there_and_the_table_shows_what_was_measured() {
        let mut report = Report::new("latency");
        report.put("send_to_ack_ms", json!({"p50": 1.25, "p99": 2_000.4})).put("lost", 0);
        assert!(KEYS.iter().all(|key| report.get(key).is_some()));
        let table = report.table();
        assert!(table.contains("send_to_ack_ms  p50 1.25  p99 2000\n"), "{table}");
        assert!(table.contains("scenario        latency\n") && !table.contains("floors"), "{table}");
    }
}
