//! Lists the users who have received or read a message.

use iris_types::limits::PAGE_ITEMS_MAX;
use iris_types::request::ReadReceipts;
use iris_types::{ErrorCode, ReceiptMarkers, ReceiptPage, Seq, UserId};

use crate::Conversation;
use crate::conversation::{Members, Side};
use crate::group::{Group, Membership};

/// Returns a page of the members who have received a message, without the user who asks. It may be sent after chunk
/// [`Conversation::last_change`] is committed. `shows_reads` is `false` if `user` has switched read receipts off. The
/// page then does not show who has read the message.
///
/// # Errors
/// [`ErrorCode::NotMember`]. [`ErrorCode::UnknownConversation`] if the message does not exist.
pub fn page(
    conversation: &Conversation,
    user: &UserId,
    request: &ReadReceipts,
    shows_reads: bool,
) -> Result<ReceiptPage, ErrorCode> {
    let others = others(conversation, user, request.seq)?;
    if request.seq == Seq::ZERO || request.seq > conversation.last {
        return Err(ErrorCode::UnknownConversation);
    }
    let shown =
        |marks: ReceiptMarkers| if shows_reads { marks } else { ReceiptMarkers { read: Seq::ZERO, ..marks } };
    let count = |of: fn(ReceiptMarkers) -> Seq| {
        let count = others.iter().filter(|(_, marks)| of(shown(*marks)) >= request.seq).count();
        u32::try_from(count).unwrap_or(u32::MAX)
    };
    let limit = usize::from(request.limit).clamp(1, PAGE_ITEMS_MAX);
    let is_after = |user: &UserId| request.after.as_ref().is_none_or(|after| user > after);
    let by = others.iter().filter(|(user, marks)| marks.delivered >= request.seq && is_after(user));
    let mut by: Vec<(UserId, ReceiptMarkers)> =
        by.take(limit + 1).map(|(user, marks)| ((*user).clone(), shown(*marks))).collect();
    let more = by.len() > limit;
    by.truncate(limit);
    Ok(ReceiptPage {
        delivered: count(|marks| marks.delivered),
        read: count(|marks| marks.read),
        members: u32::try_from(others.len()).unwrap_or(u32::MAX),
        recipients: by,
        more,
    })
}

/// Returns the members other than `user` to whom the message `seq` was addressed, with their receipt markers, ascending
/// by name. The list is empty for a direct conversation in which one member has blocked the other.
fn others<'a>(
    conversation: &'a Conversation,
    user: &UserId,
    seq: Seq,
) -> Result<Vec<(&'a UserId, ReceiptMarkers)>, ErrorCode> {
    match &conversation.members {
        Members::Direct(direct) => {
            let side = direct.side_of(user).ok_or(ErrorCode::NotMember)?;
            let other = match side.other() {
                Side::Lower => &direct.lower,
                Side::Higher => &direct.higher,
            };
            let is_shown = other != user && !direct.is_blocked();
            Ok(is_shown.then(|| (other, direct.member(side.other()).marks)).into_iter().collect())
        }
        Members::Group(group) => {
            if !matches!(group.membership(user), Membership::Joined(_)) {
                return Err(ErrorCode::NotMember);
            }
            let others = group
                .members()
                .filter(|(other, member)| *other != user && Group::is_recipient_of(member, seq));
            Ok(others.map(|(other, member)| (other, member.marks)).collect())
        }
        Members::NotCreated => Err(ErrorCode::NotMember),
    }
}
