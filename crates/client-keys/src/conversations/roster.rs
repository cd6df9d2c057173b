//! Reads the server's roster, and compares it with the admissions.

use iris_e2ee::{Admissions, CollectTree};
use iris_types::Target;
use iris_types::limits::PAGE_ITEMS_MAX;
use iris_types::request::{ReadRoster, Request};

use super::halt::{Halt, Step};
use super::state::roster::Roster;
use super::state::{Conversation, Work};
use super::tag::{Asked, Tag};
use crate::{Alarm, WaitReason};

impl Conversation {
    /// Returns the roster. Halts while it is being read.
    pub(super) fn roster(&self, w: &mut Work<'_>) -> Step<Roster> {
        let (group, state) = match &self.target {
            Target::Group(group) => (*group, &self.roster),
            Target::User(other) => {
                let users = [(other.clone(), true), (w.me.clone(), true)].into_iter().collect_tree();
                return Ok(Roster { users, ..Roster::default() });
            }
        };
        if !state.has_users {
            let after = state.roster.users.keys().next_back().cloned();
            let read = ReadRoster { group, after, limit: PAGE_ITEMS_MAX as u16 };
            w.cx.requests
                .ask(Tag::Conversation(self.id, Asked::Roster(state.round)), Request::ReadRoster(read));
        }
        if !state.has_policy {
            w.cx.requests
                .ask(Tag::Conversation(self.id, Asked::Group(state.round)), Request::ReadGroup { group });
        }
        if state.lacks_askers {
            let read = ReadRoster { group, after: None, limit: PAGE_ITEMS_MAX as u16 };
            w.cx.requests
                .ask(Tag::Conversation(self.id, Asked::Askers(state.round)), Request::ListAskers(read));
        }
        (state.has_users && state.has_policy && !state.lacks_askers)
            .then(|| state.roster.clone())
            .ok_or(Halt::Server)
    }

    /// Raises an alarm for each member who is not in `next`. Halts if this device's user is one.
    pub(super) fn report_not_admitted(
        &mut self,
        w: &mut Work<'_>,
        roster: &Roster,
        next: &Admissions,
    ) -> Step {
        for user in
            roster.users.keys().filter(|user| roster.is_member(user) && !next.users.contains_key(*user))
        {
            let is_explained =
                self.record.admitting.contains_key(user) || self.journaled.brought_back.contains(user);
            if is_explained && user != w.me {
                continue;
            }
            // The admission can be newer than the last read of the key log.
            if !std::mem::replace(&mut self.roster.is_confirmed, true) {
                self.read_key_log();
                self.follow(w)?;
            }
            if user == w.me {
                return Err(Halt::Waits(WaitReason::NotAdmitted));
            }
            if self.is_back_by_a_restore(user) {
                self.journaled.returned.push(user.clone());
            } else if self.roster.reported.insert(user.clone()) {
                w.alarm(Alarm::NotAdmitted { conversation: self.id, user: user.clone() });
            }
        }
        Ok(())
    }

    /// Has the roster and the key log read again, because the group may have changed.
    pub(super) fn read_again(&mut self) {
        self.roster.forget();
        self.read_key_log();
        self.is_refused = false;
    }
}
