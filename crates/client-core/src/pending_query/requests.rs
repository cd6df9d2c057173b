//! Makes the request for the next attempt or page of a query.

use iris_types::hook::ChangeHook;
use iris_types::limits::{GROUP_ROSTER_MAX, PAGE_ITEMS_MAX};
use iris_types::request::{HistoryFrom, ListConversations, ReadHistory, ReadReceipts, ReadRoster, Request};
use iris_types::{ChangeGroup, ConversationId, CreateGroup, MessageId, ReceiptPage};

use super::{Blocking, IdempotentChange, QueryKind};
use crate::history_read::HistoryRead;
use crate::{HookQuery, NewGroup, Query};

impl QueryKind {
    /// Returns `None` for a query about encryption, which is not a request to the server.
    pub(super) fn of(query: Query) -> Option<Self> {
        let all = |limit: Option<std::num::NonZeroU64>| limit.map_or(u64::MAX, std::num::NonZeroU64::get);
        Some(match query {
            Query::History(query) => Self::History(Box::new(HistoryRead::new(query))),
            Query::Conversations(query) => Self::Conversations {
                after: query.after,
                limit: all(query.limit),
                items: Vec::new(),
                only_blocked: false,
            },
            Query::Blocked => {
                Self::Conversations { after: None, limit: u64::MAX, items: Vec::new(), only_blocked: true }
            }
            Query::Roster(query) => Self::Roster {
                group: query.group,
                after: query.after,
                limit: all(query.limit).min(GROUP_ROSTER_MAX as u64),
                items: Vec::new(),
                only_askers: false,
            },
            Query::Askers(group) => Self::Roster {
                group,
                after: None,
                limit: GROUP_ROSTER_MAX as u64,
                items: Vec::new(),
                only_askers: true,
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
            Query::Request(Request::BlockUser(block)) if block.on => Self::Block(Blocking::new(block.user)),
            Query::Request(request) => Self::Plain(request),
            Query::Encryption(_) => return None,
        })
    }

    pub(super) fn request(
        &mut self,
        has_format_3: bool,
        new_message_id: &mut impl FnMut() -> MessageId,
    ) -> Request {
        match self {
            Self::History(read) => Request::ReadHistory(read.request()),
            Self::Conversations { after, limit, items, only_blocked } => {
                let after = items.last().map(|item| item.conversation).or(*after);
                let limit = page_limit(*limit, items.len());
                let page = ListConversations { after, limit };
                if *only_blocked && has_format_3 {
                    Request::ListBlocked(page)
                } else {
                    Request::ListConversations(page)
                }
            }
            Self::Roster { group, after, limit, items, only_askers } => {
                let after = items.last().map(|item| item.user.clone()).or_else(|| after.clone());
                let limit = page_limit(*limit, items.len());
                let page = ReadRoster { group: *group, after, limit };
                if *only_askers { Request::ListAskers(page) } else { Request::ReadRoster(page) }
            }
            Self::Receipts { target, seq, page } => {
                let after = page.recipients.last().map(|(user, _)| user.clone());
                let limit = page_limit(u64::MAX, 0);
                Request::ReadReceipts(ReadReceipts { target: target.clone(), seq: *seq, after, limit })
            }
            Self::Plain(request) => request.clone(),
            Self::Block(blocking) => blocking.request(new_message_id),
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
                    IdempotentChange::Hooks(group, query) => hook_request(id, *group, query),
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

fn hook_request(id: MessageId, group: ConversationId, query: &HookQuery) -> Request {
    let (name, hash) = match query {
        HookQuery::List => return Request::ListHooks { group },
        HookQuery::Add(name, secret) => (name.clone(), Some(secret.hash())),
        HookQuery::Remove(name) => (name.clone(), None),
    };
    Request::ChangeHook(ChangeHook { id, group, name, hash })
}

/// Returns the number of items to request with the next page, if `taken` of `limit` items were received.
fn page_limit(limit: u64, taken: usize) -> u16 {
    limit.saturating_sub(taken as u64).clamp(1, PAGE_ITEMS_MAX as u64) as u16
}
