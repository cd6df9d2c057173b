//! Requests and answers about the keys of end-to-end encryption, as plain data.
//!
//! The server stores the bytes in them without reading them, and clients check all of them. `docs/reference/e2ee.md` has their
//! layouts.

mod key_log;
pub(crate) mod samples;
mod user_keys;

pub use key_log::{
    KeyEvent, KeyEventKind, KeyLogFrom, KeyLogPage, PutKeyEvent, PutKeyEventPart, ReadKeyEvent, ReadKeyLog,
};
pub use user_keys::{
    AppendDeviceList, ClaimPrekeys, ClaimedPrekey, DeviceListPage, HELD_SECRET_VALUE, KeyBackupRecord,
    PrekeyCount, PutPrekeys, ReadDeviceList, ReadKeyBackup, RevocationCause, SharedValue, SharedValuePage,
    USER_KEY_VALUE,
};

use bytes::Bytes;

use crate::limits::NAME_BYTES_MAX;
use crate::placement::VnodeCount;
use crate::request::{Access, AnswerKind, Cost, Properties};
use crate::{DeviceId, KeyEventNumber, Target, Timestamp, UserId, VnodeId};

/// A request about keys. The conversation's vnode decides the first four, and a user's vnode the others.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum KeyRequest {
    PutKeyEvent(PutKeyEvent),
    PutKeyEventPart(PutKeyEventPart),
    ReadKeyLog(ReadKeyLog),
    ReadKeyEvent(ReadKeyEvent),
    AppendDeviceList(AppendDeviceList),
    ReadDeviceList(ReadDeviceList),
    PutPrekeys(PutPrekeys),
    ClaimPrekeys(ClaimPrekeys),
    /// Adds records to the user's key backup. A record that is already there stays as it is.
    PutKeyBackup(Vec<KeyBackupRecord>),
    ReadKeyBackup(ReadKeyBackup),
    /// Stores a value for the user's devices, or deletes it if its bytes are empty.
    PutSharedValue(SharedValue),
    /// Requests a page of the user's shared values, ascending by name. An empty name requests the first page.
    ReadSharedValues {
        after: Bytes,
    },
}

