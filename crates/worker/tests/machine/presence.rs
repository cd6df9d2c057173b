//! PRE-1 to PRE-4: presence and typing notices, for users who ask for them and may see them.

use iris_server_limits::{USER_CONVERSATIONS_CACHED_MAX, WATCH_LEASE_MS};
use iris_types::limits::WATCHED_MAX;
use iris_types::request::{Answer, BlockUser, Request, SetFlags};
use iris_types::{Audience, Flags, Policy, PresenceState, PresenceTarget, SettingsChange, Target};
use iris_worker::{Input, WorkerLimits};

use crate::world::{World, message, session, user};

/// Creates a world with three connected users. Alice and bob are contacts; carol has none.
fn world(workers: u16) -> World {
    let mut world = World::new(workers, WorkerLimits::default());
    for name in ["alice", "bob", "carol"] {
        world.attach(name);
    }
    world.send("alice", "bob", "hello");
    world.send("bob", "alice", "hello");
    world.presences.clear();
    world
}

fn watched(name: &str) -> PresenceTarget {
    PresenceTarget { user: user(name), group: None }
}

fn watch(world: &mut World, who: &str, whom: &str) {
    assert_eq!(world.ask(who, Request::Watch(vec![watched(whom)])), Answer::Done);
    world.run();
}

fn ask(world: &mut World, who: &str, whom: &str) -> PresenceState {
    match world.ask(who, Request::ReadPresence(vec![watched(whom)])) {
        Answer::Presence(items) => items[0].state,
        other => panic!("{other:?}"),
    }
}

/// Returns the presence updates that `who` got about `whom` since the last call.
fn told(world: &mut World, who: &str, whom: &str) -> Vec<PresenceState> {
    let about = |session, name: &str| (session, user(name));
    let wanted = about(session(who), whom);
    let all = std::mem::take(&mut world.presences);
    all.into_iter()
        .filter(|(session, presence)| (*session, presence.user.clone()) == wanted)
        .map(|(_, presence)| presence.state)
        .collect()
}

fn leave(world: &mut World, name: &str) {
    world.tell_user(name, Input::Detach { session: session(name), user: user(name) });
}

#[test]
fn contacts_see_each_other_connect_and_leave_on_any_worker() {
    for workers in [1, 2, 3] {
        let mut world = world(workers);
        watch(&mut world, "alice", "bob");
        assert_eq!(told(&mut world, "alice", "bob"), [PresenceState::Online]);
        leave(&mut world, "bob");
        let gone = told(&mut world, "alice", "bob");
        assert!(matches!(gone[..], [PresenceState::LastSeen(at)] if at.0 == world.now), "{gone:?}");
        assert_eq!(ask(&mut world, "alice", "bob"), gone[0]);
        world.attach("bob");
        assert_eq!(told(&mut world, "alice", "bob"), [PresenceState::Online]);
        assert_eq!(ask(&mut world, "bob", "alice"), PresenceState::Online);
    }
}

#[test]
fn stranger_sees_presence_only_if_everybody_may() {
    let mut world = world(2);
    watch(&mut world, "carol", "bob");
    assert_eq!(told(&mut world, "carol", "bob"), [PresenceState::Hidden]);
    assert_eq!(ask(&mut world, "carol", "bob"), PresenceState::Hidden);
    let everybody = SettingsChange { last_seen: Some(Audience::Everybody), ..SettingsChange::default() };
    assert_eq!(world.ask("bob", Request::ChangeSettings(everybody)), Answer::Done);
    assert_eq!(ask(&mut world, "carol", "bob"), PresenceState::Hidden, "who does not tell does not see");
    assert_eq!(world.ask("carol", Request::ChangeSettings(everybody)), Answer::Done);
    assert_eq!(ask(&mut world, "carol", "bob"), PresenceState::Online);
}

