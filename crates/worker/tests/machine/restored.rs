//! Records of deletions and of the retention, and their repetition in the data of an earlier backup.

use iris_store::memory::MemoryEngine;
use iris_types::request::SendMessage;
use iris_types::{Format, Policy, Target};
use iris_worker::account::{AccountCall, DIRECTORY_HOME, Setting};
use iris_worker::{AdminCommand, Input, Revocation, Revoked, WorkerLimits, read_restored, store_restored};

use crate::removals::{STUB, direct, name_of};
use crate::stored_bytes::secret;
use crate::world::*;

impl World {
    /// Goes on with a copy of the data, and returns the original.
    pub(crate) fn back_up(&mut self) -> MemoryEngine {
        let backup = self.engine.clone();
        self.export_and_import();
        backup
    }

    /// Goes back to `backup` with all records so far, twice, and in both orders.
    pub(crate) fn restore(&mut self, backup: MemoryEngine) {
        self.engine = backup;
        assert_eq!(Revocation::decode_all(Revocation::encode_all(&self.revoked)).unwrap(), self.revoked);
        for _ in 0..2 {
            self.revoked.reverse();
            store_restored(&self.engine.engine(), &self.revoked).unwrap();
        }
        self.restored = read_restored(&self.engine.engine()).unwrap().into();
        self.restart_without_cache();
    }
}

/// Calls `test` with the targets of `a` and of `b`, in a direct chat and a group, with copies of bodies and with references.
fn in_each_chat(test: fn(World, Target, Target)) {
    for (body_copies_bytes_max, is_group) in [(4_096, false), (0, false), (4_096, true), (0, true)] {
        let mut world = World::new(2, WorkerLimits { body_copies_bytes_max, ..small() });
        let group = is_group.then(|| Target::Group(world.group("a", Policy::ADMINS_ADD, &["b"])));
        test(world, group.clone().unwrap_or(direct("b")), group.unwrap_or(direct("a")));
    }
}

fn assert_ends_with(world: &mut World, with: &Target, expected: &[&str]) {
    let texts = world.read_everywhere("b", with);
    assert_eq!(texts[texts.len() - expected.len()..], *expected);
}

#[test]
fn deleted_message_stays_deleted_and_is_purged_but_another_authors_with_its_id_stays() {
    in_each_chat(|mut world, to_b, to_a| {
        let removed = secret("removed");
        let send = world.text_for(&to_a, &removed);
        world.send_as("a", SendMessage { to: to_b.clone(), body: body("same id"), ..send.clone() }).unwrap();
        let name = name_of(world.send_as("b", send).unwrap());
        let backup = world.back_up();
        let (deleter, to) = if to_a == to_b { ("a", &to_b) } else { ("b", &to_a) };
        world.delete(deleter, to, &[name]).unwrap();
        world.restore(backup);
        assert_ends_with(&mut world, &to_a, &["same id", STUB]);
        assert_eq!(world.preview("a"), "");
        world.pass_hours(6);
        assert!(!world.runs_contain(&removed));
        world.restart();
        world.pass_hours(6);
        assert_eq!(world.statistics(|all| all.purges), 0, "each vnode is purged once");
        world.delete(deleter, to, &[name]).unwrap();
        assert_ends_with(&mut world, &to_a, &["same id", STUB, "deletion"]);
    });
}

#[test]
fn deleted_message_that_its_device_repeats_is_never_stored_and_its_seq_is_free() {
    in_each_chat(|mut world, to_b, to_a| {
        let backup = world.back_up();
        let removed = secret("removed");
        let send = world.text_for(&to_b, &removed);
        let first = world.send_as("a", send.clone()).unwrap();
        world.delete("a", &to_b, &[name_of(first)]).unwrap();
        world.restore(backup);
        world.pass_hours(6);
        let other = world.text_for(&to_b, "other");
        assert_eq!(world.send_as("a", other).unwrap().seq, first.seq);
        assert_eq!(world.preview("b"), "other");
        let again = world.send_as("a", send.clone()).unwrap();
        world.restart();
        assert_eq!(world.send_as("a", send.clone()).unwrap().seq, again.seq);
        assert_eq!(world.preview("b"), "");
        let next = SendMessage { previous: Some(send.id), ..world.text_for(&to_b, "next") };
        world.send_as("a", next).unwrap();
        assert_ends_with(&mut world, &to_a, &["other", STUB, "next"]);
        assert!(!world.store_contains(&removed));
    });
}

