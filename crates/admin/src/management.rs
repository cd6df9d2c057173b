//! Changes of users that take several calls. `iris admin` and the console share them.

use futures_util::future::join_all;
use iris_server_files::{random, wall};
use iris_types::{ErrorCode, MessageId, UserId};
use iris_vnode::account::{AccountCall, AccountRefusal, DirectoryEntry};

use crate::operator::{Memberships, Operator, UNAVAILABLE};

/// Writes the user's display name into the user directory. A link is handed out only after this, so that everybody who
/// can sign in can be found.
pub async fn list(operator: &impl Operator, user: &UserId) -> Result<(), AccountRefusal> {
    let name = operator.profile(user).await?.name.ok_or(AccountRefusal::NoAccount)?;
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

/// Takes the user out of all groups, and declines all invitations. Returns their number. Also marks the user's direct
/// conversations, so that they refuse further messages.
pub async fn leave_groups(operator: &impl Operator, user: &UserId) -> Result<usize, AccountRefusal> {
    let (mut after, mut count, mut failure) = (None, 0, None);
    loop {
        let Memberships { groups, others, next } = operator.memberships(user, after).await?;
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
