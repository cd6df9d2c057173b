//! The simulated world: its event loop, with the only event queue, the only clock, and the only source of random
//! numbers.

use std::cmp::Reverse;
use std::collections::binary_heap::PeekMut;
use std::collections::{BTreeMap, BTreeSet, BinaryHeap};

use iris_checkers::Message;
use iris_link::{Routed, ToEdge};
use iris_types::request::ConnectionId;
use iris_types::{Body, ConversationId, Monotonic, Target, Timestamp};
use iris_worker::{Call, CallId, CallQueue, CallResult, Input, WorkerMessage};

use crate::Options;
use crate::device::DeviceProcess;
use crate::encryption::Scenario;
use crate::faults::Fault;
use crate::network::{LinkId, Network};
use crate::recorder::Recorder;
use crate::server::{MemberFault, Server};
use crate::storage::Storage;

/// Time of the wall clock when a simulation starts, in milliseconds since 1970. It is late in 2026.
const EPOCH_MS: u64 = 1_795_000_000_000;

/// State of a simulation.
pub(crate) struct World {
    pub(crate) now: u64,
    queue: BinaryHeap<Reverse<Scheduled>>,
    tie: u64,
    pub(crate) random: fastrand::Rng,
    pub(crate) options: Options,
    pub(crate) recorder: Recorder,
    pub(crate) network: Network,
    pub(crate) devices: Vec<DeviceProcess>,
    pub(crate) server: Server,
    pub(crate) storage: Storage,
    /// Storages of the cells behind the first. Their disks lose power with the first, and have no other faults.
    pub(crate) other_storages: Vec<Storage>,
    /// `true` during the first phase, in which devices send messages and faults happen.
    pub(crate) is_traffic: bool,
    /// `true` if faults begin during the traffic.
    pub(crate) has_faults: bool,
    /// The kinds of faults that have happened.
    pub(crate) begun_faults: BTreeSet<Fault>,
    /// `true` while a crowd overloads the server after the first phase.
    pub(crate) is_flooded: bool,
    /// Total time in milliseconds by which the wall clock has jumped forward.
    pub(crate) days_ms: u64,
    /// Number of scheduled events that are work, such as bytes that have to arrive. If it is 0, only timers are left.
    in_flight: u64,
    /// Time of the last event that was work and not a timer.
    pub(crate) active_at: u64,
    pub(crate) events: u64,
    /// Number of handled events of each kind.
    pub(crate) kinds: [u64; Event::KINDS],
    /// All groups that were created.
    pub(crate) groups: Vec<ConversationId>,
    /// Blocks that a device has shown, and that the blocked user has yet to try: the blocker by the blocked user.
    pub(crate) untried_blocks: std::collections::BTreeMap<iris_types::UserId, iris_types::UserId>,
    /// Recipient and body of each message, so that it can be sent again at the end.
    pub(crate) sent: BTreeMap<Message, (Target, Body)>,
    pub(crate) encryption: Scenario,
    /// The first problem that the checkers cannot detect.
    pub(crate) defect: Option<String>,
}

/// A scheduled event.
pub(crate) enum Event {
    DeviceStart {
        device: usize,
    },
    DeviceConnect {
        device: usize,
        incarnation: u32,
        attempt: u64,
    },
    ConnectFailed {
        device: usize,
        incarnation: u32,
        attempt: u64,
    },
    LinkUp {
        link: LinkId,
    },
    DeviceTick {
        device: usize,
    },
    DeviceStored {
        device: usize,
        incarnation: u32,
    },
    Act {
        device: usize,
    },
    ToDevice {
        link: LinkId,
        bytes: Vec<u8>,
        is_heartbeat: bool,
    },
    ToServer {
        link: LinkId,
        bytes: Vec<u8>,
        is_heartbeat: bool,
    },
    DeviceSees {
        link: LinkId,
    },
    ServerSees {
        link: LinkId,
    },
    ServerStart {
        life: u32,
    },
    ServerTick {
        life: u32,
    },
    Maintain {
        life: u32,
    },
    Execute {
        life: u32,
        worker: usize,
        id: CallId,
        call: Call,
    },
    Done {
        life: u32,
        worker: usize,
        id: CallId,
        result: CallResult,
        is_heartbeat: bool,
    },
    ToWorker {
        life: u32,
        worker: usize,
        input: Input,
    },
    ToEdge {
        life: u32,
        message: ToEdge,
    },
    /// A message of the edge arrives at a member of a cluster.
    ToMember {
        life: u32,
        worker: usize,
        routed: Routed,
    },
    /// A message of a member arrives at the edge, unless their link is lost.
    FromMember {
        life: u32,
        link: iris_link::LinkId,
        message: ToEdge,
    },
    /// The fault of a member ends.
    MemberRecovers {
        life: u32,
        worker: usize,
        fault: MemberFault,
    },
    InboxHasRoom {
        life: u32,
        worker: usize,
        session: ConnectionId,
    },
    /// The workers of an overloaded server take requests from their queues.
    TakeRequests {
        life: u32,
    },
    Fault(Fault),
    FaultEnds(Fault),
}

