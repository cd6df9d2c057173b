//! Files of a conversation whose members are in two cells.

use iris_types::request::{Answer, Request};
use iris_types::{CellId, Target};
use iris_worker::WorkerLimits;

use super::pair;
use crate::files::{create, grant, open, with_file};
use crate::world::{message, small, user};

#[test]
fn file_is_stored_at_the_home_of_its_conversation_whoever_sends_it() {
    let (mut regions, anna, bert) = pair(small());
    let to_anna = Target::User(user(&anna));
    let upload = grant(regions.ask(&bert, create(&to_anna, 1, 9))).unwrap();
    assert_eq!(upload.cell, CellId(0));
    let send = with_file(message(regions.id(), &anna, "a file"), 1);
    assert!(matches!(regions.ask(&bert, Request::SendMessage(send)), Answer::Queued(_)));
    regions.pass(1_000);
    for (who, with) in [(&anna, Target::User(user(&bert))), (&bert, to_anna)] {
        let download = grant(regions.ask(who, open(&with, 1))).unwrap();
        assert_eq!((download.cell, download.stored), (upload.cell, upload.stored));
    }
}

#[test]
fn conversation_with_a_file_and_a_member_who_has_moved_is_loaded_from_memory_tables() {
    let (mut regions, anna, bert) = pair(WorkerLimits { state_cache_bytes: 0, ..WorkerLimits::default() });
    regions.move_home(&bert, 0);
    regions.send(&anna, &bert, "hello");
    let to_bert = Target::User(user(&bert));
    grant(regions.ask(&anna, create(&to_bert, 1, 9))).unwrap();
    regions.pass(60_000);
    let send = with_file(message(regions.id(), &bert, "a file"), 1);
    assert!(matches!(regions.ask(&anna, Request::SendMessage(send)), Answer::Sent(_)));
}
