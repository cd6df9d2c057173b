//! Deletions in conversations with members in several cells.

use iris_types::request::Request;
use iris_types::{ErrorCode, RemovedMessage, Seq};
use iris_worker::Input;

use super::regions::Regions;
use crate::removals::{STUB, removing};
use crate::stored_bytes::{HOUR, secret};
use crate::world::{message, refused, small};

#[test]
fn deleted_messages_leave_twins_and_queues_and_do_not_move_with_a_home() {
    let mut regions = Regions::new(3, small());
    let anna = regions.user_in(0, "anna");
    let bert = regions.user_in(1, "bert");
    let [queued, mirrored, short] = ["queued", "mirrored", "short"].map(secret);
    regions.send(&anna, &bert, "kept");
    regions.pass(1_000);

    // The queue of Bert's cell is flushed while it has the message.
    regions.cut_both_ways(0, 1);
    let ids = [(); 3].map(|()| regions.id());
    regions.queue(&bert, message(ids[0], &anna, &queued));
    regions.step(HOUR);
    assert!(regions.cells[1].runs_contain(&queued));
    regions.heal();
    regions.ask(
        &anna,
        Request::SendMessage(message(ids[1], &bert, &format!("{mirrored}{}", "x".repeat(9_000)))),
    );
    regions.ask(&anna, Request::SendMessage(message(ids[2], &bert, &short)));
    regions.pass(1_000);
    regions.step(HOUR);
    assert!(regions.cells[1].runs_contain(&mirrored));

    let name = |index: usize| RemovedMessage::new(Seq(index as u64 + 2), ids[index]);
    let deletion = removing(message(regions.id(), &anna, "by Bert"), &[name(0)]);
    regions.queue(&bert, deletion);
    regions.pass(1_000);
    let deletion = removing(message(regions.id(), &bert, "by Anna"), &[name(1), name(2)]);
    regions.ask(&anna, Request::SendMessage(deletion));
    regions.pass(1_000);
    let check = |regions: &mut Regions| {
        let mut texts = regions.texts(&bert);
        texts.retain(|text| text == STUB || !text.starts_with('<'));
        assert_eq!(texts, ["kept", STUB, STUB, STUB, "by Bert", "by Anna"]);
    };
    check(&mut regions);
    regions.move_home(&bert, 2);
    check(&mut regions);

    (0..5 * 24).for_each(|_| regions.step(HOUR));
    check(&mut regions);
    for (cell, world) in regions.cells.iter().enumerate() {
        for text in [&queued, &mirrored, &short] {
            assert!(!world.store_contains(text), "cell {cell} has {text}");
        }
    }
}

#[test]
fn queued_message_leaves_a_cell_that_never_learns_of_its_deletion() {
    let mut regions = Regions::new(3, small());
    let anna = regions.user_in(0, "anna");
    let bert = regions.user_in(1, "bert");
    let text = secret("queued");
    regions.send(&anna, &bert, "kept");
    regions.pass(1_000);

    regions.cut_both_ways(0, 1);
    let id = regions.id();
    regions.queue(&bert, message(id, &anna, &text));
    // This makes the run so large that later ones cause no merge of it.
    let long: String = (0..1_000).map(|number| secret(&number.to_string())).collect();
    let long = message(regions.id(), &anna, &long);
    regions.queue(&bert, long);
    regions.step(HOUR);
    assert!(regions.cells[1].runs_contain(&text));
    regions.heal();
    regions.move_home(&bert, 2);
    // This shows the conversation Bert's new home, so the deletion takes no way through the former one.
    regions.send(&anna, &bert, "after the move");
    regions.pass(5_000);

    let deletion = removing(message(regions.id(), &anna, "deletion"), &[RemovedMessage::new(Seq(2), id)]);
    regions.queue(&bert, deletion);
    regions.pass(1_000);
    // Bert's former inbox keeps its copy until the entry expires.
    (0..35 * 24).for_each(|_| regions.step(HOUR));
    for (cell, world) in regions.cells.iter().enumerate() {
        assert!(!world.store_contains(&text), "cell {cell} has the text");
    }
}

#[test]
fn deletion_is_not_queued_on_a_nearly_full_disk() {
    let mut regions = Regions::new(2, small());
    let anna = regions.user_in(0, "anna");
    let bert = regions.user_in(1, "bert");
    let id = regions.id();
    regions.queue(&bert, message(id, &anna, "text"));
    regions.pass(1_000);
    let deletion = removing(message(regions.id(), &anna, "deletion"), &[RemovedMessage::new(Seq(1), id)]);
    regions.home(&bert).tell_all(|| Input::ReadOnly(true));
    let answer = regions.ask(&bert, Request::SendMessage(deletion.clone()));
    assert_eq!(refused(answer), Some(ErrorCode::StorageFull));
    regions.home(&bert).tell_all(|| Input::ReadOnly(false));
    regions.queue(&bert, deletion);
    regions.pass(1_000);
    assert_eq!(regions.texts(&anna), [STUB, "deletion"]);
}

#[test]
fn blocked_author_in_another_cell_takes_a_message_back_behind_a_cut() {
    let mut regions = Regions::new(2, small());
    let anna = regions.user_in(0, "anna");
    let bert = regions.user_in(1, "bert");
    let id = regions.id();
    regions.queue(&bert, message(id, &anna, "text"));
    regions.pass(1_000);
    crate::blocks::block(regions.home(&anna), &anna, &bert, true);
    regions.pass(1_000);
    regions.cut_both_ways(0, 1);
    let mut statement = message(regions.id(), &anna, "unused");
    statement.body =
        iris_types::TakeBack::new(id, [1; 32], [2; 64]).to_body(vec![RemovedMessage::new(Seq(1), id)]);
    regions.queue(&bert, statement);
    regions.heal();
    regions.pass(10_000);
    assert_eq!(regions.texts(&anna), [STUB, "<state>", STUB]);
    assert_eq!(regions.texts(&bert), [STUB, "<sent 1>", STUB, "<sent 2>"]);
}
