//! The queues of the workers in a world with overload. The devices' requests wait there among those of a crowd.
//!
//! The crowd's requests only take room and time. They are shed by the same rule as those of the devices.

use std::collections::VecDeque;

use iris_link::ToCore;
use iris_link::overload::{Intake, Ticket};
use iris_server_limits::LEVEL_RELAPSE_MS;
use iris_types::load::Level;
use iris_types::request::ConnectionId;
use iris_types::shedding::Class;
use iris_types::{Monotonic, Timestamp, UserId};
use iris_worker::Input;

use super::Process;
use super::edge::input_of;
use crate::world::{Event, World};

const TURN_MS: u64 = 10;
/// Number of requests that a worker takes in a turn. The crowd offers twice as many.
const CAPACITY: usize = 8;
/// Milliseconds after which a flood has raised the level so far that presence is shed.
const RISE_MS: u64 = 3_000;

/// The queues of all workers. A request of the crowd is `None`.
pub(super) struct Mailboxes {
    workers: Vec<Mailbox>,
    is_turn_scheduled: bool,
}

#[derive(Default)]
struct Mailbox {
    intake: Intake<Option<ToCore>>,
    /// Level that the worker was last told.
    level: Level,
}

impl Mailboxes {
    pub(super) fn new(workers: usize) -> Self {
        Self { workers: (0..workers).map(|_| Mailbox::default()).collect(), is_turn_scheduled: false }
    }
}

impl Mailbox {
    /// Queues the crowd's requests of one turn: those of people, of `class`, and one of a program.
    fn flood(&mut self, class: Class, random: &mut fastrand::Rng, wall: Timestamp, now: Monotonic) {
        let ticket = |slot, is_bulk| {
            let session = ConnectionId { edge: u32::MAX, event_loop: 0, slot, generation: 0 };
            Ticket { session, is_bulk, heap_bytes: 0 }
        };
        self.intake.push(None, ticket(0, true), now);
        for _ in 0..2 * CAPACITY {
            let name = format!("crowd-{}", random.u16(..));
            let user = UserId::new(&name).unwrap_or_else(|_| unreachable!("a valid name"));
            if class.refusal(&user, self.intake.load(), wall).is_none() {
                self.intake.push(None, ticket(1, false), now);
            }
        }
    }
}

impl World {
    /// Sheds the messages from the edge as an event loop does, and queues the others for their workers.
    pub(super) fn submit_under_overload(&mut self, messages: Vec<ToCore>) {
        let now = self.server_now();
        let mut refused = Vec::new();
        for message in messages {
            let worker = self.server.route(&message);
            let Some(process) = &mut self.server.process else { return }; // The server is down.
            let intake = &mut process.mailboxes.workers[worker].intake;
            let ticket = Ticket::of(&message);
            let machine = process.edges.get_mut(&ticket.session.slot);
            if machine.is_some_and(|machine| machine.shed(&message, intake.load(), now)) {
                refused.push(ticket.session.slot);
            } else {
                intake.push(Some(message), ticket, now.monotonic);
                self.schedule_intake(self.now);
            }
        }
        self.server.counters.shed += refused.len() as u64;
        for link in refused {
            self.flush_edge(link);
        }
    }

    /// Lets each worker take the requests for a turn, and tells it its level. The turns go on, and keep the world from
    /// being idle, until all levels have returned to 0.
    pub(crate) fn take_requests(&mut self, life: u32) {
        let now = self.server_now();
        let flood = self.options.flood.filter(|_| self.is_traffic || self.is_flooded);
        let is_current = life == self.server.life;
        // The process has ended since.
        let Some(process) = self.server.process.as_mut().filter(|_| is_current) else { return };
        process.mailboxes.is_turn_scheduled = false;
        let mut inputs = Vec::new();
        let mut goes_on = flood.is_some();
        for (worker, mailbox) in process.mailboxes.workers.iter_mut().enumerate() {
            if let Some(class) = flood {
                mailbox.flood(class, &mut self.random, now.wall, now.monotonic);
            }
            let mut requests = VecDeque::new();
            mailbox.intake.take(CAPACITY, &mut requests);
            mailbox.intake.measure(now.monotonic);
            let level = mailbox.intake.load().level;
            if level != std::mem::replace(&mut mailbox.level, level) {
                self.recorder.note(|| format!("worker {worker} is at level {level}"));
                inputs.push((worker, Input::Level(level)));
            }
            inputs.extend(requests.into_iter().filter_map(|(message, _)| Some((worker, input_of(message?)))));
            goes_on |= mailbox.intake.deadline().is_some();
        }
        if goes_on {
            self.schedule_intake(self.now + TURN_MS);
        }
        for (worker, input) in inputs {
            self.tell_worker(life, worker, input);
        }
    }

    /// Overloads a quiet world until presence is shed. The flood goes on until [`Self::end_flood`].
    pub(crate) fn flood_again(&mut self) {
        // An earlier return to the levels would make them stay much longer.
        self.pass(self.now + LEVEL_RELAPSE_MS);
        self.is_flooded = true;
        self.schedule_intake(self.now);
        self.pass(self.now + RISE_MS);
    }

    /// Ends the flood, and runs the world until no worker sheds presence.
    pub(crate) fn end_flood(&mut self) {
        self.is_flooded = false;
        let deadline = self.now + self.options.until_idle_ms_max();
        let is_shed = |process: &Process| {
            process.mailboxes.workers.iter().any(|mailbox| Class::Presence.is_shed_at(mailbox.level))
        };
        while self.server.process.as_ref().is_some_and(is_shed) && self.can_continue() && self.step(deadline)
        {
        }
    }

    fn schedule_intake(&mut self, at: u64) {
        let life = self.server.life;
        if let Some(process) = &mut self.server.process
            && !std::mem::replace(&mut process.mailboxes.is_turn_scheduled, true)
        {
            self.schedule(at, Event::TakeRequests { life });
        }
    }
}
