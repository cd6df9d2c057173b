//! Compares `docs/reference/protocol.md` with the code: opcodes, errors, limits, and the sessions byte by byte.
//!
//! `UPDATE_SESSION=1` writes the sessions into the document.

#![allow(clippy::unwrap_used, clippy::indexing_slicing)]

use std::fmt::Write as _;
use std::path::PathBuf;
use std::sync::Arc;

use iris_protocol::server::ServerConfig;
use iris_protocol::{ClientFrame, DrainHint, Versions, frame};
use iris_types::limits as l;
use iris_types::request::{
    HistoryFrom, ListConversations, MarkRead, ReadHistory, Request, RequestId, SendMessage,
};
use iris_types::{
    Change, ChangeGroup, ConversationId, CreateGroup, ErrorCode, GroupChange, GroupDescription, GroupReceipt,
    GroupTitle, InboxItem, Offset, Policy, ReceiptMarkers, Role, Seq, Target, Timestamp, Typing,
};

use crate::scripted;
use crate::scripted::{Pair, Side, message, message_id, user};

fn path(name: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../../docs").join(name)
}

fn document() -> String {
    std::fs::read_to_string(path("reference/protocol.md")).unwrap()
}

/// Cells of the rows of the table under a heading.
fn rows(document: &str, heading: &str) -> Vec<Vec<String>> {
    let section = document.split(heading).nth(1).unwrap();
    let table = section.lines().skip_while(|line| !line.starts_with('|')).skip(2);
    table
        .take_while(|line| line.starts_with('|'))
        .map(|line| line.trim_matches('|').split('|').map(|cell| cell.trim().to_owned()).collect())
        .collect()
}

#[test]
fn documented_errors_are_those_of_the_code() {
    let told: Vec<_> =
        rows(&document(), "\n## 14. Errors").into_iter().map(|row| row[..3].to_vec()).collect();
    let known: Vec<_> = ErrorCode::ALL
        .iter()
        .map(|code| {
            let retryable = if code.is_retryable() { "yes" } else { "no" };
            vec![(*code as u16).to_string(), code.name().to_owned(), retryable.to_owned()]
        })
        .collect();
    assert_eq!(told, known);
}

