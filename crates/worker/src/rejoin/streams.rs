//! Joins the streams of the restored cell to those of its twins.

use iris_store::StoreError;
use iris_tables::Table;
use iris_types::{Position, Timestamp};
use iris_vnode::stream_ends::StreamProgress;
use iris_vnode::{Forward, rows};

use super::corrections::Corrections;
use super::others::Statuses;
use super::outcome::RejoinError;
use crate::repair::draft::malformed;

/// Lets each stream go on behind what its other end has, and appends the forwards of the corrections. `before` and `after`
/// are the states of the other cells before and after their rows were read.
pub(super) fn join(
    corrections: &mut Corrections<'_>,
    before: &Statuses,
    after: &Statuses,
) -> Result<(), RejoinError> {
    for ((cell, before), after) in before.iter().zip(after.values()) {
        let ends = before.ends.iter().zip(&after.ends);
        for (one, (before, theirs)) in corrections.draft.vnodes.values_mut().zip(ends) {
            let own = one.entry.stream_ends.get(cell.twin());
            // A cell that was restored itself may have gone on behind this one's positions meanwhile.
            if theirs.applied > before.applied.max(own.confirmed)
                || theirs.confirmed > before.confirmed.max(own.applied)
            {
                return Err(RejoinError::FormerCoreRuns(*cell));
            }
            let ends = &mut one.entry.stream_ends;
            ends.record(StreamProgress::Incoming { source: cell.twin(), applied: theirs.confirmed });
            let sent = theirs.applied;
            ends.record(StreamProgress::Outgoing { destination: cell.twin(), sent, confirmed: sent });
            one.entry.restores.queued_before.insert(*cell, theirs.sent);
        }
    }
    for (vnode, cell, forward) in std::mem::take(&mut corrections.forwards) {
        let destination = cell.twin();
        let end = corrections.draft.vnode(vnode)?.entry.stream_ends.get(destination);
        let sent = Position(end.sent.0.saturating_add(1));
        corrections.put(vnode, Table::Pending, &rows::forward_key(destination, sent), &forward.encode())?;
        let progress = StreamProgress::Outgoing { destination, sent, confirmed: end.confirmed };
        corrections.draft.vnodes.entry(vnode).and_modify(|one| one.entry.stream_ends.record(progress));
    }
    Ok(())
}

/// Returns the time before which all messages were sent that are on their way in the backup. Their users may have got them
/// since and moved on, so that the entries would be passed on a second time.
pub(super) fn end_of_repeats(corrections: &Corrections<'_>) -> Result<Timestamp, StoreError> {
    let mut end = Timestamp(0);
    for vnode in corrections.draft.vnodes.keys() {
        for (key, value) in corrections.draft.rows(*vnode, Table::Pending)? {
            if rows::split_forward_key(&key).is_some() {
                let forward = match Forward::decode(value).map_err(malformed)? {
                    Forward::PassedOn(forward) => *forward,
                    forward => forward,
                };
                end = end.max(forward.message().map_or(end, |message| message.sent_at.plus_millis(1)));
            }
        }
    }
    Ok(end)
}
