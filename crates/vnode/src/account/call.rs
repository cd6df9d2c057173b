//! Calls about an account.
//!
//! A call may be decided twice, because it is sent again when its vnode gets another owner. The second decision grants
//! and withdraws nothing that the first has not.

use bytes::Bytes;
use iris_types::files::StoredFile;
use iris_types::{CellId, ConversationId, DeviceId, DeviceLabel, Format, MessageId, Timestamp, UserId};

use super::audit::{AuditEntry, AuditId};
use super::bot::{BotCall, ERASURE_BY_BOTS, ManagerCall};
use super::cell_call::CellCall;
use super::colleague::ColleagueCall;
use super::directory::DirectoryEntry;
use super::files::{FileCall, FileCursor, ListedFile};
use super::groups::GroupCursor;
use super::notifications::NotificationCall;
use super::organisation::{HandleKey, Setting};
use super::recovery::RecoveryChange;
use super::role::Role;
use super::sign_on::PROVIDER_NAMES;
use super::sign_on_call::SignOnCall;
use super::state::{Credential, DisplayName, LinkMaker, PASSKEY_LABELS, Passkey, PasswordHash, SecretHash};
use super::token_session::{PresentedToken, UNLOCK_ONLY};
use crate::hooks::HookCall;
use crate::picture::PictureCall;
use crate::stored_hook::TENURES;

