//! The shape of a JSON value.

use serde_json::Value;

use crate::listing::Facts;

/// Adds the path and the type of `value` and of everything in it, like `stats.worker.sends: number`. A `null` has only
/// its path, because it says nothing about the type.
pub(crate) fn add_shape(facts: &mut Facts, path: &str, value: &Value) {
    let kind = match value {
        Value::Null => "",
        Value::Bool(_) => ": boolean",
        Value::Number(_) => ": number",
        Value::String(_) => ": string",
        Value::Array(items) => {
            for item in items {
                add_shape(facts, &format!("{path}[]"), item);
            }
            ": array"
        }
        Value::Object(fields) => {
            for (name, field) in fields {
                add_shape(facts, &format!("{path}.{name}"), field);
            }
            ": object"
        }
    };
    facts.insert(format!("{path}{kind}"));
}
