//! Send quotas, which limit the rate of a user's messages over all devices and conversations. The worker that owns the
//! user keeps the quota. A worker that owns a conversation but not the author of a message asks the author's worker for
//! permits in advance.

use std::collections::BTreeSet;

use iris_server_limits::{SEND_QUOTA_AHEAD, SEND_QUOTA_UNIT_BYTES};
use iris_types::{ErrorCode, Refusal, UserId, VnodeId};

use crate::context::Context;
use crate::ephemeral::Ephemeral;
use crate::memory::refs::{ConversationKey, UserRef};
use crate::memory::vnodes::Vnodes;
use crate::routing::{send_ephemeral, send_ephemeral_to};
use crate::tasks::Task;

/// Greatest number of other workers' users for whom this worker keeps permits. At the limit, it forgets all such users
/// who have no message waiting for a permit. Their unused permits are lost, so these users may send fewer messages for
/// a short time.
const LEASES_MAX: usize = iris_server_limits::SEND_QUOTA_GRANTS_MAX;

/// Result of checking a user's send quota for one message.
pub(crate) enum QuotaDecision {
    Granted,
    /// The author belongs to another worker, which was asked how many messages the author may send. The message waits
    /// for the answer.
    Waiting,
    Refused(Refusal),
}

/// Checks if the send quota of `user` allows one more message. If another worker has to be asked first, returns
/// `Waiting`, and the conversation `key` is resumed when the answer arrives. The quota is not reduced until
/// [`consume_quota`] is called. `slot` is the user in memory, if there.
pub(crate) fn permit(
    vnodes: &Vnodes,
    cx: &mut Context,
    user: &UserId,
    slot: Option<UserRef>,
    key: ConversationKey,
) -> QuotaDecision {
    let cached = slot.and_then(|slot| vnodes.users.get(slot));
    let home = cached.map_or_else(|| cx.config.vnodes.of_user(user), |state| state.vnode);
    if vnodes.get(home).is_none() {
        return remote_permit(cx, user, home, key);
    }
    let mono = cx.clocks.mono;
    // If `waits_for_recipient` is `false`, the author may not be in memory, and then no quota applies.
    let Some(state) = cached else { return QuotaDecision::Granted };
    let retry_after_ms = state.send_quota.retry_after_ms(state.send_rate(&cx.config.limits), mono);
    if retry_after_ms == 0 {
        return QuotaDecision::Granted;
    }
    cx.statistics.rate_limited += 1;
    QuotaDecision::Refused(Refusal::after(ErrorCode::RateLimited, retry_after_ms))
}

/// Subtracts a message from the quota of `user`. `bytes` is the size of its body times the number of recipients. A
/// large message counts as several, and may overdraw the quota: then the user's next message is refused until it has
/// refilled.
pub(crate) fn consume_quota(vnodes: &mut Vnodes, cx: &mut Context, user: &UserId, bytes: usize) {
    let slot = vnodes.user_index.get(user).copied();
    consume_quota_in(vnodes, cx, user, slot, bytes);
}

/// Does the same as [`consume_quota`] for a caller that has found the user in memory at `slot`, or has not.
pub(crate) fn consume_quota_in(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    user: &UserId,
    slot: Option<UserRef>,
    bytes: usize,
) {
    let count = u32::try_from(bytes.div_ceil(SEND_QUOTA_UNIT_BYTES).max(1)).unwrap_or(u32::MAX);
    let mono = cx.clocks.mono;
    if let Some(state) = slot.and_then(|slot| vnodes.users.get_mut(slot)) {
        let rate = state.send_rate(&cx.config.limits);
        state.send_quota.overdraw(count, rate, mono);
    } else if let Some(lease) = cx.admission.send_quotas.leases.get_mut(user) {
        lease.owed += count.saturating_sub(lease.left.max(1));
        lease.left = lease.left.saturating_sub(count);
    }
}

/// Takes a batch of permits from the send quota of the user in `slot`, and sends them to the worker `reply_to`. If the
/// quota is used up, tells that worker how long the user has to wait.
pub(crate) fn grant_permits(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    reply_to: crate::config::WorkerIndex,
) {
    let mono = cx.clocks.mono;
    let Some(state) = vnodes.users.get_mut(slot) else {
        return cx.defect("permits of a user who is not in memory");
    };
    let user = state.user.clone();
    let rate = state.send_rate(&cx.config.limits);
    let granted = state.send_quota.take(SEND_QUOTA_AHEAD, rate, mono);
    let retry_after_ms = if granted > 0 { 0 } else { state.send_quota.retry_after_ms(rate, mono) };
    send_ephemeral_to(cx, reply_to, Ephemeral::Permits { user, granted, retry_after_ms });
}

