//! The relay's side of the protocol, without sockets. It knows only what pairs of the benchmarks need: one device for
//! each user, who stays connected, and direct conversations in which one user writes.

use std::collections::{HashMap, VecDeque};

use anyhow::{Context, Result, bail};
use iris_edge::TokenSecret;
use iris_protocol::authenticate::Ready;
use iris_protocol::entry::Entry;
use iris_protocol::hello::ServerHello;
use iris_protocol::ping::Pong;
use iris_protocol::read_inbox::PageEnd;
use iris_protocol::{Capabilities, ClientFrame, ServerFrame, ServerLimits, Versions};
use iris_types::request::{Answer, Attached, Request, RequestId, SendMessage, Sent};
use iris_types::{
    ConversationId, ConversationTitle, InboxEntry, InboxItem, InboxMessage, Offset, Receipt, ReceiptMarkers,
    Seq, Target, Timestamp, UserId,
};

use crate::frames::Frames;

/// State of all connections of the relay.
pub(super) struct Router {
    secret: TokenSecret,
    sessions: Vec<Session>,
    /// Index of each user's connection.
    connections: HashMap<UserId, usize>,
    /// Connections that have output.
    writing: Vec<usize>,
}

#[derive(Default)]
struct Session {
    user: Option<UserId>,
    incoming: Frames,
    output: Vec<u8>,
    /// Offset of the last entry.
    offset: Offset,
    /// Conversation in which the user writes. It is looked up at the first message.
    route: Option<Route>,
    /// Messages that the device has not acknowledged. The pace of their sender bounds their number.
    delivered: VecDeque<(Offset, Route)>,
}

/// A conversation between two connections, with the seq of a message in it.
#[derive(Clone, Copy)]
struct Route {
    from: usize,
    to: usize,
    conversation: ConversationId,
    seq: Seq,
}

impl Router {
    pub(super) fn new(secret: TokenSecret) -> Self {
        Self { secret, sessions: Vec::new(), connections: HashMap::new(), writing: Vec::new() }
    }

    /// Returns the index of a new connection: 0, 1, 2, and so on.
    pub(super) fn add_connection(&mut self) -> usize {
        self.sessions.push(Session::default());
        self.sessions.len() - 1
    }

    /// Handles decrypted bytes of a connection. Fails for anything that a benchmark of pairs does not send.
    pub(super) fn received(&mut self, index: usize, bytes: &[u8], now: Timestamp) -> Result<()> {
        let mut incoming = std::mem::take(&mut self.sessions[index].incoming);
        let mut result = Ok(());
        incoming.feed(bytes, |opcode, payload| {
            if result.is_ok() {
                result = self.frame(index, opcode, payload, now);
            }
        });
        self.sessions[index].incoming = incoming;
        result
    }

    /// Passes the output of each connection that has some to `write`.
    pub(super) fn take_output(&mut self, mut write: impl FnMut(usize, &[u8])) {
        for index in self.writing.drain(..) {
            let output = &mut self.sessions[index].output;
            write(index, output);
            output.clear();
        }
    }

    fn frame(&mut self, index: usize, opcode: u8, payload: &[u8], now: Timestamp) -> Result<()> {
        match ClientFrame::decode(opcode, payload)? {
            ClientFrame::Hello(hello) => {
                let version = Versions::ALL.best_common(hello.versions).context("no common version")?;
                self.put(index, &ServerFrame::Hello(ServerHello { version, capabilities: Capabilities(0) }))
            }
            ClientFrame::Authenticate(login) => self.log_in(index, &login.token, now),
            ClientFrame::Ping(ping) => self.put(index, &ServerFrame::Pong(Pong { token: ping.token })),
            ClientFrame::Request(id, request) => self.request(index, id, request, now),
            ClientFrame::SendBatch(items) => items.into_iter().try_for_each(|(id, message)| {
                self.forward(index, id, message.ok().context("an invalid message")?, now)
            }),
        }
    }

