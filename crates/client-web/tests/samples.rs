//! Writes `web/tests/samples.ts`: one output of each kind, and a local database with all kinds of rows. The TypeScript
//! compiler then fails if the generated types in `web/sdk/src/` do not describe them.
//!
//! `UPDATE_SAMPLES=1` writes the file anew. Review the difference.

#![allow(clippy::unwrap_used)]

#[path = "../../client-json/tests/samples/encryption.rs"]
mod encryption;
#[path = "../../client-json/tests/samples/mod.rs"]
mod samples;

use std::path::PathBuf;

use iris_client_core::{
    Draft, ErasedMessage, MessageName, MessageNumber, Output, OwnMessage, Reference, Scan, StoreOperation,
    StoreToken, TableOperation, TableRow, UnsentMessage,
};
use iris_client_json::EventCodec;
use iris_client_web::{Machine, OutputJson};
use iris_types::{Cursor, DeviceId, Durability, Fingerprint, MessageId, Monotonic, Offset, Seq, Target};
use serde_json::{Value, json};

use samples::{AT, GROUP, client_events, id, items, settled, text, user};

fn operations() -> Vec<StoreOperation> {
    let to = Target::User(user("bob"));
    let group = Target::Group(GROUP);
    let reference = settled().pop().and_then(|settled| settled.reference);
    let unsent = |to: &Target, id: Option<MessageId>| UnsentMessage {
        number: MessageNumber(1),
        to: to.clone(),
        body: text(),
        id,
        id_given: id.is_some(),
        reference: reference.clone(),
        durability: if id.is_some() { Durability::Guaranteed } else { Durability::Quorum },
        is_queued: id.is_some(),
    };
    let mut operations = vec![
        StoreOperation::PutUnsent(unsent(&to, None)),
        StoreOperation::PutUnsent(unsent(&group, Some(id()))),
        StoreOperation::DropSettled(MessageNumber(1)),
        StoreOperation::PutSent(OwnMessage {
            conversation: GROUP,
            seq: Seq(3),
            id: id(),
            from: user("alice"),
            to: to.clone(),
            sent_at: AT,
            body: text(),
        }),
        StoreOperation::PutGap { first: Offset(1), last: Offset(4) },
        StoreOperation::SetShown(Offset(4)),
        StoreOperation::SetCursor(Offset(4).into()),
        StoreOperation::SetCursor(Cursor { offset: Offset(4), fingerprint: Some(Fingerprint([0, 1, 2, 3])) }),
        StoreOperation::StartOver { at: Offset(5) },
        StoreOperation::FindKept(MessageName { conversation: GROUP, id: id(), from: user("bob") }),
        StoreOperation::PutReadMark { target: group, up_to: Seq(3) },
        StoreOperation::DropReadMark(to),
        StoreOperation::PutKeys { name: "c/sample".to_owned(), bytes: Some(vec![0, 255].into()) },
        StoreOperation::PutKeys { name: "c/sample".to_owned(), bytes: None },
    ];
    let edit = Draft::edit(Reference::Unsent(MessageNumber(1)), "ho").unwrap();
    operations
        .push(StoreOperation::PutUnsent(UnsentMessage { body: edit, ..unsent(&Target::Group(GROUP), None) }));
    operations.extend(timeline_operations());
    operations.extend(encryption::messages().into_iter().map(StoreOperation::PutDecrypted));
    operations.extend(settled().into_iter().map(StoreOperation::Settle));
    operations
        .extend(items().into_iter().map(|item| StoreOperation::PutReceived { offset: Offset(5), item }));
    operations
}

fn timeline_operations() -> Vec<StoreOperation> {
    let name = MessageName { conversation: GROUP, id: id(), from: user("bob") };
    let on_table = [
        TableOperation::Put(TableRow { key: "a".into(), value: "b".into() }),
        TableOperation::Delete("a".into()),
        TableOperation::DeleteRange { start: "a".into(), end: "b".into() },
        TableOperation::Scan(Scan { start: "a".into(), end: "b".into(), limit: 1, is_descending: true }),
    ];
    let mut operations = Vec::from(on_table.map(StoreOperation::Timeline));
    operations.push(StoreOperation::ReadMessages { after: Some((GROUP, Seq(3))), limit: 1 });
    operations.push(StoreOperation::Erase(vec![ErasedMessage { name, seq: Seq(3), file: None }]));
    operations
}

