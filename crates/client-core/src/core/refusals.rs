//! Processes the server's refusals of requests: it repeats, looks up or fails what was refused.

use iris_client_base::{RetryDelay, new_message_id};
use iris_types::limits::OPENING_REPEATS_MAX;
use iris_types::request::{RequestId, Sent};
use iris_types::{ErrorCode, Refusal, Timestamp};

use crate::pending_query::{Fate, SendLookupResult};
use crate::request::RequestPurpose;
use crate::{ClientCore, ClientEvent, Failure, MessageNumber, Now, Outcome, QueryNumber};

impl ClientCore {
    pub(super) fn refused(&mut self, request: RequestId, refusal: Refusal, server_time: Timestamp, now: Now) {
        if refusal.code == ErrorCode::IdInFuture {
            self.clock.correct(server_time, now);
        }
        match self.requests.answered(request) {
            Some(RequestPurpose::Send(number)) => self.refused_send(number, refusal, server_time, now),
            Some(RequestPurpose::Query(query)) => self.refused_query(query, refusal, now),
            Some(RequestPurpose::ReadMark(target)) if refusal.code.is_retryable() => {
                let retry = self.retry(refusal, now);
                self.read_marks.refused_for_now(&target, retry);
            }
            Some(RequestPurpose::ReadMark(target)) => {
                self.read_marks.refused(&target, refusal, now.monotonic, &mut self.outputs);
            }
            Some(RequestPurpose::Watch(number)) if refusal.code.is_retryable() => {
                let retry = self.retry(refusal, now);
                self.watch.refused_for_now(number, retry);
            }
            Some(RequestPurpose::Watch(number)) => self.watch.refused(number, refusal, &mut self.outputs),
            Some(RequestPurpose::Keys(ticket)) => self.key_answered(ticket, Err(refusal), now),
            Some(RequestPurpose::Repair(to)) => {
                self.journal_work().repair_answered(&to, request, Err(refusal), now)
            }
            None if self.inbox.is_sync(request) => self.refused_sync(refusal, now),
            // The server does not know the acknowledged entry. The sync on the next connection finds out if the server
            // was restored.
            None if refusal.code == ErrorCode::CursorAhead => self.give_up(Some(refusal), now),
            None => {}
        }
    }

    pub(super) fn refused_send(
        &mut self,
        number: MessageNumber,
        refusal: Refusal,
        server_time: Timestamp,
        now: Now,
    ) {
        if self.refused_encryption(number, refusal, now) {
            return;
        }
        let retry = self.retry(refusal, now);
        match refusal.code {
            ErrorCode::OutOfOrder => self.outbox.refused_order(number, retry),
            ErrorCode::NotReplicated => self.outbox.not_replicated(number, retry),
            ErrorCode::IdInFuture => self.rename(number, refusal, server_time, now),
            ErrorCode::IdTooOld => {
                self.clock.correct(server_time, now);
                match self.outbox.refused_age(number) {
                    Some(send) => self.queries.look_up(send),
                    None => self.fail(number, refusal),
                }
            }
            // The application has given its own body the kind of encrypted messages. No retry would change the answer.
            ErrorCode::KeysChanged if self.encryption.is_none() => self.fail(number, refusal),
            code if code.is_retryable() => self.outbox.refused(number, retry),
            _ => self.take_back_or_fail(number, refusal, now),
        }
    }

    fn rename(&mut self, number: MessageNumber, refusal: Refusal, server_time: Timestamp, now: Now) {
        self.clock.correct(server_time, now);
        let id = new_message_id(&self.clock, &mut self.random, now);
        let retry = self.retry(refusal, now);
        if !self.outbox.refused_id(number, id, retry, &mut self.outputs) {
            self.fail(number, refusal);
        }
    }

    pub(super) fn fail(&mut self, number: MessageNumber, failure: impl Into<Failure>) {
        let failure = self.reason_of(number, failure.into());
        if self.outbox.is_repeat(number) {
            self.journal_work().repeat_refused(number, failure);
        } else if !self.journal_work().follow_up_failed(number, failure)
            && let Some(unsent) = self.outbox.settle(number, Outcome::Failed(failure), &mut self.outputs)
        {
            self.encrypted_settled(&unsent, Outcome::Failed(failure));
        }
    }

    pub(super) fn looked_up(&mut self, found: SendLookupResult, now: Now) {
        let SendLookupResult { number, id, fate } = found;
        match fate {
            Fate::Settled(Outcome::Sent { conversation, seq, sent_at, durability }) => {
                self.settle_sent(
                    number,
                    &Sent { conversation, seq, id, sent_at, offset: None, durability },
                    now,
                );
            }
            Fate::Settled(Outcome::Failed(failure)) => self.fail(number, failure),
            Fate::Missing => {
                let new_id = new_message_id(&self.clock, &mut self.random, now);
                if !self.outbox.not_committed(number, new_id, &mut self.outputs) {
                    self.fail(number, ErrorCode::IdTooOld);
                }
            }
            Fate::Unknown | Fate::Settled(Outcome::Accepted) => self.fail(number, ErrorCode::IdTooOld),
        }
    }

    fn refused_query(&mut self, query: QueryNumber, refusal: Refusal, now: Now) {
        // The same opening would be refused again, so it first needs a new look at the key log.
        let is_overtaken = refusal.code == ErrorCode::KeysChanged && self.queries.change_of(query).is_some();
        if is_overtaken
            && self.queries.count_overtaking(query) <= OPENING_REPEATS_MAX
            && self.encryption.as_mut().is_some_and(|it| it.keys.opening_overtaken(query))
        {
            return self.queries.hold(query);
        }
        let gives_up = is_overtaken || self.queries.is_last_attempt(query) && !self.is_fetch(query);
        if refusal.code.is_retryable() && !gives_up {
            let retry = self.retry(refusal, now);
            return self.queries.refused_for_now(query, refusal.code, retry);
        }
        if self.is_fetch(query) {
            return self.fetched(query, Err(refusal));
        }
        self.group_query_ended(query, false, None);
        let found = self.queries.refused(query, refusal, &mut self.outputs);
        found.into_iter().for_each(|found| self.looked_up(found, now));
    }

    fn refused_sync(&mut self, refusal: Refusal, now: Now) {
        let is_restored = matches!(refusal.code, ErrorCode::CursorInvalid | ErrorCode::CursorAhead);
        let cursor = self.inbox.cursor();
        if is_restored && self.start_over(refusal, now) {
            return self.journal_work().repair_all(cursor, now);
        }
        if !refusal.code.is_retryable() {
            self.outputs.event(ClientEvent::Refused(refusal));
        }
        let retry = self.retry(refusal, now);
        self.inbox.sync_refused(retry);
    }

    /// Forgets what a restore of the server has made invalid. Returns `false`, and changes nothing, if the inbox has had no entry.
    pub(super) fn start_over(&mut self, refusal: Refusal, now: Now) -> bool {
        let has_entries = self.inbox.start_over(&mut self.outputs);
        if has_entries {
            self.outbox.repeat_queued(&mut self.outputs);
            self.timeline_server_restored();
            if let Some((keys, mut turn)) = self.keys_at(now) {
                keys.server_restored(&mut turn);
            }
            self.queries.forget_edits(None, &self.config.user);
            self.read_marks.clear(refusal, &mut self.outputs);
        }
        has_entries
    }

    pub(super) fn retry(&mut self, refusal: Refusal, now: Now) -> RetryDelay {
        RetryDelay::of_request(refusal, now.monotonic, &mut self.random)
    }
}
