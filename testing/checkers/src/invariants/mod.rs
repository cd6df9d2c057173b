//! The checkers. Each file checks one invariant, which its first comment describes. Its tests contain unusual but valid
//! recordings, and recordings with violations.

mod acked_loss;
mod authorization;
mod blocking;
mod bounds;
mod common_order;
mod confidentiality;
mod conservation;
mod dedup;
mod density;
mod divergence;
mod double_shown;
mod durable_before_leaving;
mod final_receipts;
mod group_changes;
mod group_delivery;
mod liveness;
mod membership;
mod nonce;
mod one_writer;
mod phantom;
mod presence;
mod read_only;
mod real_time_order;
mod receipts;
mod reply_order;
mod revoked_device;
mod sender_order;
mod session;
mod shown_receipts;
mod silent_deletion;
mod skew;
mod sync_from_zero;
mod unread;

use crate::index::Index;
use crate::recording::Recording;
use crate::violation::{Findings, Invariant, Violation};

/// Returns the violations of all invariants, at most ten each, in the order of [`Invariant::ALL`].
#[must_use]
pub fn check_all(recording: &Recording) -> Vec<Violation> {
    let index = Index::of(recording);
    Invariant::ALL.iter().flat_map(|invariant| run(&index, *invariant)).collect()
}

/// Returns up to ten violations of one invariant.
#[must_use]
pub fn check(recording: &Recording, invariant: Invariant) -> Vec<Violation> {
    run(&Index::of(recording), invariant)
}

fn run(index: &Index<'_>, invariant: Invariant) -> Vec<Violation> {
    let mut findings = Findings::of(invariant);
    checker(invariant)(index, &mut findings);
    findings.into_list()
}

fn checker(invariant: Invariant) -> fn(&Index<'_>, &mut Findings) {
    match invariant {
        Invariant::AckedLoss => acked_loss::check,
        Invariant::Phantom => phantom::check,
        Invariant::DoubleShown => double_shown::check,
        Invariant::Divergence => divergence::check,
        Invariant::Density => density::check,
        Invariant::CommonOrder => common_order::check,
        Invariant::SenderOrder => sender_order::check,
        Invariant::ReplyOrder => reply_order::check,
        Invariant::RealTimeOrder => real_time_order::check,
        Invariant::Session => session::check,
        Invariant::SyncFromZero => sync_from_zero::check,
        Invariant::Dedup => dedup::check,
        Invariant::Receipts => receipts::check,
        Invariant::DurableBeforeLeaving => durable_before_leaving::check,
        Invariant::OneWriter => one_writer::check,
        Invariant::Authorization => authorization::check,
        Invariant::Nonce => nonce::check,
        Invariant::Confidentiality => confidentiality::check,
        Invariant::Conservation => conservation::check,
        Invariant::Bounds => bounds::check,
        Invariant::SilentDeletion => silent_deletion::check,
        Invariant::Liveness => liveness::check,
        Invariant::Skew => skew::check,
        Invariant::ReadOnly => read_only::check,
        Invariant::RevokedDevice => revoked_device::check,
        Invariant::GroupChanges => group_changes::check,
        Invariant::Membership => membership::check,
        Invariant::GroupDelivery => group_delivery::check,
        Invariant::ShownReceipts => shown_receipts::check,
        Invariant::FinalReceipts => final_receipts::check,
        Invariant::Unread => unread::check,
        Invariant::Blocking => blocking::check,
        Invariant::Presence => presence::check,
    }
}
