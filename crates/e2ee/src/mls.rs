//! The configuration of `mls-rs`, and the checks of ratchet trees that it leaves to the application.
//!
//! Commits are public messages, and contain their proposals. A leaf has a basic credential, `user 1+n · device 1+n`, and
//! the device key as its signature key. KeyPackages never expire, so no clock decides if a key event is valid.

use std::collections::BTreeMap;
use std::time::Duration;

use iris_types::limits::{MLS_GROUP_DEVICES_MAX, MLS_LEAF_BYTES_MAX};
use iris_types::planted::{Bug, is_planted};
use mls_rs::client_builder::{BaseConfig, WithCryptoProvider, WithIdentityProvider};
use mls_rs::crypto::{SignaturePublicKey, SignatureSecretKey};
use mls_rs::error::MlsError;
use mls_rs::extension::ExtensionType;
use mls_rs::group::{ExportedTree, Node};
use mls_rs::identity::SigningIdentity;
use mls_rs::identity::basic::{BasicCredential, BasicIdentityProvider};
use mls_rs::mls_rs_codec::{MlsDecode, MlsSize, VarInt};
use mls_rs::mls_rules::{CommitOptions, DefaultMlsRules};
use mls_rs::storage_provider::in_memory::InMemoryGroupStateStorage;
use mls_rs::{ExtensionList, GroupStateStorage};
use mls_rs_core::group::GroupState;

use crate::cipher_suite::{CIPHER_SUITE, Suite};
use crate::codec::Reader;
use crate::collect_tree::CollectTree;
use crate::crypto::{PublicKey, is_x25519_key};
use crate::device_key::{DeviceKey, Member};
use crate::secret::{Secret, SecretBytes};

/// Label of the MLS exporter for root keys.
const ROOT_KEY_LABEL: &[u8] = b"iris messages 1";
/// Extension of a Welcome's GroupInfo, from the range for private use. It has the number of the key event before.
pub(crate) const AFTER_EXTENSION: ExtensionType = ExtensionType::new(0xf1a0);

pub(crate) type Config = WithIdentityProvider<BasicIdentityProvider, WithCryptoProvider<Suite, BaseConfig>>;
pub(crate) type Client = mls_rs::Client<Config>;

/// The members of an MLS group by their leaves.
pub(crate) type Members = BTreeMap<u32, Member>;

/// A broken rule of MLS, or of the way in which Iris uses it. The text is for logs, and contains no secrets.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct MlsFailure(String);

impl MlsFailure {
    pub(crate) fn new(rule: &str) -> Self {
        Self(rule.to_owned())
    }

    /// Fails with `failure` unless the condition holds.
    pub(crate) fn unless(condition: bool, failure: &str) -> Result<(), Self> {
        if condition { Ok(()) } else { Err(Self::new(failure)) }
    }
}

impl From<MlsError> for MlsFailure {
    fn from(error: MlsError) -> Self {
        Self(format!("{error:?}"))
    }
}

/// Returns a client of `mls-rs` for one operation, with empty stores in memory. A stored MLS group needs no `device`,
/// because it contains the device key.
pub(crate) fn client(suite: Suite, device: Option<&DeviceKey>) -> Client {
    // Each device gets a Welcome of its own, and the tree is not in it, so that a device downloads the tree only once.
    let commits = CommitOptions::new().with_single_welcome_message(false).with_ratchet_tree_extension(false);
    let builder = mls_rs::Client::builder()
        .crypto_provider(suite)
        .identity_provider(BasicIdentityProvider)
        .mls_rules(DefaultMlsRules::new().with_commit_options(commits))
        .extension_type(ExtensionType::LAST_RESORT_KEY_PACKAGE)
        .key_package_lifetime(Duration::from_secs(u64::MAX));
    match device {
        Some(device) => {
            let secret = SignatureSecretKey::new_slice(device.key().seed());
            builder.signing_identity(identity(device.member()), secret, CIPHER_SUITE).build()
        }
        None => builder.build(),
    }
}

pub(crate) fn identity(member: &Member) -> SigningIdentity {
    let credential = BasicCredential::new(member.names()).into_credential();
    SigningIdentity::new(credential, SignaturePublicKey::new_slice(&member.key.0))
}

pub(crate) fn member(identity: &SigningIdentity) -> Result<Member, MlsFailure> {
    let read = || {
        let mut reader = Reader::new(identity.credential.as_basic()?.identifier(), "credential");
        let key = PublicKey(identity.signature_key.as_bytes().try_into().ok()?);
        let member = Member { user: reader.user().ok()?, device: reader.device().ok()?, key };
        reader.end().ok().map(|()| member)
    };
    read().ok_or_else(|| MlsFailure::new("a leaf does not name a device"))
}

