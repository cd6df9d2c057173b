//! Tests of the choice of runs to merge, and of the merged runs.

use std::ops::Range;

use bytes::Bytes;
use fastrand::Rng;
use iris_server_limits::{MERGE_BYTES_MAX, MERGE_RUNS_MAX, RUN_BYTES_MAX};
use iris_tables::{
    Direction, Manifest, MemTable, MergePlan, RunMeta, RunSet, Table, Window, expired, plan_merges,
};
use iris_types::RunName;

use crate::store::{ALL, Store, meta, row, seed};

/// Returns eight runs of one table. Run n has the keys n to 9, each with the value n.
fn eight_runs(table: Table) -> (Store, RunSet) {
    let (mut store, mut set) = (Store::default(), RunSet::default());
    for n in 1..=8 {
        let mut mem = MemTable::new();
        for key in n..10 {
            let (key, value) = row(&format!("k{key}"), &format!("v{n}"));
            mem.put(table, Window(3), &key, &value);
        }
        set = store.flush(&mem, &set);
    }
    (store, set)
}

#[test]
fn merge_keeps_the_newest_value_of_each_key() {
    let (mut store, set) = eight_runs(Table::MessageIds);
    let before = set.scan(Table::MessageIds, b"", b"z", Direction::Forward, ALL, &store).unwrap();
    let merged = store.merge_once(&set).unwrap();
    assert_eq!(merged.manifest().runs().len(), 1);
    let run = merged.manifest().runs()[0];
    assert_eq!((run.level, run.age, run.window, run.rows), (1, 8, Window(3), 9));
    assert_eq!(merged.scan(Table::MessageIds, b"", b"z", Direction::Forward, ALL, &store), Ok(before));
    assert_eq!(merged.get(Table::MessageIds, b"k3", &store), Ok(Some(Bytes::from_static(b"v3"))));
    assert_eq!(merged.get(Table::MessageIds, b"k9", &store), Ok(Some(Bytes::from_static(b"v8"))));
}

#[test]
fn merge_leaves_out_rejected_rows() {
    let (mut store, set) = eight_runs(Table::Pending);
    let plan = plan_merges(set.manifest()).into_iter().next().unwrap();
    let mut seen = Vec::new();
    let mut keep = |key: &[u8], value: &[u8]| {
        seen.push((key.to_vec(), value.to_vec()));
        key > b"k6".as_slice()
    };
    let built = store.merge(&set, &plan, &mut keep).unwrap();
    assert_eq!(seen.len(), 9, "asked once per key, of its newest value");
    assert!(seen.contains(&(b"k2".to_vec(), b"v2".to_vec())));
    assert_eq!(built.iter().map(|run| run.meta.rows).collect::<Vec<_>>(), [3]);
    assert!(store.merge(&set, &plan, &mut |_, _| false).unwrap().is_empty());
    let emptied = set.manifest().replace(&plan, None).unwrap();
    assert_eq!(emptied, Manifest::default());
    assert_eq!(emptied.replace(&plan, [built[0].meta]), None, "its inputs are gone meanwhile");
}

#[test]
fn merge_of_unreadable_or_missing_runs_is_an_error() {
    let (mut store, set) = eight_runs(Table::Users);
    let mut plan = plan_merges(set.manifest()).into_iter().next().unwrap();
    store.runs.remove(&plan.inputs[2]);
    let lone = RunSet::open(set.manifest().clone());
    assert!(store.merge(&lone, &plan, &mut |_, _| true).is_err());
    plan.inputs = vec![RunName([99; 16])];
    assert!(store.merge(&set, &plan, &mut |_, _| true).is_err());
}

/// Checks the plan for a list of runs. Each is given as (table, window, level, age, bytes), and their names are 1, 2, 3
/// and so on. `expected` has the names of the runs to merge and the level of the result.
fn check_plan(runs: &[(Table, u32, u8, u64, u64)], expected: Option<(&[u8], u8)>) -> Option<MergePlan> {
    let metas = (1..)
        .zip(runs)
        .map(|(name, (table, window, level, age, bytes))| meta(name, *table, *window, *level, *age, *bytes));
    let found = plan_merges(&Manifest::default().change(&[], metas)).into_iter().next();
    let names = found.as_ref().map(|plan| {
        let names: Vec<u8> = plan.inputs.iter().map(|name| name.0[0]).collect();
        (names, plan.level)
    });
    assert_eq!(names, expected.map(|(names, level)| (names.to_vec(), level)), "{runs:?}");
    found
}

