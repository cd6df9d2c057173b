#![allow(clippy::unwrap_used)]

use iris_client_core::{Config, EncryptionConfig, Output, Restored, StoreOperation};
use iris_client_json::ErrorEvent;
use iris_types::{DeviceId, Monotonic, Timestamp, UserId};

use bytes::Bytes;

use super::*;

const GROUP: &str = "000102030405060708090a0b0c0d0e0f";

/// One command of each kind, in the order of [`commands`].
const EACH: [&str; 66] = [
    r#"{"send":{"to":"bob","text":"hi"}}"#,
    r#"{"history":{"with":"bob","limit":5,"before":9}}"#,
    r#"{"conversations":{}}"#,
    r#"{"read":{"group":"G","seq":5}}"#,
    r#"{"receipts":{"with":"bob","seq":5}}"#,
    r#"{"flag":{"with":"bob","mute":true,"pin":false}}"#,
    r#"{"typing":{"group":"G","on":true}}"#,
    r#"{"group_create":{"name":"Team","members":["bob"],"policy":["admins_add"]}}"#,
    r#"{"group":{"group":"G"}}"#,
    r#"{"group_invite":{"group":"G","user":"bob"}}"#,
    r#"{"group_add":{"group":"G","user":"bob"}}"#,
    r#"{"group_remove":{"group":"G","user":"bob"}}"#,
    r#"{"group_accept":{"group":"G"}}"#,
    r#"{"group_leave":{"group":"G"}}"#,
    r#"{"group_rename":{"group":"G","name":"Crew"}}"#,
    r#"{"group_describe":{"group":"G","description":""}}"#,
    r#"{"group_role":{"group":"G","user":"bob","role":"admin"}}"#,
    r#"{"group_policy":{"group":"G","policy":["open_history","members_invite"]}}"#,
    r#"{"group_open":{"group":"G"}}"#,
    r#"{"group_close":{"group":"G"}}"#,
    r#"{"group_share_history":{"group":"G"}}"#,
    r#"{"group_join":{"group":"G"}}"#,
    r#"{"group_askers":{"group":"G"}}"#,
    r#"{"roster":{"group":"G","limit":10,"after":"bob"}}"#,
    r#"{"block":{"user":"bob"}}"#,
    r#"{"unblock":{"user":"bob"}}"#,
    r#"{"blocked":{}}"#,
    r#"{"presence":{"users":["bob"],"watch":true}}"#,
    r#"{"settings":{"last_seen":"nobody"}}"#,
    r#"{"quiet_hours":{"paused_until":0}}"#,
    r#"{"devices":{}}"#,
    r#"{"device_rename":{"device":"phone","name":"Phone"}}"#,
    r#"{"device_revoke":{"device":"phone"}}"#,
    r#"{"send_again":{"outbox_number":3}}"#,
    r#"{"discard_lost":{"outbox_number":3}}"#,
    r#"{"encryption":{}}"#,
    r#"{"device_keys":{}}"#,
    r#"{"device_approve":{"code":"0000-0000-0000"}}"#,
    r#"{"device_refuse":{"device":"phone"}}"#,
    r#"{"device_remove":{"device":"phone","lost":true}}"#,
    r#"{"recovery_create":{}}"#,
    r#"{"recover":{"key":"0000000000000000000000000000000000000000000000000000"}}"#,
    r#"{"approval_request":{}}"#,
    r#"{"identity_reset":{}}"#,
    r#"{"contact":{"user":"bob"}}"#,
    r#"{"contact_compared":{"user":"bob","safety_number":"12345","on":true}}"#,
    r#"{"contact_accept":{"user":"bob"}}"#,
    r#"{"strict":{"on":true}}"#,
    r#"{"conversation_encryption":{"with":"bob"}}"#,
    r#"{"allow_plain":{"with":"bob","on":true}}"#,
    r#"{"agree":{"with":"bob","user":"bob"}}"#,
    r#"{"group_admit":{"group":"G","user":"bob"}}"#,
    r#"{"edit":{"with":"bob","message":{"outbox_number":1},"text":"ho"}}"#,
    r#"{"react":{"with":"bob","message":{"outbox_number":1},"emoji":[]}}"#,
    r#"{"delete":{"group":"G","message":{"outbox_number":1}}}"#,
    r#"{"timer":{"with":"bob","seconds":3600}}"#,
    r#"{"pin":{"group":"G","message":{"outbox_number":1},"on":false}}"#,
    r#"{"pins":{"group":"G"}}"#,
    r#"{"timeline":{"with":"bob","limit":20}}"#,
    r#"{"search":{"text":"tea"}}"#,
    r#"{"mentions":{"with":"bob"}}"#,
    r#"{"gallery":{"with":"bob","before":9}}"#,
    r#"{"chats":{}}"#,
    r#"{"fetch_history":{"group":"G"}}"#,
    r#"{"webhooks":{"group":"G"}}"#,
    r#"{"webhook_remove":{"group":"G","name":"CI"}}"#,
];

fn core() -> ClientCore {
    let config = Config::new(UserId::new("alice").unwrap(), DeviceId::new("web").unwrap());
    ClientCore::with_encryption(config, Restored::default(), 7, EncryptionConfig::default(), &[7; 32])
        .with_timeline()
}

/// Runs a command. Returns the name of the error if it was refused.
fn refusal(text: &str) -> Option<String> {
    let now = Now { wall: Timestamp(1), monotonic: Monotonic(1) };
    let result = run(&text.replace("\"G\"", &format!("\"{GROUP}\"")), &mut core(), now);
    result.err().map(|error| ErrorEvent::from(error).name)
}

#[test]
fn every_command_name_is_accepted() {
    for (text, name) in EACH.iter().zip(commands()) {
        assert!(text.starts_with(&format!("{{\"{name}\":")), "{name}");
        assert_eq!(refusal(text), None, "{text}");
    }
    assert_eq!(EACH.len(), commands().count());
}

#[test]
fn commands_of_lines_and_unknown_conversations_are_refused() {
    for text in ["", r#"{"quit":{}}"#, r#"{"handled":{"number":1}}"#] {
        assert_eq!(refusal(text).as_deref(), Some("bad_command"), "{text}");
    }
    let unknown = refusal(r#"{"read":{"conversation":"G","seq":1}}"#);
    assert_eq!(unknown.as_deref(), Some("unknown_conversation"));
}

#[test]
fn reference_is_kept_with_the_message() {
    let (mut core, mut outputs) = (core(), Vec::new());
    let now = Now { wall: Timestamp(1), monotonic: Monotonic(1) };
    run(r#"{"send":{"to":"bob","text":"hi"},"ref":["a b"]}"#, &mut core, now).unwrap();
    core.turn(now, &mut outputs);
    let stored = outputs.iter().find_map(|output| match output {
        Output::Store { operations, .. } => operations.iter().find_map(|operation| match operation {
            StoreOperation::PutUnsent(unsent) => unsent.reference.clone(),
            _ => None,
        }),
        _ => None,
    });
    assert_eq!(stored, Some(Bytes::from(r#"["a b"]"#)));
}
