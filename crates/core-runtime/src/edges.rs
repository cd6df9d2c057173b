//! The edges that are linked to the core, and the messages that a worker has gathered for them.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicU16, AtomicU32, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};

use iris_link::{EdgeLink, ToEdge};
use iris_types::load::{Level, LoadReport};
use iris_types::request::ConnectionId;
use iris_types::{Epoch, Format, VnodeId};
use iris_worker::WorkerIndex;

use crate::lock;

/// Links to one edge: one for each of its event loops, or a single one for all of them.
type Links = Arc<[Arc<dyn EdgeLink>]>;

/// The vnodes that each worker serves, with their epochs. The key is the index of the worker.
type Serving = BTreeMap<u16, Vec<(VnodeId, Epoch)>>;

/// All edges that are linked to the core. Edges in other processes come and go while the workers run.
pub(crate) struct Edges {
    links: Mutex<BTreeMap<u32, Links>>,
    /// Counter that grows whenever an edge is added to `links` or removed. Workers compare it to notice such changes
    /// without taking the lock.
    changes: AtomicU64,
    next: AtomicU32,
    /// Vnodes that each worker serves. Its lock is taken before that of `links`, and is held while the edges are told
    /// of a change, so that each edge learns of all changes in their order.
    serving: Mutex<Serving>,
    /// Addresses of the members of the cluster. `None` outside a cluster, and before the core has joined it. Its lock
    /// is taken only while that of `serving` is held.
    cores: Mutex<Option<Arc<[String]>>>,
    /// The last report of the load, if the core is overloaded. Its lock is taken like that of `cores`.
    overload: Mutex<Option<LoadReport>>,
    /// Number of the format of the data. It changes only while the lock of `serving` is held.
    format: AtomicU16,
}

/// Messages that a worker has gathered for all edges since the last delivery.
pub(crate) struct Outbox {
    edges: Arc<Edges>,
    /// Value of `Edges::changes` when `batches` was last updated. If the two differ, an edge was added or removed
    /// since.
    changes: u64,
    /// The messages for each edge, in the order of the edges' numbers.
    batches: Vec<Batches>,
}

/// Messages for one edge, with the links to which they are delivered.
struct Batches {
    edge: u32,
    links: Links,
    /// Undelivered messages, in one list for each link. `messages[i]` is delivered to `links[i]`.
    messages: Vec<Vec<ToEdge>>,
}

impl Edges {
    /// Creates the list of edges. `local` has the links to the event loops of the edge in this process, which gets the
    /// number 0. If `local` is empty, the process has no edge of its own, and the list starts empty.
    pub(crate) fn new(local: Vec<Arc<dyn EdgeLink>>) -> Self {
        let links = if local.is_empty() { BTreeMap::new() } else { BTreeMap::from([(0, local.into())]) };
        Self {
            links: Mutex::new(links),
            changes: AtomicU64::new(1),
            next: AtomicU32::new(1),
            serving: Mutex::default(),
            cores: Mutex::default(),
            overload: Mutex::default(),
            format: AtomicU16::new(Format::FIRST.0),
        }
    }

    /// Adds an edge, and tells it which vnodes the core serves. Returns its number, which no other edge gets.
    pub(crate) fn connect(&self, link: Arc<dyn EdgeLink>) -> u32 {
        let number = self.next.fetch_add(1, Ordering::SeqCst);
        let serving = lock(&self.serving);
        lock(&self.links).insert(number, Arc::new([Arc::clone(&link)]));
        self.changes.fetch_add(1, Ordering::SeqCst);
        let cores = lock(&self.cores).clone().map(ToEdge::Cores);
        let load = lock(&self.overload).map(ToEdge::Load);
        let format = Some(self.format()).filter(|format| *format > Format::FIRST).map(ToEdge::Format);
        link.deliver(&mut format.into_iter().chain([list_of(&serving)]).chain(cores).chain(load).collect());
        number
    }

    /// Records the vnodes that a worker serves. If they have changed, tells the edges in other processes.
    pub(crate) fn set_serving(&self, worker: WorkerIndex, vnodes: Vec<(VnodeId, Epoch)>) {
        let mut serving = lock(&self.serving);
        if serving.get(&worker.0) != Some(&vnodes) {
            serving.insert(worker.0, vnodes);
            self.tell_other_processes(&list_of(&serving));
        }
    }

    /// Records the addresses of the cluster's members. If they have changed, tells the edges in other processes.
    pub(crate) fn set_cores(&self, cores: &Arc<[String]>) {
        let _order = lock(&self.serving);
        if lock(&self.cores).replace(Arc::clone(cores)).as_ref() != Some(cores) {
            self.tell_other_processes(&ToEdge::Cores(Arc::clone(cores)));
        }
    }

    /// Sends the result of `measure` to the edges in other processes. It is called under a lock, so that the last report is
    /// the newest, although all workers send some.
    pub(crate) fn report_load(&self, measure: impl FnOnce() -> LoadReport) {
        let _order = lock(&self.serving);
        let report = measure();
        *lock(&self.overload) = (report.load.level != Level::Normal).then_some(report);
        self.tell_other_processes(&ToEdge::Load(report));
    }

    pub(crate) fn format(&self) -> Format {
        Format(self.format.load(Ordering::SeqCst))
    }

