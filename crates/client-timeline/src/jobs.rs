//! The state of the timeline, and the order of its jobs.

use std::collections::VecDeque;
use std::task::Poll;

use bytes::Bytes;
use iris_client_base::{MessageName, QueryNumber, UnsentMessage};
use iris_types::limits::{TIMELINE_BATCH_ROWS, TIMELINE_CLOCK_CHECK_MS};
use iris_types::{ConversationId, MessageId, Monotonic, Offset, Seq, Target, Timestamp, UserId};

use super::api::{Anchor, TimelineNotice, TimelineQuery};
use super::chat::Chat;
use super::demand::Need;
use super::facts::Lookups;
use super::fetcher::Fetcher;
use super::fields::decode;
use super::intake::{Arrival, Intake};
use super::keys::{self, CHAT, HEAD};
use super::rows::{Head, earlier, structured};
use super::search::{Search, Wanted};
use super::sought::{Decompose, Sought};
use super::table::{Table, Turn};
use super::unsent::Unsent;

/// The timeline of a device.
#[derive(Debug)]
pub struct Timeline {
    pub(super) table: Table,
    pub(super) intake: Intake,
    pub(super) fetcher: Fetcher,
    pub(super) lookups: Lookups,
    /// Queries that have not begun, each with the number of the arrivals that it has to see.
    pub(super) asked: VecDeque<(QueryNumber, TimelineQuery, u64)>,
    pub(super) searches: VecDeque<Search>,
    decompose: Decompose,
    /// Answers that the client has not passed on.
    pub(super) answers: Vec<TimelineNotice>,
    /// The job that waits for its reads.
    job: Option<Job>,
    /// Earliest time at which an item of an answered page or search expires.
    pub(super) next_hidden: Option<Timestamp>,
    /// Base at which messages from before the timeline are being read, if they are.
    pub(super) importing: Option<Offset>,
    /// Number of the arrivals that have to be folded before further ones of those messages are read.
    pub(super) imported_at: u64,
    /// `true` while a connected device reads an inbox of several pages, or has a long intake.
    pub(super) is_catching_up: bool,
    /// `true` after a page that went before the waiting arrivals. The next one has to wait for a fold, because an application
    /// that asks without a pause would otherwise stop the sync.
    is_fold_next: bool,
    /// `true` after a start, and after a disagreement between the clocks, until their stubs are due to be fetched again.
    may_have_withheld: bool,
    pub(super) fetch_at: Option<Monotonic>,
    pub(super) expire_at: Option<Monotonic>,
}

#[derive(Debug)]
enum Job {
    /// Reads the head, and the conversations from this key on. The flag is set if the database has had no message.
    Load(Bytes, bool),
    /// Folds arrivals, of which this number was written when it began.
    Fold(u64),
    Expire(Timestamp),
    ReopenWithheld,
    StoreFetched(ConversationId),
    LookUp(Target, MessageName),
    Query(QueryNumber, TimelineQuery),
    Search(QueryNumber),
}

/// The clocks of a turn.
#[derive(Clone, Copy)]
pub(super) struct Clocks {
    pub(super) monotonic: Monotonic,
    /// The time by which messages may be erased, `None` before the first login.
    pub(super) agreed: Option<Timestamp>,
}

/// Returns `true` for a page that is of use even if it lacks some arrivals. Programs follow a conversation with
/// [`Anchor::After`] and look messages up with [`Anchor::AroundMessage`], so those have to see all.
const fn is_for_showing(at: &Anchor) -> bool {
    matches!(at, Anchor::Latest | Anchor::Before(_) | Anchor::Around(_) | Anchor::AroundSeq(_))
}

impl Timeline {
    /// Returns the timeline of a database with this base and cursor. `random` has to be new at each start. `decompose`
    /// normalises texts for searches: see [`crate::nfkd`].
    #[must_use]
    pub fn new(base: Offset, cursor: Offset, random: u64, decompose: fn(&str) -> String) -> Self {
        Self {
            table: Table::default(),
            intake: Intake::new(base, cursor, random),
            fetcher: Fetcher::default(),
            lookups: Lookups::default(),
            asked: VecDeque::new(),
            searches: VecDeque::new(),
            decompose,
            answers: Vec::new(),
            job: Some(Job::Load(keys::start(CHAT), cursor == Offset::ZERO)),
            next_hidden: None,
            importing: None,
            imported_at: 0,
            is_catching_up: false,
            is_fold_next: false,
            may_have_withheld: true,
            fetch_at: None,
            expire_at: None,
        }
    }

    /// Returns `true` if the table has all messages that the database had at the start, and knows of the last restore.
    pub(super) fn is_current(&self) -> bool {
        self.intake.has_folded(0) && self.table.head.is_imported && self.table.head.base == self.intake.base
    }

    /// Returns the number of queries that wait for their answers.
    #[must_use]
    pub fn query_count(&self) -> usize {
        self.asked.len() + self.searches.len() + self.fetcher.demands.query_count()
    }

