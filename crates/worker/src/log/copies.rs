//! Asks the engine if every copy has the guaranteed messages, and answers their senders.

use iris_server_limits::{GUARANTEE_WAIT_MS_MAX, GUARANTEED_SENDS_MAX, NOT_REPLICATED_RETRY_AFTER_MS};
use iris_store::{Copies, StoreError};
use iris_types::request::{Answer, Sent};
use iris_types::{Durability, ErrorCode, Refusal};
use iris_vnode::ChunkNumber;

use crate::answers::{refuse_session, send_answer};
use crate::calls::call::Work;
use crate::context::Context;
use crate::log::guarantees::GuaranteedSend;
use crate::pending_calls::CallPurpose;

/// Lets the answer to a committed message wait for all copies. Refuses the message if too many wait.
pub(crate) fn await_copies(cx: &mut Context, send: GuaranteedSend) {
    if cx.log.guarantees.covered.len() + cx.log.guarantees.next.len() >= GUARANTEED_SENDS_MAX {
        return refuse_guarantee(cx, &send);
    }
    let deadline = cx.clocks.mono.plus_millis(GUARANTEE_WAIT_MS_MAX);
    cx.log.guarantees.next.push_back(GuaranteedSend { deadline, ..send });
}

/// Refuses the guaranteed messages that have waited too long, and asks the engine about the others unless a call is
/// under way.
pub(crate) fn ask_for_copies(cx: &mut Context) {
    while cx.log.guarantees.deadline().is_some_and(|deadline| deadline <= cx.clocks.mono)
        && let Some(send) =
            cx.log.guarantees.covered.pop_front().or_else(|| cx.log.guarantees.next.pop_front())
    {
        refuse_guarantee(cx, &send);
    }
    if !cx.log.guarantees.is_asking && !cx.log.guarantees.next.is_empty() {
        cx.log.guarantees.covered = std::mem::take(&mut cx.log.guarantees.next);
        cx.log.guarantees.is_asking = true;
        cx.call(Work::AwaitCopies { log: cx.log.id, at: cx.log.position }, CallPurpose::AwaitCopies);
    }
}

/// Answers or refuses the messages that were committed before the call with this result began.
pub(crate) fn copies_awaited(cx: &mut Context, result: Result<Copies, StoreError>) {
    let failure = match result {
        Ok(Copies::Complete) => None,
        Ok(Copies::Incomplete(reason)) => Some(reason),
        Err(error) => Some(error.to_string()),
    };
    for send in std::mem::take(&mut cx.log.guarantees.covered) {
        if failure.is_some() {
            refuse_guarantee(cx, &send);
        } else {
            let sent = Sent { durability: Durability::Guaranteed, ..send.sent };
            send_answer(cx, send.session, send.id, Answer::Sent(sent));
        }
    }
    if let Some(reason) = failure.as_ref().filter(|_| failure != cx.log.guarantees.failure) {
        cx.warn(format!("guaranteed messages are refused with not_replicated: {reason}"));
    }
    cx.log.guarantees.is_asking = false;
    cx.log.guarantees.failure = failure;
}

fn refuse_guarantee(cx: &mut Context, send: &GuaranteedSend) {
    let refusal = Refusal::after(ErrorCode::NotReplicated, NOT_REPLICATED_RETRY_AFTER_MS);
    refuse_session(cx, send.session, send.id, refusal, ChunkNumber::default());
}
