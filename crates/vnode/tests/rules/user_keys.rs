//! Device lists, prekeys, the key backup and shared values.

use std::collections::BTreeMap;
use std::ops::Range;

use bytes::Bytes;
use iris_server_limits::*;
use iris_types::keys::{
    AppendDeviceList, ClaimPrekeys, DeviceListPage, KeyAnswer, KeyBackupRecord, KeyRequest, PrekeyCount,
    PutPrekeys, ReadDeviceList, ReadKeyBackup, RevocationCause, SharedValue,
};
use iris_types::limits::*;
use iris_types::{ConversationId, ErrorCode, KeyEventNumber, Monotonic, Offset, Refusal, Timestamp};
use iris_vnode::account::Account;
use iris_vnode::devices::Device;
use iris_vnode::user_keys::{self, Decision, KeyRows, NeededKeyRows, Situation, Undecided, UserKeys};
use iris_vnode::{ChunkNumber, Event, UserState, revoke_device};

use crate::{NOW, device, times, user};

const DAY: u64 = 24 * 3_600_000;
const TALK: ConversationId = ConversationId([7; 16]);

/// The user anna with the device `phone`, and her rows of the table UserKeys.
struct Anna {
    state: UserState,
    rows: BTreeMap<Bytes, Bytes>,
    events: Vec<Event>,
    notices: usize,
    now: u64,
    generation: u16,
    write_refusal: Option<Refusal>,
    requires_encryption: bool,
    first_keys: Option<user_keys::FirstKeys<'static>>,
}

impl Anna {
    fn new() -> Self {
        let (state, rows, events) = Default::default();
        let mut anna = Self {
            state,
            rows,
            events,
            notices: 0,
            now: NOW,
            generation: 0,
            write_refusal: None,
            requires_encryption: false,
            first_keys: None,
        };
        anna.log_in("phone");
        anna
    }

    fn log_in(&mut self, name: &str) {
        let (devices, now) = (self.state.devices.get_or_insert_default(), Timestamp(self.now));
        devices.last_seen = now;
        devices.list.retain(|other| other.name != device(name));
        devices.list.push(Device {
            name: device(name),
            label: None,
            registered_at: now,
            last_login: now,
            last_seen: now,
            cursor: Offset::ZERO,
            acknowledged: Offset::ZERO,
            fingerprint: None,
            has_synced: false,
        });
    }

    fn remove(&mut self, name: &str) {
        self.state.devices.as_mut().unwrap().list.retain(|other| other.name != device(name));
        let decision =
            user_keys::remove_device(&mut self.state, &user("anna"), &device(name), ChunkNumber(1));
        self.commit(decision);
    }

    fn ask_as(
        &mut self,
        (caller, from): (&str, &str),
        request: &KeyRequest,
    ) -> Result<Option<KeyAnswer>, ErrorCode> {
        let situation = Situation {
            user: &user("anna"),
            caller: (&user(caller), &device(from)),
            now: Timestamp(self.now),
            mono: Monotonic(self.now),
            generation: self.generation,
            chunk: ChunkNumber(1),
            refuses_unknown: true,
            requires_encryption: self.requires_encryption,
            first_keys: self.first_keys,
            write_refusal: self.write_refusal,
        };
        let mut rows = KeyRows::default();
        loop {
            let before = self.counters();
            match user_keys::decide(&mut self.state, request, &rows, situation) {
                Ok(decision) => return Ok(self.commit(decision)),
                Err(undecided) if self.counters() != before => panic!("a change before {undecided:?}"),
                Err(Undecided::Refused(refusal)) => return Err(refusal.code),
                Err(Undecided::Needs(NeededKeyRows::Keys(keys))) => {
                    keys.iter().for_each(|key| rows.add(key.clone(), self.rows.get(key).cloned()));
                }
                Err(Undecided::Needs(NeededKeyRows::Range { keys, count })) => {
                    rows.add_range(
                        self.rows
                            .clone()
                            .into_iter()
                            .filter(|(key, _)| keys.contains(key))
                            .take(count)
                            .collect(),
                    );
                }
            }
        }
    }

    fn counters(&self) -> Bytes {
        self.state.keys.as_deref().cloned().unwrap_or_default().encode()
    }

