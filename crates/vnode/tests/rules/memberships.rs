//! Users who join groups, leave them and return.

use iris_server_limits::MEMBERSHIP_PERIODS_MAX;
use iris_types::limits::GROUP_ROSTER_MAX;
use iris_types::{ErrorCode, Policy, Role, Seq};
use iris_vnode::group::{Member, Membership};

use crate::group::{Outcome, Sample, change};
use crate::user;

const ADDS: Policy = Policy::ADMINS_ADD;

fn roles(sample: &Sample) -> Vec<(String, Role)> {
    let role = |member: &Member| match member.membership {
        Membership::Joined(role) => role,
        other => panic!("{other:?}"),
    };
    sample.group().members().map(|(user, member)| (user.to_string(), role(member))).collect()
}

#[test]
fn leaving_owner_is_succeeded_by_the_longest_admin_or_member() {
    // Changes of a group of `o`, and the owner after `o` has left. `None` if nobody is left.
    let cases: [(&[&str], Option<&str>); 8] = [
        (&[], Some("a")),
        (&["role c admin"], Some("c")),
        (&["role c admin", "role b admin"], Some("b")),
        // A member who returns has been in the group for a shorter time than the others.
        (&["remove a", "add a"], Some("b")),
        (&["role a admin", "remove a", "add a"], Some("b")),
        (&["role b admin", "remove b", "add b", "role b admin", "role c admin"], Some("c")),
        (&["remove a", "remove b", "remove c"], None),
        (&["remove a", "remove b", "remove c", "invite a"], None),
    ];
    for (changes, heir) in cases {
        let mut sample = Sample::made("o", ADDS, &["a", "b", "c"]);
        for change in changes {
            sample.act("o", change).seq();
        }
        let Outcome::Made(changed) = sample.act("o", "leave") else { panic!("{changes:?}") };
        let named = iris_types::Change::from_body(&changed.event.body);
        assert_eq!(named, Ok(iris_types::Change::Left(heir.map(user))), "{changes:?}");
        let owners: Vec<String> = roles(&sample)
            .into_iter()
            .filter(|(_, role)| *role == Role::Owner)
            .map(|(name, _)| name)
            .collect();
        assert_eq!(owners, heir.map(str::to_owned).into_iter().collect::<Vec<_>>(), "{changes:?}");
        assert_eq!(sample.act("o", "rename x").code(), ErrorCode::NotMember);
    }
}

#[test]
fn invited_user_who_joins_an_empty_group_owns_it() {
    let mut sample = Sample::made("o", Policy::default(), &["a", "b"]);
    sample.act("o", "leave").seq();
    assert_eq!(sample.group().joined, 0);
    sample.act("a", "accept").seq();
    sample.act("b", "accept").seq();
    assert_eq!(roles(&sample), [("a".to_owned(), Role::Owner), ("b".to_owned(), Role::Member)]);
}

#[test]
fn ownership_is_handed_over_and_back() {
    let mut sample = Sample::made("o", ADDS, &["a"]);
    sample.act("o", "role a owner").seq();
    assert_eq!(roles(&sample), [("a".to_owned(), Role::Owner), ("o".to_owned(), Role::Admin)]);
    assert_eq!(sample.act("o", "role o owner").code(), ErrorCode::NotAllowed);
    assert_eq!(sample.act("o", "remove a").code(), ErrorCode::NotAllowed);
    sample.act("a", "role o owner").seq();
    assert_eq!(roles(&sample), [("a".to_owned(), Role::Admin), ("o".to_owned(), Role::Owner)]);
}

#[test]
fn retried_change_gets_the_first_answer_after_other_changes() {
    for commits in [true, false] {
        let mut sample = Sample::made("o", ADDS, &["a", "b"]);
        sample.act("o", "role a admin").seq();
        sample.commits = commits;
        let id = sample.id();
        let first = sample.act_as("a", id, change("remove b")).seq();
        sample.act("o", "remove a").seq();
        let last = sample.one.last;
        let again = sample.act_as("a", id, change("remove b"));
        assert!(matches!(again, Outcome::Duplicate(seq) if seq == first), "{again:?}");
        // Knowing the id of a change does not give access to its answer.
        assert_eq!(sample.act_as("a", id, change("remove o")).code(), ErrorCode::IdConflict);
        assert_eq!(sample.act_as("b", id, change("remove b")).code(), ErrorCode::NotMember);
        assert_eq!(sample.one.last, last);
    }
}

#[test]
fn change_without_effect_can_be_repeated_and_may_take_effect_later() {
    let mut sample = Sample::made("o", ADDS, &["a"]);
    let id = sample.id();
    for _ in 0..3 {
        assert!(matches!(sample.act_as("o", id, change("add a")), Outcome::Nothing));
    }
    // After another change the same request has an effect.
    sample.act("o", "remove a").seq();
    assert_eq!(sample.act_as("o", id, change("add a")).seq(), 3);
    assert!(matches!(sample.act_as("o", id, change("add a")), Outcome::Duplicate(3)));
}

