//! A core as a member of a cluster: packets to and from the other members, and the state of the cluster for operators.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};

use iris_server_limits::WAITING_PACKETS_BYTES_MAX;
use iris_worker::peer_messages::packet::{PacketWriter, read_packet};
use iris_worker::{ClusterStatus, MemberConfig, MemberState, MemberStatus, WorkerIndex, WorkerMessage};

use crate::event::Event;
use crate::{Core, CoreState, lock};

/// Function that sends a packet to the member at an address, which passes it to [`Core::receive_packet`]. It must not block,
/// and may lose packets.
pub type PacketSender = Arc<dyn Fn(&str, Vec<u8>) + Send + Sync>;

/// Configuration of a core as a member of a cluster.
#[derive(Clone)]
pub struct Member {
    /// Number that [`iris_worker::member_index`] has returned for the member's name.
    pub index: WorkerIndex,
    pub config: MemberConfig,
    pub send: PacketSender,
}

/// State that the threads of a core share about its cluster: the latest status, and the bytes of received packets that
/// the worker has not processed yet.
pub(crate) struct ClusterState {
    status: Mutex<Option<Arc<ClusterStatus>>>,
    /// Total bytes of the packets from other members that wait in the worker's mailbox. Above a limit, new packets are
    /// dropped.
    waiting_bytes: AtomicUsize,
}

/// The worker thread's view of the other members of the cluster, with the messages that it has collected for them.
pub(crate) struct Peers {
    own: WorkerIndex,
    send: PacketSender,
    status: Arc<ClusterStatus>,
    /// Messages that the worker has output in the current turn, encoded as packets, by the member to which they will be
    /// sent.
    packets: BTreeMap<WorkerIndex, PacketWriter>,
    /// Text of the last warning that was logged. It is kept so that repetitions of the same warning are not logged.
    warning: String,
}

impl ClusterState {
    /// Returns the state of a core that is starting. For a member of a cluster, the status lists no members and has
    /// `is_in_doubt` set until the worker reports its first status. Otherwise there is no status.
    pub(crate) fn new(is_member: bool) -> Self {
        let status =
            is_member.then(|| Arc::new(ClusterStatus { is_in_doubt: true, ..ClusterStatus::default() }));
        Self { status: Mutex::new(status), waiting_bytes: AtomicUsize::new(0) }
    }

    pub(crate) fn packet_taken(&self, bytes: usize) {
        self.waiting_bytes.fetch_sub(bytes, Ordering::Relaxed);
    }
}

impl Core {
    /// Returns the status of the cluster as this core sees it, or `None` if the core is not a member of a cluster.
    /// Until the core has joined, the status has `is_in_doubt` set and lists neither members nor vnodes.
    #[must_use]
    pub fn cluster(&self) -> Option<Arc<ClusterStatus>> {
        lock(&self.shared.cluster.status).clone()
    }

    /// Passes the messages in a packet from another member to the worker. The packet is dropped if too many bytes of
    /// packets wait in the worker's mailbox, or if it cannot be decoded.
    pub fn receive_packet(&self, packet: Vec<u8>) {
        let (waiting, bytes) = (&self.shared.cluster.waiting_bytes, packet.len());
        if waiting.load(Ordering::Relaxed) >= WAITING_PACKETS_BYTES_MAX {
            return;
        }
        match read_packet(packet.into()) {
            Ok(messages) => {
                waiting.fetch_add(bytes, Ordering::Relaxed);
                self.shared.send_to_worker(WorkerIndex(0), Event::Packet(messages, bytes));
            }
            Err(error) => tracing::warn!("{error}: run versions of Iris that differ by at most one"),
        }
    }

    /// Tells the worker that a connection to `address` was refused. The member at that address may have crashed, so the
    /// worker treats it as a suspect sooner than missing heartbeats alone would allow.
    pub fn refused_by(&self, address: &str) {
        for member in self.cluster().iter().flat_map(|status| &status.members) {
            if member.record.address == address {
                self.shared.send_to_worker(WorkerIndex(0), Event::Unreachable(member.index));
            }
        }
    }
}

impl Peers {
    pub(crate) fn new(Member { index, send, .. }: Member) -> Self {
        Self { own: index, send, status: Arc::default(), packets: BTreeMap::new(), warning: String::new() }
    }

    pub(crate) fn push(&mut self, to: WorkerIndex, message: WorkerMessage) {
        self.packets.entry(to).or_default().push(message);
    }

    /// Sends the messages that were collected in this turn to the other members. Messages for a member whose address is
    /// not known yet are dropped.
    pub(crate) fn send(&mut self) {
        for (to, writer) in &mut self.packets {
            let member = member(&self.status, *to);
            for packet in writer.take() {
                if let Some(member) = member {
                    (self.send)(&member.record.address, packet);
                }
            }
        }
    }

    /// Stores the new cluster status that the worker has reported, logs what has changed, and tells the edges the
    /// addresses of the cores.
    pub(crate) fn update(&mut self, shared: &CoreState, status: &Arc<ClusterStatus>) {
        let before = std::mem::replace(&mut self.status, Arc::clone(status));
        self.log_changes(&before);
        // Suspects stay in the list until an operator drains them, so that the edges reach them as soon as they are back.
        let is_gone =
            |one: &MemberStatus| one.record.state == MemberState::Left || one.is_suspect && one.is_drained;
        let members = status.members.iter().filter(|member| !is_gone(member));
        shared.edges.set_cores(&members.map(|member| member.record.address.clone()).collect());
        *lock(&shared.cluster.status) = Some(Arc::clone(status));
    }

    pub(crate) fn warn(&mut self, text: &str) {
        if self.warning != text {
            tracing::warn!("{text}");
            text.clone_into(&mut self.warning);
        }
    }

    fn log_changes(&mut self, before: &ClusterStatus) {
        let now = &self.status;
        match (before.is_in_doubt, now.is_in_doubt) {
            (false, true) => {
                tracing::error!("this core cannot write its heartbeats, so others may take its vnodes")
            }
            (true, false) => tracing::warn!("this core writes its heartbeats again"),
            _ => {}
        }
        let condition = |member: &MemberStatus| (member.is_suspect, member.record.state == MemberState::Left);
        for other in now.members.iter().filter(|other| other.index != self.own) {
            let (name, was) =
                (&other.record.name, member(before, other.index).map_or((false, true), condition));
            match condition(other) {
                is if is == was => {}
                (true, _) => {
                    tracing::warn!("the core {name} writes no heartbeats, so the others take its vnodes")
                }
                (false, true) => tracing::info!("the core {name} has left"),
                (false, false) => tracing::info!("the core {name} is a member"),
            }
        }
        let served = |status| member(status, self.own).map_or(0, |own| own.record.vnodes.len());
        if served(before) != served(now) {
            let name = member(now, self.own).map_or("this core", |own| &own.record.name);
            tracing::info!("{name} serves {} of {} vnodes", served(now), now.owners.len());
            self.warning.clear();
        }
    }
}

fn member(status: &ClusterStatus, index: WorkerIndex) -> Option<&MemberStatus> {
    status.members.iter().find(|member| member.index == index)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn member_that_has_not_joined_is_not_taken_for_a_single_server() {
        assert!(lock(&ClusterState::new(true).status).as_ref().is_some_and(|status| status.is_in_doubt));
        assert!(lock(&ClusterState::new(false).status).is_none());
    }
}