    /// Applies the events, and checks that they store the counters as they are in memory.
    fn commit(&mut self, decision: Decision) -> Option<KeyAnswer> {
        for event in &decision.events {
            match event.clone() {
                Event::KeyRow { key, value } if value.is_empty() => drop(self.rows.remove(&key)),
                Event::KeyRow { key, value } => drop(self.rows.insert(key, value)),
                _ => {}
            }
        }
        self.events.extend(decision.events);
        let stored = self.events.iter().rev().find_map(|event| match event {
            Event::UserKeys { keys, .. } => Some(UserKeys::decode(keys.clone()).unwrap()),
            _ => None,
        });
        assert_eq!(stored.unwrap_or_default().encode(), self.counters());
        self.notices += usize::from(decision.notifies);
        decision.answer
    }

    fn write(&mut self, request: &KeyRequest) -> Result<(), ErrorCode> {
        self.ask_as(("anna", "phone"), request).map(|answer| {
            assert_eq!(answer.filter(|answer| *answer != KeyAnswer::KeyBackup(Vec::new())), None);
        })
    }

    fn append(&mut self, after: u32, begins_identity: bool, entry: &str) -> Result<(), ErrorCode> {
        self.write(&KeyRequest::AppendDeviceList(AppendDeviceList {
            after,
            begins_identity,
            entry: bytes(entry),
        }))
    }

    fn list(&mut self, after: Option<u32>) -> DeviceListPage {
        let read =
            KeyRequest::ReadDeviceList(ReadDeviceList { user: user("anna"), after, wants_first_key: false });
        let Ok(Some(KeyAnswer::DeviceList(page))) = self.ask_as(("bob", "phone"), &read) else { panic!() };
        page
    }

    /// Stores a signed prekey, and one-time prekeys whose bytes are their numbers. Returns `next` and `left`.
    fn put_as(
        &mut self,
        name: &str,
        numbers: Range<u32>,
        drops_earlier: bool,
    ) -> Result<(u32, u16), ErrorCode> {
        let (first, one_time) = (numbers.start, numbers.map(|number| bytes(&number.to_string())).collect());
        let put = KeyRequest::PutPrekeys(PutPrekeys { signed: bytes("abc"), first, drops_earlier, one_time });
        let Some(KeyAnswer::PrekeyCount(PrekeyCount { next, left, signed })) =
            self.ask_as(("anna", name), &put)?
        else {
            panic!()
        };
        assert_eq!(signed, Some(0xba78_16bf_8f01_cfea_u64.to_be_bytes()), "the SHA-256 of abc");
        Ok((next, left))
    }

    fn put(&mut self, numbers: Range<u32>) -> (u32, u16) {
        self.put_as("phone", numbers, false).unwrap()
    }

    /// Claims prekeys of `phone`. Returns the one-time prekey, or else `signed` or `nothing`.
    fn claim(&mut self, caller: &str) -> String {
        let devices = ["phone", "phone", "unknown"].map(device).into();
        let claim =
            KeyRequest::ClaimPrekeys(ClaimPrekeys { user: user("anna"), devices, wants_one_time: true });
        let Ok(Some(KeyAnswer::Prekeys(all))) = self.ask_as((caller, "phone"), &claim) else { panic!() };
        match &all[..] {
            [] => "nothing".to_owned(),
            [one] => String::from_utf8(one.one_time.clone().unwrap_or(bytes("signed")).into()).unwrap(),
            _ => panic!("{all:?}"),
        }
    }

    fn share(&mut self, name: &str, value: &str) -> Result<(), ErrorCode> {
        self.write(&KeyRequest::PutSharedValue(SharedValue { name: bytes(name), bytes: bytes(value) }))
    }

    /// Returns the names on each page of the shared values.
    fn shared(&mut self) -> Vec<Vec<Bytes>> {
        let mut pages: Vec<Vec<Bytes>> = Vec::new();
        loop {
            let after = pages.last().map(|page| page.last().unwrap().clone()).unwrap_or_default();
            let answer = self.ask_as(("anna", "phone"), &KeyRequest::ReadSharedValues { after });
            let Ok(Some(KeyAnswer::SharedValues(page))) = answer else { panic!() };
            pages.push(page.values.into_iter().map(|value| value.name).collect());
            if !page.more {
                return pages;
            }
        }
    }
}

fn bytes(text: &str) -> Bytes {
    Bytes::copy_from_slice(text.as_bytes())
}

