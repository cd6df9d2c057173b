//! Uploads and messages with files in the data directories of [`crate::formats`].

use std::fmt::Write as _;

use iris_types::files::{CreateFile, OpenFile, StoredFile};
use iris_types::request::{Answer, Request, SendMessage};
use iris_types::{Attributes, FileId};
use iris_worker::account::{AccountAnswer, AccountCall, FileCall, FileCursor, ListedFile};
use iris_worker::{FileRow, Seal};

use crate::formats::to_group;
use crate::server::{Server, sent, user};

const AUTHOR: &str = "tina";
const OTHER: &str = "udo";
/// Numbers of the files that are sent before and after the flush. The next number is that of an upload without a message.
const SENT: [u8; 2] = [80, 82];
/// Numbers of the files that are sent in the same way, and then removed by an administrator.
const REMOVED: [u8; 2] = [86, 88];

pub(crate) fn write_before_flush(server: &mut Server) {
    write_sealed_and_removed(server, SENT[0], REMOVED[0]);
}

pub(crate) fn write_after_flush(server: &mut Server) {
    write_sealed_and_removed(server, SENT[1], REMOVED[1]);
}

/// Describes the files that can be downloaded. Formats without files have none.
pub(crate) fn describe(server: &mut Server, seen: &mut String) {
    for number in SENT[0]..SENT[1] + 2 {
        let open = OpenFile { target: user(AUTHOR).into(), file: FileId::from_bytes([number; 16]) };
        let answer = server.ask(OTHER, Request::OpenFile(open));
        if let Answer::FileTicket(Ok(ticket)) = answer {
            writeln!(seen, "file {number} of {AUTHOR}: {} bytes", ticket.size).unwrap();
        }
    }
    for (stored, row) in rows(server).into_iter().filter(|(_, row)| row.seal.is_some() || row.is_removed) {
        let seal = row.seal.map(|seal| seal.0[0]);
        writeln!(
            seen,
            "row of file {}: seal {seal:?}, removed: {}",
            stored.file.to_bytes()[0],
            row.is_removed
        )
        .unwrap();
    }
}

/// Returns the rows of all files.
fn rows(server: &mut Server) -> Vec<(StoredFile, FileRow)> {
    let mut all = Vec::new();
    let mut cursor = Some(FileCursor::default());
    while let Some(from) = cursor.take() {
        if let AccountAnswer::FileRows { rows, next } =
            server.call_account(AUTHOR, AccountCall::ScanFileRows { from })
        {
            all.extend(rows);
            cursor = next;
        }
    }
    all
}

fn write_sealed_and_removed(server: &mut Server, sealed: u8, removed: u8) {
    for (number, call) in [(sealed, FileCall::Seal(Seal([sealed; 32]))), (removed, FileCall::Remove)] {
        write(server, number);
        let is_wanted = |(stored, _): &(StoredFile, _)| stored.file == FileId::from_bytes([number; 16]);
        let (stored, row) = rows(server).into_iter().find(is_wanted).unwrap();
        let call = AccountCall::File { file: ListedFile::of(stored, &row), call };
        assert_eq!(server.call_account(AUTHOR, call), AccountAnswer::File { applies: true });
    }
}

fn write(server: &mut Server, number: u8) {
    for number in [number, number + 1] {
        let file = FileId::from_bytes([number; 16]);
        let create = CreateFile { target: user(OTHER).into(), file, size: u64::from(number) * 1_000 };
        let answer = server.ask(AUTHOR, Request::CreateFile(create));
        assert!(matches!(answer, Answer::FileTicket(Ok(_))), "{answer:?}");
    }
    let mut attributes = Attributes::new();
    attributes.file = Some(FileId::from_bytes([number; 16]));
    let send = to_group(number, "a file");
    let body = send.body.with_attributes(attributes);
    let send = SendMessage { to: user(OTHER).into(), body, ..send };
    sent(server.ask(AUTHOR, Request::SendMessage(send))).unwrap();
}
