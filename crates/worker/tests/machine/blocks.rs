//! Blocks beyond the direct conversation: in groups, and in the list of conversations.

use iris_server_limits::RECIPIENT_CHECKS_MAX;
use iris_types::request::{Answer, BlockUser, ListConversations, Request};
use iris_types::{ErrorCode, Flags, Format, Policy};
use iris_worker::{Input, WorkerLimits};

use crate::groups::{names, refs};
use crate::world::*;

pub(crate) fn block(world: &mut World, blocker: &str, other: &str, on: bool) {
    assert_eq!(world.ask(blocker, Request::BlockUser(BlockUser { user: user(other), on })), Answer::Done);
}

/// Returns the conversations of a user, page by page: each with its other member, its last seq and its flags.
fn listed(
    world: &mut World,
    name: &str,
    list: fn(ListConversations) -> Request,
) -> Vec<(Option<String>, u64, Flags)> {
    let mut all = Vec::new();
    let mut after = None;
    loop {
        let request = list(ListConversations { after, limit: 2 });
        let Answer::Conversations(page) = world.ask(name, request) else { panic!("no list") };
        after = page.items.last().map(|item| item.conversation);
        for item in page.items {
            all.push((item.with.user().map(|other| other.as_str().to_owned()), item.last_seq.0, item.flags));
        }
        if !page.more {
            all.sort_by(|one, other| one.0.cmp(&other.0));
            return all;
        }
    }
}

fn group_count(world: &mut World, name: &str) -> usize {
    listed(world, name, Request::ListConversations).iter().filter(|(other, ..)| other.is_none()).count()
}

#[test]
fn blocked_user_puts_the_blocker_into_no_group() {
    for (workers, refuses_unknown_users) in [(1, false), (3, false), (2, true)] {
        let mut world = World::new(workers, WorkerLimits { refuses_unknown_users, ..small() });
        for name in ["ben", "carl"] {
            world.attach(name);
        }
        block(&mut world, "ben", "xena", true);
        world.tell_all(|| Input::Drain);
        world.settle();
        world.restart_without_cache();
        world.group("xena", Policy::default(), &["ben", "carl"]);
        let group = world.group("xena", Policy::MEMBERS_ADD, &["ben", "carl"]);
        for change in ["add ben", "invite ben"] {
            assert_eq!(refused(world.change("xena", group, change)), Some(ErrorCode::NotAccepted));
            assert_eq!(refused(world.change("stranger", group, change)), Some(ErrorCode::NotMember));
        }
        assert_eq!([group_count(&mut world, "ben"), group_count(&mut world, "carl")], [0, 2]);

        assert_eq!(refused(world.change("carl", group, "add ben")), None, "only she is blocked");
        assert_eq!(world.change("xena", group, "add ben"), Answer::Done, "he is in the group already");
        assert_eq!(refused(world.change("ben", group, "leave")), None);
        assert_eq!(refused(world.change("xena", group, "add ben")), Some(ErrorCode::NotAccepted));
        block(&mut world, "ben", "xena", false);
        assert_eq!(refused(world.change("xena", group, "add ben")), None);
    }
}

#[test]
fn blocker_may_still_add_the_blocked_user() {
    let mut world = World::new(2, small());
    block(&mut world, "ben", "xena", true);
    world.group("ben", Policy::ADMINS_ADD, &["xena"]);
    assert_eq!(group_count(&mut world, "xena"), 1);
}

#[test]
fn large_group_leaves_out_exactly_the_blockers() {
    let mut world = World::new(3, small());
    let names = names(2 * RECIPIENT_CHECKS_MAX + 2);
    let blockers = [0, RECIPIENT_CHECKS_MAX, names.len() - 1];
    for place in blockers {
        block(&mut world, &names[place], "xena", true);
    }
    world.group("xena", Policy::ADMINS_ADD, &refs(&names));
    let missing: Vec<usize> =
        (0..names.len()).filter(|at| group_count(&mut world, &names[*at]) == 0).collect();
    assert_eq!(missing, blockers);
}

#[test]
fn blocked_users_are_listed_also_without_a_message() {
    let mut world = World::new(2, small());
    world.send("carl", "ben", "hello");
    for other in names(40) {
        world.send("ben", &other, "hello");
    }
    for other in ["carl", "xena", "yves", "zoe"] {
        block(&mut world, "ben", other, true);
    }
    block(&mut world, "ben", "yves", false);
    world.restart_without_cache();
    let blocked = |name: &str, seq: u64| (Some(name.to_owned()), seq, Flags::BLOCKED);
    assert_eq!(
        listed(&mut world, "ben", Request::ListBlocked),
        [blocked("carl", 1), blocked("xena", 0), blocked("zoe", 0)]
    );
    assert_eq!(listed(&mut world, "ben", Request::ListConversations).len(), 41);
    assert_eq!(listed(&mut world, "carl", Request::ListBlocked), [], "the blocked user is not told");
}

#[test]
fn block_acts_on_groups_once_the_upgrade_is_finished() {
    let mut world = World::new(2, small());
    world.workers = world.workers.drain(..).map(|worker| worker.with_format(Format(2))).collect();
    block(&mut world, "ben", "xena", true);
    assert_eq!(listed(&mut world, "ben", Request::ListBlocked), [], "the format has no place for the name");
    world.group("xena", Policy::ADMINS_ADD, &["ben"]);
    world.tell_all(|| Input::Format(Format::GROUP_BLOCKS));
    world.group("xena", Policy::ADMINS_ADD, &["ben"]);
    assert_eq!(group_count(&mut world, "ben"), 1);
}
