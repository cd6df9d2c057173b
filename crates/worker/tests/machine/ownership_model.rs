//! Explicit-state model of the ownership of one vnode in a cluster. It tries all orders of the steps in `vnode_moves/`,
//! `storage/manifests.rs` and `calls/ownership.rs`, and looks for a [`Fault`] in each state. It shares no code with them,
//! so a change of the protocol has to be made here as well.
//!
//! - Each worker has one log. A worker that has crashed or stopped takes no more steps, and its successor is another worker.
//! - Any worker may suspect any other at any time, and any log may be sealed at any time.
//! - A compare-and-set may be carried out at any later time or never, also after a crash. Its answer may be late or lost.
//! - An append is carried out when it is sent, because nobody can notice the time in between. Its answer may be late.
//! - Logs are trimmed as early as the rules allow, which is the worst case. A claim may fail before its proof.
//!
//! Runs are only sets of messages here, so their deletion is not checked. The engine never loses what it has acknowledged.

use std::collections::HashSet;
use std::hash::{BuildHasherDefault, Hasher};

const WORKERS_MAX: usize = 3;
const CHUNKS_MAX: usize = 3;

/// Two workers that pass the vnode back and forth.
const TWO_WORKERS: Bounds = Bounds { workers: 2, chunks: 2, messages: 2, epochs: 3 };
/// Two workers that compete for the vnode of a third.
const THREE_WORKERS: Bounds = Bounds { workers: 3, chunks: 1, messages: 1, epochs: 2 };

/// A rule of the protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Rule {
    /// Each change of the directory is conditional on the version of the entry.
    Version,
    /// A flush contains only messages up to its checkpoint, and not those in flight.
    Committed,
    /// An owner takes no message after it has sent its release.
    Silence,
    /// A release waits until the outcome of each append with a message is known.
    Resolved,
    /// A release waits until the entry names runs with all messages.
    Flush,
    /// A claim seals the log of an owner that has not released the vnode.
    Seal,
    /// A claim adds the tail of that log to the runs.
    Replay,
    /// A claim is sent only after the commit of a later chunk in the claimer's own log.
    Proof,
    /// A claimer does not trim its log beyond the checkpoint that its claim names.
    Reservation,
    /// Sealed logs are trimmed only while the entry names an open log, and not whenever it does not name them.
    Collector,
}

/// A violation of the protocol's promises.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fault {
    /// The next owner would not find a message that was acknowledged.
    MessageLost,
    /// The next owner would find a message twice.
    MessageDoubled,
    /// Two workers have served the vnode under one epoch.
    TwoOwners,
    /// Nobody can claim the vnode, because chunks after its checkpoint are deleted.
    NeededLogTrimmed,
}

/// Limits that make the number of states finite.
#[derive(Clone, Copy)]
struct Bounds {
    workers: usize,
    /// Chunks in each log.
    chunks: u8,
    messages: u8,
    epochs: u8,
}

/// A set of messages, with one bit for each.
type Messages = u8;

/// The directory entry of the vnode. [`Worker::is_outdated`] stands for its version.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
struct Entry {
    epoch: u8,
    log: usize,
    checkpoint: u8,
    is_released: bool,
    runs: Messages,
}

/// A chunk of a log. One without messages is empty, or has events of other vnodes.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
struct Chunk {
    epoch: u8,
    messages: Messages,
}

#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
struct Log {
    chunks: [Chunk; CHUNKS_MAX],
    /// Position of the last chunk. The first one has the position 1.
    last: u8,
    /// Position up to which the chunks are deleted.
    trimmed: u8,
    is_sealed: bool,
}

/// The relation of a worker to the vnode. The steps from `Read` to `Claiming` are those of a claim.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
enum Role {
    #[default]
    Absent,
    Read,
    Replayed,
    Proving,
    Claiming,
    Serving,
    Releasing,
}

#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
struct Worker {
    role: Role,
    /// The entry as the worker knows it. From `Claiming` on it has the checkpoint that the worker keeps in its log.
    entry: Entry,
    /// `true` if the directory has a later version than the one that the worker's next change expects.
    is_outdated: bool,
    /// Messages in the runs and in the memory table.
    messages: Messages,
    /// Position of the last chunk whose commit the worker knows of.
    position: u8,
    /// Messages of the chunk that is in the log, although the worker does not know that yet.
    in_flight: Option<Messages>,
    /// The compare-and-set without an answer.
    change: Option<Entry>,
    /// `true` if the engine has carried out `change`.
    is_set: bool,
}

