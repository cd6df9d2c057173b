//! Vnodes of a worker. Totals over all vnodes are kept up to date, so that no turn has to visit each vnode.

use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use iris_tables::Table;
use iris_types::request::ConnectionId;
use iris_types::{DeviceId, Fingerprint, Monotonic, Offset, Position, UserId, VnodeId};
use iris_vnode::restored::RestoredRemovals;
use iris_vnode::{Map, Nonces, UserState, rows};

use crate::calls::members::ServedVnodes;
use crate::memory::conversations::CachedConversation;
use crate::memory::direct_index::DirectIndex;
use crate::memory::key_queues::KeyQueue;
use crate::memory::refs::{ConversationKey, ConversationKind, ConversationRef, UserKind, UserRef};
use crate::memory::slab::{Ref, Slab};
use crate::memory::users::CachedUser;
use crate::memory::vnode::{Checkpoint, Vnode};

/// State of the eviction, which visits the users and conversations in memory in a circle, and evicts those that were
/// not used since its last visit (the clock algorithm). `user` and `conversation` are the ones that it visited last.
#[derive(Debug)]
pub(crate) struct EvictionClock {
    pub(super) user: UserRef,
    pub(super) conversation: ConversationRef,
    /// Number of users with sessions. They are never evicted.
    pub(super) live_users: usize,
    /// Estimated bytes of memory that the rosters of all cached groups take.
    pub(super) roster_bytes: usize,
    /// Users who do not exist, and were loaded in this turn for a question about their keys.
    pub(super) unknown_users: Vec<UserRef>,
}

impl Default for EvictionClock {
    fn default() -> Self {
        let (user, conversation) = (Ref::NONE, Ref::NONE);
        Self { user, conversation, live_users: 0, roster_bytes: 0, unknown_users: Vec::new() }
    }
}

/// Connections of revoked devices that are not closed yet. Requests that arrive from them meanwhile are refused. A
/// worker knows only the connections of its own users; other workers accept such requests until the connection is
/// closed.
pub(crate) type RevokedConnections = BTreeSet<ConnectionId>;

#[derive(Debug)]
pub(crate) struct Vnodes {
    /// Vnodes by number. `None` for those of other workers.
    pub(crate) by_id: Vec<Option<Vnode>>,
    /// Checkpoints of all vnodes, oldest first. Each is (bytes appended to the log up to the checkpoint, log position,
    /// vnode). The log must not be trimmed beyond the first one.
    checkpoints: BTreeSet<(u64, Position, VnodeId)>,
    /// Vnodes that are being released. They accept no new work.
    pub(crate) leaving: BTreeSet<VnodeId>,
    /// `true` if a vnode was inserted or removed, or its release has begun, since [`Self::take_served`] was last
    /// called.
    has_changed: bool,
    /// Vnodes with rows that were committed since their last flush began.
    unflushed: BTreeSet<VnodeId>,
    /// Total bytes of memory that the indexes of all runs take. Each vnode's share is measured only when its set of
    /// runs changes.
    index_bytes: u64,
    /// Total number of vnodes that calls of `walk` have visited, for the statistics.
    walked: Cell<u64>,
    pub(crate) users: Slab<UserKind, CachedUser>,
    pub(crate) user_index: Map<UserId, UserRef>,
    pub(crate) conversations: Slab<ConversationKind, CachedConversation>,
    pub(crate) conversation_index: Map<ConversationKey, ConversationRef>,
    /// Queues of the users for whom work on keys waits.
    pub(crate) key_queues: BTreeMap<UserRef, KeyQueue>,
    pub(crate) direct_index: DirectIndex,
    pub(crate) nonces: Nonces,
    pub(crate) restored: Arc<RestoredRemovals>,
    /// Connections whose login or registration is not finished. The value is `true` while the connection is open, and
    /// `false` if it was closed meanwhile and must not become a session.
    pub(crate) attaching: Map<ConnectionId, bool>,
    pub(crate) revoked_connections: RevokedConnections,
    pub(crate) eviction: EvictionClock,
}

impl Vnodes {
    pub(crate) fn is_user_loaded(&self, slot: UserRef) -> bool {
        self.users.get(slot).is_some_and(|user| user.state.is_some())
    }

    /// Returns the cached user in `slot`, who may still be loading, and the user's vnode. `None` if one of them is not
    /// on this worker.
    pub(crate) fn user_at_home(&self, slot: UserRef) -> Option<(&CachedUser, &Vnode)> {
        let user = self.users.get(slot)?;
        Some((user, self.get(user.vnode)?))
    }

    /// Returns the id of a user's vnode, and the user's state. `None` if the user in `slot` is still being loaded or
    /// was evicted.
    pub(crate) fn loaded_user(&mut self, slot: UserRef) -> Option<(VnodeId, &mut UserState)> {
        let user = self.users.get_mut(slot)?;
        Some((user.vnode, user.state.as_mut()?))
    }

