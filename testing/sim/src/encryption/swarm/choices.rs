//! Turns the switches of a seed into the choices of its world.

use std::ops::RangeInclusive;

use super::{Switch, Switches};
use crate::Options;
use crate::encryption::choices::Choices;
use crate::faults::Fault;

/// The switches that stand for faults of the server, the network and the devices. Each has a range for the average time in
/// milliseconds between two faults.
pub(super) const FAULTS: [(Switch, Fault, RangeInclusive<u64>); 14] = [
    (Switch::ServerCrashes, Fault::ServerCrash, 2_000..=10_000),
    (Switch::LinkCuts, Fault::LinkCut, 200..=3_000),
    (Switch::DeviceCrashes, Fault::DeviceCrash, 400..=3_000),
    (Switch::DiskErrors, Fault::DiskError, 2_000..=10_000),
    (Switch::FullDisks, Fault::DiskFull, 3_000..=8_000),
    (Switch::Drains, Fault::Drain, 2_000..=8_000),
    (Switch::WrongClocks, Fault::ClockJump, 500..=4_000),
    (Switch::Revocations, Fault::Revocation, 4_000..=12_000),
    (Switch::Days, Fault::Days, 4_000..=10_000),
    (Switch::VnodeMoves, Fault::VnodeMove, 300..=3_000),
    (Switch::MemberFaults, Fault::Member, 1_000..=6_000),
    (Switch::RegionCuts, Fault::CellCut, 1_000..=6_000),
    (Switch::HomeMoves, Fault::HomeMove, 300..=3_000),
    (Switch::RegionOutages, Fault::CellOutage, 4_000..=10_000),
];

/// Returns the choices of the devices.
pub(super) fn choices(seed: u64, switches: &Switches) -> Choices {
    let has = |switch| switches.has(switch);
    let prekeys = if has(Switch::ScarcePrekeys) { Switch::ScarcePrekeys.stream(seed).usize(..=1) } else { 4 };
    let crashes_per_mille = Switch::StoreCrashes.stream(seed).u16(5..=40);
    Choices {
        key_backup: !has(Switch::NoKeyBackup),
        late_per_cent: if has(Switch::LateSignIns) { 40 } else { 0 },
        prekeys,
        crashes_per_mille: if has(Switch::StoreCrashes) { crashes_per_mille } else { 0 },
        has_restore: has(Switch::Restores),
        has_content: true,
        swarm: Some(switches.clone()),
        ..Choices::default()
    }
}

/// Returns the choices of the server, the network and the faults.
pub(super) fn options(seed: u64, switches: &Switches) -> Options {
    let (mut options, mut random) = Options::draw_single(seed);
    options = Choices::scale_down(options, &mut random);
    options.traffic_ms *= 2;
    if switches.has(Switch::Cluster) {
        options = options.into_cluster(&mut Switch::Cluster.stream(seed));
    }
    if switches.has(Switch::Regions) {
        let regions = options.clone().into_cells(&mut Switch::Regions.stream(seed));
        let Options { traffic_ms, pace_ms, .. } = options;
        // A restored region needs the rows that former homes have kept.
        options = Options { cells: regions.cells.min(3), traffic_ms, pace_ms, keeps_homes: true, ..regions };
    }
    for (switch, fault, every_ms) in FAULTS {
        *options.every_ms(fault) = if switches.has(switch) { switch.stream(seed).u64(every_ms) } else { 0 };
    }
    if switches.has(Switch::Revocations) || !switches.has(Switch::WrongClocks) {
        options.cell_skew_ms = 0;
    }
    // Version 1 of the protocol has no attributes, and so no edits or deletions.
    Options { server_version_1: false, devices_version_1: false, ..options }
}
