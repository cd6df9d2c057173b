//! Decides changes of a group: members, roles, title, description and policy.

use iris_server_limits::MEMBERSHIP_PERIODS_MAX;
use iris_types::limits::GROUP_ROSTER_MAX;
use iris_types::request::Sent;
use iris_types::{
    Change, ChangeGroup, ErrorCode, GroupChange, GroupDescription, GroupTitle, MembershipStatus, MessageId,
    Policy, ReceiptMarkers, Role, Seq, Timestamp, UserId,
};

use crate::conversation::{Author, Conversation, KeyLogEnd};
use crate::events::{Authorship, Event, MessageEvent};
use crate::forward::Recipient;
use crate::group::{Entry, Group, Member, Membership, MembershipPeriod, describes};
use crate::rows::MessageRow;
use crate::send_message::{DedupLookup, IdCheck, append, check_device, check_id, check_users, compare_id};
use crate::{ChunkNumber, Map, key_log, open_group};

/// Outcome of a request to change or create a group.
#[derive(Debug)]
pub enum Decision {
    /// The request changes the group. The answer may be sent only after the events of the change are committed.
    New(DecidedChange),
    /// The request is a retry of an accepted one. `sent` is the original answer, which may be sent again once chunk
    /// `after` is committed.
    Duplicate { sent: Sent, after: ChunkNumber },
    /// The request changes nothing, because the group is already in the requested state. The answer may be sent once
    /// chunk `after` is committed.
    Nothing { after: ChunkNumber },
    /// The request is refused, and the group stays as it is. The refusal may be sent only after chunk `after` is
    /// committed, because events in that chunk may be the reason for it.
    Refused { code: ErrorCode, after: ChunkNumber },
}

/// An accepted change of a group: the message about it, the answer, the events to commit, and the users to tell.
#[derive(Debug)]
pub struct DecidedChange {
    pub event: MessageEvent,
    pub sent: Sent,
    /// Events that store the changed rows of the group and its members, and the key event of a change of membership.
    /// They are committed in the same chunk as the message about the change.
    pub events: Vec<Event>,
    /// Users who get an inbox entry about the change, each once. The author is one of them.
    pub recipients: Vec<Recipient>,
}

/// A change of a group that has passed all checks but is not applied yet. `memberships` lists the affected users, each
/// with the new membership.
pub(crate) struct Plan {
    pub(crate) change: Change,
    pub(crate) memberships: Vec<(UserId, Membership)>,
}

/// Decides a request to change a group. `members_max` limits the number of members and invited users.
pub fn decide(
    conversation: &mut Conversation,
    user: &UserId,
    request: &ChangeGroup,
    members_max: usize,
    lookups: DedupLookup,
    times: (Timestamp, ChunkNumber),
) -> Decision {
    let last = conversation.key_log_end().last;
    let is_overtaken = matches!(request.change, GroupChange::OpenAfter(named) if named != last);
    let plan = |group: &Group| match plan(group, user, &request.change, members_max)? {
        Some(_) if is_overtaken => Err(ErrorCode::KeysChanged),
        plan => Ok(plan),
    };
    decide_planned(conversation, user, request, plan, lookups, times)
}

/// Decides an operator's request to take `owner` out of a group, and to make its member `successor` the owner. The members
/// are told as if the owner had left.
pub fn hand_over(
    conversation: &mut Conversation,
    (owner, successor): (&UserId, &UserId),
    id: MessageId,
    lookups: DedupLookup,
    times: (Timestamp, ChunkNumber),
) -> Decision {
    let request = ChangeGroup { id, group: conversation.id, change: GroupChange::Leave };
    let plan = |group: &Group| {
        check(group.role(owner) == Some(Role::Owner))?;
        group.role(successor).filter(|_| successor != owner).ok_or(ErrorCode::UnknownMember)?;
        Ok(Some(leave_to(owner, Some(successor.clone()))))
    };
    decide_planned(conversation, owner, &request, plan, lookups, times)
}

