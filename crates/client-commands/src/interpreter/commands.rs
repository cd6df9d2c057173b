//! Executes a program's commands on the client, and goes on with those that have waited for an answer.

use std::path::PathBuf;

use iris_client::internal::Report;
use iris_client::{
    Anchor, Body, Client, ClientError, ConversationId, FileInfo, MetadataFallback, NewFile, NewMessage,
    PresenceTarget, QueryError, QueryNumber, Reference, Target, TimelineQuery, UserId,
};
use iris_client_core::{ClientEvent, Query};
use iris_client_json::{About, BadCommand, Command, HookCommand, Place, reference_bytes};
use iris_types::ErrorCode;
use iris_types::limits::QUERIES_MAX;
use iris_types::request::Request;
use serde_json::Value;

use super::Script;
use crate::error::Result;
use crate::files::{self, Download};
use crate::history::History;
use crate::{Output, tally};

/// A command that waits for the list of conversations.
pub(super) struct HeldCommand {
    conversation: ConversationId,
    action: Action,
    pub(super) reference: Option<Value>,
}

/// A command without its conversation.
enum Action {
    About(About),
    Send(Body),
    Page(Anchor, usize),
    Search(String, usize),
    Fetch,
    Download(Reference, PathBuf),
}

/// Starts the query for a command about the webhooks of a group.
///
/// # Errors
/// The client has rejected the query, or is closed.
pub async fn ask_hooks(
    client: &Client,
    group: ConversationId,
    command: HookCommand,
) -> Result<QueryNumber, ClientError> {
    match command {
        HookCommand::List => client.webhooks(group).await,
        HookCommand::Add(name) => client.add_webhook(group, name).await,
        HookCommand::Remove(name) => client.remove_webhook(group, name).await,
    }
}

