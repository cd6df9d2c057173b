//! A core that keeps its link but stops answering.

use iris_server_limits::{LINK_PROBES_MAX, LINK_STALL_FACTOR, LINK_STALL_MS_MIN};
use iris_types::request::RevokeDevice;

use super::*;

const STALLED: Monotonic = Monotonic(LINK_STALL_MS_MIN);

impl Edge {
    fn submit_at(&mut self, message: ToCore, now: Monotonic) -> bool {
        let mut batch = vec![message];
        self.0.submit(&mut batch, now);
        batch.is_empty()
    }

    /// Submits a request that is never shed.
    fn revoke(&mut self, slot: u32, id: u32, now: Monotonic) {
        let revoke = Request::RevokeDevice(RevokeDevice { device: device() });
        assert!(self.submit_at(request(session(slot), id, revoke), now));
    }

    /// Sends as many requests of connection 0 to core A as an open breaker allows.
    fn use_up_probes(&mut self, now: Monotonic) {
        for id in (100..).take(LINK_PROBES_MAX) {
            self.revoke(0, id, now);
        }
        assert_eq!(self.sent(A).len(), LINK_PROBES_MAX);
    }

    fn done(&mut self, slot: u32, id: u32, now: Monotonic) {
        let answer = ToEdge::Answer { session: session(slot), id: RequestId(id), answer: Answer::Done };
        self.0.receive(A, answer, now);
    }
}

#[test]
fn stalled_core_gets_only_probes_until_it_answers() {
    let mut edge = Edge::new();
    edge.use_up_probes(START);
    edge.revoke(0, 1, Monotonic(STALLED.0 - 1));
    assert_eq!(edge.sent(A), ["request 1 in 5"]);
    for (slot, id) in [(0, 2), (1, 3), (0, 4)] {
        edge.revoke(slot, id, STALLED);
    }
    assert!(!edge.submit_at(request(session(0), 9, Request::ReadSettings), STALLED));
    edge.submit_at(request(session(0), 0, Request::Acknowledge { up_to: Offset(9) }), STALLED);
    assert_eq!(edge.sent(A), ["request 3 in 5", "request 0 in 5"]);
    edge.done(1, 3, STALLED);
    edge.revoke(0, 5, STALLED);
    assert_eq!(edge.sent(A), ["request 2 in 5", "request 4 in 5", "request 5 in 5"]);
    assert_eq!(edge.heard(), ["answer 3"]);
    assert_eq!(edge.0.deadline(), None);
}

#[test]
fn request_that_is_held_for_a_stalled_core_is_refused_in_time() {
    let mut edge = Edge::new();
    edge.use_up_probes(START);
    edge.revoke(0, 1, STALLED);
    edge.0.handle_deadline(STALLED.plus_millis(HELD_REQUEST_MS_MAX));
    assert_eq!(edge.heard(), ["unavailable 1"]);
}

#[test]
fn slow_core_and_idle_link_are_not_stalled() {
    let mut edge = Edge::new();
    let mut now = START;
    for id in 1..=50 {
        edge.revoke(0, id, now);
        edge.sent(A);
        now = now.plus_millis(1_000);
        edge.done(0, id, now);
    }
    now = now.plus_millis(60_000);
    edge.use_up_probes(now);
    edge.revoke(0, 51, now.plus_millis((LINK_STALL_FACTOR - 1) * 1_000));
    edge.revoke(0, 52, now.plus_millis((LINK_STALL_FACTOR + 1) * 1_000));
    assert_eq!(edge.sent(A), ["request 51 in 5"]);
}

#[test]
fn stalled_core_leaves_room_for_the_others() {
    let mut edge = Edge::new();
    edge.serving(B, &[(1, 6)], START);
    edge.0.register(0, Vec::new());
    let revoke = request(session(0), 1, Request::RevokeDevice(RevokeDevice { device: device() }));
    // The core takes all that it is sent. Once the breaker is open, further requests are held.
    for at in [START, STALLED] {
        let mut taken = 0;
        while edge.submit_at(revoke.clone(), at) {
            edge.0.next(A);
            taken += 1;
        }
        assert!((1_000..=LINK_ITEMS_MAX / 2).contains(&taken), "{taken}");
    }
    for id in 1..=1_000 {
        edge.revoke(1, id, STALLED);
    }
    assert_eq!(edge.sent(B).len(), 1_000);
}
