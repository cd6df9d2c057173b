//! The sender keys of a conversation's current key epoch, which encrypt and decrypt messages in their order.
//!
//! They are stored in parts of 16 leaves, so that a message rewrites about a kilobyte in a group of any size. A part is
//! overwritten as a whole. An older version that stayed in the store would decrypt the messages since.

use std::collections::{BTreeMap, BTreeSet};

use iris_types::limits::{GENERATIONS_MAX, MLS_GROUP_DEVICES_MAX};
use iris_types::{ConversationId, KeyEventNumber, MessageId};

use crate::codec::{Malformed, Reader, Stored, Writer};
use crate::collect_tree::CollectTree;
use crate::crypto::PublicKey;
use crate::device_key::DeviceKey;
use crate::device_list::DeviceList;
use crate::message::{self, Binding, Content, DecryptError, Decrypted, Header, Incoming, Origin};
use crate::mls::Members;
use crate::secret::SecretBytes;
use crate::sender_key::{RootKey, SenderKey};
use crate::transcript::TranscriptMark;

/// Number of leaves in a stored part.
const PART_LEAVES: u32 = 16;

/// A message that is to be encrypted.
#[derive(Clone, Copy, Debug)]
pub struct Outgoing<'a> {
    pub id: MessageId,
    /// The conversation's last key event. It is later than the beginning of the key epoch if key events were invalid.
    pub last_key_event: KeyEventNumber,
    pub seen: TranscriptMark,
    pub content: &'a Content,
}

/// Reason why a message cannot be encrypted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum EncryptError {
    #[error(
        "this device key is not in the device list, or not in the MLS group: the device has to be added again"
    )]
    NotMember,
    #[error("a message cannot follow a key event from before its key epoch")]
    Stale,
    #[error("a device encrypts at most {GENERATIONS_MAX} messages in a key epoch: re-key first")]
    ReKeyNeeded,
}

#[derive(Debug)]
struct Leaf {
    device_key: PublicKey,
    sender_key: SenderKey,
}

/// The fields that all stored parts of a key epoch have in common.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Head {
    conversation: ConversationId,
    key_event: KeyEventNumber,
    own_leaf: u32,
    parts: u32,
}

/// The sender keys of all members. Each key is deleted when it has been used. It cannot be cloned, because two copies
/// would use the same keys.
#[derive(Debug)]
pub struct KeyEpoch {
    head: Head,
    leaves: BTreeMap<u32, Leaf>,
    changed_parts: BTreeSet<u32>,
}

impl KeyEpoch {
    pub(crate) fn new(root: &RootKey, members: &Members, own_leaf: u32) -> Self {
        let parts = members.keys().last().map_or(0, |leaf| leaf / PART_LEAVES) + 1;
        let head = Head { conversation: root.conversation(), key_event: root.key_event(), own_leaf, parts };
        let leaves = members
            .iter()
            .map(|(at, member)| (*at, Leaf { device_key: member.key, sender_key: root.sender_key(*at) }));
        Self { head, leaves: leaves.collect_tree(), changed_parts: (0..parts).collect_tree() }
    }

    /// Returns the number of the key event that began the key epoch.
    #[must_use]
    pub const fn key_event(&self) -> KeyEventNumber {
        self.head.key_event
    }

    /// Encrypts a message, and returns its body. `list` is the device list of this device's user.
    ///
    /// The caller stores the body together with [`Self::take_changed_parts`] before it sends anything, and every retry
    /// sends the same body. It also keeps the content, because the message's key is deleted.
    pub fn encrypt(
        &mut self,
        device: &DeviceKey,
        list: &DeviceList,
        message: Outgoing<'_>,
    ) -> Result<Vec<u8>, EncryptError> {
        let (member, Head { conversation, key_event, own_leaf, .. }) = (device.member(), self.head);
        let own =
            self.leaves.get_mut(&own_leaf).filter(|own| own.device_key == member.key && list.has(member));
        let sender_key = &mut own.ok_or(EncryptError::NotMember)?.sender_key;
        if message.last_key_event < key_event {
            return Err(EncryptError::Stale);
        }
        if sender_key.generation >= GENERATIONS_MAX {
            return Err(EncryptError::ReKeyNeeded);
        }
        let header = Header {
            last_key_event: message.last_key_event,
            leaf: own_leaf,
            generation: sender_key.generation,
        };
        let binding = Binding { conversation, id: message.id, author: &member.user, header };
        let origin = Origin::new(member, list, message.seen);
        let body = message::encrypt(sender_key, &binding, (device, &origin), message.content);
        *sender_key = sender_key.next();
        self.changed_parts.insert(own_leaf / PART_LEAVES);
        Ok(body)
    }

