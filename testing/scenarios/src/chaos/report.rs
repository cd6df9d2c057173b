//! The result of a run: what the checkers found, and the times of each fault next to their bounds.

use std::collections::BTreeMap;
use std::fmt::{self, Write as _};

use anyhow::{Result, ensure};
use iris_checkers::{Fact, Recording, SendFact};
use iris_types::Timestamp;

use super::clients::USERS;
use super::plan::Kind;
use super::timeline::Waits;

/// Number of failures that are printed.
const SHOWN: usize = 20;

/// The measured effects of a fault.
#[derive(Clone, Debug)]
pub(super) struct Outcome {
    pub(super) kind: Kind,
    /// Victim, direction and duration.
    pub(super) description: String,
    /// Beginning, on the clock of the recording.
    pub(super) began_ms: u64,
    /// Beginning, on the clock of the logs.
    pub(super) began_at: Timestamp,
    /// Time until the other nodes noticed the fault. `None` if they did not within `watched_ms`.
    pub(super) noticed_ms: Option<u64>,
    pub(super) watched_ms: u64,
    pub(super) waits: Waits,
}

pub(super) struct Report {
    seed: u64,
    seconds: f64,
    outcomes: Vec<Outcome>,
    sent: usize,
    acknowledged: usize,
    /// Violated invariants, refused sends, and the reason for which the run ended early.
    pub(super) failures: Vec<String>,
}

impl Outcome {
    pub(super) fn new(kind: Kind) -> Self {
        let (description, began_at, waits) = (String::new(), Timestamp(0), Waits::default());
        Self { kind, description, began_ms: 0, began_at, noticed_ms: None, watched_ms: 0, waits }
    }

    fn is_late(&self) -> bool {
        self.kind.notice_bound_ms().is_some_and(|bound| self.watched_ms > bound)
            || self.kind.pause_bound_ms().is_some_and(|bound| self.waits.answer_ms > bound)
    }
}

impl Report {
    /// Runs the checkers over the recording.
    pub(super) fn new(seed: u64, seconds: f64, outcomes: Vec<Outcome>, recording: &Recording) -> Self {
        let mut failures: Vec<String> =
            iris_checkers::check_all(recording).iter().map(ToString::to_string).collect();
        let (mut sent, mut acknowledged) = (0, std::collections::BTreeSet::new());
        for record in &recording.records {
            match record.fact {
                Fact::Send(SendFact::Invoke { .. }) => sent += 1,
                Fact::Send(SendFact::Ok { message, .. }) => _ = acknowledged.insert(message.index()),
                Fact::Send(SendFact::Fail { code, .. }) => {
                    failures.push(format!("a send was refused with code {code} at {} ms", record.t));
                }
                _ => {}
            }
        }
        if acknowledged.is_empty() {
            failures.push("no message was acknowledged, so the run proves nothing".to_owned());
        }
        Self { seed, seconds, outcomes, sent, acknowledged: acknowledged.len(), failures }
    }

    /// Fails if the run has failed. Times above their bounds count only with `strict_times`.
    pub(super) fn verdict(&self, strict_times: bool) -> Result<()> {
        ensure!(self.failures.is_empty(), "{} failures with seed {}", self.failures.len(), self.seed);
        let late = self.outcomes.iter().filter(|outcome| outcome.is_late()).count();
        ensure!(late == 0 || !strict_times, "the times of {late} faults are above their bounds");
        Ok(())
    }

