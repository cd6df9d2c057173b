//! The timeline's queries, its work in each turn, and its requests for history.

use std::task::Poll;

use iris_client_base::{MessageName, Now, QueryNumber, ServerClock};
use iris_types::limits::{PAGE_ITEMS_MAX, TIMELINE_CLOCK_CHECK_MS};
use iris_types::request::{HistoryPage, ReadHistory};
use iris_types::{Monotonic, Refusal, RemovedMessage, Target, Timestamp, UserId};

use super::api::{TimelineNotice, TimelineQuery};
use super::facts::TargetFacts;
use super::fetch::State;
use super::jobs::{Clocks, Timeline};
use super::table::{Erasures, Turn};
use crate::Outputs;

/// Progress of the connection in reading the inbox.
#[derive(Clone, Copy, Debug, Default)]
pub struct SyncState {
    /// The device is logged in.
    pub is_ready: bool,
    /// The server has confirmed the device's cursor, so it was not restored.
    pub is_accepted: bool,
    /// The device has all entries that the inbox had at the login.
    pub is_synced: bool,
    /// The server is overloaded, so nothing is fetched that nobody waits for.
    pub is_overloaded: bool,
}

/// A message that the timeline has erased because it was deleted.
#[derive(Debug)]
pub struct Deleted {
    pub name: MessageName,
    /// The conversation and the places in it that a further deletion has to name: see `leftovers.rs`.
    pub leftovers: Option<(Target, Vec<RemovedMessage>)>,
}

impl Timeline {
    /// Starts or stops fetching all history in the background, one page at a time.
    pub const fn fetch_all_history(&mut self, is_on: bool) {
        self.fetcher.fetches_all = is_on;
    }

    /// Takes a query. [`Self::run`] returns its answer, which has all that has arrived before.
    pub fn ask(&mut self, number: QueryNumber, mut query: TimelineQuery) {
        if let TimelineQuery::Page { limit, .. } = &mut query {
            *limit = (*limit).clamp(1, PAGE_ITEMS_MAX);
        }
        self.asked.push_back((number, query, self.intake.written));
    }

    /// Ends a search. It gets no further answer.
    pub fn end_search(&mut self, query: QueryNumber) {
        let is_search = |asked: &TimelineQuery| {
            matches!(
                asked,
                TimelineQuery::Search { .. } | TimelineQuery::Mentions { .. } | TimelineQuery::Gallery { .. }
            )
        };
        self.asked.retain(|(number, asked, _)| *number != query || !is_search(asked));
        self.searches.retain(|search| search.query != query);
    }

    /// Returns the facts about a message, `None` if it is not in the history. While they are pending, the timeline reads or
    /// fetches them, and the caller asks again in each turn.
    pub fn target_facts(&mut self, with: &Target, name: &MessageName) -> Poll<Option<TargetFacts>> {
        self.lookups.poll(with, name, self.intake.written, self.table.version)
    }

    pub fn begin_turn(&mut self) {
        self.lookups.0.iter_mut().for_each(|lookup| lookup.is_fresh = false);
    }

    /// Runs the jobs whose rows have come, and begins new ones. Returns the notices that depend on no transaction.
    pub fn run(
        &mut self,
        me: &UserId,
        clock: &ServerClock,
        now: Now,
        sync: SyncState,
        outputs: &mut Outputs,
    ) -> Vec<TimelineNotice> {
        let time = clock.read(now);
        let agreed = clock.agreed(now);
        self.follow_dispute(clock.is_disputed(), time);
        let was_catching_up = self.is_catching_up;
        let is_behind = self.intake.is_long() || !sync.is_synced;
        self.is_catching_up = is_behind && sync.is_ready && sync.is_accepted;
        if was_catching_up && !self.is_catching_up {
            self.answers.push(TimelineNotice::Stale);
        }
        self.run_jobs(&mut Turn { me, now: time, outputs }, Clocks { monotonic: now.monotonic, agreed });
        if self.next_hidden.take_if(|at| *at <= time).is_some() {
            self.answers.push(TimelineNotice::Stale);
        }
        let wait = |at: Option<Timestamp>, time: Option<Timestamp>| {
            Some(at?.millis_since(time?)).filter(|ms| *ms > 0)
        };
        let waits = [wait(self.next_hidden, Some(time)), wait(self.table.next_expiry, agreed)];
        let wait_ms = waits.into_iter().flatten().min();
        self.expire_at = wait_ms.map(|ms| now.monotonic.plus_millis(ms.min(TIMELINE_CLOCK_CHECK_MS)));
        std::mem::take(&mut self.answers)
    }

