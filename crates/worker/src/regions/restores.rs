//! The part of a running worker in the restore of a cell. [`crate::rejoin`] describes the whole.

use iris_types::planted::{Bug, is_planted};
use iris_types::request::SendMessage;
use iris_types::{BodyKind, Format, InboxItem, Position, QueuedOutcome, QueuedResult, VnodeId};
use iris_vnode::deliver::NewEntry;
use iris_vnode::events::CellEvent;
use iris_vnode::seen::Seen;
use iris_vnode::{ChunkNumber, Forward};

use crate::context::Context;
use crate::delivery::inbox::{DeliveredEntry, push_entry};
use crate::delivery::parked::skip_offset;
use crate::log::commit::commit;
use crate::memory::refs::UserRef;
use crate::memory::vnodes::Vnodes;
use crate::output::StopReason;
use crate::regions::cells::state::TwinStream;
use crate::rejoin::RestoreMark;

/// Takes the mark of the cell's register, and stops the worker if one of its vnodes has an earlier one. The driver repeats
/// the mark, so a claim that is under way now is noticed later.
pub(crate) fn follow_mark(vnodes: &Vnodes, cx: &mut Context, mark: RestoreMark) {
    cx.regions.mark.merge(mark);
    if cx.lifecycle.is_serving() && vnodes.walk().any(|hosted| hosted.restores.mark.round < mark.round) {
        cx.stop(StopReason::Rejoin);
    }
}

/// Records the message in a forward of `stream`, in the chunk that applies the forward.
pub(crate) fn record_seen(
    vnodes: &Vnodes,
    cx: &mut Context,
    stream: TwinStream,
    forward: &Forward,
    is_passed_on: bool,
) {
    if cx.format >= Format::REJOINS {
        for seen in Seen::in_forward(forward, stream.from, is_passed_on) {
            commit(vnodes, cx, stream.vnode, CellEvent::Seen(seen).into(), None);
        }
    }
}

/// Returns `true` if the queued message at `position` of `stream` was encrypted before this cell was restored. It may name
/// a lost key event, whose number belongs to another one by now. Its device sends it again, because it gets no result.
pub(crate) fn is_outdated(
    vnodes: &Vnodes,
    stream: TwinStream,
    position: Position,
    send: &SendMessage,
) -> bool {
    let last = vnodes.get(stream.vnode).and_then(|hosted| hosted.restores.queued_before.get(&stream.from));
    send.body.kind() == BodyKind::ENCRYPTED && last.is_some_and(|last| position <= *last)
}

/// Returns `true` if a forward for users of `vnode` tells of a message that a restored cell may have lost.
#[inline]
pub(crate) fn may_be_lost(vnodes: &Vnodes, vnode: VnodeId, forward: &Forward) -> bool {
    vnodes.get(vnode).map(|hosted| hosted.restores.mark).is_some_and(|mark| match forward {
        // A later result answers a repeated request. After a gap in its place, the device would ask again for ever.
        Forward::Entry {
            item: InboxItem::Queued(QueuedResult { outcome: QueuedOutcome::Sent { sent_at, .. }, at, .. }),
            ..
        } => *sent_at < mark.lost_before && *at <= mark.marked_at,
        forward => forward.message().is_some_and(|message| message.sent_at < mark.lost_before),
    })
}

/// Hides the newest entry of the user in `slot` in a gap. Devices then read the history, which has the message unless it is
/// lost.
#[cold]
pub(crate) fn turn_into_gap(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, chunk: ChunkNumber) {
    let user = vnodes.users.get(slot).map(|user| user.user.clone());
    let has_skipped = user.is_some_and(|user| skip_offset(vnodes, cx, &user, chunk));
    let Some((_, state)) = vnodes.loaded_user(slot).filter(|_| has_skipped) else {
        return cx.defect("a gap in an inbox that is not loaded");
    };
    push_entry(cx, DeliveredEntry { slot, entry: NewEntry::Offset(state.last) }, None, chunk);
}

impl Vnodes {
    /// Returns the era of the inboxes in `vnode`. It is 0 unless a cell was ever restored.
    pub(crate) fn era_of(&self, vnode: VnodeId) -> u16 {
        let hosted = self.get(vnode).filter(|_| !is_planted(Bug::EraNotBegun));
        hosted.map_or(0, |hosted| hosted.restores.mark.era)
    }

    /// Returns `true` if a cell was ever restored. The cells may then disagree about past moves of the users in `vnode`.
    pub(crate) fn has_seen_a_restore(&self, vnode: VnodeId) -> bool {
        self.get(vnode).is_some_and(|hosted| hosted.restores.mark.era > 0)
    }
}
