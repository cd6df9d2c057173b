//! Decides who pins messages, and who reads the pins.

use iris_types::{Attributes, Body, ErrorCode, Pin, Pins, Timestamp, UserId};

use crate::conversation::{Author, Conversation, Members};
use crate::group::describes;
use crate::{Event, rows};

/// Checks that `author`, who may write in the conversation, may make the change of pins that `body` has. Its target need not
/// exist: a restore may have lost it, and readers skip such a pin.
pub(crate) fn check(conversation: &Conversation, author: &Author, body: &Body) -> Result<(), ErrorCode> {
    if body.attributes().pin.is_none() {
        return Ok(());
    }
    match (conversation.group(), author) {
        (Some(group), Author::Member(user))
            if !group.role(user).is_some_and(|role| describes(role, group.info.policy)) =>
        {
            Err(ErrorCode::NotAllowed)
        }
        _ => Ok(()),
    }
}

/// Changes the pins as a new message says. Returns the event that the caller commits together with that message.
pub fn follow(conversation: &mut Conversation, attributes: &Attributes, now: Timestamp) -> Option<Event> {
    match &mut conversation.members {
        Members::Direct(direct) => {
            direct.pins = direct.pins.after(attributes, now)?;
            Some(Event::DirectMembers {
                conversation: conversation.id,
                members: rows::direct_members_value(direct),
            })
        }
        Members::Group(group) => {
            group.info.pins = group.info.pins.after(attributes, now)?;
            Some(Event::Group { group: conversation.id, info: group.info.encode() })
        }
        Members::NotCreated => None,
    }
}

/// Returns the pins of the messages that `user` may read. They may be sent once [`Conversation::last_change`] is committed.
///
/// # Errors
/// [`ErrorCode::NotMember`].
pub fn read(conversation: &Conversation, user: &UserId, now: Timestamp) -> Result<Pins, ErrorCode> {
    let stored = match &conversation.members {
        Members::Direct(direct) => &direct.pins,
        Members::Group(group) if group.role(user).is_some() => &group.info.pins,
        Members::Group(_) | Members::NotCreated => return Err(ErrorCode::NotMember),
    };
    let periods = conversation.group().and_then(|group| group.roster.get(user)).map(|member| &member.periods);
    let may_read = |pin: &Pin| {
        periods.is_none_or(|all| {
            all.iter().any(|period| period.first <= pin.seq && period.last.is_none_or(|last| pin.seq <= last))
        })
    };
    Ok(Pins { conversation: conversation.id, items: stored.at(now).filter(may_read).collect() })
}