#[test]
fn appended_runs_of_one_window_and_level_are_merged() {
    use Table::{Inbox, MessageIds, Messages};
    check_plan(&[], None);
    let eight = [8, 2, 3, 4, 5, 6, 7, 1].map(|age| (Messages, 0, 0, age, 9));
    check_plan(&eight[1..], None);
    check_plan(&eight, Some((&[8, 2, 3, 4, 5, 6, 7, 1], 1)));
    // A run of another level between them separates the runs.
    let mut split = eight;
    split[1].2 = 1;
    check_plan(&split, None);
    // The runs belong to different tables or windows.
    let mut other = eight;
    other[3].0 = MessageIds;
    check_plan(&other, None);
    let days = eight.map(|(_, _, level, age, bytes)| (Inbox, (age / 5) as u32, level, age, bytes));
    check_plan(&days, None);
    // Runs of a lower level are merged first.
    let tiers: Vec<_> = (1..=16).map(|age| (Messages, 0, u8::from(age < 9), age, 9)).collect();
    check_plan(&tiers, Some((&[9, 10, 11, 12, 13, 14, 15, 16], 1)));
}

#[test]
fn merge_reads_a_limited_number_of_runs_beginning_with_the_oldest() {
    let count = MERGE_RUNS_MAX as u8;
    let names: Vec<u8> = (1..=count).collect();
    for table in [Table::Messages, Table::Users] {
        let many: Vec<_> = (1..=u64::from(count) + 9).map(|age| (table, 0, 0, age, 9)).collect();
        check_plan(&many, Some((&names, 1)));
    }
}

#[test]
fn large_appended_runs_are_merged_once_their_window_is_over() {
    let run = |age, bytes| (Table::Messages, 0, 3, age, bytes);
    let (full, half, small) = (RUN_BYTES_MAX, RUN_BYTES_MAX / 2, 1);
    let four = [run(1, full), run(2, full), run(3, full), run(4, full)];
    check_plan(&(1..=8).map(|age| run(age, full)).collect::<Vec<_>>(), None);
    let halves: Vec<_> = (1..=8).map(|age| run(age, half)).collect();
    check_plan(&halves, Some((&[1, 2, 3, 4, 5, 6, 7, 8], 4)));
    let split: Vec<_> = (1..=9).map(|age| run(age, if age == 5 { full } else { small })).collect();
    check_plan(&split, None);
    // The window has 30 days. On the day after it late rows are still expected.
    let on_day = |day| [&four[..], &[(Table::Inbox, day, 0, 5, small)]].concat();
    check_plan(&on_day(30), None);
    check_plan(&on_day(31), Some((&[1, 2, 3, 4], 4)));
}

#[test]
fn runs_count_as_piled_up_only_if_an_earlier_merge_was_due() {
    let piled_up = |table, today, levels: &[u8]| {
        let old = (1..).zip(levels).map(|(age, level)| meta(age, table, 0, *level, age.into(), 9_000));
        let runs = old.chain([meta(99, Table::MessageIds, today, 0, 99, 9)]);
        plan_merges(&Manifest::default().change(&[], runs)).pop().unwrap().piled_up
    };
    assert_eq!(piled_up(Table::Inbox, 0, &[0; 20]), 20);
    assert_eq!([20, 40].map(|runs| piled_up(Table::Inbox, 0, &vec![1; runs])), [20, MERGE_RUNS_MAX]);
    assert_eq!(piled_up(Table::Users, 0, &[&[2][..], &[1; 20]].concat()), 20);
    assert_eq!(piled_up(Table::Users, 0, &[[2; 3], [1; 3], [0; 3]].concat()), 3);
    let more_than_one_merge = [&[2][..], &[1; 15], &[0; 40]].concat();
    assert_eq!(piled_up(Table::Users, 0, &more_than_one_merge), MERGE_RUNS_MAX);
    assert_eq!(
        piled_up(Table::Inbox, 2, &[&[3; 20][..], &[1; 7], &[0; 5]].concat()),
        5,
        "the window is over"
    );
}