struct Scheduled {
    at: u64,
    tie: u64,
    event: Event,
}

impl World {
    pub(crate) fn new(seed: u64, options: Options, lines_max: usize) -> Self {
        let mut random = fastrand::Rng::with_seed(seed);
        let storage = Storage::new(random.u64(..), &options);
        let other_storages = (1..options.cells).map(|_| Storage::new(random.u64(..), &options)).collect();
        let server = Server::new(&options);
        let mut world = Self {
            now: 0,
            queue: BinaryHeap::new(),
            tie: 0,
            random,
            recorder: Recorder { lines_max, records_pages: options.removals, ..Recorder::default() },
            options,
            network: Network::default(),
            devices: Vec::new(),
            server,
            storage,
            other_storages,
            is_traffic: true,
            has_faults: false,
            begun_faults: BTreeSet::new(),
            is_flooded: false,
            days_ms: 0,
            in_flight: 0,
            active_at: 0,
            events: 0,
            kinds: [0; Event::KINDS],
            groups: Vec::new(),
            untried_blocks: Default::default(),
            sent: BTreeMap::new(),
            encryption: Scenario::default(),
            defect: None,
        };
        world.schedule(0, Event::ServerStart { life: 0 });
        world
    }

    pub(crate) fn schedule(&mut self, at: u64, event: Event) {
        self.tie += 1;
        self.in_flight += u64::from(event.is_work());
        self.queue.push(Reverse(Scheduled { at: at.max(self.now), tie: self.tie, event }));
    }

    /// Handles the next event. Returns `false` if there is none up to the time `until`.
    pub(crate) fn step(&mut self, until: u64) -> bool {
        let Some(next) = self.queue.peek_mut().filter(|next| next.0.at <= until) else {
            self.now = self.now.max(until);
            return false;
        };
        let Reverse(Scheduled { at, event, .. }) = PeekMut::pop(next);
        self.now = at;
        self.recorder.now = at;
        self.events += 1;
        let (kind, detail) = event.number();
        self.recorder.trace.take(&(at, kind, detail));
        self.kinds[usize::from(kind)] += 1;
        if event.is_work() {
            self.in_flight -= 1;
            if !event.is_heartbeat() {
                self.active_at = at;
            }
        }
        self.handle(event);
        true
    }

    /// Returns `true` if only timers are scheduled.
    pub(crate) fn is_idle(&self) -> bool {
        self.in_flight == 0
    }

    pub(crate) fn monotonic(&self) -> Monotonic {
        Monotonic(self.now)
    }

    /// Returns the time of a wall clock that is wrong by `skew_ms`.
    pub(crate) fn wall(&self, skew_ms: i64) -> Timestamp {
        Timestamp((EPOCH_MS + self.now + self.days_ms).saturating_add_signed(skew_ms))
    }

    /// Records a problem that the checkers cannot detect. Only the first one is kept.
    pub(crate) fn defect(&mut self, what: impl FnOnce() -> String) {
        if self.defect.is_none() {
            self.defect = Some(what());
        }
    }

    pub(crate) fn latency(&mut self) -> u64 {
        self.random.u64(0..=self.options.latency_ms_max)
    }