    /// Returns a conversation that is loaded or being loaded, and its vnode. `None` if one of them is not on this worker.
    pub(crate) fn conversation_at_home(
        &self,
        slot: ConversationRef,
    ) -> Option<(&CachedConversation, &Vnode)> {
        let state = self.conversations.get(slot)?;
        Some((state, self.get(state.vnode)?))
    }

    pub(crate) fn is_conversation_loaded(&self, slot: ConversationRef) -> bool {
        self.conversations.get(slot).is_some_and(|state| state.conversation.is_some())
    }

    /// Records that a device has synced its inbox since its user was loaded. From now on its acknowledgements can be
    /// trusted to refer to existing entries, and not to entries that were lost when an operator cut a log.
    pub(crate) fn note_synced(&mut self, user: &UserId, device: &DeviceId) {
        let state = self.user_slot_mut(user).and_then(|user| user.state.as_mut());
        let devices = state.and_then(|state| state.devices.as_mut());
        if let Some(device) = devices.and_then(|devices| devices.device_mut(device)) {
            device.has_synced = true;
        }
    }

    /// Returns the fingerprint of an inbox entry that is still in a memory table. `None` if it is not there.
    pub(crate) fn fingerprint_in_memory(
        &self,
        vnode: VnodeId,
        user: &UserId,
        offset: Offset,
    ) -> Option<Fingerprint> {
        if offset == Offset::ZERO {
            return None;
        }
        let key = rows::inbox_key(user, offset);
        let value = self.get(vnode)?.in_memory(Table::Inbox, &key)?;
        rows::read_inbox(&key, value, user).ok().map(|entry| entry.item.fingerprint())
    }

    /// Makes the next flush of `vnode` check which inbox entries all devices of the user have acknowledged, because a
    /// flush leaves those out. Call this after a device was removed, which may increase their number.
    pub(crate) fn look_at_cursors(&mut self, vnode: VnodeId, slot: UserRef) {
        if let Some(hosted) = self.get_mut(vnode) {
            hosted.users_with_new_cursors.insert(slot);
        }
    }

    /// Returns `true` if the connection belongs to a revoked device and is being closed.
    pub(crate) fn is_revoked(&self, session: ConnectionId) -> bool {
        !self.revoked_connections.is_empty() && self.revoked_connections.contains(&session)
    }

    pub(crate) fn new(count: usize) -> Self {
        Self {
            by_id: std::iter::repeat_with(|| None).take(count).collect(),
            checkpoints: BTreeSet::new(),
            leaving: BTreeSet::new(),
            has_changed: false,
            unflushed: BTreeSet::new(),
            index_bytes: 0,
            walked: Cell::new(0),
            users: Slab::default(),
            user_index: Map::default(),
            conversations: Slab::default(),
            conversation_index: Map::default(),
            key_queues: BTreeMap::new(),
            direct_index: DirectIndex::default(),
            restored: Arc::default(),
            nonces: Nonces::default(),
            attaching: Map::default(),
            revoked_connections: RevokedConnections::default(),
            eviction: EvictionClock::default(),
        }
    }

    pub(crate) fn insert(&mut self, mut hosted: Vnode) {
        hosted.purge_rows.set_restored(hosted.id, &self.restored);
        if let Some(slot) = self.by_id.get_mut(usize::from(hosted.id.0)) {
            let Checkpoint { position, log_bytes, .. } = hosted.checkpoint;
            self.checkpoints.insert((log_bytes, position, hosted.id));
            *slot = Some(hosted);
            self.has_changed = true;
        }
    }

    /// Removes a vnode whose users and conversations are not in memory any more.
    pub(crate) fn remove(&mut self, vnode: VnodeId) -> Option<Vnode> {
        let hosted = self.by_id.get_mut(usize::from(vnode.0))?.take()?;
        self.checkpoints.remove(&(hosted.checkpoint.log_bytes, hosted.checkpoint.position, vnode));
        self.unflushed.remove(&vnode);
        self.leaving.remove(&vnode);
        self.has_changed = true;
        self.index_bytes = self.index_bytes.saturating_sub(hosted.index_bytes);
        Some(hosted)
    }

    /// Marks a vnode as being released, so that it accepts no new work.
    pub(crate) fn begin_leaving(&mut self, vnode: VnodeId) {
        self.leaving.insert(vnode);
        self.has_changed = true;
    }

    /// Returns `true` if a vnode was inserted or removed, or its release has begun, since [`Self::take_served`] was
    /// last called.
    pub(crate) const fn has_changed(&self) -> bool {
        self.has_changed
    }

    /// Returns all vnodes of this worker with their epochs, and resets [`Self::has_changed`] to `false`.
    pub(crate) fn take_served(&mut self) -> ServedVnodes {
        self.has_changed = false;
        self.by_id.iter().flatten().map(|hosted| (hosted.id, hosted.epoch)).collect()
    }