#[test]
fn replaced_runs_are_rewritten_once_the_newer_ones_weigh_half() {
    let run = |level, age, kilobytes: u64| (Table::Users, 0, level, age, kilobytes * 1_000);
    check_plan(&[run(0, 1, 9)], None);
    check_plan(&[run(9, 1, 100), run(0, 2, 20), run(0, 3, 29)], None);
    let plan = check_plan(&[run(9, 1, 100), run(0, 2, 20), run(0, 3, 30)], Some((&[1, 2, 3], 10))).unwrap();
    assert!(plan.has_oldest);
    // Until the window is over, its newer runs are merged in levels.
    let levels = [run(9, 1, 100), run(0, 2, 5), run(0, 3, 5), run(0, 4, 5), run(0, 5, 5)];
    let plan = check_plan(&levels, Some((&[2, 3, 4, 5], 1))).unwrap();
    assert!(!plan.has_oldest);
}

#[test]
fn replaced_runs_that_fill_no_block_are_merged_only_when_there_are_four() {
    let run = |age| (Table::Users, 0, 0, age, 100);
    check_plan(&[run(1), run(2), run(3)], None);
    check_plan(&[run(1), run(2), run(3), run(4)], Some((&[1, 2, 3, 4], 1)));
}

#[test]
fn parts_are_merged_as_one_run() {
    let part = |name, age, part, kilobytes: u64| RunMeta {
        part,
        ..meta(name, Table::Users, 0, 0, age, kilobytes * 1_000)
    };
    let runs = [part(1, 7, 0, 100), part(2, 7, 1, 100), part(3, 8, 0, 99)];
    assert_eq!(plan_merges(&Manifest::default().change(&[], runs)), []);
    let runs = [part(1, 7, 0, 100), part(2, 7, 1, 100), part(3, 8, 0, 100)];
    let plan = plan_merges(&Manifest::default().change(&[], runs)).pop().unwrap();
    assert_eq!(plan.inputs, [1, 2, 3].map(|name| RunName([name; 16])));
}

/// Writes one run. For each key it has a row of 4,000 random bytes.
fn put_rows(store: &mut Store, set: &RunSet, random: &mut Rng, keys: Range<u32>) -> RunSet {
    let mut mem = MemTable::new();
    for key in keys {
        let value: Vec<u8> = std::iter::repeat_with(|| random.u8(..)).take(4_000).collect();
        mem.put(Table::Users, Window(0), format!("user-{key:05}").as_bytes(), &value);
    }
    store.flush(&mem, set)
}

/// Replaces each row 30 times. The old values must not accumulate.
#[test]
fn rewritten_table_takes_little_more_space_than_its_live_rows() {
    const ROWS: u32 = 600;
    let mut random = Rng::with_seed(seed());
    let (mut store, mut set) = (Store::default(), RunSet::default());
    let (mut most, mut longest, mut written) = (0, 0, 0);
    let live = u64::from(ROWS) * 4_010;
    for round in 0..31 {
        for first in (0..ROWS).step_by(20) {
            set = put_rows(&mut store, &set, &mut random, first..first + 20);
            while let Some(merged) = store.merge_once(&set) {
                let is_new = |run: &&RunMeta| set.manifest().run(run.name).is_none();
                written += merged.manifest().runs().iter().filter(is_new).map(|run| run.bytes).sum::<u64>();
                set = merged;
            }
            if round > 0 {
                most = most.max(set.manifest().bytes());
                longest = longest.max(set.manifest().runs().len());
            }
        }
    }
    println!("at most {most} bytes for {live} live ones, {longest} runs, {written} bytes merged");
    assert!(most * 10 <= live * 16, "{most} bytes for {live} live ones");
    assert!(longest <= 8, "{longest} runs");
    assert!(written <= 31 * live * 4, "{written} bytes written to replace {}", 31 * live);
}

/// Merges are behind: there is time for only one after every eight flushes.
#[test]
fn late_merges_still_reclaim_the_space_of_replaced_rows() {
    const ROWS: u32 = 600;
    let (mut random, mut store) = (Rng::with_seed(seed()), Store::default());
    let mut set = put_rows(&mut store, &RunSet::default(), &mut random, 0..ROWS);
    let (live, mut most) = (set.manifest().bytes(), 0);
    for (flush, first) in (1..=240).zip((0..ROWS).step_by(20).cycle()) {
        set = put_rows(&mut store, &set, &mut random, first..first + 20);
        if flush % 8 == 0 {
            set = store.merge_once(&set).unwrap();
            most = most.max(set.manifest().bytes());
        }
    }
    assert!(most * 10 <= live * 15, "{most} bytes for {live} live ones");
}

