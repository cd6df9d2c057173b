//! Calls about accounts, as far as the worker adds to the rules of the vnode.

use iris_store::Doubt;
use iris_store::memory::DoubtOutcome;
use iris_types::{DeviceId, Timestamp};
use iris_vnode::account::{
    AccountAnswer, AccountCall, AuditEntry, AuditId, AuditText, Credential, NewSession, Outcome,
    PasswordHash, SecretHash,
};
use iris_worker::{AdminCommand, WorkerLimits};

use crate::world::*;

/// Returns the answer to a call about anna, or `None` if it has to wait.
fn call(world: &mut World, call: AccountCall) -> Option<AccountAnswer> {
    world.admin.clear();
    world.revoke(AdminCommand::Account { user: user("anna"), call: Box::new(call) });
    world.admin.pop().map(|answer| answer.of_account_call())
}

#[test]
fn token_is_renewed_although_the_disk_is_full() {
    let mut world = World::new(1, WorkerLimits::default());
    let (link, secret) = (SecretHash([1; 32]), SecretHash([2; 32]));
    let password = PasswordHash { memory_kib: 8, passes: 1, salt: [1; 16], hash: [3; 32] };
    let session = NewSession { device: DeviceId::new("phone").unwrap(), secret, token: [4; 16] };
    call(&mut world, AccountCall::Invite { name: "Anna".parse().ok(), link });
    call(&mut world, AccountCall::UseLink { link, credential: Credential::Password(password), session });

    world.engine.doubt_next_append(DoubtOutcome::NotWritten, Doubt::NoSpace);
    let send = message(world.id(), "bob", "does not fit");
    let request = world.begin("alice", send);
    world.run();
    assert!(world.answer(request).is_none());
    let answer = call(&mut world, AccountCall::Renew { secret, device: None });
    assert!(matches!(answer, Some(AccountAnswer::Granted { .. })), "{answer:?}");
}

/// Writes entries of the audit log, each into a run of its own, until runs are merged. Returns the date of the oldest entry.
fn oldest_entry_after_merges(world: &mut World) -> u64 {
    for _ in 0..20 {
        let (id, [from, action, target, detail]) =
            (AuditId::new(Timestamp(world.now), [0; 10]), [""; 4].map(AuditText::new));
        let entry = AuditEntry { id, actor: None, from, action, target, detail, outcome: Outcome::Done };
        call(world, AccountCall::Record { entry });
        world.settle();
    }
    let (mut before, mut oldest) = (None, None);
    while let Some(AccountAnswer::Audit { entries }) = call(world, AccountCall::ReadAudit { before })
        && let Some(last) = entries.last()
    {
        (before, oldest) = (Some(last.id), Some(last.id.at().0));
    }
    oldest.unwrap()
}

#[test]
fn audit_log_keeps_entries_for_a_year() {
    let mut world = World::new(1, small());
    let first = oldest_entry_after_merges(&mut world);
    world.pass(365 * DAY);
    assert_eq!(oldest_entry_after_merges(&mut world), first);
    world.pass(3 * DAY);
    assert!(oldest_entry_after_merges(&mut world) > first + 364 * DAY);
}
