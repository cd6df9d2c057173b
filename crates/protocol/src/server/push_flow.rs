//! Decides which inbox entries are sent to a device, and when: in pages of a sync, or as live pushes within the push
//! window.

use std::collections::VecDeque;

use iris_types::Offset;
use iris_types::limits::{PAGE_BYTES_MAX, PAGE_ITEMS_MAX};
use iris_types::planted::{Bug, is_planted};
use iris_types::request::RequestId;

use crate::ServerLimits;

/// Decision whether a new inbox entry is sent to the device now. It is sent as a push or, for the device's own message,
/// as part of the answer Sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PushDecision {
    /// The entry is not sent, because the device has it or will get it by a sync.
    Drop,
    /// The entry is sent, because it directly follows the last sent entry and there is room for it.
    Push,
    /// The entry is not sent, because an earlier one is missing or there is no room for it. Pushes stop, and the caller
    /// has to tell the device to sync.
    Stop,
}

/// State of the device's sync.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    /// The device has not synced yet, or has to sync again.
    Idle,
    /// The core is reading a page for the sync with this request id.
    Reading(RequestId),
    /// The server has sent a page of the sync with this request id, and more pages follow. The next one is read when
    /// the device has acknowledged this one, or earlier by [`PushFlow::read_ahead`].
    PageSent {
        request: RequestId,
        /// `true` if the core had further entries when it read the page, so that the next page is not empty.
        has_more: bool,
    },
    Live,
}

/// State of the delivery of inbox entries to one connected device: the progress of its sync, the last entry sent, and
/// the push window.
#[derive(Debug)]
pub(super) struct PushFlow {
    stage: Stage,
    /// Offset of the last inbox entry that was sent to the device. Starting a sync resets it to the offset after which
    /// the device requests entries.
    last: Offset,
    /// Highest offset that is known to exist in the inbox, from the login, pages and pushes. A sync continues with
    /// further pages until it has reached this offset.
    last_known: Offset,
    /// Highest acknowledged offset that the core has been given or has reported at the login. Acknowledgements up to it
    /// are not passed on again.
    acknowledged: Offset,
    /// Offset of the last invalid acknowledgement (one above `last_known`) that was passed to the core to be refused,
    /// or 0 if there is none. Further invalid acknowledgements are dropped until that refusal arrives.
    ahead: Offset,
    window: PushWindow,
}

/// Sizes of the entries that were sent and not acknowledged. The newest of them has the offset `PushFlow::last`.
#[derive(Debug, Default)]
struct PushWindow {
    entry_bytes: VecDeque<u32>,
    bytes: u32,
}

/// Result of [`PushFlow::acknowledge`]: the requests that the caller has to send to the core.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Acknowledged {
    /// `true` if the acknowledged offset is higher than all earlier ones, so that the caller has to pass it on to the
    /// core.
    pub is_new: bool,
    /// Offset after which the next page of the sync has to be read. `None` if no page is due.
    pub next_page_after: Option<Offset>,
}

/// The kind of delivery that was in progress when [`PushFlow::interrupt`] stopped it. It determines what the device has
/// to be told.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Interrupted {
    Nothing,
    /// The sync with this request id. It has to be refused, so that the device repeats it.
    Sync(RequestId),
    /// Live pushes. The device has to be told to sync.
    Pushes,
}

impl PushFlow {
    pub(super) fn new() -> Self {
        Self {
            stage: Stage::Idle,
            last: Offset::ZERO,
            last_known: Offset::ZERO,
            acknowledged: Offset::ZERO,
            ahead: Offset::ZERO,
            window: PushWindow::default(),
        }
    }

    /// Initializes the state after a login, with the device's `cursor` and the offset of the newest inbox entry,
    /// `log_end`.
    pub(super) fn attach(&mut self, cursor: Offset, log_end: Offset) {
        self.acknowledged = cursor;
        self.last_known = self.last_known.max(log_end);
    }

