//! An operator gives up forwards that were lost before their destination had them, and blocks that fail only once.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use bytes::Bytes;
use iris_store::{Engine, NewRun, RunInfo, Runs, StoreError};
use iris_tables::Table;
use iris_types::request::{Answer, CursorCheck, InboxPage, ListConversations, Request};
use iris_types::{BlockRef, Offset, RunName, Timestamp};
use iris_worker::{GiveUp, WorkerLimits, runs};

use crate::attributes::quiet;
use crate::world::{World, message, text_of, user};

fn inbox(world: &mut World, name: &str) -> InboxPage {
    match world.ask(name, Request::ReadInbox { after: Offset::ZERO, check: CursorCheck::PreviousPage }) {
        Answer::InboxPage(page) => page,
        other => panic!("{other:?}"),
    }
}

#[test]
fn stream_goes_on_after_a_lost_forward_and_its_recipient_sees_a_gap() {
    for lost in 0..3 {
        let mut world = World::new(2, WorkerLimits::default());
        let (count, names) = (world.count(), || (0..1_000).map(|number| format!("user{number}")));
        let from = names().find(|name| count.of_user(&user(name)).0 % 2 == 0).unwrap();
        // One stream leads from their conversations on the first worker to their inboxes on the second one.
        let is_on_the_stream = |name: &String| *name > from && count.of_user(&user(name)).0 == 1;
        let recipients: Vec<String> = names().filter(is_on_the_stream).take(3).collect();
        // Each forward stays in a run of its own.
        world.hold = vec!["merge"];
        world.workers[1].defect("it takes no forwards");
        for to in &recipients {
            world.send(&from, to, "first");
            world.settle();
        }
        world.stops.clear();
        let engine = world.engine.engine();
        let pending: Vec<_> =
            runs(&engine).unwrap().into_iter().filter(|run| run.table == Table::Pending).collect();
        assert_eq!(pending.iter().map(|run| run.rows).collect::<Vec<_>>(), [1; 3]);
        engine.runs.drop_runs(&[pending[lost].name]).unwrap();
        let repair =
            GiveUp::prepare(&engine, count, &BTreeSet::new(), ([99; 32], Timestamp(world.now))).unwrap();
        repair.commit(&engine).unwrap();
        assert_eq!(repair.loss.gaps, [user(&recipients[lost])].into());
        world.restart_without_cache();
        for (number, to) in recipients.iter().enumerate() {
            let list = world.ask(to, Request::ListConversations(ListConversations { after: None, limit: 9 }));
            assert!(matches!(&list, Answer::Conversations(page) if page.items.len() == 1), "{list:?}");
            world.send(&from, to, "second");
            let page = inbox(&mut world, to);
            let texts: Vec<_> = page.entries.iter().map(|entry| text_of(entry)).collect();
            assert_eq!(page.gap.is_some(), number == lost);
            assert_eq!(texts, ["first", "second"][usize::from(number == lost)..]);
        }
    }
}

#[test]
fn lost_quiet_message_is_neither_listed_nor_unread_after_the_repair() {
    let mut world = World::new(2, WorkerLimits::default());
    let (count, names) = (world.count(), || (0..1_000).map(|number| format!("user{number}")));
    let from = names().find(|name| count.of_user(&user(name)).0 % 2 == 0).unwrap();
    let to = names().find(|name| *name > from && count.of_user(&user(name)).0 == 1).unwrap();
    world.workers[1].defect("it takes no forwards");
    world.send(&from, &to, "text");
    let reaction = quiet(message(world.id(), &to, "reaction"));
    world.send_as(&from, reaction).unwrap();
    world.settle();
    world.stops.clear();
    let engine = world.engine.engine();
    let pending = runs(&engine).unwrap().into_iter().filter(|run| run.table == Table::Pending);
    engine.runs.drop_runs(&pending.map(|run| run.name).collect::<Vec<_>>()).unwrap();
    let repair = GiveUp::prepare(&engine, count, &BTreeSet::new(), ([99; 32], Timestamp(world.now))).unwrap();
    repair.commit(&engine).unwrap();
    world.restart_without_cache();
    let [one] = <[_; 1]>::try_from(world.list(&to, 9)).unwrap();
    assert_eq!((one.last_seq.0, one.unread, &one.last.text[..]), (2, 1, &b"text"[..]));
}

/// Runs whose first read reports damage.
struct FailsOnce(Arc<dyn Runs>, AtomicBool);

impl Runs for FailsOnce {
    fn put(&self, runs: Vec<NewRun>) -> Result<(), StoreError> {
        self.0.put(runs)
    }

    fn get(&self, blocks: &[BlockRef]) -> Vec<Result<Bytes, StoreError>> {
        if self.1.swap(true, Ordering::SeqCst) {
            return self.0.get(blocks);
        }
        blocks.iter().map(|at| Err(StoreError::Corrupt { what: format!("{at:?}") })).collect()
    }

    fn list(&self) -> Result<Vec<RunInfo>, StoreError> {
        self.0.list()
    }

    fn drop_runs(&self, names: &[RunName]) -> Result<(), StoreError> {
        self.0.drop_runs(names)
    }

    fn has_unreadable_files(&self) -> Result<bool, StoreError> {
        self.0.has_unreadable_files()
    }
}

#[test]
fn user_is_corrected_if_a_lost_block_can_be_read_at_the_next_attempt() {
    let mut world = World::new(1, WorkerLimits::default());
    world.send("alice", "alice", "first");
    world.settle();
    let (before, engine) = (inbox(&mut world, "alice").last, world.engine.engine());
    let of_users = runs(&engine).unwrap().into_iter().filter(|run| run.table == Table::Users);
    let damaged = of_users.map(|run| run.name).collect();
    let engine = Engine { runs: Arc::new(FailsOnce(Arc::clone(&engine.runs), false.into())), ..engine };
    let repair = GiveUp::prepare(&engine, world.count(), &damaged, ([99; 32], Timestamp(world.now))).unwrap();
    assert!(repair.loss.rows > 0);
    assert_eq!(repair.loss.users, [user("alice")].into());
    repair.commit(&engine).unwrap();
    world.restart_without_cache();
    assert!(inbox(&mut world, "alice").last > before);
}
