//! Users in memory, and their conversations.

use std::collections::BTreeMap;

use iris_types::request::{ConnectionId, TokenInfo};
use iris_types::{
    ConversationId, Cursor, DeviceId, MembershipStatus, Offset, Seq, Target, Timestamp, UserId, VnodeId,
};
use iris_vnode::token_bucket::TokenBucket;
use iris_vnode::{ChunkNumber, StoredItem, UserConversation, UserState};

use crate::commands::{Caller, Waiter};
use crate::memory::small_map::SmallMap;
use crate::memory::typing_notices::TypingNotices;
use crate::memory::user_conversation_reads::UserConversationReads;
use crate::presence::state::{ConnectionSubscriptions, WatchKey, WatcherLease};
use crate::receipts::recent_entries::RecentEntries;
use crate::receipts::state::AckTimer;

/// Estimated bytes of memory that a cached user or conversation needs in addition to its struct, for its name and for
/// its item in the hash map that finds it (`user_index` or `conversation_index`).
pub(crate) const OVERHEAD_BYTES: usize = 160; // layout

/// Bytes of a loaded user, roughly.
pub(crate) const USER_BYTES: usize = size_of::<CachedUser>() + OVERHEAD_BYTES;

/// Smallest length of a user's `pending_list_updates` at which the committed updates are removed from it. Shorter lists
/// are not cleaned up.
const PENDING_UPDATES_MIN: usize = 16; // layout

/// An open, logged-in connection of one of a user's devices.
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
    pub(crate) sessions: Vec<Session>,
    /// Work that continues when the user is loaded.
    pub(crate) waiters: Vec<Waiter>,
    /// For each of this user's connections that has watches: the users whose presence it watches.
    pub(crate) watching: Vec<ConnectionSubscriptions>,
    /// `true` if a timer is set to renew the presence watches in `watching`.
    pub(crate) is_renewal_scheduled: bool,
    /// Users who watch this user's presence.
    pub(crate) watchers: BTreeMap<WatchKey, WatcherLease>,
    /// Time at which the user's last connection ended. Zero if none has ended since the user was loaded.
    pub(crate) seen: Timestamp,
    /// Send quota: the number of messages that the user may still send. It refills at a fixed rate.
    pub(crate) send_quota: TokenBucket,
    /// The number of open groups that the user may still ask to join.
    pub(crate) joins: TokenBucket,
    pub(crate) typing_notices: TypingNotices,
    /// User conversations in memory. Boxed, so that an insertion moves few bytes.
    pub(crate) conversations: SmallMap<ConversationId, Box<CachedUserConversation>>,
    /// Reads of user conversations that are under way.
    pub(crate) conversation_reads: UserConversationReads,
    /// Recent changes of the conversation list for conversations that are not in `conversations`. When such a
    /// conversation is loaded, they are applied on top of its stored row, which may be older. Committed changes are
    /// removed when the list grows.
    pub(crate) pending_list_updates: Vec<PendingListUpdate>,
    /// Read markers that the user's devices have sent, by conversation. They are collected here until `ack_timer`
    /// fires, and then committed.
    pub(crate) pending_read_markers: BTreeMap<ConversationId, PendingReadMarker>,
    /// The user's latest inbox entries whose receipts were not sent yet. When a device acknowledges them, the receipts
    /// can be made without reading the inbox.
    pub(crate) recent_entries: RecentEntries,
    /// `true` while acknowledged inbox entries are being read from runs, to find out which receipts have to be sent.
    pub(crate) is_reading_entries: bool,
    /// Inbox offset up to which the receipts of acknowledged entries were either sent or held back because a stream was
    /// full. Zero if none were since the user was loaded. It is reset to zero to retry the receipts that were held
    /// back.
    pub(crate) receipts_handled_up_to: Offset,
    /// `true` while some of the user's receipts are held back because a stream is full. Meanwhile the stored offset
    /// `Devices::receipts_sent_up_to` does not advance, so that these receipts are not lost in a crash.
    pub(crate) holds_receipts: bool,
    /// `true` if forwards for this user are parked, or were dropped and the inbox has no gap for them yet. New entries
    /// must not be appended to the inbox until that is dealt with, so that the order is kept.
    pub(crate) has_parked_forwards: bool,
    /// Number of waiting commands and forwards that need this user. The user is not evicted while it is above 0.
    pub(crate) pins: u32,
    /// Timer that decides when the user's collected acknowledgements and read markers are committed.
    pub(crate) ack_timer: AckTimer,
    /// `true` if the user was accessed since the eviction last examined the user. The eviction then clears this flag
    /// instead of evicting the user.
    pub(crate) used: bool,
}