    /// Returns the number of sender keys that [`Self::decrypt`] derives for a message, which its author chooses.
    #[must_use]
    pub fn steps_to(&self, header: Header) -> u32 {
        self.leaves
            .get(&header.leaf)
            .map_or(0, |leaf| header.generation.saturating_sub(leaf.sender_key.generation))
    }

    /// Decrypts the next message of another device. Deletes its key, and the keys of that device's skipped messages.
    ///
    /// The caller stores the content together with [`Self::take_changed_parts`] and its cursor.
    pub fn decrypt(&mut self, incoming: Incoming<'_>) -> Result<Decrypted, DecryptError> {
        let header = Header::of(incoming.body)?;
        let leaf = self.leaves.get_mut(&header.leaf).filter(|_| header.last_key_event >= self.head.key_event);
        let leaf = leaf.ok_or(DecryptError::WrongKey)?;
        let key = leaf.sender_key.at(header.generation).ok_or(DecryptError::KeyDeleted)?;
        let decrypted = message::decrypt(&key, self.head.conversation, header, incoming)?;
        // Otherwise a member could write with another member's sender key, and so make readers delete it.
        if decrypted.key != leaf.device_key {
            return Err(DecryptError::Forged);
        }
        leaf.sender_key = key.next();
        self.changed_parts.insert(header.leaf / PART_LEAVES);
        Ok(decrypted)
    }

    /// Returns the parts that have changed since the last call, each with its number. For a new key epoch these are all
    /// parts, and the caller deletes those of the old one.
    #[must_use]
    pub fn take_changed_parts(&mut self) -> Vec<(u32, SecretBytes)> {
        std::mem::take(&mut self.changed_parts).into_iter().map(|part| (part, self.part(part))).collect()
    }

    /// Reads a key epoch from all its stored parts, in any order.
    pub fn from_stored<'a>(parts: impl IntoIterator<Item = &'a [u8]>) -> Result<Self, Malformed> {
        let (mut common, mut numbers, mut leaves) = (None, BTreeSet::new(), BTreeMap::new());
        for bytes in parts {
            let mut reader = Reader::stored(bytes, Stored::KEY_EPOCH)?;
            let (conversation, key_event) = (reader.conversation()?, reader.key_event()?);
            let head = Head { conversation, key_event, own_leaf: reader.u32()?, parts: reader.u32()? };
            let part = reader.u32()?;
            let fits = *common.get_or_insert(head) == head && part < head.parts && numbers.insert(part);
            reader.require(fits && head.parts as usize <= MLS_GROUP_DEVICES_MAX / PART_LEAVES as usize)?;
            while !reader.rest().is_empty() {
                let (at, device_key) = (reader.u32()?, PublicKey(*reader.array()?));
                let sender_key = SenderKey { generation: reader.u32()?, secret: reader.secret()? };
                reader.require(at / PART_LEAVES == part && sender_key.generation <= GENERATIONS_MAX)?;
                leaves.insert(at, Leaf { device_key, sender_key });
            }
        }
        let head = common
            .filter(|head| head.parts as usize == numbers.len())
            .ok_or(Stored::KEY_EPOCH.malformed())?;
        Ok(Self { head, leaves, changed_parts: BTreeSet::new() })
    }

    fn part(&self, part: u32) -> SecretBytes {
        let Head { conversation, key_event, own_leaf, parts } = self.head;
        Writer::stored(Stored::KEY_EPOCH, |writer| {
            writer.bytes(&conversation.0).u64(key_event.0).u32(own_leaf).u32(parts).u32(part);
            for (at, Leaf { device_key, sender_key }) in
                self.leaves.range(part * PART_LEAVES..(part + 1) * PART_LEAVES)
            {
                writer
                    .u32(*at)
                    .bytes(&device_key.0)
                    .u32(sender_key.generation)
                    .bytes(sender_key.secret.bytes());
            }
        })
    }
}
