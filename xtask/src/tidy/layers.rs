//! Checks that each request has a file of the same name in every layer, for example `send_message.rs`. The names are
//! taken from the enum of all requests, so that new requests are checked, too.

use super::finding::Finding;
use super::tree::Tree;

/// The file that contains `enum Request`.
const REQUESTS: &str = "crates/types/src/request.rs";
/// The file that contains `Request::samples`.
const SAMPLES: &str = "crates/types/src/request/samples.rs";
/// Layers in which each request has a file, directly or in a subfolder.
const LAYERS: &[&str] = &["crates/protocol/src/", "crates/worker/src/"];
/// Requests that need no file of their own, because they are in the file of a related request.
const RELATED: &[(&str, &str)] = &[
    ("create_group", "change_group"),
    ("read_settings", "settings"),
    ("change_settings", "settings"),
    ("read_quiet_hours", "quiet_hours"),
    ("change_quiet_hours", "quiet_hours"),
    ("watch", "presence"),
    ("read_presence", "presence"),
    ("create_file", "files"),
    ("open_file", "files"),
    ("change_hook", "hooks"),
    ("list_hooks", "hooks"),
];

pub(super) fn check(tree: &Tree) -> Vec<Finding> {
    let Some(text) = tree.text(REQUESTS) else {
        return vec![Finding::new(REQUESTS, 0, "is missing: the requests are read from it")];
    };
    let requests = block(text, "pub enum Request {");
    let samples = tree.text(SAMPLES).unwrap_or_default();
    let mut findings = Vec::new();
    for variant in requests.lines().filter_map(variant) {
        if !["Self", "Request"].iter().any(|name| samples.contains(&format!("{name}::{variant}"))) {
            findings.push(Finding::new(SAMPLES, 0, format!("{variant} has no sample in Request::samples")));
        }
        let name = snake_case(variant);
        for layer in LAYERS.iter().filter(|layer| !has_file(tree, layer, &name)) {
            let message = format!("has no {name}.rs: a request has one name in every layer");
            findings.push(Finding::new(layer, 0, message));
        }
    }
    if findings.is_empty() && requests.is_empty() {
        findings.push(Finding::new(REQUESTS, 0, "has no enum Request"));
    }
    findings
}

/// Returns the lines from the one that contains `start` up to the closing brace with the same indentation.
fn block<'a>(text: &'a str, start: &str) -> &'a str {
    let Some(at) = text.find(start) else { return "" };
    let (before, rest) = text.split_at(at);
    let indentation = before.len() - before.trim_end_matches(' ').len();
    let end = format!("\n{}}}", " ".repeat(indentation));
    rest.split_once(&end).map_or(rest, |(block, _)| block)
}

/// Returns the name of the variant that begins in this line of an enum, or `None` if there is none.
fn variant(line: &str) -> Option<&str> {
    let text = line.strip_prefix("    ").filter(|text| text.starts_with(char::is_uppercase))?;
    text.split(|letter: char| !letter.is_alphanumeric()).next()
}

fn snake_case(name: &str) -> String {
    let mut snake = String::new();
    for letter in name.chars() {
        if letter.is_uppercase() && !snake.is_empty() {
            snake.push('_');
        }
        snake.extend(letter.to_lowercase());
    }
    snake
}

fn has_file(tree: &Tree, layer: &str, name: &str) -> bool {
    let related = RELATED.iter().find(|(request, _)| *request == name).map(|(_, related)| *related);
    [Some(name), related]
        .into_iter()
        .flatten()
        .any(|name| tree.ending(&format!("/{name}.rs")).any(|(path, _)| path.starts_with(layer)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tidy::errors;

    const TEXT: &str = "
pub enum Request {
    /// Mutes.
    MuteUser(MuteUser),
    Watch {
        on: bool,
    },
}

impl Request {
    pub fn samples() -> Vec<Self> {
        vec![Self::MuteUser(MuteUser), Self::Watch { on: true }]
    }
}
";

    #[test]
    fn request_without_a_file_in_a_layer_is_found() {
        let files = [
            (REQUESTS, TEXT),
            (SAMPLES, TEXT),
            ("crates/protocol/src/mute_user.rs", ""),
            ("crates/protocol/src/watch.rs", ""),
            ("crates/worker/src/requests/mute_user.rs", ""),
            ("crates/worker/src/requests/presence.rs", ""),
        ];
        assert_eq!(errors(check, &files), [""; 0]);
        let message = "crates/protocol/src/:0: has no mute_user.rs: a request has one name in every layer";
        let without = [&files[..2], &files[3..]].concat();
        assert_eq!(errors(check, &without), [message]);
    }

    #[test]
    fn request_without_a_sample_is_found() {
        let text = TEXT.replace("Self::MuteUser(MuteUser), ", "");
        let files = [
            (REQUESTS, TEXT),
            (SAMPLES, text.as_str()),
            ("crates/protocol/src/mute_user.rs", ""),
            ("crates/protocol/src/watch.rs", ""),
            ("crates/worker/src/mute_user.rs", ""),
            ("crates/worker/src/watch.rs", ""),
        ];
        let message = "crates/types/src/request/samples.rs:0: MuteUser has no sample in Request::samples";
        assert_eq!(errors(check, &files), [message]);
        assert_eq!(errors(check, &[(REQUESTS, "")]), [format!("{REQUESTS}:0: has no enum Request")]);
    }
}