#[test]
fn documented_limits_are_those_of_the_code() {
    let known: &[(&str, u64)] = &[
        ("HELLO_MS_MIN", iris_server_limits::HELLO_MS_MIN),
        ("HANDSHAKE_MS_MAX", l::HANDSHAKE_MS_MAX),
        ("LOGIN_MS_MAX", l::LOGIN_MS_MAX),
        ("LOGIN_TRIAL_MS_MAX", iris_server_limits::LOGIN_TRIAL_MS_MAX),
        ("PARTIAL_FRAME_MS_MAX", l::PARTIAL_FRAME_MS_MAX),
        ("HTTP_HEAD_MS_MAX", l::HTTP_HEAD_MS_MAX),
        ("HTTP_CONNECTION_MS_MAX", iris_server_limits::HTTP_CONNECTION_MS_MAX),
        ("IDLE_MS_MAX", l::IDLE_MS_MAX),
        ("PING_INTERVAL_MS", l::PING_INTERVAL_MS),
        ("WAITING_PING_INTERVAL_MS", l::WAITING_PING_INTERVAL_MS),
        ("PONG_MS_MAX", l::PONG_MS_MAX),
        ("PROBE_MS_MAX", l::PROBE_MS_MAX),
        ("LOGIN_ANSWER_MS_MAX", l::LOGIN_ANSWER_MS_MAX),
        ("TOKEN_AHEAD_MS_MAX", iris_server_limits::TOKEN_AHEAD_MS_MAX),
        ("LOGIN_SKEW_MS_MAX", iris_server_limits::LOGIN_SKEW_MS_MAX),
        ("ID_AHEAD_MS_MAX", l::ID_AHEAD_MS_MAX),
        ("DEDUP_WINDOW_MS", l::DEDUP_WINDOW_MS),
        ("INBOX_TTL_MS", iris_server_limits::INBOX_TTL_MS),
        ("READ_MARKER_INTERVAL_MS", l::READ_MARKER_INTERVAL_MS),
        ("ACKNOWLEDGE_INTERVAL_MS_MIN", iris_server_limits::ACKNOWLEDGE_INTERVAL_MS_MIN),
        ("ACKNOWLEDGE_INTERVAL_MS_MAX", iris_server_limits::ACKNOWLEDGE_INTERVAL_MS_MAX),
        ("GROUP_RECEIPT_INTERVAL_MS", iris_server_limits::GROUP_RECEIPT_INTERVAL_MS),
        ("LAST_SEEN_INTERVAL_MS", iris_server_limits::LAST_SEEN_INTERVAL_MS),
        ("TYPING_MS", l::TYPING_MS),
        ("TYPING_RATE_INTERVAL_MS", l::TYPING_RATE_INTERVAL_MS),
        ("NAME_BYTES_MAX", l::NAME_BYTES_MAX as u64),
        ("LABEL_BYTES_MAX", l::LABEL_BYTES_MAX as u64),
        ("BODY_BYTES_MAX", l::BODY_BYTES_MAX as u64),
        ("FRAME_PAYLOAD_BYTES_MAX", l::FRAME_PAYLOAD_BYTES_MAX as u64),
        ("LOGIN_PAYLOAD_BYTES_MAX", l::LOGIN_PAYLOAD_BYTES_MAX as u64),
        ("TOKEN_BYTES_MAX", l::TOKEN_BYTES_MAX as u64),
        ("NONCE_BYTES", l::NONCE_BYTES as u64),
        ("TOKEN_LIFETIME_S_MAX", iris_server_limits::TOKEN_LIFETIME_S_MAX),
        ("BATCH_ITEMS_MAX", l::BATCH_ITEMS_MAX as u64),
        ("PAGE_ITEMS_MAX", l::PAGE_ITEMS_MAX as u64),
        ("LIST_ITEMS_MAX", iris_server_limits::LIST_ITEMS_MAX as u64),
        ("PAGE_BYTES_MAX", l::PAGE_BYTES_MAX as u64),
        ("REQUESTS_IN_FLIGHT_MAX", l::REQUESTS_IN_FLIGHT_MAX as u64),
        ("PAGE_REQUESTS_IN_FLIGHT_MAX", l::PAGE_REQUESTS_IN_FLIGHT_MAX as u64),
        ("PUSH_WINDOW_ENTRIES_MAX", l::PUSH_WINDOW_ENTRIES_MAX as u64),
        ("PUSH_WINDOW_BYTES_MAX", l::PUSH_WINDOW_BYTES_MAX as u64),
        ("WEBSOCKET_MESSAGE_BYTES_MAX", iris_server_limits::WEBSOCKET_MESSAGE_BYTES_MAX as u64),
        ("HTTP_HEAD_BYTES_MAX", iris_server_limits::HTTP_HEAD_BYTES_MAX as u64),
        ("HTTP_HEADERS_MAX", iris_server_limits::HTTP_HEADERS_MAX as u64),
        ("HTTP_RESPONSES_MAX", iris_server_limits::HTTP_RESPONSES_MAX as u64),
        ("DEVICES_PER_USER_MAX", l::DEVICES_PER_USER_MAX as u64),
        ("REVOKED_DEVICES_MAX", iris_server_limits::REVOKED_DEVICES_MAX as u64),
        ("TITLE_BYTES_MAX", l::TITLE_BYTES_MAX as u64),
        ("DESCRIPTION_BYTES_MAX", l::DESCRIPTION_BYTES_MAX as u64),
        ("PREVIEW_BYTES_MAX", l::PREVIEW_BYTES_MAX as u64),
        ("GROUP_MEMBERS_MAX", iris_server_limits::GROUP_MEMBERS_MAX as u64),
        ("MEMBERSHIP_PERIODS_MAX", iris_server_limits::MEMBERSHIP_PERIODS_MAX as u64),
        ("WATCHED_MAX", l::WATCHED_MAX as u64),
        ("TYPING_PER_INTERVAL_MAX", l::TYPING_PER_INTERVAL_MAX as u64),
    ];
    let document = document();
    let told = [rows(&document, "\n## 12. Times"), rows(&document, "\n## 13. Limits")].concat();
    let told: Vec<_> =
        told.iter().map(|row| (row[2].as_str(), row[1].replace(',', "").parse().unwrap())).collect();
    assert_eq!(told, known);
}

