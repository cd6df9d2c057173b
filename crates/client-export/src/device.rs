//! The order for an export, the device that serves it, and the reasons why it fails.

use serde::Deserialize;
use serde_json::{Map, Value};

use crate::report::ExportProgress;

/// The order for an export.
#[derive(Default, Deserialize)]
pub struct Plan {
    pub user: String,
    /// Milliseconds since 1970. It only dates the export, so a wrong clock changes nothing else.
    pub now: u64,
    /// Language of the HTML pages. They are in English unless it begins with `de`.
    #[serde(default)]
    pub language: String,
    /// `{"with": USER}` or `{"group": GROUP}`. `None` for all chats and the user's own data.
    pub place: Option<Value>,
    /// What the application knows about the account, which is written as it is.
    pub account: Option<Value>,
}

/// A client, as far as an export needs it.
pub trait Device {
    /// A failure that ends the export, such as a full disk.
    type Error;

    /// Runs a command, and returns the event that answers it. That may be `error`.
    fn ask(&mut self, command: Value) -> impl Future<Output = Result<Value, Self::Error>>;

    /// Returns the display names of those among `users` who have one.
    fn names(&mut self, users: Vec<String>) -> impl Future<Output = Result<Map<String, Value>, Self::Error>>;

    /// Downloads and checks the `file` of an item. The inner error is the name of the reason why the server does not give it.
    fn open_file(
        &mut self,
        place: &Value,
        file: &Value,
    ) -> impl Future<Output = Result<Result<(), String>, Self::Error>>;

    /// Returns the next bytes of the open file, and none at its end.
    fn read_file(&mut self) -> impl Future<Output = Result<Vec<u8>, Self::Error>>;

    /// Takes the next bytes of the ZIP file. There may be none, if only the progress has changed.
    fn write(
        &mut self,
        bytes: Vec<u8>,
        progress: ExportProgress,
    ) -> impl Future<Output = Result<(), Self::Error>>;
}

/// Reason why an export has ended without a complete file.
#[derive(Debug, thiserror::Error)]
pub enum Error<E> {
    #[error(transparent)]
    Device(E),
    /// A command without which there is no export has failed with the error of this name.
    #[error("the chats cannot be read: {0}")]
    Refused(String),
    #[error("the server was restored from a backup meanwhile: export again")]
    Restored,
    #[error("the ZIP file cannot be made: {0}")]
    Format(String),
}

impl<E> From<rawzip::Error> for Error<E> {
    fn from(error: rawzip::Error) -> Self {
        Self::Format(error.to_string())
    }
}

impl<E> From<std::io::Error> for Error<E> {
    fn from(error: std::io::Error) -> Self {
        Self::Format(error.to_string())
    }
}

/// Runs a command, and returns the fields of its answer, or the name of its error.
pub(crate) async fn try_ask<D: Device>(
    device: &mut D,
    command: &str,
    fields: Value,
) -> Result<Result<Value, String>, Error<D::Error>> {
    let command = Map::from_iter([(command.to_owned(), fields)]);
    let answer = device.ask(command.into()).await.map_err(Error::Device)?;
    let event = if let Value::Object(event) = answer { event.into_iter().next() } else { None };
    Ok(match event {
        Some((name, fields)) if name == "error" => Err(text(&fields["name"]).to_owned()),
        Some((_, fields)) => Ok(fields),
        None => Err("bad_frame".to_owned()),
    })
}

/// Runs a command without which there is no export, and returns the fields of its answer.
pub(crate) async fn ask<D: Device>(
    device: &mut D,
    command: &str,
    fields: Value,
) -> Result<Value, Error<D::Error>> {
    try_ask(device, command, fields).await?.map_err(Error::Refused)
}

/// Returns a string, and an empty one for any other value.
pub(crate) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// Returns a number, and 0 for any other value.
pub(crate) fn number(value: &Value) -> u64 {
    value.as_u64().unwrap_or_default()
}

/// Returns the entries of a list, and none for any other value.
pub(crate) fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// Returns an object with those of `fields` that `value` has.
pub(crate) fn only(value: &Value, fields: &[&str]) -> Map<String, Value> {
    fields.iter().filter_map(|name| Some(((*name).to_owned(), value.get(name)?.clone()))).collect()
}
