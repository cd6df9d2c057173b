//! Timers for sending receipts and for committing acknowledgements.

use std::collections::{BTreeMap, BTreeSet};

use iris_server_limits::ACKNOWLEDGE_INTERVAL_MS_MAX;
use iris_types::{ConversationId, Monotonic, ReceiptMarkers, Target};
use iris_vnode::rows::UnsentReceipts;

use crate::memory::refs::{ConversationRef, UserRef};

/// Schedule of the receipts for the authors of messages in groups, and queue of the users and groups that have to be
/// loaded to send their overdue receipts.
#[derive(Debug, Default)]
pub(crate) struct GroupReceipts {
    /// Groups with planned receipts, ordered by the time at which the receipts are sent.
    pub(super) due: BTreeSet<(Monotonic, ConversationRef)>,
    /// Users and groups that have to be loaded, so that their overdue receipts are sent. These receipts were left by
    /// the vnode's previous owner, or held back by a full stream that has room again.
    pub(super) to_load: BTreeSet<UnsentReceipts>,
    pub(super) next_load: Monotonic,
}

impl GroupReceipts {
    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        let next_load = (!self.to_load.is_empty()).then_some(self.next_load);
        self.due.first().map(|(at, _)| *at).into_iter().chain(next_load).min()
    }
}

/// Receipt markers of a user by conversation, with the target by which the user names the conversation.
pub(crate) type MarksByConversation = BTreeMap<ConversationId, (Target, ReceiptMarkers)>;

/// Users whose acknowledgements are not committed yet, ordered by the time at which they have to be committed. They are
/// only in memory: after a crash the cursors are behind, and some entries are delivered a second time.
#[derive(Debug, Default)]
pub(crate) struct DueAcks(pub(super) BTreeSet<(Monotonic, UserRef)>);

/// Timer that decides when a user's collected acknowledgements are committed. After a pause it fires quickly, so that
/// senders get their receipts soon. While acknowledgements keep coming, its interval doubles, so that receipts stay a
/// small part of the traffic.
#[derive(Debug, Default)]
pub(crate) struct AckTimer {
    pub(super) due: Option<Monotonic>,
    last: Monotonic,
    interval_ms: u64,
}

impl DueAcks {
    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        self.0.first().map(|(due, _)| *due)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl AckTimer {
    pub(crate) const fn is_due(&self) -> bool {
        self.due.is_some()
    }

    /// Returns the time at which the timer has to fire next.
    ///
    /// With `spread_by`, the timer fires at a point of that user's own within its longest interval. Otherwise users who
    /// became active together, as after a fail-over, keep firing together.
    pub(super) fn next(&self, spread_by: Option<UserRef>, mono: Monotonic, least_ms: u64) -> Monotonic {
        let mut interval_ms = self.interval_ms;
        if let Some(user) = spread_by.filter(|_| interval_ms == ACKNOWLEDGE_INTERVAL_MS_MAX) {
            interval_ms -= (self.last.0 + user.spread(interval_ms)) % interval_ms;
        }
        mono.plus_millis(least_ms).max(self.last.plus_millis(interval_ms))
    }

    /// Resets the timer after it has fired. The interval doubles up to a limit while acknowledgements keep coming, and
    /// returns to `least_ms` after a pause. `due` is the time for which the timer was set. It is used instead of the
    /// current time, so that a late commit is not mistaken for a pause.
    pub(super) fn fired(&mut self, due: Monotonic, least_ms: u64) {
        let twice = self.interval_ms.saturating_mul(2);
        let goes_on = due.millis_since(self.last) <= twice;
        let interval = if goes_on { twice.min(ACKNOWLEDGE_INTERVAL_MS_MAX) } else { 0 };
        *self = Self { due: None, last: due, interval_ms: interval.max(least_ms) };
    }
}

#[cfg(test)]
mod tests {
    use iris_server_limits::ACKNOWLEDGE_INTERVAL_MS_MIN;

    use super::*;
    use crate::memory::refs::UserKind;
    use crate::memory::slab::Slab;

    #[test]
    fn timers_of_users_who_began_together_spread_over_the_longest_interval() {
        let mut users = Slab::<UserKind, ()>::default();
        let mut by_tenth = [0; 10];
        for user in std::iter::from_fn(|| users.insert(())).take(1_000) {
            let (mut timer, mut now) = (AckTimer::default(), Monotonic(60_000));
            for _ in 0..10 {
                let due = timer.next(Some(user), now, ACKNOWLEDGE_INTERVAL_MS_MIN);
                assert!(due.millis_since(now) <= ACKNOWLEDGE_INTERVAL_MS_MAX);
                timer.fired(due, ACKNOWLEDGE_INTERVAL_MS_MIN);
                now = due;
            }
            by_tenth[(now.0 % ACKNOWLEDGE_INTERVAL_MS_MAX * 10 / ACKNOWLEDGE_INTERVAL_MS_MAX) as usize] += 1;
        }
        assert!(by_tenth.iter().all(|users| (90..=110).contains(users)), "{by_tenth:?}");
    }
}
