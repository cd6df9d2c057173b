//! The records that a server keeps beside its backups, and the part of a restore that applies them.

use std::collections::{BTreeSet, VecDeque};
use std::sync::Arc;

use iris_store::Engine;
use iris_types::placement::VnodeCount;
use iris_types::{CellId, Timestamp, UserId};
use iris_worker::{
    AdminAnswer, AdminCommand, AdminId, Cell, CellError, ClusterId, Generation, Input, RestoredRemovals,
    Revocation, Revoked, read_restored, store_restored,
};

use super::Server;
use crate::world::{Event, World};

/// Time in milliseconds after which a record is given to the server again, because a fault has taken its answer.
const ANSWER_MS_MAX: u64 = 2_000;

#[derive(Default)]
pub(crate) struct Records {
    /// The records since the last backup, in the order of their commits.
    pub(crate) since_backup: Vec<Revocation>,
    /// The deletions that a restore keeps in force.
    pub(super) removals: Arc<RestoredRemovals>,
    /// The commands that the cells have to carry out before the server accepts a client, each with its user.
    to_repeat: VecDeque<(CellId, UserId, AdminCommand)>,
    /// The id of the first of those, and its time.
    asked: Option<(AdminId, u64)>,
}

impl Records {
    pub(super) fn are_pending(&self) -> bool {
        !self.to_repeat.is_empty()
    }
}

impl Server {
    /// Returns a worker of a cell that takes an operator's command about a user.
    fn worker_for(&self, cell: CellId, user: &UserId) -> Option<usize> {
        let process = self.process.as_ref().filter(|_| !self.is_starting())?;
        if process.cluster.is_none() {
            return Some(self.worker_of(self.vnodes.of_user(user)));
        }
        process.running().map(|(worker, _)| worker).find(|worker| process.cell_of(*worker) == cell)
    }
}

/// Begins the next generation in restored data. It is above `used`.
pub(super) fn take_next_generation(
    engine: &Engine,
    vnodes: VnodeCount,
    now: Timestamp,
    used: Generation,
) -> Result<Generation, CellError> {
    // The simulated server stores no such register at its start, so this one counts the vnodes that were claimed.
    match Cell::read_or_create(engine, vnodes, ClusterId([1; 8]), now) {
        Ok(_) | Err(CellError::OtherVnodeCount { .. }) => Cell::take_next_generation(engine, used),
        Err(error) => Err(error),
    }
}

impl World {
    /// Does what `iris restore` does with the disks of a backup: begins a generation, and has the `records` applied.
    pub(crate) fn begin_generation(&mut self, mut records: Vec<Revocation>) {
        let seed = self.random.u64(..);
        let now = self.wall(0);
        let mut removals = Ok(RestoredRemovals::default());
        for storage in [&mut self.storage].into_iter().chain(&mut self.other_storages) {
            removals = removals.and_then(|_| {
                let engine = storage.open(seed).map_err(anyhow::Error::msg)?.engine;
                take_next_generation(&engine, self.server.vnodes, now, Generation(0))?;
                store_restored(&engine, &records)?;
                anyhow::Ok(read_restored(&engine)?)
            });
            storage.restart(false);
        }
        match removals {
            Ok(removals) => self.server.records.removals = Arc::new(removals),
            Err(error) => self.defect(|| format!("a backup cannot be restored: {error}")),
        }
        records.retain(|Revocation { revoked, .. }| {
            revoked.is_known_to_0_3()
                || revoked.is_change_of_devices()
                || matches!(revoked, Revoked::Colleague | Revoked::OpenGroup(_))
        });
        // A value needs the entries of the device list before it.
        records.sort_by_key(|record| {
            if let Revoked::Keys(write) = &record.revoked {
                (write.position, write.name.is_some())
            } else if matches!(record.revoked, Revoked::Registration(_)) {
                (0, false)
            } else {
                (u32::MAX, false)
            }
        });
        // The server applies a record only if its user is at home in the cell that has made it. The manual names that limit for users who have moved, and the
        // swarm leaves it out: it lets the moves in the backup end, and then gives all records to all cells.
        let to_repeat = &mut self.server.records.to_repeat;
        if self.options.cells > 1 {
            for user in BTreeSet::from_iter(records.iter().map(|record| &record.user)) {
                to_repeat.push_back((
                    CellId(0),
                    user.clone(),
                    AdminCommand::Home { user: user.clone(), order: None },
                ));
            }
        }
        // The cells that are not the user's home ignore a record.
        for cell in (0..self.options.cells).map(CellId) {
            for record in &records {
                to_repeat.push_back((cell, record.user.clone(), AdminCommand::of_revocation(record.clone())));
            }
        }
    }

    /// Gives the next record to the server, unless it is working on that.
    pub(super) fn repeat_next_record(&mut self) {
        let server = &self.server;
        let is_asked = server.records.asked.is_some_and(|(_, at)| self.now < at + ANSWER_MS_MAX);
        let Some((cell, user, command)) = server.records.to_repeat.front().filter(|_| !is_asked) else {
            return; // There is nothing to do now.
        };
        let Some(worker) = server.worker_for(*cell, user) else { return }; // The cell is not up yet.
        let command = command.clone();
        let id = AdminId(self.random.u64(..));
        self.server.records.asked = Some((id, self.now));
        self.send_to_worker(
            worker,
            Event::ToWorker { life: self.server.life, worker, input: Input::Admin { id, command } },
        );
    }

    pub(super) fn record_answered(&mut self, id: AdminId, answer: &AdminAnswer) {
        let records = &mut self.server.records;
        let is_awaited = records.asked.take_if(|(asked, _)| *asked == id).is_some();
        let is_done = match answer {
            AdminAnswer::Home(status) => status.moving_to.is_none(),
            AdminAnswer::Refused(_) => false,
            AdminAnswer::Done
            | AdminAnswer::Devices(_)
            | AdminAnswer::Account(_)
            | AdminAnswer::Groups { .. }
            | AdminAnswer::Sent { .. } => true,
        };
        if is_awaited && is_done {
            records.to_repeat.pop_front();
            self.repeat_next_record();
        }
    }
}
