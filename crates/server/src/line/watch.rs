//! Decides the standing of a line in one place, from the notes there and the time for which it has watched them.
//!
//! Invariant: no line is [`Standing::Owner`] while another one runs that has not been told that it is replaced.

use iris_server_limits::{LINE_ALIVE_MS, LINE_LOOK_MS_MAX, LINE_START_MS, LINE_TAKE_OVER_MS};
use iris_types::Monotonic;

use super::note::{Counters, Silence};
use super::place::PlaceName;
use super::succession::{owner, real_lines};
use super::{Line, Note, Origin};

/// The contents of a place, as far as they concern the lines of one cluster.
#[derive(Clone, Debug, Default)]
pub(crate) struct Sight {
    pub(crate) notes: Vec<Note>,
    /// `true` if a server has used the place, with or without leaving a note.
    pub(crate) is_used: bool,
}

/// The rights of a line in a place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Standing {
    /// It may delete.
    Owner,
    /// It is the owner or a successor, but another line is running.
    Shared,
    /// It becomes the owner if all others stay silent.
    Successor { left_ms: u64 },
    /// The line from which it goes on has run since. Only an operator can make it the owner.
    Copy,
    /// The place is of a release that never beats, so silence proves nothing.
    Unclaimed,
    /// Another line has become the owner since this one came, and deletes what this one adds.
    Replaced,
    /// It is a rehearsal in another line's place, and only reads.
    Reader,
}

/// Proof that a line has just found itself the owner of a place. Functions that delete shared things take it.
#[derive(Debug)]
pub(crate) struct Owned(());

/// The memory of one process of its last look. Each core of a cluster has its own, so that their times do not add up.
#[derive(Debug, Default)]
pub(crate) struct Watch {
    last: Option<(Monotonic, Silence)>,
}

/// The result of a look at a place.
#[derive(Debug)]
pub(crate) struct Look {
    /// The note that a beat writes.
    pub(crate) note: Note,
    pub(crate) standing: Standing,
}

impl Standing {
    pub(crate) fn owned(self) -> Option<Owned> {
        (self == Self::Owner).then_some(Owned(()))
    }
}

impl Sight {
    pub(crate) fn note_of(&self, line: &Line) -> Option<&Note> {
        self.notes.iter().find(|note| note.line == line.id)
    }

    /// Looks once, and counts no time. A line without a note has its standing only after it has written the new one.
    pub(crate) fn glance(&self, line: &Line) -> Look {
        let mut note = self.note_of(line).cloned().unwrap_or_else(|| self.first_note(line));
        let others = self.others(line);
        if others.iter().any(|(other, beats)| note.silence.others.get(other) != Some(beats)) {
            note.silence.millis = 0;
        }
        note.silence.others = others;
        self.judge(line, note)
    }

    /// Makes `line` the owner, and all other lines replaced.
    fn take_over(&self, line: &Line, note: Note) -> Look {
        let silence = Silence { others: Counters::new(), millis: LINE_ALIVE_MS };
        let term = self.term().saturating_add(1);
        self.judge(line, Note { take_overs: line.take_over.number, term, claims: true, silence, ..note })
    }

    fn first_note(&self, line: &Line) -> Note {
        let parent = match &line.origin {
            Origin::Continues(parent) => Some(parent),
            Origin::Fork(beat) => Some(&beat.line),
            Origin::First | Origin::Rehearsal => None,
        };
        let of_parent = self.notes.iter().find(|note| Some(&note.line) == parent);
        // The place may know later lines than the directory from which this one was restored.
        let is_later =
            |heir: &&Note| of_parent.is_none_or(|parent| heir.ancestors.contains_key(&parent.line));
        let heir = real_lines(&self.notes).pop().filter(|_| parent.is_some()).filter(is_later);
        let mut ancestors = Counters::new();
        for note in of_parent.into_iter().chain(heir) {
            for (ancestor, beats) in note.ancestors.iter().chain([(&note.line, &note.beats)]) {
                let left = ancestors.entry(ancestor.clone()).or_default();
                *left = (*left).max(*beats);
            }
        }
        if let Origin::Fork(beat) = &line.origin {
            ancestors.insert(beat.line.clone(), beat.number);
        }
        let claims = self.notes.is_empty() && (!self.is_used || line.origin == Origin::First);
        Note {
            line: line.id.clone(),
            beats: line.beats,
            nonce: line.nonce(),
            take_overs: 0,
            ancestors,
            term: self.term() + u64::from(claims),
            claims,
            silence: Silence { others: self.others(line), millis: LINE_ALIVE_MS },
        }
    }

    fn judge(&self, line: &Line, note: Note) -> Look {
        let others = self.notes.iter().filter(|other| other.line != line.id);
        let notes: Vec<Note> = others.chain([&note]).cloned().collect();
        let standing = match owner(&notes) {
            _ if line.is_rehearsal() && !note.claims => Standing::Reader,
            None => Standing::Unclaimed,
            Some(owner) if owner.term > note.term => Standing::Replaced,
            Some(_) if !real_lines(&notes).contains(&&note) => Standing::Copy,
            Some(_) if note.silence.millis < LINE_ALIVE_MS => Standing::Shared,
            Some(owner) if *owner == note => Standing::Owner,
            Some(_) => Standing::Successor {
                left_ms: (LINE_ALIVE_MS + LINE_TAKE_OVER_MS).saturating_sub(note.silence.millis),
            },
        };
        Look { note, standing }
    }

    /// Returns the counters of the other lines, except those that are replaced.
    fn others(&self, line: &Line) -> Counters {
        let term = self.term();
        let others = self.notes.iter().filter(|note| note.line != line.id && note.term >= term);
        others.map(|note| (note.line.clone(), note.beats)).collect()
    }

    fn term(&self) -> u64 {
        self.notes.iter().map(|note| note.term).max().unwrap_or(0)
    }
}

impl Watch {
    /// Looks for a beat of `line`, and counts the time since the last look if no other line has beaten.
    pub(super) fn look(&mut self, line: &Line, place: &PlaceName, sight: &Sight, now: Monotonic) -> Look {
        let mut note = Note { beats: line.beats, nonce: line.nonce(), ..sight.glance(line).note };
        if let Some((then, last)) = self.last.take().filter(|(_, last)| last.others == note.silence.others) {
            // Two suspended machines wake together, so one look cannot show that a running line has stopped.
            let most_ms = if last.millis < LINE_ALIVE_MS { LINE_START_MS } else { LINE_LOOK_MS_MAX };
            let watched_ms = last.millis.saturating_add(now.millis_since(then).min(most_ms));
            note.silence.millis = note.silence.millis.max(watched_ms);
        }
        self.last = Some((now, note.silence.clone()));
        let look = sight.judge(line, note);
        let is_ordered = line.take_over.is_due(place, &look.note, sight.term());
        if is_ordered || look.standing == (Standing::Successor { left_ms: 0 }) {
            return sight.take_over(line, look.note);
        }
        look
    }
}

#[cfg(test)]
mod tests;