#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
struct World {
    entry: Entry,
    logs: [Log; WORKERS_MAX],
    workers: [Worker; WORKERS_MAX],
    /// Number of messages that owners have taken.
    taken: u8,
    acknowledged: Messages,
    /// Epochs under which a worker has served, with one bit for each.
    served_epochs: u8,
    has_two_owners: bool,
}

/// The protocol within bounds, with all rules or without one.
#[derive(Clone, Copy)]
struct Model {
    bounds: Bounds,
    without: Option<Rule>,
}

/// A step of the worker with the given number, or of the engine for it. Returns `false` if it is not possible now,
/// and the changed state is then discarded.
type Step = fn(&mut World, usize, Model) -> bool;

const STEPS: [(&str, Step); 12] = [
    ("appends a message", World::append_message),
    ("appends a chunk without messages", World::append_other),
    ("learns of its commit", World::learn_commit),
    ("sends a checkpoint", World::publish),
    ("sends a release", World::release),
    ("reads the entry for a claim", World::read),
    ("seals and replays", World::seal_and_replay),
    ("gives up its claim", World::give_up),
    ("has its change carried out", World::compare_and_set),
    ("learns that its change is set", World::learn_set),
    ("reads the entry after a conflict", World::verify),
    ("has its log sealed", World::seal),
];

impl Entry {
    fn is_owned_by(self, log: usize) -> bool {
        !self.is_released && self.log == log
    }
}

impl Worker {
    /// Sends the claim for the worker's own log, with the runs that it has replayed.
    fn claim(&mut self, log: usize) {
        let (epoch, checkpoint) = (self.entry.epoch + 1, self.position);
        self.entry = Entry { epoch, log, checkpoint, is_released: false, ..self.entry };
        (self.role, self.change) = (Role::Claiming, Some(self.entry));
    }

    fn forget_vnode(&mut self) {
        *self = Self { position: self.position, in_flight: self.in_flight, ..Self::default() };
    }
}

impl World {
    /// Returns the state in which the first worker serves the vnode.
    fn start() -> Self {
        let mut world = Self { entry: Entry { epoch: 1, ..Entry::default() }, ..Self::default() };
        world.serve(0, world.entry, false);
        world
    }

    fn append_message(&mut self, at: usize, model: Model) -> bool {
        let Worker { role, entry, .. } = self.workers[at];
        let takes = role == Role::Serving || role == Role::Releasing && !model.follows(Rule::Silence);
        let chunk = Chunk { epoch: entry.epoch, messages: 1 << self.taken };
        self.taken += 1;
        takes && self.taken <= model.bounds.messages && self.append(at, chunk, model)
    }

    fn append_other(&mut self, at: usize, model: Model) -> bool {
        if self.workers[at].role == Role::Replayed {
            self.workers[at].role = Role::Proving;
        }
        self.append(at, Chunk::default(), model)
    }

    fn append(&mut self, at: usize, chunk: Chunk, model: Model) -> bool {
        let log = &mut self.logs[at];
        if log.is_sealed || self.workers[at].in_flight.is_some() || log.last == model.bounds.chunks {
            return false;
        }
        log.chunks[usize::from(log.last)] = chunk;
        log.last += 1;
        self.workers[at].in_flight = Some(chunk.messages);
        true
    }

    /// Acknowledges the messages of the chunk in flight. The log may have been sealed after that chunk.
    /// If the chunk is the proof for a claim, sends the claim.
    fn learn_commit(&mut self, at: usize, _: Model) -> bool {
        let worker = &mut self.workers[at];
        let Some(messages) = worker.in_flight.take() else { return false };
        worker.position += 1;
        worker.messages |= messages;
        self.acknowledged |= messages;
        if worker.role == Role::Proving {
            worker.claim(at);
        }
        true
    }

    /// Flushes the committed messages, and sends the entry with the new runs and checkpoint.
    fn publish(&mut self, at: usize, model: Model) -> bool {
        let worker = &mut self.workers[at];
        let is_due = worker.role == Role::Serving && worker.position > worker.entry.checkpoint;
        let is_free = worker.change.is_none();
        let runs =
            worker.messages | worker.in_flight.filter(|_| !model.follows(Rule::Committed)).unwrap_or(0);
        worker.change = Some(Entry { checkpoint: worker.position, runs, ..worker.entry });
        is_due && is_free
    }

    fn release(&mut self, at: usize, model: Model) -> bool {
        let worker = &mut self.workers[at];
        let is_resolved = worker.in_flight.is_none_or(|messages| messages == 0);
        let may_release = worker.role == Role::Serving
            && worker.change.is_none()
            && (is_resolved || !model.follows(Rule::Resolved))
            && (worker.entry.runs == worker.messages || !model.follows(Rule::Flush));
        worker.role = Role::Releasing;
        worker.change = Some(Entry { checkpoint: worker.position, is_released: true, ..worker.entry });
        may_release
    }

