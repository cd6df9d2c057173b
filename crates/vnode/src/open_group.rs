//! Open groups, which every colleague may join, and a history that is opened to present members.
//!
//! The server has no key, so it lets nobody in. A colleague *asks* to join, and counts as invited. A member's device then signs
//! the admission, and adds her. For example, Carol's `Join` is recorded as "Carol has invited Carol", and Alice's device
//! answers it with `LetIn`. Releases that know nothing of this see an invitation and a signed addition.
//!
//! Each cell has an index of the groups that were ever opened there, in the table UserKeys. A row is written before its group
//! is opened, and is never removed. So it counts only if the group agrees. Its key is `&`, 3, group 16, and its value is 1.

use std::ops::Range;

use bytes::Bytes;
use iris_types::planted::{Bug, is_planted};
use iris_types::{
    Change, ChangeGroup, ConversationId, ErrorCode, GroupChange, GroupDescription, GroupTitle, Policy, Role,
    Seq, Timestamp, UserId,
};

use crate::change_group::{Decision, NewMemberships, Plan, accept, check, check_capacity, decide_planned};
use crate::group::{Entry, Group, Member, Membership, MembershipPeriod};
use crate::page::Row;
use crate::send_message::DedupLookup;
use crate::{ChunkNumber, Conversation, Event, Malformed};

const INDEX: &[u8] = b"&\x03";
const WHOLE_HISTORY: MembershipPeriod = MembershipPeriod { first: Seq(1), last: None };

/// An open group as a colleague sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenGroup {
    pub title: GroupTitle,
    pub description: GroupDescription,
    pub members: u32,
    /// Number of further users for whom the group has room.
    pub room: u32,
    pub relation: Relation,
}

/// The relation of a colleague to an open group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    Outside,
    Invited,
    Asking,
    Member,
    /// Only an admin can bring the colleague back.
    Removed,
}

/// Describes a group to `user`. Returns `None` unless it is open and has a member who can let others in.
#[must_use]
pub fn describe(conversation: &Conversation, user: &UserId, members_max: usize) -> Option<OpenGroup> {
    let group = conversation.group().filter(|group| takes_askers(group))?;
    let relation = match group.membership(user) {
        Membership::Joined(_) => Relation::Member,
        Membership::Invited if group.is_asker(user) => Relation::Asking,
        Membership::Invited => Relation::Invited,
        Membership::Gone if group.has_removed(user) => Relation::Removed,
        Membership::Gone => Relation::Outside,
    };
    let count = |number: usize| u32::try_from(number).unwrap_or(u32::MAX);
    Some(OpenGroup {
        title: group.info.title.clone(),
        description: group.info.description.clone(),
        members: count(group.joined),
        room: count(members_max.saturating_sub(group.joined + group.invited)),
        relation,
    })
}

/// Returns the user who has to be a colleague for `change` by `author`, if there is one.
#[must_use]
pub fn needed_colleague<'a>(
    group: &Group,
    author: &'a UserId,
    change: &'a GroupChange,
) -> Option<&'a UserId> {
    match change {
        _ if is_planted(Bug::StrangerJoins) => None,
        GroupChange::Join if takes_askers(group) && group.membership(author) == Membership::Gone => {
            Some(author)
        }
        // An administrator may have withdrawn the right since the user has asked.
        GroupChange::Add(user) | GroupChange::LetIn { user, .. }
            if group.role(author).is_some() && group.is_asker(user) =>
        {
            Some(user)
        }
        _ => None,
    }
}

/// Returns `true` if `change` by `author` opens the group, so that the index needs its row first.
#[must_use]
pub fn needs_index(group: &Group, author: &UserId, change: &GroupChange) -> bool {
    change.opens() && group.role(author) >= Some(Role::Admin)
}

/// Decides a request to join that the server makes for a colleague. It does nothing for a user who has ever been in the group,
/// so that whoever leaves a default group stays out.
pub fn join_once(
    conversation: &mut Conversation,
    user: &UserId,
    request: &ChangeGroup,
    members_max: usize,
    lookups: DedupLookup,
    times: (Timestamp, ChunkNumber),
) -> Decision {
    let plan = |group: &Group| {
        if group.roster.contains_key(user) { Ok(None) } else { join(group, user, members_max) }
    };
    decide_planned(conversation, user, request, plan, lookups, times)
}

/// Closes a group whose closing at `closed_at` a restore has undone. The members get no message, because they have had one.
/// Returns the event for `chunk`, or `None` if the group is closed, or was opened later.
pub fn close_again(
    conversation: &mut Conversation,
    closed_at: Timestamp,
    chunk: ChunkNumber,
) -> Option<Event> {
    let info = &mut conversation.group_mut()?.info;
    if !info.policy.is_open() || info.opened_at > closed_at {
        return None;
    }
    info.policy = info.policy.with_openness(false);
    let info = info.encode();
    conversation.last_change = chunk;
    Some(Event::Group { group: conversation.id, info })
}

/// Returns the event that adds a group to the index.
#[must_use]
pub fn index(group: ConversationId) -> Event {
    Event::KeyRow { key: [INDEX, &group.0].concat().into(), value: Bytes::from_static(&[1]) }
}

