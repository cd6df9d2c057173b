//! Key logs: their order with messages, their parts, and what is left of them after crashes and damage.

use std::collections::BTreeSet;
use std::sync::Arc;

use bytes::Bytes;
use iris_server_limits::{CHUNK_BYTES_MAX, KEY_EVENT_PARTS_KEPT_MS, KEY_EVENTS_BURST};
use iris_store::Engine;
use iris_tables::Table;
use iris_types::keys::{
    KeyAnswer, KeyEventKind, KeyLogFrom, KeyLogPage, KeyRequest, PutKeyEvent, PutKeyEventPart, ReadKeyEvent,
    ReadKeyLog,
};
use iris_types::limits::{
    ENCRYPTED_BODY_BYTES_MAX, KEY_EVENT_BYTES_MAX, KEY_EVENT_HEAD_BYTES_MAX, KEY_EVENT_PART_BYTES,
};
use iris_types::request::{Answer, BlockUser, ListConversations, Request, SendMessage};
use iris_types::{
    Body, BodyKind, Change, ChangeGroup, ErrorCode, InboxItem, KeyEventNumber, Policy, Target, Timestamp,
};
use iris_worker::{GiveUp, Rate, WorkerLimits, runs};
use sha2::{Digest, Sha256};

use crate::parked::{Damage, DamagedRuns};
use crate::world::*;

const CREATED: KeyEventKind = KeyEventKind::CREATED;
const REKEYED: KeyEventKind = KeyEventKind::REKEYED;

fn with(name: &str) -> Target {
    user(name).into()
}

/// Returns bytes that cannot be compressed.
fn noise(length: usize, seed: u64) -> Vec<u8> {
    let mut bytes = vec![0; length];
    fastrand::Rng::with_seed(seed).fill(&mut bytes);
    bytes
}

/// Returns the requests that put a key event: its parts, and the key event.
fn requests(target: &Target, after: u64, kind: KeyEventKind, bytes: &[u8], notify: &[&str]) -> Vec<Request> {
    let (after, hash) = (KeyEventNumber(after), Sha256::digest(bytes).into());
    let mut parts: Vec<Bytes> = bytes.chunks(KEY_EVENT_PART_BYTES).map(Bytes::copy_from_slice).collect();
    let (rest, notify) = (parts.pop().unwrap(), notify.iter().map(|name| user(name)).collect());
    let put =
        PutKeyEvent { target: target.clone(), after, kind, hash, parts: parts.len() as u16, rest, notify };
    let part = |(part, bytes)| {
        KeyRequest::PutKeyEventPart(PutKeyEventPart { target: target.clone(), after, hash, part, bytes })
    };
    (0..).zip(parts).map(part).chain([KeyRequest::PutKeyEvent(put)]).map(Request::Keys).collect()
}

/// Sends the requests one after the other, up to the first that is refused.
fn ask_all(world: &mut World, who: &str, requests: &[Request]) -> Result<(), ErrorCode> {
    requests.iter().try_for_each(|request| match world.ask(who, request.clone()) {
        Answer::Done => Ok(()),
        other => Err(refused(other).unwrap()),
    })
}

pub(crate) fn put(
    world: &mut World,
    who: &str,
    target: &Target,
    after: u64,
    kind: KeyEventKind,
    bytes: &[u8],
) -> Result<(), ErrorCode> {
    ask_all(world, who, &requests(target, after, kind, bytes, &[]))
}

fn page(world: &mut World, who: &str, target: &Target, from: KeyLogFrom) -> Result<KeyLogPage, ErrorCode> {
    match world
        .ask(who, KeyRequest::ReadKeyLog(ReadKeyLog { target: target.clone(), from, limit: 999 }).into())
    {
        Answer::Keys(KeyAnswer::KeyLog(page)) => Ok(page),
        other => Err(refused(other).unwrap()),
    }
}

fn range(
    world: &mut World,
    who: &str,
    target: &Target,
    number: u64,
    from: usize,
) -> Result<Bytes, ErrorCode> {
    let (number, from, length) = (KeyEventNumber(number), from as u32, KEY_EVENT_PART_BYTES as u16);
    match world.ask(
        who,
        KeyRequest::ReadKeyEvent(ReadKeyEvent { target: target.clone(), number, from, length }).into(),
    ) {
        Answer::Keys(KeyAnswer::KeyEventBytes(bytes)) => Ok(bytes),
        other => Err(refused(other).unwrap()),
    }
}

