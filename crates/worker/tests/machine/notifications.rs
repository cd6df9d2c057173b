//! Messages that are reported for notifications, and the devices that are selected for them.

use iris_server_limits::SESSION_IDLE_MS_MAX;
use iris_types::request::{Answer, BlockUser, MarkRead, Request, SetFlags};
use iris_types::{Flags, Policy, RemovedMessage, Seq, Target};
use iris_vnode::account::{
    AccountAnswer, AccountCall, AccountRefusal, Credential, Mention, NewSession, NotificationCall,
    PasswordHash, SecretHash, Subscription,
};
use iris_worker::{AdminCommand, Arrival, Input};

use crate::attributes::{quiet, with};
use crate::world::*;

/// Secrets of the sessions of anna's devices `d` and `e`.
const SECRETS: [SecretHash; 2] = [SecretHash([1; 32]), SecretHash([2; 32])];
const LINK: SecretHash = SecretHash([9; 32]);

fn call(world: &mut World, call: AccountCall) -> AccountAnswer {
    world.revoke(AdminCommand::Account { user: user("anna"), call: Box::new(call) });
    world.admin.pop().expect("an answer").of_account_call()
}

fn subscription(endpoint: &str) -> Subscription {
    let (endpoint, device_key, contact) =
        (endpoint.to_owned(), vec![4; 65].into(), "https://chat".to_owned());
    Subscription { endpoint, device_key, auth: [5; 16], signing_key: [6; 32], contact, hides_names: false }
}

fn subscribe(secret: SecretHash, endpoint: &str) -> AccountCall {
    AccountCall::Notifications(NotificationCall::Subscribe { secret, subscription: subscription(endpoint) })
}

fn use_link(name: &str, secret: SecretHash) -> AccountCall {
    let password = PasswordHash { memory_kib: 8, passes: 1, salt: [1; 16], hash: [3; 32] };
    let session = NewSession { device: device(name), secret, token: [secret.0[0] + 50; 16] };
    AccountCall::UseLink { link: LINK, credential: Credential::Password(password), session }
}

/// Returns a world in which anna has the subscribed devices `d` and `e`.
pub(crate) fn subscribed(workers: u16) -> World {
    let mut world = World::new(workers, small());
    let second = NewSession { device: device("e"), secret: SECRETS[1], token: [8; 16] };
    for step in [
        AccountCall::Invite { name: None, link: LINK },
        use_link("d", SECRETS[0]),
        AccountCall::OfferCode { secret: SECRETS[0], code: LINK },
        AccountCall::UseCode { code: LINK, session: second, is_own_name: false },
        subscribe(SECRETS[0], "https://push/d"),
        subscribe(SECRETS[1], "https://push/e"),
    ] {
        assert!(!matches!(call(&mut world, step), AccountAnswer::Refused(_)));
    }
    world
}

/// Sends anna a message from ben, and returns its report.
pub(crate) fn from_ben(world: &mut World) -> Arrival {
    world.send("ben", "anna", "hello");
    world.pass(2_000);
    let [arrival] = std::mem::take(&mut world.arrivals).try_into().unwrap();
    arrival
}

/// Returns the names of the selected devices, joined, and the number of unread messages.
pub(crate) fn selected(world: &mut World, arrival: &Arrival) -> (String, u32) {
    let Arrival { conversation, seq, offset, mention, .. } = *arrival;
    let mention = Mention(mention);
    match call(
        world,
        AccountCall::Notifications(NotificationCall::Select { conversation, seq, offset, mention }),
    ) {
        AccountAnswer::Audience(audience) => {
            (audience.subscribed.iter().map(|one| one.device.as_str()).collect(), audience.unread)
        }
        other => panic!("{other:?}"),
    }
}

pub(crate) fn mute(world: &mut World, values: Flags) {
    let set = SetFlags { target: Target::User(user("ben")), mask: Flags::MUTED, values };
    assert_eq!(world.ask("anna", Request::SetFlags(set)), Answer::Done);
}

/// Flushes all rows, and restarts with nothing in memory.
pub(crate) fn forget_everything(world: &mut World) {
    world.tell_all(|| Input::Drain);
    world.settle();
    world.restart_without_cache();
}

#[test]
fn message_is_reported_after_its_commit_and_only_to_a_subscribed_recipient() {
    let mut world = subscribed(1);
    world.send("ben", "carl", "no account");
    world.send("anna", "ben", "her own");
    world.send("anna", "anna", "a note");
    world.hold.push("append");
    let send = message(world.id(), "anna", "hello");
    world.begin("ben", send);
    world.run();
    assert_eq!(world.arrivals, []);
    world.release();
    let [arrival] = &world.arrivals[..] else { panic!("{:?}", world.arrivals) };
    assert_eq!((arrival.from.as_str(), arrival.seq, arrival.is_user_connected), ("ben", Seq(2), false));
}

