//! Read markers that the server has not confirmed. Each conversation has at most one, the latest.

use std::collections::BTreeMap;

use iris_client_base::RetryDelay;
use iris_e2ee::CollectTree;
use iris_types::limits::{QUERIES_MAX, READ_MARKER_INTERVAL_MS, READ_MARKERS_MAX};
use iris_types::request::MarkRead;
use iris_types::{Monotonic, Refusal, Seq, Target};

use crate::turn_outputs::TurnOutputs;
use crate::{ClientEvent, QueryError, QueryNumber, StoreOperation};

/// Read markers that the server has not confirmed, by conversation.
#[derive(Debug, Default)]
pub(crate) struct ReadMarks {
    marks: BTreeMap<Target, PendingMark>,
    query_count: usize,
}

#[derive(Debug)]
struct PendingMark {
    up_to: Seq,
    state: State,
    /// `MarkRead` queries of the application that wait for the server's answer, each with the `seq` that it marks.
    queries: Vec<(QueryNumber, Seq)>,
    refusals: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    /// The marker is sent as soon as there is a connection.
    Due,
    /// A marker with this `seq` was sent, and the server has not answered yet.
    Sent(Seq),
    /// The marker is sent at this time, because the server has refused it temporarily, or because the previous one was
    /// sent a short time ago.
    At(Monotonic),
    /// The server has confirmed the marker. To limit their rate, the next marker for this conversation is not sent
    /// before this time.
    Paused(Monotonic),
}

impl ReadMarks {
    pub(crate) fn restore(marks: Vec<(Target, Seq)>) -> Self {
        let waiting = |up_to| PendingMark { up_to, state: State::Due, queries: Vec::new(), refusals: 0 };
        let marks = marks.into_iter().map(|(target, up_to)| (target, waiting(up_to))).collect_tree();
        Self { marks, query_count: 0 }
    }

    /// Returns `true` if the server has confirmed all markers.
    pub(crate) fn is_empty(&self) -> bool {
        self.marks.values().all(|waiting| matches!(waiting.state, State::Paused(_)))
    }

    /// Stores a new read marker for `target` and schedules it for sending. `query` is answered once the server has
    /// confirmed or refused it. Fails if too many markers or queries are waiting.
    pub(crate) fn mark(
        &mut self,
        MarkRead { target, up_to }: MarkRead,
        query: QueryNumber,
        outputs: &mut TurnOutputs,
    ) -> Result<(), QueryError> {
        let is_full = self.marks.len() >= READ_MARKERS_MAX && !self.marks.contains_key(&target);
        if is_full || self.query_count >= QUERIES_MAX {
            return Err(QueryError::TooMany);
        }
        let waiting = self.marks.entry(target.clone()).or_insert_with(|| PendingMark {
            up_to: Seq::default(),
            state: State::Due,
            queries: Vec::new(),
            refusals: 0,
        });
        self.query_count += 1;
        waiting.queries.push((query, up_to));
        if let State::Paused(until) = waiting.state {
            waiting.state = State::At(until);
            waiting.up_to = Seq::default();
        }
        if up_to > waiting.up_to {
            waiting.up_to = up_to;
            outputs.store(StoreOperation::PutReadMark { target, up_to });
        }
        Ok(())
    }

    /// Drops all markers, because the server was restored from a backup and their `seq` can belong to other messages
    /// now. Their queries fail with `refusal`.
    pub(crate) fn clear(&mut self, refusal: Refusal, outputs: &mut TurnOutputs) {
        let queries = std::mem::take(&mut self.marks).into_values().flat_map(|waiting| waiting.queries);
        queries.for_each(|(query, _)| outputs.event(ClientEvent::QueryFailed { query, refusal }));
        self.query_count = 0;
    }

    pub(crate) fn connection_lost(&mut self) {
        for waiting in self.marks.values_mut() {
            if let State::Sent(_) = waiting.state {
                waiting.state = State::Due;
            }
        }
    }

    /// Returns the markers to send now, and records them as sent.
    pub(crate) fn due(&mut self, now: Monotonic) -> Vec<MarkRead> {
        self.marks.retain(|_, waiting| !matches!(waiting.state, State::Paused(until) if until <= now));
        let mut due = Vec::new();
        for (target, waiting) in &mut self.marks {
            if waiting.state == State::Due || matches!(waiting.state, State::At(at) if at <= now) {
                waiting.state = State::Sent(waiting.up_to);
                due.push(MarkRead { target: target.clone(), up_to: waiting.up_to });
            }
        }
        due
    }

    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        let time = |waiting: &PendingMark| if let State::At(at) = waiting.state { Some(at) } else { None };
        self.marks.values().filter_map(time).min()
    }

    /// Processes the server's confirmation of the marker for `target`.
    pub(crate) fn done(&mut self, target: &Target, now: Monotonic, outputs: &mut TurnOutputs) {
        self.answered(target, now, outputs, |query| ClientEvent::Done { query });
    }

    /// Processes a final refusal of the marker for `target`. If a later marker is waiting, it is still sent.
    pub(crate) fn refused(
        &mut self,
        target: &Target,
        refusal: Refusal,
        now: Monotonic,
        outputs: &mut TurnOutputs,
    ) {
        self.answered(target, now, outputs, |query| ClientEvent::QueryFailed { query, refusal });
    }

    pub(crate) fn refused_for_now(&mut self, target: &Target, retry: RetryDelay) {
        if let Some(waiting) = self.marks.get_mut(target) {
            waiting.state = State::At(retry.at(waiting.refusals));
            waiting.refusals = waiting.refusals.saturating_add(1);
        }
    }

    fn answered(
        &mut self,
        target: &Target,
        now: Monotonic,
        outputs: &mut TurnOutputs,
        event: impl Fn(QueryNumber) -> ClientEvent,
    ) {
        // [`Self::clear`] has dropped the marker to which this answer belongs.
        let Some(waiting) = self.marks.get_mut(target) else { return };
        let State::Sent(sent) = waiting.state else { return }; // No marker was sent since then.
        let (answered, others) = waiting.queries.drain(..).partition(|(_, up_to)| *up_to <= sent);
        waiting.queries = others;
        let answered: Vec<(QueryNumber, Seq)> = answered;
        self.query_count = self.query_count.saturating_sub(answered.len());
        answered.into_iter().for_each(|(query, _)| outputs.event(event(query)));
        waiting.refusals = 0;
        let again = now.plus_millis(READ_MARKER_INTERVAL_MS);
        if waiting.up_to > sent {
            waiting.state = State::At(again);
        } else {
            waiting.state = State::Paused(again);
            outputs.store(StoreOperation::DropReadMark(target.clone()));
        }
    }
}
