//! Frames of groups, receipts, presence and settings.

use iris_protocol::server::ACKNOWLEDGE_REQUEST;
use iris_protocol::{ClientFrame, Versions};
use iris_types::limits::{GROUP_MEMBERS_HARD_MAX, WATCHED_MAX};
use iris_types::request::{BlockUser, MarkRead, ReadReceipts, ReadRoster, Request, SetFlags};
use iris_types::{
    ChangeGroup, ConversationId, CreateGroup, ErrorCode, Flags, GroupChange, GroupDescription, GroupTitle,
    Policy, PresenceTarget, Role, Seq, SettingsChange, Target,
};

use super::{NOW, State, bytes, check, refuses, request, server_in, told, with_tail};
use crate::scripted::{message_id, user};

const GROUP: ConversationId = ConversationId([7; 16]);

fn change_group(change: GroupChange) -> ClientFrame {
    request(1, Request::ChangeGroup(ChangeGroup { id: message_id(1), group: GROUP, change }))
}

fn create_group(members: usize) -> ClientFrame {
    let create = CreateGroup {
        id: message_id(1),
        title: GroupTitle::new("Tea").unwrap(),
        description: GroupDescription::new("at five").unwrap(),
        policy: Policy::ADMINS_ADD,
        members: (0..members).map(|number| user(&format!("u{number}"))).collect(),
    };
    request(1, Request::CreateGroup(create))
}

fn watched(count: usize) -> Vec<PresenceTarget> {
    (0..count).map(|_| PresenceTarget { user: user("bob"), group: Some(GROUP) }).collect()
}

fn typing(target: Target) -> ClientFrame {
    ClientFrame::Request(ACKNOWLEDGE_REQUEST, Request::Typing { target, on: true })
}

/// Returns frames with fields about other users.
fn frames() -> [ClientFrame; 10] {
    let (target, after) = (Target::User(user("bob")), Some(user("bob")));
    let (mask, values) = (Flags::MUTED, Flags::MUTED);
    let change = SettingsChange { typing: Some(false), ..SettingsChange::default() };
    let roster = ReadRoster { group: GROUP, after: after.clone(), limit: 1 };
    let receipts = ReadReceipts { target: target.clone(), seq: Seq(1), after, limit: 1 };
    [
        request(1, Request::ReadRoster(roster)),
        request(1, Request::MarkRead(MarkRead { target: target.clone(), up_to: Seq(1) })),
        request(1, Request::ReadReceipts(receipts)),
        request(1, Request::SetFlags(SetFlags { target, mask, values })),
        request(1, Request::BlockUser(BlockUser { user: user("bob"), on: true })),
        request(1, Request::ReadSettings),
        request(1, Request::ChangeSettings(change)),
        request(1, Request::Watch(watched(1))),
        request(1, Request::ReadPresence(watched(1))),
        typing(Target::Group(GROUP)),
    ]
}

/// Returns the frame's bytes, with some of its payload replaced.
fn with_bytes(frame: &ClientFrame, at: usize, new: &[u8]) -> Vec<u8> {
    let mut sent = bytes(frame);
    sent[3 + at..3 + at + new.len()].copy_from_slice(new);
    sent
}

#[test]
fn invalid_group_field_refuses_only_its_request() {
    let create = create_group(2);
    refuses(&with_bytes(&create, 4 + 6, &[0x41]), ErrorCode::InvalidId);
    refuses(&with_bytes(&create, 20, &[128]), ErrorCode::InvalidGroup);
    refuses(&with_bytes(&create, 22, b"T\na"), ErrorCode::InvalidGroup);
    refuses(&with_bytes(&create, 22, b"T\xffa"), ErrorCode::InvalidGroup);
    refuses(&with_bytes(&create, 27, b"at\tfive"), ErrorCode::InvalidGroup);
    refuses(&with_bytes(&create, 37, b" "), ErrorCode::InvalidName);
    let (full, fits) = (GROUP_MEMBERS_HARD_MAX, GROUP_MEMBERS_HARD_MAX - 1);
    refuses(&bytes(&create_group(full)), ErrorCode::GroupFull);
    check(State::Ready, &bytes(&create_group(fits)), None);

    let bob = || user("bob");
    let invite = change_group(GroupChange::Invite(bob()));
    refuses(&with_bytes(&invite, 4 + 6, &[0x41]), ErrorCode::InvalidId);
    refuses(&with_bytes(&invite, 38, b"b/b"), ErrorCode::InvalidName);
    refuses(&with_bytes(&invite, 36, &[0]), ErrorCode::BadFrame);
    refuses(&with_bytes(&invite, 36, &[255]), ErrorCode::BadFrame);
    let rename = change_group(GroupChange::Rename(GroupTitle::new("Tea").unwrap()));
    refuses(&with_bytes(&rename, 38, b"T\x7fa"), ErrorCode::InvalidGroup);
    let describe = change_group(GroupChange::Describe(GroupDescription::new("Tea").unwrap()));
    refuses(&with_bytes(&describe, 39, b"T\ra"), ErrorCode::InvalidGroup);
    let role = change_group(GroupChange::SetRole(bob(), Role::Admin));
    refuses(&with_bytes(&role, 37, &[4]), ErrorCode::BadFrame);
    refuses(&with_bytes(&role, 37, &[0]), ErrorCode::BadFrame);
    // Lengths that the layout allows and the rules do not.
    let front = &bytes(&rename)[..3 + 37];
    for title in [0_u8, 101] {
        let frame = [front, &[title], &vec![b'x'; usize::from(title)]].concat();
        refuses(&with_tail(&frame, &[]), ErrorCode::InvalidGroup);
    }
    let front = &bytes(&describe)[..3 + 37];
    let frame = [front, &513_u16.to_be_bytes(), &[b'x'; 513]].concat();
    refuses(&with_tail(&frame, &[]), ErrorCode::InvalidGroup);
}

