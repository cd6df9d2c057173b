//! An item as the JSON of an export has it.

use serde_json::Value;

use crate::device::{list, only, text};

/// Fields of an item that mean something only on this device, or that repeat the text.
const LEFT_OUT: [&str; 6] = ["key", "conversation", "outbox_number", "pieces", "linked_text", "structure"];
/// Fields of a file that are kept. Its `key` is a secret.
const OF_FILE: [&str; 6] = ["name", "type", "size", "width", "height", "duration_ms"];
/// Fields of a quote that are kept. Its words may be those of a message under a timer.
const OF_QUOTE: [&str; 2] = ["from", "id"];

/// The place of an item's file in the export, or the name of the reason why it is missing.
pub(crate) type SavedFile = Result<String, String>;

/// Returns the record of an item.
pub(crate) fn record(item: Value, saved: Option<&SavedFile>) -> Value {
    let Value::Object(mut record) = item else { return Value::Null };
    for name in LEFT_OUT {
        record.remove(name);
    }
    if let Some(quote) = record.get_mut("reply_to") {
        *quote = only(quote, &OF_QUOTE).into();
    }
    if let Some(file) = record.get_mut("file") {
        *file = only(file, &OF_FILE).into();
        match saved {
            Some(Ok(path)) => file["path"] = path.as_str().into(),
            Some(Err(reason)) => file["missing"] = reason.as_str().into(),
            None => {}
        }
    }
    record.into()
}

/// Returns the users whom the HTML of an item names. Some may come several times.
pub(crate) fn users_of(item: &Value) -> impl Iterator<Item = &str> {
    let reacting = list(&item["reactions"]).iter().flat_map(|reaction| list(&reaction["users"]));
    let named = [&item["from"], &item["by"], &item["user"], &item["reply_to"]["from"]];
    named.into_iter().chain(reacting).map(text).filter(|user| !user.is_empty())
}
