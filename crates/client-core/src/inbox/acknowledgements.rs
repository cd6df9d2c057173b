//! Decides when the device acknowledges its stored entries.
//!
//! A separate acknowledgement costs as much as a message, so it is delayed briefly to cover several pushes.

use iris_types::limits::{ACKNOWLEDGE_DELAY_MS, PUSH_WINDOW_BYTES_MAX, PUSH_WINDOW_ENTRIES_MAX};
use iris_types::{InboxItem, Monotonic, Offset};

/// Assumed size in bytes of an inbox entry that is not a message.
const SMALL_ENTRY_BYTES: usize = 64;

/// What the server has been told on this connection, and what it has yet to be told. Offsets are local ones.
#[derive(Debug)]
pub(super) struct Acknowledgements {
    /// Offset up to which the device has acknowledged the inbox.
    pub(super) up_to: Offset,
    /// Approximate size in bytes of the entries received since then.
    waiting_bytes: usize,
    /// Time since which stored entries wait for their acknowledgement. `None` if none is waiting.
    waiting_since: Option<Monotonic>,
}

impl Acknowledgements {
    pub(super) const fn new(up_to: Offset) -> Self {
        Self { up_to, waiting_bytes: 0, waiting_since: None }
    }

    pub(super) fn received(&mut self, item: &InboxItem) {
        self.waiting_bytes += match item {
            InboxItem::Message(message) => message.body.bytes().len(),
            _ => SMALL_ENTRY_BYTES,
        };
    }

    /// Returns the time at which the delay ends, `None` if no acknowledgement is waiting.
    pub(super) fn deadline(&self) -> Option<Monotonic> {
        self.waiting_since.map(|since| since.plus_millis(ACKNOWLEDGE_DELAY_MS))
    }

    /// Returns `true` if the entries up to `stored` are to be acknowledged now, and records that. They do not wait if
    /// `is_urgent` is set, or if they fill a quarter of the push window.
    pub(super) fn take_due(&mut self, stored: Offset, now: Monotonic, is_urgent: bool) -> bool {
        if stored <= self.up_to {
            self.withhold();
            return false;
        }
        let since = *self.waiting_since.get_or_insert(now);
        let is_much = self.waiting_bytes >= PUSH_WINDOW_BYTES_MAX / 4
            || stored.0 - self.up_to.0 >= PUSH_WINDOW_ENTRIES_MAX as u64 / 4;
        let is_late = now >= since.plus_millis(ACKNOWLEDGE_DELAY_MS);
        let is_due = is_urgent || is_much || is_late;
        if is_due {
            *self = Self::new(stored);
        }
        is_due
    }

    /// Ends the delay without an acknowledgement, so that no timer runs for one that may not be sent.
    pub(super) const fn withhold(&mut self) {
        self.waiting_since = None;
    }
}
