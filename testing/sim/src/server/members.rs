//! Workers as members of a cluster, each in a process of its own that is killed, frozen, stopped or cut off alone.
//!
//! The storage stands for the database that they share. Calls of a process that has ended are still carried out.

use std::collections::BTreeMap;
use std::sync::Arc;

use iris_link::{LinkId, Routes};
use iris_types::placement::{Cells, VnodeCount};
use iris_types::request::ConnectionId;
use iris_types::{CellId, UserId};
use iris_worker::{ClusterStatus, Input, MemberConfig, ServedVnodes, Worker, WorkerIndex, member_index};

use super::{Process, Server};
use crate::world::{Event, World};

/// The members of a cluster, and the routes of the edge to them.
pub(super) struct Cluster {
    /// Routes to each cell.
    pub(super) routes: Vec<Routes>,
    /// All processes that members have had, in the order of the workers.
    pub(super) members: Vec<MemberProcess>,
    /// Number of links that the edge has had.
    pub(super) links: u32,
}

/// One process of a member.
#[derive(Default)]
pub(super) struct MemberProcess {
    /// Number of the member among those of all cells, from which its name is made.
    number: u16,
    pub(super) cell: CellId,
    index: WorkerIndex,
    has_ended: bool,
    fault: Option<MemberFault>,
    /// Events that wait for the end of the fault.
    held: Vec<Event>,
    /// `None` while the member has no link to the edge.
    pub(super) link: Option<LinkId>,
    /// Sessions that have arrived over the link.
    pub(super) sessions: BTreeMap<ConnectionId, UserId>,
    pub(super) served: ServedVnodes,
    is_settled: bool,
}

/// Fault of one member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MemberFault {
    /// The process is killed, and started again later.
    Killed,
    /// The process leaves the cluster as it should, and is started again later.
    Stopped,
    /// The process does nothing, and then continues as if no time had passed.
    Frozen,
    /// Calls of the process reach the storage only when the fault ends.
    NoStorage,
    /// Messages between the process and other members are lost.
    NoMembers,
    NoEdge,
}

impl Cluster {
    pub(super) fn new(vnodes: VnodeCount, cells: impl Iterator<Item = Cells>) -> Self {
        Self {
            routes: cells.map(|cells| Routes::new(vnodes, 1).of_cell(cells)).collect(),
            members: Vec::new(),
            links: 0,
        }
    }
}

impl Process {
    /// Returns `true` if the worker is neither frozen nor in a process that has ended.
    pub(super) fn runs(&self, worker: usize) -> bool {
        let runs = |member: &MemberProcess| !member.has_ended && member.fault != Some(MemberFault::Frozen);
        self.cluster.as_ref().is_none_or(|cluster| cluster.members.get(worker).is_some_and(runs))
    }

    pub(super) fn running(&self) -> impl Iterator<Item = (usize, &Worker)> {
        self.workers.iter().enumerate().filter(|(worker, _)| self.runs(*worker))
    }
}

impl Server {
    /// Returns `true` unless a member of a cluster still expects vnodes to move.
    pub(crate) fn is_settled(&self) -> bool {
        let members =
            self.process.iter().flat_map(|process| &process.cluster).flat_map(|cluster| &cluster.members);
        members.filter(|member| !member.has_ended).all(|member| member.is_settled)
    }

    /// Returns `true` if one of several cells has no process.
    pub(crate) fn is_cell_down(&self) -> bool {
        self.process.iter().flat_map(|process| &process.cluster).any(|Cluster { routes, members, .. }| {
            let has_process =
                |cell| members.iter().any(|member| usize::from(member.cell.0) == cell && !member.has_ended);
            routes.len() > 1 && !(0..routes.len()).all(has_process)
        })
    }

    /// Returns `true` if all cells that are not lost have all their members, none of which has a fault or expects a move.
    pub(crate) fn is_whole(&self) -> bool {
        let members =
            self.process.iter().flat_map(|process| &process.cluster).flat_map(|cluster| &cluster.members);
        self.accepts() && self.is_settled() && members.into_iter().all(|member| member.fault.is_none())
    }

    pub(super) fn cluster(&mut self) -> Option<&mut Cluster> {
        self.process.as_mut()?.cluster.as_mut()
    }

