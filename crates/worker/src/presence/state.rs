//! Watches of connections, and pending queries.

use std::collections::{BTreeMap, BTreeSet};

use iris_types::placement::VnodeCount;
use iris_types::request::ConnectionId;
use iris_types::{ConversationId, Monotonic, PresenceState, UserId, VnodeId};

use crate::commands::Caller;
use crate::memory::refs::UserRef;

/// Users whom one connection watches, with the presence that it was told last.
#[derive(Debug)]
pub(crate) struct ConnectionSubscriptions {
    pub(super) session: ConnectionId,
    pub(super) items: BTreeMap<WatchKey, Option<PresenceState>>,
}

/// The other user of a watch, and the group that both users are in. `None` means that they know each other by their
/// direct conversation.
pub(crate) type WatchKey = (UserId, Option<ConversationId>);

/// A watch as the watched user's vnode keeps it: the time at which it ends unless it is renewed, and the watcher's
/// permission to see the presence.
#[derive(Clone, Copy, Debug)]
pub(crate) struct WatcherLease {
    pub(crate) until: Monotonic,
    /// `true` if the watcher may see the presence. Otherwise the watcher is told nothing.
    pub(super) shows: bool,
}

/// Pending presence queries and planned renewals of watches.
#[derive(Debug, Default)]
pub(crate) struct PresenceQueries {
    /// Users whose connections watch others, each with the time at which these watches are renewed.
    pub(super) renewals: BTreeSet<(Monotonic, UserRef)>,
    pub(super) lookups: BTreeMap<u64, PresenceQuery>,
    pub(super) last_lookup: u64,
}

impl PresenceQueries {
    /// Returns an empty state whose queries get numbers after `last_lookup`, so that a late answer to an earlier query
    /// matches none of them.
    pub(crate) fn after(last_lookup: u64) -> Self {
        Self { last_lookup, ..Self::default() }
    }

    /// Returns an empty state for a restart of the worker, which goes on with the numbering of the queries.
    pub(crate) fn emptied(&self) -> Self {
        Self::after(self.last_lookup)
    }
}

/// A query that waits for the presence of several users.
#[derive(Debug)]
pub(crate) struct PresenceQuery {
    pub(super) caller: Caller,
    pub(super) answers: Vec<(UserId, Option<PresenceState>)>,
    /// Number of answers that have not arrived.
    pub(super) missing: usize,
    pub(super) until: Monotonic,
}

impl PresenceQueries {
    /// Drops the presence queries of a vnode's users, because the vnode is being released. Their edges send them to the
    /// next owner.
    pub(crate) fn forget(&mut self, vnode: VnodeId, vnodes: VnodeCount) {
        self.lookups.retain(|_, query| vnodes.of_user(&query.caller.user) != vnode);
    }

    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        let renewal = self.renewals.first().map(|(at, _)| *at);
        let lookup = self.lookups.values().next().map(|query| query.until);
        [renewal, lookup].into_iter().flatten().min()
    }
}
