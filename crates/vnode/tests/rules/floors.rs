//! A new identity removes no earlier message, until a member agrees.

use iris_e2ee::{Admission, Admissions, DeviceKey, ListMark, MlsGroup, Random};
use iris_types::keys::{KeyEventKind, PutKeyEvent};
use iris_types::request::SendMessage;
use iris_types::{
    Attributes, Body, BodyKind, ConversationId, Durability, ErrorCode, KeyEventNumber, ReceiptMarkers,
    RemovedMessage, Seq, Timestamp,
};
use iris_vnode::removal::RemovalTarget;
use iris_vnode::rows::MessageRow;
use iris_vnode::send_message::{self, Decision, DedupLookup};
use iris_vnode::{ChunkNumber, Conversation, Event, Side, floors, key_log, receipts};
use sha2::{Digest, Sha256};

use crate::{NOW, body, device, id, user};

/// A chat of `a` and `b` that has seven messages.
struct Chat {
    conversation: Conversation,
    admissions: Option<Admissions>,
}

impl Chat {
    fn new() -> Self {
        let conversation = Conversation::new(ConversationId([3; 16]), user("a"), user("b"), Seq(7));
        Self { conversation, admissions: None }
    }

    /// Appends a key event that admits `b` with this identity and `since`. Returns the event that stores the floors.
    fn sign(&mut self, signer: &str, identity: u8, since: u64) -> Option<Event> {
        let admission = |identity, since| Admission {
            list: Some(ListMark { identity: [identity; 16], entry: 1 }),
            since: Some(KeyEventNumber(since)),
        };
        let users = [(user("a"), admission(1, 1)), (user("b"), admission(identity, since))].into();
        let next = Admissions { history_from: None, users };
        let mut random = Random::from_seed(&[7; 32]);
        let key = DeviceKey::generate(user(signer), device("phone"), &mut random);
        let after = self.conversation.key_log_end().last;
        let kind = KeyEventKind::CREATED;
        let prepared = MlsGroup::create(self.conversation.id, after, &key, &[], &mut random).unwrap();
        let bytes = prepared.signed_after(self.admissions.as_ref(), kind, &key, &next).unwrap().key_event;
        self.admissions = Some(next);
        let hash = Sha256::digest(&bytes).into();
        let target = user("a").into();
        let put = PutKeyEvent { target, after, kind, hash, parts: 0, rest: bytes.into(), notify: Vec::new() };
        let decided = key_log::decide(
            &mut self.conversation,
            &user(signer),
            &put,
            Some(Vec::new()),
            false,
            Timestamp(NOW),
        );
        floors::follow(&mut self.conversation, &user(signer), kind, &decided.unwrap().unwrap().bytes)
            .map(Event::from)
    }

    /// Lets `b` send a receipt for the message `seq`.
    fn deliver(&mut self, seq: u64) {
        let marks = ReceiptMarkers { delivered: Seq(seq), read: Seq::ZERO };
        receipts::merge_markers(&mut self.conversation, &user("b"), marks, ChunkNumber::default());
    }

    /// Lets `b` delete its message `seq`, and returns the refusal.
    fn remove(&mut self, seq: u64) -> Option<ErrorCode> {
        let name = RemovedMessage::new(Seq(seq), id(1, NOW));
        let row =
            MessageRow { author: Side::Higher.into(), id: name.id, sent_at: Timestamp(NOW), body: body("x") };
        let mut attributes = Attributes::new();
        attributes.removes = vec![name];
        let named = self.conversation.key_log_end().last.0.to_be_bytes();
        let body = Body::new(BodyKind::ENCRYPTED, named.to_vec().into()).unwrap().with_attributes(attributes);
        let id = id(u8::try_from(self.conversation.last.0).unwrap(), NOW);
        let send =
            SendMessage { id, to: user("a").into(), previous: None, body, durability: Durability::Quorum };
        let lookups =
            DedupLookup { targets: Vec::from_iter(RemovalTarget::of(name, &row)), ..Default::default() };
        let author = Side::Higher.into();
        match send_message::decide(
            &mut self.conversation,
            &author,
            &send,
            lookups,
            Timestamp(NOW),
            ChunkNumber(1),
        ) {
            Decision::Refused { code, .. } => Some(code),
            _ => None,
        }
    }
}

