//! Lets the answer to `history` go on until it has a `message` or a `member`.
//!
//! A script that does not know webhooks asks for the next page with the `seq` of such an event. After an answer of only
//! notices it would repeat its question for ever.

use std::collections::BTreeMap;

use iris_client::{HistoryFrom, HistoryQuery, HookChange, QueryNumber};
use iris_client_core::ClientEvent;
use iris_types::Seq;

/// The running queries of `history` commands. The client bounds their number.
#[derive(Default)]
pub(crate) struct Histories {
    running: BTreeMap<QueryNumber, History>,
}

/// One query of a `history` command.
pub(crate) struct History {
    pub(crate) query: HistoryQuery,
    /// Number of entries that the earlier queries of the command have brought.
    earlier_count: u64,
    /// The first and the last `seq` that this query has brought.
    extent: Option<(Seq, Seq)>,
    /// `true` once an entry was not about webhooks.
    has_message: bool,
}

impl History {
    pub(crate) const fn new(query: HistoryQuery) -> Self {
        Self { query, earlier_count: 0, extent: None, has_message: false }
    }
}

impl Histories {
    pub(crate) fn asked(&mut self, number: QueryNumber, history: History) {
        self.running.insert(number, history);
    }

    /// Follows the answers, and gives the end of a history the count of the whole command. If `event` ends a query too
    /// early, returns the number of that query, and the query to ask instead of writing the event.
    pub(crate) fn observe(&mut self, event: &mut ClientEvent) -> Option<(QueryNumber, History)> {
        match event {
            ClientEvent::HistoryPage { query, entries, .. } => {
                let history = self.running.get_mut(query)?;
                for entry in entries {
                    let first = history.extent.map_or(entry.seq, |(first, _)| first);
                    history.extent = Some((first, entry.seq));
                    history.has_message |= HookChange::from_body(&entry.body).is_err();
                }
                None
            }
            ClientEvent::HistoryEnd { query, count, more, .. } => {
                let mut history = self.running.remove(query)?;
                *count += history.earlier_count;
                let (first, last) = history.extent.take().filter(|_| *more && !history.has_message)?;
                history.earlier_count = *count;
                history.query.from = match history.query.from {
                    HistoryFrom::After(_) => HistoryFrom::After(last),
                    HistoryFrom::Latest | HistoryFrom::Before(_) => HistoryFrom::Before(first),
                };
                Some((*query, history))
            }
            ClientEvent::QueryFailed { query, .. } => {
                self.running.remove(query);
                None
            }
            _ => None,
        }
    }
}
