//! Several authors use one message id in a conversation. It is a repeat only for the same author.

use std::collections::BTreeSet;

use iris_tables::Table;
use iris_types::request::{Request, SendMessage};
use iris_types::{ChangeGroup, ConversationId, ErrorCode, Format, MessageId, Policy, Timestamp};
use iris_worker::{GiveUp, Input, WorkerLimits, runs};

use crate::parked::Damage;
use crate::world::*;

const AUTHORS: [&str; 3] = ["a", "b", "c"];

/// Ways for committed rows to go on: they stay in memory, are replayed, or are read from runs.
const STEPS: [fn(&mut World); 4] = [
    |_| {},
    World::restart,
    World::settle,
    |world| {
        world.settle();
        world.restart_without_cache();
    },
];

/// Returns a world with a group of [`AUTHORS`], whose next seq is 2, and a new id.
fn group() -> (World, ConversationId, MessageId) {
    let mut world = World::new(1, WorkerLimits::default());
    let group = world.group("a", Policy::ADMINS_ADD, &["b", "c"]);
    let id = world.id();
    (world, group, id)
}

/// Lets the running workers write only what version 0.2 reads.
pub(crate) fn keep_first_format(world: &mut World) {
    world.workers = world.workers.drain(..).map(|worker| worker.with_format(Format::FIRST)).collect();
}

fn seq(world: &mut World, author: &str, send: SendMessage) -> Result<u64, ErrorCode> {
    sent(world.ask(author, Request::SendMessage(send))).map(|sent| sent.seq.0)
}

/// Sends each author's name as a text with `id`, and returns the seqs.
fn send_all(world: &mut World, group: ConversationId, id: MessageId) -> [u64; 3] {
    AUTHORS.map(|author| seq(world, author, to_group(id, group, author)).unwrap())
}

#[test]
fn each_author_gets_the_own_answer_wherever_the_rows_are() {
    for between in STEPS {
        for after in STEPS {
            let (mut world, group, id) = group();
            assert_eq!(seq(&mut world, "a", to_group(id, group, "a")), Ok(2));
            between(&mut world);
            assert_eq!(send_all(&mut world, group, id), [2, 3, 4]);
            after(&mut world);
            assert_eq!(send_all(&mut world, group, id), [2, 3, 4]);
            for author in AUTHORS {
                assert_eq!(seq(&mut world, author, to_group(id, group, "x")), Err(ErrorCode::IdConflict));
            }
            assert_eq!(seq(&mut world, "stranger", to_group(id, group, "a")), Err(ErrorCode::NotMember));
        }
    }
}

#[test]
fn only_an_own_message_is_a_predecessor() {
    for between in STEPS {
        for after in STEPS {
            let (mut world, group, id) = group();
            seq(&mut world, "a", to_group(id, group, "a")).unwrap();
            between(&mut world);
            seq(&mut world, "b", to_group(id, group, "b")).unwrap();
            // The conversation keeps each author's last id in memory.
            world.say("b", group, "later").unwrap();
            after(&mut world);
            let next = SendMessage { previous: Some(id), ..to_group(world.id(), group, "next") };
            assert_eq!(seq(&mut world, "c", next.clone()), Err(ErrorCode::OutOfOrder));
            assert_eq!(seq(&mut world, "b", next), Ok(5));
        }
    }
}

#[test]
fn authors_share_an_id_within_one_chunk() {
    let (mut world, group, id) = group();
    world.hold = vec!["append"];
    let requests = ["a", "b", "a", "c", "b"].map(|author| {
        let request = world.begin(author, to_group(id, group, author));
        world.run();
        request
    });
    assert!(requests.iter().all(|request| world.answer(*request).is_none()));
    world.release();
    assert_eq!(requests.map(|request| sent(world.answer(request).unwrap()).unwrap().seq.0), [2, 3, 2, 4, 3]);
    world.restart();
    assert_eq!(send_all(&mut world, group, id), [2, 3, 4]);
}

#[test]
fn change_of_a_group_may_have_the_id_of_another_authors_message() {
    let (mut world, group, id) = group();
    seq(&mut world, "b", to_group(id, group, "b")).unwrap();
    for step in STEPS {
        let rename = ChangeGroup { id, group, change: change_of("rename x") };
        assert_eq!(sent(world.ask("a", Request::ChangeGroup(rename))).unwrap().seq.0, 3);
        assert_eq!(seq(&mut world, "b", to_group(id, group, "b")), Ok(2));
        step(&mut world);
    }
}

#[test]
fn second_author_is_refused_until_the_upgrade_is_finished() {
    for step in STEPS {
        let (mut world, group, id) = group();
        keep_first_format(&mut world);
        assert_eq!(seq(&mut world, "a", to_group(id, group, "a")), Ok(2));
        step(&mut world);
        keep_first_format(&mut world);
        assert_eq!(seq(&mut world, "b", to_group(id, group, "b")), Err(ErrorCode::IdConflict));
        assert_eq!(seq(&mut world, "stranger", to_group(id, group, "b")), Err(ErrorCode::NotMember));
        world.tell_all(|| Input::Format(Format::AUTHOR_IDS));
        assert_eq!(send_all(&mut world, group, id), [2, 3, 4]);
        // A worker may get these rows before it has heard of the new format.
        step(&mut world);
        keep_first_format(&mut world);
        assert_eq!(send_all(&mut world, group, id), [2, 3, 4]);
    }
}

#[test]
fn damage_of_the_first_message_does_not_hide_the_second() {
    let (mut world, group, id) = group();
    // The body is too long for copies, so only the conversation has its end.
    seq(&mut world, "a", to_group(id, group, &format!("{}end", "x".repeat(30_000)))).unwrap();
    world.settle();
    seq(&mut world, "b", to_group(id, group, "b")).unwrap();
    world.damage = Damage { texts: vec![b"xend".to_vec()], is_sector: false };
    world.restart_without_cache();
    assert_eq!(seq(&mut world, "b", to_group(id, group, "b")), Ok(3));
    assert_eq!(seq(&mut world, "a", to_group(id, group, "a")), Err(ErrorCode::DataCorrupt));
}

#[test]
fn ids_that_are_given_up_are_rebuilt_for_each_author() {
    let (mut world, group, id) = group();
    send_all(&mut world, group, id);
    world.settle();
    let engine = world.engine.engine();
    let of_ids = runs(&engine).unwrap().into_iter().filter(|run| run.table == Table::MessageIds);
    engine.runs.drop_runs(&of_ids.map(|run| run.name).collect::<Vec<_>>()).unwrap();
    let repair =
        GiveUp::prepare(&engine, world.count(), &BTreeSet::new(), ([99; 32], Timestamp(world.now))).unwrap();
    assert!(repair.loss.rows > 0);
    repair.commit(&engine).unwrap();
    world.restart_without_cache();
    assert_eq!(send_all(&mut world, group, id), [2, 3, 4]);
}
