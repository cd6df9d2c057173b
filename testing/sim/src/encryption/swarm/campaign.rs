//! Runs many seeds of the swarm, counts the pairs of switches that have acted together, and shrinks failures.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};

use clap::ValueEnum;
use iris_types::planted::Bug;

use super::{Switch, Switches, run};
use crate::campaign::in_threads;
use crate::encryption::{Check, Report, Totals};

/// Planted bugs, each with the check that has to detect it, and the switches without which it cannot act.
pub const BUGS: &[(Bug, Check, &[Switch])] = &[
    (Bug::StubSkipped, Check::Calm, &[Switch::Deletions]),
    (Bug::DeletedStubUnexplained, Check::T1, &[Switch::Deletions]),
    (Bug::LostEditUndone, Check::I3, &[Switch::Content, Switch::LostDevices]),
    (Bug::DateOfLossIgnored, Check::I3, &[Switch::DatedLosses]),
    (Bug::FloorNotInherited, Check::I1, &[Switch::TakeOvers, Switch::OpenHistory]),
    (Bug::EarlierMessageEdited, Check::I1, &[Switch::TakeOvers]),
    (Bug::EarlierMessageRemoved, Check::I1, &[Switch::TakeOvers]),
    (Bug::HistoryNotBoxed, Check::I2, &[Switch::Agreements]),
    (Bug::TakeBackNotTried, Check::I4, &[Switch::Deletions, Switch::MemberChanges]),
    (Bug::UndeliveredForgotten, Check::I6, &[Switch::FreshStarts]),
    (Bug::OpenedByNewIdentity, Check::O1, &[Switch::OpenGroups, Switch::TakeOvers]),
    (Bug::StrangerJoins, Check::O2, &[Switch::OpenGroups]),
    (Bug::PinOutlivesMessage, Check::O4, &[Switch::Pins, Switch::Deletions]),
    (Bug::JoinerNotBoxed, Check::O3, &[Switch::OpenGroups]),
];

/// The seeds to run, and the way to run them.
pub struct Campaign {
    pub seeds: Range<u64>,
    /// The switches of every seed. If there are none, each seed draws its own.
    pub switches: Option<Switches>,
    /// The switches that every seed has beside those that it draws.
    pub with: Vec<Switch>,
    /// The switches that no seed draws.
    pub without: Vec<Switch>,
    pub bug: Option<Bug>,
    pub threads: usize,
}

/// Result of a campaign.
#[derive(Default)]
pub struct Summary {
    pub totals: Totals,
    /// The pairs of switches that have acted in one run. A switch also forms a pair with itself.
    pairs: BTreeSet<(Switch, Switch)>,
}

impl Campaign {
    #[must_use]
    pub fn switches_of(&self, seed: u64) -> Switches {
        let drawn = self.switches.clone().unwrap_or_else(|| Switches::draw(seed, &self.without));
        self.with.iter().fold(drawn, |switches, switch| switches.with(*switch))
    }

    /// Runs the seeds. Passes each that fails to `failed` at once.
    pub fn run(&self, failed: impl Fn(u64, &Report) + Sync) -> Summary {
        let summary = Mutex::new(Summary::default());
        let next = AtomicU64::new(self.seeds.start);
        in_threads(self.threads, || {
            while let Some(seed) =
                Some(next.fetch_add(1, Ordering::Relaxed)).filter(|it| self.seeds.contains(it))
            {
                let report = run(seed, &self.switches_of(seed), self.bug, 0);
                summary.lock().unwrap_or_else(PoisonError::into_inner).add(&report);
                if !report.problems.is_empty() {
                    failed(seed, &report);
                }
            }
        });
        summary.into_inner().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the first seed in which `check` detects the planted bug, and the problem. Each seed has the `needed` switches.
    #[must_use]
    pub fn catch(&self, bug: Bug, check: Check, needed: &[Switch]) -> Option<(u64, String)> {
        self.seeds.clone().find_map(|seed| {
            let switches = needed.iter().fold(self.switches_of(seed), |all, switch| all.with(*switch));
            let mut problems = run(seed, &switches, Some(bug), 0).problems.into_iter();
            problems.find(|(found, _)| *found == check).map(|(_, text)| (seed, text))
        })
    }

    /// Turns off one switch after the other, as long as `check` still fails for the seed. Returns those that are left.
    #[must_use]
    pub fn shrink(&self, seed: u64, check: Check) -> Switches {
        let fails = |switches: &Switches| {
            run(seed, switches, self.bug, 0).problems.iter().any(|(found, _)| *found == check)
        };
        let mut kept = self.switches_of(seed);
        for switch in Switch::value_variants().iter().rev() {
            let fewer = kept.without(*switch);
            if fewer != kept && fails(&fewer) {
                kept = fewer;
            }
        }
        kept
    }

    /// Returns the pairs of switches that could have acted together in this campaign, and have not.
    #[must_use]
    pub fn missed_pairs(&self, summary: &Summary) -> Vec<(Switch, Switch)> {
        let is_drawn = |switch: &Switch| switch.is_possible_without(&self.without);
        let drawn = Vec::from_iter(Switch::value_variants().iter().copied().filter(is_drawn));
        let pairs = pairs_of(&drawn).filter(|(one, other)| one.fits(*other));
        pairs.filter(|pair| !summary.pairs.contains(pair)).collect()
    }
}

impl Summary {
    fn add(&mut self, report: &Report) {
        self.totals.add(&report.totals);
        self.pairs.extend(pairs_of(&Vec::from_iter(report.acted.iter().copied())));
    }
}

/// Returns each pair of these ascending switches once.
fn pairs_of(switches: &[Switch]) -> impl Iterator<Item = (Switch, Switch)> {
    let with_later = |(at, one): (usize, &Switch)| {
        let one = *one;
        switches[at..].iter().map(move |other| (one, *other))
    };
    switches.iter().enumerate().flat_map(with_later)
}
