//! Tests of sent messages: ids, order, refusals and the send window.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, clippy::expect_used)]

use bytes::Bytes;
use iris_client_core::{ClientEvent, MessageNumber, NewMessage, Outcome, SendError};
use iris_protocol::Versions;
use iris_types::limits::{
    BODY_BYTES_MAX, CLIENT_WINDOW, DEDUP_WINDOW_MS, ID_AHEAD_MS_MAX, OUTBOX_BYTES_MAX, OUTBOX_SENDS_MAX,
    REFERENCE_BYTES_MAX,
};
use iris_types::{Durability, ErrorCode, MessageId, Refusal, Seq, Timestamp};

use crate::world::{START, World, message, text, user};

const DAY_MS: u64 = 24 * 3_600_000;

fn connected() -> (World, usize) {
    let mut world = World::new(Versions::ALL);
    let alice = world.add("alice", "laptop");
    world.settle();
    (world, alice)
}

fn texts(world: &World) -> Vec<String> {
    let history = world.server.history_of(&user("alice"), &user("bob"));
    history.iter().map(|entry| entry.body.as_text().unwrap().to_owned()).collect()
}

#[test]
fn send_is_stored_until_its_outcome_is_processed() {
    let (mut world, alice) = connected();
    world.devices[alice].holds_stores = true;
    world.devices[alice].reports_events = false;
    let number = world.send(alice, message("bob", "hello"));
    world.drain();
    assert_eq!(world.server.sends, [], "not before it is stored");
    world.devices[alice].holds_stores = false;
    world.drain();
    assert_eq!(texts(&world), ["hello"]);
    let restored = world.devices[alice].database.restored();
    assert_eq!((restored.unsent.len(), restored.settled.len()), (0, 1), "kept until it is processed");
    let outcome = restored.settled[0].clone();
    assert!(matches!(outcome.outcome, Outcome::Sent { seq: Seq(1), .. }));
    world.restart(alice);
    world.settle();
    assert_eq!(world.devices[alice].outcomes().len(), 2, "reported again after a restart");
    world.devices[alice].take(iris_client_core::HandledUpTo::Send(number));
    world.settle();
    assert_eq!(world.devices[alice].database.restored().settled, []);
    assert_eq!(world.server.sends.len(), 1, "a settled send is never repeated");
    let own = world.devices[alice].database.messages().values().next().unwrap();
    assert_eq!(*own, text("hello"));
}

#[test]
fn offline_send_gets_its_id_at_the_first_attempt() {
    let mut world = World::new(Versions::ALL);
    world.is_down = true;
    let alice = world.add("alice", "laptop");
    world.devices[alice].skew_ms = -3 * DAY_MS as i64;
    for number in 0..3 {
        world.send(alice, message("bob", &number.to_string()));
    }
    world.drain();
    assert_eq!(world.devices[alice].ids_unsent(), [None, None, None]);
    assert_eq!(world.devices[alice].count(|event| matches!(event, ClientEvent::Stored { .. })), 3);
    world.pass_ms(10 * DAY_MS);
    world.is_down = false;
    world.settle();
    assert_eq!(texts(&world), ["0", "1", "2"]);
    for send in &world.server.sends {
        let minted = send.id.timestamp();
        assert!(minted >= Timestamp(START + 10 * DAY_MS) && minted <= world.server.now, "the server's clock");
    }
}

#[test]
fn retried_send_keeps_its_id() {
    for code in [ErrorCode::Busy, ErrorCode::Unavailable, ErrorCode::StorageFull, ErrorCode::TimedOut] {
        let (mut world, alice) = connected();
        let refusal = Refusal::after(code, 3_000);
        world.server.refuse_sends.extend([Some(refusal), Some(refusal)]);
        let before = world.now;
        world.send(alice, message("bob", "hello"));
        world.settle();
        assert!(world.now.millis_since(before) >= 6_000, "the delay that the server asked for counts");
        assert_eq!(world.server.sends.len(), 3);
        assert!(world.server.sends.iter().all(|send| send.id == world.server.sends[0].id));
        assert_eq!(world.devices[alice].seqs_sent(), [Seq(1)]);
    }
}

#[test]
fn refused_send_is_not_overtaken() {
    for refused_at in 0..5 {
        let (mut world, alice) = connected();
        world.server.refuse_sends.extend((0..refused_at).map(|_| None));
        world.server.refuse_sends.push_back(Some(ErrorCode::Busy.into()));
        for number in 0..5 {
            world.send(alice, message("bob", &number.to_string()));
            world.send(alice, message("carol", &number.to_string()));
        }
        world.settle();
        assert_eq!(texts(&world), ["0", "1", "2", "3", "4"]);
        assert_eq!(world.server.history_of(&user("alice"), &user("carol")).len(), 5);
    }
}

