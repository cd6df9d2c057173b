//! Calls about accounts, as far as the worker adds to the rules of the vnode.

use iris_server_limits::DIRECTORY_PAGE_ENTRIES_MAX;
use iris_store::Doubt;
use iris_store::memory::DoubtOutcome;
use iris_types::{DeviceId, Timestamp};
use iris_vnode::account::{
    AccountAnswer, AccountCall, AuditEntry, AuditId, AuditText, Credential, DirectoryEntry, NewSession,
    Outcome, PasswordHash, SecretHash,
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

#[test]
fn erasure_empties_the_inbox_and_leaves_the_conversation() {
    let mut world = World::new(2, small());
    world.send("bob", "anna", "in a run");
    world.settle();
    world.send("anna", "bob", "in the log");
    assert_eq!(world.texts("anna").len(), 2);
    call(&mut world, AccountCall::Suspend);
    assert!(matches!(
        call(&mut world, AccountCall::Erase { is_urgent: true }),
        Some(AccountAnswer::Done { .. })
    ));
    for step in [|_: &mut World| (), World::restart, World::settle, World::restart_without_cache] {
        step(&mut world);
        assert_eq!((world.texts("anna").len(), world.history("bob", "anna", 9).len()), (0, 2));
    }
}

#[test]
fn page_of_the_directory_is_full_although_entries_were_removed_since_the_last_flush() {
    let mut world = World::new(1, WorkerLimits::default());
    let names: Vec<_> =
        (0..DIRECTORY_PAGE_ENTRIES_MAX + 9).map(|number| user(&format!("u{number:03}"))).collect();
    for name in &names {
        call(
            &mut world,
            AccountCall::List { entry: DirectoryEntry { user: name.clone(), name: name.into() } },
        );
    }
    world.settle();
    names[..5].iter().for_each(|name| drop(call(&mut world, AccountCall::Unlist { user: name.clone() })));
    for step in [|_: &mut World| (), World::restart, World::settle] {
        step(&mut world);
        let Some(AccountAnswer::Directory { entries }) =
            call(&mut world, AccountCall::ReadDirectory { after: None })
        else {
            panic!("no page")
        };
        let listed: Vec<_> = entries.into_iter().map(|entry| entry.user).collect();
        assert_eq!(listed, names[5..5 + DIRECTORY_PAGE_ENTRIES_MAX]);
    }
}

#[test]
fn scan_finds_each_group_once_in_bounded_pages() {
    let mut world = World::unstarted(WorkerLimits::default());
    world.vnodes = 2;
    world.start(2);
    let names: Vec<String> = (0..400).map(|number| format!("u{number}")).collect();
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    let mut groups = Vec::new();
    for number in 0..14 {
        groups.push(world.group("anna", iris_types::Policy::default(), &names));
        world.send("anna", names[number], "a direct conversation");
        if number == 6 {
            world.settle();
        }
    }
    let (mut found, mut next, mut pages) = (Vec::new(), Some(Default::default()), 0);
    while let Some(from) = next {
        world.revoke(AdminCommand::of_account_call(user("anna"), AccountCall::ScanGroups { from }));
        let answer = world.admin.pop().unwrap().of_account_call();
        let AccountAnswer::GroupIds { groups, next: later } = answer else { panic!("{answer:?}") };
        found.extend(groups);
        (next, pages) = (later, pages + 1);
    }
    [&mut found, &mut groups].into_iter().for_each(|ids| ids.sort());
    assert_eq!(found, groups);
    assert!(pages > 2, "no vnode has needed a second page");
}
