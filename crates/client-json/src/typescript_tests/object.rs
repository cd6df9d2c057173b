//! Object types as `ts-rs` writes them, split into their fields so that they can be regrouped and printed.

use std::fmt;

use ts_rs::{Config, TS};

/// Returns the settings of `ts-rs`. Integers of 64 bits are numbers, because `JSON.parse` returns those.
pub(super) fn config() -> Config {
    Config::new().with_large_int("number")
}

/// An object type of TypeScript. Its methods panic if they are given the name of a field that it does not have.
#[derive(Default)]
pub(super) struct Object {
    pub(super) fields: Vec<Field>,
}

pub(super) struct Field {
    /// The comment with its markers and a final line break, or nothing.
    pub(super) comment: String,
    pub(super) name: String,
    pub(super) is_optional: bool,
    /// The field's type.
    pub(super) value: String,
}

impl Object {
    /// Returns the fields of a struct, including those that it flattens.
    pub(super) fn of<T: TS>() -> Self {
        Self::parse(&T::inline(&config()))
    }

    /// Returns a field for each variant of an enum whose variants are objects with one key.
    pub(super) fn of_variants<T: TS>() -> Self {
        let union = T::inline(&config());
        Self {
            fields: split(&union, '|').into_iter().flat_map(|variant| Self::parse(variant).fields).collect(),
        }
    }

    pub(super) fn parse(text: &str) -> Self {
        let inside = text.strip_prefix('{').and_then(|rest| rest.strip_suffix('}'));
        let inside = inside.unwrap_or_else(|| panic!("not an object: {text}"));
        Self { fields: split(inside, ',').into_iter().map(Field::parse).collect() }
    }

    pub(super) fn field(&mut self, name: &str) -> &mut Field {
        let at = self.position(name);
        &mut self.fields[at]
    }

    /// Removes these fields, and returns them.
    pub(super) fn take(&mut self, names: &[&str]) -> Self {
        let mut taken = Self::default();
        for name in names {
            let at = self.position(name);
            taken.fields.push(self.fields.remove(at));
        }
        taken
    }

    pub(super) fn without(mut self, names: &[&str]) -> Self {
        self.take(names);
        self
    }

    /// Removes the fields that come from the flattened struct `T`.
    pub(super) fn without_flattened<T: TS>(self) -> Self {
        let flattened = Self::of::<T>();
        self.without(&Vec::from_iter(flattened.fields.iter().map(|field| field.name.as_str())))
    }

    /// Removes the fields of `part` if the object has all of them, with the same types. Returns `false` otherwise.
    pub(super) fn remove_part(&mut self, part: &Self) -> bool {
        let has = |object: &Self, field: &Field| {
            object.fields.iter().any(|own| own.to_string() == field.to_string())
        };
        let has_all = part.fields.iter().all(|field| has(self, field));
        if has_all {
            self.fields.retain(|field| !has(part, field));
        }
        has_all
    }

    pub(super) fn requiring(mut self, names: &[&str]) -> Self {
        for name in names {
            self.field(name).is_optional = false;
        }
        self
    }

    /// Returns the type with one line for each field.
    pub(super) fn block(&self) -> String {
        let fields: Vec<String> =
            self.fields.iter().map(|field| format!("{}{field};\n", field.comment)).collect();
        format!("{{\n{}}}", indent(&fields.concat()))
    }

    fn position(&self, name: &str) -> usize {
        self.fields
            .iter()
            .position(|field| field.name == name)
            .unwrap_or_else(|| panic!("no `{name}` in {self}"))
    }
}

/// Writes a short type without comments in one line, and any other as a block.
impl fmt::Display for Object {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.fields.len() > 4 || self.fields.iter().any(|field| !field.comment.is_empty()) {
            return f.write_str(&self.block());
        }
        write!(f, "{{ {} }}", Vec::from_iter(self.fields.iter().map(Field::to_string)).join("; "))
    }
}

impl Field {
    fn parse(text: &str) -> Self {
        let (comment, rest) = text.split_at(text.strip_prefix("/**").map_or(0, |_| comment_length(text)));
        let (name, value) = rest.trim().split_once(": ").unwrap_or_else(|| panic!("not a field: {text}"));
        Self {
            comment: compact(comment),
            name: name.trim_matches(['"', '?']).to_owned(),
            is_optional: name.ends_with('?'),
            value: value.replace(", }", " }").replace('"', "'"),
        }
    }
}

/// Writes the field without its comment.
impl fmt::Display for Field {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}: {}", self.name, if self.is_optional { "?" } else { "" }, self.value)
    }
}

/// Returns a comment of `ts-rs` with a final line break, and in one line if its text has only one.
pub(super) fn compact(comment: &str) -> String {
    match Vec::from_iter(comment.lines())[..] {
        [] => String::new(),
        [_, line, _] => format!("/**{} */\n", line.trim_start_matches(" *")),
        _ => format!("{}\n", comment.trim_end()),
    }
}

pub(super) fn indent(text: &str) -> String {
    text.split_inclusive('\n').flat_map(|line| ["  ", line]).collect()
}

/// Splits at each separator that is outside of brackets and comments. Leaves out empty parts.
pub(super) fn split(text: &str, separator: char) -> Vec<&str> {
    let mut parts = Vec::new();
    let mut start = 0;
    let mut depth = 0;
    let mut comment_end = 0;
    for (at, letter) in text.char_indices() {
        match letter {
            _ if at < comment_end => {}
            '/' => comment_end = at + comment_length(&text[at..]),
            '{' | '<' | '(' | '[' => depth += 1,
            '}' | '>' | ')' | ']' => depth -= 1,
            _ if letter == separator && depth == 0 => {
                parts.push(text[start..at].trim());
                start = at + 1;
            }
            _ => {}
        }
    }
    parts.push(text[start..].trim());
    parts.retain(|part| !part.is_empty());
    parts
}

/// Returns the length of the comment with which `text` begins.
fn comment_length(text: &str) -> usize {
    text.find("*/").unwrap_or_else(|| panic!("a comment without an end: {text}")) + "*/".len()
}
