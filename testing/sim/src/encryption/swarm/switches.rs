//! The features and faults that a seed turns on or off.

use std::collections::BTreeSet;
use std::fmt;

use clap::ValueEnum;

/// A feature or a fault of the swarm.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, ValueEnum)]
pub enum Switch {
    /// Users reply, edit and react.
    Content,
    /// Authors and the admins of groups delete messages.
    Deletions,
    /// Users pin messages, and unpin them.
    Pins,
    /// Users create groups.
    Groups,
    /// Users add, invite and remove members, and leave.
    MemberChanges,
    /// Most groups show their history to new members.
    OpenHistory,
    /// Admins open and close groups, and share their history. Colleagues join by themselves.
    OpenGroups,
    /// Some users sign in after others have written to them.
    LateSignIns,
    /// A user gets another device.
    NewDevices,
    /// A user removes a device as no longer used.
    SignOuts,
    /// A user removes a device as lost.
    LostDevices,
    /// A user says until when they had a lost device.
    DatedLosses,
    /// A device loses its storage, and is approved again.
    Reinstalls,
    /// A device goes on from an older copy of its storage.
    Copies,
    /// A user loses all devices, and signs in with the recovery key.
    Wipes,
    /// A user resets the identity on a device that has the history.
    Resets,
    /// A user loses all devices and the recovery key, and starts over.
    FreshStarts,
    /// Somebody else starts over as a user, and reaches for the past with a changed client.
    TakeOvers,
    /// Members give the earlier messages back to whoever has started over.
    Agreements,
    /// Devices leave so few one-time prekeys at the server that they run out.
    ScarcePrekeys,
    /// A setting: no user has a key backup.
    NoKeyBackup,
    /// A thief copies the keys of a device.
    Thefts,
    /// The server is restored from a backup.
    Restores,
    /// The server is a cluster.
    Cluster,
    /// The server has several regions.
    Regions,
    /// Users move between regions.
    HomeMoves,
    /// Vnodes move between the members of a cluster.
    VnodeMoves,
    /// The server loses power, or is killed.
    ServerCrashes,
    /// The server stops in good order, and starts again.
    Drains,
    /// A member of the cluster dies, freezes or is cut off.
    MemberFaults,
    /// The links between regions are cut.
    RegionCuts,
    /// A whole region is down.
    RegionOutages,
    /// A call to the server's disk fails.
    DiskErrors,
    /// The server's disk is full.
    FullDisks,
    /// A connection of a device is cut.
    LinkCuts,
    /// An application crashes at any time.
    DeviceCrashes,
    /// An application crashes just before or after it has stored something.
    StoreCrashes,
    /// The clock of a device or of the server is wrong.
    WrongClocks,
    /// Days or weeks pass, so that data expires.
    Days,
    /// The operator revokes the tokens of a user.
    Revocations,
}

impl Switch {
    /// Returns the switches without which this one has nothing to act on.
    const fn needs(self) -> &'static [Self] {
        match self {
            Self::MemberChanges | Self::OpenHistory => &[Self::Groups],
            Self::OpenGroups => &[Self::Groups, Self::MemberChanges],
            Self::DatedLosses => &[Self::LostDevices],
            Self::Agreements => &[Self::FreshStarts],
            Self::Thefts => &[Self::NoKeyBackup],
            Self::VnodeMoves | Self::MemberFaults | Self::Regions => &[Self::Cluster],
            Self::HomeMoves | Self::RegionCuts | Self::RegionOutages => &[Self::Cluster, Self::Regions],
            _ => &[],
        }
    }

    /// Returns the switches that this one turns off.
    const fn excludes(self) -> &'static [Self] {
        match self {
            // A device without a key backup reads only what is written after its approval, so no promise is left to check.
            Self::NoKeyBackup => &[
                Self::LateSignIns,
                Self::NewDevices,
                Self::SignOuts,
                Self::LostDevices,
                Self::DatedLosses,
                Self::Reinstalls,
                Self::Copies,
                Self::Wipes,
                Self::Resets,
                Self::FreshStarts,
                Self::TakeOvers,
                Self::Agreements,
                Self::Days,
            ],
            // A cluster stops member by member.
            Self::Cluster => &[Self::Drains],
            // The simulated back-end dates its tokens by the true time.
            Self::Revocations => &[Self::WrongClocks, Self::Days],
            _ => &[],
        }
    }

    /// Returns `true` if a seed can have both switches.
    pub(super) fn fits(self, other: Self) -> bool {
        let both = self.needs().iter().chain(other.needs()).copied().chain([self, other]).collect();
        let both = Switches::new(both);
        both.has(self) && both.has(other)
    }

    /// Returns `true` if a seed can have this switch although it lacks all of `missing`.
    pub(super) fn is_possible_without(self, missing: &[Self]) -> bool {
        !self.needs().iter().chain([&self]).any(|switch| missing.contains(switch))
    }

    /// Returns the random numbers of this switch in the world of a seed. They do not depend on the other switches.
    pub(super) fn stream(self, seed: u64) -> fastrand::Rng {
        let mix = |state: u64, byte: u8| (state ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
        let name = self.to_string().bytes().fold(0xcbf2_9ce4_8422_2325, mix);
        fastrand::Rng::with_seed(fastrand::Rng::with_seed(seed).u64(..) ^ name)
    }
}

