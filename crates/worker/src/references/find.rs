//! Answers queries for the messages to which a page of an inbox or a conversation list refers. The worker that owns a
//! conversation reads its messages for any worker. It does not check membership: a user may read a message to which the
//! user's own rows refer, even after leaving the conversation.

use std::collections::VecDeque;

use bytes::Bytes;
use iris_server_limits::REFERENCES_WAIT_MS_MAX;
use iris_tables::{Table, TableError};
use iris_types::{RunName, VnodeId};
use iris_vnode::page::MessageKey;
use iris_vnode::removal::Redaction;
use iris_vnode::rows;
use iris_vnode::rows::MessageRow;

use crate::calls::read::{ReadResult, ReadWhat};
use crate::context::Context;
use crate::loading::reads::push_read;
use crate::loading::state::LoadPurpose;
use crate::memory::vnodes::Vnodes;
use crate::output::Output;
use crate::peer_messages::{MessageAnswer, MessagePart, MessageQuery, WorkerMessage};
use crate::references::state::{Asker, HeldQuery};
use crate::tasks::Task;

/// Greatest number of queries for referenced messages that may wait because too many messages are being read from runs.
/// Further queries are dropped, and the workers that sent them ask again.
const HELD_QUERIES_MAX: usize = iris_server_limits::HELD_QUERIES_MAX;

/// Handles a query for the messages to which a page refers. Messages that are in memory tables are sent to the asking
/// worker at once. The others are read from runs, as soon as fewer than `message_reads_max` reads are under way, and
/// sent then.
pub(crate) fn find_messages(vnodes: &mut Vnodes, cx: &mut Context, query: MessageQuery) {
    if !cx.lifecycle.is_serving() {
        return; // The rows are not loaded yet.
    }
    let MessageQuery { asker: worker, page, wait_ms, part, messages } = query;
    let until = cx.clocks.mono.plus_millis(wait_ms.min(REFERENCES_WAIT_MS_MAX));
    let (mut found, mut stored) = (Vec::new(), VecDeque::new());
    for (vnode, message) in messages {
        let hosted = vnodes.get(vnode).filter(|_| vnodes.accepts(vnode));
        let Some(hosted) = hosted else { continue }; // The vnode has another owner soon, or has one already.
        match hosted.in_memory(Table::Messages, &rows::message_key(message.0, message.1)) {
            Some(value) => found.push((message, part.of(message, value, &hosted.redaction(cx)))),
            None if cx.referring_pages.reads.contains(&(worker, page, message)) => {} // It is being read.
            None => stored.push_back((vnode, message)),
        }
    }
    if !found.is_empty() {
        send_messages(cx, Asker { worker, page, part }, found, Vec::new());
    }
    // If the query is dropped here, the page requests its messages again.
    if !stored.is_empty() && cx.referring_pages.held.len() < HELD_QUERIES_MAX {
        cx.referring_pages.held.insert((until, worker, page), HeldQuery { part, messages: stored });
        read_held_messages(vnodes, cx);
    }
}

/// Starts to read the messages of waiting queries from runs, until `message_reads_max` reads are under way. The worker
/// calls this in each turn, because reads may have ended.
pub(crate) fn read_held_messages(vnodes: &mut Vnodes, cx: &mut Context) {
    let reads_max = cx.config.limits.message_reads_max;
    while let Some((asker, vnode, message)) = cx.referring_pages.next_held(cx.clocks.mono, reads_max) {
        // If the vnode has left since, its new owner has the message. A repeated query starts no second read.
        if vnodes.accepts(vnode) && cx.referring_pages.reads.insert((asker.worker, asker.page, message)) {
            let purpose = LoadPurpose::Message { asker, vnode, message };
            push_read(vnodes, cx, vnode, ReadWhat::Message(message), purpose);
        }
    }
}

/// Sends a message that was read from runs to the worker that needs it for a page.
pub(crate) fn message_read(
    vnodes: &Vnodes,
    cx: &mut Context,
    asker: Asker,
    (vnode, message): (VnodeId, MessageKey),
    result: Result<ReadResult, TableError>,
) {
    cx.referring_pages.reads.remove(&(asker.worker, asker.page, message));
    let Some(redaction) = vnodes.get(vnode).map(|hosted| hosted.redaction(cx)) else {
        return cx.defect("a message of a vnode that is not on this worker");
    };
    let found = match result {
        Ok(ReadResult::Keys(values)) => {
            values.into_iter().next().flatten().and_then(|row| asker.part.of(message, row, &redaction))
        }
        Ok(ReadResult::Rows(_)) => return cx.defect("a range of rows in the place of a message"),
        Err(TableError::Io { run, .. }) => return send_messages(cx, asker, Vec::new(), vec![(message, run)]),
        Err(TableError::Corrupt { .. } | TableError::Missing { .. }) => None,
    };
    send_messages(cx, asker, vec![(message, found)], Vec::new());
}

impl MessagePart {
    /// Returns the part of a message that a page needs, from the message's row `value`. `None` if the row is damaged.
    fn of(self, key: MessageKey, value: Bytes, redaction: &Redaction) -> Option<MessageRow> {
        let mut row = MessageRow::decode(value).ok()?;
        redaction.apply_to_row(key, &mut row);
        Some(match self {
            Self::Whole => row,
            Self::Preview => MessageRow { body: row.body.shortened(), ..row },
        })
    }
}

fn send_messages(
    cx: &mut Context,
    asker: Asker,
    messages: Vec<(MessageKey, Option<MessageRow>)>,
    unreadable: Vec<(MessageKey, RunName)>,
) {
    let answer = MessageAnswer { page: asker.page, messages, unreadable };
    if asker.worker == cx.config.index {
        cx.tasks.push_back(Task::AddMessages(answer));
    } else {
        cx.push_output(Output::ToWorker { to: asker.worker, message: WorkerMessage::MessageAnswer(answer) });
    }
}
