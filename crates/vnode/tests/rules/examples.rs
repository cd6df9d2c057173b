//! Examples of events, rows and forwards.

use iris_types::files::CreateFile;
use iris_types::keys::RevocationCause;
use iris_types::{
    Audience, Change, ConversationId, ConversationState, ConversationTitle, DeviceLabel, FileId, Fingerprint,
    Flags, GroupDescription, GroupReceipt, GroupTitle, InboxItem, MembershipStatus, Offset, Policy, Position,
    Receipt, ReceiptMarkers, Role, Seq, Settings, Target, Timer, Timestamp, VnodeId,
};
use iris_vnode::conversation::{Direct, DirectMember};
use iris_vnode::devices::Device;
use iris_vnode::events::{
    Authorship, Dropped, EntryEvent, GroupEntriesEvent, GroupEntry, MessageEvent, ParkedEvent, SkippedEvent,
    UnparkedEvent,
};
use iris_vnode::group::{GroupInfo, LastSent, Member, Membership, MembershipPeriod};
use iris_vnode::message_ids::IdKey;
use iris_vnode::rows::PurgeRow;
use iris_vnode::{
    BodyReference, ChunkNumber, Conversation, Devices, EntryBody, Event, Forward, Recipient, RevokedDevice,
    RevokedDevices, Side, StoredItem, StoredMessage, UserConversation, files, rows, settings,
};

use crate::accounts::sample_account;
use crate::{NOW, body, device, id, user};

pub(crate) const GROUP: ConversationId = ConversationId([4; 16]);

pub(crate) fn inbox_message(own: bool) -> StoredMessage {
    StoredMessage {
        conversation: ConversationId([3; 16]),
        seq: Seq(7),
        id: id(1, NOW),
        from: user(if own { "a" } else { "b" }),
        with: user("b").into(),
        origin: own.then(|| device("phone")),
        sent_at: Timestamp(NOW),
        body: EntryBody::Copy(body("hello")),
    }
}

/// Returns the message with a reference in the place of its body.
pub(crate) fn referring(message: StoredMessage) -> StoredMessage {
    let Some(body) = message.body.clone().into_body() else { panic!("no body") };
    StoredMessage { body: EntryBody::Reference(BodyReference::to(&body)), ..message }
}

pub(crate) fn group_message(text: &str) -> StoredMessage {
    let with = ConversationTitle::Group(GroupTitle::new("Tee 🍵").unwrap());
    let body = EntryBody::Copy(body(text));
    StoredMessage { conversation: GROUP, with, origin: None, body, ..inbox_message(true) }
}

pub(crate) fn devices() -> Devices {
    let plain = Device {
        name: device("d"),
        label: None,
        registered_at: Timestamp(10),
        last_login: Timestamp(11),
        last_seen: Timestamp(11),
        cursor: Offset(4),
        acknowledged: Offset(4),
        fingerprint: Some(Fingerprint([1, 2, 3, 4])),
        has_synced: false,
    };
    let label = DeviceLabel::new("Büro").ok();
    Devices {
        list: vec![plain.clone(), Device { name: device("e"), label, ..plain }],
        receipts_sent_up_to: Offset(3),
        last_seen: Timestamp(14),
        revoked_before: Timestamp(5),
        revoked: vec![([6; 16], Timestamp(7))],
        nonces: vec![([8; 16], Timestamp(9))],
    }
}

pub(crate) fn revoked() -> RevokedDevices {
    revoked_for([RevocationCause::Unknown; 2])
}

fn revoked_for([first, second]: [RevocationCause; 2]) -> RevokedDevices {
    let revoked = |name, at, cause| RevokedDevice { name: device(name), at: Timestamp(at), cause };
    RevokedDevices { list: vec![revoked("f", 12, first), revoked("gg", 13, second)] }
}

pub(crate) fn info() -> GroupInfo {
    GroupInfo {
        title: GroupTitle::new("Tee 🍵").unwrap(),
        description: GroupDescription::new("um fünf\npünktlich").unwrap(),
        policy: Policy::ADMINS_ADD.with(Policy::OPEN_HISTORY),
        created_at: Timestamp(NOW),
        request: [9; 16],
        timer: Timer::OFF,
        pins: Default::default(),
        hooks: Vec::new(),
        opened_at: Timestamp::default(),
    }
}

