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
    /// Users about whose quota another worker was asked, with the time, oldest first. It is asked again if the answer
    /// is lost.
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
    /// Time at which the user's worker was asked how many more messages the user may send. `None` means that no answer
    /// is expected.
    pub(super) asked: Option<Monotonic>,
    /// Time until which the user may send no message, as the user's worker has answered.
    pub(super) refused_until: Monotonic,
    pub(super) waiting: Vec<ConversationKey>,
}
