//! The register `clock`, which carries the settled time across restarts, and the ages of the stored data. Earlier versions
//! do not read it, so it is written in every format.
//!
//! Layout: generation · number of confirmations · [`SettledClock`].

use iris_store::{Change, Compared, Engine, StoreError, Version};
use iris_tables::{RunMeta, Table, Window};
use iris_types::Timestamp;
use iris_vnode::Malformed;
use iris_vnode::codec::{Reader, put_varint};
use iris_vnode::settled::SettledClock;

use crate::calls::cell::{Cell, Generation};
use crate::calls::directory::runs;

const KEY: &str = "clock";

/// The value of the register. The cores of a cluster overwrite each other's, because any of them is a safe start.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredClock {
    /// Generation in which the data were last served. Another one means a restore since.
    pub generation: Generation,
    /// Number of times that an operator has confirmed the wall clock. A core that finds a greater one adopts the clock.
    pub confirmations: u64,
    pub clock: SettledClock,
}

/// Bounds of the number of flushed rows from before some time. Runs tell the age of their rows only roughly.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OldRows {
    pub least: u64,
    pub most: u64,
}

impl StoredClock {
    /// Returns the clock with which a core starts while the wall clock shows `wall`. Without the register, the last day on
    /// which the data were written counts as settled.
    ///
    /// # Errors
    /// Any [`StoreError`].
    pub fn at_start(engine: &Engine, cell: &Cell, wall: Timestamp) -> Result<Self, StoreError> {
        let generation = cell.generation;
        let Some((mut stored, _)) = Self::read(engine)? else {
            // The start of the workers reports a damaged directory, with advice.
            let all = runs(engine).unwrap_or_default();
            let days = all.iter().filter(|run| matches!(run.table, Table::Inbox | Table::Messages));
            let written = days
                .map(|run| run.window.start())
                .filter(|day| *day <= wall)
                .fold(cell.created, Timestamp::max);
            let mut clock = SettledClock::new(written.min(wall));
            clock.resume_old_data(wall);
            return Ok(Self { generation, confirmations: 0, clock });
        };
        if stored.generation == generation {
            stored.clock.resume(wall);
        } else {
            stored.clock.resume_old_data(wall);
        }
        Ok(Self { generation, ..stored })
    }

    /// Reads the register. An outdated value only makes the settled time earlier, so this needs no proof.
    ///
    /// # Errors
    /// Any [`StoreError`].
    pub fn read(engine: &Engine) -> Result<Option<(Self, Version)>, StoreError> {
        let found = engine.registers.peek(KEY)?.into_iter().find(|(key, _)| key == KEY);
        let Some((_, value)) = found else { return Ok(None) };
        let stored = Self::decode(Reader::new(value.bytes, "settled clock"))
            .map_err(|error| StoreError::Corrupt { what: format!("register {KEY}: {error}") })?;
        Ok(Some((stored, value.version)))
    }

    /// Replaces the version `expected` of the register. Returns `false` if another core has done so first.
    ///
    /// # Errors
    /// Any [`StoreError`].
    pub fn write(&self, engine: &Engine, expected: Option<Version>) -> Result<bool, StoreError> {
        let mut bytes = Vec::new();
        put_varint(&mut bytes, self.generation.0.into());
        put_varint(&mut bytes, self.confirmations);
        self.clock.put(&mut bytes);
        let change = Change { key: KEY.to_owned(), expected, bytes: bytes.into() };
        Ok(engine.registers.compare_and_set(&[change])? == Compared::Set)
    }

    fn decode(mut reader: Reader) -> Result<Self, Malformed> {
        let generation = Generation(reader.varint()?.try_into().map_err(|_| reader.malformed())?);
        let stored =
            Self { generation, confirmations: reader.varint()?, clock: SettledClock::read(&mut reader)? };
        reader.end().map(|()| stored)
    }
}

impl OldRows {
    /// Counts the messages in `runs` that were sent before the day of `time`, including stubs and changes of groups.
    #[must_use]
    pub fn of_messages(runs: &[RunMeta], time: Timestamp) -> Self {
        Self::of(runs, Table::Messages, Window::of(time))
    }

    /// Does the same for inbox entries, whose bounds are equal.
    #[must_use]
    pub fn of_inboxes(runs: &[RunMeta], time: Timestamp) -> Self {
        Self::of(runs, Table::Inbox, Window::of(time))
    }

    fn of(runs: &[RunMeta], table: Table, day: Window) -> Self {
        let begun = runs.iter().filter(|run| run.table == table && run.window < day);
        let ended = begun.clone().filter(|run| table.last_day(run.window) < day);
        Self { least: ended.map(|run| run.rows).sum(), most: begun.map(|run| run.rows).sum() }
    }
}
