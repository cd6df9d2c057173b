//! Creation of groups.

use iris_types::{CreateGroup, ErrorCode, GroupDescription, GroupTitle, Policy, Role, Seq};
use iris_vnode::group::Membership;
use iris_vnode::{Conversation, Members};

use crate::group::{Outcome, Sample, creation};
use crate::{NOW, id};

#[test]
fn named_users_are_added_or_invited_by_policy() {
    let cases = [
        (Policy::default(), Membership::Invited),
        (Policy::ADMINS_ADD, Membership::Joined(Role::Member)),
        (Policy::MEMBERS_ADD, Membership::Joined(Role::Member)),
        (Policy::MEMBERS_INVITE.with(Policy::OPEN_HISTORY), Membership::Invited),
    ];
    for (policy, membership) in cases {
        // The creator and repeated names count once.
        let sample = Sample::made("o", policy, &["b", "o", "a", "b"]);
        assert_eq!(sample.membership("o"), Membership::Joined(Role::Owner));
        assert_eq!((sample.membership("a"), sample.membership("b")), (membership, membership), "{policy:?}");
        assert_eq!(sample.group().roster.len(), 3);
        assert_eq!((sample.one.last, sample.group().info.policy), (Seq(1), policy));
    }
}

#[test]
fn hidden_characters_get_into_no_title_or_description() {
    let mut sample = Sample::unmade();
    let title = GroupTitle::from_bytes("\u{200b}".as_bytes()).unwrap();
    let create = CreateGroup { title, ..creation(sample.id(), Policy::default(), &[]) };
    assert_eq!(sample.create("o", &create).code(), ErrorCode::InvalidGroup);
    let description = GroupDescription::from_bytes("a\u{202e}b".as_bytes()).unwrap();
    let create = CreateGroup { description, ..creation(sample.id(), Policy::default(), &[]) };
    assert_eq!(sample.create("o", &create).code(), ErrorCode::InvalidGroup);

    let mut sample = Sample::made("o", Policy::default(), &[]);
    for change in ["rename a\u{202e}b", "rename a\u{2028}b", "describe a\u{2066}b"] {
        assert_eq!(sample.act("o", change).code(), ErrorCode::InvalidGroup, "{change:?}");
    }
    assert_eq!(sample.act("o", "rename 👩\u{200d}💻").seq(), 2);
}

#[test]
fn repeated_creation_returns_the_same_group() {
    for commits in [true, false] {
        let mut sample = Sample::unmade();
        sample.commits = commits;
        let create = creation(sample.id(), Policy::default(), &["a"]);
        assert_eq!(sample.create("o", &create).seq(), 1);
        sample.act("o", "rename other").seq();
        sample.act("o", "leave").seq();
        let again = sample.create("o", &create);
        assert!(matches!(again, Outcome::Duplicate(1)), "{again:?}");
        let conflict = creation(create.id, Policy::OPEN_HISTORY, &["a"]);
        assert_eq!(sample.create("o", &conflict).code(), ErrorCode::IdConflict);
        let conflict = creation(create.id, Policy::default(), &["a", "b"]);
        assert_eq!(sample.create("o", &conflict).code(), ErrorCode::IdConflict);
    }
}

#[test]
fn creation_with_a_bad_id_or_too_many_members_is_refused() {
    let mut sample = Sample::unmade();
    sample.members_max = 3;
    let cases = [
        (id(1, 0), &["a"][..], Some(ErrorCode::IdTooOld)),
        (id(1, NOW + 300_001), &["a"], Some(ErrorCode::IdInFuture)),
        (id(1, NOW), &["a", "b", "c"], Some(ErrorCode::GroupFull)),
        (id(1, NOW), &["a", "b", "o", "b"], None),
    ];
    for (id, members, code) in cases {
        match (sample.create("o", &creation(id, Policy::default(), members)), code) {
            (Outcome::Refused(found), Some(code)) => assert_eq!(found, code),
            (Outcome::Made(changed), None) => assert_eq!(changed.recipients.len(), 3),
            (other, _) => panic!("{other:?}"),
        }
    }
}

#[test]
fn old_creation_does_not_replace_its_group() {
    let mut sample = Sample::unmade();
    let create = creation(sample.id(), Policy::default(), &["a"]);
    sample.create("o", &create).seq();
    let mut again = Sample::unmade();
    again.one = sample.one;
    assert_eq!(again.create("o", &create).code(), ErrorCode::IdTooOld);
}

#[test]
fn recreated_group_continues_after_the_messages_in_inboxes() {
    let mut sample = Sample::unmade();
    // The head row was restored from the members' conversation lists. Everything else of the group is lost.
    sample.one = Conversation::of(sample.one.id, Members::NotCreated, Seq(9));
    let create = creation(sample.id(), Policy::ADMINS_ADD, &["a"]);
    assert_eq!(sample.create("o", &create).seq(), 10);
    assert_eq!(sample.group().roster[&crate::user("a")].periods[0].first, Seq(10));
    assert_eq!(sample.send("a", "x"), Ok(11));
}
