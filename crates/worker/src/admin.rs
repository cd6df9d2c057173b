//! Commands of operators about a user, and their answers.

use iris_types::files::StoredFile;
use iris_types::hook::HookHash;
use iris_types::placement::VnodeCount;
use iris_types::request::SendMessage;
use iris_types::{
    CellId, ConversationId, DeviceId, DeviceSummary, ErrorCode, MessageId, Refusal, Target, Timestamp,
    UserId, VnodeId,
};
use iris_vnode::account::{AccountAnswer, AccountCall, CellCall, FileCall, FileCursor, GroupCursor, Role};
use iris_vnode::home::Home;
use iris_vnode::hooks::{HookCall, Post};
use iris_vnode::revocation::{Revocation, Revoked};

/// Id that the driver gives to an admin command. The worker's answer carries the same id, so that the two can be
/// matched.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AdminId(pub u64);

/// An operator's command about one user. The worker that owns the user's vnode runs it; any other worker passes it on
/// to that one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AdminCommand {
    /// Revokes all tokens of the user that were issued up to now.
    RevokeUser { user: UserId },
    /// Revokes one token of the user. `token` is the token's id ([`iris_types::request::TokenInfo::id`]), and
    /// `expires_at` the time at which it expires anyway.
    RevokeToken { user: UserId, token: [u8; 16], expires_at: Timestamp },
    /// Lists the user's devices.
    ListDevices { user: UserId },
    /// Revokes one of the user's devices as lost: closes its connection and refuses its later logins.
    RevokeDevice { user: UserId, device: DeviceId },
    /// Revokes tokens or a device again, because the restore of a backup has undone their revocation.
    Repeat(Revocation),
    /// Reads or changes the user's account. The HTTP API of an edge makes such calls, too.
    Account { user: UserId, call: Box<AccountCall> },
    /// Lists the user's groups, or takes the user out of one.
    Groups { user: UserId, command: GroupCommand },
    /// Asks for the user's home, after carrying out `order`. The user need not exist. The answer is [`AdminAnswer::Home`].
    Home { user: UserId, order: Option<MoveOrder> },
}

/// An order to move a user to the cell `to`. It replaces a move that has not ended, and only cancels it if the user is there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MoveOrder {
    pub to: CellId,
    /// Version of the user's present home. The order is ignored at any other, so that a late copy of it moves nobody.
    pub version: u16,
}

/// The home of a user, and the progress of a move from there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HomeStatus {
    pub home: Home,
    pub moving_to: Option<CellId>,
    pub rows_copied: u64,
}

/// An operator's command about the groups and direct conversations of a user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum GroupCommand {
    /// Lists the groups in one page of the user's conversations. The answer is [`AdminAnswer::Groups`].
    List { after: Option<ConversationId> },
    /// Leaves a group or declines its invitation. `id` is that of the message which tells the members.
    Leave { group: ConversationId, id: MessageId },
    /// Records in the direct conversation with `other` that the user is suspended, so that messages to the user are refused.
    MarkSuspended { other: UserId },
    /// Lists some groups of one vnode, whoever their members are.
    Scan { from: GroupCursor },
    /// Lists some files of one vnode of this cell.
    ScanFiles { from: FileCursor },
    /// Releases a file that the user has uploaded, if it is no longer needed. `other` is `None` in a group.
    CollectFile { stored: StoredFile, other: Option<UserId> },
    /// Lists the whole rows of some files of one vnode of this cell.
    ScanFileRows { from: FileCursor },
    /// Checks or changes a file that the user has uploaded. `other` is `None` in a group.
    File { stored: StoredFile, other: Option<UserId>, call: FileCall },
    /// Reads the title and members of a group, whoever they are.
    Read { group: ConversationId, after: Option<UserId> },
    /// Leaves a group as its owner, and makes the member `successor` the owner.
    HandOver { group: ConversationId, id: MessageId, successor: UserId },
    /// Sends a message again that the user has sent in a lost region. The answer is [`AdminAnswer::Sent`].
    Send(Box<SendMessage>),
    /// Posts a notice to a group, whoever the user is. It comes from a webhook, and not from an operator.
    Post(Box<Post>),
    /// Removes a webhook again, because a restore has undone its removal. It needs no format, because the backup may be from
    /// before an upgrade, and then has no webhooks.
    RevokeHook { group: ConversationId, hash: HookHash },
    /// Reads or changes the webhooks of a group, whoever the user is.
    Hooks(HookCall),
    /// Reads an open group, and the user's relation to it.
    ReadOpen { group: ConversationId },
    /// Reads or changes the picture of a group.
    Picture { group: ConversationId, call: iris_vnode::picture::PictureCall },
    /// Asks to join an open group, unless the user has ever been in it.
    JoinDefault { group: ConversationId, id: MessageId },
    /// Closes a group again, because a restore has undone its closing. Like [`Self::RevokeHook`], it needs no format.
    CloseAgain { group: ConversationId, closed_at: Timestamp },
}

