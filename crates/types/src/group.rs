//! Groups: settings, members, and changes.

use bytes::{BufMut, Bytes};

use crate::{
    Body, BodyKind, ConversationId, GroupDescription, GroupTitle, KeyEventNumber, MessageId, Seq, Timestamp,
    UserId,
};

/// Role of a member in a group. A group with members has exactly one owner.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Role {
    Member = 1,
    Admin = 2,
    Owner = 3,
}

impl Role {
    #[must_use]
    pub const fn number(self) -> u8 {
        self as u8
    }

    #[must_use]
    pub const fn from_number(number: u8) -> Option<Self> {
        match number {
            1 => Some(Self::Member),
            2 => Some(Self::Admin),
            3 => Some(Self::Owner),
            _ => None,
        }
    }

    /// Returns the name of the role in JSON and in messages to users.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Member => "member",
            Self::Admin => "admin",
            Self::Owner => "owner",
        }
    }

    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        [Self::Member, Self::Admin, Self::Owner].into_iter().find(|role| role.name() == name)
    }
}

/// Reserved name that stands for all colleagues in the admissions of an open group. No user gets it.
pub const EVERYBODY: &str = "iris.everybody";

/// Settings of a group, as bits. Without any bit: only admins invite users, all members write, and new members see only
/// messages from after they joined.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Policy(u8);

impl Policy {
    /// Admins may make users members directly, without an invitation that the user has to accept.
    pub const ADMINS_ADD: Self = Self(1);
    /// All members may make users members directly, without an invitation that the user has to accept.
    pub const MEMBERS_ADD: Self = Self(2);
    /// All members may invite users, not only admins.
    pub const MEMBERS_INVITE: Self = Self(4);
    /// All members may change title and description, not only admins.
    pub const MEMBERS_DESCRIBE: Self = Self(8);
    /// Only admins write messages.
    pub const ONLY_ADMINS_WRITE: Self = Self(16);
    /// New members may read the messages that were written before they joined.
    pub const OPEN_HISTORY: Self = Self(32);
    /// Messages and reads of the group are linearizable: the server answers only after it has proved that it still owns
    /// the group.
    pub const CRITICAL: Self = Self(64);
    /// The bit of an open group. It is no setting, because a release that does not know it would clear it with each change
    /// of the policy. Only [`GroupChange::SetOpen`] sets it.
    const OPEN: u8 = 128;
    /// Each setting with its name in JSON and in messages to users.
    pub const NAMES: [(Self, &'static str); 7] = [
        (Self::ADMINS_ADD, "admins_add"),
        (Self::MEMBERS_ADD, "members_add"),
        (Self::MEMBERS_INVITE, "members_invite"),
        (Self::MEMBERS_DESCRIBE, "members_describe"),
        (Self::ONLY_ADMINS_WRITE, "only_admins_write"),
        (Self::OPEN_HISTORY, "open_history"),
        (Self::CRITICAL, "critical"),
    ];

    /// Returns the policy with these bits. `None` if a bit without a meaning is set.
    #[must_use]
    pub const fn from_bits(bits: u8) -> Option<Self> {
        if Self::from_known_bits(bits).0 == bits { Some(Self(bits)) } else { None }
    }

    /// Returns the policy with these bits, without those that are no setting.
    #[must_use]
    pub const fn from_known_bits(bits: u8) -> Self {
        Self(bits & !Self::OPEN)
    }

    /// Returns the bits of the settings.
    #[must_use]
    pub const fn bits(self) -> u8 {
        self.0 & !Self::OPEN
    }

    /// Returns `true` if every colleague may join the group, and read all of it.
    #[must_use]
    pub const fn is_open(self) -> bool {
        self.0 & Self::OPEN != 0
    }

    /// Returns these settings as those of an open or a closed group. An open group always has open history.
    #[doc(hidden)]
    #[must_use]
    pub const fn with_openness(self, is_open: bool) -> Self {
        Self(if is_open { self.0 | Self::OPEN | Self::OPEN_HISTORY.0 } else { self.bits() })
    }

    /// Reads the byte in which the server states a policy, and if its group is open.
    #[doc(hidden)]
    #[must_use]
    pub const fn from_byte(byte: u8) -> Self {
        Self(byte)
    }

    #[doc(hidden)]
    #[must_use]
    pub const fn to_byte(self) -> u8 {
        self.0
    }

    #[must_use]
    pub const fn with(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// Returns `true` if all bits of `other` are set in this policy.
    #[must_use]
    pub const fn allows(self, other: Self) -> bool {
        self.0 & other.0 == other.0
    }
}

/// A change of a group that a user requests. Once it is accepted, the server records it as a `Change`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum GroupChange {
    Invite(UserId),
    /// Makes a user a member immediately, without an invitation.
    Add(UserId),
    /// Ends the membership of another user, or withdraws an invitation.
    Remove(UserId),
    /// Accepts the invitation of the user who sends the request.
    Accept,
    /// Ends the membership of the user who sends the request, or declines an invitation.
    Leave,
    Rename(GroupTitle),
    Describe(GroupDescription),
    /// Gives a member a role. If the role is owner, the previous owner becomes an admin.
    SetRole(UserId, Role),
    /// Replaces the settings. An open group stays open, unless they lack open history.
    SetPolicy(Policy),
    /// Opens the group and its whole history to all colleagues, or closes it.
    SetOpen(bool),
    /// Opens the group only if its key log ends with this key event, in which the marker stands. A client that encrypts sends
    /// this for `SetOpen(true)`, because other devices drop the marker of a group that is still closed.
    OpenAfter(KeyEventNumber),
    /// Opens the history, also to the present members.
    ShareHistory,
    /// Asks to join an open group. The user then counts as invited until a member's device adds them.
    Join,
    /// Adds a user who has asked to join by the message `asked`. It does nothing if that request has ended, so that a device which
    /// is late brings nobody back.
    LetIn {
        user: UserId,
        asked: Seq,
    },
}

impl GroupChange {
    /// Returns `true` if servers know this change only from [`crate::Format::OPEN_GROUPS`] on.
    #[must_use]
    pub const fn is_of_open_groups(&self) -> bool {
        matches!(
            self,
            Self::SetOpen(_) | Self::OpenAfter(_) | Self::ShareHistory | Self::Join | Self::LetIn { .. }
        )
    }

