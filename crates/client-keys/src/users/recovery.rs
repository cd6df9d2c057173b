//! The recovery key: makes it, and approves this device with it.
//!
//! Two entries install it. The first names it. The second is signed by it, and comes after its copy of the key backup's
//! secrets is at the server. A device uses the key only on a list with such a signature, or with the key's endorsement:
//! see `first_list.rs`.

use iris_client_base::QueryNumber;
use iris_e2ee::{DeviceList, KeyBackup, RecoveryKey, Signer};
use iris_types::keys::KeyRequest;
use iris_types::planted::{Bug, is_planted};

use super::Users;
use super::check::View;
use super::list_facts::{ListFacts, has_begun};
use super::queries::Progress;
use super::shared_values::recovery_copies;
use crate::api::{EncryptionEvent, EncryptionFailure};
use crate::context::Context;

impl Users {
    /// Takes the key backup's secrets from the copy for `key`. Returns the next entry on the way to this device's approval,
    /// `None` if the list has the device.
    pub(super) fn recover(
        &mut self,
        key: &RecoveryKey,
        view: &View,
        cx: &mut Context<'_>,
    ) -> Result<Option<KeyRequest>, EncryptionFailure> {
        if !self.own_list().is_some_and(DeviceList::has_recovery_key) {
            return self.endorsed_entry(Some(key), view).map(Some).ok_or(EncryptionFailure::NoRecoveryKey);
        }
        let is_own = view.facts.belongs_to(key) || view.facts.names(key) && self.is_endorsed_by(key, view);
        if !is_own {
            return Err(EncryptionFailure::WrongRecoveryKey);
        }
        let had_entry = self.has_entry();
        self.enter_identity(cx);
        if self.has_entry() && !had_entry {
            self.check_again();
        }
        // Only the removal of a listed device causes a new secret, so the secrets wait for the entry. The key of a query cannot
        // wait, because a crash loses it.
        if self.has_entry() || self.config.recovery_key.as_ref() != Some(key) {
            self.take_recovery_copies(key, view, cx);
        }
        self.learn_recovery_x_wing_key(key.x_wing_key(), cx);
        if self.keys.device.is_none() {
            self.make_key(cx);
        }
        match self.keys.key().filter(|_| !self.has_entry()) {
            Some(own) => self.add_device(own.credential(), Signer::RecoveryKey(key), view, cx).map(Some),
            None => Ok(None),
        }
    }

    /// Takes the secrets of all copies for `key` that the device list names or has named.
    pub(super) fn take_recovery_copies(&mut self, key: &RecoveryKey, view: &View, cx: &mut Context<'_>) {
        for copy in recovery_copies(view) {
            if let Some(Ok(copy)) = self.own_list().map(|list| KeyBackup::from_recovery_copy(list, key, copy))
            {
                self.take_copy(copy, cx);
            }
        }
    }

    /// Takes the next step of the query that makes a recovery key.
    pub(super) fn create_recovery_key(
        &mut self,
        query: QueryNumber,
        current: Option<&RecoveryKey>,
        chosen: Option<&RecoveryKey>,
        view: &View,
        cx: &mut Context<'_>,
    ) -> Result<Progress, EncryptionFailure> {
        if let Some(current) = current.filter(|current| self.own().is_some() && view.facts.names(current)) {
            // The new key cannot decrypt them.
            self.take_recovery_copies(current, view, cx);
        }
        let own = self.own().ok_or(EncryptionFailure::NotApproved)?;
        // After a crash, the list can have a key that the user has not seen. Nobody else could ever replace it.
        let is_replaced =
            |key: &RecoveryKey| current == Some(key) && chosen.is_some_and(|chosen| chosen != key);
        let unseen =
            self.keys.new_recovery_key.get().filter(|key| view.facts.names(key) && !is_replaced(key));
        if let Some(key) = unseen.cloned() {
            if !view.facts.is_signed_by_recovery_key {
                return Err(EncryptionFailure::DeviceListUnusable);
            }
            // The event comes before the deletion, so that a crash between them loses nothing.
            cx.outputs.event(crate::KeysEvent::Encryption(EncryptionEvent::RecoveryKey { query, key }));
            self.keys.new_recovery_key.take(cx);
            return Ok(Progress::Answered);
        }
        let signer = match current {
            _ if !own.list.has_recovery_key() => Signer::Device(own.key),
            Some(current) if view.facts.names(current) => Signer::RecoveryKey(current),
            Some(_) => return Err(EncryptionFailure::WrongRecoveryKey),
            None => return Err(EncryptionFailure::HasRecoveryKey),
        };
        let key = chosen.or(self.keys.new_recovery_key.get()).cloned();
        let key = key.unwrap_or_else(|| RecoveryKey::generate(cx.random));
        let entry = self
            .append(key.list_change(), signer, cx.time)
            .map_err(|_| EncryptionFailure::DeviceListUnusable)?;
        self.keys.new_recovery_key.replace(key, cx);
        Ok(Progress::Writes(entry))
    }

