//! The gallery: the messages of a conversation that have a file.

use iris_client_core::{Draft, FileSealer, Item, Reference, TimelineNotice, TimelineQuery};
use iris_types::{Seq, Target};

use super::{ask, lines, notices};
use crate::encryption::chat::start_over;
use crate::encryption::chat::{approved, to};
use crate::encryption::content::{ALICE, BOB, send, world_with_timelines, write};
use crate::encryption::removal::lose;
use crate::world::{World, user};

/// Sends a file from a device of alice to bob.
fn send_file(world: &mut World, at: usize, caption: &str) -> Reference {
    let mut sealer = FileSealer::new(&[world.server.sends.len() as u8; 48], 1).unwrap();
    sealer.seal(b"a").unwrap();
    let file = sealer.finish("a.txt", "text/plain").unwrap();
    send(world, at, &to("bob"), Draft::message(caption, None, Some(file)).unwrap());
    Reference::Sent { from: user("alice"), id: world.server.sends.last().unwrap().id }
}

/// Returns the items of the gallery of bob's chat with alice, and `true` if the device lacks older history.
fn gallery(world: &mut World, at: usize, before: Option<Seq>, limit: usize) -> (Vec<Item>, bool) {
    let with: Target = to("alice");
    ask(world, at, TimelineQuery::Gallery { with, before, limit });
    let mut items = Vec::new();
    let mut lacks_older = false;
    for notice in notices(world, at) {
        if let TimelineNotice::Found { batch, .. } = notice {
            items.extend(batch.hits.iter().map(|hit| hit.item.clone()));
            lacks_older = batch.since.is_some();
        }
    }
    (items, lacks_older)
}

fn captions(world: &mut World, at: usize) -> Vec<String> {
    world.calm();
    lines(&gallery(world, at, None, 9).0)
}

#[test]
fn gallery_has_only_files_in_pages_and_says_if_the_device_lacks_older_history() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    world.server.fill("alice", "bob", ["long ago".to_owned()].into_iter());
    for caption in ["1", "2", "3"] {
        send_file(&mut world, ALICE, caption);
        write(&mut world, ALICE, &to("bob"), "no file");
    }
    world.calm();
    let (first, lacks_older) = gallery(&mut world, BOB, None, 2);
    assert_eq!((lines(&first), lacks_older), (vec!["3".to_owned(), "2".to_owned()], true));
    assert_eq!(lines(&gallery(&mut world, BOB, first[1].seq, 2).0), ["1"]);

    world.devices[BOB].core.ask_timeline(TimelineQuery::Fetch { with: to("alice") }).unwrap();
    assert_eq!(captions(&mut world, BOB), ["3", "2", "1"]);
    assert!(!gallery(&mut world, BOB, None, 9).1);
}

#[test]
fn gallery_shows_no_expired_file_and_no_deleted_one_that_a_restore_has_brought_back() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    send_file(&mut world, ALICE, "stays");
    let deleted = send_file(&mut world, ALICE, "deleted");
    send(&mut world, ALICE, &to("bob"), Draft::timer(Some(3_600)).unwrap());
    send_file(&mut world, ALICE, "timed");
    assert_eq!(captions(&mut world, BOB), ["timed", "deleted", "stays"]);
    let backup = world.server.clone();
    send(&mut world, ALICE, &to("bob"), Draft::deletion(deleted).unwrap());
    assert_eq!(captions(&mut world, BOB), ["timed", "stays"]);

    world.turn_off(ALICE);
    world.restore_server(backup);
    world.devices[BOB].core.fetch_all_history(true);
    world.run_for_ms(10_000);
    assert_eq!(captions(&mut world, BOB), ["timed", "stays"]);
    world.pass_ms(3_600_000);
    assert_eq!(captions(&mut world, BOB), ["stays"]);
}

#[test]
fn gallery_marks_the_file_of_a_lost_device_although_no_page_was_read() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let laptop = approved(&mut world, ALICE, "laptop");
    send_file(&mut world, laptop, "stolen");
    send_file(&mut world, ALICE, "true");
    world.calm();
    world.carry_out(ALICE, lose("laptop"));
    // A first look has the device check its doubts.
    captions(&mut world, BOB);
    assert_eq!(captions(&mut world, BOB), ["true", "(doubtful) stolen"]);
}

#[test]
fn gallery_of_a_new_identity_has_only_the_files_that_it_can_read() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    send_file(&mut world, ALICE, "earlier");
    let new = start_over(&mut world, BOB);
    send_file(&mut world, ALICE, "later");
    world.devices[new].core.ask_timeline(TimelineQuery::Fetch { with: to("alice") }).unwrap();
    assert_eq!(captions(&mut world, new), ["later"]);
}
