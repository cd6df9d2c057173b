//! Executes a program's commands, and goes on with those that have waited for an answer.
//!
//! [`dispatch`] carries out all that the client core can do. This file adds the commands that need the driver, and those for
//! which the loop keeps a state of its own.

use iris_client::internal::Report;
use iris_client::{
    ClientError, ConversationId, ExportError, ExportState, FileInfo, MetadataFallback, NewFile,
    PresenceTarget, QueryError, QueryNumber, Reference, UserId,
};
use iris_client_core::{ClientCore, ClientEvent, Query};
use iris_client_json::{
    BadCommand, Command, CommandError, Dispatched, ErrorEvent, HookCommand, Place, dispatch, reference_bytes,
};
use iris_types::ErrorCode;
use iris_types::limits::{CLIENT_WINDOW, QUERIES_MAX};
use serde_json::{Map, Value};

use super::Script;
use crate::error::Result;
use crate::exports::{self, Running};
use crate::files::{self, Download};
use crate::history::History;
use crate::organisation::Call;
use crate::{Output, tally};

/// A command that waits for the list of conversations.
pub(super) struct HeldCommand {
    command: Command,
    pub(super) reference: Option<Value>,
}

/// Result of an attempt to execute a command.
#[derive(PartialEq, Eq)]
enum Attempt {
    /// The command is running, or has its answer, which may be an error.
    Made,
    /// The command names a conversation by an id that this device does not know. Nothing was written.
    UnknownConversation,
}

impl<O: Output> Script<O> {
    /// Executes one command of the script. If the device does not know its conversation, the command waits until the list of
    /// conversations is read.
    pub(super) async fn command(&mut self, command: Command, reference: Option<Value>) -> Result<()> {
        if self.attempt(command.clone(), reference.clone()).await? == Attempt::Made {
            return Ok(());
        }
        if self.held.len() >= QUERIES_MAX {
            return self.writer.error(QueryError::TooMany, reference.as_ref());
        }
        if self.list_query.is_none() {
            match self.client.conversations().await {
                Ok(number) => self.list_query = Some(number),
                Err(error) => return self.refused(error, reference),
            }
        }
        self.held.push_back(HeldCommand { command, reference });
        Ok(())
    }

    async fn attempt(&mut self, command: Command, reference: Option<Value>) -> Result<Attempt> {
        match command {
            // The caller has ended its loop instead.
            Command::Quit => {}
            Command::Handled(number) if self.writer.confirmations.confirm(number) => {}
            Command::Handled(_) => self.writer.error(BadCommand::NotConfirming, reference.as_ref())?,
            Command::SendFile { to, text, reply_to, is_forwarded, file } => match files::new_file(to, file) {
                Ok((mut file, fallback)) => {
                    file.text = text;
                    file.reply_to = reply_to;
                    file.is_forwarded = is_forwarded;
                    self.send_file(file, fallback, reference).await?;
                }
                Err(bad) => self.writer.error(bad, reference.as_ref())?,
            },
            Command::Download { place, message, rest } => {
                return self.look_up_file(place, message, rest, reference).await;
            }
            Command::Export { place, rest } => return self.export(place, rest, reference).await,
            Command::OpenGroups => self.call(Call::OpenGroups, reference)?,
            Command::Picture(place) => match self.target_of(place).await? {
                Some(of) => self.call(Call::Picture(of), reference)?,
                None => return Ok(Attempt::UnknownConversation),
            },
            Command::SetPicture { group, jpeg } => match Call::set_picture(group, jpeg.as_deref()) {
                Ok(call) => self.call(call, reference)?,
                Err(bad) => self.writer.error(bad, reference.as_ref())?,
            },
            Command::Cancel(number) => {
                self.client.cancel_transfer(number.into()).await?;
                self.writer.done(reference.as_ref())?;
            }
            Command::Hooks(group, HookCommand::Add(name)) => {
                let asked = self.client.add_webhook(group, name).await;
                self.expect(asked, reference)?;
            }
            Command::Ask(Query::History(query)) => self.ask_history(History::new(query), reference).await?,
            Command::Presence { users, group, watch: true } => self.watch(users, group, reference).await?,
            command => return self.dispatch(command, reference).await,
        }
        Ok(Attempt::Made)
    }

    /// Waits until all messages so far are stored.
    pub(super) async fn await_store(&mut self) -> Result<()> {
        if let Some(storing) = self.storing.take() {
            storing.stored().await?;
        }
        Ok(())
    }

