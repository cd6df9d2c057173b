//! Keeps revocations in force across a restore. A running server records each revocation in its backup directories
//! (`recorder.rs`). A restore copies those that are newer than the backup into registers. They are applied again
//! ("repeated") before a server accepts clients.
//!
//! Deletions, horizons, the retention and changes of devices take the same way, but have registers of their own.

use std::collections::BTreeSet;
use std::ffi::OsStr;
use std::os::unix::ffi::OsStrExt as _;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use bytes::Bytes;
use iris_admin::management::{finish_erasure, list};
use iris_core_runtime::{Core, DEVICE_CHANGES_TO_REPEAT, REVOCATIONS_TO_REPEAT, registers_to_repeat};
use iris_server_files::{date, wall};
use iris_server_limits::{
    BACKUP_DIRECTORIES_MAX, RESTORED_DELETIONS_MAX, REVOCATIONS_PER_REGISTER_MAX, REVOCATIONS_REPEAT_MS_MAX,
};
use iris_store::{Change, Compared, Engine};
use iris_types::UserId;
use iris_worker::account::AccountRefusal;
use iris_worker::{AdminAnswer, Generation, Horizon, Revocation, Revoked, StoredClock};
use tokio::sync::oneshot;

use super::upgrade_files::is_beside_data;
use super::{device_changes, retention};
use crate::core_operator::CoreOperator;

/// Key of the register that lists the backup directories in which revocations are recorded. The most recently used path
/// comes first, and zero bytes separate the paths.
const DIRECTORIES: &str = "backups";
/// The same register in a database. It has its own key, because an import from files brings the directories of another machine.
const DIRECTORIES_OF_A_DATABASE: &str = "database-backups";

const fn key_of_directories(data: Option<&Path>) -> &'static str {
    if data.is_some() { DIRECTORIES } else { DIRECTORIES_OF_A_DATABASE }
}

/// Returns the directories in which the server with the data directory `data` records revocations.
pub(crate) fn directories(engine: &Engine, data: Option<&Path>) -> Result<Vec<PathBuf>> {
    // A read with proof would wait for the standbys of a database.
    let key = key_of_directories(data);
    let found = engine.registers.peek(key)?.into_iter().find(|(found, _)| found == key);
    let bytes = found.map(|(_, value)| value.bytes).unwrap_or_default();
    let paths = bytes.split(|byte| *byte == 0).filter(|path| !path.is_empty());
    let paths = paths.map(|path| PathBuf::from(OsStr::from_bytes(path)));
    // Any other directory that is missing may be on a disk that is away, which has to be reported.
    Ok(paths.filter(|path| !data.is_some_and(|data| is_beside_data(path, data)) || path.exists()).collect())
}

/// Makes the server record later revocations in a directory of backups. Its path has to be absolute. `data` is the
/// data directory, if there is one.
pub(super) fn record_in(engine: &Engine, data: Option<&Path>, directory: &Path) -> Result<()> {
    loop {
        let stored = engine.registers.read(key_of_directories(data))?;
        let others = directories(engine, data)?;
        let all = std::iter::once(directory)
            .chain(others.iter().map(PathBuf::as_path).filter(|one| *one != directory));
        let paths: Vec<&[u8]> =
            all.take(BACKUP_DIRECTORIES_MAX).map(|path| path.as_os_str().as_bytes()).collect();
        let bytes = Bytes::from(paths.join(&0));
        if stored.as_ref().is_some_and(|stored| stored.bytes == bytes) {
            return Ok(());
        }
        let change = Change {
            key: key_of_directories(data).to_owned(),
            expected: stored.map(|value| value.version),
            bytes,
        };
        // After a conflict with another backup, the next round adds to its list.
        if engine.registers.compare_and_set(&[change])? == Compared::Set {
            return Ok(());
        }
    }
}

/// Stores revocations made after the restored backup in new registers, so that the next start applies them again.
/// Revocations stored earlier are kept. No core may run.
pub(super) fn store(engine: &Engine, records: &[Revocation]) -> Result<()> {
    let served = StoredClock::read(engine)?.map(|(stored, _)| stored.generation).unwrap_or_default();
    let needed: Vec<Revocation> =
        records.iter().filter(|record| !is_superseded(record, served)).cloned().collect();
    add_registers(
        engine,
        DEVICE_CHANGES_TO_REPEAT,
        device_changes::in_order(&needed).chunks(device_changes::PER_REGISTER),
    )?;
    let others = needed.into_iter().filter(|record| !record.revoked.is_change_of_devices());
    let (revocations, removals): (Vec<_>, Vec<_>) =
        others.partition(|record| record.revoked.is_known_to_0_3());
    describe(&removals);
    retention::store(engine, &removals)?;
    iris_worker::store_restored(engine, &removals)?;
    add_registers(engine, REVOCATIONS_TO_REPEAT, revocations.chunks(REVOCATIONS_PER_REGISTER_MAX))
}

