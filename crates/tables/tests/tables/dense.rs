//! Pages of rows with consecutive numbers, as in inboxes and conversations.

use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;

use bytes::Bytes;
use fastrand::Rng;
use iris_tables::{BlockError, BlockKind, Blocks, Direction, Limit, MemTable, RunSet, Table, Window};
use iris_types::BlockRef;

use crate::store::{ALL, Store, seed};

const USERS: u64 = 40;

fn key(user: u64, number: u64) -> Bytes {
    let name = format!("user-{user:04}");
    [name.as_bytes(), &[0], &number.to_be_bytes()].concat().into()
}

/// Returns runs with the inboxes of a month, one run for each day. On day `day` each user got the entries 10 `day` + 1
/// to 10 `day` + 10.
fn month() -> (Store, RunSet) {
    let (mut store, mut set) = (Store::default(), RunSet::default());
    for day in 0..30 {
        let mut mem = MemTable::new();
        for user in 0..USERS {
            (1..=10).for_each(|n| {
                mem.put(Table::Inbox, Window(day as u32), &key(user, day * 10 + n), &[b'v'; 90]);
            });
        }
        set = store.flush(&mem, &set);
    }
    store.reads.set(0);
    (store, set)
}

#[test]
fn page_is_read_from_few_runs() {
    let (store, set) = month();
    let limit = Limit { rows: 15, bytes: usize::MAX };
    for direction in [Direction::Forward, Direction::Backward] {
        let (from, to) = (key(7, 286), key(7, 301));
        let page = set.scan_dense(Table::Inbox, &from, &to, direction, limit, &store).unwrap().rows;
        // The page is in the blocks of the last two days. One more block may be read to find its start.
        assert!(store.reads.get() <= 4, "{direction:?}: {} blocks", store.reads.get());
        store.reads.set(0);
        assert_eq!(page, set.scan(Table::Inbox, &from, &to, direction, limit, &store).unwrap());
        assert!(page.len() == 15 && store.reads.take() <= 60);
    }
}

/// Reads the last five entries of a user with an empty cache, as after a start. Returns the number of blocks read.
fn cold_blocks(read: impl Fn(&RunSet, &dyn Blocks) -> usize) -> usize {
    let (store, set) = month();
    let counting = Counting { store, seen: RefCell::default() };
    assert_eq!(read(&RunSet::open(set.manifest().clone()), &counting), 5);
    counting.seen.into_inner().len()
}

/// A source of blocks that counts each block once, as if a cache kept it.
struct Counting {
    store: Store,
    seen: RefCell<BTreeSet<BlockRef>>,
}

impl Blocks for Counting {
    fn read(&self, blocks: &[BlockRef], kind: BlockKind) -> Vec<Result<Bytes, BlockError>> {
        self.seen.borrow_mut().extend(blocks);
        self.store.read(blocks, kind)
    }
}

#[test]
fn cold_page_reads_the_index_and_the_rows_of_one_run() {
    let (from, to) = (key(7, 296), key(7, 301));
    for direction in [Direction::Forward, Direction::Backward] {
        let dense = cold_blocks(|set, blocks| {
            set.scan_dense(Table::Inbox, &from, &to, direction, ALL, blocks).unwrap().rows.len()
        });
        assert_eq!(dense, 2, "{direction:?}");
        let merged = cold_blocks(|set, blocks| {
            set.scan(Table::Inbox, &from, &to, direction, ALL, blocks).unwrap().len()
        });
        assert!(merged > 30, "{merged} blocks, at least one of each run");
    }
}

/// A source of blocks that counts the calls that need a block for the first time, as if a cache kept the blocks.
struct CountingCalls {
    blocks: Counting,
    calls: Cell<usize>,
}

impl Blocks for CountingCalls {
    fn read(&self, blocks: &[BlockRef], kind: BlockKind) -> Vec<Result<Bytes, BlockError>> {
        let is_new = blocks.iter().any(|block| !self.blocks.seen.borrow().contains(block));
        self.calls.set(self.calls.get() + usize::from(is_new));
        self.blocks.read(blocks, kind)
    }
}

/// Returns thirty runs of a table with one row each, as after a start. The row of user 0 is in the oldest run. The run
/// with the row of user 20 is missing if `has_missing_run` is `true`.
fn cold_runs(table: Table, has_missing_run: bool) -> (CountingCalls, RunSet) {
    let (mut store, mut set) = (Store::default(), RunSet::default());
    for user in 0..30 {
        let mut mem = MemTable::new();
        mem.put(table, Window(0), &key(user, 1), b"value");
        set = store.flush(&mem, &set);
    }
    if has_missing_run {
        store.runs.remove(&set.manifest().runs()[20].name).unwrap();
    }
    let blocks = Counting { store, seen: RefCell::default() };
    (CountingCalls { blocks, calls: Cell::new(0) }, RunSet::open(set.manifest().clone()))
}

