//! The full-screen mode of `iris chat`.
//!
//! [`app::App`] is a state machine without input or output. This module connects it with the terminal, the client and
//! the clock.

mod app;
mod calendar;
mod compose;
mod draw;
mod effect;
mod errors;
mod files;
mod item;
mod panel;
mod search;
mod slash;
mod thread;
mod view;
mod wrap;

use std::io::{self, Write};
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Result, bail};
use iris_client::internal::Report;
use iris_client::{Client, ClientError, Events, MetadataFallback, NewFile, NewMessage, TimelineQuery};
use iris_client_commands::{CLIENT_PANICKED, Ended, Tally};
use iris_client_core::ClientEvent;
use iris_client_json::HookCommand;
use iris_server_files::wall;
use iris_stdio::print_line;
use iris_types::Refusal;
use iris_types::limits::{SCREEN_DRAW_MS, SCREEN_HITS_MAX};
use ratatui::DefaultTerminal;
use ratatui::crossterm::event::{
    DisableBracketedPaste, DisableFocusChange, EnableBracketedPaste, EnableFocusChange, Event as Input, read,
};
use ratatui::crossterm::execute;
use tokio::signal::unix::{Signal, SignalKind, signal};
use tokio::sync::mpsc;

use self::app::{App, Link};
use self::calendar::Calendar;
use self::effect::{Effect, Purpose};
use self::files::Forwarding;
use crate::bots::Bots;
use crate::lines::printable;
use crate::settings::Settings;
use crate::words::{choose_language, t};

#[cfg(test)]
mod tests;

/// Maximum number of terminal events, such as key presses, that are buffered before they are processed.
const KEYS_AHEAD: usize = 64;
/// Interval at which the screen is drawn again, so that texts such as "5 minutes ago" stay correct.
const LOOK: Duration = Duration::from_secs(20);

/// Runs until the user quits, or the server refuses the device for good. Restores the terminal in any case, even after
/// a panic.
pub(crate) async fn run(
    settings: &Settings,
    state_dir: &Path,
    client: Client,
    events: Events,
    bots: Bots,
    administrators: iris_client::AdministratorFinder,
) -> Result<Ended> {
    choose_language(|name| std::env::var(name).ok());
    let mut terminal = ratatui::try_init()?;
    let restored = TerminalGuard;
    execute!(io::stdout(), EnableBracketedPaste, EnableFocusChange)?;
    let calendar = Calendar::of_machine(wall());
    let mut app = App::new(settings.user.clone(), settings.device.clone(), settings.to.clone(), calendar);
    app.encryption.is_off = settings.plain;
    app.encryption.has_recovery_file = settings.has_recovery_file;
    app.encryption.news = crate::encryption::kept_plain(client.encryption_mode());
    app.set_losses(&client.core_losses().await?);
    client.ask_timeline(TimelineQuery::Chats).await?;
    let mut screen = Screen {
        app,
        client,
        events,
        bots,
        administrators,
        forwarding: Forwarding::new(state_dir),
        export: None,
        rendered_at: None,
    };
    let refusal = screen.run(&mut terminal).await?;
    let Screen { app, client, events, export, .. } = screen;
    if let Some(export) = export {
        export.cancel().await;
    }
    let closed = crate::ending::close(client, events, |report| check_failure(&report));
    let closed = closed.await?;
    drop(restored);
    if refusal.is_some() && !app.compose.is_empty() {
        print_line!("{}", t!("were-writing", text = printable(app.compose.text())));
    }
    Ok(Ended { closed, tally: Tally::ended_by(refusal) })
}

/// Returns the refusal if `report` says that the client does not try to connect again.
const fn final_refusal(report: &Report) -> Option<Refusal> {
    if let Report::Core(ClientEvent::Stopped(refusal)) = report { Some(*refusal) } else { None }
}

