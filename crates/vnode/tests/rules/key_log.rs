//! Rules of the key log.

use bytes::Bytes;
use iris_tables::Table;
use iris_types::keys::{KeyEventKind, KeyLogFrom, KeyNotice, PutKeyEvent, ReadKeyEvent, ReadKeyLog};
use iris_types::limits::{KEY_EVENT_HEAD_BYTES_MAX, KEY_EVENT_PART_BYTES};
use iris_types::{
    Body, BodyKind, ChangeGroup, ConversationId, CreateGroup, ErrorCode, GroupChange, GroupDescription,
    GroupTitle, InboxItem, KeyEventNumber, Offset, Policy, Role, Seq, Target, Timestamp,
};
use iris_vnode::change_group::Decision;
use iris_vnode::conversation::KeyLogEnd;
use iris_vnode::events::{EntryEvent, KeyEventPiece, KeyLogEvent};
use iris_vnode::group::Member;
use iris_vnode::key_log::{DecidedKeyEvent, check_body, decide};
use iris_vnode::page::Row;
use iris_vnode::read_key_log::{ByteRange, Plan, visible_end};
use iris_vnode::rows::KEY_EVENT_PIECE_BYTES;
use iris_vnode::send_message::DedupLookup;
use iris_vnode::{ChunkNumber, ChunkReader, Conversation, Event, Members, change_group, create_group};
use sha2::{Digest, Sha256};

use crate::chunks::chunk;
use crate::examples::GROUP;
use crate::{NOW, body, id, user};

const TIMES: (Timestamp, ChunkNumber) = (Timestamp(NOW), ChunkNumber(1));

const fn end(last: u64, created: u64) -> KeyLogEnd {
    KeyLogEnd { last: KeyEventNumber(last), created: KeyEventNumber(created) }
}

fn direct() -> Conversation {
    Conversation::new(ConversationId([3; 16]), user("a"), user("b"), Seq(7))
}

/// Returns a group of the owner `a` and the member `b`, in which only admins write.
fn group() -> Conversation {
    let mut group = Conversation::of(GROUP, Members::NotCreated, Seq::ZERO);
    let create = CreateGroup {
        id: id(0, NOW),
        title: GroupTitle::new("Tea").unwrap(),
        description: GroupDescription::new("").unwrap(),
        policy: Policy::from_bits(Policy::ADMINS_ADD.bits() | Policy::ONLY_ADMINS_WRITE.bits()).unwrap(),
        members: vec![user("b")],
    };
    create_group::decide(&mut group, &user("a"), &create, 9, DedupLookup::default(), TIMES);
    group
}

/// Changes the group as if the change were committed at once. Returns its events.
fn change(group: &mut Conversation, who: &str, change: GroupChange) -> Vec<Event> {
    let request = ChangeGroup { id: id(u8::try_from(group.last.0).unwrap(), NOW), group: GROUP, change };
    let decision = change_group::decide(group, &user(who), &request, 9, DedupLookup::default(), TIMES);
    let Decision::New(decided) = decision else { panic!("{decision:?}") };
    group.key_log.iter_mut().for_each(|log| log.committed = log.end);
    decided.events
}

fn request(after: u64, kind: KeyEventKind, bytes: &[u8]) -> PutKeyEvent {
    let (after, hash, rest) =
        (KeyEventNumber(after), Sha256::digest(bytes).into(), Bytes::copy_from_slice(bytes));
    PutKeyEvent { target: GROUP.into(), after, kind, hash, parts: 0, rest, notify: Vec::new() }
}

fn put(
    conversation: &mut Conversation,
    who: &str,
    put: &PutKeyEvent,
) -> Result<Option<DecidedKeyEvent>, ErrorCode> {
    decide(conversation, &user(who), put, Some(Vec::new()), false, Timestamp(NOW))
}