    fn log_in(&mut self, index: usize, token: &[u8], now: Timestamp) -> Result<()> {
        let (user, _) = iris_edge::token::inspect(&self.secret, token)?;
        if self.connections.insert(user.clone(), index).is_some() {
            bail!("{user} has connected again, and the relay has kept nothing");
        }
        self.sessions[index].user = Some(user);
        let attached =
            Attached { cursor: Offset::ZERO, last: Offset::ZERO, server_time: now, fingerprint: None };
        self.put(index, &ServerFrame::Ready(Ready { attached, limits: ServerLimits::default() }))
    }

    fn request(&mut self, index: usize, id: RequestId, request: Request, now: Timestamp) -> Result<()> {
        match request {
            Request::SendMessage(message) => self.forward(index, id, message, now),
            Request::Acknowledge { up_to } => self.acknowledge(index, up_to, now),
            Request::ReadInbox { .. } => {
                let last = self.sessions[index].offset;
                self.put(
                    index,
                    &ServerFrame::PageEnd(PageEnd { request: id, last, log_end: last, live: true }),
                )
            }
            Request::Keys(_) => self.put(index, &ServerFrame::Answer(id, Answer::Done)),
            other => bail!("the relay has no {}", other.name()),
        }
    }

    fn forward(&mut self, index: usize, id: RequestId, message: SendMessage, now: Timestamp) -> Result<()> {
        let from = self.user(index)?;
        let mut route = match self.sessions[index].route {
            Some(route) => route,
            None => {
                let Target::User(recipient) = &message.to else { bail!("the relay has no groups") };
                let to = *self.connections.get(recipient).context("the recipient is not connected")?;
                Route { from: index, to, conversation: message.to.conversation(&from), seq: Seq(0) }
            }
        };
        route.seq.0 += 1;
        self.sessions[index].route = Some(route);

        let Route { conversation, seq, .. } = route;
        let SendMessage { id: message_id, body, durability, .. } = message;
        let offset = Some(self.next_offset(index));
        let sent = Sent { id: message_id, conversation, seq, sent_at: now, offset, durability };
        self.put(index, &ServerFrame::Answer(id, Answer::Sent(sent)))?;

        let with = ConversationTitle::User(from.clone());
        let message =
            InboxMessage { conversation, seq, id: message_id, from, with, origin: None, sent_at: now, body };
        let offset = self.put_entry(route.to, InboxItem::Message(message))?;
        self.sessions[route.to].delivered.push_back((offset, route));
        Ok(())
    }

    /// Sends a receipt for the newest message that the acknowledgement covers.
    fn acknowledge(&mut self, index: usize, up_to: Offset, now: Timestamp) -> Result<()> {
        let delivered = &mut self.sessions[index].delivered;
        let covered = delivered.partition_point(|(offset, _)| *offset <= up_to);
        let Some((_, route)) = delivered.drain(..covered).next_back() else {
            return Ok(()); // A sender has acknowledged its own messages, or receipts.
        };
        let marks = ReceiptMarkers { delivered: route.seq, read: Seq(0) };
        let receipt = Receipt { conversation: route.conversation, user: self.user(index)?, marks, at: now };
        self.put_entry(route.from, InboxItem::Receipt(receipt))?;
        Ok(())
    }

    fn user(&self, index: usize) -> Result<UserId> {
        self.sessions[index].user.clone().context("a request before the login")
    }

    fn next_offset(&mut self, index: usize) -> Offset {
        let offset = &mut self.sessions[index].offset;
        offset.0 += 1;
        *offset
    }

    fn put_entry(&mut self, index: usize, item: InboxItem) -> Result<Offset> {
        let offset = self.next_offset(index);
        self.put(index, &ServerFrame::Entry(Entry::Whole(InboxEntry { offset, item })))?;
        Ok(offset)
    }

    fn put(&mut self, index: usize, frame: &ServerFrame) -> Result<()> {
        let output = &mut self.sessions[index].output;
        if output.is_empty() {
            self.writing.push(index);
        }
        Ok(frame.encode(output)?)
    }
}
