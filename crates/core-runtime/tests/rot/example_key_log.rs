//! The key log of a conversation in the data directories of [`crate::formats`].

use std::fmt::Write as _;

use iris_types::KeyEventNumber;
use iris_types::keys::{
    KeyAnswer, KeyEventKind, KeyLogFrom, KeyRequest, PutKeyEvent, ReadKeyEvent, ReadKeyLog,
};
use iris_types::request::Answer;
use sha2::{Digest, Sha256};

use crate::server::{Server, user};

const AUTHOR: &str = "alice";
const OTHER: &str = "dave";

pub(crate) fn write_before_flush(server: &mut Server) {
    put(server, 0, KeyEventKind::CREATED, &format!("{}the end of a piece", "keys ".repeat(2_000)));
}

pub(crate) fn write_after_flush(server: &mut Server) {
    put(server, 1, KeyEventKind::REKEYED, "only in the log");
}

/// Checks that a retry is recognised, and that the next key event follows.
pub(crate) fn continue_with(server: &mut Server) {
    write_after_flush(server);
    put(server, 2, KeyEventKind::REKEYED, "new");
}

pub(crate) fn describe(server: &mut Server, seen: &mut String) {
    let read =
        ReadKeyLog { target: user(AUTHOR).into(), from: KeyLogFrom::After(KeyEventNumber::ZERO), limit: 9 };
    let Answer::Keys(KeyAnswer::KeyLog(page)) = server.ask(OTHER, KeyRequest::ReadKeyLog(read).into()) else {
        panic!("no key log");
    };
    writeln!(seen, "key log: {} key events, created by {}", page.last, page.created).unwrap();
    for event in page.events {
        let (number, from) = (event.number, event.length.saturating_sub(18));
        let read = ReadKeyEvent { target: user(AUTHOR).into(), number, from, length: 99 };
        let Answer::Keys(KeyAnswer::KeyEventBytes(end)) =
            server.ask(OTHER, KeyRequest::ReadKeyEvent(read).into())
        else {
            panic!("no key event {number}");
        };
        let (kind, end) = (event.kind.0, String::from_utf8_lossy(&end));
        writeln!(
            seen,
            "  {number} of kind {kind} by {}: {} bytes up to \"{end}\"",
            event.author, event.length
        )
        .unwrap();
    }
}

fn put(server: &mut Server, after: u64, kind: KeyEventKind, text: &str) {
    let (after, hash, rest) = (KeyEventNumber(after), Sha256::digest(text).into(), text.to_owned().into());
    let put = PutKeyEvent {
        target: user(OTHER).into(),
        after,
        kind,
        hash,
        parts: 0,
        rest,
        notify: vec![user(OTHER)],
    };
    assert_eq!(server.ask(AUTHOR, KeyRequest::PutKeyEvent(put).into()), Answer::Done);
}
