//! Declares the fields of each command, from the structs into which they are parsed.

use serde_json::{Value, json};
use ts_rs::TS;

use super::object::Object;
use super::text::interface;
use crate::encryption::fields::{self as encryption, Conversation};
use crate::timeline::Pointer;
use crate::{Line, NAMES, fields};

/// The commands that `timeline/command.rs` reads field by field, without a struct. A test compares the two.
#[derive(TS)]
#[ts(rename_all = "snake_case")]
#[allow(dead_code, reason = "only the types are used")]
enum ReadByField {
    Edit {
        message: Pointer,
        text: String,
    },
    React {
        message: Pointer,
        emoji: Vec<String>,
    },
    Delete {
        message: Pointer,
    },
    Timer {
        seconds: Option<u32>,
    },
    Pin {
        message: Pointer,
        #[ts(optional)]
        on: Option<bool>,
    },
    PictureSet {
        #[ts(optional)]
        group: Option<String>,
        jpeg: Option<String>,
    },
    Timeline {
        #[ts(optional)]
        before: Option<String>,
        #[ts(optional)]
        after: Option<String>,
        #[ts(optional, type = "string | Pointer | { seq: number }")]
        around: Option<Value>,
        #[ts(optional)]
        limit: Option<usize>,
    },
    Search {
        text: String,
        #[ts(optional)]
        limit: Option<usize>,
    },
    Mentions {
        #[ts(optional)]
        limit: Option<usize>,
    },
    Gallery {
        #[ts(optional)]
        before: Option<u64>,
        #[ts(optional)]
        limit: Option<usize>,
    },
    Download {
        message: Pointer,
        path: String,
    },
    Export {
        path: String,
        #[ts(optional)]
        language: Option<String>,
    },
    Cancel {
        transfer: u64,
    },
    Webhooks {
        group: String,
    },
    WebhookAdd {
        group: String,
        name: String,
    },
    WebhookRemove {
        group: String,
        name: String,
    },
}

/// Those of [`ReadByField`] that also have the fields which name a conversation.
const WITH_PLACE: &[&str] = &[
    "edit", "react", "delete", "timer", "pin", "timeline", "search", "mentions", "gallery", "download",
    "export",
];

pub(super) fn declaration() -> String {
    let commands = String::from_iter(NAMES.map(|name| format!("{name}: unknown,")));
    let mut commands = Object::parse(&format!("{{{commands}}}"));
    for command in &mut commands.fields {
        let mut fields = fields_of(&command.name);
        for field in fields.fields.iter_mut().filter(|field| field.is_optional) {
            // `JSON.stringify` leaves such a field out.
            field.value += " | undefined";
        }
        command.value =
            if fields.fields.is_empty() { "Record<string, never>".to_owned() } else { fields.to_string() };
    }
    interface(
        "The fields of each command. The machine checks which of them go together.",
        "CommandFields",
        &commands,
    )
}

/// Panics for a command that is not listed here.
fn fields_of(command: &str) -> Object {
    match command {
        "send" => Object::of::<fields::Send>(),
        "history" => Object::of::<fields::History>(),
        "conversations" => Object::of::<fields::Conversations>(),
        "read" | "receipts" => Object::of::<fields::Message>(),
        "flag" => Object::of::<fields::Flag>(),
        "typing" | "allow_plain" => Object::of::<fields::Switch>(),
        "group_create" => Object::of::<fields::GroupCreate>(),
        "group"
        | "group_accept"
        | "group_leave"
        | "group_open"
        | "group_close"
        | "group_share_history"
        | "group_join"
        | "group_askers" => Object::of::<fields::Group>(),
        "group_invite" | "group_add" | "group_remove" | "group_admit" => Object::of::<fields::GroupUser>(),
        "group_rename" => Object::of::<fields::GroupRename>(),
        "group_describe" => Object::of::<fields::GroupDescribe>(),
        "group_role" => Object::of::<fields::GroupRole>(),
        "group_policy" => Object::of::<fields::GroupPolicy>(),
        "roster" => Object::of::<fields::Roster>(),
        "block" | "unblock" | "contact" | "contact_accept" => Object::of::<fields::User>(),
        "presence" => Object::of::<fields::Presence>(),
        "settings" => Object::of::<fields::Settings>(),
        "quiet_hours" => Object::of::<crate::quiet_hours::Change>(),
        "device_rename" => Object::of::<fields::Rename>(),
        "device_revoke" | "device_refuse" => Object::of::<fields::OneDevice>(),
        "send_again" | "discard_lost" => Object::of::<fields::OneLost>(),
        "handled" => Object::of::<fields::Handled>(),
        "device_approve" => Object::of::<encryption::Approve>(),
        "device_remove" => Object::of::<encryption::Remove>(),
        "recovery_create" => Object::of::<encryption::RecoveryCreate>(),
        "recover" => Object::of::<encryption::Recover>(),
        "contact_compared" => Object::of::<encryption::Compared>(),
        "agree" => Object::of::<encryption::Agree>(),
        "strict" => Object::of::<encryption::Strict>(),
        "conversation_encryption" | "fetch_history" | "pins" | "picture" => Object::of::<Conversation>(),
        "devices" | "blocked" | "losses" | "encryption" | "device_keys" | "approval_request"
        | "identity_reset" | "chats" | "open_groups" | "quit" => Object::default(),
        _ if WITH_PLACE.contains(&command) => {
            let mut fields = Object::of::<Conversation>();
            fields.fields.extend(read_by_field(command).fields);
            fields
        }
        _ => read_by_field(command),
    }
}

fn read_by_field(command: &str) -> Object {
    Object::parse(&Object::of_variants::<ReadByField>().field(command).value)
}

/// Returns a valid value for a field of [`ReadByField`].
fn sample(command: &str, field: &str) -> Value {
    match field {
        "before" if command == "gallery" => json!(1),
        "message" => json!({"outbox_number": 1}),
        "emoji" => json!([]),
        "on" => json!(false),
        "seconds" => json!(3_600),
        "limit" | "transfer" => json!(1),
        "group" => json!("01".repeat(16)),
        _ => json!("a"),
    }
}

#[test]
fn parser_takes_each_declared_field_and_needs_the_required_ones() {
    for command in Object::of_variants::<ReadByField>().fields {
        let name = command.name.as_str();
        let is_valid = |fields: &Value| Line::parse(&json!({name: fields}).to_string()).command.is_ok();
        let declared = read_by_field(name).fields;
        let mut required = if WITH_PLACE.contains(&name) { json!({"with": "bob"}) } else { json!({}) };
        for field in declared.iter().filter(|field| !field.is_optional) {
            required[&field.name] = sample(name, &field.name);
        }
        assert!(is_valid(&required), "{name}");
        // The driver reads `path`.
        for field in declared.iter().filter(|field| field.name != "path") {
            let mut fields = required.clone();
            if fields.as_object_mut().unwrap().remove(&field.name).is_none() {
                fields[&field.name] = sample(name, &field.name);
            }
            assert_eq!(is_valid(&fields), field.is_optional, "{name} {}", field.name);
        }
    }
}
