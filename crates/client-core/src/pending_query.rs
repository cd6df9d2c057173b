//! Queries that are not answered completely. Each is sent again after a reconnect, and reads its answer page by page.

mod answers;
mod block;
mod history;
mod requests;

use std::collections::BTreeMap;

use iris_client_base::{RetryDelay, defect};
use iris_types::limits::QUERIES_MAX;
use iris_types::request::{Access, Request};
use iris_types::{
    ConversationId, ConversationSummary, ErrorCode, GroupChange, KeyEventNumber, MessageId, Monotonic,
    ReceiptPage, Refusal, RosterItem, Seq, Target, UserId,
};

use self::block::Blocking;
use crate::history_read::{HistoryRead, KeptEdits};
use crate::outbox::InDoubt;
use crate::turn_outputs::TurnOutputs;
use crate::{ClientEvent, HookQuery, MessageNumber, NewGroup, Outcome, Query, QueryError, QueryNumber};

/// All queries that are not answered completely.
#[derive(Debug, Default)]
pub(crate) struct PendingQueries {
    queries: BTreeMap<QueryNumber, PendingQuery>,
    last: QueryNumber,
    edits: KeptEdits,
    /// Number of temporary refusals in a row that end a read. `None` if it is repeated without end.
    pub(crate) read_attempts_max: Option<u32>,
}

#[derive(Debug)]
struct PendingQuery {
    kind: QueryKind,
    state: State,
    refusals: u32,
    /// Number of times that another key event has come before the opening of a group.
    overtakings: u32,
    /// `true` if the application has chosen the id of a group's creation, which then never changes.
    is_id_given: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    Due,
    InFlight,
    /// The server has refused the query temporarily. The client repeats it at this time.
    At(Monotonic),
    /// The client requests no further page until the application has processed the part of the answer that it got.
    Held,
}

#[derive(Debug)]
enum QueryKind {
    History(Box<HistoryRead>),
    Conversations {
        after: Option<ConversationId>,
        limit: u64,
        items: Vec<ConversationSummary>,
        only_blocked: bool,
    },
    Roster {
        group: ConversationId,
        after: Option<UserId>,
        limit: u64,
        items: Vec<RosterItem>,
        only_askers: bool,
    },
    Receipts {
        target: Target,
        seq: Seq,
        page: ReceiptPage,
    },
    /// A request whose answer has only one page. It is idempotent, so it can be sent again after a reconnect.
    Plain(Request),
    /// The creation or a change of a group, which must not be applied twice. All attempts carry the same `id`, so that
    /// the server detects retries. `id` is `None` until the first attempt.
    IdempotentChange {
        id: Option<MessageId>,
        change: IdempotentChange,
    },
    Block(Blocking),
    Lookup {
        send: InDoubt,
        before: Option<Seq>,
    },
}

#[derive(Debug)]
enum IdempotentChange {
    Create(NewGroup),
    Change(ConversationId, GroupChange),
    Hooks(ConversationId, HookQuery),
}

/// Result of the search for a message that the server may have committed.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct SendLookupResult {
    pub(crate) number: MessageNumber,
    pub(crate) id: MessageId,
    pub(crate) fate: Fate,
}

/// Conclusion of a history search for a message whose answer was lost: settled, never committed, or unknown.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Fate {
    Settled(Outcome),
    /// The message was not committed. It never will be, because the server refuses its id from now on.
    Missing,
    /// The search could not tell if the message was committed: the history cannot be read, or does not go back far
    /// enough. The message is reported as failed.
    Unknown,
}

impl PendingQueries {
    pub(crate) fn is_empty(&self) -> bool {
        self.queries.is_empty()
    }

    pub(crate) fn len(&self) -> usize {
        self.queries.len()
    }

    /// Returns the number for a new query.
    pub(crate) fn number(&mut self) -> QueryNumber {
        self.last = QueryNumber(self.last.0 + 1);
        self.last
    }

