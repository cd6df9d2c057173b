//! Queries that are not answered completely. Each is sent again after a reconnect, and reads its answer page by page.

mod history;

use std::collections::BTreeMap;

use iris_types::hook::ChangeHook;
use iris_types::keys::{KeyAnswer, KeyRequest};
use iris_types::limits::{GROUP_ROSTER_MAX, PAGE_ITEMS_MAX, QUERIES_MAX};
use iris_types::request::{
    Answer, HistoryFrom, ListConversations, ReadHistory, ReadReceipts, ReadRoster, Request,
};
use iris_types::{
    ChangeGroup, ConversationId, ConversationSummary, CreateGroup, ErrorCode, GroupChange, MessageId,
    Monotonic, ReceiptPage, Refusal, RosterItem, Seq, Target, UserId,
};

use crate::backoff::RetryDelay;
use crate::defect::defect;
use crate::history::search_page;
use crate::history_read::{Edits, HistoryRead};
use crate::outbox::InDoubt;
use crate::turn_outputs::TurnOutputs;
use crate::{
    ClientEvent, HookQuery, MessageNumber, NewGroup, Notice, Outcome, Output, Query, QueryError, QueryNumber,
};

/// All queries that are not answered completely.
#[derive(Debug, Default)]
pub(crate) struct PendingQueries {
    queries: BTreeMap<QueryNumber, PendingQuery>,
    last: QueryNumber,
    /// The edits that the last history query has found, for the next one of the same conversation.
    edits: Option<(Target, Edits)>,
}

