//! The kinds of faults, their bounds, and their order in a run.

use std::fmt;

use clap::ValueEnum;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, ValueEnum)]
pub(super) enum Kind {
    /// SIGKILL of a core
    KillCore,
    /// SIGKILL of an edge
    KillEdge,
    /// The machine of a standby vanishes, with its Patroni and etcd
    KillStandby,
    /// The machine of the primary vanishes
    KillPrimary,
    /// SIGSTOP of a core for 1 to 60 s
    FreezeCore,
    /// SIGSTOP of an edge
    FreezeEdge,
    /// SIGTERM of a core
    StopCore,
    /// Packets between two cores are lost, in one direction or in both
    CutCores,
    /// Packets between an edge and a core are lost
    CutEdge,
    /// Packets between a core and all database servers are lost
    CutDatabase,
    /// The wall clock of a core jumps by up to 45 s, and back
    StepClock,
    /// The disk of the primary is full
    FillDisk,
    /// SIGKILL of all processes, which then start at the same time
    RestartAll,
    /// The standbys get nothing for 2 s, then all machines vanish. The primary returns only after a fail-over
    Blackout,
    /// The same, but `synchronous_standby_names` is emptied while the standbys get nothing
    DropStandbys,
    /// A fourth core joins, gets its vnodes, and leaves
    Join,
}

/// The faults of one round, each with its frequency. Those that take long are rare.
const ROUND: [(Kind, usize); 16] = [
    (Kind::KillCore, 6),
    (Kind::KillEdge, 6),
    (Kind::KillStandby, 3),
    (Kind::KillPrimary, 2),
    (Kind::FreezeCore, 5),
    (Kind::FreezeEdge, 2),
    (Kind::StopCore, 3),
    (Kind::CutCores, 4),
    (Kind::CutEdge, 4),
    (Kind::CutDatabase, 3),
    (Kind::StepClock, 2),
    (Kind::FillDisk, 1),
    (Kind::RestartAll, 1),
    (Kind::Blackout, 1),
    (Kind::DropStandbys, 1),
    (Kind::Join, 1),
];
/// Duration of the first freeze of a core in a drawn run.
const LONGEST_FREEZE_S: u64 = 60;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Fault {
    pub(super) kind: Kind,
    /// Duration of a fault that does not last until the others have taken over.
    pub(super) seconds: u64,
    /// Seed for the choice of victims and directions.
    pub(super) seed: u64,
}

impl Kind {
    /// Returns the time within which the other nodes should notice the fault, if there is a requirement.
    pub(super) const fn notice_bound_ms(self) -> Option<u64> {
        match self {
            Self::KillCore | Self::KillEdge => Some(5_000),
            Self::FreezeCore | Self::FreezeEdge => Some(8_000),
            _ => None,
        }
    }

    /// Returns the longest time for which a send should wait, if there is a requirement.
    pub(super) const fn pause_bound_ms(self) -> Option<u64> {
        match self {
            Self::KillCore | Self::FreezeCore => Some(15_000),
            Self::KillEdge => Some(3_000),
            Self::KillPrimary => Some(30_000),
            Self::Join => Some(1_000),
            _ => None,
        }
    }
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.to_possible_value().ok_or(fmt::Error)?.get_name())
    }
}

/// Returns an endless series of faults: shuffled rounds, or the kinds in `only` if there are any.
pub(super) fn faults(seed: u64, only: &[Kind]) -> impl Iterator<Item = Fault> {
    let (mut random, mut has_frozen) = (fastrand::Rng::with_seed(seed), !only.is_empty());
    let round = move || {
        let mut kinds = only.to_vec();
        if kinds.is_empty() {
            kinds.extend(ROUND.iter().flat_map(|(kind, count)| std::iter::repeat_n(*kind, *count)));
            random.shuffle(&mut kinds);
        }
        let fault = |kind| {
            // Most durations are near the time-outs of the nodes, where mistakes are most likely.
            let seconds = match kind {
                Kind::FreezeCore if !std::mem::replace(&mut has_frozen, true) => LONGEST_FREEZE_S,
                Kind::FreezeCore if random.u8(..8) == 0 => random.u64(1..=LONGEST_FREEZE_S),
                Kind::FreezeCore | Kind::FreezeEdge | Kind::CutDatabase => random.u64(1..=16),
                _ => random.u64(3..=8),
            };
            Fault { kind, seconds, seed: random.u64(..) }
        };
        kinds.into_iter().map(fault).collect::<Vec<_>>()
    };
    std::iter::repeat_with(round).flatten()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_round_has_every_kind_and_the_longest_freeze_and_follows_from_its_seed() {
        let round =
            |seed| faults(seed, &[]).take(ROUND.iter().map(|(_, count)| count).sum()).collect::<Vec<_>>();
        assert!(Kind::value_variants().iter().all(|kind| round(1).iter().any(|fault| fault.kind == *kind)));
        assert!(round(1).iter().any(|fault| (fault.kind, fault.seconds) == (Kind::FreezeCore, 60)));
        assert!(round(1) == round(1) && round(1) != round(2));
    }
}
