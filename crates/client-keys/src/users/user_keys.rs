//! The keys to which this device makes boxes, and the publication of its own user's key.
//!
//! Both kinds of keys come with the last page of a device list. A user key is stored. An invitation is read again after
//! each start, and only the fact that it was used is stored:
//!
//! ```text
//! used invitation: user 1+n · id 32 · time of the first use 8 · another one was used before 1
//! ```

use std::collections::{BTreeMap, BTreeSet};

use iris_client_base::StoredKeys;
use iris_e2ee::{
    CollectTree, Invitation, KeyBackup, ListMark, Malformed, PublishedKey, Reader, Signer, Stored, UserKey,
    UserKeyPair, Writer,
};
use iris_types::keys::{KeyRequest, USER_KEY_VALUE};
use iris_types::limits::{INVITATION_KEY_USED_MS, USER_KEY_REREAD_MS};
use iris_types::planted::{Bug, is_planted};
use iris_types::{Target, Timestamp, UserId};

use super::Users;
use super::check::View;
use super::list_facts::Exposure;
use super::shared_values::put;
use crate::context::Context;

const PUBLISHED: &str = "u/user key/";
const USED: &str = "u/used invitation/";
const STORED_USED: Stored = Stored::new(150, "stored use of an invitation key");

/// The key for a member's boxes.
#[derive(Clone, Copy, Debug)]
pub(crate) struct BoxKey<'a> {
    pub(crate) key: &'a UserKey,
    /// The invitation, if the member has no device list yet.
    pub(crate) invitation: Option<&'a Invitation>,
}

/// The last invitation key of a user to which this device has encrypted.
#[derive(Clone, Copy, Debug)]
struct Used {
    id: [u8; 32],
    since: Timestamp,
    has_used_another: bool,
}

#[derive(Debug, Default)]
pub(super) struct UserKeys {
    published: BTreeMap<UserId, PublishedKey>,
    invitations: BTreeMap<UserId, (Invitation, UserKey)>,
    /// For each user whose held key also serves groups, the bot that has to have created them.
    serves_groups_of: BTreeMap<UserId, UserId>,
    used: BTreeMap<UserId, Used>,
    /// Time at which the last read of each user's keys has ended.
    read_at: BTreeMap<UserId, Timestamp>,
    /// Users to whom a direct message waits, so that the server may make a first key for them.
    pub(super) first_keys_wanted: BTreeSet<UserId>,
    /// The key pairs of this device's secrets of the key backup, and the backups from which they were derived.
    own: (Vec<KeyBackup>, Vec<UserKeyPair>),
}

impl UserKeys {
    pub(super) fn restore(stored: &mut StoredKeys) -> Self {
        let published = stored.take_all(PUBLISHED).into_iter().filter_map(|(user, bytes)| {
            Some((UserId::new(&user).ok()?, PublishedKey::from_stored(&bytes).ok()?))
        });
        let published = published.collect_tree();
        let used = stored.take_all(USED).into_iter().filter_map(|(_, bytes)| decode_used(&bytes).ok());
        Self { published, used: used.collect_tree(), ..Self::default() }
    }
}

fn decode_used(bytes: &[u8]) -> Result<(UserId, Used), Malformed> {
    let mut reader = Reader::stored(bytes, STORED_USED)?;
    let user = reader.user()?;
    let used =
        Used { id: *reader.array()?, since: Timestamp(reader.u64()?), has_used_another: reader.flag()? };
    Ok((user, used))
}