    pub(super) fn member(&mut self, worker: usize) -> Option<&mut MemberProcess> {
        self.cluster()?.members.get_mut(worker)
    }
}

impl World {
    /// Starts a process of the member with this number.
    pub(super) fn start_member(&mut self, life: u32, number: u16) {
        // The server is down.
        let Some(process) = self.server.process.as_ref().filter(|_| life == self.server.life) else { return };
        let (name, cell) = (format!("core-{number}"), CellId(number / self.options.workers));
        if self.server.lost_cells.contains(&cell) {
            return;
        }
        let index = match member_index(&process.opened[usize::from(cell.0)].engine, &name, self.wall_of(cell))
        {
            Ok(index) if !self.storage.is_power_off() => index,
            Ok(_) => return self.crash_server(true),
            Err(error) => return self.start_failed(&error.to_string()),
        };
        let member =
            MemberConfig { address: name.clone(), name, weight: 1, heartbeat_ms: self.options.heartbeat_ms };
        let machine =
            Worker::join(self.worker_config(cell, index.0), member, self.wall_of(cell), self.monotonic())
                .with_restored(Arc::clone(&self.server.records.removals));
        // The server is down.
        let Some(process) = &mut self.server.process else { return };
        let (worker, read_only) = (process.workers.len(), process.read_only);
        process.workers.push(machine.with_block_cache(process.cache.clone()));
        process.to_worker_at.push(0);
        process.to_edge_at.push(0);
        process.cluster.iter_mut().for_each(|cluster| {
            cluster.members.push(MemberProcess { number, cell, index, ..MemberProcess::default() })
        });
        self.recorder.note(|| format!("worker {worker} is core-{number}"));
        self.link_member(worker);
        self.tell_worker(life, worker, Input::ReadOnly(read_only));
    }

    /// Returns a member that runs. `None` if there is none.
    pub(super) fn some_member(&mut self) -> Option<usize> {
        let process = self.server.process.as_ref().filter(|process| process.cluster.is_some())?;
        let running: Vec<usize> = process.running().map(|(worker, _)| worker).collect();
        self.random.choice(running)
    }

    /// Begins a fault of one member. Most last long enough for a fail-over, and some until the member is cut off.
    pub(crate) fn harm_some_member(&mut self) {
        use MemberFault::{Frozen, Killed, NoEdge, NoMembers, NoStorage, Stopped};
        let fault = [Killed, Killed, Stopped, Frozen, Frozen, NoStorage, NoStorage, NoMembers, NoEdge]
            [self.random.usize(..9)];
        let (life, lasts_ms) = (self.server.life, self.random.u64(1..16 * self.options.heartbeat_ms));
        let Some(worker) = self.some_member() else { return }; // All members are down or frozen.
        // The member has a fault already.
        let Some(member) = self.server.member(worker).filter(|member| member.fault.is_none()) else { return };
        member.fault = Some(fault);
        self.recorder.note(|| format!("worker {worker}: {fault:?} for {lasts_ms} ms"));
        match fault {
            Killed => return self.end_member(worker),
            Stopped => return self.tell_worker(life, worker, Input::Drain),
            NoEdge => self.unlink_member(worker),
            Frozen if self.random.bool() => self.unlink_member(worker),
            Frozen | NoStorage | NoMembers => {}
        }
        self.schedule(self.now + lasts_ms, Event::MemberRecovers { life, worker, fault });
    }

    /// Ends the process of a member, and plans the next.
    pub(super) fn end_member(&mut self, worker: usize) {
        let down_ms = self.random.u64(1..10 * self.options.heartbeat_ms);
        self.end_member_for(worker, down_ms);
    }

    /// Kills all members of a cell at once. They come back together, perhaps after every time-out of the other cells. For those
    /// that is the same as the loss of a region which goes on with its recovery copy.
    pub(crate) fn kill_some_cell(&mut self) {
        let cell = CellId(self.random.u16(..self.options.cells));
        let longest_ms = [3_000, 25_000][self.random.usize(..2)];
        let down_ms = self.random.u64(1..longest_ms);
        let members =
            self.server.cluster().into_iter().flat_map(|cluster| cluster.members.iter().enumerate());
        let living: Vec<_> = members.filter(|(_, member)| member.cell == cell && !member.has_ended).collect();
        // Each process has one fault at a time.
        if living.iter().any(|(_, member)| member.fault.is_some()) {
            return;
        }
        let workers: Vec<usize> = living.into_iter().map(|(worker, _)| worker).collect();
        self.recorder.note(|| format!("cell {} is down for {down_ms} ms", cell.0));
        for worker in workers {
            self.server
                .member(worker)
                .into_iter()
                .for_each(|member| member.fault = Some(MemberFault::Killed));
            self.end_member_for(worker, down_ms);
        }
    }