fn record(conversation: ConversationId, key_event: u64, text: &str) -> KeyBackupRecord {
    KeyBackupRecord { conversation, key_event: KeyEventNumber(key_event), bytes: bytes(text) }
}

/// Returns events with every kind of row, for the test of the layouts.
pub(crate) fn sample_events() -> Vec<Event> {
    let mut anna = Anna::new();
    anna.append(0, true, "entry").unwrap();
    anna.put(4..6);
    anna.claim("bob");
    anna.share("name", "value").unwrap();
    anna.write(&KeyRequest::PutKeyBackup(vec![record(TALK, 3, "record")])).unwrap();
    anna.events
}

/// Returns the counters of a user who has a device list and prekeys.
pub(crate) fn sample_counters() -> Bytes {
    let Some(Event::UserKeys { keys, .. }) =
        sample_events().into_iter().rfind(|event| matches!(event, Event::UserKeys { .. }))
    else {
        panic!()
    };
    keys
}

#[test]
fn entry_is_appended_only_at_the_end_and_its_repetition_is_done() {
    let mut anna = Anna::new();
    assert_eq!(anna.append(0, false, "a"), Err(ErrorCode::NotAllowed));
    assert_eq!(
        [anna.append(0, true, "a"), anna.append(1, false, "b"), anna.append(0, true, "a")],
        [Ok(()); 3]
    );
    for (after, entry) in [(0, "b"), (1, "c"), (3, "c"), (u32::MAX, "c")] {
        assert_eq!(anna.append(after, false, entry), Err(ErrorCode::DeviceListChanged));
    }
    assert_eq!((anna.list(None).entries, anna.notices), (vec![bytes("a"), bytes("b")], 2));
    let beyond = anna.list(Some(9));
    assert_eq!((beyond.after, beyond.last, beyond.entries.len()), (2, 2, 0));
}

#[test]
fn full_list_takes_only_a_new_identity_and_keeps_the_former_one() {
    let (mut anna, full) = (Anna::new(), DEVICE_LIST_ENTRIES_MAX as u32);
    for after in 0..full {
        anna.now += 1_000;
        anna.append(after, after == 0, &after.to_string()).unwrap();
    }
    assert_eq!(anna.append(full, false, "more"), Err(ErrorCode::TooManyKeys));
    assert_eq!([anna.append(full, true, "new"), anna.append(full + 1, false, "more")], [Ok(()); 2]);
    let page = anna.list(None);
    assert_eq!((page.identity, page.after, page.last, page.entries.len()), (full + 1, full, full + 2, 2));
    let former = anna.list(Some(5)).entries;
    assert_eq!((former.len(), &former[0]), (DEVICE_LIST_PAGE_MAX, &bytes("5")));
}

#[test]
fn user_who_does_not_exist_or_is_suspended_is_not_known() {
    let mut anna = Anna::new();
    assert!(anna.list(None).is_known);
    anna.state.account = Some(Box::new(Account { is_suspended: true, ..Account::new(&user("anna")) }));
    assert!(!anna.list(None).is_known);
    anna.state = UserState::default();
    assert_eq!((anna.list(None).is_known, anna.claim("bob")), (false, "nothing".to_owned()));
    assert!(anna.state.keys.is_none() && anna.events.is_empty());
}

#[test]
fn repeated_request_does_not_bring_back_a_prekey_even_after_an_eviction() {
    let mut anna = Anna::new();
    assert_eq!(anna.put(0..2), (2, 2));
    assert_eq!(anna.claim("bob"), "0");
    assert_eq!((anna.put(0..2), anna.put(0..3)), ((2, 1), (3, 2)));
    assert_eq!(anna.claim("bob"), "1");
    anna.remove("phone");
    assert_eq!((anna.rows.len(), anna.put_as("phone", 0..3, false)), (0, Err(ErrorCode::UnknownDevice)));
    anna.log_in("phone");
    assert_eq!((anna.claim("bob"), anna.list(None).active), ("nothing".to_owned(), Vec::new()));
    assert_eq!((anna.put(0..3), anna.claim("bob")), ((3, 0), "signed".to_owned()));
}

