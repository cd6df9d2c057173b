//! A running core: its worker, and the work of the threads around it.

use std::collections::BTreeMap;
use std::sync::Arc;

use iris_link::gateways::Topology;
use iris_link::{Routed, ToCore, ToEdge};
use iris_types::placement::VnodeCount;
use iris_types::request::{ConnectionId, Request, RequestId};
use iris_types::{CellId, Epoch, Monotonic, UserId};
use iris_worker::peer_messages::packet::{PacketWriter, read_packet};
use iris_worker::{
    AdminAnswer, Call, CallId, ClusterStatus, Input, MemberState, Output, Worker, WorkerIndex,
};

use super::core_sockets::CoreSockets;
use super::process::wall;
use super::world::Shape;

/// The answer to a message: its sender, its request, and the epoch under which the request has arrived.
pub(super) type Answered = (UserId, RequestId, Epoch);

pub(super) struct CoreNode {
    pub(super) worker: Worker,
    pub(super) sockets: CoreSockets,
    vnodes: VnodeCount,
    status: Arc<ClusterStatus>,
    /// `true` if the worker has got an input since its last turn.
    needs_turn: bool,
    tick_at: Option<Monotonic>,
    /// Messages that the worker has not answered yet.
    sends: BTreeMap<(ConnectionId, RequestId), Answered>,
}

/// Something that the world has to do or know.
pub(super) enum CoreOutput {
    Call(CallId, Box<Call>),
    TickAfter(u64),
    Answered(Answered),
    /// The revocation of the person with this number is committed.
    Revoked(usize),
    Ended(String),
}

/// The packets of one turn.
#[derive(Default)]
struct Packets {
    to_members: BTreeMap<WorkerIndex, PacketWriter>,
    to_cells: BTreeMap<CellId, PacketWriter>,
}

impl CoreNode {
    pub(super) fn new(worker: Worker, shape: Shape, topology: Topology) -> Self {
        Self {
            worker,
            sockets: CoreSockets::new(shape, topology),
            vnodes: shape.vnode_count(),
            status: Arc::default(),
            needs_turn: true,
            tick_at: None,
            sends: BTreeMap::new(),
        }
    }

    /// Returns `true` if the worker sees this number of live members, and expects no vnode to move.
    pub(super) fn is_settled_among(&self, members: usize) -> bool {
        let live = self
            .status
            .members
            .iter()
            .filter(|one| one.record.state == MemberState::Active && !one.is_suspect);
        live.count() == members && self.status.unsettled.is_empty() && !self.status.is_in_doubt
    }

    pub(super) fn handle(&mut self, input: Input, now: Monotonic) {
        self.worker.handle(input, wall(now), now);
        self.needs_turn = true;
    }

    pub(super) fn tick(&mut self, now: Monotonic) {
        if self.tick_at.take_if(|at| *at == now).is_some() {
            self.handle(Input::Tick, now);
        }
    }

    /// Gives the worker what the sockets have received, and the sockets what the worker has to send.
    pub(super) fn turn(&mut self, now: Monotonic) -> Vec<CoreOutput> {
        let mut results = Vec::new();
        for routed in std::mem::take(&mut self.sockets.from_edges) {
            self.take_from_edge(routed, now);
        }
        for packet in std::mem::take(&mut self.sockets.from_cores) {
            match read_packet(packet.into()) {
                Ok(messages) => messages.into_iter().for_each(|one| self.handle(Input::FromWorker(one), now)),
                Err(error) => results.push(CoreOutput::Ended(error.to_string())),
            }
        }
        if !std::mem::take(&mut self.needs_turn) {
            return results;
        }
        let mut packets = Packets::default();
        for output in self.worker.outputs().collect::<Vec<_>>() {
            results.extend(self.carry_out(output, &mut packets));
        }
        for (to, mut writer) in packets.to_members {
            if let Some(member) = self.status.members.iter().find(|member| member.index == to) {
                writer
                    .take()
                    .into_iter()
                    .for_each(|packet| self.sockets.send_to_member(&member.record.address, packet));
            }
        }
        for (to, mut writer) in packets.to_cells {
            writer.take().into_iter().for_each(|packet| self.sockets.send_to_cell(to, packet));
        }
        if let Some(deadline) = self.worker.deadline().map(|deadline| deadline.max(now.plus_millis(1)))
            && self.tick_at.is_none_or(|planned| deadline < planned)
        {
            self.tick_at = Some(deadline);
            results.push(CoreOutput::TickAfter(deadline.millis_since(now)));
        }
        results
    }

    fn take_from_edge(&mut self, Routed { epoch, message }: Routed, now: Monotonic) {
        if !matches!(message, ToCore::Detach { .. }) && !self.worker.serves(message.home(self.vnodes), epoch)
        {
            return;
        }
        let input = match message {
            ToCore::Attach { session, login } => Input::Attach { session, login },
            ToCore::Register { session, registration } => Input::Register { session, registration },
            ToCore::Detach { session, user } => Input::Detach { session, user },
            ToCore::Account { .. } => unreachable!("the simulated edges have no HTTP API"),
            ToCore::Request { session, user, device, id, request, .. } => {
                if matches!(request, Request::SendMessage(_)) {
                    self.sends.insert((session, id), (user.clone(), id, epoch));
                }
                Input::Request { session, user, device, id, request }
            }
        };
        self.handle(input, now);
    }

    fn carry_out(&mut self, output: Output, packets: &mut Packets) -> Option<CoreOutput> {
        match output {
            Output::Call { id, call } => return Some(CoreOutput::Call(id, Box::new(call))),
            Output::Answer { session, id, answer } => {
                self.sockets.send_to_edges(ToEdge::Answer { session, id, answer });
                return self.sends.remove(&(session, id)).map(CoreOutput::Answered);
            }
            Output::Push { session, entry } => self.sockets.send_to_edges(ToEdge::Push { session, entry }),
            Output::SyncNeeded { session, offset } => {
                self.sockets.send_to_edges(ToEdge::SyncNeeded { session, offset })
            }
            Output::Close { session, code } => self.sockets.send_to_edges(ToEdge::Close { session, code }),
            Output::Redirect { session, cell } => {
                self.sockets.send_to_edges(ToEdge::Redirect { session, cell })
            }
            Output::ToWorker { to, message } => packets.to_members.entry(to).or_default().push(message),
            Output::ToCell { to, message } => packets.to_cells.entry(to).or_default().push(message),
            Output::Serving(served) => self.sockets.set_serving(served),
            Output::Cluster(status) => {
                let present = status.members.iter().filter(|member| member.record.state != MemberState::Left);
                self.sockets.set_members(present.map(|member| member.record.address.clone()).collect());
                self.status = status;
            }
            Output::Admin { id, answer: AdminAnswer::Done } => {
                return Some(CoreOutput::Revoked(id.0 as usize));
            }
            Output::Drained => return Some(CoreOutput::Ended("it has drained".to_owned())),
            Output::Stop { reason } => return Some(CoreOutput::Ended(reason.to_string())),
            _ => {}
        }
        None
    }
}