    /// Returns the entry that names the configured recovery key, in a list that this device has begun.
    pub(super) fn name_recovery_key(&mut self, view: &View, cx: &mut Context<'_>) -> Option<KeyRequest> {
        let own = self.own()?;
        if let Some(entry) = self.endorsed_entry(self.config.recovery_key.as_ref(), view) {
            return Some(entry);
        }
        let key = self.installed_key(view).or(self.config.recovery_key.as_ref())?;
        if view.facts.names(key) {
            if !own.list.is_recovery_x_wing_key(&self.keys.state.recovery_x_wing_key) {
                self.learn_recovery_x_wing_key(key.x_wing_key(), cx);
            }
            return None;
        }
        if own.list.has_recovery_key() || !self.is_first_device(own.list) {
            return None;
        }
        self.append(key.list_change(), Signer::Device(own.key), cx.time).ok()
    }

    /// Returns the entry with which a new recovery key confirms the device list.
    pub(super) fn sign_with_recovery_key(&self, view: &View, cx: &Context<'_>) -> Option<KeyRequest> {
        let key = self.installed_key(view).filter(|_| !view.facts.is_signed_by_recovery_key)?;
        self.append(key.list_change(), Signer::RecoveryKey(key), cx.time).ok()
    }

    pub(super) fn learn_recovery_x_wing_key(&mut self, key: Vec<u8>, cx: &mut Context<'_>) {
        let is_named = self.own_list().is_some_and(|list| list.is_recovery_x_wing_key(&key));
        if is_named && key != self.keys.state.recovery_x_wing_key {
            self.keys.state.recovery_x_wing_key = key;
            self.keys.store_state(cx);
        }
    }

    /// Returns `true` while this device has yet to name or sign with the recovery key of its application. Messages wait for
    /// that, because the signature comes after the key's copy of the secrets.
    pub(crate) fn is_installing_recovery_key(&self) -> bool {
        if self.installs_chosen_key() {
            return true;
        }
        let Some((key, own)) = self.config.recovery_key.as_ref().zip(self.own()) else { return false }; // It has no such task.
        let facts = ListFacts::of(own.list);
        let is_open = !own.list.has_recovery_key() || facts.names(key) && !facts.is_signed_by_recovery_key;
        is_open && self.is_first_device(own.list) && !is_planted(Bug::SentBeforeRecoveryKey)
    }

    /// Returns the recovery key that the list names, if this device has put it there.
    fn installed_key(&self, view: &View) -> Option<&RecoveryKey> {
        let list = self.own()?.list;
        let configured = self.config.recovery_key.as_ref().filter(|_| self.is_first_device(list));
        [self.keys.new_recovery_key.get(), configured].into_iter().flatten().find(|key| view.facts.names(key))
    }

    /// Returns `true` if this device has begun the list. Any other list could be the server's, which must not get the
    /// recovery key's signature.
    fn is_first_device(&self, list: &DeviceList) -> bool {
        self.keys.key().is_some_and(|key| has_begun(list, key))
    }
}
