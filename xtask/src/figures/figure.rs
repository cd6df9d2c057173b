//! A figure: its formula over the reports of a round, and its bound.

use std::collections::BTreeMap;

use anyhow::{Context, Result};
use serde_json::Value;

/// The reports of one round of a measurement, by the labels of their runs.
pub(super) type Round = BTreeMap<&'static str, Value>;

pub(super) struct Figure {
    pub(super) requirement: &'static str,
    pub(super) what: &'static str,
    pub(super) formula: Formula,
    pub(super) bound: Bound,
}

/// A value is named by the label of its run and its keys in the report, like `busy.send_to_receive_ms.p50`.
pub(super) enum Formula {
    Value(&'static str),
    Sum(&'static [&'static str]),
    Ratio(&'static str, &'static str),
}

#[derive(Clone, Copy)]
pub(super) enum Bound {
    AtMost(f64),
    AtLeast(f64),
    /// The figure only informs.
    None,
}

/// A figure with its values in all rounds, the smallest first. There is at least one.
pub(super) struct Measured<'a> {
    pub(super) measurement: &'static str,
    pub(super) figure: &'a Figure,
    pub(super) values: Vec<f64>,
}

impl Figure {
    pub(super) fn judge(&self, measurement: &'static str, rounds: &[Round]) -> Result<Measured<'_>> {
        let mut values = rounds.iter().map(|round| self.formula.of(round)).collect::<Result<Vec<f64>>>()?;
        values.sort_by(f64::total_cmp);
        Ok(Measured { measurement, figure: self, values })
    }
}

impl Formula {
    fn of(&self, round: &Round) -> Result<f64> {
        let value = |name: &str| {
            let mut keys = name.split('.');
            let report = keys.next().and_then(|label| round.get(label));
            let value = report.and_then(|report| keys.try_fold(report, |value, key| value.get(key)));
            value.and_then(Value::as_f64).with_context(|| format!("the reports have no {name}"))
        };
        match self {
            Self::Value(name) => value(name),
            Self::Sum(names) => names.iter().map(|name| value(name)).sum(),
            Self::Ratio(above, below) => Ok(value(above)? / value(below)?),
        }
    }
}

impl Measured<'_> {
    /// Returns the middle value. The number of rounds is odd.
    pub(super) fn median(&self) -> f64 {
        self.values.get(self.values.len() / 2).copied().unwrap_or(f64::NAN)
    }

    pub(super) fn passes(&self) -> bool {
        match self.figure.bound {
            Bound::AtMost(most) => self.median() <= most,
            Bound::AtLeast(least) => self.median() >= least,
            Bound::None => true,
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn figure(formula: Formula, bound: Bound) -> Figure {
        Figure { requirement: "NFR-0", what: "", formula, bound }
    }

    #[test]
    fn figure_above_its_bound_fails_and_a_missing_one_is_an_error() -> Result<()> {
        let sum = figure(Formula::Sum(&["run.a.p99", "run.b"]), Bound::AtMost(10.0));
        let passes = |report| sum.judge("", &[[("run", report)].into()]).map(|it| it.passes());
        assert!(passes(json!({"a": {"p99": 4}, "b": 6.0}))?);
        assert!(!passes(json!({"a": {"p99": 4.5}, "b": 6}))?);
        assert!(passes(json!({"a": {"p50": 4.5}, "b": 6})).is_err());
        Ok(())
    }

    #[test]
    fn ratio_is_the_median_of_the_rounds_and_fails_without_a_value() -> Result<()> {
        let ratio = figure(Formula::Ratio("new.us", "old.us"), Bound::AtLeast(2.0));
        let round =
            |(new, old): (u32, u32)| [("new", json!({"us": new})), ("old", json!({"us": old}))].into();
        let measured = ratio.judge("", &[(100, 50), (200, 400), (900, 300)].map(round))?;
        assert_eq!(measured.values, [0.5, 2.0, 3.0]);
        assert!(measured.passes());
        assert!(!ratio.judge("", &[round((0, 0))])?.passes());
        Ok(())
    }
}
