use iris_store::Doubt;
use iris_store::memory::DoubtOutcome;
use iris_types::request::{
    Answer, ConnectionId, CursorCheck, HistoryFrom, ListConversations, ReadHistory, RenameDevice, Request,
    RevokeDevice,
};
use iris_types::{DeviceLabel, ErrorCode, Offset, Timestamp};
use iris_worker::{AdminAnswer, AdminCommand, Input, Isolation, Revocation, Revoked, WorkerLimits};

use crate::world::*;

const PHONE: (&str, &str) = ("a", "phone");
const LAPTOP: (&str, &str) = ("a", "laptop");

fn session_of((user, device): (&str, &str)) -> ConnectionId {
    session(&format!("{user}/{device}"))
}

fn attach(world: &mut World, who: (&str, &str)) -> Answer {
    let login = world.login(who.0, who.1);
    world.attach_as(session_of(who), login)
}

fn ask(world: &mut World, who: (&'static str, &'static str), request: Request) -> Answer {
    world.ask_as((who.0, who.1, session_of(who)), request)
}

fn revoke(device: &str) -> Request {
    Request::RevokeDevice(RevokeDevice { device: self::device(device) })
}

fn rename(device: &str, label: &str) -> Request {
    Request::RenameDevice(RenameDevice {
        device: self::device(device),
        label: DeviceLabel::new(label).unwrap(),
    })
}

/// Returns device, label and online state of each device.
fn listed(world: &mut World, who: (&'static str, &'static str)) -> Vec<(String, Option<String>, bool)> {
    match ask(world, who, Request::ListDevices) {
        Answer::Devices(items) => items
            .into_iter()
            .map(|one| (one.device.to_string(), one.label.map(|label| label.as_str().to_owned()), one.online))
            .collect(),
        other => panic!("no list: {other:?}"),
    }
}

/// Creates a world in which phone and laptop of `a` are connected.
fn world(workers: u16, limits: WorkerLimits) -> World {
    let mut world = World::new(workers, limits);
    for who in [PHONE, LAPTOP] {
        assert_eq!(refused(attach(&mut world, who)), None);
    }
    world
}

#[test]
fn devices_are_listed_with_their_labels() {
    for limits in [WorkerLimits::default(), small()] {
        let mut world = world(1, limits);
        assert_eq!(ask(&mut world, LAPTOP, rename("phone", "Alice's phone")), Answer::Done);
        let phone = |online| ("phone".to_owned(), Some("Alice's phone".to_owned()), online);
        let laptop = |online| ("laptop".to_owned(), None, online);
        assert_eq!(listed(&mut world, PHONE), [phone(true), laptop(true)]);
        world.tell_user("a", Input::Detach { session: session_of(LAPTOP), user: user("a") });
        assert_eq!(listed(&mut world, PHONE), [phone(true), laptop(false)]);
        world.settle();
        world.restart();
        assert_eq!(listed(&mut world, PHONE), [phone(false), laptop(false)]);
        assert_eq!(refused(ask(&mut world, PHONE, rename("tablet", "x"))), Some(ErrorCode::UnknownDevice));
    }
}

#[test]
fn device_change_is_durable_before_it_is_answered() {
    for request in [rename("laptop", "x"), revoke("laptop")] {
        let mut world = world(1, WorkerLimits::default());
        world.hold = vec!["append"];
        let before = world.answers.len();
        let from = ("a", "phone", session_of(PHONE));
        let id = world.request_as(0, from, request);
        world.run();
        assert_eq!((world.answers.len() - before, world.closed.len()), (0, 0));
        // The list of devices waits for the commit, too.
        let list = world.request_as(0, from, Request::ListDevices);
        world.run();
        assert_eq!(world.answer(list), None);
        world.release();
        assert_eq!(world.answer(id), Some(Answer::Done));
        assert!(matches!(world.answer(list), Some(Answer::Devices(_))));
    }
}

