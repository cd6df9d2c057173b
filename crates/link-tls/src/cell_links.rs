//! The links of an edge to the cores of all cells. A client may connect to any edge, and reaches the cell of its user.

use std::sync::Arc;

use iris_link::{CoreLink, ToCore, submit_to_cells};
use iris_types::load::Load;
use iris_types::placement::Cells;
use iris_types::{CellId, Format};

use crate::EdgeLinks;

/// The links of an edge in a deployment with several cells. The event loops use it as their [`CoreLink`].
pub struct CellLinks {
    pub cells: Cells,
    /// Links to each cell, in the order of their numbers.
    pub links: Vec<Arc<EdgeLinks>>,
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
