//! The registers below `certificates/`, which the cores of a cluster share. Each has one value as JSON, whose unknown
//! fields are ignored.

use anyhow::{Context, Result, ensure};
use iris_store::{Change, Compared, Engine};
use iris_types::Format;
use iris_worker::Cell;
use serde::Serialize;
use serde::de::DeserializeOwned;

/// Beginning of the keys of all these registers.
pub(crate) const PREFIX: &str = "certificates/";

/// Returns the value of a register with these bytes. One that was never set has the default value.
pub(crate) fn decode<T: DeserializeOwned + Default>(key: &str, bytes: Option<&[u8]>) -> Result<T> {
    // The parser's error could quote a private key.
    let parse = |bytes| serde_json::from_slice(bytes).ok();
    bytes
        .map_or_else(|| Some(T::default()), parse)
        .with_context(|| format!("the register `{key}` makes no sense"))
}

pub(crate) fn read<T: DeserializeOwned + Default>(engine: &Engine, key: &str) -> Result<T> {
    decode(key, engine.registers.read(key)?.as_ref().map(|value| &value.bytes[..]))
}

/// Lets `edit` change the value of a register, and returns its result. It is called again if another core was quicker.
pub(crate) fn change<T, R>(engine: &Engine, key: &str, edit: impl Fn(&mut T) -> Result<R>) -> Result<R>
where
    T: Clone + Default + DeserializeOwned + PartialEq + Serialize,
{
    let is_allowed = Cell::read(engine)?.is_some_and(|cell| cell.format >= Format::CLUSTER_CERTIFICATES);
    ensure!(is_allowed, "this needs the newest format of the data: run `iris upgrade --finish` first");
    loop {
        let found = engine.registers.read(key)?;
        let before: T = decode(key, found.as_ref().map(|value| &value.bytes[..]))?;
        let mut after = before.clone();
        let result = edit(&mut after)?;
        let expected = found.map(|value| value.version);
        let write = [Change { key: key.to_owned(), expected, bytes: serde_json::to_vec(&after)?.into() }];
        if after == before || engine.registers.compare_and_set(&write)? == Compared::Set {
            return Ok(result);
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use iris_store::memory::MemoryEngine;
    use iris_types::Timestamp;
    use iris_types::placement::VnodeCount;
    use iris_worker::{ClusterId, Generation};

    use super::*;

    #[test]
    fn nothing_is_written_before_the_upgrade_is_finished() {
        let engine = MemoryEngine::new().engine();
        let cell = Cell {
            format: Format::FIRST,
            number: 0,
            cells: 1,
            region: None,
            generation: Generation(0),
            cluster: ClusterId([1; 8]),
            vnodes: VnodeCount::new(1).unwrap(),
            created: Timestamp(1),
            first_format: None,
        };
        cell.read_or_store(&engine, false).unwrap();
        let count = || {
            change(&engine, "certificates/test", |count: &mut u8| {
                *count += 1;
                Ok(*count)
            })
        };
        assert!(count().unwrap_err().to_string().contains("iris upgrade --finish"));
        assert!(engine.registers.scan(PREFIX).unwrap().is_empty());
        Cell::raise_format(&engine).unwrap();
        assert_eq!([count().unwrap(), count().unwrap()], [1, 2]);
    }
}
