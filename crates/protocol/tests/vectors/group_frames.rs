//! The frames of groups, receipts, presence and settings in the vectors.

use iris_protocol::entry::Entry;
use iris_protocol::server::ACKNOWLEDGE_REQUEST;
use iris_protocol::{ClientFrame, ServerFrame};
use iris_types::request::{Answer, BlockUser, MarkRead, ReadReceipts, ReadRoster, Request, SetFlags};
use iris_types::{
    Audience, Change, ChangeGroup, ConversationState, ConversationTitle, CreateGroup, Flags, GroupChange,
    GroupDescription, GroupReceipt, GroupSummary, GroupTitle, InboxEntry, InboxItem, Offset, Policy,
    Presence, PresenceState, PresenceTarget, Receipt, ReceiptMarkers, ReceiptPage, Role, RosterItem,
    RosterPage, Seq, Settings, SettingsChange, Target, Timestamp, Typing,
};

use super::frames::{START, answer, conversation, group, id, message, request, text, title, user};

fn description() -> GroupDescription {
    GroupDescription::new("Every day at five.\nBring a cup.").unwrap()
}

fn create(number: u32, policy: Policy, description: &str, members: &[&str]) -> ClientFrame {
    let create = CreateGroup {
        id: id(30),
        title: title(),
        description: GroupDescription::new(description).unwrap(),
        policy,
        members: members.iter().map(|name| user(name)).collect(),
    };
    request(number, Request::CreateGroup(create))
}

fn change(number: u8, change: GroupChange) -> ClientFrame {
    request(number.into(), Request::ChangeGroup(ChangeGroup { id: id(number), group: group(), change }))
}

fn roster(number: u32, after: Option<&str>) -> ClientFrame {
    request(number, Request::ReadRoster(ReadRoster { group: group(), after: after.map(user), limit: 100 }))
}

fn mark(number: u32, target: Target) -> ClientFrame {
    request(number, Request::MarkRead(MarkRead { target, up_to: Seq(44) }))
}

fn receipts(number: u32, target: Target, after: Option<&str>) -> ClientFrame {
    let read = ReadReceipts { target, seq: Seq(44), after: after.map(user), limit: 50 };
    request(number, Request::ReadReceipts(read))
}

fn flags(number: u32, target: Target, mask: Flags, values: Flags) -> ClientFrame {
    request(number, Request::SetFlags(SetFlags { target, mask, values }))
}

fn block(number: u32, on: bool) -> ClientFrame {
    request(number, Request::BlockUser(BlockUser { user: user("mallory"), on }))
}

fn settings(number: u32, change: SettingsChange) -> ClientFrame {
    request(number, Request::ChangeSettings(change))
}

fn typing(target: Target, on: bool) -> ClientFrame {
    ClientFrame::Request(ACKNOWLEDGE_REQUEST, Request::Typing { target, on })
}

fn watched() -> Vec<PresenceTarget> {
    let by_group = PresenceTarget { user: user("carol"), group: Some(group()) };
    vec![PresenceTarget { user: user("bob"), group: None }, by_group]
}

pub(crate) fn client() -> Vec<ClientFrame> {
    let (bob, carol) = (user("bob"), user("carol"));
    let (direct, of_group) = (Target::User(bob.clone()), Target::Group(group()));
    vec![
        create(30, Policy::default(), "", &[]),
        create(30, Policy::ADMINS_ADD.with(Policy::OPEN_HISTORY), "Every day at five.", &["bob", "carol"]),
        change(31, GroupChange::Invite(bob.clone())),
        change(32, GroupChange::Add(carol.clone())),
        change(33, GroupChange::Remove(bob.clone())),
        change(34, GroupChange::Accept),
        change(35, GroupChange::Leave),
        change(36, GroupChange::Rename(GroupTitle::new("Coffee").unwrap())),
        change(37, GroupChange::Describe(description())),
        change(38, GroupChange::SetRole(carol, Role::Admin)),
        change(39, GroupChange::SetPolicy(Policy::MEMBERS_INVITE)),
        request(40, Request::ReadGroup { group: group() }),
        roster(41, None),
        roster(42, Some("bob")),
        mark(43, direct.clone()),
        mark(44, of_group.clone()),
        receipts(45, direct.clone(), None),
        receipts(46, of_group.clone(), Some("bob")),
        flags(47, direct.clone(), Flags::MUTED, Flags::MUTED),
        flags(48, of_group.clone(), Flags::SETTABLE, Flags::ARCHIVED),
        block(49, true),
        block(50, false),
        request(51, Request::ReadSettings),
        settings(52, SettingsChange { read_receipts: Some(false), ..SettingsChange::default() }),
        settings(
            53,
            SettingsChange {
                read_receipts: Some(true),
                last_seen: Some(Audience::Nobody),
                typing: Some(true),
            },
        ),
        request(54, Request::Watch(Vec::new())),
        request(55, Request::Watch(watched())),
        request(56, Request::ReadPresence(watched())),
        typing(direct, true),
        typing(of_group, false),
    ]
}

