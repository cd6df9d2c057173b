//! The links of an edge to the cores of all cells. A client may connect to any edge, and reaches the cell of its user.

use std::sync::Arc;

use iris_cluster::{CoreLink, ToCore};
use iris_types::CellId;
use iris_types::placement::Cells;

use crate::EdgeLinks;

/// The links of an edge in a deployment with several cells. The event loops use it as their [`CoreLink`].
pub struct CellLinks {
    pub cells: Cells,
    /// Links to each cell, in the order of their numbers.
    pub links: Vec<Arc<EdgeLinks>>,
}

impl CoreLink for CellLinks {
    fn submit(&self, batch: &mut Vec<ToCore>) {
        let mut parts: Vec<Vec<ToCore>> = self.links.iter().map(|_| Vec::new()).collect();
        for message in std::mem::take(batch) {
            parts.get_mut(usize::from(self.cells.of_user(message.user()).0)).unwrap_or(batch).push(message);
        }
        for (mut part, links) in parts.into_iter().zip(&self.links).filter(|(part, _)| !part.is_empty()) {
            links.submit(&mut part);
            batch.append(&mut part);
        }
    }

    fn register(&self, event_loop: u16, cell: CellId, sessions: Vec<ToCore>) {
        if let Some(links) = self.links.get(usize::from(cell.0)) {
            links.register(event_loop, cell, sessions);
        }
    }
}
