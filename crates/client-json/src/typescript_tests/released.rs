//! Declares `events.ts`: the events about messages, conversations and groups, and the union of all released events.
//!
//! `ts-rs` provides the fields with their types and comments. This file groups them into the types that the TypeScript
//! SDK has released, which say more than the Rust structs: for example, that a send has either `to` or `group`. Types
//! whose names begin with `Old` add the fields of release 0.1.

use iris_types::{Durability, Policy, Role};

use super::object::Object;
use super::text::{alias, alias_of, comment_of, interface, interface_of, literals, one_of, union};
use crate::encryption::reach::{FirstKey, Reach};
use crate::{
    ChangeFields, Content, Conversation, Device, ErrorEvent, Event, FileFields, FlagFields, Group,
    GroupReceipt, Last, Marks, Member, Message, MessageReference, Presence, Receipt, RosterItem, Sent,
    SettingsFields, Summary, Taken, With,
};

const CLOSING: &str = "\
/** An event as `iris chat --json` writes it. */
export type JsonEvent<Reference = unknown> = {
  [Name in keyof JsonEvents]: Record<Name, JsonEvents<Reference>[Name]>;
}[keyof JsonEvents];
";

/// Values of the field `change`, and the field of [`ChangeFields`] that only they have.
const CHANGES: [(&[&str], &[&str]); 6] = [
    (&["created", "renamed"], &["name"]),
    (&["invited", "added", "joined", "removed"], &[]),
    (&["left"], &["owner"]),
    (&["described"], &["description"]),
    (&["role"], &["role"]),
    (&["policy"], &["policy"]),
];
/// Fields of [`Content`] that an application gives to a send. The others describe a received message.
const BODY: &[&str] = &["text", "kind", "bytes"];
/// Fields that the type `Target` stands for.
const TARGET: &[&str] = &["to", "group"];
const REFERENCE: &str = "{ ref?: Reference }";

/// Returns the declarations. `released` has the events of `JsonEvents`, without those about encryption.
pub(super) fn declarations(released: Object) -> Vec<String> {
    let unions = vec![events(released), CLOSING.to_owned()];
    [names(), entries(), outcomes(), conversations(), answers(), unions].concat()
}

/// Declares the names of roles, policies, durabilities and conversations.
fn names() -> Vec<String> {
    let roles = [Role::Owner, Role::Admin, Role::Member].map(Role::name);
    vec![
        alias("The role of a member of a group.", "Role", &literals(&roles)),
        alias(
            "An action that a group allows to more than its owner and admins.",
            "Policy",
            &literals(&Policy::NAMES.map(|(_, name)| name)),
        ),
        alias(
            "Number of copies that must have a message before the server answers. The default is `quorum`.",
            "Durability",
            &literals(&Durability::ALL.map(Durability::name)),
        ),
        alias(
            "The conversation to which a message goes.",
            "Target",
            &one_of(Object::of::<Taken>().take(TARGET)),
        ),
        alias_of::<With>(&one_of(Object::of_variants::<With>())),
    ]
}

/// Declares the parts of a history. They lack `origin`, which the SDK has only as a field of release 0.1.
fn entries() -> Vec<String> {
    let message = Object::of::<Message>().without(BODY).without(&["origin"]);
    let member = Object::of::<Member>().without_flattened::<ChangeFields>().without(&["origin"]);
    vec![
        interface_of::<Content>("", &Object::of::<Content>().take(BODY)),
        interface_of::<MessageReference>("", &Object::of::<MessageReference>()),
        interface_of::<FileFields>("", &Object::of::<FileFields>()),
        interface_of::<crate::PollFields>("", &Object::of::<crate::PollFields>()),
        interface_of::<Message>(" extends Content, OldEntry", &message),
        change(),
        alias_of::<Member>(&format!("Change & OldMember & {member}")),
        alias("A part of a conversation's history.", "Entry", "Message | Member"),
    ]
}

fn change() -> String {
    let mut shared = Object::of::<ChangeFields>().without(&["change"]);
    let mut variants = Vec::new();
    for (names, fields) in CHANGES {
        let names = literals(names);
        let mut variant = Object::parse(&format!("{{ change: {names} }}"));
        variant.fields.extend(shared.take(fields).fields);
        for field in &mut variant.fields {
            // A group gets a new owner only if the member who has left was the owner.
            field.is_optional = field.name == "owner";
        }
        variants.push(format!("({variant} & OldChange<{names}>)"));
    }
    alias_of::<ChangeFields>(&format!("{shared} & {}", union(&variants)))
}