#[test]
fn search_for_an_old_page_reads_many_indexes_with_one_call() {
    for direction in [Direction::Forward, Direction::Backward] {
        let (blocks, set) = cold_runs(Table::Inbox, false);
        let page = set.scan_dense(Table::Inbox, &key(0, 1), &key(0, 2), direction, ALL, &blocks).unwrap();
        assert_eq!((page.rows.len(), blocks.calls.get()), (1, 5), "{direction:?}");
    }
}

#[test]
fn missing_run_that_is_only_read_ahead_does_no_harm() {
    let (blocks, set) = cold_runs(Table::Inbox, true);
    let read =
        |user| set.scan_dense(Table::Inbox, &key(user, 1), &key(user, 2), Direction::Backward, ALL, &blocks);
    assert_eq!(read(21).unwrap().rows.len(), 1);
    assert!(read(20).is_err());
}

#[test]
fn roots_of_a_table_are_read_with_one_call() {
    let (blocks, set) = cold_runs(Table::Users, false);
    set.read_roots(Table::Users, &blocks);
    let rows = set.scan(Table::Users, &key(0, 1), &key(0, 2), Direction::Forward, ALL, &blocks).unwrap();
    assert_eq!((rows.len(), blocks.calls.get()), (1, 1));
}

/// Many small runs belong to the current day. Their filters are in memory.
#[test]
fn runs_without_entries_of_the_user_are_not_read() {
    let (mut store, mut set) = (Store::default(), RunSet::default());
    for flush in 0..20 {
        let mut mem = MemTable::new();
        for user in (0..USERS).filter(|user| *user != 7 || flush == 0) {
            mem.put(Table::Inbox, Window(0), &key(user, flush + 1), &[b'v'; 90]);
        }
        set = store.flush(&mem, &set);
    }
    for direction in [Direction::Forward, Direction::Backward] {
        let page = set.scan_dense(Table::Inbox, &key(7, 1), &key(7, 2), direction, ALL, &store).unwrap();
        assert_eq!((page.rows.len(), store.reads.take()), (1, 1), "{direction:?}");
    }
}

#[test]
fn backward_page_stops_at_its_limit() {
    let (store, set) = month();
    let limit = Limit { rows: 20, bytes: usize::MAX };
    let page =
        set.scan_dense(Table::Inbox, &key(3, 1), &key(3, 301), Direction::Backward, limit, &store).unwrap();
    assert_eq!((page.rows.len(), &page.rows[19].0), (20, &key(3, 281)));
    assert!(store.reads.get() <= 4, "{} blocks", store.reads.get());
}

/// Entries that were written late are in the run of another day. A dense page must still equal that of a normal scan.
#[test]
fn late_rows_are_found() {
    let mut random = Rng::with_seed(seed());
    let (mut late, mut from_all_runs) = (0, 0);
    for _ in 0..200 {
        let (mut store, mut set) = (Store::default(), RunSet::default());
        let (mut number, mut day) = (0, 5);
        for _ in 0..random.u32(1..8) {
            let mut mem = MemTable::new();
            for _ in 0..random.u32(1..12) {
                number += 1;
                let is_late = random.u8(0..8) == 0;
                late += u32::from(is_late);
                mem.put(Table::Inbox, Window(day - u32::from(is_late)), &key(1, number), &[b'v'; 50]);
                mem.put(Table::Inbox, Window(day), &key(2, number), &[b'w'; 50]);
            }
            set = store.flush(&mem, &set);
            day += random.u32(0..2);
        }
        for _ in 0..20 {
            let from = random.u64(1..=number);
            let to = random.u64(from + 1..=number + 1);
            let limit = if random.bool() { ALL } else { Limit { rows: random.usize(1..9), bytes: 300 } };
            for direction in [Direction::Forward, Direction::Backward] {
                let (from, to) = (key(1, from), key(1, to));
                let page = set.scan_dense(Table::Inbox, &from, &to, direction, limit, &store).unwrap();
                from_all_runs += u32::from(page.has_read_all_runs);
                assert_eq!(page.rows, set.scan(Table::Inbox, &from, &to, direction, limit, &store).unwrap());
            }
        }
    }
    assert!(late > 100, "{late} late rows");
    assert!(from_all_runs > 100, "{from_all_runs} pages with a hole");
}
