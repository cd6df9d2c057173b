//! The request ListBlocked: a page of the direct conversations with blocked users. Answered with Conversations.

use iris_types::request::ListConversations;

use crate::payload::{Fields, Payload};
use crate::wire::Reader;

/// Fields of a ListBlocked frame. They are those of ListConversations.
pub(crate) struct ListBlocked(pub(crate) ListConversations);

impl Payload for ListBlocked {
    fn put(&self, out: &mut Vec<u8>) {
        self.0.put(out);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        Ok(ListConversations::read(reader)?.map(Self))
    }
}
