//! Takes the client's events: answers go to their requests, and all that has to last into the database.
//!
//! The loop of commands confirms an event only once its record is committed. Events that the client never repeats cannot wait
//! for that. Losses are therefore read again at each start, and after each report of one.
//! The client keeps each alarm, and raises it again at each start, until the recorder has committed it.

use std::io;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use anyhow::Result;
use iris_client::internal::Report;
use iris_client::{Client, MessageId};
use iris_client_commands::Output;
use iris_client_core::{Alarm, ClientEvent, EncryptionEvent};
use iris_server_files::wall;
use redb::WriteTransaction;
use serde_json::Value;
use tokio::sync::{Notify, watch};

use crate::device::Device;
use crate::event::{Event, EventType};
use crate::invitations::InvitationRule;
use crate::sends::Sends;
use crate::store::Store;
use crate::store::journal::{self, Extent};
use crate::store::requests::{self, Answer};

const NOT_APPROVED: &str = "the gateway is not approved, because its bot has other keys: put the bot's recovery key into \
    the file `recovery-key` of the state directory, and start it again";

/// Something to commit.
enum Record {
    Event(Event),
    Answer(MessageId, Answer),
    /// Follows the event of this alarm.
    Alarm(Alarm),
}

/// The steps that follow a commit of records.
#[derive(Default)]
struct Recorded {
    /// Messages that have got an answer, for which requests may wait.
    answered: Vec<MessageId>,
    /// Alarms that the client need no longer keep.
    alarms: Vec<Alarm>,
}

/// The records that wait for their commit. The client's limits on unconfirmed events bound them.
#[derive(Default)]
struct Backlog {
    records: Mutex<Vec<Record>>,
    arrived: Notify,
}

impl Backlog {
    fn lock(&self) -> MutexGuard<'_, Vec<Record>> {
        self.records.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The output of the loop of commands. Its positions count records.
pub(crate) struct Intake {
    device: Arc<Device>,
    sends: Arc<Sends>,
    backlog: Arc<Backlog>,
    /// The alarm whose event is written next.
    alarm: Option<Alarm>,
    written: u64,
    committed: watch::Receiver<u64>,
    extent: watch::Receiver<Extent>,
}

/// The task that commits the records of an [`Intake`].
pub(crate) struct Recorder {
    client: Client,
    store: Store,
    sends: Arc<Sends>,
    rule: Arc<InvitationRule>,
    backlog: Arc<Backlog>,
    committed: watch::Sender<u64>,
}

impl Recorder {
    pub(crate) fn new(
        client: Client,
        device: Arc<Device>,
        sends: Arc<Sends>,
        store: Store,
        rule: InvitationRule,
    ) -> (Self, Intake) {
        let backlog = Arc::new(Backlog::default());
        let committed = watch::Sender::new(0);
        let intake = Intake {
            device,
            sends: Arc::clone(&sends),
            backlog: Arc::clone(&backlog),
            alarm: None,
            written: 0,
            committed: committed.subscribe(),
            extent: store.extent(),
        };
        (Self { client, store, sends, rule: Arc::new(rule), backlog, committed }, intake)
    }