    pub(super) fn last(&self) -> Offset {
        self.last
    }

    pub(super) fn is_syncing(&self) -> bool {
        matches!(self.stage, Stage::Reading(_) | Stage::PageSent { .. })
    }

    /// Records that the device has started a sync of the entries after offset `after`, and empties the push window. The
    /// caller has to request the first page from the core.
    pub(super) fn sync(&mut self, request: RequestId, after: Offset) {
        self.stage = Stage::Reading(request);
        self.last = after;
        self.window = PushWindow::default();
    }

    /// Returns the request id of the current sync if it is waiting for the core's page that begins after offset
    /// `after`. Otherwise returns `None`, and the caller drops that page as outdated.
    pub(super) fn reading_after(&self, after: Offset) -> Option<RequestId> {
        match self.stage {
            Stage::Reading(request) if self.last == after => Some(request),
            _ => None,
        }
    }

    /// Gives up the current sync. Returns its request id, `None` if there is no sync.
    pub(super) fn abandon(&mut self) -> Option<RequestId> {
        match self.stage {
            Stage::Reading(request) | Stage::PageSent { request, .. } => {
                self.stage = Stage::Idle;
                Some(request)
            }
            Stage::Idle | Stage::Live => None,
        }
    }

    /// Stops pushes and syncs, because the core has lost the session and may have committed entries without pushing
    /// them. Returns which of the two was in progress.
    pub(super) fn interrupt(&mut self) -> Interrupted {
        match std::mem::replace(&mut self.stage, Stage::Idle) {
            Stage::Idle => Interrupted::Nothing,
            Stage::Reading(request) | Stage::PageSent { request, .. } => Interrupted::Sync(request),
            Stage::Live => Interrupted::Pushes,
        }
    }

    /// Returns the highest offset that the device has acknowledged.
    pub(super) fn acknowledged(&self) -> Offset {
        self.acknowledged
    }

    /// Counts the expired entries of a gap as sent, so that the next entry follows them. `last` is the offset of the
    /// last one.
    pub(super) fn skip_gap(&mut self, last: Offset) {
        self.last = last;
        self.last_known = self.last_known.max(last);
    }

    /// Records that an entry of a sync page, of `bytes` bytes, is sent to the device. Returns `false` and records
    /// nothing if `offset` does not directly follow the last sent entry, which happens only with damaged data.
    pub(super) fn push_of_page(&mut self, offset: Offset, bytes: usize) -> bool {
        if self.last.next() != Some(offset) && !is_planted(Bug::GapNotReported) {
            return false;
        }
        self.record(offset, bytes);
        true
    }

    /// Records that a page of the sync has been sent. `log_end` is the newest offset of the inbox when the page was
    /// read. Returns `true` if the device has caught up and gets pushes from now on, `false` if another page has to
    /// follow.
    pub(super) fn end_page(&mut self, request: RequestId, log_end: Offset) -> bool {
        self.last_known = self.last_known.max(log_end);
        let is_live = self.last >= self.last_known;
        let has_more = self.last < log_end;
        self.stage = if is_live { Stage::Live } else { Stage::PageSent { request, has_more } };
        is_live
    }

    /// Continues the sync without waiting for an acknowledgement, if the push window has room for a whole page. Returns
    /// the offset after which the caller has to request that page from the core.
    pub(super) fn read_ahead(&mut self, limits: &ServerLimits) -> Option<Offset> {
        let Stage::PageSent { request, has_more: true } = self.stage else { return None };
        if !self.window.has_room_for_page(limits) {
            return None;
        }
        self.stage = Stage::Reading(request);
        Some(self.last)
    }

