//! Decides the requests about the keys that the server stores for a user: the device list, prekeys, the key backup and
//! shared values. The server does not read the keys.
//!
//! A small [`UserKeys`] is loaded with the user. All else is in the table UserKeys, and is not kept in memory: [`decide`]
//! names the rows that it lacks, and the caller reads them and calls it again. So the caller has to decide a user's
//! requests one at a time, and must not read rows before [`UserKeys::last_change`] is committed.

mod device_list;
mod invitation;
mod key_backup;
mod prekeys;
mod receipts;
mod records;
mod rows;
mod shared_values;
mod state;

use bytes::Bytes;
use iris_server_limits::KEY_ROWS_ERASED_MAX;
use iris_types::keys::{KeyAnswer, KeyRequest};
use iris_types::{DeviceId, ErrorCode, Monotonic, Refusal, Timestamp, UserId};

pub use invitation::{FirstKeys, Holding, InvitationOf};
pub use prekeys::remove_device;
pub use receipts::skip_receipts;
pub use records::repeat;
pub use rows::{KeyRows, NeededKeyRows, all_keys};
pub use state::UserKeys;

use crate::events::Event;
use crate::restored::KeyWrite;
use crate::{ChunkNumber, Malformed, UserState};
use state::WRITES;

const KIB: usize = 1_024;

/// Everything besides the user's state and rows on which a decision depends.
#[derive(Clone, Copy, Debug)]
pub struct Situation<'a> {
    /// Owner of the keys.
    pub user: &'a UserId,
    /// Sender of the request. Only ReadDeviceList and ClaimPrekeys may come from another user.
    pub caller: (&'a UserId, &'a DeviceId),
    pub now: Timestamp,
    pub mono: Monotonic,
    /// Generation of the cell, which each restore from a backup raises.
    pub generation: u16,
    /// Chunk that will contain the events.
    pub chunk: ChunkNumber,
    /// `true` if the server refuses first messages to users who do not exist.
    pub refuses_unknown: bool,
    /// `true` if the server refuses all plain text.
    pub requires_encryption: bool,
    /// `None` unless the server holds first keys.
    pub first_keys: Option<FirstKeys<'a>>,
    /// Reason why the worker accepts no change now, if there is one.
    pub write_refusal: Option<Refusal>,
}

/// Result of a request. The answer may leave only after the events are committed, and all that the decision has seen.
#[derive(Debug, Default)]
pub struct Decision {
    /// `None` stands for Done.
    pub answer: Option<KeyAnswer>,
    pub events: Vec<Event>,
    /// `true` if the user's inbox gets a notice in the same chunk.
    pub notifies: bool,
    /// The write that has to be recorded beside the backups once the events are committed.
    pub record: Option<KeyWrite>,
}

/// Reason why a request has no [`Decision`]. Nothing was changed.
#[derive(Debug, PartialEq, Eq)]
pub enum Undecided {
    Needs(NeededKeyRows),
    Refused(Refusal),
}

impl From<ErrorCode> for Undecided {
    fn from(code: ErrorCode) -> Self {
        Self::Refused(code.into())
    }
}

impl From<NeededKeyRows> for Undecided {
    fn from(needed: NeededKeyRows) -> Self {
        Self::Needs(needed)
    }
}

impl From<Malformed> for Undecided {
    fn from(_: Malformed) -> Self {
        ErrorCode::DataCorrupt.into()
    }
}

impl Decision {
    fn answer(answer: KeyAnswer) -> Self {
        Self { answer: Some(answer), ..Self::default() }
    }
}

/// Decides a request, and changes `state` accordingly. `rows` has the rows that earlier calls for this request needed.
///
/// # Errors
/// [`Undecided`].
pub fn decide(
    state: &mut UserState,
    request: &KeyRequest,
    rows: &KeyRows,
    situation: Situation<'_>,
) -> Result<Decision, Undecided> {
    if let (caller, device) = situation.caller
        && caller == situation.user
    {
        state.check_device(device)?;
    }
    match request {
        KeyRequest::AppendDeviceList(append) => device_list::append(state, append, rows, situation),
        KeyRequest::ReadDeviceList(read) => device_list::read(state, read, rows, situation),
        KeyRequest::PutPrekeys(put) => prekeys::put(state, put, situation),
        KeyRequest::ClaimPrekeys(claim) => prekeys::claim(state, claim, rows, situation),
        KeyRequest::PutKeyBackup(records) => key_backup::put(state, records, rows, situation),
        KeyRequest::ReadKeyBackup(read) => key_backup::read(read, rows, situation.user),
        KeyRequest::PutSharedValue(value) => shared_values::put(state, value, rows, situation),
        KeyRequest::ReadSharedValues { after } => shared_values::read(state, after, rows, situation.user),
        // These are sent to the conversation's vnode.
        KeyRequest::PutKeyEvent(_)
        | KeyRequest::PutKeyEventPart(_)
        | KeyRequest::ReadKeyLog(_)
        | KeyRequest::ReadKeyEvent(_) => Err(ErrorCode::WrongState.into()),
    }
}

/// Returns the events that remove the next rows of an erased user from the table UserKeys, behind the key `after`, and
/// the key behind which to go on. The latter is `None` at the end. The device list stays, because members of the user's
/// conversations check old messages with it.
///
/// # Errors
/// Returns the rows that have to be read first.
pub fn erase_rows(
    state: &mut UserState,
    (user, after): (&UserId, Option<&Bytes>),
    rows: &KeyRows,
    chunk: ChunkNumber,
) -> Result<(Vec<Event>, Option<Bytes>), NeededKeyRows> {
    let found = rows.range(rows::erased_keys(user, after), KEY_ROWS_ERASED_MAX)?;
    let stored = found.iter().filter(|(_, value)| !value.is_empty());
    let events: Vec<Event> = stored.map(|(key, _)| rows::remove(key.clone())).collect();
    if !events.is_empty() {
        change(state, chunk);
    }
    let last = found.last().filter(|_| found.len() == KEY_ROWS_ERASED_MAX);
    Ok((events, last.map(|(key, _)| key.clone())))
}

/// Checks that the user may store `bytes` more now, and counts them. Returns the keys for the change.
fn admit_write<'a>(
    state: &'a mut UserState,
    bytes: usize,
    situation: Situation<'_>,
) -> Result<&'a mut UserKeys, Undecided> {
    // The request was under way at the erasure.
    if state.account.as_ref().is_some_and(|account| account.is_erased) {
        return Err(ErrorCode::NotAllowed.into());
    }
    if let Some(refusal) = situation.write_refusal {
        return Err(Undecided::Refused(refusal));
    }
    let bucket = &mut state.keys.get_or_insert_default().writes;
    if let wait @ 1.. = bucket.retry_after_ms(WRITES, situation.mono) {
        return Err(Undecided::Refused(Refusal::after(ErrorCode::RateLimited, wait)));
    }
    bucket.overdraw(u32::try_from(1 + bytes / KIB).unwrap_or(u32::MAX), WRITES, situation.mono);
    Ok(change(state, situation.chunk))
}

/// Records that `chunk` changes the user's keys, and returns them.
fn change(state: &mut UserState, chunk: ChunkNumber) -> &mut UserKeys {
    state.last_change = chunk;
    let keys = state.keys.get_or_insert_default();
    keys.last_change = chunk;
    keys
}
