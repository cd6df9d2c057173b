//! The sessions that reach a core over one link, and the messages that wait at the core's end of it.

use std::collections::{BTreeMap, VecDeque};

use iris_server_limits::{CORE_RETRY_MS, EDGE_SESSIONS_MAX};
use iris_types::limits::BUSY_RETRY_AFTER_MS;
use iris_types::placement::VnodeCount;
use iris_types::request::{Answer, ConnectionId, Login, Registration, Request, RequestId};
use iris_types::{Epoch, ErrorCode, Monotonic, Refusal, Timestamp, UserId, VnodeId};

use crate::frame::to_core::FromEdge;
use crate::peer_connection::LinkError;
use crate::{ACCOUNT_REQUEST, Routed, ToCore, ToEdge};

/// Request id with which the core answers a login, which has no id of its own.
pub(crate) const LOGIN: RequestId = RequestId(0);

/// The state of a link at a core, apart from its bytes. The link comes from one edge, or from a gateway with many.
#[derive(Debug)]
pub(crate) struct EdgeSessions {
    vnodes: VnodeCount,
    /// Vnodes that the core serves, with their epochs, as last reported to the edge. Messages for other vnodes or
    /// epochs are dropped.
    serving: BTreeMap<VnodeId, Epoch>,
    sessions: BTreeMap<ConnectionId, Session>,
    /// Greatest length of `sessions`.
    pub(crate) sessions_max: usize,
    /// Messages from the edge that wait for `take_messages`, by which the caller passes them to the core.
    received: Vec<Routed>,
    /// Acknowledgements, detaches and registrations for which the core had no room. They are offered to the core again,
    /// because the edge does not repeat them.
    kept: Vec<Routed>,
    /// Time at which the messages in `kept`, and the detaches of refused logins, are offered to the core. `None` if there
    /// are none.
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

impl EdgeSessions {
    pub(crate) const fn new(vnodes: VnodeCount) -> Self {
        Self {
            vnodes,
            serving: BTreeMap::new(),
            sessions: BTreeMap::new(),
            sessions_max: EDGE_SESSIONS_MAX,
            received: Vec::new(),
            kept: Vec::new(),
            retry_at: None,
            to_edge: VecDeque::new(),
        }
    }

    /// Queues a message of an edge for the core, or its refusal for the edge.
    pub(crate) fn receive(&mut self, message: FromEdge) -> Result<(), LinkError> {
        match message {
            FromEdge::Refused { session, id, code } => self.to_edge.push_back(refusal(session, id, code)),
            FromEdge::Message { vnode, routed } if routed.message.home(self.vnodes) != vnode => {
                return Err(LinkError::Placement);
            }
            // The edge has not got the latest list yet. It sends the message again when it has.
            FromEdge::Message { vnode, routed } if self.serving.get(&vnode) != Some(&routed.epoch) => {}
            FromEdge::Message { vnode, routed } => self.admit(vnode, routed),
        }
        Ok(())
    }

    fn admit(&mut self, vnode: VnodeId, routed: Routed) {
        let is_full = self.sessions.len() >= self.sessions_max
            && !self.sessions.contains_key(&routed.message.session());
        match routed.message {
            ToCore::Attach { session, .. } if is_full => {
                self.to_edge.push_back(refusal(session, LOGIN, ErrorCode::Busy));
            }
            ToCore::Register { session, .. } if is_full => {
                self.to_edge.push_back(ToEdge::Close { session, code: ErrorCode::Unavailable });
            }
            _ => {
                self.received.extend(note_session(&mut self.sessions, vnode, &routed));
                self.received.push(routed);
            }
        }
    }

    /// Appends the messages that wait for the core to `messages`. The caller submits them to the core, and passes those
    /// for which the core has no room to [`Self::refuse`].
    pub(crate) fn take_messages(&mut self, messages: &mut Vec<Routed>) {
        self.retry_at = None;
        messages.append(&mut self.kept);
        messages.append(&mut self.received);
    }

