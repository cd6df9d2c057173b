//! Processes frames from the server, and checks that they fit the client's requests.

use iris_types::limits::{FRAME_PAYLOAD_BYTES_MAX, PAGE_ITEMS_MAX};
use iris_types::planted::{Bug, is_planted};
use iris_types::request::{Answer, AnswerKind, HistoryPage, RequestId, Sent};
use iris_types::{ErrorCode, HistoryEntry, Monotonic, Offset};

use super::{ClientConnection, ClientEvent, Entry, Stage};
use crate::authenticate::Ready;
use crate::batch::BatchItem;
use crate::frame::{ServerFrame, opcode};
use crate::framing::each_frame;
use crate::hello::ServerHello;
use crate::read_history::HistoryEnd;
use crate::read_inbox::{Gap, PageEnd};
use crate::refusal::Refused;
use crate::wire::DecodeError;

/// Error for a frame with which the server has violated the protocol. The client closes the connection with this code.
struct ProtocolViolation(ErrorCode);

const WRONG_STATE: ProtocolViolation = ProtocolViolation(ErrorCode::WrongState);

type FrameResult = Result<(), ProtocolViolation>;

pub(super) fn receive(
    connection: &mut ClientConnection,
    bytes: &[u8],
    now: Monotonic,
    events: &mut Vec<ClientEvent>,
) {
    if connection.stage == Stage::Closed {
        return;
    }
    connection.last_received_at = now;
    connection.pong_deadline = None;
    let before = events.len();
    let framed = each_frame(
        connection,
        |connection| &mut connection.partial,
        |_| FRAME_PAYLOAD_BYTES_MAX,
        bytes,
        now,
        |connection, opcode, payload| {
            let mut turn = FrameHandler { connection, events, before };
            if let Err(ProtocolViolation(code)) = turn.frame(opcode, payload) {
                connection.end_connection(code.into(), false, events);
            }
            connection.stage != Stage::Closed
        },
    );
    if framed.is_err() {
        connection.end_connection(ErrorCode::BadFrame.into(), false, events);
    }
}

struct FrameHandler<'a> {
    connection: &'a mut ClientConnection,
    events: &'a mut Vec<ClientEvent>,
    /// Number of events that were already in `events` when [`receive`] was called. Consecutive inbox entries are merged
    /// into one `Entries` event, but never into one of these older events.
    before: usize,
}

