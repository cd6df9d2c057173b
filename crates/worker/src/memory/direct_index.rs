//! Finds a direct conversation in memory by the names of its members. Its id is a SHA-256 hash of them, which would take
//! a fifth of the instructions for a message.

use std::hash::BuildHasher;

use iris_types::UserId;
use iris_vnode::Map;

use crate::memory::conversations::{CachedConversation, Participants};
use crate::memory::refs::{ConversationKind, ConversationRef};
use crate::memory::slab::Slab;

/// Number of items for evicted conversations that the index may have, besides one for each conversation in memory.
const EVICTED_SPARE: usize = 1_024; // layout

type Conversations = Slab<ConversationKind, CachedConversation>;

/// Direct conversations by a quick hash of the names of their members, the lower name first.
#[derive(Debug, Default)]
pub(crate) struct DirectIndex(Map<u64, ConversationRef>);

impl DirectIndex {
    /// Returns the conversation of two users. `None` if it is not in memory, or if another one has the same hash.
    #[inline]
    pub(crate) fn find(&self, names: [&UserId; 2], conversations: &Conversations) -> Option<ConversationRef> {
        let slot = *self.0.get(&self.0.hasher().hash_one(names))?;
        let participants = &conversations.get(slot)?.participants;
        matches!(participants, Participants::Direct { names: found, .. } if found.each_ref() == names)
            .then_some(slot)
    }

    pub(crate) fn add(&mut self, names: [&UserId; 2], slot: ConversationRef, conversations: &Conversations) {
        if self.0.len() >= 2 * conversations.len() + EVICTED_SPARE {
            self.0.retain(|_, slot| conversations.get(*slot).is_some());
        }
        self.0.insert(self.0.hasher().hash_one(names), slot);
    }
}

/// Returns two users in ascending order.
pub(crate) fn ordered(one: &UserId, other: &UserId) -> [UserId; 2] {
    if one <= other { [one.clone(), other.clone()] } else { [other.clone(), one.clone()] }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_types::{ConversationId, VnodeId};

    use super::*;
    use crate::memory::conversations::Address;
    use crate::memory::refs::ConversationKey;

    fn conversation(names: [&UserId; 2]) -> CachedConversation {
        let key = ConversationKey::Direct(ConversationId::direct(names[0], names[1]));
        let homes = [Address { vnode: VnodeId(0), version: 0 }; 2];
        CachedConversation::new(
            key,
            VnodeId(0),
            Participants::Direct { names: names.map(UserId::clone), homes },
        )
    }

    #[test]
    fn only_the_conversation_of_these_users_is_found_and_evicted_ones_are_forgotten() {
        let alice = UserId::new("alice").unwrap();
        let mut conversations = Conversations::default();
        let mut index = DirectIndex::default();
        for number in 0..3 * EVICTED_SPARE {
            let bob = UserId::new(&format!("bob{number}")).unwrap();
            let names = [&alice, &bob];
            let slot = conversations.insert(conversation(names)).unwrap();
            index.add(names, slot, &conversations);
            assert_eq!(index.find(names, &conversations), Some(slot));
            // As if the hashes were equal.
            index.add([&alice, &alice], slot, &conversations);
            assert_eq!(index.find([&alice, &alice], &conversations), None);
            conversations.remove(slot);
            assert_eq!(index.find(names, &conversations), None);
            assert!(index.0.len() <= EVICTED_SPARE + 2);
        }
    }
}
