//! Passes the pages of a history query to the application, one at a time.

use iris_types::request::HistoryPage;
use iris_types::{ConversationId, Timestamp, UserId};

use super::{PendingQueries, QueryKind, State};
use crate::history_read::HistoryRead;
use crate::turn_outputs::TurnOutputs;
use crate::{ClientEvent, QueryNumber};

impl PendingQueries {
    /// Returns the state of a history query of the application, `None` for other queries.
    pub(crate) fn history_read(&self, number: QueryNumber) -> Option<&HistoryRead> {
        match &self.queries.get(&number)?.kind {
            QueryKind::History(read) => Some(read.as_ref()),
            _ => None,
        }
    }

    /// Processes a page. The next one is requested once the application has processed the messages of this one.
    pub(crate) fn history_answered(
        &mut self,
        query: QueryNumber,
        page: HistoryPage,
        may_have_edits: bool,
        now: Timestamp,
        outputs: &mut TurnOutputs,
    ) {
        let Some(pending) = self.queries.get_mut(&query) else { return }; // The query has ended.
        let QueryKind::History(read) = &mut pending.kind else { return }; // The caller has checked the kind.
        let conversation = page.conversation;
        let step = read.take(page, may_have_edits, now);
        let with = read.with.clone();
        pending.refusals = 0;
        pending.state = if step.entries.is_empty() { State::Due } else { State::Held };
        if !step.entries.is_empty() {
            outputs.event(ClientEvent::HistoryPage {
                query,
                conversation,
                with: with.clone(),
                entries: step.entries,
            });
        }
        if let Some(more) = step.ended {
            outputs.event(ClientEvent::HistoryEnd { query, with: with.clone(), count: read.count, more });
            self.edits.keep(with, std::mem::take(&mut read.edits));
            self.queries.remove(&query);
        }
    }

    /// Forgets the edits that history queries have found in a conversation, or in all, because they may be deleted or incomplete.
    pub(crate) fn forget_edits(&mut self, only: Option<ConversationId>, me: &UserId) {
        self.edits.retain(|with| only.is_some_and(|only| with.conversation(me) != only));
    }
}
