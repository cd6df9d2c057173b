//! Messages of a direct conversation: new, repeated and refused ones.

use iris_types::request::SendMessage;
use iris_types::{ConversationId, Durability, ErrorCode, Seq, Timestamp};
use iris_vnode::conversation::AcceptedMessage;
use iris_vnode::events::Authorship;
use iris_vnode::rows::MessageRow;
use iris_vnode::send_message::{Decision, DedupLookup, decide, must_look_up_previous};
use iris_vnode::{Author, ChunkNumber, Conversation, Side};

use crate::{NOW, body, id, user};

const LOWER: Author = Author::Side(Side::Lower);
const HIGHER: Author = Author::Side(Side::Higher);
const WEEK: u64 = 7 * 24 * 3_600_000;

/// Returns a conversation of `a` and `b` with 4 committed messages. The fifth is by `a`, with id 5 and text "five", and
/// is decided in chunk 9.
fn conversation() -> Conversation {
    let mut one = Conversation::new(ConversationId([1; 16]), user("a"), user("b"), Seq(4));
    let decision = decide(
        &mut one,
        &LOWER,
        &send(5, "five", None),
        DedupLookup::default(),
        Timestamp(NOW),
        ChunkNumber(9),
    );
    assert!(matches!(decision, Decision::New { .. }));
    one
}

fn send(number: u8, text: &str, previous: Option<u8>) -> SendMessage {
    let previous = previous.map(|number| id(number, NOW));
    SendMessage {
        id: id(number, NOW),
        to: user("b").into(),
        previous,
        body: body(text),
        durability: Durability::Quorum,
    }
}

/// Returns the seq or the refusal, and the chunk after which the answer may leave.
fn check(side: Side, send: &SendMessage, lookups: DedupLookup) -> Result<(u64, u64), (ErrorCode, u64)> {
    let mut one = conversation();
    match decide(&mut one, &Author::Side(side), send, lookups, Timestamp(NOW), ChunkNumber(10)) {
        Decision::New { event, sent } => {
            assert_eq!((event.seq, event.sent_at), (sent.seq, Timestamp(NOW)));
            assert!(matches!(event.authorship, Authorship::Direct { side: by, .. } if by == side));
            assert_eq!((one.last, one.last_change, one.committed), (sent.seq, ChunkNumber(10), Seq(4)));
            Ok((sent.seq.0, 10))
        }
        Decision::Duplicate { sent, after } => {
            assert_eq!((one.last, one.last_change), (Seq(5), ChunkNumber(9)));
            Ok((sent.seq.0, after.0))
        }
        Decision::Refused { code, after } => {
            assert_eq!((one.last, one.last_change), (Seq(5), ChunkNumber(9)));
            Err((code, after.0))
        }
    }
}

#[test]
fn message_is_new_repeated_or_refused() {
    let none = DedupLookup::default;
    let stored = |number, author| {
        let message = MessageRow { author, id: id(number, NOW), sent_at: Timestamp(7), body: body("two") };
        let accepted = Some(Box::new(AcceptedMessage { seq: Seq(2), message }));
        DedupLookup { accepted, ..DedupLookup::default() }
    };
    let taken = DedupLookup { is_id_taken: true, ..DedupLookup::default() };
    let shared = DedupLookup { has_author_ids: true, ..DedupLookup::default() };
    let previous = DedupLookup { previous_exists: true, ..DedupLookup::default() };
    let ended = DedupLookup { is_device_revoked: true, ..DedupLookup::default() };
    let cases = [
        ("new", Side::Lower, send(6, "six", None), none(), Ok((6, 10))),
        ("a retry before the commit", Side::Lower, send(5, "five", None), none(), Ok((5, 9))),
        ("with another body", Side::Lower, send(5, "V", None), none(), Err((ErrorCode::IdConflict, 9))),
        ("the other side's id", Side::Higher, send(5, "five", None), shared.clone(), Ok((6, 10))),
        (
            "the same in format 1",
            Side::Higher,
            send(5, "five", None),
            none(),
            Err((ErrorCode::IdConflict, 9)),
        ),
        (
            "a retry of a shared id",
            Side::Lower,
            send(5, "five", None),
            DedupLookup { is_id_taken: true, ..shared.clone() },
            Ok((5, 9)),
        ),
        ("a retry long after", Side::Lower, send(2, "two", None), stored(2, LOWER), Ok((2, 0))),
        (
            "with another body",
            Side::Lower,
            send(2, "II", None),
            stored(2, LOWER),
            Err((ErrorCode::IdConflict, 0)),
        ),
        (
            "the other side's committed id",
            Side::Higher,
            send(2, "two", None),
            DedupLookup { is_id_taken: true, ..shared },
            Ok((6, 10)),
        ),
        ("the same in format 1", Side::Higher, send(2, "two", None), taken, Err((ErrorCode::IdConflict, 9))),
        ("behind one decided", Side::Lower, send(6, "six", Some(5)), none(), Ok((6, 10))),
        ("behind one committed", Side::Lower, send(6, "six", Some(3)), previous, Ok((6, 10))),
        ("behind nothing", Side::Lower, send(6, "six", Some(3)), none(), Err((ErrorCode::OutOfOrder, 9))),
        (
            "behind the other side's",
            Side::Higher,
            send(6, "six", Some(5)),
            none(),
            Err((ErrorCode::OutOfOrder, 9)),
        ),
        (
            "new, of a revoked device",
            Side::Lower,
            send(6, "six", None),
            ended.clone(),
            Err((ErrorCode::DeviceRevoked, 9)),
        ),
        ("a retry of a revoked device", Side::Lower, send(5, "five", None), ended, Ok((5, 9))),
        ("a retry is not asked for more", Side::Lower, send(5, "five", Some(77)), none(), Ok((5, 9))),
    ];
    for (name, side, send, lookups, expected) in cases {
        assert_eq!(check(side, &send, lookups), expected, "{name}");
    }
}

#[test]
fn id_outside_of_the_window_is_refused() {
    let cases = [
        (NOW - WEEK, Ok((6, 10))),
        (NOW - WEEK - 1, Err((ErrorCode::IdTooOld, 9))),
        (NOW + 300_000, Ok((6, 10))),
        (NOW + 300_001, Err((ErrorCode::IdInFuture, 9))),
    ];
    for (at, expected) in cases {
        let send = SendMessage { id: id(6, at), ..send(6, "six", None) };
        assert_eq!(check(Side::Lower, &send, DedupLookup::default()), expected, "{at}");
    }
}

#[test]
fn committed_messages_leave_memory() {
    let mut one = conversation();
    assert!(!must_look_up_previous(&one, &LOWER, id(5, NOW)));
    assert!(must_look_up_previous(&one, &HIGHER, id(5, NOW)));
    one.commit(Seq(5), ChunkNumber(9));
    assert_eq!((one.committed, one.uncommitted.len()), (Seq(5), 0));
    // The last id of each member stays in memory.
    assert!(!must_look_up_previous(&one, &LOWER, id(5, NOW)));
    assert!(must_look_up_previous(&one, &LOWER, id(4, NOW)));
}

#[test]
fn last_seq_is_not_exceeded() {
    let mut one = Conversation::new(ConversationId([1; 16]), user("a"), user("b"), Seq(u64::MAX));
    let decision =
        decide(&mut one, &LOWER, &send(6, "x", None), DedupLookup::default(), Timestamp(NOW), ChunkNumber(1));
    assert!(matches!(decision, Decision::Refused { code: ErrorCode::Unavailable, .. }));
}
