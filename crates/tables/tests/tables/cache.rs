//! The block cache.

use std::collections::BTreeMap;

use bytes::Bytes;
use fastrand::Rng;
use iris_tables::{BlockCache, BlockError, BlockKind, Blocks, Direction, Manifest, RunSet, Table};
use iris_types::{BlockRef, RunName};

use crate::store::{ALL, Row, Store, run_of, seed};

const RUN: RunName = RunName([3; 16]);

fn block(bytes: usize) -> Bytes {
    Bytes::from(vec![7; bytes])
}

#[test]
fn cache_respects_its_capacity_and_returns_the_right_block() {
    let mut random = Rng::with_seed(seed());
    for capacity in [0, 100, 5_000, 50_000] {
        let mut cache = BlockCache::new(capacity);
        let mut put = BTreeMap::new();
        for _ in 0..20_000 {
            let number = random.u32(0..100);
            if random.bool() {
                let bytes = put.entry(number).or_insert_with(|| block(random.usize(0..6_000)));
                cache.insert(RUN, number, BlockKind::Rows, bytes.clone());
            } else if let Some(found) = cache.lookup(RUN, number) {
                assert_eq!(Some(found), put.get(&number));
            }
            assert!(cache.bytes() <= capacity);
        }
        assert_eq!(cache.bytes() == 0, capacity < 200);
        assert_eq!(cache.lookup(RunName([4; 16]), 1), None);
    }
}

#[test]
fn requested_and_new_blocks_stay_in_the_cache() {
    let mut cache = BlockCache::new(20 * 1_000);
    cache.insert(RUN, 0, BlockKind::Rows, block(800));
    for number in 1..1_000 {
        cache.insert(RUN, number, BlockKind::Rows, block(800));
        assert!(cache.lookup(RUN, 0).is_some(), "{number}");
        if number % 10 == 9 {
            assert!(cache.lookup(RUN, number - 5).is_some(), "{number}");
        }
    }
    assert_eq!(cache.lookup(RUN, 1), None);
}

#[test]
fn block_inserted_twice_counts_once() {
    let mut cache = BlockCache::new(5_000);
    cache.insert(RUN, 0, BlockKind::Rows, block(800));
    let bytes = cache.bytes();
    cache.insert(RUN, 0, BlockKind::Rows, block(800));
    assert_eq!(cache.bytes(), bytes);
}

#[test]
fn index_blocks_that_fit_into_their_room_are_never_evicted() {
    let mut cache = BlockCache::with_index_room(5_000, 20_000);
    (0..20).for_each(|number| cache.insert(RUN, number, BlockKind::Index, block(800)));
    (20..1_000).for_each(|number| cache.insert(RUN, number, BlockKind::Rows, block(800)));
    assert!((0..20).all(|number| cache.lookup(RUN, number).is_some()));
    let rows = (20..1_000).filter(|number| cache.lookup(RUN, *number).is_some()).count();
    assert_eq!(rows, 5, "rows get the capacity, and none of the room");
}

#[test]
fn index_blocks_beyond_their_room_share_the_capacity() {
    let mut cache = BlockCache::with_index_room(5_000, 20_000);
    for number in 0..1_000 {
        let kind = if number % 3 == 0 { BlockKind::Rows } else { BlockKind::Index };
        cache.insert(RUN, number, kind, block(800));
        assert!(cache.bytes() <= 25_000, "{number}");
        assert!(cache.lookup(RUN, number).is_some(), "{number}");
    }
    assert!(cache.bytes() > 20_000);
    cache.remove_runs(|_| true);
    (0..100).for_each(|number| cache.insert(RUN, number, BlockKind::Rows, block(800)));
    assert!(cache.bytes() <= 5_000, "removed index blocks leave no room for rows");
}

#[test]
fn index_blocks_stay_longer_than_others() {
    let mut cache = BlockCache::new(20 * 1_000);
    cache.insert(RUN, 0, BlockKind::Index, block(800));
    cache.insert(RUN, 1, BlockKind::Rows, block(800));
    (2..30).for_each(|number| cache.insert(RUN, number, BlockKind::Rows, block(800)));
    assert!(cache.lookup(RUN, 0).is_some());
    assert_eq!(cache.lookup(RUN, 1), None);
}

#[test]
fn blocks_of_a_dropped_run_make_room_for_others() {
    let (mut cache, other) = (BlockCache::new(10_000), RunName([4; 16]));
    cache.insert(other, 0, BlockKind::Rows, block(4_000));
    cache.insert(RUN, 0, BlockKind::Index, block(4_000));
    cache.remove_runs(|run| run == RUN);
    cache.insert(other, 1, BlockKind::Rows, block(4_000));
    assert_eq!(cache.lookup(RUN, 0), None);
    assert!(cache.lookup(other, 0).is_some() && cache.lookup(other, 1).is_some());
}

/// A store whose blocks all count as cached.
struct AllCached(Store);

impl Blocks for AllCached {
    fn read(&self, blocks: &[BlockRef], kind: BlockKind) -> Vec<Result<Bytes, BlockError>> {
        self.0.read(blocks, kind)
    }

    fn test_cached(&self, block: BlockRef, test: &dyn Fn(&[u8]) -> bool) -> bool {
        test(&self.0.block(block).unwrap())
    }
}

#[test]
fn cached_filters_exclude_absent_users_and_no_present_one() {
    let key = |user: u32, part: u8| [format!("user-{user:06}\0").as_bytes(), &[part]].concat();
    // The index of the smaller run has one level, and that of the larger one two.
    for users in [5_000, 40_000] {
        let row = |user, part| (Bytes::from(key(2 * user, part)), Bytes::from_static(b"value"));
        let rows: Vec<Row> = (0..users).flat_map(|user| (1..=3).map(move |part| row(user, part))).collect();
        let run = run_of(&rows, Table::Users, RUN);
        let mut blocks = AllCached(Store::default());
        blocks.0.put(std::slice::from_ref(&run));
        let set = RunSet::default().change(Manifest::default().change(&[], [run.meta]), &[(&run).into()]);
        let found = |user: u32| {
            set.scan(Table::Users, &key(user, 0), &key(user, 9), Direction::Forward, ALL, &blocks)
                .unwrap()
                .len()
        };
        assert!((0..users).step_by(20).all(|user| found(2 * user + 1) == 0));
        assert!(blocks.0.reads.get() < users / 200, "{} reads", blocks.0.reads.get());
        assert!((0..users).all(|user| found(2 * user) == 3));
    }
}
