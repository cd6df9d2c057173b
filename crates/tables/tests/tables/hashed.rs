//! Tests of hashed copies of runs.

use std::collections::BTreeMap;

use bytes::Bytes;
use iris_tables::{
    BlockError, BlockKind, Blocks, Direction, MemTable, RunMeta, RunSet, Table, Window, build_hashed_copy,
};
use iris_types::{BlockRef, RunName};

use crate::store::{ALL, Store, row, run_of, seed};

/// A cache that has hashed copies, and no blocks.
struct Copies(BTreeMap<RunName, Bytes>);

impl Blocks for Copies {
    fn read(&self, blocks: &[BlockRef], _kind: BlockKind) -> Vec<Result<Bytes, BlockError>> {
        vec![Err(BlockError::Missing); blocks.len()]
    }

    fn hashed_copy(&self, run: RunName) -> Option<Bytes> {
        self.0.get(&run).cloned()
    }
}

fn key(user: usize, part: u8) -> Vec<u8> {
    [format!("user{user}").as_bytes(), &[0, part]].concat()
}

#[test]
fn copies_give_the_same_rows_as_the_blocks() {
    let mut random = fastrand::Rng::with_seed(seed());
    let (mut store, mut set) = (Store::default(), RunSet::default());
    // Few users with many rows leave buckets empty.
    for (rows, users) in [(5_000, 900), (400, 5), (300, 900), (1, 900)] {
        let mut mem = MemTable::new();
        for _ in 0..rows {
            // An empty value is a tombstone.
            let value = vec![random.u8(..); random.usize(..4)];
            mem.put(Table::Users, Window(0), &key(random.usize(..users), random.u8(..60)), &value);
        }
        set = store.flush(&mem, &set);
    }
    let copy = |run: &RunMeta| (run.name, build_hashed_copy(run, 1 << 20, &store).unwrap());
    let copies = Copies(set.manifest().runs().iter().map(copy).collect());
    // Without roots no filter is asked, so absent users reach the copies.
    let unread = RunSet::open(set.manifest().clone());
    for user in 0..1_000 {
        for direction in [Direction::Forward, Direction::Backward] {
            for (from, to) in [(0, 60), (random.u8(..30), random.u8(30..60))] {
                let scan = |set: &RunSet, blocks| {
                    set.scan(Table::Users, &key(user, from), &key(user, to), direction, ALL, blocks).unwrap()
                };
                assert_eq!(scan(&unread, &copies), scan(&set, &store), "user {user}, parts {from} to {to}");
            }
        }
    }
}

#[test]
fn run_has_no_copy_if_it_is_too_large_or_unreadable() {
    let run_with = |key: fn(usize) -> String| {
        let rows: Vec<_> = (0..1_000).map(|number| row(&key(number), &"v".repeat(100))).collect();
        run_of(&rows, Table::Users, RunName([1; 16]))
    };
    let mut run = run_with(|number| format!("user{number}\0"));
    let length = build_hashed_copy(&run.meta, 1 << 20, &run).unwrap().len();
    assert!(build_hashed_copy(&run.meta, length, &run).is_some());
    assert_eq!(build_hashed_copy(&run.meta, length - 1, &run), None);
    let too_few_rows = RunMeta { rows: 999, ..run.meta };
    assert_eq!(build_hashed_copy(&too_few_rows, 1 << 20, &run), None);
    run.blocks[3] = Bytes::new();
    assert_eq!(build_hashed_copy(&run.meta, 1 << 20, &run), None, "a part of the rows would hide the damage");
    let one_user = run_with(|number| format!("user\0{number}"));
    assert_eq!(
        build_hashed_copy(&one_user.meta, 1 << 20, &one_user),
        None,
        "the bucket does not fit a block"
    );
}
