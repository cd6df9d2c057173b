//! The root keys that belong to the key log that this device has followed. It shares no others with other users.
//!
//! The key backup can have more. A server that hides a removal from one device could otherwise let the removed member ask it
//! for the root keys that the user's other devices have stored since.

use std::collections::{BTreeMap, VecDeque};

use bytes::Bytes;
use iris_e2ee::{EpochHeader, RootKey, Slot, Transcript};
use iris_types::keys::{KeyEvent, KeyEventKind};
use iris_types::limits::{ASKED_ROOT_KEYS_MAX, KNOWN_ROOT_KEYS_MAX};
use iris_types::{KeyEventNumber, UserId};

#[derive(Debug, Default)]
pub(super) struct KnownRoots {
    /// The key epoch at which the device has begun. Those up to it count as known.
    pub(super) trusted_up_to: KeyEventNumber,
    /// The beginning of the hash of each of the newest root keys that the device has had from MLS.
    pub(super) hashes: BTreeMap<KeyEventNumber, [u8; 8]>,
    /// Kind, author and header of the newest valid key events whose key epochs the device was outside of. They prove the
    /// root keys that it gets later.
    pub(super) headers: BTreeMap<KeyEventNumber, (([u8; 1], UserId), Bytes)>,
    /// The same hashes for key epochs that a restore has lost, and whose numbers other key events have taken. The key backup can
    /// still have their root keys.
    pub(super) lost: VecDeque<(KeyEventNumber, [u8; 8])>,
}

impl KnownRoots {
    pub(super) fn add(&mut self, root: &RootKey) {
        if self.hashes.get(&root.key_event()) != Some(&hash(root)) {
            self.lose(root.key_event());
        }
        self.hashes.insert(root.key_event(), hash(root));
        self.headers.remove(&root.key_event());
        if self.hashes.len() > KNOWN_ROOT_KEYS_MAX {
            self.hashes.pop_first();
        }
    }

    /// Records a key event whose header has `length` bytes.
    pub(super) fn add_header(&mut self, event: &KeyEvent, length: usize) {
        let header = Bytes::copy_from_slice(event.head.get(..length).unwrap_or_default());
        self.headers.insert(event.number, (([event.kind.0], event.author.clone()), header));
        // A hash under the same number is of a key epoch that a restore has lost. It would count again without the header.
        if self.headers.len() > ASKED_ROOT_KEYS_MAX
            && let Some((number, _)) = self.headers.pop_first()
        {
            self.lose(number);
        }
    }

    /// Records that the key event `number` is not the one whose root key the device has had. Returns `true` if that is news.
    pub(super) fn lose(&mut self, number: KeyEventNumber) -> bool {
        let Some(hash) = self.hashes.remove(&number) else { return false }; // It had no such root key.
        self.lost.push_back((number, hash));
        if self.lost.len() > ASKED_ROOT_KEYS_MAX {
            self.lost.pop_front();
        }
        true
    }

    /// Returns `true` if the device has had this root key from MLS, also if a restore has lost its key epoch since.
    pub(super) fn was_own(&self, root: &RootKey) -> bool {
        let number = root.key_event();
        self.hashes.get(&number) == Some(&hash(root)) || self.lost.contains(&(number, hash(root)))
    }

    pub(super) fn has(&self, root: &RootKey) -> bool {
        root.key_event() <= self.trusted_up_to || self.is_in_key_log(root)
    }

    /// Returns `true` if the root key is that of a key event that the device has applied.
    pub(super) fn is_in_key_log(&self, root: &RootKey) -> bool {
        self.is_from_mls(root) || self.has_proof(root)
    }

    /// Returns `true` if the key log that the device has applied rules the root key out for a message that names the key event
    /// `named`. A root key from before the device began is taken on trust only for messages of that time.
    pub(super) fn contradicts(&self, root: &RootKey, named: KeyEventNumber) -> bool {
        let forgotten = [
            self.hashes.keys().next().filter(|_| self.hashes.len() >= KNOWN_ROOT_KEYS_MAX),
            self.headers.keys().next().filter(|_| self.headers.len() >= ASKED_ROOT_KEYS_MAX),
        ];
        if root.key_event() < self.trusted_up_to && self.trusted_up_to <= named {
            return true;
        }
        let is_known = named < self.trusted_up_to || self.is_in_key_log(root);
        forgotten.iter().all(|up_to| *up_to <= Some(&root.key_event())) && !is_known
    }

    fn has_proof(&self, root: &RootKey) -> bool {
        let (conversation, number) = (root.conversation(), root.key_event());
        self.headers.get(&number).is_some_and(|(([kind], author), bytes)| {
            let slot = Slot { conversation, number, kind: KeyEventKind(*kind), author };
            EpochHeader::decode(slot, bytes).is_ok_and(|header| header.is_proven_by(root))
        })
    }

    /// Returns `true` if the device was in the key epoch, and so has followed the admissions from there. A key epoch
    /// that a restore has lost does not count once another has its number.
    pub(super) fn is_from_mls(&self, root: &RootKey) -> bool {
        let number = root.key_event();
        self.hashes.get(&number) == Some(&hash(root))
            && (!self.headers.contains_key(&number) || self.has_proof(root))
    }
}

pub(super) fn hash(root: &RootKey) -> [u8; 8] {
    let whole = Transcript::body_hash(&root.clone().vouched(false).to_stored());
    std::array::from_fn(|at| whole[at])
}