#[test]
fn user_who_is_not_in_memory_is_notified_unless_the_chat_is_muted() {
    for workers in [1, 2] {
        let mut world = subscribed(workers);
        from_ben(&mut world);
        forget_everything(&mut world);
        let arrival = from_ben(&mut world);
        assert_eq!(selected(&mut world, &arrival), ("de".to_owned(), 2));
        mute(&mut world, Flags::MUTED);
        forget_everything(&mut world);
        let arrival = from_ben(&mut world);
        assert_eq!(selected(&mut world, &arrival).0, "");
        mute(&mut world, Flags::default());
        assert_eq!(selected(&mut world, &arrival), ("de".to_owned(), 3));
    }
}

#[test]
fn quiet_message_causes_no_notification_and_changes_no_count() {
    let mut world = subscribed(1);
    let arrival = from_ben(&mut world);
    let reaction = quiet(message(world.id(), "anna", "reaction"));
    world.send_as("ben", reaction).unwrap();
    world.pass(2_000);
    assert_eq!(world.arrivals, []);
    assert_eq!(selected(&mut world, &arrival), ("de".to_owned(), 1));
}

#[test]
fn deletion_is_reported_only_if_its_message_is_unread() {
    let mut world = subscribed(1);
    let messages = ["read", "unread"].map(|text| {
        let send = message(world.id(), "anna", text);
        world.send_as("ben", send).unwrap()
    });
    world.begin_any("anna", Request::MarkRead(MarkRead { target: Target::User(user("ben")), up_to: Seq(1) }));
    world.run();
    world.pass(2_000);
    world.arrivals.clear();
    for sent in messages {
        let deletion = with(message(world.id(), "anna", "deletion"), |attributes| {
            attributes.quiet = true;
            attributes.removes = vec![RemovedMessage::new(sent.seq, sent.id)];
        });
        world.send_as("ben", deletion).unwrap();
    }
    world.pass(2_000);
    let [arrival]: [Arrival; 1] = std::mem::take(&mut world.arrivals).try_into().unwrap();
    assert_eq!((arrival.seq, arrival.is_deletion), (Seq(2), true));
    assert_eq!(selected(&mut world, &arrival).0, "de");
}

#[test]
fn mention_gets_through_a_mute_unless_mentions_are_muted() {
    let mut world = subscribed(1);
    from_ben(&mut world);
    mute(&mut world, Flags::MUTED);
    let mention = |world: &mut World, name: &str| {
        forget_everything(world);
        let send =
            with(message(world.id(), "anna", "hello"), |attributes| attributes.mentions = vec![user(name)]);
        world.send_as("ben", send).unwrap();
        world.pass(2_000);
        let arrival = world.arrivals.pop().unwrap();
        selected(world, &arrival).0
    };
    assert_eq!(mention(&mut world, "anna"), "de");
    assert_eq!(mention(&mut world, "carl"), "");
    let flags = Flags::MENTIONS_MUTED;
    let set = SetFlags { target: Target::User(user("ben")), mask: flags, values: flags };
    assert_eq!(world.ask("anna", Request::SetFlags(set)), Answer::Done);
    assert_eq!(mention(&mut world, "anna"), "");
}

#[test]
fn notification_counts_no_message_after_the_one_whose_sender_it_names() {
    let mut world = subscribed(1);
    let arrivals = [(); 3].map(|()| from_ben(&mut world));
    assert_eq!(arrivals.map(|arrival| selected(&mut world, &arrival).1), [1, 2, 3]);
}

#[test]
fn connected_device_is_left_out_once_it_has_acknowledged_and_all_are_once_the_message_is_read() {
    let mut world = subscribed(1);
    world.attach("anna");
    let arrival = from_ben(&mut world);
    assert!(arrival.is_user_connected);
    assert_eq!(selected(&mut world, &arrival).0, "de");
    world.acknowledge("anna", arrival.offset.0);
    assert_eq!(selected(&mut world, &arrival).0, "e");
    world.begin_any("anna", Request::MarkRead(MarkRead { target: Target::User(user("ben")), up_to: Seq(1) }));
    world.run();
    world.pass(300);
    assert_eq!(selected(&mut world, &arrival), (String::new(), 0));
}

#[test]
fn blocking_silences_a_message_that_has_arrived_and_all_later_ones() {
    let mut world = subscribed(1);
    let arrival = from_ben(&mut world);
    world.ask("anna", Request::BlockUser(BlockUser { user: user("ben"), on: true }));
    let send = message(world.id(), "anna", "again");
    let _ = world.send_as("ben", send);
    world.pass(2_000);
    assert_eq!((selected(&mut world, &arrival).0.as_str(), world.arrivals.len()), ("", 0));
}

