//! The server's roster of a group, and the open queries about the group.

use std::collections::{BTreeMap, BTreeSet};

use iris_types::limits::GROUP_ROSTER_MAX;
use iris_types::{GroupSummary, Policy, Role, RosterPage, Seq, UserId};

/// The server's word about the users of a conversation.
#[derive(Clone, Debug, Default)]
pub(crate) struct Roster {
    /// `true` for members, `false` for invited users.
    pub(crate) users: BTreeMap<UserId, bool>,
    pub(crate) policy: Policy,
    /// `true` if this device's user is an admin.
    pub(crate) is_admin: bool,
    /// The first of the invited users of an open group who have asked to join, each with the `seq` of the request.
    pub(crate) askers: BTreeMap<UserId, Seq>,
}

impl Roster {
    pub(crate) fn is_member(&self, user: &UserId) -> bool {
        self.users.get(user) == Some(&true)
    }
}

/// The roster of a group, as far as it was read since the last change of membership.
#[derive(Debug, Default)]
pub(crate) struct RosterState {
    pub(crate) roster: Roster,
    /// Number of times that the roster was forgotten. It tells late answers from current ones.
    pub(crate) round: u32,
    pub(crate) has_users: bool,
    pub(crate) has_policy: bool,
    /// `true` while the askers of an open group have yet to be read.
    pub(crate) lacks_askers: bool,
    /// `true` if the key log was read after the roster.
    pub(crate) is_confirmed: bool,
    /// The users about whom an alarm was raised.
    pub(crate) reported: BTreeSet<UserId>,
}

impl RosterState {
    pub(crate) fn forget(&mut self) {
        let round = self.round.wrapping_add(1);
        let reported = std::mem::take(&mut self.reported);
        *self = Self { round, reported, ..Self::default() };
    }

    pub(crate) fn take_page(&mut self, round: u32, page: RosterPage) {
        if round == self.round {
            let users = &mut self.roster.users;
            let before = users.len();
            users.extend(page.items.into_iter().map(|item| (item.user, item.role.is_some())));
            self.has_users = !page.more || users.len() <= before || users.len() >= GROUP_ROSTER_MAX;
        }
    }

    pub(crate) fn take_summary(&mut self, round: u32, group: &GroupSummary) {
        if round == self.round {
            self.has_policy = true;
            self.lacks_askers = group.policy.is_open() && group.invited > 0;
            self.roster.policy = group.policy;
            self.roster.is_admin = group.role >= Some(Role::Admin);
        }
    }

    pub(crate) fn take_askers(&mut self, round: u32, page: RosterPage) {
        if round == self.round {
            self.lacks_askers = false;
            let askers = page.items.into_iter().filter(|item| !iris_types::is_reserved(&item.user));
            self.roster.askers.extend(askers.map(|item| (item.user, item.since)));
        }
    }
}

/// A query that waits for a conversation, or that the conversation waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum GroupQuery {
    State,
    Admit(UserId),
    /// The conversation has its progress.
    Agree,
    /// An invitation or addition that is held back until the user is admitted.
    Held(UserId),
    /// The same, on its way to the server.
    Released(UserId),
    /// A removal that the key log has not shown yet.
    Remove(UserId),
    Policy {
        is_open: bool,
    },
    /// The opening of the history for the present members, and with `opens` of the whole group. It is held back until they have
    /// their boxes, so that they can read what the server then shows them, and until the marker stands.
    Share {
        opens: bool,
    },
    /// The opening of a group, on its way to the server.
    Open,
    /// The closing of an open group.
    Close,
}

impl GroupQuery {
    pub(crate) const fn needs_re_key(&self) -> bool {
        matches!(self, Self::Admit(_) | Self::Agree | Self::Held(_) | Self::Share { .. })
    }
}