#[test]
fn large_result_has_several_parts() {
    let rows = (RUN_BYTES_MAX / 4_000) as u32 + 500;
    let mut random = Rng::with_seed(seed());
    let (mut store, mut set) = (Store::default(), RunSet::default());
    for first in [0, rows / 2] {
        set = put_rows(&mut store, &set, &mut random, first..first + rows / 2);
    }
    let all = |set: &RunSet, store: &Store, direction| {
        set.scan(Table::Users, b"user-00003", b"z", direction, ALL, store).unwrap()
    };
    let before = all(&set, &store, Direction::Forward);
    set = store.merge_once(&set).unwrap();
    let parts: Vec<_> = set.manifest().runs().iter().map(|run| (run.age, run.part)).collect();
    assert_eq!(parts, [(2, 0), (2, 1)]);
    assert!(all(&set, &store, Direction::Forward) == before);
    assert!(all(&set, &store, Direction::Backward).iter().rev().eq(&before));
    for (key, value) in before.iter().step_by(97) {
        assert_eq!(set.get(Table::Users, key, &store).unwrap().as_ref(), Some(value));
    }
    assert_eq!(set.get(Table::Users, b"user-00100x", &store), Ok(None));
}

#[test]
fn removed_row_is_forgotten_by_the_merge_into_the_oldest_run() {
    let (mut store, mut set) = (Store::default(), RunSet::default());
    // The row is large, and cannot be compressed.
    let mut random = Rng::with_seed(seed());
    let large: Vec<u8> = std::iter::repeat_with(|| random.u8(..)).take(9_000).collect();
    let values = [("a", &large[..]), ("b", b"1"), ("a", b""), ("c", b"2"), ("d", b"3"), ("e", b"4")];
    for (key, value) in values {
        let mut mem = MemTable::new();
        mem.put(Table::Users, Window(0), key.as_bytes(), value);
        set = store.flush(&mem, &set);
    }
    let keys = |set: &RunSet, store: &Store| {
        let rows = set.scan(Table::Users, b"", b"z", Direction::Forward, ALL, store).unwrap();
        rows.into_iter().flat_map(|(key, _)| key.to_vec()).collect::<Vec<u8>>()
    };
    let rows = |set: &RunSet| set.manifest().runs().iter().map(|run| run.rows).collect::<Vec<_>>();
    assert_eq!((keys(&set, &store), set.get(Table::Users, b"a", &store)), (b"bcde".to_vec(), Ok(None)));
    set = store.merge_once(&set).unwrap();
    assert_eq!((keys(&set, &store), rows(&set)), (b"bcde".to_vec(), vec![1, 5]), "still hides the old row");
    let mut mem = MemTable::new();
    mem.put(Table::Users, Window(0), b"f", &large);
    set = store.flush(&mem, &set);
    set = store.merge_once(&set).unwrap();
    assert_eq!((keys(&set, &store), rows(&set)), (b"bcdef".to_vec(), vec![5]));
}

#[test]
fn runs_of_past_days_are_merged_further() {
    let run = |window, age, bytes| (Table::Inbox, window, 0, age, bytes);
    check_plan(&[run(7, 1, 9), run(7, 2, 9), run(8, 3, 9)], None);
    let plan = check_plan(&[run(7, 1, 9), run(7, 2, 9), run(9, 3, 9)], Some((&[1, 2], 1))).unwrap();
    assert_eq!((plan.table, plan.window), (Table::Inbox, Window(7)));
    // A large run is not rewritten because of a small one, but small ones are merged with each other.
    check_plan(&[run(7, 1, 900), run(7, 2, 9), run(9, 3, 9)], None);
    check_plan(&[run(7, 1, 900), run(7, 2, 9), run(7, 3, 9), run(9, 4, 9)], Some((&[2, 3], 1)));
}

/// Merges a time window that is over and consists of sequences of 32 MiB each. Counts the bytes that are written.
#[test]
fn merges_of_a_large_window_are_bounded_and_write_each_row_once() {
    for (count, most) in [(65_u64, 5), (272, 18), (1_088, 70)] {
        let run = |name: u64, bytes| RunMeta {
            name: RunName(u128::from(name).to_be_bytes()),
            ..meta(0, Table::Inbox, 0, 0, name, bytes)
        };
        let late = meta(255, Table::Inbox, 90, 0, 9_999, 1);
        let runs = (1..=count).map(|age| run(age, RUN_BYTES_MAX));
        let mut manifest = Manifest::default().change(&[], runs.chain([late]));
        let (total, mut written) = (manifest.bytes(), 0);
        while let Some(plan) = plan_merges(&manifest).into_iter().next() {
            assert!(plan.bytes <= MERGE_BYTES_MAX, "{} bytes", plan.bytes);
            let newest = plan.inputs.iter().filter_map(|name| manifest.run(*name)).next_back().unwrap();
            let merged = RunMeta { level: plan.level, bytes: plan.bytes, ..*newest };
            written += plan.bytes;
            manifest = manifest.replace(&plan, [merged]).unwrap();
        }
        let left = manifest.runs().len() - 1;
        assert!(left <= most, "{left} sequences of {total} bytes");
        assert!(written <= total, "{written} bytes written for {total}");
    }
}