/// Fails if `report` says that the client has stopped because of its database or a defect.
fn check_failure(report: &Report) -> Result<()> {
    match report {
        Report::DatabaseFailed(error) => bail!("{error}"),
        Report::Panicked => bail!(CLIENT_PANICKED),
        _ => Ok(()),
    }
}

/// Restores the terminal when it is dropped.
struct TerminalGuard;

impl Drop for TerminalGuard {
    fn drop(&mut self) {
        let _ = execute!(io::stdout(), DisableFocusChange, DisableBracketedPaste);
        ratatui::restore();
    }
}

struct Screen {
    app: App,
    client: Client,
    events: Events,
    bots: Bots,
    administrators: iris_client::AdministratorFinder,
    forwarding: Forwarding,
    export: Option<iris_client::Export>,
    rendered_at: Option<Instant>,
}

/// An event that wakes the main loop of the full-screen mode. `Client(None)` means that the client has closed, and
/// `Input(None)` that the terminal has.
#[allow(clippy::large_enum_variant, reason = "only one exists at a time")]
enum ScreenEvent {
    Client(Option<Report>),
    Input(Option<Input>),
    Bots(Vec<iris_client::UserId>),
    Export(Result<iris_client::ExportState, iris_client::ExportError>),
    Time,
    Signal,
}

impl Screen {
    /// Handles events until the user quits, the terminal is closed, or the server refuses the device for good. Returns
    /// the refusal in the last case, otherwise `None`.
    async fn run(&mut self, terminal: &mut DefaultTerminal) -> Result<Option<Refusal>> {
        let mut keys = inputs();
        let [mut terminated, mut hung_up] = [signal(SignalKind::terminate())?, signal(SignalKind::hangup())?];
        let mut is_stale = true;
        loop {
            if is_stale && self.may_draw() {
                self.read_timeline().await?;
                self.bots.note(self.app.readers());
                self.draw(terminal)?;
                // Drawing may have shown that other items have to be read, or that the newest one is visible.
                is_stale = self.app.has_reads();
                self.carry_out().await?;
            }
            let woken_by = self.next(&mut keys, is_stale, &mut terminated, &mut hung_up).await;
            // Quiet hours and mutes count by the time of the event, which may follow a long wait.
            self.app.set_now(wall());
            match woken_by {
                ScreenEvent::Client(Some(report)) => {
                    check_failure(&report)?;
                    if let Some(refusal) = final_refusal(&report) {
                        return Ok(Some(refusal));
                    }
                    match report {
                        Report::Core(ClientEvent::Hooks { query, group, result, secret }) => {
                            let url = secret
                                .map(|secret| self.client.server_url().to_owned() + &secret.path(group));
                            self.app.hooks_listed(query, &result, url);
                        }
                        Report::Core(event) => self.app.event(event),
                        Report::ConnectFailed(error) => self.app.link = Link::Lost(Some(error.to_string())),
                        Report::Transfer(transfer) => {
                            let followed = self.forwarding.follow(&self.client, &transfer).await;
                            let is_forwarded = self.taken(followed)? == Some(true);
                            self.app.transfer(transfer, is_forwarded);
                        }
                        // `check_failure` has ended the loop.
                        Report::DatabaseFailed(_) | Report::Panicked => {}
                    }
                }
                ScreenEvent::Input(Some(input)) => self.input(input),
                ScreenEvent::Bots(found) => self.app.bots.extend(found),
                ScreenEvent::Export(state) => {
                    if !matches!(state, Ok(iris_client::ExportState::Running(_))) {
                        self.export = None;
                    }
                    self.app.export_changed(&state);
                }
                ScreenEvent::Time => {}
                ScreenEvent::Client(None) | ScreenEvent::Input(None) | ScreenEvent::Signal => {
                    return Ok(None);
                }
            }
            is_stale = true;
            if self.carry_out().await? {
                return Ok(None);
            }
        }
    }