/// Returns an event of each kind that concerns key logs.
pub(crate) fn sample_events() -> Vec<Event> {
    let mut group = group();
    let created = put(&mut group, "a", &request(0, KeyEventKind::CREATED, b"keys")).unwrap().unwrap();
    let mut events: Vec<Event> = created.events.into_iter().map(Event::from).collect();
    events.extend(change(&mut group, "b", GroupChange::Leave));
    let (number, at, bytes) = (KeyEventNumber(3), Timestamp(NOW), Bytes::from_static(b"piece"));
    events.push(
        KeyLogEvent::Piece(KeyEventPiece { conversation: GROUP, number, hash: [5; 32], index: 1, at, bytes })
            .into(),
    );
    for (offset, target) in (1..).zip([None, Some(user("b").into()), Some(GROUP.into())]) {
        let item = InboxItem::Keys(KeyNotice { key_event: target.map(|target| (target, number)), at });
        events.push(Event::Entry(EntryEvent {
            user: user("a"),
            offset: Offset(offset),
            from: None,
            item,
            omits_body: false,
        }));
    }
    events
}

#[test]
fn events_and_the_row_of_a_former_member_are_read_back() {
    let events = sample_events();
    let mut reader = ChunkReader::new(chunk(&events)).unwrap();
    let read: Vec<Event> =
        std::iter::from_fn(|| reader.next_event().unwrap()).map(|(.., event)| event).collect();
    assert_eq!(read, events);
    let Event::Member { member, .. } = &events[1] else { panic!("{events:?}") };
    assert_eq!(Member::decode(member.clone()).unwrap().key_log_end, end(2, 1));
}

#[test]
fn key_event_is_a_compare_and_set_and_its_retry_changes_nothing() {
    let mut direct = direct();
    let mut check = |who, after, bytes: &[u8]| {
        put(&mut direct, who, &request(after, KeyEventKind::CREATED, bytes)).map(|new| new.is_some())
    };
    assert_eq!(check("a", 1, b"one"), Err(ErrorCode::KeysChanged));
    assert_eq!(check("a", 0, b"one"), Ok(true));
    assert_eq!(check("b", 0, b"other"), Err(ErrorCode::KeysChanged));
    assert_eq!(check("a", 0, b"one"), Ok(false));
    assert_eq!(check("c", 0, b"one"), Err(ErrorCode::NotMember));
    assert_eq!(check("b", 1, b"two"), Ok(true));
    assert_eq!(check("a", 0, b"one"), Err(ErrorCode::KeysChanged));
    assert_eq!(check("a", u64::MAX, b"two"), Err(ErrorCode::KeysChanged));
    assert_eq!((direct.key_log_end(), direct.last), (end(2, 2), Seq(7)));
}

#[test]
fn member_who_only_reads_cannot_end_plain_text() {
    let (mut closed, mut inviting) = (group(), group());
    let create = |group: &mut Conversation, who, after: u8| {
        put(group, who, &request(after.into(), KeyEventKind::CREATED, &[after])).err()
    };
    assert_eq!(create(&mut closed, "b", 0), Some(ErrorCode::NotAllowed));
    assert_eq!([create(&mut closed, "a", 0), create(&mut closed, "b", 1)], [None, None]);
    let policy = Policy::from_bits(Policy::MEMBERS_INVITE.bits() | Policy::ONLY_ADMINS_WRITE.bits()).unwrap();
    inviting.group_mut().unwrap().info.policy = policy;
    assert_eq!(create(&mut inviting, "b", 0), None);
}

#[test]
fn refused_key_event_changes_nothing() {
    let (mut direct, good) = (direct(), request(0, KeyEventKind::CREATED, b"one"));
    let (a, now) = (user("a"), Timestamp(NOW));
    let refusals = [
        put(&mut direct, "a", &PutKeyEvent { hash: [0; 32], ..good.clone() }),
        put(&mut direct, "a", &request(0, KeyEventKind::MEMBERSHIP_CHANGED, b"one")),
        decide(&mut direct, &a, &good, None, false, now),
        decide(&mut direct, &a, &good, Some(Vec::new()), true, now),
        {
            direct.direct_mut().unwrap().members[1].blocks = true;
            put(&mut direct, "a", &good)
        },
    ];
    use ErrorCode::{InvalidBody, NotAccepted, PartsMissing, UnknownUser};
    assert_eq!(
        refusals.map(Result::unwrap_err),
        [InvalidBody, InvalidBody, PartsMissing, UnknownUser, NotAccepted]
    );
    assert_eq!(direct.key_log, None);
}

