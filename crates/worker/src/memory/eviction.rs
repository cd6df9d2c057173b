//! Eviction of users and conversations that were not used lately and have no uncommitted changes.

use iris_vnode::{Map, recipients};

use crate::context::Context;
use crate::memory::conversations::CONVERSATION_BYTES;
use crate::memory::direct_index::DirectIndex;
use crate::memory::refs::{ConversationRef, UserRef};
use crate::memory::users::USER_BYTES;
use crate::memory::vnodes::Vnodes;

/// Range for the number of users and conversations that the eviction examines in one turn, when their memory is over
/// its limit.
const STEPS: std::ops::Range<usize> = 64..32_768; // layout

/// Number of users and conversations that are examined for each one that has to be evicted. Most are examined twice:
/// the first visit clears their flag `used`, and the second evicts them.
const STEPS_PER_EXCESS: usize = 4; // layout

/// Evicts idle users and conversations while their memory exceeds `state_cache_bytes`. One call examines a limited
/// number of them. That number grows with the excess, so that eviction keeps up with the loading of new users.
///
/// Users who are online do not count, because they cannot be evicted: many of them would leave no room for conversations.
pub(crate) fn evict(vnodes: &mut Vnodes, cx: &mut Context) {
    while let Some(slot) = vnodes.eviction.unknown_users.pop() {
        evict_unused(vnodes, cx, slot);
    }
    let (users, conversations) = vnodes.evictable_bytes();
    let excess = (users + conversations).saturating_sub(cx.config.limits.state_cache_bytes);
    if excess == 0 {
        return;
    }
    let steps = (excess / CONVERSATION_BYTES * STEPS_PER_EXCESS).clamp(STEPS.start, STEPS.end);
    for _ in 0..steps {
        let (users, conversations) = vnodes.evictable_bytes();
        if users + conversations <= cx.config.limits.state_cache_bytes {
            return;
        }
        if users > conversations {
            examine_user(vnodes, cx);
        } else {
            examine_conversation(vnodes, cx);
        }
    }
}

/// Updates the worker's counts of sessions and of users who are online, after the number of one user's sessions has
/// changed from `before` to `after`.
pub(crate) fn count_sessions(vnodes: &mut Vnodes, cx: &mut Context, before: usize, after: usize) {
    match (before, after) {
        (0, 1..) => vnodes.eviction.live_users += 1,
        (1.., 0) => vnodes.eviction.live_users = vnodes.eviction.live_users.saturating_sub(1),
        _ => {}
    }
    cx.statistics.sessions = (cx.statistics.sessions + after as u64).saturating_sub(before as u64);
    cx.statistics.users_online = vnodes.eviction.live_users as u64;
}

/// Evicts all conversations that no work needs, even recently used ones, so that an idle worker frees its memory.
pub(crate) fn forget_conversations(vnodes: &mut Vnodes, cx: &mut Context) {
    for _ in 0..vnodes.conversations.span() {
        let next = vnodes.conversations.next(vnodes.eviction.conversation);
        if let Some(state) = vnodes.conversations.get_mut(next) {
            state.used = false;
        }
        examine_conversation(vnodes, cx);
    }
    if vnodes.conversations.len() == 0 {
        vnodes.conversations.shrink();
        vnodes.conversation_index = Map::default();
        vnodes.direct_index = DirectIndex::default();
    }
}

fn examine_user(vnodes: &mut Vnodes, cx: &mut Context) {
    let slot = vnodes.users.next(vnodes.eviction.user);
    vnodes.eviction.user = slot;
    evict_unused(vnodes, cx, slot);
}