#[test]
fn reused_id_of_another_change_is_refused() {
    let mut sample = Sample::made("o", ADDS, &["a"]);
    let id = sample.id();
    sample.act_as("o", id, change("remove a")).seq();
    for other in ["add a", "leave", "rename x", "policy 3"] {
        assert_eq!(sample.act_as("o", id, change(other)).code(), ErrorCode::IdConflict, "{other}");
    }
}

#[test]
fn old_and_future_ids_are_refused() {
    let mut sample = Sample::made("o", ADDS, &["a"]);
    for (at, code) in [(0, ErrorCode::IdTooOld), (crate::NOW + 300_001, ErrorCode::IdInFuture)] {
        let id = crate::id(9, at);
        assert_eq!(sample.act_as("o", id, change("rename x")).code(), code);
        // The id is checked before the membership.
        assert_eq!(sample.act_as("stranger", id, change("rename x")).code(), code);
    }
}

#[test]
fn full_group_takes_no_member_and_no_invitation() {
    let names: Vec<String> = (1..500).map(|number| format!("u{number:03}")).collect();
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    let mut sample = Sample::made("o", ADDS, &names[..250]);
    for name in &names[250..] {
        sample.act("o", &format!("invite {name}")).seq();
    }
    let group = sample.group();
    assert_eq!((group.joined, group.invited), (251, 249));
    for more in ["invite new", "add new"] {
        assert_eq!(sample.act("o", more).code(), ErrorCode::GroupFull, "{more}");
    }
    // Invited users are part of the count.
    for name in &names[250..] {
        sample.act(name, "accept").seq();
    }
    assert_eq!(sample.group().joined, 500);
    assert_eq!(sample.act("o", "add new").code(), ErrorCode::GroupFull);
    sample.act("o", "remove u001").seq();
    sample.act("o", "add new").seq();
    assert_eq!(sample.act("o", "add u001").code(), ErrorCode::GroupFull);
    // The operator may change the limit later.
    sample.members_max = 501;
    sample.act("o", "add u001").seq();
    sample.members_max = 10;
    assert_eq!(sample.act("o", "invite other").code(), ErrorCode::GroupFull);
    sample.act("o", "remove u001").seq();
}

#[test]
fn group_with_too_many_former_members_takes_only_known_ones() {
    let mut sample = Sample::made("o", ADDS, &["known"]);
    sample.act("o", "remove known").seq();
    let group = sample.one.group_mut().unwrap();
    for number in 0..GROUP_ROSTER_MAX - 2 {
        group.put(user(&format!("gone{number}")), Member { since: Seq(1), ..Member::never_joined() });
    }
    for new in ["add new", "invite new"] {
        let request = sample.act("o", new);
        assert_eq!(request.code(), ErrorCode::GroupFull, "{new}");
    }
    // Not with `sample.act`, which compares rows: the members above are in memory only.
    let id = sample.id();
    let request = iris_types::ChangeGroup { id, group: sample.one.id, change: change("add known") };
    let decision = iris_vnode::change_group::decide(
        &mut sample.one,
        &user("o"),
        &request,
        500,
        iris_vnode::send_message::DedupLookup::default(),
        (iris_types::Timestamp(crate::NOW), iris_vnode::ChunkNumber(9)),
    );
    assert!(matches!(decision, iris_vnode::change_group::Decision::New(_)), "{decision:?}");
}

/// The stored periods are limited. A member who returns often loses the earliest one, but not the group.
#[test]
fn returning_member_keeps_the_history_of_the_latest_periods() {
    let mut sample = Sample::made("o", ADDS, &["a"]);
    let first = |sample: &Sample| sample.group().roster[&user("a")].periods[0].first;
    let earliest = first(&sample);
    for number in 1..MEMBERSHIP_PERIODS_MAX + 5 {
        sample.act("o", "remove a").seq();
        if number % 2 == 0 {
            sample.act("o", "add a").seq();
        } else {
            sample.act("o", "invite a").seq();
            sample.act("a", "accept").seq();
        }
        assert_eq!(first(&sample) == earliest, number < MEMBERSHIP_PERIODS_MAX);
    }
    assert_eq!(sample.group().roster[&user("a")].periods.len(), MEMBERSHIP_PERIODS_MAX);
    // With an open history, a single period covers all messages.
    sample.act("a", "leave").seq();
    sample.act("o", "policy 33").seq();
    sample.act("o", "add a").seq();
    assert_eq!(sample.group().roster[&user("a")].periods.len(), 1);
}
