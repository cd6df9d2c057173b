//! Processes events of the connection: answers, refusals, inbox entries, and the end of the connection.

use iris_protocol::Capabilities;
use iris_protocol::client::{ClientEvent as ConnectionEvent, Entry};
use iris_types::limits::{REQUEST_RETRY_CAP_MS, RETRY_CAP_MS};
use iris_types::request::{Answer, Attached, RequestId, Sent};
use iris_types::{
    BodyKind, ConversationTitle, Cursor, ErrorCode, InboxEntry, InboxItem, Offset, Refusal, Target, Timestamp,
};

use crate::backoff::RetryDelay;
use crate::core::new_message_id;
use crate::encryption::Arrival;
use crate::forged::{is_forged, reject_if_forged};
use crate::inbox::MissingEntries;
use crate::link::{AfterRefusal, after_refusal};
use crate::load::ServerLoad;
use crate::pending_query::{Fate, SendLookupResult};
use crate::request::RequestPurpose;
use crate::{ClientCore, ClientEvent, Failure, MessageNumber, Now, Outcome, Output, QueryNumber};

impl ClientCore {
    /// Processes events of the connection. If an event makes the client close the connection, the events after it are
    /// ignored.
    pub(crate) fn handle_events(&mut self, events: Vec<ConnectionEvent>, now: Now) {
        for event in events {
            if !self.link.is_open() {
                return;
            }
            if self.handle_event(event, now).is_err() {
                // The inbox has a hole, and no entry after it was accepted. A new connection begins before the hole,
                // and gets all entries.
                self.give_up(None, now);
            }
        }
    }

    /// Closes the connection, and schedules a reconnect. If the server has sent a `refusal`, its retry-after is the
    /// minimum delay before the reconnect.
    pub(crate) fn give_up(&mut self, refusal: Option<Refusal>, now: Now) {
        self.outputs.push(Output::Disconnect);
        self.lose(refusal, now);
    }

    /// Records that the connection has ended, and schedules a reconnect unless the client has stopped. `refusal` is the
    /// reason for the end, `None` if it is unknown.
    pub(crate) fn lose(&mut self, refusal: Option<Refusal>, now: Now) {
        self.forget_connection();
        let is_awaited = self.needs_server();
        let Some(at) = self.link.lost(refusal, now.monotonic, is_awaited, &mut self.random) else {
            return; // The client has stopped, so no connection follows.
        };
        if self.link.must_report_loss() {
            self.outputs.event(ClientEvent::Disconnected);
        }
        self.outputs.push(Output::Connect { at });
    }

    /// Connects sooner if the application has sent a message or asked a query during a long wait for the next connection.
    pub(crate) fn hurry_connection(&mut self, now: Now) {
        if self.link.waits_long()
            && self.needs_server()
            && let Some(at) = self.link.hurry(now.monotonic)
        {
            self.outputs.push(Output::Connect { at });
        }
    }

    /// Returns `true` if a message or a query of the application waits for the server.
    fn needs_server(&self) -> bool {
        self.outbox.has_unsent()
            || self.has_server_queries()
            || self.encryption.as_ref().is_some_and(|encryption| encryption.has_queries())
    }

    /// Does everything that is due: pings, retries, and the end of typing notices.
    pub(crate) fn act_on_time(&mut self, now: Now) {
        let at = now.monotonic;
        if let Some(connection) = self.link.connection()
            && connection.deadline().is_some_and(|deadline| deadline <= at)
        {
            let mut events = Vec::new();
            connection.handle_deadline(at, &mut events);
            self.handle_events(events, now);
        }
        let unanswered = self.requests.deadline().is_some_and(|deadline| deadline <= at);
        if self.link.must_leave(at) || (self.link.is_open() && unanswered) {
            self.give_up(None, now);
        }
        self.outbox.open_lanes(at);
        self.outbox.repeat_committed(at);
        self.typing_users.expire(at, &mut self.outputs);
    }

