//! Exports of a chat, or of all of the user's data, into a ZIP file. `iris-client-export` writes its contents.

mod device;
mod error;
mod partial;

use std::path::PathBuf;

use iris_client_export::{ExportProgress, Plan};
use iris_client_json::EventCodec;
use iris_types::Target;
use serde_json::json;
use tokio::sync::watch;
use tokio::task::JoinSet;

use self::device::ExportDevice;
pub use self::error::ExportError;
use self::partial::Partial;
use crate::Client;
use crate::clock::Clock;

/// An export that the application wants, with [`Client::export`].
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct NewExport {
    /// The chat. `None` for all chats, and for what the server says about the user's devices, settings and blocks.
    pub with: Option<Target>,
    /// The ZIP file, which must not exist, or a folder in which it gets a free name.
    pub destination: PathBuf,
    /// Language of the HTML pages. They are in English unless it begins with `de`.
    pub language: String,
}

/// A running export. Dropping it cancels the export, and deletes its unfinished file.
#[derive(Debug)]
pub struct Export {
    task: JoinSet<Result<PathBuf, ExportError>>,
    progress: watch::Receiver<ExportProgress>,
}

/// News about an [`Export`].
#[derive(Debug)]
#[non_exhaustive]
pub enum ExportState {
    Running(ExportProgress),
    /// The file is complete and durable. `progress` counts what it has, and what it lacks.
    #[non_exhaustive]
    Saved {
        path: PathBuf,
        progress: ExportProgress,
    },
}

impl NewExport {
    /// Returns an export in English.
    #[must_use]
    pub fn new(with: Option<Target>, destination: impl Into<PathBuf>) -> Self {
        Self { with, destination: destination.into(), language: "en".to_owned() }
    }
}

impl Client {
    /// Begins to write a ZIP file of JSON, HTML and files, which is not encrypted. It leaves out deleted content and messages under
    /// a chat's timer. The export needs a connection and waits for one, and the application has to go on reading its events.
    #[must_use = "dropping an export cancels it"]
    pub fn export(&self, export: NewExport) -> Export {
        let (sender, progress) = watch::channel(ExportProgress::default());
        let mut task = JoinSet::new();
        task.spawn(run(self.clone(), export, sender));
        Export { task, progress }
    }
}

impl Export {
    /// Waits for further progress, or for the end. The call can be cancelled without missing the end.
    ///
    /// # Errors
    /// [`ExportError`] if the export has failed, which leaves no file. [`ExportError::Ended`] in each call after the end.
    pub async fn next(&mut self) -> Result<ExportState, ExportError> {
        tokio::select! {
            biased;
            ended = self.task.join_next() => {
                let path = ended.ok_or(ExportError::Ended)?.map_err(|_| ExportError::Defect)??;
                Ok(ExportState::Saved { path, progress: *self.progress.borrow() })
            }
            Ok(()) = self.progress.changed() => Ok(ExportState::Running(*self.progress.borrow_and_update())),
        }
    }

    /// Cancels the export, and waits until its task has ended.
    pub async fn cancel(mut self) {
        self.task.shutdown().await;
    }
}

async fn run(
    client: Client,
    export: NewExport,
    progress: watch::Sender<ExportProgress>,
) -> Result<PathBuf, ExportError> {
    let now = Clock::start().now().wall.0;
    let (user, device) = (*client.identity).clone();
    let place = export.with.as_ref().map(|with| match with {
        Target::User(user) => json!({"with": user.as_str()}),
        Target::Group(group) => json!({"group": group.to_string()}),
    });
    let plan = Plan { user: user.to_string(), now, language: export.language, place, account: None };
    let partial = Partial::create(export.destination, iris_client_export::file_name(now)).await?;
    let mut device =
        ExportDevice { client, codec: EventCodec::new(user, device), partial, open: None, progress };
    iris_client_export::export(plan, &mut device).await?;
    device.partial.save().await
}
