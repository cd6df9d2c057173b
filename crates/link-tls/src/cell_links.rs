//! The links of an edge to the cores of all cells. A client may connect to any edge, and reaches the cell of its user.

use std::io;
use std::sync::Arc;

use iris_link::gateways::CellSet;
use iris_link::{CoreLink, EdgeLink, ToCore, submit_to_cells};
use iris_types::load::Load;
use iris_types::placement::Cells;
use iris_types::{CellId, Format};

use crate::edge_links::EdgeLinks;
use crate::gateways::{RegionalNode, link_far_cells};
use crate::node::Thread;

/// The links of an edge in a deployment with several cells. The event loops use it as their [`CoreLink`].
pub struct CellLinks {
    cells: Cells,
    /// Routes to each cell, in the order of their numbers.
    links: Arc<[Arc<EdgeLinks>]>,
    /// Thread of the links to gateways. `None` if all cells are in one region.
    _thread: Option<Thread>,
}

impl CellLinks {
    /// Begins to link the edge `own` to the cores of its region, and to the other regions. `views` has the cells as each of them
    /// sees them, `cores` further addresses in the own cell, and `inboxes` the queue of each event loop.
    ///
    /// # Errors
    /// The system's error if a thread cannot be started.
    pub fn start(
        own: RegionalNode,
        views: &[Cells],
        cores: &[String],
        inboxes: &[Arc<dyn EdgeLink>],
    ) -> io::Result<Self> {
        let topology = &own.topology;
        let far = topology.far_cells();
        let mut links = Vec::new();
        for cells in views {
            let cell = cells.own();
            let listed =
                topology.gateways(CellSet::of(cell).without(far)).into_iter().map(|peer| peer.address);
            let cores = listed.chain(cores.iter().filter(|_| cell == topology.own()).cloned()).collect();
            links.push(Arc::new(EdgeLinks::to_cell(own.in_cell(cell), *cells, cores, inboxes.to_vec())?));
        }
        let links: Arc<[_]> = links.into();
        let cells = views.get(usize::from(topology.own().0)).copied().unwrap_or(Cells::SINGLE);
        let thread = (!far.is_empty()).then(|| Thread::start("edge-gateways", &own.node)).transpose()?;
        if let Some(tasks) = thread.as_ref().map(Thread::tasks) {
            tasks.spawn(link_far_cells(own, Arc::clone(&links), tasks.clone()));
        }
        Ok(Self { cells, links, _thread: thread })
    }

    /// Returns the links to the cores of the edge's own cell.
    #[must_use]
    pub fn own(&self) -> Option<Arc<EdgeLinks>> {
        self.links.get(usize::from(self.cells.own().0)).cloned()
    }
}

impl CoreLink for CellLinks {
    fn submit(&self, batch: &mut Vec<ToCore>) {
        submit_to_cells(self.cells, batch, |cell, work| {
            if let Some(links) = self.links.get(usize::from(cell.0)) {
                links.with_routes(work);
            }
        });
    }

    fn submit_to(&self, cell: CellId, batch: &mut Vec<ToCore>) {
        if let Some(links) = self.links.get(usize::from(cell.0)) {
            links.submit(batch);
        }
    }

    /// Looks only at the edge's own cell, in which most of its clients are at home.
    fn room(&self) -> usize {
        self.links.get(usize::from(self.cells.own().0)).map_or(usize::MAX, |links| links.room())
    }

    /// Takes the newest format, because a cell that cannot be reached reports none. The other cells follow within seconds.
    fn format(&self) -> Format {
        self.links.iter().map(|links| links.format()).max().unwrap_or(Format::FIRST)
    }

    fn highest_load(&self) -> Load {
        self.links.iter().map(|links| links.highest_load()).fold(Load::default(), Load::higher)
    }

    /// Asks the cell at which the connection has logged in. Other messages are not shed.
    fn load_for(&self, message: &ToCore) -> Load {
        let load_in = |links: &Arc<EdgeLinks>| {
            links.read_routes(|routes| routes.has_session_of(message).then(|| routes.load_for(message)))?
        };
        self.links.iter().find_map(load_in).unwrap_or_default()
    }

    fn register(&self, event_loop: u16, cell: CellId, sessions: Vec<ToCore>) {
        if let Some(links) = self.links.get(usize::from(cell.0)) {
            links.register(event_loop, cell, sessions);
        }
    }
}