#[test]
fn blocked_user_may_only_announce_devices_and_ask_for_keys_and_the_blocker_gets_no_notice() {
    let asking = |after| PutKeyEvent {
        notify: vec![user("a"), user("b")],
        ..request(after, KeyEventKind::KEYS_REQUESTED, b"lost")
    };
    let mut direct = direct();
    direct.direct_mut().unwrap().members[1].blocks = true;
    assert_eq!(put(&mut direct, "a", &asking(0)).unwrap_err(), ErrorCode::NotAccepted);
    put(&mut direct, "b", &request(0, KeyEventKind::CREATED, b"one")).unwrap();
    for kind in [KeyEventKind::CREATED, KeyEventKind::REKEYED, KeyEventKind::KEYS_SHARED] {
        assert_eq!(put(&mut direct, "a", &request(1, kind, b"two")).unwrap_err(), ErrorCode::NotAccepted);
    }
    let notices = put(&mut direct, "a", &asking(1)).unwrap().unwrap().notices;
    assert_eq!(Vec::from_iter(notices.into_iter().map(|(notified, _)| notified)), [user("a")]);
    assert_eq!(direct.key_log_end().last.0, 2);
}

#[test]
fn message_names_the_last_key_event_and_plain_text_ends_with_the_first_mls_group() {
    use ErrorCode::{EncryptionRequired, InvalidBody, KeysChanged};
    let encrypted = |bytes: &[u8]| Body::new(BodyKind::ENCRYPTED, Bytes::copy_from_slice(bytes)).unwrap();
    let check = |direct: &Conversation| {
        let [zero, one, two] = [0_u64, 1, 2].map(|number| encrypted(&number.to_be_bytes()));
        [body("plain"), zero, one, two].map(|body| check_body(direct, &body, false).err())
    };
    let (mut direct, changed) = (direct(), Some(KeysChanged));
    assert_eq!(check(&direct), [None, changed, changed, changed]);
    assert_eq!(check_body(&direct, &body("plain"), true), Err(EncryptionRequired));
    put(&mut direct, "a", &request(0, KeyEventKind::KEYS_REQUESTED, b"one")).unwrap();
    assert_eq!(check(&direct), [None, changed, changed, changed]);
    put(&mut direct, "a", &request(1, KeyEventKind::CREATED, b"two")).unwrap();
    assert_eq!(check(&direct), [Some(EncryptionRequired), changed, changed, None]);
    assert_eq!(check_body(&direct, &encrypted(&[0; 7]), false), Err(InvalidBody));
}

#[test]
fn only_entering_leaving_and_a_lost_invitation_append_a_key_event() {
    let mut group = group();
    let [b, c] = ["b", "c"].map(user);
    for (who, asked, appends) in [
        ("a", GroupChange::Invite(c.clone()), false),
        ("c", GroupChange::Leave, true),
        ("a", GroupChange::Invite(c.clone()), false),
        ("a", GroupChange::Remove(c.clone()), true),
        ("a", GroupChange::Invite(c.clone()), false),
        ("c", GroupChange::Accept, true),
        ("a", GroupChange::Remove(c.clone()), true),
        ("a", GroupChange::Add(c), true),
        ("a", GroupChange::SetRole(b, Role::Admin), false),
        ("a", GroupChange::Rename(GroupTitle::new("Coffee").unwrap()), false),
        ("a", GroupChange::Leave, true),
    ] {
        let before = group.key_log_end().last.0;
        let events = change(&mut group, who, asked.clone());
        assert_eq!(group.key_log_end(), end(before + u64::from(appends), 0), "{asked:?}");
        assert_eq!(events.iter().any(|event| matches!(event, Event::KeyLog(_))), appends);
    }
}

