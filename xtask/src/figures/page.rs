//! Puts the figures into the page on performance, between two marks. The text around them is kept by hand.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use serde_json::Value;

use super::figure::{Bound, Measured};
use super::runs::PLOTS;
use super::table::{MEASUREMENTS, Measurement};

const PAGE: &str = "docs/reference/performance.md";
const BEGIN: &str = "<!-- Begin of the figures -->\n";
const END: &str = "<!-- End of the figures -->";
const FIGURES_HEAD: &str =
    "| requirement | figure | value | bound | result | measurement |\n|---|---|---|---|---|---|\n";
const METHODS_HEAD: &str = "| measurement | runs of `cargo xtask bench` | taken |\n|---|---|---|\n";

/// Returns the figures as a table in Markdown.
pub(super) fn table(results: &[Measured<'_>]) -> String {
    std::iter::once(FIGURES_HEAD.to_owned()).chain(results.iter().map(row)).collect()
}

/// Replaces the rows of one measurement in the page, and copies its plots beside it. `machine` is the description in a report.
pub(super) fn write(
    root: &Path,
    measurement: &Measurement,
    results: &[Measured<'_>],
    machine: &Value,
    plots: impl Iterator<Item = PathBuf>,
) -> Result<()> {
    let page = root.join(PAGE);
    let text = with_figures(&fs::read_to_string(&page)?, measurement, results, machine);
    fs::write(&page, text.with_context(|| format!("{PAGE} lacks `{}` or `{END}`", BEGIN.trim()))?)?;
    for plot in plots {
        fs::copy(&plot, page.with_file_name(plot.file_name().unwrap_or_default()))?;
    }
    Ok(())
}

/// Returns the page with new rows for `taken`. The other measurements keep theirs, unless they no longer exist.
fn with_figures(
    page: &str,
    taken: &Measurement,
    results: &[Measured<'_>],
    machine: &Value,
) -> Option<String> {
    let (before, rest) = page.split_once(BEGIN)?;
    let (earlier, after) = rest.split_once(END)?;
    let mut figures = FIGURES_HEAD.to_owned();
    let mut methods = METHODS_HEAD.to_owned();
    for Measurement { name, .. } in MEASUREMENTS {
        if *name == taken.name {
            figures.extend(results.iter().map(row));
            methods.push_str(&method_row(taken, machine));
        } else {
            let cell = format!("| `{name}` |");
            figures.extend(earlier.split_inclusive('\n').filter(|line| line.trim_end().ends_with(&cell)));
            methods.extend(earlier.split_inclusive('\n').filter(|line| line.starts_with(&cell)));
        }
    }
    Some(format!("{before}{BEGIN}{figures}\n{methods}{END}{after}"))
}

fn method_row(measurement: &Measurement, machine: &Value) -> String {
    let quoted = |(_, command): &(&str, &str)| format!("`{}`", command.replace(PLOTS, ""));
    let commands = measurement.runs.iter().map(quoted).collect::<Vec<_>>().join(", ");
    let date = machine["date"].as_str().unwrap_or_default();
    let processor = machine["processor"].as_str().unwrap_or_default();
    format!(
        "| `{}` | {commands} | {date}; {processor}, {} processors, {} GiB |\n",
        measurement.name, machine["cores"], machine["memory_gib"]
    )
}

fn row(result: &Measured<'_>) -> String {
    let Measured { measurement, figure, values } = result;
    let range = match values.as_slice() {
        [least, .., most] => format!(" ({} to {})", number(*least), number(*most)),
        _ => String::new(),
    };
    let verdict = if result.passes() { "pass" } else { "**fail**" };
    let (bound, verdict) = match figure.bound {
        Bound::AtMost(most) => (format!("at most {}", number(most)), verdict),
        Bound::AtLeast(least) => (format!("at least {}", number(least)), verdict),
        Bound::None => (String::new(), ""),
    };
    let value = number(result.median());
    format!(
        "| {} | {} | {value}{range} | {bound} | {verdict} | `{measurement}` |\n",
        figure.requirement, figure.what
    )
}

/// Formats a value with about three significant digits.
fn number(value: f64) -> String {
    let decimals = [1.0, 10.0, 100.0].iter().filter(|limit| value < **limit).count();
    let text = format!("{value:.decimals$}");
    if decimals > 0 { text.trim_end_matches('0').trim_end_matches('.').to_owned() } else { text }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use serde_json::json;

    use super::*;

    /// Returns `page` with these values for the first figure of the measurement at `place`.
    fn written(page: &str, place: usize, values: &[f64], date: &str) -> String {
        let taken = &MEASUREMENTS[place];
        let result = Measured { measurement: taken.name, figure: &taken.figures[0], values: values.to_vec() };
        let machine = json!({"date": date, "processor": "Xeon", "cores": 2, "memory_gib": 8});
        with_figures(page, taken, &[result], &machine).unwrap()
    }

    #[test]
    fn measurement_replaces_only_its_own_rows_between_the_marks() {
        let empty = format!("above\n{BEGIN}| gone | `former` |\n{END}\nbelow");
        let with_second = written(&empty, 1, &[0.5, 123.4, 200.4], "2027-01-01");
        assert!(with_second.contains("| 123 (0.5 to 200) | at most 50 | **fail** | `latency` |\n"));
        assert!(with_second.contains("| 2027-01-01; Xeon, 2 processors, 8 GiB |\n"));
        assert!(with_second.starts_with("above\n") && with_second.ends_with("\nbelow"));
        assert!(!with_second.contains("former"));

        let with_both = written(&with_second, 0, &[7.0], "2027-01-02");
        let with_first = written(&written(&empty, 1, &[9.0], "2026-01-01"), 0, &[7.0], "2027-01-02");
        assert_eq!(written(&with_first, 1, &[0.5, 123.4, 200.4], "2027-01-01"), with_both);
        assert!(with_both.find("| 7 | at most 100 | pass |").unwrap() < with_both.find("**fail**").unwrap());
    }

    #[test]
    fn page_has_both_marks() {
        let page = fs::read_to_string(crate::repository_root().join(PAGE)).unwrap();
        assert_ne!(written(&page, 0, &[0.125], "2000-01-01"), page);
    }
}