    /// Returns `true` if this change opens the group to all colleagues.
    #[must_use]
    pub const fn opens(&self) -> bool {
        matches!(self, Self::SetOpen(true) | Self::OpenAfter(_))
    }
}

/// A change of a group. The server writes it as a message of the conversation, with the user who made it as the author.
/// It is a body of kind [`BodyKind::CHANGE`]:
///
/// ```text
/// 0  1  1 created, 2 invited, 3 added, 4 joined, 5 removed, 6 left, 7 renamed, 8 described, 9 role, 10 policy
/// 1     created, renamed: title; invited, added, removed: user; left: the new owner, or nothing;
///       described: description; role: role (1), user; policy: bits (1). Texts have no length: they end with the body
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    Created(GroupTitle),
    /// A user is invited. One who is also the author of this change has asked to join.
    Invited(UserId),
    Added(UserId),
    /// The author of this change has accepted an invitation, and is now a member.
    Joined,
    Removed(UserId),
    /// The author of this change has left the group, or declined an invitation. Contains the new owner if the owner has
    /// left and another member remains, otherwise `None`.
    Left(Option<UserId>),
    Renamed(GroupTitle),
    Described(GroupDescription),
    Role(Role, UserId),
    Policy(Policy),
}

/// Returns [`EVERYBODY`] as a name.
#[must_use]
pub fn everybody() -> UserId {
    UserId::new(EVERYBODY).unwrap_or_else(|error| unreachable!("a constant breaks a rule: {error}"))
}

/// Returns `true` for the names that stand for no user, and that no new user gets.
#[must_use]
pub fn is_reserved(user: &UserId) -> bool {
    [EVERYBODY, crate::hook::NOTICE_AUTHOR].contains(&user.as_str())
}

/// Error for a message body that is not a group change known to this version of Iris.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("not a change of a group that this version knows")]
pub struct InvalidChange;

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
        let mut bytes = Vec::new();
        let (kind, rest): (u8, &[u8]) = match self {
            Self::Created(title) => (1, title.as_bytes()),
            Self::Invited(user) => (2, user.as_bytes()),
            Self::Added(user) => (3, user.as_bytes()),
            Self::Joined => (4, &[]),
            Self::Removed(user) => (5, user.as_bytes()),
            Self::Left(heir) => (6, heir.as_ref().map_or(&[], |heir| heir.as_bytes())),
            Self::Renamed(title) => (7, title.as_bytes()),
            Self::Described(description) => (8, description.as_bytes()),
            Self::Role(_, user) => (9, user.as_bytes()),
            Self::Policy(_) => (10, &[]),
        };
        bytes.put_u8(kind);
        match self {
            Self::Role(role, _) => bytes.put_u8(role.number()),
            Self::Policy(policy) => bytes.put_u8(policy.to_byte()),
            _ => {}
        }
        bytes.put_slice(rest);
        Body::of_change(Bytes::from(bytes))
    }

    /// Reads a change from the body of a message.
    ///
    /// # Errors
    /// [`InvalidChange`] for other kinds of bodies, and for changes of later versions.
    pub fn from_body(body: &Body) -> Result<Self, InvalidChange> {
        if body.kind() != BodyKind::CHANGE {
            return Err(InvalidChange);
        }
        let (kind, rest) = body.bytes().split_first().ok_or(InvalidChange)?;
        let user = |bytes: &[u8]| UserId::from_bytes(bytes).map_err(|_| InvalidChange);
        let title = |bytes: &[u8]| GroupTitle::from_bytes(bytes).map_err(|_| InvalidChange);
        Ok(match (kind, rest) {
            (1, rest) => Self::Created(title(rest)?),
            (2, rest) => Self::Invited(user(rest)?),
            (3, rest) => Self::Added(user(rest)?),
            (4, []) => Self::Joined,
            (5, rest) => Self::Removed(user(rest)?),
            (6, []) => Self::Left(None),
            (6, rest) => Self::Left(Some(user(rest)?)),
            (7, rest) => Self::Renamed(title(rest)?),
            (8, rest) => Self::Described(GroupDescription::from_bytes(rest).map_err(|_| InvalidChange)?),
            (9, [role, rest @ ..]) => Self::Role(Role::from_number(*role).ok_or(InvalidChange)?, user(rest)?),
            (10, [bits]) => Self::Policy(Policy::from_byte(*bits)),
            _ => return Err(InvalidChange),
        })
    }
}

