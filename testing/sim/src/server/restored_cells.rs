//! The restore of a cell from a copy of its disk, and its rejoin while the other cells go on.

use bytes::Bytes;
use iris_store::Engine;
use iris_store_local::SimDisk;
use iris_types::CellId;
use iris_worker::rejoin::{Answerer, Link, Rejoin, RejoinError, Report, RestoreMark, RestoredCell};
use iris_worker::{Input, SharedCache};

use super::records::take_next_generation;
use crate::storage::Storage;
use crate::world::World;

/// Time in milliseconds after which a rejoin gives up waiting for the workers of another cell.
const PATIENCE_MS: u64 = 60_000;

/// The way from a restored cell to the others. The world goes on while a question is on its way.
struct SimulatedLink<'a> {
    world: &'a mut World,
    asker: CellId,
    /// The life of the server in which the rejoin has opened its storage.
    life: u32,
    /// Time at which the rejoin is interrupted.
    until: u64,
}

impl World {
    /// Returns `true` once the first start of all cells is complete. An operator makes no backup before that.
    pub(crate) fn have_cells_begun(&self) -> bool {
        self.server.begun_vnodes.len() == usize::from(self.options.cells) * self.server.vnodes.get() as usize
    }

    /// Returns a copy of a cell's disk as a crash would leave it now.
    pub(crate) fn copy_disk(&mut self, cell: CellId) -> SimDisk {
        let copy = self.storage_of(cell).disk.copy();
        copy.kill();
        copy
    }

    /// Opens `disk` as the storage of a cell that is lost, and begins a generation in it, as `iris restore` does.
    pub(crate) fn replace_disk(&mut self, cell: CellId, disk: SimDisk) {
        self.recorder.note(|| format!("cell {} is restored", cell.0));
        let seed = self.random.u64(..);
        let now = self.wall(0);
        let storage = self.storage_of(cell);
        storage.disk = disk;
        storage.set_capacity(None);
        storage.restart(false);
        let opened = storage.open(seed).map_err(anyhow::Error::msg).and_then(|opened| {
            let used = self.server.generation;
            self.server.generation = take_next_generation(&opened.engine, self.server.vnodes, now, used)?;
            Ok(opened)
        });
        match (opened, &mut self.server.process) {
            (Ok(opened), Some(process)) => process.opened[usize::from(cell.0)] = opened,
            (opened, _) => self.defect(|| format!("a restored cell does not open: {:?}", opened.err())),
        }
        self.server.follows_marks = true;
    }

    /// Keeps the members of all cells from starting until they have rejoined, and returns the cells. The server has to be down.
    pub(crate) fn await_rejoins(&mut self) -> Vec<CellId> {
        let cells = Vec::from_iter((0..self.options.cells).map(CellId));
        self.server.lost_cells.extend(&cells);
        self.server.follows_marks = true;
        cells
    }

    /// Prepares a restored cell, so that it answers the other restored ones.
    pub(crate) fn prepare_rejoin(&mut self, cell: CellId) -> Result<(), RejoinError> {
        self.with_restored(cell, |_, restored| Ok(restored.prepare()?))
    }

    /// Lets a restored cell rejoin, and starts its members. A crash of the server interrupts that, and so does the end of
    /// `lasts_ms`.
    pub(crate) fn rejoin(&mut self, cell: CellId, lasts_ms: Option<u64>) -> Result<Report, RejoinError> {
        self.recorder.note(|| format!("cell {} begins to rejoin", cell.0));
        self.prepare_rejoin(cell)?;
        let report = self.with_restored(cell, |world, restored| {
            let until = world.now + lasts_ms.unwrap_or(PATIENCE_MS);
            let mut link = SimulatedLink { life: world.server.life, world, asker: cell, until };
            Rejoin::survey(restored, restored.cells.others().collect(), &mut link)?.finish(1, &mut link)
        })?;
        self.recorder.note(|| format!("cell {} has rejoined: {report:?}", cell.0));
        self.start_lost_cell(cell);
        Ok(report)
    }

    /// Tells all workers the marks of their cells, as a thread of each core does.
    pub(super) fn follow_marks(&mut self, life: u32) {
        // No cell was restored, or the server is down.
        let Some(process) = self.server.process.as_ref().filter(|_| self.server.follows_marks) else {
            return;
        };
        let mark_of = |(worker, _)| {
            let engine = &process.opened[usize::from(process.cell_of(worker).0)].engine;
            Some((worker, RestoreMark::peek(engine).ok()??))
        };
        for (worker, mark) in Vec::from_iter(process.running().filter_map(mark_of)) {
            self.tell_worker(life, worker, Input::Restores(mark));
        }
    }

    fn with_restored<T>(
        &mut self,
        cell: CellId,
        work: impl for<'a> FnOnce(&mut Self, &'a RestoredCell<'a>) -> Result<T, RejoinError>,
    ) -> Result<T, RejoinError> {
        let engine =
            self.engine_of(cell).ok_or_else(|| RejoinError::Link("the server is down".to_owned()))?;
        let mut seed = [0; 32];
        self.random.fill(&mut seed);
        let restored = RestoredCell {
            engine: &engine,
            cache: &SharedCache::new(40_000),
            cells: self.cells_of(cell),
            vnodes: self.server.vnodes,
            seed,
            now: self.wall_of(cell),
        };
        let result = work(self, &restored);
        if self.storage.is_power_off() {
            self.crash_server(true);
        }
        result
    }

    fn engine_of(&self, cell: CellId) -> Option<Engine> {
        self.server.engines().nth(cell.0.into()).cloned()
    }

    fn storage_of(&mut self, cell: CellId) -> &mut Storage {
        match cell.0.checked_sub(1) {
            Some(index) => &mut self.other_storages[usize::from(index)],
            None => &mut self.storage,
        }
    }
}

impl SimulatedLink<'_> {
    fn pass(&mut self, ms: u64) -> Result<(), String> {
        self.world.pass(self.world.now + ms);
        match self.world.server.life == self.life {
            _ if !self.world.can_continue() => Err("the run has failed".to_owned()),
            true if self.world.now < self.until => Ok(()),
            true => Err("the time is over".to_owned()),
            false => Err("the server has crashed".to_owned()),
        }
    }
}

impl Link for SimulatedLink<'_> {
    fn ask(&mut self, cell: CellId, question: Bytes) -> Result<Bytes, String> {
        self.pass(self.world.options.cell_delay_ms)?;
        let answerer = Answerer {
            engine: self.world.engine_of(cell).ok_or("the server is down")?,
            cache: SharedCache::new(40_000),
            cells: self.world.cells_of(cell),
            vnodes: self.world.server.vnodes,
        };
        answerer.answer(self.asker, question, self.world.wall_of(cell)).map_err(|error| error.to_string())
    }

    fn wait_for(&mut self, _: CellId) -> Result<(), String> {
        self.pass(100)
    }
}