#[test]
fn block_hides_presence_from_both_users_at_once() {
    let mut world = world(2);
    watch(&mut world, "alice", "bob");
    watch(&mut world, "bob", "alice");
    world.presences.clear();
    let block = |on| Request::BlockUser(BlockUser { user: user("bob"), on });
    assert_eq!(world.ask("alice", block(true)), Answer::Done);
    world.run();
    let all = std::mem::take(&mut world.presences);
    let hidden = all.iter().filter(|(_, one)| one.state == PresenceState::Hidden).count();
    assert_eq!((all.len(), hidden), (2, 2), "{all:?}");
    leave(&mut world, "alice");
    assert_eq!(told(&mut world, "bob", "alice"), []);
    world.attach("alice");
    assert_eq!(world.ask("alice", block(false)), Answer::Done);
    assert_eq!(ask(&mut world, "bob", "alice"), PresenceState::Online);
    let nobody = SettingsChange { last_seen: Some(Audience::Nobody), ..SettingsChange::default() };
    assert_eq!(world.ask("alice", Request::ChangeSettings(nobody)), Answer::Done);
    assert_eq!(ask(&mut world, "bob", "alice"), PresenceState::Hidden);
    assert_eq!(ask(&mut world, "alice", "bob"), PresenceState::Hidden);
}

#[test]
fn presence_is_sent_at_once_when_it_is_allowed_again() {
    let mut world = world(2);
    let set = |last_seen| {
        Request::ChangeSettings(SettingsChange { last_seen: Some(last_seen), ..SettingsChange::default() })
    };
    assert_eq!(world.ask("bob", set(Audience::Nobody)), Answer::Done);
    watch(&mut world, "alice", "bob");
    assert_eq!(told(&mut world, "alice", "bob"), [PresenceState::Hidden]);
    leave(&mut world, "bob");
    world.attach("bob");
    assert_eq!(told(&mut world, "alice", "bob"), [], "nothing shows that there is something");
    assert_eq!(world.ask("bob", set(Audience::Contacts)), Answer::Done);
    world.run();
    assert_eq!(told(&mut world, "alice", "bob"), [PresenceState::Online]);
    let block = |on| Request::BlockUser(BlockUser { user: user("alice"), on });
    assert_eq!(world.ask("bob", block(true)), Answer::Done);
    world.run();
    assert_eq!(told(&mut world, "alice", "bob"), [PresenceState::Hidden]);
    assert_eq!(world.ask("bob", block(false)), Answer::Done);
    world.run();
    assert_eq!(told(&mut world, "alice", "bob"), [PresenceState::Online]);
}

#[test]
fn first_answer_shows_both_users_the_presence_of_the_other() {
    for workers in [1, 2, 3] {
        let mut world = world(workers);
        world.send("carol", "bob", "hello");
        watch(&mut world, "carol", "bob");
        watch(&mut world, "bob", "carol");
        let all = std::mem::take(&mut world.presences);
        assert!(all.iter().all(|(_, one)| one.state == PresenceState::Hidden), "{all:?}");
        world.send("bob", "carol", "who are you?");
        world.run();
        let all = std::mem::take(&mut world.presences);
        let online = all.iter().filter(|(_, one)| one.state == PresenceState::Online).count();
        assert_eq!((all.len(), online), (2, 2), "{workers} workers: {all:?}");
    }
}

#[test]
fn user_who_hides_presence_gets_no_updates_before_the_lease_ends() {
    let mut world = world(2);
    watch(&mut world, "alice", "bob");
    let nobody = SettingsChange { last_seen: Some(Audience::Nobody), ..SettingsChange::default() };
    assert_eq!(world.ask("alice", Request::ChangeSettings(nobody)), Answer::Done);
    world.run();
    assert_eq!(told(&mut world, "alice", "bob"), [PresenceState::Online, PresenceState::Hidden]);
    leave(&mut world, "bob");
    world.attach("bob");
    assert_eq!(told(&mut world, "alice", "bob"), []);
}