/// Decides a request for which `plan` checks the rules.
pub(crate) fn decide_planned(
    conversation: &mut Conversation,
    user: &UserId,
    request: &ChangeGroup,
    plan: impl FnOnce(&Group) -> Result<Option<Plan>, ErrorCode>,
    lookups: DedupLookup,
    (now, chunk): (Timestamp, ChunkNumber),
) -> Decision {
    let author = Author::Member(user.clone());
    let is_same = |first: &MessageRow| {
        Change::from_body(&first.body).is_ok_and(|change| is_made_by(&change, user, &request.change))
    };
    let id_key = match compare_id(conversation, &author, request.id, &lookups, is_same) {
        IdCheck::New(id_key) => id_key,
        IdCheck::Duplicate { sent, after } => return Decision::Duplicate { sent, after },
        IdCheck::Refused { code, after } => return Decision::Refused { code, after },
    };
    let after = conversation.last_change;
    let planned = check_id(request.id, now, &lookups)
        .and_then(|()| check_device(&lookups))
        .and_then(|()| conversation.group().ok_or(ErrorCode::NotMember))
        .and_then(plan)
        .and_then(|plan| check_users(&lookups).map(|()| plan));
    let plan = match planned {
        Ok(Some(_)) if !lookups.blockers.is_empty() => {
            return Decision::Refused { code: ErrorCode::NotAccepted, after };
        }
        Ok(Some(plan)) => plan,
        Ok(None) => return Decision::Nothing { after },
        Err(code) => return Decision::Refused { code, after },
    };
    let keys = conversation.key_log_end();
    let (Some(seq), Some(key_event)) = (conversation.last.next(), keys.last.next()) else {
        return Decision::Refused { code: ErrorCode::Unavailable, after };
    };
    let id = conversation.id;
    let Some(group) = conversation.group_mut() else {
        return Decision::Refused { code: ErrorCode::NotMember, after };
    };
    let mut recipients: Map<UserId, Recipient> = Map::default();
    for (user, _) in group.members() {
        recipients.insert(user.clone(), Recipient::member(user.clone()));
    }
    let was_open = group.info.policy.is_open();
    let has_changed_info = change_info(group, &plan.change);
    let mut events = open_group::apply(group, id, &request.change, now);
    if has_changed_info {
        events.push(Event::Group { group: id, info: group.info.encode() });
    }
    // Writers have to read the policy again, or their next key event would undo this change.
    let needs_key_event = needs_key_event(&plan.change)
        || request.change == GroupChange::ShareHistory
        || was_open != group.info.policy.is_open();
    let entry = if lookups.has_open_groups {
        open_group::entry_after(group, user, &plan.change)
    } else {
        Entry::ByInvitation
    };
    for (user, membership) in plan.memberships {
        let stays_out = membership == Membership::Gone && group.membership(&user) == Membership::Gone;
        let recipient =
            set_membership(group, &user, membership, entry, (seq, KeyLogEnd { last: key_event, ..keys }));
        if let Some(member) = group.roster.get(&user) {
            events.push(Event::Member { group: id, user: user.clone(), member: member.encode() });
        }
        if !stays_out {
            recipients.insert(user, recipient);
        }
    }
    let mut recipients: Vec<Recipient> = recipients.into_values().collect();
    recipients.sort_unstable_by(|one, other| one.user.cmp(&other.user));
    let (authorship, body) = (Authorship::Group { author: user.clone() }, plan.change.to_body());
    let (event, sent) = append(conversation, authorship, request.id, id_key, body.clone(), (seq, now), chunk);
    if needs_key_event {
        events.push(key_log::append_change(conversation, key_event, user, &body, now).into());
    }
    Decision::New(DecidedChange { event, sent, events, recipients })
}

/// Returns `true` if a user enters or leaves the group by `change`, or loses an invitation. Writers have to notice that
/// before their next message, because it changes who may have keys.
const fn needs_key_event(change: &Change) -> bool {
    match change {
        Change::Added(_) | Change::Joined | Change::Removed(_) | Change::Left(_) => true,
        Change::Created(_)
        | Change::Invited(_)
        | Change::Renamed(_)
        | Change::Described(_)
        | Change::Role(..)
        | Change::Policy(_) => false,
    }
}