/// Reads the whole key log as a client does, and returns kind and bytes of each key event.
fn key_log(world: &mut World, who: &str, target: &Target) -> Vec<(KeyEventKind, Vec<u8>)> {
    let mut all = Vec::new();
    loop {
        let page = page(world, who, target, KeyLogFrom::After(KeyEventNumber(all.len() as u64))).unwrap();
        for event in page.events {
            assert_eq!(event.number.0, all.len() as u64 + 1);
            let mut bytes = event.head.to_vec();
            while bytes.len() < event.length as usize {
                bytes.extend(range(world, who, target, event.number.0, bytes.len()).unwrap());
            }
            all.push((event.kind, bytes));
        }
        if all.len() as u64 == page.last.0 {
            return all;
        }
    }
}

fn encrypted(world: &mut World, to: &Target, key_event: u64) -> SendMessage {
    let mut bytes = key_event.to_be_bytes().to_vec();
    bytes.resize(ENCRYPTED_BODY_BYTES_MAX, 7);
    let body = Body::new(BodyKind::ENCRYPTED, bytes.into()).unwrap();
    SendMessage { to: to.clone(), body, ..message(world.id(), "nobody", "replaced") }
}

#[test]
fn key_log_is_the_same_in_memory_after_a_replay_in_runs_and_after_an_import() {
    let mut world = World::new(2, WorkerLimits::default());
    let sizes =
        [1, KEY_EVENT_HEAD_BYTES_MAX, KEY_EVENT_HEAD_BYTES_MAX + 1, 9_000, 9_000, 9_000, 9_000, 100_000, 5];
    let mut expected = Vec::new();
    for (after, size) in (0..).zip(sizes) {
        expected.push((if after == 1 { CREATED } else { REKEYED }, noise(size, after)));
        let (kind, bytes) = expected.last().unwrap();
        assert_eq!(put(&mut world, "a", &with("b"), after, *kind, bytes), Ok(()));
        match after % 3 {
            0 => world.restart(),
            1 => world.settle(),
            _ => {}
        }
        assert!(key_log(&mut world, "b", &with("a")) == expected, "after {after}");
    }
    world.pass(400 * DAY);
    world.settle();
    world.restart_without_cache();
    assert!(key_log(&mut world, "a", &with("b")) == expected);
    world.export_and_import();
    assert!(key_log(&mut world, "a", &with("b")) == expected);
    let newest = page(&mut world, "a", &with("b"), KeyLogFrom::UpTo(KeyEventNumber(99))).unwrap();
    let numbers: Vec<u64> = newest.events.iter().map(|event| event.number.0).collect();
    assert_eq!((newest.created.0, numbers), (2, vec![4, 5, 6, 7, 8, 9]), "the page is full");
    assert_eq!(put(&mut world, "a", &with("b"), 8, REKEYED, &expected[8].1), Ok(()), "a retry");
    assert_eq!(range(&mut world, "a", &with("b"), 10, 0), Err(ErrorCode::UnknownConversation));
    let list = world.ask("a", Request::ListConversations(ListConversations { after: None, limit: 9 }));
    assert!(matches!(list, Answer::Conversations(page) if page.items.is_empty()));
    assert_eq!((world.texts("a").len(), world.texts("b").len()), (0, 0));
}

#[test]
fn retry_of_a_message_gets_its_first_answer_after_a_later_key_event() {
    let (mut world, b) = (World::new(2, small()), with("b"));
    let plain = message(world.id(), "b", "plain");
    world.send_as("a", plain.clone()).unwrap();
    put(&mut world, "a", &b, 0, CREATED, b"one").unwrap();
    let (first, late) = (encrypted(&mut world, &b, 1), encrypted(&mut world, &b, 1));
    world.send_as("a", first.clone()).unwrap();
    put(&mut world, "b", &with("a"), 1, REKEYED, b"two").unwrap();
    for _ in 0..2 {
        let more = message(world.id(), "b", "plain");
        let sends = [plain.clone(), first.clone(), late.clone(), more];
        let seqs = sends.map(|send| world.send_as("a", send).map(|sent| sent.seq.0));
        assert_eq!(seqs, [Ok(1), Ok(2), Err(ErrorCode::KeysChanged), Err(ErrorCode::EncryptionRequired)]);
        world.settle();
        world.restart_without_cache();
    }
    let again = SendMessage { id: late.id, ..encrypted(&mut world, &b, 2) };
    assert_eq!(world.send_as("a", again.clone()).map(|sent| sent.seq.0), Ok(3));
    let entries = world.inbox_entries("b");
    assert!(matches!(&entries[2].item, InboxItem::Message(message) if message.body == again.body));
}

