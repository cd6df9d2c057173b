//! Tests of groups: each change happens once, also over broken connections, and is delivered like a message.

#![allow(clippy::unwrap_used, clippy::indexing_slicing)]

use std::collections::BTreeSet;
use std::num::NonZeroU64;

use iris_client_core::{
    ClientEvent, HistoryQuery, NewGroup, NewMessage, Query, QueryError, QueryNumber, RosterQuery,
};
use iris_protocol::Versions;
use iris_types::limits::{GROUP_MEMBERS_HARD_MAX, ID_AHEAD_MS_MAX};
use iris_types::request::{HistoryFrom, Request};
use iris_types::{
    Change, ConversationId, ConversationTitle, ErrorCode, GroupChange, GroupDescription, GroupTitle, Policy,
    Refusal, Role, Seq, Target, Timestamp,
};

use crate::world::{START, World, text, user};

fn tea(members: &[&str], policy: Policy) -> Query {
    Query::CreateGroup(NewGroup {
        title: GroupTitle::new("Tea").unwrap(),
        description: GroupDescription::new("at five").unwrap(),
        policy,
        members: members.iter().map(|name| user(name)).collect(),
    })
}

fn ask(world: &mut World, at: usize, query: impl Into<Query>) -> QueryNumber {
    world.devices[at].core.ask(query).unwrap()
}

/// Returns the only answer to a query.
fn answer(world: &World, at: usize, number: QueryNumber) -> ClientEvent {
    let is_it = |event: &&ClientEvent| event.answers() == Some(number);
    let answers: Vec<_> = world.devices[at].events.iter().filter(is_it).collect();
    assert_eq!(answers.len(), 1, "one answer: {answers:?}");
    answers[0].clone()
}

fn created(world: &World, at: usize, number: QueryNumber) -> ConversationId {
    match answer(world, at, number) {
        ClientEvent::GroupCreated { group, .. } => group,
        other => panic!("{other:?}"),
    }
}

/// Returns the changes and texts of a group that a device received, with their seqs.
fn group_events(world: &World, at: usize, group: ConversationId) -> Vec<String> {
    let line = |event: &ClientEvent| match event {
        ClientEvent::Message { message, .. } if message.conversation == group => {
            let ConversationTitle::Group(title) = &message.with else { panic!("{message:?}") };
            let what = match Change::from_body(&message.body) {
                Ok(change) => change.name().to_owned(),
                Err(_) => message.body.as_text().unwrap().to_owned(),
            };
            Some(format!("{} {} {what} {}", message.seq, message.from, title.as_str()))
        }
        _ => None,
    };
    world.devices[at].events.iter().filter_map(line).collect()
}

#[test]
fn group_is_created_changed_and_used_in_every_version() {
    for versions in [Versions::ONLY_1, Versions::ALL] {
        let mut world = World::new(versions);
        let alice = world.add_with("alice", "laptop", versions);
        let phone = world.add_with("alice", "phone", versions);
        let bob = world.add_with("bob", "laptop", versions);
        world.settle();
        let made = ask(&mut world, alice, tea(&["bob"], Policy::OPEN_HISTORY));
        world.settle();
        let group = created(&world, alice, made);
        let change = |change| Query::ChangeGroup { group, change };
        let accept = ask(&mut world, bob, change(GroupChange::Accept));
        world.settle();
        let again = ask(&mut world, bob, change(GroupChange::Accept));
        let rename = GroupChange::Rename(GroupTitle::new("Coffee").unwrap());
        let rename = ask(&mut world, alice, change(rename));
        let role = ask(&mut world, alice, change(GroupChange::SetRole(user("bob"), Role::Admin)));
        let stranger = ask(&mut world, alice, change(GroupChange::Remove(user("carol"))));
        world.settle();
        let changed = |query, seq: Option<u64>| ClientEvent::GroupChanged { query, group, seq: seq.map(Seq) };
        assert_eq!(answer(&world, bob, accept), changed(accept, Some(3)));
        assert_eq!(answer(&world, bob, again), changed(again, None));
        assert_eq!(answer(&world, alice, rename), changed(rename, Some(4)));
        assert_eq!(answer(&world, alice, role), changed(role, Some(5)));
        let refusal = ErrorCode::UnknownMember.into();
        assert_eq!(answer(&world, alice, stranger), ClientEvent::QueryFailed { query: stranger, refusal });
        world.send(bob, NewMessage::new(group.into(), text("hello")));
        world.settle();
        let all = [
            "1 alice created Tea",
            "2 alice invited Tea",
            "3 bob joined Tea",
            "4 alice renamed Coffee",
            "5 alice role Coffee",
            "6 bob hello Coffee",
        ];
        assert_eq!(group_events(&world, alice, group), all);
        assert_eq!(group_events(&world, phone, group), all);
        assert_eq!(group_events(&world, bob, group), all[1..5], "without earlier events and the own message");
        assert_eq!(world.devices[bob].seqs_sent(), [Seq(6)]);
        for at in [alice, phone, bob] {
            assert_eq!(world.devices[at].core.target(group), Some(Target::Group(group)));
            world.restart(at);
            assert_eq!(
                world.devices[at].core.target(group),
                Some(Target::Group(group)),
                "and after a restart"
            );
        }
    }
}

