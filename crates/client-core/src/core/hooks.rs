//! Queries about the incoming webhooks of a group.

use iris_types::ConversationId;

use crate::{ClientCore, HookQuery, QueryError, QueryNumber};

impl ClientCore {
    /// Starts a query about the webhooks of a group. Ends with [`crate::ClientEvent::Hooks`] or
    /// [`crate::ClientEvent::QueryFailed`].
    ///
    /// # Errors
    /// [`QueryError`] if too many queries are open.
    pub fn ask_hooks(&mut self, group: ConversationId, query: HookQuery) -> Result<QueryNumber, QueryError> {
        self.queries.ask_hooks(group, query)
    }
}