impl fmt::Display for Switch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.to_possible_value().map_or(Ok(()), |value| f.write_str(value.get_name()))
    }
}

/// The switches that are on in one world. Each has all that it needs, and none excludes another.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Switches(BTreeSet<Switch>);

impl Switches {
    /// Returns those of the `wanted` switches that fit together.
    #[must_use]
    pub fn new(wanted: BTreeSet<Switch>) -> Self {
        let is_excluded = |switch: &Switch| wanted.iter().any(|other| other.excludes().contains(switch));
        let fits = |switch: &&Switch| {
            !is_excluded(switch) && switch.needs().iter().all(|needed| wanted.contains(needed))
        };
        Self(wanted.iter().filter(fits).copied().collect())
    }

    /// Turns each switch on by a chance that depends on the seed, so that some worlds are quiet and some have nearly
    /// everything. Half of the seeds keep all default settings.
    #[must_use]
    pub fn draw(seed: u64, without: &[Switch]) -> Self {
        let mut random = fastrand::Rng::with_seed(seed ^ 0x7377_6974_6368_6573);
        let per_cent = random.u8(10..=80);
        let keeps_defaults = random.bool();
        let chance = |switch: Switch| match switch {
            Switch::NoKeyBackup if keeps_defaults => 0,
            // These two turn many others off.
            Switch::NoKeyBackup | Switch::Revocations => per_cent / 2,
            _ => per_cent,
        };
        let is_on = |switch: &Switch| switch.stream(!seed).u8(..100) < chance(*switch);
        let allowed = Switch::value_variants().iter().copied().filter(|switch| !without.contains(switch));
        Self::new(allowed.filter(is_on).collect())
    }

    #[must_use]
    pub fn has(&self, switch: Switch) -> bool {
        self.0.contains(&switch)
    }

    pub fn iter(&self) -> impl Iterator<Item = Switch> {
        self.0.iter().copied()
    }

    /// Returns these switches with one more and all that it needs, and without those that turn it off.
    #[must_use]
    pub fn with(&self, switch: Switch) -> Self {
        let fitting = self.iter().filter(|other| other.fits(switch));
        Self::new(fitting.chain(switch.needs().iter().copied()).chain([switch]).collect())
    }

    /// Returns these switches without one, and without those that need it.
    #[must_use]
    pub fn without(&self, switch: Switch) -> Self {
        Self::new(self.iter().filter(|other| *other != switch).collect())
    }
}

/// Writes the switches as the flag `--switches` takes them.
impl fmt::Display for Switches {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.iter().map(|switch| switch.to_string()).collect::<Vec<_>>().join(","))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seeds_have_exactly_the_pairs_of_switches_that_fit() {
        let worlds = Vec::from_iter((1..=1_000).map(|seed| Switches::draw(seed, &[])));
        for one in Switch::value_variants() {
            for other in Switch::value_variants() {
                let occurs = worlds.iter().any(|world| world.has(*one) && world.has(*other));
                assert_eq!(occurs, one.fits(*other), "{one} and {other}");
            }
        }
    }

    #[test]
    fn switch_that_is_left_out_takes_only_those_with_it_that_need_it() {
        for seed in 1..=100 {
            let all = Switches::draw(seed, &[]);
            assert_eq!(Switches::draw(seed, &[Switch::Groups]), all.without(Switch::Groups));
            assert!(!all.without(Switch::Groups).has(Switch::OpenHistory));
        }
    }
}
