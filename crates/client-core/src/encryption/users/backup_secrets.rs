//! The secrets of the key backup on this device. The device list names the current ones, and any device adds a secret when
//! somebody outside the list may know them.

use iris_e2ee::{KeyBackup, Signer};
use iris_types::keys::KeyRequest;
use iris_types::limits::{BACKUP_SECRETS_WAIT_MS, KEY_BACKUP_SECRETS_MAX};

use super::check::View;
use super::list_facts::Exposure;
use super::shared_values::{copy_name, copy_of};
use super::{Change, Users};
use crate::encryption::Context;

impl Users {
    /// Returns the secrets that the device list names, if this device has them.
    pub(super) fn current_backup(&self) -> Option<&KeyBackup> {
        self.keys.backup.get().filter(|backup| self.own_list().is_some_and(|list| backup.is_current(list)))
    }

    /// Takes the secrets that the device list names from this device's own proposal, or from the copy for this device.
    pub(super) fn take_secrets(&mut self, view: &View, cx: &mut Context<'_>) {
        let Some(list) = self.own_list().filter(|_| self.has_entry() && self.current_backup().is_none())
        else {
            return; // The device has the secrets, or may not have them.
        };
        let proposed = self.keys.next_backup.get().filter(|next| next.is_current(list)).cloned();
        let copied = || {
            let (_, prekeys) = self.keys.device.as_ref()?;
            KeyBackup::from_device_copy(list, prekeys, copy_of(view.value(&copy_name(&self.device))?)?).ok()
        };
        if let Some(backup) = proposed.or_else(copied) {
            self.use_secrets(backup, cx);
        }
    }

    /// Makes `backup` the current secrets. Those that only this device has are kept, and get into the next ones.
    pub(super) fn use_secrets(&mut self, backup: KeyBackup, cx: &mut Context<'_>) {
        self.keys.next_backup.take(cx);
        let known = [self.keys.backup.replace(backup.clone(), cx), self.keys.other_backup.take(cx)];
        let missing = known.into_iter().flatten().filter(|known| !backup.includes(known));
        if let Some(other) = missing.reduce(|newer, older| newer.merged(&older).unwrap_or(newer)) {
            self.keys.other_backup.replace(other, cx);
        }
        self.changes.push_back(Change::KeyBackup);
    }

    /// Returns the entry that names a new secret, if one is needed. The secret is stored before the entry leaves.
    pub(super) fn add_secret(&mut self, view: &View, cx: &mut Context<'_>) -> Option<KeyRequest> {
        self.own()?;
        let merged =
            self.keys.backup.get().zip(self.keys.other_backup.get()).map(|(own, other)| own.merged(other));
        let merged =
            merged.and_then(Result::ok).filter(|merged| merged.secret_count() < KEY_BACKUP_SECRETS_MAX);
        let is_needed = match self.current_backup().map(KeyBackup::secret_count) {
            Some(count) => {
                self.membership.lacks_secrets_since = None;
                // Bots come and go. They must leave room for the secrets after a loss.
                let is_exposed =
                    view.facts.exposure == Exposure::Possible && count < KEY_BACKUP_SECRETS_MAX / 2;
                is_exposed || view.facts.exposure == Exposure::Likely || merged.is_some()
            }
            None => !view.facts.names_backup || !self.waits_for_secrets(view, cx),
        };
        if !is_needed {
            return None;
        }
        let next =
            merged.as_ref().or(self.keys.backup.get()).and_then(|base| base.with_new_secret(cx.random).ok());
        let next = next.unwrap_or_else(|| KeyBackup::generate(self.user.clone(), cx.random));
        let entry = self.append(next.list_change(), Signer::Device(self.own()?.key), cx.time).ok()?;
        self.keys.next_backup.replace(next, cx);
        Some(entry)
    }

    /// Returns `true` while another device may still bring the current secrets.
    fn waits_for_secrets(&mut self, view: &View, cx: &Context<'_>) -> bool {
        let mut devices = self.own_list().into_iter().flat_map(|list| list.devices());
        let has_others =
            devices.any(|member| member.device != self.device && view.has_session(&member.device));
        drop(devices);
        let until =
            self.membership.lacks_secrets_since.get_or_insert(cx.now).plus_millis(BACKUP_SECRETS_WAIT_MS);
        let waits = has_others && cx.now < until;
        if waits {
            self.check.plan(until);
        }
        waits
    }
}
