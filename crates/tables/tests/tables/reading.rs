//! Tests of snapshots and memory tables, and of the number of blocks that a read needs.

use bytes::Bytes;
use iris_server_limits::{INDEX_BLOCK_BYTES, READ_AHEAD_BLOCKS, ROOT_FILTER_BYTES_MAX};
use iris_tables::{Direction, Limit, Manifest, MemTable, RunSet, Table, Window, WrittenRun};
use iris_types::{RunName, Timestamp};

use crate::store::{ALL, Row, Store, row, run_of};

fn numbered(count: u32, value_bytes: usize) -> Vec<Row> {
    let row = |n: u32| (Bytes::from(format!("user-{n:06}")), Bytes::from(vec![b'v'; value_bytes]));
    (0..count).map(row).collect()
}

fn opened(rows: &[Row], table: Table) -> (Store, RunSet) {
    let run = run_of(rows, table, RunName([1; 16]));
    let mut store = Store::default();
    store.put(std::slice::from_ref(&run));
    (store, RunSet::open(Manifest::default().change(&[], [run.meta])))
}

#[test]
fn lookup_reads_few_blocks_and_usually_no_rows_for_an_absent_key() {
    let rows = numbered(20_000, 60);
    let (store, set) = opened(&rows, Table::Users);
    assert_eq!(set.get(Table::Users, &rows[0].0, &store), Ok(Some(rows[0].1.clone())));
    assert_eq!(store.reads.take(), 3, "the root, which stays in memory, a node of the index, and the rows");
    for (key, value) in &rows {
        assert_eq!(set.get(Table::Users, key, &store), Ok(Some(value.clone())));
    }
    assert_eq!(store.reads.take(), 40_000);
    for n in 0..20_000 {
        let absent = format!("user-{n:06}x");
        assert_eq!(set.get(Table::Users, absent.as_bytes(), &store), Ok(None));
    }
    let reads = store.reads.take();
    assert!(reads < 20_500, "{} useless reads of rows in 20,000", reads - 20_000);
    assert_eq!(set.get(Table::Users, b"user", &store), Ok(None));
    assert_eq!(set.get(Table::Users, b"zzz", &store), Ok(None));
    assert_eq!(set.get(Table::Messages, b"user-000001", &store), Ok(None));
    assert_eq!(store.reads.get(), 0, "outside of the run's keys");
}

#[test]
fn absent_key_of_a_small_run_needs_no_block() {
    let (store, set) = opened(&numbered(2_000, 90), Table::Users);
    assert_eq!(set.get(Table::Users, b"zzz", &store), Ok(None));
    assert_eq!(store.reads.take(), 1, "the root");
    for n in 0..2_000 {
        assert_eq!(set.get(Table::Users, format!("user-{n:06}x").as_bytes(), &store), Ok(None));
    }
    assert!(store.reads.get() < 200, "{} useless reads in 2,000", store.reads.get());
}

#[test]
fn memory_of_a_run_does_not_grow_with_its_blocks() {
    for table in [Table::Messages, Table::Users, Table::MessageIds] {
        for rows in [10, 1_000, 100_000] {
            let (store, set) = opened(&numbered(rows, 60), table);
            assert_eq!(set.index_bytes(), 0, "nothing is read before it is needed");
            set.get(table, b"user-000001", &store).unwrap();
            assert!(set.index_bytes() < 200 + ROOT_FILTER_BYTES_MAX, "{} bytes", set.index_bytes());
        }
    }
}

/// With this many rows, the index has none, one and two levels.
#[test]
fn index_leads_to_every_block_of_a_run() {
    for rows in [10, 2_000, 20_000] {
        let (store, set) = opened(&numbered(rows, 60), Table::Users);
        let name = RunName([1; 16]);
        let places = set.places(name, &store).unwrap();
        let found: Vec<_> = places.iter().map(|at| (at.number as usize, at.length as usize)).collect();
        let lengths: Vec<_> = store.runs[&name].iter().map(bytes::Bytes::len).enumerate().collect();
        assert_eq!(found, lengths);
        assert!(places.is_sorted_by(|at, next| at.is_before(next)));
    }
}

#[test]
fn short_page_reads_one_block_of_rows() {
    let (store, set) = opened(&numbered(2_000, 250), Table::Messages);
    set.get(Table::Messages, b"zzz", &store).unwrap();
    let limit = Limit { rows: 20, bytes: usize::MAX };
    store.reads.set(0);
    let page = set.scan(Table::Messages, b"user-000450", b"z", Direction::Forward, limit, &store).unwrap();
    assert_eq!((page.len(), page[0].0.as_ref()), (20, b"user-000450".as_slice()));
    assert_eq!(store.reads.take(), 1, "the index is in memory");
    let page = set.scan(Table::Messages, b"", b"user-000450", Direction::Backward, limit, &store).unwrap();
    assert_eq!((page.len(), page[0].0.as_ref()), (20, b"user-000449".as_slice()));
    assert_eq!(store.reads.take(), 1);
    let none = Limit { rows: 0, bytes: 0 };
    assert_eq!(set.scan(Table::Messages, b"", b"z", Direction::Forward, none, &store), Ok(vec![]));
    assert_eq!(set.scan(Table::Messages, b"b", b"a", Direction::Backward, ALL, &store), Ok(vec![]));
    assert_eq!(
        set.scan(Table::Messages, b"user-000500", b"user-000500", Direction::Forward, ALL, &store),
        Ok(vec![])
    );
}

