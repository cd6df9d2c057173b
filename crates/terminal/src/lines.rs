//! The line mode of `iris chat`: sends typed lines, and prints messages when they arrive.

mod answers;
mod commands;
mod content;
mod text;
mod typed;
mod updates;

use std::collections::{BTreeMap, BTreeSet};
use std::io::IsTerminal as _;

use anyhow::{Context as _, Result};
use iris_client::internal::Report;
use iris_client::{Client, Contact, DeviceId, Events, QueryNumber, Reference, Target, UserId};
use iris_client_commands::{Ended, QUIT_TIME_LIMIT, Tally, is_progress};
use iris_client_core::{ClientEvent, EncryptionStatus};
use iris_stdio::{print_error, print_line};
use tokio::time::{Instant, timeout_at};

pub(crate) use self::text::{indented, printable};
use crate::bots::Bots;
use crate::local_time::LocalTime;
use crate::settings::Settings;
use crate::{encryption, input, losses};

/// Runs the line mode of `iris chat` until `/quit`, the end of the input, or a refusal of the device for good.
pub(crate) async fn run(
    settings: &Settings,
    client: Client,
    mut events: Events,
    mut bots: Bots,
) -> Result<Ended> {
    let mut screen = Screen::new(settings);
    screen.welcome();
    show_state(&client).await?;
    let mut lines = input::lines();
    while screen.tally.refusal.is_none() {
        bots.note(&screen.to);
        tokio::select! {
            biased;
            report = events.report() => match report {
                Some(report) => {
                    if matches!(report, Report::Core(ClientEvent::Synced)) {
                        screen.asked = Some(client.conversations().await?);
                    }
                    if let Report::Core(ClientEvent::Message { message, .. }) = &report {
                        bots.note([&message.from]);
                    }
                    screen.look_up_quotes(&client, &report).await;
                    screen.report(report)?;
                }
                None => break,
            },
            found = bots.next_found() => found.iter().for_each(answers::show_bot),
            line = lines.recv() => match line.inspect(|_| screen.line_number += 1) {
                Some(input::Line::Text(text)) => {
                    if screen.line(&client, text.trim_end()).await? {
                        break;
                    }
                }
                Some(input::Line::Unreadable { why, .. }) => screen.refuse(why),
                None => {
                    screen.finish_transfers(&mut events).await?;
                    break;
                }
            },
        }
    }
    let was_cut_off = screen.tally.refusal.is_some();
    screen.tally.is_ending = true;
    let closed = crate::ending::close(client, events, |report| screen.report(report)).await?;
    if !was_cut_off {
        screen.tally.accept_own_revocation();
    }
    Ok(Ended { closed, tally: screen.tally })
}

/// Sends the texts of `iris chat --literal`. Nothing in them is a command.
pub(crate) async fn send_texts(
    settings: &Settings,
    client: Client,
    mut events: Events,
    texts: Vec<String>,
) -> Result<Ended> {
    let mut screen = Screen::new(settings);
    let to = screen.to.take().context("give --to USER")?;
    show_state(&client).await?;
    if texts.is_empty() {
        print_error!("iris: the input is empty, so no message was sent");
    }
    let mut unsettled = BTreeSet::new();
    for (index, text) in texts.iter().enumerate() {
        let number = client.send_text(&to, text).await;
        unsettled.insert(
            number.with_context(|| format!("only {index} of {} messages are in the outbox", texts.len()))?,
        );
    }
    // A long text may take as long as it advances. Closing waits for its last message.
    let mut deadline = Instant::now() + QUIT_TIME_LIMIT;
    while unsettled.len() > 1
        && screen.tally.refusal.is_none()
        && let Ok(Some(report)) = timeout_at(deadline, events.report()).await
    {
        if let Report::Core(ClientEvent::Settled(settled)) = &report {
            unsettled.remove(&settled.number);
            deadline = Instant::now() + QUIT_TIME_LIMIT;
        }
        screen.report(report)?;
    }
    let closed = crate::ending::close(client, events, |report| screen.report(report)).await?;
    Ok(Ended { closed, tally: screen.tally })
}

/// Says whether the device still writes plain text, and what the server has lost.
async fn show_state(client: &Client) -> Result<()> {
    if let Some(news) = encryption::kept_plain(client.encryption_mode()) {
        print_line!("* {news}");
    }
    client.core_losses().await?.iter().for_each(losses::print);
    Ok(())
}

struct Screen {
    user: UserId,
    device: DeviceId,
    to: Option<UserId>,
    connected: bool,
    is_server_busy: bool,
    local: LocalTime,
    /// Users with whom this user has a direct conversation.
    known: BTreeSet<UserId>,
    /// The last notice about encryption in each conversation. It is not repeated for every message.
    told: BTreeMap<Target, String>,
    /// Number of the automatic query for the conversation list after a sync. Its answer updates `known` and is not
    /// printed.
    asked: Option<QueryNumber>,
    /// The last typed user name whose letter case was corrected to that of a known user. If it is typed again, it is
    /// used unchanged.
    corrected: Option<UserId>,
    encrypts: bool,
    has_recovery_file: bool,
    status: Option<EncryptionStatus>,
    /// The contact whose safety number was shown last.
    contact: Option<Contact>,
    /// The messages to which the current report refers, each in a few words.
    quotes: BTreeMap<Reference, String>,
    tally: Tally,
    /// Number of the current line of the input.
    line_number: u64,
    /// `true` if the input comes from a script, which may not read the output.
    is_piped: bool,
}

impl Screen {
    fn new(settings: &Settings) -> Self {
        Self {
            user: settings.user.clone(),
            device: settings.device.clone(),
            to: settings.to.clone(),
            connected: false,
            is_server_busy: false,
            local: LocalTime::of_machine(),
            known: BTreeSet::new(),
            told: BTreeMap::new(),
            asked: None,
            corrected: None,
            encrypts: !settings.plain,
            has_recovery_file: settings.has_recovery_file,
            status: None,
            contact: None,
            quotes: BTreeMap::new(),
            tally: Tally::default(),
            line_number: 0,
            is_piped: !std::io::stdin().is_terminal(),
        }
    }

    fn welcome(&self) {
        match &self.to {
            Some(to) => print_line!("You are {}; what you type goes to {to}. /help shows more.", self.user),
            None => {
                print_line!("You are {}. Choose whom to write to with /to USER. /help shows more.", self.user)
            }
        }
        if !self.encrypts {
            print_line!("Your messages are not encrypted end to end: the server can read them.");
        }
    }

    /// Shows reports until the transfers have ended, or no longer advance. A script's input ends before its files are sent.
    async fn finish_transfers(&mut self, events: &mut Events) -> Result<()> {
        let mut deadline = Instant::now() + QUIT_TIME_LIMIT;
        while !self.tally.transfers.is_empty()
            && self.tally.refusal.is_none()
            && let Ok(Some(report)) = timeout_at(deadline, events.report()).await
        {
            if is_progress(&report) {
                deadline = Instant::now() + QUIT_TIME_LIMIT;
            }
            self.report(report)?;
        }
        Ok(())
    }
}
