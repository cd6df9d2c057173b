//! The ways of this device into its user's device list: as the first device, by approval, by the recovery key, and with a
//! new key. It also notices that it is no longer there.

use std::collections::BTreeSet;

use iris_e2ee::{AppendError, ApprovalCode, Credential, DeviceKey, DeviceList, ListChange, Member, Signer};
use iris_types::keys::KeyRequest;
use iris_types::limits::{
    APPROVAL_POLL_MS, APPROVAL_POLL_SLOW_MS, APPROVAL_POLLS_QUICK, APPROVER_WAIT_MS, BACKUP_SECRETS_POLL_MS,
    BACKUP_SECRETS_POLLS_MAX,
};
use iris_types::{Monotonic, Offset};

use super::check::View;
use super::list_facts::{ListFacts, approver_of, has_begun};
use super::own_keys::Removal;
use super::prekeys::Prekeys;
use super::tag::Tag;
use super::{Change, Users};
use crate::api::{EncryptionEvent, EncryptionFailure, EncryptionStatus};
use crate::context::Context;

#[derive(Debug, Default)]
pub(super) struct Membership {
    /// The server's cursor for this device at the login.
    pub(super) server_cursor: Offset,
    /// `true` if the local database is older than the server's cursor. It was restored or copied, so its sender keys may
    /// have been used, and another machine may have its key.
    pub(super) must_renew: bool,
    /// `true` once the server has this device's request for approval.
    pub(super) has_asked: bool,
    approval_polls: u32,
    secrets_polls: u32,
    /// Time until which the device waits for its approver's copy of the secrets.
    approver_awaited_until: Option<Monotonic>,
    /// Time until which the device waits for the current secrets of the key backup.
    pub(super) secrets_awaited_until: Option<Monotonic>,
    /// `true` if such a wait has ended without them, and no user key was published since.
    pub(super) has_waited_in_vain: bool,
    /// Other devices whose requests for approval the application was told of.
    pub(super) reported: BTreeSet<Member>,
}

impl Users {
    pub(super) fn membership_logged_in(&mut self, cursor: Offset, is_behind: bool, cx: &mut Context<'_>) {
        let state = &self.keys.state;
        self.membership.server_cursor = cursor;
        self.membership.must_renew |= state.is_listed && is_behind && cursor > state.explained_cursor;
        self.membership.secrets_awaited_until = None;
        if self.keys.device.is_none() && state.removed.is_none() {
            self.make_key(cx);
        }
    }

    pub(crate) fn cursor_moved(&mut self, cursor: Offset) {
        self.membership.server_cursor = self.membership.server_cursor.max(cursor);
    }

    /// Gives a device that is new or was removed a key, with which it then asks for approval.
    pub(super) fn make_key(&mut self, cx: &mut Context<'_>) {
        let key = DeviceKey::generate(self.user.clone(), self.device.clone(), cx.random);
        self.use_key(key, cx);
    }

    /// Returns the key that is to replace the device's. A crash keeps it, because its entry may still arrive.
    pub(super) fn next_key(&mut self, cx: &mut Context<'_>) -> DeviceKey {
        self.keys.next_key.get().cloned().unwrap_or_else(|| {
            let key = DeviceKey::generate(self.user.clone(), self.device.clone(), cx.random);
            self.keys.next_key.replace(key.clone(), cx);
            key
        })
    }

    pub(super) fn current_status(&self) -> EncryptionStatus {
        if let Some(removal) = self.keys.state.removed {
            return EncryptionStatus::Removed { is_identity_reset: removal == Removal::ByIdentityReset };
        }
        let Some((key, list)) = self.keys.key().zip(self.own_list()) else {
            return EncryptionStatus::SettingUp;
        };
        let is_unseen = self.keys.new_recovery_key.get().is_some_and(|key| ListFacts::of(list).names(key));
        let has_recovery_key = list.has_recovery_key() && !is_unseen;
        if self.keys.state.is_listed && !self.membership.must_renew {
            EncryptionStatus::Ready { has_recovery_key }
        } else if self.membership.has_asked {
            let others =
                list.devices().map(|member| member.device.clone()).filter(|other| *other != self.device);
            let code = ApprovalCode::of(key, list.identity()).to_string();
            EncryptionStatus::WaitingForApproval { code, approvers: others.collect(), has_recovery_key }
        } else {
            EncryptionStatus::SettingUp
        }
    }

    pub(super) fn report_status(&mut self, cx: &mut Context<'_>) {
        let status = self.current_status();
        if status != self.status {
            self.status = status.clone();
            cx.event(EncryptionEvent::Status(status));
        }
    }

