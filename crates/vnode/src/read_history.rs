//! Reads pages of a conversation's messages, forward or backward.

use iris_types::limits::PAGE_ITEMS_MAX;
use iris_types::request::{HistoryFrom, HistoryPage, ReadHistory};
use iris_types::{ConversationId, ErrorCode, Seq, Timer, UserId};

use crate::conversation::Members;
use crate::page::{Row, take_dense};
use crate::{Conversation, rows};

/// Range of messages to read for a page of a history: the seqs from `first` to `end`, inclusive. If the page is read
/// backward, `first` is the newest message and `end` the oldest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Plan {
    pub first: Seq,
    pub end: Seq,
    pub is_ascending: bool,
    pub limit: usize,
    /// `true` if the user may read further messages beyond `end`, from another period of membership in the group,
    /// or behind seqs that are lost.
    pub has_more_periods: bool,
    /// Timer of the conversation, and the seq of its newest message, which tells it. `None` if the timer is off.
    pub timer: Option<(Seq, Timer)>,
}

/// Returns the range of messages to read for the requested page of the history, or `None` if the page is empty. Users
/// see only committed messages, and in a group only those of their periods of membership.
///
/// # Errors
/// [`ErrorCode::NotMember`] if the user never was a member.
pub fn plan(
    conversation: &Conversation,
    user: &UserId,
    request: &ReadHistory,
) -> Result<Option<Plan>, ErrorCode> {
    let visible = visible(conversation, user)?;
    let limit = usize::from(request.limit).clamp(1, PAGE_ITEMS_MAX);
    let timer =
        Some((conversation.committed, conversation.timer())).filter(|(_, timer)| *timer != Timer::OFF);
    let backward = |from: Seq| {
        let index = visible.iter().rposition(|(first, _)| *first <= from)?;
        let (first, last) = visible.get(index)?;
        let (first, end) = (from.min(*last), *first);
        Some(Plan { first, end, is_ascending: false, limit, has_more_periods: index > 0, timer })
    };
    let forward = |from: Seq| {
        let index = visible.iter().position(|(_, last)| *last >= from)?;
        let (first, end) = *visible.get(index)?;
        let has_more_periods = index + 1 < visible.len();
        Some(Plan { first: first.max(from), end, is_ascending: true, limit, has_more_periods, timer })
    };
    Ok(match request.from {
        HistoryFrom::Latest => backward(Seq(u64::MAX)),
        HistoryFrom::Before(seq) => seq.0.checked_sub(1).and_then(|from| backward(Seq(from))),
        HistoryFrom::After(seq) => seq.0.checked_add(1).and_then(|from| forward(Seq(from))),
    })
}

/// Returns the ranges of messages that a user may read, each as its first and last seq. They ascend, and each contains
/// at least one message.
///
/// # Errors
/// [`ErrorCode::NotMember`] if the user never was a member.
pub fn visible(conversation: &Conversation, user: &UserId) -> Result<Vec<(Seq, Seq)>, ErrorCode> {
    let end = conversation.committed;
    let mut visible = match &conversation.members {
        Members::Direct(direct) => match direct.side_of(user) {
            Some(_) => vec![(Seq(1), end)],
            None => return Err(ErrorCode::NotMember),
        },
        Members::Group(group) => {
            let member = group.roster.get(user).ok_or(ErrorCode::NotMember)?;
            let range = |one: &crate::group::MembershipPeriod| (one.first, one.last.unwrap_or(end).min(end));
            member.periods.iter().map(range).collect()
        }
        Members::NotCreated => return Err(ErrorCode::NotMember),
    };
    visible.retain(|(first, last)| first <= last);
    Ok(match &conversation.lost {
        Some(lost) => lost.take_out_of(&visible),
        None => visible,
    })
}

/// Builds a page of a history from `found`, the rows that were read for `plan`, in the plan's direction. `names` are
/// the two members of a direct conversation in sorted order, and `None` for a group.
///
/// # Errors
/// [`ErrorCode::DataCorrupt`] if a row is missing or cannot be read. No message is skipped.
pub fn page(
    plan: &Plan,
    conversation: ConversationId,
    names: Option<[&UserId; 2]>,
    found: Vec<Row>,
) -> Result<HistoryPage, ErrorCode> {
    let found = take_dense(found, plan.first.0, plan.is_ascending, plan.limit);
    let entries = found.into_iter().map(|(key, value)| rows::read_message(&key, value, names));
    let mut entries = entries.collect::<Result<Vec<_>, _>>().map_err(|_| ErrorCode::DataCorrupt)?;
    let reached = entries.last().map(|entry| entry.seq).ok_or(ErrorCode::DataCorrupt)?;
    if !plan.is_ascending {
        entries.reverse();
    }
    if let (Some(last), Some((newest, timer))) = (entries.last_mut(), plan.timer)
        && last.seq == newest
    {
        let mut attributes = last.body.attributes().clone();
        attributes.current_timer = Some(timer);
        last.body = last.body.clone().with_attributes(attributes);
    }
    Ok(HistoryPage { conversation, entries, more: reached != plan.end || plan.has_more_periods })
}