/// A user conversation in memory, with its row in the conversation list.
#[derive(Debug, Default)]
pub(crate) struct CachedUserConversation {
    pub(crate) state: UserConversation,
    /// Row in the user's conversation list. `None` means that the list does not contain the conversation.
    pub(crate) listed: Option<CachedListRow>,
    /// Number of the chunk that contains the last change of `state` or `listed`. The value is not evicted before that
    /// chunk is committed.
    pub(crate) last_change: ChunkNumber,
}

/// The cached part of a row of a conversation list: the seq and time of the conversation's last message, and the
/// user's membership status.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CachedListRow {
    pub(crate) last: Seq,
    pub(crate) sent_at: Timestamp,
    pub(crate) standing: MembershipStatus,
}

/// New value of a row of a user's conversation list, set by a message while the row was not in memory. It replaces the
/// stored row if that is loaded before the change is committed.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PendingListUpdate {
    pub(crate) conversation: ConversationId,
    pub(crate) listed: CachedListRow,
    pub(crate) last_change: ChunkNumber,
}

/// Highest uncommitted read marker of a user in one conversation, and the requests that are answered when it is
/// committed.
#[derive(Debug)]
pub(crate) struct PendingReadMarker {
    pub(crate) target: Target,
    pub(crate) up_to: Seq,
    pub(crate) callers: Vec<Caller>,
}

impl CachedUser {
    /// Returns the rate of the user's send quota.
    pub(crate) fn send_rate(&self, limits: &crate::WorkerLimits) -> crate::Rate {
        if self.state.as_ref().is_some_and(UserState::is_bot) { limits.bot_messages } else { limits.messages }
    }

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

    /// Returns `true` if an entry that was sent to the home with `version` can be appended to the inbox at once: the user is
    /// loaded, has that home, and has no parked forwards.
    #[inline]
    pub(crate) fn takes_entries(&self, version: u16) -> bool {
        self.state.as_ref().is_some_and(|state| state.home_version() == version) && !self.has_parked_forwards
    }

    pub(crate) fn new(user: UserId, vnode: VnodeId) -> Self {
        Self {
            user,
            vnode,
            state: None,
            sessions: Vec::new(),
            waiters: Vec::new(),
            watching: Vec::new(),
            is_renewal_scheduled: false,
            watchers: BTreeMap::new(),
            seen: Timestamp(0),
            send_quota: TokenBucket::default(),
            joins: TokenBucket::default(),
            typing_notices: TypingNotices::default(),
            conversations: SmallMap::default(),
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

    /// Records that `item` was appended to the inbox at `offset`. If the user is online, also adds it to
    /// `recent_entries`, because a device will acknowledge it soon and its receipt is needed then.
    pub(crate) fn note_entry(&mut self, offset: Offset, item: &StoredItem) {
        if let Some(state) = &mut self.state {
            state.newest = Cursor { offset, fingerprint: Some(item.fingerprint()) };
        }
        if !self.sessions.is_empty() {
            let reset_at = self.reset_at();
            self.recent_entries.add(offset, item, &self.user, reset_at);
        }
    }

    /// Adds `update` to `pending_list_updates`. Whenever that list has doubled, first removes the updates up to the
    /// chunk `committed`. None are removed while a user conversation is being read, because the read may return an
    /// older row.
    pub(crate) fn add_list_update(&mut self, update: PendingListUpdate, committed: ChunkNumber) {
        let removes_committed = self.pending_list_updates.len() >= PENDING_UPDATES_MIN
            && self.pending_list_updates.len().is_power_of_two();
        if removes_committed && self.conversation_reads.is_empty() {
            self.pending_list_updates.retain(|update| update.last_change > committed);
        }
        if self.pending_list_updates.is_empty() {
            // For most users no second one follows soon.
            self.pending_list_updates.reserve_exact(1);
        }
        self.pending_list_updates.push(update);
    }
}
