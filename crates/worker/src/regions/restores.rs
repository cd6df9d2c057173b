//! The part of a running worker in the restore of a cell. [`crate::rejoin`] describes the whole.

use iris_types::planted::{Bug, is_planted};
use iris_types::request::SendMessage;
use iris_types::{
    BodyKind, Format, InboxItem, MembershipStatus, Position, QueuedOutcome, QueuedResult, UserId, VnodeId,
};
use iris_vnode::deliver::NewEntry;
use iris_vnode::events::CellEvent;
use iris_vnode::seen::Seen;
use iris_vnode::{ChunkNumber, Forward, StoredMessage};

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

/// Takes those users out of a forward that may be lost whose conversation lists are ahead of it, and gives them a gap
/// instead. A rejoin's corrections take the shortest way to a user, so they can overtake entries, which would put the lists
/// back. Returns `None` if no user is left.
#[cold]
pub(crate) fn without_overtaken(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    mut forward: Forward,
    chunk: ChunkNumber,
) -> Option<Forward> {
    let mut skip_if_overtaken = |user: &UserId, message: &StoredMessage, standing| {
        let overtaken = vnodes.slot_if_list_is_ahead(user, message, standing);
        overtaken.inspect(|slot| turn_into_gap(vnodes, cx, *slot, chunk)).is_some()
    };
    let is_empty = match &mut forward {
        Forward::Entry { to, item: InboxItem::Message(message), .. } => {
            skip_if_overtaken(to, message, MembershipStatus::Member)
        }
        Forward::Group { message, recipients } => {
            recipients.retain(|one| !skip_if_overtaken(&one.user, message, one.standing));
            recipients.is_empty()
        }
        _ => false,
    };
    (!is_empty).then_some(forward)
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
    /// Returns the slot of `user` if the list has a later message than `message`, which brings this `standing`. A correction
    /// has the seq of the last lost message, and only ever takes a membership away, so it is later than that message.
    fn slot_if_list_is_ahead(
        &self,
        user: &UserId,
        message: &StoredMessage,
        standing: MembershipStatus,
    ) -> Option<UserRef> {
        let slot = *self.user_index.get(user)?;
        let listed = self.users.get(slot)?.conversations.get(&message.conversation)?.listed?;
        ((listed.last, listed.standing.number()) > (message.seq, standing.number())).then_some(slot)
    }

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
