//! The work that each level of overload switches off. See `docs/internals/overload.md`.

#![deny(clippy::wildcard_enum_match_arm)]

use std::ops::AddAssign;

use crate::limits::SHED_USERS_INTERVAL_MS;
use crate::load::{Level, Load};
use crate::placement::name_hash;
use crate::planted::{Bug, is_planted};
use crate::request::{Access, Request};
use crate::{ErrorCode, Refusal, Timestamp, UserId};

/// Class of work, by which overload decides what yields first. The least important class sorts first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Class {
    Typing,
    Presence,
    Receipts,
    /// Histories and lists.
    Reads,
    /// Messages, other changes, and the reads that a device needs before it can encrypt.
    Sends,
    /// Work that is never shed: the delivery of committed messages, and the requests that lock somebody out.
    Essential,
}

impl Class {
    /// The classes that can be shed, with their names in metrics.
    pub const NAMES: [(Self, &str); 5] = [
        (Self::Typing, "typing"),
        (Self::Presence, "presence"),
        (Self::Receipts, "receipts"),
        (Self::Reads, "reads"),
        (Self::Sends, "sends"),
    ];

    /// Returns the class of a request.
    #[must_use]
    pub fn of(request: &Request) -> Self {
        match request {
            Request::Typing { .. } => Self::Typing,
            Request::Watch(_) | Request::ReadPresence(_) => Self::Presence,
            Request::ReadReceipts(_) => Self::Receipts,
            Request::ReadHistory(_)
            | Request::ListConversations(_)
            | Request::ListBlocked(_)
            | Request::ReadSettings
            | Request::ReadQuietHours
            | Request::OpenFile(_)
            | Request::ListHooks { .. } => Self::Reads,
            Request::ChangeHook(change) if change.hash.is_none() => Self::Essential,
            Request::Keys(keys) if keys.properties().access == Access::Write => Self::Sends,
            Request::SendMessage(_)
            | Request::CreateGroup(_)
            | Request::ChangeGroup(_)
            | Request::ReadGroup { .. }
            | Request::ReadRoster(_)
            | Request::ListAskers(_)
            | Request::ReadPins(_)
            | Request::ListDevices
            | Request::RenameDevice(_)
            | Request::MarkRead(_)
            | Request::SetFlags(_)
            | Request::ChangeSettings(_)
            | Request::ChangeQuietHours(_)
            | Request::CreateFile(_)
            | Request::ChangeHook(_) => Self::Sends,
            // A device reads keys to decrypt the messages that it receives.
            Request::Keys(_)
            | Request::ReadInbox { .. }
            | Request::Acknowledge { .. }
            | Request::RevokeDevice(_)
            | Request::BlockUser(_) => Self::Essential,
        }
    }

    /// Returns `true` if `level` sheds work of this class. Sends are then shed only for a share of the users.
    #[must_use]
    pub fn is_shed_at(self, level: Level) -> bool {
        let lowest = match self {
            Self::Typing => Level::ShedsTyping,
            Self::Presence => Level::ShedsPresence,
            Self::Receipts => Level::DelaysReceipts,
            Self::Reads if is_planted(Bug::ReadsShedFirst) => Level::ShedsTyping,
            Self::Reads => Level::ShedsReads,
            Self::Sends => Level::ShedsSends,
            Self::Essential => return false,
        };
        level >= lowest
    }

    /// Returns the refusal that a request of this class from `user` gets under `load`, or `None` if it is served.
    #[must_use]
    pub fn refusal(self, user: &UserId, load: Load, now: Timestamp) -> Option<Refusal> {
        let is_shed =
            self.is_shed_at(load.level) && (self != Self::Sends || rank(user, now) < load.refused_percent);
        is_shed.then(|| Refusal::after(ErrorCode::Busy, load.retry_after_ms()))
    }
}