/// Returns `true` if the stored `change` is what `request` by `user` asks for. This distinguishes a retry from a
/// different request that reuses the id.
fn is_made_by(change: &Change, user: &UserId, request: &GroupChange) -> bool {
    match (change, request) {
        // The change also names the new owner, whom the request does not name.
        (Change::Left(_), GroupChange::Leave) => true,
        (Change::Left(_), GroupChange::Remove(other)) => other == user,
        (Change::Invited(asker), GroupChange::Join) => asker == user,
        (Change::Joined, GroupChange::Join) => true,
        (Change::Policy(policy), GroupChange::SetPolicy(wanted)) => policy.bits() == wanted.bits(),
        (Change::Policy(policy), GroupChange::SetOpen(is_open)) => policy.is_open() == *is_open,
        (Change::Policy(policy), GroupChange::OpenAfter(_)) => policy.is_open(),
        (Change::Policy(policy), GroupChange::ShareHistory) => policy.allows(Policy::OPEN_HISTORY),
        (change, request) => Some(change) == requested(request).as_ref(),
    }
}

/// Converts a requested change into the change that the group's message records. Returns `None` if that depends on the
/// group's state.
fn requested(change: &GroupChange) -> Option<Change> {
    Some(match change {
        GroupChange::Invite(user) => Change::Invited(user.clone()),
        GroupChange::Add(user) | GroupChange::LetIn { user, .. } => Change::Added(user.clone()),
        GroupChange::Remove(user) => Change::Removed(user.clone()),
        GroupChange::Accept => Change::Joined,
        GroupChange::Rename(title) => Change::Renamed(title.clone()),
        GroupChange::Describe(description) => Change::Described(description.clone()),
        GroupChange::SetRole(user, role) => Change::Role(*role, user.clone()),
        GroupChange::Leave
        | GroupChange::SetPolicy(_)
        | GroupChange::SetOpen(_)
        | GroupChange::OpenAfter(_)
        | GroupChange::ShareHistory
        | GroupChange::Join => return None,
    })
}

/// Checks if `user` may make the change, and returns it with the memberships that it alters. Returns `None` if the
/// group is already as requested.
fn plan(
    group: &Group,
    user: &UserId,
    change: &GroupChange,
    members_max: usize,
) -> Result<Option<Plan>, ErrorCode> {
    let membership = group.membership(user);
    let role = match (membership, change) {
        (Membership::Joined(role), _) => role,
        (_, GroupChange::Join) => return open_group::join(group, user, members_max),
        // A member has to sign the admission first, or the other members would raise an alarm.
        (Membership::Invited, GroupChange::Accept) if group.is_asker(user) => {
            return Err(ErrorCode::NotAllowed);
        }
        (Membership::Invited, GroupChange::Accept) => return Ok(Some(accept(group, user))),
        (Membership::Invited, GroupChange::Leave) => {
            return Ok(Some(Plan {
                change: Change::Left(None),
                memberships: vec![(user.clone(), Membership::Gone)],
            }));
        }
        // A repeated request to leave.
        (Membership::Gone, GroupChange::Leave) if group.roster.contains_key(user) => return Ok(None),
        (Membership::Invited | Membership::Gone, _) => return Err(ErrorCode::NotMember),
    };
    let memberships = match change {
        GroupChange::Accept | GroupChange::Join => return Ok(None),
        GroupChange::Remove(other) if other == user => return Ok(Some(leave(group, user, role))),
        GroupChange::Leave => return Ok(Some(leave(group, user, role))),
        GroupChange::Invite(other) => invite(group, role, other, members_max)?,
        GroupChange::Add(other) => add(group, role, other, members_max)?,
        GroupChange::LetIn { user: other, asked } => open_group::let_in(group, other, *asked)?,
        GroupChange::Remove(other) => remove(group, role, other)?,
        GroupChange::SetRole(other, new) => set_role(group, (user, role), other, *new)?,
        // Frames may have hidden characters, but a new text may not.
        GroupChange::Rename(title) => {
            GroupTitle::new(title.as_str()).map_err(|_| ErrorCode::InvalidGroup)?;
            set_info(describes(role, group.info.policy), group.info.title == *title)?
        }
        GroupChange::Describe(text) => {
            GroupDescription::new(text.as_str()).map_err(|_| ErrorCode::InvalidGroup)?;
            set_info(describes(role, group.info.policy), group.info.description == *text)?
        }
        GroupChange::SetPolicy(policy) => return open_group::set_policy(group, role, *policy),
        GroupChange::SetOpen(is_open) => return open_group::set_open(group, role, *is_open),
        GroupChange::OpenAfter(_) => return open_group::set_open(group, role, true),
        GroupChange::ShareHistory => return open_group::share_history(group, role),
    };
    Ok(requested(change).zip(memberships).map(|(change, memberships)| Plan { change, memberships }))
}

