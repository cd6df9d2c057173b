//! Changes of groups, as recorded messages contain them. The checkers compute the state of a group from them.

use iris_types::{Body, Change};
use serde::{Deserialize, Serialize};

use crate::record::User;
use crate::recording::Recording;

/// A change of a group, as the checkers see it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum GroupChange {
    Created,
    Invited {
        user: User,
    },
    Added {
        user: User,
    },
    Joined,
    Removed {
        user: User,
    },
    Left {
        #[serde(rename = "heir")]
        successor: Option<User>,
    },
    /// The group got a new title or description. The checkers need no details.
    Described,
    Role {
        user: User,
        role: u8,
    },
    Policy {
        bits: u8,
    },
}

impl GroupChange {
    /// Returns the change of a group that a message contains, or `None` if it is another message.
    pub(crate) fn of(body: &Body, recording: &mut Recording) -> Option<Self> {
        Some(match Change::from_body(body).ok()? {
            Change::Created(_) => Self::Created,
            Change::Invited(user) => Self::Invited { user: recording.user(&user) },
            Change::Added(user) => Self::Added { user: recording.user(&user) },
            Change::Joined => Self::Joined,
            Change::Removed(user) => Self::Removed { user: recording.user(&user) },
            Change::Left(heir) => Self::Left { successor: heir.map(|heir| recording.user(&heir)) },
            Change::Renamed(_) | Change::Described(_) => Self::Described,
            Change::Role(role, user) => Self::Role { user: recording.user(&user), role: role.number() },
            Change::Policy(policy) => Self::Policy { bits: policy.bits() },
        })
    }
}