    /// Returns what [`Self::run`] has erased: the deleted messages, and the names of all deleted and expired ones with their
    /// edits. The caller acts on them in the same transaction.
    pub fn take_erasures(&mut self) -> (Vec<Deleted>, Vec<MessageName>) {
        let Erasures { deleted, erased } = std::mem::take(&mut self.table.erasures);
        let deleted = deleted.into_iter().map(|(name, places)| {
            let chat = self.table.chats.get(&name.conversation).filter(|_| !places.is_empty());
            Deleted { leftovers: chat.map(|chat| (chat.with.clone(), places)), name }
        });
        (deleted.collect(), erased)
    }

    /// Returns the latest time for the next turn.
    #[must_use]
    pub fn deadline(&self) -> Option<Monotonic> {
        self.fetch_at.into_iter().chain(self.expire_at).min()
    }

    /// Returns `true` if the server should push no further entries until more arrivals are folded.
    #[must_use]
    pub fn is_congested(&self) -> bool {
        self.intake.is_long()
    }

    /// Asks for history once the inbox is read, which has the newest messages and shows a restore. Somebody who waits gets
    /// it during a long sync, whose first page has shown that. `ask` returns `None` if too many queries are open.
    pub fn fetch_history(
        &mut self,
        sync: SyncState,
        now: Monotonic,
        outputs: &mut Outputs,
        mut ask: impl FnMut(ReadHistory) -> Option<QueryNumber>,
    ) {
        self.fetch_at = None;
        if !sync.is_ready || !(sync.is_synced || self.is_catching_up) || !self.is_current() {
            return;
        }
        self.fetcher.serve_demands(&self.table, sync.is_synced, outputs);
        if sync.is_synced && !sync.is_overloaded {
            self.fetch_at = self.fetcher.serve_background(&mut self.table, now);
        }
        for fetch in self.fetcher.fetches.iter_mut().filter(|fetch| matches!(fetch.state, State::Due)) {
            // If too many queries are open, their answers cause a turn that asks again.
            if let Some(query) = ask(fetch.request()) {
                fetch.state = State::Asked(query);
            }
        }
    }

    /// Returns the queries of [`Self::fetch_history`] that have no answer yet.
    pub fn fetches(&self) -> impl Iterator<Item = QueryNumber> {
        let query_of = |state: &State| if let State::Asked(query) = state { Some(*query) } else { None };
        self.fetcher.fetches.iter().filter_map(move |fetch| query_of(&fetch.state))
    }

    /// Returns `true` if a [`TimelineQuery::Fetch`] waits for the server.
    #[must_use]
    pub fn awaits_history(&self) -> bool {
        self.fetcher.demands.query_count() > 0
    }

    /// Takes the decrypted page for one of [`Self::fetches`], or its final refusal.
    pub fn fetched(&mut self, query: QueryNumber, answer: Result<HistoryPage, Refusal>) {
        if let Some(fetch) = self.fetcher.fetches.iter_mut().find(|fetch| fetch.is_asked_by(query)) {
            fetch.answered(answer);
        }
    }

    /// Ends all of [`Self::fetches`], because the next connection may show a restore first. Their demands stay.
    pub fn connection_lost(&mut self) {
        self.fetcher.fetches.retain(|fetch| fetch.is_answered());
        for chat in self.table.chats.values_mut().filter(|chat| chat.is_refused) {
            chat.is_refused = false;
            self.table.may_have_holes = true;
        }
    }
}
