//! The operator's order to own the places. It waits for a place that is away, but outlasts no later decision for another line.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::Note;
use super::place::PlaceName;

/// The last `iris admin take-over` of a line.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct TakeOver {
    /// Number of the line's take-overs so far.
    pub(super) number: u64,
    /// The places that the line had then, each with the term that the take-over has begun. `None` while a place is away.
    terms: BTreeMap<String, Option<u64>>,
}

impl TakeOver {
    pub(super) fn next(&self, places: impl IntoIterator<Item = PlaceName>) -> Self {
        let terms = places.into_iter().map(|place| (place.key(), None)).collect();
        Self { number: self.number + 1, terms }
    }

    /// Returns `true` if the line has yet to claim `place`, which has reached `term`. The claim is repeated if the line's `note`
    /// has lost it, unless another line has claimed the place since.
    pub(super) fn is_due(&self, place: &PlaceName, note: &Note, term: u64) -> bool {
        let is_in_force = |begun: &Option<u64>| begun.is_none_or(|begun| term <= begun);
        note.take_overs < self.number && self.terms.get(&place.key()).is_some_and(is_in_force)
    }

    /// Takes note of a written `note`. A line that `is_replaced` in one place no longer claims those that are away.
    pub(super) fn record(&mut self, place: &PlaceName, note: &Note, is_replaced: bool) {
        if note.take_overs < self.number {
            return; // The note is from before this take-over.
        }
        if let Some(begun) = self.terms.get_mut(&place.key()) {
            *begun = Some(note.term);
        }
        if is_replaced {
            self.give_up_waiting();
        }
    }

    /// Gives up the places that are still away. Returns `true` if there were any.
    pub(super) fn give_up_waiting(&mut self) -> bool {
        let count = self.terms.len();
        self.terms.retain(|_, begun| begun.is_some());
        self.terms.len() < count
    }
}
