//! Answers to calls about an account.

use bytes::Bytes;
use iris_types::files::StoredFile;
use iris_types::{ConversationId, DeviceId, GroupTitle, Timestamp, UserId};

use super::audit::AuditEntry;
use super::bot::KeyDetails;
use super::directory::DirectoryEntry;
use super::files::{FileCursor, ListedFile};
use super::groups::{GroupCursor, GroupOverview};
use super::notifications::{Audience, TestResult};
use super::organisation::Setting;
use super::recovery::Recovery;
use super::refusal::AccountRefusal;
use super::role::Role;
use super::sign_on::{RefreshToken, SignOnStatus};
use super::state::{Credential, DisplayName, LinkMaker};
use super::summary::{Standing, Summary};
use crate::hooks::HookDetails;
use crate::open_group::OpenGroup;
use crate::rows::FileRow;

/// Answer to an [`super::AccountCall`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AccountAnswer {
    /// The change is durable. `was_known` is `false` if the user had no account, no device and no message before.
    /// For [`super::NotificationCall::Find`] it is `false` if the user has no such subscription.
    Done {
        was_known: bool,
    },
    /// The link is valid. `is_recovery` is `true` if using it replaces credentials. If it has a `maker`, the edge
    /// also has to make [`super::AccountCall::CheckLinkMaker`], with the account's `role`.
    Link {
        name: DisplayName,
        is_recovery: bool,
        role: Role,
        maker: Option<LinkMaker>,
    },
    /// The credentials, and the date at which they were set. The list is empty for a user without an account.
    Credentials {
        list: Vec<Credential>,
        set_at: Timestamp,
    },
    /// The edge may issue a token for `device`. It has to be dated `at`, so that every later revocation covers it.
    Granted {
        device: DeviceId,
        name: DisplayName,
        at: Timestamp,
        role: Role,
    },
    /// Devices that get a notification. This answer never leaves the cores, because it has the devices' secrets.
    Audience(Audience),
    /// Results of a test of notifications.
    Tested {
        results: Vec<TestResult>,
    },
    /// The session that was checked exists.
    SignedIn,
    /// `name` is the display name, and `None` if the user has no account and has never logged in with a token.
    Profile {
        name: Option<DisplayName>,
        is_suspended: bool,
        is_bot: bool,
    },
    /// An API key, and the display name of its bot.
    Key {
        name: DisplayName,
        key: KeyDetails,
    },
    /// A page of the user directory of format 1. It is full unless it is the last.
    Directory {
        entries: Vec<DirectoryEntry>,
    },
    /// Some users, in ascending order. `next` continues the search that has found them.
    Users {
        users: Vec<UserId>,
        next: Option<Bytes>,
    },
    /// The value of a [`super::CellRow`].
    Row(Bytes),
    Cells {
        count: u32,
    },
    /// The user's role, the time for which the session needs no re-authentication, and [`super::Account::access_at`].
    Rights {
        role: Role,
        fresh_for_ms: u32,
        access_at: Timestamp,
    },
    /// The devices that have a session.
    Sessions {
        devices: Vec<DeviceId>,
    },
    Summary(Summary),
    SignOn(SignOnStatus),
    /// The caller may use this token, and has to report the provider's answer.
    LeaverCheck {
        status: SignOnStatus,
        refresh_token: RefreshToken,
    },
    /// The wraps. There are none for a user without an account.
    Recovery(Recovery),
    /// Groups of which the user is a member or to which the user is invited. `next` continues the list.
    Groups {
        groups: Vec<ConversationId>,
        /// Users with whom the user has a direct conversation.
        others: Vec<UserId>,
        next: Option<ConversationId>,
    },
    /// Groups that a scan has found. `next` continues it.
    GroupIds {
        groups: Vec<ConversationId>,
        next: Option<GroupCursor>,
    },
    Group(GroupOverview),
    /// The title and the webhooks of a group.
    Hooks {
        title: GroupTitle,
        hooks: Vec<HookDetails>,
    },
    Standing(Standing),
    /// `is_decided` is `false` if only the origin of the account tells if the user is a colleague.
    Colleague {
        is_colleague: bool,
        is_decided: bool,
        awaits_default_groups: bool,
    },
    /// `None` for a group that nobody can ask to join.
    OpenGroup(Option<OpenGroup>),
    /// Files that a scan has found. `next` continues it.
    Files {
        files: Vec<ListedFile>,
        next: Option<FileCursor>,
    },
    /// `is_released` is `true` if the row of the file is removed for good, so that its parts may be deleted.
    Collected {
        is_released: bool,
    },
    /// Rows that a scan has found. `next` continues it.
    FileRows {
        rows: Vec<(StoredFile, FileRow)>,
        next: Option<FileCursor>,
    },
    /// `applies` is `true` if a checked file is needed, or if the call has changed the file.
    File {
        applies: bool,
    },
    Settings(Vec<Setting>),
    /// A page of the audit log. It is full unless it is the last.
    Audit {
        entries: Vec<AuditEntry>,
    },
    Refused(AccountRefusal),
}
