//! The way from an administrative operation to accounts, with a typed method for each call that reads.

use iris_types::placement::Cells;
use iris_types::{CellId, ConversationId, ErrorCode, Refusal, UserId};
use iris_vnode::account::{
    AccountAnswer, AccountCall, AccountRefusal, CellCall, DIRECTORY_HOME, DirectoryEntry, DisplayName,
    GroupCursor, GroupOverview, Recovery, Setting, Summary,
};

/// The part of an account that all users may see.
pub struct Profile {
    /// `None` if the user is unknown.
    pub name: Option<DisplayName>,
    pub is_suspended: bool,
    pub is_bot: bool,
}

/// A page of a user's conversations.
pub struct Memberships {
    pub groups: Vec<ConversationId>,
    /// The other users of direct conversations.
    pub others: Vec<UserId>,
    pub next: Option<ConversationId>,
}

/// The refusal for a call whose result is unknown, or whose answer only another version understands.
pub const UNAVAILABLE: AccountRefusal = AccountRefusal::Other(Refusal::new(ErrorCode::Unavailable));

/// A caller that may make the calls of operators: a core for `iris admin`, or an edge for a signed-in administrator.
pub trait Operator: Sync {
    /// Makes a call about `user`, and waits for its answer. A refusal is an error.
    fn ask(
        &self,
        user: &UserId,
        call: AccountCall,
    ) -> impl Future<Output = Result<AccountAnswer, AccountRefusal>> + Send;

    /// Returns the cells, as the caller's cell sees them.
    fn cells(&self) -> Cells;

    /// Makes a call in `cell`. With `None` it is the caller's cell, or any other while an edge cannot reach that.
    fn ask_cell(
        &self,
        cell: Option<CellId>,
        call: CellCall,
    ) -> impl Future<Output = Result<AccountAnswer, AccountRefusal>> + Send {
        async move {
            self.ask(&call.addressee().map_err(|_| UNAVAILABLE)?, AccountCall::InCell { cell, call }).await
        }
    }

    /// Makes a call at the vnode that has the original of the settings.
    fn ask_directory(
        &self,
        call: AccountCall,
    ) -> impl Future<Output = Result<AccountAnswer, AccountRefusal>> + Send {
        async { self.ask(&UserId::new(DIRECTORY_HOME).map_err(|_| UNAVAILABLE)?, call).await }
    }

    /// Reads a user's display name and suspension.
    fn profile(&self, user: &UserId) -> impl Future<Output = Result<Profile, AccountRefusal>> + Send {
        async move {
            match self.ask(user, AccountCall::ReadProfile).await? {
                AccountAnswer::Profile { name, is_suspended, is_bot } => {
                    Ok(Profile { name, is_suspended, is_bot })
                }
                _ => Err(UNAVAILABLE),
            }
        }
    }

    /// Reads a user who has an account or has logged in with a token.
    fn summary(&self, user: &UserId) -> impl Future<Output = Result<Summary, AccountRefusal>> + Send {
        async move {
            match self.ask(user, AccountCall::ReadSummary).await? {
                AccountAnswer::Summary(summary) => Ok(summary),
                _ => Err(UNAVAILABLE),
            }
        }
    }

    /// Reads the wraps of a user's recovery key.
    fn recovery(&self, user: &UserId) -> impl Future<Output = Result<Recovery, AccountRefusal>> + Send {
        async move {
            match self.ask(user, AccountCall::ReadRecovery).await? {
                AccountAnswer::Recovery(recovery) => Ok(recovery),
                _ => Err(UNAVAILABLE),
            }
        }
    }

    /// Reads a page of a user's conversations.
    fn memberships(
        &self,
        user: &UserId,
        after: Option<ConversationId>,
    ) -> impl Future<Output = Result<Memberships, AccountRefusal>> + Send {
        async move {
            match self.ask(user, AccountCall::ListGroups { after }).await? {
                AccountAnswer::Groups { groups, others, next } => Ok(Memberships { groups, others, next }),
                _ => Err(UNAVAILABLE),
            }
        }
    }

    /// Reads a page of the user directory of format 1.
    fn unconverted_page(
        &self,
        after: Option<UserId>,
    ) -> impl Future<Output = Result<Vec<DirectoryEntry>, AccountRefusal>> + Send {
        async move {
            match self.ask_directory(AccountCall::ReadDirectory { after }).await? {
                AccountAnswer::Directory { entries } => Ok(entries),
                _ => Err(UNAVAILABLE),
            }
        }
    }

    /// Reads the original of the organisation's settings.
    fn settings(&self) -> impl Future<Output = Result<Vec<Setting>, AccountRefusal>> + Send {
        async move {
            match self.ask_directory(AccountCall::ReadSettings).await? {
                AccountAnswer::Settings(settings) => Ok(settings),
                _ => Err(UNAVAILABLE),
            }
        }
    }

    /// Reads the ids of some groups, and the place at which the scan goes on.
    fn scan_groups(
        &self,
        from: GroupCursor,
    ) -> impl Future<Output = Result<(Vec<ConversationId>, Option<GroupCursor>), AccountRefusal>> + Send {
        async move {
            match self.ask_directory(AccountCall::ScanGroups { from }).await? {
                AccountAnswer::GroupIds { groups, next } => Ok((groups, next)),
                _ => Err(UNAVAILABLE),
            }
        }
    }

    /// Reads a group with a page of its members.
    fn group(
        &self,
        group: ConversationId,
        after: Option<UserId>,
    ) -> impl Future<Output = Result<GroupOverview, AccountRefusal>> + Send {
        async move {
            match self.ask_directory(AccountCall::ReadGroup { group, after }).await? {
                AccountAnswer::Group(overview) => Ok(overview),
                _ => Err(UNAVAILABLE),
            }
        }
    }
}