/// Returns the place of `user`, from 0 to 99, in the order in which users have their sends refused.
///
/// Whole users are refused, because the successors of a single refused message would fail with `out_of_order`. The order
/// changes with the wall clock, so that nobody is always first, and all edges agree on it.
fn rank(user: &UserId, now: Timestamp) -> u8 {
    let salt = name_hash(&(now.0 / SHED_USERS_INTERVAL_MS).to_be_bytes());
    let hash = name_hash(&(name_hash(user.as_bytes()) ^ salt).to_be_bytes());
    (hash % 100) as u8
}

/// Number of times that work of each class was refused, dropped or delayed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ShedCounts([u64; Class::NAMES.len()]);

impl ShedCounts {
    pub fn count(&mut self, class: Class) {
        if let Some(count) = self.0.get_mut(class as usize) {
            *count += 1;
        }
    }

    #[must_use]
    pub fn of(&self, class: Class) -> u64 {
        self.0.get(class as usize).copied().unwrap_or(0)
    }
}

impl AddAssign for ShedCounts {
    fn add_assign(&mut self, other: Self) {
        for (sum, part) in self.0.iter_mut().zip(other.0) {
            *sum += part;
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use std::collections::BTreeSet;

    use super::*;

    const NOW: Timestamp = Timestamp(1_800_000_000_000);

    /// Returns the numbers of those among 1,000 users whose sends are refused.
    fn refused_users(refused_percent: u8, now: Timestamp) -> BTreeSet<u32> {
        let load = Load { level: Level::ShedsSends, refused_percent, wait_ms: 0 };
        let is_refused = |number: &u32| {
            let user = UserId::new(&format!("user{number}")).unwrap();
            Class::Sends.refusal(&user, load, now).is_some()
        };
        (0..1_000).filter(is_refused).collect()
    }

    #[test]
    fn each_level_sheds_one_more_class() {
        for level in Level::ALL {
            let shed = Class::NAMES.map(|(class, _)| class.is_shed_at(level));
            assert_eq!(shed, [1, 2, 3, 4, 5].map(|lowest| level.number() >= lowest), "{level}");
        }
    }

    #[test]
    fn highest_level_still_delivers_decrypts_and_revokes() {
        let user = UserId::new("alice").unwrap();
        let load = Load::forced(Level::ShedsSends);
        let is_served = |request: &&Request| Class::of(request).refusal(&user, load, NOW).is_none();
        let served: BTreeSet<&str> = Request::samples().iter().filter(is_served).map(Request::name).collect();
        let expected = BTreeSet::from([
            "acknowledge",
            "block_user",
            "read_device_list",
            "read_inbox",
            "read_key_backup",
            "read_key_event",
            "read_key_log",
            "read_shared_values",
            "revoke_device",
        ]);
        assert_eq!(served, expected);
    }

    #[test]
    fn refusal_names_the_measured_wait() {
        let user = UserId::new("alice").unwrap();
        let load = Load { level: Level::ShedsReads, refused_percent: 0, wait_ms: 700 };
        assert_eq!(Class::Reads.refusal(&user, load, NOW), Some(Refusal::after(ErrorCode::Busy, 700)));
    }

    #[test]
    fn share_of_users_is_refused_and_a_greater_share_contains_it() {
        let [none, some, more, all] = [0, 30, 35, 100].map(|percent| refused_users(percent, NOW));
        assert_eq!((none.len(), all.len()), (0, 1_000));
        assert!((240..360).contains(&some.len()), "{}", some.len());
        assert!(some.is_subset(&more));
    }

    #[test]
    fn other_users_are_refused_in_the_next_interval() {
        let first = refused_users(30, NOW);
        assert_eq!(refused_users(30, NOW.plus_millis(SHED_USERS_INTERVAL_MS - 1)), first);
        let next = refused_users(30, NOW.plus_millis(SHED_USERS_INTERVAL_MS));
        assert!(next.intersection(&first).count() < first.len() / 2);
    }
}
