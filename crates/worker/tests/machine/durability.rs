//! Best-effort and guaranteed messages, and critical conversations.

use iris_server_limits::{CRITICAL_READS_MAX, GUARANTEE_WAIT_MS_MAX};
use iris_store::StoreError;
use iris_store::memory::Operation;
use iris_types::keys::{KeyLogFrom, KeyRequest, ReadKeyLog};
use iris_types::request::{
    Answer, BlockUser, HistoryFrom, ReadHistory, ReadReceipts, ReadRoster, Request, RequestId, SendMessage,
};
use iris_types::{ChangeGroup, ConversationId, Durability, ErrorCode, KeyEventNumber, Policy, Seq, Target};
use iris_worker::{Input, StopReason, WorkerLimits};

use crate::world::*;

/// Returns a world in which `a` and `b` are connected, and have exchanged one message.
fn connected(limits: WorkerLimits) -> World {
    let mut world = World::new(1, limits);
    world.attach("a");
    world.attach("b");
    world.send("a", "b", "first");
    world.pushes.clear();
    world
}

fn to_b(world: &mut World, text: &str, durability: Durability) -> SendMessage {
    SendMessage { durability, ..message(world.id(), "b", text) }
}

fn start(world: &mut World, send: &SendMessage) -> RequestId {
    let request = world.begin("a", send.clone());
    world.run();
    request
}

/// Returns `seq` and durability from the answer to a message, or the code of its refusal. `None` if it has no answer.
fn result(world: &World, request: RequestId) -> Option<Result<(u64, Durability), ErrorCode>> {
    world.answer(request).map(|answer| sent(answer).map(|sent| (sent.seq.0, sent.durability)))
}

fn pushed_to(world: &World, name: &str) -> Vec<String> {
    world.pushes.iter().filter(|(to, _)| *to == session(name)).map(|(_, entry)| text_of(entry)).collect()
}

fn history(with: Target) -> Request {
    Request::ReadHistory(ReadHistory { with, from: HistoryFrom::Latest, limit: 10 })
}

fn critical_directs() -> WorkerLimits {
    WorkerLimits { critical_direct_conversations: true, ..WorkerLimits::default() }
}

#[test]
fn best_effort_message_is_accepted_at_once_and_shown_only_after_its_commit() {
    let mut world = connected(WorkerLimits::default());
    world.hold = vec!["append"];
    let send = to_b(&mut world, "maybe", Durability::BestEffort);
    let requests = [start(&mut world, &send), start(&mut world, &send)];
    assert_eq!(
        requests.map(|request| world.answer(request)),
        [(); 2].map(|()| Some(Answer::Accepted(send.id)))
    );
    assert!(world.pushes.is_empty());
    assert_eq!((world.history("b", "a", 10).len(), world.texts("b").len()), (1, 1));
    world.release();
    assert_eq!([pushed_to(&world, "a"), pushed_to(&world, "b")], [["maybe"]; 2]);
    assert_eq!(world.answers.iter().filter(|(_, id, _)| requests.contains(id)).count(), 2, "no Sent follows");
    assert_eq!(world.history("b", "a", 10).len(), 2);
}

#[test]
fn accepted_message_is_lost_by_a_crash_before_its_commit() {
    let mut world = connected(WorkerLimits::default());
    world.hold = vec!["append"];
    let send = to_b(&mut world, "maybe", Durability::BestEffort);
    let request = start(&mut world, &send);
    assert_eq!(world.answer(request), Some(Answer::Accepted(send.id)));
    world.hold.clear();
    world.restart();
    assert_eq!(world.send("a", "b", "next").seq, Seq(2));
}

#[test]
fn guaranteed_message_waits_for_all_copies_and_delays_nothing_else() {
    let mut world = connected(WorkerLimits::default());
    world.hold = vec!["await copies"];
    let sends = ["one", "two"].map(|text| to_b(&mut world, text, Durability::Guaranteed));
    let requests = sends.each_ref().map(|send| start(&mut world, send));
    assert_eq!(world.send("a", "b", "plain").seq, Seq(4));
    assert_eq!(pushed_to(&world, "b"), ["one", "two", "plain"]);
    assert_eq!(pushed_to(&world, "a"), ["one", "two"], "the entries cannot wait for the answers");
    assert_eq!((requests.map(|request| result(&world, request)), world.held.len()), ([None; 2], 1));
    // The first call began before the second message was committed.
    world.finish_held(0);
    assert_eq!(
        requests.map(|request| result(&world, request)),
        [Some(Ok((2, Durability::Guaranteed))), None]
    );
    world.finish_held(0);
    assert_eq!(result(&world, requests[1]), Some(Ok((3, Durability::Guaranteed))));
    assert_eq!(world.answer(requests[1]).map(|answer| sent(answer).unwrap().offset), Some(None));
}

#[test]
fn repeated_guaranteed_message_is_refused_until_all_copies_have_it() {
    let mut world = connected(WorkerLimits::default());
    let send = to_b(&mut world, "surely", Durability::Guaranteed);
    let attempt = |world: &mut World| {
        let request = start(world, &send);
        result(world, request).unwrap()
    };
    world.engine.set_copy_missing(true);
    assert_eq!([attempt(&mut world), attempt(&mut world)], [Err(ErrorCode::NotReplicated); 2]);
    assert_eq!(world.members.warnings.len(), 1, "{:?}", world.members.warnings);
    world.restart();
    assert_eq!(attempt(&mut world), Err(ErrorCode::NotReplicated), "the next owner promises no more");
    world.engine.set_copy_missing(false);
    world.engine.fail_next(Operation::AwaitCopies, StoreError::Io("no answer".to_owned()));
    assert_eq!(attempt(&mut world), Err(ErrorCode::NotReplicated));
    assert_eq!(attempt(&mut world), Ok((2, Durability::Guaranteed)));
    assert_eq!(world.texts("b"), ["first", "surely"]);
}

