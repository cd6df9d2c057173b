//! Tests the decoder of events in the commit log. No input causes a panic. Encoding a decoded event returns an event
//! with the same meaning, and its rows can be built.

use bytes::Bytes;
use iris_types::hook::{Hook, HookHash};
use iris_types::keys::RevocationCause;
use iris_types::keys::{KeyAnswer, KeyEvent, KeyNotice};
use iris_types::{
    Body, BodyKind, ConversationId, ConversationTitle, DeviceId, DeviceLabel, Epoch, Fingerprint,
    GroupDescription, GroupTitle, HookName, InboxItem, InboxMessage, MembershipStatus, MessageId, Offset,
    Policy, Position, Receipt, ReceiptMarkers, Role, Seq, Settings, Target, Timer, Timestamp, UserId,
    VnodeId,
};
use iris_vnode::devices::{Cursors, Device};
use iris_vnode::events::{
    Authorship, Dropped, EntryEvent, GroupEntriesEvent, GroupEntry, KeyEventPiece, KeyLogEvent, MessageEvent,
    ParkedEvent, SkippedEvent, UnparkedEvent,
};
use iris_vnode::group::{GroupInfo, LastSent, Member, Membership, MembershipPeriod};
use iris_vnode::message_ids::IdKey;
use iris_vnode::stored_hook::StoredHook;
use iris_vnode::{
    BodyReference, ChunkReader, ChunkWriter, Devices, EntryBody, Event, Forward, Malformed, Recipient,
    RevokedDevice, RevokedDevices, Side, StoredMessage, UserConversation, rows, settings,
};

type Committed = (VnodeId, Epoch, Event);

pub(crate) fn run(input: &[u8]) {
    if let Ok(events) = read(Bytes::copy_from_slice(input)) {
        let again = read(write(&events));
        assert!(again.as_ref() == Ok(&events), "events change when they are written again");
        events.iter().for_each(|(_, _, event)| check(event));
    }
}

fn read(bytes: Bytes) -> Result<Vec<Committed>, Malformed> {
    let mut reader = ChunkReader::new(bytes)?;
    let mut events = Vec::new();
    while let Some(event) = reader.next_event()? {
        events.push(event);
    }
    Ok(events)
}

fn write(events: &[Committed]) -> Bytes {
    let mut writer = ChunkWriter::default();
    for (vnode, epoch, event) in events {
        writer.push(*vnode, *epoch, event);
    }
    writer.finish()
}

/// Builds the rows of a decoded event, and decodes the data in it, which may be malformed.
fn check(event: &Event) {
    let (mut rows, mut bytes) = (0, 0);
    event.replayed_rows(&mut |_, _, key, value| {
        rows += 1;
        bytes += key.len() + value.len();
    });
    let has_recipients = !matches!(event, Event::GroupEntries(entries) if entries.entries.is_empty());
    let moves_stream = event.stream_progress().is_some();
    assert!(!has_recipients || moves_stream || rows > 0 && bytes > 0, "an event that changes nothing");
    let _ = match event {
        Event::Forward { forward, .. } => Forward::decode(forward.clone()).map(|forward| {
            assert_eq!(Forward::decode(forward.encode()), Ok(forward.clone()), "a forward changes");
            forward.users_to_load().for_each(drop);
        }),
        Event::Devices { devices, .. } => Devices::decode(devices.clone()).map(drop),
        Event::Cursors { cursors, .. } => Cursors::decode(cursors.clone()).map(drop),
        Event::RevokedDevices { revoked, .. } => RevokedDevices::decode(revoked.clone()).map(drop),
        Event::Account { account, .. } => iris_vnode::account::Account::decode(account).map(drop),
        Event::Listed { name, .. } => iris_vnode::account::DisplayName::decode(name).map(drop),
        Event::Setting(_) | Event::KeyRow { .. } => Ok(()),
        Event::File(event) => {
            let uploads = iris_vnode::uploads::Uploads::decode(event.uploads.clone());
            rows::FileRow::decode(event.row.clone()).and(uploads).map(drop)
        }
        Event::UserKeys { keys, .. } => iris_vnode::user_keys::UserKeys::decode(keys.clone()).map(drop),
        Event::Audited { entry, .. } => iris_vnode::account::AuditEntry::decode(entry).map(drop),
        Event::Group { info: facts, .. } => GroupInfo::decode(facts.clone()).map(drop),
        Event::Member { member, .. } => Member::decode(member.clone()).map(drop),
        Event::UserConversation { row: line, .. } => UserConversation::decode(line.clone()).map(drop),
        Event::DirectMembers { members: sides, .. } => rows::read_direct_members(sides.clone()).map(drop),
        Event::Settings { settings, .. } => settings::decode(settings.clone()).map(drop),
        Event::Parked(event) => {
            let _ = event.forward.per_user();
            Ok(())
        }
        Event::Unparked(_)
        | Event::GroupEntries(_)
        | Event::Cell(_)
        | Event::KeyLog(_)
        | Event::Message(_)
        | Event::Entry(_)
        | Event::Stream { .. }
        | Event::LastSent { .. }
        | Event::Skipped(_)
        | Event::Purge { .. }
        | Event::ForwardApplied { .. } => Ok(()),
    };
}