pub(crate) fn members() -> Vec<Member> {
    let marks = ReceiptMarkers { delivered: Seq(9), read: Seq(8) };
    let periods = vec![
        MembershipPeriod { first: Seq(1), last: Some(Seq(4)) },
        MembershipPeriod { first: Seq(6), last: None },
    ];
    let joined = Member {
        membership: Membership::Joined(Role::Admin),
        since: Seq(6),
        marks,
        periods,
        ..Member::never_joined()
    };
    let invited = Member { membership: Membership::Invited, since: Seq(5), ..Member::never_joined() };
    vec![joined, invited, Member::never_joined()]
}

pub(crate) fn user_conversation() -> UserConversation {
    let mut user_conversation = UserConversation::joined_at(Seq(2), true);
    user_conversation.flags = Flags::PINNED;
    [5, 6, 9, 300].into_iter().for_each(|seq| user_conversation.add_own_message(Seq(seq)));
    user_conversation.mark_read(Seq(4));
    user_conversation
}

pub(crate) fn direct() -> Direct {
    let side = |delivered, read, blocks| DirectMember {
        marks: ReceiptMarkers { delivered: Seq(delivered), read: Seq(read) },
        blocks,
        was_suspended: false,
    };
    let members = [side(5, 4, false), side(7, 6, true)];
    Direct {
        lower: user("a"),
        higher: user("b"),
        last_ids: [None, None],
        members,
        timer: Timer::OFF,
        pins: Default::default(),
    }
}

pub(crate) const SETTINGS: Settings =
    Settings { read_receipts: false, last_seen: Audience::Nobody, typing: true };

/// Returns an item of each kind except messages.
pub(crate) fn items() -> Vec<StoredItem> {
    let (marks, at) = (ReceiptMarkers { delivered: Seq(9), read: Seq(8) }, Timestamp(NOW));
    vec![
        InboxItem::Receipt(Receipt { conversation: ConversationId([3; 16]), user: user("b"), marks, at }),
        InboxItem::GroupReceipt(GroupReceipt {
            group: GROUP,
            seq: Seq(9),
            delivered: 3,
            read: 2,
            members: 4,
            all_members: ReceiptMarkers { delivered: Seq(7), read: Seq(6) },
            at,
        }),
        InboxItem::State(ConversationState {
            conversation: GROUP,
            read: Seq(9),
            unread: 3,
            flags: Flags::MUTED,
            at,
        }),
        InboxItem::Settings(SETTINGS, at),
    ]
}

pub(crate) fn recipients() -> Vec<Recipient> {
    let author = Recipient { origin: Some(device("phone")), ..Recipient::member(user("a")) };
    let standing =
        |name, standing, begins| Recipient { standing, is_joining: begins, ..Recipient::member(user(name)) };
    vec![
        author,
        standing("b", MembershipStatus::Member, true),
        standing("c", MembershipStatus::Invited, true),
        standing("d", MembershipStatus::Gone, false),
    ]
}

pub(crate) fn forwards() -> Vec<Forward> {
    let mut forwards = vec![
        Forward::Entry { version: 0, to: user("b"), item: InboxItem::Message(inbox_message(false)) },
        Forward::Entry {
            version: 0,
            to: user("b"),
            item: InboxItem::Message(referring(inbox_message(false))),
        },
        Forward::Group { message: group_message("hello"), recipients: recipients() },
        Forward::Group { message: referring(group_message("hello")), recipients: recipients() },
        Forward::ReceiptMarkers {
            user: user("a"),
            target: Target::User(user("b")),
            marks: ReceiptMarkers { delivered: Seq(9), read: Seq(8) },
            identity: None,
        },
        Forward::ReceiptMarkers {
            user: user("a"),
            target: Target::Group(GROUP),
            marks: ReceiptMarkers::default(),
            identity: None,
        },
        Forward::Block { version: 0, user: user("a"), other: user("b"), on: true },
    ];
    forwards.extend(items().into_iter().map(|item| Forward::Entry { version: 0, to: user("b"), item }));
    forwards
}

