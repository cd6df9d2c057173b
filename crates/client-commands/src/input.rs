//! The commands that a program gives to the loop.

use iris_client::{HistoryQuery, MessageId, NewGroup};
use iris_client_json::Line;
use serde_json::Value;

/// One command for [`crate::run`].
#[derive(Debug)]
pub enum Input {
    /// A command in JSON, as [`Line::parse`] returns it.
    Line(Line),
    /// Does the same as `group_create`, with [`iris_client::Client::create_group_with_id`].
    CreateGroup { id: MessageId, group: NewGroup, reference: Option<Value> },
    /// Does the same as `history`, but ends after the query's limit also if all entries are about webhooks.
    HistoryPage { query: HistoryQuery, reference: Option<Value> },
    /// Is answered with `done` and this `ref` once the client has taken all earlier commands. A `send` is then in the outbox, or
    /// has been refused.
    Barrier(Value),
}

impl From<Line> for Input {
    fn from(line: Line) -> Self {
        Self::Line(line)
    }
}