#[test]
fn group_change_happens_once_over_broken_connections() {
    for cut in (0..900).step_by(15) {
        let mut world = World::new(Versions::ALL);
        let alice = world.add("alice", "laptop");
        world.settle();
        world.server.refuse_reads.push_back(Refusal::from(ErrorCode::Busy));
        let made = ask(&mut world, alice, tea(&[], Policy::default()));
        world.cut_after = Some(world.carried + cut);
        world.settle();
        let group = created(&world, alice, made);
        let invite = GroupChange::Invite(user("bob"));
        let invited = ask(&mut world, alice, Query::ChangeGroup { group, change: invite });
        world.settle();
        let expected = ClientEvent::GroupChanged { query: invited, group, seq: Some(Seq(2)) };
        assert_eq!(answer(&world, alice, invited), expected, "{cut}");
        assert_eq!(group_events(&world, alice, group).len(), 2, "{cut}");
        let ids: BTreeSet<_> = world.server.received.ids.iter().collect();
        assert_eq!(ids.len(), 2, "each is repeated under its own id, {cut}");
    }
}

#[test]
fn group_change_with_id_in_the_future_happens_once_with_a_new_id() {
    let mut world = World::new(Versions::ALL);
    let alice = world.add("alice", "laptop");
    world.settle();
    let made = ask(&mut world, alice, tea(&[], Policy::default()));
    // The server's clock was wrong at the login and is correct now.
    world.server.now = Timestamp(START - 2 * ID_AHEAD_MS_MAX);
    world.settle();
    let group = created(&world, alice, made);
    assert_eq!(group_events(&world, alice, group), ["1 alice created Tea"]);
    assert_eq!(world.server.received.ids.len(), 2);
}

#[test]
fn roster_and_receipts_of_many_pages_arrive_complete() {
    let mut world = World::new(Versions::ALL);
    let alice = world.add("alice", "laptop");
    world.settle();
    let names: Vec<String> = (0..10).map(|number| format!("user{number}")).collect();
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    let made = ask(&mut world, alice, tea(&names, Policy::ADMINS_ADD));
    world.settle();
    let group = created(&world, alice, made);
    let info = ask(&mut world, alice, Request::ReadGroup { group });
    let roster = |after: Option<&str>, limit| {
        let (after, limit) = (after.map(user), NonZeroU64::new(limit));
        Query::Roster(RosterQuery { group, after, limit })
    };
    let asked = [roster(None, 0), roster(None, 4), roster(Some("user6"), 3), roster(Some("user6"), 4)]
        .map(|query| ask(&mut world, alice, query));
    let nobody = ask(&mut world, alice, Request::ReadGroup { group: ConversationId([9; 16]) });
    world.settle();
    match answer(&world, alice, info) {
        ClientEvent::Group { group: info, .. } => {
            assert_eq!((info.members, info.invited, info.role), (11, 0, Some(Role::Owner)));
            assert_eq!((info.title.as_str(), info.description.as_str()), ("Tea", "at five"));
        }
        other => panic!("{other:?}"),
    }
    let rosters = asked.map(|number| match answer(&world, alice, number) {
        ClientEvent::Roster { items, next, .. } => (items.len(), next.map(|next| next.to_string())),
        other => panic!("{other:?}"),
    });
    let next = |name: &str| Some(name.to_owned());
    assert_eq!(rosters, [(11, None), (4, next("user2")), (3, None), (3, None)]);
    let refusal = ErrorCode::NotMember.into();
    assert_eq!(answer(&world, alice, nobody), ClientEvent::QueryFailed { query: nobody, refusal });
}

