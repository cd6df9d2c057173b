//! Layouts of events, rows and forwards.

use bytes::Bytes;
use iris_types::hook::{Hook, HookHash, PostFault, RefusedPost};
use iris_types::{Format, HookName, InboxItem, MembershipStatus, Offset, Position, Seq, Timer, VnodeId};
use iris_vnode::codec::put_tagged;
use iris_vnode::devices::Cursors;
use iris_vnode::group::{GroupInfo, LastSent, Member};
use iris_vnode::rows::{PendingWork, UnsentReceipts};
use iris_vnode::stored_hook::{StoredHook, TENURES, Tenure};
use iris_vnode::{
    Devices, Event, Forward, RevokedDevices, StoredItem, UserConversation, item, rows, settings,
};

use crate::chunks::chunk;
use crate::examples::{
    GROUP, SETTINGS, devices, direct, direct_events, file_events, forwards, group_events, group_message,
    inbox_message, info, invitation_events, items, members, purge_events, purge_rows, recipients, referring,
    revocation_cause_events, revoked, user_conversation,
};
use crate::user;

#[test]
fn recipient_of_an_entry_is_read_from_the_beginning_of_its_forward() {
    let moved = Forward::Entry { version: 3, to: user("b"), item: InboxItem::Message(inbox_message(false)) };
    for forward in forwards().into_iter().chain([moved]) {
        let is_entry = matches!(forward, Forward::Entry { .. });
        let queued = iris_vnode::QueuedForward::from(forward);
        assert_eq!(["a", "b", "bb"].map(|name| queued.is_entry_for(&user(name))), [false, is_entry, false]);
    }
}

fn tenure_events() -> Vec<Event> {
    let mut info = info_with_hooks();
    info.hooks[0].tenure = Tenure::TakenOver;
    info.hooks[1].tenure = Tenure::Personal;
    assert_eq!(GroupInfo::decode(info.encode()).as_ref(), Ok(&info));
    vec![Event::Group { group: GROUP, info: info.encode() }, crate::accounts::bots::sample_with_maker()]
}

fn refusal_events() -> Vec<Event> {
    let mut info = info_with_hooks();
    info.hooks[1].hook.last_refusal = Some(RefusedPost::new(info.created_at, PostFault::TooLarge));
    assert_eq!(GroupInfo::decode(info.encode()).as_ref(), Ok(&info));
    vec![Event::Group { group: GROUP, info: info.encode() }]
}

fn info_with_hooks() -> GroupInfo {
    let hook = |name| StoredHook {
        hook: Hook::new(HookName::new(name).unwrap(), user("a"), info().created_at),
        hash: HookHash::of(name),
        tenure: Tenure::Unrecorded,
    };
    GroupInfo {
        timer: Timer::from_seconds(3_600).unwrap(),
        hooks: vec![hook("CI"), hook("Alerts 🔥")],
        ..info()
    }
}

fn block_events() -> Vec<Event> {
    let mut state = UserConversation::default();
    state.set_block(&user("b"), true, true);
    assert_eq!(UserConversation::decode(state.encode()).as_ref(), Ok(&state));
    let conversation = iris_types::ConversationId::direct(&user("a"), &user("b"));
    vec![Event::UserConversation { user: user("a"), conversation, row: state.encode() }]
}

