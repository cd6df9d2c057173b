//! Reads of messages for pages that refer to them, and the room for these reads.

use iris_server_limits::{REFERENCES_ATTEMPTS_MAX, REFERENCES_WAIT_MS_MAX};
use iris_types::ErrorCode;
use iris_types::request::RequestId;
use iris_worker::{Input, WorkerLimits};

use crate::groups::received;
use crate::references::{friend_elsewhere, long, read_inbox, texts, worker_of};
use crate::world::*;

/// Returns a user with a name that begins with `prefix`, on the given worker.
fn user_on(world: &World, worker: usize, prefix: &str) -> String {
    let names = (0..).map(|number| format!("{prefix}{number}"));
    names.into_iter().find(|name| worker_of(world, name) == worker).unwrap()
}

/// Returns a world of two workers in which `z` has received these texts, and the worker that has their bodies. The
/// users `b`, `c` and `d` of that worker have logged in before. Everything is only in runs, and reads are held back.
fn world_with(texts: &[String], limits: WorkerLimits) -> (World, usize) {
    let mut world = World::new(2, small());
    let friend = friend_elsewhere(&world);
    let owner = worker_of(&world, &friend);
    texts.iter().for_each(|text| assert!(world.send(&friend, "z", text).seq.0 > 0));
    for prefix in ["b", "c", "d"] {
        let name = user_on(&world, owner, prefix);
        world.attach(&name);
    }
    world.settle();
    world.limits = limits;
    world.restart_without_cache();
    world.hold = vec!["load"];
    world.answers.clear();
    (world, owner)
}

#[test]
fn message_is_read_once_for_a_page_that_requests_it_again() {
    let (mut world, owner) = world_with(&[long("1")], small());
    let page = read_inbox(&mut world, "z", 0);
    world.finish_held_except(owner);
    (1..REFERENCES_ATTEMPTS_MAX).for_each(|_| world.pass(REFERENCES_WAIT_MS_MAX));
    assert_eq!((world.held.len(), world.answer(page)), (1, None));
    world.release();
    assert_eq!(texts(world.answer(page)), Ok(vec![long("1")]));
    assert_eq!(world.statistics(|statistics| statistics.waiting), 0);
}

#[test]
fn messages_without_room_are_read_for_a_page_after_the_others() {
    let all = ["1", "2", "3", "4", "5"].map(long);
    let (mut world, _) = world_with(&all, WorkerLimits { message_reads_max: 2, ..small() });
    // No time passes.
    let page = read_inbox(&mut world, "z", 0);
    world.release();
    assert_eq!(texts(world.answer(page)), Ok(all.to_vec()));
}

#[test]
fn message_is_accepted_while_others_wait_to_be_read_for_a_page() {
    let all = ["1", "2", "3", "4", "5"].map(long);
    let limits = WorkerLimits { waiting_max: 3, message_reads_max: 2, ..small() };
    let (mut world, owner) = world_with(&all, limits);
    let page = read_inbox(&mut world, "z", 0);
    world.finish_held_except(owner);
    let [from, to] = ["b", "c"].map(|prefix| user_on(&world, owner, prefix));
    let send = message(world.id(), &to, "hello");
    let id = world.begin(&from, send);
    world.run();
    assert_eq!((world.answer(page), world.answer(id)), (None, None));
    world.release();
    assert!(sent(world.answer(id).expect("an answer")).is_ok());
    assert_eq!(texts(world.answer(page)), Ok(all.to_vec()));
}

#[test]
fn messages_are_read_for_pages_while_logins_take_all_the_room() {
    let all = ["1", "2", "3"].map(long);
    let limits = WorkerLimits { waiting_max: 2, message_reads_max: 1, ..small() };
    let (mut world, owner) = world_with(&all, limits);
    for prefix in ["b", "c", "d"] {
        let name = user_on(&world, owner, prefix);
        let login = world.login(&name, "d");
        world.tell_user(&name, Input::Attach { session: session(&name), login });
    }
    let refused: Vec<_> = world.answers.drain(..).map(|(.., answer)| refused(answer)).collect();
    assert_eq!(refused, [Some(ErrorCode::Busy)], "two logins wait, and the third is refused");
    // No time passes, and the logins still wait.
    let page = read_inbox(&mut world, "z", 0);
    while world.answer(page).is_none() {
        world.finish_held_except(owner);
        world.finish_held(world.held.len() - 1);
    }
    assert_eq!(texts(world.answer(page)), Ok(all.to_vec()));
    assert_eq!(world.answers.len(), 1);
}

#[test]
fn no_message_is_read_for_a_page_that_has_ended() {
    let all = ["0".to_owned(), long("1"), long("2"), long("3")];
    let (mut world, owner) = world_with(&all, WorkerLimits { message_reads_max: 1, ..small() });
    let page = read_inbox(&mut world, "z", 0);
    world.finish_held_except(owner);
    world.pass(REFERENCES_WAIT_MS_MAX);
    assert_eq!(texts(world.answer(page)), Ok(vec!["0".to_owned()]));
    let loads = world.statistics(|statistics| statistics.loads);
    world.release();
    assert_eq!(world.statistics(|statistics| statistics.loads), loads);
    assert_eq!(received(&mut world, "z"), all);
}

#[test]
fn pages_of_two_workers_take_turns() {
    let mut world = World::new(3, small());
    let owner = 2;
    let writer = user_on(&world, owner, "a");
    let readers =
        [(1, "w"), (0, "x"), (1, "y"), (0, "z")].map(|(worker, prefix)| user_on(&world, worker, prefix));
    readers.iter().for_each(|reader| assert!(world.send(&writer, reader, &long("1")).seq.0 > 0));
    world.settle();
    world.limits.message_reads_max = 1;
    world.restart_without_cache();
    world.hold = vec!["load"];
    let mut pages = Vec::new();
    for reader in &readers {
        pages.push(read_inbox(&mut world, reader, 0));
        world.finish_held_except(owner);
        world.pass(1);
    }
    world.release();
    let answered: Vec<RequestId> = world.answers.iter().map(|(_, id, _)| *id).collect();
    assert!(answered.ends_with(&pages), "{pages:?}, {answered:?}");
}
