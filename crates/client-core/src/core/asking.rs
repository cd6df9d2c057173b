//! Accepts the application's queries, and gives each to the part that answers it.

use iris_types::MessageId;
use iris_types::request::{Request, RevokeDevice};

use super::ClientCore;
use crate::{ConversationsQuery, EncryptionQuery, HistoryQuery, NewGroup, Query, QueryError, QueryNumber};

impl ClientCore {
    /// Starts a query. This also works without a connection. The client retries the query until the server answers. The
    /// event with the answer contains the returned number.
    ///
    /// Some queries change data on the server. Wait for the answer before you change the same data again: otherwise a
    /// retry of the first change could overwrite the second.
    ///
    /// # Errors
    /// [`QueryError`] if the query was not accepted.
    pub fn ask(&mut self, query: impl Into<Query>) -> Result<QueryNumber, QueryError> {
        let query = query.into();
        query.check()?;
        let number = match query {
            Query::Request(Request::MarkRead(mut mark)) => {
                let number = self.queries.number();
                if let Some(timeline) = &mut self.timeline {
                    timeline.mark_read(&mut mark, &self.config.user, &mut self.outputs);
                }
                self.read_marks.mark(mark, number, &mut self.outputs)?;
                number
            }
            Query::Request(Request::Watch(items)) => {
                let number = self.queries.number();
                self.watch.set(items, number)?;
                number
            }
            Query::Request(Request::RevokeDevice(RevokeDevice { device })) if self.encryption.is_some() => {
                self.ask_encryption(EncryptionQuery::RemoveDevice { device, is_lost: false })?
            }
            Query::Encryption(query) => self.ask_encryption(query)?,
            query @ (Query::CreateGroup(_) | Query::ChangeGroup { .. }) if self.encryption.is_some() => {
                let number = self.queries.ask(query.clone())?;
                if self.group_query_asked(number, &query) {
                    self.queries.hold(number);
                }
                number
            }
            query => self.queries.ask(query)?,
        };
        Ok(number)
    }

    /// Creates a group like [`Query::CreateGroup`], with `id` as the id of the request. The group's id follows from it, so that a
    /// repetition makes no second group, also after a restart.
    ///
    /// # Errors
    /// [`QueryError`] if the query was not accepted.
    pub fn create_group_with_id(
        &mut self,
        id: MessageId,
        group: NewGroup,
    ) -> Result<QueryNumber, QueryError> {
        let number = self.ask(Query::CreateGroup(group))?;
        self.queries.give_id(number, id);
        Ok(number)
    }

    /// Requests a part of a conversation's history.
    ///
    /// # Errors
    /// [`QueryError`] if too many queries are open.
    pub fn history(&mut self, query: HistoryQuery) -> Result<QueryNumber, QueryError> {
        self.ask(Query::History(query))
    }

    /// Requests the whole list of conversations.
    ///
    /// # Errors
    /// [`QueryError`] if too many queries are open.
    pub fn conversations(&mut self) -> Result<QueryNumber, QueryError> {
        self.ask(Query::Conversations(ConversationsQuery::default()))
    }
}
