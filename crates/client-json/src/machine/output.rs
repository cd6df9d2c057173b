//! Outputs of a turn as JSON.

use iris_client_core::{
    ClientEvent, DecryptedNumber, HandledUpTo, MessageNumber, Output, QueryNumber, TimelineNotice,
};
use iris_types::Offset;
use serde::{Deserialize, Serialize};

use super::OperationRow;
use crate::{ErrorEvent, Event, EventCodec};

/// Work for the TypeScript SDK, which has to carry out the outputs in their order.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Output"))]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum OutputJson {
    Connect {
        at: u64,
    },
    Disconnect,
    Store {
        token: u64,
        operations: Vec<OperationRow>,
    },
    /// The message for which the command `send` returned this number is now durable in the outbox.
    Stored {
        number: u64,
    },
    /// The server has the message with this number, which waits for the region of its conversation.
    Queued {
        number: u64,
    },
    /// The server has refused the login or closed the connection. The client connects again by itself. With
    /// `unknown_opcode` the connection stays, but the server cannot encrypt.
    Refused {
        error: ErrorEvent,
    },
    /// The server has refused the device for good. The client does not connect again.
    Stopped {
        error: ErrorEvent,
    },
    /// The answer to the command `file_ticket`.
    Ticket {
        query: u64,
        ticket: String,
    },
    /// Events for the application. `answer` names the query that they answer, if any. Unless `mark` is `null`, pass it
    /// to `Machine.handled` once the application has processed all of them.
    Events {
        events: Vec<Event>,
        answer: Option<AnswerJson>,
        mark: Option<MarkJson>,
    },
}

/// Number of the query that a list of events answers, and a flag that says if these events complete the answer.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Answer"))]
pub struct AnswerJson {
    query: u64,
    /// `true` if these events end the answer to the query, `false` if further pages of it follow.
    is_complete: bool,
}

/// The events that the application has processed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Mark"))]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum MarkJson {
    Entries { offset: u64 },
    Send { number: u64 },
    Query { number: u64 },
    Decrypted { number: u64 },
}

impl OutputJson {
    pub fn new(output: &Output, codec: &EventCodec) -> Self {
        match output {
            Output::Connect { at } => Self::Connect { at: at.0 },
            Output::Disconnect => Self::Disconnect,
            Output::Store { token, operations } => Self::Store {
                token: token.0,
                operations: operations.iter().map(|operation| OperationRow::new(operation, codec)).collect(),
            },
            Output::Event(ClientEvent::Stored { number }) => Self::Stored { number: number.0 },
            Output::Event(ClientEvent::Queued { number, .. }) => Self::Queued { number: number.0 },
            Output::Event(ClientEvent::Refused(refusal)) => Self::Refused { error: (*refusal).into() },
            Output::Event(ClientEvent::Stopped(refusal)) => Self::Stopped { error: (*refusal).into() },
            Output::Event(ClientEvent::FileTicket { query, result: Ok(ticket) }) => {
                Self::Ticket { query: query.0, ticket: ticket.ticket.clone() }
            }
            Output::Event(event) => Self::Events {
                events: codec.events(event),
                answer: answer_of(event),
                mark: event.mark().map(Into::into),
            },
        }
    }
}

/// Returns the query that an event answers, wholly or in part. `None` if nobody has asked for the event.
fn answer_of(event: &ClientEvent) -> Option<AnswerJson> {
    let last = event.answers();
    let query = match event {
        ClientEvent::HistoryPage { query, .. }
        | ClientEvent::Strict { query, .. }
        | ClientEvent::Timeline(TimelineNotice::Found { query, .. }) => *query,
        _ => last?,
    };
    Some(AnswerJson { query: query.0, is_complete: last.is_some() })
}

impl From<HandledUpTo> for MarkJson {
    fn from(mark: HandledUpTo) -> Self {
        match mark {
            HandledUpTo::Entries(offset) => Self::Entries { offset: offset.0 },
            HandledUpTo::Send(number) => Self::Send { number: number.0 },
            HandledUpTo::Query(number) => Self::Query { number: number.0 },
            HandledUpTo::Decrypted(number) => Self::Decrypted { number: number.0 },
        }
    }
}

impl From<MarkJson> for HandledUpTo {
    fn from(mark: MarkJson) -> Self {
        match mark {
            MarkJson::Entries { offset } => Self::Entries(Offset(offset)),
            MarkJson::Send { number } => Self::Send(MessageNumber(number)),
            MarkJson::Query { number } => Self::Query(QueryNumber(number)),
            MarkJson::Decrypted { number } => Self::Decrypted(DecryptedNumber(number)),
        }
    }
}
