//! State of admission: memory and disk, commands that wait for memory or for a chunk, and permits from other workers.

use std::collections::VecDeque;

use iris_server_limits::SEND_QUOTA_RETRY_MS;
use iris_types::load::Level;
use iris_types::{Monotonic, UserId};
use iris_vnode::{ChunkNumber, Map};

use crate::files::quota::UploadedBytes;
use crate::key_log::state::KeyEventQuotas;
use crate::memory::refs::ConversationKey;

/// Quotas, and the state of memory and disk, which decide if the worker accepts more work.
#[derive(Debug, Default)]
pub(crate) struct Admission {
    pub(crate) room: Room,
    pub(crate) send_quotas: SendQuotas,
    pub(crate) key_event_quotas: KeyEventQuotas,
    pub(crate) uploaded_bytes: UploadedBytes,
    /// Bytes of the rows in the memory tables of all vnodes.
    pub(crate) dirty_bytes: usize,
    /// Bytes of rows that may still be decided before the running merges end. `None`, which means no limit, unless merges
    /// are so far behind that messages have to be slowed down.
    pub(crate) row_allowance: Option<usize>,
    /// `true` while the driver reports that the disk is nearly full. New messages are refused meanwhile.
    pub(crate) read_only: bool,
    /// `true` if the last append to the log failed because the disk was full. The next commit resets it.
    pub(crate) is_disk_full: bool,
    /// Level of overload, which the driver measures.
    pub(crate) level: Level,
}

impl Admission {
    /// Returns `true` if the disk is full or nearly full, so that new messages are refused.
    pub(crate) const fn is_short_of_disk(&self) -> bool {
        self.read_only || self.is_disk_full
    }
}

/// Conversations whose next command creates many rows, and has to wait. In each queue, the one that has waited longest is first.
#[derive(Debug, Default)]
pub(crate) struct Room {
    /// Conversations that wait for a flush, because there is no memory for the rows.
    pub(crate) waiting: VecDeque<ConversationKey>,
    /// Conversations that wait for a chunk that takes further large decisions.
    pub(crate) awaiting_chunk: VecDeque<ConversationKey>,
    /// The conversation from either queue whose commands are being decided.
    pub(crate) resumed: Option<ConversationKey>,
    /// Estimated bytes of the rows of a large command that has just been admitted. They count only if it makes an event.
    pub(crate) admitted_bytes: usize,
    /// The last chunk with large decisions, and the estimated bytes of their rows, with those of full chunks before it.
    pub(super) decided: (ChunkNumber, usize),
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
