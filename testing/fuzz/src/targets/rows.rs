//! Tests the decoders of all kinds of rows in tables. No key or value causes a panic. Encoding a decoded row returns
//! the same bytes. The first byte of an input chooses the kind of row.

use std::fmt::Debug;

use bytes::Bytes;
use iris_types::keys::{ClaimPrekeys, KeyRequest};
use iris_types::{DeviceId, Monotonic, Seq, Timestamp, UserId};
use iris_vnode::account::{Account, AccountAnswer, AccountCall};
use iris_vnode::codec::Reader;
use iris_vnode::devices::Cursors;
use iris_vnode::group::{GroupInfo, Member};
use iris_vnode::list_conversations::ConversationPageBuilder;
use iris_vnode::rows::{ConversationListRow, PendingWork};
use iris_vnode::stream_ends::StreamEnds;
use iris_vnode::user_keys::{self, KeyRows, NeededKeyRows, Situation, Undecided, UserKeys};
use iris_vnode::{
    ChunkNumber, Devices, Event, Forward, Malformed, RevokedDevices, UserConversation, UserState, item, rows,
    settings,
};

use super::events::some_events;

/// Length of the key in an input. The value follows it.
const KEY_BYTES: usize = 24;
/// Number of kinds of rows that the fuzz target knows.
const KINDS: u8 = 25;

pub(crate) fn run(input: &[u8]) {
    let Some((kind, rest)) = input.split_first() else { return };
    let (key, value) = rest.split_at(KEY_BYTES.min(rest.len()));
    // A malformed row returns an error. A key of another kind is ignored.
    let _ = read(kind % KINDS, key, Bytes::copy_from_slice(value));
    let _ = (rows::split_inbox_key(key), rows::split_last_offset_key(key), rows::split_list_key(key));
    let _ = PendingWork::read(key);
}

fn read(kind: u8, key: &[u8], value: Bytes) -> Result<(), Malformed> {
    let Ok(owner) = UserId::new("alice") else { return Ok(()) };
    match kind {
        0 => rows::read_message(key, value, Some([&owner, &owner])).map(drop),
        1 => rows::read_message(key, value, None).map(drop),
        2 => again(item::decode(value, &owner)?, item::encode, |value| item::decode(value, &owner)),
        3 if rows::read_refused_id(value.clone()).is_some() => Ok(()),
        3 => rows::read_message_id(value).map(drop),
        4 => rows::read_conversation(value).map(drop),
        5 => rows::read_offset(value).map(drop),
        6 => again(
            ConversationListRow::decode(value)?,
            ConversationListRow::encode,
            ConversationListRow::decode,
        ),
        7 => again(read_stream_ends(value)?, put_stream_ends, read_stream_ends),
        8 => Devices::decode(value).map(drop),
        9 => RevokedDevices::decode(value).map(drop),
        10 => again(Forward::decode(value)?, Forward::encode, Forward::decode),
        11 => read_line(value),
        12 => again(GroupInfo::decode(value)?, GroupInfo::encode, GroupInfo::decode),
        13 => again(Member::decode(value)?, Member::encode, Member::decode),
        14 => rows::read_direct_members(value).map(drop),
        15 => {
            again(settings::decode(value)?, |one| settings::encode(one.0, one.1.as_deref()), settings::decode)
        }
        16 => again(rows::read_last_sent(value)?, |sent| rows::last_sent_value(*sent), rows::read_last_sent),
        17 => Cursors::decode(value).map(drop),
        19 => again(Account::decode(&value)?, Account::encode, |value| Account::decode(&value)),
        20 => again(AccountCall::decode(&value)?, AccountCall::encode, |value| AccountCall::decode(&value)),
        21 => again(AccountAnswer::decode(&value)?, AccountAnswer::encode, |value| {
            AccountAnswer::decode(&value)
        }),
        22 => read_keys(&owner, key, &value),
        23 => rows::read_key_log(value).map(drop),
        24 => {
            let key = rows::key_event_key(iris_types::ConversationId([4; 16]), iris_types::KeyEventNumber(1));
            again(rows::read_key_event(&key, value)?, rows::key_event_value, |value| {
                rows::read_key_event(&key, value)
            })
        }
        _ => read_lists(key, &value),
    }
}

fn read_stream_ends(value: Bytes) -> Result<StreamEnds, Malformed> {
    let mut reader = Reader::new(value, "stream ends");
    let ends = StreamEnds::read(&mut reader)?;
    reader.end()?;
    Ok(ends)
}

