//! Simulates an operator who stops the server cleanly, revokes the tokens of a user, or moves a home.

use iris_checkers::{Device, Fact, RevocationFact};
use iris_protocol::DrainHint;
use iris_types::{CellId, UserId, VnodeId};
use iris_worker::{AdminAnswer, AdminCommand, AdminId, Input, MoveOrder, WorkerIndex, change_plan};

use crate::device::user_name;
use crate::network::LinkId;
use crate::world::{Event, World};

impl World {
    /// Stops the server cleanly. It commits and flushes everything, and tells its clients when to connect again.
    pub(crate) fn drain_server(&mut self) {
        if !self.server.accepts() {
            return;
        }
        let life = self.server.life;
        let hint = DrainHint { reconnect_after_ms: 200, jitter_ms: 300 };
        // The server is down.
        let Some(process) = &mut self.server.process else { return };
        process.is_draining = true;
        let links: Vec<LinkId> = process.edges.keys().copied().collect();
        let workers = process.workers.len();
        process.edges.values_mut().for_each(|machine| machine.drain(hint));
        links.into_iter().for_each(|link| self.flush_edge(link));
        (0..workers).for_each(|worker| self.tell_worker(life, worker, Input::Drain));
    }

    pub(super) fn worker_drained(&mut self, worker: usize) {
        // The server is down.
        let Some(process) = &mut self.server.process else { return };
        if process.cluster.is_some() {
            return self.end_member(worker);
        }
        process.drained.insert(worker);
        if process.drained.len() == process.workers.len() {
            self.recorder.note(|| "the server is drained".to_owned());
            let power = !self.options.only_kills && self.random.bool();
            self.end_process(power);
        }
    }

    /// Pins a vnode to a member, or drains a member or ends its drain.
    pub(crate) fn change_plan(&mut self) {
        let count = u16::try_from(self.options.vnodes).unwrap_or(u16::MAX);
        let (vnode, member) =
            (VnodeId(self.random.u16(..count)), WorkerIndex(self.random.u16(..self.options.workers)));
        let drains = self.random.u8(..4) == 0;
        let cell =
            if self.options.cells > 1 { self.random.usize(..usize::from(self.options.cells)) } else { 0 };
        // The server is down.
        let Some(process) = &self.server.process else { return };
        // If this fails, the disk is full, or the next append fails as well.
        let _ = change_plan(&process.opened[cell].engine, |plan| {
            if !drains {
                plan.pins.insert(vnode, member);
            } else if !plan.drained.remove(&member) {
                plan.drained.insert(member);
            }
        });
        if self.storage.is_power_off() {
            self.crash_server(true);
        }
    }

    /// Revokes all tokens that were issued to a user so far.
    pub(crate) fn revoke(&mut self, user: UserId) {
        if !self.server.accepts() {
            return;
        }
        let issued_up_to = self.wall(self.server.skew_ms).0;
        let (life, home) = (self.server.life, self.server.worker_of(self.server.vnodes.of_user(&user)));
        let worker = self.some_member().unwrap_or(home);
        let id = self.random.u64(..);
        // The server is down.
        let Some(process) = &mut self.server.process else { return };
        process.revocations.insert(id, (user.clone(), issued_up_to));
        let command = AdminCommand::RevokeUser { user };
        self.tell_worker(life, worker, Input::Admin { id: AdminId(id), command });
    }

    /// Asks for the home of some user, in order to move it.
    pub(crate) fn move_some_home(&mut self) {
        if self.server.records.are_pending() {
            return;
        }
        let user = user_name(self.random.usize(..usize::from(self.options.users)));
        self.ask_about_home(user, None);
    }

    fn ask_about_home(&mut self, user: UserId, order: Option<MoveOrder>) {
        let (life, worker, id) = (self.server.life, self.some_member(), self.random.u64(..));
        // The server is down.
        let (Some(process), Some(worker)) = (&mut self.server.process, worker) else { return };
        if order.is_none() {
            process.asked_homes.insert(id, user.clone());
        }
        self.recorder.note(|| format!("the operator asks for the home of {user}: {order:?}"));
        let input = Input::Admin { id: AdminId(id), command: AdminCommand::Home { user, order } };
        self.schedule(self.now, Event::ToWorker { life, worker, input });
    }

    /// Gives an operator's command about `user` to some member, or to the user's worker.
    pub(crate) fn tell_as_operator(&mut self, user: &UserId, input: Input) {
        let home = self.server.worker_of(self.server.vnodes.of_user(user));
        let worker = self.some_member().unwrap_or(home);
        self.tell_worker(self.server.life, worker, input);
    }

    pub(super) fn admin_answered(&mut self, id: u64, answer: &AdminAnswer) {
        self.encryption.operator_answered(id, answer);
        self.record_answered(AdminId(id), answer);
        // The server is down.
        let Some(process) = &mut self.server.process else { return };
        // An order for the user's present cell cancels a move, and one for a third cell replaces it.
        if let (Some(user), AdminAnswer::Home(status)) = (process.asked_homes.remove(&id), answer) {
            let order =
                MoveOrder { to: CellId(self.random.u16(..self.options.cells)), version: status.home.version };
            return self.ask_about_home(user, Some(order));
        }
        // The answer belongs to another command.
        let Some((user, issued_up_to)) = process.revocations.remove(&id) else { return };
        if *answer == AdminAnswer::Done {
            let user = self.recorder.user(&user);
            let fact = RevocationFact::Ok { user, issued_up_to };
            self.recorder.fact(Device::NOBODY, 0, Fact::Revocation(fact));
        }
    }
}