    /// Adds a query and returns its number. Read markers and lists of watched users do not come here, but go to
    /// [`crate::read_mark`] and [`crate::watch`].
    pub(crate) fn ask(&mut self, query: Query) -> Result<QueryNumber, QueryError> {
        if self.queries.len() >= QUERIES_MAX {
            return Err(QueryError::TooMany);
        }
        let mut kind = QueryKind::of(query).ok_or(QueryError::NoEncryption)?;
        if let QueryKind::History(read) = &mut kind
            && let Some(edits) = self.edits.take(&read.with)
        {
            read.go_on_with(edits);
        }
        Ok(self.insert(kind))
    }

    /// Adds a query about the webhooks of a group, and returns its number.
    pub(crate) fn ask_hooks(
        &mut self,
        group: ConversationId,
        query: HookQuery,
    ) -> Result<QueryNumber, QueryError> {
        if self.queries.len() >= QUERIES_MAX {
            return Err(QueryError::TooMany);
        }
        Ok(self
            .insert(QueryKind::IdempotentChange { id: None, change: IdempotentChange::Hooks(group, query) }))
    }

    /// Starts a history search for a message that the server may have committed. Such searches are not subject to
    /// `QUERIES_MAX`, so that they cannot be rejected.
    pub(crate) fn look_up(&mut self, send: InDoubt) {
        self.insert(QueryKind::Lookup { send, before: None });
    }

    pub(crate) fn connection_lost(&mut self) {
        for query in self.queries.values_mut().filter(|query| query.state != State::Held) {
            query.state = State::Due;
        }
    }

