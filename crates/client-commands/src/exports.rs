//! The command `export` and its events. Browsers do not have it, because it names a path.

use std::path::PathBuf;

use iris_client::{Export, ExportError, ExportState, NewExport, Target};
use iris_client_json::{BadCommand, ErrorEvent};
use iris_types::ErrorCode;
use serde::Deserialize;
use serde_json::{Map, Value, json};

/// The fields of an `export` beside its place.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Fields {
    path: PathBuf,
    language: Option<String>,
}

/// The export that a program has asked for, with the `ref` of its command. There is one at a time.
pub(crate) struct Running {
    pub(crate) export: Export,
    pub(crate) reference: Option<Value>,
}

pub(crate) fn new_export(with: Option<Target>, fields: Map<String, Value>) -> Result<NewExport, BadCommand> {
    let Fields { path, language } = serde_json::from_value(fields.into()).map_err(|_| {
        BadCommand::Fields("export has a path, and may have a place and a language".to_owned())
    })?;
    let mut export = NewExport::new(with, path);
    export.language = language.unwrap_or(export.language);
    Ok(export)
}

/// Waits for news of the export. Returns `None` at once if there is none. The call can be cancelled.
pub(crate) async fn next(running: &mut Option<Running>) -> Option<Result<ExportState, ExportError>> {
    Some(running.as_mut()?.export.next().await)
}

/// Returns the name and the fields of the event for a state of an export.
pub(crate) fn event(state: &ExportState) -> Option<(&'static str, Value)> {
    match state {
        ExportState::Running(progress) => Some(("exporting", json!(progress))),
        ExportState::Saved { path, progress, .. } => Some((
            "exported",
            json!({"path": path.to_string_lossy(), "bytes": progress.bytes, "counts": progress.counts}),
        )),
        _ => None,
    }
}

pub(crate) fn error_event(error: &ExportError) -> ErrorEvent {
    let name = error.name().to_owned();
    ErrorEvent { code: 0, name, reason: Some(error.to_string()), ..ErrorCode::InvalidBody.into() }
}
