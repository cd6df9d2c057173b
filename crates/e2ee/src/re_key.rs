//! Makes key events: creates an MLS group, adds and removes devices, and replaces the device's own keys.
//!
//! A key event takes effect only when it arrives in the key log, because another device's key event may be accepted first.
//! Until then its result waits in a [`Pending`], and the MLS group stays as it is.

use std::collections::{BTreeMap, BTreeSet};

use iris_types::keys::KeyEventKind;
use iris_types::limits::{BOX_EARLIER_ROOT_KEYS_MAX, KEY_EVENT_BYTES_MAX, MLS_GROUP_DEVICES_MAX};
use iris_types::{ConversationId, KeyEventNumber};
use mls_rs::group::CommitOutput;
use mls_rs::{Extension, MlsMessage};

use crate::admissions::Admissions;
use crate::cipher_suite::Suite;
use crate::codec::{Malformed, Reader, Stored, Writer};
use crate::collect_tree::CollectTree;
use crate::crypto::{Label, Random, prefix};
use crate::device_key::{DeviceKey, Member};
use crate::epoch_header::{self, HEADER_BYTES_MAX, Slot};
use crate::key_event::{self, ITEM_BYTES, Item, KeyEventHash, KeyEventIndex};
use crate::mls::{AFTER_EXTENSION, Loaded, MlsFailure, Snapshot};
use crate::mls_group::{KeyEventError, MlsGroup, NewEpoch, Place, read_state, write_state};
use crate::prekey::Prekey;
use crate::root_key_box::{self, Addressee, BOX_BYTES, EARLIER_BYTES};
use crate::secret::{Secret, SecretBytes};
use crate::sender_key::RootKey;

/// Reason why a key event cannot be made.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ReKeyError {
    #[error("the prekey of {0:?} is invalid, or the device is a member already: leave it out")]
    CannotAdd(Member),
    #[error("{0:?} is not another member of the MLS group")]
    CannotRemove(Member),
    #[error("an MLS group has at most {MLS_GROUP_DEVICES_MAX} devices: leave out those that are used least")]
    TooManyDevices,
    #[error("a key event has at most {KEY_EVENT_BYTES_MAX} bytes: add the devices in several")]
    TooLarge,
    #[error("a key event cannot follow one from before the current key epoch")]
    Stale,
    #[error("the MLS group cannot be changed, so create a new one: {0}")]
    Failed(#[from] MlsFailure),
}

/// A new key event. A client stores both fields in one transaction before it sends anything, and every retry sends the
/// same bytes.
#[derive(Debug)]
pub struct Prepared {
    pub key_event: Vec<u8>,
    pub pending: Pending,
}

/// The secret result of an own key event that is not in the key log yet. A client drops it if another one is accepted.
#[derive(Debug)]
pub struct Pending {
    conversation: ConversationId,
    after: KeyEventNumber,
    hash: KeyEventHash,
    root: Secret,
    state: Snapshot,
}

/// A key event that is to be made.
struct Plan<'a> {
    conversation: ConversationId,
    after: KeyEventNumber,
    removed_leaves: BTreeSet<u32>,
    add: Vec<&'a Prekey>,
}

impl MlsGroup {
    /// Makes the key event that creates an MLS group with this device and those in `add`. `after` is the conversation's
    /// last key event.
    pub fn create(
        conversation: ConversationId,
        after: KeyEventNumber,
        device: &DeviceKey,
        add: &[Prekey],
        random: &mut Random,
    ) -> Result<Prepared, ReKeyError> {
        let id = [conversation.0, random.array()].concat();
        let first = Loaded::create(Suite::new(random), device, id)?;
        Plan::new(conversation, after, BTreeSet::new(), add, random).prepare(&first, random)
    }

    /// Makes a key event that adds and removes devices. `after` is the conversation's last key event. A device that has
    /// lost its state is removed and added at once.
    ///
    /// The key event also replaces this device's own keys, unless it only adds. So one without devices locks out a thief
    /// who has copied the state.
    pub fn re_key(
        &self,
        after: KeyEventNumber,
        add: &[Prekey],
        remove: &[Member],
        random: &mut Random,
    ) -> Result<Prepared, ReKeyError> {
        if after < self.key_event() {
            return Err(ReKeyError::Stale);
        }
        let others = self.state().members.iter().filter(|(leaf, _)| **leaf != self.state().own_leaf);
        let leaves: BTreeMap<&Member, u32> = others.map(|(leaf, member)| (member, *leaf)).collect_tree();
        let leaf = |member| {
            leaves.get(member).copied().ok_or_else(|| ReKeyError::CannotRemove(Member::clone(member)))
        };
        let removed_leaves = remove.iter().map(leaf).try_collect_tree()?;
        let current = self.load(Suite::new(random))?;
        Plan::new(self.conversation(), after, removed_leaves, add, random).prepare(&current, random)
    }
}