/// Users whose membership changes, each with the new membership. `None` if the group is already as requested.
pub(crate) type NewMemberships = Option<Vec<(UserId, Membership)>>;

fn invite(
    group: &Group,
    role: Role,
    other: &UserId,
    members_max: usize,
) -> Result<NewMemberships, ErrorCode> {
    check(invites(role, group.info.policy))?;
    match group.membership(other) {
        Membership::Gone => {
            open_group::check_return(group, role, other)?;
            check_capacity(group, other, members_max)?;
        }
        Membership::Invited if group.is_asker(other) => {}
        Membership::Invited | Membership::Joined(_) => return Ok(None),
    }
    Ok(Some(vec![(other.clone(), Membership::Invited)]))
}

fn add(group: &Group, role: Role, other: &UserId, members_max: usize) -> Result<NewMemberships, ErrorCode> {
    check(adds(role, group.info.policy) || open_group::may_add(group, role, other))?;
    match group.membership(other) {
        Membership::Joined(_) => return Ok(None),
        Membership::Gone => {
            open_group::check_return(group, role, other)?;
            check_capacity(group, other, members_max)?;
        }
        Membership::Invited => {}
    }
    Ok(Some(vec![(other.clone(), Membership::Joined(Role::Member))]))
}

fn remove(group: &Group, role: Role, other: &UserId) -> Result<NewMemberships, ErrorCode> {
    match group.membership(other) {
        Membership::Gone if !group.roster.contains_key(other) => return Err(ErrorCode::UnknownMember),
        // Leaving first must not get around a removal from an open group.
        Membership::Gone
            if role >= Role::Admin && group.info.policy.is_open() && !group.has_removed(other) => {}
        Membership::Gone => return Ok(None),
        Membership::Invited if group.is_asker(other) => check(role >= Role::Admin)?,
        // Members who may invite users may also withdraw invitations.
        Membership::Invited => check(invites(role, group.info.policy))?,
        Membership::Joined(theirs) => check(role >= Role::Admin && role > theirs)?,
    }
    Ok(Some(vec![(other.clone(), Membership::Gone)]))
}

fn leave(group: &Group, user: &UserId, role: Role) -> Plan {
    leave_to(user, if role == Role::Owner { group.successor(user) } else { None })
}

fn leave_to(user: &UserId, successor: Option<UserId>) -> Plan {
    let mut memberships = vec![(user.clone(), Membership::Gone)];
    memberships.extend(successor.clone().map(|successor| (successor, Membership::Joined(Role::Owner))));
    Plan { change: Change::Left(successor), memberships }
}

fn set_role(
    group: &Group,
    (user, role): (&UserId, Role),
    other: &UserId,
    new: Role,
) -> Result<NewMemberships, ErrorCode> {
    check(role == Role::Owner)?;
    let theirs = group.role(other).ok_or(ErrorCode::UnknownMember)?;
    if theirs == new {
        return Ok(None);
    }
    // A group always has one owner, so the role can only be handed over.
    check(theirs != Role::Owner)?;
    let mut memberships = vec![(other.clone(), Membership::Joined(new))];
    if new == Role::Owner {
        memberships.push((user.clone(), Membership::Joined(Role::Admin)));
    }
    Ok(Some(memberships))
}

/// Applies `change` to the group's title, description or policy. Returns `false`, and does nothing, for any other kind
/// of change.
fn change_info(group: &mut Group, change: &Change) -> bool {
    match change {
        Change::Renamed(title) => {
            group.info.title = title.clone();
            true
        }
        Change::Described(description) => {
            group.info.description = description.clone();
            true
        }
        Change::Policy(policy) => {
            group.info.policy = *policy;
            true
        }
        Change::Created(_)
        | Change::Invited(_)
        | Change::Added(_)
        | Change::Joined
        | Change::Removed(_)
        | Change::Left(_)
        | Change::Role(..) => false,
    }
}

