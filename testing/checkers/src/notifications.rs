//! Inbox entries that are not messages, and the requests that cause them.

use serde::{Deserialize, Serialize};

use crate::record::{Conversation, User};

/// Contents of an inbox entry that is not a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(tag = "notice", rename_all = "snake_case")]
pub enum Notification {
    Receipt { conversation: Conversation, user: User, delivered: u64, read: u64 },
    GroupReceipt { group: Conversation, seq: u64, delivered: u32, read: u32, members: u32 },
    State { conversation: Conversation, read: u64, unread: u64, flags: u8 },
    Settings(PrivacySettings),
    Keys,
    QueuedResult,
}

/// Privacy settings of a user.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct PrivacySettings {
    pub read_receipts: bool,
    /// Number of the audience that may see when the user was last online: see [`iris_types::Audience::number`].
    pub last_seen: u8,
    pub typing: bool,
}

/// A request that changes a user's own state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(tag = "wish", rename_all = "snake_case")]
pub enum RequestKind {
    MarkRead {
        conversation: Conversation,
        up_to: u64,
    },
    Flags {
        conversation: Conversation,
        mask: u8,
        values: u8,
    },
    Block {
        user: User,
        on: bool,
    },
    /// A change of the privacy settings. A setting that is `None` keeps its value.
    Settings {
        read_receipts: Option<bool>,
        last_seen: Option<u8>,
        typing: Option<bool>,
    },
    /// Replaces the list of users whose presence the connection watches. The users follow as
    /// [`Fact::Watching`](crate::Fact::Watching).
    Watch,
}

impl Default for PrivacySettings {
    fn default() -> Self {
        let settings = iris_types::Settings::default();
        Self {
            read_receipts: settings.read_receipts,
            last_seen: settings.last_seen.number(),
            typing: settings.typing,
        }
    }
}