impl<O: Output> Script<O> {
    /// Executes one command of the script.
    pub(super) async fn command(&mut self, command: Command, reference: Option<Value>) -> Result<()> {
        match command {
            // The caller has ended its loop instead.
            Command::Quit => Ok(()),
            Command::About(place, about) => self.about(place, Action::About(about), reference).await,
            Command::Compose { place, body } => self.about(place, Action::Send(body), reference).await,
            Command::Timeline { place, at, limit } => {
                self.about(place, Action::Page(at, limit), reference).await
            }
            Command::FetchHistory(place) => self.about(place, Action::Fetch, reference).await,
            Command::Search { place: Some(place), text, limit } => {
                self.about(place, Action::Search(text, limit), reference).await
            }
            Command::Download { place, message, rest } => match files::destination(rest) {
                Ok(path) => self.about(place, Action::Download(message, path), reference).await,
                Err(bad) => self.writer.error(bad, reference.as_ref()),
            },
            Command::Handled(number) if self.writer.confirmations.confirm(number) => Ok(()),
            Command::Handled(_) => self.writer.error(BadCommand::NotConfirming, reference.as_ref()),
            Command::Send { to, body, id, durability } => {
                self.send(NewMessage { id, durability, ..NewMessage::new(to, body) }, reference).await
            }
            Command::SendFile { to, text, reply_to, file } => match files::new_file(to, file) {
                Ok((mut file, fallback)) => {
                    file.text = text;
                    file.reply_to = reply_to;
                    self.send_file(file, fallback, reference).await
                }
                Err(bad) => self.writer.error(bad, reference.as_ref()),
            },
            Command::Cancel(number) => {
                self.client.cancel_transfer(number.into()).await?;
                self.writer.done(reference.as_ref())
            }
            Command::Search { place: None, text, limit } => {
                self.ask_timeline(TimelineQuery::Search { text, with: None, limit }, reference).await
            }
            Command::Chats => self.ask_timeline(TimelineQuery::Chats, reference).await,
            Command::Losses => {
                let losses = self.client.core_losses().await?;
                self.writer.losses(&losses, reference.as_ref())
            }
            Command::SendAgain(lost) => {
                match self.client.send_again(lost, reference.as_ref().map(reference_bytes)).await {
                    Ok(Some(_)) => Ok(()),
                    Ok(None) => self.writer.error(BadCommand::NotLost, reference.as_ref()),
                    Err(error) => self.refused(error, reference),
                }
            }
            Command::DiscardLost(lost) => {
                self.client.discard_lost(lost).await?;
                self.writer.done(reference.as_ref())
            }
            Command::Ask(question) => self.ask(question, reference).await,
            Command::InstallRecoveryKey { key, current } => {
                let asked = self.client.install_recovery_key(key, current).await;
                self.expect(asked, reference)
            }
            Command::Hooks(group, command) => {
                let asked = ask_hooks(&self.client, group, command).await;
                self.expect(asked, reference)
            }
            Command::Strict(is_on) => self.strict(is_on, reference).await,
            Command::Presence { users, group, watch } => self.presence(users, group, watch, reference).await,
        }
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

    async fn ask(&mut self, question: impl Into<Query>, reference: Option<Value>) -> Result<()> {
        let query: Query = question.into();
        if let Query::History(history) = query {
            return self.ask_history(History::new(history), reference).await;
        }
        let revokes_itself = tally::revoked_device(&query) == Some(&self.device);
        match self.client.ask_core(query).await {
            Ok(number) => {
                if revokes_itself {
                    self.writer.tally.revokes_itself(number);
                }
                self.writer.expect(number, reference);
            }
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

    async fn strict(&mut self, is_on: Option<bool>, reference: Option<Value>) -> Result<()> {
        let asked = match is_on {
            Some(is_on) => self.client.set_strict(is_on).await,
            None => self.client.ask_strict().await,
        };
        self.expect(asked, reference)
    }

    /// Executes a command about a conversation. If the command names it by an id that this device does not know, the
    /// command waits until the list of conversations is read.
    async fn about(&mut self, place: Place, action: Action, reference: Option<Value>) -> Result<()> {
        let conversation = match place {
            Place::Target(target) => return self.carry_out(target, action, reference).await,
            Place::Conversation(conversation) => conversation,
        };
        if let Some(target) = self.client.target(conversation).await? {
            return self.carry_out(target, action, reference).await;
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
        self.held.push_back(HeldCommand { conversation, action, reference });
        Ok(())
    }

    async fn carry_out(&mut self, with: Target, action: Action, reference: Option<Value>) -> Result<()> {
        let query = match action {
            Action::About(about) => {
                if let About::Typing(on) = about {
                    self.client.typing(with.clone(), on).await?;
                }
                return match about.query(with) {
                    Some(query) => self.ask(query, reference).await,
                    None => self.writer.done(reference.as_ref()),
                };
            }
            Action::Send(body) => return self.send(NewMessage::new(with, body), reference).await,
            Action::Download(..) if self.lookups.count() >= QUERIES_MAX => {
                return self.writer.error(QueryError::TooMany, reference.as_ref());
            }
            Action::Download(message, path) => {
                self.lookups.start(&self.client, message, Download { with, path, reference });
                return Ok(());
            }
            Action::Page(at, limit) => TimelineQuery::Page { with, at, limit },
            Action::Search(text, limit) => TimelineQuery::Search { text, with: Some(with), limit },
            Action::Fetch => TimelineQuery::Fetch { with },
        };
        self.ask_timeline(query, reference).await
    }

    async fn ask_timeline(&mut self, query: TimelineQuery, reference: Option<Value>) -> Result<()> {
        let asked = self.client.ask_timeline(query).await;
        self.expect(asked, reference)
    }

    async fn send(&mut self, mut message: NewMessage, reference: Option<Value>) -> Result<()> {
        message.reference = reference.as_ref().map(reference_bytes);
        match self.client.send(message).await {
            Ok(_) => Ok(()),
            Err(error) => self.refused(error, reference),
        }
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

    /// Reads the presence of users. If `watch` is set, also adds them to the watched users. An empty list with `watch`
    /// ends all watching.
    async fn presence(
        &mut self,
        users: Vec<UserId>,
        group: Option<ConversationId>,
        watch: bool,
        reference: Option<Value>,
    ) -> Result<()> {
        let items: Vec<PresenceTarget> =
            users.into_iter().map(|user| PresenceTarget { user, group }).collect();
        if !watch {
            return self.ask(Request::ReadPresence(items), reference).await;
        }
        let mut watched = self.watched.clone();
        if items.is_empty() {
            watched.clear();
        }
        watched.extend(items.iter().map(|item| (item.user.clone(), item.group)));
        let all = watched
            .iter()
            .map(|(user, group)| PresenceTarget { user: user.clone(), group: *group })
            .collect();
        let answered_by_watching = items.is_empty();
        match self.client.watch(all).await {
            Ok(number) if answered_by_watching => self.writer.expect(number, reference.clone()),
            Ok(number) => self.writer.ignore(number),
            Err(error) => return self.refused(error, reference),
        }
        self.watched = watched;
        if answered_by_watching { Ok(()) } else { self.ask(Request::ReadPresence(items), reference).await }
    }

    pub(super) async fn report(&mut self, mut report: Report) -> Result<()> {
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
        for HeldCommand { conversation, action, reference } in std::mem::take(&mut self.held) {
            match self.client.target(conversation).await? {
                Some(target) => self.carry_out(target, action, reference).await?,
                None => self.writer.error(refusal, reference.as_ref())?,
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
