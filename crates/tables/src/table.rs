//! The tables, and the time windows of their rows.

use iris_server_limits::{POINT_BLOCK_BYTES, SCAN_BLOCK_BYTES};
use iris_types::Timestamp;

const DAY_MS: u64 = 24 * 3_600_000; // layout

/// A table of a vnode.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Table {
    /// Messages, by conversation and `seq`. They do not expire, because inbox entries refer to
    /// them.
    Messages,
    /// Inbox entries, by user and offset. They expire with their time window.
    Inbox,
    /// Ids of messages that were accepted, by which a repeated message is recognised. They expire with their time
    /// window.
    MessageIds,
    /// State of users, such as their devices and cursors. It is read before each delivery to a user who is not in
    /// memory, so the much larger conversation lists have their own table.
    Users,
    /// State of conversations, and their members.
    Conversations,
    /// Pending work that survives a restart: forwards to other vnodes, and receipts to be sent.
    Pending,
    /// Key logs, by conversation and number. They do not expire, because a device may need any key event.
    KeyEvents,
    /// Device lists, prekeys, key backups and shared values, by user. No login and no message needs them.
    UserKeys,
    /// Conversation lists of users: for each conversation its last message, and the user's read marker and flags.
    ConversationLists,
    /// Uploaded files, by conversation, id and time. Their parts are in the file store.
    Files,
}

/// A time window: one or more days whose rows are merged and expire together. The value is the number of its first day,
/// counted from 1 January 1970, or 0 in tables without time windows.
///
/// All rows with the same key must have the same window, because the ages of runs are compared only within a window.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Window(pub u32);

impl Table {
    /// All tables, in the order of their stored numbers.
    pub const ALL: [Self; 10] = [
        Self::Messages,
        Self::Inbox,
        Self::MessageIds,
        Self::Users,
        Self::Conversations,
        Self::Pending,
        Self::KeyEvents,
        Self::UserKeys,
        Self::ConversationLists,
        Self::Files,
    ];

    /// Returns the table with this stored number, or `None` for a number that this version does not know.
    #[must_use]
    pub const fn from_number(number: u8) -> Option<Self> {
        match number {
            1 => Some(Self::Messages),
            2 => Some(Self::Inbox),
            3 => Some(Self::MessageIds),
            4 => Some(Self::Users),
            5 => Some(Self::Conversations),
            7 => Some(Self::Pending),
            9 => Some(Self::KeyEvents),
            10 => Some(Self::UserKeys),
            12 => Some(Self::ConversationLists),
            13 => Some(Self::Files),
            _ => None,
        }
    }

    /// Returns the number that identifies the table in manifests and runs. It is stored, so it must never change.
    #[must_use]
    pub const fn number(self) -> u8 {
        match self {
            Self::Messages => 1,
            Self::Inbox => 2,
            Self::MessageIds => 3,
            Self::Users => 4,
            Self::Conversations => 5,
            Self::Pending => 7,
            Self::KeyEvents => 9,
            Self::UserKeys => 10,
            Self::ConversationLists => 12,
            Self::Files => 13,
        }
    }

    /// Returns `true` if the table has time windows. In other tables all rows have [`Window`] 0.
    #[must_use]
    pub const fn is_windowed(self) -> bool {
        self.window_days().is_some()
    }

    /// Returns `true` if a new row replaces the former row of its key, and a row with an empty value removes the key.
    /// In other tables each key is written once.
    #[must_use]
    pub const fn is_replaced(self) -> bool {
        matches!(
            self,
            Self::Users
                | Self::Conversations
                | Self::Pending
                | Self::UserKeys
                | Self::ConversationLists
                | Self::Files
        )
    }

    /// Returns `true` if a row of this table with this value is a tombstone, which marks its key as removed.
    #[must_use]
    pub const fn is_removed(self, value: &[u8]) -> bool {
        value.is_empty() && self.is_replaced()
    }

    /// Returns `true` if the table's keys are usually looked up one by one, instead of being read in ranges. A memory
    /// table keeps a hash table of the keys of such a table.
    pub(crate) const fn is_looked_up(self) -> bool {
        matches!(
            self,
            Self::MessageIds | Self::Users | Self::Conversations | Self::UserKeys | Self::ConversationLists
        )
    }

    const fn window_days(self) -> Option<u32> {
        match self {
            Self::Messages | Self::KeyEvents => Some(30),
            Self::Inbox | Self::MessageIds => Some(1),
            Self::Users
            | Self::Conversations
            | Self::Pending
            | Self::UserKeys
            | Self::ConversationLists
            | Self::Files => None,
        }
    }

    /// Returns the size in bytes at which a block of rows of this table is complete. A larger row gets a block of its
    /// own.
    pub(crate) const fn block_bytes(self) -> usize {
        match self {
            Self::MessageIds
            | Self::Users
            | Self::Conversations
            | Self::UserKeys
            | Self::ConversationLists
            | Self::Files => POINT_BLOCK_BYTES,
            Self::Messages | Self::Inbox | Self::Pending | Self::KeyEvents => SCAN_BLOCK_BYTES,
        }
    }

    /// Returns the index of the table in arrays with one item per table.
    pub(crate) const fn place(self) -> usize {
        self as usize
    }

    /// Returns the time window of this table that contains a day. `day` is a window of a single day.
    #[must_use]
    pub const fn window(self, day: Window) -> Window {
        match self.window_days() {
            Some(days) => Window(day.0 - day.0 % days),
            None => Window(0),
        }
    }

    /// Returns the last day of a time window of this table.
    #[must_use]
    pub const fn last_day(self, window: Window) -> Window {
        match self.window_days() {
            Some(days) => Window(window.0.saturating_add(days - 1)),
            None => Window(u32::MAX),
        }
    }

    /// Returns `true` if `window` ended before the day before `today`, so that few further rows can be expected in it.
    /// Always `false` for a table without time windows.
    pub(crate) const fn is_over(self, window: Window, today: Window) -> bool {
        match self.window_days() {
            Some(days) => window.0.saturating_add(days) < today.0,
            None => false,
        }
    }
}

impl Window {
    /// Returns the window that consists of the day of `at`.
    #[must_use]
    pub const fn of(at: Timestamp) -> Self {
        let day = at.0 / DAY_MS;
        Self(if day > u32::MAX as u64 { u32::MAX } else { day as u32 })
    }

    /// Returns the first millisecond of the time window.
    #[must_use]
    pub const fn start(self) -> Timestamp {
        Timestamp(self.0 as u64 * DAY_MS)
    }
}
