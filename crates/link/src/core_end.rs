//! The core's end of the link to an edge in another process. It lives as long as the network connection.

use std::collections::{BTreeMap, VecDeque};

use iris_types::limits::{BUSY_RETRY_AFTER_MS, CORE_RETRY_MS, EDGE_SESSIONS_MAX};
use iris_types::placement::VnodeCount;
use iris_types::request::{Answer, ConnectionId, Login, Registration, Request, RequestId};
use iris_types::{Epoch, ErrorCode, Monotonic, Refusal, Timestamp, UserId, VnodeId};

use crate::frame::hello::{Greeter, Hello};
use crate::frame::to_core::{FromEdge, read_message};
use crate::frame::to_edge::Writer;
use crate::peer_connection::{Incoming, LinkError, PeerConnection, greeting};
use crate::window::Window;
use crate::{ACCOUNT_REQUEST, Routed, ToCore, ToEdge};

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
    /// Greatest length of `sessions`.
    sessions_max: usize,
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

impl CoreEnd {
    /// Creates the state machine for a new network connection from the edge with the number `edge`. `own`, the
    /// ids of process and cluster, and `clock`, the wall-clock time, are sent in the greeting.
    #[must_use]
    pub fn new(
        own: impl Into<Greeter>,
        edge: u32,
        vnodes: VnodeCount,
        clock: Timestamp,
        now: Monotonic,
    ) -> Self {
        Self::with_window(own, edge, vnodes, Window::whole(), clock, now)
    }