/// Request to create a group. The user who sends it becomes the owner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CreateGroup {
    /// Id that the device gives the request. The id of the group is derived from it, so a retry finds the group that
    /// the first attempt created.
    pub id: MessageId,
    pub title: GroupTitle,
    pub description: GroupDescription,
    pub policy: Policy,
    /// Initial members besides the creator. They become members immediately if `policy` lets admins or members add
    /// users. Otherwise they are invited.
    pub members: Vec<UserId>,
}

/// Request to change a group. The server records the change as a message in the group's conversation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChangeGroup {
    pub id: MessageId,
    pub group: ConversationId,
    pub change: GroupChange,
}

/// Title, settings and size of a group: the server's answer to a member or an invited user who asks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupSummary {
    pub group: ConversationId,
    pub title: GroupTitle,
    pub description: GroupDescription,
    pub policy: Policy,
    pub created_at: Timestamp,
    pub members: u32,
    pub invited: u32,
    /// Role that the user who asked has in the group. `None` if that user is only invited.
    pub role: Option<Role>,
    /// Seq of the last committed message.
    pub last_seq: Seq,
}

/// A member of a group, or an invited user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RosterItem {
    pub user: UserId,
    /// Role of the member. `None` for an invited user.
    pub role: Option<Role>,
    /// `seq` of the group change that made the user a member, or invited the user.
    pub since: Seq,
}

/// A page of a group's members and invited users, ascending by name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RosterPage {
    pub items: Vec<RosterItem>,
    pub more: bool,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn change_is_read_from_its_body_and_garbage_is_refused() -> Result<(), Box<dyn std::error::Error>> {
        let (bob, title) = (UserId::new("bob")?, GroupTitle::new("Tea 🍵")?);
        let description = GroupDescription::new("at five\nsharp")?;
        let changes = [
            Change::Created(title.clone()),
            Change::Invited(bob.clone()),
            Change::Added(bob.clone()),
            Change::Joined,
            Change::Removed(bob.clone()),
            Change::Left(None),
            Change::Left(Some(bob.clone())),
            Change::Renamed(title),
            Change::Described(description),
            Change::Described(GroupDescription::new("")?),
            Change::Role(Role::Admin, bob),
            Change::Policy(Policy::MEMBERS_INVITE.with(Policy::OPEN_HISTORY)),
        ];
        for change in changes {
            assert_eq!(Change::from_body(&change.to_body()), Ok(change));
        }
        for bad in [&[0][..], &[1], &[2, b' '], &[4, 1], &[9, 4, b'b'], &[10], &[11]] {
            let body = Body::of_change(Bytes::copy_from_slice(bad));
            assert_eq!(Change::from_body(&body), Err(InvalidChange), "{bad:?}");
        }
        let text = Body::new(BodyKind::TEXT, Bytes::from_static(b"\x04"))?;
        assert_eq!(Change::from_body(&text), Err(InvalidChange));
        Ok(())
    }

    #[test]
    fn change_of_the_policy_tells_that_the_group_is_open_but_its_settings_do_not() {
        let open = Policy::default().with_openness(true);
        let body = Body::of_change(Bytes::from_static(&[10, 128 | 32]));
        assert_eq!(Change::from_body(&body), Ok(Change::Policy(open)));
        assert_eq!(Policy::from_bits(open.bits()), Some(Policy::OPEN_HISTORY));
    }

    #[test]
    fn policies_and_roles_have_names() {
        for (policy, _) in Policy::NAMES {
            assert_eq!(Policy::from_bits(policy.bits()), Some(policy));
        }
        assert_eq!(Policy::from_bits(128), None);
        assert!(Policy::ADMINS_ADD.with(Policy::OPEN_HISTORY).allows(Policy::OPEN_HISTORY));
        assert!(!Policy::ADMINS_ADD.allows(Policy::MEMBERS_ADD));
        for role in [Role::Member, Role::Admin, Role::Owner] {
            assert_eq!(Role::from_number(role.number()), Some(role));
            assert_eq!(Role::from_name(role.name()), Some(role));
        }
    }
}
