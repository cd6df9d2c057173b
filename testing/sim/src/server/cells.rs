//! Several cells: the links between them, which are slow and are cut, and their clocks.

use iris_types::placement::Cells;
use iris_types::{CellId, Timestamp};
use iris_worker::peer_messages::packet::{PacketWriter, read_packet};
use iris_worker::{Input, WorkerMessage};

use super::{Process, Server};
use crate::world::{Event, World};

impl Process {
    pub(super) fn cell_of(&self, worker: usize) -> CellId {
        let member = self.cluster.as_ref().and_then(|cluster| cluster.members.get(worker));
        member.map_or(CellId(0), |member| member.cell)
    }
}

impl Server {
    pub(super) fn cell_of(&self, worker: usize) -> CellId {
        self.process.as_ref().map_or(CellId(0), |process| process.cell_of(worker))
    }

    /// Returns `true` if a cell has forwards that another has not confirmed, or work for a move. It may be silent for
    /// seconds before it goes on.
    pub(crate) fn has_work_for_other_cells(&self) -> bool {
        let mut workers = self.process.iter().flat_map(Process::running);
        workers.any(|(_, worker)| {
            worker.statistics().cell_queue_bytes > 0 || worker.statistics().homes_moving > 0
        })
    }
}

impl World {
    /// Returns the cells as `own` sees them.
    pub(super) fn cells_of(&self, own: CellId) -> Cells {
        let cells = Cells::new(own, self.options.cells, self.server.vnodes);
        cells
            .and_then(|cells| cells.with_added(self.options.added_cells))
            .unwrap_or_else(|| unreachable!("a few cells"))
    }

    pub(super) fn all_cells(&self) -> impl Iterator<Item = Cells> {
        (0..self.options.cells).map(|cell| self.cells_of(CellId(cell)))
    }

    /// Returns the time by the clock of a cell.
    pub(super) fn wall_of(&self, cell: CellId) -> Timestamp {
        self.wall(self.server.skew_ms + i64::from(cell.0) * self.options.cell_skew_ms)
    }

    /// Cuts the link between two cells in one or both directions, or all links of a cell.
    pub(crate) fn cut_some_cells(&mut self) {
        let one = CellId(self.random.u16(..self.options.cells));
        let mut others: Vec<CellId> = self.cells_of(one).others().collect();
        if self.random.bool() {
            others = self.random.choice(others).into_iter().collect();
        }
        let longest_ms = [500, 3_000, 30_000][self.random.usize(..3)];
        let (until, directions) = (self.now + self.random.u64(..longest_ms), self.random.usize(1..=2));
        for link in
            others.into_iter().flat_map(|other| [(one, other), (other, one)].into_iter().take(directions))
        {
            self.recorder
                .note(|| format!("nothing gets from cell {} to cell {} until {until}", link.0, link.1));
            self.server.cut_until.insert(link, until);
        }
    }

    /// Sends a message as bytes to some member of the cell `to`.
    pub(super) fn send_between_cells(&mut self, from: usize, to: CellId, message: WorkerMessage) {
        let is_cut = self
            .server
            .cut_until
            .get(&(self.server.cell_of(from), to))
            .is_some_and(|until| self.now < *until);
        let is_unreliable = self.options.unreliable_worker_links;
        let is_lost = is_cut || is_unreliable && self.random.u8(..32) == 0;
        // The link is cut, or the cell is down.
        let Some(worker) = self.gateway(to).filter(|_| !is_lost) else { return };
        let at =
            self.now + self.options.cell_delay_ms + if is_unreliable { self.random.u64(..10) } else { 0 };
        let (life, mut writer) = (self.server.life, PacketWriter::default());
        writer.push(message);
        for packet in writer.take() {
            match read_packet(packet.into()) {
                Ok(messages) => {
                    let inputs = messages.into_iter().map(Input::FromWorker);
                    inputs.for_each(|input| self.schedule(at, Event::ToWorker { life, worker, input }));
                }
                Err(error) => self.defect(|| format!("a packet cannot be read: {error}")),
            }
        }
    }

    /// Returns the member of a cell to which the others have a connection.
    fn gateway(&self, cell: CellId) -> Option<usize> {
        let process = self.server.process.as_ref()?;
        process.running().map(|(worker, _)| worker).find(|worker| process.cell_of(*worker) == cell)
    }
}
