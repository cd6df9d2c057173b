//! SEC-6: the limit of messages that a user may send, over all devices and conversations.

use iris_types::request::{Answer, Request};
use iris_types::{ErrorCode, Format};
use iris_vnode::account::{AccountAnswer, AccountCall, BotCall, KeyId, NewKey, Scopes, SecretHash};
use iris_worker::{AdminCommand, Input, Rate, WorkerLimits};

use crate::world::{World, message, sent, user};

fn world(workers: u16) -> World {
    let messages = Rate { per_minute: 60, burst: 3 };
    let mut world = World::new(workers, WorkerLimits { messages, ..WorkerLimits::default() });
    for name in ["a", "b", "c", "d"] {
        world.attach(name);
    }
    world
}

/// Sends a message. Returns the code and the time to wait if it is refused.
fn try_send(world: &mut World, from: &str, to: &str) -> Result<(), (ErrorCode, u32)> {
    let id = world.id();
    match world.ask(from, Request::SendMessage(message(id, to, "text"))) {
        Answer::Sent(_) => Ok(()),
        Answer::Refused { refusal, .. } => Err((refusal.code, refusal.retry_after_ms)),
        other => panic!("{other:?}"),
    }
}

#[test]
fn user_may_send_a_burst_and_then_the_allowed_rate() {
    let mut world = world(1);
    for to in ["b", "c", "d"] {
        assert_eq!(try_send(&mut world, "a", to), Ok(()));
    }
    assert_eq!(try_send(&mut world, "a", "b"), Err((ErrorCode::RateLimited, 1_000)));
    assert_eq!(try_send(&mut world, "b", "a"), Ok(()), "everybody has a bucket of their own");
    world.pass(999);
    assert_eq!(try_send(&mut world, "a", "b"), Err((ErrorCode::RateLimited, 1)));
    world.pass(1);
    assert_eq!(try_send(&mut world, "a", "b"), Ok(()));
    assert_eq!(try_send(&mut world, "a", "c"), Err((ErrorCode::RateLimited, 1_000)));
}

#[test]
fn repeated_message_is_answered_beyond_the_limit() {
    let mut world = world(1);
    let id = world.id();
    let first = world.send_as("a", message(id, "b", "text"));
    for to in ["c", "d"] {
        assert_eq!(try_send(&mut world, "a", to), Ok(()));
    }
    assert!(try_send(&mut world, "a", "c").is_err());
    let again = sent(world.ask("a", Request::SendMessage(message(id, "b", "text"))));
    assert_eq!(again.map(|one| one.seq), first.map(|one| one.seq));
}

#[test]
fn send_limit_holds_over_several_workers() {
    for workers in [2, 3] {
        let mut world = world(workers);
        let mut taken = 0;
        // Writes to 20 conversations on all workers for 10 s.
        for second in 0..10 {
            for number in 0..20 {
                taken += u32::from(try_send(&mut world, "a", &format!("x{number}")).is_ok());
            }
            world.pass(if second == 9 { 0 } else { 1_000 });
        }
        assert!((3..=3 + 9).contains(&taken), "{taken} messages over {workers} workers");
    }
}

#[test]
fn large_message_to_many_counts_as_several_on_any_worker() {
    let names: Vec<String> = (1..100).map(|number| format!("member{number}")).collect();
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    let mut is_remote = [false; 2];
    for author in ["a", "b", "c", "d"] {
        let mut world = world(2);
        let group = world.group(author, iris_types::Policy::ADMINS_ADD, &names);
        let homes = [world.count().of_group(group), world.count().of_user(&crate::world::user(author))];
        is_remote[usize::from(world.worker_with(homes[0]) != world.worker_with(homes[1]))] = true;
        let mut taken = 0;
        for _ in 0..30 {
            // For 100 members, this counts as five messages.
            taken += u32::from(world.say(author, group, &"x".repeat(32_000)).is_ok());
            world.pass(1_000);
        }
        assert!((6..=7).contains(&taken), "{author}: {taken} in 30 s, at one small message a second");
    }
    assert_eq!(is_remote, [true; 2]);
}

#[test]
fn workers_that_are_full_of_messages_for_each_others_permits_still_grant_them() {
    let mut world = World::cluster(2, WorkerLimits { waiting_max: 1, ..WorkerLimits::default() });
    let requests = [(0, 1), (1, 0)].map(|(own, other)| {
        let (from, to, id) = (world.user_of(own, 'z'), world.user_of(other, 'a'), world.id());
        let request = Request::SendMessage(message(id, &to, "text"));
        assert_eq!(world.worker_of(&crate::world::user(&from), &request), other);
        world.begin_any(&from, request)
    });
    world.run();
    for request in requests {
        assert!(matches!(world.answer(request), Some(Answer::Sent(_))), "{:?}", world.answer(request));
    }
}

#[test]
fn bot_exists_only_after_the_upgrade_and_has_a_rate_of_its_own() {
    let messages = Rate { per_minute: 60, burst: 1 };
    let bot_messages = Rate { per_minute: 1_200, burst: 1 };
    let mut world = World::new(1, WorkerLimits { messages, bot_messages, ..WorkerLimits::default() });
    world.workers = world.workers.drain(..).map(|worker| worker.with_format(Format::FIRST)).collect();
    let create = |world: &mut World| {
        let secret = SecretHash([1; 32]);
        let key =
            NewKey { id: KeyId([1; 8]), secret, token: [2; 16], scopes: Scopes::default(), expires_at: None };
        let call = AccountCall::Bot(BotCall::Create { name: "Bot".parse().unwrap(), key });
        world.revoke(AdminCommand::Account { user: user("bot"), call: Box::new(call) });
        world.admin.pop().unwrap().of_account_call()
    };
    assert_eq!(
        create(&mut world),
        AccountAnswer::Refused(iris_types::Refusal::new(ErrorCode::UnknownOpcode).into())
    );
    world.tell_all(|| Input::Format(Format::BOTS));
    assert_eq!(create(&mut world), AccountAnswer::Done { was_known: false });
    for (name, wait_ms) in [("a", 1_000), ("bot", 50)] {
        world.attach(name);
        assert_eq!(try_send(&mut world, name, "b"), Ok(()));
        assert_eq!(try_send(&mut world, name, "b"), Err((ErrorCode::RateLimited, wait_ms)));
    }
    world.pass(50);
    assert_eq!(try_send(&mut world, "bot", "b"), Ok(()));
    assert_eq!(try_send(&mut world, "a", "b"), Err((ErrorCode::RateLimited, 950)));
}
