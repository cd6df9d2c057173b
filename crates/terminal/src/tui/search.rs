//! State of a search on the screen.

use iris_client::{Hit, QueryNumber, Timestamp};

/// A search whose hits cover the conversation until the user opens one or closes it.
#[derive(Debug, Default)]
pub(super) struct Search {
    pub(super) text: String,
    /// Number of the query while further hits can come.
    pub(super) query: Option<QueryNumber>,
    pub(super) hits: Vec<Hit>,
    /// Index of the highlighted hit.
    pub(super) selected: usize,
    /// The device lacks history from before this time.
    pub(super) since: Option<Timestamp>,
}