    /// Handles messages for which the core had no room. Requests and logins are refused with `busy`, and typing notices
    /// are dropped. Acknowledgements, detaches and registrations are kept for a retry, and the edge gets no new credit
    /// until the core has taken them.
    pub(crate) fn refuse(&mut self, messages: Vec<Routed>, now: Monotonic) {
        for message in messages {
            match &message.message {
                ToCore::Attach { session, .. } => {
                    self.to_edge.push_back(refusal(*session, LOGIN, ErrorCode::Busy));
                }
                ToCore::Account { session, .. } => {
                    self.to_edge.push_back(refusal(*session, ACCOUNT_REQUEST, ErrorCode::Busy));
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
    pub(crate) fn wants_messages(&self) -> bool {
        self.to_edge.is_empty()
    }

    /// Queues messages for the edge, in their order. The caller then calls [`Self::take_messages`], because a new list
    /// of served vnodes can cause detaches for the core.
    pub(crate) fn send(&mut self, messages: &mut Vec<ToEdge>) {
        for message in messages.drain(..) {
            if let ToEdge::Serving(list) = &message {
                self.note_serving(list.iter().copied().collect());
            }
            if !matches!(message, ToEdge::VnodesRestarted(_) | ToEdge::RegisterSessions(_)) {
                self.to_edge.push_back(message);
            }
        }
    }

    /// Removes and returns the next message to encode for the edge.
    pub(crate) fn next(&mut self, now: Monotonic) -> Option<ToEdge> {
        self.to_edge.pop_front().inspect(|message| self.note_login(message, now))
    }

    /// Returns `true` if the other end may get credit. An edge that takes no answers gets none for further requests. An edge
    /// gives credit in any case, so the two ends cannot block each other.
    pub(crate) fn has_room(&self) -> bool {
        self.kept.is_empty() && self.to_edge.is_empty()
    }

    /// Returns the time at which [`Self::take_messages`] has to be called.
    pub(crate) fn deadline(&self) -> Monotonic {
        self.retry_at.unwrap_or(Monotonic(u64::MAX))
    }

    /// Forgets the sessions of the edge with this number, and returns a detach for each.
    pub(crate) fn end_edge(&mut self, edge: u32) -> Vec<Routed> {
        let first = ConnectionId { edge, event_loop: 0, slot: 0, generation: 0 };
        let last = ConnectionId { edge, event_loop: u16::MAX, slot: u32::MAX, generation: u32::MAX };
        self.sessions.extract_if(first..=last, |_, _| true).map(|(id, session)| session.detach(id)).collect()
    }

    /// Returns a detach for each session that the core may still have.
    pub(crate) fn end(self) -> Vec<Routed> {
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

    /// Updates a session if `message` is the answer to its login. A refused or redirected session is removed, because the edge sends
    /// no detach for it. It is also detached, because the worker may have it all the same: the refusal may belong to a second
    /// login, or to a request to which the edge has given the id of a login.
    fn note_login(&mut self, message: &ToEdge, now: Monotonic) {
        if let ToEdge::Answer { session, id: LOGIN, .. } | ToEdge::Redirect { session, .. } = message
            && let Some(Session { is_accepted, .. }) = self.sessions.get_mut(session)
        {
            match message {
                ToEdge::Answer { answer: Answer::Attached(_), .. } => *is_accepted = true,
                // A later refusal with this id is about an acknowledgement.
                ToEdge::Answer { answer: Answer::Refused { .. }, .. } | ToEdge::Redirect { .. }
                    if !*is_accepted =>
                {
                    self.received.extend(self.sessions.remove(session).map(|ended| ended.detach(*session)));
                    self.retry_at = Some(now);
                }
                _ => {}
            }
        }
    }
}

/// Adds a session to `sessions` if the edge's message attaches or registers it, and removes one that it detaches. Returns
/// a detach if the edge has used the id of another user's session, which the core would keep uncounted otherwise.
fn note_session(
    sessions: &mut BTreeMap<ConnectionId, Session>,
    vnode: VnodeId,
    routed: &Routed,
) -> Option<Routed> {
    let (id, home) = (routed.message.session(), (vnode, routed.epoch));
    let (user, before) = match &routed.message {
        ToCore::Attach { login: Login { user, .. }, .. } => {
            (user, sessions.insert(id, Session { user: user.clone(), home, is_accepted: false }))
        }
        ToCore::Register { registration: Registration { user, .. }, .. } => {
            (user, sessions.insert(id, Session { user: user.clone(), home, is_accepted: true }))
        }
        ToCore::Detach { user, .. } => (user, sessions.remove(&id)),
        ToCore::Request { .. } | ToCore::Account { .. } => return None,
    };
    before.filter(|before| before.user != *user).map(|before| before.detach(id))
}

/// Returns the answer that refuses a request with `code`.
pub(crate) fn refusal(session: ConnectionId, id: RequestId, code: ErrorCode) -> ToEdge {
    let refusal = match code {
        ErrorCode::Busy => Refusal::after(code, BUSY_RETRY_AFTER_MS),
        code => code.into(),
    };
    ToEdge::Answer { session, id, answer: Answer::Refused { refusal, server_time: Timestamp(0) } }
}