/// Returns the events with the floors before a new identity, after it, and after the agreement.
pub(crate) fn sample_events() -> Vec<Event> {
    let mut chat = Chat::new();
    [chat.sign("a", 1, 1), chat.sign("b", 2, 2), chat.sign("a", 2, 1)].into_iter().flatten().collect()
}

#[test]
fn new_identity_removes_earlier_messages_only_after_an_agreement() {
    let mut chat = Chat::new();
    chat.sign("a", 1, 1);
    assert_eq!(chat.remove(7), None);
    assert!(chat.sign("a", 1, 1).is_none(), "an ordinary re-key stores no floors");
    chat.sign("b", 2, 3);
    chat.conversation.last = Seq(9);
    assert_eq!([chat.remove(8), chat.remove(9)], [Some(ErrorCode::NotAllowed), None]);
    chat.sign("b", 2, 1);
    assert_eq!(chat.remove(8), Some(ErrorCode::NotAllowed));
    chat.sign("a", 2, 3);
    chat.sign("a", 2, 1);
    assert_eq!(chat.remove(8), None);
}

#[test]
fn members_are_told_what_had_not_reached_a_new_identity_until_an_agreement() {
    for (delivered, told) in [(5, vec![(user("b"), Seq(5))]), (7, Vec::new())] {
        let mut chat = Chat::new();
        chat.sign("a", 1, 1);
        chat.deliver(delivered);
        chat.sign("b", 2, 2);
        chat.conversation.last = Seq(8);
        chat.deliver(8);
        chat.sign("a", 2, 2);
        assert_eq!(floors::undelivered(&chat.conversation, &user("a")), told);
        assert_eq!(floors::undelivered(&chat.conversation, &user("stranger")), []);
        chat.sign("a", 2, 1);
        assert_eq!(floors::undelivered(&chat.conversation, &user("a")), []);
    }
}

#[test]
fn messages_that_were_given_back_stay_undelivered_until_a_later_receipt() {
    for (delivered, told) in [(7, Seq(5)), (8, Seq(8))] {
        let mut chat = Chat::new();
        chat.sign("a", 1, 1);
        chat.deliver(5);
        chat.sign("b", 2, 2);
        chat.sign("a", 2, 1);
        chat.conversation.last = Seq(9);
        chat.deliver(delivered);
        chat.sign("b", 3, 4);
        assert_eq!(floors::undelivered(&chat.conversation, &user("a")), [(user("b"), told)]);
    }
}

#[test]
fn first_key_event_after_an_upgrade_shows_a_new_identity() {
    for (identity, since, expected) in [(1, 1, None), (2, 2, Some(ErrorCode::NotAllowed))] {
        let mut chat = Chat::new();
        chat.sign("a", 1, 1);
        chat.conversation.key_log.as_mut().unwrap().floors.clear();
        chat.sign("b", identity, since);
        assert_eq!(chat.remove(7), expected);
        chat.sign("a", identity, 1);
        assert_eq!(chat.remove(7), None);
    }
}

#[test]
fn receipts_of_a_new_identity_count_once_the_key_log_admits_it() {
    let mut chat = Chat::new();
    let is_early = |chat: &Chat| floors::admits_other_identity(&chat.conversation, &user("b"), [2; 16]);
    assert!(!is_early(&chat), "a chat in plain text");
    chat.sign("a", 1, 1);
    assert!(is_early(&chat));
    chat.sign("a", 2, 2);
    assert!(!is_early(&chat));
}