/// A call about one user's account, from an operator or from the HTTP API of an edge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AccountCall {
    /// Creates the account with an invitation link, or replaces the link of an account that has no credentials. Without
    /// `name`, the display name stays as it is.
    Invite { name: Option<DisplayName>, link: SecretHash },
    /// Gives an existing account a recovery link. Credentials and sessions stay valid until it is used.
    Recover { link: SecretHash, maker: Option<LinkMaker> },
    /// Gives the invitation link with this secret its public key. It is ignored if the user has a device list.
    SetInvitationKey { link: SecretHash, invitation: Bytes },
    /// Makes the invitation link with this secret valid for its full time again, even if it has expired.
    ExtendLink { link: SecretHash, maker: Option<LinkMaker> },
    /// Refuses all sign-ins and tokens of the user, ends all sessions, and removes the link.
    Suspend,
    /// Lifts a suspension. The credentials work again, but no earlier session, token or link does.
    Resume,
    /// Checks a link without using it.
    ReadLink { link: SecretHash },
    /// Uses a link: replaces all credentials by `credential`, and all sessions by `session`.
    UseLink { link: SecretHash, credential: Credential, session: NewSession },
    /// Reads the credentials, so that the edge can check a password or signature.
    ReadCredentials,
    /// Begins a session after the edge has checked one of the credentials that were set at `credentials_at`.
    /// `challenge` is the date of the challenge that a passkey has signed, `None` for a password.
    SignIn { credentials_at: Timestamp, challenge: Option<Timestamp>, session: NewSession },
    /// Asks for the right to issue a token to the session with this secret. `device` is the name that the caller
    /// believes to have, by which it learns of its revocation.
    Renew { secret: SecretHash, device: Option<DeviceId> },
    /// Ends the session with this secret, and removes its device.
    SignOut { secret: SecretHash },
    /// Checks that a session with this secret exists, for a request that only reads.
    CheckSession { secret: SecretHash },
    /// Gives the fresh session with this secret a code that lets another device sign in. It replaces an earlier code.
    OfferCode { secret: SecretHash, code: SecretHash },
    /// Uses a code to begin a session. The name of a registered device is refused, so that a new device cannot hide
    /// behind it, unless the edge has seen proof that it is the same device (`is_own_name`).
    UseCode { code: SecretHash, session: NewSession, is_own_name: bool },
    /// Reads what other users may know of this one.
    ReadProfile,
    /// Changes the display name.
    Rename { name: DisplayName },
    /// Changes the display name for the session with this secret.
    RenameSelf { secret: SecretHash, name: DisplayName },
    /// Refuses with [`super::AccountRefusal::Suspended`] if the account is suspended and has this device.
    CheckSuspension { device: DeviceId },
    /// Signs in through a provider, or changes or checks the connection to one.
    SignOn(SignOnCall),
    /// Changes or reads subscriptions to notifications.
    Notifications(NotificationCall),
    /// Adds an entry to the user directory of format 1, or replaces it. The call is for [`super::DIRECTORY_HOME`].
    List { entry: DirectoryEntry },
    /// Reads a page of that directory, ascending by user. The call is for [`super::DIRECTORY_HOME`].
    ReadDirectory { after: Option<UserId> },
    /// An operator's `call` that an edge makes for a user whose `role` and fresh session it has just read.
    /// [`super::permit`] has the rules.
    ///
    /// An owner stays an owner unless `confirmed_after` is the account's `changed_at`. The edge reads that date, then
    /// makes [`Self::ConfirmOwner`] for the caller, and then this call. So of owners who remove each other, one remains.
    OnBehalf { role: Role, confirmed_after: Option<Timestamp>, call: Box<AccountCall> },
    /// Reads the role of the user, and for how long the session with this secret is fresh.
    ReadRights { secret: SecretHash },
    /// Lists the devices that have a session, for the session with this secret.
    ReadSessions { secret: SecretHash },
    /// Checks that the session with this secret is an owner's, and advances the account's `changed_at`.
    ConfirmOwner { secret: SecretHash },
    /// Makes the session with this secret fresh. The other fields are those of [`Self::SignIn`].
    Reauthenticate { secret: SecretHash, credentials_at: Timestamp, challenge: Option<Timestamp> },
    /// Changes the credentials for the fresh session with this secret.
    ChangeCredentials { secret: SecretHash, change: CredentialChange },
    /// Replaces the hash of a password, which the edge has just checked, by that of its sign-in secret.
    ConvertPassword { from: PasswordHash, to: PasswordHash },
    /// Reads the wraps, so that the edge can return that of a credential which it has checked.
    ReadRecovery,
    /// Changes the wraps for the fresh session with this secret.
    ChangeRecovery { secret: SecretHash, change: RecoveryChange },
    /// Creates an account with an invitation link, unless the name has ever had an account, a device or a message.
    Create { name: DisplayName, role: Role, link: SecretHash, maker: Option<LinkMaker> },
    /// Checks that a link which this user has made at `access_at` may still open an account that has `role`.
    CheckLinkMaker { access_at: Timestamp, role: Role },
    /// Does the same as [`Self::Invite`], and sets the role.
    InviteWithRole { name: Option<DisplayName>, role: Role, link: SecretHash },
    /// Sets the role. A user who becomes an owner loses the link.
    SetRole { role: Role },
    /// Reads what administrators may know of the user.
    ReadSummary,
    /// Revokes a device for ever, as lost.
    RevokeDevice { device: DeviceId },
    /// Revokes a device for ever that is only no longer used.
    RetireDevice { device: DeviceId },
    /// Ends all sessions, and revokes all tokens.
    RevokeTokens,
    /// Lists the groups in one page of the user's conversations.
    ListGroups { after: Option<ConversationId> },
    /// Leaves a group or declines its invitation. `id` is that of the message which tells the members.
    LeaveGroup { group: ConversationId, id: MessageId },
    /// Lists some groups of one vnode. The call may be addressed to any user.
    ScanGroups { from: GroupCursor },
    /// Lists some files of one vnode of this cell. The call may be addressed to any user.
    ScanFiles { from: FileCursor },
    /// Removes the row of a file that the user has uploaded, if its message is gone or has not come in time. `other` is
    /// that of [`ListedFile`].
    CollectFile { stored: StoredFile, other: Option<UserId> },
    /// Does the same as [`Self::ScanFiles`], and returns the whole rows.
    ScanFileRows { from: FileCursor },
    /// Checks or changes a file of this cell. The call may be addressed to any user.
    File { file: ListedFile, call: FileCall },
    /// Reads a group, with the members behind `after`. The call may be addressed to any user.
    ReadGroup { group: ConversationId, after: Option<UserId> },
    /// Leaves a group of which the user is the owner, and makes its member `successor` the owner.
    HandOverGroup { group: ConversationId, id: MessageId, successor: UserId },
    /// Posts a notice to a group, if it has the webhook. The call may be addressed to any user.
    PostNotice { post: crate::hooks::Post },
    /// Reads the organisation's settings. The call is for [`super::DIRECTORY_HOME`].
    ReadSettings,
    /// Sets or removes some of the organisation's settings in one commit. The call is for [`super::DIRECTORY_HOME`].
    ChangeSettings { changes: Vec<Setting> },
    /// Stores a key for the user handles of passkeys among the settings. The call is for [`super::DIRECTORY_HOME`].
    AddHandleKey { key: HandleKey },
    /// Erases a suspended user, if the account has not changed for 30 days or the call `is_urgent`.
    Erase { is_urgent: bool },
    /// Removes an entry from the user directory of format 1. The call is for [`super::DIRECTORY_HOME`].
    Unlist { user: UserId },
    /// Records in the direct conversation with `other` that the user is suspended: see [`crate::recipients`].
    MarkSuspended { other: UserId },
    /// Does the same as [`CellCall::Record`] in format 1. The call is for [`super::DIRECTORY_HOME`].
    Record { entry: AuditEntry },
    /// Does the same as [`CellCall::ReadAudit`] in format 1. The call is for [`super::DIRECTORY_HOME`].
    ReadAudit { before: Option<AuditId> },
    /// Writes the user's present names into the user directory of the user's home. It needs no role, because it stores only
    /// what the account says.
    UpdateListing,
    /// Makes `call` in `cell`, or in the cell that gets it if that is `None`.
    InCell { cell: Option<CellId>, call: CellCall },
    /// Changes or checks a bot's API keys, or the management of a user.
    Bot(BotCall),
    /// A `call` that an edge makes for `bot`, whose API key it has just checked.
    AsManager { bot: UserId, call: ManagerCall },
    /// Makes [`CellCall::Index`] for this user in the user's home, so that a restore loses no row without its account.
    Index { manager: Option<UserId> },
    /// Reads the rights of a token's holder. With `session_for`, that device gets a token session, or keeps it for longer.
    UseToken { token: PresentedToken, session_for: Option<DeviceId> },
    /// Reads or changes the webhooks of a group. The call may be addressed to any user.
    Hooks(HookCall),
    /// Lists the groups in one page of the user's conversations, also those that the user has left.
    ListGroupsEver { after: Option<ConversationId> },
    /// Reads if the user is still with the organisation.
    ReadStanding,
    /// Reads or decides if the user is a colleague.
    Colleague(ColleagueCall),
    /// Reads an open group, and the user's relation to it.
    ReadOpenGroup { group: ConversationId },
    /// Asks to join an open group for a colleague who has never been in it. `id` is that of the message which tells the members.
    JoinDefaultGroup { group: ConversationId, id: MessageId },
    /// Reads or changes the user's picture. The edge has checked who asks.
    Picture(PictureCall),
    /// Reads or changes the picture of a group as this user.
    GroupPicture { group: ConversationId, call: PictureCall },
}

