//! The bot's device as the routes see it: its state, and queries that wait for their answers.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use iris_client::{ConversationId, MessageId, NewGroup, Query};
use iris_client_commands::Input;
use iris_client_json::{Command, Line};
use iris_types::limits::{CLIENT_BUSY_RETRY_AFTER_MS, GATEWAY_ANSWER_MS_MAX};
use serde_json::Value;
use tokio::sync::{Notify, mpsc, oneshot, watch};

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
    /// Wakes [`Self::reread_losses`].
    pub(crate) loss_reported: Notify,
    queries: Mutex<Queries>,
    /// Changes whenever a query has got its answer.
    ended: watch::Sender<()>,
}

/// The queries without an answer, by their `ref`. The client and the channel to it bound their number.
#[derive(Default)]
struct Queries {
    open: BTreeMap<u64, OpenQuery>,
    last: u64,
}

/// A query that the client repeats until it has an answer, also if its caller no longer waits.
struct OpenQuery {
    subject: Subject,
    reply: Reply,
    sender: oneshot::Sender<Reply>,
}

/// The group that a query changes or creates, or the read that it makes.
#[derive(Clone, PartialEq, Eq)]
enum Subject {
    Change(ConversationId),
    Creation(MessageId),
    Read(Box<Query>),
}

impl OpenQuery {
    /// Returns `true` if a new query about `subject` has to wait for the answer to this one.
    ///
    /// A change could otherwise be repeated after a later one, and undo it. A read holds up its repetitions once its caller has
    /// given up, because they would fill the client's queue.
    fn holds_up(&self, subject: &Subject) -> bool {
        self.subject == *subject && (!matches!(subject, Subject::Read(_)) || self.sender.is_closed())
    }
}

impl Device {
    pub(crate) fn new(inputs: mpsc::Sender<Input>) -> Self {
        Self {
            inputs,
            status: watch::Sender::default(),
            loss_reported: Notify::new(),
            queries: Mutex::default(),
            ended: watch::Sender::new(()),
        }
    }

    /// Asks the server, and returns its answer or its refusal.
    pub(crate) async fn ask(&self, query: impl Into<Query>) -> Result<Reply, Problem> {
        let query: Query = query.into();
        let subject = match &query {
            Query::ChangeGroup { group, .. } => Subject::Change(*group),
            read => Subject::Read(Box::new(read.clone())),
        };
        let command = Ok(Command::Ask(query));
        self.call(subject, |reference| Line { command, reference }.into()).await?.accepted()
    }

    /// Creates a group. The reply may be a refusal.
    pub(crate) async fn create_group(&self, id: MessageId, group: NewGroup) -> Result<Reply, Problem> {
        self.call(Subject::Creation(id), |reference| Input::CreateGroup { id, group, reference }).await
    }

    /// Gives the loop a command whose answer nobody waits for.
    pub(crate) async fn tell(&self, command: Command) {
        // The loop may have ended, which ends the gateway.
        let _ = self.inputs.send(Line { command: Ok(command), reference: None }.into()).await;
    }

    /// Asks for all losses after the client has reported one, because its queue drops the oldest of many reports. Never returns.
    pub(crate) async fn reread_losses(&self) -> anyhow::Result<()> {
        loop {
            self.loss_reported.notified().await;
            // The list is long, so the reports of one restore share it.
            tokio::time::sleep(Duration::from_millis(CLIENT_BUSY_RETRY_AFTER_MS.into())).await;
            self.tell(Command::Losses).await;
        }
    }

    /// Takes an event that answers the query with the `ref` `number`.
    pub(crate) fn answer(&self, number: u64, name: &str, mut fields: Value) {
        let mut queries = self.lock();
        let is_history = fields.as_object_mut().and_then(|fields| fields.remove("history")).is_some();
        if is_history && let Some(OpenQuery { reply, .. }) = queries.open.get_mut(&number) {
            fields["type"] = name.into();
            reply.history.push(fields);
        } else if let Some(OpenQuery { reply, sender, .. }) = queries.open.remove(&number) {
            // The caller may have stopped waiting.
            let _ = sender.send(Reply { fields, is_error: name == "error", ..reply });
            self.ended.send_replace(());
        }
    }

    async fn call(
        &self,
        subject: Subject,
        input: impl FnOnce(Option<Value>) -> Input,
    ) -> Result<Reply, Problem> {
        let answered = async {
            let mut status = self.status.subscribe();
            let mut ended = self.ended.subscribe();
            let (permit, number, reply) = loop {
                // A change that waited in the client could be carried out long after its caller was refused.
                let is_connected = status.wait_for(|status| status.is_connected).await.is_ok();
                let permit = self.inputs.reserve().await.ok().filter(|_| is_connected)?;
                if let Some((number, reply)) = self.open(&subject) {
                    break (permit, number, reply);
                }
                drop(permit);
                ended.changed().await.ok()?;
            };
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

    /// Records a new query, and returns its `ref`. Returns `None` if it has to wait for an earlier one.
    fn open(&self, subject: &Subject) -> Option<(u64, oneshot::Receiver<Reply>)> {
        let mut queries = self.lock();
        if queries.open.values().any(|query| query.holds_up(subject)) {
            return None;
        }
        let (sender, receiver) = oneshot::channel();
        queries.last += 1;
        let number = queries.last;
        queries.open.insert(number, OpenQuery { subject: subject.clone(), reply: Reply::default(), sender });
        Some((number, receiver))
    }

    fn lock(&self) -> MutexGuard<'_, Queries> {
        self.queries.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use iris_client::ConversationsQuery;
    use serde_json::json;

    use super::*;

    #[test]
    fn change_waits_for_the_answer_to_an_earlier_one_of_its_group() {
        let device = Device::new(mpsc::channel(1).0);
        let change = |group: u8| device.open(&Subject::Change(ConversationId([group; 16])));
        let (number, reply) = change(1).unwrap();
        assert!(change(1).is_none());
        drop(reply);
        assert!(change(1).is_none());
        assert!(change(2).is_some());
        device.answer(number, "done", json!({}));
        assert!(change(1).is_some());
    }

    #[test]
    fn read_waits_only_for_an_equal_one_whose_caller_has_given_up() {
        let device = Device::new(mpsc::channel(1).0);
        let query = Query::Conversations(ConversationsQuery { after: None, limit: None });
        let subject = Subject::Read(Box::new(query));
        let _awaited = device.open(&subject).unwrap();
        let (number, reply) = device.open(&subject).unwrap();
        drop(reply);
        assert!(device.open(&subject).is_none());
        device.answer(number, "conversations", json!({}));
        assert!(device.open(&subject).is_some());
    }
}