#[test]
fn message_behind_a_removal_is_refused_once_the_removal_is_durable() {
    for crashes in [false, true] {
        let mut world = World::new(1, WorkerLimits::default());
        let group = world.group("a", Policy::ADMINS_ADD, &["b", "c"]);
        let target = Target::Group(group);
        put(&mut world, "a", &target, 0, CREATED, b"one").unwrap();
        let (before, behind) = (encrypted(&mut world, &target, 1), encrypted(&mut world, &target, 1));
        world.send_as("b", before).unwrap();
        world.hold = vec!["append"];
        let removal = ChangeGroup { id: world.id(), group, change: change_of("remove c") };
        world.begin_any("a", Request::ChangeGroup(removal));
        let send = world.begin("b", behind.clone());
        world.run();
        assert_eq!(world.answer(send), None);
        if crashes {
            world.hold.clear();
            world.restart();
            assert_eq!(world.send_as("b", behind).map(|sent| sent.seq.0), Ok(3), "c is still a member");
            continue;
        }
        world.release();
        assert_eq!(world.answer(send).and_then(refused), Some(ErrorCode::KeysChanged));
        put(&mut world, "b", &target, 2, CREATED, b"three").unwrap();
        world.restart();
        let seen = page(&mut world, "c", &target, KeyLogFrom::After(KeyEventNumber(1))).unwrap();
        let [removal] = &seen.events[..] else { panic!("{seen:?}") };
        assert_eq!((seen.last.0, seen.created.0, removal.seq.0, &removal.author), (2, 1, 3, &user("a")));
        assert_eq!(&removal.head, Change::Removed(user("c")).to_body().bytes());
        assert_eq!(range(&mut world, "c", &target, 3, 0), Err(ErrorCode::UnknownConversation));
        assert_eq!(key_log(&mut world, "a", &target).len(), 3);
    }
}

#[test]
fn key_event_is_neither_read_nor_confirmed_before_its_commit() {
    let mut world = World::new(1, WorkerLimits::default());
    world.hold = vec!["append"];
    let request = requests(&with("b"), 0, CREATED, b"one", &[]).remove(0);
    let asked = [0, 1].map(|_| world.begin_any("a", request.clone()));
    let read = ReadKeyLog { target: with("a"), from: KeyLogFrom::After(KeyEventNumber::ZERO), limit: 9 };
    let read = world.begin_any("b", KeyRequest::ReadKeyLog(read).into());
    world.run();
    assert_eq!([asked[0], asked[1], read].map(|id| world.answer(id)), [None, None, None]);
    world.release();
    // The page was made before the commit. It has waited because it is empty.
    assert!(
        matches!(world.answer(read), Some(Answer::Keys(KeyAnswer::KeyLog(page))) if page.events.is_empty())
    );
    assert_eq!(asked.map(|id| world.answer(id)), [Some(Answer::Done), Some(Answer::Done)]);
    assert_eq!(key_log(&mut world, "b", &with("a")).len(), 1);
}

#[test]
fn key_log_of_a_group_waits_for_the_commit_of_a_new_member_but_not_of_a_message() {
    let mut world = World::new(1, WorkerLimits::default());
    let group = world.group("a", Policy::ADMINS_ADD, &["b"]);
    let (target, from) = (Target::Group(group), KeyLogFrom::After(KeyEventNumber::ZERO));
    put(&mut world, "a", &target, 0, CREATED, b"one").unwrap();
    world.hold = vec!["append"];
    let send = encrypted(&mut world, &target, 1);
    world.begin("a", send);
    assert_eq!(page(&mut world, "b", &target, from).unwrap().events.len(), 1);
    let addition = ChangeGroup { id: world.id(), group, change: change_of("add c") };
    world.begin_any("a", Request::ChangeGroup(addition));
    let read = world.begin_any("c", KeyRequest::ReadKeyLog(ReadKeyLog { target, from, limit: 9 }).into());
    world.run();
    world.finish_held(0);
    assert_eq!(world.answer(read), None);
    world.release();
    assert!(
        matches!(world.answer(read), Some(Answer::Keys(KeyAnswer::KeyLog(page))) if page.events.len() == 1)
    );
}