/// A user's change of the own credentials.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CredentialChange {
    /// Sets or replaces the password, and ends all other sessions.
    SetPassword(PasswordHash),
    /// Does the same with the hash of a sign-in secret. The password's wrap is replaced by `wrap`, which may be empty.
    SetDerivedPassword {
        hash: PasswordHash,
        wrap: Bytes,
    },
    /// Does the same for a password that will not sign in. If it is the account's first, no session ends.
    SetUnlockPassword {
        hash: PasswordHash,
        wrap: Bytes,
    },
    AddPasskey(Passkey),
    /// Removes the passkey with this id, unless it is the only way to sign in.
    RemovePasskey(Bytes),
    LabelPasskey {
        id: Bytes,
        label: DeviceLabel,
    },
}

/// A session that a sign-in asks for. The fields are those of [`super::Session`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewSession {
    pub device: DeviceId,
    pub secret: SecretHash,
    pub token: [u8; 16],
}

impl AccountCall {
    /// Returns the first format in which this call exists. Workers refuse it before, because other cores may not know it.
    #[must_use]
    pub fn format(&self) -> Format {
        match self {
            Self::OnBehalf { call, .. } => call.format(),
            Self::SetInvitationKey { .. } | Self::ExtendLink { .. } => Format::INVITATION_KEYS,
            Self::ConvertPassword { .. }
            | Self::ReadRecovery
            | Self::ReadSessions { .. }
            | Self::ChangeRecovery { .. }
            | Self::UseLink { credential: Credential::DerivedPassword(_), .. }
            | Self::ChangeCredentials { change: CredentialChange::SetDerivedPassword { .. }, .. } => {
                Format::WRAPS
            }
            Self::Colleague(_)
            | Self::ReadOpenGroup { .. }
            | Self::JoinDefaultGroup { .. }
            | Self::InCell {
                call: CellCall::IndexOpenGroup { .. } | CellCall::ReadOpenGroups { .. }, ..
            } => Format::OPEN_GROUPS,
            Self::Picture(_) | Self::GroupPicture { .. } => Format::PICTURES,
            Self::RetireDevice { .. } => Format::REVOCATION_CAUSES,
            Self::Rename { .. } | Self::RenameSelf { .. } => Format::NAME_CHANGES,
            // These only read, and came with the same format.
            Self::CheckSuspension { .. } | Self::Notifications(NotificationCall::Find { .. }) => {
                Format::NAME_CHANGES
            }
            Self::AddHandleKey { .. } => Format::PASSKEY_HANDLES,
            Self::Hooks(_)
            | Self::ListGroupsEver { .. }
            | Self::ReadStanding
            | Self::Bot(BotCall::SetKeyMaker { .. }) => TENURES,
            Self::AsManager { call: ManagerCall::Erase { .. }, .. } => ERASURE_BY_BOTS,
            Self::Bot(_)
            | Self::AsManager { .. }
            | Self::Index { .. }
            | Self::InCell { call: CellCall::Index { .. } | CellCall::ReadIndex { .. }, .. } => Format::BOTS,
            Self::SignOn(SignOnCall::FollowName { .. }) => PROVIDER_NAMES,
            Self::SignOn(_)
            | Self::InCell {
                call: CellCall::ReadExternalId { .. } | CellCall::WriteExternalId { .. }, ..
            } => Format::SIGN_ON,
            Self::UpdateListing | Self::InCell { .. } => Format::CELL_DIRECTORIES,
            Self::ScanFiles { .. } | Self::CollectFile { .. } => Format::FILES,
            Self::ScanFileRows { .. } | Self::File { .. } => crate::files::SEALS,
            Self::PostNotice { post } => post.format(),
            Self::UseToken { .. }
            | Self::ChangeCredentials { change: CredentialChange::SetUnlockPassword { .. }, .. } => {
                UNLOCK_ONLY
            }
            Self::ChangeCredentials { change: CredentialChange::LabelPasskey { .. }, .. } => PASSKEY_LABELS,
            Self::ChangeSettings { changes } if changes.iter().any(Setting::is_retention) => {
                Format::ATTRIBUTES
            }
            _ => Format::FIRST,
        }
    }

