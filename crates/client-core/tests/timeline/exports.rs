//! The marks of items and pages on which an export relies.

use iris_client_core::{Anchor, Draft, TimelineQuery};
use iris_types::Timestamp;

use super::{lines, page, whole_page};
use crate::encryption::chat::{approved, direct, to};
use crate::encryption::content::{ALICE, BOB, send, world_with_timelines, write};
use crate::encryption::removal::lose;

#[test]
fn message_under_a_timer_is_timed_and_one_that_only_retention_ends_is_not() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    write(&mut world, ALICE, &to("bob"), "retained");
    world.server.replace(direct(), iris_types::Seq(1), |body| {
        let mut attributes = body.attributes().clone();
        attributes.expires_at = Some(Timestamp(1 << 46));
        body.clone().with_attributes(attributes)
    });
    send(&mut world, ALICE, &to("bob"), Draft::timer(Some(86_400)).unwrap());
    write(&mut world, ALICE, &to("bob"), "timed");
    let laptop = approved(&mut world, BOB, "laptop");
    let items = whole_page(&mut world, laptop, &to("alice"), &Anchor::Latest, 9).items;
    let marks = Vec::from_iter(items.iter().map(|item| (item.expires_at.is_some(), item.is_timed)));
    assert_eq!(marks, [(true, false), (false, false), (true, true)]);
}

#[test]
fn page_says_that_its_marks_are_being_checked_and_a_fetch_ends_after_that() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let laptop = approved(&mut world, ALICE, "laptop");
    write(&mut world, laptop, &to("bob"), "stolen");
    world.calm();
    world.carry_out(ALICE, lose("laptop"));
    world.calm();
    assert!(page(&mut world, BOB, &to("alice"), Anchor::Latest, 9).is_checking);
    let query = world.devices[BOB].core.ask_timeline(TimelineQuery::Fetch { with: to("alice") }).unwrap();
    world.run_until(|world| {
        let device = &world.devices[BOB];
        device.events.iter().chain(&device.notices).any(|event| event.answers() == Some(query))
    });
    let checked = page(&mut world, BOB, &to("alice"), Anchor::Latest, 9);
    assert_eq!((lines(&checked.items), checked.is_checking), (vec!["(doubtful) stolen".to_owned()], false));
}