    /// Ends all members of a cell until [`Self::start_lost_cell`]. None of them may have a fault.
    pub(crate) fn lose_cell(&mut self, cell: CellId) {
        self.recorder.note(|| format!("cell {} is lost", cell.0));
        self.server.lost_cells.insert(cell);
        for worker in 0..self.server.cluster().map_or(0, |cluster| cluster.members.len()) {
            if let Some(member) = self.server.member(worker).filter(|it| it.cell == cell && !it.has_ended) {
                member.has_ended = true;
                self.unlink_member(worker);
            }
        }
    }

    pub(super) fn start_lost_cell(&mut self, cell: CellId) {
        self.server.lost_cells.remove(&cell);
        let life = self.server.life;
        let first = cell.0 * self.options.workers;
        (first..first + self.options.workers).for_each(|number| self.start_member(life, number));
    }

    fn end_member_for(&mut self, worker: usize, down_ms: u64) {
        let life = self.server.life;
        self.server.member(worker).into_iter().for_each(|member| member.has_ended = true);
        self.unlink_member(worker);
        self.schedule(self.now + down_ms, Event::MemberRecovers { life, worker, fault: MemberFault::Killed });
    }

    pub(crate) fn recover_member(&mut self, life: u32, worker: usize, fault: MemberFault) {
        let (is_current, read_only) = (life == self.server.life, self.server.is_read_only());
        // All processes have ended since the fault began.
        let Some(member) = self.server.member(worker).filter(|_| is_current) else { return };
        let (number, has_link, held) =
            (member.number, member.link.is_some(), std::mem::take(&mut member.held));
        member.fault = None;
        self.recorder.note(|| format!("worker {worker}: {fault:?} ends"));
        if fault == MemberFault::Killed {
            return self.start_member(life, number);
        }
        // The recording has one mode for all members, so this one learns it before the requests that were held.
        self.tell_worker(life, worker, Input::ReadOnly(read_only));
        held.into_iter().for_each(|event| self.handle(event));
        if !has_link && life == self.server.life {
            self.link_member(worker);
        }
    }

    /// Keeps an event that has to wait for the end of a member's fault. Returns it if it can be handled now.
    #[allow(clippy::wildcard_enum_match_arm, reason = "other events are not for members")]
    pub(crate) fn hold_back(&mut self, event: Event) -> Option<Event> {
        let (life, worker, fault) = match &event {
            Event::Execute { life, worker, .. } => (*life, *worker, MemberFault::NoStorage),
            Event::Done { life, worker, .. }
            | Event::ToWorker { life, worker, .. }
            | Event::ToMember { life, worker, .. } => (*life, *worker, MemberFault::Frozen),
            _ => return Some(event),
        };
        let is_current = life == self.server.life;
        match self.server.member(worker).filter(|member| is_current && member.fault == Some(fault)) {
            Some(member) => member.held.push(event),
            None => return Some(event),
        }
        None
    }

    /// Returns the worker that gets messages for the member `to`. If its process has ended, the sender learns that.
    pub(super) fn reach_member(&mut self, from: usize, to: WorkerIndex) -> Option<usize> {
        let members = &self.server.cluster()?.members;
        let worker =
            members.iter().rposition(|member| member.index == to && member.cell == members[from].cell)?;
        if [from, worker].iter().any(|end| members[*end].fault == Some(MemberFault::NoMembers)) {
            return None;
        }
        if members[worker].has_ended {
            let (life, input) = (self.server.life, Input::Unreachable(to));
            self.send_to_worker(from, Event::ToWorker { life, worker: from, input });
            return None;
        }
        Some(worker)
    }

    pub(super) fn member_sees(&mut self, worker: usize, status: &ClusterStatus) {
        let is_settled = status.unsettled.is_empty() && !status.is_in_doubt;
        self.server.member(worker).into_iter().for_each(|member| member.is_settled = is_settled);
    }
}
