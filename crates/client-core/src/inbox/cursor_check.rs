//! Checks on each connection that the server still has the device's last inbox entry. A restore can have lost it.
//!
//! The cursors here have the server's offsets.

use iris_protocol::client::Entry;
use iris_types::limits::INBOX_ENTRY_KEPT_MS;
use iris_types::{Cursor, Offset, Timestamp};

use crate::journal::LastMessage;

/// The state of that check.
#[derive(Debug, Default)]
pub(super) struct CursorCheck {
    /// Cursor of this device as the server has stored it, received at the login.
    server_cursor: Cursor,
    /// `true` once a page of this connection has arrived.
    is_confirmed: bool,
    /// `true` if the device's last entry may have expired, and the server would not say so.
    may_have_expired: bool,
    /// `true` if the server may have accepted the cursor on the last connection without having its entry.
    was_unchecked: bool,
    /// `true` once the device has noticed a restore, until it has recorded the server's new generation.
    has_started_over: bool,
}

/// The device's last entry.
#[derive(Clone, Copy)]
pub(super) struct LastEntry {
    pub(super) cursor: Cursor,
    /// `None` if the entry is no message.
    pub(super) message: Option<LastMessage>,
}

impl CursorCheck {
    pub(super) const fn server_cursor(&self) -> Cursor {
        self.server_cursor
    }

    /// Begins the check of a new connection. `newest` is the last message that the device has got, at `last` or before it.
    pub(super) fn connected(
        &mut self,
        server_cursor: Cursor,
        last: LastEntry,
        newest: Option<LastMessage>,
        server_time: Timestamp,
    ) {
        self.server_cursor = server_cursor;
        self.is_confirmed = false;
        // If the expired entries end exactly at the cursor, no gap follows. For a message one does, because the sync begins before it.
        self.may_have_expired = server_cursor.offset < last.cursor.offset
            && last.message.is_none()
            && newest.is_some_and(|message| server_time.millis_since(message.sent_at) >= INBOX_ENTRY_KEPT_MS);
    }

    /// Returns `true` before the first page if entries that the device lacks may have expired without a gap.
    pub(super) const fn may_hide_gap(&self) -> bool {
        self.may_have_expired && !self.is_confirmed
    }

    /// Records that the server has refused the cursor with this offset. Returns the cursor from which the device syncs instead.
    pub(super) fn start_over(&mut self, refused: Offset) -> Cursor {
        self.has_started_over = true;
        self.may_have_expired = false;
        if refused == self.server_cursor.offset { Cursor::default() } else { self.server_cursor }
    }

    /// Returns the cursor for a sync. It lies one entry earlier if the page has to bring the last message again.
    pub(super) fn sync_from(&self, last: LastEntry) -> Cursor {
        match self.unconfirmed_message(last) {
            Some(message) => Cursor { offset: Offset(last.cursor.offset.0 - 1), fingerprint: message.before },
            None => last.cursor,
        }
    }

    /// Takes the beginning of a page. Returns `false` if it shows that the server has another entry in the place of `last`.
    pub(super) fn confirm(&mut self, last: LastEntry, has_gap: bool, first: Option<&Entry>) -> bool {
        if !self.is_confirmed {
            self.was_unchecked = has_gap && last.cursor.offset > Offset::ZERO || self.may_have_expired;
        }
        // An entry that has expired is no sign of a restore.
        self.is_confirmed = self
            .unconfirmed_message(last)
            .is_none_or(|message| has_gap || first.is_some_and(|entry| message.is_entry(last.cursor, entry)));
        self.is_confirmed
    }

    /// Returns `true` if the server has accepted the cursor unchecked, because its entry was gone.
    pub(super) fn take_unchecked(&mut self) -> bool {
        !std::mem::take(&mut self.has_started_over) && self.was_unchecked
    }

    /// Returns the last entry if that is a message which the first page of this connection has to confirm.
    fn unconfirmed_message(&self, last: LastEntry) -> Option<LastMessage> {
        last.message.filter(|_| self.server_cursor.offset < last.cursor.offset && !self.is_confirmed)
    }
}
