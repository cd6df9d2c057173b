//! SEC-6: a connection keeps messages over the send quota away from the core.

#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use bytes::Bytes;
use iris_protocol::Versions;
use iris_protocol::client::ClientEvent;
use iris_protocol::server::ServerEvent;
use iris_types::keys::KeyRequest;
use iris_types::limits::QUOTA_PROBE_INTERVALS;
use iris_types::request::{Answer, Request, RequestId};
use iris_types::{ErrorCode, Refusal, Timestamp};

use crate::scripted::{Pair, message};

/// Milliseconds in which the default quota gains one message.
const INTERVAL_MS: u32 = 600;

/// A logged-in client. The test plays the core.
struct Sender {
    pair: Pair,
    last_id: u32,
}

impl Sender {
    fn new() -> Self {
        let mut pair = Pair::new(Versions::ALL, &Arc::default());
        pair.settle();
        Self { pair, last_id: 0 }
    }

    /// Sends a request `count` times. Returns the ids of those that go to the core.
    fn ask(&mut self, request: &Request, count: usize) -> Vec<RequestId> {
        for _ in 0..count {
            self.last_id += 1;
            self.pair.ask(self.last_id, request.clone());
        }
        let mut bytes = Vec::new();
        let mut events = Vec::new();
        self.pair.client.transmit(&mut bytes);
        self.pair.server.receive(&bytes, self.pair.now, &mut events);
        let id_of = |event| if let ServerEvent::Request { id, .. } = event { Some(id) } else { None };
        events.into_iter().filter_map(id_of).collect()
    }

    fn send(&mut self, count: usize) -> Vec<RequestId> {
        self.ask(&Request::SendMessage(message(1, "hi")), count)
    }

    fn answer(&mut self, id: RequestId, answer: Answer) {
        self.pair.server.answer(id, answer);
        assert_eq!(self.pair.server.follow_up(self.pair.now), None);
    }

    fn accept(&mut self, id: RequestId) {
        self.answer(id, Answer::Accepted(message(1, "hi").id));
    }

    fn refuse(&mut self, id: RequestId, wait_ms: u32) {
        let refusal = Refusal::after(ErrorCode::RateLimited, wait_ms);
        self.answer(id, Answer::Refused { refusal, server_time: Timestamp(0) });
    }

    fn pass(&mut self, milliseconds: u64) {
        self.pair.now = self.pair.now.plus_millis(milliseconds);
    }

    /// Returns the waits of the refusals that the client has got since the last call.
    fn waits(&mut self) -> Vec<u32> {
        self.pair.server_flight();
        let wait_of = |event| match event {
            ClientEvent::Refused { refusal, .. } if refusal.code == ErrorCode::RateLimited => {
                Some(refusal.retry_after_ms)
            }
            _ => None,
        };
        self.pair.events.drain(..).filter_map(wait_of).collect()
    }
}

#[test]
fn messages_are_refused_for_the_named_time_then_pass_singly_and_then_freely() {
    let mut sender = Sender::new();
    let first = sender.send(1)[0];
    // The wait begins with the answer, however late that is.
    sender.pass(5_000);
    sender.refuse(first, INTERVAL_MS);
    sender.pass(599);
    assert_eq!(sender.send(2), []);
    assert_eq!(sender.waits(), [INTERVAL_MS, 1, 1]);
    assert_eq!(sender.ask(&Request::ListDevices, 1).len(), 1, "other requests pass");
    sender.pass(1);
    for _ in 0..2 {
        let probes = sender.send(3);
        assert_eq!((probes.len(), sender.waits()), (1, vec![INTERVAL_MS; 2]));
        sender.accept(probes[0]);
    }
    sender.pass(QUOTA_PROBE_INTERVALS * u64::from(INTERVAL_MS));
    assert_eq!((sender.send(50).len(), sender.waits()), (50, Vec::new()));
    assert_eq!(sender.pair.server.heap_bytes(), 0);
}

#[test]
fn quota_of_key_requests_holds_up_no_message() {
    let mut sender = Sender::new();
    let keys = sender.ask(&Request::Keys(KeyRequest::ReadSharedValues { after: Bytes::new() }), 1);
    sender.refuse(keys[0], 60_000);
    assert_eq!(sender.send(3).len(), 3);
}

/// The first window of messages is on its way before the connection can know of the quota.
#[test]
fn less_than_one_percent_of_messages_over_the_quota_reach_the_core() {
    const WINDOW: usize = 250;
    const ROUND_TRIP_MS: u32 = 50;
    let mut sender = Sender::new();
    let mut wait_ms = INTERVAL_MS;
    let mut accepted = 0;
    let mut refused_by_core = 0;
    let mut refused = 0;
    let mut elapsed_ms = 0;
    while refused < 100_000 {
        let passed = sender.send(WINDOW);
        sender.pass(u64::from(ROUND_TRIP_MS));
        elapsed_ms += ROUND_TRIP_MS;
        wait_ms = wait_ms.saturating_sub(ROUND_TRIP_MS);
        for id in passed {
            if wait_ms == 0 {
                wait_ms = INTERVAL_MS;
                accepted += 1;
                sender.accept(id);
            } else {
                refused_by_core += 1;
                sender.refuse(id, wait_ms);
            }
        }
        refused += sender.waits().len();
    }
    assert!(refused_by_core < WINDOW + 50, "{refused_by_core} of {refused}");
    assert!(accepted >= elapsed_ms / INTERVAL_MS * 9 / 10, "the quota is still usable: {accepted}");
}
