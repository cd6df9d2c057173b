//! Serves an export with a client and a file.

use std::io::Read as _;

use iris_client_export::{Device, ExportProgress};
use iris_client_json::{self as json, ErrorEvent, Event, EventCodec, FileFields, Line, With};
use iris_types::Target;
use iris_types::limits::FILE_PART_BYTES;
use serde_json::{Map, Value, json};
use tokio::sync::watch;

use super::error::ExportError;
use super::partial::Partial;
use crate::command::Command;
use crate::files::{Scratch, blocking};
use crate::{Client, ClientError, TransferError};

pub(super) struct ExportDevice {
    pub(super) client: Client,
    pub(super) codec: EventCodec,
    pub(super) partial: Partial,
    /// The downloaded file that is being read. It is in the state directory until then.
    pub(super) open: Option<Scratch>,
    pub(super) progress: watch::Sender<ExportProgress>,
}

impl Device for ExportDevice {
    type Error = ExportError;

    async fn ask(&mut self, command: Value) -> Result<Value, ExportError> {
        let command = Line::parse(&command.to_string()).command.map_err(|_| ExportError::Defect)?;
        let is_losses = command == json::Command::Losses;
        let command = Box::new(command);
        let event = match self.client.call(|reply| Command::AskForExport { command, reply }).await? {
            Ok(events) if is_losses => Some(self.codec.losses(&events)),
            Ok(events) => events.iter().flat_map(|event| self.codec.events(event)).next(),
            Err(error) => Some(Event::Error(ErrorEvent::from(error))),
        };
        Ok(json!(event))
    }

    /// Returns none, because only the HTTP API of accounts has display names.
    async fn names(&mut self, _: Vec<String>) -> Result<Map<String, Value>, ExportError> {
        Ok(Map::new())
    }

    async fn open_file(&mut self, place: &Value, file: &Value) -> Result<Result<(), String>, ExportError> {
        let with: With = serde_json::from_value(place.clone()).map_err(|_| ExportError::Defect)?;
        let with = Target::try_from(with).map_err(|_| ExportError::Defect)?;
        let file = FileFields::described_by(file["key"].as_str().unwrap_or_default());
        let file = Box::new(file.map_err(|_| ExportError::Defect)?);
        let download = self.client.call(|reply| Command::OpenFile { with, file, reply }).await?;
        match download.map_err(ClientError::from)?.await.map_err(|_| ClientError::Closed)? {
            Ok(scratch) => self.open = Some(scratch),
            Err(TransferError::Cancelled) => return Err(ClientError::Closed.into()),
            Err(
                local @ (TransferError::Unwritable { .. }
                | TransferError::Unreadable { .. }
                | TransferError::Panicked),
            ) => {
                return Err(local.into());
            }
            Err(refusal) => return Ok(Err(refusal.name().to_owned())),
        }
        Ok(Ok(()))
    }

    async fn read_file(&mut self) -> Result<Vec<u8>, ExportError> {
        let scratch = self.open.take().ok_or(ExportError::Defect)?;
        let read = move || {
            let mut bytes = Vec::new();
            let part = (&scratch.file).take(FILE_PART_BYTES as u64).read_to_end(&mut bytes);
            let length = part.map_err(TransferError::unreadable(&scratch.path))?;
            Ok((bytes, (length > 0).then_some(scratch)))
        };
        let (bytes, rest) = blocking(read).await?;
        self.open = rest;
        Ok(bytes)
    }

    async fn write(&mut self, bytes: Vec<u8>, progress: ExportProgress) -> Result<(), ExportError> {
        self.partial.write(bytes).await?;
        self.progress.send_replace(progress);
        Ok(())
    }
}