impl AdminCommand {
    /// Returns the command that repeats a revocation after a restore.
    #[must_use]
    pub fn of_revocation(revocation: Revocation) -> Self {
        match revocation.revoked {
            Revoked::Hook { group, hash } => {
                Self::Groups { user: revocation.user, command: GroupCommand::RevokeHook { group, hash } }
            }
            Revoked::OpenGroup(group) => Self::Groups {
                user: revocation.user,
                command: GroupCommand::CloseAgain { group, closed_at: revocation.at },
            },
            _ => Self::Repeat(revocation),
        }
    }

    /// Returns the command that carries out a call. Calls about groups are not decided with the user's account.
    #[must_use]
    pub fn of_account_call(user: UserId, call: AccountCall) -> Self {
        let inner = match &call {
            AccountCall::OnBehalf { role: Role::Administrator | Role::Owner, call, .. } => call,
            call => call,
        };
        let command = match inner.clone() {
            AccountCall::ListGroups { after } => GroupCommand::List { after },
            AccountCall::LeaveGroup { group, id } => GroupCommand::Leave { group, id },
            AccountCall::MarkSuspended { other } => GroupCommand::MarkSuspended { other },
            AccountCall::ScanGroups { from } => GroupCommand::Scan { from },
            AccountCall::ScanFiles { from } => GroupCommand::ScanFiles { from },
            AccountCall::CollectFile { stored, other } => GroupCommand::CollectFile { stored, other },
            AccountCall::ScanFileRows { from } => GroupCommand::ScanFileRows { from },
            AccountCall::File { file, call } => {
                let command = GroupCommand::File { stored: file.stored, other: file.other, call };
                return Self::Groups { user: file.uploader, command };
            }
            AccountCall::ReadGroup { group, after } => GroupCommand::Read { group, after },
            AccountCall::HandOverGroup { group, id, successor } => {
                GroupCommand::HandOver { group, id, successor }
            }
            AccountCall::PostNotice { post } => GroupCommand::Post(Box::new(post)),
            AccountCall::Hooks(call) => GroupCommand::Hooks(call),
            AccountCall::ReadOpenGroup { group } => GroupCommand::ReadOpen { group },
            AccountCall::GroupPicture { group, call } => GroupCommand::Picture { group, call },
            AccountCall::JoinDefaultGroup { group, id } => GroupCommand::JoinDefault { group, id },
            // No user's vnode checks the role for this call.
            call @ AccountCall::InCell { .. } => return Self::Account { user, call: Box::new(call) },
            _ => return Self::Account { user, call: Box::new(call) },
        };
        Self::Groups { user, command }
    }

    /// Returns the cell and the call, if the command is about rows that a cell keeps for itself.
    pub(crate) fn cell_call(&self) -> Option<(Option<CellId>, &CellCall)> {
        match self {
            Self::Account { call, .. } if let AccountCall::InCell { cell, call } = &**call => {
                Some((*cell, call))
            }
            _ => None,
        }
    }

    /// Returns the first format in which this command exists.
    #[must_use]
    pub fn format(&self) -> iris_types::Format {
        match self {
            Self::Account { call, .. } => call.format(),
            Self::Groups {
                command: GroupCommand::ScanFiles { .. } | GroupCommand::CollectFile { .. },
                ..
            } => iris_types::Format::FILES,
            // A removal needs no format, because a restore repeats it in a backup from before the upgrade, too.
            Self::Groups {
                command:
                    GroupCommand::ScanFileRows { .. }
                    | GroupCommand::File { call: FileCall::Check | FileCall::Seal(_), .. },
                ..
            } => iris_vnode::files::SEALS,
            Self::Groups { command: GroupCommand::Post(post), .. } => post.format(),
            Self::Groups { command: GroupCommand::Hooks(_), .. } => iris_vnode::stored_hook::TENURES,
            Self::Groups {
                command: GroupCommand::ReadOpen { .. } | GroupCommand::JoinDefault { .. },
                ..
            } => iris_types::Format::OPEN_GROUPS,
            Self::Groups { command: GroupCommand::Picture { .. }, .. } => iris_types::Format::PICTURES,
            _ => iris_types::Format::FIRST,
        }
    }

