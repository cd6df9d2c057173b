//! The user's own device list after the server has lost entries, as it does when it is restored from a backup.

use iris_e2ee::DeviceList;
use iris_types::keys::KeyRequest;

use super::chain::Relation;
use super::check::append_at;
use super::own_keys::Removal;
use super::{Change, Users};
use crate::api::{Alarm, EncryptionEvent};
use crate::context::Context;

impl Users {
    /// Returns the next entry of the stored list that the server has lost.
    pub(super) fn repair_list(&mut self, cx: &mut Context<'_>) -> Option<KeyRequest> {
        let conflict = self.lists.records.get(&self.user)?.conflict.as_ref();
        let Some(((Relation::Cut, chain), list)) = conflict.zip(self.own_list()) else {
            self.check.repaired_after = None;
            return None;
        };
        let same = chain.lists.last().filter(|read| read.identity() == list.identity());
        if same.is_none() && self.keys.state.identity != Some(list.identity()) {
            return None; // The identity can be a thief's.
        }
        let next = same.map_or(0, |read| read.entries().len());
        let after = chain.position;
        let repair = append_at(after, next == 0, list.entries().get(next)?);
        if self.check.repaired_after.replace(after) >= Some(after) {
            // The server does not keep the entry. The next connection tries again.
            if self.check.rounds > 0 {
                cx.event(EncryptionEvent::Alarm(Alarm::DeviceListCut { user: self.user.clone() }));
            }
            self.check.rounds = 0;
            return None;
        }
        self.keys.state.seen_sessions.clear();
        self.keys.store_state(cx);
        Some(repair)
    }

    /// Draws the consequences after the server's branch has replaced the list `before`.
    ///
    /// A branch without the device's recovery key has to prove anew that it is the user's, by an approval code or by its own
    /// recovery key. A thief of an early device could have named that key, and would get every later secret.
    pub(super) fn own_branch_abandoned(&mut self, before: &DeviceList, cx: &mut Context<'_>) {
        let list = self.own_list().filter(|list| self.keys.state.identity == Some(list.identity()));
        let Some(list) = list else { return }; // The device has not taken this list for its user's.
        if before.shares_recovery_key_with(list) {
            self.changes.push_back(Change::OwnBranchAbandoned);
        } else {
            self.keys.state.identity = None;
            self.become_removed(Removal::ByEntry, cx);
        }
    }
}
