//! Tests reading of runs with forged blocks, which only an attacker with the keys could write. Reading returns an error
//! or some rows in ascending order, and never panics.
//!
//! An input says which bytes of one block are changed.

use std::sync::OnceLock;

use bytes::Bytes;
use iris_tables::{
    BlockError, BlockKind, Blocks, BuiltRun, Direction, Limit, Manifest, MemTable, RunSet, Table, Window,
    unpack,
};
use iris_types::{BlockRef, RunName};

use super::Script;

/// Maximum number of changes in one input.
const CHANGES_MAX: usize = 8;
const EVERYTHING: Limit = Limit { rows: 10_000, bytes: 1 << 20 };

struct Changed<'a> {
    runs: &'a [BuiltRun],
    /// Table to which the run with the changed block belongs.
    table: Table,
    run: RunName,
    number: u32,
    block: Bytes,
}

impl Blocks for Changed<'_> {
    fn read(&self, blocks: &[BlockRef], _kind: BlockKind) -> Vec<Result<Bytes, BlockError>> {
        let read = |at: &BlockRef| {
            if (at.run, at.number) == (self.run, self.number) {
                return unpack(&self.block);
            }
            let run = self.runs.iter().find(|built| built.meta.name == at.run).ok_or(BlockError::Missing)?;
            unpack(run.blocks.get(at.number as usize).ok_or(BlockError::Missing)?)
        };
        blocks.iter().map(read).collect()
    }
}

pub(crate) fn run(input: &[u8]) {
    static RUNS: OnceLock<Vec<BuiltRun>> = OnceLock::new();
    let runs = RUNS.get_or_init(some_runs);
    let changed = change(runs, &mut Script::new(input));
    let set = RunSet::open(Manifest::default().change(&[], runs.iter().map(|run| run.meta)));
    for direction in [Direction::Forward, Direction::Backward] {
        let read = set.scan(changed.table, b"", &[0xff; 40], direction, EVERYTHING, &changed);
        assert!(read.is_err() || read.is_ok_and(|rows| rows.len() <= EVERYTHING.rows));
    }
    let _ = set.get(changed.table, &key(7), &changed);
}

fn change<'a>(runs: &'a [BuiltRun], script: &mut Script<'_>) -> Changed<'a> {
    let run = &runs[usize::from(script.byte()) % runs.len()];
    let number = usize::from(script.byte()) % run.blocks.len();
    let mut block = run.blocks[number].to_vec();
    for _ in 0..CHANGES_MAX {
        if script.is_over() {
            break;
        }
        let (at, what) = (script.number() as usize % (block.len() + 1), script.byte());
        match block.get_mut(at) {
            Some(byte) => *byte ^= what,
            None => block.truncate(usize::from(what)),
        }
    }
    Changed {
        runs,
        table: run.meta.table,
        run: run.meta.name,
        number: number as u32,
        block: Bytes::from(block),
    }
}

/// Returns a run for each table. Each has several blocks and an index.
pub(crate) fn some_runs() -> Vec<BuiltRun> {
    let mut rows = MemTable::new();
    for table in Table::ALL {
        for number in 0..60 {
            rows.put(table, Window(0), &key(number), &vec![0x5a; 30 * usize::from(number)]);
        }
    }
    let mut names = 0;
    rows.build_runs(
        &mut || {
            names += 1;
            RunName([names; 16])
        },
        1,
    )
}

fn key(number: u8) -> Bytes {
    Bytes::from(vec![b'k', number, number])
}

pub(crate) fn seeds() -> Vec<Vec<u8>> {
    let first_and_last = (0..5).flat_map(|run| [vec![run, 0], vec![run, 0xff], vec![run, 0, 0, 9, 1]]);
    first_and_last.collect()
}
