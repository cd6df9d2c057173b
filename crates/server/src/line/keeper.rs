//! The thread that beats in one place. Each place has its own, so a disk that hangs holds up no other.

use std::sync::Arc;
use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::time::Duration;

use anyhow::{Result, ensure};
use iris_edge::{Clock as _, SystemClock};
use iris_server_limits::{DEPENDENCY_PROBE_MS, LINE_BEAT_MS, LINE_NOTES_MAX};
use iris_types::Monotonic;
use tokio::sync::oneshot;

use super::place::{Place, PlaceName};
use super::places::Shared;
use super::problems::State;
use super::watch::{Look, Sight, Standing, Watch};
use super::{Line, Note};

/// A task for a keeper, and the way back for its result.
pub(super) type Order = (Task, oneshot::Sender<Result<State>>);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Task {
    /// Reads the place, and writes nothing. So an owner can still delete on a full disk.
    Glance,
    Beat,
    TakeOver,
}

pub(super) struct Keeper {
    name: PlaceName,
    place: Place,
    shared: Arc<Shared>,
    watch: Watch,
    clock: SystemClock,
    next_beat: Monotonic,
    /// `true` if the last beat has failed. Only the first failure is logged.
    is_failing: bool,
}

impl Keeper {
    pub(super) fn new(name: PlaceName, shared: Arc<Shared>) -> Result<Self> {
        let place = Place::open(&name, &shared.config)?;
        let clock = SystemClock::new();
        let next_beat = clock.now().monotonic;
        Ok(Self { name, place, shared, watch: Watch::default(), clock, next_beat, is_failing: false })
    }

    /// Beats and carries out `orders`, until their sender is dropped.
    pub(super) fn run(mut self, orders: &Receiver<Order>) {
        loop {
            match orders.recv_timeout(Duration::from_millis(DEPENDENCY_PROBE_MS)) {
                // If the caller has stopped waiting, nobody gets the result.
                Ok((task, caller)) => drop(caller.send(self.carry_out(task))),
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => return self.shared.show(&self.name, None),
            }
            if self.clock.now().monotonic >= self.next_beat || self.misses_its_store() {
                let failure = self.carry_out(Task::Beat).err();
                if let Some(error) = failure.as_ref().filter(|_| !self.is_failing) {
                    tracing::warn!("cannot note in {} that this server runs: {error:#}", self.name);
                }
                self.is_failing = failure.is_some();
            }
        }
    }

    /// Returns `true` if the file store lacks the note of this line, as after the loss of a mount.
    fn misses_its_store(&self) -> bool {
        let line = self.shared.line();
        self.name == PlaceName::Files && line.has_store && matches!(self.place.note(&line.id), Ok(None))
    }

    fn carry_out(&mut self, task: Task) -> Result<State> {
        let result = self.visit(task);
        match &result {
            Ok(state) => self.shared.show(&self.name, Some(*state)),
            // The other lines may not reach the place either, so their silence means nothing.
            Err(_) => self.watch = Watch::default(),
        }
        result
    }

    fn visit(&mut self, task: Task) -> Result<State> {
        let before = Line::read(&self.shared.engine)?;
        let sight = self.place.read(&before.id)?;
        let is_store = self.name == PlaceName::Files;
        if is_store && before.has_store && sight.notes.is_empty() && task != Task::TakeOver {
            self.watch = Watch::default();
            self.next_beat = self.clock.now().monotonic;
            return Ok(State::WrongStore);
        }
        let found = sight.note_of(&before).map(Note::last_beat);
        let line = Line::read(&self.shared.engine)?;
        let glance = sight.glance(&line).standing;
        let is_known = found.as_ref().is_some_and(|beat| beat.line == line.id && !line.is_behind(beat));
        if glance == Standing::Reader {
            ensure!(
                task != Task::TakeOver,
                "a rehearsal takes nothing over: restore again without --rehearsal"
            );
            self.next_beat = self.clock.now().monotonic.plus_millis(LINE_BEAT_MS);
        }
        if glance == Standing::Reader || (task == Task::Glance && is_known) {
            return Ok(State::Known(glance));
        }

        let line = self.shared.beat(found.as_ref())?;
        let now = self.clock.now().monotonic;
        let Look { note, standing } =
            if task == Task::TakeOver { sight.take_over(&line) } else { self.watch.look(&line, &sight, now) };
        self.place.write(&note)?;
        if note.claims && (found.is_none() || task == Task::TakeOver) {
            self.place.claim_if_empty(&line.id)?;
        }
        if is_store && !line.has_store {
            self.shared.update(|line| Ok(Line { has_store: true, ..line }))?;
        }
        self.next_beat = now.plus_millis(LINE_BEAT_MS);
        if standing == Standing::Owner {
            if glance != Standing::Owner {
                tracing::info!("this server owns {}, and deletes there what it does not need", self.name);
            }
            self.forget_old_copies(&sight, &note)?;
        }
        Ok(State::Known(standing))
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
