//! Searches all that the engine of a test world stores.

use iris_tables::unpack;
use iris_types::Position;
use iris_worker::read_run;
use sha2::{Digest, Sha256};

use crate::world::World;

pub(crate) const HOUR: u64 = 3_600_000;

/// Returns a text that occurs nowhere else.
pub(crate) fn secret(name: &str) -> String {
    Sha256::digest(name).iter().take(12).map(|byte| format!("{byte:02x}")).collect()
}

fn contains(bytes: &[u8], text: &str) -> bool {
    bytes.windows(text.len()).any(|window| window == text.as_bytes())
}

impl World {
    pub(crate) fn pass_hours(&mut self, hours: u64) {
        (0..hours).for_each(|_| self.pass(HOUR));
        assert_eq!(self.stops, []);
    }

    /// Returns `true` if a block of any run contains the text.
    pub(crate) fn runs_contain(&self, text: &str) -> bool {
        let engine = self.engine.engine();
        let named = iris_worker::runs(&engine).unwrap();
        engine.runs.list().unwrap().iter().any(|stored| {
            let run = named.iter().find(|run| run.name == stored.name).expect("no run is left behind");
            let blocks = read_run(&engine, stored.vnode, *run).unwrap().blocks;
            blocks.iter().any(|block| contains(&unpack(block).unwrap(), text))
        })
    }

    /// Returns `true` if a run or a chunk contains the text. It seals the logs, so the workers cannot go on.
    pub(crate) fn store_contains(&self, text: &str) -> bool {
        let logs = self.engine.engine().logs;
        let mut is_found = self.runs_contain(text);
        for log in logs.list().unwrap() {
            let last = logs.seal(log.log).unwrap().last;
            let replays = |from| {
                let replayed = logs.replay(log.log, Position(from), &mut |chunk| {
                    is_found |= contains(chunk.bytes, text);
                    Ok(())
                });
                replayed.is_ok()
            };
            // A replay fails if its first chunk is trimmed.
            assert!((1..=last.0 + 1).any(replays));
        }
        is_found
    }
}
