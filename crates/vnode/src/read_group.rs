//! Describes a group to a member or an invited user.

use iris_types::{ErrorCode, GroupSummary, UserId};

use crate::Conversation;
use crate::group::Membership;

/// Returns the title, settings and size of a group, as the answer for `user`. The answer may be sent only after
/// [`Conversation::group_change_chunk`] is committed. Its last seq is that of a message that is committed by then.
///
/// # Errors
/// [`ErrorCode::NotMember`].
pub fn summary(conversation: &Conversation, user: &UserId) -> Result<GroupSummary, ErrorCode> {
    let group = conversation.group().ok_or(ErrorCode::NotMember)?;
    let role = match group.membership(user) {
        Membership::Joined(role) => Some(role),
        Membership::Invited => None,
        Membership::Gone => return Err(ErrorCode::NotMember),
    };
    Ok(GroupSummary {
        group: conversation.id,
        title: group.info.title.clone(),
        description: group.info.description.clone(),
        policy: group.info.policy,
        created_at: group.info.created_at,
        members: u32::try_from(group.joined).unwrap_or(u32::MAX),
        invited: u32::try_from(group.invited).unwrap_or(u32::MAX),
        role,
        last_seq: conversation
            .uncommitted_group_change()
            .map_or(conversation.committed, |change| change.accepted.seq),
    })
}
