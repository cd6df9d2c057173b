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

/// Request id with which the core answers a login, which has no id of its own.
const LOGIN: RequestId = RequestId(0);

/// The core's end of the link to an edge in another process: a state machine that lives as long as the network
/// connection.
#[derive(Debug)]
pub struct CoreEnd {
    /// Number that the core has given this edge. It is put into [`ConnectionId::edge`] of each received message.
    edge: u32,
    vnodes: VnodeCount,
    connection: PeerConnection,
    writer: Writer,
    /// Vnodes that the core serves, with their epochs, as last reported to the edge. Messages for other vnodes or
    /// epochs are dropped.
    serving: BTreeMap<VnodeId, Epoch>,
    sessions: BTreeMap<ConnectionId, Session>,
    /// Messages from the edge that wait for `take_messages`, by which the caller passes them to the core.
    received: Vec<Routed>,
    /// Acknowledgements, detaches and registrations for which the core had no room. They are offered to the core again,
    /// because the edge does not repeat them.
    kept: Vec<Routed>,
    /// Time at which the messages in `kept` are offered to the core again. `None` if no retry is planned.
    retry_at: Option<Monotonic>,
    to_edge: VecDeque<ToEdge>,
}

/// A session that the edge has attached or registered over this link. It is tracked so that it can be detached when the
/// link ends.
#[derive(Debug)]
struct Session {
    user: UserId,
    /// Vnode of the session's user, and the vnode's epoch when the session was attached or registered.
    home: (VnodeId, Epoch),
    is_accepted: bool,
}

impl Session {
    fn detach(&self, session: ConnectionId) -> Routed {
        Routed { epoch: self.home.1, message: ToCore::Detach { session, user: self.user.clone() } }
    }
}

impl CoreEnd {
    /// Creates the state machine for a new network connection from the edge with the number `edge`. `process`, the
    /// random id of this process, and `clock`, the wall-clock time, are sent in the greeting.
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

    /// Decodes bytes received from the edge. The resulting messages are queued for `take_messages`.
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

    /// Appends the messages that wait for the core to `messages`. The caller submits them to the core, and passes those
    /// for which the core has no room to [`Self::refuse`].
    pub fn take_messages(&mut self, messages: &mut Vec<Routed>) {
        self.retry_at = None;
        messages.append(&mut self.kept);
        messages.append(&mut self.received);
    }

    /// Handles messages for which the core had no room. Requests and logins are refused with `busy`, and typing notices
    /// are dropped. Acknowledgements, detaches and registrations are kept for a retry, and the edge gets no new credit
    /// until the core has taken them.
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

    /// Returns `true` if no message waits to be encoded for the edge, so that the caller may pass more to
    /// [`Self::send`].
    #[must_use]
    pub fn wants_messages(&self) -> bool {
        self.to_edge.is_empty()
    }

    /// Queues messages for the edge, in their order. The caller then calls [`Self::take_messages`], because a new list
    /// of served vnodes can cause detaches for the core.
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

    /// Encodes queued messages as far as the credit allows, and appends the bytes for the edge to `out`. Returns `true`
    /// if it stopped at `LINK_OUTPUT_BYTES_MAX`, so that another call may produce more.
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

    /// Sends a heartbeat if one is due. The caller then calls [`Self::take_messages`], to retry messages for which the
    /// core had no room.
    ///
    /// # Errors
    /// [`LinkError::Silent`] if the edge was silent for too long.
    pub fn handle_deadline(&mut self, now: Monotonic) -> Result<(), LinkError> {
        self.connection.handle_deadline(now)
    }

    /// Ends the link after its network connection has closed. Returns a detach for each session of the edge, which the
    /// caller has to pass to the core.
    #[must_use]
    pub fn end(self) -> Vec<Routed> {
        let unsent = self.kept.into_iter().chain(self.received);
        let ended = unsent.filter(|routed| matches!(routed.message, ToCore::Detach { .. }));
        ended.chain(self.sessions.iter().map(|(id, session)| session.detach(*id))).collect()
    }

    /// Stores the new list of served vnodes, and queues a detach for each session whose vnode is no longer served under
    /// the same epoch. The edge registers these sessions with the next owner and sends their detaches there, so this
    /// core would otherwise keep them for ever.
    fn note_serving(&mut self, serving: BTreeMap<VnodeId, Epoch>) {
        let ended = self.sessions.extract_if(.., |_, one| serving.get(&one.home.0) != Some(&one.home.1));
        self.received.extend(ended.map(|(id, session)| session.detach(id)));
        self.serving = serving;
    }

    /// Updates a session if `message` is the answer to its login. A refused session is removed, because the edge sends
    /// no detach for it.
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

/// Adds a session to `sessions` if the edge's message attaches or registers it, and removes one that it detaches.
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
