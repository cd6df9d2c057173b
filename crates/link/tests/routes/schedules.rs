//! Random schedules: vnodes move, links break and connections come and go, while every message is delayed at will.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use iris_link::Routed;
use iris_types::ConversationId;

use super::*;

const EVENT_LOOPS: u16 = 2;
const CORES: usize = 3;
const SEEDS: u64 = 150;
const STEPS: usize = 1_500;

/// A core with its link to the edge.
#[derive(Default)]
struct Core {
    link: Option<LinkId>,
    serving: BTreeMap<VnodeId, Epoch>,
    sessions: BTreeSet<ConnectionId>,
    /// Id of the last request of each connection for each vnode.
    last: BTreeMap<(VnodeId, ConnectionId), RequestId>,
    /// Answers that wait for a commit.
    undecided: Vec<(VnodeId, ToEdge)>,
    up: VecDeque<Routed>,
    down: VecDeque<ToEdge>,
}

#[derive(Default)]
struct Connection {
    is_accepted: bool,
    unanswered: BTreeSet<RequestId>,
}

struct World {
    random: fastrand::Rng,
    now: Monotonic,
    routes: Routes,
    cores: [Core; CORES],
    inboxes: [VecDeque<ToEdge>; EVENT_LOOPS as usize],
    connections: BTreeMap<ConnectionId, Connection>,
    /// Source of epochs, and of numbers of links, connections and requests.
    counter: u32,
    answers: usize,
}

impl Core {
    fn announce(&mut self) {
        self.down
            .push_back(ToEdge::Serving(self.serving.iter().map(|(vnode, epoch)| (*vnode, *epoch)).collect()));
    }

    fn open(&mut self, vnode: VnodeId, epoch: Epoch) {
        self.serving.insert(vnode, epoch);
        self.sessions.retain(|session| home(*session) != vnode);
        self.last.retain(|(of, _), _| *of != vnode);
        self.undecided.retain(|(of, _)| *of != vnode);
        self.announce();
    }

    fn process(&mut self) {
        let Some(Routed { epoch, message }) = self.up.pop_front() else { return };
        let (vnode, session) = (message.home(vnodes()), message.session());
        if self.serving.get(&vnode) != Some(&epoch) {
            return;
        }
        match message {
            ToCore::Attach { .. } => {
                assert!(self.sessions.insert(session));
                self.undecided.push((vnode, ToEdge::Answer { session, id: RequestId(0), answer: ATTACHED }));
            }
            ToCore::Register { .. } => assert!(self.sessions.insert(session), "registered twice"),
            ToCore::Detach { .. } => drop(self.sessions.remove(&session)),
            ToCore::Account { .. } => panic!("no schedule has account calls"),
            ToCore::Request { id, .. } => {
                assert!(self.last.insert((vnode, session), id) < Some(id), "out of order, or twice");
                // An answer without a session is allowed only for a connection that has ended.
                let is_known = vnode != home(session) || self.sessions.contains(&session);
                let answer = if is_known { Answer::Done } else { ATTACHED };
                self.undecided.push((vnode, ToEdge::Answer { session, id, answer }));
            }
        }
    }
}

impl World {
    fn number(&mut self) -> u32 {
        self.counter += 1;
        self.counter
    }

    fn submit(&mut self, message: ToCore) {
        let mut batch = vec![message];
        self.routes.submit(&mut batch, self.now);
        assert!(batch.is_empty());
    }

    fn close(&mut self, session: ConnectionId) {
        self.connections.remove(&session);
        self.submit(ToCore::Detach { session, user: user(session) });
    }

    fn act_as_client(&mut self) {
        let (number, chosen) = (self.number(), self.random.choice(self.connections.keys().copied()));
        match (self.random.u8(..10), chosen) {
            (0 | 1, _) | (_, None) => {
                let session = ConnectionId { event_loop: self.random.u16(..EVENT_LOOPS), ..session(number) };
                self.connections
                    .insert(session, Connection { is_accepted: false, unanswered: [RequestId(0)].into() });
                self.submit(login(session));
            }
            (2, Some(session)) => self.close(session),
            (kind, Some(session)) if self.connections[&session].is_accepted => {
                self.connections.get_mut(&session).unwrap().unanswered.insert(RequestId(number));
                let group = ConversationId([self.random.u8(..); 16]);
                let content = if kind < 7 { Request::ListDevices } else { Request::ReadGroup { group } };
                self.submit(request(session, number, content));
            }
            _ => {}
        }
    }

    fn run_event_loop(&mut self, event_loop: u16) {
        match self.inboxes[usize::from(event_loop)].pop_front() {
            Some(ToEdge::RegisterSessions(asked)) => {
                let accepted =
                    self.connections.iter().filter(|(_, one)| one.is_accepted).map(|(session, _)| *session);
                let own =
                    accepted.filter(|one| one.event_loop == event_loop && asked.vnodes.contains(&home(*one)));
                self.routes.register(event_loop, own.map(registration).collect());
            }
            Some(ToEdge::Answer { session, id, answer }) => {
                let Some(connection) = self.connections.get_mut(&session) else { return };
                assert!(connection.unanswered.remove(&id), "a second answer");
                self.answers += 1;
                match (id.0, answer) {
                    (0, Answer::Attached(_)) => connection.is_accepted = true,
                    (0, _) => drop(self.connections.remove(&session)),
                    (_, Answer::Attached(_)) => panic!("a request has reached a core before its session"),
                    _ => {}
                }
            }
            Some(ToEdge::Close { session, .. }) if self.connections.contains_key(&session) => {
                self.close(session)
            }
            _ => {}
        }
    }

