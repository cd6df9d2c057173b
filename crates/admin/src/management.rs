//! Changes of users that take several calls. `iris admin` and the console share them.

use futures_util::future::join_all;
use iris_server_files::{random, wall};
use iris_types::{ErrorCode, MessageId, Refusal, UserId};
use iris_vnode::account::{AccountAnswer, AccountCall, AccountRefusal, DIRECTORY_HOME, DirectoryEntry};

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

    /// Makes a call at the vnode of the user directory and the audit log.
    fn ask_directory(
        &self,
        call: AccountCall,
    ) -> impl Future<Output = Result<AccountAnswer, AccountRefusal>> + Send {
        async { self.ask(&UserId::new(DIRECTORY_HOME).map_err(|_| UNAVAILABLE)?, call).await }
    }
}

/// Writes the user's display name into the user directory. A link is handed out only after this, so that everybody who
/// can sign in can be found.
pub async fn list(operator: &impl Operator, user: &UserId) -> Result<(), AccountRefusal> {
    let AccountAnswer::Profile { name: Some(name), .. } =
        operator.ask(user, AccountCall::ReadProfile).await?
    else {
        return Err(AccountRefusal::NoAccount);
    };
    operator
        .ask_directory(AccountCall::List { entry: DirectoryEntry { user: user.clone(), name } })
        .await
        .map(drop)
}

/// Removes the traces of an erased user outside the user's vnode: the entry in the directory, and memberships that a restore
/// has brought back.
pub async fn finish_erasure(operator: &impl Operator, user: &UserId) -> Result<(), AccountRefusal> {
    operator.ask_directory(AccountCall::Unlist { user: user.clone() }).await?;
    leave_groups(operator, user).await.map(drop)
}

/// Returns a page of the user directory.
pub async fn read_directory(
    operator: &impl Operator,
    after: Option<UserId>,
) -> Result<Vec<DirectoryEntry>, AccountRefusal> {
    match operator.ask_directory(AccountCall::ReadDirectory { after }).await? {
        AccountAnswer::Directory { entries } => Ok(entries),
        _ => Err(UNAVAILABLE),
    }
}

/// Takes the user out of all groups, and declines all invitations. Returns their number. Also marks the user's direct
/// conversations, so that they refuse further messages.
pub async fn leave_groups(operator: &impl Operator, user: &UserId) -> Result<usize, AccountRefusal> {
    let (mut after, mut count, mut failure) = (None, 0, None);
    loop {
        let AccountAnswer::Groups { groups, others, next } =
            operator.ask(user, AccountCall::ListGroups { after }).await?
        else {
            return Err(UNAVAILABLE);
        };
        let leave = |group| async move {
            let id = MessageId::from_parts(wall(), *random().map_err(|_| UNAVAILABLE)?);
            operator.ask(user, AccountCall::LeaveGroup { group, id }).await
        };
        for answer in join_all(groups.into_iter().map(leave)).await {
            match answer {
                Ok(_) => count += 1,
                // The list was behind the group.
                Err(AccountRefusal::Other(refusal)) if refusal.code == ErrorCode::NotMember => {}
                // One damaged group must not keep the user in the others.
                Err(refusal) => failure = Some(refusal),
            }
        }
        let mark = |other| operator.ask(user, AccountCall::MarkSuspended { other });
        failure = join_all(others.into_iter().map(mark)).await.into_iter().find_map(Result::err).or(failure);
        after = next;
        if after.is_none() {
            return failure.map_or(Ok(count), Err);
        }
    }
}
