//! The secrets of the user's invitation keys: that of the link, and one that the server has held. They become the oldest
//! secrets of the key backup, so that every device of the user can read what was written before the first sign-in.
//!
//! The device list names one invitation key, in its first entry about the key backup. With a link that is always the
//! link's, so a server that has given writers a key of its own cannot have it confirmed.

use bytes::Bytes;
use iris_e2ee::{DeviceList, InvitationSecret, KeyBackup, ListChange, Signer};
use iris_types::keys::{HELD_SECRET_VALUE, KeyRequest, SharedValue};
use iris_types::limits::KEY_BACKUP_SECRETS_MAX;
use iris_types::planted::{Bug, is_planted};

use super::Users;
use super::check::View;
use crate::context::Context;

/// A key backup with this many secrets takes none from the server. One that offered secret after secret could otherwise fill
/// it, and a key backup that is half full gets no new secret when a device signs out.
const SECRETS_BEFORE_HELD_MAX: usize = KEY_BACKUP_SECRETS_MAX / 32;

impl Users {
    /// Stores the secret that the application has given, until the key backup has it.
    pub(super) fn store_invitation(&mut self, cx: &mut Context<'_>) {
        if let Some(secret) = self.given_invitation.take() {
            self.keys.invitation.replace(secret, cx);
        }
    }

    /// Adds the secrets of invitation keys to those that this device decrypts with. They get into the next secrets that the
    /// device list names, behind which there is always a fresh one.
    pub(super) fn take_invitations(&mut self, view: &View, cx: &mut Context<'_>) {
        if self.own().is_none() || is_planted(Bug::InvitationSecretDropped) {
            return;
        }
        if self.keys.invitation.get().is_some_and(|secret| self.is_backed_up(secret)) {
            self.keys.invitation.take(cx);
        }
        let count: usize = [&self.keys.backup, &self.keys.other_backup]
            .iter()
            .filter_map(|kept| kept.get())
            .map(KeyBackup::secret_count)
            .sum();
        let held = held_secret(view).filter(|_| count < SECRETS_BEFORE_HELD_MAX);
        for secret in held.into_iter().chain(self.keys.invitation.get().cloned()) {
            self.take_copy(KeyBackup::from_invitation(self.user.clone(), &secret), cx);
        }
    }

    /// Returns the entry that names the invitation key, if the user's first device list has none about the key backup yet.
    pub(super) fn name_invitation(&self, view: &View, cx: &Context<'_>) -> Option<KeyRequest> {
        let own = self.own().filter(|_| self.former_lists(&self.user).is_empty())?;
        let secret = self.keys.invitation.get().cloned().or_else(|| held_secret(view))?;
        let change = if !view.facts.names_backup {
            secret.invitation(false).list_change()
        } else if is_planted(Bug::InvitationSecretKeptInUse) && self.current_backup().is_none() {
            KeyBackup::from_invitation(self.user.clone(), &secret).list_change()
        } else {
            return None;
        };
        self.append(change, Signer::Device(own.key), cx.time).ok()
    }

    /// Returns `true` if the last entry about the key backup names an invitation key whose secret this device has. No other
    /// device has newer secrets then.
    pub(super) fn ends_with_invitation(&self, view: &View) -> bool {
        let changes = self.own_list().into_iter().flat_map(DeviceList::changes);
        let last =
            changes.map(|(change, _)| change).rfind(|change| matches!(change, ListChange::KeyBackup { .. }));
        let mut secrets = self.keys.invitation.get().cloned().into_iter().chain(held_secret(view));
        secrets.any(|secret| last == Some(secret.invitation(false).list_change()))
    }

    /// Returns the write that deletes the server's copy of a held secret, once the key backup has it.
    pub(super) fn release_held_secret(&self, view: &View) -> Option<KeyRequest> {
        held_secret(view).filter(|secret| self.is_backed_up(secret))?;
        let name = Bytes::from_static(HELD_SECRET_VALUE.as_bytes());
        Some(KeyRequest::PutSharedValue(SharedValue { name, bytes: Bytes::new() }))
    }

    fn is_backed_up(&self, secret: &InvitationSecret) -> bool {
        let alone = KeyBackup::from_invitation(self.user.clone(), secret);
        self.current_backup().is_some_and(|backup| backup.includes(&alone))
    }
}

fn held_secret(view: &View) -> Option<InvitationSecret> {
    view.value(HELD_SECRET_VALUE)?.try_into().ok().map(InvitationSecret::from_bytes)
}
