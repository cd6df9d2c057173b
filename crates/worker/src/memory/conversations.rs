//! Conversations in memory.

use std::collections::VecDeque;
use std::sync::Arc;

use iris_types::{CellId, ConversationId, UserId, VnodeId};
use iris_vnode::conversation::KeyLog;
use iris_vnode::{ChunkNumber, Conversation};

use crate::commands::QueuedCommand;
use crate::memory::refs::ConversationKey;
use crate::memory::users::OVERHEAD_BYTES;

/// Bytes of a loaded conversation with an empty queue, roughly.
pub(crate) const CONVERSATION_BYTES: usize =
    size_of::<CachedConversation>() + size_of::<KeyLog>() + OVERHEAD_BYTES;

/// A conversation in memory, loaded or being loaded.
#[derive(Debug)]
pub(crate) struct CachedConversation {
    pub(crate) id: ConversationId,
    pub(crate) key: ConversationKey,
    pub(crate) vnode: VnodeId,
    /// Cell that decides the conversation, if that is another one. The conversation is then empty here. For a group it is
    /// known once the group is loaded.
    pub(crate) remote_home: Option<CellId>,
    pub(crate) participants: Participants,
    /// State of the conversation, with its members and recent messages. `None` while it is being loaded.
    pub(crate) conversation: Option<Conversation>,
    /// Commands for this conversation that are not decided yet, in the order of their arrival.
    pub(crate) queue: VecDeque<QueuedCommand>,
    /// Streams whose next forward waits for this conversation to be loaded. Each is given as (source vnode, destination
    /// vnode).
    pub(crate) streams: Vec<(VnodeId, VnodeId)>,
    /// `true` if a timer is set to send receipts to the authors of this group's messages. The group is not evicted
    /// meanwhile.
    pub(crate) has_receipts_scheduled: bool,
    /// `true` if the first queued command waits for a flush, because the memory tables have no room for the rows that
    /// it will create.
    pub(crate) awaits_room: bool,
    /// Bytes of memory that the group's roster takes, as last counted towards the limit of the cache. 0 for a direct
    /// conversation, which has no roster.
    pub(crate) roster_bytes: usize,
    pub(crate) used: bool,
}

impl CachedConversation {
    /// Returns `true` if the conversation must not be evicted: it is being loaded, or has uncommitted changes, queued
    /// commands or scheduled receipts. `committed` is the number of the last committed chunk.
    pub(super) fn is_needed(&self, committed: ChunkNumber) -> bool {
        self.conversation.as_ref().is_none_or(|loaded| loaded.last_change > committed)
            || !self.queue.is_empty()
            || self.has_receipts_scheduled
    }
}

/// Kind of a conversation, with the vnodes of its members, to which its messages are delivered.
#[derive(Debug)]
pub(crate) enum Participants {
    /// A direct conversation. `names` are its two users in ascending order, and `homes` their vnodes in the same order.
    Direct { names: [UserId; 2], homes: [VnodeId; 2] },
    /// A group. `homes` caches its members by vnode, with the version of the group from which they were computed. It is
    /// `None` until they are first needed.
    Group { homes: Option<(u64, MembersByVnode)> },
}

/// Members of a group, listed by the vnode to which they belong. The vnodes are in ascending order, and so are the
/// users of each vnode.
pub(crate) type MembersByVnode = Arc<Vec<(VnodeId, Vec<UserId>)>>;
