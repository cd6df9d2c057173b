//! Connects the timeline to the rest of the client: its queries, its work in each turn, and its requests for history.

use std::task::Poll;

use iris_client_timeline::{Deleted, SyncState, TargetFacts, Timeline};
use iris_types::limits::QUERIES_MAX;
use iris_types::request::{HistoryPage, Request};
use iris_types::{Attributes, Refusal, Target};

use crate::{
    ClientCore, ClientEvent, Content, Draft, MessageName, Now, Query, QueryError, QueryNumber, Reference,
    TimelineNotice, TimelineQuery,
};

impl ClientCore {
    /// Lets the client keep a timeline in its database. Call it before the first turn, and at each start: a timeline misses
    /// the deletions that arrive while it is off, until it fetches that part of the history.
    #[must_use]
    pub fn with_timeline(self) -> Self {
        self.with_timeline_and_nfkd(iris_client_timeline::nfkd)
    }

    /// Does the same with the platform's own normalisation to NFKD, so that a program need not carry Unicode's tables for it.
    #[must_use]
    pub fn with_timeline_and_nfkd(mut self, nfkd: fn(&str) -> String) -> Self {
        let mut timeline = Timeline::new(self.inbox.base(), self.inbox.cursor(), self.random.u64(..), nfkd);
        for message in self.outbox.messages() {
            timeline.restore_unsent(message, &self.config.user);
        }
        self.timeline = Some(Box::new(timeline));
        self
    }

    /// Starts or stops fetching all history in the background, one page at a time. The client knows the conversations
    /// from their messages and from the answers to [`Self::conversations`].
    pub fn fetch_all_history(&mut self, is_on: bool) {
        if let Some(timeline) = &mut self.timeline {
            timeline.fetch_all_history(is_on);
        }
    }

    /// Starts a query about the timeline. Its answer has all messages whose events the application has got. While the device
    /// catches up on several pages of its inbox, or on more than [`iris_types::limits::TIMELINE_AWAITED_ARRIVALS_MAX`]
    /// messages, a page has what is folded so far, unless its anchor is [`crate::Anchor::After`] or
    /// [`crate::Anchor::AroundMessage`].
    ///
    /// # Errors
    /// [`QueryError`] if too many queries are open, or if the client has no timeline.
    pub fn ask_timeline(&mut self, query: TimelineQuery) -> Result<QueryNumber, QueryError> {
        let timeline = self.timeline.as_mut().ok_or(QueryError::NotPlain)?;
        if timeline.query_count() >= QUERIES_MAX {
            return Err(QueryError::TooMany);
        }
        let number = self.queries.number();
        timeline.ask(number, query);
        Ok(number)
    }

    /// Ends a search. It gets no further answer.
    pub fn end_search(&mut self, query: QueryNumber) {
        if let Some(timeline) = &mut self.timeline {
            timeline.end_search(query);
        }
    }

    /// Returns the facts about a message, `None` if it is not in the history or the client has no timeline.
    pub(super) fn target_facts(&mut self, with: &Target, name: &MessageName) -> Poll<Option<TargetFacts>> {
        self.timeline.as_mut().map_or(Poll::Ready(None), |timeline| timeline.target_facts(with, name))
    }

    /// Goes on with the jobs whose reads are answered. A turn begins with this.
    pub(super) fn pump_timeline(&mut self, now: Now) {
        let Some(timeline) = &mut self.timeline else { return }; // The client has no timeline.
        self.encryption_watch.begin_turn();
        timeline.begin_turn();
        self.run_timeline_jobs(now);
    }

    /// Takes what this turn has brought, and begins the jobs for it. It comes before each store of a turn.
    pub(super) fn finish_timeline(&mut self, now: Now) {
        self.late_messages_arrived();
        self.watch_outputs(now);
        self.run_timeline_jobs(now);
        if let Some(timeline) = &mut self.timeline {
            timeline.import_messages(&mut self.outputs);
        }
    }

    /// Returns `true` if no query waits for its answer. Pages of history that nobody has asked for do not count.
    pub(super) fn has_no_queries(&self) -> bool {
        !self.has_server_queries()
            && self.timeline.as_ref().is_none_or(|timeline| timeline.query_count() == 0)
    }

    /// Returns `true` if a query waits for the server's answer. Pages of history for the timeline do not count.
    pub(super) fn has_server_queries(&self) -> bool {
        let Some(timeline) = &self.timeline else { return !self.queries.is_empty() };
        self.queries.len() != timeline.fetches().count() || timeline.awaits_history()
    }

    /// Returns `true` if a query fetches history for the timeline.
    pub(super) fn is_fetch(&self, query: QueryNumber) -> bool {
        self.timeline.as_ref().is_some_and(|timeline| timeline.fetches().any(|fetch| fetch == query))
    }

    /// Takes the decrypted page of a query for which [`Self::is_fetch`] holds, or its final refusal.
    pub(super) fn fetched(&mut self, query: QueryNumber, answer: Result<HistoryPage, Refusal>) {
        self.queries.cancel(query);
        if let Some(timeline) = &mut self.timeline {
            timeline.fetched(query, answer);
        }
    }

    pub(super) fn timeline_connection_lost(&mut self) {
        if let Some(timeline) = &mut self.timeline {
            timeline.fetches().for_each(|query| self.queries.cancel(query));
            timeline.connection_lost();
        }
    }

    pub(super) fn fetch_history(&mut self, now: Now) {
        let sync = self.sync_state();
        if let Some(timeline) = &mut self.timeline {
            let ask = |read| self.queries.ask(Query::Request(Request::ReadHistory(read))).ok();
            timeline.fetch_history(sync, now.monotonic, &mut self.outputs, ask);
        }
    }

    fn sync_state(&self) -> SyncState {
        SyncState {
            is_ready: self.link.is_ready(),
            is_accepted: self.inbox.is_accepted(),
            is_synced: self.inbox.is_synced(),
            is_overloaded: self.load.pauses_background(),
        }
    }

    fn run_timeline_jobs(&mut self, now: Now) {
        let sync = self.sync_state();
        let Some(timeline) = &mut self.timeline else { return }; // The client has no timeline.
        let answers = timeline.run(&self.config.user, &self.clock, now, sync, &mut self.outputs);
        let (deleted, erased) = timeline.take_erasures();
        for mut answer in answers {
            if let TimelineNotice::Page { page, .. } = &mut answer {
                page.timer = self.timer(page.conversation);
            }
            self.resolve_mentions(&mut answer);
            self.outputs.event(ClientEvent::Timeline(answer));
        }
        deleted.into_iter().for_each(|deleted| self.follow_deletion(deleted));
        erased.iter().for_each(|name| self.journal_work().forget_erased(name));
    }

    /// Records a deletion in the journal, and has the server remove the places that it has missed.
    fn follow_deletion(&mut self, Deleted { name, leftovers }: Deleted) {
        if let Some((to, places)) = leftovers {
            let target = Reference::Sent { from: name.from.clone(), id: name.id };
            let mut attributes = Attributes::new();
            attributes.quiet = true;
            attributes.removes = places;
            let draft = Draft { attributes: Some(attributes), ..Draft::new(Content::Deletion { target }) };
            if let Ok(body) = draft.to_body() {
                // If the outbox is full, the leftovers stay on the server.
                self.journal_work().send_follow_up(to, body, None);
            }
        }
        self.journal.deleted.add(name, &mut self.outputs);
    }
}
