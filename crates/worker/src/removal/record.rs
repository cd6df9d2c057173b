//! Commits the rows by which a vnode hides removed messages, and later purges them.

use iris_types::planted::{Bug, is_planted};
use iris_types::{Attributes, ConversationId, Timestamp, VnodeId};
use iris_vnode::{Event, StoredMessage};

use crate::context::Context;
use crate::log::commit::commit;
use crate::memory::vnodes::Vnodes;

/// Records what a message removes and when it expires. Every vnode that stores the message calls this, because it may
/// also have copies of the removed ones.
#[inline]
pub(crate) fn record_removals(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    (conversation, sent_at): (ConversationId, Timestamp),
    attributes: &Attributes,
) {
    if !attributes.removes.is_empty() || attributes.expires_at.is_some() {
        commit_rows(vnodes, cx, vnode, (conversation, sent_at), attributes);
    }
}

/// Does the same as [`record_removals`] for a message that `vnode` delivers.
#[inline]
pub(crate) fn record_delivered(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    message: &StoredMessage,
) {
    if is_planted(Bug::DeliveredRemovalIgnored) {
        return;
    }
    record_removals(vnodes, cx, vnode, (message.conversation, message.sent_at), message.body.attributes());
}

#[cold]
fn commit_rows(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    (conversation, sent_at): (ConversationId, Timestamp),
    attributes: &Attributes,
) {
    let Some(hosted) = vnodes.get(vnode) else {
        return cx.defect("a removal for a vnode that is not on this worker");
    };
    cx.removal.is_check_wanted |= hosted.purge_rows.is_crowded();
    let rows =
        hosted.purge_rows.rows_for(conversation, sent_at, attributes, cx.clocks.now, cx.clocks.settled());
    for row in rows {
        commit(vnodes, cx, vnode, Event::Purge { row, is_done: false }, None);
    }
}
