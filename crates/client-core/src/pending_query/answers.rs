//! Collects the pages of an answer, and makes the event that ends its query.

use iris_types::limits::GROUP_ROSTER_MAX;
use iris_types::request::Answer;
use iris_types::{ErrorCode, Flags, ReceiptPage, UserId};

use super::{IdempotentChange, PendingQueries, PendingQuery, QueryKind, SendLookupResult, State};
use crate::history::search_page;
use crate::turn_outputs::TurnOutputs;
use crate::{ClientEvent, HookQuery, QueryNumber};

impl PendingQueries {
    /// Processes an answer to a query, or one page of it, and emits the events for the application. Returns `Some` only
    /// if this answer finishes a history search for a message of the outbox.
    pub(crate) fn answered(
        &mut self,
        number: QueryNumber,
        answer: Answer,
        user: &UserId,
        outputs: &mut TurnOutputs,
    ) -> Option<SendLookupResult> {
        if let Answer::FileTicket(result) = answer {
            self.queries.remove(&number)?;
            outputs.event(ClientEvent::FileTicket { query: number, result });
            return None;
        }
        if let Answer::Hooks(result) = answer {
            if let QueryKind::IdempotentChange { change: IdempotentChange::Hooks(group, asked), .. } =
                self.queries.remove(&number)?.kind
            {
                let secret = if let HookQuery::Add(_, secret) = asked { Some(secret) } else { None };
                outputs.event(ClientEvent::Hooks { query: number, group, result, secret });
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
            (QueryKind::Conversations { limit, items, only_blocked, .. }, Answer::Conversations(page)) => {
                let more = page.more && !page.items.is_empty();
                let Some(more) = extend(items, page.items, *limit, more) else {
                    return AnswerStep::Next; // The list needs another page.
                };
                let mut items = std::mem::take(items);
                // An older server has given the whole list.
                items.retain(|item| !*only_blocked || item.flags.has(Flags::BLOCKED));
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
            (QueryKind::Block(blocking), answer) => {
                if blocking.answered(&answer) {
                    last(ClientEvent::Done { query })
                } else {
                    AnswerStep::Next
                }
            }
            (QueryKind::Plain(_), Answer::Devices(items)) => last(ClientEvent::Devices { query, items }),
            (QueryKind::Plain(_), Answer::Done) => last(ClientEvent::Done { query }),
            (QueryKind::Plain(_), Answer::Group(group)) => last(ClientEvent::Group { query, group }),
            (QueryKind::Plain(_), Answer::Settings(settings)) => {
                last(ClientEvent::Settings { query, settings })
            }
            (QueryKind::Plain(_), Answer::QuietHours(hours, at)) => {
                last(ClientEvent::QuietHours { query, hours, at })
            }
            (QueryKind::Plain(iris_types::request::Request::ReadPins(with)), Answer::Pins(pins)) => {
                last(ClientEvent::Pins { query, with: with.clone(), items: pins.items })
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
