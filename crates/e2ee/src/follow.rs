//! Follows the key events of other devices: joins an MLS group by a Welcome, and processes Commits.

use std::collections::BTreeSet;

use iris_types::KeyEventNumber;
use iris_types::limits::{KEY_EVENT_BYTES_MAX, WELCOME_BYTES_MAX};
use mls_rs::MlsMessage;
use mls_rs::extension::ExtensionType;
use mls_rs::group::proposal::Proposal;
use mls_rs::group::{CommitEffect, ExportedTree, GroupInfo, ReceivedMessage};

use crate::cipher_suite::Suite;
use crate::collect_tree::CollectTree;
use crate::crypto::Label;
use crate::device_key::{DeviceKey, Member};
use crate::mls::{self, AFTER_EXTENSION, Loaded, Members, MlsFailure};
use crate::mls_group::{KeyEventError, KnownDevices, MlsGroup, NewEpoch, Place, check_listed};
use crate::prekey_secrets::PrekeySecrets;
use crate::update_path;

/// The signed content of a re-key. The caller checks it against the rights in the conversation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Changes {
    pub author: Member,
    pub added: Vec<Member>,
    pub removed: Vec<Member>,
}

/// Result of a valid Commit of another device.
#[derive(Debug)]
pub struct Processed {
    pub changes: Changes,
    /// The new state. `None` if this device was removed.
    pub epoch: Option<NewEpoch>,
}

/// Result of a valid Welcome. The caller checks the author and the members against the rights in the conversation.
#[derive(Debug)]
pub struct Joined {
    pub author: Member,
    pub epoch: NewEpoch,
    /// The device's prekey secrets without the one-time prekey that was used. They are stored together with `epoch`.
    pub prekeys: PrekeySecrets,
}

impl MlsGroup {
    /// Joins an MLS group with the device's Welcome and the tree of a key event. `lists` has to contain the device lists
    /// of all its members.
    pub fn join(
        place: Place,
        (welcome, tree): (&[u8], &[u8]),
        (device, prekeys): (&DeviceKey, &PrekeySecrets),
        lists: &impl KnownDevices,
    ) -> Result<Joined, KeyEventError> {
        let is_small = welcome.len() <= WELCOME_BYTES_MAX && tree.len() <= KEY_EVENT_BYTES_MAX;
        MlsFailure::unless(is_small, "the key event is too large")?;
        let welcome =
            prekeys.decrypt(Label::WELCOME, &place.conversation.0, welcome).ok_or(KeyEventError::NoPrekey)?;
        let welcome = MlsMessage::from_bytes(&welcome).map_err(MlsFailure::from)?;
        let [reference] = *welcome.welcome_key_package_references() else {
            return Err(MlsFailure::new("a Welcome is for exactly one device").into());
        };
        let client = mls::client(Suite::default(), Some(device));
        let secrets = prekeys.key_package(reference).ok_or(KeyEventError::NoPrekey)?;
        client.key_package_store().insert(reference.to_vec(), secrets);
        let (tree, info) =
            (mls::read_tree(tree)?, client.examine_welcome_message(&welcome).map_err(MlsFailure::from)?);
        let author = author(&info, &tree)?;
        // `mls-rs` 0.57 computes with a negative index if a Welcome comes from the joining leaf.
        MlsFailure::unless(author.key != device.member().key, "the Welcome is from this device")?;
        let (group, _) = client.join_group(Some(tree), &welcome, None).map_err(MlsFailure::from)?;
        let is_here = group.group_id().starts_with(&place.conversation.0);
        MlsFailure::unless(is_here, "the MLS group belongs to another conversation")?;
        place.check(after(&info)?)?;
        let (state, root) = Loaded::new(&client, group).finish()?;
        let is_own = state.members.get(&state.own_leaf) == Some(device.member());
        MlsFailure::unless(is_own, "the prekey belongs to another device key")?;
        check_listed(state.members.values(), lists)?;
        let epoch = NewEpoch::new(place.conversation, place.number, (state, root));
        Ok(Joined { author, epoch, prekeys: prekeys.after_use(reference) })
    }