#[test]
fn documented_policies_and_changes_are_those_of_the_code() {
    let document = document();
    let bits: Vec<_> =
        rows(&document, "\n## 9. Groups").into_iter().map(|row| [row[0].clone(), row[1].clone()]).collect();
    let known = Policy::NAMES.map(|(policy, name)| [policy.bits().to_string(), name.to_owned()]);
    assert_eq!(bits, known);

    let (bob, title) = (user("bob"), GroupTitle::new("Tea").unwrap());
    let description = GroupDescription::new("").unwrap();
    let made = [
        Change::Created(title.clone()),
        Change::Invited(bob.clone()),
        Change::Added(bob.clone()),
        Change::Joined,
        Change::Removed(bob.clone()),
        Change::Left(None),
        Change::Renamed(title.clone()),
        Change::Described(description.clone()),
        Change::Role(Role::Admin, bob.clone()),
        Change::Policy(Policy::default()),
    ];
    let told = rows(&document, "\nThe body of a change is");
    let known = made.map(|change| [change.to_body().bytes()[0].to_string(), change.name().to_owned()]);
    assert_eq!(told.into_iter().map(|row| [row[0].clone(), row[1].clone()]).collect::<Vec<_>>(), known);

    let asked = [
        ("invite", GroupChange::Invite(bob.clone())),
        ("add", GroupChange::Add(bob.clone())),
        ("remove", GroupChange::Remove(bob.clone())),
        ("accept", GroupChange::Accept),
        ("leave", GroupChange::Leave),
        ("rename", GroupChange::Rename(title)),
        ("describe", GroupChange::Describe(description)),
        ("role", GroupChange::SetRole(bob.clone(), Role::Admin)),
        ("policy", GroupChange::SetPolicy(Policy::default())),
        ("open", GroupChange::SetOpen(true)),
        ("close", GroupChange::SetOpen(false)),
        ("share history", GroupChange::ShareHistory),
        ("join", GroupChange::Join),
        ("let in", GroupChange::LetIn { user: bob, asked: iris_types::Seq(1) }),
        ("open after", GroupChange::OpenAfter(iris_types::KeyEventNumber(1))),
    ];
    let known = asked.map(|(name, change)| {
        let change = ChangeGroup { id: message_id(1), group: ConversationId([7; 16]), change };
        let mut bytes = Vec::new();
        ClientFrame::Request(RequestId(1), Request::ChangeGroup(change)).encode(&mut bytes).unwrap();
        [bytes[3 + 36].to_string(), name.to_owned()]
    });
    let told = rows(&document, "\n**ChangeGroup**");
    assert_eq!(told.into_iter().map(|row| [row[0].clone(), row[1].clone()]).collect::<Vec<_>>(), known);
}

#[test]
fn documented_frames_are_those_of_the_vectors() {
    let vectors: serde_json::Value =
        serde_json::from_str(&std::fs::read_to_string(path("protocol-vectors.json")).unwrap()).unwrap();
    let mut known: Vec<_> = vectors["frames"]
        .as_array()
        .unwrap()
        .iter()
        .map(|vector| {
            let text = |name: &str| vector[name].as_str().unwrap().to_owned();
            let opcode = format!("0x{:02x}", vector["opcode"].as_u64().unwrap());
            vec![opcode, text("frame"), text("from"), vector["version"].to_string()]
        })
        .collect();
    known.sort();
    known.dedup();
    assert_eq!(rows(&document(), "\n## 4. Frames"), known);
}

/// Plays the session of the document and returns its bytes.
fn played(versions: Versions) -> Vec<(Side, Vec<u8>)> {
    let mut pair = Pair::new(versions, &Arc::new(ServerConfig::default()));
    pair.core.receive(1, "Hi Alice");
    pair.core.receive(2, "Lunch?");
    pair.settle();
    pair.client.sync(RequestId(1), Offset(0));
    pair.settle();
    let mut second = message(4, "At noon");
    second.previous = Some(message_id(3));
    pair.client.send(RequestId(2), &message(3, "Yes!"));
    pair.client.send(RequestId(3), &second);
    pair.settle();
    pair.receive(5, "Grüße 👋");
    pair.settle();
    let read = ReadHistory { with: user("bob").into(), from: HistoryFrom::Latest, limit: 2 };
    pair.ask(4, Request::ReadHistory(read));
    pair.ask(5, Request::ListConversations(ListConversations { after: None, limit: 100 }));
    pair.settle();
    pair.client.ping(pair.now);
    pair.settle();
    pair.server.drain(DrainHint { reconnect_after_ms: 500, jitter_ms: 5_000 });
    pair.server.close(ErrorCode::Draining);
    pair.settle();
    assert_eq!(pair.core.cursor, Offset(5));
    pair.flights
}

