//! Ten minutes of steady overload for one worker's queues, detector, levels and rule of shedding.
//!
//! These are the product's machines. The worker and the clients are only rates, so that a run can last this long. Before the
//! overload, the worker is slow with few requests. Afterwards its level has to return to 0.

use std::collections::VecDeque;

use iris_link::overload::{Intake, Ticket};
use iris_types::load::Level;
use iris_types::request::ConnectionId;
use iris_types::shedding::Class;
use iris_types::{Monotonic, Timestamp, UserId};

const TURN_MS: u64 = 20;
/// Number of requests that the worker handles in a turn.
const CAPACITY: usize = 4;
/// Number of sessions of people. They always use half of the capacity.
const PEOPLE: usize = 200;
/// Session whose requests are sometimes bulk and sometimes interactive.
const CHANGING: usize = PEOPLE;
/// Session that stands for all programs.
const PROGRAMS: usize = PEOPLE + 1;
const SLOW_MS: u64 = 20_000;
const OVERLOAD_MS: u64 = 600_000;
const LEVEL_CHANGES_MAX: u32 = 10;
/// Milliseconds after the overload within which the queues are empty, and the level has fallen to 0.
const RECOVERY_MS_MAX: u64 = 400_000;
/// Number of turns in a row in which no request of a waiting program may be handled.
const STARVED_TURNS_MAX: u32 = 50;
const CLASSES: [Class; 6] =
    [Class::Typing, Class::Presence, Class::Receipts, Class::Reads, Class::Sends, Class::Essential];

/// The kind of an overload.
#[derive(Clone, Copy, Debug)]
pub struct Overload {
    /// Class and number of the requests that people make in addition, in each turn.
    pub flood: Option<(Class, usize)>,
    /// `true` if programs keep the bulk queue full.
    pub has_programs: bool,
}

impl Overload {
    /// Draws an overload in which people offer two to five times the capacity, or programs saturate the worker, or both.
    #[must_use]
    pub fn draw(seed: u64) -> Self {
        let mut random = fastrand::Rng::with_seed(seed);
        let class = Some(CLASSES[random.usize(..CLASSES.len())]).filter(|class| *class != Class::Essential);
        let flood = class.map(|class| (class, random.usize(6..=18)));
        Self { flood, has_programs: flood.is_none() || random.u8(..3) == 0 }
    }

    /// Runs all three phases.
    ///
    /// # Errors
    /// The first rule that was broken.
    pub fn run(self, seed: u64) -> Result<(), String> {
        let mut worker = LoadedWorker::new(seed);
        let result = worker.be_slow().and_then(|()| worker.endure(self)).and_then(|()| worker.recover());
        result.map_err(|problem| format!("{problem}, after {} ms with {self:?}", worker.now.0))
    }

    /// Returns the lowest level that copes with this overload.
    fn needed_level(self) -> Level {
        let of_people = match self.flood {
            None => Level::Normal,
            Some((Class::Typing, _)) => Level::ShedsTyping,
            Some((Class::Presence, _)) => Level::ShedsPresence,
            Some((Class::Receipts, _)) => Level::DelaysReceipts,
            Some((Class::Reads, _)) => Level::ShedsReads,
            Some((Class::Sends | Class::Essential, _)) => Level::ShedsSends,
        };
        if self.has_programs { of_people.max(Level::DelaysReceipts) } else { of_people }
    }
}

/// A worker with its clients.
struct LoadedWorker {
    random: fastrand::Rng,
    now: Monotonic,
    /// The requests, each as its session and its number in that session.
    intake: Intake<(usize, u64)>,
    users: Vec<UserId>,
    /// Number of requests of each session that were queued, and that were handled.
    queued: Vec<u64>,
    handled: Vec<u64>,
    starved_turns: u32,
}

impl LoadedWorker {
    fn new(seed: u64) -> Self {
        let name = |number| {
            UserId::new(&format!("person-{number}")).unwrap_or_else(|_| unreachable!("a valid name"))
        };
        Self {
            random: fastrand::Rng::with_seed(!seed),
            now: Monotonic::ZERO,
            intake: Intake::default(),
            users: (0..PEOPLE).map(name).collect(),
            queued: vec![0; PROGRAMS + 1],
            handled: vec![0; PROGRAMS + 1],
            starved_turns: 0,
        }
    }

