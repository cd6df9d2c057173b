//! Presence, typing, and privacy settings.

use crate::{ConversationId, Timestamp, UserId};

/// Setting of a user that says who may see this user's presence.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Audience {
    Everybody = 0,
    /// Only the user's contacts: members of a common group, and users with whom messages were exchanged in both
    /// directions.
    #[default]
    Contacts = 1,
    Nobody = 2,
}

impl Audience {
    #[must_use]
    pub const fn number(self) -> u8 {
        self as u8
    }

    #[must_use]
    pub const fn from_number(number: u8) -> Option<Self> {
        match number {
            0 => Some(Self::Everybody),
            1 => Some(Self::Contacts),
            2 => Some(Self::Nobody),
            _ => None,
        }
    }

    /// Returns the name of the audience in JSON and in messages to users.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Everybody => "everybody",
            Self::Contacts => "contacts",
            Self::Nobody => "nobody",
        }
    }

    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        [Self::Everybody, Self::Contacts, Self::Nobody].into_iter().find(|one| one.name() == name)
    }
}

/// Privacy settings of a user. They are reciprocal: a user who hides read receipts, presence or typing does not see
/// those of other users either.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Settings {
    pub read_receipts: bool,
    /// Users who may see if the user is online, and when the user was last online.
    pub last_seen: Audience,
    pub typing: bool,
}

impl Default for Settings {
    fn default() -> Self {
        Self { read_receipts: true, last_seen: Audience::default(), typing: true }
    }
}

/// A change of a user's settings. Fields that are `None` stay as they are.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SettingsChange {
    pub read_receipts: Option<bool>,
    pub last_seen: Option<Audience>,
    pub typing: Option<bool>,
}

impl SettingsChange {
    #[must_use]
    pub fn applied_to(self, settings: Settings) -> Settings {
        Settings {
            read_receipts: self.read_receipts.unwrap_or(settings.read_receipts),
            last_seen: self.last_seen.unwrap_or(settings.last_seen),
            typing: self.typing.unwrap_or(settings.typing),
        }
    }
}

/// A user whose presence is requested, and the conversation that makes this user a contact of the requester. The server
/// checks that conversation before it shows the presence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PresenceTarget {
    pub user: UserId,
    /// Group of which both `user` and the requester are members. `None` if their direct conversation makes them
    /// contacts.
    pub group: Option<ConversationId>,
}

/// Presence of one user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Presence {
    pub user: UserId,
    pub state: PresenceState,
}

/// Presence of a user as another user sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum PresenceState {
    /// The presence is not shown: the users are not contacts, one of them hides presence or has blocked the other, the
    /// user was never online, or the user's region cannot be reached.
    Hidden,
    Online,
    /// The user is offline, and was last online at this time, with a precision of
    /// [`crate::limits::LAST_SEEN_INTERVAL_MS`].
    LastSeen(Timestamp),
}

/// Notice that a user has started or stopped writing. It is never stored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Typing {
    pub conversation: ConversationId,
    pub user: UserId,
    pub on: bool,
}
