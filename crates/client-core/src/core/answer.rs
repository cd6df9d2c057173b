//! Processes events of the connection: logins, answers, inbox entries, and the end of the connection.

use iris_client_keys::Arrival;
use iris_protocol::Capabilities;
use iris_protocol::client::{ClientEvent as ConnectionEvent, Entry};
use iris_types::request::{Answer, Attached, RequestId, Sent};
use iris_types::{
    BodyKind, ConversationTitle, Cursor, ErrorCode, InboxEntry, InboxItem, Offset, Refusal, Target, Timestamp,
};

use crate::forged::{is_forged, reject_if_forged};
use crate::inbox::MissingEntries;
use crate::link::{AfterRefusal, after_refusal};
use crate::load::ServerLoad;
use crate::request::RequestPurpose;
use crate::{ClientCore, ClientEvent, Now, Outcome, Output, QueryNumber};

impl ClientCore {
    /// Processes events of the connection. If an event makes the client close the connection, the events after it are
    /// ignored.
    pub(super) fn handle_events(&mut self, events: Vec<ConnectionEvent>, now: Now) {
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
    pub(super) fn give_up(&mut self, refusal: Option<Refusal>, now: Now) {
        self.outputs.push(Output::Disconnect);
        self.lose(refusal, now);
    }

    /// Records that the connection has ended, and schedules a reconnect unless the client has stopped. `refusal` is the
    /// reason for the end, `None` if it is unknown.
    pub(super) fn lose(&mut self, refusal: Option<Refusal>, now: Now) {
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
    pub(super) fn hurry_connection(&mut self, now: Now) {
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
            || self.encryption.as_ref().is_some_and(|encryption| encryption.keys.query_count() > 0)
    }

    /// Does everything that is due: pings, retries, and the end of typing notices.
    pub(super) fn act_on_time(&mut self, now: Now) {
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
                self.has_format_3 = capabilities.contains(Capabilities::FORMAT_3);
                self.logged_in(attached, limits.requests_in_flight_max, now)
            }
            ConnectionEvent::LoginRefused { refusal, server_time } => {
                self.refused_login(refusal, server_time, now)
            }
            ConnectionEvent::Sent { request, sent } => return self.sent(request, sent, now),
            ConnectionEvent::Refused { request, refusal, server_time } => {
                self.refused(request, refusal, server_time, now)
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
                    if let Some(timeline) = &mut self.timeline {
                        timeline.list_arrived(&page.items, &mut self.outputs);
                    }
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
        self.inbox.connected(
            Cursor { offset: attached.cursor, fingerprint: attached.fingerprint },
            attached.server_time,
        );
        self.outbox.resume();
        self.journal_work().logged_in();
        self.outputs.event(ClientEvent::Ready);
        let is_behind = self.inbox.is_behind(attached.cursor);
        if let Some((keys, mut turn)) = self.keys_at(now) {
            keys.logged_in(attached.cursor, is_behind, &mut turn);
        }
        // A region was restored. Answers about keys may come before the refusal of the sync, and would look like an attack.
        let cursor = self.inbox.cursor();
        if self.inbox.has_missed_an_era(attached.last)
            && self.start_over(ErrorCode::CursorInvalid.into(), now)
        {
            self.journal_work().repair_all(cursor, now);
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

    pub(super) fn stop(&mut self, refusal: Refusal) {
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
        let may_hide_gap = gap.is_none() && self.inbox.may_hide_gap();
        if !self.inbox.confirm_cursor(gap.is_some(), entries.first()) {
            self.restore_found(self.inbox.cursor(), now);
            return Ok(());
        }
        if may_hide_gap && let Some((keys, mut turn)) = self.keys_at(now) {
            keys.end_transcripts(&mut turn);
        }
        for entry in &mut entries {
            if let Entry::Whole(InboxEntry { item: InboxItem::Message(message), .. }) = entry {
                let is_direct = matches!(message.with, ConversationTitle::User(_));
                reject_if_forged(&mut message.body, &message.from, is_direct);
                self.typing_users.message_received(message.conversation, &message.from, &mut self.outputs);
            } else if let Entry::Whole(InboxEntry { item: InboxItem::Keys(notice), .. }) = entry
                && let Some(encryption) = &mut self.encryption
            {
                encryption.keys.notice(notice, &self.config.user);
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
    pub(super) fn page_ended(&mut self, live: bool) {
        if self.inbox.page_end(live, &mut self.outputs) {
            self.outbox.repeat_queued(&mut self.outputs);
        }
    }

    /// Stores inbox entries, whose messages have the bodies that the application is to get.
    pub(super) fn store_entries(
        &mut self,
        gap: Option<(Offset, Offset)>,
        entries: Vec<Entry>,
        now: Now,
    ) -> Result<(), MissingEntries> {
        self.journal_work().record_entries(&entries);
        self.entries_arrived(gap.is_some(), &entries);
        let own = self.inbox.take(gap, entries, &mut self.conversations, &mut self.outputs)?;
        if gap.is_some() {
            // The results of queued messages may have been among the expired entries. So `expired` behind the gap may be the
            // result of a second copy of a committed message, and must not settle it.
            self.outbox.repeat_queued(&mut self.outputs);
            // So may the entries of lost messages that a copy of this device has repeated.
            for lost in self.journal.oldest_losses() {
                self.queries.look_up(lost);
            }
        }
        for entry in &own {
            self.own_entry(entry, now);
            self.journal_work().record_end(entry);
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
            (Some(RequestPurpose::Repair(to)), answer) => {
                self.journal_work().repair_answered(&to, request, Ok(answer), now)
            }
            _ => {}
        }
    }

    pub(super) fn query_answered(&mut self, query: QueryNumber, answer: Answer, now: Now) {
        if let Answer::HistoryPage(page) = &answer {
            self.journal_work().end_losses_in(page);
        }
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
                let change = self.queries.change_of(query);
                self.journal_work().record_own_change(change, &sent);
                self.group_query_ended(query, true, Some(&sent));
                self.queries.answered(query, Answer::Sent(sent), &self.config.user, &mut self.outputs);
            }
            Some(RequestPurpose::Keys(ticket)) => self.key_answered(ticket, Ok(Answer::Sent(sent)), now),
            Some(RequestPurpose::Repair(to)) => {
                self.journal_work().repair_answered(&to, request, Ok(Answer::Sent(sent)), now)
            }
            _ => {}
        }
        match offset {
            Some(offset) if self.encryption.is_some() => self.hold_arrival(Arrival::Sent(offset, sent), now),
            Some(offset) => self.inbox.take_own_entry(offset, id, &mut self.outputs),
            None => Ok(()),
        }
    }
}
