//! Restarts a worker after a defect while the server process continues, as the threads of the core do.

use std::sync::Arc;

use iris_link::{RestartedVnodes, ToEdge};
use iris_worker::{Input, ServedVnodes, StopReason};

use crate::network::LinkId;
use crate::world::World;

impl World {
    /// Restarts a stopped worker, unless one of its calls is still being executed. Ends the process if there were too
    /// many defects.
    pub(super) fn restart_worker(&mut self, worker: usize) {
        let (wall, monotonic) = (self.wall_of(self.server.cell_of(worker)), self.monotonic());
        // The server is down.
        let Some(process) = &mut self.server.process else { return };
        if process.unfinished_calls.iter().any(|(of, _)| *of == worker) {
            return;
        }
        // The worker is running.
        let Some(reason) = process.stopped.remove(&worker) else { return };
        let machine = &mut process.workers[worker];
        if machine.restart(&reason, wall, monotonic).is_none() {
            return self.end_process(false);
        }
        self.server.counters.restarts += 1;
        self.recorder.note(|| format!("worker {worker} restarts after {reason}"));
        if !self.options.is_cluster() {
            self.notify_edges_of_restart(worker);
        }
        let life = self.server.life;
        let held =
            self.server.process.as_mut().map(|process| std::mem::take(&mut process.queued_for_restart));
        let (now, later) = held.unwrap_or_default().into_iter().partition(|(of, _)| *of == worker);
        if let Some(process) = &mut self.server.process {
            process.queued_for_restart = later;
        }
        let now: Vec<(usize, Input)> = now;
        now.into_iter().for_each(|(worker, input)| self.tell_worker(life, worker, input));
        self.worker_turn(worker);
    }

    fn notify_edges_of_restart(&mut self, worker: usize) {
        let count = self.server.vnodes;
        let vnodes = count.all().filter(|vnode| self.server.worker_of(*vnode) == worker).collect();
        let restarted = Arc::new(RestartedVnodes::new(vnodes, count));
        // The server is down.
        let Some(process) = &mut self.server.process else { return };
        let links: Vec<LinkId> = process.edges.keys().copied().collect();
        for machine in process.edges.values_mut() {
            machine.handle(ToEdge::VnodesRestarted(Arc::clone(&restarted)));
        }
        links.into_iter().for_each(|link| self.flush_edge(link));
        self.deliver_gathered();
    }

    /// Records that a worker has stopped, and restarts it if possible. Until then its inputs are queued.
    pub(super) fn worker_has_stopped(&mut self, worker: usize, reason: &StopReason) {
        self.member_serves(worker, ServedVnodes::default());
        if let Some(process) = &mut self.server.process {
            process.stopped.insert(worker, reason.clone());
        }
        self.restart_worker(worker);
    }

    /// Queues an input if its worker has stopped. Returns the input if it can be handled now.
    pub(super) fn queue_for_restart(&mut self, worker: usize, input: Input) -> Option<Input> {
        let process = self.server.process.as_mut()?;
        if let Input::Done { call, .. } = &input {
            process.unfinished_calls.remove(&(worker, *call));
        }
        let is_asked = matches!(
            input,
            Input::Attach { .. } | Input::Register { .. } | Input::Detach { .. } | Input::Request { .. }
        );
        if is_asked && process.stopped.contains_key(&worker) {
            process.queued_for_restart.push((worker, input));
            return None;
        }
        Some(input)
    }
}
