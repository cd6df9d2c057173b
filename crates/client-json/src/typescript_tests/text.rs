//! Writes declarations and comments of TypeScript.

use std::any::type_name;

use ts_rs::TS;

use super::object::{Object, compact, config, indent};

pub(super) fn alias(about: &str, name: &str, value: &str) -> String {
    format!("{}export type {name} = {value};\n", comment(about))
}

/// Declares a type with the name and the comment of `T`.
pub(super) fn alias_of<T: TS>(value: &str) -> String {
    format!("{}export type {} = {value};\n", comment_of::<T>(), T::ident(&config()))
}

pub(super) fn interface(about: &str, head: &str, fields: &Object) -> String {
    format!("{}export interface {head} {}\n", comment(about), fields.block())
}

/// Declares an interface with the name and the comment of `T`.
pub(super) fn interface_of<T: TS>(extends: &str, fields: &Object) -> String {
    format!("{}export interface {}{extends} {}\n", comment_of::<T>(), T::ident(&config()), fields.block())
}

pub(super) fn comment(text: &str) -> String {
    format!("/** {text} */\n")
}

pub(super) fn comment_of<T: TS + ?Sized>() -> String {
    compact(&T::docs().unwrap_or_default())
}

/// Returns the comment of a variant of the enum `T`, or nothing. `name` is the variant's name in JSON. The comment is read
/// from the source, because `ts-rs` does not hand it out.
pub(super) fn variant_comment<T: ?Sized>(name: &str) -> String {
    let (module, ident) = type_name::<T>().rsplit_once("::").unwrap();
    let source = super::source_of(module);
    let (_, variants) = source.split_once(&format!("enum {ident} {{\n")).unwrap();
    let mut comment = String::new();
    for line in variants.lines().filter_map(|line| line.strip_prefix("    ")) {
        let variant = line.split([' ', '(', ',']).next().unwrap();
        if let Some(text) = line.strip_prefix("///") {
            comment += &format!(" *{text}\n");
        } else if variant.eq_ignore_ascii_case(&name.replace('_', "")) {
            return if comment.is_empty() { comment } else { compact(&format!("/**\n{comment} */\n")) };
        } else if !line.starts_with('#') {
            comment.clear();
        }
    }
    panic!("{ident} has no variant for `{name}`");
}

/// Returns the union of these strings.
pub(super) fn literals(names: &[&str]) -> String {
    Vec::from_iter(names.iter().map(|name| format!("'{name}'"))).join(" | ")
}

/// Returns the union of objects that each have one of these fields.
pub(super) fn one_of(Object { fields }: Object) -> String {
    Vec::from_iter(fields.iter().map(|field| format!("{{ {}: {} }}", field.name, field.value))).join(" | ")
}

/// Returns a union in parentheses, with each variant on a new line.
pub(super) fn union(variants: &[String]) -> String {
    let lines = Vec::from_iter(variants.iter().map(|variant| format!("| {variant}\n")));
    format!("(\n{})", indent(&lines.concat()))
}
