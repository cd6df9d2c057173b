//! Rules that runs have to follow.

use bytes::Bytes;
use iris_store::{Engine, NewRun, RunInfo, Runs, StoreError};
use iris_types::{BlockRef, RunName, VnodeId};

use super::Rule;

pub(super) const RULES: &[Rule] = &[
    ("blocks are read as they were written", read_as_written),
    ("a block that a run does not have is an error", missing_block),
    ("a name is used once, and a refused put writes nothing", written_once),
    ("every run is listed with its vnode and its blocks", listed),
    ("dropped runs are gone, the others stay", dropped),
    ("unknown names are dropped without complaint", unknown_dropped),
    ("compaction keeps what lives", compacted),
    ("a run without blocks, and a put without runs, are fine", empty),
];

fn name(number: u8) -> RunName {
    RunName([number; 16])
}

fn block(run: u8, number: u32) -> Bytes {
    let length = usize::from(run) * 700 + number as usize * 13;
    Bytes::from(vec![run ^ number as u8; length])
}

fn run(number: u8, blocks: u32) -> NewRun {
    let blocks = (0..blocks).map(|block_number| block(number, block_number)).collect();
    NewRun { vnode: VnodeId(number.into()), name: name(number), blocks }
}

fn expect(runs: &dyn Runs, number: u8, blocks: u32) {
    let run = run(number, blocks);
    let places: Vec<BlockRef> = run.places().collect();
    let expected: Vec<_> = run.blocks.into_iter().map(Ok).collect();
    assert_eq!(runs.get(&places), expected);
    for (place, expected) in places.iter().zip(expected) {
        assert_eq!(runs.get(&[*place]), [expected]);
    }
}

/// Reads the block `at` and returns the error of that read. Panics if the read succeeds.
fn get_error(runs: &dyn Runs, at: BlockRef) -> StoreError {
    runs.get(&[at]).pop().expect("a result").expect_err("an error")
}

fn names(runs: &dyn Runs) -> Vec<RunName> {
    let mut names: Vec<_> = runs.list().unwrap().iter().map(|info| info.name).collect();
    names.sort_unstable();
    names
}

fn read_as_written(engine: &Engine) {
    engine.runs.put(vec![run(1, 3), run(2, 1)]).unwrap();
    engine.runs.put(vec![run(3, 90)]).unwrap();
    for (number, blocks) in [(1, 3), (2, 1), (3, 90)] {
        expect(&*engine.runs, number, blocks);
    }
}

fn missing_block(engine: &Engine) {
    let runs = &*engine.runs;
    runs.put(vec![run(1, 3)]).unwrap();
    let places: Vec<BlockRef> = run(1, 4).places().collect();
    let wrong = [
        places[3],
        BlockRef { number: u32::MAX, ..places[2] },
        BlockRef { number: 1, ..places[2] },
        BlockRef { offset: places[2].offset + 1, ..places[2] },
        BlockRef { offset: u64::MAX, ..places[2] },
        BlockRef { length: places[2].length - 1, ..places[2] },
        BlockRef { length: u32::MAX, ..places[2] },
    ];
    for at in wrong {
        assert!(matches!(get_error(runs, at), StoreError::Corrupt { .. }), "{at:?}");
    }
    assert_eq!(get_error(runs, run(2, 1).places().next().unwrap()), StoreError::NoSuchRun(name(2)));
    // One missing block does not prevent that the others are returned.
    let found = runs.get(&[places[0], places[1], places[3], places[2]]);
    assert_eq!(found.iter().map(Result::is_ok).collect::<Vec<_>>(), [true, true, false, true]);
}

fn written_once(engine: &Engine) {
    engine.runs.put(vec![run(1, 2)]).unwrap();
    let taken = Err(StoreError::RunExists(name(1)));
    assert_eq!(engine.runs.put(vec![run(2, 1), run(1, 9)]), taken);
    assert_eq!(engine.runs.put(vec![run(3, 1), run(3, 1)]), Err(StoreError::RunExists(name(3))));
    assert_eq!(names(&*engine.runs), [name(1)]);
    expect(&*engine.runs, 1, 2);
}

fn listed(engine: &Engine) {
    engine.runs.put(vec![run(1, 2), run(2, 5)]).unwrap();
    let mut found: Vec<_> = engine.runs.list().unwrap();
    found.sort_unstable_by_key(|info| info.name);
    let info = |number: u8, blocks| {
        let bytes = run(number, blocks).places().map(|place| u64::from(place.length)).sum();
        RunInfo { vnode: VnodeId(number.into()), name: name(number), blocks, bytes }
    };
    assert_eq!(found, [info(1, 2), info(2, 5)]);
}

fn dropped(engine: &Engine) {
    engine.runs.put(vec![run(1, 2), run(2, 2), run(3, 2)]).unwrap();
    engine.runs.drop_runs(&[name(1), name(3)]).unwrap();
    let gone = run(1, 1).places().next().unwrap();
    assert_eq!(get_error(&*engine.runs, gone), StoreError::NoSuchRun(name(1)));
    assert_eq!(names(&*engine.runs), [name(2)]);
    expect(&*engine.runs, 2, 2);
    engine.runs.drop_runs(&[name(2)]).unwrap();
    engine.runs.drop_runs(&[name(2)]).unwrap();
    assert_eq!(names(&*engine.runs), []);
    engine.runs.put(vec![run(4, 1)]).unwrap();
    expect(&*engine.runs, 4, 1);
}

fn unknown_dropped(engine: &Engine) {
    engine.runs.put(vec![run(1, 1)]).unwrap();
    engine.runs.drop_runs(&[name(9), name(8)]).unwrap();
    engine.runs.drop_runs(&[]).unwrap();
    expect(&*engine.runs, 1, 1);
}

fn compacted(engine: &Engine) {
    for first in [1, 11, 21] {
        let runs: Vec<_> = (first..first + 10).map(|number| run(number, 2)).collect();
        engine.runs.put(runs).unwrap();
    }
    let dead: Vec<_> = (1..=30).filter(|number| number % 10 != 5).map(name).collect();
    engine.runs.drop_runs(&dead).unwrap();
    for _ in 0..2 {
        engine.runs.compact().unwrap();
        assert_eq!(names(&*engine.runs), [name(5), name(15), name(25)]);
        [5, 15, 25].iter().for_each(|number| expect(&*engine.runs, *number, 2));
    }
    engine.runs.drop_runs(&[name(15)]).unwrap();
    assert_eq!(names(&*engine.runs), [name(5), name(25)]);
}

fn empty(engine: &Engine) {
    engine.runs.put(vec![]).unwrap();
    engine.runs.put(vec![run(1, 0)]).unwrap();
    assert_eq!(names(&*engine.runs), [name(1)]);
    get_error(&*engine.runs, BlockRef { run: name(1), number: 0, offset: 0, length: 0 });
    engine.runs.compact().unwrap();
    assert_eq!(names(&*engine.runs), [name(1)]);
}
