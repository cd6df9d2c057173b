//! Reports deletions, the retention and its purges to the driver, which records them so that no restore undoes them.

use iris_types::hook::notice_author;
use iris_types::{ConversationId, Timestamp, UserId, VnodeId};
use iris_vnode::ChunkNumber;
use iris_vnode::account::Setting;
use iris_vnode::removal::RemovalTarget;
use iris_vnode::restored::Horizon;
use iris_vnode::revocation::{Revocation, Revoked};
use iris_vnode::settled::SettledTime;

use crate::answers::after_commit;
use crate::context::Context;
use crate::memory::vnodes::Vnodes;
use crate::output::Output;
use crate::tasks::Effect;

/// Reports the messages that a deletion by `sender` in the open chunk removes.
#[cold]
pub(crate) fn report_deletions(
    cx: &mut Context,
    conversation: ConversationId,
    sender: &UserId,
    targets: &[RemovalTarget],
) {
    for target in targets {
        let (message, author) = target.deleted(conversation, sender);
        report(cx, author, Revoked::Message(message), cx.log.open_chunk_number());
    }
}

/// Reports that the retention has purged the messages of `vnode` from `before` this time, when it was `now`.
pub(crate) fn report_horizon(
    vnodes: &Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    before: Timestamp,
    now: SettledTime,
) {
    if let Some(hosted) = vnodes.get(vnode) {
        let revoked = Revoked::Purged(Horizon { vnode, epoch: hosted.epoch, before });
        cx.push_output(Output::Revoked(Revocation { user: notice_author(), at: now.get(), revoked }));
    }
}

/// Reports that `vnode` has the retention `days` once `chunk` is committed.
pub(crate) fn report_retention(
    vnodes: &Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    days: Option<u32>,
    chunk: ChunkNumber,
) {
    if let Some(epoch) = vnodes.get(vnode).map(|hosted| hosted.epoch) {
        let number = cx.removal.reported_retention.map_or(0, |(_, number)| number + 1);
        cx.removal.reported_retention = Some((epoch, number));
        report(cx, notice_author(), Revoked::Retention { days, epoch, number }, chunk);
    }
}

/// Reports the retention among the `settings` that a new owner of `vnode` reads. A restore may have changed it, or the report
/// of the last change may be lost.
pub(crate) fn report_found_retention(
    vnodes: &Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    settings: &[Setting],
) {
    let Some(epoch) = vnodes.get(vnode).map(|hosted| hosted.epoch) else { return }; // The next owner reports it.
    let days = settings.iter().find_map(Setting::retention).flatten();
    let is_reported = cx.removal.reported_retention.is_some_and(|(reported, _)| reported == epoch);
    if !is_reported {
        report_retention(vnodes, cx, vnode, days, ChunkNumber::default());
    }
}

/// Reports a record about `user` once `chunk` is committed.
pub(crate) fn report(cx: &mut Context, user: UserId, revoked: Revoked, chunk: ChunkNumber) {
    let at = cx.clocks.settled().get();
    after_commit(cx, chunk, Effect::Revoked(Box::new(Revocation { user, at, revoked })));
}
