//! Rules for the refusal `unknown_user`.
//!
//! Only a user's own vnode knows if the user exists and is not suspended. The vnode of a conversation therefore asks it,
//! but only for the first message of a pair, for users who are added to a group, and in a direct conversation that
//! carries the mark of a suspension. A mark only causes the question, so one that is out of date refuses nothing.

use iris_types::{Seq, Timestamp, UserId};

use crate::conversation::{Conversation, Side};
use crate::events::Event;
use crate::{ChunkNumber, UserState, rows};

/// Returns `true` if the user has an account or has ever logged in with a token.
#[must_use]
pub fn exists(state: &UserState) -> bool {
    state.account.is_some() || state.devices.as_ref().is_some_and(|devices| devices.last_seen > Timestamp(0))
}

/// Returns `true` if the user exists and is not suspended. So does one of whom a restore has kept only the device list, because
/// senders then repeat the lost messages.
#[must_use]
pub fn is_reachable(state: &UserState) -> bool {
    let has_device_list = state.keys.as_ref().is_some_and(|keys| keys.has_device_list());
    (exists(state) || has_device_list) && state.account.as_ref().is_none_or(|account| !account.is_suspended)
}

/// Returns the recipient of the next direct message from `author`, if the recipient's vnode has to be asked first.
/// `refuses_unknown` is `false` on a server whose users may be written to before their first login.
#[must_use]
pub fn to_check(conversation: &Conversation, author: Side, refuses_unknown: bool) -> Option<&UserId> {
    let (direct, recipient) = (conversation.direct()?, author.other());
    let is_doubtful =
        direct.member(recipient).was_suspended || refuses_unknown && conversation.last == Seq::ZERO;
    (is_doubtful && direct.lower != direct.higher).then(|| recipient.of(direct.names()))
}

/// Sets or clears the mark of a suspension for one member of a direct conversation. Returns the event that stores the
/// change, or `None` if nothing changes.
pub fn mark(conversation: &mut Conversation, member: Side, on: bool, chunk: ChunkNumber) -> Option<Event> {
    let id = conversation.id;
    let direct = conversation.direct_mut()?;
    if std::mem::replace(&mut direct.members[usize::from(member.number())].was_suspended, on) == on {
        return None;
    }
    let event = Event::DirectMembers { conversation: id, members: rows::direct_members_value(direct) };
    conversation.last_change = chunk;
    Some(event)
}
