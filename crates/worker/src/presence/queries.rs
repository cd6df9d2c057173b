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
        if query.missing > 0 {
            return;
        }
        let PresenceQuery { caller, answers, .. } = entry.remove();
        let answers = answers.into_iter().filter_map(|(user, state)| Some(Presence { user, state: state? }));
        self.answer(&caller, Answer::Presence(answers.collect()), ChunkNumber::default());
    }

    /// Refuses presence queries for which not all answers have arrived in time.
    pub(super) fn refuse_late_queries(&mut self) {
        while let Some(query) = self.presence_queries.lookups.first_entry()
            && query.get().until <= self.mono
        {
            let PresenceQuery { caller, .. } = query.remove();
            self.refuse(&caller, ErrorCode::Unavailable, ChunkNumber::default());
        }
    }
}