fn put_stream_ends(ends: &StreamEnds) -> Bytes {
    let mut bytes = Vec::new();
    ends.put(&mut bytes);
    Bytes::from(bytes)
}

fn again<T: Debug + PartialEq>(
    read: T,
    write: impl Fn(&T) -> Bytes,
    decode: impl Fn(Bytes) -> Result<T, Malformed>,
) -> Result<(), Malformed> {
    assert_eq!(decode(write(&read)).as_ref(), Ok(&read), "a row changes when it is written again");
    Ok(())
}

/// Decodes the state of a conversation for one user, and changes it.
fn read_line(value: Bytes) -> Result<(), Malformed> {
    let mut line = UserConversation::decode(value)?;
    again(line.clone(), UserConversation::encode, UserConversation::decode)?;
    let (read, unread) = (line.read, line.unread(Seq(u64::MAX)));
    line.mark_read(Seq(read.0.saturating_add(7)));
    assert!(line.read >= read && line.unread(Seq(u64::MAX)) <= unread, "a mark makes more unread");
    line.add_own_message(Seq(u64::MAX));
    Ok(())
}

/// Decodes the value as the counters of a user's keys. Then decides requests for which it is the value of every row.
fn read_keys(owner: &UserId, key: &[u8], value: &Bytes) -> Result<(), Malformed> {
    let Ok(device) = DeviceId::new("d") else { return Ok(()) };
    // One device `d` with the prekeys 0 to 4 and a signed one, and a device list of three entries.
    let keys = UserKeys::decode(Bytes::from_static(b"\x01\x03\x01\x01d\0\0\0\x05\x01hashhash"));
    let devices = Devices::decode(Bytes::from_static(b"\0\0\0\0\0\0\x01\x01d\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0"));
    assert!(keys.is_ok() && devices.is_ok(), "the examples do not have the current layouts");
    let mut state =
        UserState { keys: Some(keys?.into()), devices: Some(devices?.into()), ..UserState::default() };
    let situation = Situation {
        user: owner,
        caller: (owner, &device),
        now: Timestamp(1),
        mono: Monotonic(1),
        generation: 0,
        requires_encryption: false,
        first_keys: None,
        chunk: ChunkNumber(1),
        refuses_unknown: true,
        write_refusal: None,
    };
    let claim = ClaimPrekeys { user: owner.clone(), devices: vec![device.clone()], wants_one_time: true };
    for request in [KeyRequest::ClaimPrekeys(claim)].into_iter().chain(KeyRequest::samples()) {
        let mut rows = KeyRows::default();
        while let Err(Undecided::Needs(needed)) = user_keys::decide(&mut state, &request, &rows, situation) {
            match needed {
                NeededKeyRows::Keys(keys) => {
                    keys.into_iter().for_each(|key| rows.add(key, Some(value.clone())))
                }
                NeededKeyRows::Range { .. } => {
                    rows.add_range(vec![(Bytes::copy_from_slice(key), value.clone())])
                }
            }
        }
    }
    UserKeys::decode(value.clone()).map(drop)
}

/// Decodes pieces of the value as rows of groups and of conversation lists.
fn read_lists(key: &[u8], value: &Bytes) -> Result<(), Malformed> {
    let piece = |start: usize| value.slice(start.min(value.len())..(start + 40).min(value.len()));
    let row = |start| (Bytes::copy_from_slice(key), piece(start));
    let found: Vec<(Bytes, Bytes)> = (0..value.len()).step_by(40).map(row).collect();
    let request = iris_types::request::ListConversations { after: None, limit: 3 };
    let mut gathering = ConversationPageBuilder::new(&request);
    let asked = gathering.rows();
    if gathering.take(found.clone(), asked).is_ok() {
        assert!(gathering.finish().missing().count() <= 3);
    }
    let _ = (rows::read_user(found.clone()), rows::read_list_item(found.clone()));
    rows::read_members(found, None).map(drop)
}

/// Returns the rows of some events, each as an input for every kind of row.
pub(crate) fn seeds() -> Vec<Vec<u8>> {
    let mut seeds = Vec::new();
    for event in some_events().unwrap_or_default() {
        event.replayed_rows(&mut |_, _, key, value| {
            let mut key = key.to_vec();
            key.resize(KEY_BYTES, 0);
            seeds.extend((0..KINDS).map(|kind| [&[kind][..], &key, value].concat()));
        });
        if let Event::Forward { forward, .. } = event {
            seeds.push([&[10; KEY_BYTES + 1][..], &forward].concat());
        }
    }
    seeds
}
