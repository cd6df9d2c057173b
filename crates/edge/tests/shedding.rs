//! ARC-8: the edge sheds requests by the load of the worker that would get them.
#![allow(clippy::unwrap_used)]

use iris_protocol::Versions;
use iris_protocol::client::ClientEvent;
use iris_server_limits::OVERLOAD_PAGES_PER_SECOND;
use iris_types::load::{Level, Load};
use iris_types::request::{HistoryFrom, ListConversations, ReadHistory, Request, RequestId};
use iris_types::shedding::Class;
use iris_types::{ErrorCode, Offset, Refusal, Target, UserId};

use crate::support::client::message;
use crate::support::{Client, World};

/// Sends a request. Returns the time to wait if it is refused with `busy`, and `None` if the core has answered it.
fn retry_after_ms(client: &mut Client, number: u32, request: &Request) -> Option<u32> {
    client.machine.request(RequestId(number), request).unwrap();
    client.flush();
    match client.wait(|event| matches!(event, ClientEvent::Sent { .. } | ClientEvent::Refused { .. })) {
        ClientEvent::Refused { refusal: Refusal { code: ErrorCode::Busy, retry_after_ms }, .. } => {
            Some(retry_after_ms)
        }
        _ => None,
    }
}

#[test]
fn each_level_refuses_one_more_class_with_the_measured_wait() {
    let world = World::new();
    let mut alice = Client::login(&world, "alice", Versions::ALL);
    let mut number = 0;
    for level in Level::ALL {
        *world.core.load.lock().unwrap() = Load { wait_ms: 700, ..Load::forced(level) };
        let before = world.core.requests();
        alice.machine.send_typing(&Target::User(UserId::new("bob").unwrap()), true);
        let mut served = u64::from(level == Level::Normal);
        for (request, lowest) in [
            (Request::Watch(Vec::new()), Level::ShedsPresence),
            (Request::ListConversations(ListConversations { after: None, limit: 1 }), Level::ShedsReads),
            (Request::SendMessage(message("bob", level.number().into(), b"hello")), Level::ShedsSends),
        ] {
            number += 1;
            let expected = (level >= lowest).then_some(700);
            assert_eq!(retry_after_ms(&mut alice, number, &request), expected, "{request:?} at {level}");
            served += u64::from(level < lowest);
        }
        assert_eq!(world.core.requests() - before, served, "at {level}");
    }
    let shed = world.wait_for("a shed send", |statistics| statistics.shed.of(Class::Sends) == 1).shed;
    assert_eq!([Class::Typing, Class::Presence, Class::Reads].map(|class| shed.of(class)), [5, 4, 2]);

    // A device still logs in, and gets the five messages that were committed.
    let mut bob = Client::login(&world, "bob", Versions::ALL);
    assert_eq!(bob.sync_to_the_end(Offset::ZERO), Offset(5));
}

#[test]
fn level_4_passes_a_few_pages_of_history_on_and_level_5_none() {
    let world = World::new();
    let mut alice = Client::login(&world, "alice", Versions::ALL);
    let with = Target::User(UserId::new("bob").unwrap());
    let read = Request::ReadHistory(ReadHistory { with, from: HistoryFrom::Latest, limit: 1 });
    let mut numbers = 1..;
    let mut passed = |level| {
        *world.core.load.lock().unwrap() = Load::forced(level);
        world.advance(1_000);
        let numbers = numbers.by_ref().take(OVERLOAD_PAGES_PER_SECOND as usize + 5);
        numbers.filter(|number| retry_after_ms(&mut alice, *number, &read).is_none()).count() as u32
    };
    let levels = [Level::ShedsReads, Level::ShedsReads, Level::ShedsSends];
    assert_eq!(levels.map(&mut passed), [OVERLOAD_PAGES_PER_SECOND, OVERLOAD_PAGES_PER_SECOND, 0]);
}

#[test]
fn request_for_a_worker_without_overload_is_served() {
    let world = World::new();
    *world.core.load.lock().unwrap() = Load::forced(Level::ShedsSends);
    let send = Request::SendMessage(message("bob", 1, b"hello"));
    let is_refused =
        |user| retry_after_ms(&mut Client::login(&world, user, Versions::ALL), 1, &send).is_some();
    assert_eq!(["alice", "at-an-idle-worker"].map(is_refused), [true, false]);
}
