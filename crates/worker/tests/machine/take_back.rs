//! Authors who take their messages back where they may not write.

use iris_types::request::{SendMessage, Sent};
use iris_types::{ErrorCode, Format, Policy, RemovedMessage, TakeBack, Target};
use iris_worker::Input;

use crate::blocks::block;
use crate::removals::{STUB, direct, name_of};
use crate::stored_bytes::secret;
use crate::world::*;

fn take_back(
    world: &mut World,
    who: &str,
    to: &Target,
    targets: &[RemovedMessage],
) -> Result<Sent, ErrorCode> {
    let body = TakeBack::new(targets[0].id, [1; 32], [2; 64]).to_body(targets.to_vec());
    let send = SendMessage { body, ..world.text_for(to, "unused") };
    world.send_as(who, send)
}

fn write(world: &mut World, who: &str, to: &Target, text: &str) -> Result<RemovedMessage, ErrorCode> {
    let send = world.text_for(to, text);
    world.send_as(who, send).map(name_of)
}

#[test]
fn blocked_author_takes_back_each_own_message_once_and_nothing_else() {
    let mut world = World::new(2, small());
    let to_b = direct("b");
    let regretted = secret("regretted");
    let own = write(&mut world, "a", &to_b, &regretted).unwrap();
    let answer = write(&mut world, "b", &direct("a"), "answer").unwrap();
    block(&mut world, "b", "a", true);
    world.settle();
    world.restart_without_cache();
    assert_eq!(world.delete("a", &to_b, &[own]), Err(ErrorCode::NotAccepted));
    for targets in [&[answer][..], &[own, answer]] {
        assert_eq!(take_back(&mut world, "a", &to_b, targets), Err(ErrorCode::NotAllowed));
    }
    take_back(&mut world, "a", &to_b, &[own]).unwrap();
    assert_eq!(take_back(&mut world, "a", &to_b, &[own]), Err(ErrorCode::UnknownConversation));
    assert_eq!(write(&mut world, "a", &to_b, "again"), Err(ErrorCode::NotAccepted));
    for _ in 0..2 {
        assert_eq!(world.history_texts("b", &direct("a")), [STUB, "answer", STUB]);
        assert_eq!(world.inbox("b", 0).1[0].1, STUB);
        world.settle();
        world.restart_without_cache();
    }
}

#[test]
fn former_member_takes_back_own_messages_and_nobody_those_of_others() {
    for (by, change) in [("b", "remove a"), ("a", "leave")] {
        let mut world = World::new(2, small());
        let id = world.group("b", Policy::ADMINS_ADD, &["a", "c"]);
        let group = Target::Group(id);
        let own = write(&mut world, "a", &group, "own").unwrap();
        let other = write(&mut world, "c", &group, "other").unwrap();
        assert_eq!(refused(world.change(by, id, change)), None);
        assert_eq!(world.delete("a", &group, &[own]), Err(ErrorCode::NotMember));
        assert_eq!(take_back(&mut world, "stranger", &group, &[own]), Err(ErrorCode::NotMember));
        for who in ["a", "b"] {
            assert_eq!(take_back(&mut world, who, &group, &[other]), Err(ErrorCode::NotAllowed));
        }
        take_back(&mut world, "a", &group, &[own]).unwrap();
        let seen = world.read_everywhere("c", &group);
        assert_eq!([&seen[1], &seen[2], &seen[4]], [STUB, "other", STUB]);
    }
}

#[test]
fn statement_waits_for_the_end_of_the_upgrade() {
    let mut world = World::new(1, small());
    world.workers = world.workers.drain(..).map(|worker| worker.with_format(Format(2))).collect();
    let own = write(&mut world, "a", &direct("b"), "own").unwrap();
    assert_eq!(take_back(&mut world, "a", &direct("b"), &[own]), Err(ErrorCode::Unavailable));
    world.tell_all(|| Input::Format(Format::TAKE_BACK));
    take_back(&mut world, "a", &direct("b"), &[own]).unwrap();
}