#[test]
fn send_names_its_unsettled_predecessor() {
    let (mut world, alice) = connected();
    for (to, body) in [("bob", "0"), ("carol", "0"), ("bob", "1"), ("bob", "2")] {
        world.send(alice, message(to, body));
    }
    world.settle();
    let ids: Vec<MessageId> = world.server.sends.iter().map(|send| send.id).collect();
    let previous: Vec<_> = world.server.sends.iter().map(|send| send.previous).collect();
    assert_eq!(previous, [None, None, Some(ids[0]), Some(ids[2])]);
    world.send(alice, message("bob", "3"));
    world.settle();
    assert_eq!(world.server.sends[4].previous, None, "nothing is unsettled any more");
}

#[test]
fn send_refused_for_good_does_not_block_the_next() {
    for code in [
        ErrorCode::InvalidBody,
        ErrorCode::IdConflict,
        ErrorCode::DataCorrupt,
        ErrorCode::NotMember,
        ErrorCode::KeysChanged,
    ] {
        let (mut world, alice) = connected();
        world.server.refuse_sends.push_back(Some(code.into()));
        let numbers: Vec<MessageNumber> =
            (0..3).map(|number| world.send(alice, message("bob", &number.to_string()))).collect();
        world.settle();
        assert_eq!(texts(&world), ["1", "2"]);
        let outcomes = world.devices[alice].outcomes();
        assert!(outcomes.contains(&(numbers[0], Outcome::Failed(code.into()))));
        assert_eq!(outcomes.len(), 3);
        assert_eq!(world.devices[alice].database.restored().unsent, []);
    }
}

#[test]
fn success_does_not_shorten_the_retry_delay_of_another_send() {
    let (mut world, alice) = connected();
    world.server.refuse_sends.extend([None, Some(Refusal::after(ErrorCode::Busy, 5_000))]);
    // The server commits the first message late, so its answer arrives after the refusal of the second one.
    world.holds_decisions = 1;
    for number in 0..2 {
        world.send(alice, message("bob", &number.to_string()));
    }
    world.drain();
    world.answer_held();
    world.run_for_ms(4_999);
    assert_eq!(world.devices[alice].seqs_sent(), [Seq(1)]);
    assert_eq!(world.server.sends.len(), 2, "the second is not tried again before its time");
    world.settle();
    assert_eq!(texts(&world), ["0", "1"]);
    assert_eq!(world.devices[alice].seqs_sent(), [Seq(1), Seq(2)]);
}

#[test]
fn failed_send_opens_its_lane() {
    let (mut world, alice) = connected();
    world
        .server
        .refuse_sends
        .extend([Some(ErrorCode::InvalidBody.into()), Some(Refusal::after(ErrorCode::OutOfOrder, 5_000))]);
    world.holds_decisions = 1;
    for number in 0..2 {
        world.send(alice, message("bob", &number.to_string()));
    }
    world.drain();
    world.answer_held();
    world.drain();
    assert_eq!(texts(&world), ["1"]);
}

#[test]
fn order_survives_a_crash_before_a_failure_is_stored() {
    let (mut world, alice) = connected();
    world.server.refuse_sends.push_back(Some(ErrorCode::UnknownUser.into()));
    world.holds_decisions = 1;
    for number in 0..3 {
        world.send(alice, message("bob", &number.to_string()));
    }
    world.drain();
    world.devices[alice].holds_stores = true;
    world.answer_held();
    world.drain();

    // The device forgets the failure and sends the first message again. This time the server accepts it.
    world.restart(alice);
    world.devices[alice].holds_stores = false;
    world.settle();
    assert_eq!(texts(&world), ["0", "1", "2"]);
}

#[test]
fn only_an_id_in_the_future_is_replaced() {
    let (mut world, alice) = connected();
    world.server.refuse_sends.push_back(Some(ErrorCode::IdInFuture.into()));
    for number in 0..3 {
        world.send(alice, message("bob", &number.to_string()));
    }
    world.settle();
    assert_eq!(texts(&world), ["0", "1", "2"]);
    let first = world.server.sends[0].id;
    assert!(world.server.sends[1..].iter().all(|send| send.id != first), "a new one, and only that");
    assert_eq!(world.devices[alice].seqs_sent(), [Seq(1), Seq(2), Seq(3)]);
}

