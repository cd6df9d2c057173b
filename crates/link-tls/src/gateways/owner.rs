//! The core's end of a connection from a gateway of its cell.

use std::sync::Arc;

use iris_link::gateways::{EdgeNumbers, OwnerEnd};
use iris_link::{EdgeLink, LinkError, LinkedCore, Routed, ToEdge};
use iris_types::Monotonic;
use iris_types::placement::VnodeCount;

use crate::connection::{self, End, PeerError, Stream};
use crate::link_queue::LinkQueue;
use crate::node::Node;

/// Serves a gateway until its connection ends. Returns the reason, and a detach for each session of its edges, which the caller
/// has to submit to the core.
pub(crate) async fn serve_gateway(
    node: &Node,
    core: &dyn LinkedCore,
    vnodes: VnodeCount,
    stream: Stream,
) -> (PeerError, Vec<Routed>) {
    let queue = Arc::new(LinkQueue::default());
    let own_number = core.connect_edge(Arc::clone(&queue) as _);
    let (clock, now) = (node.clock)();
    let mut link = FromGateway {
        node,
        end: OwnerEnd::new(node.greeter(), vnodes, clock, now),
        edges: Edges { core, queue: Arc::new(SessionsOnly(Arc::clone(&queue))) },
        queue: &queue,
        to_core: Vec::new(),
        to_edges: Vec::new(),
    };
    // This is cancelled only when the core stops, which then needs no disconnects.
    let error = connection::run(node, stream, &mut link, &queue.wake).await;
    core.disconnect_edge(own_number);
    (error, link.end.end(&mut link.edges))
}

/// The way into the link's queue for one of its edges. The link itself gets the core's lists and loads once for all of them.
struct SessionsOnly(Arc<LinkQueue>);

impl EdgeLink for SessionsOnly {
    fn deliver(&self, batch: &mut Vec<ToEdge>) {
        batch.retain(|message| message.session().is_some());
        if !batch.is_empty() {
            self.0.deliver(batch);
        }
    }
}

struct Edges<'a> {
    core: &'a dyn LinkedCore,
    queue: Arc<SessionsOnly>,
}

impl EdgeNumbers for Edges<'_> {
    fn connect(&mut self) -> u32 {
        self.core.connect_edge(Arc::clone(&self.queue) as _)
    }

    fn disconnect(&mut self, edge: u32) {
        self.core.disconnect_edge(edge);
    }
}

struct FromGateway<'a> {
    node: &'a Node,
    end: OwnerEnd,
    edges: Edges<'a>,
    queue: &'a LinkQueue,
    /// Scratch buffers, which are empty between method calls.
    to_core: Vec<Routed>,
    to_edges: Vec<ToEdge>,
}

impl FromGateway<'_> {
    fn submit(&mut self, now: Monotonic) {
        self.end.take_messages(&mut self.to_core, now);
        if !self.to_core.is_empty() {
            self.edges.core.submit_routed(&mut self.to_core);
            self.end.refuse(std::mem::take(&mut self.to_core), now);
        }
    }
}

impl End for FromGateway<'_> {
    fn receive(&mut self, bytes: &[u8], now: Monotonic) -> Result<(), LinkError> {
        self.end.receive(bytes, now, &mut self.edges)
    }

    fn handle_deadline(&mut self, now: Monotonic) -> Result<(), LinkError> {
        self.node.versions.check(self.end.gateway())?;
        self.submit(now);
        self.end.handle_deadline(now)
    }

    fn transmit(&mut self, out: &mut Vec<u8>, now: Monotonic) {
        // Otherwise the messages stay in the queue, whose length is limited.
        if self.end.wants_messages() {
            self.queue.take(&mut self.to_edges);
            self.end.send(&mut self.to_edges);
            self.submit(now);
        }
        self.end.transmit(out, now);
    }

    fn deadline(&self) -> Monotonic {
        self.end.deadline()
    }
}