/// Evicts a user whom nothing needs and whose flag `used` is not set. If only the flag is in the way, clears it.
fn evict_unused(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef) {
    let committed = cx.log.committed;
    let mono = cx.clocks.mono;
    let Some(user) = vnodes.users.get_mut(slot) else { return }; // The slot is free.
    user.watchers.retain(|_, lease| lease.until > mono);
    let is_needed = user.is_needed(committed)
        || user.is_renewal_scheduled
        || user.is_watched()
        || user.state.iter().flat_map(|state| &state.home).any(|row| row.is_arriving())
        || !user.send_quota.is_full(user.send_rate(&cx.config.limits), mono)
        || user.state.iter().flat_map(|state| &state.keys).any(|keys| keys.has_recent_writes(mono));
    if !is_needed && !std::mem::take(&mut user.used) {
        remove_user(vnodes, cx, slot);
    }
}

/// Removes a user from memory, unless the user has sessions, uncommitted changes or waiting work. Returns `true` if the
/// user is not in memory afterwards. Eviction resets the user's send quota, and forgets who watches the user's presence
/// until those watches are renewed.
pub(crate) fn evict_user(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef) -> bool {
    let committed = cx.log.committed;
    if vnodes.users.get(slot).is_some_and(|user| user.is_needed(committed)) {
        return false;
    }
    remove_user(vnodes, cx, slot);
    true
}

fn remove_user(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef) {
    if let Some(user) = vnodes.users.remove(slot) {
        vnodes.user_index.remove(&user.user);
        cx.statistics.evictions += 1;
    }
}

fn examine_conversation(vnodes: &mut Vnodes, cx: &mut Context) {
    let slot = vnodes.conversations.next(vnodes.eviction.conversation);
    vnodes.eviction.conversation = slot;
    let Some(state) = vnodes.conversations.get_mut(slot) else { return }; // The slot is free.
    if !state.is_needed(cx.log.committed) && !std::mem::take(&mut state.used) {
        evict_conversation(vnodes, cx, slot);
    }
}

/// Removes a conversation from memory unless some work needs its state. Returns `true` if it is not in memory any more.
pub(crate) fn evict_conversation(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef) -> bool {
    if vnodes.conversations.get(slot).is_some_and(|state| state.is_needed(cx.log.committed)) {
        return false;
    }
    if let Some(state) = vnodes.conversations.remove(slot) {
        vnodes.conversation_index.remove(&state.key);
        vnodes.eviction.roster_bytes = vnodes.eviction.roster_bytes.saturating_sub(state.roster_bytes);
        cx.statistics.evictions += 1;
    }
    true
}

impl Vnodes {
    /// Lets the end of the turn evict the user in `slot` if that user does not exist, so that questions about invented
    /// names do not displace other users.
    pub(crate) fn evict_if_unknown(&mut self, slot: UserRef) {
        if let Some(user) = self.users.get_mut(slot)
            && user.state.as_ref().is_some_and(|state| !recipients::exists(state))
        {
            user.used = false;
            self.eviction.unknown_users.push(slot);
        }
    }

    /// Returns the estimated bytes of memory that eviction could free: those of all users without sessions, and those
    /// of all conversations.
    fn evictable_bytes(&self) -> (usize, usize) {
        let users = self.users.len().saturating_sub(self.eviction.live_users);
        (users * USER_BYTES, self.conversation_bytes())
    }

    fn conversation_bytes(&self) -> usize {
        self.conversations.len() * CONVERSATION_BYTES + self.eviction.roster_bytes
    }

    /// Measures the memory of a group's roster again after a change, and updates the total that eviction compares with
    /// its limit.
    pub(crate) fn update_roster_bytes(&mut self, slot: ConversationRef) {
        let loaded = self.conversations.get_mut(slot).and_then(|state| {
            let bytes = state.conversation.as_ref()?.group()?.bytes();
            Some((&mut state.roster_bytes, bytes))
        });
        let Some((counted, bytes)) = loaded else { return }; // Direct conversations have no roster.
        let before = std::mem::replace(counted, bytes);
        self.eviction.roster_bytes = (self.eviction.roster_bytes + bytes).saturating_sub(before);
    }

    /// Returns the approximate size in bytes of all users and conversations in memory.
    pub(crate) fn state_bytes(&self) -> usize {
        self.users.len() * USER_BYTES + self.conversation_bytes()
    }
}
