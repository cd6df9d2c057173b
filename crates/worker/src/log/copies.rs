//! Asks the engine if every copy has the guaranteed messages, and answers their senders.

use iris_store::{Copies, StoreError};
use iris_types::limits::{GUARANTEE_WAIT_MS_MAX, GUARANTEED_SENDS_MAX, NOT_REPLICATED_RETRY_AFTER_MS};
use iris_types::request::{Answer, Sent};
use iris_types::{Durability, ErrorCode, Refusal};
use iris_vnode::ChunkNumber;

use crate::calls::call::Work;
use crate::context::{CallPurpose, Context};
use crate::log::guarantees::GuaranteedSend;

impl Context {
    /// Lets the answer to a committed message wait for all copies. Refuses the message if too many wait.
    pub(crate) fn await_copies(&mut self, send: GuaranteedSend) {
        if self.guarantees.covered.len() + self.guarantees.next.len() >= GUARANTEED_SENDS_MAX {
            return self.refuse_guarantee(&send);
        }
        let deadline = self.mono.plus_millis(GUARANTEE_WAIT_MS_MAX);
        self.guarantees.next.push_back(GuaranteedSend { deadline, ..send });
    }

    /// Refuses the guaranteed messages that have waited too long, and asks the engine about the others unless a call is
    /// under way.
    pub(crate) fn ask_for_copies(&mut self) {
        while self.guarantees.deadline().is_some_and(|deadline| deadline <= self.mono)
            && let Some(send) =
                self.guarantees.covered.pop_front().or_else(|| self.guarantees.next.pop_front())
        {
            self.refuse_guarantee(&send);
        }
        if !self.guarantees.is_asking && !self.guarantees.next.is_empty() {
            self.guarantees.covered = std::mem::take(&mut self.guarantees.next);
            self.guarantees.is_asking = true;
            self.call(
                Work::AwaitCopies { log: self.log.id, at: self.log.position },
                CallPurpose::AwaitCopies,
            );
        }
    }

    /// Answers or refuses the messages that were committed before the call with this result began.
    pub(crate) fn copies_awaited(&mut self, result: Result<Copies, StoreError>) {
        let failure = match result {
            Ok(Copies::Complete) => None,
            Ok(Copies::Incomplete(reason)) => Some(reason),
            Err(error) => Some(error.to_string()),
        };
        for send in std::mem::take(&mut self.guarantees.covered) {
            if failure.is_some() {
                self.refuse_guarantee(&send);
            } else {
                let sent = Sent { durability: Durability::Guaranteed, ..send.sent };
                self.send_answer(send.session, send.id, Answer::Sent(sent));
            }
        }
        if let Some(reason) = failure.as_ref().filter(|_| failure != self.guarantees.failure) {
            self.warn(format!("guaranteed messages are refused with not_replicated: {reason}"));
        }
        (self.guarantees.is_asking, self.guarantees.failure) = (false, failure);
    }

    fn refuse_guarantee(&mut self, send: &GuaranteedSend) {
        let refusal = Refusal::after(ErrorCode::NotReplicated, NOT_REPLICATED_RETRY_AFTER_MS);
        self.refuse_session(send.session, send.id, refusal, ChunkNumber::default());
    }
}