#[test]
fn revoked_device_is_disconnected_and_refused_for_ever() {
    for limits in [WorkerLimits::default(), small()] {
        let mut world = world(1, limits);
        assert_eq!(ask(&mut world, PHONE, revoke("laptop")), Answer::Done);
        assert_eq!(world.closed, [(session_of(LAPTOP), ErrorCode::DeviceRevoked)]);
        assert_eq!(world.statistics(|statistics| statistics.sessions), 1);
        for round in 0..3 {
            assert_eq!(refused(attach(&mut world, LAPTOP)), Some(ErrorCode::DeviceRevoked), "{round}");
            assert_eq!(listed(&mut world, PHONE).len(), 1);
            world.settle();
            world.restart();
        }
        for number in 1..10 {
            let login = world.login("a", &format!("d{number}"));
            assert_eq!(refused(world.attach_as(session("other"), login)), None, "revoked ones do not count");
        }
        assert_eq!(world.removed, []);
        let login = world.login("a", "eleventh");
        assert_eq!(refused(world.attach_as(session("other"), login)), None);
        assert_eq!(world.removed, [(device("phone"), device("eleventh"))], "the longest unused one");
        assert_eq!(refused(attach(&mut world, LAPTOP)), Some(ErrorCode::DeviceRevoked));
        // A second revocation succeeds without effect. A device that never existed is unknown.
        assert_eq!(ask(&mut world, PHONE, revoke("laptop")), Answer::Done);
        assert_eq!(refused(ask(&mut world, PHONE, revoke("tablet"))), Some(ErrorCode::UnknownDevice));
    }
}

/// A token that names no device may belong to the revoked one, and would accept any device name.
#[test]
fn revocation_closes_connections_whose_tokens_name_no_device_except_the_callers() {
    let mut world = world(1, WorkerLimits::default());
    let log_in = |world: &mut World, name: &str, issued_at| {
        let mut login = world.login("a", name);
        (login.token.is_bound, login.token.issued_at) = (false, Timestamp(issued_at));
        refused(world.attach_as(session_of(("a", name)), login))
    };
    let (web, stolen) = (("a", "web"), ("a", "stolen"));
    let issued_at = world.now;
    for (_, name) in [web, stolen] {
        assert_eq!(log_in(&mut world, name, issued_at), None);
    }
    assert_eq!(ask(&mut world, web, revoke("phone")), Answer::Done);
    let ended =
        [(session_of(PHONE), ErrorCode::DeviceRevoked), (session_of(stolen), ErrorCode::TokenRevoked)];
    assert_eq!(world.closed, ended);
    for _ in 0..2 {
        assert_eq!(log_in(&mut world, "phone2", issued_at), Some(ErrorCode::TokenRevoked));
        assert_eq!(refused(attach(&mut world, LAPTOP)), None, "its token names it");
        world.settle();
        world.restart();
    }
    let later = world.now;
    assert_eq!(log_in(&mut world, "phone2", later), None, "a token of later");
}

#[test]
fn operator_lists_and_revokes_devices() {
    let mut world = world(1, WorkerLimits::default());
    let names = |world: &mut World| match world.admin.pop() {
        Some(AdminAnswer::Devices(items)) => {
            items.into_iter().map(|one| (one.device.to_string(), one.online)).collect::<Vec<_>>()
        }
        other => panic!("no list: {other:?}"),
    };
    let list = || AdminCommand::ListDevices { user: user("a") };
    let end = |name: &str| AdminCommand::RevokeDevice { user: user("a"), device: device(name) };
    world.revoke(list());
    assert_eq!(names(&mut world), [("phone".to_owned(), true), ("laptop".to_owned(), true)]);
    world.hold = vec!["append"];
    world.revoke(end("phone"));
    assert_eq!((world.admin.len(), world.closed.len()), (0, 0), "not before it is durable");
    world.release();
    assert_eq!(world.admin.pop(), Some(AdminAnswer::Done));
    assert_eq!(world.closed, [(session_of(PHONE), ErrorCode::DeviceRevoked)]);
    world.revoke(list());
    assert_eq!(names(&mut world), [("laptop".to_owned(), true)]);
    world.revoke(end("tablet"));
    assert_eq!(world.admin.pop(), Some(AdminAnswer::Refused(ErrorCode::UnknownDevice.into())));
    world.revoke(AdminCommand::ListDevices { user: user("nobody") });
    assert_eq!(names(&mut world), []);
}