/// Reads a ratchet tree. Counts its nodes first, because a blank node has one byte here and hundreds in memory.
pub(crate) fn read_tree(bytes: &[u8]) -> Result<ExportedTree<'static>, MlsFailure> {
    let mut rest = bytes;
    let length = u32::from(VarInt::mls_decode(&mut rest).map_err(MlsError::from)?);
    // `mls-rs` would ignore bytes behind the tree.
    MlsFailure::unless(usize::try_from(length) == Ok(rest.len()), "the tree has a wrong length")?;
    for _ in 0..2 * MLS_GROUP_DEVICES_MAX {
        if rest.is_empty() {
            return Ok(ExportedTree::from_bytes(bytes)?.into_owned());
        }
        Option::<Node>::mls_decode(&mut rest).map_err(MlsError::from)?;
    }
    Err(MlsFailure::new("the tree has too many nodes"))
}

/// An MLS group in the memory of `mls-rs`, for one operation.
#[derive(Clone)]
pub(crate) struct Loaded {
    pub(crate) group: mls_rs::Group<Config>,
    store: InMemoryGroupStateStorage,
}

/// An MLS group as `mls-rs` stores it. Its exporter secret is deleted.
#[derive(Clone, Debug)]
pub(crate) struct Snapshot {
    pub(crate) id: Vec<u8>,
    pub(crate) bytes: SecretBytes,
    pub(crate) members: Members,
    pub(crate) own_leaf: u32,
}

impl Loaded {
    pub(crate) fn new(client: &Client, group: mls_rs::Group<Config>) -> Self {
        Self { group, store: client.group_state_storage() }
    }

    pub(crate) fn create(suite: Suite, device: &DeviceKey, id: Vec<u8>) -> Result<Self, MlsFailure> {
        let client = client(suite, Some(device));
        let group = client.create_group_with_id(id, ExtensionList::new(), ExtensionList::new(), None)?;
        Ok(Self::new(&client, group))
    }

    pub(crate) fn load(suite: Suite, id: &[u8], bytes: &[u8]) -> Result<Self, MlsFailure> {
        let client = client(suite, None);
        let state = GroupState { id: id.to_vec(), data: bytes.to_vec().into() };
        let Ok(()) = client.group_state_storage().write(state, Vec::new(), Vec::new());
        Ok(Self::new(&client, client.load_group(id)?))
    }

    /// Checks the tree and returns its members. `mls-rs` accepts nodes with keys of small order. One such node would make
    /// the later re-keys of other members fail.
    pub(crate) fn members(&self) -> Result<Members, MlsFailure> {
        MlsFailure::unless(self.group.context().extensions.is_empty(), "the MLS group has extensions")?;
        let tree = self.group.export_tree();
        MlsFailure::unless(tree.nodes().len() < 2 * MLS_GROUP_DEVICES_MAX, "the tree has too many nodes")?;
        for node in tree.nodes().iter().flatten() {
            MlsFailure::unless(is_x25519_key(node.public_key()), "a node has an invalid key")?;
            let is_small = matches!(node, Node::Parent(_)) || node.mls_encoded_len() <= MLS_LEAF_BYTES_MAX;
            MlsFailure::unless(is_small, "a leaf is too large")?;
        }
        let leaves = self.group.roster().members_iter();
        leaves.map(|leaf| Ok((leaf.index, member(&leaf.signing_identity)?))).try_collect_tree()
    }

    /// Ends the operation that has begun a key epoch, and returns the state and the root key. There is no other way to a
    /// snapshot, so no stored state can export the root key again.
    pub(crate) fn finish(mut self) -> Result<(Snapshot, Secret), MlsFailure> {
        let members = self.members()?;
        let root = Secret::from_slice(&self.group.export_secret(ROOT_KEY_LABEL, &[], 32)?);
        if !is_planted(Bug::ExporterKept) {
            self.group.delete_exporter();
        }
        self.group.write_to_storage()?;
        let (id, own_leaf) = (self.group.group_id().to_vec(), self.group.current_member_index());
        let Ok(bytes) = self.store.state(&id);
        let (mut bytes, root) =
            bytes.zip(root).ok_or_else(|| MlsFailure::new("mls-rs has returned no state"))?;
        Ok((Snapshot { id, bytes: std::mem::take(&mut *bytes).into(), members, own_leaf }, root))
    }
}
