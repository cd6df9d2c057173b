//! Tells the successors of a line from its copies.
//!
//! B came to a place when A had made 40 beats. If A stays at 40, then B has replaced it. If A reaches 41, then B was a copy.

use super::note::Counters;
use super::{Beat, LineId, Note};

/// A line with its ancestors. A restore uses only the backups and records of one lineage.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Lineage {
    /// `None` in a place without notes, where everything counts.
    pub(crate) end: Option<LineId>,
    ancestors: Counters,
}

impl Lineage {
    pub(crate) fn ending_with(note: &Note) -> Self {
        Self { end: Some(note.line.clone()), ancestors: note.ancestors.clone() }
    }

    /// Returns the lineage of the real server: that of the owner's last successor.
    pub(crate) fn real(notes: &[Note]) -> Self {
        real_lines(notes).last().map(|heir| Self::ending_with(heir)).unwrap_or_default()
    }

    /// Returns the lineage for data from `beat`: the real one if possible, otherwise that of its own line's last successor.
    pub(crate) fn through(beat: Option<&Beat>, notes: &[Note]) -> Self {
        let real = Self::real(notes);
        let Some(beat) = beat.filter(|_| !real.includes(beat)) else { return real };
        let own = notes.iter().find(|note| note.line == beat.line);
        let mut lineage = with_successors(own, notes).last().map_or(real, |heir| Self::ending_with(heir));
        // A line whose note is missing still has its records.
        lineage.ancestors.entry(beat.line.clone()).or_insert(u64::MAX);
        lineage
    }

    /// Returns `true` if something that was written at `beat` belongs to this lineage. Releases up to 0.3 name no beat.
    pub(crate) fn includes(&self, beat: Option<&Beat>) -> bool {
        beat.zip(self.end.as_ref()).is_none_or(|(beat, end)| {
            beat.line == *end || self.ancestors.get(&beat.line).is_some_and(|last| beat.number <= *last)
        })
    }
}

/// Returns the line with the latest claim. The ids decide between claims that were made at the same moment.
pub(super) fn owner(notes: &[Note]) -> Option<&Note> {
    notes.iter().filter(|note| note.claims).max_by_key(|note| (note.term, &note.line))
}

/// Returns the owner, or else the oldest line, and then its successors in their order.
pub(super) fn real_lines(notes: &[Note]) -> Vec<&Note> {
    with_successors(owner(notes).or_else(|| oldest(notes.iter())), notes)
}

fn with_successors<'a>(first: Option<&'a Note>, notes: &'a [Note]) -> Vec<&'a Note> {
    let next = |last: &&'a Note| {
        let follows = |note: &&Note| note.ancestors.get(&last.line).is_some_and(|left| *left >= last.beats);
        oldest(notes.iter().filter(follows))
    };
    // Notes that were put together from several places could form a circle.
    std::iter::successors(first, next).take(notes.len()).collect()
}

fn oldest<'a>(notes: impl Iterator<Item = &'a Note>) -> Option<&'a Note> {
    notes.min_by_key(|note| (note.ancestors.len(), &note.line))
}