    /// Begins a claim, because the vnode is released or its owner is suspected.
    fn read(&mut self, at: usize, model: Model) -> bool {
        let worker = &mut self.workers[at];
        let is_absent = worker.role == Role::Absent;
        (worker.role, worker.entry) = (Role::Read, self.entry);
        is_absent && !self.entry.is_owned_by(at) && self.entry.epoch < model.bounds.epochs
    }

    /// Seals and replays in one step, because a sealed log does not change in between.
    fn seal_and_replay(&mut self, at: usize, model: Model) -> bool {
        let Worker { role: Role::Read, entry, .. } = self.workers[at] else { return false };
        self.logs[entry.log].is_sealed |= !entry.is_released && model.follows(Rule::Seal);
        if model.follows(Rule::Replay) {
            self.workers[at].entry.runs |= self.tail(entry);
        }
        self.workers[at].role = Role::Replayed;
        if !model.follows(Rule::Proof) {
            self.workers[at].claim(at);
        }
        true
    }

    fn give_up(&mut self, at: usize, _: Model) -> bool {
        let has_failed = matches!(self.workers[at].role, Role::Read | Role::Replayed);
        self.workers[at].forget_vnode();
        has_failed
    }

    /// Carries out a change. One that is in conflict stays where it is: an owner then stops, and a claimer verifies.
    fn compare_and_set(&mut self, at: usize, model: Model) -> bool {
        let Worker { change: Some(change), is_set: false, is_outdated, .. } = self.workers[at] else {
            return false;
        };
        for worker in &mut self.workers {
            worker.is_outdated = worker.role != Role::Absent;
        }
        (self.entry, self.workers[at].is_set, self.workers[at].is_outdated) = (change, true, false);
        !is_outdated || !model.follows(Rule::Version)
    }

    fn learn_set(&mut self, at: usize, _: Model) -> bool {
        let worker = &mut self.workers[at];
        let Worker { change: Some(change), is_set: true, is_outdated, .. } = *worker else { return false };
        match worker.role {
            Role::Claiming => self.serve(at, change, is_outdated),
            Role::Releasing => worker.forget_vnode(),
            _ => (worker.entry, worker.change, worker.is_set) = (change, None, false),
        }
        true
    }

    /// Acts on the entry after a conflict, which may come from an attempt of the same claim whose answer was lost.
    fn verify(&mut self, at: usize, _: Model) -> bool {
        let Worker { role: Role::Claiming, is_set, is_outdated, .. } = self.workers[at] else { return false };
        if self.entry.is_owned_by(at) {
            self.serve(at, self.entry, false);
        } else {
            self.workers[at].forget_vnode();
        }
        is_set || is_outdated
    }

    /// Seals a log for a reason outside the model: the claim of another vnode, or the collector.
    fn seal(&mut self, at: usize, _: Model) -> bool {
        !std::mem::replace(&mut self.logs[at].is_sealed, true)
    }

    fn serve(&mut self, at: usize, entry: Entry, is_outdated: bool) {
        let worker = &mut self.workers[at];
        worker.forget_vnode();
        *worker = Worker { role: Role::Serving, entry, is_outdated, messages: entry.runs, ..*worker };
        self.has_two_owners |= self.served_epochs & 1 << entry.epoch != 0;
        self.served_epochs |= 1 << entry.epoch;
    }

    /// Trims each log as far as its worker or the collector may.
    ///
    /// The real collector lists the sealed logs, then reads the directory, and then lists the open logs. Because a seal
    /// is final, it trims nothing in this order that this function would not trim at the moment of that read.
    fn trim(&mut self, model: Model) {
        let names_open_log = !self.entry.is_released && !self.logs[self.entry.log].is_sealed;
        for at in 0..model.bounds.workers {
            let (worker, log) = (&self.workers[at], &mut self.logs[at]);
            let own = match worker.role {
                Role::Serving | Role::Releasing => worker.entry.checkpoint,
                Role::Claiming if model.follows(Rule::Reservation) => worker.entry.checkpoint,
                _ => worker.position,
            };
            let is_unused =
                if model.follows(Rule::Collector) { names_open_log } else { !self.entry.is_owned_by(at) };
            log.trimmed = if log.is_sealed && is_unused { log.last } else { log.trimmed.max(own) };
            log.chunks[..usize::from(log.trimmed)].fill(Chunk::default());
        }
    }

