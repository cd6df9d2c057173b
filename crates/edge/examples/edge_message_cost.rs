//! Measures the cost of one message in the edge: reading and decrypting it, and encrypting and writing its acknowledgement
//! and its delivery.
//!
//! The program sends messages over TLS through a real edge to the fake core of the tests. Its arguments are the number of
//! messages, and the number that the sender writes at once. `cargo xtask test --step instructions` lets valgrind count the
//! instructions of the event loop's turns, without those of the fake core.
#![allow(clippy::unwrap_used, reason = "a tool for developers")]

#[path = "../tests/support/mod.rs"]
mod support;

use iris_protocol::Versions;
use iris_protocol::client::ClientEvent;
use iris_types::Offset;

use self::support::{Client, World};

const BODY: [u8; 200] = [7; 200];

fn main() {
    let mut arguments = std::env::args().skip(1).map(|text| text.parse::<u32>().unwrap());
    let messages = arguments.next().unwrap_or(1_024);
    let at_once = arguments.next().unwrap_or(1).max(1);
    let world = World::new();
    let mut alice = Client::live(&world, "alice", Versions::ALL);
    let mut bob = Client::live(&world, "bob", Versions::ALL);
    let mut sent = 0;
    while sent < messages {
        for _ in 0..at_once {
            sent += 1;
            alice.send(sent, "bob", &BODY);
        }
        alice.flush();
        for _ in 0..at_once {
            alice.wait(|event| matches!(event, ClientEvent::Sent { .. }));
        }
        let mut delivered = 0;
        while delivered < at_once as usize {
            if let ClientEvent::Entries { entries, .. } = bob.next().unwrap() {
                delivered += entries.len();
            }
        }
        let last = Offset(sent.into());
        bob.machine.acknowledge(last);
        bob.flush();
        world.core.wait_for_acknowledgement("bob", last);
    }
}