pub(crate) fn seeds() -> Vec<Vec<u8>> {
    let events = some_events().unwrap_or_default();
    let committed = |event: &Event| (VnodeId(3), Epoch(2), event.clone());
    let all: Vec<Committed> = events.iter().map(committed).collect();
    let mut seeds: Vec<Vec<u8>> = all.chunks(1).map(|event| write(event).to_vec()).collect();
    seeds.push(write(&all).to_vec());
    seeds
}

pub(crate) fn some_events() -> Option<Vec<Event>> {
    let mut events = direct_events()?;
    events.extend(group_events()?);
    events.extend(key_log_events()?);
    Some(events)
}

fn key_log_events() -> Option<[Event; 4]> {
    let KeyAnswer::KeyLog(mut page) = KeyAnswer::samples().into_iter().next()? else { return None };
    let (conversation, event) = (ConversationId([4; 16]), page.events.pop()?);
    let KeyEvent { number, hash, at, head: bytes, author: user, .. } = event.clone();
    let item = InboxItem::Keys(KeyNotice { key_event: Some((conversation.into(), number)), at });
    Some([
        KeyLogEvent::Floors { conversation, floors: bytes.clone() }.into(),
        KeyLogEvent::Piece(KeyEventPiece { conversation, number, hash, index: 1, at, bytes }).into(),
        KeyLogEvent::Appended { conversation, created: page.created, event }.into(),
        Event::Entry(EntryEvent { user, offset: Offset(3), from: None, item, omits_body: false }),
    ])
}

fn direct_events() -> Option<Vec<Event>> {
    let message = some_message()?;
    let (alice, bob) = (message.from.clone(), message.with.user()?.clone());
    let (conversation, marks) =
        (message.conversation, ReceiptMarkers { delivered: message.seq, read: message.seq });
    let written =
        Authorship::Direct { lower: alice.clone(), higher: bob.clone(), side: Side::from_number(0)? };
    let receipt = InboxItem::Receipt(Receipt { conversation, user: bob.clone(), marks, at: message.sent_at });
    let settings = Settings::default();
    let entry = |item| {
        Event::Entry(EntryEvent {
            user: alice.clone(),
            offset: Offset(9),
            from: None,
            item,
            omits_body: false,
        })
    };
    let (source, destination, confirmed) = (VnodeId(5), VnodeId(4), Position(2));
    let forwards = [
        Forward::Entry { version: 0, to: bob.clone(), item: receipt.clone() },
        Forward::ReceiptMarkers {
            user: alice.clone(),
            target: Target::User(bob.clone()),
            marks,
            identity: Some([7; 16]),
        },
        Forward::Block { version: 0, user: alice.clone(), other: bob, on: true },
    ];
    let parked = forwards.iter().flat_map(|forward| {
        let (forward, position) = (forward.clone(), Position(4));
        let dropped = Some(Dropped::of(&forward));
        let unparked = UnparkedEvent { user: alice.clone(), source, position, dropped };
        [Event::Parked(ParkedEvent { source, position, forward }), Event::Unparked(unparked)]
    });
    let parked: Vec<Event> = parked.collect();
    let forwards = forwards.into_iter().map(|forward| forward.encode());
    let mut line = UserConversation::joined_at(Seq(2), true);
    line.add_own_message(Seq(5));
    let mut events = vec![
        written_by(&message, written),
        entry(InboxItem::Message(copied(&message))),
        entry(InboxItem::Message(referring(&message))),
        entry(InboxItem::Message(StoredMessage { seq: Seq(4), ..referring(&message) })),
        entry(receipt),
        entry(InboxItem::Settings(settings, message.sent_at)),
        Event::Stream { destination, last: Position(3), confirmed: Position(3) },
        Event::ForwardApplied { source, position: Position(3) },
        Event::Skipped(SkippedEvent { user: alice.clone(), up_to: Offset(12) }),
        Event::Purge { row: rows::PurgeRow::Retention { before: <_>::default() }, is_done: false },
        Event::Devices { user: alice.clone(), devices: Devices::default().encode() },
        Event::Devices { user: alice.clone(), devices: some_devices()?.encode() },
        Event::Cursors { user: alice.clone(), cursors: some_devices()?.encode_cursors() },
        Event::RevokedDevices { user: alice.clone(), revoked: some_revoked()?.encode() },
        Event::UserConversation { user: alice.clone(), conversation, row: line.encode() },
        Event::DirectMembers { conversation, members: Bytes::from_static(&[0; 34]) },
        Event::Settings {
            user: alice.clone(),
            settings: settings::encode(settings, Some(&iris_types::QuietHours::default())),
        },
    ];
    events.extend(parked);
    events.extend(forwards.map(|forward| Event::Forward {
        destination,
        position: Position(3),
        confirmed,
        forward,
    }));
    Some(events)
}

