//! The core's end of the link to an edge in another process. It lives as long as the network connection.

use std::collections::{BTreeMap, VecDeque};

use iris_types::limits::{BUSY_RETRY_AFTER_MS, CORE_RETRY_MS};
use iris_types::placement::VnodeCount;
use iris_types::request::{Answer, ConnectionId, Request, RequestId};
use iris_types::{Epoch, ErrorCode, Monotonic, Refusal, Timestamp, UserId, VnodeId};

use crate::frame::hello::Hello;
use crate::frame::to_core::{FromEdge, read_message};
use crate::frame::to_edge::Writer;
use crate::peer_connection::{Incoming, LinkError, PeerConnection, greeting};
use crate::{Routed, ToCore, ToEdge};

/// Request id in the answer to a login.
const LOGIN: RequestId = RequestId(0);

/// The core's end of a link. See the documentation of the module.
#[derive(Debug)]
pub struct CoreEnd {
    /// Number of the edge in the core, for [`ConnectionId::edge`].
    edge: u32,
    vnodes: VnodeCount,
    connection: PeerConnection,
    writer: Writer,
    /// Vnodes that the core serves, as the edge is told.
    serving: BTreeMap<VnodeId, Epoch>,
    sessions: BTreeMap<ConnectionId, Session>,
    /// Messages for the core.
    received: Vec<Routed>,
    /// Messages for which the core had no room, and which nobody else repeats.
    kept: Vec<Routed>,
    /// Time at which the core is asked again to take `kept`.
    retry_at: Option<Monotonic>,
    to_edge: VecDeque<ToEdge>,
}

/// A session of the edge that the core knows.
#[derive(Debug)]
struct Session {
    user: UserId,
    /// Vnode of the user, and its epoch when the session began.
    home: (VnodeId, Epoch),
    is_accepted: bool,
}

impl Session {
    fn detach(&self, session: ConnectionId) -> Routed {
        Routed { epoch: self.home.1, message: ToCore::Detach { session, user: self.user.clone() } }
    }
}

impl CoreEnd {
    /// Begins to use a network connection from the edge with this number. `process` is a random id of this process.
    #[must_use]
    pub fn new(process: [u8; 16], edge: u32, vnodes: VnodeCount, clock: Timestamp, now: Monotonic) -> Self {
        let hello = Hello { vnodes: vnodes.get(), ..greeting(process, clock) };
        Self {
            edge,
            vnodes,
            connection: PeerConnection::new(&hello, now),
            writer: Writer::default(),
            serving: BTreeMap::new(),
            sessions: BTreeMap::new(),
            received: Vec::new(),
            kept: Vec::new(),
            retry_at: None,
            to_edge: VecDeque::new(),
        }
    }

    /// Returns the greeting of the edge, `None` until it has arrived.
    #[must_use]
    pub const fn edge(&self) -> Option<&Hello> {
        self.connection.peer()
    }

    /// Processes bytes from the edge.
    ///
    /// # Errors
    /// [`LinkError`] if the connection has to be closed.
    pub fn receive(&mut self, bytes: &[u8], now: Monotonic) -> Result<(), LinkError> {
        let Self { edge, vnodes, connection, serving, sessions, received, to_edge, .. } = self;
        connection.receive(bytes, now, |incoming| {
            let Incoming::Message { kind, payload } = incoming else { return Ok(()) }; // The greeting is kept.
            match read_message(kind, payload, *edge)? {
                FromEdge::Refused { session, id, code } => to_edge.push_back(refusal(session, id, code)),
                FromEdge::Message { vnode, routed } => {
                    if routed.message.home(*vnodes) != vnode {
                        return Err(LinkError::Placement);
                    }
                    // Otherwise the edge has not got the latest list yet. It sends the message again when it has.
                    if serving.get(&vnode) == Some(&routed.epoch) {
                        note_session(sessions, vnode, &routed);
                        received.push(routed);
                    }
                }
            }
            Ok(())
        })
    }

    /// Moves the messages for the core to `messages`. The caller passes those that the core does not take to
    /// [`Self::refuse`].
    pub fn take_messages(&mut self, messages: &mut Vec<Routed>) {
        self.retry_at = None;
        messages.append(&mut self.kept);
        messages.append(&mut self.received);
    }

    /// Handles messages for which the core had no room. Requests and logins get the refusal `busy`, as from an edge in
    /// the core's process. Acknowledgements are kept, and the edge gets no new credit until the core has taken them.
    pub fn refuse(&mut self, messages: Vec<Routed>, now: Monotonic) {
        for message in messages {
            match &message.message {
                ToCore::Attach { session, .. } => {
                    self.to_edge.push_back(refusal(*session, LOGIN, ErrorCode::Busy));
                }
                // Late typing notices are of no use.
                ToCore::Request { request: Request::Typing { .. }, .. } => {}
                ToCore::Request { request: Request::Acknowledge { .. }, .. }
                | ToCore::Detach { .. }
                | ToCore::Register { .. } => {
                    self.kept.push(message);
                }
                ToCore::Request { session, id, .. } => {
                    self.to_edge.push_back(refusal(*session, *id, ErrorCode::Busy));
                }
            }
        }
        self.retry_at = (!self.kept.is_empty()).then(|| now.plus_millis(CORE_RETRY_MS));
    }

