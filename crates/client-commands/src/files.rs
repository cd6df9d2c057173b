//! The commands and events about files. Browsers do not have them, because they name paths.

use std::collections::BTreeMap;
use std::path::PathBuf;

use iris_client::event::Failure;
use iris_client::{
    Client, ClientError, FileInfo, MetadataFallback, NewFile, Reference, Target, Transfer, TransferError,
    TransferState,
};
use iris_client_core::ContentError;
use iris_client_json::{BadCommand, ErrorEvent};
use iris_types::{ErrorCode, Refusal};
use serde::Deserialize;
use serde_json::{Map, Value, json};
use tokio::task::JoinSet;

/// The field `file` of a `send`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Source {
    path: PathBuf,
    name: Option<String>,
    #[serde(default)]
    as_file: bool,
    #[serde(default)]
    refuse_metadata: bool,
}

/// The fields of a `download` beside its place and message.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Destination {
    path: PathBuf,
}

/// A `download` whose message is being looked up.
pub(crate) struct Download {
    pub(crate) with: Target,
    pub(crate) path: PathBuf,
    pub(crate) reference: Option<Value>,
}

/// The lookups of messages whose files are to be downloaded. They run beside the commands, because they may wait for history.
#[derive(Default)]
pub(crate) struct Lookups {
    downloads: BTreeMap<u64, Download>,
    tasks: JoinSet<(u64, Result<Option<FileInfo>, ClientError>)>,
    last_number: u64,
}

impl Lookups {
    pub(crate) fn start(&mut self, client: &Client, message: Reference, download: Download) {
        self.last_number += 1;
        let number = self.last_number;
        let client = client.clone();
        let with = download.with.clone();
        self.downloads.insert(number, download);
        self.tasks.spawn(async move {
            let item = client.find(with, message).await;
            (number, item.map(|item| item?.message()?.file.clone()))
        });
    }

    pub(crate) fn count(&self) -> usize {
        self.downloads.len()
    }

    /// Returns the next download with the file of its message, `None` if no lookup runs. The call can be cancelled.
    pub(crate) async fn next(&mut self) -> Option<(Download, Result<Option<FileInfo>, ClientError>)> {
        let (number, found) = self.tasks.join_next().await?.ok()?;
        Some((self.downloads.remove(&number)?, found))
    }

    /// Ends the lookups, and returns the `ref` of each.
    pub(crate) fn abandon(self) -> impl Iterator<Item = Option<Value>> {
        self.downloads.into_values().map(|download| download.reference)
    }
}

pub(crate) fn new_file(to: Target, file: Value) -> Result<(NewFile, MetadataFallback), BadCommand> {
    let Source { path, name, as_file, refuse_metadata } = serde_json::from_value(file)
        .map_err(|_| bad("file has a path, and may have a name, as_file and refuse_metadata"))?;
    let mut file = NewFile::new(to, path);
    file.name = name;
    file.as_file = as_file;
    Ok((file, if refuse_metadata { MetadataFallback::Refuse } else { MetadataFallback::Warn }))
}

pub(crate) fn destination(fields: Map<String, Value>) -> Result<PathBuf, BadCommand> {
    let destination: Result<Destination, _> = serde_json::from_value(fields.into());
    Ok(destination.map_err(|_| bad("download has a place, a message and a path"))?.path)
}

/// Returns the error for a `download` of a message that is not there, or has no file.
pub(crate) fn no_file() -> ErrorEvent {
    let reason = "the chat has no such message with a file, or it was deleted or has disappeared";
    ErrorEvent { reason: Some(reason.to_owned()), ..ContentError::UnknownMessage.into() }
}

/// Returns the name and the fields of the event for a transfer. `None` for a finished upload, whose `sent` follows.
pub(crate) fn event(transfer: &Transfer) -> Option<(&'static str, Value)> {
    let progress = |state: &str| json!({"name": transfer.name, "state": state, "done": transfer.done, "size": transfer.size});
    let (name, mut fields) = match &transfer.state {
        TransferState::Preparing => ("transfer", progress("preparing")),
        TransferState::Running => ("transfer", progress("running")),
        TransferState::Interrupted(reason) => {
            let mut fields = progress("interrupted");
            fields["reason"] = json!(reason);
            ("transfer", fields)
        }
        TransferState::Saved(path) => {
            ("downloaded", json!({"path": path.to_string_lossy(), "size": transfer.size}))
        }
        TransferState::Failed(error) => ("error", json!(error_event(error))),
        _ => return None,
    };
    if transfer.keeps_metadata && name == "transfer" {
        fields["warning"] =
            "the file may have a location that cannot be removed, and is sent as it is".into();
    }
    fields["transfer"] = u64::from(transfer.number).into();
    Some((name, fields))
}

fn error_event(error: &TransferError) -> ErrorEvent {
    match error {
        TransferError::Refused(refusal) => Refusal::from(*refusal).into(),
        TransferError::Failed(Failure::Refused { code, retry_after_ms, .. }) => {
            Refusal::after(*code, *retry_after_ms).into()
        }
        TransferError::Content(error) => ContentError::from(*error).into(),
        error => ErrorEvent {
            code: 0,
            name: error.name().to_owned(),
            reason: Some(error.to_string()),
            ..ErrorCode::InvalidBody.into()
        },
    }
}

fn bad(rule: &str) -> BadCommand {
    BadCommand::Fields(rule.to_owned())
}