#[test]
fn long_scan_reads_several_blocks_at_once() {
    let (store, set) = opened(&numbered(2_000, 250), Table::Messages);
    for direction in [Direction::Forward, Direction::Backward] {
        set.get(Table::Messages, b"zzz", &store).unwrap();
        store.reads.set(0);
        store.calls.set(0);
        assert_eq!(set.scan(Table::Messages, b"", b"z", direction, ALL, &store).unwrap().len(), 2_000);
        let blocks = 16;
        assert_eq!(store.reads.get(), blocks);
        assert_eq!(store.calls.get(), 1 + (blocks - 1).div_ceil(READ_AHEAD_BLOCKS as u32));
    }
}

#[test]
fn large_rows_and_a_large_index_can_be_read() {
    let rows: Vec<Row> = numbered(30_000, 4)
        .into_iter()
        .chain([(Bytes::from_static(b"x"), vec![1; 600_000].into())])
        .collect();
    let run = run_of(&rows, Table::Users, RunName([1; 16]));
    let (index, large) = (run.blocks.iter().filter(|block| block.len() > 8_200), INDEX_BLOCK_BYTES + 1);
    assert!(index.filter(|block| block.len() > large).count() == 1, "only the large row has a large block");
    let (store, set) = opened(&rows, Table::Users);
    assert_eq!(set.scan(Table::Users, b"", b"z", Direction::Forward, ALL, &store).unwrap(), rows);
    let (store, set) = opened(&[(Bytes::new(), Bytes::from_static(b"1"))], Table::Users);
    assert_eq!(set.get(Table::Users, b"", &store), Ok(Some(Bytes::from_static(b"1"))));
    assert_eq!(set.get(Table::Users, b"a", &store), Ok(None));
}

#[test]
fn snapshot_never_changes_and_shares_loaded_roots() {
    let (mut store, empty) = (Store::default(), RunSet::default());
    let mut mem = MemTable::new();
    let (key, value) = row("k", "old");
    mem.put(Table::Users, Window(0), &key, &value);
    let old = store.flush(&mem, &empty);
    mem.put(Table::Users, Window(0), &key, b"new");
    let new = store.flush(&mem, &old);
    store.reads.set(0);
    assert_eq!(old.get(Table::Users, &key, &store), Ok(Some(Bytes::from_static(b"old"))));
    assert_eq!(new.get(Table::Users, &key, &store), Ok(Some(Bytes::from_static(b"new"))));
    assert_eq!(store.reads.get(), 2, "roots of written runs need no reading");
    assert_eq!(empty.get(Table::Users, &key, &store), Ok(None));
}

/// The test would take minutes if each run were compared with all others.
#[test]
fn snapshot_of_many_runs_changes_quickly() {
    const RUNS: u32 = 100_000;
    let built = run_of(&numbered(1, 1), Table::Inbox, RunName([9; 16]));
    let meta = |n: u32| {
        let mut name = [0; 16];
        name[..4].copy_from_slice(&n.wrapping_mul(2_654_435_761).to_be_bytes());
        let window = Window(n % 31);
        iris_tables::RunMeta { name: RunName(name), window, age: n.into(), ..built.meta }
    };
    let all = Manifest::default().change(&[], (0..RUNS).map(meta).chain([built.meta]));
    let set = RunSet::default().change(all.clone(), &[WrittenRun::from(&built)]);
    let index_bytes = set.index_bytes();
    assert!(index_bytes > 0);
    let changed = set.change(all.change(&[meta(5).name], [meta(RUNS)]), &[]);
    assert_eq!((changed.manifest().runs().len(), changed.index_bytes()), (RUNS as usize + 1, index_bytes));
}

#[test]
fn all_rows_of_a_run_are_visited() {
    let rows = numbered(3_000, 30);
    let (store, set) = opened(&rows, Table::Inbox);
    let mut seen = Vec::new();
    set.visit_run(RunName([1; 16]), &mut |key, _| seen.push(Bytes::copy_from_slice(key)), &store).unwrap();
    assert!(seen.iter().eq(rows.iter().map(|(key, _)| key)));
    assert!(set.visit_run(RunName([2; 16]), &mut |_, _| (), &store).is_err());
}