    /// Returns the requests of the queries that are due, and records them as in flight. `new_message_id` provides the
    /// id for a creation or change of a group that has none yet. `has_format_3` is `true` if the server has that capability.
    pub(crate) fn due(
        &mut self,
        now: Monotonic,
        has_format_3: bool,
        mut new_message_id: impl FnMut() -> MessageId,
    ) -> Vec<(QueryNumber, Request)> {
        let mut due = Vec::new();
        for (number, query) in &mut self.queries {
            if matches!(query.state, State::At(at) if at <= now) || query.state == State::Due {
                query.state = State::InFlight;
                due.push((*number, query.kind.request(has_format_3, &mut new_message_id)));
            }
        }
        due
    }

    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        let time = |query: &PendingQuery| if let State::At(at) = query.state { Some(at) } else { None };
        self.queries.values().filter_map(time).min()
    }

    /// Keeps a query from the server until [`Self::part_handled`].
    pub(crate) fn hold(&mut self, number: QueryNumber) {
        self.queries.entry(number).and_modify(|query| query.state = State::Held);
    }

    /// Gives the creation of a group, which has not been sent yet, the id that the application has chosen.
    pub(crate) fn give_id(&mut self, number: QueryNumber, given: MessageId) {
        if let Some(query) = self.queries.get_mut(&number)
            && let QueryKind::IdempotentChange { id, .. } = &mut query.kind
        {
            *id = Some(given);
            query.is_id_given = true;
        }
    }

    /// Removes a query, without an event. No request for it may be on its way.
    pub(crate) fn cancel(&mut self, number: QueryNumber) {
        self.queries.remove(&number);
    }

    /// Returns the id of the group that a query of `user` creates.
    pub(crate) fn created_by(&self, number: QueryNumber, user: &UserId) -> Option<ConversationId> {
        match &self.queries.get(&number)?.kind {
            QueryKind::IdempotentChange { id, change: IdempotentChange::Create(_) } => {
                Some(ConversationId::group(user, (*id)?))
            }
            _ => None,
        }
    }

    /// Returns the group that a query changes, and the change.
    pub(crate) fn change_of(&self, number: QueryNumber) -> Option<(ConversationId, GroupChange)> {
        match &self.queries.get(&number)?.kind {
            QueryKind::IdempotentChange { change: IdempotentChange::Change(group, change), .. } => {
                Some((*group, change.clone()))
            }
            QueryKind::Block(blocking) => Some((blocking.declined_group()?, GroupChange::Leave)),
            _ => None,
        }
    }

    /// Returns the conversation whose history a query reads, and the message of the outbox if it searches for one.
    pub(crate) fn history_of(&self, number: QueryNumber) -> Option<(Target, Option<InDoubt>)> {
        match &self.queries.get(&number)?.kind {
            QueryKind::History(read) => Some((read.with.clone(), None)),
            QueryKind::Plain(Request::ReadHistory(read)) => Some((read.with.clone(), None)),
            QueryKind::Lookup { send, .. } => Some((send.with.clone(), Some(send.clone()))),
            _ => None,
        }
    }

    /// Returns the group of a roster query, and the user after whom its current page begins.
    pub(crate) fn roster_of(&self, number: QueryNumber) -> Option<(ConversationId, Option<UserId>)> {
        match &self.queries.get(&number)?.kind {
            QueryKind::Roster { group, after, items, only_askers: false, .. } => {
                Some((*group, items.last().map(|item| &item.user).or(after.as_ref()).cloned()))
            }
            _ => None,
        }
    }

    /// Lets query `number` request its next page, because the application has processed the previous one.
    pub(crate) fn part_handled(&mut self, number: QueryNumber) {
        if let Some(query) = self.queries.get_mut(&number)
            && query.state == State::Held
        {
            query.state = State::Due;
        }
    }

    /// Lets the opening of a group leave, on the condition that the key log still ends with `last`.
    pub(crate) fn release_opening(&mut self, number: QueryNumber, last: KeyEventNumber) {
        if let Some(query) = self.queries.get_mut(&number)
            && let QueryKind::IdempotentChange { change: IdempotentChange::Change(_, change), .. } =
                &mut query.kind
        {
            *change = GroupChange::OpenAfter(last);
        }
        self.part_handled(number);
    }

    /// Records that another key event has come before an opening, and returns how often that has happened.
    pub(crate) fn count_overtaking(&mut self, number: QueryNumber) -> u32 {
        self.queries.get_mut(&number).map_or(0, |query| {
            query.overtakings = query.overtakings.saturating_add(1);
            query.overtakings
        })
    }

    /// Returns `true` if a query only reads, and is not to be repeated after a further refusal.
    pub(crate) fn is_last_attempt(&self, number: QueryNumber) -> bool {
        let Some(query) = self.queries.get(&number) else { return false }; // The query has ended.
        let is_read = match &query.kind {
            QueryKind::History(_)
            | QueryKind::Conversations { .. }
            | QueryKind::Roster { .. }
            | QueryKind::Receipts { .. } => true,
            QueryKind::Plain(request) => request.properties().access == Access::Read,
            // A search decides the fate of a message.
            QueryKind::IdempotentChange { .. } | QueryKind::Block(_) | QueryKind::Lookup { .. } => false,
        };
        is_read && self.read_attempts_max.is_some_and(|most| query.refusals.saturating_add(1) >= most)
    }

    pub(crate) fn refused_for_now(&mut self, number: QueryNumber, code: ErrorCode, retry: RetryDelay) {
        let Some(query) = self.queries.get_mut(&number) else { return defect("refused query is unknown") };
        query.state = State::At(retry.at(query.refusals));
        query.refusals = query.refusals.saturating_add(1);
        // The id is dated in the future, so the server has committed nothing. The next attempt gets a new id.
        if let QueryKind::IdempotentChange { id, .. } | QueryKind::Block(Blocking { id, .. }) =
            &mut query.kind
            && code == ErrorCode::IdInFuture
            && !query.is_id_given
        {
            *id = None;
        }
    }

    /// Ends a query that the server has refused for good. For a history search, returns a result with `Fate::Unknown`.
    /// For a query of the application, emits `QueryFailed` and returns `None`.
    pub(crate) fn refused(
        &mut self,
        number: QueryNumber,
        refusal: Refusal,
        outputs: &mut TurnOutputs,
    ) -> Option<SendLookupResult> {
        let query = self.queries.remove(&number)?;
        if let QueryKind::Lookup { send, .. } = query.kind {
            return Some(SendLookupResult { number: send.number, id: send.id, fate: Fate::Unknown });
        }
        outputs.event(ClientEvent::QueryFailed { query: number, refusal });
        None
    }

    fn insert(&mut self, kind: QueryKind) -> QueryNumber {
        let number = self.number();
        self.queries.insert(
            number,
            PendingQuery { kind, state: State::Due, refusals: 0, overtakings: 0, is_id_given: false },
        );
        number
    }
}