pub(crate) fn message_event(message: &StoredMessage, authorship: Authorship) -> Event {
    let Some(body) = message.body.clone().into_body() else { panic!("no body") };
    Event::Message(MessageEvent {
        conversation: message.conversation,
        authorship,
        seq: message.seq,
        id: message.id,
        id_key: IdKey::First,
        sent_at: message.sent_at,
        body,
    })
}

/// Returns an event of each kind that concerns users and direct conversations. The first entry shares the message's
/// body.
pub(crate) fn direct_events() -> Vec<Event> {
    let message = inbox_message(true);
    let members = Authorship::Direct { lower: user("a"), higher: user("b"), side: Side::Lower };
    let event = message_event(&message, members);
    let from = Some((VnodeId(4), Position(5)));
    let entry = |offset, from, item| {
        Event::Entry(EntryEvent { user: user("a"), offset: Offset(offset), from, item, omits_body: false })
    };
    let mut events = vec![
        event,
        entry(1, None, InboxItem::Message(message)),
        entry(2, from, InboxItem::Message(inbox_message(false))),
        entry(8, None, InboxItem::Message(referring(inbox_message(true)))),
        entry(9, from, InboxItem::Message(referring(StoredMessage { seq: Seq(6), ..inbox_message(false) }))),
        Event::Stream { destination: VnodeId(6), last: Position(8), confirmed: Position(8) },
        Event::ForwardApplied { source: VnodeId(4), position: Position(6) },
        Event::Skipped(SkippedEvent { user: user("a"), up_to: Offset(20) }),
        Event::Devices { user: user("a"), devices: devices().encode() },
        Event::Cursors { user: user("a"), cursors: devices().encode_cursors() },
        Event::RevokedDevices { user: user("a"), revoked: revoked().encode() },
        Event::Account { user: user("a"), account: sample_account().encode() },
        Event::UserKeys { user: user("a"), keys: crate::user_keys::sample_counters() },
        Event::Listed { user: user("a"), name: sample_account().name.encode() },
        audited(),
        Event::Setting(iris_vnode::account::Setting { name: "name".into(), value: "Org".into() }),
        Event::DirectMembers {
            conversation: ConversationId([3; 16]),
            members: rows::direct_members_value(&direct()),
        },
        Event::UserConversation { user: user("a"), conversation: GROUP, row: user_conversation().encode() },
        Event::Settings { user: user("a"), settings: settings::encode(SETTINGS, None) },
    ];
    events.extend((3..).zip(items()).map(|(offset, item)| entry(offset, from, item)));
    events.extend((9..).zip(forwards()).map(|(position, forward)| Event::Forward {
        destination: VnodeId(6),
        position: Position(position),
        confirmed: Position(7),
        forward: forward.encode(),
    }));
    events
}

/// Returns an event of each kind that concerns groups, and a message whose body is long enough to be left out of its
/// forwards.
pub(crate) fn group_events() -> Vec<Event> {
    let author = Authorship::Group { author: user("a") };
    let change = Change::Created(GroupTitle::new("Tee 🍵").unwrap()).to_body();
    let created = StoredMessage { body: EntryBody::Copy(change), ..group_message("hello") };
    let text = group_message(&"long ".repeat(20));
    let text = StoredMessage { seq: Seq(8), ..text };
    let entries = |message: &StoredMessage, from| {
        let entry = |(offset, recipient)| GroupEntry { offset: Offset(offset), recipient };
        let entries = (1..).zip(recipients()).map(entry).collect();
        Event::GroupEntries(GroupEntriesEvent { from, message: message.clone(), entries })
    };
    let mut events = vec![
        message_event(&created, author.clone()),
        entries(&created, None),
        Event::Group { group: GROUP, info: info().encode() },
    ];
    events.extend(["a", "b", "c"].into_iter().zip(members()).map(|(name, member)| Event::Member {
        group: GROUP,
        user: user(name),
        member: member.encode(),
    }));
    let sent = LastSent { seq: Seq(8), delivered: 3, read: 2 };
    let forward = Forward::Group { message: text.clone(), recipients: recipients() }.encode();
    events.extend([
        message_event(&text, author),
        Event::LastSent { group: GROUP, user: user("a"), sent },
        Event::Forward { destination: VnodeId(6), position: Position(8), confirmed: Position(7), forward },
        entries(&referring(text), None),
        entries(&group_message("other"), Some((VnodeId(4), Position(5)))),
        entries(&referring(group_message("other")), Some((VnodeId(4), Position(5)))),
    ]);
    events.extend(parked_events());
    events
}