impl<'a> Plan<'a> {
    fn new(
        conversation: ConversationId,
        after: KeyEventNumber,
        removed_leaves: BTreeSet<u32>,
        add: &'a [Prekey],
        random: &mut Random,
    ) -> Self {
        // Re-keys get small sooner if the devices that write are spread over the tree.
        let mut add: Vec<&Prekey> = add.iter().collect();
        add.sort_by_cached_key(|_| random.array::<8>());
        Self { conversation, after, removed_leaves, add }
    }

    fn prepare(&self, current: &Loaded, random: &mut Random) -> Result<Prepared, ReKeyError> {
        let present = current.group.roster().member_identities_iter().count();
        if present + self.add.len() > MLS_GROUP_DEVICES_MAX + self.removed_leaves.len() {
            return Err(ReKeyError::TooManyDevices);
        }
        let (output, state, root) =
            self.commit(current, self.add.len()).map_err(|failure| self.blame(current, failure))?;
        let is_creation = current.group.current_epoch() == 0;
        let key_event = self.encode(&output, is_creation, random)?;
        if key_event.len() > KEY_EVENT_BYTES_MAX {
            return Err(ReKeyError::TooLarge);
        }
        let hash = KeyEventHash::of(&key_event);
        Ok(Prepared {
            key_event,
            pending: Pending { conversation: self.conversation, after: self.after, hash, root, state },
        })
    }

    /// Makes the Commit with the first `added` of the new devices, and applies it to a copy of the state.
    fn commit(&self, current: &Loaded, added: usize) -> Result<(CommitOutput, Snapshot, Secret), MlsFailure> {
        let mut next = current.clone();
        let after = Extension::new(AFTER_EXTENSION, self.after.0.to_be_bytes().to_vec());
        let mut builder = next.group.commit_builder().set_group_info_ext(vec![after].into());
        for leaf in &self.removed_leaves {
            builder = builder.remove_member(*leaf)?;
        }
        for prekey in self.add.iter().take(added) {
            builder = builder.add_member(prekey.key_package().clone())?;
        }
        let output = builder.build()?;
        next.group.apply_pending_commit()?;
        next.finish().map(|(state, root)| (output, state, root))
    }

    /// Finds the first device with which the Commit fails, by bisection. `mls-rs` does not name it, and one bad prekey must
    /// not block a conversation.
    fn blame(&self, current: &Loaded, failure: MlsFailure) -> ReKeyError {
        let counts: Vec<usize> = (0..self.add.len()).collect();
        let failing = counts.partition_point(|added| self.commit(current, *added).is_ok());
        let culprit = failing.checked_sub(1).and_then(|last| self.add.get(last));
        culprit.map_or(ReKeyError::Failed(failure), |prekey| ReKeyError::CannotAdd(prekey.member().clone()))
    }

    fn encode(
        &self,
        output: &CommitOutput,
        is_creation: bool,
        random: &mut Random,
    ) -> Result<Vec<u8>, MlsFailure> {
        let commit = if is_creation { Vec::new() } else { output.commit_message.to_bytes()? };
        let tree = output.ratchet_tree.as_ref().filter(|_| !self.add.is_empty());
        let tree = tree.map(|tree| tree.to_bytes()).transpose()?.unwrap_or_default();
        // `mls-rs` returns the Welcomes in the order of the proposals.
        let welcomes = self.add.iter().zip(&output.welcome_messages);
        let welcomes = welcomes.map(|(prekey, welcome)| self.encrypt(prekey, welcome, random));
        Ok(key_event::encode(&commit, &tree, &welcomes.collect::<Result<Vec<_>, _>>()?))
    }

    /// Encrypts a Welcome once more, with X-Wing. All later secrets of the MLS group depend on the one in the Welcome, so
    /// recorded traffic stays secret even if X25519 is broken.
    fn encrypt(
        &self,
        prekey: &Prekey,
        welcome: &MlsMessage,
        random: &mut Random,
    ) -> Result<Item, MlsFailure> {
        let encrypted =
            prekey.x_wing().encrypt(Label::WELCOME, &self.conversation.0, &welcome.to_bytes()?, random);
        Ok(Item { name: prefix(&prekey.member().key.0), bytes: encrypted })
    }
}