#[test]
fn first_answer_shows_presence_only_after_its_commit() {
    let mut world = world(1);
    world.send("carol", "bob", "hello");
    watch(&mut world, "carol", "bob");
    assert_eq!(told(&mut world, "carol", "bob"), [PresenceState::Hidden]);
    world.hold = vec!["append"];
    let id = world.id();
    world.begin("bob", message(id, "carol", "who are you?"));
    world.run();
    assert_eq!(told(&mut world, "carol", "bob"), []);
    world.release();
    assert_eq!(told(&mut world, "carol", "bob"), [PresenceState::Online]);
}

#[test]
fn watch_is_renewed_while_its_connection_lives_and_expires_afterwards() {
    let mut world = world(2);
    watch(&mut world, "alice", "bob");
    for _ in 0..6 {
        world.pass(WATCH_LEASE_MS / 2);
    }
    world.presences.clear();
    leave(&mut world, "bob");
    assert_eq!(
        told(&mut world, "alice", "bob").len(),
        1,
        "an hour later, were it not renewed, nobody would tell"
    );
    leave(&mut world, "alice");
    world.pass(WATCH_LEASE_MS + 1);
    world.attach("bob");
    assert_eq!(told(&mut world, "alice", "bob"), []);
}

#[test]
fn last_seen_survives_a_restart_and_is_written_at_most_once_a_minute() {
    let mut world = world(1);
    world.pass(3_600_000);
    let at = world.now;
    leave(&mut world, "bob");
    let chunks = world.statistics(|one| one.chunks);
    for _ in 0..5 {
        world.pass(1_000);
        world.attach("bob");
        leave(&mut world, "bob");
    }
    // The logins are written, the times of leaving are not.
    assert!(world.statistics(|one| one.chunks) <= chunks + 5);
    world.restart();
    world.attach("alice");
    let PresenceState::LastSeen(seen) = ask(&mut world, "alice", "bob") else { panic!("never seen") };
    assert!((at..=at + 5_000).contains(&seen.0), "{seen:?} and {at}");
}

#[test]
fn typing_notice_reaches_members_who_share_theirs() {
    for workers in [1, 3] {
        let mut world = world(workers);
        let say = |world: &mut World, on| {
            let request = Request::Typing { target: Target::User(user("bob")), on };
            let index = world.worker_of(&user("alice"), &request);
            world.request(index, "alice", request);
            world.run();
            std::mem::take(&mut world.typings)
        };
        // The first notice loads the conversation, and the next one is shown.
        say(&mut world, true);
        world.pass(1_000);
        let shown = say(&mut world, true);
        assert!(matches!(&shown[..], [(to, typing)] if *to == session("bob") && typing.on), "{shown:?}");
        assert_eq!(say(&mut world, true).len(), 0, "once a second");
        assert_eq!(say(&mut world, false).len(), 1, "that it is over is told at once");
        let off = SettingsChange { typing: Some(false), ..SettingsChange::default() };
        assert_eq!(world.ask("bob", Request::ChangeSettings(off)), Answer::Done);
        world.pass(2_000);
        assert_eq!(say(&mut world, true).len(), 0);
    }
}

#[test]
fn alternating_typing_notices_pass_once_per_interval_in_each_conversation() {
    let mut world = world(1);
    world.send("alice", "carol", "hello");
    world.send("carol", "alice", "hello");
    let say = |world: &mut World, on| {
        for to in ["bob", "carol"] {
            world.begin_any("alice", Request::Typing { target: Target::User(user(to)), on });
            world.run();
        }
        std::mem::take(&mut world.typings).len()
    };
    // The first notices may only load state.
    say(&mut world, true);
    say(&mut world, false);
    for _ in 0..2 {
        world.pass(1_000);
        let shown = [false, true, false, true, false, true].map(|on| say(&mut world, on));
        assert_eq!(shown, [0, 2, 2, 0, 0, 0]);
    }
}