/// Declares the outcomes of a send.
fn outcomes() -> Vec<String> {
    let committed = Object::of::<Sent>().without(TARGET).without_flattened::<Reach>().requiring(&["id"]);
    let taken = Object::of::<Taken>().without(TARGET).requiring(&["id"]);
    let mut refusal = Object::of::<ErrorEvent>().without(TARGET);
    let failed = refusal.take(&["id"]);
    vec![
        alias(
            "The place of a send in its conversation.",
            "Committed",
            &format!("Target & OldCommitted & {committed}"),
        ),
        alias_of::<Sent>(&format!("Committed & OldSent & {}", Object::of::<Reach>())),
        alias_of::<FirstKey>(&Object::of::<FirstKey>().to_string()),
        alias_of::<Taken>(&format!("Target & {taken}")),
        interface(
            "A refusal, with the code and the name that the protocol gives it.",
            "Refusal extends OldRefusal",
            &refusal,
        ),
        alias("A send that has failed for good.", "Failed", &format!("Target & Refusal & {failed}")),
    ]
}

/// Declares the list of conversations.
fn conversations() -> Vec<String> {
    let mut last = Object::of::<Last>().requiring(&["text", "kind"]);
    let text = last.take(&["text", "doubtful"]);
    let other = format!("{{ text: null; {} }}", last.take(&["kind"]).field("kind"));
    let previews = union(&[text.to_string(), other, "({ text: null } & Change)".to_owned()]);
    let mut summary =
        Object::of::<Summary>().without_flattened::<FlagFields>().requiring(&["with", "group", "name"]);
    let titles = union(&[summary.take(&["with"]).to_string(), summary.take(&["group", "name"]).to_string()]);
    vec![
        interface_of::<FlagFields>("", &Object::of::<FlagFields>()),
        alias_of::<Last>(&format!("{last} & {previews}")),
        alias_of::<Summary>(&format!("{titles} & Flags & OldSummary & {summary}")),
    ]
}

/// Declares the answers to the other queries.
fn answers() -> Vec<String> {
    let mut events = Object::of_variants::<Event>();
    let mut group = Object::parse(&events.field("group").value);
    group.fields.extend(Object::of::<Group>().fields);
    vec![
        interface_of::<Marks>("", &Object::of::<Marks>()),
        interface(
            "The members who have a message.",
            "Receipts",
            &Object::parse(&events.field("receipts").value),
        ),
        interface_of::<Group>(" extends OldGroup", &group),
        interface_of::<RosterItem>("", &Object::of::<RosterItem>()),
        interface_of::<SettingsFields>(
            " extends OldSettings",
            &Object::of::<SettingsFields>().without(&["at"]),
        ),
        interface_of::<Presence>(" extends OldPresence", &Object::of::<Presence>()),
        interface_of::<Device>(" extends OldDevice", &Object::of::<Device>()),
    ]
}

/// Declares the type of each event under the event's name.
fn events(mut events: Object) -> String {
    for event in &mut events.fields {
        let value = event.value.as_str();
        event.value = match event.name.as_str() {
            "sent" | "accepted" | "queued" => format!("{value} & {REFERENCE}"),
            "error" => format!("Refusal | (Failed & {REFERENCE})"),
            "conversation" => Object::of::<Conversation>().to_string(),
            "receipt" => Object::of::<Receipt>().to_string(),
            "group_receipt" => Object::of::<GroupReceipt>().to_string(),
            "receipts" => "Receipts".to_owned(),
            "group" => format!("Group | {value}"),
            "settings" => format!("{value} & {}", Object::of::<SettingsFields>().take(&["at"])),
            _ => value.to_owned(),
        };
    }
    events.field("conversation").comment = comment_of::<Conversation>();
    events.field("receipt").comment = comment_of::<Receipt>();
    events.field("group_receipt").comment = comment_of::<GroupReceipt>();
    interface(
        "All events, by name. `Reference` is the type of what comes back with the outcome of a send.",
        "JsonEvents<Reference = unknown> extends EncryptionEvents, EncryptionAnswers",
        &events,
    )
}
