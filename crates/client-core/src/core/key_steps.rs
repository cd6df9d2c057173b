//! Lets the keys work in each turn, sends their requests, and acts on the results of their steps.

use iris_client_keys::{Readiness, Ticket, Turn, WaitingQuery};
use iris_types::request::{Answer, Sent};
use iris_types::{ErrorCode, Refusal, RosterPage, Target};

use crate::request::RequestPurpose;
use crate::{ClientCore, MessageNumber, Now, Query, QueryNumber};

impl ClientCore {
    /// Takes all steps that are possible, and sends the requests that are due.
    pub(super) fn pump_encryption(&mut self, now: Now) {
        let Some((keys, mut turn)) = self.keys_at(now) else { return }; // The client does not encrypt.
        for to in keys.begin_queries(&mut turn) {
            self.outbox.keys_ready(&to);
        }
        while let Some((keys, mut turn)) = self.keys_at(now) {
            keys.advance_users(&mut turn);
            self.advance_conversations(now);
            let changes = self.encryption.as_mut().map(|it| it.keys.take_late_changes());
            for message in changes.unwrap_or_default() {
                self.content_received(&message, now);
            }
            let is_refused = self.send_key_requests(now);
            if !is_refused && self.encryption.as_ref().is_none_or(|it| !it.keys.users_have_work()) {
                break;
            }
        }
    }

    pub(super) fn key_answered(&mut self, ticket: Ticket, answer: Result<Answer, Refusal>, now: Now) {
        if let Some((keys, mut turn)) = self.keys_at(now) {
            keys.answered(ticket, answer, &mut turn);
        }
    }

    /// Notes a query that creates or changes a group. Returns `true` if it has to wait for a key event.
    pub(super) fn group_query_asked(&mut self, number: QueryNumber, query: &Query) -> bool {
        let Some(encryption) = &mut self.encryption else { return false }; // The client does not encrypt.
        match query {
            Query::CreateGroup(group) => {
                encryption.keys.creation_asked(number, group.members.clone(), group.policy);
                false
            }
            Query::ChangeGroup { group, change } => {
                encryption.keys.change_asked(number, *group, change, &self.config.user)
            }
            _ => false,
        }
    }

    /// Processes the end of a query, if it has created or changed a group.
    pub(super) fn group_query_ended(&mut self, number: QueryNumber, is_done: bool, sent: Option<&Sent>) {
        if let Some(encryption) = &mut self.encryption {
            encryption.keys.group_query_ended(number, is_done, sent, &self.config.user);
        }
    }

    /// Records a page of a roster that the application has asked for.
    pub(super) fn roster_shown(&mut self, query: QueryNumber, page: &RosterPage, now: Now) {
        if let Some((group, after)) = self.queries.roster_of(query)
            && let Some((keys, mut turn)) = self.keys_at(now)
        {
            keys.roster_shown(group, after, page, &mut turn);
        }
    }

    /// Takes the steps of all conversations that are due, and processes the arrivals and pages that have waited for them.
    fn advance_conversations(&mut self, now: Now) {
        let Some(encryption) = &mut self.encryption else { return }; // The client does not encrypt.
        let me = &self.config.user;
        let mut turn =
            Turn { me, outputs: &mut self.outputs, clock: &self.clock, jitter: &mut self.random, now };
        encryption.keys.begin_steps(&|number| self.outbox.in_flight(number).is_some(), &mut turn);
        let mut has_progressed = true;
        while std::mem::take(&mut has_progressed) {
            self.process_arrivals(now);
            self.process_pages(now);
            while let Some(target) = self.keys_at(now).and_then(|(keys, mut turn)| keys.next_due(&mut turn)) {
                has_progressed |= self.step(&target, now);
            }
        }
        if let Some((keys, mut turn)) = self.keys_at(now) {
            keys.end_steps(&mut turn);
        }
    }