#[test]
fn typing_notice_is_never_answered() {
    let mut world = world(1);
    let say = |world: &mut World| {
        let id = world.request(0, "alice", Request::Typing { target: Target::User(user("bob")), on: true });
        world.run();
        world.answer(id)
    };
    assert_eq!(say(&mut world), None);
    world.tell_all(|| Input::Drain);
    assert_eq!(say(&mut world), None, "while the server drains");
    let asked = world.request(0, "alice", Request::ListDevices);
    world.run();
    assert!(matches!(world.answer(asked), Some(Answer::Refused { .. })), "everything else is refused then");
}

#[test]
fn block_hides_presence_with_any_number_of_conversations_in_memory() {
    // Up to twice as many as memory keeps: for some count the group and the block are both evicted, and only one of
    // them finds room again.
    for count in USER_CONVERSATIONS_CACHED_MAX..=2 * USER_CONVERSATIONS_CACHED_MAX + 2 {
        let mut world = world(1);
        let group = world.group("alice", Policy::ADMINS_ADD, &["bob"]);
        let block = Request::BlockUser(BlockUser { user: user("bob"), on: true });
        assert_eq!(world.ask("alice", block), Answer::Done);
        for number in 0..count {
            let other = format!("x{number}");
            world.send(&other, "alice", "hello");
            let set =
                SetFlags { target: Target::User(user(&other)), mask: Flags::MUTED, values: Flags::MUTED };
            assert_eq!(world.ask("alice", Request::SetFlags(set)), Answer::Done);
        }
        let asked = Request::ReadPresence(vec![PresenceTarget { user: user("alice"), group: Some(group) }]);
        let Answer::Presence(items) = world.ask("bob", asked) else { panic!("no answer") };
        assert_eq!(items[0].state, PresenceState::Hidden, "with {count} in memory");
    }
}

/// Creates a world with alice and `count` contacts, whose rows are all in runs.
fn contacts(count: usize) -> (World, Vec<PresenceTarget>) {
    let mut world = World::new(1, WorkerLimits::default());
    let names: Vec<String> = (0..count).map(|number| format!("contact{number}")).collect();
    world.attach("alice");
    for name in &names {
        world.attach(name);
        world.send("alice", name, "hello");
        world.send(name, "alice", "hello");
    }
    world.settle();
    world.settle();
    (world, names.iter().map(|name| watched(name)).collect())
}

#[test]
fn presence_request_takes_steps_in_proportion_to_its_contacts() {
    for count in [16, WATCHED_MAX] {
        let (mut world, all) = contacts(2 * count);
        for part in all.chunks(count).chain(all.chunks(count)) {
            let before = world.statistics(|one| one.resumed);
            let Answer::Presence(items) = world.ask("alice", Request::ReadPresence(part.to_vec())) else {
                panic!("no answer")
            };
            assert!(items.iter().all(|one| one.state == PresenceState::Online) && items.len() == count);
            // One conversation of alice and one of the contact have to be loaded.
            let resumed = world.statistics(|one| one.resumed) - before;
            assert!(resumed <= 2 * count as u64, "{resumed} steps for {count} contacts");
        }
    }
}

#[test]
fn conversations_with_watched_contacts_are_read_once() {
    let (mut world, all) = contacts(WATCHED_MAX + 8);
    let (all, others) = all.split_at(WATCHED_MAX);
    assert_eq!(world.ask("alice", Request::Watch(all.to_vec())), Answer::Done);
    let mut loads = 0;
    for other in others {
        // Another request loads a conversation between two renewals.
        let set =
            SetFlags { target: Target::User(other.user.clone()), mask: Flags::MUTED, values: Flags::MUTED };
        assert_eq!(world.ask("alice", Request::SetFlags(set)), Answer::Done);
        let before = world.statistics(|one| one.loads);
        world.pass(WATCH_LEASE_MS / 2);
        loads += world.statistics(|one| one.loads) - before;
    }
    assert_eq!(loads, 0, "by renewals");
}
