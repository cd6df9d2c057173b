//! Decides a request to block or unblock another user.

use iris_types::UserId;

use crate::conversation::Conversation;
use crate::events::Event;
use crate::{ChunkNumber, rows};

/// Records that `user` blocks the other member of a direct conversation, or unblocks that member if `on` is `false`.
/// Returns the event that stores the change, or `None` if nothing changes.
pub fn decide(conversation: &mut Conversation, user: &UserId, on: bool, chunk: ChunkNumber) -> Option<Event> {
    let id = conversation.id;
    let direct = conversation.direct_mut()?;
    let side = direct.side_of(user)?;
    let member = &mut direct.members[usize::from(side.number())];
    if member.blocks == on {
        return None;
    }
    member.blocks = on;
    let event = Event::DirectMembers { conversation: id, members: rows::direct_members_value(direct) };
    conversation.last_change = chunk;
    Some(event)
}
