//! The values that the user's devices leave for each other at the server.
//!
//! ```text
//! device/NAME    credential 4+n · request proof 32 · signed prekey. It asks for approval unless the list has the key
//! answer/NAME    answer proof 32, from the device on which the approval code was typed, for its newest entry
//! copy/NAME      copy of the key backup's secrets for that device 4+n · tag
//! recovery/key   X-Wing key of the recovery key
//! recovery/copy  copy of the secrets for the recovery key 4+n · tag. A replaced one can stay as recovery/copy/NUMBER
//! user/key       the signed user key, which the server gives to everybody with the device list
//! compared       compared contacts, encrypted
//! endorsement/NAME  the recovery key's endorsement of the list that this device begins
//! ```
//!
//! Anybody with the user's token can overwrite them, so every check repairs them. Only its recipient can decrypt a copy,
//! but its tag shows to the other devices that it was made for this recipient, and with the newest secret.

use bytes::Bytes;
use iris_e2ee::{
    ApprovalCode, ApprovalProofs, CollectTree, Credential, DeviceKey, DeviceList, IdentityHash, KeyBackup,
    Prekey, Random, Reader, Writer,
};
use iris_types::DeviceId;
use iris_types::keys::{KeyRequest, SharedValue, USER_KEY_VALUE};
use iris_types::limits::SHARED_VALUES_MAX;

use super::check::View;
use super::{Own, Users};
use crate::api::EncryptionEvent;
use crate::context::Context;

const DEVICE: &str = "device/";
const ANSWER: &str = "answer/";
const COPY: &str = "copy/";
const ENDORSEMENT: &str = "endorsement/";
const RECOVERY_KEY: &str = "recovery/key";
const RECOVERY_COPY: &str = "recovery/copy";
const COMPARED: &str = "compared";

pub(super) fn copy_name(device: &DeviceId) -> String {
    format!("{COPY}{device}")
}

pub(super) fn endorsement_name(device: &DeviceId) -> String {
    format!("{ENDORSEMENT}{device}")
}

/// Returns the copy in a value, without its tag.
pub(super) fn copy_of(value: &[u8]) -> Option<&[u8]> {
    split(value).map(|(copy, _)| copy)
}

/// Returns all copies for the recovery key, without their tags.
pub(super) fn recovery_copies(view: &View) -> impl Iterator<Item = &[u8]> {
    let values = view.values.iter().filter(|(name, _)| name.starts_with(RECOVERY_COPY.as_bytes()));
    values.filter_map(|(_, value)| copy_of(value))
}

/// Returns the write that keeps the recovery key's copy under a second name, unless that exists or there is no room.
pub(super) fn keep_recovery_copy(list: &DeviceList, view: &View) -> Option<KeyRequest> {
    let name = format!("{RECOVERY_COPY}/{}", list.newest());
    let is_missing = view.value(&name).is_none() && view.values.len() < SHARED_VALUES_MAX;
    view.value(RECOVERY_COPY).filter(|_| is_missing).map(|copy| put(&name, copy.to_vec()))
}

impl Users {
    /// Returns the credentials that the user's other devices have left, as far as they have a session.
    pub(super) fn credentials(&self, view: &View) -> Vec<Credential> {
        let credential = |device: &DeviceId| {
            let (credential, _) = split(view.value(&device_name(device))?)?;
            Credential::decode(&self.user, credential).ok().filter(|read| read.member().device == *device)
        };
        let devices = view.sessions.iter().map(|session| &session.device);
        // A device of a former identity drops its key when it learns of the reset.
        let is_former =
            |read: &Credential| self.former_lists(&self.user).iter().any(|list| list.has_had(read.member()));
        let credentials = devices.filter(|device| **device != self.device).filter_map(credential);
        credentials.filter(|read| !is_former(read)).collect()
    }

    /// Returns the credentials of the devices that ask for approval.
    pub(super) fn applicants(&self, view: &View) -> Vec<Credential> {
        let mut credentials = self.credentials(view);
        credentials
            .retain(|credential| self.own_list().is_some_and(|list| !list.has_had(credential.member())));
        credentials
    }

