//! Decides which history is fetched next: first what somebody waits for, then the rest in the background.

use iris_types::limits::{TIMELINE_BACKGROUND_PAUSE_MS, TIMELINE_FETCHES_MAX};
use iris_types::{ConversationId, Monotonic};

use super::api::TimelineNotice;
use super::chat::Hole;
use super::demand::{Demands, Recheck};
use super::fetch::{Fetch, Purpose, State};
use super::table::{Table, report};
use crate::{Outputs, TimelineEvent};

#[derive(Debug, Default)]
pub(super) struct Fetcher {
    pub(super) demands: Demands,
    pub(super) fetches: Vec<Fetch>,
    /// `true` if the application wants the device to have all history.
    pub(super) fetches_all: bool,
    /// Earliest time for the next page in the background.
    background_at: Monotonic,
}

impl Fetcher {
    /// Begins fetches for the demands, the latest first, and ends the demands that are met.
    pub(super) fn serve_demands(&mut self, table: &Table, is_synced: bool, outputs: &mut Outputs) {
        for at in (0..self.demands.all.len()).rev() {
            let demand = &self.demands.all[at];
            let conversation = demand.conversation;
            if self.fetches.len() >= TIMELINE_FETCHES_MAX {
                return;
            }
            if self.of(conversation).is_some() {
                continue;
            }
            let chat = table.chat(conversation, &demand.with);
            if !is_synced && chat.newest == 0 {
                // The inbox or the list of conversations has to come first: it brings the title and what is unread.
                continue;
            }
            let lacking =
                chat.hole().filter(|_| demand.lacks_history(&chat)).map(|hole| (hole, Purpose::Demand));
            let recheck = |it: Recheck| (Hole { first: it.first, before: Some(it.before) }, Purpose::Recheck);
            if let Some((hole, purpose)) = lacking.or(demand.need.recheck.map(recheck)) {
                self.fetches.push(Fetch::new(conversation, &chat, &table.head, hole, purpose));
                continue;
            }
            let demand = self.demands.all.remove(at);
            for query in demand.queries {
                report(TimelineNotice::Fetched { with: demand.with.clone(), conversation, left: 0 }, outputs);
                outputs.event_once_stored(TimelineEvent::Done { query });
            }
        }
    }

    /// Begins a fetch in the background if nothing else is being fetched. Returns the time at which that is due, if it is
    /// too early.
    pub(super) fn serve_background(&mut self, table: &mut Table, now: Monotonic) -> Option<Monotonic> {
        if !self.fetches_all || !table.may_have_holes || !self.fetches.is_empty() {
            return None;
        }
        if now < self.background_at {
            return Some(self.background_at);
        }
        // Each conversation gets its newest page first. Then the history grows backwards in all of them alike.
        let lacking =
            table.chats.iter().filter_map(|(conversation, chat)| Some((*conversation, chat, chat.hole()?)));
        let next =
            lacking.max_by_key(|(_, chat, _)| (chat.complete_since().is_none(), chat.complete_since()));
        let fetch = next.map(|(conversation, chat, hole)| {
            Fetch::new(conversation, chat, &table.head, hole, Purpose::Background)
        });
        table.may_have_holes = fetch.is_some();
        self.fetches.extend(fetch);
        None
    }

    pub(super) fn of(&self, conversation: ConversationId) -> Option<&Fetch> {
        self.fetches.iter().find(|fetch| fetch.conversation == conversation)
    }

    /// Ends the fetch of a conversation, whose result is stored, and tells those who wait for it.
    pub(super) fn finish(
        &mut self,
        conversation: ConversationId,
        table: &Table,
        now: Monotonic,
        outputs: &mut Outputs,
    ) {
        let Some(at) = self.fetches.iter().position(|fetch| fetch.conversation == conversation) else {
            return iris_client_base::defect("a stored fetch is unknown");
        };
        let fetch = self.fetches.remove(at);
        self.background_at = now.plus_millis(TIMELINE_BACKGROUND_PAUSE_MS);
        if fetch.base != table.head.base {
            return;
        }
        if fetch.purpose == Purpose::Recheck {
            return self.continue_recheck(&fetch);
        }
        let chat = table.chat(conversation, &fetch.with);
        report(
            TimelineNotice::Fetched { with: fetch.with.clone(), conversation, left: chat.left() },
            outputs,
        );
        let Some(demand) = self.demands.of(conversation) else { return }; // Nobody waits.
        if fetch.entries().iter().any(|entry| Some(entry.id) == demand.need.message) {
            demand.need.message = None;
        }
        for query in demand.queries.drain(..) {
            outputs.event_once_stored(match fetch.state {
                State::Refused(refusal) if chat.is_refused => TimelineEvent::QueryFailed { query, refusal },
                _ => TimelineEvent::Done { query },
            });
        }
    }

    fn continue_recheck(&mut self, fetch: &Fetch) {
        let is_fetched = |it: &Recheck| Some(it.before) == fetch.hole.before && it.epoch <= fetch.epoch;
        if let Some(demand) = self.demands.of(fetch.conversation)
            && let Some(recheck) = demand.need.recheck.filter(is_fetched)
        {
            let before =
                fetch.continues_at().map(|oldest| oldest.seq.0).filter(|oldest| *oldest > recheck.first);
            demand.need.recheck = before.map(|before| Recheck { before, ..recheck });
        }
    }
}
