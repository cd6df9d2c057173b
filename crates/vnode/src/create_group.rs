//! Decides the creation of a group.

use bytes::BufMut;
use iris_types::{
    Change, CreateGroup, ErrorCode, GroupDescription, GroupTitle, MembershipStatus, Policy, ReceiptMarkers,
    Role, Timer, Timestamp, UserId,
};
use sha2::{Digest, Sha256};

use crate::ChunkNumber;
use crate::change_group::{DecidedChange, Decision};
use crate::conversation::{Author, Conversation, Members};
use crate::events::{Authorship, Event};
use crate::forward::Recipient;
use crate::group::{Group, GroupInfo, Member, Membership, MembershipPeriod};
use crate::rows::MessageRow;
use crate::send_message::{DedupLookup, IdCheck, append, check_device, check_id, check_users, compare_id};

/// Decides a request to create a group. `conversation` is the state loaded for the new group's id, which is derived
/// from the creator and the request's id. `members_max` limits the number of members and invited users.
pub fn decide(
    conversation: &mut Conversation,
    creator: &UserId,
    create: &CreateGroup,
    members_max: usize,
    lookups: DedupLookup,
    (now, chunk): (Timestamp, ChunkNumber),
) -> Decision {
    let request = request_hash(create);
    let author = Author::Member(creator.clone());
    let is_same = |_: &MessageRow| conversation.group().is_some_and(|group| group.info.request == request);
    let id_key = match compare_id(conversation, &author, create.id, &lookups, is_same) {
        IdCheck::New(id_key) => id_key,
        IdCheck::Duplicate { sent, after } => return Decision::Duplicate { sent, after },
        IdCheck::Refused { code, after } => return Decision::Refused { code, after },
    };
    let checked = check_id(create.id, now, &lookups).and_then(|()| check_device(&lookups)).and_then(|()| {
        let is_new = matches!(conversation.members, Members::NotCreated);
        // The group exists, but the id of the request that created it is no longer stored.
        if is_new { Ok(()) } else { Err(ErrorCode::IdTooOld) }
    });
    // A refusal would let one user's block keep all the others out of the group.
    let is_wanted = |user: &&UserId| *user != creator && !lookups.blockers.contains(user);
    let mut others: Vec<&UserId> = create.members.iter().filter(is_wanted).collect();
    others.sort_unstable();
    others.dedup();
    let checked = checked
        .and_then(|()| if others.len() + 1 > members_max { Err(ErrorCode::GroupFull) } else { Ok(()) })
        .and_then(|()| check_names(create))
        .and_then(|()| check_users(&lookups));
    if let Err(code) = checked {
        return Decision::Refused { code, after: conversation.last_change };
    }
    // The first seq is usually 1. If an operator gave up damaged data of the group, it follows the messages that are
    // still in the inboxes of members.
    let Some(seq) = conversation.last.next() else {
        return Decision::Refused { code: ErrorCode::Unavailable, after: conversation.last_change };
    };
    let membership = initial_membership(create.policy);
    let CreateGroup { title, description, policy, .. } = create.clone();
    let info = GroupInfo {
        title,
        description,
        policy,
        created_at: now,
        request,
        timer: Timer::OFF,
        pins: Default::default(),
        hooks: Vec::new(),
        opened_at: Timestamp(0),
    };
    let mut group = Group::new(info);
    let mut recipients = Vec::with_capacity(others.len() + 1);
    let mut events = vec![Event::Group { group: conversation.id, info: group.info.encode() }];
    let everybody = [(creator, Membership::Joined(Role::Owner))];
    for (user, membership) in everybody.into_iter().chain(others.into_iter().map(|user| (user, membership))) {
        let periods = match membership {
            Membership::Joined(_) => vec![MembershipPeriod { first: seq, last: None }],
            Membership::Invited | Membership::Gone => Vec::new(),
        };
        let marks = ReceiptMarkers { delivered: seq, read: seq };
        let member = Member { membership, since: seq, marks, periods, ..Member::never_joined() };
        events.push(Event::Member { group: conversation.id, user: user.clone(), member: member.encode() });
        let standing = if membership == Membership::Invited {
            MembershipStatus::Invited
        } else {
            MembershipStatus::Member
        };
        recipients.push(Recipient { standing, is_joining: true, ..Recipient::member(user.clone()) });
        group.put(user.clone(), member);
    }
    conversation.members = Members::Group(Box::new(group));
    let body = Change::Created(create.title.clone()).to_body();
    let authorship = Authorship::Group { author: creator.clone() };
    let (event, sent) = append(conversation, authorship, create.id, id_key, body, (seq, now), chunk);
    Decision::New(DecidedChange { event, sent, events, recipients })
}

/// Refuses hidden characters, which frames may have, and the name that stands for all colleagues.
fn check_names(create: &CreateGroup) -> Result<(), ErrorCode> {
    GroupTitle::new(create.title.as_str()).map_err(|_| ErrorCode::InvalidGroup)?;
    GroupDescription::new(create.description.as_str()).map_err(|_| ErrorCode::InvalidGroup)?;
    if create.members.iter().any(|user| user.as_str() == iris_types::EVERYBODY) {
        return Err(ErrorCode::UnknownUser);
    }
    Ok(())
}

/// Returns the membership that the users listed in a request to create a group get. They become members if `policy`
/// allows adding users without an invitation. Otherwise they are invited.
fn initial_membership(policy: Policy) -> Membership {
    let adds = policy.allows(Policy::ADMINS_ADD) || policy.allows(Policy::MEMBERS_ADD);
    if adds { Membership::Joined(Role::Member) } else { Membership::Invited }
}

/// Returns a hash of all fields of the request except its id. It distinguishes a retry from a different request that
/// reuses the id.
fn request_hash(create: &CreateGroup) -> [u8; 16] {
    let mut bytes = Vec::new();
    bytes.put_u8(create.policy.bits());
    for text in [create.title.as_bytes(), create.description.as_bytes()] {
        bytes.put_u16(u16::try_from(text.len()).unwrap_or(u16::MAX));
        bytes.put_slice(text);
    }
    for member in &create.members {
        crate::codec::put_name(&mut bytes, member.as_bytes());
    }
    let mut short = [0; 16];
    short.copy_from_slice(&<[u8; 32]>::from(Sha256::digest(&bytes))[..16]);
    short
}
