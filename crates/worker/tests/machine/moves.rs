//! Vnodes that move between two members while both serve others.

use iris_server_limits::RIDE_MS_MAX;
use iris_types::request::{Answer, ReadReceipts, Request};
use iris_types::{ErrorCode, Seq, Target, Timestamp, VnodeId};
use iris_worker::{WorkerIndex, WorkerLimits, change_plan};

use crate::world::*;

fn home(world: &World, name: &str) -> VnodeId {
    world.count().of_user(&user(name))
}

/// Pins the vnode of a user to a member, and lets one heartbeat pass.
fn pin(world: &mut World, name: &str, to: u16) {
    let vnode = home(world, name);
    change_plan(&world.engine.engine(), |plan| _ = plan.pins.insert(vnode, WorkerIndex(to))).unwrap();
    world.pass(1_000);
}

/// Returns a cluster of two, and a user of each member. Their conversation is on member 0.
fn pair() -> (World, String, String) {
    let mut world = World::cluster(2, WorkerLimits::default());
    let (alice, bob) = (world.user_of(0, 'a'), world.user_of(1, 'b'));
    world.send(&alice, &bob, "1");
    (world, alice, bob)
}

#[test]
fn forwards_wait_while_a_vnode_is_away_and_arrive_as_soon_as_it_is_claimed() {
    let (mut world, alice, bob) = pair();
    world.hold = vec!["load pending work"];
    pin(&mut world, &bob, 0);
    assert_eq!(world.owner(home(&world, &bob)), None);
    world.send(&alice, &bob, "2");
    world.release();
    assert_eq!(world.owner(home(&world, &bob)), Some(0));
    assert_eq!(world.texts(&bob), ["1", "2"]);
    world.send(&alice, &bob, "3");
    assert_eq!((world.texts(&bob).len(), world.stops), (3, Vec::new()));
}

#[test]
fn move_waits_for_no_timer_and_closes_no_connection() {
    let (mut world, _, bob) = pair();
    world.attach(&bob);
    world.pass(900);
    world.acknowledge(&bob, 1);
    let vnode = home(&world, &bob);
    change_plan(&world.engine.engine(), |plan| _ = plan.pins.insert(vnode, WorkerIndex(0))).unwrap();
    world.pass(100);
    assert_eq!((world.owner(vnode), world.closed.len()), (Some(0), 0));
    assert!(matches!(world.attach(&bob), Answer::Attached(attached) if attached.cursor.0 == 1));
}

#[test]
fn move_from_a_busy_member_waits_for_no_commit_that_a_cursor_could_ride_on() {
    let mut world = World::cluster(2, WorkerLimits { ride_ms: RIDE_MS_MAX, ..WorkerLimits::default() });
    let (bob, carol) = (world.user_of(1, 'b'), world.user_of(1, 'c'));
    world.attach(&bob);
    // Ends 100 ms before a heartbeat, at which the member reads the plan.
    for _ in 0..38 {
        world.send(&carol, &bob, "hello");
        world.pass(50);
    }
    world.acknowledge(&bob, 38);
    let vnode = home(&world, &bob);
    change_plan(&world.engine.engine(), |plan| _ = plan.pins.insert(vnode, WorkerIndex(0))).unwrap();
    world.pass(100);
    assert_eq!(world.owner(vnode), Some(0));
    assert!(matches!(world.attach(&bob), Answer::Attached(attached) if attached.cursor.0 == 38));
}

#[test]
fn requests_are_taken_only_under_the_present_epoch_and_not_during_a_release() {
    let (mut world, _, bob) = pair();
    let vnode = home(&world, &bob);
    let (_, epoch) = *world.members.serving[&1].iter().find(|(served, _)| *served == vnode).unwrap();
    assert!(world.workers[1].serves(vnode, epoch));
    world.hold = vec!["flush"];
    pin(&mut world, &bob, 0);
    assert!(
        !world.workers[1].serves(vnode, epoch) && world.owner(vnode).is_none(),
        "the edges hold its requests"
    );
    world.release();
    pin(&mut world, &bob, 1);
    assert_eq!(world.owner(vnode), Some(1));
    assert!(!world.workers[1].serves(vnode, epoch));
}

#[test]
fn crash_of_either_member_at_any_step_of_a_move_loses_nothing() {
    for step in ["flush", "compare and set", "read ownership", "load pending work"] {
        for crashed in [0, 1] {
            let (mut world, alice, bob) = pair();
            world.hold = vec![step];
            pin(&mut world, &bob, 0);
            assert!(!world.held.is_empty(), "{step}");
            world.send(&alice, &bob, "2");
            world.join(crashed);
            world.release();
            world.until_settled();
            world.pass(1_000);
            assert_eq!(world.texts(&bob), ["1", "2"], "member {crashed} was cut off at {step}");
        }
    }
}

#[test]
fn login_that_the_former_owner_has_accepted_is_refused_by_the_next() {
    let (mut world, _, bob) = pair();
    let login = world.login(&bob, "d");
    world.attach_as(session(&bob), login.clone());
    let mut unknown = world.login(&bob, "d");
    pin(&mut world, &bob, 0);
    unknown.at = Timestamp(world.now - 1);
    for login in [login, unknown] {
        let answer = world.attach_as(session(&bob), login);
        assert!(
            matches!(answer, Answer::Refused { refusal, .. } if refusal.code == ErrorCode::StaleTimestamp)
        );
    }
}

#[test]
fn request_for_receipts_follows_its_conversation() {
    let (mut world, alice, bob) = pair();
    world.hold = vec!["load pending work"];
    pin(&mut world, &alice, 1);
    let read = ReadReceipts { target: Target::User(user(&alice)), seq: Seq(1), after: None, limit: 10 };
    let id = world.begin_any(&bob, Request::ReadReceipts(read));
    world.run();
    assert_eq!(world.answer(id), None);
    world.release();
    assert!(matches!(world.answer(id), Some(Answer::Receipts(_))), "{:?}", world.answer(id));
}

#[test]
fn drained_member_serves_only_while_no_other_is_alive() {
    let (mut world, alice, _) = pair();
    change_plan(&world.engine.engine(), |plan| _ = plan.drained.insert(WorkerIndex(0))).unwrap();
    world.until_settled();
    assert!(!world.owners().contains(&Some(0)));
    world.members.frozen.insert(1);
    world.seconds_until(|world| world.owners().iter().all(|owner| *owner == Some(0)));
    assert_eq!(world.texts(&alice), ["1"]);
}