    /// Takes the step of a conversation, and acts on its result. Returns `true` if messages no longer wait for the key log.
    fn step(&mut self, target: &Target, now: Now) -> bool {
        self.journal_work().exchange_brought_back(target, now);
        let Some((keys, mut turn)) = self.keys_at(now) else { return false }; // The client does not encrypt.
        let stepped = keys.step(target, &mut turn);
        let has_progressed = stepped.has_progressed;
        self.end_log_check(target);
        self.journal_work().exchange_brought_back(target, now);
        let id = target.conversation(&self.config.user);
        if let Some(readiness) =
            self.encryption.as_mut().and_then(|it| it.keys.conclude(id, stepped, now.monotonic))
        {
            self.journal_work().end_waiting_repeats(target, &readiness);
            self.end_waiting_sends(target, &readiness, now);
            self.end_waiting_queries(target, &readiness, now);
        }
        has_progressed
    }

    /// Lets the messages go on that have waited for a check of the key log. They are encrypted again if the server has lost
    /// key events.
    fn end_log_check(&mut self, to: &Target) {
        let Some(encryption) = &mut self.encryption else { return }; // The client does not encrypt.
        let check = encryption.keys.end_log_check(to.conversation(&self.config.user));
        if check.has_lost {
            for number in self.outbox.untransmitted(to) {
                encryption.keys.outdate_ciphertext(number, &mut self.outputs);
            }
            self.journal_work().key_events_lost(to);
        }
        if check.has_ended {
            self.outbox.keys_ready(to);
        }
    }

    /// Goes on with the messages that have waited for the MLS group to be up to date.
    fn end_waiting_sends(&mut self, to: &Target, readiness: &Readiness, now: Now) {
        let Some(encryption) = &mut self.encryption else { return }; // The client does not encrypt.
        let keys = &mut encryption.keys;
        let waiting = || -> Vec<MessageNumber> {
            let waiting = self.outbox.waiting(to).filter(|unsent| keys.ciphertext(unsent).is_none());
            waiting.map(|unsent| unsent.number).collect()
        };
        match readiness {
            Readiness::Ready => self.outbox.keys_ready(to),
            Readiness::Waits(reason) => {
                for number in waiting().into_iter().filter(|number| !self.outbox.is_repeat(*number)) {
                    keys.report_wait(number, to, reason, &mut self.outputs);
                }
            }
            Readiness::Refused(refusal) => {
                waiting().into_iter().for_each(|number| self.take_back_or_fail(number, *refusal, now));
                // A message that is encrypted already may be committed, so only the server's answer to it can settle it.
                self.outbox.keys_ready(to);
            }
        }
    }

    /// Ends or releases the queries that have waited for the MLS group to be up to date.
    fn end_waiting_queries(&mut self, target: &Target, readiness: &Readiness, now: Now) {
        let Some((keys, mut turn)) = self.keys_at(now) else { return }; // The client does not encrypt.
        for query in keys.end_waiting_queries(target, readiness, &mut turn) {
            match query {
                WaitingQuery::Released(number) => self.queries.part_handled(number),
                WaitingQuery::Opens(number, last) => self.queries.release_opening(number, last),
                WaitingQuery::Ended(number) => self.queries.cancel(number),
            }
        }
    }

    /// Sends the requests that are due. Returns `true` if one was too long for a frame, and was answered with a refusal.
    fn send_key_requests(&mut self, now: Now) -> bool {
        let is_draining = self.link.is_draining();
        let (Some(encryption), Some(connection), false) =
            (&mut self.encryption, self.link.ready(), is_draining)
        else {
            return false; // The requests wait for the next login.
        };
        let mut too_long = Vec::new();
        encryption.keys.send_due(now.monotonic, &self.outputs, |ticket, request| {
            let id = self.requests.start(RequestPurpose::Keys(ticket), now.monotonic);
            if connection.request(id, request).is_err() {
                self.requests.answered(id);
                too_long.push(ticket);
            }
        });
        too_long.iter().for_each(|ticket| self.key_answered(*ticket, Err(ErrorCode::BadFrame.into()), now));
        !too_long.is_empty()
    }
}