impl FrameHandler<'_> {
    fn frame(&mut self, opcode: u8, payload: &[u8]) -> FrameResult {
        // Before the server's Hello no version is chosen, so frames that only version 2 has are refused.
        if !opcode::is_in_version(opcode, self.connection.version) {
            return Err(WRONG_STATE);
        }
        match ServerFrame::decode(opcode, payload) {
            Ok(frame) => self.known_frame(frame),
            // A newer server may send frames that this version does not know. They are ignored.
            Err(DecodeError::UnknownOpcode(_)) => Ok(()),
            Err(_) => Err(ProtocolViolation(ErrorCode::BadFrame)),
        }
    }

    fn known_frame(&mut self, frame: ServerFrame) -> FrameResult {
        match (self.connection.stage, frame) {
            (_, ServerFrame::Closed(closed)) => {
                self.connection.end_connection(closed.refusal, true, self.events);
                Ok(())
            }
            (Stage::Opened, ServerFrame::Hello(hello)) => self.hello(hello),
            (Stage::LoggingIn, ServerFrame::Ready(ready)) => self.ready(ready),
            (Stage::LoggingIn, ServerFrame::Refused(refused)) => self.login_refused(refused),
            (Stage::Ready, frame) => self.ready_frame(frame),
            _ => Err(WRONG_STATE),
        }
    }

    fn ready_frame(&mut self, frame: ServerFrame) -> FrameResult {
        match frame {
            ServerFrame::Batch(items) => items.into_iter().try_for_each(|item| self.item(item)),
            ServerFrame::Answer(id, Answer::Sent(sent)) => self.sent(id, sent),
            ServerFrame::Answer(id, answer @ (Answer::Accepted(_) | Answer::Queued(_))) => {
                self.uncommitted(id, answer)
            }
            ServerFrame::Answer(id, answer) => self.answer(id, answer),
            ServerFrame::Entry(entry) => self.entry(entry),
            ServerFrame::Gap(gap) => self.gap(gap),
            ServerFrame::PageEnd(end) => self.page_end(end),
            ServerFrame::SyncNeeded(_) => self.event(ClientEvent::SyncNeeded),
            ServerFrame::HistoryEntry(item) => self.history(item.request, [item.entry]),
            ServerFrame::HistoryBatch(batch) => self.history(batch.request, batch.entries),
            ServerFrame::HistoryEnd(end) => self.history_end(end),
            ServerFrame::Presence(presence) => self.event(ClientEvent::Presence(presence)),
            ServerFrame::TypingNotice(typing) => self.event(ClientEvent::Typing(typing)),
            ServerFrame::Refused(refused) => self.refused(refused),
            ServerFrame::Pong(_) => self.event(ClientEvent::Pong),
            ServerFrame::Drain(drain) => self.event(ClientEvent::Drain(drain.hint)),
            ServerFrame::Load(load) => self.event(ClientEvent::Load { level: load.level }),
            ServerFrame::Hello(_) | ServerFrame::Ready(_) | ServerFrame::Closed(_) => Err(WRONG_STATE),
        }
    }

    fn answer(&mut self, request: RequestId, answer: Answer) -> FrameResult {
        match self.connection.expected_answers.remove(&request) {
            Some(expected) if expected.kind.includes(&answer) => {
                self.event(ClientEvent::Answered { request, answer })
            }
            _ => Err(WRONG_STATE),
        }
    }

    fn event(&mut self, event: ClientEvent) -> FrameResult {
        self.events.push(event);
        Ok(())
    }

    fn hello(&mut self, hello: ServerHello) -> FrameResult {
        if !self.connection.versions.contains(hello.version) {
            return Err(ProtocolViolation(ErrorCode::UnsupportedVersion));
        }
        self.connection.version = hello.version;
        self.connection.capabilities = self.connection.capabilities.common(hello.capabilities);
        self.connection.stage = Stage::LoggingIn;
        Ok(())
    }

    fn ready(&mut self, ready: Ready) -> FrameResult {
        self.connection.stage = Stage::Ready;
        let ClientConnection { version, capabilities, .. } = *self.connection;
        let Ready { attached, limits } = ready;
        self.event(ClientEvent::Ready { attached, version, capabilities, limits })
    }

    fn login_refused(&mut self, refused: Refused) -> FrameResult {
        let Refused { refusal, server_time, .. } = refused;
        self.event(ClientEvent::LoginRefused { refusal, server_time })
    }

    fn refused(&mut self, refused: Refused) -> FrameResult {
        let Refused { mut request, refusal, server_time, opcode } = refused;
        let connection = &mut self.connection;
        // An older server cannot read the id of a request that it does not know. It refuses each such request once.
        if request == RequestId(0)
            && refusal.code == ErrorCode::UnknownOpcode
            && let Some((id, _)) = connection.expected_answers.iter().find(|(_, it)| it.opcode == opcode)
        {
            request = *id;
        }
        if connection.sync_request == Some(request) {
            connection.sync_request = None;
        } else if connection.history_pages.remove(&request).is_none()
            && connection.expected_answers.remove(&request).is_none()
            && request != RequestId(0)
        {
            connection.sends_unanswered = connection.sends_unanswered.saturating_sub(1);
        }
        self.event(ClientEvent::Refused { request, refusal, server_time })
    }

    fn item(&mut self, item: BatchItem) -> FrameResult {
        match item {
            BatchItem::Sent(id, sent) => self.sent(id, sent),
            BatchItem::Entry(entry) => self.entry(entry),
        }
    }

    fn sent(&mut self, request: RequestId, sent: Sent) -> FrameResult {
        match self.connection.expected_answers.remove(&request).map(|expected| expected.kind) {
            // After a change of a group, the device gets the group's message as a separate entry with its body, so this
            // answer has no offset.
            Some(AnswerKind::Sent | AnswerKind::SentOrDone) if sent.offset.is_none() => {}
            Some(_) => return Err(WRONG_STATE),
            None => {
                self.connection.sends_unanswered = self.connection.sends_unanswered.saturating_sub(1);
            }
        }
        if let Some(offset) = sent.offset {
            self.advance(offset)?;
        }
        self.event(ClientEvent::Sent { request, sent })
    }

    /// Processes the answer Accepted or Queued, which only messages get.
    fn uncommitted(&mut self, request: RequestId, answer: Answer) -> FrameResult {
        let connection = &mut self.connection;
        if connection.expected_answers.contains_key(&request)
            || connection.history_pages.contains_key(&request)
        {
            return Err(WRONG_STATE);
        }
        connection.sends_unanswered = connection.sends_unanswered.saturating_sub(1);
        self.event(ClientEvent::Answered { request, answer })
    }

    fn entry(&mut self, entry: Entry) -> FrameResult {
        self.advance(entry.offset())?;
        self.connection.page_has_content = true;
        match self.events.get_mut(self.before..).and_then(<[_]>::last_mut) {
            Some(ClientEvent::Entries { entries, .. }) => entries.push(entry),
            _ => self.events.push(ClientEvent::Entries { gap: None, entries: vec![entry] }),
        }
        Ok(())
    }

    /// Records `offset` as that of the last received inbox entry. Fails with a protocol violation unless it directly
    /// follows the previous offset.
    fn advance(&mut self, offset: Offset) -> FrameResult {
        let is_rule_planted = is_planted(Bug::PushNotContiguous) || is_planted(Bug::GapNotReported);
        if self.connection.last.next() != Some(offset) && !is_rule_planted {
            return Err(WRONG_STATE);
        }
        self.connection.last = offset;
        Ok(())
    }

    fn gap(&mut self, gap: Gap) -> FrameResult {
        let Gap { first, last } = gap;
        if self.connection.sync_request.is_none() || self.connection.last.next() != Some(first) {
            return Err(WRONG_STATE);
        }
        self.connection.last = last;
        // One acknowledgement for the last expired entry stands for the whole gap.
        self.connection.acknowledged = Offset(last.0 - 1);
        self.connection.page_has_content = true;
        self.event(ClientEvent::Entries { gap: Some((first, last)), entries: Vec::new() })
    }

    fn page_end(&mut self, end: PageEnd) -> FrameResult {
        let PageEnd { request, last, log_end, live } = end;
        let connection = &mut self.connection;
        let is_planted = is_planted(Bug::GapNotReported) || is_planted(Bug::PushNotContiguous);
        if connection.sync_request != Some(request) || (connection.last != last && !is_planted) {
            return Err(WRONG_STATE);
        }
        if live {
            connection.sync_request = None;
        } else if !connection.page_has_content && connection.acknowledged >= last {
            // The page has no entries and is not the last one. The pages before it are stored, so it is acknowledged at
            // once.
            connection.acknowledge_empty_page(last);
        }
        connection.page_has_content = false;
        self.event(ClientEvent::PageEnd { request, last, log_end, live })
    }

    fn history(
        &mut self,
        request: RequestId,
        entries: impl IntoIterator<Item = HistoryEntry>,
    ) -> FrameResult {
        let page = self.connection.history_pages.get_mut(&request).ok_or(WRONG_STATE)?;
        page.extend(entries);
        if page.len() <= PAGE_ITEMS_MAX { Ok(()) } else { Err(ProtocolViolation(ErrorCode::BadFrame)) }
    }

    fn history_end(&mut self, end: HistoryEnd) -> FrameResult {
        let HistoryEnd { request, conversation, more } = end;
        let entries = self.connection.history_pages.remove(&request).ok_or(WRONG_STATE)?;
        let answer = Answer::HistoryPage(HistoryPage { conversation, entries, more });
        self.event(ClientEvent::Answered { request, answer })
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;
    use iris_types::keys::KeyRequest;
    use iris_types::request::Request;
    use iris_types::{DeviceId, Timestamp};

    use super::*;
    use crate::client::ClientConfig;
    use crate::{Capabilities, Versions};

    #[test]
    fn unknown_opcode_refuses_one_request_that_has_it() -> Result<(), Box<dyn std::error::Error>> {
        let config = ClientConfig {
            versions: Versions::ALL,
            capabilities: Capabilities::ALL,
            token: Bytes::from_static(b"token"),
            device: DeviceId::new("phone")?,
            nonce: [0; 16],
            at: Timestamp(0),
        };
        let mut connection = ClientConnection::new(config, Monotonic(0));
        connection.stage = Stage::Ready;
        connection.version = 1;
        let unknown = Request::Keys(KeyRequest::ReadSharedValues { after: Bytes::new() });
        for (id, request) in [(1, &Request::ListDevices), (2, &unknown), (3, &unknown)] {
            assert!(connection.request(RequestId(id), request).is_ok());
        }
        let refused = Refused::of(RequestId(0), ErrorCode::UnknownOpcode);
        let mut frame = Vec::new();
        Refused { opcode: Some(opcode::READ_SHARED_VALUES), ..refused }.encode(&mut frame);
        let mut events = Vec::new();
        connection.receive(&frame.repeat(3), Monotonic(0), &mut events);
        let event = |id| ClientEvent::Refused {
            request: RequestId(id),
            refusal: refused.refusal,
            server_time: Timestamp(0),
        };
        assert_eq!(events, [2, 3, 0].map(event));
        Ok(())
    }
}
