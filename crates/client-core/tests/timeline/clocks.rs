//! A server whose clock is wrong for a while.

use iris_types::{Body, Seq, Timestamp};

use super::{lines, whole_page};
use crate::encryption::chat::{assert_quiet, direct, to};
use crate::encryption::content::{ALICE, BOB, world_with_timelines, write};
use crate::world::World;

const YEAR_MS: i64 = 365 * 86_400_000;

/// Moves the server's clock, but not those of the devices.
fn move_server_clock(world: &mut World, ms: i64) {
    world.server.now = Timestamp(world.server.now.0.saturating_add_signed(ms));
    for device in &mut world.devices {
        device.skew_ms -= ms;
    }
}

fn shown(world: &mut World, at: usize) -> Vec<String> {
    lines(&whole_page(world, at, &to("alice"), &iris_client_core::Anchor::Latest, 50).items)
}

#[test]
fn messages_that_a_wrong_clock_has_withheld_are_fetched_once_it_is_right() {
    check_withheld(YEAR_MS, Body::to_stub);
}

#[test]
fn stub_from_before_its_end_is_fetched_again_although_no_login_has_shown_a_wrong_clock() {
    check_withheld(0, |body| {
        let mut attributes = body.attributes().clone();
        attributes.expires_at = Some(Timestamp(1 << 46));
        body.to_stub().with_attributes(attributes)
    });
}

fn check_withheld(error_ms: i64, to_stub: fn(&Body) -> Body) {
    let mut world = world_with_timelines(&["alice", "bob"]);
    write(&mut world, ALICE, &to("bob"), "one");
    world.calm();
    world.turn_off(BOB);
    write(&mut world, ALICE, &to("bob"), "two");
    write(&mut world, ALICE, &to("bob"), "three");
    let conversation = direct();
    let body = world.server.history[&conversation][1].body.clone();
    move_server_clock(&mut world, error_ms);
    world.server.replace(conversation, Seq(2), to_stub);
    world.restart(BOB);
    world.calm();
    assert_eq!(shown(&mut world, BOB), ["one", "Removed", "three"]);

    move_server_clock(&mut world, -error_ms);
    world.server.replace(conversation, Seq(2), |_| body.clone());
    world.restart(BOB);
    world.calm();
    assert_eq!(shown(&mut world, BOB), ["one", "two", "three"]);
    assert_quiet(&world);
}

#[test]
fn journal_outlasts_a_wrong_clock_of_the_server() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    write(&mut world, ALICE, &to("bob"), "one");
    move_server_clock(&mut world, YEAR_MS);
    for is_kept in [true, true, true, false] {
        world.restart(ALICE);
        world.calm();
        let keys = world.devices[ALICE].database.restored().keys;
        assert_eq!(keys.iter().any(|(name, _)| name.starts_with("j/message/")), is_kept);
        world.server.now = world.server.now.plus_millis(86_400_000);
    }
}