#[test]
fn deletion_finds_its_message_at_another_seq_and_only_hides_it_in_the_format_of_0_3() {
    let mut world = World::new(1, small());
    let without = world.back_up();
    let send = world.text_for(&direct("b"), "removed");
    world.send_as("a", send.clone()).unwrap();
    let with = world.back_up();
    world.restore(without);
    world.send("a", "b", "other");
    let repeated = world.send_as("a", send).unwrap();
    world.delete("a", &direct("b"), &[name_of(repeated)]).unwrap();
    world.restore(with);
    let worker = world.workers.remove(0).with_format(Format::ATTRIBUTES);
    world.workers.push(worker);
    world.pass_hours(6);
    assert_eq!(world.read_everywhere("b", &direct("a")), [STUB]);
    assert_eq!(world.statistics(|all| all.purges), 0);
}

/// Lets a retention of 30 days purge by a clock that is `error` ahead, and restores an earlier backup without the retention.
/// The restoring machine's clock shows `restored_at`. Returns the world, and the right time.
fn purged_and_restored(error: u64, restored_at: fn(u64) -> u64) -> (World, u64) {
    let mut world = World::new(1, small());
    world.send("a", "b", &secret("old"));
    world.pass(40 * DAY);
    world.send("a", "b", "young");
    let backup = world.back_up();
    let clock = world.workers[0].settled_clock().clone();
    world.pass(DAY + error);
    world.set_retention(Some(30));
    world.pass_hours(6);
    world.tell(0, Input::Clock(clock));
    let right = world.now - error;
    world.now = restored_at(right);
    world.restore(backup);
    (world, right)
}

#[test]
fn nothing_that_a_retention_has_purged_returns_even_if_the_restoring_clock_is_behind() {
    for restored_at in [|right| right, |right| right - 365 * DAY] {
        let (mut world, right) = purged_and_restored(0, restored_at);
        world.pass_hours(6);
        world.now = right + DAY / 4;
        assert_eq!(world.history_texts("b", &direct("a")), [STUB, "young"]);
        world.pass_hours(80);
        assert_eq!(world.history_texts("b", &direct("a")), [STUB, "young"]);
        assert!(!world.store_contains(&secret("old")));
    }
}

#[test]
fn purge_by_a_wrong_clock_is_not_repeated_even_if_that_is_set_only_after_the_restore() {
    for restored_at in [|right| right, |right| right + 365 * DAY] {
        let (mut world, right) = purged_and_restored(365 * DAY, restored_at);
        world.pass_hours(6);
        world.now = right + DAY / 4;
        world.pass_hours(6);
        world.pass(400 * DAY);
        world.pass_hours(6);
        assert_eq!(world.history_texts("b", &direct("a")), [&secret("old"), "young"]);
    }
}

#[test]
fn horizon_of_one_vnode_takes_nothing_from_another() {
    let mut world = World::new(1, small());
    world.send("a", "b", "old");
    world.pass(40 * DAY);
    let backup = world.back_up();
    world.set_retention(Some(30));
    world.pass_hours(6);
    let home = world.count().of_direct(&user("a"), &user("b"));
    world
        .revoked
        .retain(|record| matches!(record.revoked, Revoked::Purged(horizon) if horizon.vnode != home));
    assert_eq!(world.revoked.len(), 15);
    world.restore(backup);
    world.pass_hours(6);
    assert_eq!(world.history_texts("b", &direct("a")), ["old"]);
}

#[test]
fn retention_is_reported_at_each_change_and_start_in_an_order_that_needs_no_clock() {
    let mut world = World::new(1, small());
    let call =
        |world: &mut World, call| world.revoke(AdminCommand::of_account_call(user(DIRECTORY_HOME), call));
    call(&mut world, AccountCall::ReadSettings);
    for value in ["180", "", "30"] {
        let changes = vec![Setting { name: Setting::RETENTION_DAYS.into(), value: value.into() }];
        call(&mut world, AccountCall::ChangeSettings { changes });
        call(&mut world, AccountCall::ReadSettings);
        world.now -= 365 * DAY;
    }
    world.restart();
    call(&mut world, AccountCall::ReadSettings);
    let parts = |record: &Revocation| match record.revoked {
        Revoked::Retention { days, epoch, number } => (days, (epoch, number)),
        _ => panic!("{record:?}"),
    };
    let (days, ranks): (Vec<_>, Vec<_>) = world.revoked.iter().map(parts).unzip();
    assert_eq!(days, [None, Some(180), None, Some(30), Some(30)]);
    assert!(ranks.is_sorted_by(|earlier, later| earlier < later));
    assert_eq!(Revocation::decode_all(Revocation::encode_all(&world.revoked)).unwrap(), world.revoked);
}