fn json_of(output: &Output) -> Value {
    let codec = EventCodec::new(user("alice"), DeviceId::new("laptop").unwrap());
    serde_json::to_value(OutputJson::new(output, &codec)).unwrap()
}

/// Returns a local database with a row of each kind, as the TypeScript SDK passes it to [`Machine::new`].
fn restored() -> Value {
    let bob = json!({"with": "bob"});
    let stored = json_of(&Output::Store { token: StoreToken(1), operations: operations() });
    let rows = |kind: &str, row: fn(&Value) -> Value| -> Vec<Value> {
        let all = stored["operations"].as_array().unwrap().iter();
        all.filter(|operation| operation["type"] == kind).map(row).collect()
    };
    let entry = |operation: &Value| json!({"offset": operation["offset"], "event": operation["event"]});
    let mut undelivered = rows("put_received", entry);
    undelivered.push(json!({"offset": 6, "event": {"restored": {}}}));
    json!({
        "cursor": 4,
        "fingerprint": 66_051,
        "base": 1,
        "last_number": 1,
        "unsent": rows("put_unsent", |operation| operation["unsent"].clone()),
        "settled": rows("settle", |operation| operation["settled"].clone()),
        "undelivered": undelivered,
        "targets": [[GROUP.to_string(), bob]],
        "read_marks": [[bob, 3]],
        "keys": [["c/sample", "00ff"]],
    })
}

fn written() -> String {
    let mut outputs = vec![
        Output::Connect { at: Monotonic(5) },
        Output::Disconnect,
        Output::Store { token: StoreToken(1), operations: operations() },
    ];
    outputs.extend(client_events().into_iter().chain(encryption::client_events()).map(Output::Event));
    let lines = outputs.iter().map(|output| format!("  {},\n", json_of(output))).collect::<String>();
    let restored = restored();
    format!(
        "// One of everything that the machine gives out, and the database that it takes; written by\n\
         // `crates/client-web/tests/samples.rs`.\n\
         import type {{ Output, Restored }} from '../sdk/src/machine.js';\n\n\
         export const samples = [\n{lines}] as const satisfies readonly Output[];\n\n\
         export const restored = {restored} as const satisfies Restored;\n"
    )
}

#[test]
fn typescript_samples_are_current() {
    let file = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../../web/tests/samples.ts");
    if std::env::var_os("UPDATE_SAMPLES").is_some() {
        std::fs::write(&file, written()).unwrap();
    }
    let found = std::fs::read_to_string(&file).unwrap();
    assert!(found == written(), "UPDATE_SAMPLES=1 writes web/tests/samples.ts");
}

#[test]
fn sampled_database_is_accepted() {
    let machine = Machine::new("alice", "laptop", &restored().to_string(), 1, None).unwrap();
    assert_eq!(machine.unsettled(), 1, "all rows of the outbox have the same number");
}

#[test]
fn damaged_database_is_refused_without_its_values() {
    for damaged in [
        r#"{"secret": 1}"#,
        r#"{"cursor": "secret"}"#,
        r#"{"undelivered": [{"offset": 1, "event": {"done": {}}}]}"#,
        r#"{"undelivered": [{"offset": 1, "event": {"settings": {"read_receipts": true, "last_seen": "secret", "typing": true, "at": 1}}}]}"#,
        r#"{"targets": [["secret", {"with": "bob"}]]}"#,
        r#"{"keys": [["name", "secret"]]}"#,
        r#"{"read_marks": [[{"with": "a secret"}, 1]]}"#,
    ] {
        let error = Machine::new("alice", "laptop", damaged, 1, None).unwrap_err().to_string();
        assert!(error.starts_with("the local database is damaged") && !error.contains("secret"), "{error}");
    }
}
