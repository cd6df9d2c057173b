//! Pending queries for the presence of several users. A query is answered when the vnodes of all these users have
//! answered.

use std::collections::btree_map::Entry;

use iris_types::request::Answer;
use iris_types::{ErrorCode, Presence, PresenceState};
use iris_vnode::ChunkNumber;

use crate::answers::{answer_caller, refuse};
use crate::context::Context;
use crate::ephemeral::PresenceQueryItem;
use crate::presence::state::PresenceQuery;

/// Stores `state` as the presence of the user that `lookup` identifies in a one-time query. If it was the last one
/// missing, answers the query.
pub(super) fn answer_lookup(cx: &mut Context, lookup: PresenceQueryItem, state: PresenceState) {
    // The answer is late, and the query was refused.
    let Entry::Occupied(mut entry) = cx.presence_queries.lookups.entry(lookup.number) else { return };
    let query = entry.get_mut();
    if let Some((_, answer)) = query.answers.get_mut(usize::from(lookup.place))
        && answer.replace(state).is_none()
    {
        query.missing = query.missing.saturating_sub(1);
    }
    if query.missing == 0 {
        let query = entry.remove();
        answer_query(cx, query);
    }
}

/// Answers a query. A presence that has not arrived is unknown, and is given as `Hidden`.
fn answer_query(cx: &mut Context, PresenceQuery { caller, answers, .. }: PresenceQuery) {
    let answers = answers
        .into_iter()
        .map(|(user, state)| Presence { user, state: state.unwrap_or(PresenceState::Hidden) });
    answer_caller(cx, &caller, Answer::Presence(answers.collect()), ChunkNumber::default());
}

/// Refuses presence queries for which not all answers have arrived in time. With several cells the query is
/// answered without them, because a cut between cells may last.
pub(super) fn refuse_late_queries(cx: &mut Context) {
    while let Some(query) = cx.presence_queries.lookups.first_entry()
        && query.get().until <= cx.clocks.mono
    {
        let query = query.remove();
        if cx.config.cells.count() > 1 {
            answer_query(cx, query);
        } else {
            refuse(cx, &query.caller, ErrorCode::Unavailable, ChunkNumber::default());
        }
    }
}
