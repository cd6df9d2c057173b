//! Users in memory, and their conversations.

use std::collections::BTreeMap;

use iris_types::request::{ConnectionId, TokenInfo};
use iris_types::{
    ConversationId, Cursor, DeviceId, MembershipStatus, Monotonic, Offset, Seq, Target, Timestamp, UserId,
    VnodeId,
};
use iris_vnode::token_bucket::TokenBucket;
use iris_vnode::{ChunkNumber, StoredItem, UserConversation, UserState};

use crate::commands::{Caller, Waiter};
use crate::memory::user_conversation_reads::UserConversationReads;
use crate::presence::state::{ConnectionSubscriptions, WatchKey, WatcherLease};
use crate::receipts::recent_entries::RecentEntries;
use crate::receipts::state::AckTimer;

/// Estimated bytes of memory that a loaded user or conversation needs besides its struct: its name, and its place in the map
/// by which it is found.
pub(crate) const OVERHEAD_BYTES: usize = 160; // layout

/// Bytes of a loaded user, roughly.
pub(crate) const USER_BYTES: usize = size_of::<CachedUser>() + OVERHEAD_BYTES;

/// Length of a user's `pending_list_updates` from which on committed changes are removed from it.
const PENDING_UPDATES_MIN: usize = 16; // layout

/// A live connection of a user.
#[derive(Debug)]
pub(crate) struct Session {
    pub(crate) id: ConnectionId,
    pub(crate) device: DeviceId,
    pub(crate) token: TokenInfo,
    /// Time of the login. The session with the latest login replaces the others of its device.
    pub(crate) logged_in_at: Timestamp,
}

/// A user in memory, loaded or being loaded.
#[derive(Debug)]
pub(crate) struct CachedUser {
    pub(crate) user: UserId,
    pub(crate) vnode: VnodeId,
    /// Inbox, devices and settings. `None` while the user is being loaded.
    pub(crate) state: Option<UserState>,
    /// Number of the memory table that got the user's newest inbox entry, and offset of the user's first entry in that
    /// table.
    pub(crate) first_unflushed: (u64, Offset),
    pub(crate) sessions: Vec<Session>,
    /// Work that continues when the user is loaded.
    pub(crate) waiters: Vec<Waiter>,
    /// Users whom this user's connections watch.
    pub(crate) watching: Vec<ConnectionSubscriptions>,
    /// `true` if the next renewal of the watches in `watching` is planned.
    pub(crate) is_renewal_scheduled: bool,
    /// Users who watch this user's presence.
    pub(crate) watchers: BTreeMap<WatchKey, WatcherLease>,
    /// Time at which the user's last connection ended. Zero if none has ended since the user was loaded.
    pub(crate) seen: Timestamp,
    /// Send quota: the number of messages that the user may still send. It refills at a fixed rate.
    pub(crate) send_quota: TokenBucket,
    /// Last typing notice that was passed on: conversation, time, and `true` if the user was typing. It is kept to drop
    /// repetitions. `None` if there was none since the user was loaded.
    pub(crate) last_typing: Option<(ConversationId, Monotonic, bool)>,
    /// User conversations in memory. Boxed, because most users have one or two, and a map allocates room for at least
    /// eleven.
    pub(crate) conversations: BTreeMap<ConversationId, Box<CachedUserConversation>>,
    /// Reads of user conversations that are under way.
    pub(crate) conversation_reads: UserConversationReads,
    /// Changes of the conversation list that are newer than the stored rows. Committed ones are removed now and then.
    pub(crate) pending_list_updates: Vec<PendingListUpdate>,
    /// Read markers that are not committed yet.
    pub(crate) pending_read_markers: BTreeMap<ConversationId, PendingReadMarker>,
    /// Latest inbox entries for whose messages no receipts were sent to the authors yet. They save a read of the inbox.
    pub(crate) recent_entries: RecentEntries,
    /// `true` while acknowledged inbox entries are being read from runs, to find out which receipts have to be sent.
    pub(crate) is_reading_entries: bool,
    /// Inbox offset up to which receipts were sent, or held back because a stream was full, since the user was loaded.
    /// Zero if there were none. It is reset to zero to send those again that were held back.
    pub(crate) receipts_handled_up_to: Offset,
    /// `true` while receipts are held back because a stream is full. Until they are sent,
    /// `Devices::receipts_sent_up_to` does not move, so that they are sent even after a crash.
    pub(crate) holds_receipts: bool,
    /// `true` if the user has parked forwards, or a gap for dropped ones, which have to be delivered before newer
    /// entries.
    pub(crate) has_parked_forwards: bool,
    /// Number of queued commands and forwards that need this user in memory.
    pub(crate) pins: u32,
    /// Timer for the acknowledgements and read markers that are not committed yet.
    pub(crate) ack_timer: AckTimer,
    /// `true` if the user was needed since the eviction last examined the user. Such a user is spared once.
    pub(crate) used: bool,
}