fn add_registers<'a>(
    engine: &Engine,
    prefix: &str,
    parts: impl Iterator<Item = &'a [Revocation]>,
) -> Result<()> {
    let first = engine.registers.scan(prefix)?.len();
    for (number, part) in (first..).zip(parts) {
        let bytes = Revocation::encode_all(part);
        set(engine, Change { key: format!("{prefix}{number:06}"), expected: None, bytes })?;
    }
    Ok(())
}

/// Returns `true` for a record about the retention or a device list from before the generation `served`. The restore that began
/// that generation has dealt with it, and it must not meet the settings, messages and identities that came later.
fn is_superseded(record: &Revocation, served: Generation) -> bool {
    match record.revoked {
        Revoked::Keys(ref write) => write.generation < served.0,
        Revoked::Retention { epoch, .. } | Revoked::Purged(Horizon { epoch, .. }) => {
            epoch.generation() < served.0
        }
        _ => false,
    }
}

/// Tells the operator which messages of the backup go again, and if some deletions are not repeated.
fn describe(removals: &[Revocation]) {
    let horizons = removals.iter().filter_map(|record| match record.revoked {
        Revoked::Purged(horizon) if record.at <= wall() => Some(horizon.before),
        _ => None,
    });
    if let Some(before) = horizons.max() {
        tracing::warn!(
            "a retention had purged messages from before {}, and they are deleted again\n  if that was a mistake, restore a backup \
             with --bring-back-purged",
            date(before)
        );
    }
    let excess = removals.len().saturating_sub(RESTORED_DELETIONS_MAX);
    if excess > 0 {
        tracing::warn!(
            "too many deletions are recorded, so up to {excess} of the oldest are not repeated: prefer a newer backup"
        );
    }
}

/// Returns `true` if a restore has stored revocations that the server still has to apply again.
pub(crate) fn has_revocations_to_repeat(engine: &Engine) -> Result<bool> {
    let none = Revocation::encode_all(&[]);
    let registers = registers_to_repeat(engine)?;
    Ok(registers.iter().any(|(_, value)| value.bytes != none) || retention::is_pending(engine)?)
}

/// Applies again the revocations that a restore has undone. The server calls this at startup, once the core is ready
/// and before it serves clients. Revocations refused with `data_corrupt` stay stored for the next call, which follows a
/// repair, the lifting of an isolation, or a restart. Until then the core refuses their users.
pub(crate) async fn repeat_revocations(engine: &Engine, core: &Core) -> Result<()> {
    let operator = CoreOperator(core);
    let mut released = BTreeSet::new();
    let mut has_repeated = false;
    for (key, value) in registers_to_repeat(engine)? {
        let all =
            Revocation::decode_all(value.bytes).with_context(|| format!("cannot read the register {key}"))?;
        let ask = |revocation: &Revocation| {
            let (sender, receiver) = oneshot::channel();
            // If the start has failed meanwhile, nobody receives the answer.
            core.repeat_revocation(revocation.clone(), Box::new(move |answer| drop(sender.send(answer))));
            receiver
        };
        let (answers, mut left): (Vec<_>, Vec<Revocation>) = (all.iter().map(ask).collect(), Vec::new());
        for (revocation, answer) in all.iter().zip(answers) {
            // A worker that stops for good, for example because the disk is full, answers nothing.
            let answer = tokio::time::timeout(Duration::from_millis(REVOCATIONS_REPEAT_MS_MAX), answer).await;
            let advice = "cannot store a revocation from before the restore: check the disk, and start again";
            match answer.context(advice)?.context(advice)? {
                AdminAnswer::Done
                | AdminAnswer::Devices(_)
                | AdminAnswer::Home(_)
                | AdminAnswer::Sent { .. }
                | AdminAnswer::Account(_)
                | AdminAnswer::Groups { .. } => {}
                AdminAnswer::Refused(refusal) if refusal.code == iris_types::ErrorCode::DataCorrupt => {
                    warn_of_damage(revocation);
                    left.push(revocation.clone());
                }
                AdminAnswer::Refused(refusal) => {
                    bail!(
                        "cannot repeat a revocation from before the restore ({refusal}): start the server again"
                    )
                }
            }
        }
        let is_erasure = |one: &&Revocation| one.revoked == Revoked::Erased && !left.contains(one);
        for Revocation { user, .. } in all.iter().filter(is_erasure) {
            // The user is locked out already, so a damaged group must not prevent the start.
            let finished = tokio::time::timeout(
                Duration::from_millis(REVOCATIONS_REPEAT_MS_MAX),
                finish_erasure(&operator, user),
            );
            if !matches!(finished.await, Ok(Ok(()))) {
                tracing::warn!(%user, "an erased user may be in the directory or in groups: repeat `iris admin erase`");
            }
        }
        let releases = all.iter().filter(|one| one.revoked == Revoked::Manager && !left.contains(one));
        released.extend(releases.map(|one| one.user.clone()));
        if left != all {
            has_repeated = true;
            let kind =
                if key.starts_with(DEVICE_CHANGES_TO_REPEAT) { "changes of devices" } else { "revocations" };
            tracing::info!("repeated {} {kind} that the restore had undone", all.len() - left.len());
            set(engine, Change { key, expected: Some(value.version), bytes: Revocation::encode_all(&left) })?;
        }
    }
    if has_repeated {
        end_refusals(core).await;
    }
    list_released(core, &released).await;
    retention::repeat(engine, &operator).await
}

