//! The rule by which a genuine text is marked as doubtful. `docs/reference/e2ee.md` has it as rule 12.
//!
//! A key that has left its device list still signs. So a text by such a key counts only in a key epoch whose admissions had
//! the key. Signing out, renewing and resetting then mark nothing, and cannot be used to write later.

use std::collections::BTreeSet;

use iris_client_base::marked_as_doubtful;
use iris_e2ee::{
    Admissions, CollectTree, Decrypted, DeviceList, IdentityHash, Member, MlsGroup, RootKey, Withdrawal,
};
use iris_types::planted::{Bug, is_planted};
use iris_types::{Body, HistoryEntry, Signer, Timestamp, UserId};

use super::apply::lists_of;
use super::encrypted::{Encrypted, Source};
use super::halt::Step;
use super::state::resets::identity_of;
use super::state::{Conversation, Work};
use crate::users::Users;

/// A decrypted message, and the identity of its author whose device list has the signature's key.
pub(super) struct Verified {
    pub(super) message: Decrypted,
    pub(super) identity: IdentityHash,
}

/// The keys that have decrypted a message.
#[derive(Clone, Copy)]
pub(super) enum Keys<'a> {
    /// Sender keys, which only a leaf can use. The flag says that the key epoch has a withdrawn leaf of the author.
    Sender {
        has_withdrawn_leaf: bool,
    },
    Root(&'a RootKey),
}

impl Conversation {
    /// Returns `true` if a message has to be marked. Halts only with a root key, because a sender key can be used once.
    pub(super) fn is_doubtful(
        &self,
        w: &mut Work<'_>,
        message: &Encrypted<'_>,
        verified: &Verified,
        keys: Keys<'_>,
        source: Source,
    ) -> Step<bool> {
        let user = message.from;
        let Decrypted { device, key, withdrawn, .. } = &verified.message;
        let is_former = w.users.is_former(user, verified.identity);
        let is_new = source != Source::History;
        // The time of a message is the server's word, which a strict device does not take. The time in its id is the thief's.
        let is_spared =
            |since| message.sent_at < since && !w.users.is_strict() && !is_planted(Bug::DateOfLossIgnored);
        let is_lost = matches!(*withdrawn, Some(Withdrawal::Lost(since)) if !is_spared(since));
        if is_lost && !is_planted(Bug::LostDeviceUnmarked)
            || is_new
                && self.is_dropping(user, message.seq)
                && !self.known_users.may_be_back(w.users, user, verified.identity)
            || (is_new || !is_former) && w.users.blocks_sending(user)
            || is_former && w.users.doubts_former(user, verified.identity)
            || is_former && self.floors.rules_out(user, identity_of(verified.identity), message.seq)
        {
            return Ok(true);
        }
        if withdrawn.is_none() && !is_former {
            return Ok(false);
        }
        let was_admitted = match keys {
            Keys::Sender { has_withdrawn_leaf } => !has_withdrawn_leaf,
            Keys::Root(root) => {
                let signer = Member { user: user.clone(), device: device.clone(), key: *key };
                let admissions = self.proven_admissions(w, root)?;
                admissions.and_then(|it| admitted_identity(w.users, &it, &signer)) == Some(verified.identity)
            }
        };
        Ok(!was_admitted || is_planted(Bug::RetiredDeviceMarked))
    }

    /// Returns what is known of the signer of a message whose signature cannot be read: which devices its author had lost.
    pub(super) fn unknown_signer(&self, w: &Work<'_>, message: &HistoryEntry) -> Signer {
        let HistoryEntry { from: user, seq, sent_at, .. } = message;
        // Key events that the server has lost may have admitted an identity earlier.
        let is_later = |list: &&DeviceList| {
            self.trusted.is_none() && self.floors.is_before(*seq, user, identity_of(list.identity()))
        };
        let lists = lists_of(w.users, user).into_iter().filter(|list| !is_later(list));
        let lost = lists.flat_map(|list| lost_by(w, list, *sent_at));
        Signer::Unknown { lost: lost.map(|device| device.key.prefix()).collect() }
    }

    /// Returns the users who have a leaf in `group` that the current admissions show as withdrawn.
    pub(super) fn users_with_withdrawn_leaves(&self, w: &Work<'_>, group: &MlsGroup) -> BTreeSet<UserId> {
        let is_withdrawn = |leaf: &&Member| {
            self.admissions.as_ref().and_then(|it| admitted_identity(w.users, it, leaf)).is_none()
        };
        group.members().filter(is_withdrawn).map(|leaf| leaf.user.clone()).collect_tree()
    }
}

/// Returns the body that the device has kept of a message whose root key a restore has lost. Only that key would show which
/// device has signed it. So it is marked if a device of its author was lost by then.
pub(super) fn mark_kept(w: &Work<'_>, message: &Encrypted<'_>, body: Body) -> Body {
    let has_loss = |list: &DeviceList| lost_by(w, list, message.sent_at).next().is_some();
    let is_doubtful = lists_of(w.users, message.from).into_iter().any(has_loss);
    if is_doubtful { marked_as_doubtful(body) } else { body }
}

/// Returns the devices of a list that count as lost at this time.
fn lost_by<'a>(
    w: &Work<'_>,
    list: &'a DeviceList,
    time: Timestamp,
) -> impl Iterator<Item = &'a Member> + use<'a> {
    let is_strict = w.users.is_strict();
    list.losses().filter(move |(_, since)| *since <= time || is_strict).map(|(device, _)| device)
}

/// Returns the identity as whose device the admissions have `device`. `None` if they lack it, or show it as withdrawn.
fn admitted_identity(users: &Users, admissions: &Admissions, device: &Member) -> Option<IdentityHash> {
    let mark = admissions.users.get(&device.user)?.list?;
    let list = admissions.list_of(device, &lists_of(users, &device.user))?;
    (!list.was_withdrawn_by(device, mark.entry)).then(|| list.identity())
}
