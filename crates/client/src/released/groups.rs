//! The changes of groups, as released.

use iris_types::{
    Body, ConversationId, GroupDescription, GroupTitle, InvalidChange, MessageId, Policy, Role, UserId,
};

use crate::mirror::mirror;

mirror! {
    /// A change of a group that a user requests. Once it is accepted, the server records it as a [`Change`].
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum GroupChange {
        Invite(user: UserId),
        /// Makes a user a member immediately, without an invitation.
        Add(user: UserId),
        /// Ends the membership of another user, or withdraws an invitation.
        Remove(user: UserId),
        /// Accepts the invitation of the user who sends the request.
        Accept,
        /// Ends the membership of the user who sends the request, or declines an invitation.
        Leave,
        Rename(title: GroupTitle),
        Describe(description: GroupDescription),
        /// Gives a member a role. If the role is owner, the previous owner becomes an admin.
        SetRole(user: UserId, role: Role),
        SetPolicy(policy: Policy),
    },
    into iris_types::GroupChange;
    try_from iris_types::GroupChange;
}

mirror! {
    /// A change of a group. The server writes it as a message of the conversation, with the user who made it
    /// as the author.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Change {
        Created(title: GroupTitle),
        Invited(user: UserId),
        Added(user: UserId),
        /// The author of this change has accepted an invitation, and is now a member.
        Joined,
        Removed(user: UserId),
        /// The author of this change has left the group, or declined an invitation. Contains the new owner if
        /// the owner has left and another member remains, otherwise `None`.
        Left(heir: Option<UserId>),
        Renamed(title: GroupTitle),
        Described(description: GroupDescription),
        Role(role: Role, user: UserId),
        Policy(policy: Policy),
    },
    into iris_types::Change;
    try_from iris_types::Change;
}

impl Change {
    /// Returns the name that this kind of change has in JSON, for example `invited`.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Created(_) => "created",
            Self::Invited(_) => "invited",
            Self::Added(_) => "added",
            Self::Joined => "joined",
            Self::Removed(_) => "removed",
            Self::Left(_) => "left",
            Self::Renamed(_) => "renamed",
            Self::Described(_) => "described",
            Self::Role(..) => "role",
            Self::Policy(_) => "policy",
        }
    }

    /// Returns the change as the body of a message.
    #[must_use]
    pub fn to_body(&self) -> Body {
        iris_types::Change::from(self.clone()).to_body()
    }

    /// Reads a change from the body of a message. Unknown bits of a policy are ignored.
    ///
    /// # Errors
    /// The body is of another kind, or has a change that this type lacks.
    pub fn from_body(body: &Body) -> Result<Self, InvalidChange> {
        iris_types::Change::from_body(body)?.try_into().map_err(|_| InvalidChange)
    }
}

/// Request to change a group.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ChangeGroup {
    pub id: MessageId,
    pub group: ConversationId,
    pub change: GroupChange,
}

impl ChangeGroup {
    pub(super) fn of(iris_types::ChangeGroup { id, group, change }: iris_types::ChangeGroup) -> Option<Self> {
        Some(Self { id, group, change: change.try_into().ok()? })
    }
}

impl From<ChangeGroup> for iris_types::ChangeGroup {
    fn from(ChangeGroup { id, group, change }: ChangeGroup) -> Self {
        Self { id, group, change: change.into() }
    }
}
