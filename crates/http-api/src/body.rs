//! Parses the JSON body of a request, and names the field that is wrong.
//!
//! The parser's own messages are never passed on, because they may quote a password.

use serde::Deserialize;
use serde_path_to_error::{Path, Segment};

use crate::problem::Problem;

const NOT_JSON: Problem = Problem::BadRequest("The body is not valid JSON in UTF-8.");
/// Beginnings of the words with which serde describes a type, each with the same in terms of JSON.
const TYPES: [(&str, &str); 8] = [
    ("a string", "a string"),
    ("a boolean", "true or false"),
    ("a sequence", "an array"),
    ("a map", "an object"),
    ("struct ", "an object"),
    ("u32", "a whole number from 0 to 4294967295"),
    ("u64", "a whole number that is not negative"),
    ("i32", "a whole number of at most 32 bits"),
];

pub(crate) fn parse<'a, T: Deserialize<'a>>(body: &'a [u8]) -> Result<T, Problem> {
    let mut parser = serde_json::Deserializer::from_slice(body);
    let value = serde_path_to_error::deserialize(&mut parser).map_err(|error| {
        if error.inner().is_data() { wrong_field(error.path(), error.inner()) } else { NOT_JSON }
    })?;
    parser.end().map_err(|_| NOT_JSON)?;
    Ok(value)
}

fn wrong_field(path: &Path, error: &serde_json::Error) -> Problem {
    let message = error.to_string();
    let mut field = spell(path);
    let named = |start: &str| Some(message.strip_prefix(start)?.split_once('`')?.0);
    // In these two messages the path is that of the object, and the name comes from the type.
    let fault = if let Some(name) = named("missing field `") {
        append(&mut field, name);
        "is missing".to_owned()
    } else if let Some(name) = named("duplicate field `") {
        append(&mut field, name);
        "is given twice".to_owned()
    } else if field.is_empty() {
        return Problem::BadRequest("The body has to be a JSON object.");
    } else {
        expected_type(&message)
            .map_or_else(|| "has a wrong value".to_owned(), |kind| format!("has to be {kind}"))
    };
    let detail = format!("The field `{field}` {fault}.");
    Problem::field(field, detail)
}

/// Returns the type that a message of serde asks for.
fn expected_type(message: &str) -> Option<&'static str> {
    let (_, expected) = message.rsplit_once(", expected ")?;
    TYPES.iter().find(|(start, _)| expected.starts_with(start)).map(|(_, kind)| *kind)
}

/// Returns a path like `people[2].name`. It ends before a key that does not look like the name of a field.
pub(crate) fn spell(path: &Path) -> String {
    let is_name = |key: &str| key.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'_'));
    let mut field = String::new();
    for segment in path {
        match segment {
            Segment::Seq { index } if !field.is_empty() => field.push_str(&format!("[{index}]")),
            Segment::Map { key } if is_name(key) => append(&mut field, key),
            _ => break,
        }
    }
    field
}

fn append(path: &mut String, name: &str) {
    if !path.is_empty() {
        path.push('.');
    }
    path.push_str(name);
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, dead_code)]
    use std::collections::BTreeMap;

    use super::*;

    #[derive(Debug, Deserialize)]
    struct Body {
        people: Vec<Person>,
        limits: Option<BTreeMap<String, u32>>,
    }

    #[derive(Debug, Deserialize)]
    struct Person {
        name: String,
        is_new: Option<bool>,
    }

    #[test]
    fn refusal_names_the_field_and_its_fault() {
        for (body, detail) in [
            ("{}", "The field `people` is missing."),
            (r#"{"people": [{"name": "A"}, {}]}"#, "The field `people[1].name` is missing."),
            (r#"{"people": [{"name": null}]}"#, "The field `people[0].name` has to be a string."),
            (r#"{"people": [{"is_new": "yes"}]}"#, "The field `people[0].is_new` has to be true or false."),
            (r#"{"people": ["A"]}"#, "The field `people[0]` has to be an object."),
            (r#"{"people": "missing field `x`, expected u32"}"#, "The field `people` has to be an array."),
            (r#"{"people": [], "people": []}"#, "The field `people` is given twice."),
            (
                r#"{"limits": {"a_1": -1}}"#,
                "The field `limits.a_1` has to be a whole number from 0 to 4294967295.",
            ),
            ("[1]", "The body has to be a JSON object."),
            ("null", "The body has to be a JSON object."),
            ("", "The body is not valid JSON in UTF-8."),
            ("people=1", "The body is not valid JSON in UTF-8."),
            (r#"{"people": []} {}"#, "The body is not valid JSON in UTF-8."),
        ] {
            assert_eq!(parse::<Body>(body.as_bytes()).unwrap_err().to_string(), detail, "{body}");
        }
    }

    #[test]
    fn no_refusal_repeats_a_value() {
        const PIECES: [&str; 14] = [
            "{",
            "}",
            "[",
            "]",
            ":",
            ",",
            r#""people":"#,
            r#""people":[{"#,
            r#""name":"#,
            r#""is_new":"#,
            r#""limits":{"#,
            r#""Secret""#,
            r#""Secret":"#,
            "-7531",
        ];
        let mut random = fastrand::Rng::with_seed(1);
        let mut named = 0;
        for _ in 0..20_000 {
            let mut body = "{".to_owned();
            body.extend((0..random.usize(1..8)).map(|_| PIECES[random.usize(..PIECES.len())]));
            if let Err(problem) = parse::<Body>(body.as_bytes()) {
                let text = format!("{problem:?}");
                assert!(!text.contains("Secret") && !text.contains("7531"), "{body}: {text}");
                named += usize::from(matches!(problem, Problem::WrongField { .. }));
            }
        }
        assert!(named > 500, "only {named} bodies had a wrong field");
    }
}
