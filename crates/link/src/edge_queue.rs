//! Messages from workers that wait for an event loop, or for an edge in another process.

use std::collections::BTreeMap;

use iris_server_limits::LINK_ITEMS_MAX;
use iris_types::UserId;
use iris_types::request::ConnectionId;

use crate::ToEdge;

/// Bounded queue of messages from workers to an edge.
///
/// Answers are always queued, because the requests in flight bound their number. Once the queue has [`LINK_ITEMS_MAX`]
/// messages, only the last push of each session is kept. Its connection then notices the missing offsets, and tells the
/// device to sync. Likewise, only the latest presence of each watched user is kept, and typing notices are dropped.
#[derive(Debug, Default)]
pub struct EdgeQueue {
    items: Vec<ToEdge>,
    last_pushes: BTreeMap<ConnectionId, ToEdge>,
    last_presences: BTreeMap<(ConnectionId, UserId), ToEdge>,
}

impl EdgeQueue {
    /// Moves the messages of `batch` to the end of the queue, in order. If the queue is full, pushes and presences
    /// replace earlier ones, and typing notices are dropped.
    pub fn add(&mut self, batch: &mut Vec<ToEdge>) {
        if self.items.len() + batch.len() <= LINK_ITEMS_MAX {
            self.items.append(batch);
        } else {
            batch.drain(..).for_each(|item| self.add_one(item));
        }
    }

    /// Moves all queued messages to `items`, which must be empty. The two vectors are swapped, so that their
    /// allocations are reused.
    pub fn take(&mut self, items: &mut Vec<ToEdge>) {
        std::mem::swap(&mut self.items, items);
        items.extend(std::mem::take(&mut self.last_pushes).into_values());
        items.extend(std::mem::take(&mut self.last_presences).into_values());
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.items.is_empty()
    }

    fn add_one(&mut self, item: ToEdge) {
        let is_full = self.items.len() >= LINK_ITEMS_MAX;
        match &item {
            ToEdge::Push { session, .. } | ToEdge::SyncNeeded { session, .. } if is_full => {
                self.last_pushes.insert(*session, item);
            }
            ToEdge::Presence { session, presence } if is_full => {
                self.last_presences.insert((*session, presence.user.clone()), item);
            }
            ToEdge::Typing { .. } if is_full => {}
            _ => self.items.push(item),
        }
    }
}