#[test]
fn invalid_field_about_others_refuses_only_its_request() {
    let [roster, mark, receipts, flags, block, _, settings, watch, presence, _] = &frames();
    refuses(&with_bytes(roster, 21, b"b b"), ErrorCode::InvalidName);
    refuses(&with_bytes(roster, 24, &[0, 0]), ErrorCode::BadFrame);
    refuses(&with_bytes(mark, 5, b"b b"), ErrorCode::InvalidName);
    refuses(&with_bytes(receipts, 5, b"b b"), ErrorCode::InvalidName);
    refuses(&with_bytes(receipts, 17, b"b b"), ErrorCode::InvalidName);
    refuses(&with_bytes(receipts, 20, &[0, 0]), ErrorCode::BadFrame);
    refuses(&with_bytes(flags, 5, b"b b"), ErrorCode::InvalidName);
    // Blocking has a request of its own, 64 needs the end of a mute, and the next bit has no meaning yet.
    for bit in [8, 64, 0x80] {
        refuses(&with_bytes(flags, 8, &[bit]), ErrorCode::BadFrame);
        refuses(&with_bytes(flags, 9, &[bit]), ErrorCode::BadFrame);
    }
    refuses(&with_bytes(block, 5, b"b b"), ErrorCode::InvalidName);
    for fields in [[8, 0, 0, 0], [4, 1, 0, 0], [4, 0, 1, 0], [1, 0, 0, 1], [2, 0, 3, 0]] {
        refuses(&with_bytes(settings, 4, &fields), ErrorCode::BadFrame);
    }
    for frame in [watch, presence] {
        refuses(&with_bytes(frame, 7, b"b b"), ErrorCode::InvalidName);
    }
    let (none, fits, many) = (Vec::new(), watched(WATCHED_MAX), watched(WATCHED_MAX + 1));
    let watch = |watched: &[_]| bytes(&request(1, Request::Watch(watched.to_vec())));
    let read = |watched: &[_]| bytes(&request(1, Request::ReadPresence(watched.to_vec())));
    check(State::Ready, &watch(&none), None);
    refuses(&read(&none), ErrorCode::BadFrame);
    for frame in [&watch as &dyn Fn(&[_]) -> Vec<u8>, &read] {
        check(State::Ready, &frame(&fits), None);
        refuses(&frame(&many), ErrorCode::BadFrame);
    }
}

#[test]
fn typing_notice_with_an_invalid_name_is_dropped_without_an_answer() {
    let (mut server, mut events) = (server_in(State::Ready, Versions::ALL), Vec::new());
    server.receive(&with_bytes(&typing(Target::User(user("bob"))), 1, b"b b"), NOW, &mut events);
    assert_eq!(told(&mut server), []);
    assert!(events.is_empty() && server.is_ready(), "{events:?}");
}

#[test]
fn flag_that_is_neither_0_nor_1_closes_the_connection() {
    let [.., block, _, settings, watch, presence, typing] = &frames();
    for (frame, at) in [(block, 8), (settings, 5), (settings, 7), (watch, 10), (presence, 10), (typing, 17)] {
        check(State::Ready, &with_bytes(frame, at, &[2]), Some(ErrorCode::BadFrame));
    }
}