impl Users {
    /// Returns the key for the boxes of a member whom the admissions name with `mark`.
    ///
    /// The conditions for a user key are those of a Welcome. An invitation key serves only while neither this device nor the
    /// admissions know a device list, and one that the server holds only in a direct conversation, or in a new group of the
    /// bot that manages the user. A strict device uses none.
    pub(crate) fn box_key(
        &self,
        user: &UserId,
        mark: Option<ListMark>,
        conversation: &Target,
        time: Timestamp,
    ) -> Option<BoxKey<'_>> {
        if let Some(list) = self.lists().get(user) {
            let is_named = mark.is_some_and(|mark| mark.names(list) && mark.entry <= list.newest());
            return self.user_key(user).filter(|_| is_named).map(|key| BoxKey { key, invitation: None });
        }
        let (invitation, key) = self.user_keys.invitations.get(user)?;
        let is_old = |used: &Used| {
            time.millis_since(used.since) >= INVITATION_KEY_USED_MS && used.id == invitation.id()
        };
        let serves = match (invitation.is_held_by_server, conversation) {
            (true, Target::User(_)) => true,
            (true, Target::Group(group)) => {
                let bot = self.user_keys.serves_groups_of.get(user);
                bot.is_some() && bot == self.creators.of(*group, time)
            }
            (false, _) => !self.user_keys.used.get(user).is_some_and(is_old),
        };
        // A user who is known to have an identity has signed in, so the server withholds the device list.
        let has_identity = mark.is_some() || self.comparisons.identity(user).is_some();
        (serves && !has_identity && !self.is_strict() && !self.lacks_encryption(user))
            .then_some(BoxKey { key, invitation: Some(invitation) })
    }

    /// Returns the [`Invitation::id`] of the invitation key that the server has last given for a user without a device list.
    pub(crate) fn invitation_id(&self, user: &UserId) -> Option<[u8; 32]> {
        self.user_keys.invitations.get(user).map(|(invitation, _)| invitation.id())
    }

    /// Returns the time from which a writer has to read the user's key again. `None` if a change would be announced.
    pub(crate) fn key_outdated_at(&self, user: &UserId) -> Option<Timestamp> {
        let can_change = match self.lists().get(user) {
            Some(list) => list.user_key_entry().is_some() && self.user_key(user).is_none(),
            None => self.user_keys.invitations.contains_key(user),
        };
        let read_at = || self.user_keys.read_at.get(user).copied().unwrap_or_default();
        can_change.then(|| read_at().plus_millis(USER_KEY_REREAD_MS))
    }

    /// Lets the next reads of a user's device list ask the server for a first key.
    pub(crate) fn want_first_key(&mut self, user: &UserId) {
        self.user_keys.first_keys_wanted.insert(user.clone());
    }

    /// Records that this device encrypts to the user's invitation key.
    pub(crate) fn use_invitation(&mut self, user: &UserId, cx: &mut Context<'_>) {
        let before = self.user_keys.used.get(user);
        let id = self.invitation_id(user).filter(|id| before.is_none_or(|used| used.id != *id));
        let Some(id) = id else { return }; // The use is known.
        let used = Used { id, since: cx.time, has_used_another: before.is_some() };
        let bytes = Writer::stored(STORED_USED, |writer| {
            writer.name(user.as_bytes()).bytes(&used.id).u64(used.since.0).u8(used.has_used_another.into());
        });
        cx.put(format!("{USED}{user}"), bytes);
        self.user_keys.used.insert(user.clone(), used);
    }

    /// Returns the key pairs that open this user's boxes: one for each secret of the key backup.
    pub(crate) fn own_key_pairs(&mut self) -> &[UserKeyPair] {
        let backups = self.keys.backup.get().into_iter().chain(self.keys.other_backup.get());
        let backups: Vec<&KeyBackup> = backups.filter(|_| self.config.key_backup).collect();
        let (derived_from, pairs) = &mut self.user_keys.own;
        let is_same = |(one, other): (&&KeyBackup, &KeyBackup)| one.includes(other) && other.includes(one);
        if backups.len() != derived_from.len() || !backups.iter().zip(&*derived_from).all(is_same) {
            *pairs = backups.iter().flat_map(|backup| backup.user_key_pairs()).collect();
            *derived_from = backups.into_iter().cloned().collect();
        }
        pairs
    }

    /// Takes the keys that have come with a read of the user's device list. A refused read has none.
    pub(super) fn take_user_keys(
        &mut self,
        user: &UserId,
        published: Option<&[u8]>,
        invitation: Option<&[u8]>,
        serves_groups_of: Option<UserId>,
        cx: &mut Context<'_>,
    ) {
        self.user_keys.read_at.insert(user.clone(), cx.time);
        self.user_keys.invitations.remove(user);
        self.user_keys.serves_groups_of.remove(user);
        let Some(list) = self.lists.current.get(user) else {
            if let Some(Ok(invitation)) = invitation.map(Invitation::decode) {
                let key = invitation.user_key(user.clone());
                self.user_keys.invitations.insert(user.clone(), (invitation, key));
                self.user_keys.serves_groups_of.extend(serves_groups_of.map(|bot| (user.clone(), bot)));
            }
            return;
        };
        self.user_keys.first_keys_wanted.remove(user);
        let is_known = self.user_keys.published.get(user).is_some_and(|known| known.key_for(list).is_some());
        if let Some(Ok(key)) = published.filter(|_| !is_known).map(|bytes| PublishedKey::verify(list, bytes))
            && !(is_planted(Bug::LostUserKeyUsed) && self.user_keys.published.contains_key(user))
        {
            cx.put(format!("{PUBLISHED}{user}"), key.to_stored());
            self.user_keys.published.insert(user.clone(), key);
        }
        if let Some(named) = list.first_key_backup()
            && let Some(used) = self.user_keys.used.remove(user)
        {
            cx.delete(format!("{USED}{user}"));
            // Somebody else than this user may have the secret of what was written so far.
            if used.has_used_another || used.id != named {
                self.identity_changed(user, cx);
                self.lists.store(user, cx);
            }
        }
    }

    /// Returns the next write that publishes the user key: the shared value, and then the entry that says so. The caller has
    /// seen all copies of its secret at the server.
    pub(super) fn publish_user_key(&self, view: &View, cx: &Context<'_>) -> Option<KeyRequest> {
        let own = self.own().filter(|_| self.config.key_backup && view.facts.exposure < Exposure::Likely)?;
        let backup = self.current_backup()?;
        // Nothing is published while the device list is full, or is not the server's.
        let entry = self.append(backup.list_change(), Signer::Device(own.key), cx.time).ok()?;
        if view.value(USER_KEY_VALUE).is_none_or(|value| PublishedKey::verify(own.list, value).is_err()) {
            return Some(put(USER_KEY_VALUE, backup.publish(own.list, own.key).ok()?));
        }
        own.list.user_key_entry().is_none().then_some(entry)
    }

    fn user_key(&self, user: &UserId) -> Option<&UserKey> {
        let published = self.user_keys.published.get(user)?;
        if is_planted(Bug::LostUserKeyUsed) {
            return Some(published.unchecked_key());
        }
        published.key_for(self.lists().get(user)?)
    }
}