#[test]
fn operator_revokes_devices_of_an_isolated_user() {
    let mut world = world(1, WorkerLimits::default());
    world.tell_user("a", Input::Isolations(vec![Isolation::User(user("a"))]));
    assert_eq!(refused(ask(&mut world, PHONE, Request::ListDevices)), Some(ErrorCode::DataCorrupt));
    world.revoke(AdminCommand::RevokeDevice { user: user("a"), device: device("phone") });
    let (at, revoked) = (Timestamp(world.now), Revoked::Device(device("laptop")));
    world.revoke(AdminCommand::Repeat(Revocation { user: user("a"), at, revoked }));
    assert_eq!(world.admin, [AdminAnswer::Done, AdminAnswer::Done]);
    world.tell_user("a", Input::Isolations(Vec::new()));
    for who in [PHONE, LAPTOP] {
        assert_eq!(refused(attach(&mut world, who)), Some(ErrorCode::DeviceRevoked));
    }
}

#[test]
fn repeated_revocation_of_a_device_is_reported_again_only_for_an_operator() {
    let mut world = world(1, WorkerLimits::default());
    world.revoked.clear();
    for _ in 0..2 {
        assert_eq!(ask(&mut world, LAPTOP, revoke("phone")), Answer::Done);
    }
    assert_eq!(world.revoked.len(), 1);
    world.revoke(AdminCommand::RevokeDevice { user: user("a"), device: device("phone") });
    let reported: Vec<_> = world.revoked.iter().map(|one| &one.revoked).collect();
    assert_eq!(reported, [&Revoked::Device(device("phone")); 2]);
}

#[test]
fn device_that_revokes_itself_is_answered_and_then_disconnected() {
    let mut world = world(1, WorkerLimits::default());
    let before = world.closed.len();
    assert_eq!(ask(&mut world, PHONE, revoke("phone")), Answer::Done);
    assert_eq!(world.closed[before..], [(session_of(PHONE), ErrorCode::DeviceRevoked)]);
    assert_eq!(refused(attach(&mut world, PHONE)), Some(ErrorCode::DeviceRevoked));
    assert_eq!(listed(&mut world, LAPTOP).len(), 1);
}

#[test]
fn login_under_way_is_closed_by_a_revocation() {
    let mut world = world(1, WorkerLimits::default());
    world.hold = vec!["append"];
    world.pass(61_000);
    // This login is decided before the revocation, and its commit is still under way.
    let login = world.login("a", "laptop");
    world.tell_user("a", Input::Attach { session: session("second"), login });
    let from = ("a", "phone", session_of(PHONE));
    world.request_as(0, from, revoke("laptop"));
    world.run();
    // This login is decided after the revocation. It is refused once the revocation is durable.
    let login = world.login("a", "laptop");
    world.tell_user("a", Input::Attach { session: session("third"), login });
    let told = |world: &World, name: &str| world.answers.iter().any(|(to, _, _)| *to == session(name));
    assert!(!told(&world, "second") && !told(&world, "third"));
    world.release();
    assert!(told(&world, "second") && told(&world, "third"));
    assert_eq!(world.closed.last(), Some(&(session("second"), ErrorCode::DeviceRevoked)));
    world.send("b", "a", "x");
    assert_eq!(world.pushes.iter().map(|(to, _)| *to).collect::<Vec<_>>(), [session_of(PHONE)]);
}

/// A revoked device may send requests until its edge has closed the connection.
#[test]
fn requests_of_a_revoked_device_are_refused() {
    let mut world = world(1, WorkerLimits::default());
    let known = world.id();
    let send = message(known, "b", "before");
    assert!(sent(ask(&mut world, LAPTOP, Request::SendMessage(send.clone()))).is_ok());
    assert_eq!(ask(&mut world, PHONE, revoke("laptop")), Answer::Done);
    let fresh = message(world.id(), "b", "after");
    let history = ReadHistory { with: user("b").into(), from: HistoryFrom::Latest, limit: 9 };
    for request in [
        Request::SendMessage(fresh),
        Request::ReadInbox { after: Offset(0), check: CursorCheck::PreviousPage },
        Request::Acknowledge { up_to: Offset(1) },
        Request::ReadHistory(history),
        Request::ListConversations(ListConversations { after: None, limit: 9 }),
        Request::ListDevices,
        rename("phone", "mine"),
        revoke("phone"),
    ] {
        let answer = ask(&mut world, LAPTOP, request.clone());
        assert_eq!(refused(answer), Some(ErrorCode::DeviceRevoked), "{request:?}");
    }
    // A message that was accepted before is still acknowledged.
    assert!(sent(ask(&mut world, LAPTOP, Request::SendMessage(send))).is_ok());
    assert_eq!(world.history("b", "a", 9), [(1, "before".to_owned())]);
    assert_eq!(listed(&mut world, PHONE), [("phone".to_owned(), None, true)]);
    world.tell_user("a", Input::Detach { session: session_of(LAPTOP), user: user("a") });
}

