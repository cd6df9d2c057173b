//! The thread that beats in one place. Each place has its own, so a disk that hangs holds up no other.

use std::sync::Arc;
use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::time::Duration;

use anyhow::Result;
use iris_edge::{Clock as _, SystemClock};
use iris_server_limits::{DEPENDENCY_PROBE_MS, LINE_BEAT_MS, LINE_NOTES_MAX};
use iris_types::Monotonic;
use tokio::sync::oneshot;

use super::place::{Place, PlaceName};
use super::places::Shared;
use super::problems::{Shown, State};
use super::watch::{Look, Sight, Standing, Watch};
use super::{Line, Note};

/// A task for a keeper, and the way back for its result.
pub(super) type Order = (Task, oneshot::Sender<Result<State>>);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Task {
    /// Reads the place, and writes nothing. So an owner can still delete on a full disk.
    Glance,
    Beat,
    /// Beats, even in a file store that the line has not used before.
    Adopt,
}

pub(super) struct Keeper {
    name: PlaceName,
    place: Place,
    shared: Arc<Shared>,
    watch: Watch,
    clock: SystemClock,
    next_beat: Monotonic,
    /// The pause after the last beat, if that has failed.
    retry_ms: Option<u64>,
    shown: Shown,
}

impl Keeper {
    pub(super) fn new(name: PlaceName, shared: Arc<Shared>) -> Result<Self> {
        let place = Place::open(&name, &shared.config)?;
        let clock = SystemClock::new();
        let next_beat = clock.now().monotonic;
        Ok(Self {
            name,
            place,
            shared,
            watch: Watch::default(),
            clock,
            next_beat,
            retry_ms: None,
            shown: Shown::default(),
        })
    }

    /// Beats and carries out `orders`, until their sender is dropped.
    pub(super) fn run(mut self, orders: &Receiver<Order>) {
        loop {
            match orders.recv_timeout(Duration::from_millis(DEPENDENCY_PROBE_MS)) {
                // If the caller has stopped waiting, nobody gets the result.
                Ok((task, caller)) => drop(caller.send(self.carry_out(task))),
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => return self.show(Shown::default()),
            }
            if self.clock.now().monotonic >= self.next_beat || self.misses_its_store() {
                self.beat();
            }
        }
    }

    fn beat(&mut self) {
        let Err(error) = self.carry_out(Task::Beat) else { return self.retry_ms = None };
        if self.retry_ms.is_none() {
            tracing::warn!("cannot note in {} that this server runs: {error:#}", self.name);
        }
        // A listed problem has to end soon after its cause.
        let last_ms = self.retry_ms.filter(|_| self.shown.silenced_by.is_none());
        let retry_ms = last_ms.map_or(DEPENDENCY_PROBE_MS, |last| (2 * last).min(LINE_BEAT_MS));
        self.retry_ms = Some(retry_ms);
        self.next_beat = self.clock.now().monotonic.plus_millis(retry_ms);
    }

    /// Returns `true` if the file store lacks the note of this line, as after the loss of a mount.
    fn misses_its_store(&self) -> bool {
        let line = self.shared.line();
        self.name == PlaceName::Files && line.has_store && matches!(self.place.note(&line.id), Ok(None))
    }

    fn carry_out(&mut self, task: Task) -> Result<State> {
        // Another core may use the store for the first time meanwhile, so this comes before the place is read.
        let before = Line::read(&self.shared.engine)?;
        let sight = self.read(&before)?;
        let is_unused = sight.notes.is_empty() && !sight.is_used;
        let state = if self.name == PlaceName::Files && before.has_store && is_unused && task != Task::Adopt {
            self.watch = Watch::default();
            self.next_beat = self.clock.now().monotonic;
            self.shown.silenced_by = None;
            State::WrongStore
        } else {
            State::Known(self.visit(task, &sight)?)
        };
        self.show(Shown { state: Some(state), ..self.shown.clone() });
        Ok(state)
    }

    fn show(&mut self, shown: Shown) {
        self.shared.show(&self.name, shown.clone());
        self.shown = shown;
    }

    fn read(&mut self, line: &Line) -> Result<Sight> {
        let mut sight = self.place.read(&line.id).inspect_err(|_| {
            // The other lines may not reach the place either, so their silence means nothing.
            self.watch = Watch::default();
            // A backup disk may be away for good. A file store keeps its refusals.
            if self.name != PlaceName::Files {
                self.show(Shown::default());
            }
        })?;
        // A server of 0.3 may use a place without having left a trace yet.
        let is_private = self.name == PlaceName::Files && self.shared.has_private_store();
        sight.is_used |= line.is_rehearsal() && !is_private;
        Ok(sight)
    }

    fn visit(&mut self, task: Task, sight: &Sight) -> Result<Standing> {
        let line = Line::read(&self.shared.engine)?;
        let found = sight.note_of(&line);
        let stored = sight.glance(&line);
        let now = self.clock.now().monotonic;
        if stored.standing == Standing::Reader {
            self.next_beat = now.plus_millis(LINE_BEAT_MS);
            return Ok(Standing::Reader);
        }
        if task == Task::Glance && found.map_or(line.id.is_first(), |note| !line.is_cloned(note)) {
            let look = self.watch.look(&line, &self.name, sight, now);
            // A new term counts only once it is written.
            if look.note.term == stored.note.term {
                return Ok(look.standing);
            }
        }

        let line = self.shared.beat(found)?;
        let Look { note, standing } = self.watch.look(&line, &self.name, sight, now);
        self.write(&note, found.is_some())?;
        self.record_take_over(&line, &note, standing)?;
        if note.claims && (found.is_none() || task == Task::Adopt) {
            self.place.claim_if_empty(&line.id)?;
        }
        if self.name == PlaceName::Files && !line.has_store {
            self.shared.update(|line| Ok(Line { has_store: true, ..line }))?;
        }
        self.next_beat = now.plus_millis(LINE_BEAT_MS);
        if standing == Standing::Owner {
            if stored.standing != Standing::Owner {
                tracing::info!("this server owns {}, and deletes there what it does not need", self.name);
            }
            self.forget_old_copies(sight, &note)?;
        }
        Ok(standing)
    }

    /// Writes the note. A second failure is a problem if the line `has_note` here, because copies then see it stand still.
    fn write(&mut self, note: &Note, has_note: bool) -> Result<()> {
        let result = self.place.write(note);
        let error = result.as_ref().err().filter(|_| has_note && self.retry_ms.is_some());
        self.show(Shown { silenced_by: error.map(|error| format!("{error:#}")), ..self.shown.clone() });
        result
    }

    fn record_take_over(&self, line: &Line, note: &Note, standing: Standing) -> Result<()> {
        let recorded = |mut line: Line| {
            line.take_over.record(&self.name, note, standing == Standing::Replaced);
            line
        };
        if recorded(line.clone()) != *line {
            self.shared.update(|line| Ok(recorded(line)))?;
        }
        Ok(())
    }

    /// Removes the notes of the oldest copies, because each look reads all notes.
    fn forget_old_copies(&self, sight: &Sight, own: &Note) -> Result<()> {
        let is_copy = |note: &&Note| note.line != own.line && !own.ancestors.contains_key(&note.line);
        let mut copies: Vec<&Note> = sight.notes.iter().filter(is_copy).collect();
        copies.sort_by_key(|note| note.ancestors.get(&own.line));
        let excess = sight.notes.len().saturating_sub(LINE_NOTES_MAX);
        copies.iter().take(excess).try_for_each(|note| self.place.remove(&note.line))
    }
}