    /// Lets the worker stall for 600 ms of every two seconds, with no more than the usual requests.
    fn be_slow(&mut self) -> Result<(), String> {
        while self.now.0 < SLOW_MS {
            self.offer(None)?;
            self.turn(if self.now.0 % 2_000 < 600 { 0 } else { CAPACITY })?;
            if self.level() != Level::Normal {
                return Err("a slow worker with few requests sheds work".to_owned());
            }
        }
        Ok(())
    }

    fn endure(&mut self, overload: Overload) -> Result<(), String> {
        let mut changes = 0;
        let mut highest = Level::Normal;
        while self.now.0 < SLOW_MS + OVERLOAD_MS {
            let before = self.level();
            if overload.has_programs {
                for _ in 0..self.intake.room() {
                    self.push(PROGRAMS, true);
                }
            }
            self.offer(overload.flood)?;
            self.turn(CAPACITY)?;
            highest = highest.max(self.level());
            changes += u32::from(self.level() != before);
            if changes > LEVEL_CHANGES_MAX {
                return Err(format!("the level has changed {changes} times"));
            }
        }
        let needed = overload.needed_level();
        if highest == needed {
            Ok(())
        } else {
            Err(format!("the level has risen to {highest}, not to {needed}"))
        }
    }

    fn recover(&mut self) -> Result<(), String> {
        let deadline = self.now.plus_millis(RECOVERY_MS_MAX);
        while self.level() != Level::Normal || self.queued != self.handled {
            if self.now >= deadline {
                return Err(format!("the level is still {} without overload", self.level()));
            }
            self.offer(None)?;
            self.turn(CAPACITY)?;
        }
        Ok(())
    }

    fn level(&self) -> Level {
        self.intake.load().level
    }

    /// Makes the requests of one turn, and queues those that are not shed.
    fn offer(&mut self, flood: Option<(Class, usize)>) -> Result<(), String> {
        let usual: [Class; CAPACITY / 2] =
            std::array::from_fn(|_| CLASSES[self.random.usize(..CLASSES.len())]);
        let more = flood.into_iter().flat_map(|(class, count)| std::iter::repeat_n(class, count));
        let load = self.intake.load();
        let mut lowest_served = Class::Essential;
        let mut highest_shed = None;
        for class in usual.into_iter().chain(more) {
            let person = self.random.usize(..PEOPLE);
            if class.refusal(&self.users[person], load, Timestamp(self.now.0)).is_some() {
                highest_shed = highest_shed.max(Some(class));
            } else {
                lowest_served = lowest_served.min(class);
                self.push(person, false);
            }
        }
        if self.now.0.is_multiple_of(10 * TURN_MS) {
            for is_bulk in [self.random.bool(), self.random.bool()] {
                self.push(CHANGING, is_bulk);
            }
        }
        match highest_shed {
            Some(shed) if shed > lowest_served || shed == Class::Essential => {
                Err(format!("{shed:?} is shed while {lowest_served:?} is served"))
            }
            _ => Ok(()),
        }
    }

    fn push(&mut self, index: usize, is_bulk: bool) {
        let session = ConnectionId { edge: 0, event_loop: 0, slot: index as u32, generation: 1 };
        self.intake.push((index, self.queued[index]), Ticket { session, is_bulk, heap_bytes: 0 }, self.now);
        self.queued[index] += 1;
    }

    /// Lets the time of a turn pass, and handles up to `limit` requests.
    fn turn(&mut self, limit: usize) -> Result<(), String> {
        self.now = self.now.plus_millis(TURN_MS);
        let mut requests = VecDeque::new();
        self.intake.take(limit, &mut requests);
        self.intake.measure(self.now);
        self.starved_turns += u32::from(self.handled[PROGRAMS] < self.queued[PROGRAMS]);
        for ((index, number), _) in requests {
            if number != self.handled[index] {
                return Err(format!("request {number} of session {index} has overtaken an earlier one"));
            }
            self.handled[index] += 1;
            if index == PROGRAMS {
                self.starved_turns = 0;
            }
        }
        if self.starved_turns > STARVED_TURNS_MAX { Err("bulk requests starve".to_owned()) } else { Ok(()) }
    }
}
