//! The refusal `unknown_user`.

use iris_server_limits::{RECIPIENT_CHECKS_MAX, RELAY_MS_MAX};
use iris_types::request::{Request, SendMessage};
use iris_types::{ErrorCode, Policy};
use iris_vnode::account::{AccountCall, SecretHash};
use iris_worker::{
    AdminAnswer, AdminCommand, AdminId, Ephemeral, GroupCommand, Input, Rate, ReplyTo, StopReason,
    WorkerIndex, WorkerLimits, WorkerMessage, change_plan,
};

use crate::world::*;

const UNKNOWN: Result<u64, ErrorCode> = Err(ErrorCode::UnknownUser);

fn strict() -> WorkerLimits {
    WorkerLimits { refuses_unknown_users: true, ..small() }
}

fn account(world: &mut World, name: &str, call: AccountCall) {
    world.revoke(AdminCommand::Account { user: user(name), call: Box::new(call) });
}

fn invite(world: &mut World, name: &str) {
    account(world, name, AccountCall::Invite { name: None, link: SecretHash([1; 32]) });
}

fn send(world: &mut World, from: &str, to: &str) -> Result<u64, ErrorCode> {
    let id = world.id();
    world.send_as(from, message(id, to, "text")).map(|sent| sent.seq.0)
}

#[test]
fn first_message_needs_a_recipient_with_an_account_or_an_earlier_login() {
    for workers in 1..=3 {
        let mut world = World::new(workers, strict());
        for number in 0..6 {
            let [invited, bot, suspended] =
                ["invited", "bot", "suspended"].map(|name| format!("{name}{number}"));
            assert_eq!(send(&mut world, "anna", &invited), UNKNOWN);
            invite(&mut world, &invited);
            world.attach(&bot);
            account(&mut world, &suspended, AccountCall::Suspend);
            world.settle();
            world.restart_without_cache();
            assert_eq!(
                [&invited, &bot, &suspended].map(|to| send(&mut world, "anna", to)),
                [Ok(1), Ok(1), UNKNOWN]
            );
            assert_eq!((world.texts(&invited).len(), world.texts(&suspended).len()), (1, 0));
        }
    }
}

#[test]
fn nobody_unknown_gets_into_a_group() {
    let mut world = World::new(3, strict());
    let names: Vec<String> = (0..2 * RECIPIENT_CHECKS_MAX + 2).map(|number| format!("u{number}")).collect();
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    let (last, known) = names.split_last().unwrap();
    known.iter().for_each(|name| invite(&mut world, name));
    let create = creation(world.id(), Policy::ADMINS_ADD, &names);
    assert_eq!(refused(world.ask("anna", Request::CreateGroup(create))), Some(ErrorCode::UnknownUser));
    assert_eq!(world.texts("u0"), [""; 0]);
    let group = world.group("anna", Policy::ADMINS_ADD, known);
    for change in ["add", "invite"].map(|change| format!("{change} {last}")) {
        let refusals = ["anna", "u0", "stranger"].map(|who| refused(world.change(who, group, &change)));
        assert_eq!(refusals, [ErrorCode::UnknownUser, ErrorCode::NotAllowed, ErrorCode::NotMember].map(Some));
    }
    invite(&mut world, last);
    assert_eq!(refused(world.change("anna", group, &format!("add {last}"))), None);
}

#[test]
fn marked_conversation_refuses_messages_only_while_its_member_is_suspended() {
    let mut world = World::cluster(2, small());
    let (anna, ben) = (world.user_of(0, 'a'), world.user_of(1, 'b'));
    let first = message(world.id(), &ben, "before");
    world.send_as(&anna, first.clone()).unwrap();
    account(&mut world, &ben, AccountCall::Suspend);
    let command = GroupCommand::MarkSuspended { other: user(&anna) };
    world.revoke(AdminCommand::Groups { user: user(&ben), command });
    assert_eq!(world.admin.last(), Some(&AdminAnswer::Done));
    world.join(0);
    world.until_settled();
    assert_eq!(send(&mut world, &anna, &ben), UNKNOWN);
    assert_eq!(world.send_as(&anna, first).map(|sent| sent.seq.0), Ok(1), "a retry gets its first answer");
    account(&mut world, &ben, AccountCall::Resume);
    assert_eq!(send(&mut world, &anna, &ben), Ok(2));
    world.members.frozen.insert(1);
    assert_eq!(send(&mut world, &anna, &ben), Ok(3), "later messages ask nobody");
}

