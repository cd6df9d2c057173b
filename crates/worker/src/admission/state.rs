//! State of admission: commands that wait for memory, and permits from other workers.

use std::collections::VecDeque;

use iris_types::limits::SEND_QUOTA_RETRY_MS;
use iris_types::{Monotonic, UserId};
use iris_vnode::Map;

use crate::memory::refs::ConversationKey;

/// Conversations whose next command waits, because there is no memory for the rows that it creates. The one that has
/// waited longest is first.
#[derive(Debug, Default)]
pub(crate) struct Room {
    pub(crate) waiting: VecDeque<ConversationKey>,
}

impl Room {
    pub(crate) fn is_wanted(&self) -> bool {
        !self.waiting.is_empty()
    }
}

/// Permits from other workers: how many messages their users may still send in conversations of this worker.
#[derive(Debug, Default)]
pub(crate) struct SendQuotas {
    pub(super) leases: Map<UserId, QuotaGrant>,
    /// Requests for permits that this worker has sent, oldest first: the time of each, and the user it is about. A
    /// request without a timely answer is repeated.
    pub(super) asked: VecDeque<(Monotonic, UserId)>,
}

impl SendQuotas {
    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        self.asked.front().map(|(at, _)| at.plus_millis(SEND_QUOTA_RETRY_MS))
    }
}

#[derive(Debug, Default)]
pub(super) struct QuotaGrant {
    pub(super) left: u32,
    /// Debt in permits: a large message counts as several, and may take more than were left. It is subtracted from the
    /// next permits that are granted.
    pub(super) owed: u32,
    /// Time at which the user's worker was asked for more permits. `None` if no such request is waiting for its answer.
    pub(super) asked: Option<Monotonic>,
    /// Time until which the user's messages are refused, because the user's worker has reported that the send quota is
    /// used up.
    pub(super) refused_until: Monotonic,
    pub(super) waiting: Vec<ConversationKey>,
}
