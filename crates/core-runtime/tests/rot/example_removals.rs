//! Removed and expiring messages in the data directories of [`crate::formats`].

use std::fmt::Write as _;

use iris_types::request::{Answer, HistoryFrom, ReadHistory, Request, SendMessage};
use iris_types::{Attributes, RemovedMessage, Timestamp};

use crate::formats::{id, to_group};
use crate::server::{NOON, Server, sent, user};

const AUTHOR: &str = "rita";
const OTHER: &str = "sven";

pub(crate) fn write_before_flush(server: &mut Server) {
    write(server, 70);
}

pub(crate) fn write_after_flush(server: &mut Server) {
    write(server, 73);
}

/// Describes the history, which is empty in formats without removals.
pub(crate) fn describe(server: &mut Server, seen: &mut String) {
    let read = ReadHistory { with: user(AUTHOR).into(), from: HistoryFrom::Latest, limit: 9 };
    let Answer::HistoryPage(page) = server.ask(OTHER, Request::ReadHistory(read)) else {
        panic!("no history")
    };
    for entry in page.entries {
        let text = if entry.body.as_stub().is_some() { "a stub" } else { entry.body.as_text().unwrap() };
        writeln!(seen, "message {} of {AUTHOR}: {text}", entry.seq).unwrap();
    }
}

/// Writes a message, its deletion, and a message that expires in 20 days. Their ids have the numbers from `number` on.
fn write(server: &mut Server, number: u8) {
    let first = server.send(AUTHOR, OTHER, id(number), "a mistake");
    let mut deletion = Attributes::new();
    deletion.quiet = true;
    deletion.removes = vec![RemovedMessage::new(first.seq, first.id)];
    let mut expiring = Attributes::new();
    expiring.expires_at = Some(Timestamp(NOON + 20 * 24 * 3_600_000));
    for (number, text, attributes) in
        [(number + 1, "its deletion", deletion), (number + 2, "expiring", expiring)]
    {
        let send = to_group(number, text);
        let send =
            SendMessage { to: user(OTHER).into(), body: send.body.with_attributes(attributes), ..send };
        sent(server.ask(AUTHOR, Request::SendMessage(send))).unwrap();
    }
}
