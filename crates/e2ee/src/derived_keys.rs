//! Decrypts a batch of messages with root keys, each from the nearest sender key that was derived before.
//!
//! [`RootKey::decrypt`] walks the ratchet from its beginning for each message, so `n` messages of a sender cost `n² / 2`
//! derivations.

use iris_types::limits::DERIVED_RATCHETS_MAX;

use crate::message::{DecryptError, Decrypted, Header, Incoming};
use crate::sender_key::{RootKey, SenderKey};

/// Generations from one checkpoint of a ratchet to the next.
const CHECKPOINT_DISTANCE: u32 = 64;

/// Sender keys that were derived from root keys. They decrypt as much as those, so the caller drops them after the batch.
#[derive(Debug, Default)]
pub struct DerivedKeys {
    ratchets: Vec<Ratchet>,
}

impl DerivedKeys {
    /// Returns the number of sender keys that [`Self::decrypt`] derives for a message, which its author chooses.
    #[must_use]
    pub fn steps_to(&self, root: &RootKey, header: Header) -> u32 {
        let first = root.sender_key(header.leaf);
        let ratchet = self.ratchets.iter().find(|ratchet| ratchet.begins_with(&first));
        header.generation - ratchet.map_or(0, |ratchet| ratchet.nearest(header.generation).generation)
    }

    /// Gives the result of [`RootKey::decrypt`].
    pub fn decrypt(&mut self, root: &RootKey, incoming: Incoming<'_>) -> Result<Decrypted, DecryptError> {
        root.decrypt_with(incoming, |header| Some(self.key(root, header)))
    }

    fn key(&mut self, root: &RootKey, header: Header) -> SenderKey {
        let first = root.sender_key(header.leaf);
        if let Some(ratchet) = self.ratchets.iter_mut().find(|ratchet| ratchet.begins_with(&first)) {
            return ratchet.walk_to(header.generation);
        }
        if self.ratchets.len() >= DERIVED_RATCHETS_MAX {
            self.ratchets.clear();
        }
        self.ratchets.push_mut(Ratchet::new(first)).walk_to(header.generation)
    }
}

/// The kept keys of one sender.
#[derive(Debug)]
struct Ratchet {
    /// The key of generation 0. It identifies the ratchet, because after a restore two root keys can have the same key event.
    first: SenderKey,
    /// The later keys whose generations are multiples of [`CHECKPOINT_DISTANCE`], as far as they were reached.
    checkpoints: Vec<SenderKey>,
    /// The key of the latest call, because most messages come in order.
    latest: SenderKey,
}

impl Ratchet {
    fn new(first: SenderKey) -> Self {
        Self { latest: first.clone(), first, checkpoints: Vec::new() }
    }

    fn begins_with(&self, first: &SenderKey) -> bool {
        self.first.secret.bytes() == first.secret.bytes()
    }

    /// Returns the last kept key at or before a generation.
    fn nearest(&self, generation: u32) -> &SenderKey {
        let checkpoint = self.checkpoints.iter().rfind(|key| key.generation <= generation);
        let checkpoint = checkpoint.unwrap_or(&self.first);
        let is_latest_nearer = (checkpoint.generation..=generation).contains(&self.latest.generation);
        if is_latest_nearer { &self.latest } else { checkpoint }
    }

    fn walk_to(&mut self, generation: u32) -> SenderKey {
        let mut key = self.nearest(generation).clone();
        while key.generation < generation {
            key = key.next();
            if key.generation.is_multiple_of(CHECKPOINT_DISTANCE) {
                self.checkpoints.push(key.clone());
            }
        }
        self.latest = key.clone();
        key
    }
}

#[cfg(test)]
mod tests {
    use iris_types::{ConversationId, KeyEventNumber};

    use super::*;
    use crate::secret::Secret;

    fn root(secret: u8) -> RootKey {
        RootKey::new(ConversationId([7; 16]), KeyEventNumber(1), Secret::new(&[secret; 32]))
    }

    /// Returns the steps that the key takes, after checking it against the key that is derived from the beginning.
    fn steps(keys: &mut DerivedKeys, root: &RootKey, leaf: u32, generation: u32) -> u32 {
        let header = Header { last_key_event: root.key_event(), leaf, generation };
        let steps = keys.steps_to(root, header);
        let expected = root.sender_key(leaf).at(generation).map(|key| *key.secret.bytes());
        assert_eq!(Some(*keys.key(root, header).secret.bytes()), expected);
        steps
    }

    #[test]
    fn key_is_derived_from_the_latest_key_of_its_sender_or_from_a_checkpoint() {
        let mut keys = DerivedKeys::default();
        let messages = [(0, 0), (0, 200), (1, 5), (0, 201), (0, 130), (1, 7), (0, 3), (0, 192), (0, 300)];
        let taken = messages.map(|(leaf, generation)| steps(&mut keys, &root(1), leaf, generation));
        assert_eq!(taken, [0, 200, 5, 1, 2, 2, 3, 0, 108]);
    }

    #[test]
    fn root_keys_with_the_same_key_event_share_no_keys() {
        let mut keys = DerivedKeys::default();
        assert_eq!([1, 2, 2, 1].map(|secret| steps(&mut keys, &root(secret), 0, 9)), [9, 9, 0, 0]);
    }

    #[test]
    fn authors_who_name_ever_new_leaves_fill_no_memory() {
        let mut keys = DerivedKeys::default();
        for leaf in 0..=DERIVED_RATCHETS_MAX as u32 {
            steps(&mut keys, &root(1), leaf, 0);
            assert!(keys.ratchets.len() <= DERIVED_RATCHETS_MAX);
        }
    }
}
