//! The author of a message, as its event names it.

use iris_types::UserId;

use crate::conversation::{Author, Side};

/// Author of a message, as its event stores it. For a direct conversation it names both members, and `side` says which
/// of them is the author.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Authorship {
    Direct { lower: UserId, higher: UserId, side: Side },
    Group { author: UserId },
}

impl Authorship {
    #[must_use]
    pub fn author(&self) -> Author {
        match self {
            Self::Direct { side, .. } => Author::Side(*side),
            Self::Group { author } => Author::Member(author.clone()),
        }
    }

    /// Returns the user who wrote the message.
    #[must_use]
    pub const fn user(&self) -> &UserId {
        match self {
            Self::Direct { lower, higher, side } => side.of([lower, higher]),
            Self::Group { author } => author,
        }
    }
}
