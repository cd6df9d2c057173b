//! Checks that each answer keeps the promise of its request: the durability of a message, and the proof of ownership before
//! a read of a critical conversation.

use std::collections::BTreeMap;

use iris_types::request::{Answer, ConnectionId, ReadHistory, Request, RequestId};
use iris_types::{Durability, Target};

/// Promises of the requests that have no answer yet.
#[derive(Default)]
pub(super) struct Promises {
    /// Number of chunks that the storage has reported as durable.
    pub(super) durable_chunks: usize,
    open: BTreeMap<(ConnectionId, RequestId), Promise>,
}

#[derive(Clone, Copy, Debug)]
enum Promise {
    /// The message gets at least this durability. It arrived when this number of chunks were durable.
    Durability(Durability, usize),
    /// The read is answered only when more than this number of chunks are durable.
    CommitAfter(usize),
}

impl Promises {
    /// Records the promise of a request that has arrived at a worker. `critical_directs` is the server's setting.
    pub(super) fn arrived(
        &mut self,
        key: (ConnectionId, RequestId),
        request: &Request,
        critical_directs: bool,
    ) {
        let promise = if let Request::SendMessage(send) = request {
            let is_critical = critical_directs && matches!(send.to, Target::User(_));
            let asked = if is_critical { send.durability.max(Durability::Quorum) } else { send.durability };
            Promise::Durability(asked, self.durable_chunks)
        } else if critical_directs
            && matches!(request, Request::ReadHistory(ReadHistory { with: Target::User(_), .. }))
        {
            Promise::CommitAfter(self.durable_chunks)
        } else {
            return; // Other requests promise nothing that is checked here.
        };
        // An edge repeats a request when the owner changes, and either owner may answer.
        self.open.entry(key).or_insert(promise);
    }

    /// Returns a description of the promise that an answer breaks, `None` if it breaks none.
    pub(super) fn broken_by(&mut self, key: (ConnectionId, RequestId), answer: &Answer) -> Option<String> {
        let promise = self.open.remove(&key)?;
        let is_broken = match (promise, answer) {
            (Promise::Durability(asked, _), Answer::Accepted(_)) => asked != Durability::BestEffort,
            // Even a repeated message is committed to the stream again before this answer.
            (Promise::Durability(asked, chunks), Answer::Queued(_)) => {
                asked == Durability::Guaranteed || self.durable_chunks == chunks
            }
            (Promise::Durability(asked, _), Answer::Sent(sent)) => {
                sent.durability != asked.max(Durability::Quorum)
            }
            (Promise::CommitAfter(chunks), Answer::HistoryPage(_)) => self.durable_chunks == chunks,
            _ => false,
        };
        is_broken.then(|| format!("the answer {answer:?} breaks the promise {promise:?}"))
    }
}