    /// Commits records until the database fails.
    pub(crate) async fn run(self) -> Result<()> {
        loop {
            self.backlog.arrived.notified().await;
            let records = std::mem::take(&mut *self.backlog.lock());
            if records.is_empty() {
                continue;
            }
            let count = records.len() as u64;
            let rule = Arc::clone(&self.rule);
            let recorded = self.store.write(move |transaction| record(transaction, records, &rule)).await?;
            self.committed.send_modify(|committed| *committed += count);
            for id in recorded.answered {
                self.sends.answered(id);
            }
            for alarm in recorded.alarms {
                // A client that is closing raises the alarm again at the next start.
                let _ = self.client.dismiss_alarm(alarm.into()).await;
            }
        }
    }
}

fn record(transaction: &WriteTransaction, records: Vec<Record>, rule: &InvitationRule) -> Result<Recorded> {
    let now = wall();
    let mut recorded = Recorded::default();
    for record in records {
        match record {
            Record::Event(event) => {
                let change = (event.kind == EventType::GroupChanged).then(|| event.data.clone());
                if journal::append(transaction, event, now)?
                    && let Some(change) = change
                {
                    rule.apply(transaction, &change)?;
                }
            }
            Record::Answer(id, answer) => {
                if requests::settle(transaction, id, answer.clone(), now)?
                    && let Answer::Failed(error) = answer
                {
                    tracing::warn!(%id, code = error["name"].as_str(), "a message that has waited has failed");
                    journal::append(transaction, Event::failed(error, now), now)?;
                }
                recorded.answered.push(id);
            }
            Record::Alarm(alarm) => recorded.alarms.push(alarm),
        }
    }
    Ok(recorded)
}

impl Intake {
    fn take(&mut self, name: &str, mut fields: Value) {
        let reference = fields.as_object_mut().and_then(|fields| fields.remove("ref"));
        if let Some(number) = reference.as_ref().and_then(Value::as_u64) {
            return self.device.answer(number, name, fields);
        }
        // Callers know a message by its first id.
        if let Some(first_id) = reference.filter(|it| fields["id"].is_string() && *it != fields["id"]) {
            fields["sent_id"] = std::mem::replace(&mut fields["id"], first_id);
        }
        let status = &self.device.status;
        match name {
            "ready" => {
                tracing::info!("the gateway is connected");
                status.send_modify(|status| status.is_connected = true);
            }
            "synced" => status.send_modify(|status| status.is_synced = true),
            "disconnected" => status.send_modify(|status| {
                status.is_connected = false;
                status.is_synced = false;
            }),
            "encryption" => {
                let needs_approval =
                    fields["status"] == "waiting_for_approval" || fields["status"] == "removed";
                status.send_modify(|status| status.needs_approval = needs_approval);
                if needs_approval {
                    tracing::warn!("{NOT_APPROVED}");
                }
            }
            "identity_changed" | "approval_requested" | "devices_changed" => {
                tracing::warn!(event = name, "the keys or devices of the bot or of a contact are changing");
            }
            "send_waits" => self.sends.hold(fields),
            "sent" => self.settle(fields, Answer::Done),
            "error" => self.settle(fields, Answer::Failed),
            "losses" => {
                for name in ["lost", "brought_back"] {
                    for loss in fields[name].as_array().into_iter().flatten() {
                        self.take(name, loss.clone());
                    }
                }
            }
            _ => {
                if name == "alarm" {
                    tracing::warn!(name = fields["name"].as_str(), "the bot's device has raised an alarm");
                }
                if let Some(event) = Event::of_client(name, fields, wall()) {
                    self.push(Record::Event(event));
                }
                if let Some(alarm) = self.alarm.take() {
                    self.push(Record::Alarm(alarm));
                }
            }
        }
    }

    fn settle(&mut self, fields: Value, answer: fn(Value) -> Answer) {
        match fields["id"].as_str().and_then(|id| MessageId::parse(id).ok()) {
            Some(id) => {
                self.sends.release(&fields);
                self.push(Record::Answer(id, answer(fields)));
            }
            None => tracing::warn!(code = fields["name"].as_str(), "the server has refused the bot's device"),
        }
    }

    fn push(&mut self, record: Record) {
        self.backlog.lock().push(record);
        self.written += 1;
        self.backlog.arrived.notify_one();
    }
}

impl Output for Intake {
    fn write(&mut self, event: Value) -> io::Result<()> {
        if let Value::Object(event) = event {
            for (name, fields) in event {
                if name == "lost" || name == "brought_back" {
                    self.device.loss_reported.notify_one();
                }
                self.take(&name, fields);
            }
        }
        Ok(())
    }

    fn observe(&mut self, report: &Report) {
        match report {
            Report::ConnectFailed(error) => {
                tracing::warn!(%error, "the gateway is not connected");
            }
            Report::Core(ClientEvent::Refused(refusal)) => {
                tracing::info!(%refusal, "the gateway is refused for the moment");
            }
            Report::Core(ClientEvent::Encryption(EncryptionEvent::Alarm(alarm))) => {
                self.alarm = Some(alarm.clone());
            }
            _ => {}
        }
    }

    fn written(&self) -> u64 {
        self.written
    }

    fn read(&self) -> u64 {
        *self.committed.borrow()
    }

    fn is_full(&self) -> bool {
        self.extent.borrow().is_full
    }

    fn has_reader(&self) -> bool {
        true
    }

    async fn changed(&mut self) {
        tokio::select! {
            Ok(()) = self.committed.changed() => {}
            Ok(()) = self.extent.changed() => {}
            // The database has failed, which ends the gateway.
            else => std::future::pending().await,
        }
    }
}