    /// Returns `true` if a vnode is on this worker and accepts new work.
    pub(crate) fn accepts(&self, vnode: VnodeId) -> bool {
        self.get(vnode).is_some() && !self.leaving.contains(&vnode)
    }

    /// Returns the users and conversations of a vnode that are in memory. This is slow, because it visits those of all
    /// vnodes.
    pub(crate) fn loaded_of(&self, vnode: VnodeId) -> (Vec<UserRef>, Vec<ConversationRef>) {
        let users = self.users.iter().filter(|(_, user)| user.vnode == vnode);
        let conversations = self.conversations.iter().filter(|(_, state)| state.vnode == vnode);
        (users.map(|(slot, _)| slot).collect(), conversations.map(|(slot, _)| slot).collect())
    }

    /// Keeps the log from being trimmed beyond `position`, which is the future checkpoint of a vnode that is being
    /// claimed. `log_bytes` is the number of bytes appended up to there. `release_checkpoint` undoes this.
    pub(crate) fn reserve_checkpoint(&mut self, vnode: VnodeId, (position, log_bytes): (Position, u64)) {
        self.checkpoints.insert((log_bytes, position, vnode));
    }

    pub(crate) fn release_checkpoint(&mut self, vnode: VnodeId, (position, log_bytes): (Position, u64)) {
        self.checkpoints.remove(&(log_bytes, position, vnode));
    }

    pub(crate) fn get(&self, vnode: VnodeId) -> Option<&Vnode> {
        self.by_id.get(usize::from(vnode.0))?.as_ref()
    }

    pub(crate) fn get_mut(&mut self, vnode: VnodeId) -> Option<&mut Vnode> {
        self.by_id.get_mut(usize::from(vnode.0))?.as_mut()
    }

    /// Returns an iterator over all vnodes of the worker, and counts them in the statistics. Visiting all vnodes is
    /// expensive, so do it only at a start and in periodic maintenance.
    pub(crate) fn walk(&self) -> impl Iterator<Item = &Vnode> {
        self.walked.set(self.walked.get() + self.by_id.len() as u64);
        self.by_id.iter().flatten()
    }

    pub(crate) const fn walked(&self) -> u64 {
        self.walked.get()
    }

    pub(crate) fn set_checkpoint(&mut self, vnode: VnodeId, checkpoint: Checkpoint) {
        // The vnode is on another worker, which keeps its checkpoint.
        let Some(hosted) = self.by_id.get_mut(usize::from(vnode.0)).and_then(Option::as_mut) else { return };
        let (before, now) = (&hosted.checkpoint, &checkpoint);
        self.checkpoints.remove(&(before.log_bytes, before.position, vnode));
        self.checkpoints.insert((now.log_bytes, now.position, vnode));
        hosted.checkpoint = checkpoint;
    }

    /// Returns the checkpoints of all vnodes, oldest first. Each is (bytes appended to the log up to the checkpoint,
    /// log position, vnode).
    pub(crate) fn checkpoints(&self) -> impl Iterator<Item = (u64, Position, VnodeId)> {
        self.checkpoints.iter().copied()
    }

    /// Records that rows of a vnode were committed at `now`, so that the vnode needs a flush. Does nothing if it needs
    /// one already.
    pub(crate) fn note_rows(&mut self, vnode: VnodeId, now: Monotonic) {
        if let Some(hosted) = self.get_mut(vnode).filter(|hosted| hosted.oldest.is_none()) {
            hosted.oldest = Some(now);
            self.unflushed.insert(vnode);
        }
    }

    /// Records that a flush of the vnode has begun, by removing it from the vnodes that need one.
    pub(crate) fn note_flush(&mut self, vnode: VnodeId) {
        self.unflushed.remove(&vnode);
    }

    /// Returns the vnodes with rows that were committed since their last flush began.
    pub(crate) fn unflushed(&self) -> impl Iterator<Item = &Vnode> {
        self.unflushed.iter().filter_map(|vnode| self.get(*vnode))
    }

    /// Measures again how many bytes of memory the indexes of a vnode's runs take, and updates the total of the worker.
    /// Indexes that are loaded later are counted at the next change of the runs.
    pub(crate) fn count_indexes(&mut self, vnode: VnodeId) {
        // The vnode is on another worker, which counts its indexes.
        let Some(hosted) = self.by_id.get_mut(usize::from(vnode.0)).and_then(Option::as_mut) else { return };
        let before = std::mem::replace(&mut hosted.index_bytes, hosted.runs.index_bytes() as u64);
        self.index_bytes = (self.index_bytes + hosted.index_bytes).saturating_sub(before);
    }

    pub(crate) const fn index_bytes(&self) -> u64 {
        self.index_bytes
    }

    pub(crate) fn user_slot_mut(&mut self, user: &UserId) -> Option<&mut CachedUser> {
        self.users.get_mut(*self.user_index.get(user)?)
    }
}
