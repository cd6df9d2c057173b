//! The rules of open groups that `matrix.rs` cannot show, and those of pictures.

use bytes::Bytes;
use iris_types::limits::PICTURE_BYTES_MAX;
use iris_types::{ErrorCode, GroupChange, KeyEventNumber, Policy, Seq, Timestamp};
use iris_vnode::group::Membership;
use iris_vnode::open_group::{self, Relation};
use iris_vnode::picture::PictureCall;
use iris_vnode::{ChunkNumber, Event};

use crate::group::{Outcome, Sample};
use crate::user;

fn opened() -> Sample {
    let mut sample = Sample::made("o", Policy::MEMBERS_ADD, &["m"]);
    sample.act("o", "open").seq();
    sample
}

fn let_in(sample: &mut Sample, name: &str, asked: u64) -> Outcome {
    let id = sample.id();
    sample.act_as("m", id, GroupChange::LetIn { user: user(name), asked: Seq(asked) })
}

fn relation(sample: &Sample, name: &str) -> Option<Relation> {
    open_group::describe(&sample.one, &user(name), sample.members_max).map(|group| group.relation)
}

#[test]
fn opening_is_refused_unless_it_names_the_last_key_event() {
    let mut sample = Sample::made("o", Policy::MEMBERS_ADD, &["m"]);
    sample.act("o", "add c").seq();
    let id = sample.id();
    let mut open = |name, last| sample.act_as(name, id, GroupChange::OpenAfter(KeyEventNumber(last)));
    assert_eq!(open("m", 0).code(), ErrorCode::NotAllowed);
    assert_eq!(open("o", 0).code(), ErrorCode::KeysChanged);
    assert_eq!(open("o", 2).code(), ErrorCode::KeysChanged);
    open("o", 1).seq();
    assert_eq!(relation(&sample, "new"), Some(Relation::Outside));
    let id = sample.id();
    assert!(matches!(sample.act_as("o", id, GroupChange::OpenAfter(KeyEventNumber(1))), Outcome::Nothing));
}

#[test]
fn asker_cannot_accept_and_a_late_device_brings_nobody_back() {
    let mut sample = opened();
    let first = sample.act("c", "join").seq();
    assert_eq!(
        (relation(&sample, "c"), sample.act("c", "accept").code()),
        (Some(Relation::Asking), ErrorCode::NotAllowed)
    );
    sample.act("c", "leave").seq();
    assert!(matches!(let_in(&mut sample, "c", first), Outcome::Nothing));
    let second = sample.act("c", "join").seq();
    assert!(matches!(let_in(&mut sample, "c", first), Outcome::Nothing));
    let_in(&mut sample, "c", second).seq();
    assert_eq!(relation(&sample, "c"), Some(Relation::Member));
}

#[test]
fn only_an_admin_brings_back_whom_an_admin_has_removed() {
    let mut sample = opened();
    sample.act("m", "add c").seq();
    sample.act("o", "remove c").seq();
    assert_eq!(relation(&sample, "c"), Some(Relation::Removed));
    assert_eq!(sample.act("c", "join").code(), ErrorCode::NotAllowed);
    assert_eq!(sample.act("m", "add c").code(), ErrorCode::NotAllowed);
    sample.act("o", "add c").seq();
    sample.act("c", "leave").seq();
    sample.act("c", "join").seq();
}

#[test]
fn leaving_first_does_not_get_around_a_removal() {
    let mut sample = opened();
    sample.act("m", "add c").seq();
    sample.act("c", "leave").seq();
    assert!(matches!(sample.act("m", "remove c"), Outcome::Nothing));
    sample.act("o", "remove c").seq();
    assert!(matches!(sample.act("o", "remove c"), Outcome::Nothing));
    assert_eq!(sample.act("c", "join").code(), ErrorCode::NotAllowed);
}

#[test]
fn askers_count_towards_the_size() {
    let mut sample = opened();
    sample.members_max = 3;
    sample.act("c", "join").seq();
    assert_eq!(sample.act("d", "join").code(), ErrorCode::GroupFull);
    assert_eq!(sample.membership("d"), Membership::Gone);
}

#[test]
fn older_client_that_changes_the_policy_leaves_the_group_open() {
    let mut sample = opened();
    sample.act("o", "policy 33").seq();
    assert!(sample.group().info.policy.is_open());
    sample.act("o", "policy 1").seq();
    assert_eq!(relation(&sample, "c"), None);
}

#[test]
fn closing_is_repeated_after_a_restore_unless_the_group_was_opened_later() {
    let mut sample = opened();
    let opened_at = sample.group().info.opened_at;
    let earlier = Timestamp(opened_at.0 - 1);
    assert_eq!(open_group::close_again(&mut sample.one, earlier, ChunkNumber(9)), None);
    assert!(open_group::close_again(&mut sample.one, opened_at, ChunkNumber(9)).is_some());
    assert_eq!(relation(&sample, "c"), None);
}

#[test]
fn index_shares_no_key_with_the_index_of_providers() {
    let Event::KeyRow { key, .. } = open_group::index(opened().one.id) else { panic!() };
    assert!(open_group::index_after(None).contains(&key) && key.starts_with(b"&\x03"));
}

#[test]
fn picture_of_a_group_has_the_readers_and_writers_of_its_title() {
    let mut sample = Sample::made("o", Policy::ADMINS_ADD, &["m"]);
    let set = |bytes: usize| PictureCall::Set { bytes: Bytes::from(vec![1; bytes]) };
    let read = |is_colleague| PictureCall::Read { is_whole: true, is_colleague };
    let refusal = |sample: &Sample, name, call: PictureCall| call.of_group(&sample.one, &user(name)).err();
    assert_eq!(refusal(&sample, "o", set(9)), None);
    assert_eq!(refusal(&sample, "o", set(PICTURE_BYTES_MAX + 1)), Some(ErrorCode::InvalidBody));
    assert_eq!(refusal(&sample, "m", set(9)), Some(ErrorCode::NotAllowed));
    assert_eq!(refusal(&sample, "m", read(false)), None);
    assert_eq!(refusal(&sample, "c", read(true)), Some(ErrorCode::NotMember));
    sample.act("o", "open").seq();
    assert_eq!(refusal(&sample, "c", read(true)), None);
    assert_eq!(refusal(&sample, "c", read(false)), Some(ErrorCode::NotMember));
    assert_eq!(refusal(&sample, "c", set(9)), Some(ErrorCode::NotMember));
}
