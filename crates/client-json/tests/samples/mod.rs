//! Events of the client's rules, at least one of each kind, with every field that occurs.

use bytes::Bytes;
use iris_client_core::{ClientEvent, MessageNumber, Outcome, QueryNumber, SettledMessage};
use iris_types::{
    Audience, Body, BodyKind, Change, ConversationId, ConversationState, ConversationSummary,
    ConversationTitle, DeviceId, DeviceLabel, DeviceSummary, Durability, ErrorCode, Flags, GroupDescription,
    GroupReceipt, GroupSummary, GroupTitle, HistoryEntry, InboxItem, InboxMessage, MembershipStatus,
    MessageId, Offset, Policy, Presence, PresenceState, Preview, Receipt, ReceiptMarkers, ReceiptPage,
    Refusal, Role, RosterItem, Seq, Settings, Target, Timestamp, Typing, UserId,
};

pub(crate) const QUERY: QueryNumber = QueryNumber(7);
pub(crate) const GROUP: ConversationId = ConversationId([0xab; 16]);
pub(crate) const AT: Timestamp = Timestamp(1_767_225_600_000);

pub(crate) fn user(name: &str) -> UserId {
    UserId::new(name).unwrap()
}

fn title() -> GroupTitle {
    GroupTitle::new("Team").unwrap()
}

pub(crate) fn id() -> MessageId {
    MessageId::from_parts(AT, [5; 10])
}

pub(crate) fn text() -> Body {
    Body::new(BodyKind::TEXT, Bytes::from_static(b"hi")).unwrap()
}

