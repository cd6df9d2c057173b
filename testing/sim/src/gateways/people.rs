//! The people of a world, each with one device, and the checks of what they see.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use bytes::Bytes;
use iris_link::{RestartedVnodes, ToCore, ToEdge};
use iris_protocol::server::{ACKNOWLEDGE_REQUEST, SYNC_REQUEST};
use iris_types::placement::VnodeCount;
use iris_types::request::{
    Answer, ConnectionId, CursorCheck, Login, Registration, Request, RequestId, SendMessage, Sent, TokenInfo,
};
use iris_types::{
    Body, BodyKind, CellId, DeviceId, Durability, Epoch, InboxEntry, InboxItem, MessageId, Offset, Target,
    Timestamp, UserId, VnodeId,
};

use super::core_node::Answered;
use super::process::{START, wall};
use super::world::World;

/// Milliseconds within which a revocation has to end a connection.
const REVOCATION_MS_MAX: u64 = 30_000;
const BODY: &[u8] = &[b'x'; 200];
const TOKEN: TokenInfo = TokenInfo {
    id: [1; 16],
    issued_at: Timestamp(START.0 - 1_000),
    expires_at: Timestamp(START.0 + 3_600_000),
    is_bound: true,
};

#[derive(Default)]
pub(super) struct People {
    pub(super) all: Vec<Person>,
    /// The messages that were answered with `sent` or `queued`, in that order, with their senders and recipients.
    pub(super) acknowledged: Vec<(UserId, usize, MessageId)>,
    /// The answers that owners have given to messages.
    pub(super) answers: BTreeSet<Answered>,
    /// Number of connections that the server has closed after it had accepted them.
    pub(super) disconnects: u64,
    pub(super) revocation_ms_max: u64,
    last_number: u32,
}

pub(super) struct Person {
    pub(super) user: UserId,
    pub(super) home: CellId,
    /// `true` for somebody who neither writes nor gets messages, and does not come back after losing a connection.
    pub(super) is_visitor: bool,
    has_left: bool,
    pub(super) connection: Option<Connection>,
    pub(super) revoked_at: Option<u64>,
    cursor: Offset,
    /// The messages to send, with their recipients.
    outbox: VecDeque<(usize, SendMessage)>,
    received: Vec<(UserId, MessageId)>,
}

pub(super) struct Connection {
    pub(super) edge: usize,
    session: ConnectionId,
    login: Login,
    /// `None` until the login is accepted.
    logged_in_at: Option<Timestamp>,
    /// `true` if the inbox may have entries that the device lacks.
    is_behind: bool,
    is_syncing: bool,
    /// Request of the first message of the outbox, while it has no answer.
    sending: Option<RequestId>,
    /// Epoch of the owner that the edge knew for that message before its latest bytes arrived.
    epoch: Option<Epoch>,
}

impl Person {
    pub(super) fn is_logged_in(&self) -> bool {
        self.connection.as_ref().is_some_and(|connection| connection.logged_in_at.is_some())
    }

    /// Returns the vnode of the first message in the outbox.
    pub(super) fn sending_to(&self, vnodes: VnodeCount) -> Option<VnodeId> {
        self.outbox.front().map(|(_, send)| vnodes.of_target(&self.user, &send.to))
    }

    fn take_entry(&mut self, entry: &InboxEntry) {
        if entry.offset.0 == self.cursor.0 + 1 {
            self.cursor = entry.offset;
            if let InboxItem::Message(message) = &entry.item
                && message.from != self.user
            {
                self.received.push((message.from.clone(), message.id));
            }
        }
        self.learn_of(entry.offset);
    }

    fn learn_of(&mut self, offset: Offset) {
        if let Some(connection) = &mut self.connection {
            connection.is_behind |= offset > self.cursor;
        }
    }
}

