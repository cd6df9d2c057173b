//! The history that somebody waits for: a page, a quote, a relation that is to be sent, or the application itself.

use iris_client_base::QueryNumber;
use iris_types::limits::{TIMELINE_DEMANDS_MAX, TIMELINE_RECHECK_MS};
use iris_types::{ConversationId, MessageId, Monotonic, Target};

use super::chat::Chat;

/// History that the device has to fetch for a reader.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Need {
    /// Everything from this `seq` on.
    pub(super) seq: Option<u64>,
    /// Everything back to the message with this id.
    pub(super) message: Option<MessageId>,
    pub(super) recheck: Option<Recheck>,
}

/// Stored messages that are fetched again, from `before` back to `first`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Recheck {
    pub(super) first: u64,
    /// The newest message that is the reason.
    pub(super) last: u64,
    pub(super) before: u64,
    pub(super) epoch: u64,
}

/// All needs of one conversation.
#[derive(Debug)]
pub(super) struct Demand {
    pub(super) conversation: ConversationId,
    pub(super) with: Target,
    pub(super) need: Need,
    /// Queries that wait for one more page.
    pub(super) queries: Vec<QueryNumber>,
}

#[derive(Debug, Default)]
pub(super) struct Demands {
    /// The latest is the last, and is served first.
    pub(super) all: Vec<Demand>,
    /// Recent rechecks with their times. A message can lack its key for good, and is not fetched for each look at it.
    rechecks: Vec<(ConversationId, Recheck, Monotonic)>,
}

impl Demand {
    /// Returns `true` if the demand needs history that the device lacks.
    pub(super) fn lacks_history(&self, chat: &Chat) -> bool {
        self.need.seq.is_some_and(|seq| chat.lacks_from(seq))
            || self.need.message.is_some_and(|id| chat.may_lack(id))
            || !self.queries.is_empty() && chat.hole().is_some()
    }
}

impl Demands {
    pub(super) fn add(
        &mut self,
        conversation: ConversationId,
        with: &Target,
        mut need: Need,
        now: Monotonic,
    ) {
        self.rechecks.retain(|(.., at)| now.millis_since(*at) < TIMELINE_RECHECK_MS);
        need.recheck = need.recheck.filter(|new| {
            let covers =
                |old: &Recheck| old.epoch == new.epoch && old.first <= new.first && new.last <= old.last;
            !self.rechecks.iter().any(|(of, old, _)| *of == conversation && covers(old))
        });
        if let Some(recheck) = need.recheck.filter(|_| self.rechecks.len() < TIMELINE_DEMANDS_MAX) {
            self.rechecks.push((conversation, recheck, now));
        }
        if need != Need::default() {
            self.merge(conversation, with, need, None);
        }
    }

    pub(super) fn add_query(&mut self, conversation: ConversationId, with: &Target, query: QueryNumber) {
        self.merge(conversation, with, Need::default(), Some(query));
    }

    pub(super) fn of(&mut self, conversation: ConversationId) -> Option<&mut Demand> {
        self.all.iter_mut().find(|demand| demand.conversation == conversation)
    }

    pub(super) fn query_count(&self) -> usize {
        self.all.iter().map(|demand| demand.queries.len()).sum()
    }

    /// Lets messages without keys be fetched again at once, because the device may have got keys. Returns `true` if
    /// there were any.
    pub(super) fn forget_rechecks(&mut self) -> bool {
        !std::mem::take(&mut self.rechecks).is_empty()
    }

    fn merge(&mut self, conversation: ConversationId, with: &Target, need: Need, query: Option<QueryNumber>) {
        let mut demand = match self.all.iter().position(|demand| demand.conversation == conversation) {
            Some(at) => self.all.remove(at),
            None => Demand { conversation, with: with.clone(), need, queries: Vec::new() },
        };
        demand.need.seq = demand.need.seq.into_iter().chain(need.seq).min();
        demand.need.message = demand.need.message.into_iter().chain(need.message).min();
        demand.need.recheck = need.recheck.or(demand.need.recheck);
        demand.queries.extend(query);
        if self.all.len() >= TIMELINE_DEMANDS_MAX
            && let Some(oldest) = self.all.iter().position(|demand| demand.queries.is_empty())
        {
            self.all.remove(oldest);
        }
        self.all.push(demand);
    }
}
