//! The note that a line keeps in each place.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::{Beat, LineId};

/// The number of the last beat of each of some lines.
pub(super) type Counters = BTreeMap<LineId, u64>;

/// The state of one line in one place.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Note {
    pub(crate) line: LineId,
    pub(crate) beats: u64,
    /// The random number of that beat.
    pub(super) nonce: u32,
    /// The line's number of take-overs when it wrote the note.
    pub(super) take_overs: u64,
    /// The lines from which this one goes on, each up to the beat at which it was left.
    pub(crate) ancestors: Counters,
    /// The greatest term in the place when the line came, or one more than that when it became the owner. 0 if nobody owned it.
    pub(super) term: u64,
    /// `true` if this line has begun its term.
    pub(super) claims: bool,
    pub(super) silence: Silence,
}

/// The time for which a line has watched the others without seeing a beat.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Silence {
    pub(super) others: Counters,
    pub(super) millis: u64,
}

impl Note {
    pub(crate) fn last_beat(&self) -> Beat {
        Beat { line: self.line.clone(), number: self.beats }
    }
}
