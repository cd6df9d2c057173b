//! Finds the named types that events and outputs contain, and declares each as its Rust type is written.

use std::any::type_name;
use std::collections::BTreeMap;

use ts_rs::{TS, TypeVisitor};

use super::object::{Object, config, indent, split};
use super::text::{comment_of, variant_comment};
use crate::encryption::{SendWaits, Status};
use crate::hooks::WebhookEntry;
use crate::machine::{OutputJson, RestoredRows};
use crate::timeline::Pointer;
use crate::timeline::items::{Item, ItemHead, ItemKind, MessageChange};
use crate::{ChangeFields, Chat, Content, FlagFields, Taken};

/// The field that the SDK adds to `send_waits`, in place of the name `old_server`.
const OLD_SERVER: &str =
    "{ /** With `no_keys` and no `user`: the server is too old to encrypt. */ old_server?: true }";

/// Named types by their names in TypeScript.
#[derive(Default)]
pub(super) struct NamedTypes(pub(super) BTreeMap<String, NamedType>);

pub(super) struct NamedType {
    /// The path of the Rust type.
    pub(super) path: &'static str,
    pub(super) declare: fn() -> String,
}

impl NamedTypes {
    pub(super) fn find() -> Self {
        let mut found = Self::default();
        found.visit::<OutputJson>();
        found.visit::<RestoredRows>();
        found.visit::<Pointer>();
        // `ts-rs` does not visit the types that are only flattened.
        found.visit::<Status>();
        found.visit::<ItemHead>();
        found.visit::<MessageChange>();
        found.visit::<WebhookEntry>();
        found.0.get_mut("Item").unwrap().declare = declare_items;
        found.0.get_mut("SendWaits").unwrap().declare = declare_send_waits;
        found
    }
}

impl TypeVisitor for NamedTypes {
    fn visit<T: TS + ?Sized + 'static>(&mut self) {
        // Only derived types have a path. Strings, lists and options are written in place.
        if T::output_path().is_none() {
            return;
        }
        let named = NamedType { path: type_name::<T>(), declare: declare::<T> };
        match self.0.insert(T::ident(&config()), named) {
            Some(known) => assert_eq!(known.path, type_name::<T>(), "two types have one name in TypeScript"),
            None => T::visit_dependencies(self),
        }
    }
}

pub(super) fn declare<T: TS + ?Sized>() -> String {
    let name = T::ident(&config());
    let inline = T::inline(&config());
    let declaration = match split(&inline, '|')[..] {
        _ if !inline.starts_with('{') => format!("export type {name} = {};\n", inline.replace('"', "'")),
        [object] => declare_object(&name, Object::parse(object)),
        _ => declare_union(
            &name,
            variants::<T>().iter().map(|(comment, fields)| format!("{comment}| {fields}")),
        ),
    };
    comment_of::<T>() + &declaration
}

/// Returns the type of an object, with the names of its shared parts in place of their fields.
pub(super) fn object_type(mut object: Object) -> String {
    let parts = remove_parts("", &mut object);
    intersection(&parts, &object)
}

fn declare_object(name: &str, mut object: Object) -> String {
    let parts = remove_parts(name, &mut object);
    match parts[..] {
        [] => format!("export interface {name} {}\n", object.block()),
        // An interface can extend only another interface.
        ["WebhookEntry"] => format!("export interface {name} extends WebhookEntry {}\n", object.block()),
        _ => format!("export type {name} = {};\n", intersection(&parts, &object)),
    }
}

fn declare_union(name: &str, variants: impl Iterator<Item = String>) -> String {
    format!("export type {name} =\n{};\n", indent(&Vec::from_iter(variants).join("\n")))
}

/// Returns the comment and the fields of each variant of an enum with a tag.
fn variants<T: TS + ?Sized>() -> Vec<(String, Object)> {
    let inline = T::inline(&config());
    let objects = split(&inline, '|').into_iter().map(Object::parse);
    objects.map(|object| (variant_comment::<T>(tag_of(&object)), object)).collect()
}

fn tag_of(variant: &Object) -> &str {
    variant.fields[0].value.trim_matches('\'')
}

/// Removes the fields of the parts that have a name of their own, and returns these names. `own_name` is left alone.
fn remove_parts(own_name: &str, object: &mut Object) -> Vec<&'static str> {
    let parts = [
        ("MessageChange", Object::of::<MessageChange>()),
        ("WebhookEntry", Object::of::<WebhookEntry>()),
        ("With", Object::of::<Chat>().without(&["conversation"])),
        ("Target", Object::of::<Taken>().without(&["id"])),
        ("Content", Object::of::<Content>()),
        ("Flags", Object::of::<FlagFields>()),
    ];
    let contained = parts.into_iter().filter(|(name, part)| *name != own_name && object.remove_part(part));
    contained.map(|(name, _)| name).collect()
}

fn intersection(parts: &[&str], rest: &Object) -> String {
    String::from_iter(parts.iter().map(|part| format!("{part} & "))) + &rest.to_string()
}

/// Declares `Item` as a union whose members each have the head, and the released name `MessageItem` for one of them.
fn declare_items() -> String {
    let mut message_item = String::new();
    let mut members = Vec::new();
    for (comment, fields) in variants::<ItemKind>() {
        match tag_of(&fields) {
            "message" => {
                message_item =
                    format!("{comment}export interface MessageItem extends ItemHead {}\n", fields.block());
                members.push("| MessageItem".to_owned());
            }
            "change" => {
                let tag = fields.without_flattened::<ChangeFields>();
                members.push(format!("{comment}| (ItemHead & {tag} & WithoutType<Change>)"));
            }
            _ => members.push(format!("{comment}| (ItemHead & {fields})")),
        }
    }
    let without_type = "/** Leaves out the field `type` of release 0.1 from each kind of change. */\n\
                        type WithoutType<Each> = Each extends unknown ? Omit<Each, 'type'> : never;\n";
    let item = comment_of::<Item>() + &declare_union("Item", members.into_iter());
    [&message_item, without_type, &item].join("\n")
}

fn declare_send_waits() -> String {
    let mut fields = Object::of::<SendWaits>();
    fields.fields.extend(Object::parse(OLD_SERVER).fields);
    comment_of::<SendWaits>() + &declare_object("SendWaits", fields)
}