    /// Replaces or drops this device's key, if the device list demands it.
    ///
    /// Credentials are public, so whoever resets the identity can put them into the new list. A device that was listed
    /// follows only into an identity that it has begun itself. Any other device also enters one that answers its code.
    pub(super) fn update_key(&mut self, view: &View, cx: &mut Context<'_>) {
        let Some(list) = self.own_list() else { return }; // The user has no device list.
        let (identity, state) = (list.identity(), &self.keys.state);
        let is_same = state.identity == Some(identity);
        let next = self.keys.next_key.get().filter(|next| list.has(next.member()));
        if let Some(next) = next.filter(|next| is_same || has_begun(list, next)).cloned() {
            self.keys.next_key.take(cx);
            // The secrets of the key backup stay.
            self.keys.state.identity = Some(identity);
            return self.use_key(next, cx);
        }
        let is_withdrawn = |key: &DeviceKey| !list.has(key.member()) && list.has_had(key.member());
        // The reset can come before the device has learnt of its approval. Nobody approves a key of a former identity.
        let is_former =
            |key: &DeviceKey| self.former_lists(&self.user).iter().any(|list| list.has_had(key.member()));
        if !is_same && (state.is_listed || self.keys.key().is_some_and(is_former)) {
            self.become_removed(Removal::ByIdentityReset, cx);
        } else if self.keys.key().is_some_and(is_withdrawn) {
            self.become_removed(Removal::ByEntry, cx);
        } else if !is_same
            && (self.keys.key().is_some_and(|key| has_begun(list, key)) || self.is_answered(view))
        {
            self.enter_identity(cx);
        } else {
            self.abandon_endorsed_list(cx);
        }
    }

    /// Draws the consequences from the entries of a list that has this device.
    pub(super) fn update_membership(&mut self, view: &View, cx: &mut Context<'_>) {
        match (self.has_entry(), self.keys.state.is_listed) {
            (true, true) => self.announce_entries(cx),
            (true, false) => self.become_listed(view, cx),
            (false, _) => {}
        }
    }

    /// Returns the entry that brings a key of this device into the list, if the device can sign that itself.
    pub(super) fn enter_list(&mut self, view: &View, cx: &mut Context<'_>) -> Option<KeyRequest> {
        if self.own_list().is_none() {
            return self.begin_first_list(view, cx);
        }
        if self.membership.must_renew {
            return self.renew(cx);
        }
        if self.has_entry() {
            return None;
        }
        // With the key of a query, too, so that the user's other devices get no request for approval.
        let recovery_key = self.config.recovery_key.clone().or_else(|| self.offered_recovery_key());
        if let Some(Ok(entry)) = recovery_key.map(|key| self.recover(&key, view, cx)) {
            return entry;
        }
        // A removed device that has a recovery key waits until the list names that key.
        if self.keys.device.is_some() || self.config.recovery_key.is_some() {
            let is_quick = self.membership.approval_polls < APPROVAL_POLLS_QUICK;
            self.membership.approval_polls += u32::from(is_quick);
            self.check.plan(cx.now.plus_millis(if is_quick {
                APPROVAL_POLL_MS
            } else {
                APPROVAL_POLL_SLOW_MS
            }));
        }
        None
    }

    /// Returns `true` if the device list is known to be the user's, and has this device's key.
    pub(super) fn has_entry(&self) -> bool {
        let list = self.own_list().filter(|list| self.keys.state.identity == Some(list.identity()));
        self.keys.key().zip(list).is_some_and(|(key, list)| list.has(key.member()))
    }

    /// Returns the entry that adds a device, or gives it a new key if its name is in the list. If the list has too many
    /// devices, returns the removal of one that has no session instead.
    pub(super) fn add_device(
        &self,
        credential: Credential,
        by: Signer<'_>,
        view: &View,
        cx: &Context<'_>,
    ) -> Result<KeyRequest, EncryptionFailure> {
        let list = self.own_list().ok_or(EncryptionFailure::DeviceListUnusable)?;
        let is_listed = list.device(&credential.member().device).is_some();
        let change = if is_listed { ListChange::Renew(credential) } else { ListChange::Add(credential) };
        match self.append(change, by, cx.time) {
            Err(AppendError::TooManyDevices) => {
                let ended = list.devices().find(|member| !view.has_session(&member.device));
                let device = ended.ok_or(EncryptionFailure::TooManyDevices)?.device.clone();
                self.append(ListChange::Remove { device, is_lost: false }, by, cx.time)
            }
            entry => entry,
        }
        .map_err(|_| EncryptionFailure::DeviceListUnusable)
    }

    fn use_key(&mut self, key: DeviceKey, cx: &mut Context<'_>) {
        if self.keys.state.is_listed {
            self.changes.push_back(Change::DeviceKeyDropped);
        }
        self.keys.set_key(key, cx);
        self.membership =
            Membership { server_cursor: self.membership.server_cursor, ..Membership::default() };
        self.prekeys = Prekeys::default();
        cx.requests.cancel(Tag::Prekeys);
    }