    /// Records the format of the data. If it has risen, tells the edges in other processes.
    pub(crate) fn raise_format(&self, format: Format) {
        let _order = lock(&self.serving);
        if self.format.fetch_max(format.0, Ordering::SeqCst) < format.0 {
            self.tell_other_processes(&ToEdge::Format(format));
        }
    }

    fn tell_other_processes(&self, message: &ToEdge) {
        for link in lock(&self.links).range(1..).flat_map(|(_, links)| links.iter()) {
            link.deliver(&mut vec![message.clone()]);
        }
    }

    /// Removes an edge. Messages for its sessions are dropped from now on.
    pub(crate) fn disconnect(&self, edge: u32) {
        lock(&self.links).remove(&edge);
        self.changes.fetch_add(1, Ordering::SeqCst);
    }
}

fn list_of(serving: &Serving) -> ToEdge {
    ToEdge::Serving(serving.values().flatten().copied().collect())
}

impl Outbox {
    pub(crate) fn new(edges: Arc<Edges>) -> Self {
        Self { edges, changes: 0, batches: Vec::new() }
    }

    /// Brings the outbox up to date with the linked edges: adds empty message lists for each edge that has connected,
    /// and drops the lists and messages of those that have disconnected.
    pub(crate) fn update(&mut self) {
        let changes = self.edges.changes.load(Ordering::SeqCst);
        if changes == self.changes {
            return;
        }
        self.changes = changes;
        let before = std::mem::take(&mut self.batches).into_iter();
        let mut before: BTreeMap<u32, Batches> = before.map(|batches| (batches.edge, batches)).collect();
        for (edge, links) in lock(&self.edges.links).iter() {
            self.batches.push(before.remove(edge).unwrap_or_else(|| Batches {
                edge: *edge,
                links: Arc::clone(links),
                messages: links.iter().map(|_| Vec::new()).collect(),
            }));
        }
    }

    /// Queues a message for the edge of `session`, to be sent by `deliver`. Drops the message if that edge is no longer
    /// linked to the core.
    pub(crate) fn push(&mut self, session: ConnectionId, message: ToEdge) {
        let place = self.batches.binary_search_by_key(&session.edge, |batches| batches.edge);
        if let Some(Batches { messages, .. }) = place.ok().and_then(|place| self.batches.get_mut(place)) {
            let link = usize::from(session.event_loop).min(messages.len().saturating_sub(1));
            if let Some(batch) = messages.get_mut(link) {
                batch.push(message);
            }
        }
    }

    /// Queues a copy of `message` on every link of every edge, so that all event loops get it at the next `deliver`.
    pub(crate) fn push_to_all(&mut self, message: &ToEdge) {
        for batch in self.batches.iter_mut().flat_map(|batches| &mut batches.messages) {
            batch.push(message.clone());
        }
    }

    /// Passes all queued messages to the links of their edges, in one batch for each link.
    pub(crate) fn deliver(&mut self) {
        for Batches { links, messages, .. } in &mut self.batches {
            for (link, batch) in links.iter().zip(messages).filter(|(_, batch)| !batch.is_empty()) {
                link.deliver(batch);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use iris_types::ErrorCode;

    use super::*;

    #[derive(Default)]
    struct Inbox(Mutex<Vec<ToEdge>>);

    impl EdgeLink for Inbox {
        fn deliver(&self, batch: &mut Vec<ToEdge>) {
            lock(&self.0).append(batch);
        }
    }

    fn close(edge: u32, event_loop: u16) -> (ConnectionId, ToEdge) {
        let session = ConnectionId { edge, event_loop, slot: 1, generation: 1 };
        (session, ToEdge::Close { session, code: ErrorCode::Replaced })
    }

    #[test]
    fn messages_reach_the_event_loop_or_the_edge_of_their_session() {
        let inboxes: Vec<Arc<Inbox>> = (0..3).map(|_| Arc::default()).collect();
        let link = |at: usize| Arc::clone(&inboxes[at]) as Arc<dyn EdgeLink>;
        let edges = Arc::new(Edges::new(vec![link(0), link(1)]));
        let mut outbox = Outbox::new(Arc::clone(&edges));
        let remote = edges.connect(link(2));
        let deliver = |outbox: &mut Outbox| {
            outbox.update();
            for (session, message) in
                [close(0, 0), close(0, 1), close(remote, 0), close(remote, 5), close(9, 0)]
            {
                outbox.push(session, message);
            }
            outbox.push_to_all(&ToEdge::Cores(Arc::new([])));
            outbox.deliver();
            inboxes.iter().map(|inbox| std::mem::take(&mut *lock(&inbox.0)).len()).collect::<Vec<_>>()
        };
        assert_eq!(deliver(&mut outbox), [2, 2, 4], "the remote edge gets the list of vnodes first");
        for _ in 0..2 {
            edges.set_serving(WorkerIndex(0), vec![(VnodeId(1), Epoch(1))]);
        }
        assert_eq!(deliver(&mut outbox), [2, 2, 4], "and each change of it");
        edges.disconnect(remote);
        assert_eq!(deliver(&mut outbox), [2, 2, 0]);
        assert_ne!(edges.connect(link(2)), remote, "no number is given twice");
    }
}
