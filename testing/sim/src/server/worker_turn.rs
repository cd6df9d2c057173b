//! Ends the turn of a worker, and carries out its outputs.

use std::panic::{AssertUnwindSafe, catch_unwind};

use iris_link::ToEdge;
use iris_types::InboxItem;
use iris_types::planted::is_planted;
use iris_worker::{CallQueue, Output, StopReason};

use crate::campaign;
use crate::world::{Event, World};

impl World {
    pub(super) fn worker_turn(&mut self, worker: usize) {
        // The server is down.
        let Some(process) = &mut self.server.process else { return };
        let machine = &mut process.workers[worker];
        if catch_unwind(AssertUnwindSafe(|| machine.end_turn())).is_err() {
            machine.defect("a panic");
        }
        let outputs: Vec<Output> = machine.take_outputs().collect();
        let mut outputs = outputs.into_iter();
        for output in outputs.by_ref() {
            if let Output::Stop { reason } = output {
                return self.worker_stopped(worker, &reason);
            }
            self.worker_output(worker, output);
            if self.server.process.is_none() {
                return;
            }
        }
        self.schedule_server_tick();
    }

    fn worker_output(&mut self, worker: usize, output: Output) {
        let life = self.server.life;
        match output {
            Output::Call { id, call } => {
                if call.queue().hinders_restart()
                    && let Some(process) = &mut self.server.process
                {
                    process.unfinished_calls.insert((worker, id));
                }
                let is_slow = worker == 1 && call.queue() == CallQueue::Log;
                let slow_ms = if is_slow { self.options.slow_log_ms_max } else { 0 };
                let delay = self.random.u64(0..=self.options.disk_ms_max / 2 + slow_ms);
                self.schedule(self.now + delay, Event::Execute { life, worker, id, call });
            }
            Output::Answer { session, id, answer } => {
                self.observe_answer(session, id, &answer);
                self.send_to_edge(worker, ToEdge::Answer { session, id, answer });
            }
            Output::Push { session, entry } => {
                if let InboxItem::Message(message) = &entry.item {
                    self.observe_left(message.conversation, message.seq.0, &message.from, message.id);
                }
                self.push(worker, session, ToEdge::Push { session, entry });
            }
            Output::SyncNeeded { session, offset } => {
                self.push(worker, session, ToEdge::SyncNeeded { session, offset });
            }
            Output::Close { session, code } => self.send_to_edge(worker, ToEdge::Close { session, code }),
            Output::Redirect { session, cell } => {
                self.send_to_edge(worker, ToEdge::Redirect { session, cell })
            }
            Output::Presence { session, presence } => {
                self.send_to_edge(worker, ToEdge::Presence { session, presence });
            }
            Output::Typing { session, typing } => {
                self.send_to_edge(worker, ToEdge::Typing { session, typing });
            }
            Output::ToWorker { to, message } => self.send_between_workers(worker, to, message),
            Output::ToCell { to, message } => self.send_between_cells(worker, to, message),
            Output::Admin { id, answer } => self.admin_answered(id.0, &answer),
            Output::Ready => {
                if let Some(process) = &mut self.server.process {
                    process.ready.insert(worker);
                }
                self.recorder.note(|| format!("worker {worker} is ready"));
            }
            Output::Drained => self.worker_drained(worker),
            Output::Serving(served) => self.member_serves(worker, served),
            Output::Cluster(status) => self.member_sees(worker, &status),
            Output::Warning(text) => self.recorder.note(|| format!("worker {worker} warns: {text}")),
            Output::Revoked(record) => self.server.records.since_backup.push(record),
            Output::DeviceRemoved { .. } | Output::Arrival(_) | Output::Stop { .. } => {}
        }
    }

    fn worker_stopped(&mut self, worker: usize, reason: &StopReason) {
        self.recorder.note(|| format!("worker {worker} stops: {reason}"));
        let excused = match reason {
            StopReason::Defect(_) if campaign::SURVIVED.iter().any(|fault| is_planted(*fault)) => {
                return self.worker_has_stopped(worker, reason);
            }
            StopReason::Rejoin => return self.worker_has_stopped(worker, reason),
            // Other members may take the vnodes of a slow one at any time.
            StopReason::Sealed | StopReason::Superseded { .. } | StopReason::CutOff
                if self.options.is_cluster() =>
            {
                return self.worker_has_stopped(worker, reason);
            }
            StopReason::Poisoned(_) => self.storage.is_faulty,
            StopReason::StartRefused(_) => self.storage.explains_refused_start(),
            StopReason::Sealed
            | StopReason::Superseded { .. }
            | StopReason::CutOff
            | StopReason::Replaced { .. }
            | StopReason::Defect(_) => false,
        };
        if !excused {
            let reason = reason.to_string();
            self.defect(|| format!("worker {worker} stopped without cause: {reason}"));
        }
        self.server.counters.stops += 1;
        let power = !self.options.only_kills && self.random.bool();
        self.end_process(power);
    }
}