    /// Returns the messages of an entry's epoch that follow its checkpoint.
    fn tail(&self, entry: Entry) -> Messages {
        let chunks = &self.logs[entry.log].chunks[usize::from(entry.checkpoint)..];
        let counted = chunks.iter().filter(|chunk| !entry.is_released && chunk.epoch == entry.epoch);
        counted.fold(0, |messages, chunk| messages | chunk.messages)
    }

    fn fault(&self) -> Option<Fault> {
        let (entry, tail) = (self.entry, self.tail(self.entry));
        if self.has_two_owners {
            Some(Fault::TwoOwners)
        } else if !entry.is_released && self.logs[entry.log].trimmed > entry.checkpoint {
            Some(Fault::NeededLogTrimmed)
        } else if self.acknowledged & !(entry.runs | tail) != 0 {
            Some(Fault::MessageLost)
        } else {
            (entry.runs & tail != 0).then_some(Fault::MessageDoubled)
        }
    }
}

impl Model {
    fn follows(self, rule: Rule) -> bool {
        self.without != Some(rule)
    }

    /// Visits all states breadth first, and returns their number.
    ///
    /// # Errors
    /// The first fault for which `is_wanted` returns `true`, with a shortest sequence of steps that leads to it.
    fn explore(self, is_wanted: impl Fn(Fault) -> bool) -> Result<usize, String> {
        let mut visits = vec![Visit { world: World::start(), from: None }];
        let (mut seen, mut next) = (HashSet::<World, BuildHasherDefault<QuickHasher>>::default(), 0);
        while let Some(&Visit { world: before, .. }) = visits.get(next) {
            if let Some(fault) = before.fault().filter(|fault| is_wanted(*fault)) {
                return Err(format!("{fault:?}: {}", path(&visits, next)));
            }
            for at in 0..self.bounds.workers {
                for (name, step) in &STEPS {
                    let mut world = before;
                    if step(&mut world, at, self) {
                        world.trim(self);
                        if seen.insert(world) {
                            visits.push(Visit { world, from: Some((next, at, name)) });
                        }
                    }
                }
            }
            next += 1;
        }
        Ok(visits.len())
    }
}

/// A state that was reached.
struct Visit {
    world: World,
    /// Index of the visit before it, with the worker and the name of the step in between.
    from: Option<(usize, usize, &'static str)>,
}

/// Returns the steps that lead to a visit, as text.
fn path(visits: &[Visit], index: usize) -> String {
    let Some((before, at, name)) = visits[index].from else { return "worker 0 serves".to_owned() };
    format!("{}; {at} {name}", path(visits, before))
}

/// A multiplicative hash. The standard one takes most of the time in a build without optimisation.
#[derive(Default)]
struct QuickHasher(u64);

impl Hasher for QuickHasher {
    fn write(&mut self, bytes: &[u8]) {
        bytes.iter().for_each(|byte| self.write_u8(*byte));
    }

    fn write_u8(&mut self, byte: u8) {
        self.write_usize(byte as usize);
    }

    fn write_usize(&mut self, number: usize) {
        self.0 = (self.0 ^ self.0 >> 32 ^ number as u64).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    }

    fn finish(&self) -> u64 {
        self.0
    }
}

#[test]
fn workers_that_follow_all_rules_cause_no_fault() -> Result<(), String> {
    for bounds in [TWO_WORKERS, THREE_WORKERS] {
        let states = Model { bounds, without: None }.explore(|_| true)?;
        assert!(states > 10_000, "{states} states");
    }
    Ok(())
}

#[test]
fn each_rule_that_is_left_out_causes_a_fault() {
    for (rule, fault) in [
        (Rule::Version, Fault::MessageLost),
        (Rule::Version, Fault::TwoOwners),
        (Rule::Committed, Fault::MessageDoubled),
        (Rule::Silence, Fault::MessageLost),
        (Rule::Resolved, Fault::MessageLost),
        (Rule::Flush, Fault::MessageLost),
        (Rule::Seal, Fault::MessageLost),
        (Rule::Replay, Fault::MessageLost),
        (Rule::Proof, Fault::NeededLogTrimmed),
        (Rule::Reservation, Fault::NeededLogTrimmed),
        (Rule::Collector, Fault::NeededLogTrimmed),
    ] {
        // A fault that needs no message is found much sooner without one.
        let needs_message = matches!(fault, Fault::MessageLost | Fault::MessageDoubled);
        let bounds = Bounds { messages: u8::from(needs_message), ..TWO_WORKERS };
        let found = Model { bounds, without: Some(rule) }.explore(|found| found == fault);
        assert!(found.is_err(), "no {fault:?} without the rule {rule:?}: {found:?} states");
    }
}
