//! The calls with which operators read, remove and take over the webhooks of a group, whoever its members are.

use iris_types::hook::{HookChange, notice_author};
use iris_types::{ConversationId, ErrorCode, GroupTitle, HookName, MessageId, Timestamp, UserId};

use super::{hash_of, record, revoke};
use crate::ChunkNumber;
use crate::change_group::Decision;
use crate::conversation::{Author, Conversation};
use crate::events::Event;
use crate::send_message::{DedupLookup, IdCheck, check_id, compare_id};
use crate::stored_hook::{StoredHook, Tenure};

/// An operator's call about the webhooks of a group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HookCall {
    pub group: ConversationId,
    pub action: HookAction,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HookAction {
    Read,
    /// `id` is that of the message which tells the members.
    Remove {
        name: HookName,
        id: MessageId,
    },
    /// Lets a webhook outlive its maker.
    TakeOver {
        name: HookName,
    },
}

/// The facts about a webhook that are no secret.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HookDetails {
    pub name: HookName,
    pub added_by: UserId,
    pub added_at: Timestamp,
    pub tenure: Tenure,
}

impl HookCall {
    /// Returns the id of the message that the call appends, if it appends one.
    #[must_use]
    pub const fn id(&self) -> Option<MessageId> {
        match self.action {
            HookAction::Remove { id, .. } => Some(id),
            HookAction::Read | HookAction::TakeOver { .. } => None,
        }
    }
}

/// Returns the title and the webhooks of a group. One without members has none, because it takes no posts.
///
/// # Errors
/// [`ErrorCode::UnknownConversation`].
pub fn details(conversation: &Conversation) -> Result<(GroupTitle, Vec<HookDetails>), ErrorCode> {
    let group = conversation.group().ok_or(ErrorCode::UnknownConversation)?;
    let of = |StoredHook { hook, tenure, .. }: &StoredHook| HookDetails {
        name: hook.name.clone(),
        added_by: hook.added_by.clone(),
        added_at: hook.added_at,
        tenure: *tenure,
    };
    let hooks = group.info.hooks.iter().filter(|_| group.joined > 0).map(of).collect();
    Ok((group.info.title.clone(), hooks))
}

/// Removes a webhook, and tells the members in the name of the author of notices.
pub fn remove(
    conversation: &mut Conversation,
    name: &HookName,
    id: MessageId,
    lookups: &DedupLookup,
    (now, chunk): (Timestamp, ChunkNumber),
) -> Decision {
    let id_key = match compare_id(conversation, &Author::Member(notice_author()), id, lookups, |_| true) {
        IdCheck::New(id_key) => id_key,
        IdCheck::Duplicate { sent, after } => return Decision::Duplicate { sent, after },
        IdCheck::Refused { code, after } => return Decision::Refused { code, after },
    };
    let after = conversation.last_change;
    let has_next_seq = conversation.last.next().ok_or(ErrorCode::Unavailable);
    if let Err(code) = check_id(id, now, lookups).and(has_next_seq) {
        return Decision::Refused { code, after };
    }
    let Some(event) = hash_of(conversation, name).and_then(|hash| revoke(conversation, hash, chunk)) else {
        return Decision::Nothing { after };
    };
    let body = HookChange::Removed(name.clone()).to_body();
    record(conversation, notice_author(), (id, id_key), body, vec![event], (now, chunk))
}

/// Marks a webhook as taken over. Returns the event for `chunk`, or `None` if there is no such webhook.
pub fn take_over(conversation: &mut Conversation, name: &HookName, chunk: ChunkNumber) -> Option<Event> {
    let group = conversation.group_mut()?;
    group.info.hooks.iter_mut().find(|stored| stored.hook.name == *name)?.tenure = Tenure::TakenOver;
    let info = group.info.encode();
    conversation.last_change = chunk;
    Some(Event::Group { group: conversation.id, info })
}
