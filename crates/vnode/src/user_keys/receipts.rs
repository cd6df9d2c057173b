//! Keeps a user's new identity from giving receipts for earlier messages, which it may be unable to open.

use iris_types::{Timestamp, UserId};
use sha2::{Digest, Sha256};

use super::state::Reset;
use crate::attach::cursors_event;
use crate::events::Event;
use crate::restored::KeyWrite;
use crate::{ChunkNumber, UserState};

/// Records that the user has replaced an identity by the entry `first` at the time `at`, and returns the events that store it. The
/// entries that the inbox has so far get no receipts.
pub fn skip_receipts(
    state: &mut UserState,
    user: &UserId,
    first: &KeyWrite,
    at: Timestamp,
    chunk: ChunkNumber,
) -> [Event; 2] {
    let devices = state.devices.get_or_insert_default();
    devices.receipts_sent_up_to = devices.receipts_sent_up_to.max(state.last);
    let keys = state.keys.get_or_insert_default();
    let hash = Sha256::digest(&first.bytes);
    keys.reset = Some(Reset { at, identity: std::array::from_fn(|index| hash[index]) });
    [keys.event(user), cursors_event(state, user, chunk)]
}

impl UserState {
    /// Returns the time at which the user has last replaced an identity, or zero.
    #[must_use]
    pub fn reset_at(&self) -> Timestamp {
        self.keys.as_ref().and_then(|keys| keys.reset).map(|reset| reset.at).unwrap_or_default()
    }

    /// Returns the user's identity if it has replaced another one.
    #[must_use]
    pub fn later_identity(&self) -> Option<[u8; 16]> {
        Some(self.keys.as_ref()?.reset?.identity)
    }
}