#[test]
fn largest_key_event_takes_several_chunks_and_a_crash_between_them_leaves_nothing() {
    let (lost, other) = (noise(KEY_EVENT_BYTES_MAX, 1), noise(3 * KEY_EVENT_PART_BYTES, 2));
    for (next, days) in [(&lost, 0), (&lost, 40), (&other, 40)] {
        let mut world = World::new(1, WorkerLimits::default());
        let mut all = requests(&with("b"), 0, CREATED, &lost, &[]);
        let last = all.pop().unwrap();
        all.reverse();
        ask_all(&mut world, "a", &all).unwrap();
        world.hold = vec!["append"];
        let asked = world.begin_any("a", last.clone());
        world.run();
        world.finish_held(0);
        let bytes = world.statistics(|one| one.chunk_bytes) as usize;
        assert!((2 * CHUNK_BYTES_MAX..2 * CHUNK_BYTES_MAX + 40_000).contains(&bytes), "two chunks: {bytes}");
        assert_eq!(world.answer(asked), None);
        world.hold.clear();
        // The pieces that are written again are in the same time window, or in another one.
        world.now += days * DAY;
        world.restart();
        assert_eq!(key_log(&mut world, "b", &with("a")), []);
        assert_eq!(ask_all(&mut world, "a", &[last]), Err(ErrorCode::PartsMissing));
        put(&mut world, "a", &with("b"), 0, CREATED, next).unwrap();
        world.settle();
        world.restart_without_cache();
        assert!(key_log(&mut world, "b", &with("a")) == [(CREATED, next.clone())]);
    }
}

#[test]
fn parts_expire_and_are_bounded_for_each_user() {
    let mut world = World::new(1, WorkerLimits::default());
    let begin = |world: &mut World, who, to, size| {
        let mut all = requests(&with(to), 0, CREATED, &vec![1; size], &[]);
        let last = all.pop().unwrap();
        ask_all(world, who, &all).unwrap();
        [last]
    };
    let expired = begin(&mut world, "a", "b", 100_000);
    world.pass(KEY_EVENT_PARTS_KEPT_MS - 1);
    let others = begin(&mut world, "z", "b", 100_000);
    world.pass(1);
    assert_eq!(ask_all(&mut world, "a", &expired), Err(ErrorCode::PartsMissing));
    let large = ["c", "d", "e"].map(|to| {
        world.pass(1);
        begin(&mut world, "a", to, 3 << 20)
    });
    assert_eq!(
        large.map(|last| ask_all(&mut world, "a", &last)),
        [Err(ErrorCode::PartsMissing), Ok(()), Ok(())]
    );
    assert_eq!(ask_all(&mut world, "z", &others), Ok(()));
}

#[test]
fn key_events_have_their_own_rates_for_number_and_bytes() {
    let messages = Rate { per_minute: 1, burst: 1 };
    let mut world =
        World::new(1, WorkerLimits { messages, refuses_unknown_users: true, ..WorkerLimits::default() });
    world.attach("b");
    let (b, burst) = (with("b"), u64::from(KEY_EVENTS_BURST));
    (0..burst).for_each(|after| put(&mut world, "a", &b, after, REKEYED, b"x").unwrap());
    assert_eq!(put(&mut world, "a", &b, burst, REKEYED, b"x"), Err(ErrorCode::RateLimited));
    world.send("a", "b", "messages are not affected");
    world.pass(1_000);
    assert_eq!(put(&mut world, "a", &b, burst, REKEYED, b"x"), Ok(()));
    let parts = |hash: u8| {
        let (after, bytes) = (KeyEventNumber(0), Bytes::from(vec![0; KEY_EVENT_PART_BYTES]));
        let part = move |part| PutKeyEventPart {
            target: with("b"),
            after,
            hash: [hash; 32],
            part,
            bytes: bytes.clone(),
        };
        (0..80).map(part).map(|part| KeyRequest::PutKeyEventPart(part).into()).collect::<Vec<Request>>()
    };
    (0..8).for_each(|hash| ask_all(&mut world, "c", &parts(hash)).unwrap());
    assert_eq!(ask_all(&mut world, "c", &parts(8)), Err(ErrorCode::RateLimited));
    world.pass(30_000);
    assert_eq!(ask_all(&mut world, "c", &parts(8)), Ok(()), "parts that are there cost nothing");
}

