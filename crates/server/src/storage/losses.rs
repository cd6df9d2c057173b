//! The register `losses`, which counts the acknowledged messages that `iris repair --give-up` and `iris admin salvage`
//! have reported as lost. The metric of durability comes from it. Earlier releases never read it.
//!
//! Layout: messages that were given up 8, the generation that was salvaged last 2, its lost messages 8.

use anyhow::{Result, ensure};
use bytes::{Buf as _, BufMut as _};
use iris_store::{Change, Compared, Engine};

const KEY: &str = "losses";
const LENGTH: usize = 18;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Losses {
    given_up: u64,
    salvaged_generation: u16,
    lost_in_generation: u64,
}

/// Returns the number of messages that all repairs of these data have given up.
pub(crate) fn given_up(engine: &Engine) -> Result<u64> {
    Ok(update(engine, |stored| stored)?.given_up)
}

pub(crate) fn add_given_up(engine: &Engine, messages: u64) -> Result<()> {
    update(engine, |stored| Losses { given_up: stored.given_up.saturating_add(messages), ..stored }).map(drop)
}

/// Records that a salvage of `generation` has found `lost` messages. Returns the number of those that no earlier run of
/// the command has reported.
pub(crate) fn record_salvage(engine: &Engine, generation: u16, lost: u64) -> Result<u64> {
    let known =
        |stored: Losses| if stored.salvaged_generation == generation { stored.lost_in_generation } else { 0 };
    let before = update(engine, |stored| Losses {
        salvaged_generation: generation,
        lost_in_generation: known(stored).max(lost),
        ..stored
    })?;
    Ok(lost.saturating_sub(known(before)))
}

/// Replaces the register's contents by the result of `change`, and returns the former ones.
fn update(engine: &Engine, change: impl Fn(Losses) -> Losses) -> Result<Losses> {
    loop {
        let found = engine.registers.read(KEY)?;
        let stored = found.as_ref().map_or(Ok(Losses::default()), |value| Losses::decode(&value.bytes))?;
        let new = change(stored);
        let expected = found.map(|value| value.version);
        let write = [Change { key: KEY.to_owned(), expected, bytes: new.encode().into() }];
        if new == stored || engine.registers.compare_and_set(&write)? == Compared::Set {
            return Ok(stored);
        }
    }
}

impl Losses {
    fn encode(self) -> Vec<u8> {
        let mut bytes = Vec::with_capacity(LENGTH);
        bytes.put_u64(self.given_up);
        bytes.put_u16(self.salvaged_generation);
        bytes.put_u64(self.lost_in_generation);
        bytes
    }

    fn decode(mut bytes: &[u8]) -> Result<Self> {
        ensure!(bytes.len() >= LENGTH, "the register `{KEY}` is too short");
        let given_up = bytes.get_u64();
        let salvaged_generation = bytes.get_u16();
        let lost_in_generation = bytes.get_u64();
        Ok(Self { given_up, salvaged_generation, lost_in_generation })
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_store::memory::MemoryEngine;

    use super::*;

    #[test]
    fn each_lost_message_counts_once_although_a_salvage_is_repeated() {
        let engine = MemoryEngine::new().engine();
        assert_eq!(given_up(&engine).unwrap(), 0);
        assert!(engine.registers.read(KEY).unwrap().is_none(), "reading stores nothing");
        add_given_up(&engine, 2).unwrap();
        let runs = [(0, 3), (0, 3), (0, 2), (0, 4), (1, 4)];
        let new = runs.map(|(generation, lost)| record_salvage(&engine, generation, lost).unwrap());
        assert_eq!(new, [3, 0, 0, 1, 4]);
        add_given_up(&engine, 5).unwrap();
        assert_eq!(given_up(&engine).unwrap(), 7);
    }
}