    /// Returns the credential of the device that shows `code`, and the write of the answer to it if that is missing.
    pub(super) fn device_with_code(
        &self,
        code: &str,
        view: &View,
    ) -> Option<(Credential, Option<KeyRequest>)> {
        let (code, list) = (ApprovalCode::parse(code)?, self.own_list()?);
        let (identity, newest) = (list.identity(), list.entries().last()?);
        self.credentials(view).into_iter().find_map(|credential| {
            let (proofs, device) = (code.proofs(identity, &credential), &credential.member().device);
            proof_and_prekey(device, view).filter(|(request, _)| **request == proofs.request)?;
            let (name, answer) = (format!("{ANSWER}{device}"), proofs.answer_at(newest));
            let answer = (view.value(&name) != Some(&answer)).then(|| put(&name, answer.to_vec()));
            Some((credential, answer))
        })
    }

    /// Returns `true` if this device's code was typed on a device all of whose entries this device has.
    pub(super) fn is_answered(&self, view: &View) -> bool {
        let all = self.keys.key().zip(self.own_list()).zip(view.value(&format!("{ANSWER}{}", self.device)));
        all.is_some_and(|((key, list), answer)| {
            let proofs = own_proofs(key, list.identity());
            list.entries().iter().rev().any(|entry| proofs.answer_at(entry) == answer)
        })
    }

    /// Takes from the values what is new: requests for approval, the recovery key's X-Wing key, and comparisons.
    pub(super) fn take_values(&mut self, view: &View, cx: &mut Context<'_>) {
        if self.own_list().is_some() && !self.has_entry() {
            self.membership.has_asked |= self.keys.device.is_some() && self.missing_own_value(view).is_none();
        }
        let Some(own) = self.own() else { return }; // The other values are for approved devices.
        let applicants =
            self.applicants(view).iter().map(|credential| credential.member().clone()).collect_tree();
        if self.membership.reported.difference(&applicants).any(|member| !own.list.has(member)) {
            cx.event(EncryptionEvent::OwnDevicesChanged { added: Vec::new(), removed: Vec::new() });
        }
        for member in applicants.difference(&self.membership.reported) {
            cx.event(EncryptionEvent::ApprovalRequested { device: member.device.clone() });
        }
        self.membership.reported = applicants;
        if let Some(key) = view.value(RECOVERY_KEY) {
            self.learn_recovery_x_wing_key(key.to_vec(), cx);
        }
        let both = self.current_backup().zip(view.value(COMPARED));
        if let Some(shared) =
            both.and_then(|(backup, value)| backup.decrypt_value(COMPARED.as_bytes(), value))
        {
            self.merge_comparisons(&shared, cx);
        }
    }

    /// Returns the writes for all values that are missing, wrong or superfluous.
    pub(super) fn missing_values(&self, view: &View, cx: &mut Context<'_>) -> Vec<KeyRequest> {
        if self.lists.records.get(&self.user).is_some_and(|record| record.conflict.is_some()) {
            // The values belong to the server's list. Its devices would undo each write, without end.
            return self.missing_own_value(view).into_iter().collect();
        }
        let deletions = self.superfluous_values(view);
        if !deletions.is_empty() {
            return deletions; // They make room for the others.
        }
        let mut writes: Vec<_> = self.missing_own_value(view).into_iter().collect();
        let Some((own, backup)) = self.own().zip(self.current_backup()) else {
            return writes; // All other values need the secrets.
        };
        // This device gets a copy, too, because its database may be restored from a time before the newest secret.
        for member in own.list.devices() {
            writes.extend(device_copy(own, backup, &member.device, view, cx));
        }
        let key = &self.keys.state.recovery_x_wing_key;
        if own.list.is_recovery_x_wing_key(key) {
            writes.extend((view.value(RECOVERY_KEY) != Some(key)).then(|| put(RECOVERY_KEY, key.clone())));
            let copy = |random: &mut Random| backup.copy_for_recovery_key(own.list, key, random).ok();
            writes.extend(missing_copy(backup, RECOVERY_COPY, key, view, copy, cx.random));
        }
        let (context, compared) = (COMPARED.as_bytes(), self.comparisons.shared());
        let shared = view.value(COMPARED).and_then(|value| backup.decrypt_value(context, value));
        if shared.as_deref().unwrap_or_default() != compared {
            writes.push(put(COMPARED, backup.encrypt_value(context, &compared, cx.random)));
        }
        writes
    }

