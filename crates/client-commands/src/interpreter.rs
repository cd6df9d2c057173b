//! The loop that passes a program's commands to the client, and the client's events to the program.

mod commands;

use std::collections::{BTreeSet, VecDeque};
use std::time::Duration;

use iris_client::internal::{Report, Storing};
use iris_client::{Client, Closed, ConversationId, DeviceId, Events, QueryNumber, TransferState, UserId};
use iris_client_json::{Command, EventCodec, Line};
use iris_types::ErrorCode;
use serde_json::Value;
use tokio::sync::mpsc::Receiver;
use tokio::time::{Instant, sleep_until};

use self::commands::HeldCommand;
use crate::error::Result;
use crate::exports::{self, Running};
use crate::files::Lookups;
use crate::history::Histories;
use crate::organisation::Calls;
use crate::tally::Tally;
use crate::writer::Writer;
use crate::{Confirmation, Input, Output};

/// Maximum time that the loop waits for the acknowledgement of unsent messages before it ends.
pub const QUIT_TIME_LIMIT: Duration = Duration::from_secs(10);
/// Maximum time that the loop waits for its program to read the remaining events, before it ends.
const READ_TIME_LIMIT: Duration = Duration::from_secs(2);
/// Time that the loop waits for another event after the client has closed, before it ends. It lets events
/// arrive that are still being written to the local database.
const LAST_EVENTS_TIME: Duration = Duration::from_millis(50);

/// State of the client when a chat ends.
#[derive(Debug)]
pub struct Ended {
    /// Messages that are still in the outbox. They are sent after the next start.
    pub closed: Closed,
    pub tally: Tally,
}

/// Returns `true` if a transfer has advanced. The end of a chat waits for transfers as long as they do.
pub const fn is_progress(report: &Report) -> bool {
    matches!(report, Report::Transfer(transfer) if !matches!(transfer.state, TransferState::Interrupted(_)))
}

/// Runs until the program sends `quit` or closes `inputs`, or until the server refuses the device for good. Then closes the
/// client and its database.
///
/// # Errors
/// The client or the output has failed.
pub async fn run<O: Output>(
    client: Client,
    mut events: Events,
    codec: EventCodec,
    inputs: Receiver<Input>,
    output: O,
    confirmation: Confirmation,
) -> Result<Ended> {
    let codec = codec.with_server_url(client.server_url());
    let mut script = Script {
        client,
        device: codec.device().clone(),
        writer: Writer::new(codec, output, confirmation),
        held: VecDeque::new(),
        histories: Histories::default(),
        list_query: None,
        lookups: Lookups::default(),
        export: None,
        calls: Calls::default(),
        watched: BTreeSet::new(),
        storing: None,
    };
    let mut ran = script.run(&mut events, inputs).await;
    let was_cut_off = script.writer.tally.refusal.is_some();
    let mut deadline = Instant::now() + QUIT_TIME_LIMIT;
    if ran.is_ok() {
        ran = script.finish(&mut events).await.map(|postponed| deadline = postponed);
    }
    let Script { client, mut writer, held, lookups, export, .. } = script;
    let mut abandoned = Vec::from_iter(held.into_iter().map(|held| held.reference).chain(lookups.abandon()));
    if let Some(Running { export, reference }) = export {
        export.cancel().await;
        abandoned.push(reference);
    }
    let closed = close(client, events, &mut writer, abandoned, deadline).await;
    ran?;
    let mut tally = writer.tally;
    if !was_cut_off {
        tally.accept_own_revocation();
    }
    Ok(Ended { closed: closed?, tally })
}

/// Closes the client, writes the events that still arrive, and gives the script time to read them. `abandoned` has the
/// `ref` of each command that has not been executed. These fail with `busy`.
async fn close(
    client: Client,
    mut events: Events,
    writer: &mut Writer<impl Output>,
    abandoned: Vec<Option<Value>>,
    deadline: Instant,
) -> Result<Closed> {
    writer.tally.abandon(abandoned.len());
    writer.tally.is_ending = true;
    let busy = |reference: &Option<Value>| writer.error(ErrorCode::Busy, reference.as_ref());
    let mut written = abandoned.iter().try_for_each(busy);
    let closing = client.close(deadline.saturating_duration_since(Instant::now()));
    tokio::pin!(closing);
    let mut closed = None;
    loop {
        writer.confirm_handled(&mut events);
        let is_being_read = writer.is_being_read();
        let time_limit = if is_being_read { READ_TIME_LIMIT } else { LAST_EVENTS_TIME };
        tokio::select! {
            biased;
            report = events.report_kept() => match report {
                // After a failed write the script has probably ended. Unconfirmed events are repeated at the next
                // start.
                Some(report) => written = written.and(writer.report(report)),
                None => break,
            },
            result = &mut closing, if closed.is_none() => closed = Some(result?),
            () = writer.output.changed(), if is_being_read => {}
            () = tokio::time::sleep(time_limit), if closed.is_some() => break,
        }
    }
    // The channel of events may be closed before the client has reported the number of unsent messages.
    let closed = match closed {
        Some(closed) => closed,
        None => closing.await?,
    };
    // Waits until the script's confirmations are stored.
    events.finished().await;
    written.map(|()| closed)
}

