//! State of users and conversations, read from its rows.

use std::collections::BTreeMap;

use bytes::Bytes;
use iris_tables::Table;
use iris_types::{ConversationId, Offset, Seq};
use iris_vnode::page::Row;
use iris_vnode::{Event, Members, UserState, rows, settings};

use crate::examples::{GROUP, SETTINGS, devices, group_events, info, revoked};
use crate::user;

/// Returns the rows that the events write to a table, ascending by key.
fn rows_of(events: Vec<Event>, table: Table) -> Vec<Row> {
    let mut found = BTreeMap::new();
    for event in events {
        event.replayed_rows(&mut |of, _, key, value| {
            if of == table {
                found.insert(Bytes::copy_from_slice(key), Bytes::copy_from_slice(value));
            }
        });
    }
    found.into_iter().collect()
}

/// Returns the state that a restarted server would load.
pub(crate) fn stored(state: &UserState) -> UserState {
    let user = user("a");
    let mut rows = vec![
        (rows::last_offset_key(&user), rows::offset_value(state.last)),
        (rows::trimmed_key(user.as_bytes()), rows::offset_value(state.trimmed)),
        (rows::settings_key(&user), settings::encode(state.settings, state.quiet_hours.as_deref())),
    ];
    if let Some(devices) = &state.devices {
        rows.push((rows::devices_key(&user), devices.encode()));
        rows.push((rows::cursors_key(&user), devices.encode_cursors()));
    }
    rows.extend(state.revoked.iter().map(|one| (rows::revoked_devices_key(&user), one.encode())));
    rows::read_user(rows).unwrap()
}

#[test]
fn incomplete_group_is_malformed() {
    let found = rows_of(group_events(), Table::Conversations);
    let read = |rows: &[Row]| {
        rows::read_members(rows.to_vec(), None).map(|(members, last)| match members {
            Members::Group(group) => (Some(*group), last),
            _ => (None, last),
        })
    };
    let (group, last) = read(&found).unwrap();
    let group = group.unwrap();
    assert_eq!((group.info.clone(), group.roster.len(), last), (info(), 3, Seq(8)));
    assert_eq!((group.joined, group.invited), (1, 1));
    assert_eq!(read(&[]), Ok((None, Seq::ZERO)), "nobody created the group");
    assert_eq!(read(&found[..1]), Ok((None, Seq(8))), "only the head is left");
    assert_eq!(read(&found[1..]), Ok((None, Seq::ZERO)), "the head is missing");
    let without_info = [&found[..1], &found[2..]].concat();
    assert!(read(&without_info).is_err(), "what the group is, is missing");
    for broken in [&b""[..], b"0123456789abcdef\x07", b"0123456789abcdef\x04", b"0123456789abcdef\x03"] {
        let row = (Bytes::copy_from_slice(broken), found[2].1.clone());
        assert!(read(&[&found[..], &[row]].concat()).is_err(), "{broken:?}");
    }
}

#[test]
fn head_of_other_users_is_malformed() {
    let rows =
        vec![(rows::conversation_key(GROUP), rows::conversation_value(Seq(7), &user("a"), &user("b")))];
    let read = |names| rows::read_members(rows.clone(), names).map(|(_, last)| last);
    assert_eq!(read(Some([user("a"), user("b")])), Ok(Seq(7)));
    assert!(read(Some([user("a"), user("c")])).is_err());
    assert_eq!(read(None), Ok(Seq::ZERO), "a direct conversation is no group");
}

#[test]
fn state_of_a_user_is_one_range() {
    let alice = user("a");
    let mut rows = rows_of(crate::cells::user_events(), Table::Users);
    rows.retain(|(key, _)| rows::user_range(&alice).contains(key));
    assert!(rows.iter().map(|(key, _)| key).eq(&rows::user_keys(&alice)), "{rows:?}");
    let state = rows::read_user(rows.clone()).unwrap();
    assert_eq!((state.last, state.trimmed, state.settings), (Offset(6), Offset(20), SETTINGS));
    assert_eq!((state.devices, state.revoked), (Some(Box::new(devices())), Some(Box::new(revoked()))));
    assert_eq!(state.account, Some(Box::new(crate::accounts::sample_account())));
    assert_eq!(state.keys.map(|keys| keys.encode()), Some(crate::user_keys::sample_counters()));
    for unknown in [&b"a\0\x07"[..], b"a\0\x02\0", b"a\0", b"\0\x02", b"a\0\x40"] {
        let row = (Bytes::copy_from_slice(unknown), rows[0].1.clone());
        assert!(rows::read_user(vec![row]).is_err(), "{unknown:?}");
    }
}

#[test]
fn keys_of_one_conversation_are_one_range() {
    let keys = rows::conversation_range(GROUP);
    let names = ["a", "zzzz", "~"];
    let own =
        [rows::conversation_key(GROUP), rows::direct_members_key(GROUP), rows::group_key(GROUP)].into_iter();
    let own = own.chain(names.into_iter().flat_map(|name| {
        [rows::member_key(GROUP, name.as_bytes()), rows::last_sent_key(GROUP, name.as_bytes())]
    }));
    assert!(own.into_iter().all(|key| keys.contains(&key)));
    for other in [ConversationId([3; 16]), ConversationId([5; 16])] {
        assert!(!keys.contains(&rows::group_key(other)) && !keys.contains(&rows::member_key(other, b"~")));
    }
}