    /// Returns the totals, the failures, and the longest times for each kind of fault.
    pub(super) fn summary(&self) -> String {
        let Self { seed, seconds: duration, outcomes, sent, acknowledged, failures } = self;
        let mut text = format!(
            "Seed {seed}: {} faults in {duration:.0} s. {USERS} clients sent {sent} messages; {acknowledged} were \
             acknowledged. Failures: {}.\n\n",
            outcomes.len(),
            failures.len()
        );
        // Writing to a string cannot fail.
        failures.iter().take(SHOWN).for_each(|failure| _ = writeln!(text, "- {failure}"));
        text += "\n| fault | count | noticed after | bound | longest send | bound | longest delivery | above a bound |\n";
        text += "|---|---|---|---|---|---|---|---|\n";
        let mut kinds: BTreeMap<Kind, Vec<&Outcome>> = BTreeMap::new();
        outcomes.iter().for_each(|outcome| kinds.entry(outcome.kind).or_default().push(outcome));
        for (kind, all) in kinds {
            let longest =
                |time: fn(&Outcome) -> Option<u64>| seconds(all.iter().filter_map(|one| time(one)).max());
            let _ = writeln!(
                text,
                "| {kind} | {} | {} | {} | {} | {} | {} | {} |",
                all.len(),
                longest(|one| one.noticed_ms),
                seconds(kind.notice_bound_ms()),
                longest(|one| Some(one.waits.answer_ms)),
                seconds(kind.pause_bound_ms()),
                longest(|one| Some(one.waits.delivery_ms)),
                all.iter().filter(|one| one.is_late()).count()
            );
        }
        text
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "# Chaos\n\n{}", self.summary())?;
        writeln!(
            f,
            "A core is *noticed* when both other cores call it failed, an edge or a cut when the other side has closed its\n\
             connections, and the primary when a core uses the next one. A *send* lasts until its acknowledgement, and a\n\
             *delivery* until the receiver shows the message.\n\n\
             | number | UTC | fault | where | noticed after | longest send | longest delivery | |\n\
             |---|---|---|---|---|---|---|---|"
        )?;
        (1..).zip(&self.outcomes).try_for_each(|(number, outcome)| writeln!(f, "{}", row(number, outcome)))
    }
}

/// Returns the line of a fault in the report's table.
pub(super) fn row(number: usize, outcome: &Outcome) -> String {
    let Outcome { kind, description, began_at, noticed_ms, waits, .. } = outcome;
    let second = began_at.0 / 1_000;
    format!(
        "| {number} | {:02}:{:02}:{:02} | {kind} | {description} | {} | {} | {} | {} |",
        second / 3_600 % 24,
        second / 60 % 60,
        second % 60,
        seconds(*noticed_ms),
        seconds(Some(waits.answer_ms)),
        seconds(Some(waits.delivery_ms)),
        if outcome.is_late() { "above a bound" } else { "" }
    )
}

fn seconds(milliseconds: Option<u64>) -> String {
    milliseconds.map_or_else(|| "-".to_owned(), |ms| format!("{}.{:03} s", ms / 1_000, ms % 1_000))
}

#[cfg(test)]
mod tests {
    use iris_types::{DeviceId, Target, UserId};

    use super::*;

    fn report(outcomes: Vec<Outcome>) -> Report {
        Report { seed: 1, seconds: 1.0, outcomes, sent: 1, acknowledged: 1, failures: Vec::new() }
    }

    #[test]
    fn acknowledged_message_that_its_receiver_never_gets_fails_the_run() -> Result<()> {
        let (mut recording, alice, bob) = (Recording::default(), UserId::new("alice")?, UserId::new("bob")?);
        let phone = DeviceId::new("phone")?;
        let (sender, receiver) = (recording.device(&alice, &phone), recording.device(&bob, &phone));
        let (message, to) = (recording.unnamed_message(), recording.user(&bob).into());
        let conversation = recording.conversation(Target::from(&bob).conversation(&alice));
        recording.push(1, sender, 0, Fact::Send(SendFact::Invoke { message, to, body: 1 }));
        recording.push(2, sender, 0, Fact::Send(SendFact::Ok { message, conversation, seq: 1, sent_at: 0 }));
        Report::new(1, 1.0, Vec::new(), &recording).verdict(true)?;
        recording.push(3, receiver, 0, Fact::InboxComplete);
        assert!(Report::new(1, 1.0, Vec::new(), &recording).verdict(false).is_err());
        Ok(())
    }

    #[test]
    fn time_above_its_bound_is_reported_and_fails_only_on_request() {
        let slow =
            Outcome { waits: Waits { answer_ms: 3_001, delivery_ms: 0 }, ..Outcome::new(Kind::KillEdge) };
        let unnoticed = Outcome { watched_ms: 9_000, ..Outcome::new(Kind::FreezeCore) };
        for outcome in [slow, unnoticed] {
            assert!(row(1, &outcome).contains("above a bound"));
            let report = report(vec![outcome]);
            assert!(report.verdict(false).is_ok() && report.verdict(true).is_err());
        }
        assert!(report(vec![Outcome::new(Kind::KillEdge)]).verdict(true).is_ok());
    }
}
