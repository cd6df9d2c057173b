//! Checks for every kind of request: its frame, its way to the core, its vector, and its places in `docs/reference/protocol.md`.

#![allow(clippy::unwrap_used, clippy::indexing_slicing)]

use std::path::PathBuf;
use std::sync::Arc;

use iris_protocol::server::{ACKNOWLEDGE_REQUEST, ServerConfig, ServerEvent};
use iris_protocol::{ClientFrame, Versions};
use iris_types::keys::KeyAnswerKind;
use iris_types::request::{AnswerKind, Cost, Request, RequestId};

use crate::scripted::Pair;

fn document(name: &str) -> String {
    std::fs::read_to_string(PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../../docs").join(name)).unwrap()
}

/// Returns the request's frame. Requests whose layout has no id have the fixed one.
fn frame(request: &Request) -> ClientFrame {
    let has_id = request.properties().answer != AnswerKind::None;
    ClientFrame::Request(if has_id { RequestId(1) } else { ACKNOWLEDGE_REQUEST }, request.clone())
}

fn bytes(request: &Request) -> Vec<u8> {
    let mut out = Vec::new();
    frame(request).encode(&mut out).unwrap();
    out
}

/// Returns the name of the request's frame in the documents.
fn documented_name(request: &Request) -> String {
    let vectors: serde_json::Value = serde_json::from_str(&document("protocol-vectors.json")).unwrap();
    let opcode = bytes(request)[0];
    let vector = vectors["frames"].as_array().unwrap().iter().find(|vector| vector["opcode"] == opcode);
    let vector = vector.unwrap_or_else(|| panic!("{request:?} has no vector in docs/protocol-vectors.json"));
    vector["frame"].as_str().unwrap().to_owned()
}

#[test]
fn frame_of_a_request_reads_back() {
    for request in Request::samples() {
        let bytes = bytes(&request);
        assert_eq!(ClientFrame::decode(bytes[0], &bytes[3..]), Ok(frame(&request)));
    }
}

#[test]
fn request_of_a_client_reaches_the_core_unchanged() {
    for versions in [Versions::ONLY_1, Versions::ONLY_2] {
        for request in Request::samples() {
            let mut pair = Pair::new(versions, &Arc::new(ServerConfig::default()));
            pair.settle();
            pair.ask(1, request.clone());
            let (mut bytes, mut events) = (Vec::new(), Vec::new());
            assert!(pair.client.transmit(&mut bytes), "{request:?}");
            pair.server.receive(&bytes, pair.now, &mut events);
            let [ServerEvent::Request { request: received, .. }] = &events[..] else { panic!("{events:?}") };
            assert_eq!(received, &request);
        }
    }
}

#[test]
fn layout_answer_and_cost_of_a_request_are_documented() {
    let document = document("reference/protocol.md");
    let section = document.split("\n## 3. Requests").nth(1).unwrap().split("\n## ").next().unwrap();
    let is_row_of = |line: &str, name: &str| {
        line.split('|').nth(1).is_some_and(|cell| cell.split(',').any(|one| one.trim() == name))
    };
    let bound = section.lines().find(|line| line.contains("PAGE_REQUESTS_IN_FLIGHT_MAX")).unwrap();
    for request in Request::samples() {
        let name = documented_name(&request);
        assert!(document.contains(&format!("\n**{name}** `")), "no layout of {name}");
        let row = section.lines().find(|line| is_row_of(line, &name));
        let answer = row.unwrap_or_else(|| panic!("no answer to {name}")).split('|').nth(2).unwrap().trim();
        let properties = request.properties();
        assert!(answer.starts_with(documented_answer(properties.answer)), "{name}: {answer}");
        let is_counted = properties.cost == Cost::Page && !matches!(request, Request::ReadInbox { .. });
        assert_eq!(bound.contains(&name), is_counted, "{name} in: {bound}");
    }
}

/// Returns the beginning of the cell that names the answer.
const fn documented_answer(kind: AnswerKind) -> &'static str {
    match kind {
        AnswerKind::None => "nothing",
        AnswerKind::Sent => "Sent or",
        AnswerKind::SentOrDone => "Sent, Done",
        AnswerKind::InboxPage => "pages, each ended by PageEnd",
        AnswerKind::HistoryPage => "entries, ended by HistoryEnd",
        AnswerKind::Conversations => "Conversations or",
        AnswerKind::Devices => "Devices or",
        AnswerKind::Done => "Done or",
        AnswerKind::Group => "Group or",
        AnswerKind::Roster => "Roster or",
        AnswerKind::Receipts => "Receipts or",
        AnswerKind::Settings => "Settings or",
        AnswerKind::QuietHours => "QuietHours or",
        AnswerKind::Presence => "Presences or",
        AnswerKind::Keys(KeyAnswerKind::KeyEventBytes) => "KeyEventBytes or",
        AnswerKind::Keys(KeyAnswerKind::DeviceList) => "DeviceList or",
        AnswerKind::Keys(KeyAnswerKind::Prekeys) => "Prekeys or",
        AnswerKind::Keys(KeyAnswerKind::KeyBackup) => "KeyBackup or",
        AnswerKind::Keys(KeyAnswerKind::KeyLog) => "KeyLog or",
        AnswerKind::Keys(KeyAnswerKind::PrekeyCount) => "PrekeyCount or",
        AnswerKind::Keys(KeyAnswerKind::SharedValues) => "SharedValues or",
        AnswerKind::FileTicket => "FileTicket or",
        AnswerKind::Pins => "Pins",
        AnswerKind::Hooks => "Hooks or",
    }
}
