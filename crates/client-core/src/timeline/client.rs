//! Connects the timeline to the client: its queries, its work in each turn, and its requests for history.

use std::task::Poll;

use iris_types::limits::{PAGE_ITEMS_MAX, QUERIES_MAX, TIMELINE_CLOCK_CHECK_MS};
use iris_types::request::{HistoryPage, Request};
use iris_types::{Monotonic, Offset, Refusal, Target, Timestamp};

use super::api::{TimelineNotice, TimelineQuery};
use super::facts::TargetFacts;
use super::fetch::State;
use super::intake::Intake;
use super::jobs::{Clocks, Timeline};
use super::table::Turn;
use crate::{ClientCore, ClientEvent, MessageName, Now, Output, Query, QueryError, QueryNumber};

impl ClientCore {
    /// Lets the client keep a timeline in its database. Call it before the first turn, and at each start: a timeline misses
    /// the deletions that arrive while it is off, until it fetches that part of the history.
    #[must_use]
    pub fn with_timeline(self) -> Self {
        self.with_timeline_and_nfkd(super::search::nfkd)
    }

    /// Does the same with the platform's own normalisation to NFKD, so that a program need not carry Unicode's tables for it.
    #[must_use]
    pub fn with_timeline_and_nfkd(mut self, nfkd: fn(&str) -> String) -> Self {
        let intake = Intake::new(self.inbox.base(), self.inbox.cursor(), self.random.u64(..));
        let mut timeline = Timeline::new(intake, self.inbox.cursor() == Offset::ZERO, nfkd);
        for message in self.outbox.messages() {
            timeline.put_unsent(message, &self.config.user, None);
        }
        self.timeline = Some(Box::new(timeline));
        self
    }

    /// Starts or stops fetching all history in the background, one page at a time. The client knows the conversations
    /// from their messages and from the answers to [`Self::conversations`].
    pub fn fetch_all_history(&mut self, is_on: bool) {
        if let Some(timeline) = &mut self.timeline {
            timeline.fetcher.fetches_all = is_on;
        }
    }

    /// Starts a query about the timeline. Its answer has all messages whose events the application has got. While the device
    /// catches up on more than [`iris_types::limits::TIMELINE_AWAITED_ARRIVALS_MAX`] of them, a page has what is folded so
    /// far, unless its anchor is [`crate::Anchor::After`] or [`crate::Anchor::AroundMessage`].
    ///
    /// # Errors
    /// [`QueryError`] if too many queries are open, or if the client has no timeline.
    pub fn ask_timeline(&mut self, mut query: TimelineQuery) -> Result<QueryNumber, QueryError> {
        let timeline = self.timeline.as_mut().ok_or(QueryError::NotPlain)?;
        if timeline.query_count() >= QUERIES_MAX {
            return Err(QueryError::TooMany);
        }
        if let TimelineQuery::Page { limit, .. } = &mut query {
            *limit = (*limit).clamp(1, PAGE_ITEMS_MAX);
        }
        let number = self.queries.number();
        timeline.asked.push_back((number, query, timeline.intake.written));
        Ok(number)
    }

    /// Ends a search. It gets no further answer.
    pub fn end_search(&mut self, query: QueryNumber) {
        if let Some(timeline) = &mut self.timeline {
            let is_search = |asked: &TimelineQuery| matches!(asked, TimelineQuery::Search { .. });
            timeline.asked.retain(|(number, asked, _)| *number != query || !is_search(asked));
            timeline.searches.retain(|search| search.query != query);
        }
    }

    /// Returns the facts about a message, `None` if it is not in the history. While they are pending, the timeline reads or
    /// fetches them, and the caller asks again in each turn.
    pub(crate) fn target_facts(&mut self, with: &Target, name: &MessageName) -> Poll<Option<TargetFacts>> {
        let Some(timeline) = &mut self.timeline else { return Poll::Ready(None) };
        timeline.lookups.poll(with, name, timeline.intake.written, timeline.table.version)
    }

    /// Goes on with the jobs whose reads are answered. A turn begins with this.
    pub(crate) fn pump_timeline(&mut self, now: Now) {
        let Some(timeline) = &mut self.timeline else { return }; // The client has no timeline.
        timeline.seen_outputs = 0;
        timeline.lookups.0.iter_mut().for_each(|lookup| lookup.is_fresh = false);
        self.run_timeline_jobs(now);
    }

    /// Takes what this turn has brought, and begins the jobs for it. It comes before each store of a turn.
    pub(crate) fn finish_timeline(&mut self, now: Now) {
        self.late_messages_arrived();
        if self.timeline.is_some() {
            self.watch_outputs(now);
            self.run_timeline_jobs(now);
            self.import_messages();
        }
    }

    pub(crate) fn timeline_deadline(&self) -> Option<Monotonic> {
        let timeline = self.timeline.as_ref()?;
        timeline.fetch_at.into_iter().chain(timeline.expire_at).min()
    }

    /// Returns `true` if the server should push no further entries until more arrivals are folded.
    pub(crate) fn is_timeline_congested(&self) -> bool {
        self.timeline.as_ref().is_some_and(|timeline| timeline.intake.is_long())
    }

