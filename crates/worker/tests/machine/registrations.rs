//! Connections that stayed open at their edge while the worker did not know them.

use iris_server_limits::REGISTRATION_MS_MAX;
use iris_types::request::{Answer, ConnectionId, Registration, Request, RevokeDevice};
use iris_types::{ErrorCode, Offset, PresenceState, PresenceTarget, Timestamp};
use iris_worker::{AdminCommand, Input, WorkerLimits};

use crate::world::*;

/// Returns the session of device `d` of a user, as its edge registers it.
fn registration(world: &mut World, name: &str) -> Registration {
    let login = world.login(name, "d");
    Registration {
        user: login.user,
        device: login.device,
        token: login.token,
        logged_in_at: Timestamp(world.now),
        acknowledged: Offset(0),
        watched: Vec::new(),
    }
}

fn register(world: &mut World, session: ConnectionId, registration: Registration) {
    let name = registration.user.to_string();
    world.tell_user(&name, Input::Register { session, registration });
}

#[test]
fn registered_connection_gets_pushes_and_keeps_its_acknowledgement() {
    let mut world = World::new(1, WorkerLimits::default());
    world.attach("b");
    for _ in 0..3 {
        world.send("a", "b", "x");
    }
    let known = Registration { acknowledged: Offset(2), ..registration(&mut world, "b") };
    world.restart();
    world.pushes.clear();
    register(&mut world, session("b"), known);
    assert_eq!((world.statistics(|statistics| statistics.sessions), &world.closed[..]), (1, &[][..]));
    world.send("a", "b", "y");
    assert_eq!(world.pushes.iter().map(|(to, _)| *to).collect::<Vec<_>>(), [session("b")]);
    world.pass(250);
    world.restart();
    let Answer::Attached(attached) = world.attach("b") else { panic!("refused") };
    assert_eq!(attached.cursor, Offset(2));
}

#[test]
fn registration_does_not_undo_a_revocation() {
    let mut world = World::new(1, WorkerLimits::default());
    let known = ["a", "b", "c"].map(|name| {
        world.attach(name);
        registration(&mut world, name)
    });
    world.revoke(AdminCommand::RevokeUser { user: user("a") });
    let revoke = Request::RevokeDevice(RevokeDevice { device: device("d") });
    assert_eq!(world.ask("b", revoke), Answer::Done);
    world.restart();
    world.closed.clear();
    known.into_iter().for_each(|known| register(&mut world, session(known.user.as_str()), known));
    let refused = [(session("a"), ErrorCode::TokenRevoked), (session("b"), ErrorCode::DeviceRevoked)];
    assert_eq!(world.closed, refused);
    assert_eq!(world.statistics(|statistics| statistics.sessions), 1);
}

#[test]
fn later_login_of_a_device_counts_whatever_is_registered_first() {
    for is_later_first in [true, false] {
        let mut world = World::new(1, WorkerLimits::default());
        world.attach("a");
        let earlier = registration(&mut world, "a");
        let later = Registration { logged_in_at: Timestamp(world.now + 1), ..earlier.clone() };
        let mut both = vec![(session("dead"), earlier), (session("alive"), later)];
        if is_later_first {
            both.reverse();
        }
        world.restart();
        both.into_iter().for_each(|(session, known)| register(&mut world, session, known));
        assert_eq!(world.closed, [(session("dead"), ErrorCode::Unavailable)]);
        world.send("b", "a", "x");
        assert_eq!(world.pushes.iter().map(|(to, _)| *to).collect::<Vec<_>>(), [session("alive")]);
    }
}

#[test]
fn connection_closed_during_its_registration_is_not_registered() {
    let mut world = World::new(1, WorkerLimits::default());
    world.attach("a");
    let known = registration(&mut world, "a");
    world.restart();
    world.hold = vec!["load"];
    register(&mut world, session("a"), known);
    world.tell_user("a", Input::Detach { session: session("a"), user: user("a") });
    world.release();
    assert_eq!(world.statistics(|statistics| statistics.sessions), 0);
}

/// Bob's edge registers its connections later than Alice's. Alice must not see him leave and come back.
#[test]
fn watches_go_on_without_showing_a_user_as_offline() {
    let mut world = World::new(1, WorkerLimits::default());
    world.attach("alice");
    world.attach("bob");
    world.send("alice", "bob", "hello");
    world.send("bob", "alice", "hello");
    let watched = vec![PresenceTarget { user: user("bob"), group: None }];
    let alice = Registration { watched, ..registration(&mut world, "alice") };
    let bob = registration(&mut world, "bob");
    world.restart();
    world.presences.clear();
    register(&mut world, session("alice"), alice);
    world.pass(REGISTRATION_MS_MAX / 2);
    register(&mut world, session("bob"), bob);
    world.pass(REGISTRATION_MS_MAX);
    let told: Vec<_> = world.presences.iter().map(|(to, presence)| (*to, presence.state)).collect();
    assert_eq!(told, [(session("alice"), PresenceState::Online)]);
}
