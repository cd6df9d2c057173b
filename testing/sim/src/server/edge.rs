//! The edge of the simulated server: its connections, and the queues between them and the workers.

use std::sync::Arc;

use iris_edge::{EdgeMachine, SecretStatus, VerifiedToken};
use iris_link::{ToCore, ToEdge};
use iris_types::request::{ConnectionId, TokenInfo};
use iris_types::{DeviceId, ErrorCode, Timestamp, UserId};
use iris_worker::Input;

use crate::network::{LinkId, is_heartbeat, pieces};

use crate::world::{Event, World};

impl World {
    pub(crate) fn accept(&mut self, link: LinkId) {
        let now = self.server_now();
        let life = self.server.life;
        let session = ConnectionId { edge: 0, event_loop: 0, slot: link, generation: life };
        let config = Arc::clone(&self.server.config);
        if let Some(process) = &mut self.server.process {
            process.edges.insert(link, EdgeMachine::new(&config, session, now));
        }
    }

    pub(crate) fn server_receives(&mut self, link: LinkId, bytes: &[u8]) {
        // Both the device and the server have closed the connection.
        let Some(open) = self.network.links.get(&link) else { return };
        if open.cut || !open.server_open || open.life != self.server.life {
            return;
        }
        let now = self.server_now();
        // The server is down.
        let Some(process) = &mut self.server.process else { return };
        // The server has closed the connection.
        let Some(machine) = process.edges.get_mut(&link) else { return };
        machine.receive(bytes, now, &check_token, &mut process.gathered);
        self.flush_edge(link);
        self.deliver_gathered();
        self.schedule_server_tick();
    }

    pub(crate) fn server_sees_end(&mut self, link: LinkId) {
        if let Some(open) = self.network.links.get_mut(&link)
            && open.life == self.server.life
        {
            open.server_open = false;
        }
        self.network.remove_closed(link);
        self.drop_machine(link);
    }

    pub(crate) fn tell_edge(&mut self, life: u32, message: ToEdge) {
        if life != self.server.life {
            return;
        }
        if let ToEdge::RegisterSessions(vnodes) = &message {
            return self.register_sessions(vnodes);
        }
        // This message concerns all connections and is delivered by another function.
        let Some(link) = message.session().map(|session| session.slot) else { return };
        if let ToEdge::Redirect { cell, .. } = message {
            return self.redirect(link, cell);
        }
        // The server is down.
        let Some(process) = &mut self.server.process else { return };
        // The server has closed the connection.
        let Some(machine) = process.edges.get_mut(&link) else { return };
        machine.handle(message);
        self.resume_edge(link);
        self.flush_edge(link);
        self.deliver_gathered();
        self.schedule_server_tick();
    }

    /// Sends a push to the event loop of a connection. With some seeds the queue of the event loop may be full.
    pub(super) fn push(&mut self, worker: usize, session: ConnectionId, message: ToEdge) {
        let overflows = self.options.inbox_overflows && self.random.u8(..4) == 0;
        let (life, until) = (self.server.life, self.now + self.random.u64(1..40));
        // The server is down.
        let Some(process) = &mut self.server.process else { return };
        let is_held = process.full_inboxes.contains_key(&session);
        if !overflows && !is_held {
            return self.send_to_edge(worker, message);
        }
        process.full_inboxes.insert(session, message);
        if !is_held {
            self.schedule(until, Event::InboxHasRoom { life, worker, session });
        }
    }

    pub(crate) fn inbox_has_room(&mut self, life: u32, worker: usize, session: ConnectionId) {
        if life != self.server.life {
            return;
        }
        let held = self.server.process.as_mut().and_then(|process| process.full_inboxes.remove(&session));
        if let Some(message) = held {
            self.send_to_edge(worker, message);
        }
    }

    pub(super) fn send_to_edge(&mut self, worker: usize, message: ToEdge) {
        let delay = self.random.u64(0..=1);
        let (life, now) = (self.server.life, self.now);
        // The server is down.
        let Some(process) = &mut self.server.process else { return };
        let at = &mut process.to_edge_at[worker];
        *at = (*at).max(now + delay);
        let at = *at;
        match process.cluster.as_ref().map(|cluster| cluster.members[worker].link) {
            None => self.schedule(at, Event::ToEdge { life, message }),
            Some(Some(link)) => self.schedule(at, Event::FromMember { life, link, message }),
            Some(None) => {} // The member has no link to the edge.
        }
    }