    async fn next(
        &mut self,
        keys: &mut mpsc::Receiver<Input>,
        is_stale: bool,
        terminated: &mut Signal,
        hung_up: &mut Signal,
    ) -> ScreenEvent {
        let wait = if is_stale { Duration::from_millis(SCREEN_DRAW_MS) } else { LOOK };
        tokio::select! {
            biased;
            _ = terminated.recv() => ScreenEvent::Signal,
            _ = hung_up.recv() => ScreenEvent::Signal,
            input = keys.recv() => ScreenEvent::Input(input),
            report = self.events.report() => ScreenEvent::Client(report),
            found = self.bots.next_found() => ScreenEvent::Bots(found),
            Some(state) = async { Some(self.export.as_mut()?.next().await) } => ScreenEvent::Export(state),
            () = tokio::time::sleep(wait) => ScreenEvent::Time,
        }
    }

    /// Reads the pages that have changed since the last drawing. One read covers any number of changes.
    async fn read_timeline(&mut self) -> Result<()> {
        for read in self.app.reads() {
            let page = self.client.timeline(read.with.clone(), read.at.clone(), read.limit).await;
            if let Some(page) = self.taken(page)? {
                self.app.page_read(&read, page);
            }
        }
        Ok(())
    }

    fn may_draw(&self) -> bool {
        self.rendered_at.is_none_or(|at| at.elapsed() >= Duration::from_millis(SCREEN_DRAW_MS))
    }

    #[allow(clippy::disallowed_methods, reason = "so many drawings a second")]
    fn draw(&mut self, terminal: &mut DefaultTerminal) -> Result<()> {
        let mut rendered = app::RenderResult::default();
        terminal.draw(|frame| rendered = draw::draw(frame, &self.app))?;
        self.app.rendered(rendered);
        self.rendered_at = Some(Instant::now());
        Ok(())
    }

    fn input(&mut self, input: Input) {
        match input {
            Input::Key(key) => self.app.key(key),
            Input::Paste(text) => self.app.paste(&text),
            Input::FocusGained => self.app.set_terminal_focus(true),
            Input::FocusLost => self.app.set_terminal_focus(false),
            Input::Mouse(_) | Input::Resize(..) => {}
        }
    }

