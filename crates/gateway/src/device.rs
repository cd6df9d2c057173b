//! The bot's device as the routes see it: its state, and queries that wait for their answers.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use iris_client::{MessageId, NewGroup, Query};
use iris_client_commands::Input;
use iris_client_json::{Command, Line};
use iris_types::limits::GATEWAY_ANSWER_MS_MAX;
use serde_json::Value;
use tokio::sync::{mpsc, oneshot, watch};

use crate::problem::Problem;

/// State of the device's connection and keys.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Status {
    pub(crate) is_connected: bool,
    /// `true` if the device has read all that waited for it at the login.
    pub(crate) is_synced: bool,
    /// `true` if the device can neither send nor receive until it is approved.
    pub(crate) needs_approval: bool,
}

/// The events that answer a query.
#[derive(Debug, Default)]
pub(crate) struct Reply {
    /// The messages of a history, each with the name of its event in `type`.
    pub(crate) history: Vec<Value>,
    /// Fields of the last event.
    pub(crate) fields: Value,
    pub(crate) is_error: bool,
}

impl Reply {
    pub(crate) fn accepted(self) -> Result<Self, Problem> {
        if self.is_error { Err(Problem::of_error(&self.fields)) } else { Ok(self) }
    }
}

pub(crate) struct Device {
    inputs: mpsc::Sender<Input>,
    pub(crate) status: watch::Sender<Status>,
    queries: Mutex<Queries>,
}

/// The queries without an answer, by their `ref`. The client and the channel to it bound their number.
#[derive(Default)]
struct Queries {
    open: BTreeMap<u64, (Reply, oneshot::Sender<Reply>)>,
    last: u64,
}

impl Device {
    pub(crate) fn new(inputs: mpsc::Sender<Input>) -> Self {
        Self { inputs, status: watch::Sender::default(), queries: Mutex::default() }
    }

    /// Asks the server, and returns its answer or its refusal.
    pub(crate) async fn ask(&self, query: impl Into<Query>) -> Result<Reply, Problem> {
        let command = Ok(Command::Ask(query.into()));
        self.call(|reference| Line { command, reference }.into()).await?.accepted()
    }

    /// Creates a group. The reply may be a refusal.
    pub(crate) async fn create_group(&self, id: MessageId, group: NewGroup) -> Result<Reply, Problem> {
        self.call(|reference| Input::CreateGroup { id, group, reference }).await
    }

    /// Gives the loop a command whose answer nobody waits for.
    pub(crate) async fn tell(&self, command: Command) {
        // The loop may have ended, which ends the gateway.
        let _ = self.inputs.send(Line { command: Ok(command), reference: None }.into()).await;
    }

    /// Takes an event that answers the query with the `ref` `number`.
    pub(crate) fn answer(&self, number: u64, name: &str, mut fields: Value) {
        let mut queries = self.lock();
        let is_history = fields.as_object_mut().and_then(|fields| fields.remove("history")).is_some();
        if is_history && let Some((reply, _)) = queries.open.get_mut(&number) {
            fields["type"] = name.into();
            reply.history.push(fields);
        } else if let Some((reply, sender)) = queries.open.remove(&number) {
            // The caller may have stopped waiting.
            let _ = sender.send(Reply { fields, is_error: name == "error", ..reply });
        }
    }

    async fn call(&self, input: impl FnOnce(Option<Value>) -> Input) -> Result<Reply, Problem> {
        let answered = async {
            // A change that waited in the client could be carried out long after its caller was refused.
            let mut status = self.status.subscribe();
            let is_connected = status.wait_for(|status| status.is_connected).await.is_ok();
            let permit = self.inputs.reserve().await.ok().filter(|_| is_connected)?;
            let (number, reply) = self.open();
            permit.send(input(Some(number.into())));
            reply.await.ok()
        };
        match tokio::time::timeout(Duration::from_millis(GATEWAY_ANSWER_MS_MAX), answered).await {
            Ok(reply) => reply.ok_or_else(Problem::stopping),
            Err(_) => {
                Err(Problem::unavailable("The server does not answer. A change may still be carried out."))
            }
        }
    }

    fn open(&self) -> (u64, oneshot::Receiver<Reply>) {
        let (sender, receiver) = oneshot::channel();
        let mut queries = self.lock();
        queries.last += 1;
        let number = queries.last;
        queries.open.insert(number, (Reply::default(), sender));
        (number, receiver)
    }

    fn lock(&self) -> MutexGuard<'_, Queries> {
        self.queries.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