#[test]
fn waiting_send_of_a_revoked_device_is_refused() {
    let mut world = world(1, small());
    world.send("b", "a", "one");
    world.settle();
    world.restart_cold();
    for who in [PHONE, LAPTOP] {
        attach(&mut world, who);
    }
    world.hold = vec!["load"];
    let send = Request::SendMessage(message(world.id(), "b", "two"));
    let waiting = world.request_as(0, ("a", "laptop", session_of(LAPTOP)), send);
    world.run();
    assert_eq!(world.answer(waiting), None, "something has to be loaded first");
    assert_eq!(ask(&mut world, PHONE, revoke("laptop")), Answer::Done);
    world.release();
    assert_eq!(refused(world.answer(waiting).unwrap()), Some(ErrorCode::DeviceRevoked));
    assert_eq!(world.history("a", "b", 9), [(1, "one".to_owned())]);
}

#[test]
fn revoked_device_does_not_keep_entries_from_being_trimmed() {
    let mut world = world(1, WorkerLimits::default());
    for _ in 0..20 {
        world.send("b", "a", "x");
    }
    let sync = Request::ReadInbox { after: Offset(0), check: CursorCheck::PreviousPage };
    world.request_as(0, ("a", "phone", session_of(PHONE)), sync);
    world.run();
    let acknowledge = Request::Acknowledge { up_to: Offset(20) };
    world.request_as(0, ("a", "phone", session_of(PHONE)), acknowledge);
    world.run();
    assert_eq!(ask(&mut world, PHONE, revoke("laptop")), Answer::Done);
    world.settle();
    world.restart();
    // The remaining device has all entries: they were not written, and a gap is reported.
    assert_eq!(attach(&mut world, PHONE), attach(&mut world, PHONE));
    assert_eq!(world.inbox("a", 0), (Some((1, 20)), vec![]));
}

#[test]
fn devices_of_other_users_cannot_be_changed() {
    let mut world = world(1, WorkerLimits::default());
    let stranger = ("mallory", "phone");
    attach(&mut world, stranger);
    assert_eq!(listed(&mut world, stranger), [("phone".to_owned(), None, true)]);
    assert_eq!(ask(&mut world, stranger, rename("phone", "his own")), Answer::Done);
    for request in [rename("laptop", "x"), revoke("laptop")] {
        assert_eq!(refused(ask(&mut world, stranger, request)), Some(ErrorCode::UnknownDevice));
    }
    assert_eq!(ask(&mut world, stranger, revoke("phone")), Answer::Done);
    let untouched = [("phone".to_owned(), None, true), ("laptop".to_owned(), None, true)];
    assert_eq!(listed(&mut world, PHONE), untouched);
    assert_eq!(world.closed, [(session_of(stranger), ErrorCode::DeviceRevoked)]);
    assert_eq!(refused(attach(&mut world, PHONE)), None);
}

#[test]
fn full_disk_refuses_device_changes_and_accepts_logins() {
    let mut world = world(1, WorkerLimits::default());
    world.pass(61_000);
    world.engine.doubt_next_append(DoubtOutcome::NotWritten, Doubt::NoSpace);
    let send = message(world.id(), "a", "x");
    world.begin("b", send);
    world.run();
    for request in [rename("laptop", "x"), revoke("laptop")] {
        assert_eq!(refused(ask(&mut world, PHONE, request)), Some(ErrorCode::StorageFull));
    }
    // The time of the last login is written later; the login succeeds now.
    for _ in 0..3 {
        let mut login = world.login("a", "laptop");
        login.at.0 -= 1;
        assert_eq!(refused(world.attach_as(session_of(LAPTOP), login)), None);
    }
    world.tell_all(|| Input::ReadOnly(false));
    assert_eq!(ask(&mut world, PHONE, revoke("laptop")), Answer::Done);
}