#[derive(Debug)]
struct PendingQuery {
    kind: QueryKind,
    state: State,
    refusals: u32,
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
    },
    Roster {
        group: ConversationId,
        after: Option<UserId>,
        limit: u64,
        items: Vec<RosterItem>,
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
            && let Some((_, edits)) = self.edits.take_if(|(with, _)| *with == read.with)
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
    /// id for a creation or change of a group that has none yet.
    pub(crate) fn due(
        &mut self,
        now: Monotonic,
        mut new_message_id: impl FnMut() -> MessageId,
    ) -> Vec<(QueryNumber, Request)> {
        let mut due = Vec::new();
        for (number, query) in &mut self.queries {
            if matches!(query.state, State::At(at) if at <= now) || query.state == State::Due {
                query.state = State::InFlight;
                due.push((*number, query.kind.request(&mut new_message_id)));
            }
        }
        due
    }

    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        let time = |query: &PendingQuery| if let State::At(at) = query.state { Some(at) } else { None };
        self.queries.values().filter_map(time).min()
    }

    /// Keeps a new query from the server until [`Self::part_handled`].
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
            QueryKind::Roster { group, after, items, .. } => {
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

    pub(crate) fn refused_for_now(&mut self, number: QueryNumber, code: ErrorCode, retry: RetryDelay) {
        let Some(query) = self.queries.get_mut(&number) else { return defect("refused query is unknown") };
        query.state = State::At(retry.at(query.refusals));
        query.refusals = query.refusals.saturating_add(1);
        // The id is dated in the future, so the server has committed nothing. The next attempt gets a new id.
        if let QueryKind::IdempotentChange { id, .. } = &mut query.kind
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

    /// Processes an answer to a query, or one page of it, and emits the events for the application. Returns `Some` only
    /// if this answer finishes a history search for a message of the outbox.
    pub(crate) fn answered(
        &mut self,
        number: QueryNumber,
        answer: Answer,
        user: &UserId,
        outputs: &mut TurnOutputs,
    ) -> Option<SendLookupResult> {
        if let Answer::Keys(KeyAnswer::File(result)) = answer {
            self.queries.remove(&number)?;
            outputs.push(Output::Notice(Notice::FileTicket { query: number, result }));
            return None;
        }
        if let Answer::Keys(KeyAnswer::Hooks(result)) = answer {
            if let QueryKind::IdempotentChange { change: IdempotentChange::Hooks(group, asked), .. } =
                self.queries.remove(&number)?.kind
            {
                let secret = if let HookQuery::Add(_, secret) = asked { Some(secret) } else { None };
                outputs.push(Output::Notice(Notice::hooks(number, group, result, secret)));
            }
            return None;
        }
        let query = self.queries.get_mut(&number)?;
        query.refusals = 0;
        query.state = State::Due;
        let (found, is_over) = match query.take(number, answer, user) {
            AnswerStep::Next => (None, false),
            AnswerStep::LookedUp(found) => (Some(found), true),
            AnswerStep::Last(end) => {
                outputs.event(end);
                (None, true)
            }
        };
        if is_over {
            self.queries.remove(&number);
        }
        found
    }

    fn insert(&mut self, kind: QueryKind) -> QueryNumber {
        let number = self.number();
        self.queries
            .insert(number, PendingQuery { kind, state: State::Due, refusals: 0, is_id_given: false });
        number
    }
}

/// Next step after a page of an answer.
#[allow(clippy::large_enum_variant, reason = "the value is never stored")]
enum AnswerStep {
    /// Request the next page immediately.
    Next,
    /// The query is answered with this event.
    Last(ClientEvent),
    /// The history search for a message of the outbox is finished, with this result.
    LookedUp(SendLookupResult),
}

impl PendingQuery {
    fn take(&mut self, query: QueryNumber, answer: Answer, user: &UserId) -> AnswerStep {
        let last = AnswerStep::Last;
        match (&mut self.kind, answer) {
            (QueryKind::Lookup { send, before }, Answer::HistoryPage(page)) => {
                search_page(send, before, &page, user).map_or(AnswerStep::Next, AnswerStep::LookedUp)
            }
            (QueryKind::Conversations { limit, items, .. }, Answer::Conversations(page)) => {
                let more = page.more && !page.items.is_empty();
                let Some(more) = extend(items, page.items, *limit, more) else {
                    return AnswerStep::Next; // The list needs another page.
                };
                let items = std::mem::take(items);
                let next = items.last().map(|item| item.conversation).filter(|_| more);
                last(ClientEvent::Conversations { query, items, next })
            }
            (QueryKind::Roster { group, limit, items, .. }, Answer::Roster(page)) => {
                let more = page.more && !page.items.is_empty();
                let Some(more) = extend(items, page.items, *limit, more) else {
                    return AnswerStep::Next; // The list needs another page.
                };
                let items = std::mem::take(items);
                let next = items.last().map(|item| item.user.clone()).filter(|_| more);
                last(ClientEvent::Roster { query, group: *group, items, next })
            }
            (QueryKind::Receipts { target, seq, page }, Answer::Receipts(next)) => {
                let more = next.more && !next.recipients.is_empty();
                let by = std::mem::take(&mut page.recipients);
                *page = ReceiptPage { recipients: by, ..next.clone() };
                let Some(more) = extend(&mut page.recipients, next.recipients, GROUP_ROSTER_MAX as u64, more)
                else {
                    return AnswerStep::Next; // The list needs another page.
                };
                let receipts =
                    ReceiptPage { recipients: std::mem::take(&mut page.recipients), more, ..*page };
                last(ClientEvent::Receipts { query, target: target.clone(), seq: *seq, receipts })
            }
            (QueryKind::Plain(_), Answer::Devices(items)) => last(ClientEvent::Devices { query, items }),
            (QueryKind::Plain(_), Answer::Done) => last(ClientEvent::Done { query }),
            (QueryKind::Plain(_), Answer::Group(group)) => last(ClientEvent::Group { query, group }),
            (QueryKind::Plain(_), Answer::Settings(settings)) => {
                last(ClientEvent::Settings { query, settings })
            }
            (QueryKind::Plain(_), Answer::Presence(items)) => last(ClientEvent::Presences { query, items }),
            (QueryKind::IdempotentChange { change: IdempotentChange::Create(_), .. }, Answer::Sent(sent)) => {
                last(ClientEvent::GroupCreated { query, group: sent.conversation })
            }
            (
                QueryKind::IdempotentChange { change: IdempotentChange::Change(group, _), .. },
                Answer::Sent(sent),
            ) => last(ClientEvent::GroupChanged { query, group: *group, seq: Some(sent.seq) }),
            (
                QueryKind::IdempotentChange { change: IdempotentChange::Change(group, _), .. },
                Answer::Done,
            ) => last(ClientEvent::GroupChanged { query, group: *group, seq: None }),
            // The connection only reports answers that fit the request, so this is not reached.
            (_, _) => last(ClientEvent::QueryFailed { query, refusal: ErrorCode::BadFrame.into() }),
        }
    }
}

/// Appends a page to `items`, up to `limit` items. `more` is `true` if the server has further pages. Returns `None` if
/// another page has to be requested, otherwise `Some(true)` if the server has items beyond `limit`, or `Some(false)`.
fn extend<T>(items: &mut Vec<T>, page: Vec<T>, limit: u64, more: bool) -> Option<bool> {
    items.extend(page);
    let count = items.len() as u64;
    if count < limit && more {
        return None;
    }
    items.truncate(limit.try_into().unwrap_or(usize::MAX));
    Some(more || count > limit)
}

impl QueryKind {
    /// Returns `None` for a query about encryption, which is not a request to the server.
    fn of(query: Query) -> Option<Self> {
        let all = |limit: Option<std::num::NonZeroU64>| limit.map_or(u64::MAX, std::num::NonZeroU64::get);
        Some(match query {
            Query::History(query) => Self::History(Box::new(HistoryRead::new(query))),
            Query::Conversations(query) => {
                Self::Conversations { after: query.after, limit: all(query.limit), items: Vec::new() }
            }
            Query::Roster(query) => Self::Roster {
                group: query.group,
                after: query.after,
                limit: all(query.limit).min(GROUP_ROSTER_MAX as u64),
                items: Vec::new(),
            },
            Query::Receipts { target, seq } => {
                let page =
                    ReceiptPage { delivered: 0, read: 0, members: 0, recipients: Vec::new(), more: false };
                Self::Receipts { target, seq, page }
            }
            Query::CreateGroup(group) => {
                Self::IdempotentChange { id: None, change: IdempotentChange::Create(group) }
            }
            Query::ChangeGroup { group, change } => {
                Self::IdempotentChange { id: None, change: IdempotentChange::Change(group, change) }
            }
            Query::Request(request) => Self::Plain(request),
            Query::Encryption(_) => return None,
        })
    }

    fn request(&mut self, new_message_id: &mut impl FnMut() -> MessageId) -> Request {
        match self {
            Self::History(read) => Request::ReadHistory(read.request()),
            Self::Conversations { after, limit, items } => {
                let after = items.last().map(|item| item.conversation).or(*after);
                let limit = page_limit(*limit, items.len());
                Request::ListConversations(ListConversations { after, limit })
            }
            Self::Roster { group, after, limit, items } => {
                let after = items.last().map(|item| item.user.clone()).or_else(|| after.clone());
                let limit = page_limit(*limit, items.len());
                Request::ReadRoster(ReadRoster { group: *group, after, limit })
            }
            Self::Receipts { target, seq, page } => {
                let after = page.recipients.last().map(|(user, _)| user.clone());
                let limit = page_limit(u64::MAX, 0);
                Request::ReadReceipts(ReadReceipts { target: target.clone(), seq: *seq, after, limit })
            }
            Self::Plain(request) => request.clone(),
            Self::IdempotentChange { id, change } => {
                let id = *id.get_or_insert_with(new_message_id);
                match change {
                    IdempotentChange::Create(new) => {
                        let NewGroup { title, description, policy, members } = new.clone();
                        Request::CreateGroup(CreateGroup { id, title, description, policy, members })
                    }
                    IdempotentChange::Change(group, change) => {
                        Request::ChangeGroup(ChangeGroup { id, group: *group, change: change.clone() })
                    }
                    IdempotentChange::Hooks(group, query) => Request::Keys(hook_request(id, *group, query)),
                }
            }
            Self::Lookup { send, before } => {
                let from = before.map_or(HistoryFrom::Latest, HistoryFrom::Before);
                let limit = page_limit(u64::MAX, 0);
                Request::ReadHistory(ReadHistory { with: send.with.clone(), from, limit })
            }
        }
    }
}

fn hook_request(id: MessageId, group: ConversationId, query: &HookQuery) -> KeyRequest {
    let (name, hash) = match query {
        HookQuery::List => return KeyRequest::ListHooks { group },
        HookQuery::Add(name, secret) => (name.clone(), Some(secret.hash())),
        HookQuery::Remove(name) => (name.clone(), None),
    };
    KeyRequest::ChangeHook(ChangeHook { id, group, name, hash })
}

/// Returns the number of items to request with the next page, if `taken` of `limit` items were received.
fn page_limit(limit: u64, taken: usize) -> u16 {
    limit.saturating_sub(taken as u64).clamp(1, PAGE_ITEMS_MAX as u64) as u16
}