    /// Has the client core carry out a command. Once the outbox has a whole window, each further message waits for its commit,
    /// so that a program which writes faster than the server takes does not fill the outbox.
    async fn dispatch(&mut self, command: Command, reference: Option<Value>) -> Result<Attempt> {
        let revokes_itself =
            matches!(&command, Command::Ask(query) if tally::revoked_device(query) == Some(&self.device));
        let stored_reference = reference.clone();
        let dispatched = self.client.with_core(
            move |core, now| (dispatch(command, stored_reference.as_ref(), core, now), core.unsettled()),
            |(dispatched, _)| match dispatched {
                Ok(Dispatched::Message(number)) => Some(*number),
                _ => None,
            },
        );
        let ((dispatched, unsettled), storing) = dispatched.await?;
        self.storing = storing.or(self.storing.take());
        match dispatched {
            Ok(Dispatched::Message(_)) if unsettled > CLIENT_WINDOW => self.await_store().await?,
            Ok(Dispatched::Message(_)) => {}
            Ok(Dispatched::Query(number)) => {
                if revokes_itself {
                    self.writer.tally.revokes_itself(number);
                }
                self.writer.expect(number, reference);
            }
            Ok(Dispatched::Done) => self.writer.done(reference.as_ref())?,
            Ok(Dispatched::Losses(losses)) => self.writer.losses(&losses, reference.as_ref())?,
            Ok(Dispatched::NotLost) => self.writer.error(BadCommand::NotLost, reference.as_ref())?,
            // `attempt` has taken all that this driver offers.
            Ok(Dispatched::ForDriver(_)) => {
                self.writer.error(BadCommand::NotOneCommand, reference.as_ref())?
            }
            Err(CommandError::UnknownConversation) => return Ok(Attempt::UnknownConversation),
            Err(error) => self.writer.error(error, reference.as_ref())?,
        }
        Ok(Attempt::Made)
    }

    /// Remembers the `ref` for the answer to a query, or writes why the query was not accepted.
    pub(super) fn expect(
        &mut self,
        asked: Result<QueryNumber, ClientError>,
        reference: Option<Value>,
    ) -> Result<()> {
        match asked {
            Ok(number) => self.writer.expect(number, reference),
            Err(error) => self.refused(error, reference)?,
        }
        Ok(())
    }

    async fn ask_history(&mut self, history: History, reference: Option<Value>) -> Result<()> {
        let asked = self.client.ask_core(Query::History(history.query.clone())).await;
        if let Ok(number) = &asked {
            self.histories.asked(*number, history);
        }
        self.expect(asked, reference)
    }

    async fn send_file(
        &mut self,
        mut file: NewFile,
        fallback: MetadataFallback,
        reference: Option<Value>,
    ) -> Result<()> {
        file.reference = reference.as_ref().map(reference_bytes);
        match self.client.send_file_with(file, fallback).await {
            Ok(number) => _ = self.writer.tally.transfers.insert(number),
            Err(error) => self.refused(error, reference)?,
        }
        Ok(())
    }

    /// Starts to look up the message of a `download`. `rest` has the fields that say where its file goes.
    async fn look_up_file(
        &mut self,
        place: Place,
        message: Reference,
        rest: Map<String, Value>,
        reference: Option<Value>,
    ) -> Result<Attempt> {
        let path = match files::destination(rest) {
            Ok(path) => path,
            Err(bad) => return self.writer.error(bad, reference.as_ref()).map(|()| Attempt::Made),
        };
        let Some(with) = self.target_of(place).await? else { return Ok(Attempt::UnknownConversation) };
        if self.lookups.count() >= QUERIES_MAX {
            self.writer.error(QueryError::TooMany, reference.as_ref())?;
        } else {
            self.lookups.start(&self.client, message, Download { with, path, reference });
        }
        Ok(Attempt::Made)
    }

    /// Returns the target of a place, `None` if it is a conversation that the device does not know.
    async fn target_of(&self, place: Place) -> Result<Option<iris_client::Target>> {
        Ok(match place {
            Place::Target(target) => Some(target),
            Place::Conversation(conversation) => self.client.target(conversation).await?,
        })
    }

    fn call(&mut self, call: Call, reference: Option<Value>) -> Result<()> {
        if self.calls.is_full() {
            return self.writer.error(QueryError::TooMany, reference.as_ref());
        }
        self.calls.start(&self.client, call, reference);
        Ok(())
    }

    pub(super) fn call_ended(
        &mut self,
        answer: Result<(&str, Value), ErrorEvent>,
        reference: Option<Value>,
    ) -> Result<()> {
        match answer {
            Ok((name, fields)) => self.writer.own_event(name, fields, reference),
            Err(error) => self.writer.error(error, reference.as_ref()),
        }
    }

