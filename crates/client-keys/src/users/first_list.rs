//! The beginning of the user's first device list.
//!
//! Several writes lie between the list's first entry and the one that a configured recovery key signs, and the device can be
//! lost after any of them. So before it begins the list, it leaves an [`Endorsement`] as a shared value. With that, a later
//! device with the same key recognises the unfinished list, names the key in it, and adds itself.

use iris_e2ee::{DeviceList, Endorsement, RecoveryKey};
use iris_types::keys::KeyRequest;
use iris_types::limits::SHARED_VALUES_MAX;

use super::Users;
use super::check::{View, append_at};
use super::list_facts::first_member;
use super::shared_values::{endorsement_name, put};
use crate::context::Context;

impl Users {
    /// Returns the next write of a device whose user has no device list.
    pub(super) fn begin_first_list(&mut self, view: &View, cx: &mut Context<'_>) -> Option<KeyRequest> {
        let device = self.keys.key()?;
        // The time makes the list. A key must begin no other than the one that it has endorsed, which stays valid.
        let time = self.keys.endorsed_at.get().copied().unwrap_or(cx.time);
        let list = DeviceList::create(device, time);
        // A thief of the token must not prevent the list by filling or overwriting the values.
        let can_endorse = !self.check.is_stuck && view.values.len() < SHARED_VALUES_MAX;
        if let Some(key) = self.config.recovery_key.as_ref().filter(|_| can_endorse) {
            let name = endorsement_name(&self.device);
            let endorsement = Endorsement::new(device, key, time).ok()?.encode();
            if view.value(&name) != Some(&endorsement) {
                self.keys.endorsed_at.replace(time, cx);
                // The device has to make the key's copy of the secrets even if it starts again without the key.
                self.keys.state.recovery_x_wing_key = key.x_wing_key();
                self.keys.store_state(cx);
                return Some(put(&name, endorsement));
            }
        }
        // Whoever finds the device list has to find prekeys, too.
        self.begin_identity(&list).filter(|_| self.prekeys.has_signed)
    }

    /// Replaces the key of a device that has endorsed a list, now that another device has begun the user's. Otherwise a later
    /// thief of this device would be a member of an endorsed list, from which nobody can remove the device.
    pub(super) fn abandon_endorsed_list(&mut self, cx: &mut Context<'_>) {
        if self.keys.endorsed_at.get().is_some() {
            self.keys.state.recovery_x_wing_key.clear();
            self.make_key(cx);
        }
    }

    /// Returns `true` if a holder of `key` has begun the user's device list.
    pub(super) fn is_endorsed_by(&self, key: &RecoveryKey, view: &View) -> bool {
        self.endorsement(view).is_some_and(|endorsement| endorsement.is_signed_by(key))
    }

    /// Returns the write of the endorsed entry, if the list lacks it. With a `key`, only that key's endorsement counts.
    pub(super) fn endorsed_entry(&self, key: Option<&RecoveryKey>, view: &View) -> Option<KeyRequest> {
        self.own_list().filter(|list| list.newest() == 1)?;
        let record = self.lists.records.get(&self.user).filter(|record| record.conflict.is_none())?;
        let endorsement =
            self.endorsement(view).filter(|left| key.is_none_or(|key| left.is_signed_by(key)))?;
        Some(append_at(record.position, false, endorsement.entry()))
    }

    /// Returns the endorsement of the user's list, unless an identity has come before that. The slower of two first devices
    /// has endorsed a list, too, and the server must not be able to move the user's devices into that one.
    fn endorsement(&self, view: &View) -> Option<Endorsement> {
        let list = self.own_list().filter(|_| self.former_lists(&self.user).is_empty())?;
        let value = view.value(&endorsement_name(&first_member(list)?.device))?;
        Endorsement::decode(value).ok().filter(|endorsement| endorsement.fits(list))
    }
}