/// Plays the document's session of a group, and returns its bytes from the end of the sync on.
fn played_group() -> Vec<(Side, Vec<u8>)> {
    let mut pair = Pair::new(Versions::ALL, &Arc::new(ServerConfig::default()));
    pair.settle();
    pair.client.sync(RequestId(1), Offset(0));
    pair.settle();
    pair.flights.clear();
    let create = CreateGroup {
        id: message_id(1),
        title: GroupTitle::new("Tea").unwrap(),
        description: GroupDescription::new("at five").unwrap(),
        policy: Policy::ADMINS_ADD,
        members: vec![user("bob")],
    };
    let group = ConversationId::group(&user("alice"), create.id);
    pair.ask(2, Request::CreateGroup(create));
    pair.settle();
    pair.client.send(RequestId(3), &SendMessage { to: Target::Group(group), ..message(2, "Tea?") });
    pair.settle();
    let everybody = ReceiptMarkers { delivered: Seq(2), read: Seq(2) };
    let at = Timestamp(scripted::START + 2_500);
    let receipt =
        GroupReceipt { group, seq: Seq(2), delivered: 1, read: 1, members: 1, all_members: everybody, at };
    pair.happens(InboxItem::GroupReceipt(receipt));
    pair.server.push_typing(&Typing { conversation: group, user: user("bob"), on: true });
    pair.settle();
    let entry = pair.core.commit_to_group("bob", None, message_id(3), scripted::text("Yes!"));
    pair.server.push(&entry);
    pair.settle();
    pair.ask(4, Request::MarkRead(MarkRead { target: Target::Group(group), up_to: Seq(3) }));
    pair.settle();
    pair.flights
}

/// Formats frames as in the document, with an empty line between flights.
fn shown(flights: &[(Side, Vec<u8>)]) -> String {
    let mut text = String::new();
    for (at, (side, bytes)) in flights.iter().enumerate() {
        if at > 0 {
            text.push('\n');
        }
        let mut rest = bytes.as_slice();
        while let Ok(Some(frame)) = frame::split(rest, l::FRAME_PAYLOAD_BYTES_MAX) {
            let side = if *side == Side::Client { 'C' } else { 'S' };
            let length = frame.payload.len();
            writeln!(text, "{side} {:02x} {length:04x}  # {}", frame.opcode, name(frame.opcode)).unwrap();
            for line in frame.payload.chunks(32) {
                let hex: String = line.iter().map(|byte| format!("{byte:02x}")).collect();
                writeln!(text, "    {hex}").unwrap();
            }
            rest = frame.rest;
        }
    }
    text
}

fn name(opcode: u8) -> String {
    let code = format!("0x{opcode:02x}");
    rows(&document(), "\n## 4. Frames").into_iter().find(|row| row[0] == code).unwrap()[1].clone()
}

const FENCE: &str = "```text\n";

#[test]
fn documented_sessions_are_those_of_the_connections() {
    let sessions = [
        ("version 1", played(Versions::ONLY_1)),
        ("version 2", played(Versions::ALL)),
        ("of a group", played_group()),
    ]
    .map(|(name, flights)| (format!("<!-- session {name} -->\n{FENCE}"), shown(&flights)));
    if std::env::var_os("UPDATE_SESSION").is_some() {
        let mut document = document();
        for (head, session) in &sessions {
            let start = document.find(head.as_str()).unwrap() + head.len();
            let end = start + document[start..].find("```").unwrap();
            document.replace_range(start..end, session);
        }
        std::fs::write(path("reference/protocol.md"), document).unwrap();
    }
    let document = document();
    for (head, session) in &sessions {
        let told = document.split(head.as_str()).nth(1).unwrap().split("```").next().unwrap();
        assert_eq!(told, session, "{head}");
    }
}