    fn handle_event(&mut self, event: ConnectionEvent, now: Now) -> Result<(), MissingEntries> {
        match event {
            ConnectionEvent::Ready { attached, capabilities, limits, .. } => {
                self.has_attributes = capabilities.contains(Capabilities::ATTRIBUTES);
                self.logged_in(attached, limits.requests_in_flight_max, now)
            }
            ConnectionEvent::LoginRefused { refusal, server_time } => {
                self.refused_login(refusal, server_time, now)
            }
            ConnectionEvent::Sent { request, sent } => return self.sent(request, sent, now),
            ConnectionEvent::Refused { request, refusal, server_time } => {
                self.refused(request, refusal, server_time, now)
            }
            ConnectionEvent::Entries { gap, entries }
                if !self.inbox.confirm_cursor(gap.is_some(), entries.first()) =>
            {
                self.restore_found(self.inbox.cursor(), now)
            }
            ConnectionEvent::PageEnd { .. } if !self.inbox.confirm_cursor(false, None) => {
                self.restore_found(self.inbox.cursor(), now)
            }
            ConnectionEvent::Entries { gap, entries } => self.take_entries(gap, entries, now)?,
            ConnectionEvent::PageEnd { live, .. } if self.encryption.is_some() => {
                self.hold_arrival(Arrival::PageEnd { live }, now)?
            }
            ConnectionEvent::SyncNeeded if self.encryption.is_some() => {
                self.hold_arrival(Arrival::SyncNeeded, now)?
            }
            ConnectionEvent::PageEnd { live, .. } => self.page_ended(live),
            ConnectionEvent::SyncNeeded => self.inbox.need_sync(),
            ConnectionEvent::Answered { request, mut answer } => {
                if let Answer::Conversations(page) = &mut answer {
                    self.list_arrived(&page.items);
                    for item in &mut page.items {
                        self.conversations.learn(item.conversation, item.with.target(item.conversation));
                        let is_direct = matches!(item.with, ConversationTitle::User(_));
                        if is_forged(item.last.kind, &item.last.text, &item.last.from, is_direct) {
                            (item.last.kind, item.last.text) = (BodyKind::REJECTED, bytes::Bytes::new());
                        }
                    }
                } else if let Answer::HistoryPage(page) = &mut answer {
                    let is_direct = matches!(self.history_target(request), Some(Target::User(_)));
                    for entry in &mut page.entries {
                        reject_if_forged(&mut entry.body, &entry.from, is_direct);
                    }
                }
                self.answered(request, answer, now);
            }
            ConnectionEvent::Presence(presence) => self.presence_received(presence),
            ConnectionEvent::Typing(typing) => {
                self.typing_users.received(typing, now.monotonic, &mut self.outputs)
            }
            ConnectionEvent::Drain(hint) => self.link.drain(hint, now.monotonic, &mut self.random),
            ConnectionEvent::Load { level } => self.set_load(ServerLoad(level)),
            ConnectionEvent::Pong => {}
            ConnectionEvent::Closed { refusal, by_server } => self.closed(refusal, by_server, now),
        }
        Ok(())
    }

    /// Returns the conversation whose history a request has asked for. The server's page does not say if it is direct.
    fn history_target(&self, request: RequestId) -> Option<Target> {
        match self.requests.purpose(request)? {
            RequestPurpose::Query(query) => self.queries.history_of(*query).map(|(with, _)| with),
            RequestPurpose::Repair(with) => Some(with.clone()),
            _ => None,
        }
    }

    fn logged_in(&mut self, attached: Attached, requests_max: u16, now: Now) {
        self.clock.correct(attached.server_time, now);
        self.window = self.config.window.min(usize::from(requests_max)).max(1);
        self.link.logged_in(now.monotonic);
        self.inbox.connected(Cursor { offset: attached.cursor, fingerprint: attached.fingerprint });
        self.outbox.resume();
        self.journal_logged_in();
        self.outputs.event(ClientEvent::Ready);
        self.encryption_logged_in(attached, now);
        // A region was restored. Answers about keys may come before the refusal of the sync, and would look like an attack.
        let cursor = self.inbox.cursor();
        if self.inbox.has_missed_an_era(attached.last)
            && self.start_over(ErrorCode::CursorInvalid.into(), now)
        {
            self.repair_all(cursor, now);
        }
    }

    fn refused_login(&mut self, refusal: Refusal, server_time: Timestamp, now: Now) {
        self.clock.correct(server_time, now);
        match after_refusal(refusal.code) {
            AfterRefusal::Repeat if self.link.may_repeat() => {
                self.forget_connection();
                self.link.repeat();
                self.outputs.push(Output::Disconnect);
                self.outputs.push(Output::Connect { at: now.monotonic });
            }
            AfterRefusal::Repeat | AfterRefusal::Retry => {
                self.outputs.event(ClientEvent::Refused(refusal));
                self.give_up(Some(refusal), now);
            }
            AfterRefusal::Stop => self.stop(refusal),
        }
    }

    fn closed(&mut self, refusal: Refusal, by_server: bool, now: Now) {
        if by_server && after_refusal(refusal.code) == AfterRefusal::Stop {
            return self.stop(refusal);
        }
        if !matches!(refusal.code, ErrorCode::Draining | ErrorCode::TimedOut) {
            self.outputs.event(ClientEvent::Refused(refusal));
        }
        self.give_up(Some(refusal), now);
    }

