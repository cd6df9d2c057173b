//! Finds groups whose owner is suspended or erased, and gives them another. `iris admin` and the console share this.
//!
//! A suspension passes ownership on by itself. Such groups remain if it was interrupted, if a restore has undone that
//! step, or if the successor was suspended, too.

use futures_util::future::join_all;
use iris_server_files::{hexadecimal, random, wall};
use iris_server_limits::{GROUP_SEARCH_READS_MAX, GROUP_SEARCH_STEPS_MAX};
use iris_types::limits::PAGE_ITEMS_MAX;
use iris_types::{ConversationId, ErrorCode, MessageId, UserId};
use iris_vnode::account::{AccountCall, AccountRefusal, GroupCursor, GroupOverview};
use serde::{Deserialize, Serialize};

use crate::audit::Action;
use crate::entrance::{Entrance, Failure};
use crate::operator::{Operator, UNAVAILABLE};

/// Some groups without an owner. There may be more if `next` is set, even if this page is empty.
#[derive(Serialize, Deserialize)]
pub struct Groups {
    pub groups: Vec<Group>,
    pub next: Option<String>,
}

#[derive(Serialize, Deserialize)]
pub struct Group {
    pub group: String,
    pub title: String,
    pub members: u32,
    pub owner: String,
}

/// Some members of a group. `next` is the last of them if there may be more.
#[derive(Serialize, Deserialize)]
pub struct Members {
    pub members: Vec<Member>,
    pub next: Option<String>,
}

#[derive(Serialize, Deserialize)]
pub struct Member {
    pub user: String,
    pub role: String,
}

/// Reason why a group is not shown or not changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum GroupRefusal {
    #[error("there is no such group")]
    NoGroup,
    #[error("the group has an owner who is not suspended")]
    HasOwner,
    #[error("the new owner has to be a member who can sign in")]
    NotMember,
    #[error("the group is not open: one of its admins has to open it first")]
    NotOpen,
    #[error("there are at most {} default groups: end one first", iris_server_limits::DEFAULT_GROUPS_MAX)]
    TooManyDefaults,
    #[error("{0}")]
    Other(#[from] AccountRefusal),
}

/// Reads the `next` of a page of groups.
pub fn cursor(text: &str) -> Option<GroupCursor> {
    let (vnode, from) = text.split_once('-')?;
    Some(GroupCursor { vnode: vnode.parse().ok()?, from: ConversationId::parse(from).ok()?.0 })
}

pub(crate) fn cursor_text(next: GroupCursor) -> String {
    format!("{}-{}", next.vnode, hexadecimal(&next.from).as_str())
}

/// Looks at a bounded number of vnodes and groups from `from` on. Groups in which nobody else is left are not listed.
pub async fn search(operator: &impl Operator, from: GroupCursor) -> Result<Groups, AccountRefusal> {
    let (mut found, mut next, mut scans, mut reads) = (Vec::new(), Some(from), 0, 0);
    while let Some(from) = next.filter(|_| scans.max(reads) < GROUP_SEARCH_STEPS_MAX) {
        let (groups, later) = operator.scan_groups(from).await?;
        for part in groups.chunks(GROUP_SEARCH_READS_MAX) {
            let overviews = join_all(part.iter().map(|group| read(operator, *group, None))).await;
            for (group, overview) in part.iter().zip(overviews) {
                match overview {
                    Ok((owner, overview)) if overview.member_count > 1 => found.push(Group {
                        group: group.to_string(),
                        title: overview.title.as_str().to_owned(),
                        members: overview.member_count,
                        owner: owner.to_string(),
                    }),
                    // One damaged group must not hide the others.
                    Err(GroupRefusal::Other(refusal))
                        if refusal != AccountRefusal::Other(ErrorCode::DataCorrupt.into()) =>
                    {
                        return Err(refusal);
                    }
                    _ => {}
                }
            }
        }
        (next, scans, reads) = (later, scans + 1, reads + groups.len());
    }
    Ok(Groups { groups: found, next: next.map(cursor_text) })
}

/// Returns the members behind `after` of a group without an owner.
pub async fn members(
    operator: &impl Operator,
    group: ConversationId,
    after: Option<UserId>,
) -> Result<Members, GroupRefusal> {
    let (_, GroupOverview { members, .. }) = read(operator, group, after).await?;
    let next = members.last().filter(|_| members.len() >= PAGE_ITEMS_MAX).map(|(user, _)| user.to_string());
    let members =
        members.iter().map(|(user, role)| Member { user: user.to_string(), role: role.name().to_owned() });
    Ok(Members { members: members.collect(), next })
}

/// Makes a member the owner of a group without one. The suspended owner leaves the group.
pub async fn set_owner<E: Entrance>(
    entrance: &E,
    group: ConversationId,
    successor: &UserId,
) -> Result<(), E::Error> {
    let change = async { Ok(hand_over(entrance, group, successor.clone()).await.map_err(Failure::Group)?) };
    entrance.audited(Action::new("group-owner").about(successor).detail(group), change).await
}

async fn hand_over(
    operator: &impl Operator,
    group: ConversationId,
    successor: UserId,
) -> Result<(), GroupRefusal> {
    let (owner, _) = read(operator, group, None).await?;
    if is_suspended(operator, &successor).await? {
        return Err(GroupRefusal::NotMember);
    }
    let id = MessageId::from_parts(wall(), *random().map_err(|_| UNAVAILABLE)?);
    match operator.ask(&owner, AccountCall::HandOverGroup { group, id, successor }).await {
        Ok(_) => Ok(()),
        Err(AccountRefusal::Other(refusal)) if refusal.code == ErrorCode::UnknownMember => {
            Err(GroupRefusal::NotMember)
        }
        // Somebody else was faster.
        Err(AccountRefusal::Other(refusal)) if refusal.code == ErrorCode::NotAllowed => {
            Err(GroupRefusal::HasOwner)
        }
        Err(refusal) => Err(refusal.into()),
    }
}

/// Returns a group and its owner, but only if that owner is suspended or erased.
async fn read(
    operator: &impl Operator,
    group: ConversationId,
    after: Option<UserId>,
) -> Result<(UserId, GroupOverview), GroupRefusal> {
    let overview = match operator.group(group, after).await {
        Ok(overview) => overview,
        Err(AccountRefusal::Other(refusal)) if refusal.code == ErrorCode::UnknownConversation => {
            return Err(GroupRefusal::NoGroup);
        }
        Err(refusal) => return Err(refusal.into()),
    };
    let owner = overview.owner.clone().ok_or(GroupRefusal::NoGroup)?;
    if is_suspended(operator, &owner).await? { Ok((owner, overview)) } else { Err(GroupRefusal::HasOwner) }
}

async fn is_suspended(operator: &impl Operator, user: &UserId) -> Result<bool, AccountRefusal> {
    match operator.profile(user).await {
        Ok(profile) => Ok(profile.is_suspended),
        Err(AccountRefusal::Erased) => Ok(true),
        Err(refusal) => Err(refusal),
    }
}