#[test]
fn id_of_the_application_is_never_replaced() {
    let (mut world, alice) = connected();
    let at = Timestamp(START + ID_AHEAD_MS_MAX + DAY_MS);
    let id = Some(MessageId::from_parts(at, [1; 10]));
    let number = world.send(alice, NewMessage { id, ..message("bob", "early") });
    world.settle();
    assert_eq!(world.devices[alice].outcomes(), [(number, Outcome::Failed(ErrorCode::IdInFuture.into()))]);
    // The same id with the same body is one message. With another body it is a conflict.
    let id = Some(MessageId::from_parts(world.server.now, [1; 10]));
    for body in ["same", "same", "other"] {
        world.send(alice, NewMessage { id, ..message("bob", body) });
    }
    world.settle();
    assert_eq!(texts(&world), ["same"]);
    assert_eq!(world.devices[alice].seqs_sent(), [Seq(1), Seq(1)]);
    assert_eq!(world.devices[alice].outcomes()[3].1, Outcome::Failed(ErrorCode::IdConflict.into()));
}

#[test]
fn inbox_entry_settles_no_other_send_with_its_id() {
    let (mut world, alice) = connected();
    let id = MessageId::from_parts(world.server.now, [1; 10]);
    world.is_down = true;
    world.disconnect(alice);
    let number = world.send(alice, NewMessage { id: Some(id), ..message("bob", "other") });
    world.drain();
    // This device has sent the message before, and has lost its database since.
    let send = iris_types::request::SendMessage {
        id,
        to: user("bob").into(),
        previous: None,
        body: text("first"),
        durability: Durability::Quorum,
    };
    let device = world.devices[alice].name.clone();
    world.server.commit(&user("alice"), Some(&device), &send);
    world.server.refuse_sends.push_back(Some(Refusal::after(ErrorCode::Busy, 5_000)));
    world.is_down = false;
    world.settle();
    let conflict = Outcome::Failed(ErrorCode::IdConflict.into());
    assert_eq!(world.devices[alice].outcomes(), [(number, conflict)]);
}

/// A message whose answer is lost, and whose device is offline for a week. `committed` says if the server has the
/// message.
fn in_doubt_for_a_week(committed: bool) -> (World, usize) {
    let (mut world, alice) = connected();
    let number = world.send(alice, message("bob", "doubtful"));
    world.send(alice, message("bob", "next"));
    world.devices[alice].holds_stores = true;
    world.drain();
    world.devices[alice].holds_stores = false;
    // The messages are stored and sent. Then the connection breaks before the answers arrive.
    world.cut_after = Some(world.carried);
    world.is_down = true;
    world.drain();
    assert_eq!(world.devices[alice].core.unsettled(), 2);
    let ids = world.devices[alice].ids_unsent();
    if committed {
        let id = ids[0].unwrap();
        let send = iris_types::request::SendMessage {
            id,
            to: user("bob").into(),
            previous: None,
            body: text("doubtful"),
            durability: Durability::Quorum,
        };
        world.server.commit(&user("alice"), None, &send);
    }
    for number in 0..20 {
        let id = MessageId::from_parts(world.server.now, [number; 10]);
        let send = iris_types::request::SendMessage {
            id,
            to: user("alice").into(),
            previous: None,
            body: text("later"),
            durability: Durability::Quorum,
        };
        world.pass_ms(DAY_MS / 2);
        world.server.commit(&user("bob"), None, &send);
    }
    assert!(world.server.now.millis_since(Timestamp(START)) > DEDUP_WINDOW_MS);
    // The entry is no longer in the inbox, so only the history has the message.
    world.server.trimmed_to.insert(user("alice"), world.server.last(&user("alice")).0);
    world.is_down = false;
    world.settle();
    assert_eq!(number, MessageNumber(1));
    (world, alice)
}

#[test]
fn send_in_doubt_beyond_the_dedup_window_happens_once() {
    for committed in [true, false] {
        let (world, alice) = in_doubt_for_a_week(committed);
        let outcomes = world.devices[alice].outcomes();
        assert!(
            matches!(outcomes[..], [(_, Outcome::Sent { .. }), (_, Outcome::Sent { .. })]),
            "{outcomes:?}"
        );
        assert_eq!(matches!(outcomes[0].1, Outcome::Sent { seq: Seq(1), .. }), committed);
        let mut texts = texts(&world);
        texts.retain(|text| text != "later");
        assert_eq!(texts, ["doubtful", "next"]);
    }
}