/// Handles the answer to a request for permits: adds `granted` permits for `user`, and resumes the conversations that
/// waited for them. If none were granted, the user's messages are refused for `retry_after_ms` milliseconds.
pub(crate) fn permits_granted(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    user: &UserId,
    granted: u32,
    retry_after_ms: u32,
) {
    let mono = cx.clocks.mono;
    // The worker has restarted, or nobody waited and the permits were dropped.
    let Some(lease) = cx.admission.send_quotas.leases.get_mut(user) else { return };
    lease.asked = None;
    lease.left += granted.saturating_sub(lease.owed);
    lease.owed = lease.owed.saturating_sub(granted);
    lease.refused_until = mono.plus_millis(u64::from(retry_after_ms));
    for key in std::mem::take(&mut lease.waiting) {
        if let Some(slot) = vnodes.conversation_index.get(&key).copied() {
            cx.tasks.push_back(Task::RunCommands(slot));
        }
    }
}

/// Repeats the unanswered requests for permits that were sent to the vnodes in `moved`, which have new owners now.
pub(crate) fn ask_new_owners(cx: &mut Context, moved: &BTreeSet<VnodeId>) {
    let is_open = |(at, user): &&(_, UserId)| {
        cx.admission.send_quotas.leases.get(user).is_some_and(|one| one.asked == Some(*at))
    };
    let users = cx
        .admission
        .send_quotas
        .asked
        .iter()
        .filter(is_open)
        .map(|(_, user)| (cx.config.vnodes.of_user(user), user.clone()));
    for (home, user) in users.filter(|(home, _)| moved.contains(home)).collect::<Vec<_>>() {
        send_ephemeral(cx, home, Ephemeral::AskPermits { user, reply_to: cx.config.index });
    }
}

fn remote_permit(cx: &mut Context, user: &UserId, home: VnodeId, key: ConversationKey) -> QuotaDecision {
    let mono = cx.clocks.mono;
    if cx.admission.send_quotas.leases.len() >= LEASES_MAX
        && !cx.admission.send_quotas.leases.contains_key(user)
    {
        cx.admission.send_quotas.leases.retain(|_, lease| !lease.waiting.is_empty());
    }
    let lease = cx.admission.send_quotas.leases.entry(user.clone()).or_default();
    if lease.left > 0 {
        return QuotaDecision::Granted;
    }
    if lease.refused_until > mono {
        let wait = u32::try_from(lease.refused_until.millis_since(mono)).unwrap_or(u32::MAX);
        cx.statistics.rate_limited += 1;
        return QuotaDecision::Refused(Refusal::after(ErrorCode::RateLimited, wait));
    }
    if !lease.waiting.contains(&key) {
        lease.waiting.push(key);
    }
    if lease.asked.is_none() {
        ask_permits(cx, user, home);
    }
    QuotaDecision::Waiting
}

fn ask_permits(cx: &mut Context, user: &UserId, home: VnodeId) {
    let mono = cx.clocks.mono;
    let reply_to = cx.config.index;
    if let Some(lease) = cx.admission.send_quotas.leases.get_mut(user) {
        lease.asked = Some(mono);
        cx.admission.send_quotas.asked.push_back((mono, user.clone()));
        send_ephemeral(cx, home, Ephemeral::AskPermits { user: user.clone(), reply_to });
    }
}

/// Repeats the requests for permits that got no answer in time, if messages still wait for those permits.
pub(crate) fn ask_permits_again(cx: &mut Context) {
    while cx.admission.send_quotas.deadline().is_some_and(|at| at <= cx.clocks.mono)
        && let Some((at, user)) = cx.admission.send_quotas.asked.pop_front()
    {
        let lease = cx.admission.send_quotas.leases.get_mut(&user).filter(|lease| lease.asked == Some(at));
        let Some(lease) = lease else { continue }; // The answer has arrived.
        lease.asked = None;
        if !lease.waiting.is_empty() {
            let home = cx.config.vnodes.of_user(&user);
            ask_permits(cx, &user, home);
        }
    }
}