    /// Decides whether the newly committed inbox entry at `offset`, of `bytes` bytes, is sent to the device now. If so,
    /// records it in the push window. `has_room` is `false` if the connection cannot take more output, which stops
    /// pushes.
    pub(super) fn push(
        &mut self,
        offset: Offset,
        bytes: usize,
        has_room: bool,
        limits: &ServerLimits,
    ) -> PushDecision {
        self.last_known = self.last_known.max(offset);
        if self.stage != Stage::Live || offset <= self.last {
            return PushDecision::Drop;
        }
        let is_next = self.last.next() == Some(offset) || is_planted(Bug::PushNotContiguous);
        if !is_next || !has_room || !self.window.has_room(bytes, limits) {
            self.stage = Stage::Idle;
            return PushDecision::Stop;
        }
        self.record(offset, bytes);
        PushDecision::Push
    }

    /// Returns `true` if `up_to` is above the highest offset that is known to exist in the inbox. The core is expected
    /// to refuse an acknowledgement of such an offset.
    pub(super) fn is_ahead(&self, up_to: Offset) -> bool {
        up_to > self.last_known
    }

    /// Records an invalid acknowledgement, whose offset is beyond the known end of the inbox. Returns `true` if the
    /// caller has to pass it to the core, which refuses it. Returns `false` if it is to be dropped, because an earlier
    /// invalid one is still unanswered.
    pub(super) fn acknowledge_ahead(&mut self, up_to: Offset) -> bool {
        let one_waits = self.is_ahead(self.ahead);
        if !one_waits {
            self.ahead = up_to;
        }
        !one_waits
    }

    /// Records that the device has acknowledged the entries up to `up_to`, which must be known to exist, and removes
    /// them from the push window. Returns which requests the caller has to send to the core.
    pub(super) fn acknowledge(&mut self, up_to: Offset) -> Acknowledged {
        let is_new = up_to > self.acknowledged;
        self.acknowledged = self.acknowledged.max(up_to);
        self.window.release(self.last.0.saturating_sub(up_to.0));
        let next_page_after = match self.stage {
            Stage::PageSent { request, .. } if up_to == self.last => {
                self.stage = Stage::Reading(request);
                Some(self.last)
            }
            _ => None,
        };
        Acknowledged { is_new, next_page_after }
    }

    /// Resets the record of acknowledgements that were passed on to the core. Called after the core has refused one, so
    /// that the device's retry is not dropped as a duplicate.
    pub(super) fn forget_acknowledged(&mut self) {
        self.acknowledged = Offset::ZERO;
        self.ahead = Offset::ZERO;
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.window.entry_bytes.capacity() * size_of::<u32>()
    }

    fn record(&mut self, offset: Offset, bytes: usize) {
        self.last = offset;
        self.last_known = self.last_known.max(offset);
        self.window.add(bytes);
    }
}

impl PushWindow {
    /// Returns `true` if an entry fits the push window. An empty window has room for any entry.
    fn has_room(&self, bytes: usize, limits: &ServerLimits) -> bool {
        self.entry_bytes.is_empty()
            || (self.entry_bytes.len() < limits.window_entries_max as usize
                && self.bytes as usize + bytes <= limits.window_bytes_max as usize)
    }

    fn has_room_for_page(&self, limits: &ServerLimits) -> bool {
        self.entry_bytes.len() + PAGE_ITEMS_MAX <= limits.window_entries_max as usize
            && self.bytes as usize + PAGE_BYTES_MAX <= limits.window_bytes_max as usize
    }

    fn add(&mut self, bytes: usize) {
        self.entry_bytes.push_back(bytes as u32);
        self.bytes += bytes as u32;
    }

