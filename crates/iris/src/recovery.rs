//! The register `recovery`, which says if the data of a region may be served. Other regions rely on what they have seen of
//! them, so only the recovery copy can take their place, and a backup cannot.
//!
//! Layout: 1 if the cores wait for a recovery copy, generation 2 that may be served, generation 2 that has replaced it or 0.

use anyhow::{Result, bail};
use iris_store::{Change, Compared, Engine};
use iris_worker::{Cell, Generation};

const KEY: &str = "recovery";

/// Contents of the register. The default is that of a new region.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Recovery {
    has_copy: bool,
    /// The first generation, or one that has begun with a recovery copy. A restore from a backup leaves it behind.
    served: Generation,
    /// Generation that has replaced these data, or 0.
    successor: Generation,
}

/// Error for data whose region has gone on elsewhere, with this generation.
#[derive(Clone, Copy, Debug, thiserror::Error)]
#[error(
    "this region has gone on with its recovery copy, as generation {0}, so these data are never served again: see \
     docs/regions.md"
)]
pub(crate) struct Replaced(pub(crate) Generation);

impl Replaced {
    /// Keeps all cores from starting with the data in `engine` again.
    pub(crate) fn store(self, engine: &Engine) -> Result<()> {
        update(engine, |stored| Ok(Recovery { successor: self.0, ..stored })).map(drop)
    }
}

/// Checks that a core may serve the data `cell`, and records if it waits for a recovery copy.
pub(crate) fn begin_serving(engine: &Engine, cell: &Cell, has_copy: bool) -> Result<()> {
    update(engine, |stored| {
        stored.check_successor()?;
        if stored.served != cell.generation {
            bail!(
                "these data are restored, and the other regions have seen newer ones: a region can go on only with its \
                 recovery copy, after `iris restore --recovery-copy`; see docs/regions.md"
            );
        }
        Ok(Recovery { has_copy, ..stored })
    })
    .map(drop)
}

/// Returns the error for the data in `engine` if another core has recorded that they are replaced. A core that does not wait
/// for a recovery copy also undoes the record of one that has started later and does.
pub(crate) fn look_again(engine: &Engine, has_copy: bool) -> Result<Option<Replaced>> {
    let stored = update(engine, |stored| Ok(Recovery { has_copy: stored.has_copy && has_copy, ..stored }))?;
    Ok(stored.check_successor().err())
}

/// Records that the data in `engine` come from a backup, so that they cannot be taken for a recovery copy.
pub(crate) fn note_restore(engine: &Engine) -> Result<()> {
    look_again(engine, false).map(drop)
}

/// Gives a promoted recovery copy its next generation, which is greater than `used`, and allows cores to serve it. If it is
/// interrupted, it can be repeated.
pub(crate) fn continue_with_copy(engine: &Engine, used: Generation) -> Result<Generation> {
    update(engine, |stored| {
        stored.check_successor()?;
        if !stored.has_copy {
            bail!(
                "these data are no recovery copy, because they are restored from a backup, or a core has run without \
                 recovery_standby in [storage.postgres]: the other regions may have seen newer ones; see docs/regions.md"
            );
        }
        Ok(stored)
    })?;
    let served = Cell::take_next_generation(engine, used)?;
    update(engine, |stored| Ok(Recovery { served, ..stored }))?;
    Ok(served)
}

/// Replaces the register's contents by the result of `change`, and returns it. Begins again if another core has changed them meanwhile.
fn update(engine: &Engine, change: impl Fn(Recovery) -> Result<Recovery>) -> Result<Recovery> {
    loop {
        let found = engine.registers.read(KEY)?;
        let stored =
            found.as_ref().map_or(Ok(Recovery::default()), |value| Recovery::decode(&value.bytes))?;
        let new = change(stored)?;
        let (key, expected) = (KEY.to_owned(), found.map(|value| value.version));
        let write = [Change { key, expected, bytes: new.encode().into() }];
        if new == stored || engine.registers.compare_and_set(&write)? == Compared::Set {
            return Ok(new);
        }
    }
}

impl Recovery {
    const fn check_successor(self) -> Result<(), Replaced> {
        if self.successor.0 == 0 { Ok(()) } else { Err(Replaced(self.successor)) }
    }

    fn encode(self) -> Vec<u8> {
        [&[self.has_copy.into()][..], &self.served.0.to_be_bytes(), &self.successor.0.to_be_bytes()].concat()
    }

    fn decode(bytes: &[u8]) -> Result<Self> {
        let [has_copy @ (0 | 1), a, b, c, d] = *bytes else {
            bail!("the register {KEY} was written by a newer version of Iris: start that one");
        };
        let [served, successor] = [[a, b], [c, d]].map(|bytes| Generation(u16::from_be_bytes(bytes)));
        Ok(Self { has_copy: has_copy == 1, served, successor })
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_store::memory::MemoryEngine;
    use iris_types::Timestamp;
    use iris_types::placement::VnodeCount;
    use iris_worker::ClusterId;

    use super::*;

    fn serve(engine: &Engine, has_copy: bool) -> Result<(), String> {
        let cell = Cell::read_or_create(engine, VnodeCount::new(1).unwrap(), ClusterId([1; 8]), Timestamp(0));
        begin_serving(engine, &cell.unwrap(), has_copy).map_err(|error| error.to_string())
    }

    #[test]
    fn only_data_whose_cores_have_waited_for_a_copy_can_go_on() {
        let engine = MemoryEngine::new().engine();
        assert_eq!([true, false].map(|has_copy| serve(&engine, has_copy)), [Ok(()), Ok(())]);
        assert!(
            continue_with_copy(&engine, Generation(0)).unwrap_err().to_string().contains("no recovery copy")
        );
        serve(&engine, true).unwrap();
        assert_eq!(continue_with_copy(&engine, Generation(0)).unwrap(), Generation(1));
        assert_eq!(engine.registers.read(KEY).unwrap().unwrap().bytes, [1, 0, 1, 0, 0][..]);
        assert_eq!(serve(&engine, false), Ok(()));
    }

    #[test]
    fn core_without_a_copy_undoes_the_record_of_a_later_one() {
        let engine = MemoryEngine::new().engine();
        serve(&engine, true).unwrap();
        assert!([false, true].iter().all(|has_copy| look_again(&engine, *has_copy).unwrap().is_none()));
        assert!(continue_with_copy(&engine, Generation(0)).is_err());
    }

    #[test]
    fn restored_and_replaced_data_are_refused() {
        let engine = MemoryEngine::new().engine();
        serve(&engine, true).unwrap();
        Cell::take_next_generation(&engine, Generation(0)).unwrap();
        assert!(serve(&engine, true).unwrap_err().contains("restored"));
        Replaced(Generation(3)).store(&engine).unwrap();
        assert!(look_again(&engine, true).unwrap().is_some());
        assert!(serve(&engine, true).unwrap_err().contains("as generation 3"));
        assert!(continue_with_copy(&engine, Generation(0)).unwrap_err().is::<Replaced>());
    }
}