    /// Executes the effects of the state machine: sends, queries, typing notices and the bell. Returns `true` if the
    /// user has quit.
    async fn carry_out(&mut self) -> Result<bool> {
        for effect in self.app.effects() {
            match effect {
                Effect::Quit => return Ok(true),
                Effect::Bell => io::stdout().write_all(b"\x07")?,
                Effect::Typing { target, on } => self.client.typing(target, on).await?,
                Effect::Send(message) => {
                    let sent =
                        self.client.send(NewMessage::new(message.to.clone(), message.body.clone())).await;
                    match self.taken(sent)? {
                        Some(number) => self.app.sent(number, message),
                        None => self.app.not_sent(message),
                    }
                }
                // No key is handled meanwhile, so the question appears where the user has asked for it.
                Effect::FindAdministrators { key, reported, comment } => {
                    let found = self.administrators.find(&reported).await;
                    self.app.administrators_found(key, &comment, found.map_err(|error| error.to_string()));
                }
                Effect::SetStrict(is_on) => {
                    let asked = self.client.set_strict(is_on).await;
                    self.taken(asked)?;
                }
                Effect::Hooks(group, command) => {
                    let asked = match command {
                        HookCommand::List => self.client.webhooks(group).await,
                        HookCommand::Add(name) => self.client.add_webhook(group, name).await,
                        HookCommand::Remove(name) => self.client.remove_webhook(group, name).await,
                    };
                    if let Some(number) = self.taken(asked)? {
                        self.app.asked(Purpose::Hooks, number);
                    }
                }
                Effect::SendAgain(lost) => {
                    let sent = self.client.send_again(lost, None).await;
                    if self.taken(sent)?.flatten().is_none() {
                        self.app.set_losses(&self.client.core_losses().await?);
                    }
                }
                Effect::Search(text) => {
                    self.search(TimelineQuery::Search { text, with: None, limit: SCREEN_HITS_MAX }).await?
                }
                Effect::Mentions => {
                    self.search(TimelineQuery::Mentions { with: None, limit: SCREEN_HITS_MAX }).await?
                }
                Effect::Gallery(with) => {
                    self.search(TimelineQuery::Gallery { with, before: None, limit: SCREEN_HITS_MAX }).await?
                }
                Effect::Pins(with, pins) => {
                    let mut pages = Vec::new();
                    for pin in pins {
                        let page = self
                            .client
                            .timeline(with.clone(), iris_client::Anchor::AroundSeq(pin.seq), 1)
                            .await;
                        pages.extend(self.taken(page)?.map(|page| (pin, page)));
                    }
                    self.app.pins_found(pages);
                }
                Effect::OpenGroups(title) => {
                    let found = self.client.open_groups().await;
                    self.app.open_groups_found(title.as_deref(), found.map_err(|error| error.to_string()));
                }
                Effect::EndSearch(query) => self.client.end_search(query).await?,
                Effect::SendFile { to, path, caption, reply_to, as_file } => {
                    let mut file = NewFile::new(to, files::expand(&path));
                    file.text = caption;
                    file.reply_to = reply_to;
                    file.as_file = as_file;
                    let begun = self.client.send_file_with(file, MetadataFallback::Refuse).await;
                    self.taken(begun)?;
                }
                Effect::Save { with, file, path } => {
                    let begun = self.client.download(with, *file, files::expand(&path)).await;
                    self.taken(begun)?;
                }
                Effect::ForwardFile { with, file, caption, to } => {
                    let begun = self.forwarding.begin(&self.client, with, *file, caption, to).await;
                    self.taken(begun)?;
                }
                Effect::Cancel(number) => _ = self.client.cancel_transfer(number).await?,
                Effect::Export { with, path } => {
                    let mut export = iris_client::NewExport::new(with, files::expand(&path));
                    export.language = crate::words::t!("export-language");
                    self.export = Some(self.client.export(export));
                }
                Effect::CancelExport => self.export = None,
                Effect::DiscardLost(lost) => drop(self.client.discard_lost(lost).await?),
                Effect::ListLosses => self.app.set_losses(&self.client.core_losses().await?),
                Effect::Ask(question, purpose) => {
                    let asked = self.client.ask_core(question).await;
                    if let Some(number) = self.taken(asked)? {
                        self.app.asked(purpose, number);
                    }
                }
            }
        }
        Ok(false)
    }

    async fn search(&mut self, query: TimelineQuery) -> Result<()> {
        let asked = self.client.ask_timeline(query).await;
        let query = self.taken(asked)?;
        self.app.searching(query);
        Ok(())
    }

    /// Unwraps the result of `Client::send` or `Client::ask`. If the client has rejected the message or query, shows
    /// the error on the screen and returns `None`. Any other error is returned and ends the program.
    fn taken<T>(&mut self, result: Result<T, ClientError>) -> Result<Option<T>> {
        match result {
            Ok(value) => Ok(Some(value)),
            Err(error @ (ClientError::Send(_) | ClientError::Query(_))) => {
                self.app.show_error(error.to_string());
                Ok(None)
            }
            Err(error) => Err(error.into()),
        }
    }
}

/// Starts a thread that reads the terminal. It is a separate thread because a read cannot be cancelled. The channel is
/// closed when the terminal is.
#[allow(clippy::disallowed_methods, reason = "ends with the terminal or with the process")]
fn inputs() -> mpsc::Receiver<Input> {
    let (sender, receiver) = mpsc::channel(KEYS_AHEAD);
    std::thread::spawn(move || {
        while let Ok(input) = read() {
            if sender.blocking_send(input).is_err() {
                return;
            }
        }
    });
    receiver
}