    /// Returns `true` if no query waits for its answer. Pages of history that nobody has asked for do not count.
    pub(crate) fn has_no_queries(&self) -> bool {
        !self.has_server_queries()
            && self.timeline.as_ref().is_none_or(|timeline| timeline.query_count() == 0)
    }

    /// Returns `true` if a query waits for the server's answer. Pages of history for the timeline do not count.
    pub(crate) fn has_server_queries(&self) -> bool {
        let Some(timeline) = &self.timeline else { return !self.queries.is_empty() };
        let fetches = timeline.fetcher.fetches.iter().filter(|fetch| matches!(fetch.state, State::Asked(_)));
        self.queries.len() != fetches.count() || timeline.fetcher.demands.query_count() > 0
    }

    /// Returns `true` if a query fetches history for the timeline.
    pub(crate) fn is_fetch(&self, query: QueryNumber) -> bool {
        self.timeline
            .as_ref()
            .is_some_and(|timeline| timeline.fetcher.fetches.iter().any(|it| it.is_asked_by(query)))
    }

    /// Takes the decrypted page of a query for which [`Self::is_fetch`] holds, or its final refusal.
    pub(crate) fn fetched(&mut self, query: QueryNumber, answer: Result<HistoryPage, Refusal>) {
        self.queries.cancel(query);
        if let Some(timeline) = &mut self.timeline
            && let Some(fetch) = timeline.fetcher.fetches.iter_mut().find(|fetch| fetch.is_asked_by(query))
        {
            fetch.answered(answer);
        }
    }

    /// Ends the requests for history, because the next connection may show a restore first. Their demands stay.
    pub(crate) fn timeline_connection_lost(&mut self) {
        let Some(timeline) = &mut self.timeline else { return }; // The client has no timeline.
        timeline.fetcher.fetches.retain(|fetch| {
            if let State::Asked(query) = fetch.state {
                self.queries.cancel(query);
            }
            fetch.is_answered()
        });
        for chat in timeline.table.chats.values_mut().filter(|chat| chat.is_refused) {
            chat.is_refused = false;
            timeline.table.may_have_holes = true;
        }
    }

    fn run_timeline_jobs(&mut self, now: Now) {
        let Some(timeline) = &mut self.timeline else { return }; // The client has no timeline.
        let time = self.clock.read(now);
        let agreed = self.clock.agreed(now);
        timeline.follow_dispute(self.clock.is_disputed(), time);
        let was_catching_up = timeline.is_catching_up;
        let is_behind = timeline.intake.is_long() || (was_catching_up && !self.inbox.is_synced());
        timeline.is_catching_up = is_behind && self.link.is_ready() && self.inbox.is_accepted();
        if was_catching_up && !timeline.is_catching_up {
            timeline.answers.push(TimelineNotice::Stale);
        }
        let mut turn = Turn { me: &self.config.user, now: time, outputs: &mut self.outputs };
        timeline.run_jobs(&mut turn, Clocks { monotonic: now.monotonic, agreed });
        if timeline.next_hidden.take_if(|at| *at <= time).is_some() {
            timeline.answers.push(TimelineNotice::Stale);
        }
        let wait = |at: Option<Timestamp>, time: Option<Timestamp>| {
            Some(at?.millis_since(time?)).filter(|ms| *ms > 0)
        };
        let waits = [wait(timeline.next_hidden, Some(time)), wait(timeline.table.next_expiry, agreed)];
        let wait_ms = waits.into_iter().flatten().min();
        timeline.expire_at = wait_ms.map(|ms| now.monotonic.plus_millis(ms.min(TIMELINE_CLOCK_CHECK_MS)));
        for mut answer in std::mem::take(&mut timeline.answers) {
            if let TimelineNotice::Page { page, .. } = &mut answer {
                page.timer = self.timer(page.conversation);
            }
            self.outputs.event(ClientEvent::Timeline(answer));
        }
        self.follow_erasures();
    }

    /// Asks for history once the inbox is read, which has the newest messages and shows a restore. Somebody who waits gets
    /// it during a long sync, whose first page has shown that.
    pub(crate) fn fetch_history(&mut self, now: Now) {
        let Some(timeline) = &mut self.timeline else { return }; // The client has no timeline.
        timeline.fetch_at = None;
        if !self.link.is_ready()
            || !(self.inbox.is_synced() || timeline.is_catching_up)
            || !timeline.is_current()
        {
            return;
        }
        timeline.fetcher.serve_demands(&timeline.table, self.inbox.is_synced(), &mut self.outputs);
        if self.inbox.is_synced() && !self.load.pauses_background() {
            timeline.fetch_at = timeline.fetcher.serve_background(&mut timeline.table, now.monotonic);
        }
        for fetch in timeline.fetcher.fetches.iter_mut().filter(|fetch| matches!(fetch.state, State::Due)) {
            // If too many queries are open, their answers cause a turn that asks again.
            if let Ok(query) = self.queries.ask(Query::Request(Request::ReadHistory(fetch.request()))) {
                fetch.state = State::Asked(query);
            }
        }
    }
}