/// State of the loop for one program.
struct Script<O> {
    client: Client,
    device: DeviceId,
    writer: Writer<O>,
    /// Commands that name a conversation by an id whose target this device does not know. They are executed once the
    /// conversation list has been read.
    held: VecDeque<HeldCommand>,
    histories: Histories,
    /// Number of the running query for the conversation list, for which the commands in `held` wait. `None` if there is
    /// no such query.
    list_query: Option<QueryNumber>,
    lookups: Lookups,
    export: Option<Running>,
    calls: Calls,
    /// Users whose presence the script watches. Each is paired with a group shared with this user, or with `None` if
    /// the two are contacts through their direct conversation.
    watched: BTreeSet<(UserId, Option<ConversationId>)>,
    /// The last message, if it may not be stored yet. Only further messages go on meanwhile, and so share a commit with it.
    storing: Option<Storing>,
}

impl<O: Output> Script<O> {
    /// Reads commands and writes events, until the script is done or the server refuses the device for good.
    async fn run(&mut self, events: &mut Events, mut inputs: Receiver<Input>) -> Result<()> {
        while self.writer.tally.refusal.is_none() {
            self.writer.confirm_handled(events);
            let is_being_read = self.writer.is_being_read();
            let input = tokio::select! {
                biased;
                report = events.report_kept() => {
                    let Some(report) = report else { break }; // The client has stopped.
                    self.report(report).await?;
                    continue;
                }
                Some((download, found)) = self.lookups.next() => {
                    self.download(download, found).await?;
                    continue;
                }
                Some(state) = exports::next(&mut self.export) => {
                    self.export_changed(state)?;
                    continue;
                }
                Some((answer, reference)) = self.calls.next() => {
                    self.call_ended(answer, reference)?;
                    continue;
                }
                input = inputs.recv() => input,
                () = self.writer.output.changed(), if is_being_read => continue,
            };
            if !matches!(
                &input,
                Some(Input::Line(Line { command: Ok(Command::Send { .. } | Command::Compose { .. }), .. }))
            ) {
                self.await_store().await?;
            }
            match input {
                None | Some(Input::Line(Line { command: Ok(Command::Quit), .. })) => break,
                Some(Input::Line(Line { command: Ok(command), reference })) => {
                    self.command(command, reference).await?;
                }
                Some(Input::Line(Line { command: Err(bad), reference })) => {
                    self.writer.error(bad, reference.as_ref())?;
                }
                Some(Input::Barrier(reference)) => self.writer.done(Some(&reference))?,
                Some(Input::HistoryPage { query, reference }) => {
                    let asked = self.client.ask_core(iris_client_core::Query::History(query)).await;
                    self.expect(asked, reference)?;
                }
                Some(Input::CreateGroup { id, group, reference }) => {
                    let asked = self.client.create_group_with_id(id, group).await;
                    self.expect(asked, reference)?;
                }
            }
        }
        Ok(())
    }

    /// Executes the commands in `held` and `lookups`, because a closing client takes none, and waits for the transfers and
    /// the export. Returns the deadline for the end, which each progress of these postpones.
    async fn finish(&mut self, events: &mut Events) -> Result<Instant> {
        let mut deadline = Instant::now() + QUIT_TIME_LIMIT;
        while self.writer.tally.refusal.is_none()
            && !(self.held.is_empty()
                && self.lookups.count() == 0
                && self.export.is_none()
                && self.calls.is_empty()
                && self.writer.tally.transfers.is_empty())
        {
            self.writer.confirm_handled(events);
            tokio::select! {
                report = events.report_kept() => {
                    let Some(report) = report else { break }; // The client has stopped.
                    if is_progress(&report) {
                        deadline = Instant::now() + QUIT_TIME_LIMIT;
                    }
                    self.report(report).await?;
                }
                Some((download, found)) = self.lookups.next() => self.download(download, found).await?,
                Some(state) = exports::next(&mut self.export) => {
                    deadline = Instant::now() + QUIT_TIME_LIMIT;
                    self.export_changed(state)?;
                }
                Some((answer, reference)) = self.calls.next() => self.call_ended(answer, reference)?,
                () = sleep_until(deadline) => break,
            }
        }
        Ok(deadline)
    }
}
