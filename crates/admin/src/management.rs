//! The steps that follow a change of an account. Several operations share them, and so do sign-ins and restores.

use std::time::Duration;

use futures_util::future::{join_all, join3};
use iris_server_files::{random, wall};
use iris_server_limits::TOKEN_AHEAD_MS_MAX;
use iris_types::{ErrorCode, MessageId, UserId};
use iris_vnode::account::{AccountCall, AccountRefusal, CellCall, DirectoryEntry, Summary};

use crate::audit::Action;
use crate::cells;
use crate::entrance::Entrance;
use crate::operator::{Memberships, Operator, UNAVAILABLE};

/// Writes the user's names into the user directory. A link is handed out only after this, so that everybody who can sign in
/// can be found.
pub async fn list(operator: &impl Operator, user: &UserId) -> Result<(), AccountRefusal> {
    match operator.ask(user, AccountCall::UpdateListing).await {
        Err(refusal) if cells::is_before_upgrade(refusal) => {
            let name = operator.profile(user).await?.name.ok_or(AccountRefusal::NoAccount)?;
            let entry = DirectoryEntry { user: user.clone(), name };
            operator.ask_directory(AccountCall::List { entry }).await.map(drop)
        }
        answer => answer.map(drop),
    }
}

/// Removes the traces of an erased user outside the user's vnode: the rows in the directories of all cells, and memberships
/// that a restore has brought back. A step that fails does not stop the others.
pub async fn finish_erasure(operator: &impl Operator, user: &UserId) -> Result<(), AccountRefusal> {
    let unlist = |cell| operator.ask_cell(Some(cell), CellCall::List { user: user.clone(), words: None });
    let (in_cells, unconverted, groups) = join3(
        join_all(cells::all(operator.cells()).map(unlist)),
        operator.ask_directory(AccountCall::Unlist { user: user.clone() }),
        leave_groups(operator, user),
    )
    .await;
    let mut refusals = in_cells.into_iter().chain([unconverted]).filter_map(Result::err);
    refusals.find(|refusal| !cells::is_before_upgrade(*refusal)).map_or(groups.map(drop), Err)
}

/// Takes the user out of all groups, and declines all invitations. Returns their number. Also marks the user's direct
/// conversations, so that they refuse further messages.
pub(crate) async fn leave_groups(operator: &impl Operator, user: &UserId) -> Result<usize, AccountRefusal> {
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

/// Runs a `change` that ends the management of `user` if a bot has it, with its entry in the audit log. That revokes all
/// tokens, so this then waits until new ones work. Also returns the user's summary from before the change, if there is one.
pub(crate) async fn end_management<E: Entrance, T>(
    entrance: &E,
    user: &UserId,
    action: Action,
    change: impl Future<Output = Result<T, E::Error>>,
) -> Result<(T, Option<Summary>), E::Error> {
    // The read comes behind the entry, so that an attempt is recorded even if the user's region does not answer.
    let attempt = async {
        let before = entrance.summary(user).await.ok();
        Ok((change.await?, before))
    };
    let (changed, before) = entrance.audited(action.about(user), attempt).await?;
    if before.as_ref().is_some_and(|summary| summary.managed_by.is_some()) {
        wait_for_new_tokens().await;
    }
    Ok((changed, before))
}

/// Waits after a revocation of all tokens of a user until new ones are accepted.
///
/// A token may be dated slightly in the future, so the revocation also refuses tokens that are dated shortly after its commit.
/// A token's date is rounded down to a second, which adds that second. The time is the same for each commit, because the vnode
/// may have another clock than this node.
pub(crate) async fn wait_for_new_tokens() {
    tokio::time::sleep(Duration::from_millis(TOKEN_AHEAD_MS_MAX) + Duration::from_secs(1)).await;
}