fn group_events() -> Option<Vec<Event>> {
    let title = GroupTitle::new("Tea").ok()?;
    let body = Body::new(BodyKind(9), Bytes::from_static(&[b'x'; 80])).ok()?;
    let message =
        InboxMessage { with: ConversationTitle::Group(title.clone()), origin: None, body, ..some_message()? };
    let (group, alice) = (message.conversation, message.from.clone());
    let author = Recipient { origin: DeviceId::new("phone").ok(), ..Recipient::member(alice.clone()) };
    let other = Recipient {
        standing: MembershipStatus::Invited,
        is_joining: true,
        ..Recipient::member(UserId::new("bob").ok()?)
    };
    let recipients = vec![author, other];
    let entries = recipients
        .iter()
        .map(|recipient| GroupEntry { offset: Offset(7), recipient: recipient.clone() })
        .collect();
    let hook = Hook::new(HookName::new("CI").ok()?, message.from.clone(), message.sent_at);
    let facts = GroupInfo {
        title,
        description: GroupDescription::new("at five").ok()?,
        policy: Policy::ADMINS_ADD,
        created_at: message.sent_at,
        request: [6; 16],
        opened_at: message.sent_at,
        timer: Timer::OFF,
        pins: Default::default(),
        hooks: vec![StoredHook {
            hook,
            hash: HookHash([7; 32]),
            tenure: iris_vnode::stored_hook::Tenure::Personal,
        }],
    };
    let memberships = vec![
        MembershipPeriod { first: Seq(1), last: Some(Seq(2)) },
        MembershipPeriod { first: Seq(4), last: None },
    ];
    let member = Member {
        membership: Membership::Joined(Role::Admin),
        periods: memberships,
        ..Member::never_joined()
    };
    let forward = Forward::Group { message: copied(&message), recipients }.encode();
    let from = Some((VnodeId(5), Position(6)));
    Some(vec![
        written_by(&message, Authorship::Group { author: alice.clone() }),
        Event::Forward { destination: VnodeId(4), position: Position(3), confirmed: Position(2), forward },
        Event::GroupEntries(GroupEntriesEvent { from, message: referring(&message), entries }),
        Event::Group { group, info: facts.encode() },
        Event::Member { group, user: alice.clone(), member: member.encode() },
        Event::LastSent { group, user: alice, sent: LastSent { seq: Seq(5), delivered: 3, read: 2 } },
    ])
}

fn written_by(message: &InboxMessage, written: Authorship) -> Event {
    Event::Message(MessageEvent {
        conversation: message.conversation,
        authorship: written,
        seq: message.seq,
        id: message.id,
        id_key: IdKey::First,
        sent_at: message.sent_at,
        body: message.body.clone(),
    })
}

fn copied(message: &InboxMessage) -> StoredMessage {
    let body = EntryBody::Copy(message.body.clone());
    StoredMessage { body, ..referring(message) }
}

/// Returns the message with a reference in the place of its body.
fn referring(message: &InboxMessage) -> StoredMessage {
    let InboxMessage { conversation, seq, id, from, with, origin, sent_at, body } = message.clone();
    let body = EntryBody::Reference(BodyReference::to(&body));
    StoredMessage { conversation, seq, id, from, with, origin, sent_at, body }
}

fn some_devices() -> Option<Devices> {
    let device = Device {
        name: DeviceId::new("phone").ok()?,
        label: DeviceLabel::new("Alice's phone").ok(),
        registered_at: Timestamp(1_700_000_000_000),
        last_login: Timestamp(1_700_000_000_001),
        last_seen: Timestamp(1_700_000_000_001),
        cursor: Offset(3),
        acknowledged: Offset(3),
        fingerprint: Some(Fingerprint([1; 4])),
        has_synced: false,
    };
    Some(Devices { list: vec![device], ..Devices::default() })
}

fn some_revoked() -> Option<RevokedDevices> {
    let name = DeviceId::new("old").ok()?;
    Some(RevokedDevices {
        list: vec![RevokedDevice { name, at: Timestamp(1_700_000_000_002), cause: RevocationCause::Unknown }],
    })
}

pub(crate) fn some_message() -> Option<InboxMessage> {
    let (alice, bob) = (UserId::new("alice").ok()?, UserId::new("bob").ok()?);
    Some(InboxMessage {
        conversation: ConversationId::direct(&alice, &bob),
        seq: Seq(5),
        id: MessageId::from_parts(Timestamp(1_700_000_000_000), [7; 10]),
        from: alice,
        with: bob.into(),
        origin: DeviceId::new("phone").ok(),
        sent_at: Timestamp(1_700_000_000_001),
        body: Body::new(BodyKind(0), Bytes::from_static(b"hello")).ok()?,
    })
}
