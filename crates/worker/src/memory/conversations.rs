//! Conversations in memory.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use iris_types::{CellId, ConversationId, Monotonic, Seq, UserId, VnodeId};
use iris_vnode::conversation::KeyLog;
use iris_vnode::home::Home;
use iris_vnode::{ChunkNumber, Conversation, Members};

use crate::commands::QueuedCommand;
use crate::ephemeral::ReplyTo;
use crate::memory::refs::{ConversationKey, UserRef};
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
    /// Cell that decides the conversation, if that is another one. The conversation is then empty here. It is certain once
    /// the conversation is loaded.
    pub(crate) remote_home: Option<CellId>,
    /// `None` in a deployment with one cell.
    pub(crate) homes: Option<Box<Homes>>,
    pub(crate) participants: Participants,
    /// The two members of a direct conversation where they were last found in memory, the lower name first. They may
    /// have been evicted since.
    pub(crate) member_slots: [UserRef; 2],
    /// State of the conversation, with its members and recent messages. `None` while it is being loaded.
    pub(crate) conversation: Option<Conversation>,
    /// `true` if this is a direct conversation that had nothing but key events when it was loaded, and in which nobody has
    /// been blocked since. Always `false` with several cells, where a lost region may have taken the newest events along.
    pub(crate) was_unused: bool,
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
    /// `true` if the first queued command creates many rows, and waits for its turn in a later chunk.
    pub(crate) awaits_chunk: bool,
    /// Bytes of memory that the group's roster takes, as last counted towards the limit of the cache. 0 for a direct
    /// conversation, which has no roster.
    pub(crate) roster_bytes: usize,
    pub(crate) used: bool,
}

impl CachedConversation {
    /// Returns a conversation that is not loaded yet, for a deployment with one cell.
    pub(crate) const fn new(key: ConversationKey, vnode: VnodeId, participants: Participants) -> Self {
        Self {
            id: key.id(),
            key,
            vnode,
            remote_home: None,
            homes: None,
            participants,
            member_slots: [UserRef::NONE; 2],
            conversation: None,
            was_unused: false,
            queue: VecDeque::new(),
            streams: Vec::new(),
            has_receipts_scheduled: false,
            awaits_room: false,
            awaits_chunk: false,
            roster_bytes: 0,
            used: true,
        }
    }

    /// Returns `true` if the conversation must not be evicted: it is being loaded, or has uncommitted changes, queued
    /// commands or scheduled receipts. `committed` is the number of the last committed chunk.
    pub(super) fn is_needed(&self, committed: ChunkNumber) -> bool {
        self.conversation.as_ref().is_none_or(|loaded| loaded.last_change > committed)
            || !self.queue.is_empty()
            || self.has_receipts_scheduled
            || self.homes.as_ref().is_some_and(|homes| homes.last_change > committed)
    }

    /// Returns `true` if no conversation list can have a row about this conversation. Such rows are written only with or
    /// after a message or a block.
    pub(crate) fn is_in_no_list(&self) -> bool {
        self.was_unused && self.conversation.as_ref().is_some_and(|loaded| loaded.last == Seq::ZERO)
    }

    /// Returns `true` while the conversation is being loaded, if [`Self::is_in_no_list`] may be `true` afterwards.
    pub(crate) const fn may_turn_out_unused(&self) -> bool {
        self.conversation.is_none() && self.homes.is_none() && matches!(self.key, ConversationKey::Direct(_))
    }

    /// Returns `true` for a loaded group of which this cell knows nothing, and which may be at home in another one.
    pub(crate) fn is_unknown_group(&self) -> bool {
        self.homes.as_ref().is_some_and(|homes| !homes.is_stored)
            && self.conversation.as_ref().is_some_and(|loaded| matches!(loaded.members, Members::NotCreated))
    }
}

/// The knowledge of a conversation about its own home, and about those of its members.
#[derive(Debug, Default)]
pub(crate) struct Homes {
    /// `true` if a row of this cell names the conversation's home.
    pub(crate) is_stored: bool,
    /// Chunk in which this cell has chosen another one as the home.
    pub(crate) chosen_in: ChunkNumber,
    /// Cells that have been told of this choice since the conversation was loaded, each as the bit with its number.
    pub(crate) told: u64,
    /// `true` if the conversation had no rows but those about homes when it was loaded.
    pub(crate) had_no_rows: bool,
    /// Homes to which entries are sent, for the members for whom that is not the first one.
    pub(crate) members: BTreeMap<UserId, Home>,
    pub(crate) probes: BTreeMap<UserId, SentProbe>,
    /// Other cells that have asked for the group while it is being loaded.
    pub(crate) askers: Vec<ReplyTo>,
    /// Chunk with the last change of a row about homes.
    pub(crate) last_change: ChunkNumber,
}

/// A probe to a member that has no answer yet.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SentProbe {
    pub(crate) number: u64,
    /// Time from which on it counts as lost.
    pub(crate) until: Monotonic,
    /// Last message of the conversation before the probe. `None` once any other entry for the member has followed it.
    pub(crate) behind: Option<Seq>,
}

/// The place to which a conversation sends the entries of a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Address {
    /// The member's own vnode, or the conversation's twin in another cell.
    pub(crate) vnode: VnodeId,
    /// Version of the member's home.
    pub(crate) version: u16,
}

/// Kind of a conversation, with the vnodes of its members, to which its messages are delivered.
#[derive(Debug)]
pub(crate) enum Participants {
    /// A direct conversation. `names` are its two users in ascending order, and `homes` their addresses in the same order.
    Direct { names: [UserId; 2], homes: [Address; 2] },
    /// A group. `homes` caches its members by vnode, with the version of the group from which they were computed. It is
    /// `None` until they are first needed.
    Group { homes: Option<(u64, MembersByVnode)> },
}

/// Members of a group, listed by the vnode to which they belong. The vnodes are in ascending order, and so are the
/// users of each vnode, each with the version of the user's home.
pub(crate) type MembersByVnode = Arc<Vec<(VnodeId, Vec<(UserId, u16)>)>>;
