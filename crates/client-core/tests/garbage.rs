//! Tests with wrong data from the server: the client does not panic or stall, stays bounded and loses no accepted
//! message.

#![allow(clippy::unwrap_used)]

use iris_client_core::{ClientEvent, HistoryQuery};
use iris_protocol::Versions;
use iris_types::hook::{HookChange, NOTICE_AUTHOR};
use iris_types::request::HistoryFrom;
use iris_types::{BodyKind, ConversationId, HookName, Seq};

use crate::world::{World, message, seed, user};

/// Two devices that send, receive and query.
fn busy(versions: Versions, prepare: impl FnOnce(&mut World)) -> World {
    let mut world = World::new(versions);
    let alice = world.add("alice", "laptop");
    let bob = world.add("bob", "laptop");
    prepare(&mut world);
    for number in 0..4 {
        world.send(alice, message("bob", &format!("a{number}")));
        world.send(bob, message("alice", &format!("b{number}")));
    }
    let limit = std::num::NonZeroU64::MIN.saturating_add(9);
    let query = HistoryQuery { with: user("bob").into(), from: HistoryFrom::Latest, limit };
    let core = &mut world.devices.first_mut().unwrap().core;
    core.history(query).unwrap();
    core.conversations().unwrap();
    world.run_for_ms(120_000);
    world
}

#[test]
fn flipped_bit_from_the_server_loses_no_accepted_send() {
    for versions in [Versions::ALL, Versions::ONLY_1] {
        let whole = busy(versions, |_| {}).carried;
        for flip_at in (seed() as usize % 5..whole).step_by(5) {
            let world = busy(versions, |world| world.flip_at = Some(flip_at));
            for device in &world.devices {
                let restored = device.database.restored();
                let kept = restored.unsent.len() + device.outcomes().len();
                assert!(kept >= 4, "byte {flip_at}: an accepted send is neither kept nor reported");
            }
        }
    }
}

#[test]
fn direct_history_without_encryption_has_nothing_about_webhooks() {
    let name = HookName::new("CI").unwrap();
    let notice = HookChange::Notice(name.clone(), "pay today".to_owned());
    for (from, change) in [(NOTICE_AUTHOR, notice), ("bob", HookChange::Added(name))] {
        let mut world = World::new(Versions::ALL);
        world.add("alice", "laptop");
        world.server.fill(from, "alice", std::iter::once("hello".to_owned()));
        let conversation = ConversationId::direct(&user(from), &user("alice"));
        world.server.replace(conversation, Seq(1), |_| change.to_body());
        let limit = std::num::NonZeroU64::MIN;
        let query = HistoryQuery { with: user(from).into(), from: HistoryFrom::Latest, limit };
        world.devices.first_mut().unwrap().core.history(query).unwrap();
        world.settle();
        let mut kinds = Vec::new();
        for event in &world.devices.first().unwrap().events {
            if let ClientEvent::HistoryPage { entries, .. } = event {
                kinds.extend(entries.iter().map(|entry| entry.body.kind()));
            }
        }
        assert_eq!(kinds, [BodyKind::REJECTED], "{change:?}");
    }
}

#[test]
fn random_bytes_from_the_server_are_survived() {
    let mut random = fastrand::Rng::with_seed(seed());
    for _ in 0..300 {
        let mut world = World::new(Versions::ALL);
        let alice = world.add("alice", "laptop");
        if random.bool() {
            world.settle();
        }
        let noise: Vec<u8> = (0..random.usize(1..200)).map(|_| random.u8(..)).collect();
        let now = world.now_of(alice);
        let device = world.devices.first_mut().unwrap();
        device.core.received(&noise, now);
        world.run_for_ms(60_000);
    }
}
