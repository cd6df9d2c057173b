//! Runs many seeds of the worlds with encryption.

use std::ops::Range;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};

use iris_types::planted::Bug;

use super::{Check, Report, Server, Totals, run};
use crate::campaign::in_threads;

/// Planted bugs, each with the server under which it shows and the check that has to detect it.
pub const BUGS: &[(Bug, Server, Check)] = &[
    (Bug::LocalKindTrusted, Server::Hostile, Check::E1),
    (Bug::FormerMemberKept, Server::Honest, Check::E2),
    (Bug::FormerDeviceKept, Server::Honest, Check::E2),
    (Bug::RootKeyKept, Server::Honest, Check::E2),
    (Bug::ExporterKept, Server::Honest, Check::E2),
    (Bug::RosterTrusted, Server::Hostile, Check::E2),
    (Bug::KeyEventNotValidated, Server::Hostile, Check::E1),
    (Bug::DeviceListReplaced, Server::Hostile, Check::E2),
    (Bug::RootKeysNotShared, Server::Honest, Check::E3),
    (Bug::MissingBoxIgnored, Server::Honest, Check::G1),
    (Bug::LostUserKeyUsed, Server::Honest, Check::E2),
    (Bug::TransactionSplit, Server::Honest, Check::E3),
    (Bug::InvitationSecretDropped, Server::Honest, Check::G2),
    (Bug::InvitationSecretKeptInUse, Server::Honest, Check::G2),
    (Bug::RetryEncryptedAnew, Server::Honest, Check::E4),
    (Bug::SenderKeyNotStored, Server::Honest, Check::E4),
    (Bug::LostReKeyApplied, Server::Honest, Check::E5),
    (Bug::PrekeyGivenTwice, Server::Honest, Check::E6),
    (Bug::PlainTextSent, Server::Honest, Check::E7),
    (Bug::SentBeforeRecoveryKey, Server::Honest, Check::G4),
    (Bug::LostMessageForgotten, Server::Honest, Check::G5),
    (Bug::RepeatedForNewReader, Server::Honest, Check::G5),
    (Bug::LostRemovalForgotten, Server::Honest, Check::G5),
    (Bug::SeenSeqsReused, Server::Honest, Check::G6),
    (Bug::SeenRemovalIgnored, Server::Honest, Check::G6),
    (Bug::EraNotBegun, Server::Honest, Check::Calm),
    (Bug::ListsNotRefreshed, Server::Honest, Check::G6),
    (Bug::MovesForgotten, Server::Honest, Check::E3),
    (Bug::TranscriptIgnored, Server::Hostile, Check::Alarm),
    (Bug::FirstAdmissionsTrusted, Server::Hostile, Check::E2),
    (Bug::RetiredDeviceMarked, Server::Honest, Check::G3),
    (Bug::LostDeviceUnmarked, Server::Honest, Check::G3),
    (Bug::ShownRemovalIgnored, Server::Hostile, Check::Alarm),
    (Bug::WithheldKeyEventIgnored, Server::Hostile, Check::Alarm),
    (Bug::StubSkipped, Server::Honest, Check::Calm),
    (Bug::DeletedStubUnexplained, Server::Honest, Check::T1),
];

/// Runs seeds, and returns their totals. Passes each seed that fails to `failed` at once, with its first problem.
pub fn seeds(
    seeds: Range<u64>,
    server: Server,
    bug: Option<Bug>,
    threads: usize,
    failed: impl Fn(u64, &str) + Sync,
) -> Totals {
    let (sum, next) = (Mutex::new(Totals::default()), AtomicU64::new(seeds.start));
    in_threads(threads, || {
        while let Some(seed) = Some(next.fetch_add(1, Ordering::Relaxed)).filter(|seed| *seed < seeds.end) {
            let Report { totals, problems, .. } = run(seed, server, bug, 0);
            sum.lock().unwrap_or_else(PoisonError::into_inner).add(&totals);
            problems.iter().take(1).for_each(|(check, text)| failed(seed, &format!("{check:?}: {text}")));
        }
    });
    sum.into_inner().unwrap_or_else(PoisonError::into_inner)
}

/// Returns the first seed from 1 on in which `check` detects a planted bug, and the problem.
#[must_use]
pub fn catch((bug, server, check): (Bug, Server, Check), seeds_max: u64) -> Option<(u64, String)> {
    (1..=seeds_max).find_map(|seed| {
        let mut problems = run(seed, server, Some(bug), 0).problems.into_iter();
        problems.find(|(found, _)| *found == check).map(|(_, text)| (seed, format!("{check:?}: {text}")))
    })
}