    /// Returns `true` if only an operator may make this call. A core accepts it from an edge only inside
    /// [`Self::OnBehalf`].
    #[must_use]
    pub const fn is_for_operators(&self) -> bool {
        if let Self::Notifications(call) = self {
            return call.is_for_cores();
        }
        if let Self::InCell { call, .. } = self {
            return call.is_for_operators();
        }
        if let Self::Picture(call) | Self::GroupPicture { call, .. } = self {
            return matches!(call, PictureCall::Remove);
        }
        if let Self::Colleague(call) = self {
            return call.is_for_operators();
        }
        if let Self::Bot(call) = self {
            return call.is_for_operators();
        }
        matches!(
            self,
            Self::Invite { .. }
                | Self::Recover { .. }
                | Self::SetInvitationKey { .. }
                | Self::ExtendLink { .. }
                | Self::Suspend
                | Self::Resume
                | Self::Index { .. }
                | Self::List { .. }
                | Self::Create { .. }
                | Self::InviteWithRole { .. }
                | Self::SetRole { .. }
                | Self::Rename { .. }
                | Self::ReadSummary
                | Self::RevokeDevice { .. }
                | Self::RetireDevice { .. }
                | Self::RevokeTokens
                | Self::ListGroups { .. }
                | Self::LeaveGroup { .. }
                | Self::MarkSuspended { .. }
                | Self::ChangeSettings { .. }
                | Self::ScanGroups { .. }
                | Self::ScanFiles { .. }
                | Self::CollectFile { .. }
                | Self::ScanFileRows { .. }
                | Self::File { .. }
                | Self::ReadGroup { .. }
                | Self::HandOverGroup { .. }
                | Self::Hooks(_)
                | Self::ListGroupsEver { .. }
                | Self::ReadStanding
                | Self::Erase { .. }
                | Self::Unlist { .. }
                | Self::Record { .. }
                | Self::ReadAudit { .. }
        )
    }