    /// Adds a message of the outbox, or replaces it. `now` is `None` for one of an earlier start.
    pub(super) fn put_unsent(
        &mut self,
        message: &UnsentMessage,
        me: &UserId,
        now: Option<Timestamp>,
    ) -> &Unsent {
        let known = self.table.unsent.remove(&message.number).and_then(|known| known.at);
        self.table.unsent.entry(message.number).or_insert(Unsent {
            message: message.clone(),
            conversation: message.to.conversation(me),
            at: known.or(now).or(message.id.map(MessageId::timestamp)),
            relation: structured(&message.body).filter(|content| content.target().is_some()),
        })
    }

    /// Follows a disagreement between the clocks, during which messages end without being erased. `time` is the server's.
    pub(super) fn follow_dispute(&mut self, is_disputed: bool, time: Timestamp) {
        if std::mem::replace(&mut self.table.is_clock_disputed, is_disputed) != is_disputed {
            self.may_have_withheld = true;
            self.answers.push(TimelineNotice::Stale);
        }
        // No erasure tells the application that a quote, a preview or a search result has ended.
        if is_disputed && let Some(next) = self.table.next_expiry.filter(|next| *next > Timestamp(0)) {
            let at = if next > time { next } else { time.plus_millis(TIMELINE_CLOCK_CHECK_MS) };
            self.next_hidden = earlier(self.next_hidden, Some(at));
        }
    }

    /// Stores the new arrivals, and runs jobs until one waits for the database, or none is left.
    pub(super) fn run_jobs(&mut self, turn: &mut Turn<'_>, clocks: Clocks) {
        self.intake.store(turn.outputs);
        while !self.table.is_reading()
            && let Some(job) = self.job.take().or_else(|| self.next_job(clocks))
        {
            if self.run_job(&job, turn, clocks).is_none() {
                self.job = Some(job);
            }
            self.intake.store(turn.outputs);
        }
    }

    /// Chooses the next job. Somebody waits for queries, so they come first, once they can see all that came before them,
    /// or at once for a page to show while the device catches up.
    fn next_job(&mut self, clocks: Clocks) -> Option<Job> {
        if self.is_current() {
            if self.may_have_withheld && !self.table.is_clock_disputed {
                return Some(Job::ReopenWithheld);
            }
            let version = Some(self.table.version);
            let mut lookups = self.lookups.0.iter();
            let is_due = |after| self.intake.has_folded(after);
            if let Some(it) =
                lookups.find(|it| it.result.is_pending() && it.read_in != version && is_due(it.after))
            {
                return Some(Job::LookUp(it.with.clone(), it.name.clone()));
            }
            let is_early = |query: &TimelineQuery| {
                self.is_catching_up
                    && !self.is_fold_next
                    && matches!(query, TimelineQuery::Page { at, .. } if is_for_showing(at))
            };
            if let Some(at) =
                self.asked.iter().position(|(_, query, after)| is_due(*after) || is_early(query))
            {
                let (number, query, after) = self.asked.remove(at)?;
                self.is_fold_next |= !is_due(after);
                return Some(Job::Query(number, query));
            }
            if let Some(fetch) = self.fetcher.fetches.iter().find(|fetch| fetch.is_answered()) {
                return Some(Job::StoreFetched(fetch.conversation));
            }
            if let Some(now) =
                clocks.agreed.filter(|now| self.table.next_expiry.is_some_and(|next| next <= *now))
            {
                return Some(Job::Expire(now));
            }
        }
        if !self.intake.has_folded(self.intake.written) {
            self.is_fold_next = false;
            return Some(Job::Fold(self.intake.written));
        }
        self.searches.front().map(|search| Job::Search(search.query))
    }

    /// Runs a job once. Returns `None` if it has to run again when its reads are answered.
    fn run_job(&mut self, job: &Job, turn: &mut Turn<'_>, clocks: Clocks) -> Option<()> {
        match job {
            Job::Load(from, is_new_database) => self.load(from, *is_new_database, turn)?,
            Job::Fold(written) => {
                let progress = self.table.attempt(turn, |transaction| transaction.fold_arrivals())?;
                self.intake.advance(*written, &progress);
            }
            Job::Expire(until) => {
                self.table.next_expiry =
                    self.table.attempt(turn, |transaction| transaction.expire(*until))?;
            }
            Job::ReopenWithheld => {
                self.may_have_withheld =
                    self.table.attempt(turn, |transaction| transaction.reopen_withheld())?;
            }
            Job::StoreFetched(conversation) => {
                let fetch = self.fetcher.of(*conversation).filter(|fetch| fetch.base == self.table.head.base);
                self.table.attempt(turn, |transaction| fetch.map(|fetch| fetch.store(transaction)))?;
                self.fetcher.finish(*conversation, &self.table, clocks.monotonic, turn.outputs);
            }
            Job::LookUp(with, name) => self.look_up(with, name, turn, clocks)?,
            Job::Query(query, TimelineQuery::Page { with, at, limit }) => {
                self.answer_page(*query, with, at, *limit, turn, clocks)?;
            }
            Job::Query(query, TimelineQuery::Chats) => {
                let chats = self.table.attempt(turn, |transaction| transaction.list())?;
                self.answers.push(TimelineNotice::Chats { query: *query, chats });
            }
            Job::Query(query, TimelineQuery::Search { text, with, limit }) => {
                let wanted = Wanted::Words(Sought::new(text, self.decompose));
                self.begin_search(*query, wanted, with.as_ref(), *limit, turn);
            }
            Job::Query(query, TimelineQuery::Mentions { with, limit }) => {
                self.begin_search(*query, Wanted::UnreadMentions, with.as_ref(), *limit, turn);
            }
            Job::Query(query, TimelineQuery::Gallery { with, before, limit }) => {
                let wanted = Wanted::Files(before.unwrap_or(Seq(u64::MAX)));
                self.begin_search(*query, wanted, Some(with), *limit, turn);
            }
            Job::Query(query, TimelineQuery::Fetch { with }) => {
                self.fetcher.demands.add_query(with.conversation(turn.me), with, *query);
            }
            Job::Search(query) => self.search(*query, turn, clocks)?,
        }
        Some(())
    }

