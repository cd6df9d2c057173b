//! State of presence: the watches of connections, and one-time queries that wait for answers.

use std::collections::{BTreeMap, BTreeSet};

use iris_types::placement::VnodeCount;
use iris_types::request::ConnectionId;
use iris_types::{ConversationId, Monotonic, PresenceState, UserId, VnodeId};

use crate::commands::Caller;
use crate::memory::refs::UserRef;

/// The watches of one connection: each watched user, with the presence that was last sent to the connection (`None` if
/// none was sent yet).
#[derive(Debug)]
pub(crate) struct ConnectionSubscriptions {
    pub(super) session: ConnectionId,
    pub(super) items: BTreeMap<WatchKey, Option<PresenceState>>,
    /// Watches of users in other cells that wait for an answer, each with the time of its first unanswered request.
    pub(super) unanswered: BTreeMap<WatchKey, Monotonic>,
}

/// Key of a presence watch: the user at the other end, and the common group through which the two are contacts. The
/// group is `None` if the watch relies on their direct conversation.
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
    /// Returns an empty `PresenceQueries` that numbers its queries from `last_lookup + 1` on. This keeps a late answer
    /// to an earlier query from matching a new one.
    pub(crate) fn after(last_lookup: u64) -> Self {
        Self { last_lookup, ..Self::default() }
    }

    /// Returns an empty `PresenceQueries` for a restarted worker. It continues the numbering of the queries, so that
    /// late answers match no new query.
    pub(crate) fn emptied(&self) -> Self {
        Self::after(self.last_lookup)
    }
}

/// A query that waits for the presence of several users.
#[derive(Debug)]
pub(crate) struct PresenceQuery {
    pub(super) caller: Caller,
    pub(super) answers: Vec<(UserId, Option<PresenceState>)>,
    /// Number of users in the query whose presence has not arrived yet.
    pub(super) missing: usize,
    pub(super) until: Monotonic,
}

impl PresenceQueries {
    /// Drops the presence queries that users of `vnode` have made, because the vnode is being released. The edges send
    /// these requests again to its next owner.
    pub(crate) fn forget(&mut self, vnode: VnodeId, vnodes: VnodeCount) {
        self.lookups.retain(|_, query| vnodes.of_user(&query.caller.user) != vnode);
    }

    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        let renewal = self.renewals.first().map(|(at, _)| *at);
        let lookup = self.lookups.values().next().map(|query| query.until);
        [renewal, lookup].into_iter().flatten().min()
    }
}