impl World {
    /// Adds the same number of people to each cell. They connect to any edge.
    pub(super) fn add_people(&mut self, of_cell: usize, is_visitor: bool) {
        let mut missing = vec![of_cell; usize::from(self.shape.cells())];
        while missing.iter().any(|count| *count > 0) {
            let name: String = (0..8).map(|_| self.random.lowercase()).collect();
            let user = UserId::new(&name).unwrap_or_else(|_| unreachable!("a valid name"));
            let home = self.shape.cells_of(CellId(0)).of_user(&user);
            if let Some(rest) = missing[usize::from(home.0)].checked_sub(1) {
                missing[usize::from(home.0)] = rest;
                self.people.all.push(Person {
                    user,
                    home,
                    is_visitor,
                    has_left: false,
                    connection: None,
                    revoked_at: None,
                    cursor: Offset::ZERO,
                    outbox: VecDeque::new(),
                    received: Vec::new(),
                });
            }
        }
    }

    /// Lets a person write to a random partner. The writers have to be added before the visitors.
    pub(super) fn write(&mut self, from: usize) {
        let writers = self.people.all.partition_point(|person| !person.is_visitor);
        let to = (from + self.random.usize(1..writers)) % writers;
        let mut random = [0; 10];
        self.random.fill(&mut random);
        let send = SendMessage {
            id: MessageId::from_parts(wall(self.clock()), random),
            to: Target::User(self.people.all[to].user.clone()),
            previous: None,
            body: Body::new(BodyKind::TEXT, Bytes::from_static(BODY))
                .unwrap_or_else(|_| unreachable!("a short text")),
            durability: Durability::Quorum,
        };
        self.people.all[from].outbox.push_back((to, send));
        self.go_on(from);
    }

    /// Lets the people connect, and repeat what was refused.
    pub(super) fn poll_people(&mut self) {
        for index in 0..self.people.all.len() {
            let person = &self.people.all[index];
            if person.is_logged_in() && person.revoked_at.is_some_and(|at| self.now > at + REVOCATION_MS_MAX)
            {
                self.fail(&format!("{} is still connected 30 s after its revocation", person.user));
            } else if person.connection.is_none() && !person.has_left {
                self.connect_person(index);
            }
            self.go_on(index);
        }
    }

    fn go_on(&mut self, index: usize) {
        if let Some(edge) = self.send_requests(index) {
            self.settle(edge);
        }
    }

    fn connect_person(&mut self, index: usize) {
        let edge = self.random.usize(self.edges());
        // The edge is down, and the person tries again.
        let Some(node) = self.nodes[edge].edge() else { return };
        node.people.insert(index);
        self.people.last_number += 1;
        let session =
            ConnectionId { edge: 0, event_loop: 0, slot: index as u32, generation: self.people.last_number };
        let login = Login {
            user: self.people.all[index].user.clone(),
            device: DeviceId::new("phone").unwrap_or_else(|_| unreachable!("a valid name")),
            token: TOKEN,
            nonce: self.random.u128(..).to_be_bytes(),
            at: wall(self.clock()),
        };
        self.people.all[index].connection = Some(Connection {
            edge,
            session,
            login: login.clone(),
            logged_in_at: None,
            is_behind: true,
            is_syncing: false,
            sending: None,
            epoch: None,
        });
        self.submit(edge, None, ToCore::Attach { session, login });
        self.settle(edge);
    }

    fn submit(&mut self, edge: usize, cell: Option<CellId>, message: ToCore) {
        let now = self.clock();
        if self.nodes[edge].edge().is_some_and(|edge| !edge.submit(cell, message, now)) {
            self.fail("the routes have no room for a few requests");
        }
    }

    fn request(&mut self, index: usize, id: RequestId, request: Request) {
        // The person is not connected.
        let Some(Connection { edge, session, login, .. }) = &self.people.all[index].connection else {
            return;
        };
        let Login { user, device, .. } = login.clone();
        self.submit(
            *edge,
            None,
            ToCore::Request { session: *session, user, device, id, request, is_bulk: false },
        );
    }

