//! Merging of several runs into new ones.

use std::collections::BTreeSet;

use bytes::Bytes;
use iris_types::RunName;

use crate::build::RunBuilder;
use crate::cursor::{KeyRange, Range};
use crate::filter::FilterBits;
use crate::merged::Merged;
use crate::{Blocks, BuiltRun, Direction, MergePlan, RunSet, Table, TableError};

/// A merge that is under way. It yields the new runs one at a time, so that a large merge needs little memory.
pub struct RunMerger<'a> {
    table: Table,
    drops_removed: bool,
    merged: Merged<'a>,
    builder: Option<RunBuilder>,
}

/// Decision of a merge about one row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RowFate {
    Keep,
    Drop,
    /// The row is kept with this value.
    Replace(Bytes),
}

/// Function that gets the key and value of a row, and decides what a merge does with that row.
pub type KeepRow<'a> = dyn FnMut(&[u8], &[u8]) -> RowFate + 'a;

impl<'a> RunMerger<'a> {
    /// Begins the merge that `plan` describes, by opening its input runs in `set`.
    ///
    /// # Errors
    /// [`TableError`] if one of the runs cannot be read.
    pub fn open(set: &'a RunSet, plan: &MergePlan, blocks: &'a dyn Blocks) -> Result<Self, TableError> {
        let inputs: BTreeSet<RunName> = plan.inputs.iter().copied().collect();
        let manifest = set.manifest();
        let mut ages = Vec::with_capacity(inputs.len());
        for name in &inputs {
            let run = manifest.run(*name).ok_or(TableError::Missing { run: *name, block: 0 })?;
            ages.push(run.age);
        }
        let age = ages.into_iter().max().unwrap_or_default();
        let sequences = set.sequences(plan.table, Some(plan.window));
        let sequences = sequences
            .filter(|sequence| sequence.parts.first().is_some_and(|run| inputs.contains(&run.meta.name)));
        let range = Range::new(plan.table, KeyRange::ALL, Direction::Forward);
        let bits = FilterBits::of(plan.table, plan.has_oldest);
        Ok(Self {
            table: plan.table,
            drops_removed: plan.has_oldest,
            merged: Merged::open(sequences, range, blocks)?,
            builder: Some(RunBuilder::new(plan.table, plan.window, plan.level, age, bits)),
        })
    }

    /// Returns the next run of the result, or `None` after the last one. If several inputs have a key, only the newest
    /// row is kept. After the last run, the caller updates the manifest with [`crate::Manifest::replace`].
    ///
    /// `keep` decides about each row. If it leaves out the newest row of a key, it also has to
    /// leave out all older rows of the key, because otherwise an older value in another run would become visible again.
    ///
    /// # Errors
    /// [`TableError`] if one of the inputs cannot be read.
    pub fn next_part(
        &mut self,
        names: &mut dyn FnMut() -> RunName,
        keep: &mut KeepRow<'_>,
    ) -> Result<Option<BuiltRun>, TableError> {
        // `builder` is `None` after the last run was returned.
        let Some(builder) = &mut self.builder else { return Ok(None) };
        loop {
            let part = self.merged.next(|row| {
                if self.drops_removed && self.table.is_removed(row.value()) {
                    return None;
                }
                match keep(row.key(), row.value()) {
                    RowFate::Keep => builder.push(names, row.key(), row.value()),
                    RowFate::Drop => None,
                    RowFate::Replace(value) => builder.push(names, row.key(), &value),
                }
            })?;
            match part {
                Some(None) => {}
                Some(part) => return Ok(part),
                None => return Ok(self.builder.take().and_then(RunBuilder::finish)),
            }
        }
    }
}
