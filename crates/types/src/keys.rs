//! Requests and answers about the keys of end-to-end encryption, as plain data.
//!
//! The server stores the bytes in them without reading them, and clients check all of them. `docs/e2ee.md` has their
//! layouts.

mod key_log;
mod user_keys;

pub use key_log::{
    KeyEvent, KeyEventKind, KeyLogFrom, KeyLogPage, PutKeyEvent, PutKeyEventPart, ReadKeyEvent, ReadKeyLog,
};
pub use user_keys::{
    AppendDeviceList, ClaimPrekeys, ClaimedPrekey, DeviceListPage, KeyBackupRecord, PrekeyCount, PutPrekeys,
    ReadDeviceList, ReadKeyBackup, SharedValue, SharedValuePage,
};

use bytes::Bytes;

use crate::{KeyEventNumber, Target, Timestamp};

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

/// Inbox entry that tells a user's devices to read keys from the server. Applications never see it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyNotice {
    /// The conversation as the owner of the inbox names it, and its new key event. `None` if the user's own device list
    /// or shared values have changed, or if one of the user's devices was revoked.
    pub key_event: Option<(Target, KeyEventNumber)>,
    pub at: Timestamp,
}