    pub(crate) fn stop(&mut self, refusal: Refusal) {
        self.forget_connection();
        self.link.stop();
        self.outputs.push(Output::Disconnect);
        self.outputs.event(ClientEvent::Stopped(refusal));
    }

    fn take_entries(
        &mut self,
        gap: Option<(Offset, Offset)>,
        mut entries: Vec<Entry>,
        now: Now,
    ) -> Result<(), MissingEntries> {
        for entry in &mut entries {
            if let Entry::Whole(InboxEntry { item: InboxItem::Message(message), .. }) = entry {
                let is_direct = matches!(message.with, ConversationTitle::User(_));
                reject_if_forged(&mut message.body, &message.from, is_direct);
                self.typing_users.message_received(message.conversation, &message.from, &mut self.outputs);
            } else if let Entry::Whole(InboxEntry { item: InboxItem::Keys(notice), .. }) = entry {
                self.key_notice(notice, now);
            }
        }
        if self.encryption.is_none() {
            return self.store_entries(gap, entries, now);
        }
        let gap = gap.map(|(first, last)| Arrival::Gap(first, last));
        gap.into_iter()
            .chain(entries.into_iter().map(Arrival::Entry))
            .try_for_each(|it| self.hold_arrival(it, now))
    }

    /// Processes the end of an inbox page. After the first sync of a connection, queued messages without a result are sent
    /// again, because their region may have been lost, and may have gone on with a copy that lacks them.
    pub(crate) fn page_ended(&mut self, live: bool) {
        if self.inbox.page_end(live, &mut self.outputs) {
            self.outbox.repeat_queued(&mut self.outputs);
        }
    }

    /// Stores inbox entries, whose messages have the bodies that the application is to get.
    pub(crate) fn store_entries(
        &mut self,
        gap: Option<(Offset, Offset)>,
        entries: Vec<Entry>,
        now: Now,
    ) -> Result<(), MissingEntries> {
        self.record_entries(&entries);
        self.entries_arrived(gap.is_some(), &entries);
        let own = self.inbox.take(gap, entries, &mut self.conversations, &mut self.outputs)?;
        if gap.is_some() {
            // The results of queued messages may have been among the expired entries. So `expired` behind the gap may be the
            // result of a second copy of a committed message, and must not settle it.
            self.outbox.repeat_queued(&mut self.outputs);
        }
        for entry in &own {
            self.own_entry(entry, now);
            self.record_end(entry);
            self.own_entry_arrived(entry);
        }
        Ok(())
    }

    /// Passes the server's answer to the part of the client that sent the request: queries, read markers, or the list
    /// of watched users.
    fn answered(&mut self, request: RequestId, answer: Answer, now: Now) {
        match (self.requests.answered(request), answer) {
            (Some(RequestPurpose::Query(query)), Answer::HistoryPage(page)) if self.encryption.is_some() => {
                self.hold_page(query, page, now);
            }
            (Some(RequestPurpose::Query(query)), answer) => {
                if let Answer::Roster(page) = &answer {
                    self.roster_shown(query, page, now);
                }
                self.group_query_ended(query, true, None);
                self.query_answered(query, answer, now);
            }
            (Some(RequestPurpose::Send(number)), Answer::Accepted(_)) => {
                let retry = self.retry(ErrorCode::Unavailable.into(), now);
                if let Some(unsent) = self.outbox.accepted(number, retry, &mut self.outputs) {
                    self.encrypted_settled(&unsent, Outcome::Accepted);
                }
            }
            (Some(RequestPurpose::Send(number)), Answer::Queued(_)) => {
                let retry = self.retry(ErrorCode::Unavailable.into(), now);
                self.outbox.queued(number, retry, &mut self.outputs);
            }
            (Some(RequestPurpose::ReadMark(target)), Answer::Done) => {
                self.read_marks.done(&target, now.monotonic, &mut self.outputs);
            }
            (Some(RequestPurpose::Watch(number)), Answer::Done) => self.watch.done(number, &mut self.outputs),
            (Some(RequestPurpose::Keys(ticket)), answer) => self.key_answered(ticket, Ok(answer), now),
            (Some(RequestPurpose::Repair(to)), answer) => self.repair_answered(&to, request, Ok(answer), now),
            _ => {}
        }
    }