    /// Processes the Commit of the key event `number`. `lists` has to contain the device lists of its author and of the
    /// devices that it adds.
    pub fn process(
        &self,
        number: KeyEventNumber,
        commit: &[u8],
        lists: &impl KnownDevices,
    ) -> Result<Processed, KeyEventError> {
        if number <= self.key_event() {
            return Err(KeyEventError::Stale);
        }
        let (changes, next) = self.apply(commit)?;
        let next = next.map(Loaded::finish).transpose()?;
        check_listed(changes.added.iter().chain([&changes.author]), lists)?;
        Ok(Processed { changes, epoch: next.map(|next| NewEpoch::new(self.conversation(), number, next)) })
    }

    /// Applies a Commit to a copy of the state. Returns no state if the Commit removes this device.
    fn apply(&self, commit: &[u8]) -> Result<(Changes, Option<Loaded>), MlsFailure> {
        MlsFailure::unless(commit.len() <= KEY_EVENT_BYTES_MAX, "the key event is too large")?;
        let message = MlsMessage::from_bytes(commit)?;
        let members = &self.state().members;
        let (mut added, mut removed) = (Vec::new(), Vec::new());
        let mut kept: BTreeSet<u32> = members.keys().copied().collect_tree();
        for proposal in message.proposals_by_value() {
            match proposal {
                Proposal::Add(add) => added.push(mls::member(add.signing_identity())?),
                Proposal::Remove(remove) => {
                    removed.push(member_at(members, remove.to_remove())?);
                    kept.remove(&remove.to_remove());
                }
                _ => return Err(MlsFailure::new("a Commit may only add and remove")),
            }
        }
        update_path::check(commit, &kept, added.len())?;
        let new_leaf =
            message.commit_path_leaf_node().map(|leaf| mls::member(&leaf.signing_identity)).transpose()?;
        let mut loaded = self.load(Suite::default())?;
        let ReceivedMessage::Commit(commit) = loaded.group.process_incoming_message(message)? else {
            return Err(MlsFailure::new("the message is not a Commit"));
        };
        MlsFailure::unless(commit.authenticated_data.is_empty(), "the Commit has authenticated data")?;
        let author = member_at(members, commit.committer)?;
        // MLS lets a member change its signature key. Here only the device list does.
        MlsFailure::unless(
            new_leaf.is_none_or(|new| new == author),
            "the author has changed its device key",
        )?;
        let is_member = matches!(commit.effect, CommitEffect::NewEpoch(_));
        Ok((Changes { author, added, removed }, is_member.then_some(loaded)))
    }
}

fn member_at(members: &Members, leaf: u32) -> Result<Member, MlsFailure> {
    members.get(&leaf).cloned().ok_or_else(|| MlsFailure::new("a leaf is blank"))
}

/// Returns the device that a Welcome names as its author. Its signature is not checked yet.
fn author(info: &GroupInfo, tree: &ExportedTree<'_>) -> Result<Member, MlsFailure> {
    // `mls-rs` would take that tree in place of the one that was checked here.
    MlsFailure::unless(
        !info.extensions().has_extension(ExtensionType::RATCHET_TREE),
        "the Welcome contains a tree",
    )?;
    mls::member(&tree.roster().member_with_index(info.sender())?.signing_identity)
}

/// Returns the number of the key event after which the author has made a Welcome.
fn after(info: &GroupInfo) -> Result<KeyEventNumber, MlsFailure> {
    let extension = info.extensions().get(AFTER_EXTENSION);
    let number =
        extension.and_then(|extension| extension.extension_data.try_into().ok()).map(u64::from_be_bytes);
    number
        .map(KeyEventNumber)
        .ok_or_else(|| MlsFailure::new("the Welcome does not name the key event before it"))
}
