//! The users who have left this cell, and whose rows it still keeps for a restore of their new home.

use std::collections::{BTreeMap, BTreeSet};

use iris_server_limits::HOMES_KEPT_MAX;
use iris_types::{Timestamp, UserId};
use iris_vnode::settled::SettledTime;

/// The time at which the rows of each such user are deleted.
#[derive(Debug, Default)]
pub(super) struct KeptRows {
    until: BTreeMap<UserId, Timestamp>,
    by_time: BTreeSet<(Timestamp, UserId)>,
}

impl KeptRows {
    pub(super) fn insert(&mut self, user: &UserId, until: Timestamp) {
        self.remove(user);
        self.until.insert(user.clone(), until);
        self.by_time.insert((until, user.clone()));
    }

    pub(super) fn remove(&mut self, user: &UserId) {
        if let Some((user, until)) = self.until.remove_entry(user) {
            self.by_time.remove(&(until, user));
        }
    }

    pub(super) fn retain(&mut self, stays: impl Fn(&UserId) -> bool) {
        self.until.retain(|user, _| stays(user));
        self.by_time.retain(|(_, user)| stays(user));
    }

    /// Returns the earliest time at which rows are deleted.
    pub(super) fn next_time(&self) -> Option<Timestamp> {
        self.by_time.first().map(|(until, _)| *until)
    }

    /// Removes and returns a user whose time is over, or the first one if there are too many.
    pub(super) fn take_due(&mut self, now: SettledTime) -> Option<UserId> {
        let is_due = self.next_time()? <= now.get() || self.until.len() > HOMES_KEPT_MAX;
        let (_, user) = if is_due { self.by_time.pop_first()? } else { return None };
        self.until.remove(&user);
        Some(user)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn rows_are_due_at_their_time_or_when_too_many_are_kept() {
        let user = |number: usize| UserId::new(&format!("u{number}")).unwrap();
        let settled = |now| crate::SettledClock::new(Timestamp(now)).time(Timestamp(now));
        let mut kept = KeptRows::default();
        for number in 0..=HOMES_KEPT_MAX {
            kept.insert(&user(number), Timestamp(10 + number as u64));
        }
        assert_eq!([0, 0].map(|now| kept.take_due(settled(now))), [Some(user(0)), None]);
        kept.insert(&user(1), Timestamp(u64::MAX));
        assert_eq!([11, 12].map(|now| kept.take_due(settled(now))), [None, Some(user(2))]);
    }
}