/// Returns events that park a forward to three members, drop it for two of them and deliver it to the third.
fn parked_events() -> Vec<Event> {
    let (source, position) = (VnodeId(4), Position(9));
    let [_, others @ ..] = &recipients()[..] else { return Vec::new() };
    let forward = Forward::Group { message: group_message("kept"), recipients: others.to_vec() };
    let unparked = |(user, dropped)| Event::Unparked(UnparkedEvent { user, source, position, dropped });
    let [(dropped, part), (other, _), (delivered, _)] = <[_; 3]>::try_from(forward.per_user()).unwrap();
    let mut events = vec![Event::Parked(ParkedEvent { source, position, forward })];
    let left = [(delivered, None), (other, Some(Dropped::Other)), (dropped, Some(Dropped::of(&part)))];
    events.extend(left.into_iter().map(unparked));
    events
}

fn audited() -> Event {
    use iris_vnode::account::{AuditEntry, AuditId, AuditText, Outcome};
    let (id, [from, action, target, detail]) =
        (AuditId::new(Timestamp(9), [1; 10]), ["f", "a", "t", "d"].map(AuditText::new));
    let entry =
        AuditEntry { id, actor: Some(user("a")), from, action, target, detail, outcome: Outcome::Done };
    Event::Audited { id, entry: entry.encode() }
}

pub(crate) fn purge_rows() -> [PurgeRow; 3] {
    let id = iris_types::MessageId::from_parts(Timestamp(5), [1; 10]);
    [
        PurgeRow::Removal { message: (GROUP, Seq(300)), id, at: Timestamp(9) },
        PurgeRow::Expiry { day: iris_tables::Window(20_501), period: iris_tables::Window(20_490) },
        PurgeRow::Retention { before: iris_tables::Window(20_400) },
    ]
}

pub(crate) fn purge_events() -> Vec<Event> {
    [true, false]
        .into_iter()
        .flat_map(|is_done| purge_rows().map(|row| Event::Purge { row, is_done }))
        .collect()
}

/// Returns the events of two uploads, of which the first gets a message and the second is released.
pub(crate) fn file_events() -> Vec<Event> {
    let mut conversation = Conversation::new(ConversationId([3; 16]), user("a"), user("b"), Seq(7));
    let now = Timestamp(NOW);
    let chunk = ChunkNumber::default();
    let [first, second] = [5, 6].map(|number| {
        let request =
            CreateFile { target: user("b").into(), file: FileId::from_bytes([number; 16]), size: 300 };
        files::create(&mut conversation, &user("a"), &request, now, chunk)
    });
    let bound = files::bind(&mut conversation, &user("a"), first.stored.file, now, chunk).unwrap();
    let released = files::release(&mut conversation, second.stored, 300, chunk);
    [first, second, bound, released].map(Event::from).into()
}

pub(crate) fn revocation_cause_events() -> Vec<Event> {
    let revoked = revoked_for([RevocationCause::Retired, RevocationCause::Lost]);
    assert_eq!(RevokedDevices::decode(revoked.encode()).as_ref(), Ok(&revoked));
    vec![Event::RevokedDevices { user: user("a"), revoked: revoked.encode() }]
}

pub(crate) fn invitation_events() -> Vec<Event> {
    let mut account = sample_account();
    account.invitation = Some(bytes::Bytes::from_static(b"invitation"));
    vec![Event::Account { user: user("a"), account: account.encode() }]
}