pub(crate) fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Compares events, and the rows that they become, with the examples in `PREFIXchunk.txt` and `PREFIXrows.txt`. Each case
/// names the format that has brought it. `UPDATE_LAYOUTS=1` writes the examples of a format that is not released yet.
#[test]
fn stored_layouts_are_unchanged() {
    let cases = [
        (Format::FIRST, "", direct_events()),
        (Format::FIRST, "group_", group_events()),
        (Format::FIRST, "key_log_", crate::key_log::sample_events()),
        (Format::FIRST, "user_keys_", crate::user_keys::sample_events()),
        (Format::WRAPS, "wraps_", crate::accounts::recovery::sample_events()),
        (Format::SIGN_ON, "sign_on_", crate::accounts::sign_on::sample_events()),
        (
            iris_vnode::account::PROVIDER_NAMES,
            "provider_names_",
            vec![crate::accounts::sign_on::sample_with_name()],
        ),
        (Format::AUTHOR_IDS, "author_ids_", crate::message_ids::sample_events()),
        (Format::INVITATION_KEYS, "invitation_", invitation_events()),
        (Format::REVOCATION_CAUSES, "revocation_causes_", revocation_cause_events()),
        (Format::ATTRIBUTES, "attributes_", crate::attributes::sample_events()),
        (Format::ATTRIBUTES, "purge_", purge_events()),
        (
            rows::PurgeRow::RESTORED_FORMAT,
            "restored_",
            vec![Event::Purge { row: rows::PurgeRow::Restored { batches: 300 }, is_done: false }],
        ),
        (Format::GROUP_BLOCKS, "blocks_", block_events()),
        (Format::FLOORS, "floors_", crate::floors::sample_events()),
        (Format::BOTS, "bots_", crate::accounts::bots::sample_events()),
        (iris_vnode::account::UNLOCK_ONLY, "unlock_only_", crate::accounts::tokens::sample_events()),
        (Format::FILES, "files_", file_events()),
        (Format::HOOKS, "hooks_", vec![Event::Group { group: GROUP, info: info_with_hooks().encode() }]),
        (TENURES, "tenures_", tenure_events()),
        (Format::NOTICE_STRUCTURES, "hook_refusals_", refusal_events()),
        (Format::QUIET_HOURS, "quiet_times_", crate::quiet_times::sample_events()),
        (iris_vnode::account::PASSKEY_LABELS, "passkey_labels_", vec![crate::accounts::sample_with_label()]),
        (iris_types::Format::CELL_DIRECTORIES, "directory_", crate::directory::sample_events()),
    ];
    for (format, prefix, events) in cases {
        let mut rows = Vec::new();
        for event in &events {
            event.replayed_rows(&mut |table, window, key, value| {
                rows.push(format!("{table:?} {} {} {}", window.0, hex(key), hex(value)));
            });
        }
        for (name, found) in [("rows.txt", rows.join("\n")), ("chunk.txt", hex(&chunk(&events)))] {
            let file = format!("{}/tests/rules/{prefix}{name}", env!("CARGO_MANIFEST_DIR"));
            if format > Format::RELEASED && std::env::var_os("UPDATE_LAYOUTS").is_some() {
                std::fs::write(&file, format!("{found}\n")).unwrap();
            }
            let expected = std::fs::read_to_string(&file).unwrap();
            assert_eq!(found, expected.trim_end(), "{file}: see docs/internals/formats.md");
        }
    }
}

#[test]
fn encoded_rows_decode_to_the_same_values() {
    let key = rows::inbox_key(&user("a"), Offset(9));
    let messages = [inbox_message(true), inbox_message(false), group_message("hello")];
    let messages = messages.clone().into_iter().chain(messages.into_iter().map(referring));
    for item in messages.map(InboxItem::Message).chain(items()) {
        let entry = rows::read_inbox(&key, item::encode(&item), &user("a")).unwrap();
        assert_eq!((entry.offset, &entry.item), (Offset(9), &item));
        assert!(item::encode(&item).len() <= item::bytes_of(&item));
    }
    let cursors = Cursors::decode(devices().encode_cursors()).unwrap();
    let stored = Devices::decode(devices().encode()).unwrap();
    assert_eq!(stored.clone().with_cursors(cursors.clone()), Ok(devices()));
    assert!(Devices { list: stored.list[..1].to_vec(), ..stored }.with_cursors(cursors).is_err());
    assert_eq!(RevokedDevices::decode(revoked().encode()), Ok(revoked()));
    assert_eq!(RevokedDevices::decode(RevokedDevices::default().encode()), Ok(RevokedDevices::default()));
    let marks = iris_types::ReceiptMarkers::default();
    let after_reset =
        Forward::ReceiptMarkers { user: user("a"), target: GROUP.into(), marks, identity: Some([7; 16]) };
    for forward in forwards().into_iter().chain([after_reset]) {
        assert_eq!(Forward::decode(forward.encode()), Ok(forward));
    }
    let work = [
        PendingWork::Forward { destination: VnodeId(0), position: Position(3) },
        PendingWork::Receipts(UnsentReceipts::InGroup(GROUP)),
        PendingWork::Receipts(UnsentReceipts::ByUser(user("a"))),
        PendingWork::Parked { user: user("a"), source: VnodeId(0), position: Position(3) },
        PendingWork::Dropped(user("a")),
        PendingWork::Move(user("a")),
    ];
    for pending in work.into_iter().chain(purge_rows().map(PendingWork::Purge)) {
        assert_eq!(PendingWork::read(&pending.key()), Ok(pending));
    }
    for key in [&b""[..], b"\x01", b"\x03a\x00", b"\x04", b"\x07a"] {
        assert!(PendingWork::read(key).is_err(), "{key:?}");
    }
    for member in members() {
        assert_eq!(Member::decode(member.encode()), Ok(member));
    }
    assert_eq!(GroupInfo::decode(info().encode()), Ok(info()));
    assert_eq!(GroupInfo::decode(info_with_hooks().encode()), Ok(info_with_hooks()));
    assert_eq!(UserConversation::decode(user_conversation().encode()), Ok(user_conversation()));
    assert_eq!(settings::decode(settings::encode(SETTINGS, None)), Ok((SETTINGS, None)));
    assert_eq!(
        rows::read_direct_members(rows::direct_members_value(&direct())),
        Ok((direct().members, Timer::OFF, Default::default()))
    );
    assert_eq!(rows::split_inbox_key(&key), Some((&b"a"[..], Offset(9))));
    for part in [rows::ListRowKind::LastMessage, rows::ListRowKind::UserConversation] {
        let key = rows::list_key(&user("a"), GROUP, part);
        assert_eq!(rows::split_list_key(&key), Some((&b"a"[..], GROUP, part)));
    }
}