/// Flushes the same number of bytes every 12 minutes, and merges. Returns how often a byte was written in runs until its
/// window was over and merged, and the greatest number of runs in one window.
fn flush_for_days(table: Table, days: u32) -> (f64, usize) {
    const FLUSHES_PER_DAY: u32 = 120;
    const BYTES: u64 = 20_000;
    let (mut manifest, mut written, mut most) = (Manifest::default(), 0, 0);
    let mut names = 0_u128;
    let mut name = || {
        names += 1;
        RunName(names.to_be_bytes())
    };
    for flush in 0..days * FLUSHES_PER_DAY {
        let day = flush / FLUSHES_PER_DAY;
        let window = if table == Table::Messages { day - day % 30 } else { day };
        let age = manifest.next_age();
        let run = RunMeta { name: name(), ..meta(0, table, window, 0, age, BYTES) };
        manifest = manifest.change(&[], [run]);
        written += BYTES;
        while let Some(plan) = plan_merges(&manifest).into_iter().next() {
            let newest = plan.inputs.iter().filter_map(|name| manifest.run(*name)).next_back().unwrap();
            let merged = RunMeta { name: name(), level: plan.level, bytes: plan.bytes, ..*newest };
            written += plan.bytes;
            manifest = manifest.replace(&plan, [merged]).unwrap();
        }
        let windows = manifest.runs().chunk_by(|one, other| one.window == other.window);
        most = most.max(windows.map(<[RunMeta]>::len).max().unwrap_or(0));
    }
    (written as f64 / manifest.bytes() as f64, most)
}

#[test]
fn appended_rows_are_written_few_times() {
    let (times, runs) = flush_for_days(Table::Messages, 62);
    assert!(times < 4.5 && runs <= 27, "{times} times, {runs} runs");
    let (times, runs) = flush_for_days(Table::Inbox, 12);
    assert!(times < 3.5 && runs <= 20, "{times} times, {runs} runs");
}

#[test]
fn merging_terminates_with_few_runs() {
    let (mut store, mut set) = (Store::default(), RunSet::default());
    let mut written = 0;
    for n in 0..300_u32 {
        let mut mem = MemTable::new();
        let key = Bytes::from(n.to_be_bytes().to_vec());
        mem.put(Table::Users, Window(0), &key, &key);
        mem.put(Table::MessageIds, Window(n / 100), &key, &key);
        set = store.flush(&mem, &set);
        while let Some(merged) = store.merge_once(&set) {
            written += 1;
            set = merged;
        }
        assert!(set.manifest().runs().len() <= 30);
    }
    assert!(written < 300, "{written}");
    let windows = set.manifest().runs().iter().filter(|run| run.window == Window(0));
    assert!(windows.clone().all(|run| run.rows <= 300));
    assert_eq!(set.scan(Table::Users, &[], &[9], Direction::Forward, ALL, &store).unwrap().len(), 300);
    let ids = |run: &&RunMeta| run.table == Table::MessageIds;
    let rows = windows.filter(ids).map(|run| run.rows).sum::<u64>();
    assert_eq!(rows, 100, "windows were never mixed");
}

#[test]
fn only_past_windows_expire() {
    let runs = [
        meta(1, Table::Inbox, 5, 0, 1, 1),
        meta(2, Table::Inbox, 6, 0, 2, 1),
        meta(3, Table::MessageIds, 5, 0, 3, 1),
        meta(4, Table::Users, 0, 0, 4, 1),
    ];
    let manifest = Manifest::default().change(&[], runs);
    let check = |table, before, expected: &[RunName]| {
        assert_eq!(expired(&manifest, table, Window(before)), expected, "{table:?} {before}");
    };
    check(Table::Inbox, 5, &[]);
    check(Table::Inbox, 6, &[RunName([1; 16])]);
    check(Table::Inbox, 7, &[RunName([1; 16]), RunName([2; 16])]);
    check(Table::MessageIds, 99, &[RunName([3; 16])]);
    check(Table::Users, 99, &[]);
}
