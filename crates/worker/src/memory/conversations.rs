//! Conversations in memory.

use std::collections::VecDeque;
use std::sync::Arc;

use iris_types::{ConversationId, UserId, VnodeId};
use iris_vnode::{ChunkNumber, Conversation};

use crate::commands::QueuedCommand;
use crate::memory::refs::ConversationKey;
use crate::memory::users::OVERHEAD_BYTES;

/// Bytes of a loaded conversation with an empty queue, roughly.
pub(crate) const CONVERSATION_BYTES: usize = size_of::<CachedConversation>() + OVERHEAD_BYTES;

/// A conversation in memory, loaded or being loaded.
#[derive(Debug)]
pub(crate) struct CachedConversation {
    pub(crate) id: ConversationId,
    pub(crate) key: ConversationKey,
    pub(crate) vnode: VnodeId,
    pub(crate) participants: Participants,
    /// Members and recent messages. `None` while the conversation is being loaded.
    pub(crate) conversation: Option<Conversation>,
    /// Commands in the order of their arrival.
    pub(crate) queue: VecDeque<QueuedCommand>,
    /// Streams, as source and destination, whose next forward waits for this conversation.
    pub(crate) streams: Vec<(VnodeId, VnodeId)>,
    /// `true` if receipts for the authors of messages in the group are planned.
    pub(crate) has_receipts_scheduled: bool,
    /// `true` if the next command waits until there is memory for the rows that it creates.
    pub(crate) awaits_room: bool,
    /// Bytes that the group's roster took after its last change. 0 for a direct conversation, which has no roster.
    pub(crate) roster_bytes: usize,
    pub(crate) used: bool,
}

impl CachedConversation {
    /// Returns `true` if the conversation is being loaded, has changes that are not committed, or has planned work.
    pub(super) fn is_needed(&self, committed: ChunkNumber) -> bool {
        self.conversation.as_ref().is_none_or(|loaded| loaded.last_change > committed)
            || !self.queue.is_empty()
            || self.has_receipts_scheduled
    }
}

/// Members of a conversation, as far as they are known before it is loaded.
#[derive(Debug)]
pub(crate) enum Participants {
    /// The two users in ascending order, and their vnodes.
    Direct { names: [UserId; 2], homes: [VnodeId; 2] },
    /// A group. `homes` caches its members by vnode, with the version of the group from which they were computed. It is
    /// `None` until they are first needed.
    Group { homes: Option<(u64, MembersByVnode)> },
}

/// Members of a group by vnode, both in ascending order.
pub(crate) type MembersByVnode = Arc<Vec<(VnodeId, Vec<UserId>)>>;