/// A version that does not know a field would lose it when it writes the row again.
#[test]
fn rows_with_a_field_of_a_newer_version_are_refused() {
    let newer = |row: Bytes| {
        let mut bytes = row.to_vec();
        put_tagged(&mut bytes, 99, &[1]);
        Bytes::from(bytes)
    };
    let item = |item: &StoredItem| item::decode(newer(item::encode(item)), &user("a")).is_err();
    assert!(items().iter().all(item) && item(&InboxItem::Message(inbox_message(true))));
    assert!(forwards().iter().all(|forward| Forward::decode(newer(forward.encode())).is_err()));
    assert!(members().iter().all(|member| Member::decode(newer(member.encode())).is_err()));
    assert!(Devices::decode(newer(devices().encode())).is_err());
    assert!(Cursors::decode(newer(devices().encode_cursors())).is_err());
    assert!(RevokedDevices::decode(newer(revoked().encode())).is_err());
    assert!(GroupInfo::decode(newer(info().encode())).is_err());
    assert!(UserConversation::decode(newer(user_conversation().encode())).is_err());
    assert!(settings::decode(newer(settings::encode(SETTINGS, None))).is_err());
    assert!(rows::read_direct_members(newer(rows::direct_members_value(&direct()))).is_err());
    assert!(rows::read_last_sent(newer(rows::last_sent_value(LastSent::default()))).is_err());
    assert!(rows::read_offset(newer(rows::offset_value(Offset(1)))).is_err());
    assert!(rows::read_conversation(newer(rows::group_head_value(Seq(1)))).is_err());
}

/// A later version reads the fields of this one, and then its own. So a row must say by itself where its fields end.
#[test]
fn list_row_gains_a_field_without_a_migration() {
    for message in [inbox_message(true), referring(inbox_message(true))] {
        let row = rows::ConversationListRow::of(&message, MembershipStatus::Member);
        let read_as_later_version = |bytes: &[u8]| {
            let mut reader = iris_vnode::codec::Reader::new(bytes.to_vec().into(), "later row");
            let known = rows::ConversationListRow::read(&mut reader).unwrap();
            let mut fields = reader.tagged();
            let added = fields.take(1).unwrap().map(|mut field| field.rest());
            fields.end().unwrap();
            (known, added)
        };
        let mut bytes = row.encode().to_vec();
        assert_eq!(read_as_later_version(&bytes), (row.clone(), None));
        put_tagged(&mut bytes, 1, &[0; 48]);
        assert_eq!(read_as_later_version(&bytes), (row, Some(Bytes::from_static(&[0; 48]))));
        assert!(
            rows::ConversationListRow::decode(bytes.into()).is_err(),
            "this version would lose the field"
        );
    }
}

#[test]
fn contradictory_recipient_flags_are_malformed() {
    let forward = Forward::Group { message: group_message("hello"), recipients: recipients() }.encode();
    // Flags of the first recipient.
    assert_eq!(forward[4], 1);
    for how in [12, 16, 255] {
        let mut bytes = forward.to_vec();
        bytes[4] = how;
        assert!(Forward::decode(bytes.into()).is_err(), "{how}");
    }
}