pub(crate) fn of_format_3() -> [ClientFrame; 8] {
    [
        change(57, GroupChange::SetOpen(true)),
        change(58, GroupChange::SetOpen(false)),
        change(59, GroupChange::ShareHistory),
        change(60, GroupChange::Join),
        change(61, GroupChange::LetIn { user: user("carol"), asked: Seq(44) }),
        request(62, Request::ListAskers(ReadRoster { group: group(), after: None, limit: 100 })),
        request(63, Request::ReadPins(Target::Group(group()))),
        change(64, GroupChange::OpenAfter(iris_types::KeyEventNumber(9))),
    ]
}

fn entry(offset: u64, item: InboxItem) -> Entry {
    Entry::Whole(InboxEntry { offset: Offset(offset), item })
}

/// Returns one entry of each kind that has a length in a Batch, and the change of a group.
pub(crate) fn entries() -> Vec<Entry> {
    let at = Timestamp(START + 4_000);
    let marks = ReceiptMarkers { delivered: Seq(44), read: Seq(40) };
    let receipt = Receipt { conversation: conversation(), user: user("bob"), marks, at };
    let group_receipt = GroupReceipt {
        group: group(),
        seq: Seq(44),
        delivered: 3,
        read: 2,
        members: 4,
        all_members: ReceiptMarkers { delivered: Seq(41), read: Seq(39) },
        at,
    };
    let flags = Flags::PINNED.changed(Flags::BLOCKED, Flags::BLOCKED);
    let state = ConversationState { conversation: conversation(), read: Seq(40), unread: 3, flags, at };
    let settings = Settings { read_receipts: false, last_seen: Audience::Everybody, typing: true };
    let group = || ConversationTitle::Group(title());
    vec![
        message(25, "bob", group(), text("tea?")),
        message(26, "alice", group(), Change::Role(Role::Admin, user("carol")).to_body()),
        entry(27, InboxItem::Receipt(receipt)),
        entry(28, InboxItem::GroupReceipt(group_receipt)),
        entry(29, InboxItem::State(state)),
        entry(30, InboxItem::Settings(settings, at)),
    ]
}

fn presences() -> Vec<Presence> {
    let presence = |name, state| Presence { user: user(name), state };
    vec![
        presence("bob", PresenceState::Online),
        presence("carol", PresenceState::LastSeen(Timestamp(START))),
        presence("mallory", PresenceState::Hidden),
    ]
}

fn group_answer(number: u32, role: Option<Role>) -> ServerFrame {
    let summary = GroupSummary {
        group: group(),
        title: title(),
        description: description(),
        policy: Policy::ADMINS_ADD,
        created_at: Timestamp(START),
        members: 3,
        invited: 1,
        role,
        last_seq: Seq(44),
    };
    answer(number, Answer::Group(summary))
}

pub(crate) fn server() -> Vec<ServerFrame> {
    let item = |name, role, since| RosterItem { user: user(name), role, since: Seq(since) };
    let items =
        vec![item("alice", Some(Role::Owner), 1), item("bob", Some(Role::Member), 3), item("carol", None, 5)];
    let by = vec![
        (user("bob"), ReceiptMarkers { delivered: Seq(44), read: Seq(44) }),
        (user("carol"), ReceiptMarkers { delivered: Seq(45), read: Seq(12) }),
    ];
    let page = ReceiptPage { delivered: 2, read: 1, members: 3, recipients: by, more: true };
    let typing = |on| ServerFrame::TypingNotice(Typing { conversation: group(), user: user("bob"), on });
    let mut frames: Vec<_> = entries().into_iter().map(ServerFrame::Entry).collect();
    frames.extend([
        group_answer(40, Some(Role::Owner)),
        group_answer(40, None),
        answer(41, Answer::Roster(RosterPage { items, more: true })),
        answer(45, Answer::Receipts(page)),
        answer(51, Answer::Settings(Settings::default())),
        answer(56, Answer::Presence(presences())),
        typing(true),
        typing(false),
    ]);
    frames.extend(presences().into_iter().map(ServerFrame::Presence));
    frames
}
