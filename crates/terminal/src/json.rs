//! `iris chat --json`: reads commands and writes events, one JSON object per line. `docs/chat-json.md` describes them.

mod output;
mod pipe;
mod writer;

use std::collections::{BTreeSet, VecDeque};
use std::time::Duration;

use anyhow::Result;
use iris_client::{
    Client, ClientError, ClientEvent, Closed, ConversationId, DeviceId, ErrorCode, Event, Events, NewMessage,
    PresenceTarget, Query, QueryError, QueryNumber, Target, Update, UserId,
};
use iris_client_json::{About, BadCommand, Command, Line, Place, reference_bytes};
use iris_stdio::print_error;
use iris_types::limits::QUERIES_MAX;
use iris_types::request::Request;
use serde_json::Value;
use tokio::time::{Instant, timeout_at};

use self::output::Output;
use self::writer::Writer;
use crate::ending::{Ended, QUIT_TIME_LIMIT};
use crate::settings::Settings;
use crate::{encryption, input, tally};

/// Maximum time that `iris chat --json` waits for its script to read the remaining events, before it ends.
const READ_TIME_LIMIT: Duration = Duration::from_secs(2);
/// Time that `iris chat --json` waits for another event after the client has closed, before it exits. It lets events
/// arrive that are still being written to the local database.
const LAST_EVENTS_TIME: Duration = Duration::from_millis(50);

/// Runs until the script sends `quit`, closes the input or stops reading the output, or until the server refuses the
/// device for good.
pub(crate) async fn run(settings: &Settings, client: Client, mut events: Events) -> Result<Ended> {
    if let Some(news) = encryption::kept_plain(client.encryption_mode()) {
        print_error!("iris: {news}");
    }
    let output = Output::new(settings.confirm);
    let mut script = Script {
        client,
        device: settings.device.clone(),
        writer: Writer::new(settings.user.clone(), settings.device.clone(), output),
        held: VecDeque::new(),
        list_query: None,
        watched: BTreeSet::new(),
    };
    let mut ran = script.run(&mut events).await;
    let was_cut_off = script.writer.tally.refusal.is_some();
    let deadline = Instant::now() + QUIT_TIME_LIMIT;
    if ran.is_ok() {
        ran = script.release_held(&mut events, deadline).await;
    }
    let Script { client, mut writer, held, .. } = script;
    let closed = close(client, events, &mut writer, held, deadline).await;
    ran?;
    let mut tally = writer.tally;
    if !was_cut_off {
        tally.accept_own_revocation();
    }
    Ok(Ended { closed: closed?, tally })
}

