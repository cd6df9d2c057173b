//! Keeps a user's new identity from giving receipts for earlier messages, which it may be unable to open.

use iris_types::{Timestamp, UserId};

use crate::attach::cursors_event;
use crate::events::Event;
use crate::{ChunkNumber, UserState};

/// Records that the user has just replaced an identity, and returns the events that store it. The entries that the inbox has so
/// far get no receipts.
pub fn skip_receipts(state: &mut UserState, user: &UserId, now: Timestamp, chunk: ChunkNumber) -> [Event; 2] {
    let devices = state.devices.get_or_insert_default();
    devices.receipts_sent_up_to = devices.receipts_sent_up_to.max(state.last);
    let keys = state.keys.get_or_insert_default();
    keys.reset_at = now;
    [keys.event(user), cursors_event(state, user, chunk)]
}

impl UserState {
    /// Returns `true` if a message that was sent at this time is from before the user's identity.
    #[must_use]
    pub fn has_reset_since(&self, sent_at: Timestamp) -> bool {
        self.keys.as_ref().is_some_and(|keys| sent_at < keys.reset_at)
    }
}