    /// Returns the user whom the command is about.
    #[must_use]
    pub const fn user(&self) -> &UserId {
        match self {
            Self::RevokeUser { user }
            | Self::RevokeToken { user, .. }
            | Self::ListDevices { user }
            | Self::RevokeDevice { user, .. }
            | Self::Account { user, .. }
            | Self::Groups { user, .. }
            | Self::Home { user, .. }
            | Self::Repeat(Revocation { user, .. }) => user,
        }
    }

    /// Returns the vnode that decides the command.
    #[must_use]
    pub fn home(&self, vnodes: VnodeCount) -> VnodeId {
        match self {
            Self::Groups {
                command:
                    GroupCommand::Leave { group, .. }
                    | GroupCommand::Read { group, .. }
                    | GroupCommand::HandOver { group, .. }
                    | GroupCommand::ReadOpen { group }
                    | GroupCommand::Picture { group, .. }
                    | GroupCommand::JoinDefault { group, .. }
                    | GroupCommand::CloseAgain { group, .. }
                    | GroupCommand::RevokeHook { group, .. },
                ..
            } => vnodes.of_group(*group),
            Self::Groups { command: GroupCommand::Post(post), .. } => vnodes.of_group(post.group),
            Self::Groups { command: GroupCommand::Hooks(call), .. } => vnodes.of_group(call.group),
            Self::Groups { command: GroupCommand::Scan { from }, .. } => from.home(vnodes),
            Self::Groups {
                command: GroupCommand::ScanFiles { from } | GroupCommand::ScanFileRows { from },
                ..
            } => from.home(vnodes),
            Self::Groups {
                user,
                command:
                    GroupCommand::CollectFile { stored, other } | GroupCommand::File { stored, other, .. },
            } => match other {
                Some(other) => vnodes.of_direct(user, other),
                None => vnodes.of_group(stored.conversation),
            },
            Self::Groups { user, command: GroupCommand::MarkSuspended { other } } => {
                vnodes.of_direct(user, other)
            }
            Self::Groups { user, command: GroupCommand::Send(send) } => match &send.to {
                Target::User(other) => vnodes.of_direct(user, other),
                Target::Group(group) => vnodes.of_group(*group),
            },
            command if let Some(vnode) = command.cell_call().and_then(|(_, call)| call.vnode()) => {
                VnodeId((vnode % vnodes.get()) as u16)
            }
            command => vnodes.of_user(command.user()),
        }
    }
}

/// The answer to an admin command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AdminAnswer {
    /// The revocation is durable, and the sessions of the revoked tokens or device are closed.
    Done,
    Devices(Vec<DeviceSummary>),
    Account(Box<AccountAnswer>),
    /// Groups of which the user is a member or to which the user is invited. `next` continues the list, and is `None`
    /// at its end.
    Groups {
        groups: Vec<ConversationId>,
        /// Users with whom the user has a direct conversation.
        others: Vec<UserId>,
        next: Option<ConversationId>,
    },
    Home(HomeStatus),
    /// The conversation has the command's message, which it has accepted at this time.
    Sent {
        at: Timestamp,
    },
    Refused(Refusal),
}

impl AdminAnswer {
    /// Returns the answer to an [`AdminCommand::Account`], which the worker may also have refused before deciding it.
    #[must_use]
    pub fn of_account_call(self) -> AccountAnswer {
        match self {
            Self::Account(answer) => *answer,
            Self::Refused(refusal) => AccountAnswer::Refused(refusal.into()),
            Self::Done | Self::Sent { .. } => AccountAnswer::Done { was_known: true },
            Self::Groups { groups, others, next } => AccountAnswer::Groups { groups, others, next },
            Self::Devices(_) | Self::Home(_) => {
                AccountAnswer::Refused(Refusal::new(ErrorCode::Unavailable).into())
            }
        }
    }
}