#[test]
fn memory_table_counts_bytes_and_builds_a_run_per_window() {
    let mut mem = MemTable::new();
    assert!(mem.is_empty() && mem.bytes() == 0);
    for (window, key, value) in [(1, "a", "1234"), (2, "b", "1"), (1, "c", ""), (1, "a", "12")] {
        let (key, value) = row(key, value);
        mem.put(Table::Inbox, Window(window), &key, &value);
        mem.put(Table::Pending, Window(window), &key, &value);
    }
    assert_eq!((mem.rows_of(Table::Inbox), mem.rows_of(Table::Users)), (3, 0));
    let twelve = (mem.bytes() - 2 * (3 + 3)) / 6;
    assert_eq!(mem.bytes(), 2 * (3 + 3) + 6 * twelve, "keys, values and a share per row");
    let mut names = 0;
    let mut name = || {
        names += 1;
        RunName([names; 16])
    };
    let runs = mem.build_runs(&mut name, 4);
    let shape: Vec<_> =
        runs.iter().map(|run| (run.meta.table, run.meta.window.0, run.meta.rows, run.meta.age)).collect();
    assert_eq!(shape, [(Table::Inbox, 1, 2, 4), (Table::Inbox, 2, 1, 4), (Table::Pending, 0, 3, 4)]);
    let mut keep = |table, key: &[u8], _: &[u8]| table == Table::Pending && key != b"b";
    assert_eq!(mem.build_runs_where(&mut name, 4, &mut keep, &mut |run| Err(run.meta.rows)), Err(2));
}

#[test]
fn state_rows_are_those_with_one_byte_behind_the_prefix() {
    let id = "0123456789abcdef";
    let item = format!("ann\0{id}");
    for (table, prefix) in
        [(Table::Users, "ann\0"), (Table::Conversations, id), (Table::ConversationLists, &item)]
    {
        let mut mem = MemTable::new();
        let of = |(end, value): (&str, &str)| row(&format!("{prefix}{end}"), value);
        let rows = [("3", "old"), ("", "x"), ("1", "a"), ("4bob", "x"), ("2", ""), ("3", "longer")].map(of);
        rows.iter().for_each(|(key, value)| mem.put(table, Window(0), key, value));
        assert_eq!(
            mem.state_rows(table, prefix.as_bytes()),
            [("1", "a"), ("2", ""), ("3", "longer")].map(of)
        );
        assert_eq!(mem.state_rows(table, prefix.replace('a', "b").as_bytes()), []);
        for (key, value) in &rows[1..] {
            assert_eq!(mem.get(table, key).as_deref(), Some(&value[..]));
        }
    }
}

#[test]
fn filter_has_prefixes_that_begin_with_the_key_before() {
    let keys = ["a", "a\0", "a\0x", "a\0y", "ab", "ab\0x", "abc\0x", "abd\0x"];
    let rows = keys.map(|key| row(key, "1"));
    let (store, set) = opened(&rows, Table::Users);
    for (key, value) in rows {
        assert_eq!(set.get(Table::Users, &key, &store), Ok(Some(value)), "{key:?}");
    }
}

#[test]
fn memory_range_excludes_its_end() {
    let mut mem = MemTable::new();
    for key in ["a", "b", "c", "d"] {
        let (key, value) = row(key, "");
        mem.put(Table::Messages, Window(0), &key, &value);
    }
    let check = |from: &str, to: &str, direction, expected: &str| {
        let rows = mem.range(Table::Messages, from.as_bytes()..to.as_bytes(), direction);
        let keys: Vec<u8> = rows.flat_map(|(key, _)| key.to_vec()).collect();
        assert_eq!(keys, expected.as_bytes(), "{from}..{to}");
    };
    check("b", "d", Direction::Forward, "bc");
    check("b", "d", Direction::Backward, "cb");
    check("", "zz", Direction::Backward, "dcba");
    check("d", "b", Direction::Forward, "");
    check("b", "b", Direction::Forward, "");
}

#[test]
fn tables_can_be_sent_to_other_threads() {
    fn moves<T: Send + 'static>(_: &T) {}
    fn is_shared<T: Send + Sync + Clone + 'static>(_: &T) {}
    moves(&MemTable::new());
    moves(&iris_tables::BlockCache::new(1));
    is_shared(&RunSet::default());
}

#[test]
fn window_is_a_day() {
    let day = 24 * 3_600_000;
    assert_eq!(Window::of(Timestamp(0)), Window(0));
    assert_eq!(Window::of(Timestamp(day - 1)), Window(0));
    assert_eq!(Window::of(Timestamp(20_778 * day)), Window(20_778));
    assert_eq!(Window(20_778).start(), Timestamp(20_778 * day));
    assert_eq!(Window::of(Timestamp(u64::MAX)), Window(u32::MAX));
}
