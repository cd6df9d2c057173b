//! The result of a check, and its line in the output of `iris doctor`.

use std::fmt;

use super::advice::Advice;

/// Result of a single check of `iris doctor`.
#[derive(Clone, Debug)]
pub struct Finding {
    pub(crate) what: &'static str,
    pub verdict: Verdict,
    /// Text that describes what the check has observed, such as a measured latency or an error.
    pub(crate) seen: String,
    /// Advice on how to solve the problem. `None` if there is no problem.
    pub(crate) advice: Option<Advice>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    Good,
    Warning,
    Bad,
}

impl Finding {
    pub(crate) fn good(what: &'static str, seen: impl Into<String>) -> Self {
        Self { what, verdict: Verdict::Good, seen: seen.into(), advice: None }
    }

    pub(crate) fn warning(what: &'static str, seen: impl Into<String>, advice: Advice) -> Self {
        Self { what, verdict: Verdict::Warning, seen: seen.into(), advice: Some(advice) }
    }

    pub(crate) fn bad(what: &'static str, seen: impl Into<String>, advice: Advice) -> Self {
        Self { what, verdict: Verdict::Bad, seen: seen.into(), advice: Some(advice) }
    }

    /// Returns a bad finding for an error with which a server would refuse to start. The first line of the error
    /// describes the problem, and a second line is its advice. `otherwise` is the advice if there is no second line.
    pub(crate) fn of_error(what: &'static str, error: &anyhow::Error, otherwise: Advice) -> Self {
        let text = error.to_string();
        let (seen, advice) = match text.split_once('\n') {
            Some((seen, advice)) => (seen, Advice::OfStartError(advice.trim().to_owned())),
            None => (text.as_str(), otherwise),
        };
        let cause = error.chain().skip(1).last().map(|cause| format!(": {cause}"));
        Self::bad(what, seen.to_owned() + &cause.unwrap_or_default(), advice)
    }
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mark = match self.verdict {
            Verdict::Good => "ok     ",
            Verdict::Warning => "warning",
            Verdict::Bad => "bad    ",
        };
        write!(f, "{mark}  {:<14} {}", self.what, self.seen)?;
        if let Some(advice) = &self.advice {
            write!(f, "\n         {:<14} -> {advice}", "")?;
        }
        Ok(())
    }
}
