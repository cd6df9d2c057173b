//! Reads pages of a group's members and invited users.

use std::ops::Bound;

use iris_types::limits::PAGE_ITEMS_MAX;
use iris_types::request::ReadRoster;
use iris_types::{ErrorCode, RosterItem, RosterPage, UserId};

use crate::Conversation;
use crate::group::{Member, Membership};

/// The part of a roster that a request reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RosterPart {
    All,
    /// The invited users who have asked to join.
    Askers,
}

/// Returns a page of a group's members and invited users. It may be sent only after
/// [`Conversation::group_change_chunk`] is committed.
///
/// # Errors
/// [`ErrorCode::NotMember`] if the user is neither a member nor invited.
pub fn page(
    conversation: &Conversation,
    user: &UserId,
    request: &ReadRoster,
    part: RosterPart,
) -> Result<RosterPage, ErrorCode> {
    let group = conversation.group().ok_or(ErrorCode::NotMember)?;
    if group.membership(user) == Membership::Gone {
        return Err(ErrorCode::NotMember);
    }
    let limit = usize::from(request.limit).clamp(1, PAGE_ITEMS_MAX);
    let start = request.after.as_ref().map_or(Bound::Unbounded, Bound::Excluded);
    let there = group
        .roster
        .range::<UserId, _>((start, Bound::Unbounded))
        .filter(|(_, member)| part == RosterPart::All || member.is_asker())
        .filter_map(|(user, member)| item(user, member));
    let mut items: Vec<RosterItem> = there.take(limit + 1).collect();
    let more = items.len() > limit;
    items.truncate(limit);
    Ok(RosterPage { items, more })
}

fn item(user: &UserId, member: &Member) -> Option<RosterItem> {
    let role = match member.membership {
        Membership::Joined(role) => Some(role),
        Membership::Invited => None,
        Membership::Gone => return None,
    };
    Some(RosterItem { user: user.clone(), role, since: member.since })
}