    /// Begins a sync and sends the next message, as far as these are due. Returns the person's edge if there was any.
    fn send_requests(&mut self, index: usize) -> Option<usize> {
        let person = &mut self.people.all[index];
        let connection = person.connection.as_mut().filter(|connection| connection.logged_in_at.is_some())?;
        let mut requests = Vec::new();
        if !connection.is_syncing && std::mem::take(&mut connection.is_behind) {
            connection.is_syncing = true;
            requests.push((
                SYNC_REQUEST,
                Request::ReadInbox { after: person.cursor, check: CursorCheck::PreviousPage },
            ));
        }
        if let Some((_, send)) = person.outbox.front().filter(|_| connection.sending.is_none()) {
            self.people.last_number += 1;
            let id = RequestId(self.people.last_number);
            connection.sending = Some(id);
            connection.epoch = None;
            requests.push((id, Request::SendMessage(send.clone())));
        }
        let edge = (!requests.is_empty()).then_some(connection.edge);
        requests.into_iter().for_each(|(id, request)| self.request(index, id, request));
        edge
    }

    /// Records which owners an edge knows for the messages under way, before it gets further bytes.
    pub(super) fn note_epochs(&mut self, edge: usize) {
        let vnodes = self.shape.vnode_count();
        // The node is no running edge.
        let Some(edge) = self.nodes[edge].edge() else { return };
        for index in &edge.people {
            let person = &mut self.people.all[*index];
            let epoch = person.sending_to(vnodes).and_then(|vnode| edge.epoch_of(person.home, vnode));
            if let Some(connection) = &mut person.connection {
                connection.epoch = epoch;
            }
        }
    }

    /// Gives the people of an edge their messages, until the edge has no more.
    pub(super) fn settle_edge(&mut self, edge: usize) {
        while let Some(messages) =
            self.nodes[edge].edge().map(|edge| edge.take_messages()).filter(|all| !all.is_empty())
        {
            for message in messages {
                match (message.session(), message) {
                    (Some(session), message) => self.tell_person(session, message),
                    (None, ToEdge::RegisterSessions(vnodes)) => self.register_people(edge, &vnodes),
                    (None, _) => {}
                }
            }
        }
    }

    fn register_people(&mut self, edge: usize, vnodes: &RestartedVnodes) {
        // The edge is down.
        let Some(node) = self.nodes[edge].edge() else { return };
        let mut sessions = Vec::new();
        for index in &node.people {
            // The person is not connected.
            let Person { user, connection: Some(connection), cursor, .. } = &mut self.people.all[*index]
            else {
                continue;
            };
            if let Some(logged_in_at) =
                connection.logged_in_at.filter(|_| vnodes.include_home_of(user, connection.session))
            {
                connection.is_syncing = false;
                connection.is_behind = true;
                let Login { user, device, token, .. } = connection.login.clone();
                let registration = Registration {
                    user,
                    device,
                    token,
                    logged_in_at,
                    acknowledged: *cursor,
                    watched: Vec::new(),
                };
                sessions.push(ToCore::Register { session: connection.session, registration });
            }
        }
        node.register(vnodes.cell, sessions);
    }

    fn tell_person(&mut self, session: ConnectionId, message: ToEdge) {
        let index = session.slot as usize;
        let person = &mut self.people.all[index];
        // The connection has ended.
        let Some(connection) = person.connection.as_mut().filter(|connection| connection.session == session)
        else {
            return;
        };
        let edge = connection.edge;
        let cursor = person.cursor;
        match message {
            ToEdge::Redirect { cell, .. } => {
                let login = connection.login.clone();
                return self.submit(edge, Some(cell), ToCore::Attach { session, login });
            }
            ToEdge::Answer { id: ACKNOWLEDGE_REQUEST, answer, .. } if connection.logged_in_at.is_none() => {
                match answer {
                    Answer::Attached(attached) => connection.logged_in_at = Some(attached.server_time),
                    _ => return self.disconnect(index),
                }
            }
            ToEdge::Answer { id: SYNC_REQUEST, answer, .. } => {
                connection.is_syncing = false;
                let Answer::InboxPage(page) = answer else { return connection.is_behind = true };
                page.entries.iter().for_each(|entry| person.take_entry(entry));
                person.learn_of(page.last);
            }
            ToEdge::Answer { id, answer, .. } if connection.sending == Some(id) => {
                connection.sending = None;
                if matches!(answer, Answer::Refused { .. }) {
                    return;
                }
                let epoch = connection.epoch;
                self.acknowledge_message(index, id, epoch, &answer);
            }
            ToEdge::Push { entry, .. } => person.take_entry(&entry),
            ToEdge::SyncNeeded { offset, .. } => person.learn_of(offset),
            ToEdge::Close { .. } => {
                self.people.disconnects += 1;
                let user = person.user.clone();
                self.submit(edge, None, ToCore::Detach { session, user });
                return self.disconnect(index);
            }
            _ => {}
        }
        let up_to = self.people.all[index].cursor;
        if up_to > cursor {
            self.request(index, ACKNOWLEDGE_REQUEST, Request::Acknowledge { up_to });
        }
        self.send_requests(index);
    }