    /// Returns `false` if the call changes nothing of the user to whom it is addressed, so that an administrator may
    /// make it also if that user is an owner.
    #[must_use]
    pub const fn acts_on_user(&self) -> bool {
        !matches!(
            self,
            Self::ReadProfile
                | Self::Colleague(ColleagueCall::Read)
                | Self::Picture(PictureCall::Read { .. })
                | Self::ListGroupsEver { .. }
                | Self::ReadStanding
                | Self::ReadSummary
                | Self::Index { .. }
                // No bot manages an owner.
                | Self::Bot(BotCall::RevokeKeyTokens { .. })
                | Self::List { .. }
                | Self::UpdateListing
                | Self::ReadDirectory { .. }
                | Self::ReadSettings
                | Self::ChangeSettings { .. }
                | Self::Unlist { .. }
                | Self::Record { .. }
                | Self::ReadAudit { .. }
        )
    }

    /// Returns `true` for a read whose caller goes on without a cell that is silent, and so should not wait for it.
    #[must_use]
    pub fn skips_silent_cell(&self) -> bool {
        match self {
            Self::OnBehalf { call, .. } => call.skips_silent_cell(),
            Self::InCell { call, .. } => call.is_read(),
            call => matches!(call, Self::ReadDirectory { .. }),
        }
    }

    /// Returns `true` if the call stores a new right or name. Such calls are refused while the disk is full.
    #[must_use]
    pub const fn adds_right(&self) -> bool {
        if let Self::SignOn(call) = self {
            return call.adds_right();
        }
        matches!(
            self,
            Self::Invite { .. }
                | Self::Recover { .. }
                | Self::SetInvitationKey { .. }
                | Self::ExtendLink { .. }
                | Self::Notifications(NotificationCall::Subscribe { .. })
                | Self::UseLink { .. }
                | Self::SignIn { .. }
                | Self::OfferCode { .. }
                | Self::UseCode { .. }
                | Self::UseToken { session_for: Some(_), .. }
                | Self::Create { .. }
                | Self::InviteWithRole { .. }
                | Self::ChangeCredentials {
                    change: CredentialChange::AddPasskey(_) | CredentialChange::LabelPasskey { .. },
                    ..
                }
                | Self::List { .. }
                | Self::UpdateListing
                | Self::Rename { .. }
                | Self::RenameSelf { .. }
                | Self::AddHandleKey { .. }
                | Self::Picture(PictureCall::Set { .. })
                | Self::Colleague(
                    ColleagueCall::Set { is_colleague: true }
                        | ColleagueCall::Welcome
                        | ColleagueCall::Settle { .. }
                )
                | Self::Bot(
                    BotCall::Create { .. } | BotCall::AddKey { .. } | BotCall::SetManager { bot: Some(_) }
                )
                | Self::AsManager { call: ManagerCall::Put { .. } | ManagerCall::MakeLink { .. }, .. }
                | Self::Index { .. }
        )
    }
}