    fn load(&mut self, from: &Bytes, is_new_database: bool, turn: &mut Turn<'_>) -> Option<()> {
        let first_head = Head { base: self.intake.base, is_imported: is_new_database, ..Head::default() };
        let (head, rows) = self.table.attempt(turn, |transaction| {
            let head: Option<Head> = transaction.get(keys::start(HEAD));
            if head.is_none() {
                transaction.put(keys::start(HEAD), &first_head);
            }
            (head, transaction.scan(from.clone(), keys::end(CHAT), TIMELINE_BATCH_ROWS, false))
        })?;
        self.table.head = head.unwrap_or(first_head);
        self.table.chats.extend(rows.iter().filter_map(|row| decode::<(ConversationId, Chat)>(&row.value)));
        if let Some(last) = rows.last().filter(|_| rows.len() >= TIMELINE_BATCH_ROWS) {
            self.job = Some(Job::Load(keys::after(&last.key), is_new_database));
        } else if self.table.head.base < self.intake.base {
            // A program without a timeline may have noticed the restore.
            self.intake.add(Arrival::Restored, turn.outputs);
        }
        self.table.next_expiry = Some(Timestamp(0));
        self.table.may_have_holes = true;
        Some(())
    }

    fn answer_page(
        &mut self,
        query: QueryNumber,
        with: &Target,
        at: &Anchor,
        limit: usize,
        turn: &mut Turn<'_>,
        clocks: Clocks,
    ) -> Option<()> {
        // The hole is about to be filled, which would push away what somebody reads behind it.
        let ends_at_holes = self.is_catching_up && is_for_showing(at);
        let (page, need) =
            self.table.attempt(turn, |transaction| transaction.page(with, at, limit, ends_at_holes))?;
        self.fetcher.demands.add(page.conversation, with, need, clocks.monotonic);
        self.next_hidden =
            earlier(self.next_hidden, page.items.iter().filter_map(|item| item.expires_at).min());
        self.answers.push(TimelineNotice::Page { query, page });
        Some(())
    }

    fn look_up(
        &mut self,
        with: &Target,
        name: &MessageName,
        turn: &mut Turn<'_>,
        clocks: Clocks,
    ) -> Option<()> {
        let result = self.table.attempt(turn, |transaction| transaction.facts(with, name))?;
        let mut lookups = self.lookups.0.iter_mut();
        if let Some(lookup) = lookups.find(|it| it.name == *name && self.intake.has_folded(it.after)) {
            lookup.read_in = Some(self.table.version);
            lookup.is_fresh = true;
            match result {
                Ok(facts) => lookup.result = Poll::Ready(facts),
                Err(need) => self.fetcher.demands.add(name.conversation, with, need, clocks.monotonic),
            }
        }
        Some(())
    }

    fn begin_search(
        &mut self,
        query: QueryNumber,
        wanted: Wanted,
        with: Option<&Target>,
        limit: usize,
        turn: &Turn<'_>,
    ) {
        let only = with.map(|with| with.conversation(turn.me));
        self.searches.push_back(Search::new(query, wanted, limit, only, &self.table.chats, turn.now));
    }

    /// Reads a batch for the first search, unless that was ended meanwhile. Searches take turns.
    fn search(&mut self, query: QueryNumber, turn: &mut Turn<'_>, clocks: Clocks) -> Option<()> {
        let search = self.searches.front().filter(|search| search.query == query);
        let read = self.table.attempt(turn, |transaction| search.map(|search| search.read(transaction)))?;
        if let Some(read) = read
            && let Some(mut search) = self.searches.pop_front()
        {
            let batch = search.advance(read);
            let ends = batch.hits.iter().filter_map(|hit| hit.item.expires_at);
            self.next_hidden = earlier(self.next_hidden, ends.min());
            if batch.more {
                self.searches.push_back(search);
            } else if let Some((with, recheck)) = search.recheck {
                let need = Need { recheck: Some(recheck), ..Need::default() };
                self.fetcher.demands.add(with.conversation(turn.me), &with, need, clocks.monotonic);
            }
            if !batch.hits.is_empty() || !batch.more {
                self.answers.push(TimelineNotice::Found { query, batch });
            }
        }
        Some(())
    }
}