    /// Takes the answer `sent` or `queued`. `epoch` is that of the owner whom the edge has asked last.
    fn acknowledge_message(&mut self, index: usize, id: RequestId, epoch: Option<Epoch>, answer: &Answer) {
        let person = &mut self.people.all[index];
        let user = person.user.clone();
        if let Some((to, send)) = person.outbox.pop_front() {
            self.people.acknowledged.push((user.clone(), to, send.id));
        }
        // The answer stands for the push of the sender's own entry.
        if let Answer::Sent(Sent { offset: Some(offset), .. }) = answer {
            person.cursor.0 += u64::from(offset.0 == person.cursor.0 + 1);
            person.learn_of(*offset);
        }
        if epoch.is_some_and(|epoch| !self.people.answers.contains(&(user.clone(), id, epoch))) {
            self.fail(&format!("{user} has got the answer of a former owner"));
        }
    }

    fn disconnect(&mut self, index: usize) {
        let person = &mut self.people.all[index];
        person.has_left = person.is_visitor && person.is_logged_in();
        if let Some(revoked_at) = person.revoked_at {
            self.people.revocation_ms_max = self.people.revocation_ms_max.max(self.now - revoked_at);
        }
        if let Some(edge) = person.connection.take().and_then(|connection| self.nodes[connection.edge].edge())
        {
            edge.people.remove(&index);
        }
    }

    pub(super) fn lose_people_of(&mut self, edge: usize) {
        for index in 0..self.people.all.len() {
            if self.people.all[index].connection.as_ref().is_some_and(|connection| connection.edge == edge) {
                self.disconnect(index);
            }
        }
    }

    /// Fails unless everybody who stays is logged in, and has got each message once, in the order of its sender.
    pub(super) fn check_people(&mut self) -> Result<(), String> {
        let mut expected: BTreeMap<usize, Vec<(UserId, MessageId)>> = BTreeMap::new();
        for (from, to, id) in &self.people.acknowledged {
            expected.entry(*to).or_default().push((from.clone(), *id));
        }
        for (index, person) in self.people.all.iter().enumerate().filter(|(_, person)| !person.has_left) {
            if !person.is_logged_in() || !person.outbox.is_empty() {
                return Err(format!("{} cannot log in or send", person.user));
            }
            let [sent, received] = [expected.remove(&index).unwrap_or_default(), person.received.clone()]
                .map(|mut messages| {
                    messages.sort_by(|one, other| one.0.cmp(&other.0));
                    messages
                });
            if sent != received {
                return Err(format!(
                    "{} has not got its {} messages once and in order, but {}",
                    person.user,
                    sent.len(),
                    received.len()
                ));
            }
        }
        Ok(())
    }

    /// Fails unless the workers have exactly one session for each person who is logged in.
    pub(super) fn check_sessions(&mut self) -> Result<(), String> {
        let sessions: u64 =
            self.nodes.iter_mut().filter_map(|node| Some(node.core()?.worker.statistics().sessions)).sum();
        let connected = self.people.all.iter().filter(|person| person.is_logged_in()).count() as u64;
        if sessions == connected {
            Ok(())
        } else {
            Err(format!("the workers have {sessions} sessions for {connected} people"))
        }
    }
}