#[test]
fn group_reports_the_joining_and_messages_but_no_other_changes() {
    for workers in [1, 2] {
        let mut world = subscribed(workers);
        let group = world.group("ben", Policy::ADMINS_ADD, &["anna", "carl"]);
        world.change("ben", group, "rename other");
        world.say("carl", group, "hello").unwrap();
        world.pass(2_000);
        world.say("anna", group, "her own").unwrap();
        world.change("ben", group, "remove anna");
        world.pass(2_000);
        let reported: Vec<_> = world.arrivals.iter().map(|one| (one.from.as_str(), one.seq.0)).collect();
        assert_eq!(reported, [("ben", 1), ("carl", 3)]);
    }
}

#[test]
fn subscription_ends_with_its_session_also_for_a_message_that_has_arrived() {
    let account = |call| AdminCommand::Account { user: user("anna"), call: Box::new(call) };
    let notifications = |call| account(AccountCall::Notifications(call));
    let cases = [
        (vec![account(AccountCall::SignOut { secret: SECRETS[0] })], "e"),
        (vec![AdminCommand::RevokeDevice { user: user("anna"), device: device("e") }], "d"),
        (vec![AdminCommand::RevokeUser { user: user("anna") }], ""),
        (vec![account(AccountCall::Suspend), account(AccountCall::Resume)], ""),
        (
            vec![
                account(AccountCall::Recover { link: LINK, maker: None }),
                account(use_link("d", SecretHash([3; 32]))),
            ],
            "",
        ),
        (vec![notifications(NotificationCall::Unsubscribe { secret: SECRETS[1] })], "d"),
        (vec![notifications(NotificationCall::Forget { subscription: subscription("https://push/d") })], "e"),
        (
            vec![notifications(NotificationCall::Forget { subscription: subscription("https://push/old") })],
            "de",
        ),
        (vec![account(subscribe(SECRETS[1], "https://push/d"))], "e"),
    ];
    for (commands, expected) in cases {
        let mut world = subscribed(1);
        let arrival = from_ben(&mut world);
        commands.iter().for_each(|command| world.revoke(command.clone()));
        world.restart();
        assert_eq!(selected(&mut world, &arrival).0, expected, "{commands:?}");
    }
    let mut world = subscribed(1);
    let arrival = from_ben(&mut world);
    world.pass(SESSION_IDLE_MS_MAX);
    assert_eq!(selected(&mut world, &arrival).0, "");
}

#[test]
fn stranger_can_neither_subscribe_nor_test() {
    let mut world = subscribed(1);
    let test = AccountCall::Notifications(NotificationCall::Test { secret: LINK });
    for attempt in [subscribe(LINK, "https://push/d"), test] {
        assert_eq!(call(&mut world, attempt), AccountAnswer::Refused(AccountRefusal::NoSession));
    }
}

#[test]
fn notice_is_reported_also_to_the_admin_who_has_added_its_webhook() {
    let mut world = subscribed(2);
    let group = world.group("anna", Policy::ADMINS_ADD, &["ben"]);
    world.add_hook("anna", group, "CI");
    world.post(group, "CI", "Build 812 failed").unwrap();
    world.pass(2_000);
    let [arrival] = std::mem::take(&mut world.arrivals).try_into().unwrap();
    assert_eq!((arrival.seq, arrival.from.as_str()), (Seq(3), iris_types::hook::NOTICE_AUTHOR));
    assert_eq!(selected(&mut world, &arrival), ("de".to_owned(), 1));
}

#[test]
fn blocked_member_of_a_group_is_not_reported_even_with_a_mention() {
    for workers in [1, 2] {
        let mut world = subscribed(workers);
        let group = world.group("carl", Policy::ADMINS_ADD, &["anna", "xena"]);
        crate::blocks::block(&mut world, "anna", "xena", true);
        // The block has to be read for the first message, and is in memory for the second.
        forget_everything(&mut world);
        world.arrivals.clear();
        for author in ["xena", "carl", "xena"] {
            let mut send = to_group(world.id(), group, "@anna");
            let mut attributes = iris_types::Attributes::new();
            attributes.mentions = vec![user("anna")];
            send.body = send.body.with_attributes(attributes);
            world.send_as(author, send).unwrap();
            world.pass(2_000);
        }
        let authors: Vec<&str> = world.arrivals.iter().map(|arrival| arrival.from.as_str()).collect();
        assert_eq!(authors, ["carl"]);
    }
}