#[test]
fn too_old_id_of_the_application_is_renewed_on_request_and_its_copies_make_one_message() {
    for copies in [1, 2] {
        let (mut world, alice) = connected();
        world.devices[alice].renews_ids = true;
        world.restart(alice);
        let id = MessageId::from_parts(Timestamp(START - 8 * DAY_MS), [1; 10]);
        for _ in 0..copies {
            world.send(alice, NewMessage { id: Some(id), ..message("bob", "hello") });
        }
        world.settle();
        assert_eq!(texts(&world), ["hello"]);
        assert!(matches!(world.devices[alice].outcomes().last(), Some((_, Outcome::Sent { .. }))));
    }
}

#[test]
fn send_with_a_too_old_id_of_the_application_fails() {
    let (mut world, alice) = connected();
    let id = MessageId::from_parts(Timestamp(START - 8 * DAY_MS), [1; 10]);
    world.send(alice, NewMessage { id: Some(id), ..message("bob", "hello") });
    world.settle();
    let outcomes = world.devices[alice].outcomes();
    assert_eq!(outcomes.len(), 1);
    assert_eq!(outcomes[0].1, Outcome::Failed(ErrorCode::IdTooOld.into()));
}

#[test]
fn send_with_a_lost_answer_is_settled_by_the_inbox() {
    let (mut world, alice) = connected();
    world.send(alice, message("bob", "hello"));
    // The connection breaks after the request: the server commits it, and the answer is lost.
    let before = world.carried;
    world.run_until(|world| !world.server.sends.is_empty());
    assert!(world.carried > before);
    world.disconnect(alice);
    world.settle();
    assert_eq!(texts(&world), ["hello"]);
    assert_eq!(world.devices[alice].seqs_sent(), [Seq(1)]);
}

#[test]
fn sends_in_flight_are_bounded_by_the_window() {
    let mut world = World::new(Versions::ALL);
    let alice = world.add("alice", "laptop");
    world.settle();
    let total = 3 * CLIENT_WINDOW;
    for number in 0..total {
        world.send(alice, message(&format!("user{}", number % 7), &number.to_string()));
    }
    // Refuse the first sends, so that every lane closes.
    world.server.refuse_sends.extend((0..total).map(|_| Some(ErrorCode::Busy.into())));
    world.drain();
    assert!(world.server.sends.len() <= CLIENT_WINDOW + 7, "{} went out", world.server.sends.len());
    world.server.refuse_sends.clear();
    world.settle();
    for to in 0..7 {
        let history = world.server.history_of(&user("alice"), &user(&format!("user{to}")));
        let numbers: Vec<usize> =
            history.iter().map(|e| e.body.as_text().unwrap().parse().unwrap()).collect();
        assert!(numbers.is_sorted() && numbers.iter().all(|number| number % 7 == to));
    }
    assert_eq!(world.devices[alice].outcomes().len(), total);
}

#[test]
fn send_to_a_full_outbox_is_refused() {
    let mut world = World::new(Versions::ALL);
    let alice = world.add("alice", "laptop");
    let now = world.now_of(alice);
    let core = &mut world.devices[alice].core;
    let reference = Some(Bytes::from(vec![0; REFERENCE_BYTES_MAX + 1]));
    let long = NewMessage { reference, ..message("bob", "x") };
    assert_eq!(core.send(long, now), Err(SendError::ReferenceTooLong(REFERENCE_BYTES_MAX)));
    let large = || message("bob", &"x".repeat(BODY_BYTES_MAX));
    for _ in 0..OUTBOX_BYTES_MAX / BODY_BYTES_MAX {
        core.send(large(), now).unwrap();
    }
    assert_eq!(core.send(large(), now), Err(SendError::OutboxFull));
    assert_eq!(core.unsettled(), OUTBOX_BYTES_MAX / BODY_BYTES_MAX);
    let other = world.add("alice", "phone");
    let core = &mut world.devices[other].core;
    for _ in 0..OUTBOX_SENDS_MAX {
        core.send(message("bob", "x"), now).unwrap();
    }
    assert_eq!(core.send(message("bob", "x"), now), Err(SendError::OutboxFull));
}

#[test]
fn reference_comes_back_after_a_restart() {
    let mut world = World::new(Versions::ALL);
    world.is_down = true;
    let alice = world.add("alice", "laptop");
    let reference = Some(Bytes::from_static(b"{\"a\":1}"));
    world.send(alice, NewMessage { reference: reference.clone(), ..message("bob", "x") });
    world.drain();
    world.restart(alice);
    world.is_down = false;
    world.settle();
    let settled = |event: &ClientEvent| matches!(event, ClientEvent::Settled(s) if s.reference == reference);
    assert_eq!(world.devices[alice].count(settled), 1);
}
