//! Puts the figures into the page on performance, between two marks. The text around them is kept by hand.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use serde_json::Value;

use super::figure::{Bound, Measured};

const PAGE: &str = "docs/reference/performance.md";
const BEGIN: &str = "<!-- Begin of the figures -->\n";
const END: &str = "<!-- End of the figures -->";

/// Returns the figures as a table in Markdown.
pub(super) fn table(results: &[Measured<'_>]) -> String {
    let head = "| requirement | figure | value | bound | result | measurement |\n|---|---|---|---|---|---|\n";
    std::iter::once(head.to_owned()).chain(results.iter().map(row)).collect()
}

/// Writes the table into the page, and copies the plots beside it. `machine` is the description in a report.
pub(super) fn write(
    root: &Path,
    table: &str,
    machine: &Value,
    plots: impl Iterator<Item = PathBuf>,
) -> Result<()> {
    let page = root.join(PAGE);
    let text = with_figures(&fs::read_to_string(&page)?, table, machine);
    fs::write(&page, text.with_context(|| format!("{PAGE} lacks `{}` or `{END}`", BEGIN.trim()))?)?;
    for plot in plots {
        fs::copy(&plot, page.with_file_name(plot.file_name().unwrap_or_default()))?;
    }
    Ok(())
}

fn with_figures(page: &str, table: &str, machine: &Value) -> Option<String> {
    let (before, rest) = page.split_once(BEGIN)?;
    let (_, after) = rest.split_once(END)?;
    let date = machine["date"].as_str().unwrap_or_default();
    let processor = machine["processor"].as_str().unwrap_or_default();
    let method =
        format!("{date}; {processor}, {} processors, {} GiB.", machine["cores"], machine["memory_gib"]);
    Some(format!("{before}{BEGIN}{method}\n\n{table}{END}{after}"))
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
    let decimals = [10.0, 100.0].iter().filter(|limit| value < **limit).count();
    let text = format!("{value:.decimals$}");
    if decimals > 0 { text.trim_end_matches('0').trim_end_matches('.').to_owned() } else { text }
}

#[cfg(test)]
mod tests {
    use super::super::figure::{Figure, Formula};
    use super::*;

    #[test]
    fn figures_replace_only_the_text_between_the_marks() {
        let figure = Figure {
            requirement: "NFR-2",
            what: "ms",
            formula: Formula::Value(""),
            bound: Bound::AtMost(10.0),
        };
        let table =
            table(&[Measured { measurement: "cluster", figure: &figure, values: vec![0.5, 12.34, 200.4] }]);
        assert!(
            table.ends_with("| NFR-2 | ms | 12.3 (0.5 to 200) | at most 10 | **fail** | `cluster` |\n"),
            "{table}"
        );
        let machine =
            serde_json::json!({"date": "2027-01-01", "processor": "Xeon", "cores": 2, "memory_gib": 8});
        let written = with_figures(&format!("above\n{BEGIN}old\n{END}\nbelow"), &table, &machine);
        let method = "2027-01-01; Xeon, 2 processors, 8 GiB.";
        assert_eq!(written, Some(format!("above\n{BEGIN}{method}\n\n{table}{END}\nbelow")));
    }

    #[test]
    fn page_has_both_marks() -> Result<()> {
        let page = fs::read_to_string(crate::repository_root().join(PAGE))?;
        assert!(with_figures(&page, "", &Value::Null).is_some());
        Ok(())
    }
}