#[test]
fn key_event_is_refused_where_a_message_would_be() {
    let limits = WorkerLimits { refuses_unknown_users: true, requires_encryption: true, ..small() };
    let (mut world, b) = (World::new(3, limits), with("b"));
    assert_eq!(put(&mut world, "a", &b, 0, CREATED, b"one"), Err(ErrorCode::UnknownUser));
    world.attach("b");
    let plain = message(world.id(), "b", "plain");
    assert_eq!(world.send_as("a", plain), Err(ErrorCode::EncryptionRequired));
    assert_eq!(put(&mut world, "a", &b, 0, CREATED, b"one"), Ok(()));
    let send = encrypted(&mut world, &b, 1);
    world.send_as("a", send).unwrap();
    world.ask("b", Request::BlockUser(BlockUser { user: user("a"), on: true }));
    assert_eq!(put(&mut world, "a", &b, 1, REKEYED, b"two"), Err(ErrorCode::NotAccepted));
    let group = world.group("a", Policy::ADMINS_ADD, &[]);
    assert_eq!(refused(world.change("a", group, "rename Tea")), None, "changes of groups need no encryption");
}

#[test]
fn notices_reach_the_named_members_on_every_worker() {
    let mut world = World::new(3, small());
    let names = ["a", "b", "c", "d", "e", "f", "stranger"];
    let group = Target::Group(world.group("a", Policy::ADMINS_ADD, &["b", "c", "d", "e", "f", "unnamed"]));
    world.attach("b");
    let all =
        [requests(&group, 0, CREATED, b"one", &names), requests(&with("b"), 0, CREATED, b"one", &names)];
    all.iter().chain(&all).for_each(|requests| ask_all(&mut world, "a", requests).unwrap());
    assert_eq!(world.pushes.iter().filter(|(_, entry)| matches!(entry.item, InboxItem::Keys(_))).count(), 2);
    world.restart();
    for name in names.into_iter().chain(["unnamed"]) {
        let notice = |item: &InboxItem| {
            if let InboxItem::Keys(notice) = item { notice.key_event.clone() } else { None }
        };
        let notices: Vec<_> =
            world.inbox_entries(name).iter().filter_map(|entry| notice(&entry.item)).collect();
        let targets = match name {
            "a" => vec![group.clone(), with("b")],
            "b" => vec![group.clone(), with("a")],
            "stranger" | "unnamed" => Vec::new(),
            _ => vec![group.clone()],
        };
        assert_eq!(
            notices,
            targets.into_iter().map(|target| (target, KeyEventNumber(1))).collect::<Vec<_>>(),
            "{name}"
        );
    }
}

#[test]
fn key_log_goes_on_after_its_rows_were_given_up() {
    for table in [Table::KeyEvents, Table::Conversations] {
        let (mut world, b) = (World::new(1, WorkerLimits::default()), with("b"));
        let bytes = noise(30_000, 1);
        put(&mut world, "a", &b, 0, CREATED, &bytes).unwrap();
        world.settle();
        let engine = world.engine.engine();
        let lost: Vec<_> =
            runs(&engine).unwrap().into_iter().filter(|run| run.table == table).map(|run| run.name).collect();
        engine.runs.drop_runs(&lost).unwrap();
        let repair =
            GiveUp::prepare(&engine, world.count(), &BTreeSet::new(), ([99; 32], Timestamp(world.now)))
                .unwrap();
        repair.commit(&engine).unwrap();
        assert_eq!(repair.loss.key_logs.len(), usize::from(table == Table::KeyEvents));
        world.restart_without_cache();
        put(&mut world, "a", &b, 1, REKEYED, b"two").unwrap();
        let first =
            if table == Table::KeyEvents { (KeyEventKind(255), Vec::new()) } else { (CREATED, bytes) };
        assert!(key_log(&mut world, "a", &b) == [first, (REKEYED, b"two".to_vec())], "{table:?}");
        let plain = message(world.id(), "b", "plain");
        assert_eq!(world.send_as("a", plain), Err(ErrorCode::EncryptionRequired));
    }
}

