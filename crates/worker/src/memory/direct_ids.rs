//! Cache of the ids of direct conversations. Such an id is a SHA-256 hash of the names of both users. Without the
//! cache, hashing would take a tenth of the CPU instructions spent on a message.

use iris_types::{ConversationId, UserId};
use iris_vnode::Map;

/// Greatest number of conversation ids in the cache. When it is reached, the cache is emptied.
const IDS_MAX: usize = 4_096; // layout

/// Cache of the ids of direct conversations, by the names of both members, the lower name first.
#[derive(Debug, Default)]
pub(crate) struct DirectIds(Map<[UserId; 2], ConversationId>);

impl DirectIds {
    /// Returns the id of the conversation between two users.
    pub(crate) fn of(&mut self, names: &[UserId; 2]) -> ConversationId {
        if let Some(id) = self.0.get(names) {
            return *id;
        }
        if self.0.len() >= IDS_MAX {
            self.0.clear();
        }
        let [lower, higher] = names;
        let id = ConversationId::direct(lower, higher);
        self.0.insert(names.clone(), id);
        id
    }
}

/// Returns two users in ascending order.
pub(crate) fn ordered(one: &UserId, other: &UserId) -> [UserId; 2] {
    if one <= other { [one.clone(), other.clone()] } else { [other.clone(), one.clone()] }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn kept_ids_are_the_computed_ones_and_their_number_is_bounded() {
        let mut ids = DirectIds::default();
        for number in (0..IDS_MAX + 10).chain(0..20) {
            let names = [UserId::new("alice").unwrap(), UserId::new(&format!("bob{number}")).unwrap()];
            assert_eq!(ids.of(&names), ConversationId::direct(&names[0], &names[1]));
            assert!(ids.0.len() <= IDS_MAX);
        }
    }
}