    /// Removes the entries that the device has acknowledged: all but the newest `kept`. An empty window uses no memory.
    fn release(&mut self, kept: u64) {
        let kept = usize::try_from(kept).unwrap_or(usize::MAX);
        while self.entry_bytes.len() > kept {
            self.bytes -= self.entry_bytes.pop_front().unwrap_or(0);
        }
        if self.entry_bytes.is_empty() {
            self.entry_bytes = VecDeque::new();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const REQUEST: RequestId = RequestId(1);

    fn live_at(last: u64) -> PushFlow {
        let mut flow = PushFlow::new();
        flow.sync(REQUEST, Offset(last));
        assert!(flow.end_page(REQUEST, Offset(last)));
        flow
    }

    #[test]
    fn entry_that_is_not_the_next_is_not_pushed() {
        let limits = ServerLimits::default();
        let mut flow = live_at(5);
        assert_eq!(flow.push(Offset(5), 1, true, &limits), PushDecision::Drop);
        assert_eq!(flow.push(Offset(6), 1, true, &limits), PushDecision::Push);
        assert_eq!(flow.push(Offset(6), 1, true, &limits), PushDecision::Drop);
        assert_eq!(flow.push(Offset(8), 1, true, &limits), PushDecision::Stop);
        assert_eq!(flow.push(Offset(7), 1, true, &limits), PushDecision::Drop, "said once, then silent");
        flow.sync(REQUEST, Offset(6));
        assert!(!flow.end_page(REQUEST, Offset(6)), "entry 8 was heard of");
    }

    #[test]
    fn push_window_is_full_until_entries_are_acknowledged() {
        let limits = ServerLimits { window_entries_max: 2, window_bytes_max: 10, ..ServerLimits::default() };
        let mut flow = live_at(0);
        assert_eq!(flow.push(Offset(1), 99, true, &limits), PushDecision::Push, "one entry always fits");
        assert_eq!(flow.acknowledge(Offset(1)), Acknowledged { is_new: true, next_page_after: None });
        assert_eq!(flow.acknowledge(Offset(1)), Acknowledged { is_new: false, next_page_after: None });
        assert_eq!(flow.heap_bytes(), 0);
        assert_eq!(flow.push(Offset(2), 5, true, &limits), PushDecision::Push);
        assert_eq!(flow.push(Offset(3), 5, true, &limits), PushDecision::Push);
        flow.acknowledge(Offset(2));
        assert_eq!(flow.push(Offset(4), 6, true, &limits), PushDecision::Stop, "bytes");
        let mut flow = live_at(0);
        assert_eq!(flow.push(Offset(1), 0, true, &limits), PushDecision::Push);
        assert_eq!(flow.push(Offset(2), 0, true, &limits), PushDecision::Push);
        assert_eq!(flow.push(Offset(3), 0, true, &limits), PushDecision::Stop, "entries");
    }

    #[test]
    fn acknowledgement_ahead_is_passed_on_one_at_a_time() {
        let mut flow = live_at(5);
        assert!(!flow.is_ahead(Offset(5)) && flow.is_ahead(Offset(6)));
        assert!(flow.acknowledge_ahead(Offset(6)));
        assert!(!flow.acknowledge_ahead(Offset(7)));
        flow.forget_acknowledged();
        assert!(flow.acknowledge_ahead(Offset(7)));
        // The entry exists now, so the core does not refuse its acknowledgement.
        flow.push(Offset(9), 1, true, &ServerLimits::default());
        assert!(flow.acknowledge_ahead(Offset(10)));
    }

    #[test]
    fn next_page_is_read_after_the_last_entry_is_acknowledged() {
        let mut flow = PushFlow::new();
        flow.sync(REQUEST, Offset(3));
        assert_eq!(flow.reading_after(Offset(2)), None);
        assert_eq!(flow.reading_after(Offset(3)), Some(REQUEST));
        assert!(!flow.push_of_page(Offset(5), 1), "a hole");
        assert!(flow.push_of_page(Offset(4), 1) && flow.push_of_page(Offset(5), 1));
        assert!(!flow.end_page(REQUEST, Offset(9)));
        assert_eq!(flow.acknowledge(Offset(4)).next_page_after, None);
        assert_eq!(flow.acknowledge(Offset(5)).next_page_after, Some(Offset(5)));
        assert_eq!(flow.acknowledge(Offset(5)).next_page_after, None);
    }
}