    fn renew(&mut self, cx: &mut Context<'_>) -> Option<KeyRequest> {
        let change = ListChange::Renew(self.next_key(cx).credential());
        let entry = self.append(change, Signer::Device(self.keys.key()?), cx.time).ok();
        if entry.is_none() {
            // The list is full or forked. The old key is better than none, but the state that was made with it is not.
            self.membership.must_renew = false;
            self.keys.state.explained_cursor = self.membership.server_cursor;
            self.keys.store_state(cx);
            self.changes.extend([Change::DeviceKeyDropped, Change::Ready]);
        }
        entry
    }

    fn become_listed(&mut self, view: &View, cx: &mut Context<'_>) {
        if !self.prekeys.has_signed {
            return; // Nobody could add the device to an MLS group. The upload of its prekey leads to another check.
        }
        let lacks_secrets = view.facts.names_backup && self.current_backup().is_none();
        if lacks_secrets && self.polls_for_secrets(view, cx.now) {
            return self.check.plan(cx.now.plus_millis(BACKUP_SECRETS_POLL_MS));
        }
        let newest = self.own_list().map_or(0, DeviceList::newest);
        let state = &mut self.keys.state;
        (state.is_listed, state.entries_seen) = (true, newest);
        state.explained_cursor = self.membership.server_cursor;
        state.seen_sessions.clear();
        self.keys.store_state(cx);
        self.membership.has_asked = false;
        self.changes.extend([Change::Ready, Change::OwnDevices { must_announce: true }]);
    }

    /// Returns `true` if a newly listed device goes on looking for the key backup's secrets. Once it is ready, its user may remove
    /// the approver, which can be the only device that has them.
    fn polls_for_secrets(&mut self, view: &View, now: Monotonic) -> bool {
        if self.membership.secrets_polls < BACKUP_SECRETS_POLLS_MAX {
            self.membership.secrets_polls += 1;
            return true;
        }
        let until = *self.membership.approver_awaited_until.get_or_insert(now.plus_millis(APPROVER_WAIT_MS));
        let approver = self.own_list().zip(self.keys.key()).and_then(|(list, key)| approver_of(list, key));
        now < until && approver.is_some_and(|device| device != self.device && view.has_session(&device))
    }

    /// Records that the device list is the user's. Drops the secrets of another identity, because whoever has reset that
    /// would otherwise get them.
    pub(super) fn enter_identity(&mut self, cx: &mut Context<'_>) {
        let identity = self.own_list().map(DeviceList::identity);
        if std::mem::replace(&mut self.keys.state.identity, identity) != identity {
            self.keys.endorsed_at.take(cx);
            self.keys.drop_backups(cx);
            self.forget_root_keys(cx);
            self.keys.store_state(cx);
        }
    }

    pub(super) fn become_removed(&mut self, removal: Removal, cx: &mut Context<'_>) {
        // Only a device that signs out drops its secrets. After a removal by a thief they can be the user's last ones.
        let signs_out = self.keys.state.removals.contains_key(&self.device);
        if signs_out {
            self.revoke_self(cx);
            self.keys.invitation.take(cx);
            self.keys.drop_backups(cx);
            self.forget_root_keys(cx);
        }
        // Otherwise the devices that the user wants to remove are still listed, and go as soon as this one is back.
        if signs_out || removal == Removal::ByIdentityReset {
            self.keys.state.removals.clear();
            self.keys.state.dates_of_losses.clear();
        }
        self.keys.drop_key(removal, cx);
        self.membership =
            Membership { server_cursor: self.membership.server_cursor, ..Membership::default() };
        self.changes.push_back(Change::DeviceKeyDropped);
    }

    /// Tells the conversations of new entries. A new device announces itself, and a removal or a user key is announced by
    /// its signer.
    fn announce_entries(&mut self, cx: &mut Context<'_>) {
        let Some(list) = self.lists.current.get(&self.user) else { return }; // The device is in this list.
        let seen = std::mem::replace(&mut self.keys.state.entries_seen, list.newest());
        if seen == list.newest() {
            return;
        }
        let entries = (1..).zip(list.changes()).skip(seen as usize);
        let duties = entries.filter_map(|(number, (change, signer))| match change {
            // A device that signs out has no time for it, so all others do it.
            ListChange::Remove { device, .. } | ListChange::RemoveLost { device, .. } => {
                Some(signer.is_some_and(|by| by == self.device || by == device))
            }
            ListChange::Create(_) | ListChange::Add(_) | ListChange::Renew(_) => Some(false),
            ListChange::KeyBackup { .. } if list.user_key_entry() == Some(number) => {
                Some(signer.as_ref() == Some(&self.device))
            }
            ListChange::RecoveryKey { .. } | ListChange::KeyBackup { .. } => None,
        });
        self.changes.extend(duties.max().map(|must_announce| Change::OwnDevices { must_announce }));
        self.keys.store_state(cx);
    }
}