    /// Starts an export. `rest` has the fields that say where it goes.
    async fn export(
        &mut self,
        place: Option<Place>,
        rest: Map<String, Value>,
        reference: Option<Value>,
    ) -> Result<Attempt> {
        let with = match place {
            Some(place) => match self.target_of(place).await? {
                None => return Ok(Attempt::UnknownConversation),
                known => known,
            },
            None => None,
        };
        match exports::new_export(with, rest) {
            Err(bad) => self.writer.error(bad, reference.as_ref())?,
            Ok(_) if self.export.is_some() => self.writer.error(ErrorCode::Busy, reference.as_ref())?,
            Ok(export) => self.export = Some(Running { export: self.client.export(export), reference }),
        }
        Ok(Attempt::Made)
    }

    /// Writes the progress or the end of the export.
    pub(super) fn export_changed(&mut self, state: Result<ExportState, ExportError>) -> Result<()> {
        let reference = self.export.as_ref().and_then(|running| running.reference.clone());
        if matches!(state, Ok(ExportState::Saved { .. }) | Err(_)) {
            self.export = None;
        }
        match state.as_ref().map(exports::event) {
            Ok(Some((name, fields))) => self.writer.own_event(name, fields, reference),
            Ok(None) => Ok(()),
            Err(error) => self.writer.error(exports::error_event(error), reference.as_ref()),
        }
    }

    /// Starts a download whose message has been looked up.
    pub(super) async fn download(
        &mut self,
        download: Download,
        found: Result<Option<FileInfo>, ClientError>,
    ) -> Result<()> {
        let Download { with, path, reference } = download;
        let started = match found {
            Ok(Some(file)) => self.client.download(with, file, path).await,
            Ok(None) => return self.writer.error(files::no_file(), reference.as_ref()),
            Err(error) => Err(error),
        };
        match started {
            Ok(number) => self.writer.expect_download(number, reference),
            Err(error) => self.refused(error, reference)?,
        }
        Ok(())
    }

    /// Adds users to the watched ones, and reads their presence. An empty list ends all watching.
    async fn watch(
        &mut self,
        users: Vec<UserId>,
        group: Option<ConversationId>,
        reference: Option<Value>,
    ) -> Result<()> {
        let mut watched = self.watched.clone();
        if users.is_empty() {
            watched.clear();
        }
        watched.extend(users.iter().map(|user| (user.clone(), group)));
        let all = watched
            .iter()
            .map(|(user, group)| PresenceTarget { user: user.clone(), group: *group })
            .collect();
        let answered_by_watching = users.is_empty();
        match self.client.watch(all).await {
            Ok(number) if answered_by_watching => self.writer.expect(number, reference.clone()),
            Ok(number) => self.writer.ignore(number),
            Err(error) => return self.refused(error, reference),
        }
        self.watched = watched;
        if !answered_by_watching {
            self.dispatch(Command::Presence { users, group, watch: false }, reference).await?;
        }
        Ok(())
    }

    async fn mark_encrypted(&self, report: &mut Report) {
        if let Report::Core(event) = report
            && event.has_custom_body()
        {
            let mut copy = event.clone();
            let mark = move |core: &mut ClientCore, _| {
                core.mark_encrypted(&mut copy);
                copy
            };
            // A client that has stopped cannot tell, and the event then claims no encryption.
            if let Ok((marked, _)) = self.client.with_core(mark, |_| None).await {
                *event = marked;
            }
        }
    }

    pub(super) async fn report(&mut self, mut report: Report) -> Result<()> {
        self.mark_encrypted(&mut report).await;
        if let Report::Core(event) = &mut report
            && let Some((ended, next)) = self.histories.observe(event)
        {
            let reference = self.writer.forget(ended);
            return self.ask_history(next, reference).await;
        }
        let answer = if let Report::Core(event) = &report { event.answers() } else { None };
        if answer.is_none() || answer != self.list_query {
            return self.writer.report(report);
        }
        self.list_query = None;
        let refusal = match report {
            Report::Core(ClientEvent::QueryFailed { refusal, .. }) => refusal,
            _ => ErrorCode::UnknownConversation.into(),
        };
        for HeldCommand { command, reference } in std::mem::take(&mut self.held) {
            if self.attempt(command, reference.clone()).await? == Attempt::UnknownConversation {
                self.writer.error(refusal, reference.as_ref())?;
            }
        }
        Ok(())
    }

    /// Writes an `error` event with the command's `ref`, if the client has rejected a message or query. Returns any
    /// other error, which ends the program.
    fn refused(&mut self, error: ClientError, reference: Option<Value>) -> Result<()> {
        match error {
            ClientError::Send(error) => self.writer.error(error, reference.as_ref()),
            ClientError::Query(error) => self.writer.error(error, reference.as_ref()),
            error => Err(error.into()),
        }
    }
}
