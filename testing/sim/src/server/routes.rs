//! The links between the edge and the members of a cluster.

use iris_link::{LinkId, RestartedVnodes, Routed, ToCore, ToEdge, submit_to_cells};
use iris_types::CellId;
use iris_types::load::Level;
use iris_types::shedding::Class;
use iris_worker::{Input, ServedVnodes};

use super::edge::input_of;
use crate::world::{Event, World};

impl World {
    /// Opens a link between the edge and a member, which tells what it serves.
    pub(super) fn link_member(&mut self, worker: usize) {
        let Some(cluster) = self.server.cluster() else { return }; // The server is down.
        cluster.links += 1;
        let member = &mut cluster.members[worker];
        member.link = Some(LinkId(cluster.links));
        let served = member.served.clone();
        self.send_to_edge(worker, ToEdge::Serving(served));
    }

    /// Ends the link between the edge and a member, and with it the sessions that the member knows.
    pub(super) fn unlink_member(&mut self, worker: usize) {
        let (life, now) = (self.server.life, self.monotonic());
        let Some(cluster) = self.server.cluster() else { return }; // The server is down.
        let member = &mut cluster.members[worker];
        let sessions = std::mem::take(&mut member.sessions);
        let routes = &mut cluster.routes[usize::from(member.cell.0)];
        member.link.take().into_iter().for_each(|link| routes.link_lost(link, now));
        for (session, user) in sessions {
            self.send_to_worker(
                worker,
                Event::ToWorker { life, worker, input: Input::Detach { session, user } },
            );
        }
        self.flush_routes();
    }

    pub(super) fn member_serves(&mut self, worker: usize, served: ServedVnodes) {
        if let Some(member) = self.server.member(worker) {
            member.served = served.clone();
            let cell = member.cell;
            self.server.begun_vnodes.extend(served.iter().map(|(vnode, _)| (cell, *vnode)));
            self.recorder.note(|| format!("worker {worker} serves {served:?}"));
            self.send_to_edge(worker, ToEdge::Serving(served));
        }
    }

    /// Passes a message of the edge to a member if it serves the vnode under that epoch, as the threads of the core do.
    pub(crate) fn member_receives(&mut self, life: u32, worker: usize, Routed { epoch, message }: Routed) {
        // All processes have ended since.
        let Some(process) = self.server.process.as_ref().filter(|_| life == self.server.life) else { return };
        let is_end = matches!(message, ToCore::Detach { .. });
        if is_end || process.workers[worker].serves(message.home(self.server.vnodes), epoch) {
            self.tell_worker(life, worker, input_of(message));
        }
    }

    pub(crate) fn routes_receive(&mut self, life: u32, link: LinkId, message: ToEdge) {
        let (is_current, now) = (life == self.server.life, self.monotonic());
        if let Some(cluster) = self.server.cluster().filter(|_| is_current)
            && let Some(member) = cluster.members.iter().find(|member| member.link == Some(link))
        {
            cluster.routes[usize::from(member.cell.0)].receive(link, message, now);
            self.flush_routes();
        }
    }

    pub(super) fn submit_to_routes(&mut self, mut messages: Vec<ToCore>) {
        let (now, cells) = (self.monotonic(), self.cells_of(CellId(0)));
        if let Some(cluster) = self.server.cluster() {
            submit_to_cells(cells, &mut messages, |cell, work| {
                work(&mut cluster.routes[usize::from(cell.0)], now)
            });
        }
        self.flush_routes();
        for message in &messages {
            self.refuse_for_routes(message);
        }
    }

    /// Refuses a message that the routes have returned, as an event loop does. They always have room here, so only a circuit
    /// breaker may return one, and only of the classes that it sheds.
    fn refuse_for_routes(&mut self, message: &ToCore) {
        let is_shed = |request| Class::of(request).is_shed_at(Level::ShedsReads);
        if !matches!(message, ToCore::Request { request, .. } if is_shed(request)) {
            return self.defect(|| "the routes have no room for a few requests".to_owned());
        }
        let now = self.server_now();
        let link = message.session().slot;
        if let Some(machine) = self.server.process.as_mut().and_then(|process| process.edges.get_mut(&link)) {
            machine.refuse(message, now);
            self.server.counters.shed += 1;
            self.flush_edge(link);
        }
    }

    /// Repeats the login of a connection in another cell, as an event loop does.
    pub(super) fn redirect(&mut self, link: crate::network::LinkId, cell: CellId) {
        let now = self.server_now();
        let Some(process) = &mut self.server.process else { return }; // The server is down.
        let mut login =
            process.edges.get_mut(&link).and_then(|machine| machine.redirect(now)).into_iter().collect();
        if let Some(cluster) = &mut process.cluster {
            cluster.routes[usize::from(cell.0)].submit(&mut login, now.monotonic);
        }
        self.flush_routes();
        self.flush_edge(link);
    }

    /// Registers the sessions of some vnodes at their new owners, as an event loop does.
    pub(super) fn register_sessions(&mut self, vnodes: &RestartedVnodes) {
        let Some(process) = &mut self.server.process else { return }; // The server is down.
        let sessions = process.edges.values_mut().filter_map(|machine| machine.register(vnodes)).collect();
        let links: Vec<_> = process.edges.keys().copied().collect();
        if let Some(cluster) = &mut process.cluster {
            cluster.routes[usize::from(vnodes.cell.0)].register(0, sessions);
        }
        for link in links {
            self.resume_edge(link);
            self.flush_edge(link);
        }
        self.deliver_gathered();
    }

    pub(super) fn routes_tick(&mut self) {
        let now = self.monotonic();
        self.server
            .cluster()
            .into_iter()
            .flat_map(|cluster| &mut cluster.routes)
            .for_each(|routes| routes.handle_deadline(now));
        self.flush_routes();
    }

    /// Sends what the routes have for the members and for the connections.
    fn flush_routes(&mut self) {
        let life = self.server.life;
        let Some(cluster) = self.server.cluster() else { return }; // The server is down, or has no cluster.
        let (mut to_members, mut to_edge) = (Vec::new(), Vec::new());
        for (worker, member) in cluster.members.iter_mut().enumerate() {
            while let Some(routed) =
                member.link.and_then(|link| cluster.routes[usize::from(member.cell.0)].next(link))
            {
                match &routed.message {
                    ToCore::Attach { session, login } => {
                        drop(member.sessions.insert(*session, login.user.clone()))
                    }
                    ToCore::Register { session, registration } => {
                        member.sessions.insert(*session, registration.user.clone());
                    }
                    ToCore::Detach { session, .. } => drop(member.sessions.remove(session)),
                    ToCore::Request { .. } | ToCore::Account { .. } => {}
                }
                to_members.push((worker, routed));
            }
        }
        cluster.routes.iter_mut().for_each(|routes| routes.take_messages(&mut to_edge));
        for (worker, routed) in to_members {
            self.send_to_worker(worker, Event::ToMember { life, worker, routed });
        }
        to_edge.into_iter().for_each(|message| self.schedule(self.now, Event::ToEdge { life, message }));
        self.schedule_server_tick();
    }
}
