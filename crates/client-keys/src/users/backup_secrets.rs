//! The secrets of the key backup on this device. The device list names the current ones, and any device adds a secret when
//! somebody outside the list may know them.

use iris_e2ee::{KeyBackup, Signer};
use iris_types::keys::KeyRequest;
use iris_types::limits::{
    BACKUP_SECRETS_POLL_MS, BACKUP_SECRETS_POLLS_MAX, BACKUP_SECRETS_WAIT_MS, KEY_BACKUP_SECRETS_MAX,
};

use super::check::View;
use super::list_facts::Exposure;
use super::shared_values::{copy_name, copy_of, keep_recovery_copy};
use super::{Change, Users};
use crate::context::Context;

/// Milliseconds of the first wait for the secrets. Their maker may be gone, and nobody makes boxes for the user meanwhile. The
/// next wait is long, because two slow devices could otherwise answer each other's secret with a new one for ever.
const FIRST_WAIT_MS: u64 = 2 * BACKUP_SECRETS_POLLS_MAX as u64 * BACKUP_SECRETS_POLL_MS;

impl Users {
    /// Returns the secrets that the device list names, if this device has them.
    pub(super) fn current_backup(&self) -> Option<&KeyBackup> {
        self.keys.backup.get().filter(|backup| self.own_list().is_some_and(|list| backup.is_current(list)))
    }

    /// Takes the secrets that the device list names from this device's own proposal, or from a copy that it can decrypt.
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
            self.take_copy(backup, cx);
        }
        if let Some(key) = self.config.recovery_key.clone().filter(|_| self.current_backup().is_none()) {
            self.take_recovery_copies(&key, view, cx);
        }
    }

    /// Takes the secrets of a copy. An outdated copy decrypts the earlier records, and may be all that is left of them.
    pub(super) fn take_copy(&mut self, copy: KeyBackup, cx: &mut Context<'_>) {
        let mut known = self.keys.backup.get().into_iter().chain(self.keys.other_backup.get());
        let is_new = !known.any(|known| known.includes(&copy));
        if self.current_backup().is_none() {
            if is_new || self.own_list().is_some_and(|list| copy.is_current(list)) {
                self.use_secrets(copy, cx);
            }
        } else if is_new {
            let other = self.keys.other_backup.get().map_or(Ok(copy.clone()), |other| other.merged(&copy));
            let Ok(other) = other else { return }; // There is no room for more secrets.
            self.keys.other_backup.replace(other, cx);
            self.changes.push_back(Change::KeyBackup);
            self.check_again();
        }
    }

    /// Makes `backup` the device's secrets. Those that only this device has are kept, and get into the next ones.
    pub(super) fn use_secrets(&mut self, backup: KeyBackup, cx: &mut Context<'_>) {
        self.keys.next_backup.take(cx);
        let known = [self.keys.backup.replace(backup.clone(), cx), self.keys.other_backup.take(cx)];
        let missing = known.into_iter().flatten().filter(|known| !backup.includes(known));
        if let Some(other) = missing.reduce(|newer, older| newer.merged(&older).unwrap_or(newer)) {
            self.keys.other_backup.replace(other, cx);
        }
        self.changes.push_back(Change::KeyBackup);
    }

    /// Returns the next write for a new secret, if one is needed. The secret is stored before its entry leaves.
    pub(super) fn add_secret(&mut self, view: &View, cx: &mut Context<'_>) -> Option<KeyRequest> {
        self.own()?;
        let merged =
            self.keys.backup.get().zip(self.keys.other_backup.get()).map(|(own, other)| own.merged(other));
        let merged =
            merged.and_then(Result::ok).filter(|merged| merged.secret_count() < KEY_BACKUP_SECRETS_MAX);
        let is_needed = match self.current_backup().map(KeyBackup::secret_count) {
            Some(count) => {
                self.membership.secrets_awaited_until = None;
                self.membership.has_waited_in_vain &= self.own()?.list.user_key_entry().is_none();
                // Bots come and go. They must leave room for the secrets after a loss.
                let is_exposed =
                    view.facts.exposure == Exposure::Possible && count < KEY_BACKUP_SECRETS_MAX / 2;
                is_exposed || view.facts.exposure == Exposure::Likely || merged.is_some()
            }
            None => {
                !view.facts.names_backup
                    || self.ends_with_invitation(view)
                    || !self.waits_for_secrets(view, cx)
            }
        };
        if !is_needed {
            return None;
        }
        let next =
            merged.as_ref().or(self.keys.backup.get()).and_then(|base| base.with_new_secret(cx.random).ok());
        let next = next.unwrap_or_else(|| KeyBackup::generate(self.user.clone(), cx.random));
        let entry = self.append(next.list_change(), Signer::Device(self.own()?.key), cx.time).ok()?;
        // The recovery key's copy is about to be replaced, and can be the last one with secrets that `next` lacks.
        if view.facts.names_backup
            && self.current_backup().is_none_or(|current| !next.includes(current))
            && let Some(write) = keep_recovery_copy(self.own_list()?, view)
        {
            return Some(write);
        }
        self.keys.next_backup.replace(next, cx);
        Some(entry)
    }

    /// Returns `true` while another device may still bring the current secrets.
    fn waits_for_secrets(&mut self, view: &View, cx: &Context<'_>) -> bool {
        let mut devices = self.own_list().into_iter().flat_map(|list| list.devices());
        let has_others =
            devices.any(|member| member.device != self.device && view.has_session(&member.device));
        drop(devices);
        let wait_ms = if self.membership.has_waited_in_vain { BACKUP_SECRETS_WAIT_MS } else { FIRST_WAIT_MS };
        let until = *self.membership.secrets_awaited_until.get_or_insert(cx.now.plus_millis(wait_ms));
        let waits = has_others && cx.now < until;
        if waits {
            self.check.plan(until);
        } else {
            self.membership.has_waited_in_vain = true;
        }
        waits
    }

    /// Returns `true` during the first, short wait for the secrets.
    pub(super) const fn expects_secrets(&self) -> bool {
        self.membership.secrets_awaited_until.is_some() && !self.membership.has_waited_in_vain
    }
}
