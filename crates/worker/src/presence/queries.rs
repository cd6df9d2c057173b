//! Pending queries for the presence of several users. A query is answered when the vnodes of all these users have
//! answered.

use std::collections::btree_map::Entry;

use iris_types::request::Answer;
use iris_types::{ErrorCode, Presence, PresenceState};
use iris_vnode::ChunkNumber;

use crate::context::Context;
use crate::ephemeral::PresenceQueryItem;
use crate::presence::state::PresenceQuery;

impl Context {
    /// Stores `state` as the presence of the user that `lookup` identifies in a one-time query. If it was the last one
    /// missing, answers the query.
    pub(super) fn answer_lookup(&mut self, lookup: PresenceQueryItem, state: PresenceState) {
        // The answer is late, and the query was refused.
        let Entry::Occupied(mut entry) = self.presence_queries.lookups.entry(lookup.number) else { return };
        let query = entry.get_mut();
        if let Some((_, answer)) = query.answers.get_mut(usize::from(lookup.place))
            && answer.replace(state).is_none()
        {
            query.missing = query.missing.saturating_sub(1);
        }
        if query.missing == 0 {
            let query = entry.remove();
            self.answer_query(query);
        }
    }

    /// Answers a query. A presence that has not arrived is unknown, and is given as `Hidden`.
    fn answer_query(&mut self, PresenceQuery { caller, answers, .. }: PresenceQuery) {
        let answers = answers
            .into_iter()
            .map(|(user, state)| Presence { user, state: state.unwrap_or(PresenceState::Hidden) });
        self.answer(&caller, Answer::Presence(answers.collect()), ChunkNumber::default());
    }

    /// Refuses presence queries for which not all answers have arrived in time. With several cells the query is
    /// answered without them, because a cut between cells may last.
    pub(super) fn refuse_late_queries(&mut self) {
        while let Some(query) = self.presence_queries.lookups.first_entry()
            && query.get().until <= self.mono
        {
            let query = query.remove();
            if self.config.cells.count() > 1 {
                self.answer_query(query);
            } else {
                self.refuse(&query.caller, ErrorCode::Unavailable, ChunkNumber::default());
            }
        }
    }
}
