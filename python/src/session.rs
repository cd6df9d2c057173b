//! One run of a client, from opening its database to closing it.

use std::error::Error;
use std::sync::{Mutex, MutexGuard, PoisonError};

use iris_client::{Client, Options};
use iris_client_commands::{Confirmation, Input, Output as _};
use iris_client_json::{ErrorEvent, EventCodec, Line};
use iris_types::limits::CLIENT_CALLS_MAX;
use pyo3::prelude::*;
use serde_json::json;
use tokio::sync::mpsc::error::TrySendError;
use tokio::sync::mpsc::{Receiver, Sender, channel};

use crate::Failure;
use crate::mailbox::{Delivery, Mailbox};
use crate::options::Settings;

type Failed = Box<dyn Error + Send + Sync>;

/// A client with its queues. One thread of Python calls `run`, and the event loop calls the other methods.
#[pyclass(frozen, module = "iris_chat._native")]
pub(crate) struct Session {
    start: Mutex<Option<Start>>,
    inputs: Mutex<Option<Sender<Input>>>,
    mailbox: Mailbox,
}

/// The values that `run` consumes.
struct Start {
    options: Options,
    changes: bool,
    inputs: Receiver<Input>,
}

#[pymethods]
impl Session {
    #[new]
    fn new(settings: Settings) -> PyResult<Self> {
        let changes = settings.changes;
        let (sender, inputs) = channel(CLIENT_CALLS_MAX);
        let start = Start { options: settings.into_options()?, changes, inputs };
        Ok(Self { start: Mutex::new(Some(start)), inputs: Mutex::new(Some(sender)), mailbox: Mailbox::new() })
    }

    /// Runs the client on this thread until it has closed. Returns JSON with the server's `refusal` of the device, or null.
    fn run(&self, python: Python<'_>, wake: Py<PyAny>) -> PyResult<String> {
        let start = lock(&self.start).take().ok_or_else(|| Failure::new_err("a session runs only once"))?;
        let ended = python.detach(|| -> Result<String, Failed> {
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
            let ended = runtime.block_on(converse(start, Delivery { mailbox: &self.mailbox, wake: &wake }));
            // The program's function for tokens may still be running.
            runtime.shutdown_background();
            ended
        });
        ended.map_err(|error| Failure::new_err(error.to_string()))
    }

    /// Removes and returns the events that have arrived.
    fn take(&self) -> Vec<String> {
        self.mailbox.take()
    }

    /// Queues a command, or with `is_barrier` a barrier whose `ref` is `text`. Returns `false` if the queue is full, unless it
    /// `waits` for room. A client that has ended drops the input.
    fn put(&self, python: Python<'_>, text: &str, is_barrier: bool, waits: bool) -> bool {
        let Some(inputs) = lock(&self.inputs).clone() else { return true }; // The session was closed.
        let input = if is_barrier { Input::Barrier(text.into()) } else { Line::parse(text).into() };
        if waits {
            python.detach(|| drop(inputs.blocking_send(input)));
            return true;
        }
        !matches!(inputs.try_send(input), Err(TrySendError::Full(_)))
    }

    /// Makes `run` end after the queued commands.
    fn close(&self) {
        lock(&self.inputs).take();
    }
}

async fn converse(start: Start, mut output: Delivery<'_>) -> Result<String, Failed> {
    let Start { options, changes, inputs } = start;
    let codec = EventCodec::new(options.user.clone(), options.device.clone()).with_changes(changes);
    let (client, events) = Client::builder(options).report_changes(changes).connect().await?;
    output.write(json!({"opened": {}}))?;
    let ended =
        iris_client_commands::run(client, events, codec, inputs, output, Confirmation::ByCommand).await?;
    Ok(json!({"refusal": ended.tally.refusal.map(ErrorEvent::from)}).to_string())
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
