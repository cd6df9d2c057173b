//! Turns a post in the format of Slack's incoming webhooks into plain text.
//!
//! The text is that of `blocks`, or else `text`, followed by that of `attachments`. All other fields are ignored, so a post
//! can choose neither its group nor its sender's name.

mod markup;

use iris_server_limits::NOTICE_TEXT_BYTES_MAX;
use serde_json::Value;

/// End of a text that was too long.
const CUT_MARK: &str = " […]";
const BYTE_ORDER_MARK: &[u8] = b"\xef\xbb\xbf";

/// Reason why a post has no text. The messages repeat nothing of the post.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SlackError {
    #[error(
        "The body has to be a JSON object like {{\"text\": \"Hello\"}}, or a form with such an object in the field `payload`."
    )]
    NotAnObject,
    #[error(
        "The JSON is not valid at line {line}, column {column}. Quotes and line breaks in a string have to be escaped."
    )]
    Syntax { line: usize, column: usize },
    #[error("The field `{field}` has to be {expected}.")]
    WrongType { field: &'static str, expected: &'static str },
    #[error("The post has no text. Give it in `text`, `blocks` or `attachments`.")]
    NoText,
}

impl SlackError {
    /// Returns the field of the post that is wrong or missing, `None` if the post cannot be read.
    #[must_use]
    pub const fn field(self) -> Option<&'static str> {
        match self {
            Self::NotAnObject | Self::Syntax { .. } => None,
            Self::WrongType { field, .. } => Some(field),
            Self::NoText => Some("text"),
        }
    }
}

/// Returns the text of a post: 1 to [`NOTICE_TEXT_BYTES_MAX`] bytes. `body` is JSON, or a form with JSON in the field
/// `payload`. The content type cannot tell them apart, because `curl -d` labels both as a form.
///
/// # Errors
/// [`SlackError`] if the body is neither, or has no text.
pub fn text(body: &[u8]) -> Result<String, SlackError> {
    let post = parse(body)?;
    let plain = match &post["text"] {
        Value::Null => "",
        Value::String(text) => text,
        _ => return Err(SlackError::WrongType { field: "text", expected: "a string" }),
    };
    let mut lines = Lines::default();
    lines.add_blocks(array(&post, "blocks")?);
    if lines.0.is_empty() {
        lines.add(&markup::plain(plain));
    }
    for attachment in array(&post, "attachments")? {
        lines.add_attachment(attachment);
    }
    if lines.0.is_empty() { Err(SlackError::NoText) } else { Ok(cut(lines.0.join("\n"))) }
}

fn parse(body: &[u8]) -> Result<Value, SlackError> {
    let body = trim(body);
    if body.starts_with(b"{") {
        return object(body);
    }
    let payload = form_urlencoded::parse(body).find(|(name, _)| name == "payload");
    let (_, json) = payload.ok_or(SlackError::NotAnObject)?;
    object(trim(json.as_bytes()))
}

fn trim(bytes: &[u8]) -> &[u8] {
    bytes.strip_prefix(BYTE_ORDER_MARK).unwrap_or(bytes).trim_ascii()
}

fn object(json: &[u8]) -> Result<Value, SlackError> {
    let value: Value = serde_json::from_slice(json)
        .map_err(|error| SlackError::Syntax { line: error.line(), column: error.column() })?;
    if value.is_object() { Ok(value) } else { Err(SlackError::NotAnObject) }
}

fn array<'a>(post: &'a Value, field: &'static str) -> Result<&'a [Value], SlackError> {
    match &post[field] {
        Value::Null => Ok(&[]),
        Value::Array(elements) => Ok(elements),
        _ => Err(SlackError::WrongType { field, expected: "an array" }),
    }
}

/// The parts of a post's text, each of which begins on a new line. None is empty.
#[derive(Default)]
struct Lines(Vec<String>);

impl Lines {
    fn add(&mut self, text: &str) {
        let text = text.trim();
        if !text.is_empty() {
            self.0.push(text.replace("\r\n", "\n"));
        }
    }

    fn add_blocks(&mut self, blocks: &[Value]) {
        for block in blocks {
            match block["type"].as_str() {
                Some("header" | "section" | "markdown") => {
                    self.add(&text_of(&block["text"]));
                    for field in elements(&block["fields"]) {
                        self.add(&text_of(field));
                    }
                }
                Some("context") => self.add(&join(elements(&block["elements"]).iter().map(text_of), " ")),
                _ => {}
            }
        }
    }

    fn add_attachment(&mut self, attachment: &Value) {
        let before = self.0.len();
        self.add(&text_of(&attachment["pretext"]));
        let link = attachment["title_link"].as_str().unwrap_or_default();
        self.add(&markup::link(text_of(&attachment["title"]).trim(), link));
        self.add(&text_of(&attachment["text"]));
        for field in elements(&attachment["fields"]) {
            self.add(&join([text_of(&field["title"]), text_of(&field["value"])], ": "));
        }
        self.add_blocks(elements(&attachment["blocks"]));
        if self.0.len() == before {
            self.add(&text_of(&attachment["fallback"]));
        }
    }
}

/// Returns the elements of an array. Any other value has none.
fn elements(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// Returns the plain text of a string, a number, or one of Slack's text objects. That of any other value is empty.
fn text_of(value: &Value) -> String {
    match value {
        Value::String(text) => markup::plain(text),
        Value::Number(_) | Value::Bool(_) => value.to_string(),
        _ => value["text"].as_str().map(markup::plain).unwrap_or_default(),
    }
}

fn join(parts: impl IntoIterator<Item = String>, separator: &str) -> String {
    let parts: Vec<String> = parts.into_iter().filter(|part| !part.trim().is_empty()).collect();
    parts.join(separator)
}

fn cut(mut text: String) -> String {
    if text.len() > NOTICE_TEXT_BYTES_MAX {
        text.truncate(text.floor_char_boundary(NOTICE_TEXT_BYTES_MAX - CUT_MARK.len()));
        text.push_str(CUT_MARK);
    }
    text
}
