//! Examples of requests and answers about keys, for tests, test vectors and fuzzing.

use bytes::Bytes;

use super::{
    AppendDeviceList, ClaimPrekeys, ClaimedPrekey, DeviceListPage, KeyAnswer, KeyBackupRecord, KeyEvent,
    KeyEventKind, KeyLogFrom, KeyLogPage, KeyRequest, PrekeyCount, PutKeyEvent, PutKeyEventPart, PutPrekeys,
    ReadDeviceList, ReadKeyBackup, ReadKeyEvent, ReadKeyLog, SharedValue, SharedValuePage,
};
use crate::request::valid;
use crate::{ConversationId, DeviceId, KeyEventNumber, Seq, Target, Timestamp, UserId};

const GROUP: ConversationId = ConversationId([7; 16]);
const NUMBER: KeyEventNumber = KeyEventNumber(3);
const BYTES: Bytes = Bytes::from_static(&[0x00, 0xff, 0x80]);
/// SHA-256 of [`BYTES`].
pub(crate) const HASH: [u8; 32] = [
    0xf7, 0x42, 0xb9, 0x65, 0xf1, 0x56, 0xc1, 0x03, 0x74, 0xbc, 0x23, 0xae, 0xa9, 0x6e, 0x3a, 0x8a, 0xff,
    0x8f, 0xac, 0xd6, 0xfc, 0x07, 0x9d, 0xef, 0xea, 0xa3, 0x02, 0x19, 0xad, 0x86, 0xf2, 0x11,
];
const RECORD: KeyBackupRecord = KeyBackupRecord { conversation: GROUP, key_event: NUMBER, bytes: BYTES };
const VALUE: SharedValue = SharedValue { name: Bytes::from_static(b"name"), bytes: BYTES };

impl KeyRequest {
    /// Returns one example of each kind of request. The part of a key event is too short to be accepted.
    #[must_use]
    pub fn samples() -> Vec<Self> {
        let (bob, laptop) = (valid(UserId::new("bob")), valid(DeviceId::new("laptop")));
        let (target, group) = (Target::User(bob.clone()), Target::Group(GROUP));
        let (after, hash, kind, notify) = (NUMBER, HASH, KeyEventKind::REKEYED, vec![bob.clone()]);
        vec![
            Self::PutKeyEvent(PutKeyEvent {
                target: target.clone(),
                after,
                kind,
                hash,
                parts: 0,
                rest: BYTES,
                notify,
            }),
            Self::PutKeyEventPart(PutKeyEventPart {
                target: group.clone(),
                after,
                hash,
                part: 1,
                bytes: BYTES,
            }),
            Self::ReadKeyLog(ReadKeyLog { target, from: KeyLogFrom::After(after), limit: 10 }),
            Self::ReadKeyEvent(ReadKeyEvent { target: group, number: NUMBER, from: 8_192, length: 1_000 }),
            Self::AppendDeviceList(AppendDeviceList { after: 2, begins_identity: false, entry: BYTES }),
            Self::ReadDeviceList(ReadDeviceList {
                user: bob.clone(),
                after: Some(2),
                wants_first_key: false,
            }),
            Self::PutPrekeys(PutPrekeys {
                signed: BYTES,
                first: 5,
                drops_earlier: true,
                one_time: vec![BYTES],
            }),
            Self::ClaimPrekeys(ClaimPrekeys { user: bob, devices: vec![laptop], wants_one_time: true }),
            Self::PutKeyBackup(vec![RECORD]),
            Self::ReadKeyBackup(ReadKeyBackup { conversation: GROUP, up_to: NUMBER, limit: 10 }),
            Self::PutSharedValue(VALUE),
            Self::ReadSharedValues { after: Bytes::from_static(b"name") },
        ]
    }
}

impl KeyAnswer {
    /// Returns one example of each kind of answer.
    #[must_use]
    pub fn samples() -> Vec<Self> {
        let (author, device) = (valid(UserId::new("bob")), valid(DeviceId::new("laptop")));
        let (kind, seq, at) = (KeyEventKind::REKEYED, Seq(9), Timestamp(1_767_225_600_000));
        let event = KeyEvent { number: NUMBER, kind, author, seq, at, length: 3, hash: HASH, head: BYTES };
        let (entries, active) = (vec![BYTES], vec![device.clone()]);
        vec![
            Self::KeyLog(KeyLogPage {
                last: KeyEventNumber(4),
                created: KeyEventNumber(1),
                events: vec![event],
                undelivered: Vec::new(),
            }),
            Self::KeyEventBytes(BYTES),
            Self::DeviceList(DeviceListPage {
                identity: 1,
                last: 3,
                after: 2,
                entries,
                active,
                is_known: true,
                lacks_encryption: false,
                user_key: None,
                invitation: None,
                serves_groups_of: None,
                generation: 0,
                revoked: Vec::new(),
            }),
            Self::PrekeyCount(PrekeyCount { next: 6, left: 1, signed: Some([8; 8]) }),
            Self::Prekeys(vec![ClaimedPrekey { device, signed: BYTES, one_time: Some(BYTES) }]),
            Self::KeyBackup(vec![RECORD]),
            Self::SharedValues(SharedValuePage { values: vec![VALUE], more: true }),
        ]
    }
}
