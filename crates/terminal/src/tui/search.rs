//! State of a search on the screen.

use std::mem::discriminant;

use iris_client::{ConversationId, Hit, Item, QueryNumber, Timestamp};

/// A search whose hits cover the conversation until the user opens one or closes it.
#[derive(Debug, Default)]
pub(super) struct Search {
    pub(super) text: String,
    pub(super) listing: Listing,
    /// Number of the query while further hits can come.
    pub(super) query: Option<QueryNumber>,
    pub(super) hits: Vec<Hit>,
    /// Index of the highlighted hit.
    pub(super) selected: usize,
    /// The device lacks history from before this time.
    pub(super) since: Option<Timestamp>,
}

/// The kind of the hits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Listing {
    #[default]
    Matches,
    Files,
    Pins,
}

impl Search {
    /// Gives a hit the present state of its item. Removes it if that was deleted or is gone.
    pub(super) fn update(&mut self, conversation: ConversationId, key: &str, item: Option<&Item>) {
        let mut hits = self.hits.iter_mut().enumerate();
        let Some((index, hit)) =
            hits.find(|(_, hit)| hit.conversation == conversation && hit.item.key == key)
        else {
            return; // The item is no hit.
        };
        match item.filter(|item| discriminant(&item.kind) == discriminant(&hit.item.kind)) {
            Some(item) => hit.item = item.clone(),
            None => {
                self.hits.remove(index);
                if index < self.selected || self.selected == self.hits.len() {
                    self.selected = self.selected.saturating_sub(1);
                }
            }
        }
    }
}