#[test]
fn group_history_skips_messages_that_the_user_may_not_see() {
    let mut world = World::new(Versions::ALL);
    let alice = world.add("alice", "laptop");
    world.settle();
    let made = ask(&mut world, alice, tea(&[], Policy::default()));
    world.settle();
    let group = created(&world, alice, made);
    for number in 2..=30 {
        let (to, body) = (group.into(), text(&number.to_string()));
        world.send(alice, NewMessage::new(to, body));
    }
    world.settle();
    world.server.hidden.insert(group, 8..=21);
    for (from, limit, expected, more) in [
        (HistoryFrom::Latest, 9, (22..=30).collect::<Vec<u64>>(), true),
        (HistoryFrom::Latest, 11, [6, 7].into_iter().chain(22..=30).collect(), true),
        (HistoryFrom::Latest, u64::MAX, (1..=7).chain(22..=30).collect(), false),
        (HistoryFrom::Before(Seq(23)), 3, vec![6, 7, 22], true),
        (HistoryFrom::After(Seq(6)), 3, vec![7, 22, 23], true),
    ] {
        let limit = NonZeroU64::new(limit).unwrap();
        let number = ask(&mut world, alice, Query::History(HistoryQuery { with: group.into(), from, limit }));
        world.settle();
        let part = |event: &ClientEvent| match event {
            ClientEvent::HistoryPage { query, entries, .. } if *query == number => Some(entries.clone()),
            _ => None,
        };
        let seqs: Vec<u64> =
            world.devices[alice].events.iter().filter_map(part).flatten().map(|entry| entry.seq.0).collect();
        assert_eq!(seqs, expected, "{from:?} {limit}");
        let (with, count) = (Target::Group(group), expected.len() as u64);
        let end = ClientEvent::HistoryEnd { query: number, with, count, more };
        assert_eq!(answer(&world, alice, number), end);
    }
}

#[test]
fn removed_member_is_told_and_cannot_send() {
    let mut world = World::new(Versions::ALL);
    let (alice, bob) = (world.add("alice", "laptop"), world.add("bob", "laptop"));
    world.settle();
    let made = ask(&mut world, alice, tea(&["bob"], Policy::ADMINS_ADD));
    world.settle();
    let group = created(&world, alice, made);
    let to_group = |body| NewMessage::new(group.into(), text(body));
    world.send(bob, to_group("I am in"));
    world.settle();
    ask(&mut world, alice, Query::ChangeGroup { group, change: GroupChange::Remove(user("bob")) });
    world.settle();
    assert_eq!(group_events(&world, bob, group), ["2 alice added Tea", "4 alice removed Tea"]);
    let number = world.send(bob, to_group("still?"));
    world.settle();
    let refused = iris_client_core::Outcome::Failed(ErrorCode::NotMember.into());
    assert_eq!(world.devices[bob].outcomes().last(), Some(&(number, refused)));
}

#[test]
fn new_group_with_too_many_members_is_refused_locally() {
    let mut world = World::new(Versions::ALL);
    let alice = world.add("alice", "laptop");
    world.settle();
    let group = |count: usize, length: usize| {
        let name = |number: usize| format!("{number:0length$}");
        let names: Vec<String> = (0..count).map(name).collect();
        tea(&names.iter().map(String::as_str).collect::<Vec<_>>(), Policy::default())
    };
    for query in [group(GROUP_MEMBERS_HARD_MAX + 1, 8), group(1_100, 64)] {
        assert_eq!(world.devices[alice].core.ask(query), Err(QueryError::TooManyMembers));
    }
    let largest = ask(&mut world, alice, group(1_000, 64));
    world.settle();
    created(&world, alice, largest);
}

#[test]
fn block_declines_the_open_invitations_of_that_user_on_every_page_of_the_list() {
    let mut world = World::new(Versions::ALL);
    let [bob, carol, xena] = ["bob", "carol", "xena"].map(|name| world.add(name, "laptop"));
    world.server.page_items = 2;
    world.settle();
    let mut create = |at: usize, policy: Policy| {
        let made = ask(&mut world, at, tea(&["bob"], policy));
        world.settle();
        created(&world, at, made)
    };
    let declined = [(); 5].map(|()| create(xena, Policy::default()));
    let kept = [create(carol, Policy::default()), create(xena, Policy::ADMINS_ADD)];
    let block = iris_types::request::BlockUser { user: user("xena"), on: true };
    let blocking = ask(&mut world, bob, Request::BlockUser(block));
    world.settle();
    assert_eq!(answer(&world, bob, blocking), ClientEvent::Done { query: blocking });
    let has_left = |group| group_events(&world, bob, group).iter().any(|line| line.contains("bob left"));
    assert_eq!((declined.map(has_left), kept.map(has_left)), ([true; 5], [false; 2]));
}