    pub(crate) fn handle(&mut self, event: Event) {
        // The event is for a member that is frozen, or cannot reach the storage. It is handled when that ends.
        let Some(event) = self.hold_back(event) else { return };
        match event {
            Event::DeviceStart { device } => self.start_device(device),
            Event::DeviceConnect { device, incarnation, attempt } => {
                self.connect_device(device, incarnation, attempt);
            }
            Event::ConnectFailed { device, incarnation, attempt } => {
                self.connect_failed(device, incarnation, attempt);
            }
            Event::LinkUp { link } => self.link_up(link),
            Event::DeviceTick { device } => self.device_tick(device),
            Event::DeviceStored { device, incarnation } => self.device_stored(device, incarnation),
            Event::Act { device } => self.act(device),
            Event::ToDevice { link, bytes, .. } => self.device_receives(link, &bytes),
            Event::ToServer { link, bytes, .. } => self.server_receives(link, &bytes),
            Event::DeviceSees { link } => self.device_sees_end(link),
            Event::ServerSees { link } => self.server_sees_end(link),
            Event::ServerStart { life } => self.start_server(life),
            Event::ServerTick { life } => self.server_tick(life),
            Event::Maintain { life } => self.maintain(life),
            Event::Execute { life, worker, id, call } => self.execute(life, worker, id, call),
            Event::Done { life, worker, id, result, .. } => {
                self.tell_worker(life, worker, Input::Done { call: id, result });
            }
            Event::ToWorker { life, worker, input } => self.tell_worker(life, worker, input),
            Event::ToEdge { life, message } => self.tell_edge(life, message),
            Event::ToMember { life, worker, routed } => self.member_receives(life, worker, routed),
            Event::FromMember { life, link, message } => self.routes_receive(life, link, message),
            Event::MemberRecovers { life, worker, fault } => self.recover_member(life, worker, fault),
            Event::InboxHasRoom { life, worker, session } => self.inbox_has_room(life, worker, session),
            Event::TakeRequests { life } => self.take_requests(life),
            Event::Fault(fault) => self.begin_fault(fault),
            Event::FaultEnds(fault) => self.end_fault(fault),
        }
    }
}

impl Event {
    pub(crate) const KINDS: usize = 25;

    /// Returns `true` if the event is work, and `false` if it is a timer.
    fn is_work(&self) -> bool {
        !matches!(
            self,
            Self::DeviceTick { .. } | Self::ServerTick { .. } | Self::Maintain { .. } | Self::Fault(_)
        )
    }

    /// Returns `true` for pings, pongs, and the heartbeats of members. They never end, so they do not count as work.
    const fn is_heartbeat(&self) -> bool {
        match self {
            Self::ToDevice { is_heartbeat, .. }
            | Self::ToServer { is_heartbeat, .. }
            | Self::Done { is_heartbeat, .. } => *is_heartbeat,
            Self::Execute { call, .. } => matches!(call.queue(), CallQueue::Heartbeat),
            Self::ToWorker { input, .. } => matches!(input, Input::FromWorker(WorkerMessage::Member(..))),
            _ => false,
        }
    }

    /// Returns the number of the event's kind, and a number for its contents. The trace contains both.
    fn number(&self) -> (u8, u64) {
        match self {
            Self::DeviceStart { device } => (0, *device as u64),
            Self::DeviceConnect { device, attempt, .. } => (1, *device as u64 + (attempt << 16)),
            Self::ConnectFailed { device, .. } => (2, *device as u64),
            Self::LinkUp { link } => (3, u64::from(*link)),
            Self::DeviceTick { device } => (4, *device as u64),
            Self::DeviceStored { device, .. } => (5, *device as u64),
            Self::Act { device } => (6, *device as u64),
            Self::ToDevice { link, bytes, .. } => (7, digest(*link, bytes)),
            Self::ToServer { link, bytes, .. } => (8, digest(*link, bytes)),
            Self::DeviceSees { link } => (9, u64::from(*link)),
            Self::ServerSees { link } => (10, u64::from(*link)),
            Self::ServerStart { life } => (11, u64::from(*life)),
            Self::ServerTick { life } => (12, u64::from(*life)),
            Self::Maintain { life } => (13, u64::from(*life)),
            Self::Execute { id, .. } => (14, id.0),
            Self::Done { id, .. } => (15, id.0),
            Self::ToWorker { worker, .. } => (16, *worker as u64),
            Self::ToEdge { life, .. } => (17, u64::from(*life)),
            Self::InboxHasRoom { session, .. } => (20, u64::from(session.slot)),
            Self::ToMember { worker, .. } => (21, *worker as u64),
            Self::FromMember { link, .. } => (22, u64::from(link.0)),
            Self::MemberRecovers { worker, .. } => (23, *worker as u64),
            Self::TakeRequests { life } => (24, u64::from(*life)),
            Self::Fault(fault) => (18, *fault as u64),
            Self::FaultEnds(fault) => (19, *fault as u64),
        }
    }
}

fn digest(link: LinkId, bytes: &[u8]) -> u64 {
    iris_checkers::recording::body_hash(0, bytes) ^ u64::from(link)
}

impl PartialEq for Scheduled {
    fn eq(&self, other: &Self) -> bool {
        self.tie == other.tie
    }
}

impl Eq for Scheduled {}

impl PartialOrd for Scheduled {
    fn partial_cmp(&self, other: &Self) -> Option<std::cmp::Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Scheduled {
    fn cmp(&self, other: &Self) -> std::cmp::Ordering {
        (self.at, self.tie).cmp(&(other.at, other.tie))
    }
}
