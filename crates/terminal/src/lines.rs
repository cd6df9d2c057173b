//! The line mode of `iris chat`: sends typed lines, and prints messages when they arrive.

mod answers;
mod commands;
mod content;
mod text;
mod typed;
mod updates;

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Result;
use iris_client::{
    Client, ClientEvent, Contact, DeviceId, EncryptionStatus, Event, Events, QueryNumber, Reference, Target,
    Update, UserId,
};
use iris_client_commands::{Ended, QUIT_TIME_LIMIT, Tally, is_progress};
use iris_stdio::print_line;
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
    let mut screen = Screen {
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
    };
    screen.welcome();
    if let Some(news) = encryption::kept_plain(client.encryption_mode()) {
        print_line!("* {news}");
    }
    client.losses().await?.iter().for_each(losses::print);
    let mut lines = input::lines();
    while screen.tally.refusal.is_none() {
        bots.note(&screen.to);
        tokio::select! {
            biased;
            update = events.next_update() => match update {
                Some(update) => {
                    if matches!(update, Update::Event(Event::Machine(ClientEvent::Synced))) {
                        screen.asked = Some(client.conversations().await?);
                    }
                    if let Update::Event(Event::Machine(ClientEvent::Message { message, .. })) = &update {
                        bots.note([&message.from]);
                    }
                    screen.look_up_quotes(&client, &update).await;
                    screen.update(update)?;
                }
                None => break,
            },
            found = bots.next_found() => found.iter().for_each(answers::show_bot),
            line = lines.recv() => match line {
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
    let closed = crate::ending::close(client, events, |update| screen.update(update)).await?;
    if !was_cut_off {
        screen.tally.accept_own_revocation();
    }
    Ok(Ended { closed, tally: screen.tally })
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
    /// The messages to which the current update refers, each in a few words.
    quotes: BTreeMap<Reference, String>,
    tally: Tally,
}

impl Screen {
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

    /// Shows updates until the transfers have ended, or no longer advance. A script's input ends before its files are sent.
    async fn finish_transfers(&mut self, events: &mut Events) -> Result<()> {
        let mut deadline = Instant::now() + QUIT_TIME_LIMIT;
        while !self.tally.transfers.is_empty()
            && self.tally.refusal.is_none()
            && let Ok(Some(update)) = timeout_at(deadline, events.next_update()).await
        {
            if is_progress(&update) {
                deadline = Instant::now() + QUIT_TIME_LIMIT;
            }
            self.update(update)?;
        }
        Ok(())
    }
}
