//! Removes devices: those that the user names, this one when it signs out, and those whose session the server has ended.
//!
//! Another device is revoked first, so that a thief who has it cannot hold up the entry that removes it. This device is
//! revoked last, because it can write nothing afterwards.
//!
//! A revoked device that is still listed counts as lost, unless the server knows that it was retired. A device that has only
//! lost its session, for example to an eleventh one, is retired.

use std::collections::{BTreeMap, BTreeSet};

use iris_e2ee::{CollectTree, ListChange, Signer};
use iris_types::keys::{KeyRequest, RevocationCause};
use iris_types::limits::{ENDED_SESSION_WAIT_MS, KEY_CLOCK_SLACK_MS};
use iris_types::request::{Request, RevokeDevice};
use iris_types::{DeviceId, Monotonic, Refusal, Timestamp};

use super::Users;
use super::check::View;
use super::tag::Tag;
use crate::api::EncryptionFailure;
use crate::context::Context;

#[derive(Debug, Default)]
pub(super) struct Removals {
    /// Devices that are to be removed, and whose revocation the server has answered.
    revoked: BTreeSet<DeviceId>,
    /// Listed devices whose sessions have ended, each with the time at which it is removed.
    ended: BTreeMap<DeviceId, Monotonic>,
}

impl Users {
    pub(super) fn removals_logged_in(&mut self, cx: &mut Context<'_>) {
        self.removals = Removals::default();
        self.keys
            .state
            .removals
            .keys()
            .filter(|device| **device != self.device)
            .for_each(|device| revoke(device, cx));
    }

    /// Begins a removal. It is stored, so that a crash cannot leave a lost device marked as retired. `since` is the date of
    /// the loss. Of two wishes for one device, the one counts that marks more.
    pub(super) fn begin_removal(
        &mut self,
        device: &DeviceId,
        is_lost: bool,
        since: Option<Timestamp>,
        cx: &mut Context<'_>,
    ) -> Result<(), EncryptionFailure> {
        let is_listed = self.listed().is_some();
        if is_listed {
            let state = &mut self.keys.state;
            let was_lost = state.removals.get(device) == Some(&true);
            if is_lost {
                // A date in the future is a mistake, which would spare all that a thief has sent.
                let since = since.filter(|since| *since <= cx.time.plus_millis(KEY_CLOCK_SLACK_MS));
                let earlier = state.dates_of_losses.remove(device);
                let date = if was_lost { since.min(earlier) } else { since };
                state.dates_of_losses.extend(date.map(|date| (device.clone(), date)));
            }
            state.removals.insert(device.clone(), is_lost || was_lost);
            self.keys.store_state(cx);
        } else if is_lost {
            return Err(EncryptionFailure::NotApproved);
        }
        if *device != self.device {
            revoke(device, cx);
        } else if !is_listed {
            self.revoke_self(cx);
        }
        Ok(())
    }

    pub(super) fn revoke_self(&mut self, cx: &mut Context<'_>) {
        // The device would otherwise bring itself back into the list.
        self.config.recovery_key = None;
        revoke(&self.device, cx);
    }

    pub(super) fn revoked(&mut self, device: &DeviceId, result: Result<(), Refusal>, cx: &mut Context<'_>) {
        let is_planned = self.keys.state.removals.contains_key(device);
        if is_planned {
            self.removals.revoked.insert(device.clone());
        }
        // A listed device is removed even if the server no longer knows it, and its query waits for that.
        let is_listed = self.own_list().is_some_and(|list| list.device(device).is_some());
        if !is_planned || (result.is_err() && !is_listed) {
            self.end_removal_queries(device, result, cx);
        }
        self.check_again();
    }

    /// Returns the next entry that removes a device.
    pub(super) fn remove_device(&mut self, view: &View, cx: &mut Context<'_>) -> Option<KeyRequest> {
        self.own()?;
        for (device, is_lost) in self.keys.state.removals.clone() {
            if device != self.device && !self.removals.revoked.contains(&device) {
                continue; // The server has not answered the revocation.
            }
            let is_lost = is_lost || self.revocation_cause(&device) == Some(RevocationCause::Lost);
            if let Some(entry) = self.removal_entry(&device, is_lost, cx) {
                return Some(entry);
            }
            // The list does not have the device, or is full or forked.
            self.keys.state.removals.remove(&device);
            self.keys.state.dates_of_losses.remove(&device);
            self.keys.store_state(cx);
            self.removals.revoked.remove(&device);
            if device == self.device {
                self.revoke_self(cx);
            }
        }
        self.note_sessions(view, cx);
        let is_due = |(device, at): &(&DeviceId, &Monotonic)| {
            **at <= cx.now && !self.keys.state.removals.contains_key(*device)
        };
        self.removals.ended.iter().filter(is_due).find_map(|(device, _)| {
            let is_lost =
                self.revocation_cause(device).is_some_and(|cause| cause != RevocationCause::Retired);
            self.removal_entry(device, is_lost, cx)
        })
    }

    /// Returns the cause for which the server has revoked a device of this user. `None` if it has named none.
    fn revocation_cause(&self, device: &DeviceId) -> Option<RevocationCause> {
        let revoked = &self.lists.records.get(&self.user)?.revoked;
        revoked.iter().find(|(name, _)| name == device).map(|(_, cause)| *cause)
    }

    fn removal_entry(&self, device: &DeviceId, is_lost: bool, cx: &Context<'_>) -> Option<KeyRequest> {
        let change = match self.keys.state.dates_of_losses.get(device) {
            Some(since) => ListChange::RemoveLost { device: device.clone(), since: *since },
            None => ListChange::Remove { device: device.clone(), is_lost },
        };
        self.append(change, Signer::Device(self.own()?.key), cx.time).ok()
    }

    /// Finds the listed devices that are revoked, or had a session and have none now. Any other without a session may only
    /// be unknown to a server that was restored from a backup.
    fn note_sessions(&mut self, view: &View, cx: &mut Context<'_>) {
        let listed = self.own_list().into_iter().flat_map(|list| list.devices()).map(|member| &member.device);
        let is_seen = |device: &&DeviceId| {
            view.has_session(device)
                || self.keys.state.seen_sessions.contains(*device)
                || self.revocation_cause(device).is_some()
        };
        let seen: BTreeSet<DeviceId> =
            listed.filter(|device| **device != self.device).filter(is_seen).cloned().collect_tree();
        let before = std::mem::take(&mut self.removals.ended);
        for device in seen.iter().filter(|device| !view.has_session(device)) {
            let at = match self.revocation_cause(device) {
                Some(RevocationCause::Lost) => cx.now,
                _ => before.get(device).copied().unwrap_or(cx.now.plus_millis(ENDED_SESSION_WAIT_MS)),
            };
            self.removals.ended.insert(device.clone(), at);
            if at > cx.now {
                self.check.plan(at);
            }
        }
        if seen != self.keys.state.seen_sessions {
            self.keys.state.seen_sessions = seen;
            self.keys.store_state(cx);
        }
    }
}

fn revoke(device: &DeviceId, cx: &mut Context<'_>) {
    cx.requests
        .ask(Tag::Revoke(device.clone()), Request::RevokeDevice(RevokeDevice { device: device.clone() }));
}