#[test]
fn guaranteed_message_is_refused_in_time_if_the_engine_hangs() {
    let mut world = connected(WorkerLimits::default());
    world.hold = vec!["await copies"];
    let sends = ["one", "two"].map(|text| to_b(&mut world, text, Durability::Guaranteed));
    let requests = sends.each_ref().map(|send| start(&mut world, send));
    world.tell_all(|| Input::Drain);
    world.pass(GUARANTEE_WAIT_MS_MAX - 1);
    assert_eq!((requests.map(|request| result(&world, request)), world.drained), ([None; 2], 0));
    world.pass(1);
    assert_eq!(requests.map(|request| result(&world, request)), [Some(Err(ErrorCode::NotReplicated)); 2]);
    assert_eq!(world.drained, 1);
    let answers = world.answers.len();
    world.release();
    assert_eq!(world.answers.len(), answers, "the late result answers nothing");
}

#[test]
fn best_effort_message_to_a_critical_conversation_waits_for_its_commit() {
    let mut world = connected(critical_directs());
    let group = world.group("a", Policy::CRITICAL, &[]);
    world.hold = vec!["append"];
    let direct = to_b(&mut world, "maybe", Durability::BestEffort);
    let in_group = SendMessage { to: Target::Group(group), ..direct.clone() };
    let requests = [start(&mut world, &direct), start(&mut world, &in_group)];
    assert_eq!(requests.map(|request| world.answer(request)), [None, None]);
    world.release();
    assert_eq!(requests.map(|request| result(&world, request)), [Some(Ok((2, Durability::Quorum))); 2]);
}

/// Returns the requests of `a` whose answers report the state of a group or of the conversation with `b`.
fn reads(world: &mut World, group: ConversationId) -> [Request; 8] {
    [
        history(Target::Group(group)),
        Request::ReadGroup { group },
        Request::ReadRoster(ReadRoster { group, after: None, limit: 10 }),
        Request::ReadReceipts(ReadReceipts {
            target: Target::Group(group),
            seq: Seq(1),
            after: None,
            limit: 10,
        }),
        Request::ChangeGroup(ChangeGroup { id: world.id(), group, change: change_of("rename title") }),
        history(user("b").into()),
        Request::BlockUser(BlockUser { user: user("b"), on: false }),
        KeyRequest::ReadKeyLog(ReadKeyLog {
            target: user("b").into(),
            from: KeyLogFrom::After(KeyEventNumber(1)),
            limit: 10,
        })
        .into(),
    ]
}

/// Asks a worker that another one has replaced without its notice. Returns its answer, and its reasons to stop.
fn ask_deposed_owner(is_critical: bool, read: usize) -> (Option<Answer>, Vec<StopReason>) {
    let mut world =
        connected(WorkerLimits { critical_direct_conversations: is_critical, ..WorkerLimits::default() });
    let group = world.group("a", if is_critical { Policy::CRITICAL } else { Policy::default() }, &[]);
    let request = reads(&mut world, group)[read].clone();
    assert_eq!(refused(world.ask("a", request.clone())), None, "the owner answers {request:?}");
    let deposed = world.workers.remove(0);
    world.start(1);
    world.send("a", "b", "newer");
    assert!(matches!(world.change("a", group, "rename newer"), Answer::Sent(_)));
    world.workers[0] = deposed;
    let request = world.begin_any("a", request);
    world.run();
    (world.answer(request), world.stops)
}

#[test]
fn deposed_owner_answers_no_read_of_a_critical_conversation() {
    for read in 0..7 {
        assert_eq!(ask_deposed_owner(true, read), (None, vec![StopReason::Sealed]), "read {read}");
        let (answer, stops) = ask_deposed_owner(false, read);
        assert!(answer.is_some() && stops.is_empty(), "read {read} of an ordinary conversation may be old");
    }
}

#[test]
fn deposed_owner_gives_no_empty_page_of_any_key_log() {
    assert_eq!(ask_deposed_owner(false, 7), (None, vec![StopReason::Sealed]));
}

#[test]
fn chunk_that_was_appended_before_a_critical_read_does_not_release_it() {
    let mut world = connected(critical_directs());
    world.hold = vec!["append"];
    let send = to_b(&mut world, "second", Durability::Quorum);
    start(&mut world, &send);
    let reads: Vec<_> =
        (0..=CRITICAL_READS_MAX).map(|_| world.begin_any("b", history(user("a").into()))).collect();
    world.run();
    assert_eq!(world.answer(reads[CRITICAL_READS_MAX]).and_then(refused), Some(ErrorCode::Busy));
    world.finish_held(0);
    assert_eq!(world.answer(reads[0]), None);
    world.finish_held(0);
    assert!(world.held.is_empty(), "all reads share one chunk");
    assert!(matches!(world.answer(reads[CRITICAL_READS_MAX - 1]), Some(Answer::HistoryPage(_))));
    world.release();
    assert_eq!(world.history("b", "a", 10).len(), 2);
}