#[test]
fn earlier_prekeys_are_deleted_on_request_before_a_gap_and_above_the_limit() {
    let mut anna = Anna::new();
    anna.put(0..5);
    assert_eq!(anna.put(9..9), (5, 5), "a question changes nothing");
    assert_eq!((anna.put_as("phone", 3..6, true), anna.claim("a")), (Ok((6, 3)), "3".to_owned()));
    assert_eq!((anna.put(10..12), anna.claim("b")), ((12, 2), "10".to_owned()));
    (12..132).step_by(10).for_each(|first| _ = anna.put(first..first + 10));
    assert_eq!((anna.put(0..0), anna.claim("c")), ((132, 100), "32".to_owned()));
    assert_eq!(anna.rows.len(), 99 + 2, "besides them only the signed prekey and the claims");
}

#[test]
fn one_user_gets_three_prekeys_a_day_and_all_together_a_bounded_number() {
    let mut anna = Anna::new();
    anna.put(0..10);
    assert_eq!(
        ["bob", "bob", "bob", "bob", "carol"].map(|name| anna.claim(name)),
        ["0", "1", "2", "signed", "3"]
    );
    anna.now += DAY - 1;
    assert_eq!(anna.claim("bob"), "signed");
    anna.now += 1;
    assert_eq!(anna.claim("bob"), "4");
    anna.now += DAY;
    for number in 0..=PREKEY_CLAIMS_MAX as u32 {
        anna.put(10 + number..11 + number);
        assert_eq!(anna.claim(&format!("user{number}")) == "signed", number == PREKEY_CLAIMS_MAX as u32);
    }
}

#[test]
fn prekeys_from_before_a_restore_are_used_up() {
    let mut anna = Anna::new();
    anna.put(0..5);
    anna.generation = 1;
    assert_eq!((anna.claim("bob"), anna.put(0..5)), ("signed".to_owned(), (5, 0)));
    assert_eq!((anna.put(5..7), anna.rows.len(), anna.claim("bob")), ((7, 2), 3, "5".to_owned()));
}

#[test]
fn device_is_idle_only_while_its_user_has_used_another_for_a_month_longer() {
    let mut anna = Anna::new();
    anna.put(0..5);
    anna.now += DEVICE_IDLE_MS - 1;
    anna.log_in("laptop");
    anna.put_as("laptop", 0..2, false).unwrap();
    anna.now += 400 * DAY;
    assert_eq!(anna.list(None).active, [device("phone"), device("laptop")], "the user is away");
    anna.log_in("laptop");
    assert_eq!((anna.list(None).active, anna.claim("bob")), (vec![device("laptop")], "nothing".to_owned()));
    anna.log_in("phone");
    assert_eq!(anna.claim("bob"), "0");
}

#[test]
fn revocation_gives_a_notice_only_to_a_user_with_a_list_and_removed_devices_take_bounded_room() {
    let mut anna = Anna::new();
    let revoke = |anna: &mut Anna, name| {
        anna.log_in(name);
        anna.put_as(name, 0..2, false).unwrap();
        revoke_device::decide(
            &mut anna.state,
            &user("anna"),
            &device(name),
            RevocationCause::Lost,
            times(NOW),
            ChunkNumber(1),
        )
        .unwrap();
        anna.remove(name);
        assert_eq!(anna.put_as(name, 2..4, false), Err(ErrorCode::DeviceRevoked));
        anna.notices
    };
    assert_eq!((revoke(&mut anna, "one"), anna.rows.len()), (0, 0));
    anna.append(0, true, "a").unwrap();
    assert_eq!(revoke(&mut anna, "two"), 2);
    anna.put(0..1);
    let mut sizes = Vec::new();
    for name in (100..150).map(|number| number.to_string()) {
        anna.log_in(&name);
        anna.put_as(&name, 0..2, false).unwrap();
        anna.remove(&name);
        sizes.push(anna.counters().len());
    }
    assert_eq!(
        (sizes[DEVICE_LIST_DEVICES_MAX - 1], anna.notices, anna.claim("bob")),
        (sizes[49], 2, "0".to_owned())
    );
}

#[test]
fn full_disk_refuses_changes_but_gives_out_signed_prekeys() {
    let mut anna = Anna::new();
    anna.put(0..5);
    anna.write_refusal = Some(ErrorCode::StorageFull.into());
    assert_eq!((anna.claim("bob"), anna.put(0..5)), ("signed".to_owned(), (5, 5)));
    assert_eq!(anna.put_as("phone", 5..6, false), Err(ErrorCode::StorageFull));
}