    fn missing_own_value(&self, view: &View) -> Option<KeyRequest> {
        let ((key, prekeys), list) = self.keys.device.as_ref().zip(self.own_list())?;
        let (credential, proof) = (key.credential().encode(), own_proofs(key, list.identity()).request);
        let value =
            Writer::default().sized(&credential).bytes(&proof).bytes(prekeys.signed_prekey()).finish();
        let name = device_name(&self.device);
        (view.value(&name) != Some(&value)).then(|| put(&name, value))
    }

    /// Returns the deletions of the values of devices that are gone. Values with unknown names may be those of a later
    /// version, and stay unless they take all the room.
    fn superfluous_values(&self, view: &View) -> Vec<KeyRequest> {
        let Some(list) = self.own_list() else { return Vec::new() }; // Nothing tells which values are needed.
        let is_full = view.values.len() >= SHARED_VALUES_MAX;
        // An endorsement is needed until the recovery key has signed, even if its device is gone.
        let endorsements = view.facts.is_signed_by_recovery_key.then_some(ENDORSEMENT);
        let is_superfluous = |name: &&Bytes| {
            let device = [DEVICE, ANSWER, COPY]
                .into_iter()
                .chain(endorsements)
                .find_map(|prefix| name.strip_prefix(prefix.as_bytes()));
            match device.map(DeviceId::from_bytes) {
                Some(Ok(device)) => {
                    list.device(&device).is_none() && !view.has_session(&device) && device != self.device
                }
                _ => {
                    is_full
                        && ![RECOVERY_KEY, RECOVERY_COPY, COMPARED, USER_KEY_VALUE]
                            .iter()
                            .any(|known| known.as_bytes() == *name)
                }
            }
        };
        let deletion = |name: &Bytes| {
            KeyRequest::PutSharedValue(SharedValue { name: name.clone(), bytes: Bytes::new() })
        };
        view.values.keys().filter(is_superfluous).map(deletion).collect()
    }
}

fn device_name(device: &DeviceId) -> String {
    format!("{DEVICE}{device}")
}

fn own_proofs(key: &DeviceKey, identity: IdentityHash) -> ApprovalProofs {
    ApprovalCode::of(key, identity).proofs(identity, &key.credential())
}

/// Returns the fields behind the credential that a device has left.
fn proof_and_prekey<'a>(device: &DeviceId, view: &'a View) -> Option<(&'a [u8; 32], &'a [u8])> {
    split(view.value(&device_name(device))?)?.1.split_first_chunk()
}

/// Returns the write of a copy for a listed device, unless it has one, or its signed prekey is missing or invalid.
fn device_copy(
    own: Own<'_>,
    backup: &KeyBackup,
    device: &DeviceId,
    view: &View,
    cx: &mut Context<'_>,
) -> Option<KeyRequest> {
    let is_own = *device == own.key.member().device;
    let signed = if is_own { own.prekeys.signed_prekey() } else { proof_and_prekey(device, view)?.1 };
    let copy = |random: &mut Random| {
        let prekey = Prekey::verify_for_copy(own.list, device, signed).ok()?;
        backup.copy_for_device(own.list, &prekey, random).ok()
    };
    missing_copy(backup, &copy_name(device), signed, view, copy, cx.random)
}

/// Returns the write of the copy that `make` returns, unless the value `name` is a current copy for `recipient`.
fn missing_copy(
    backup: &KeyBackup,
    name: &str,
    recipient: &[u8],
    view: &View,
    make: impl FnOnce(&mut Random) -> Option<Vec<u8>>,
    random: &mut Random,
) -> Option<KeyRequest> {
    let context = |copy: &[u8]| Writer::default().name(name.as_bytes()).sized(recipient).bytes(copy).finish();
    if view
        .value(name)
        .and_then(split)
        .is_some_and(|(copy, tag)| backup.decrypt_value(&context(copy), tag).is_some())
    {
        return None;
    }
    let copy = make(random)?;
    let tag = backup.encrypt_value(&context(&copy), &[], random);
    Some(put(name, Writer::default().sized(&copy).bytes(&tag).finish()))
}

/// Splits a value into its first field, which follows its length, and the rest.
fn split(value: &[u8]) -> Option<(&[u8], &[u8])> {
    let mut reader = Reader::new(value, "shared value");
    reader.sized().ok().map(|first| (first, reader.rest()))
}

pub(super) fn put(name: &str, bytes: Vec<u8>) -> KeyRequest {
    KeyRequest::PutSharedValue(SharedValue {
        name: Bytes::copy_from_slice(name.as_bytes()),
        bytes: bytes.into(),
    })
}