/// Returns what the SDK keeps with a send.
fn reference() -> Option<Bytes> {
    Some(Bytes::from_static(br#"{"key":"first","ref":["any value"]}"#))
}

fn other() -> Body {
    Body::new(BodyKind(9), Bytes::from_static(&[0, 255])).unwrap()
}

fn message(from: &str, with: ConversationTitle, body: Body) -> InboxMessage {
    let (from, sent_at) = (user(from), AT);
    InboxMessage { conversation: GROUP, seq: Seq(3), id: id(), from, with, origin: None, sent_at, body }
}

fn changes() -> Vec<Change> {
    vec![
        Change::Created(title()),
        Change::Invited(user("bob")),
        Change::Added(user("bob")),
        Change::Joined,
        Change::Removed(user("bob")),
        Change::Left(None),
        Change::Left(Some(user("bob"))),
        Change::Renamed(title()),
        Change::Described(GroupDescription::new("What it is for").unwrap()),
        Change::Role(Role::Admin, user("bob")),
        Change::Policy(Policy::ADMINS_ADD.with(Policy::OPEN_HISTORY)),
        Change::Policy(Policy::default().with_openness(true)),
    ]
}

/// Returns entries of alice's inbox.
pub(crate) fn items() -> Vec<InboxItem> {
    let marks = ReceiptMarkers { delivered: Seq(4), read: Seq(3) };
    let mut items = vec![
        InboxItem::Message(message("bob", user("bob").into(), text())),
        InboxItem::Message(message("alice", user("bob").into(), text())),
        InboxItem::Message(message("bob", ConversationTitle::Group(title()), other())),
        InboxItem::Receipt(Receipt { conversation: GROUP, user: user("bob"), marks, at: AT }),
        InboxItem::GroupReceipt(GroupReceipt {
            group: GROUP,
            seq: Seq(3),
            delivered: 2,
            read: 1,
            members: 3,
            all_members: marks,
            at: AT,
        }),
        InboxItem::State(ConversationState {
            conversation: GROUP,
            read: Seq(2),
            unread: 1,
            flags: Flags::MUTED,
            at: AT,
        }),
        InboxItem::Settings(Settings::default(), AT),
    ];
    let changed = changes()
        .into_iter()
        .map(|change| message("carol", ConversationTitle::Group(title()), change.to_body()));
    items.extend(changed.map(InboxItem::Message));
    items
}

/// Returns the outcomes of sends.
pub(crate) fn settled() -> Vec<SettledMessage> {
    let sent = |durability| Outcome::Sent { conversation: GROUP, seq: Seq(3), sent_at: AT, durability };
    let failed = Outcome::Failed(Refusal::after(ErrorCode::Busy, 200).into());
    let settled = |to, outcome| SettledMessage {
        number: MessageNumber(1),
        to,
        id: Some(id()),
        reference: reference(),
        outcome,
    };
    let (bob, group) = (Target::User(user("bob")), Target::Group(GROUP));
    vec![
        settled(bob.clone(), sent(Durability::Quorum)),
        settled(group.clone(), sent(Durability::Guaranteed)),
        settled(bob.clone(), Outcome::Accepted),
        settled(group.clone(), Outcome::Accepted),
        settled(bob, failed),
        settled(group, failed),
    ]
}

fn answers() -> Vec<ClientEvent> {
    let with = Target::User(user("bob"));
    let (query, group, settings) =
        (QUERY, GROUP, Settings { last_seen: Audience::Nobody, ..Settings::default() });
    let entry =
        |from: &str, body| HistoryEntry { seq: Seq(3), id: id(), from: user(from), sent_at: AT, body };
    let summary = |with, standing, body: &Body| ConversationSummary {
        conversation: GROUP,
        with,
        standing,
        last_seq: Seq(3),
        read: Seq(2),
        unread: 1,
        flags: Flags::PINNED,
        last: Preview::of(user("bob"), AT, body),
    };
    let items = [
        summary(user("bob").into(), MembershipStatus::Member, &text()),
        summary(ConversationTitle::Group(title()), MembershipStatus::Invited, &Change::Joined.to_body()),
        summary(ConversationTitle::Group(title()), MembershipStatus::Gone, &other()),
    ];
    let device = |label: Option<DeviceLabel>| DeviceSummary {
        device: DeviceId::new("phone").unwrap(),
        label,
        registered_at: AT,
        last_login: AT,
        online: true,
    };
    let member = |role| RosterItem { user: user("bob"), role, since: Seq(1) };
    let roles = [None, Some(Role::Member), Some(Role::Admin), Some(Role::Owner)];
    let by = vec![(user("bob"), ReceiptMarkers { delivered: Seq(3), read: Seq(2) })];
    let presences = [PresenceState::Hidden, PresenceState::Online, PresenceState::LastSeen(AT)]
        .map(|state| Presence { user: user("bob"), state });
    vec![
        ClientEvent::HistoryPage {
            query,
            conversation: GROUP,
            with: with.clone(),
            entries: vec![entry("bob", text()), entry("alice", other())],
        },
        ClientEvent::HistoryPage {
            query,
            conversation: GROUP,
            with: Target::Group(GROUP),
            entries: vec![entry("bob", text()), entry("bob", Change::Joined.to_body())],
        },
        ClientEvent::HistoryEnd { query, with: with.clone(), count: 1, more: false },
        ClientEvent::HistoryEnd { query, with: Target::Group(GROUP), count: 1, more: true },
        ClientEvent::Conversations { query, items: items.into(), next: Some(GROUP) },
        ClientEvent::Devices { query, items: vec![device(None), device(DeviceLabel::new("Phone").ok())] },
        ClientEvent::Done { query },
        ClientEvent::GroupCreated { query, group },
        ClientEvent::GroupChanged { query, group, seq: None },
        ClientEvent::Group {
            query,
            group: GroupSummary {
                group,
                title: title(),
                description: GroupDescription::new("").unwrap(),
                policy: Policy::MEMBERS_INVITE.with_openness(true),
                created_at: AT,
                members: 3,
                invited: 1,
                role: Some(Role::Owner),
                last_seq: Seq(3),
            },
        },
        ClientEvent::Roster { query, group, items: roles.map(member).into(), next: Some(user("carol")) },
        ClientEvent::Receipts {
            query,
            target: with,
            seq: Seq(3),
            receipts: ReceiptPage { delivered: 1, read: 0, members: 2, recipients: by, more: false },
        },
        ClientEvent::Settings { query, settings },
        ClientEvent::Presences { query, items: presences.into() },
        ClientEvent::QueryFailed { query, refusal: ErrorCode::NotMember.into() },
    ]
}

fn other_events() -> Vec<ClientEvent> {
    let refusal: Refusal = ErrorCode::TokenExpired.into();
    let mut events = vec![
        ClientEvent::Ready,
        ClientEvent::Synced,
        ClientEvent::Stored { number: MessageNumber(1) },
        ClientEvent::Gap { first: Offset(1), last: Offset(4) },
        ClientEvent::ServerRestored { offset: Offset(5) },
        ClientEvent::Presence(Presence { user: user("bob"), state: PresenceState::Online }),
        ClientEvent::Typing(Typing { conversation: GROUP, user: user("bob"), on: true }),
        ClientEvent::Refused(refusal),
        ClientEvent::Stopped(refusal),
        ClientEvent::Disconnected,
    ];
    let queued = |to| ClientEvent::Queued { number: MessageNumber(1), to, id: id(), reference: reference() };
    events.extend([Target::User(user("bob")), Target::Group(GROUP)].map(queued));
    events.extend(settled().into_iter().map(ClientEvent::Settled));
    events.extend(items().into_iter().map(|item| match item {
        InboxItem::Message(message) => ClientEvent::Message { offset: Offset(5), message },
        InboxItem::Receipt(receipt) => ClientEvent::Receipt { offset: Offset(5), receipt },
        InboxItem::GroupReceipt(receipt) => ClientEvent::GroupReceipt { offset: Offset(5), receipt },
        InboxItem::State(state) => ClientEvent::State { offset: Offset(5), state },
        InboxItem::Settings(settings, at) => ClientEvent::SettingsChanged { offset: Offset(5), settings, at },
        InboxItem::Keys(_) | InboxItem::Queued(_) => unreachable!("applications get no such entries"),
    }));
    events
}

/// Returns one event of each kind, and several where their fields differ.
pub(crate) fn client_events() -> Vec<ClientEvent> {
    answers().into_iter().chain(other_events()).collect()
}