/// The conversation or user whose keys a [`KeyRequest`] is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeySubject<'a> {
    Conversation(&'a Target),
    User(&'a UserId),
}

impl KeyRequest {
    /// Returns the name of this kind of request, as [`crate::request::Request::name`] does.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::PutKeyEvent(_) => "put_key_event",
            Self::PutKeyEventPart(_) => "put_key_event_part",
            Self::ReadKeyLog(_) => "read_key_log",
            Self::ReadKeyEvent(_) => "read_key_event",
            Self::AppendDeviceList(_) => "append_device_list",
            Self::ReadDeviceList(_) => "read_device_list",
            Self::PutPrekeys(_) => "put_prekeys",
            Self::ClaimPrekeys(_) => "claim_prekeys",
            Self::PutKeyBackup(_) => "put_key_backup",
            Self::ReadKeyBackup(_) => "read_key_backup",
            Self::PutSharedValue(_) => "put_shared_value",
            Self::ReadSharedValues { .. } => "read_shared_values",
        }
    }

    /// Returns the conversation or user that this request of `user` is about.
    #[must_use]
    pub const fn subject<'a>(&'a self, user: &'a UserId) -> KeySubject<'a> {
        match self {
            Self::PutKeyEvent(PutKeyEvent { target, .. })
            | Self::PutKeyEventPart(PutKeyEventPart { target, .. })
            | Self::ReadKeyLog(ReadKeyLog { target, .. })
            | Self::ReadKeyEvent(ReadKeyEvent { target, .. }) => KeySubject::Conversation(target),
            Self::ReadDeviceList(ReadDeviceList { user, .. })
            | Self::ClaimPrekeys(ClaimPrekeys { user, .. }) => KeySubject::User(user),
            Self::AppendDeviceList(_)
            | Self::PutPrekeys(_)
            | Self::PutKeyBackup(_)
            | Self::ReadKeyBackup(_)
            | Self::PutSharedValue(_)
            | Self::ReadSharedValues { .. } => KeySubject::User(user),
        }
    }

    /// Returns the vnode that decides this request of `user`: that of its subject.
    #[must_use]
    pub fn home(&self, user: &UserId, vnodes: VnodeCount) -> VnodeId {
        match self.subject(user) {
            KeySubject::Conversation(target) => vnodes.of_target(user, target),
            KeySubject::User(subject) => vnodes.of_user(subject),
        }
    }

    #[must_use]
    pub const fn properties(&self) -> Properties {
        use Access::{Read, Write};
        use AnswerKind::{Done, Keys};
        let (answer, access) = match self {
            Self::PutKeyEvent(_)
            | Self::PutKeyEventPart(_)
            | Self::AppendDeviceList(_)
            | Self::PutSharedValue(_) => (Done, Write),
            Self::PutKeyBackup(_) => (Keys(KeyAnswerKind::KeyBackup), Write),
            Self::ReadKeyLog(_) => (Keys(KeyAnswerKind::KeyLog), Read),
            Self::ReadKeyEvent(_) => (Keys(KeyAnswerKind::KeyEventBytes), Read),
            Self::ReadDeviceList(_) => (Keys(KeyAnswerKind::DeviceList), Read),
            Self::PutPrekeys(_) => (Keys(KeyAnswerKind::PrekeyCount), Write),
            Self::ClaimPrekeys(_) => (Keys(KeyAnswerKind::Prekeys), Write),
            Self::ReadKeyBackup(_) => (Keys(KeyAnswerKind::KeyBackup), Read),
            Self::ReadSharedValues { .. } => (Keys(KeyAnswerKind::SharedValues), Read),
        };
        Properties { answer, cost: Cost::Keys, access }
    }

    /// Returns the approximate heap memory of the request in bytes.
    #[must_use]
    pub fn heap_bytes(&self) -> usize {
        match self {
            Self::PutKeyEvent(put) => {
                put.rest.len() + put.notify.len() * (size_of::<UserId>() + NAME_BYTES_MAX)
            }
            Self::PutKeyEventPart(put) => put.bytes.len(),
            Self::AppendDeviceList(append) => append.entry.len(),
            Self::PutPrekeys(put) => {
                put.signed.len()
                    + put.one_time.iter().map(|key| size_of::<Bytes>() + key.len()).sum::<usize>()
            }
            Self::ClaimPrekeys(claim) => claim.devices.len() * (size_of::<DeviceId>() + NAME_BYTES_MAX),
            Self::PutKeyBackup(records) => {
                records.iter().map(|record| size_of::<KeyBackupRecord>() + record.bytes.len()).sum()
            }
            Self::PutSharedValue(value) => value.name.len() + value.bytes.len(),
            Self::ReadKeyLog(_)
            | Self::ReadKeyEvent(_)
            | Self::ReadDeviceList(_)
            | Self::ReadKeyBackup(_)
            | Self::ReadSharedValues { .. } => 0,
        }
    }
}

/// Answer to a [`KeyRequest`] that returns data. The other requests are answered with `Done`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum KeyAnswer {
    KeyLog(KeyLogPage),
    /// The requested range of a key event. It is shorter if the key event ends before the range does.
    KeyEventBytes(Bytes),
    DeviceList(DeviceListPage),
    /// Answer to [`KeyRequest::PutPrekeys`].
    PrekeyCount(PrekeyCount),
    /// One item for each requested device that has prekeys, is not revoked and is not idle.
    Prekeys(Vec<ClaimedPrekey>),
    /// Records of one conversation, descending by key event.
    KeyBackup(Vec<KeyBackupRecord>),
    SharedValues(SharedValuePage),
}

/// Kind of a [`KeyAnswer`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyAnswerKind {
    KeyLog,
    KeyEventBytes,
    DeviceList,
    PrekeyCount,
    Prekeys,
    KeyBackup,
    SharedValues,
}

impl KeyAnswer {
    #[must_use]
    pub const fn kind(&self) -> KeyAnswerKind {
        match self {
            Self::KeyLog(_) => KeyAnswerKind::KeyLog,
            Self::KeyEventBytes(_) => KeyAnswerKind::KeyEventBytes,
            Self::DeviceList(_) => KeyAnswerKind::DeviceList,
            Self::PrekeyCount(_) => KeyAnswerKind::PrekeyCount,
            Self::Prekeys(_) => KeyAnswerKind::Prekeys,
            Self::KeyBackup(_) => KeyAnswerKind::KeyBackup,
            Self::SharedValues(_) => KeyAnswerKind::SharedValues,
        }
    }
}

/// Inbox entry that tells a user's devices to read keys from the server. Applications never see it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyNotice {
    /// The conversation as the owner of the inbox names it, and its new key event. `None` if the user's own device list
    /// or shared values have changed, or if one of the user's devices was revoked.
    pub key_event: Option<(Target, KeyEventNumber)>,
    pub at: Timestamp,
}
