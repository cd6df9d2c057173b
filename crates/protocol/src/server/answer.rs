//! Encodes the core's answers for the protocol version of a connection.

use iris_types::planted::{Bug, is_planted};
use iris_types::request::{Answer, InboxPage, RequestId, Sent};
use iris_types::{Durability, ErrorCode, Offset, Refusal, Timestamp};

use super::push_flow::PushDecision;
use super::{ACKNOWLEDGE_REQUEST, SYNC_REQUEST, ServerConnection, Stage};
use crate::batch::KIND_SENT;
use crate::entry::EntryEncoder;
use crate::frame::{encode_answer, opcode};
use crate::output::Output;
use crate::read_inbox::{Gap, PageEnd};
use crate::refusal::Refused;
use crate::send_message::SENT_BYTES;
use crate::{read_history, send_message};

pub(super) fn answer(connection: &mut ServerConnection, id: RequestId, answer: Answer) {
    match (connection.stage, answer) {
        (Stage::LoggingIn, Answer::Attached(attached)) => connection.accept_login(attached),
        (Stage::LoggingIn, Answer::Refused { refusal, server_time }) if id == ACKNOWLEDGE_REQUEST => {
            connection.refuse_login(refusal, server_time);
        }
        (Stage::Ready, answer) => ready_answer(connection, id, answer),
        _ => {}
    }
}

fn ready_answer(connection: &mut ServerConnection, id: RequestId, answer: Answer) {
    // Requests about keys have quotas of their own, and are among the costly ones.
    if let Answer::Refused { refusal, .. } = &answer
        && refusal.code == ErrorCode::RateLimited
        && !connection.costly_in_flight.iter().any(|(costly, _)| *costly == id)
    {
        connection.over_quota.refused(refusal.retry_after_ms);
    }
    settle(connection, id);
    match answer {
        Answer::Attached(_) => {}
        Answer::Sent(sent) => put_sent(connection, id, sent),
        Answer::InboxPage(page) => put_page(connection, &page),
        Answer::HistoryPage(page) => {
            read_history::encode_page(connection.version, id, &page, connection.output.frames());
        }
        Answer::Refused { refusal, server_time } if id == SYNC_REQUEST => {
            abandon_sync(connection, refusal, server_time);
        }
        Answer::Refused { refusal, server_time } => {
            if id == ACKNOWLEDGE_REQUEST {
                connection.flow.forget_acknowledged();
            }
            put_refused(connection, id, refusal, server_time);
        }
        answer => encode_answer(id, &answer, connection.output.frames()),
    }
}

fn settle(connection: &mut ServerConnection, id: RequestId) {
    connection.over_quota.answered(id);
    if id == ACKNOWLEDGE_REQUEST || id == SYNC_REQUEST {
        return;
    }
    connection.in_flight = connection.in_flight.saturating_sub(1);
    if let Some(at) = connection.costly_in_flight.iter().position(|(costly, _)| *costly == id) {
        connection.costly_in_flight.swap_remove(at);
        if connection.costly_in_flight.is_empty() {
            connection.costly_in_flight = Vec::new();
        }
    }
}

/// Queues the answer Sent for a message from this device. If the message's inbox entry could be pushed to the device
/// now, the answer carries its offset and replaces that push. Otherwise the answer has no offset, and the device gets
/// the entry by a later push or sync.
fn put_sent(connection: &mut ServerConnection, id: RequestId, mut sent: Sent) {
    let place = sent.offset.take();
    if let Some(offset) = place
        && connection.decide_push(offset, SENT_BYTES) == PushDecision::Push
    {
        sent.offset = place;
    }
    // An item of a Batch has no tagged fields, so it cannot name a durability.
    if connection.version == 1 || sent.durability != Durability::Quorum {
        encode_answer(id, &Answer::Sent(sent), connection.output.frames());
    } else {
        let out = connection.output.item(opcode::BATCH, 1 + SENT_BYTES);
        out.push(KIND_SENT);
        send_message::put_sent(out, id, &sent);
    }
}

/// Appends an inbox entry to `output`: as a frame of its own in protocol version 1, as an item of a Batch frame in
/// version 2 unless it has tagged fields.
pub(super) fn put_entry(output: &mut Output, version: u8, entry: &EntryEncoder<'_>) {
    if version == 1 || entry.has_tagged_fields() {
        entry.encode(output.frames());
    } else {
        entry.put_item(output.item(opcode::BATCH, entry.item_len()));
    }
}

fn put_page(connection: &mut ServerConnection, page: &InboxPage) {
    let Some(request) = connection.flow.reading_after(page.after) else { return }; // The sync was abandoned.
    if let Some((first, last)) = page.gap {
        put_gap(connection, first, last);
    }
    // Consecutive stubs that the client would not understand become one gap.
    let mut first_hidden = None;
    for (index, entry) in page.entries.iter().enumerate() {
        let outgoing = EntryEncoder::of(entry, connection.device.as_ref(), connection.capabilities);
        if !connection.flow.push_of_page(entry.offset, outgoing.len()) {
            return abandon_sync(connection, ErrorCode::DataCorrupt.into(), Timestamp(0));
        }
        if !connection.hides(entry) {
            put_entry(&mut connection.output, connection.version, &outgoing);
            continue;
        }
        let first = first_hidden.take().unwrap_or(entry.offset);
        if page.entries.get(index + 1).is_some_and(|next| connection.hides(next)) {
            first_hidden = Some(first);
        } else {
            put_gap(connection, first, entry.offset);
        }
    }
    let live = connection.flow.end_page(request, page.last);
    let last = connection.flow.last();
    PageEnd { request, last, log_end: page.last.max(last), live }.encode(connection.output.frames());
}

fn put_gap(connection: &mut ServerConnection, first: Offset, last: Offset) {
    connection.flow.skip_gap(last);
    if !is_planted(Bug::GapNotReported) {
        Gap { first, last }.encode(connection.output.frames());
    }
}

fn abandon_sync(connection: &mut ServerConnection, refusal: Refusal, server_time: Timestamp) {
    if let Some(request) = connection.flow.abandon() {
        put_refused(connection, request, refusal, server_time);
    }
}

fn put_refused(
    connection: &mut ServerConnection,
    request: RequestId,
    refusal: Refusal,
    server_time: Timestamp,
) {
    Refused { request, refusal, server_time, opcode: None }.encode(connection.output.frames());
}
