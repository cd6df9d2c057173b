//! Ids of conversations, and the ways to name them.

use std::fmt;

use sha2::{Digest, Sha256};

use crate::{GroupTitle, MessageId, UserId};

/// Id of a conversation: 16 bytes, the same for all members. It is opaque to clients.
///
/// The id of a direct conversation is a hash of its two members' names, so nobody has to create the conversation first.
/// To detect hash collisions, the conversation's stored state contains both names, and every decision compares them
/// with the names in the request.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ConversationId(pub [u8; 16]);

impl ConversationId {
    /// Returns the id of the direct conversation between two users, in either order. Both may be the same user.
    #[must_use]
    pub fn direct(one: &UserId, other: &UserId) -> Self {
        let (lower, higher) = if one <= other { (one, other) } else { (other, one) };
        let mut hash = Sha256::new();
        hash.update(b"iris direct conversation 1\0");
        hash.update(lower.as_bytes());
        // The zero byte separates the names. Names contain none, so different pairs of names give different inputs.
        hash.update(b"\0");
        hash.update(higher.as_bytes());
        Self::of(hash)
    }

    /// Returns the id of a new group: a hash of its creator's name and of `request`, the id of the request to create
    /// it. Retries therefore get the same group, and nobody can choose the id of another conversation.
    #[must_use]
    pub fn group(creator: &UserId, request: MessageId) -> Self {
        let mut hash = Sha256::new();
        hash.update(b"iris group 1\0");
        hash.update(creator.as_bytes());
        hash.update(b"\0");
        hash.update(request.to_bytes());
        Self::of(hash)
    }

    /// Parses 32 hexadecimal digits, as [`fmt::Display`] writes them, in upper or lower case.
    ///
    /// # Errors
    /// [`InvalidConversationId`] for anything else.
    pub fn parse(text: &str) -> Result<Self, InvalidConversationId> {
        if text.len() != 32 || !text.bytes().all(|byte| byte.is_ascii_hexdigit()) {
            return Err(InvalidConversationId);
        }
        let number = u128::from_str_radix(text, 16).map_err(|_| InvalidConversationId)?;
        Ok(Self(number.to_be_bytes()))
    }

    fn of(hash: Sha256) -> Self {
        let digest = hash.finalize();
        let mut id = [0; 16];
        id.copy_from_slice(&digest[..16]);
        Self(id)
    }
}

/// Error for a text that cannot be parsed as a conversation id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a conversation is named by 32 hexadecimal digits")]
pub struct InvalidConversationId;

/// The conversation to which a request refers: a direct conversation, named by the other user, or a group.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Target {
    /// The direct conversation with a user.
    User(UserId),
    Group(ConversationId),
}

impl Target {
    /// Returns the id of the conversation that this target names in a request of `user`.
    #[must_use]
    pub fn conversation(&self, user: &UserId) -> ConversationId {
        match self {
            Self::User(other) => ConversationId::direct(user, other),
            Self::Group(group) => *group,
        }
    }
}

impl From<UserId> for Target {
    fn from(user: UserId) -> Self {
        Self::User(user)
    }
}

impl From<&UserId> for Target {
    fn from(user: &UserId) -> Self {
        Self::User(user.clone())
    }
}

impl From<ConversationId> for Target {
    fn from(group: ConversationId) -> Self {
        Self::Group(group)
    }
}

/// Writes the name of the other member, or the id of the group.
impl fmt::Display for Target {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::User(user) => user.fmt(f),
            Self::Group(group) => group.fmt(f),
        }
    }
}

/// Name under which a member sees a conversation: the other user's name, or the title of the group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ConversationTitle {
    /// The other member of a direct conversation. Users who write to themselves see their own name.
    User(UserId),
    Group(GroupTitle),
}

impl ConversationTitle {
    /// Returns the other member of a direct conversation, `None` for a group.
    #[must_use]
    pub const fn user(&self) -> Option<&UserId> {
        match self {
            Self::User(user) => Some(user),
            Self::Group(_) => None,
        }
    }

    /// Returns the target with which a request names this conversation.
    #[must_use]
    pub fn target(&self, conversation: ConversationId) -> Target {
        match self {
            Self::User(user) => Target::User(user.clone()),
            Self::Group(_) => Target::Group(conversation),
        }
    }
}

impl From<UserId> for ConversationTitle {
    fn from(user: UserId) -> Self {
        Self::User(user)
    }
}

impl fmt::Display for ConversationId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|byte| write!(f, "{byte:02x}"))
    }
}

impl fmt::Debug for ConversationId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "ConversationId({self})")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_members_get_the_same_conversation_id() -> Result<(), crate::InvalidName> {
        let (alice, bob, carol) = (UserId::new("alice")?, UserId::new("bob")?, UserId::new("carol")?);
        let id = ConversationId::direct(&alice, &bob);
        assert_eq!(id, ConversationId::direct(&bob, &alice));
        assert_ne!(id, ConversationId::direct(&alice, &carol));
        // Data on disk depends on this value, so it must never change.
        assert_eq!(id.to_string(), "9fa70dd4b86b2e8a3e826a24b37dee78");
        Ok(())
    }

    #[test]
    fn conversation_id_is_parsed_from_its_text() {
        let id = ConversationId([0x0a, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 0xff]);
        assert_eq!(ConversationId::parse(&id.to_string()), Ok(id));
        assert_eq!(ConversationId::parse(&id.to_string().to_uppercase()), Ok(id));
        for wrong in ["", "0a", &"g".repeat(32), &format!("+{}", "0".repeat(31)), &"0".repeat(33)] {
            assert_eq!(ConversationId::parse(wrong), Err(InvalidConversationId), "{wrong}");
        }
    }
}