/// A user conversation in memory, with its row in the conversation list.
#[derive(Debug, Default)]
pub(crate) struct CachedUserConversation {
    pub(crate) state: UserConversation,
    /// Row in the user's conversation list. `None` means that the list does not contain the conversation.
    pub(crate) listed: Option<CachedListRow>,
    /// Chunk with the last change of `state` or `listed`.
    pub(crate) last_change: ChunkNumber,
}

/// The fields of a conversation list row that decisions need.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CachedListRow {
    pub(crate) last: Seq,
    pub(crate) standing: MembershipStatus,
}

/// Change of a conversation's row in the user's conversation list by a message. It is kept because the row itself is
/// not in memory.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PendingListUpdate {
    pub(crate) conversation: ConversationId,
    pub(crate) listed: CachedListRow,
    pub(crate) last_change: ChunkNumber,
}

/// Newest read marker of the user in a conversation, not committed yet, and the callers who wait until it is durable.
#[derive(Debug)]
pub(crate) struct PendingReadMarker {
    pub(crate) target: Target,
    pub(crate) up_to: Seq,
    pub(crate) callers: Vec<Caller>,
}

impl CachedUser {
    /// Returns `true` if the user has to stay in memory: because of a connection, a load, changes that are not committed
    /// (`committed` is the last committed chunk), or work that waits for the user.
    pub(super) fn is_needed(&self, committed: ChunkNumber) -> bool {
        self.state.as_ref().is_none_or(|state| state.last_change > committed)
            || self.pins > 0
            || self.ack_timer.is_due()
            || !self.sessions.is_empty()
            || !self.waiters.is_empty()
            || self.is_reading_entries
            || !self.conversation_reads.is_empty()
    }

    pub(crate) fn new(user: UserId, vnode: VnodeId) -> Self {
        Self {
            user,
            vnode,
            state: None,
            first_unflushed: (0, Offset::ZERO),
            sessions: Vec::new(),
            waiters: Vec::new(),
            watching: Vec::new(),
            is_renewal_scheduled: false,
            watchers: BTreeMap::new(),
            seen: Timestamp(0),
            send_quota: TokenBucket::default(),
            last_typing: None,
            conversations: BTreeMap::new(),
            conversation_reads: UserConversationReads::default(),
            pending_list_updates: Vec::new(),
            pending_read_markers: BTreeMap::new(),
            recent_entries: RecentEntries::default(),
            is_reading_entries: false,
            receipts_handled_up_to: Offset::ZERO,
            holds_receipts: false,
            has_parked_forwards: false,
            pins: 0,
            ack_timer: AckTimer::default(),
            used: true,
        }
    }

    /// Records a new inbox entry. If the user has connections, the entry stays in memory for its receipt, because it
    /// will be acknowledged soon.
    pub(crate) fn note_entry(&mut self, offset: Offset, item: &StoredItem) {
        if let Some(state) = &mut self.state {
            state.newest = Cursor { offset, fingerprint: Some(item.fingerprint()) };
        }
        if !self.sessions.is_empty() {
            self.recent_entries.add(offset, item, &self.user);
        }
    }

    /// Adds a change of the conversation list. Now and then, committed changes are removed. They are kept while a user
    /// conversation is being read, because the rows that are read may be older than the changes.
    pub(crate) fn add_list_update(&mut self, update: PendingListUpdate, committed: ChunkNumber) {
        let removes_committed = self.pending_list_updates.len() >= PENDING_UPDATES_MIN
            && self.pending_list_updates.len().is_power_of_two();
        if removes_committed && self.conversation_reads.is_empty() {
            self.pending_list_updates.retain(|update| update.last_change > committed);
        }
        self.pending_list_updates.push(update);
    }
}
