//! Sends everything that is due to the server, at the end of each turn.

use iris_client_base::new_message_id;
use iris_types::request::Request;
use iris_types::{BodyKind, ErrorCode};

use super::drafts::wire_body;
use super::encrypting::Form;
use crate::outbox::MessageAttempt;
use crate::request::RequestPurpose;
use crate::{ClientCore, ContentError, Now};

impl ClientCore {
    /// Sends all requests, messages and acknowledgements that are due.
    pub(super) fn pump(&mut self, now: Now) {
        self.pump_timeline(now);
        if self.encryption.is_some() {
            self.pump_encryption(now);
            self.queue_waiting_drafts();
            self.check_changes();
        }
        self.pump_journal(now);
        self.fetch_history(now);
        if !self.link.is_draining() {
            self.pump_queries(now);
            self.pump_subscriptions(now);
            if self.encryption.is_some() { self.pump_encrypted_sends(now) } else { self.pump_sends(now) }
        }
        let (is_draining, may_sync) = (self.link.is_draining(), self.may_sync());
        let is_congested =
            !is_draining && self.timeline.as_ref().is_some_and(|timeline| timeline.is_congested());
        let Some(connection) = self.link.ready() else { return }; // Nothing can be sent before the next login.
        let is_sending = is_draining || connection.pending_output_bytes() > 0;
        if is_congested {
            self.inbox.withhold_acknowledgement();
        } else if let Some(up_to) = self.inbox.acknowledgement(now.monotonic, is_sending) {
            connection.acknowledge(up_to);
        }
        if let Some(after) = self.inbox.sync_due(now.monotonic).filter(|_| may_sync) {
            let request = self.requests.fresh();
            connection.sync(request, after);
            self.inbox.sync_requested(request);
        }
    }

    fn pump_queries(&mut self, now: Now) {
        if self.queries.is_empty() {
            return;
        }
        let Some(connection) = self.link.ready() else { return }; // The queries wait for the next login.
        let id = || new_message_id(&self.clock, &mut self.random, now);
        for (number, query) in self.queries.due(now.monotonic, self.has_format_3, id) {
            let request = self.requests.start(RequestPurpose::Query(number), now.monotonic);
            if connection.request(request, &query).is_err() {
                // The query is too long for a frame. [`crate::Query`] was checked when it was accepted, so this happens
                // only to requests that no server would accept.
                self.requests.answered(request);
                self.queries.refused(number, ErrorCode::BadFrame.into(), &mut self.outputs);
            }
        }
    }

    /// Sends the read markers and the list of watched users if they are due.
    fn pump_subscriptions(&mut self, now: Now) {
        let Some(connection) = self.link.ready() else { return }; // Read markers and list wait for the next login.
        // A read marker is a `seq`. After the server was restored from a backup, this `seq` can belong to another
        // message. So read markers wait until the server has confirmed the device's cursor.
        let marks = if self.inbox.is_accepted() { self.read_marks.due(now.monotonic) } else { Vec::new() };
        for mark in marks {
            let request = self.requests.start(RequestPurpose::ReadMark(mark.target.clone()), now.monotonic);
            // A read marker always fits a frame.
            let _ = connection.request(request, &Request::MarkRead(mark));
        }
        if self.load.pauses_presence() {
            self.watch.postpone(&mut self.outputs);
        } else if let Some((number, items)) = self.watch.due(now.monotonic) {
            let request = self.requests.start(RequestPurpose::Watch(number), now.monotonic);
            if connection.request(request, &Request::Watch(items)).is_err() {
                self.requests.answered(request);
                self.watch.refused(number, ErrorCode::BadFrame.into(), &mut self.outputs);
            }
        }
    }

    /// Sends the messages of a client that encrypts, and begins the reads for those that need keys.
    fn pump_encrypted_sends(&mut self, now: Now) {
        while self.link.is_ready() && !self.holds_sends() {
            while self.outbox.in_window() < self.window
                && let Some(number) = self.outbox.pop(self.window)
            {
                if self.journal_work().end_forgotten_repeat(number) || !self.complete_draft(number, now) {
                    continue;
                }
                let form = match self.outbound(number, now) {
                    Form::Held => continue,
                    Form::Plain if self.journal_work().refuse_plain_repeat(number) => continue,
                    form => form,
                };
                let id = || new_message_id(&self.clock, &mut self.random, now);
                let attempt = self.outbox.attempt(number, id, &mut self.outputs);
                let MessageAttempt::Transmit(mut message) = attempt else { continue }; // Its id is being stored.
                message.body = match form {
                    Form::TakeBack(body) => body,
                    Form::Encrypted(body) => self.mentioning_members(
                        &message.to,
                        wire_body(message.body, Some(body), self.has_attributes),
                    ),
                    Form::Plain | Form::Held => wire_body(message.body, None, self.has_attributes),
                };
                if let Some(connection) = self.link.ready() {
                    connection
                        .send(self.requests.start(RequestPurpose::Send(number), now.monotonic), &message);
                }
            }
            if self.encryption.as_ref().is_none_or(|encryption| !encryption.keys.has_due_conversation()) {
                break;
            }
            self.pump_encryption(now);
            self.pump_queries(now);
        }
        if let Some((keys, mut turn)) = self.keys_at(now) {
            keys.save(&mut turn);
        }
    }

    fn pump_sends(&mut self, now: Now) {
        // The sync may show a restore, and the messages that it has lost come before newer ones.
        let may_be_restored = self.inbox.is_being_checked() && !self.inbox.is_cursor_known();
        let may_be_lost = self.journal.newest_message().filter(|_| may_be_restored);
        let Some(connection) = self.link.ready() else { return }; // The messages wait for the next login.
        let mut drafts = Vec::new();
        while self.outbox.in_window() < self.window
            && may_be_lost.is_none_or(|number| self.outbox.has_queued_before(number))
            && let Some(number) = self.outbox.pop(self.window)
        {
            let id = || new_message_id(&self.clock, &mut self.random, now);
            match self.outbox.attempt(number, id, &mut self.outputs) {
                MessageAttempt::Transmit(message) if message.body.kind() == BodyKind::DRAFT => {
                    drafts.push(number)
                }
                MessageAttempt::Transmit(mut message) => {
                    message.body = wire_body(message.body, None, self.has_attributes);
                    let request = self.requests.start(RequestPurpose::Send(number), now.monotonic);
                    connection.send(request, &message);
                }
                MessageAttempt::StoringId | MessageAttempt::Held => {}
            }
        }
        for number in drafts {
            self.fail(number, ContentError::NotEncrypted);
        }
    }
}