impl Prepared {
    /// Adds a box for each addressee, before the key event is signed with `admissions`. Adds none if there is no room for
    /// all of them beside the Welcomes. They then follow in the next re-key, which adds no devices.
    pub fn with_boxes(
        mut self,
        addressees: &[Addressee<'_>],
        admissions: &Admissions,
        random: &mut Random,
    ) -> Result<Self, ReKeyError> {
        let unreadable = |_| MlsFailure::new("the key event is signed already");
        let index = KeyEventIndex::decode(&self.key_event, self.key_event.len()).map_err(unreadable)?;
        let signed_bytes = HEADER_BYTES_MAX + admissions.encode().len() + self.key_event.len();
        let room =
            KEY_EVENT_BYTES_MAX.checked_sub(signed_bytes + addressees.len() * (ITEM_BYTES + BOX_BYTES));
        let fits_index = index.tags().len() + addressees.len() <= MLS_GROUP_DEVICES_MAX;
        let Some(room) = room.filter(|_| fits_index && !addressees.is_empty()) else { return Ok(self) };
        let with_earlier = addressees.iter().filter(|addressee| !addressee.earlier.is_empty()).count();
        let earlier_max = (room / EARLIER_BYTES / with_earlier.max(1)).min(BOX_EARLIER_ROOT_KEYS_MAX);
        let number = self.pending.after.next().ok_or(ReKeyError::Stale)?;
        let root = RootKey::new(self.pending.conversation, number, self.pending.root.clone());
        let boxes = addressees.iter().map(|Addressee { key, earlier }| {
            let earlier = earlier.get(..earlier_max).unwrap_or(earlier);
            Item { name: key.tag().0, bytes: root_key_box::seal(key, &root, earlier, random) }
        });
        self.key_event = key_event::append(&self.key_event, boxes.collect()).map_err(unreadable)?;
        self.pending.hash = KeyEventHash::of(&self.key_event);
        Ok(self)
    }

    /// Like [`Self::signed_after`], for a key log that has no admissions yet.
    pub fn signed(
        self,
        kind: KeyEventKind,
        device: &DeviceKey,
        admissions: &Admissions,
    ) -> Result<Self, ReKeyError> {
        self.signed_after(None, kind, device, admissions)
    }

    /// Completes the key event: puts the signed admissions before its MLS content. `kind` is `CREATED` or `REKEYED`.
    /// `before` are the admissions of the last valid key event, exactly as the key log has them.
    pub fn signed_after(
        mut self,
        before: Option<&Admissions>,
        kind: KeyEventKind,
        device: &DeviceKey,
        admissions: &Admissions,
    ) -> Result<Self, ReKeyError> {
        let Pending { conversation, after, root, .. } = &self.pending;
        let number = after.next().ok_or(ReKeyError::Stale)?;
        let slot = Slot { conversation: *conversation, number, kind, author: &device.member().user };
        let header = epoch_header::encode(slot, device, root, before, admissions);
        self.key_event = [header, self.key_event].concat();
        self.pending.hash = KeyEventHash::of(&self.key_event);
        if self.key_event.len() > KEY_EVENT_BYTES_MAX { Err(ReKeyError::TooLarge) } else { Ok(self) }
    }
}

impl Pending {
    #[must_use]
    pub const fn hash(&self) -> KeyEventHash {
        self.hash
    }

    /// Begins the key epoch. A client calls this when a key event with [`Self::hash`] arrives from the key log, and not
    /// when the server answers the request, because messages of the old key epoch may still be on their way.
    pub fn confirm(self, place: Place, arrived: KeyEventHash) -> Result<NewEpoch, KeyEventError> {
        let is_own = arrived == self.hash && place.conversation == self.conversation;
        MlsFailure::unless(is_own, "the key event is not the pending one")?;
        place.check(self.after)?;
        Ok(NewEpoch::new(self.conversation, place.number, (self.state, self.root)))
    }

    #[must_use]
    pub fn to_stored(&self) -> SecretBytes {
        Writer::stored(Stored::PENDING, |writer| {
            writer.bytes(&self.conversation.0).u64(self.after.0).bytes(&self.hash.0).bytes(self.root.bytes());
            write_state(writer, &self.state);
        })
    }

    pub fn from_stored(bytes: &[u8]) -> Result<Self, Malformed> {
        let mut reader = Reader::stored(bytes, Stored::PENDING)?;
        let (conversation, after) = (reader.conversation()?, reader.key_event()?);
        let (hash, root) = (KeyEventHash(*reader.array()?), reader.secret()?);
        Ok(Self { conversation, after, hash, root, state: read_state(reader)? })
    }
}