    /// Moves one message a step further, at a random place.
    fn carry(&mut self) {
        let core = &mut self.cores[self.random.usize(..CORES)];
        match (self.random.u8(..5), core.link) {
            (0, Some(link)) => core.up.extend(self.routes.next(link)),
            (1, _) => core.process(),
            (2, _) if !core.undecided.is_empty() => {
                let (_, answer) = core.undecided.swap_remove(self.random.usize(..core.undecided.len()));
                core.down.push_back(answer);
            }
            (3, Some(link)) => {
                core.down.pop_front().into_iter().for_each(|one| self.routes.receive(link, one, self.now))
            }
            _ => {
                let event_loop = self.random.u16(..EVENT_LOOPS);
                self.run_event_loop(event_loop);
            }
        }
        let mut messages = Vec::new();
        self.routes.take_messages(&mut messages);
        for (message, event_loop) in messages.iter().flat_map(|one| (0..EVENT_LOOPS).map(move |at| (one, at)))
        {
            if message.session().is_none_or(|session| session.event_loop == event_loop) {
                self.inboxes[usize::from(event_loop)].push_back(message.clone());
            }
        }
    }

    /// Opens the link to a core, or cuts it. The core forgets the sessions of a lost link.
    fn toggle_link(&mut self, at: usize) {
        let new = LinkId(self.number());
        let Core { link, serving, .. } = std::mem::take(&mut self.cores[at]);
        self.cores[at] = Core { link: link.xor(Some(new)), serving, ..Core::default() };
        self.cores[at].announce();
        link.into_iter().for_each(|link| self.routes.link_lost(link, self.now));
    }

    fn disturb(&mut self) {
        let (at, vnode) = (self.random.usize(..CORES), VnodeId(self.random.u16(..VNODES as u16)));
        match self.random.u8(..12) {
            // The earlier owner does not notice.
            0..=4 => {
                let epoch = Epoch(self.number().into());
                self.cores[at].open(vnode, epoch);
            }
            5 | 6 => {
                self.cores[at].serving.remove(&vnode);
                self.cores[at].announce();
            }
            7 => self.toggle_link(at),
            8..=10 if self.cores[at].link.is_none() => self.toggle_link(at),
            _ => {
                self.now = self.now.plus_millis(self.random.u64(..8_000));
                self.routes.handle_deadline(self.now);
            }
        }
    }

    fn settle(&mut self) {
        let is_busy = |world: &Self| {
            let is_busy = |core: &Core| {
                core.up.len() + core.down.len() + core.undecided.len() > 0
                    || core.link.is_some_and(|link| world.routes.has_next(link))
            };
            world.cores.iter().any(is_busy) || world.inboxes.iter().any(|inbox| !inbox.is_empty())
        };
        self.carry();
        while is_busy(self) {
            self.carry();
        }
    }

    /// Opens all links, and gives an owner to each vnode whose last one has let it go. Returns the owners.
    fn heal(&mut self, epochs: &BTreeMap<VnodeId, Epoch>) -> Vec<usize> {
        for at in 0..CORES {
            if self.cores[at].link.is_none() {
                self.toggle_link(at);
            }
        }
        let owner = |vnode: VnodeId| {
            let is_owner =
                |core: &Core| core.serving.get(&vnode).is_some_and(|one| epochs.get(&vnode) == Some(one));
            self.cores.iter().position(is_owner).unwrap_or_else(|| {
                let epoch = Epoch(self.number().into());
                self.cores[0].open(vnode, epoch);
                0
            })
        };
        vnodes().all().map(owner).collect()
    }
}

/// Runs one schedule. Returns the number of answers.
fn run(seed: u64) -> usize {
    let mut world = World {
        random: fastrand::Rng::with_seed(seed),
        now: START,
        routes: Routes::new(vnodes(), EVENT_LOOPS),
        cores: Default::default(),
        inboxes: Default::default(),
        connections: BTreeMap::new(),
        counter: 0,
        answers: 0,
    };
    let mut epochs = BTreeMap::new();
    world.heal(&epochs);
    for _ in 0..STEPS {
        match world.random.u8(..100) {
            0..3 => world.disturb(),
            3..12 => world.act_as_client(),
            _ => world.carry(),
        }
        for (vnode, epoch) in world.cores.iter().flat_map(|core| &core.serving) {
            epochs.insert(*vnode, *epoch.max(epochs.get(vnode).unwrap_or(epoch)));
        }
    }
    let owners = world.heal(&epochs);
    world.settle();
    assert!(world.connections.values().all(|one| one.unanswered.is_empty()), "a request has no answer");
    for (vnode, owner) in vnodes().all().zip(owners) {
        let of_vnode = |session: &&ConnectionId| home(**session) == vnode;
        let known = world.cores[owner].sessions.iter().filter(of_vnode);
        assert!(
            known.eq(world.connections.keys().filter(of_vnode)),
            "the owner of {vnode:?} has other sessions"
        );
    }
    world
        .connections
        .keys()
        .copied()
        .collect::<Vec<_>>()
        .into_iter()
        .for_each(|session| world.close(session));
    world.settle();
    world.routes.handle_deadline(world.now.plus_millis(LINK_LOSS_MS_MAX));
    assert!(world.routes.is_empty() && world.routes.deadline().is_none(), "{:?}", world.routes);
    world.answers
}

#[test]
fn each_request_gets_one_answer_and_the_owners_know_exactly_the_open_sessions() {
    let (first, mut answers) = (iris_testkit::seed::seed(1), 0);
    for seed in first..first + SEEDS {
        answers += std::panic::catch_unwind(|| run(seed)).unwrap_or_else(|_| panic!("TEST_SEED={seed}"));
    }
    assert!(answers > 10 * SEEDS as usize, "{answers} answers show too little");
}
