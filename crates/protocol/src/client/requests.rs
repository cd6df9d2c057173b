//! Requests that a client's connection sends.

use iris_types::request::{AnswerKind, Request, RequestId, SendMessage};
use iris_types::{Cursor, Durability, Target};

use super::{ClientConnection, ExpectedAnswer, Stage};
use crate::frame::{FrameTooLong, check_length, encode_request, opcode};
use crate::send_message::{self, put_send, send_len};
use crate::typing;

impl ClientConnection {
    /// Sends a request. Does nothing before the login is accepted, or after the connection has closed. `id` must differ
    /// from those of all unanswered requests, from 0 and from `u32::MAX`. It is ignored for acknowledgements and typing
    /// notices, which have no answers.
    ///
    /// # Errors
    /// [`FrameTooLong`] for a list that does not fit a frame; nothing is sent then.
    pub fn request(&mut self, id: RequestId, request: &Request) -> Result<(), FrameTooLong> {
        if self.stage != Stage::Ready {
            return Ok(());
        }
        match request {
            Request::SendMessage(message) => self.send(id, message),
            Request::ReadInbox { after, check } => {
                self.sync(id, Cursor { offset: *after, fingerprint: check.fingerprint() });
            }
            Request::Acknowledge { up_to } => self.acknowledge(*up_to),
            Request::Typing { target, on } => self.send_typing(target, *on),
            request => return self.ask(id, request),
        }
        Ok(())
    }

    /// Queues a message for sending. In protocol version 2, consecutive messages share a frame until the next call of
    /// [`Self::transmit`]. Does nothing before the login is accepted, or after the connection has closed.
    pub fn send(&mut self, id: RequestId, message: &SendMessage) {
        if self.stage != Stage::Ready {
            return;
        }
        self.sends_unanswered += 1;
        // All items of a SendBatch have the same durability, and none has attributes.
        if self.version == 1 || message.durability != Durability::Quorum || message.body.has_attributes() {
            send_message::encode(id, message, self.output.frames());
        } else {
            put_send(self.output.item(opcode::SEND_BATCH, send_len(message)), id, message);
        }
    }

    /// Tells the server that the user has started (`on`) or stopped typing in the conversation with `target`. The
    /// server does not answer.
    pub fn send_typing(&mut self, target: &Target, on: bool) {
        if self.stage == Stage::Ready {
            typing::encode(target, on, self.output.frames());
        }
    }

    /// Queues a request that has exactly one answer, and records which kind of answer to expect. Fails if the request
    /// does not fit a frame.
    fn ask(&mut self, id: RequestId, request: &Request) -> Result<(), FrameTooLong> {
        let out = self.output.frames();
        let start = out.len();
        encode_request(id, request, out);
        check_length(out, start)?;
        let opcode = out.get(start).copied();
        match request.properties().answer {
            AnswerKind::HistoryPage => drop(self.history_pages.insert(id, Vec::new())),
            kind => drop(self.expected_answers.insert(id, ExpectedAnswer { kind, opcode })),
        }
        Ok(())
    }
}