#[test]
fn members_write_and_read_and_former_members_read_up_to_their_removal() {
    let mut group = group();
    change(&mut group, "a", GroupChange::Invite(user("c")));
    let notify = ["c", "b", "a", "b", "nobody"].map(user).to_vec();
    let first = PutKeyEvent { notify, ..request(0, KeyEventKind::CREATED, b"one") };
    assert_eq!(put(&mut group, "c", &first).err(), Some(ErrorCode::NotMember));
    let notices = put(&mut group, "a", &first).unwrap().unwrap().notices;
    assert_eq!(notices.iter().map(|(user, _)| user.as_str()).collect::<Vec<_>>(), ["a", "b"]);
    assert_eq!(visible_end(&group, &user("a")), Ok(end(0, 0)), "it is not committed");
    change(&mut group, "a", GroupChange::Remove(user("b")));
    put(&mut group, "a", &request(2, KeyEventKind::CREATED, b"three")).unwrap();
    change(&mut group, "a", GroupChange::Invite(user("b")));
    change(&mut group, "b", GroupChange::Leave);
    let seen = ["a", "b", "c", "nobody"].map(|name| visible_end(&group, &user(name)).ok());
    assert_eq!(seen, [Some(end(4, 3)), Some(end(2, 1)), None, None]);
    assert_eq!(
        put(&mut group, "b", &request(4, KeyEventKind::REKEYED, b"x")).err(),
        Some(ErrorCode::NotMember)
    );
}

#[test]
fn page_stays_within_the_key_log() {
    use KeyLogFrom::{After, UpTo};
    for (from, limit, expected) in [
        (After(KeyEventNumber(0)), 9, (1, 5)),
        (After(KeyEventNumber(2)), 2, (3, 2)),
        (After(KeyEventNumber(u64::MAX)), 9, (u64::MAX, 0)),
        (UpTo(KeyEventNumber(u64::MAX)), 2, (5, 2)),
        (UpTo(KeyEventNumber(3)), 9, (3, 3)),
        (UpTo(KeyEventNumber(0)), 9, (0, 0)),
        (UpTo(KeyEventNumber(3)), 0, (3, 0)),
    ] {
        let plan = Plan::new(end(5, 1), &ReadKeyLog { target: GROUP.into(), from, limit });
        assert_eq!((plan.first.0, plan.count), expected, "{from:?}");
        assert_eq!(plan.page(Vec::new()).is_ok(), plan.count == 0, "a missing row is not skipped");
    }
}

#[test]
fn every_range_of_a_key_event_is_read_from_its_head_and_pieces() {
    let (head, piece) = (KEY_EVENT_HEAD_BYTES_MAX, KEY_EVENT_PIECE_BYTES);
    for length in [1, head, head + 1, head + piece, head + 4 * piece + 5] {
        let bytes: Vec<u8> = (0..length).map(|at| (at % 251) as u8).collect();
        let mut direct = direct();
        let events =
            put(&mut direct, "a", &request(0, KeyEventKind::CREATED, &bytes)).unwrap().unwrap().events;
        let Some(KeyLogEvent::Appended { event, .. }) = events.last().cloned() else { panic!("{events:?}") };
        let mut rows: Vec<Row> = Vec::new();
        for event in events {
            Event::from(event).replayed_rows(&mut |table, _, key, value| {
                rows.extend(
                    (table == Table::KeyEvents).then(|| (key.to_vec().into(), value.to_vec().into())),
                );
            });
        }
        for from in [0, 1, head - 1, head, head + 1, head + piece, length - 1, length, u32::MAX as usize] {
            for wanted in [1, piece, KEY_EVENT_PART_BYTES] {
                let target = Target::User(user("b"));
                let read =
                    ReadKeyEvent { target, number: event.number, from: from as u32, length: wanted as u16 };
                let range = ByteRange::new(direct.id, event.clone(), &read);
                let (keys, count) = range.rows().unwrap_or_default();
                let found: Vec<Row> = rows.iter().filter(|(key, _)| keys.contains(key)).cloned().collect();
                assert_eq!(found.len(), count);
                assert!(range.bytes(&found).unwrap() == bytes[from.min(length)..(from + wanted).min(length)]);
                assert!(count == 0 || range.bytes(&found[1..]) == Err(ErrorCode::DataCorrupt));
            }
        }
    }
}