/// Returns the keys of the index behind that of `after`, or all of its keys.
#[must_use]
pub fn index_after(after: Option<ConversationId>) -> Range<Bytes> {
    let start = after.map_or(INDEX.to_vec(), |group| [INDEX, &group.0, &[0]].concat());
    start.into()..Bytes::from_static(b"&\x04")
}

/// Reads a row of the index.
///
/// # Errors
/// [`Malformed`].
pub fn read_index((key, _): &Row) -> Result<ConversationId, Malformed> {
    let id = key.strip_prefix(INDEX).and_then(|id| id.try_into().ok());
    id.map(ConversationId).ok_or(Malformed("key of the index of open groups"))
}

fn takes_askers(group: &Group) -> bool {
    group.info.policy.is_open() && group.joined > 0
}

pub(crate) fn join(group: &Group, user: &UserId, members_max: usize) -> Result<Option<Plan>, ErrorCode> {
    match group.membership(user) {
        Membership::Joined(_) => Ok(None),
        Membership::Invited if group.is_asker(user) => Ok(None),
        Membership::Invited => Ok(Some(accept(group, user))),
        Membership::Gone if !takes_askers(group) => Err(ErrorCode::NotMember),
        Membership::Gone => {
            check(!group.has_removed(user))?;
            check_capacity(group, user, members_max)?;
            let memberships = vec![(user.clone(), Membership::Invited)];
            Ok(Some(Plan { change: Change::Invited(user.clone()), memberships }))
        }
    }
}

pub(crate) fn let_in(group: &Group, user: &UserId, asked: Seq) -> Result<NewMemberships, ErrorCode> {
    check(group.info.policy.is_open())?;
    let is_waiting = group.roster.get(user).is_some_and(|member| member.is_asker() && member.since == asked);
    Ok(is_waiting.then(|| vec![(user.clone(), Membership::Joined(Role::Member))]))
}

/// Returns `true` if a member with `role` may add `user` by hand, whatever the settings say.
pub(crate) fn may_add(group: &Group, role: Role, user: &UserId) -> bool {
    group.is_asker(user) && (group.info.policy.is_open() || role >= Role::Admin)
}

/// Refuses to let an ordinary member of an open group bring back somebody whom an admin has removed.
pub(crate) fn check_return(group: &Group, role: Role, user: &UserId) -> Result<(), ErrorCode> {
    check(role >= Role::Admin || !group.info.policy.is_open() || !group.has_removed(user))
}

pub(crate) fn set_policy(group: &Group, role: Role, settings: Policy) -> Result<Option<Plan>, ErrorCode> {
    let stays_open = group.info.policy.is_open() && settings.allows(Policy::OPEN_HISTORY);
    let policy = settings.with_openness(stays_open);
    plan_policy(role, policy, policy != group.info.policy)
}

pub(crate) fn set_open(group: &Group, role: Role, is_open: bool) -> Result<Option<Plan>, ErrorCode> {
    plan_policy(role, group.info.policy.with_openness(is_open), is_open != group.info.policy.is_open())
}

pub(crate) fn share_history(group: &Group, role: Role) -> Result<Option<Plan>, ErrorCode> {
    let policy = group.info.policy.with(Policy::OPEN_HISTORY);
    let is_news = policy != group.info.policy || group.members().any(|(_, member)| lacks_history(member));
    plan_policy(role, policy, is_news)
}

fn plan_policy(role: Role, policy: Policy, is_news: bool) -> Result<Option<Plan>, ErrorCode> {
    check(role >= Role::Admin)?;
    Ok(is_news.then(|| Plan { change: Change::Policy(policy), memberships: Vec::new() }))
}

fn lacks_history(member: &Member) -> bool {
    member.periods != [WHOLE_HISTORY]
}

/// Applies the effects of an accepted request that its message does not state. Returns the events for the members who may
/// now read the whole history.
pub(crate) fn apply(
    group: &mut Group,
    id: ConversationId,
    request: &GroupChange,
    now: Timestamp,
) -> Vec<Event> {
    if request.opens() {
        group.info.opened_at = now.max(group.info.opened_at.plus_millis(1));
    } else if *request != GroupChange::ShareHistory {
        return Vec::new();
    }
    let mut events = Vec::new();
    for (user, member) in &mut group.roster {
        if matches!(member.membership, Membership::Joined(_)) && lacks_history(member) {
            member.periods = vec![WHOLE_HISTORY];
            events.push(Event::Member { group: id, user: user.clone(), member: member.encode() });
        }
    }
    events
}

/// Returns the way in for the user whom `change` by `author` leaves outside the members.
pub(crate) fn entry_after(group: &Group, author: &UserId, change: &Change) -> Entry {
    match change {
        Change::Invited(user) if user == author => Entry::Asked,
        Change::Left(_) => Entry::MayAsk,
        Change::Removed(_) if group.role(author) < Some(Role::Admin) => Entry::MayAsk,
        _ => Entry::ByInvitation,
    }
}
