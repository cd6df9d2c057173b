//! Sorts the events into the unions of the TypeScript SDK.
//!
//! A program may rely on knowing all members of a released union, so the first three lists never change. An event that no list
//! names is a notice.

use super::named::object_type;
use super::object::Object;
use super::text::{alias, interface, variant_comment};
use crate::Event;

const RELEASED: &[&str] = &[
    "ready",
    "synced",
    "sent",
    "accepted",
    "queued",
    "message",
    "member",
    "history_end",
    "conversations",
    "conversation",
    "receipt",
    "group_receipt",
    "receipts",
    "group",
    "roster",
    "presence",
    "typing",
    "settings",
    "devices",
    "done",
    "gap",
    "restored",
    "error",
    "disconnected",
    "decrypted",
];
const RELEASED_ENCRYPTION_EVENTS: &[&str] = &[
    "approval_requested",
    "devices_changed",
    "prekeys_low",
    "contact_changed",
    "identity_changed",
    "alarm",
    "send_waits",
    "encrypted",
    "members_confirmed",
];
const RELEASED_ENCRYPTION_ANSWERS: &[&str] =
    &["encryption", "device_keys", "recovery_key", "contact", "conversation_encryption"];
/// Further events that only answer a command. This list can grow.
const LATER_ANSWERS: &[&str] =
    &["strict", "losses", "timeline", "found", "chats", "webhooks", "quiet_hours", "pins"];

/// Returns the events of `JsonEvents`, without those about encryption.
pub(super) fn released() -> Object {
    all().take(RELEASED)
}

/// Declares the released events about encryption.
pub(super) fn encryption() -> Vec<String> {
    let mut answers = all().take(RELEASED_ENCRYPTION_ANSWERS);
    let status = answers.field("encryption");
    let summary =
        Object::parse(&Object::of_variants::<Event>().field("encryption").value).requiring(&["undecrypted"]);
    status.value = format!("EncryptionStatus & {}", status.value);
    vec![
        interface(
            "Events about encryption that come without a question. None of them is delivered again after a restart.",
            "EncryptionEvents",
            &all().take(RELEASED_ENCRYPTION_EVENTS),
        ),
        interface("Answers to the questions about encryption.", "EncryptionAnswers", &answers),
        alias(
            "The answer to the command `encryption`.",
            "EncryptionSummary",
            &format!("EncryptionStatus & {summary}"),
        ),
    ]
}

/// Declares the answers and notices that no released union has.
pub(super) fn later() -> Vec<String> {
    let mut notices =
        all().without(RELEASED).without(RELEASED_ENCRYPTION_EVENTS).without(RELEASED_ENCRYPTION_ANSWERS);
    let answers = notices.take(LATER_ANSWERS);
    let names = String::from_iter(notices.fields.iter().map(|notice| format!("  '{}',\n", notice.name)));
    vec![
        interface(
            "Answers that `JsonEvents` does not have, because released programs may rely on knowing all of its names.",
            "LaterAnswers",
            &answers,
        ),
        interface("The notices of the machine, by name.", "MachineNotices", &notices),
        format!("export const MACHINE_NOTICES: readonly (keyof MachineNotices)[] = [\n{names}];\n"),
    ]
}

/// Returns a field for each event, with the comment of its variant.
fn all() -> Object {
    let mut events = Object::of_variants::<Event>();
    for event in &mut events.fields {
        event.comment = variant_comment::<Event>(&event.name);
        if event.value == "Record<symbol, never>" {
            event.value = "Record<string, never>".to_owned();
        } else if event.value.starts_with('{') {
            event.value = object_type(Object::parse(&event.value));
        }
    }
    events
}
