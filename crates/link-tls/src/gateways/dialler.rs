//! Keeps the links that a machine wants, and ends all others.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use iris_link::LinkError;
use iris_link::frame::hello::Hello;
use iris_link::gateways::{CellSet, LinkKind, LinkState, Peer};
use iris_server_limits::REGION_LINK_POLL_MS;
use iris_types::Monotonic;
use tokio::sync::Notify;
use tokio::task::AbortHandle;

use super::RegionalNode;
use crate::connection::{self, End, Retries};
use crate::node::{Node, Tasks, lock};

/// Pause between two looks at the states of the links.
pub(super) const POLL: Duration = Duration::from_millis(REGION_LINK_POLL_MS);

/// A link that this node opens.
pub(super) type Link = (LinkKind, Peer);

/// Function that returns the end of a new connection. It gets this node as it greets there, and the signal that wakes the connection.
type Opener = Arc<dyn Fn(&Node, &Link, Arc<Notify>) -> Box<dyn DialledEnd> + Send + Sync>;

/// The end of a connection that a [`Dialler`] has opened. It has to clean up when it is dropped.
pub(super) trait DialledEnd: End + Send {
    fn greeting(&self) -> Option<&Hello>;

    /// Returns the cells to which the link leads, `None` until the greeting has arrived.
    fn reach(&self) -> Option<CellSet>;
}

/// A set of links, each with a task that connects again whenever it ends.
pub(super) struct Dialler {
    own: RegionalNode,
    tasks: Tasks,
    open: Opener,
    links: BTreeMap<Link, (AbortHandle, Arc<Mutex<LinkState>>)>,
}

impl Dialler {
    pub(super) fn new(
        own: RegionalNode,
        tasks: Tasks,
        open: impl Fn(&Node, &Link, Arc<Notify>) -> Box<dyn DialledEnd> + Send + Sync + 'static,
    ) -> Self {
        Self { own, tasks, open: Arc::new(open), links: BTreeMap::new() }
    }

    pub(super) fn state(&self, kind: LinkKind, peer: &Peer) -> LinkState {
        self.links.get(&(kind, peer.clone())).map_or(LinkState::Connecting, |(_, state)| *lock(state))
    }

    /// Returns the links that are open.
    pub(super) fn open_links(&self) -> impl Iterator<Item = &Link> {
        let open = self.links.iter().filter(|(_, (_, state))| matches!(*lock(state), LinkState::Open(_)));
        open.map(|(link, _)| link)
    }

    /// Begins to open the links in `wanted` that are new, and ends those that are not in it.
    pub(super) fn keep(&mut self, wanted: BTreeSet<Link>) {
        for (_, (task, _)) in self.links.extract_if(.., |link, _| !wanted.contains(link)) {
            task.abort();
        }
        for link in wanted {
            self.links.entry(link).or_insert_with_key(|link| {
                let state = Arc::default();
                let node = self.own.in_cell(link.1.cell);
                (
                    self.tasks.spawn(dial(node, link.clone(), Arc::clone(&self.open), Arc::clone(&state))),
                    state,
                )
            });
        }
    }
}

async fn dial(node: Node, link: Link, open: Opener, state: Arc<Mutex<LinkState>>) {
    let (kind, Peer { address, .. }) = &link;
    let mut retries = Retries::new(&node);
    loop {
        let client = node.identity.current().client_of(*kind);
        let error = match connection::connect_with(&node, client, address).await {
            Ok(stream) => {
                let wake = Arc::new(Notify::new());
                let end = open(&node, &link, Arc::clone(&wake));
                let mut observed = Observed { node: &node, end, state: &state };
                let error = connection::run(&node, stream, &mut observed, &wake).await;
                if observed.end.greeting().is_some() {
                    retries.reset();
                }
                error
            }
            Err(error) => error,
        };
        *lock(&state) = LinkState::Failed;
        retries.pause(address, &error).await;
    }
}

/// An end that keeps the state of its link up to date.
struct Observed<'a> {
    node: &'a Node,
    end: Box<dyn DialledEnd>,
    state: &'a Mutex<LinkState>,
}

impl End for Observed<'_> {
    fn receive(&mut self, bytes: &[u8], now: Monotonic) -> Result<(), LinkError> {
        self.end.receive(bytes, now)?;
        if let Some(reach) = self.end.reach() {
            *lock(self.state) = LinkState::Open(reach);
        }
        Ok(())
    }

    fn handle_deadline(&mut self, now: Monotonic) -> Result<(), LinkError> {
        self.node.versions.check(self.end.greeting())?;
        self.end.handle_deadline(now)
    }

    fn transmit(&mut self, out: &mut Vec<u8>, now: Monotonic) {
        self.end.transmit(out, now);
    }

    fn deadline(&self) -> Monotonic {
        self.end.deadline()
    }
}