fn warn_of_damage(revocation: &Revocation) {
    if let Revoked::Hook { group, .. } = &revocation.revoked {
        tracing::error!(%group, "the removal of a webhook waits until its group's data are repaired; all webhooks are refused until `iris repair` or a restart repeats it");
    } else if let Revoked::OpenGroup(group) = &revocation.revoked {
        tracing::error!(%group, "the closing of a group waits until its data are repaired; all webhooks are refused until `iris repair` or a restart repeats it");
    } else {
        tracing::error!(user = %revocation.user, "a revocation waits until the user's data are repaired; the user is refused until `iris repair` or a restart repeats it");
    }
}

/// Makes the core notice at once which users it can serve again. If this fails, its next regular look does.
async fn end_refusals(core: &Core) {
    let (sender, receiver) = oneshot::channel();
    core.read_isolations(Box::new(move |answer| drop(sender.send(answer))));
    let _ = tokio::time::timeout(Duration::from_millis(REVOCATIONS_REPEAT_MS_MAX), receiver).await;
}

/// Adds users to the directory whose management by a bot has ended, because the bot may have kept them out of it. Their
/// revocations have to be removed from the registers first, because the core refuses the users until then.
async fn list_released(core: &Core, users: &BTreeSet<UserId>) {
    let limit = Duration::from_millis(REVOCATIONS_REPEAT_MS_MAX);
    let operator = CoreOperator(core);
    for user in users {
        let listed = tokio::time::timeout(limit, list(&operator, user)).await;
        if !matches!(listed, Ok(Ok(()) | Err(AccountRefusal::NoAccount | AccountRefusal::Erased))) {
            tracing::warn!(%user, "a bot's former user may be missing from the directory: `iris admin rename` adds the user");
        }
    }
}

fn set(engine: &Engine, change: Change) -> Result<()> {
    match engine.registers.compare_and_set(&[change])? {
        Compared::Set => Ok(()),
        Compared::Conflict { key, .. } => bail!("another process has changed {key}"),
    }
}

#[cfg(test)]
mod tests {
    use iris_types::{Epoch, VnodeId};

    use super::*;

    #[test]
    fn retention_and_horizon_of_an_earlier_generation_are_not_repeated_but_its_deletions_are() {
        let deletion = crate::backup::frequent_records::tests::deletion();
        let epoch = Epoch(1 << Epoch::COUNT_BITS);
        let horizon = Horizon { vnode: VnodeId(0), epoch, before: deletion.at };
        let records = [
            Revoked::Retention { days: None, epoch, number: 0 },
            Revoked::Purged(horizon),
            deletion.revoked.clone(),
        ]
        .map(|revoked| Revocation { revoked, ..deletion.clone() });
        for (served, expected) in [(0, [false; 3]), (1, [false; 3]), (2, [true, true, false])] {
            assert_eq!(records.each_ref().map(|record| is_superseded(record, Generation(served))), expected);
        }
    }
}