/// Plans a change of title or description. Fails unless `is_allowed`. Returns `None` if the group already has
/// the requested value (`is_so`), and otherwise an empty list, because no membership changes.
fn set_info(is_allowed: bool, is_so: bool) -> Result<NewMemberships, ErrorCode> {
    check(is_allowed)?;
    Ok((!is_so).then(Vec::new))
}

pub(crate) fn accept(group: &Group, user: &UserId) -> Plan {
    // A user who joins a group without members becomes its owner, because nobody could change the group otherwise.
    let role = if group.joined == 0 { Role::Owner } else { Role::Member };
    Plan { change: Change::Joined, memberships: vec![(user.clone(), Membership::Joined(role))] }
}

pub(crate) const fn check(is_allowed: bool) -> Result<(), ErrorCode> {
    if is_allowed { Ok(()) } else { Err(ErrorCode::NotAllowed) }
}

pub(crate) fn invites(role: Role, policy: Policy) -> bool {
    role >= Role::Admin || policy.allows(Policy::MEMBERS_INVITE)
}

pub(crate) fn adds(role: Role, policy: Policy) -> bool {
    policy.allows(Policy::MEMBERS_ADD) || role >= Role::Admin && policy.allows(Policy::ADMINS_ADD)
}

/// Refuses to add or invite `user` if the group has too many members and invited users, or too many former members.
pub(crate) fn check_capacity(group: &Group, user: &UserId, members_max: usize) -> Result<(), ErrorCode> {
    if user.as_str() == iris_types::EVERYBODY {
        return Err(ErrorCode::UnknownUser);
    }
    let is_full = group.joined + group.invited >= members_max;
    let is_new = !group.roster.contains_key(user);
    if is_full || is_new && group.roster.len() >= GROUP_ROSTER_MAX {
        Err(ErrorCode::GroupFull)
    } else {
        Ok(())
    }
}

/// Changes a user's membership in the group's roster. `seq` is that of the message which records the change, and
/// `keys` is the end of the key log after it. Returns the `Recipient` with which that message is delivered to the user.
fn set_membership(
    group: &mut Group,
    user: &UserId,
    membership: Membership,
    entry: Entry,
    (seq, keys): (Seq, KeyLogEnd),
) -> Recipient {
    let mut member = group.roster.get(user).cloned().unwrap_or_else(Member::never_joined);
    let (before, is_open) = (member.membership, group.info.policy.allows(Policy::OPEN_HISTORY));
    let mut recipient = Recipient::member(user.clone());
    member.membership = membership;
    member.entry = if matches!(membership, Membership::Joined(_)) { Entry::ByInvitation } else { entry };
    match (before, membership) {
        (Membership::Joined(_), Membership::Joined(_)) => {}
        (_, Membership::Joined(_)) => {
            recipient.is_joining = true;
            member.since = seq;
            member.marks =
                member.marks.merged(ReceiptMarkers { delivered: seq, read: Seq(seq.0.saturating_sub(1)) });
            if is_open {
                member.periods.clear();
            }
            // Only the latest periods are kept, because a user may join any number of times. The messages of a removed
            // period are hidden from the user.
            if member.periods.len() >= MEMBERSHIP_PERIODS_MAX {
                member.periods.remove(0);
            }
            member.periods.push(MembershipPeriod { first: if is_open { Seq(1) } else { seq }, last: None });
        }
        (_, Membership::Invited) => {
            (recipient.is_joining, recipient.standing) = (true, MembershipStatus::Invited);
            member.since = seq;
        }
        (_, Membership::Gone) => {
            recipient.standing = MembershipStatus::Gone;
            // An invited user never saw the messages since the invitation, so they do not count as unread.
            recipient.is_joining = before == Membership::Invited;
            member.since = seq;
            if let Some(period) = member.periods.last_mut().filter(|one| one.last.is_none()) {
                period.last = Some(seq);
                member.key_log_end = keys;
            }
        }
    }
    group.put(user.clone(), member);
    recipient
}