/// Closes the client, writes the events that still arrive, and gives the script time to read them. The commands in
/// `held` fail with `busy`.
async fn close(
    client: Client,
    mut events: Events,
    writer: &mut Writer,
    held: VecDeque<HeldCommand>,
    deadline: Instant,
) -> Result<Closed> {
    writer.tally.abandon(held.len());
    let busy = |held: &HeldCommand| writer.error(ErrorCode::Busy, held.reference.as_ref());
    let mut written = held.iter().try_for_each(busy);
    let closing = client.close(deadline.saturating_duration_since(Instant::now()));
    tokio::pin!(closing);
    let mut closed = None;
    loop {
        writer.output.take_handled().into_iter().for_each(|mark| events.handled(mark));
        let is_being_read = writer.output.is_being_read();
        let time_limit = if is_being_read { READ_TIME_LIMIT } else { LAST_EVENTS_TIME };
        tokio::select! {
            biased;
            update = events.next_update_kept() => match update {
                // After a failed write the script has probably ended. Unconfirmed events are repeated at the next
                // start.
                Some(update) => written = written.and(writer.update(update)),
                None => break,
            },
            result = &mut closing, if closed.is_none() => closed = Some(result?),
            () = writer.output.read_on(), if is_being_read => {}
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

/// Session of `iris chat --json`: passes the commands of the script on standard input to the client, and the client's
/// events to standard output.
struct Script {
    client: Client,
    device: DeviceId,
    writer: Writer,
    /// Commands that name a conversation by an id whose target this device does not know. They are executed once the
    /// conversation list has been read.
    held: VecDeque<HeldCommand>,
    /// Number of the running query for the conversation list, for which the commands in `held` wait. `None` if there is
    /// no such query.
    list_query: Option<QueryNumber>,
    /// Users whose presence the script watches. Each is paired with a group shared with this user, or with `None` if
    /// the two are contacts through their direct conversation.
    watched: BTreeSet<(UserId, Option<ConversationId>)>,
}

struct HeldCommand {
    conversation: ConversationId,
    about: About,
    reference: Option<Value>,
}

impl Script {
    /// Reads commands and writes events, until the script is done or the server refuses the device for good.
    async fn run(&mut self, events: &mut Events) -> Result<()> {
        let mut lines = input::lines();
        while self.writer.tally.refusal.is_none() {
            self.writer.output.take_handled().into_iter().for_each(|mark| events.handled(mark));
            let is_being_read = self.writer.output.is_being_read();
            let line = tokio::select! {
                biased;
                update = events.next_update_kept() => {
                    let Some(update) = update else { break }; // The client has stopped.
                    self.update(update).await?;
                    continue;
                }
                line = lines.recv() => line,
                () = self.writer.output.read_on(), if is_being_read => continue,
            };
            let line = match line {
                Some(input::Line::Text(text)) if text.trim().is_empty() => continue,
                Some(input::Line::Text(text)) => Line::parse(&text),
                Some(input::Line::Unreadable { why, rest }) => {
                    Line::bad(BadCommand::NotAnObject(why.to_owned()), &rest)
                }
                None => break,
            };
            if self.line(line).await? {
                break;
            }
        }
        Ok(())
    }

    /// Waits for the list of conversations and executes the commands in `held`, because a closing client takes none.
    async fn release_held(&mut self, events: &mut Events, deadline: Instant) -> Result<()> {
        while !self.held.is_empty()
            && self.writer.tally.refusal.is_none()
            && let Ok(Some(update)) = timeout_at(deadline, events.next_update_kept()).await
        {
            self.update(update).await?;
        }
        Ok(())
    }

    async fn update(&mut self, update: Update) -> Result<()> {
        match update {
            Update::Event(event) => self.event(event).await,
            update => self.writer.update(update),
        }
    }

    /// Executes one command of the script. Returns `true` for `quit`.
    async fn line(&mut self, line: Line) -> Result<bool> {
        let reference = line.reference;
        match line.command {
            Ok(Command::Quit) => return Ok(true),
            Ok(Command::Handled(number)) => {
                if !self.writer.output.confirm(number) {
                    self.writer.error(BadCommand::NotConfirming, reference.as_ref())?;
                }
            }
            Ok(Command::Send { to, body, id, durability }) => {
                let bytes = reference.as_ref().map(reference_bytes);
                let sent = self.client.send(NewMessage { to, body, id, reference: bytes, durability }).await;
                if let Err(error) = sent {
                    self.refused(error, reference)?;
                }
            }
            Ok(Command::Losses) => self.writer.losses(&self.client.losses().await?, reference.as_ref())?,
            Ok(Command::SendAgain(lost)) => {
                match self.client.send_again(lost, reference.as_ref().map(reference_bytes)).await {
                    Ok(Some(_)) => {}
                    Ok(None) => self.writer.error(BadCommand::NotLost, reference.as_ref())?,
                    Err(error) => self.refused(error, reference)?,
                }
            }
            Ok(Command::DiscardLost(lost)) => {
                self.client.discard_lost(lost).await?;
                self.writer.done(reference.as_ref())?;
            }
            Ok(Command::Ask(question)) => self.ask(question, reference).await?,
            Ok(Command::InstallRecoveryKey { key, current }) => {
                match self.client.install_recovery_key(key, current).await {
                    Ok(number) => self.writer.expect(number, reference),
                    Err(error) => self.refused(error, reference)?,
                }
            }
            Ok(Command::About(Place::Target(target), about)) => {
                self.carry_out(target, about, reference).await?;
            }
            Ok(Command::About(Place::Conversation(conversation), about)) => {
                self.about(conversation, about, reference).await?;
            }
            Ok(Command::Strict(is_on)) => self.strict(is_on, reference).await?,
            Ok(Command::Presence { users, group, watch }) => {
                self.presence(users, group, watch, reference).await?;
            }
            Err(bad) => self.writer.error(bad, reference.as_ref())?,
        }
        Ok(false)
    }

    async fn ask(&mut self, question: impl Into<Query>, reference: Option<Value>) -> Result<()> {
        let query: Query = question.into();
        let revokes_itself = tally::revoked_device(&query) == Some(&self.device);
        match self.client.ask(query).await {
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

    async fn strict(&mut self, is_on: Option<bool>, reference: Option<Value>) -> Result<()> {
        let asked = match is_on {
            Some(is_on) => self.client.set_strict(is_on).await,
            None => self.client.ask_strict().await,
        };
        match asked {
            Ok(number) => self.writer.expect(number, reference),
            Err(error) => self.refused(error, reference)?,
        }
        Ok(())
    }

    /// Executes a command that names its conversation by id only. If this device does not know the conversation, the
    /// command waits until the list of conversations is read.
    async fn about(
        &mut self,
        conversation: ConversationId,
        about: About,
        reference: Option<Value>,
    ) -> Result<()> {
        if let Some(target) = self.client.target(conversation).await? {
            return self.carry_out(target, about, reference).await;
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
        self.held.push_back(HeldCommand { conversation, about, reference });
        Ok(())
    }

    async fn carry_out(&mut self, target: Target, about: About, reference: Option<Value>) -> Result<()> {
        if let About::Typing(on) = about {
            self.client.typing(target.clone(), on).await?;
        }
        match about.query(target) {
            Some(query) => self.ask(query, reference).await,
            None => self.writer.done(reference.as_ref()),
        }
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

    async fn event(&mut self, event: Event) -> Result<()> {
        let answer = if let Event::Machine(event) = &event { event.answers() } else { None };
        if answer.is_none() || answer != self.list_query {
            return self.writer.event(event);
        }
        self.list_query = None;
        let refusal = match event {
            Event::Machine(ClientEvent::QueryFailed { refusal, .. }) => refusal,
            _ => ErrorCode::UnknownConversation.into(),
        };
        for HeldCommand { conversation, about, reference } in std::mem::take(&mut self.held) {
            match self.client.target(conversation).await? {
                Some(target) => self.carry_out(target, about, reference).await?,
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
