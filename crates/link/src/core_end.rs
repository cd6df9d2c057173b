//! The core's end of the link to an edge in another process. It lives as long as the network connection.

use iris_types::placement::VnodeCount;
use iris_types::{Monotonic, Timestamp};

use crate::edge_sessions::EdgeSessions;
use crate::frame::hello::{Greeter, Hello};
use crate::frame::to_core::read_message;
use crate::frame::to_edge::Writer;
use crate::peer_connection::{Incoming, LinkError, PeerConnection, greeting};
use crate::window::Window;
use crate::{Routed, ToEdge};

/// The core's end of the link to an edge in another process: a state machine that lives as long as the network
/// connection.
#[derive(Debug)]
pub struct CoreEnd {
    /// Number that the core has given this edge. It is put into the connection id of each received message.
    edge: u32,
    connection: PeerConnection,
    writer: Writer,
    sessions: EdgeSessions,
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
            connection: PeerConnection::with_window(&hello, window, now),
            writer: Writer::default(),
            sessions: EdgeSessions::new(vnodes),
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
        self.connection.receive(bytes, now, |incoming| match incoming {
            Incoming::Hello(_) => Ok(()),
            Incoming::Message { kind, payload } => {
                self.sessions.receive(read_message(kind, payload, self.edge)?)
            }
        })
    }

    /// Appends the messages that wait for the core to `messages`. The caller submits them to the core, and passes those
    /// for which the core has no room to [`Self::refuse`].
    pub fn take_messages(&mut self, messages: &mut Vec<Routed>) {
        self.sessions.take_messages(messages);
    }

    /// Refuses messages for which the core had no room, or keeps them for a retry if the edge would not repeat them.
    pub fn refuse(&mut self, messages: Vec<Routed>, now: Monotonic) {
        self.sessions.refuse(messages, now);
    }

    /// Returns `true` if no message waits to be encoded for the edge, so that the caller may pass more to
    /// [`Self::send`].
    #[must_use]
    pub fn wants_messages(&self) -> bool {
        self.sessions.wants_messages()
    }

    /// Queues messages for the edge, in their order. The caller then calls [`Self::take_messages`], because a new list
    /// of served vnodes can cause detaches for the core.
    pub fn send(&mut self, messages: &mut Vec<ToEdge>) {
        self.sessions.send(messages);
    }

    /// Encodes queued messages as far as the credit allows, and appends the bytes for the edge to `out`. Returns `true`
    /// if it stopped at `LINK_OUTPUT_BYTES_MAX`, so that another call may produce more.
    pub fn transmit(&mut self, out: &mut Vec<u8>, now: Monotonic) -> bool {
        while self.connection.may_send()
            && let Some(message) = self.sessions.next(now)
        {
            self.connection.send(|out| self.writer.put(out, &message));
        }
        if self.sessions.has_room() {
            self.connection.give_credit();
        }
        let is_full = self.connection.is_full();
        self.connection.transmit(out, now);
        is_full
    }

    /// Returns the time at which [`Self::handle_deadline`] has to be called.
    #[must_use]
    pub fn deadline(&self) -> Monotonic {
        self.sessions.deadline().min(self.connection.deadline())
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
        self.sessions.end()
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_types::request::{ConnectionId, Login, Registration, TokenInfo};
    use iris_types::{DeviceId, Epoch, Offset, UserId, VnodeId};

    use super::*;
    use crate::edge_sessions::LOGIN;
    use crate::{EdgeEnd, ToCore};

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
        let answers = std::iter::from_fn(|| core.sessions.next(NOW)).collect();
        (taken.into_iter().map(|routed| routed.message).collect(), answers)
    }

    /// Returns a core that takes two sessions, and has received these messages.
    fn core_with(messages: Vec<ToCore>) -> CoreEnd {
        let mut core = CoreEnd::new([2; 16], 1, VnodeCount::new(1).unwrap(), Timestamp(1), NOW);
        core.sessions.sessions_max = 2;
        let mut edge = EdgeEnd::new([1; 16], 1, Timestamp(1), NOW);
        let (mut down, mut up) = (Vec::new(), Vec::new());
        core.transmit(&mut down, NOW);
        core.send(&mut vec![ToEdge::Serving([(VnodeId(0), Epoch(1))].into())]);
        core.sessions.next(NOW).unwrap();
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
