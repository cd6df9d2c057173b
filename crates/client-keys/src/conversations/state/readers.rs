//! The record of the users for whom this device may encrypt, and has encrypted.

use std::collections::{BTreeMap, BTreeSet};

use iris_e2ee::Admissions;
use iris_types::planted::{Bug, is_planted};
use iris_types::{KeyEventNumber, Monotonic, Seq, UserId};

/// The stored facts about the admitted users of a group, as the application has seen them.
#[derive(Debug, Default)]
pub(crate) struct Readers {
    /// `true` once the user has created the group, has written in it, or has confirmed all its members.
    pub(crate) is_confirmed: bool,
    /// Users whom this user has confirmed before that.
    pub(crate) admitted: BTreeSet<UserId>,
    /// The other user who has signed the admissions at which the device has begun.
    pub(crate) first_seen_from: Option<UserId>,
    /// The `seq` of those admissions. The device has not read the removals before them.
    pub(crate) began_after: Seq,
    pub(crate) removals: BTreeMap<UserId, Removal>,
    /// `true` if `removals` may lack a user whose admission the device has seen end.
    pub(crate) has_forgotten: bool,
    pub(crate) unstored: Unstored,
}

/// The last removal of a user. A return counts only if the key log has had the removal, so that it needed a new admission.
#[derive(Debug, Default)]
pub(crate) struct Removal {
    /// Its `seq` in the chat.
    pub(crate) shown: Seq,
    /// The last `seq` at which the key log has had the user outside.
    pub(crate) logged: Seq,
}

#[derive(Debug, Default)]
pub(crate) struct Unstored {
    /// The members in the roster that the application has read, and its last user unless it is complete.
    pub(crate) listed: Option<(BTreeSet<UserId>, Option<UserId>)>,
    pub(crate) wait: MemberWait,
    /// The unconfirmed users in the last answer to the application. One `Admit` confirms them all.
    pub(crate) presented: Vec<UserId>,
}

/// The wait of a writer for a reader to be shown as a member. The key log or the inbox may be a moment behind the roster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum MemberWait {
    #[default]
    NotBegun,
    /// The key log is read first. The time that this takes does not count, because a silent server brings no inbox either.
    ForKeyLog,
    ForInboxUntil(Monotonic),
    /// The user is asked.
    Over,
}

impl Readers {
    /// Records that the application shows a user as a member.
    pub(crate) fn show(&mut self, user: &UserId) {
        if let Some((members, _)) = &mut self.unstored.listed {
            insert_bounded(members, user);
        }
    }

    /// Returns `true` if the device may have seen the user leave. No later admission is proved to be newer, because a
    /// server can have an admission signed for several numbers.
    pub(crate) fn may_have_left(&self, user: &UserId) -> bool {
        self.has_forgotten || self.has_seen_leave(user)
    }

    pub(crate) fn has_seen_leave(&self, user: &UserId) -> bool {
        self.removals.contains_key(user)
    }

    /// Forgets the places of the removals that the key log has not had, because a restored server gives them again. Any
    /// removal in the key log then counts for them. So does the entry of a user who is no reader yet, which the device can
    /// have read before it has learnt of the restore.
    pub(crate) fn forget_places(&mut self, admissions: Option<&Admissions>) {
        let began_after = self.began_after;
        let shown = Seq(began_after.0.saturating_add(1));
        for (user, removal) in
            self.removals.iter_mut().filter(|(_, it)| it.logged.max(began_after) < it.shown)
        {
            let admission = admissions.and_then(|admissions| admissions.users.get(user));
            let has_entered = admission.is_some_and(|it| it.since.is_none()) && removal.logged > Seq::ZERO;
            *removal = Removal { shown, logged: if has_entered { shown } else { Seq::ZERO } };
        }
    }

    pub(crate) fn has_unlogged_removal(&self, user: &UserId) -> bool {
        self.removals.get(user).is_some_and(|it| it.logged.max(self.began_after) < it.shown)
    }

    pub(crate) fn is_hidden(&self, user: &UserId) -> bool {
        let lacks = |(members, end): &(BTreeSet<UserId>, Option<UserId>)| {
            !members.contains(user) && end.as_ref().is_none_or(|end| user <= end)
        };
        (self.has_unlogged_removal(user) || self.unstored.listed.as_ref().is_some_and(lacks))
            && !is_planted(Bug::ShownRemovalIgnored)
    }
}

pub(crate) fn insert_bounded(users: &mut BTreeSet<UserId>, user: &UserId) {
    if users.len() < Admissions::USERS_MAX {
        users.insert(user.clone());
    }
}

/// The knowledge of a conversation about the repair of restores. It is not stored.
#[derive(Debug, Default)]
pub(crate) struct Journaled {
    /// The key event whose readers the caller has recorded, with its hash, and the caller's number for them.
    pub(crate) readers: Option<((KeyEventNumber, [u8; 32]), u64)>,
    /// Users who are in the roster without an admission because of a restore. They raise no alarm.
    pub(crate) brought_back: BTreeSet<UserId>,
    /// Those of them whose departure only the key log had shown, so that the caller has yet to learn of them.
    pub(crate) returned: Vec<UserId>,
}