#[test]
fn first_messages_wait_in_order_for_the_next_owner_of_their_recipient() {
    let mut world = World::cluster(2, strict());
    let (anna, ben) = (world.user_of(0, 'a'), world.user_of(1, 'b'));
    invite(&mut world, &ben);
    world.members.frozen.insert(1);
    let (one, two) = (message(world.id(), &ben, "1"), message(world.id(), &ben, "2"));
    let two = SendMessage { previous: Some(one.id), ..two };
    let requests = [one.clone(), two, one].map(|send| world.begin(&anna, send));
    let seconds = world.seconds_until(|world| world.answer(requests[2]).is_some());
    assert!((1..RELAY_MS_MAX / 1_000).contains(&seconds), "{seconds}");
    assert_eq!(requests.map(|id| sent(world.answer(id).unwrap()).unwrap().seq.0), [1, 2, 1]);
    assert_eq!(world.texts(&ben), ["1", "2"]);
}

#[test]
fn message_that_waits_for_the_next_owner_of_its_recipient_does_not_hold_up_the_release() {
    let mut world = World::cluster(2, strict());
    let anna = world.user_of(0, 'a');
    let vnode_of = |world: &World, name: &str| world.count().of_user(&user(name));
    let others = ['b', 'c', 'd', 'e'].map(|letter| world.user_of(0, letter));
    let ben = others.iter().find(|name| vnode_of(&world, name) != vnode_of(&world, &anna)).unwrap();
    let (vnode, call) =
        (vnode_of(&world, ben), Box::new(AccountCall::Invite { name: None, link: SecretHash([1; 32]) }));
    // The recipient stays in memory until the invitation is committed.
    world.hold = vec!["append"];
    world.tell(0, Input::Admin { id: AdminId(1), command: AdminCommand::Account { user: user(ben), call } });
    change_plan(&world.engine.engine(), |plan| _ = plan.pins.insert(vnode, WorkerIndex(1))).unwrap();
    world.pass(1_000);
    let send = message(world.id(), ben, "1");
    let request = world.begin(&anna, send);
    world.release();
    assert!(world.seconds_until(|world| world.answer(request).is_some()) < 5);
    assert_eq!((refused(world.answer(request).unwrap()), world.owner(vnode)), (None, Some(1)));
}

#[test]
fn recipient_who_cannot_be_asked_causes_no_final_refusal() {
    let mut world = World::new(2, strict());
    let (anna, ben) = (world.user_of(0, 'a'), world.user_of(1, 'b'));
    world.members.frozen.insert(1);
    let send = message(world.id(), &ben, "1");
    let request = world.begin(&anna, send);
    world.seconds_until(|world| world.answer(request).is_some());
    assert_eq!(refused(world.answer(request).unwrap()), Some(ErrorCode::Unavailable));
}

/// The former owner does not know of the suspension. Its answer would remove the mark from the conversation for good.
#[test]
fn former_owner_confirms_no_recipient() {
    let mut world = World::cluster(3, WorkerLimits::default());
    let ben = world.user_of(1, 'b');
    invite(&mut world, &ben);
    world.members.frozen.insert(1);
    world.seconds_until(|world| !world.owners().contains(&None));
    account(&mut world, &ben, AccountCall::Suspend);
    world.hold = vec!["heartbeat"];
    world.members.frozen.clear();
    let reply_to = ReplyTo { cell: iris_types::CellId(0), worker: WorkerIndex(0), number: 1 };
    let question = Ephemeral::CheckRecipient { reply_to, user: user(&ben) };
    world.tell(1, Input::FromWorker(WorkerMessage::Ephemeral(question)));
    world.run();
    assert_eq!(world.stops, [StopReason::Sealed]);
}

#[test]
fn messages_that_share_a_refusal_count_against_the_send_quota() {
    let messages = Rate { per_minute: 1, burst: 5 };
    let limits = WorkerLimits { messages, refuses_unknown_users: true, ..WorkerLimits::default() };
    let mut world = World::new(1, limits);
    let requests = [(); 10].map(|()| {
        let send = message(world.id(), "nobody", "text");
        world.begin("anna", send)
    });
    world.run();
    let expected = [[Some(ErrorCode::UnknownUser); 5], [Some(ErrorCode::RateLimited); 5]];
    assert_eq!(requests.map(|id| refused(world.answer(id).unwrap())), expected.as_flattened());
}

#[test]
fn every_check_counts_once_against_the_send_quota() {
    let messages = Rate { per_minute: 1, burst: 3 };
    let limits = WorkerLimits { messages, refuses_unknown_users: true, ..WorkerLimits::default() };
    let mut world = World::new(1, limits);
    ["ben", "carla"].iter().for_each(|name| invite(&mut world, name));
    let group = world.group("anna", Policy::ADMINS_ADD, &["ben"]);
    let results = ["nobody", "ben", "ben"].map(|to| send(&mut world, "anna", to));
    assert_eq!(results, [UNKNOWN, Ok(1), Err(ErrorCode::RateLimited)]);
    for code in [ErrorCode::NotAllowed, ErrorCode::NotAllowed, ErrorCode::NotAllowed, ErrorCode::RateLimited]
    {
        assert_eq!(refused(world.change("ben", group, "add carla")), Some(code));
    }
}
