//! The links of an edge to the cells of other regions: through a gateway, or directly while the data have the first format.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, Weak};

use iris_link::frame::hello::Hello;
use iris_link::gateways::{CellSet, GatewayEnd, LinkKind};
use iris_link::{CoreLink, LinkError, WithRoutes};
use iris_types::{CellId, Format, Monotonic};
use tokio::sync::Notify;

use super::RegionalNode;
use super::dialler::{DialledEnd, Dialler, POLL};
use crate::connection::End;
use crate::edge_links::EdgeLinks;
use crate::node::{Node, Tasks, lock};

/// The routes to each cell, in the order of the cells' numbers.
type AllLinks = Arc<[Arc<EdgeLinks>]>;

/// The cells whose routes have got messages since a connection to a gateway has last looked.
struct Signal {
    cells: AtomicU64,
    wake: Arc<Notify>,
}

/// Links the routes to the far cells of the edge `own`, for as long as it is polled.
pub(crate) async fn link_far_cells(own: RegionalNode, all: AllLinks, tasks: Tasks) {
    let far = own.topology.far_cells();
    let links_of = |cell: CellId| all.get(usize::from(cell.0));
    let far_links = || far.iter().filter_map(|cell| Some((cell, links_of(cell)?)));
    let Some(home) = links_of(own.topology.own()) else { return }; // A node belongs to one of the cells.
    // The greeting says which format the data have. All cells have the same number of vnodes, so logins can wait from now on.
    home.first_greeting().await;
    let signals: Arc<Mutex<Vec<Weak<Signal>>>> = Arc::default();
    for (cell, links) in far_links() {
        let signals = Arc::clone(&signals);
        links.prepare_like(home, Box::new(move || signal(&signals, cell)));
    }
    if home.format() < Format::GATEWAYS {
        for (cell, links) in far_links() {
            links.dial(
                own.topology.gateways(CellSet::of(cell)).into_iter().map(|peer| peer.address).collect(),
            );
        }
        while home.format() < Format::GATEWAYS {
            tokio::time::sleep(POLL).await;
        }
    }
    let routes = Arc::clone(&all);
    let mut dialler = Dialler::new(own.clone(), tasks, move |node, (_, peer), wake| {
        let signal = Arc::new(Signal { cells: AtomicU64::new(0), wake });
        let mut signals = lock(&signals);
        signals.retain(|signal| signal.strong_count() > 0);
        signals.push(Arc::downgrade(&signal));
        let (clock, now) = (node.clock)();
        let end = GatewayEnd::new(node.greeter(), far, clock, now);
        Box::new(ToGateway {
            node: node.clone(),
            address: peer.address.clone(),
            all: Arc::clone(&routes),
            signal,
            end,
        })
    });
    let mut choice = own.topology.edge_choice();
    loop {
        choice.update(|peer| dialler.state(LinkKind::EdgeToGateway, peer), own.node.now());
        dialler.keep(choice.wanted().map(|peer| (LinkKind::EdgeToGateway, peer.clone())).collect());
        // After an upgrade, the direct links to a cell serve until a gateway reaches it.
        far_links().filter(|(cell, _)| choice.reach().contains(*cell)).for_each(|(_, links)| links.hang_up());
        tokio::time::sleep(POLL).await;
    }
}

fn signal(signals: &Mutex<Vec<Weak<Signal>>>, cell: CellId) {
    for signal in lock(signals).iter().filter_map(Weak::upgrade) {
        signal.cells.fetch_or(CellSet::of(cell).0, Ordering::SeqCst);
        signal.wake.notify_one();
    }
}

/// The edge's end of a connection to a gateway. Its routes are withdrawn when this value is dropped.
struct ToGateway {
    node: Node,
    address: String,
    all: AllLinks,
    signal: Arc<Signal>,
    end: GatewayEnd,
}

/// Returns the function with which a link changes the routes to a cell.
fn changing(all: &AllLinks) -> impl FnMut(CellId, WithRoutes<'_>) {
    |cell, work| {
        if let Some(links) = all.get(usize::from(cell.0)) {
            links.with_routes(work);
        }
    }
}

impl End for ToGateway {
    fn receive(&mut self, bytes: &[u8], now: Monotonic) -> Result<(), LinkError> {
        let has_greeted = self.end.gateway().is_some();
        self.end.receive(bytes, now)?;
        if let Some(hello) = self.end.gateway().filter(|_| !has_greeted) {
            tracing::info!("linked to the gateway at {}", self.address);
            self.node.compare_clocks(&self.address, hello);
        }
        self.end.deliver(changing(&self.all));
        Ok(())
    }

    fn handle_deadline(&mut self, now: Monotonic) -> Result<(), LinkError> {
        self.end.handle_deadline(now)
    }

    fn transmit(&mut self, out: &mut Vec<u8>, now: Monotonic) {
        self.end.wake(CellSet(self.signal.cells.swap(0, Ordering::SeqCst)));
        self.end.transmit(out, now, |cell, work| {
            if let Some(links) = self.all.get(usize::from(cell.0)) {
                links.take_from_routes(work, now);
            }
        });
    }

    fn deadline(&self) -> Monotonic {
        self.end.deadline()
    }
}

impl DialledEnd for ToGateway {
    fn greeting(&self) -> Option<&Hello> {
        self.end.gateway()
    }

    fn reach(&self) -> Option<CellSet> {
        self.end.reach()
    }
}

impl Drop for ToGateway {
    fn drop(&mut self) {
        self.end.close(changing(&self.all));
    }
}