    /// Passes a message to the workers as if a connection had sent it.
    pub(crate) fn submit(&mut self, message: ToCore) {
        if let Some(process) = &mut self.server.process {
            process.gathered.to_core.push(message);
            self.deliver_gathered();
        }
    }

    pub(super) fn deliver_gathered(&mut self) {
        // The server is down.
        let Some(process) = &mut self.server.process else { return };
        let messages = std::mem::take(&mut process.gathered.to_core);
        if process.cluster.is_some() {
            return self.submit_to_routes(messages);
        }
        if self.options.flood.is_some() {
            return self.submit_under_overload(messages);
        }
        for message in messages {
            let (life, worker) = (self.server.life, self.server.route(&message));
            self.send_to_worker(worker, Event::ToWorker { life, worker, input: input_of(message) });
        }
    }

    /// Lets the machine of a connection continue after an answer. It may have to request the next page.
    pub(super) fn resume_edge(&mut self, link: LinkId) {
        let now = self.server_now();
        // The server is down.
        let Some(process) = &mut self.server.process else { return };
        if let Some(machine) = process.edges.get_mut(&link) {
            machine.receive(&[], now, &check_token, &mut process.gathered);
        }
    }

    pub(super) fn flush_edge(&mut self, link: LinkId) {
        let mut bytes = Vec::new();
        // The server is down.
        let Some(process) = &mut self.server.process else { return };
        // The server has closed the connection.
        let Some(machine) = process.edges.get_mut(&link) else { return };
        machine.transmit(&mut bytes);
        let is_closing = machine.is_closing();
        if !bytes.is_empty() {
            let is_heartbeat = is_heartbeat(&bytes);
            for bytes in pieces(bytes, &mut self.random) {
                let delay = self.latency();
                // Both the device and the server have closed the connection.
                let Some(open) = self.network.links.get_mut(&link) else { break };
                let at = open.to_device(self.now, delay);
                self.schedule(at, Event::ToDevice { link, bytes, is_heartbeat });
            }
        }
        if is_closing {
            self.close_server_end(link);
        }
    }

    pub(super) fn close_server_end(&mut self, link: LinkId) {
        let delay = self.latency();
        if let Some(open) = self.network.links.get_mut(&link)
            && std::mem::replace(&mut open.server_open, false)
        {
            let at = open.to_device(self.now, delay);
            self.schedule(at, Event::DeviceSees { link });
        }
        self.network.remove_closed(link);
        self.drop_machine(link);
    }

    pub(super) fn drop_machine(&mut self, link: LinkId) {
        // The server is down.
        let Some(process) = &mut self.server.process else { return };
        // The server has already closed the connection.
        let Some(mut machine) = process.edges.remove(&link) else { return };
        process.gathered.to_core.extend(machine.detach());
        self.deliver_gathered();
    }
}

pub(super) fn input_of(message: ToCore) -> Input {
    match message {
        ToCore::Attach { session, login } => Input::Attach { session, login },
        ToCore::Register { session, registration } => Input::Register { session, registration },
        ToCore::Detach { session, user } => Input::Detach { session, user },
        ToCore::Account { .. } => unreachable!("the simulated edge has no HTTP API"),
        ToCore::Request { session, user, device, id, request, .. } => {
            Input::Request { session, user, device, id, request }
        }
    }
}

/// Checks a token. The tokens of the simulator contain only the name of the user and a date. They are not signed,
/// because the simulator tests only how the edge uses the result of the check.
fn check_token(token: &[u8], _: &DeviceId, now: Timestamp) -> Result<VerifiedToken, ErrorCode> {
    let text = std::str::from_utf8(token).map_err(|_| ErrorCode::BadToken)?;
    let (user, issued_at) = text.split_once(' ').ok_or(ErrorCode::BadToken)?;
    let issued_at = Timestamp(issued_at.parse().map_err(|_| ErrorCode::BadToken)?);
    let expires_at = issued_at.plus_millis(super::TOKEN_LIFE_MS);
    if now >= expires_at {
        return Err(ErrorCode::TokenExpired);
    }
    let mut id = [0; 16];
    id[..8].copy_from_slice(&issued_at.0.to_be_bytes());
    let user = UserId::new(user).map_err(|_| ErrorCode::InvalidName)?;
    let info = TokenInfo { id, issued_at, expires_at, is_bound: true };
    Ok(VerifiedToken { user, info, secret: SecretStatus::default() })
}