    /// Returns `true` if all messages of the last [`Self::send`] are encoded.
    #[must_use]
    pub fn wants_messages(&self) -> bool {
        self.to_edge.is_empty()
    }

    /// Takes messages for the edge, in their order. The caller then calls [`Self::take_messages`].
    pub fn send(&mut self, messages: &mut Vec<ToEdge>) {
        for message in messages.drain(..) {
            if let ToEdge::Serving(list) = &message {
                self.note_serving(list.iter().copied().collect());
            }
            if !matches!(message, ToEdge::VnodesRestarted(_) | ToEdge::RegisterSessions(_)) {
                self.to_edge.push_back(message);
            }
        }
    }

    /// Moves output for the edge to `out`. Returns `true` if more output waits, because this was as much as is written
    /// at once.
    pub fn transmit(&mut self, out: &mut Vec<u8>, now: Monotonic) -> bool {
        while self.connection.may_send()
            && let Some(message) = self.to_edge.pop_front()
        {
            self.note_login(&message);
            let writer = &mut self.writer;
            self.connection.send(|out| writer.put(out, &message));
        }
        // An edge that takes no answers gets no credit for further requests. An edge gives credit in any case, so the two
        // ends cannot block each other.
        if self.kept.is_empty() && self.to_edge.is_empty() {
            self.connection.give_credit();
        }
        let is_full = self.connection.is_full();
        self.connection.transmit(out, now);
        is_full
    }

    /// Returns the time at which [`Self::handle_deadline`] has to be called.
    #[must_use]
    pub fn deadline(&self) -> Monotonic {
        self.retry_at.unwrap_or(Monotonic(u64::MAX)).min(self.connection.deadline())
    }

    /// Sends a heartbeat if one is due. The caller then calls [`Self::take_messages`].
    ///
    /// # Errors
    /// [`LinkError::Silent`] if the edge was silent for too long.
    pub fn handle_deadline(&mut self, now: Monotonic) -> Result<(), LinkError> {
        self.connection.handle_deadline(now)
    }

    /// Ends the use of the network connection. Returns the messages that end all sessions of the edge.
    #[must_use]
    pub fn end(self) -> Vec<Routed> {
        let unsent = self.kept.into_iter().chain(self.received);
        let ended = unsent.filter(|routed| matches!(routed.message, ToCore::Detach { .. }));
        ended.chain(self.sessions.iter().map(|(id, session)| session.detach(*id))).collect()
    }

    /// Ends the sessions of vnodes that the core does not serve any more, because the edge registers them with the next
    /// owner. A core that only pauses still knows them, and their ends would not reach it meanwhile.
    fn note_serving(&mut self, serving: BTreeMap<VnodeId, Epoch>) {
        let ended = self.sessions.extract_if(.., |_, one| serving.get(&one.home.0) != Some(&one.home.1));
        self.received.extend(ended.map(|(id, session)| session.detach(id)));
        self.serving = serving;
    }

    /// Removes a session whose login is refused. The edge does not say that it ends.
    fn note_login(&mut self, message: &ToEdge) {
        if let ToEdge::Answer { session, id: LOGIN, answer } = message
            && let Some(Session { is_accepted, .. }) = self.sessions.get_mut(session)
        {
            match answer {
                Answer::Attached(_) => *is_accepted = true,
                // A later refusal with this id is about an acknowledgement.
                Answer::Refused { .. } if !*is_accepted => drop(self.sessions.remove(session)),
                _ => {}
            }
        }
    }
}

/// Updates the sessions of the edge after a message from it.
fn note_session(sessions: &mut BTreeMap<ConnectionId, Session>, vnode: VnodeId, routed: &Routed) {
    let home = (vnode, routed.epoch);
    match &routed.message {
        ToCore::Attach { session, login } => {
            sessions.insert(*session, Session { user: login.user.clone(), home, is_accepted: false });
        }
        ToCore::Register { session, registration } => {
            sessions.insert(*session, Session { user: registration.user.clone(), home, is_accepted: true });
        }
        ToCore::Detach { session, .. } => {
            sessions.remove(session);
        }
        ToCore::Request { .. } => {}
    }
}

fn refusal(session: ConnectionId, id: RequestId, code: ErrorCode) -> ToEdge {
    let refusal = match code {
        ErrorCode::Busy => Refusal::after(code, BUSY_RETRY_AFTER_MS),
        code => code.into(),
    };
    ToEdge::Answer { session, id, answer: Answer::Refused { refusal, server_time: Timestamp(0) } }
}
