//! Tries all orders in which the events of one stream can happen, with the product's own stream ends: a source that
//! sends messages directly or as forwards, a destination that moves between two workers, commits, crashes, and frames
//! that are lost, repeated and delayed. The destination always has to get the messages in their order, each once, and
//! all of them in the end.

#![allow(clippy::unwrap_used)]

use std::collections::{BTreeSet, HashSet, VecDeque};

use bytes::Bytes;
use iris_types::Position;
use iris_vnode::streams::{Arrival, Incoming, Outgoing};

const MESSAGES: u8 = 3;
/// Crashes and moves of one run.
const FAULTS: u8 = 3;

#[derive(Clone, Debug, Default)]
struct Source {
    sent: u8,
    outgoing: Outgoing,
}

#[derive(Clone, Debug, Default)]
struct Destination {
    inbox: Vec<u8>,
    incoming: Incoming,
}

/// The memory of both vnodes, what is committed of them, and what is on the way between their workers.
#[derive(Clone, Debug, Default)]
struct World {
    source: Source,
    destination: Destination,
    committed: (Source, Destination),
    /// The destination is on another worker than the source, so that they commit separately.
    is_apart: bool,
    faults: u8,
    frames: BTreeSet<(Position, u8)>,
    confirms: BTreeSet<Position>,
}

fn started(source: &Source) -> Source {
    let stored = &source.outgoing;
    let mut outgoing = Outgoing::new(stored.last, stored.confirmed);
    stored.queue.iter().cloned().for_each(|(position, forward)| outgoing.add(position, forward));
    Source { sent: source.sent, outgoing }
}

impl World {
    fn send(&mut self, follows_rule: bool) {
        self.source.sent += 1;
        let is_direct = self.destination.incoming.is_caught_up(&self.source.outgoing) || !follows_rule;
        if !self.is_apart && is_direct {
            self.destination.inbox.push(self.source.sent);
        } else {
            self.source.outgoing.push(Bytes::from(vec![self.source.sent]).into()).unwrap();
        }
    }

    fn commit_source(&mut self) {
        self.source.outgoing.committed = self.source.outgoing.last;
        self.committed.0 = self.source.clone();
    }

    fn commit_destination(&mut self) {
        self.committed.1 = self.destination.clone();
    }

    fn transmit(&mut self) {
        let (first, forwards) = self.source.outgoing.unsent(9);
        for (position, forward) in (first.0..).zip(forwards) {
            self.source.outgoing.sent = Position(position);
            self.frames.insert((Position(position), forward.bytes[0]));
        }
    }

    fn receive(&mut self, (position, message): (Position, u8)) {
        match self.destination.incoming.arrival(position) {
            Arrival::Next => {
                self.destination.incoming.watermark = position;
                self.destination.inbox.push(message);
            }
            Arrival::Duplicate | Arrival::Gap => {}
        }
    }

    /// Returns all worlds that one event can make of this one.
    fn next(&self, follows_rule: bool) -> Vec<Self> {
        let mut worlds = Vec::new();
        let mut add = |change: &dyn Fn(&mut Self)| {
            let mut world = self.clone();
            change(&mut world);
            worlds.push(world);
        };
        if self.source.sent < MESSAGES {
            add(&|world| world.send(follows_rule));
        }
        if self.is_apart {
            add(&Self::commit_source);
            add(&Self::commit_destination);
        } else {
            add(&|world| {
                world.commit_source();
                world.commit_destination();
            });
        }
        add(&Self::transmit);
        add(&|world| world.source.outgoing.sent = world.source.outgoing.confirmed);
        add(&|world| world.confirms.extend([world.committed.1.incoming.watermark]));
        for frame in &self.frames {
            add(&|world| world.receive(*frame));
            add(&|world| {
                world.frames.remove(frame);
                world.receive(*frame);
            });
        }
        for up_to in &self.confirms {
            add(&|world| {
                world.source.outgoing.confirm(*up_to);
            });
        }
        if self.faults < FAULTS {
            add(&|world| {
                world.faults += 1;
                world.source = started(&world.committed.0);
                if !world.is_apart {
                    world.destination = world.committed.1.clone();
                }
            });
            add(&|world| {
                world.faults += 1;
                world.destination = world.committed.1.clone();
                if !world.is_apart {
                    world.source = started(&world.committed.0);
                }
            });
            // A vnode is released when all of it is committed.
            add(&|world| {
                world.faults += 1;
                world.commit_destination();
                if !world.is_apart {
                    world.commit_source();
                }
                world.is_apart = !world.is_apart;
            });
        }
        worlds
    }

    /// Returns numbers that differ between different worlds.
    fn key(&self) -> Vec<u64> {
        let source = |source: &Source| {
            let Outgoing { last, confirmed, committed, sent, .. } = &source.outgoing;
            [source.sent.into(), last.0, confirmed.0, committed.0, sent.0]
        };
        let destination = |one: &Destination| [one.inbox.len() as u64, one.incoming.watermark.0];
        let mut key = vec![u64::from(self.is_apart), self.faults.into()];
        for (from, to) in [(&self.source, &self.destination), (&self.committed.0, &self.committed.1)] {
            key.extend(source(from));
            key.extend(destination(to));
            key.extend(from.outgoing.queue.iter().map(|(_, forward)| u64::from(forward.bytes[0])));
        }
        key.extend(self.frames.iter().flat_map(|(position, message)| [position.0, (*message).into()]));
        key.push(u64::MAX);
        key.extend(self.confirms.iter().map(|up_to| up_to.0));
        key
    }

    fn is_right(&self) -> bool {
        let inbox = &self.destination.inbox;
        inbox.iter().copied().eq(1..=u8::try_from(inbox.len()).unwrap())
            && (self.source.outgoing.backlog() > 0 || inbox.len() >= usize::from(self.source.sent))
    }
}

/// Visits every world that can be reached. Returns the first wrong one.
fn explore(follows_rule: bool) -> Result<usize, Box<World>> {
    let mut queue = VecDeque::from([World::default()]);
    let mut seen = HashSet::new();
    while let Some(world) = queue.pop_front() {
        for next in world.next(follows_rule) {
            if !next.is_right() {
                return Err(Box::new(next));
            }
            if seen.insert(next.key()) {
                queue.push_back(next);
            }
        }
    }
    Ok(seen.len())
}

#[test]
fn every_order_of_events_delivers_each_message_once_and_in_order() {
    let count = explore(true).map_err(|world| format!("{world:#?}")).unwrap();
    assert!(count > 10_000, "{count} states");
}

#[test]
fn direct_delivery_past_a_waiting_forward_is_found() {
    assert!(explore(false).is_err());
}