    pub(crate) fn query_answered(&mut self, query: QueryNumber, answer: Answer, now: Now) {
        let answer = match answer {
            Answer::HistoryPage(page) if self.is_fetch(query) => return self.fetched(query, Ok(page)),
            Answer::HistoryPage(mut page) if self.queries.history_read(query).is_some() => {
                self.hide_deleted(&mut page);
                let time = self.clock.read(now);
                return self.queries.history_answered(
                    query,
                    page,
                    self.has_attributes,
                    time,
                    &mut self.outputs,
                );
            }
            answer => answer,
        };
        let found = self.queries.answered(query, answer, &self.config.user, &mut self.outputs);
        found.into_iter().for_each(|found| self.looked_up(found, now));
    }

    fn sent(&mut self, request: RequestId, sent: Sent, now: Now) -> Result<(), MissingEntries> {
        let Sent { id, offset, .. } = sent;
        match self.requests.answered(request) {
            Some(RequestPurpose::Send(number)) => self.settle_sent(number, &sent, now),
            // Otherwise a server could pass off another conversation, with its members, as the new group.
            Some(RequestPurpose::Query(query))
                if self.encryption.is_some()
                    && self
                        .queries
                        .created_by(query, &self.config.user)
                        .is_some_and(|id| id != sent.conversation) =>
            {
                self.group_query_ended(query, false, None);
                self.queries.refused(query, ErrorCode::BadFrame.into(), &mut self.outputs);
            }
            Some(RequestPurpose::Query(query)) => {
                self.record_own_change(query, &sent);
                self.group_query_ended(query, true, Some(&sent));
                self.queries.answered(query, Answer::Sent(sent), &self.config.user, &mut self.outputs);
            }
            Some(RequestPurpose::Keys(ticket)) => self.key_answered(ticket, Ok(Answer::Sent(sent)), now),
            Some(RequestPurpose::Repair(to)) => {
                self.repair_answered(&to, request, Ok(Answer::Sent(sent)), now)
            }
            _ => {}
        }
        match offset {
            Some(offset) if self.encryption.is_some() => self.hold_arrival(Arrival::Sent(offset, sent), now),
            Some(offset) => self.inbox.take_own_entry(offset, id, &mut self.outputs),
            None => Ok(()),
        }
    }

    fn refused(&mut self, request: RequestId, refusal: Refusal, server_time: Timestamp, now: Now) {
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
            Some(RequestPurpose::Repair(to)) => self.repair_answered(&to, request, Err(refusal), now),
            None if self.inbox.is_sync(request) => self.refused_sync(refusal, now),
            // The server does not know the acknowledged entry. The sync on the next connection finds out if the server
            // was restored.
            None if refusal.code == ErrorCode::CursorAhead => self.give_up(Some(refusal), now),
            None => {}
        }
    }

    pub(crate) fn refused_send(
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
            _ => self.fail(number, refusal),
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

    pub(crate) fn fail(&mut self, number: MessageNumber, failure: impl Into<Failure>) {
        let failure = self.reason_of(number, failure.into());
        if self.outbox.is_repeat(number) {
            self.repeat_refused(number, failure);
        } else if let Some(unsent) = self.outbox.settle(number, Outcome::Failed(failure), &mut self.outputs) {
            self.encrypted_settled(&unsent, Outcome::Failed(failure));
        }
    }

    fn looked_up(&mut self, found: SendLookupResult, now: Now) {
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
        let gives_up = self.queries.is_last_attempt(query) && !self.is_fetch(query);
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
            return self.repair_all(cursor, now);
        }
        if !refusal.code.is_retryable() {
            self.outputs.event(ClientEvent::Refused(refusal));
        }
        let retry = self.retry(refusal, now);
        self.inbox.sync_refused(retry);
    }

    /// Forgets what a restore of the server has made invalid. Returns `false`, and changes nothing, if the inbox has had no entry.
    pub(crate) fn start_over(&mut self, refusal: Refusal, now: Now) -> bool {
        let has_entries = self.inbox.start_over(&mut self.outputs);
        if has_entries {
            self.outbox.repeat_queued(&mut self.outputs);
            self.timeline_server_restored();
            self.encryption_server_restored(now);
            self.queries.forget_edits();
            self.read_marks.clear(refusal, &mut self.outputs);
        }
        has_entries
    }

    pub(crate) fn retry(&mut self, refusal: Refusal, now: Now) -> RetryDelay {
        // A sync is also repeated after a final refusal, whose reason lasts until an operator acts.
        let cap_ms = if refusal.code.is_retryable() { REQUEST_RETRY_CAP_MS } else { RETRY_CAP_MS };
        RetryDelay::after_refusal(now.monotonic, refusal.retry_after_ms, cap_ms, &mut self.random)
    }
}