#[test]
fn first_record_of_a_key_event_stays_and_pages_descend() {
    let mut anna = Anna::new();
    let others = [ConversationId([6; 16]), ConversationId([8; 16])].map(|other| record(other, 2, "other"));
    let first = [record(TALK, 0, "a"), record(TALK, 2, "b"), record(TALK, 2, "x")];
    anna.write(&KeyRequest::PutKeyBackup([&first[..], &others].concat())).unwrap();
    let late = vec![record(TALK, 0, "a"), record(TALK, 2, "x"), record(TALK, 300, "c")];
    assert_eq!(
        anna.ask_as(("anna", "phone"), &KeyRequest::PutKeyBackup(late)),
        Ok(Some(KeyAnswer::KeyBackup(vec![record(TALK, 2, "b")])))
    );
    let all = [record(TALK, 300, "c"), record(TALK, 2, "b"), record(TALK, 0, "a")];
    for (up_to, limit, found) in [(u64::MAX, 9, 0..3), (300, 2, 0..2), (299, 9, 1..3), (0, 9, 2..3)] {
        let read = KeyRequest::ReadKeyBackup(ReadKeyBackup {
            conversation: TALK,
            up_to: KeyEventNumber(up_to),
            limit,
        });
        assert_eq!(
            anna.ask_as(("anna", "phone"), &read),
            Ok(Some(KeyAnswer::KeyBackup(all[found].to_vec())))
        );
    }
}

#[test]
fn writes_are_limited_by_their_size_and_claims_are_not() {
    let mut anna = Anna::new();
    anna.put(0..5);
    let large = |number: u32| format!("{number:02}").repeat(15 * 512);
    let stored = (0..).take_while(|number| anna.share("name", &large(*number % 100)).is_ok()).count();
    assert_eq!(stored as u32, KEY_WRITES_BURST_KIB / 16);
    let put = KeyRequest::PutKeyBackup(vec![record(TALK, 1, "a")]);
    assert_eq!((anna.write(&put), anna.claim("bob")), (Err(ErrorCode::RateLimited), "0".to_owned()));
    anna.now += 60_000;
    assert_eq!(anna.write(&put), Ok(()));
}

#[test]
fn shared_values_are_bounded_and_only_a_change_gives_a_notice() {
    let mut anna = Anna::new();
    (0..SHARED_VALUES_MAX).for_each(|number| anna.share(&number.to_string(), "a").unwrap());
    assert_eq!(anna.share("more", "a"), Err(ErrorCode::TooManyKeys));
    assert_eq!(
        ([anna.share("0", "a"), anna.share("more", "")], anna.notices),
        ([Ok(()); 2], SHARED_VALUES_MAX)
    );
    assert_eq!([anna.share("0", "b"), anna.share("1", ""), anna.share("more", "a")], [Ok(()); 3]);
    assert_eq!((anna.shared().concat().len(), anna.notices), (SHARED_VALUES_MAX, SHARED_VALUES_MAX + 3));
}

#[test]
fn pages_of_shared_values_fit_a_frame_and_pass_over_lost_rows() {
    let (mut anna, large) = (Anna::new(), "x".repeat(SHARED_VALUE_BYTES_MAX));
    for (name, value) in [("d", &large[..]), ("a", &large), ("b", &large), ("c", "small")] {
        anna.share(name, value).unwrap();
    }
    assert_eq!(anna.shared(), [&["a"][..], &["b", "c"], &["d"]]);
    anna.rows.remove(&b"anna\0\x04a"[..]).unwrap();
    assert_eq!(anna.shared(), [&["b", "c"][..], &["d"]]);
}

#[test]
fn user_lacks_encryption_if_a_device_is_in_use_without_a_device_list() {
    let mut anna = Anna::new();
    anna.state.devices = None;
    assert!(!anna.list(None).lacks_encryption, "the user has never connected");
    anna.log_in("phone");
    assert!(!anna.list(None).lacks_encryption, "the device may be about to make the list");
    anna.state.devices.as_mut().unwrap().list[0].has_synced = true;
    assert!(anna.list(None).lacks_encryption);
    anna.log_in("phone");
    anna.now += iris_server_limits::DEVICE_SETUP_MS;
    assert!(anna.list(None).lacks_encryption);
    anna.requires_encryption = true;
    assert!(!anna.list(None).lacks_encryption);
    anna.requires_encryption = false;
    anna.append(0, true, "first").unwrap();
    assert!(!anna.list(None).lacks_encryption);
}
