//! Formats of the stored data.

use std::fmt;

/// Version of all that the nodes of a deployment store and send to each other.
///
/// A program reads every format up to [`Self::NEWEST`] at all times. It writes only the format that the register `cell`
/// names, so that the release before can use the data until the upgrade is finished. The rules for a new format are in
/// `docs/internals/formats.md`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Format(pub u16);

impl Format {
    /// The format of release 0.2.
    pub const FIRST: Self = Self(1);
    /// Accounts have derived passwords, and wraps of the recovery key.
    pub const WRAPS: Self = Self(2);
    /// Several authors may use one message id in a conversation.
    pub const AUTHOR_IDS: Self = Self(2);
    /// An account may have an invitation key, and the server may hold the secret of one.
    pub const INVITATION_KEYS: Self = Self(2);
    /// A revoked device has the cause of its revocation.
    pub const REVOCATION_CAUSES: Self = Self(2);
    /// Display names can be changed.
    pub const NAME_CHANGES: Self = Self(2);
    /// The user handle of a new passkey is encrypted.
    pub const PASSKEY_HANDLES: Self = Self(2);
    /// Accounts may be bots with API keys, or be managed by a bot.
    pub const BOTS: Self = Self(2);
    /// The master key and the data key can be rotated.
    pub const KEY_ROTATION: Self = Self(2);
    /// Registers have the names of removed nodes, and the certificate that a cluster has got for its clients.
    pub const CLUSTER_CERTIFICATES: Self = Self(2);
    /// Conversations have files.
    pub const FILES: Self = Self(2);
    /// Messages have attributes, and can be removed.
    pub const ATTRIBUTES: Self = Self(2);
    /// Cells record what they get from each other, so that one can be restored from a backup.
    pub const REJOINS: Self = Self(2);
    /// Each cell has a user directory, an audit log and a copy of the settings, and weights place new users.
    pub const CELL_DIRECTORIES: Self = Self(2);
    /// An account may be connected to a provider of single sign-on.
    pub const SIGN_ON: Self = Self(2);
    /// Nodes reach other regions through gateways.
    pub const GATEWAYS: Self = Self(2);
    /// Groups have webhooks, which post notices.
    pub const HOOKS: Self = Self(2);
    /// A block also keeps the blocked user from putting the blocker into a group, and its row has the blocked user's name.
    pub const GROUP_BLOCKS: Self = Self(3);
    /// Authors take back their messages where they may not write.
    pub const TAKE_BACK: Self = Self(3);
    /// A conversation has floors, below which new identities remove nothing.
    pub const FLOORS: Self = Self(3);
    /// The register `cell` tells that its installation has begun with this format, and may hold first keys by default.
    pub const HELD_KEY_DEFAULTS: Self = Self(3);
    /// A user's keys have the time of the last identity reset, before which the user gives no receipts.
    pub const RESET_TIMES: Self = Self(3);
    /// Notices have a structure and a longer text, and a webhook has its last refusal.
    pub const NOTICE_STRUCTURES: Self = Self(3);
    /// A message can mention all members of its group.
    pub const MENTIONS_OF_ALL: Self = Self(3);
    /// A mute may have an end, and a conversation may be marked as unread.
    pub const LATER_FLAGS: Self = Self(3);
    /// Users have quiet hours.
    pub const QUIET_HOURS: Self = Self(3);
    /// Groups can be open, and accounts tell who is a colleague.
    pub const OPEN_GROUPS: Self = Self(3);
    /// Conversations have pinned messages.
    pub const PINS: Self = Self(3);
    /// Users and groups have pictures.
    pub const PICTURES: Self = Self(3);
    /// The newest format that this program knows. New data begin with it.
    pub const NEWEST: Self = Self(3);
    /// The newest format that a release has written. It and all earlier ones never change.
    pub const RELEASED: Self = Self(2);

    /// Returns all formats that this program knows, oldest first.
    pub fn all() -> impl Iterator<Item = Self> {
        (Self::FIRST.0..=Self::NEWEST.0).map(Self)
    }
}

impl fmt::Display for Format {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}