    /// Does the same as [`Self::new`] for an edge that may send `window` ahead.
    #[must_use]
    pub fn with_window(
        own: impl Into<Greeter>,
        edge: u32,
        vnodes: VnodeCount,
        window: Window,
        clock: Timestamp,
        now: Monotonic,
    ) -> Self {
        let hello = Hello { vnodes: vnodes.get(), ..greeting(own.into(), clock) };
        Self {
            edge,
            vnodes,
            connection: PeerConnection::with_window(&hello, window, now),
            writer: Writer::default(),
            serving: BTreeMap::new(),
            sessions: BTreeMap::new(),
            sessions_max: EDGE_SESSIONS_MAX,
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
        let Self { edge, vnodes, connection, serving, sessions, sessions_max, received, to_edge, .. } = self;
        connection.receive(bytes, now, |incoming| {
            let Incoming::Message { kind, payload } = incoming else { return Ok(()) }; // The greeting is kept.
            match read_message(kind, payload, *edge)? {
                FromEdge::Refused { session, id, code } => to_edge.push_back(refusal(session, id, code)),
                FromEdge::Message { vnode, routed } => {
                    if routed.message.home(*vnodes) != vnode {
                        return Err(LinkError::Placement);
                    }
                    // Otherwise the edge has not got the latest list yet. It sends the message again when it has.
                    if serving.get(&vnode) != Some(&routed.epoch) {
                        return Ok(());
                    }
                    let is_full =
                        sessions.len() >= *sessions_max && !sessions.contains_key(&routed.message.session());
                    match routed.message {
                        ToCore::Attach { session, .. } if is_full => {
                            to_edge.push_back(refusal(session, LOGIN, ErrorCode::Busy));
                        }
                        ToCore::Register { session, .. } if is_full => {
                            to_edge.push_back(ToEdge::Close { session, code: ErrorCode::Unavailable });
                        }
                        _ => {
                            received.extend(note_session(sessions, vnode, &routed));
                            received.push(routed);
                        }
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
            self.note_login(&message, now);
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

fn refusal(session: ConnectionId, id: RequestId, code: ErrorCode) -> ToEdge {
    let refusal = match code {
        ErrorCode::Busy => Refusal::after(code, BUSY_RETRY_AFTER_MS),
        code => code.into(),
    };
    ToEdge::Answer { session, id, answer: Answer::Refused { refusal, server_time: Timestamp(0) } }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_types::request::TokenInfo;
    use iris_types::{DeviceId, Offset};

    use super::*;
    use crate::EdgeEnd;

    const NOW: Monotonic = Monotonic(0);
    const TOKEN: TokenInfo =
        TokenInfo { id: [1; 16], issued_at: Timestamp(1), expires_at: Timestamp(2), is_bound: true };

    const fn session(slot: u32) -> ConnectionId {
        ConnectionId { edge: 0, event_loop: 0, slot, generation: 1 }
    }

    fn attach(slot: u32, user: &str) -> ToCore {
        let (user, device) = (UserId::new(user).unwrap(), DeviceId::new("phone").unwrap());
        let login = Login { user, device, token: TOKEN, nonce: [1; 16], at: Timestamp(1) };
        ToCore::Attach { session: session(slot), login }
    }

    fn register(slot: u32, user: &str) -> ToCore {
        let registration = Registration {
            user: UserId::new(user).unwrap(),
            device: DeviceId::new("phone").unwrap(),
            token: TOKEN,
            logged_in_at: Timestamp(1),
            acknowledged: Offset::ZERO,
            watched: Default::default(),
        };
        ToCore::Register { session: session(slot), registration }
    }

    /// Sends messages to a core that takes two sessions. Returns those that reach its workers, and its answers.
    fn exchange(messages: Vec<ToCore>) -> (Vec<ToCore>, Vec<ToEdge>) {
        let (mut core, mut taken) = (core_with(messages), Vec::new());
        core.take_messages(&mut taken);
        (taken.into_iter().map(|routed| routed.message).collect(), core.to_edge.into())
    }

    /// Returns a core that takes two sessions, and has received these messages.
    fn core_with(messages: Vec<ToCore>) -> CoreEnd {
        let core = CoreEnd::new([2; 16], 1, VnodeCount::new(1).unwrap(), Timestamp(1), NOW);
        let mut core = CoreEnd { sessions_max: 2, ..core };
        let mut edge = EdgeEnd::new([1; 16], 1, Timestamp(1), NOW);
        let (mut down, mut up) = (Vec::new(), Vec::new());
        core.transmit(&mut down, NOW);
        core.note_serving([(VnodeId(0), Epoch(1))].into());
        edge.receive(&down, NOW, &mut Vec::new()).unwrap();
        let mut messages = messages.into_iter().map(|message| Routed { epoch: Epoch(1), message });
        edge.transmit(&mut up, NOW, || messages.next());
        core.receive(&up, NOW).unwrap();
        core
    }

    #[test]
    fn registered_session_is_detached_when_a_login_with_its_id_is_refused() {
        let (mut core, mut taken) = (core_with(vec![register(1, "a"), attach(1, "a")]), Vec::new());
        core.take_messages(&mut taken);
        core.refuse(taken.split_off(1), NOW);
        core.transmit(&mut Vec::new(), NOW);
        assert_eq!(core.deadline(), NOW);
        core.take_messages(&mut taken);
        assert!(matches!(taken[..], [_, Routed { message: ToCore::Detach { .. }, .. }]), "{taken:?}");
    }

    #[test]
    fn sessions_beyond_the_limit_are_refused_until_one_ends() {
        let detach = ToCore::Detach { session: session(1), user: UserId::new("a").unwrap() };
        let (taken, answers) = exchange(vec![
            attach(1, "a"),
            register(2, "b"),
            attach(3, "c"),
            register(4, "d"),
            register(2, "b"),
            detach,
            attach(5, "e"),
        ]);
        assert_eq!(taken.iter().map(|message| message.session().slot).collect::<Vec<_>>(), [1, 2, 2, 1, 5]);
        assert!(
            matches!(answers[..], [ToEdge::Answer { id: LOGIN, .. }, ToEdge::Close { .. }]),
            "{answers:?}"
        );
    }

    #[test]
    fn id_that_is_used_for_another_user_ends_its_first_session() {
        let (taken, _) = exchange(vec![register(1, "a"), register(1, "b")]);
        assert!(
            matches!(&taken[..], [_, ToCore::Detach { user, .. }, _] if user.as_str() == "a"),
            "{taken:?}"
        );
    }
}