#[test]
fn lost_pieces_of_a_key_event_are_given_up_as_zeros() {
    let (mut world, b) = (World::new(1, WorkerLimits::default()), with("b"));
    let bytes = noise(300_000, 1);
    put(&mut world, "a", &b, 0, CREATED, &bytes).unwrap();
    put(&mut world, "a", &with("c"), 0, CREATED, b"intact").unwrap();
    world.settle();
    // One piece is in the middle, and the other is the short one at the end.
    let lost = [150_000, bytes.len() - 16];
    let damage = Damage { texts: lost.map(|at| bytes[at..at + 16].to_vec()).into(), is_sector: false };
    let engine = world.engine.engine();
    let of_key_events = runs(&engine).unwrap().into_iter().filter(|run| run.table == Table::KeyEvents);
    let damaged = of_key_events.map(|run| run.name).collect();
    let engine = Engine { runs: Arc::new(DamagedRuns { inner: Arc::clone(&engine.runs), damage }), ..engine };
    let repair = GiveUp::prepare(&engine, world.count(), &damaged, ([99; 32], Timestamp(world.now))).unwrap();
    repair.commit(&engine).unwrap();
    assert_eq!(repair.loss.key_logs, [b.conversation(&user("a"))].into());
    world.restart_without_cache();
    let [(CREATED, read)] = &key_log(&mut world, "b", &with("a"))[..] else { panic!("another key log") };
    assert_eq!((read.len(), &read[..100_000]), (bytes.len(), &bytes[..100_000]));
    assert!(read.iter().zip(&bytes).all(|(read, written)| read == written || *read == 0));
    assert_eq!(lost.map(|at| &read[at..at + 16]), [[0; 16]; 2]);
}

#[test]
fn key_event_waits_for_room_only_for_parts_that_have_arrived() {
    let mut world = World::new(1, WorkerLimits { dirty_bytes_max: 2 << 20, ..WorkerLimits::default() });
    let group = world.group("a", Policy::ADMINS_ADD, &["b"]);
    world.hold = vec!["flush"];
    while world.statistics(|one| one.dirty_bytes) < 3 << 19 {
        world.send("x", "x", &"x".repeat(16_000));
    }
    let mut all = requests(&Target::Group(group), 0, REKEYED, &noise(400_000, 1), &[]);
    let last = all.pop().unwrap();
    let asked = ["stranger", "b"].map(|name| world.begin_any(name, last.clone()));
    world.run();
    let refusals = asked.map(|id| world.answer(id).and_then(refused));
    assert_eq!(refusals, [Some(ErrorCode::NotMember), Some(ErrorCode::PartsMissing)]);
    ask_all(&mut world, "b", &all).unwrap();
    let whole = world.begin_any("b", last);
    world.run();
    assert_eq!(world.answer(whole), None);
    world.release();
    world.settle();
    assert_eq!(world.answer(whole), Some(Answer::Done));
}

#[test]
fn key_event_that_has_waited_for_memory_does_not_wait_again_behind_later_messages() {
    let mut limits = WorkerLimits { dirty_bytes_max: 2 << 20, ..WorkerLimits::default() };
    (limits.pacing.large_decision_bytes, limits.pacing.large_rows_per_chunk_bytes) = (800, 1);
    let mut world = World::new(1, limits);
    let [group, others @ ..] = [(); 11].map(|()| world.group("a", Policy::ADMINS_ADD, &["b", "c"]));
    world.hold = vec!["flush"];
    while world.statistics(|one| one.dirty_bytes) < 3 << 19 {
        world.send("x", "x", &"x".repeat(16_000));
    }
    let mut parts = requests(&Target::Group(group), 0, REKEYED, &noise(400_000, 1), &[]);
    let last = parts.pop().unwrap();
    ask_all(&mut world, "b", &parts).unwrap();
    let key_event = world.begin_any("b", last);
    world.run();
    assert_eq!(world.answer(key_event), None);
    world.hold = vec!["append"];
    let sends = others.map(|other| {
        let id = world.id();
        world.begin("a", to_group(id, other, "x"))
    });
    world.run();
    while world.answer(key_event).is_none() {
        world.finish_held(0);
    }
    assert_eq!(world.answer(key_event), Some(Answer::Done));
    let earlier = sends.iter().filter(|id| world.answer(**id).is_some()).count();
    assert_eq!(earlier, 2, "one message was being appended, and one was in the open chunk");
}
