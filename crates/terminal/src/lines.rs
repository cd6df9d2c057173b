//! The line mode of `iris chat`: sends typed lines, and prints messages when they arrive.

mod answers;
mod commands;
mod content;
mod text;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use std::num::NonZeroU64;

use anyhow::Result;
use iris_client::{
    Anchor, Body, Change, Client, ClientEvent, Contact, ConversationTitle, Details, DeviceId, DeviceLabel,
    EncryptionEvent, EncryptionQuery, EncryptionStatus, Event, Events, HistoryFrom, HistoryQuery, HookChange,
    InboxMessage, Notice, QueryNumber, Reference, Target, TimelineNotice, Update, UserId,
};
use iris_client_commands::{CLIENT_PANICKED, Ended, QUIT_TIME_LIMIT, Tally, is_progress};
use iris_stdio::print_line;
use iris_types::Timestamp;
use tokio::time::{Instant, timeout_at};

use self::commands::Commands;
pub(crate) use self::text::{indented, printable};
use crate::bots::Bots;
use crate::local_time::LocalTime;
use crate::names::similar_user;
use crate::refusal::{SERVER_BUSY, reason};
use crate::settings::Settings;
use crate::{encryption, input, losses};

const HELP: &str = concat!(
    "  /to USER        whom your lines go to\n",
    "  /history [N]    the last N messages with them (20)\n",
    "  /list           your conversations\n",
    "  /devices        your devices\n",
    "  /rename DEVICE LABEL  what people see of one of them\n",
    "  /revoke DEVICE  end one that you no longer use; else /lost\n",
    "  /resend         send again what the server has lost\n",
    "  /discard        forget it\n",
    "  /quit           leave; what is not sent yet waits for you",
);

/// Number of messages that `/history` shows by default.
const HISTORY: NonZeroU64 = NonZeroU64::MIN.saturating_add(19);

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

    /// Executes a typed line. Returns `true` if it is `/quit`.
    async fn line(&mut self, client: &Client, text: &str) -> Result<bool> {
        if let Some(command) = text.strip_prefix('/').and_then(encryption::parse) {
            let open = self.to.as_ref().map(Target::from);
            match command.and_then(|command| command.action(self.encrypts, open, self.contact.as_ref())) {
                Ok(encryption::Action::Ask(query)) => self.tally.asked(client.ask(query).await?),
                Ok(encryption::Action::SetStrict(is_on)) => self.tally.asked(client.set_strict(is_on).await?),
                Err(why) => self.refuse(why),
            }
            return Ok(false);
        }
        if let Some((name, argument)) = commands::parse(text) {
            let mut commands =
                Commands { client, user: &self.user, to: self.to.as_ref(), tally: &mut self.tally };
            if let Err(why) = commands.run(name, argument).await {
                self.refuse(why);
            }
            return Ok(false);
        }
        let mut words = text.split_whitespace();
        match (words.next(), words.next()) {
            (None, _) => {}
            (Some("/quit"), _) => return Ok(true),
            (Some("/help"), _) => {
                print_line!("{HELP}");
                for (name, takes, what) in commands::COMMANDS.into_iter().chain(encryption::COMMANDS) {
                    print_line!("  {:<15} {what}", format!("/{name} {takes}"));
                }
            }
            (Some("/to"), Some(name)) => match UserId::new(name) {
                Ok(user) => self.write_to(user),
                Err(error) => self.refuse(error),
            },
            (Some("/list"), _) => self.tally.asked(client.conversations().await?),
            (Some(word @ ("/resend" | "/discard")), _) => {
                self.tally.refused_commands += losses::settle_all(client, word == "/discard").await?;
            }
            (Some("/history"), count) => self.history(client, count).await?,
            (Some("/devices"), _) if self.encrypts => {
                self.tally.asked(client.ask(EncryptionQuery::Devices).await?)
            }
            (Some("/devices"), _) => self.tally.asked(client.devices().await?),
            (Some("/rename"), name) => {
                self.rename(client, name, &words.collect::<Vec<_>>().join(" ")).await?
            }
            (Some("/revoke"), name) => match name.map(DeviceId::new) {
                Some(Ok(device)) => {
                    let query = client.revoke_device(&device).await?;
                    self.tally.asked(query);
                    if device == self.device {
                        self.tally.revokes_itself(query);
                    }
                }
                Some(Err(error)) => self.refuse(error),
                None => self.refuse("/revoke takes a device"),
            },
            (Some(word), _) if word.starts_with('/') => {
                self.refuse(format!("{word} is not a command.\n{HELP}"))
            }
            _ => self.send(client, text).await?,
        }
        Ok(false)
    }

    /// Says why a typed line is not carried out.
    fn refuse(&mut self, why: impl Display) {
        self.tally.refused_commands += 1;
        print_line!("! {why}");
    }

    /// Sets the user to whom typed lines are sent. If a known name differs only in letter case, uses the known name,
    /// unless the same name is typed a second time.
    fn write_to(&mut self, user: UserId) {
        let similar =
            if self.corrected.as_ref() == Some(&user) { None } else { similar_user(&user, &self.known) };
        match similar {
            Some(known) => {
                print_line!("Your lines go to {known}. If you mean another {user}, say it again.");
                self.corrected = Some(user);
                self.to = Some(known);
            }
            None => {
                print_line!("Your lines go to {user}.");
                self.known.insert(user.clone());
                self.to = Some(user);
            }
        }
    }

    async fn history(&mut self, client: &Client, count: Option<&str>) -> Result<()> {
        let limit = match count.map(str::parse) {
            None => HISTORY,
            Some(Ok(limit)) => limit,
            Some(Err(_)) => {
                self.refuse("/history takes a number");
                return Ok(());
            }
        };
        match &self.to {
            Some(with) => {
                let question = HistoryQuery { with: with.into(), from: HistoryFrom::Latest, limit };
                self.tally.asked(client.history(question).await?);
            }
            None => self.refuse("choose whom with /to USER first"),
        }
        Ok(())
    }

    async fn rename(&mut self, client: &Client, name: Option<&str>, label: &str) -> Result<()> {
        match (name.map(DeviceId::new), DeviceLabel::new(label)) {
            (Some(Ok(device)), Ok(label)) => self.tally.asked(client.rename_device(&device, label).await?),
            (None, _) => self.refuse("/rename takes a device and a label"),
            (Some(Err(error)), _) => self.refuse(error),
            (_, Err(error)) => self.refuse(error),
        }
        Ok(())
    }

    async fn send(&mut self, client: &Client, text: &str) -> Result<()> {
        match &self.to {
            Some(to) => {
                if let Err(error) = client.send_text(to, text).await {
                    self.refuse(format!("not sent: {error}"));
                } else if !self.connected {
                    print_line!("  (kept; it goes out when the server is back)");
                }
            }
            None => self.refuse("choose whom with /to USER first"),
        }
        Ok(())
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

    /// Reads the messages to which an update refers from the timeline. A reply contains no copy of its original.
    async fn look_up_quotes(&mut self, client: &Client, update: &Update) {
        self.quotes.clear();
        for (with, message) in content::references(update) {
            let page = client.timeline(with, Anchor::AroundMessage(message.clone()), 1).await;
            if let Some(item) = page
                .ok()
                .and_then(|page| page.items.into_iter().find(|item| page.anchor.as_ref() == Some(&item.key)))
            {
                self.quotes.insert(message, content::summary(&item));
            }
        }
    }

    fn quote(&self, message: &Reference) -> String {
        self.quotes.get(message).cloned().unwrap_or_else(|| content::unknown(message))
    }

    fn update(&mut self, update: Update) -> Result<()> {
        match update {
            Update::Event(event) => return self.event(event),
            Update::Transfer(transfer) => {
                self.tally.observe_transfer(&transfer);
                if let Some(line) = content::transfer(&transfer) {
                    print_line!("{line}");
                }
            }
            Update::Notice(Notice::Changed { with, from, sent_at, content, .. }) => {
                if let Some(words) = content::change(&content, |message| self.quote(message)) {
                    let place = if with == Target::from(&from) {
                        String::new()
                    } else {
                        format!(", in the chat with {with},")
                    };
                    print_line!("{} * {from}{place} {words}", self.local.clock(sent_at));
                }
            }
            Update::Notice(Notice::Timeline(TimelineNotice::Found { query, batch })) => {
                answers::show_hits(&batch, &self.local);
                if !batch.more {
                    self.tally.answered(query);
                }
            }
            Update::Notice(notice @ Notice::Strict { .. }) => print_line!("* {notice}"),
            Update::Notice(Notice::Load { is_busy, .. }) => {
                if is_busy && !self.is_server_busy {
                    print_line!("* {SERVER_BUSY}");
                }
                self.is_server_busy = is_busy;
            }
            Update::Notice(notice) => {
                losses::print(&notice);
                if let Some((with, words)) = encryption::notice(&notice)
                    && self.told.insert(with.clone(), words.clone()).as_ref() != Some(&words)
                {
                    print_line!("! {with}: {words}");
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn event(&mut self, event: Event) -> Result<()> {
        self.tally.observe(&event);
        match event {
            Event::Machine(event) => self.machine(event),
            Event::ConnectFailed(error) => print_line!("! not connected: {error}; trying again"),
            Event::DatabaseFailed(error) => anyhow::bail!("{error}"),
            Event::Panicked => anyhow::bail!(CLIENT_PANICKED),
        }
        Ok(())
    }

    fn machine(&mut self, event: ClientEvent) {
        match event {
            ClientEvent::Conversations { query, items, .. } if self.asked == Some(query) => {
                self.learn(items.into_iter().map(|item| item.with));
            }
            ClientEvent::QueryFailed { query, .. } if self.asked == Some(query) => {}
            ClientEvent::Ready => {
                self.connected = true;
                print_line!("* connected");
            }
            ClientEvent::Disconnected if std::mem::take(&mut self.connected) => {
                print_line!("* connection lost; what you type is kept");
            }
            ClientEvent::Settled(settled) => answers::show_result(&settled),
            ClientEvent::Queued { to, .. } => print_line!("  … {to}: queued for another region"),
            ClientEvent::Message { message, .. } => self.message(message),
            ClientEvent::Encryption(event) => self.encryption(event),
            ClientEvent::Gap { first, last } => {
                print_line!(
                    "* entries {first} to {last} of your inbox have expired; /history may still have them"
                );
            }
            ClientEvent::ServerRestored { .. } => print_line!("* the {}", losses::RESTORED),
            ClientEvent::HistoryPage { entries, .. } => {
                for entry in entries {
                    let peer = if entry.from == self.user { "you" } else { entry.from.as_str() };
                    self.show(peer, entry.sent_at, &entry.body);
                }
            }
            ClientEvent::HistoryEnd { count, more, .. } => {
                print_line!("* {count} messages{}", if more { "; there are more" } else { "" });
            }
            ClientEvent::Conversations { items, .. } => {
                if items.is_empty() {
                    print_line!("* no conversations yet");
                }
                for item in items {
                    let name = match &item.with {
                        ConversationTitle::User(user) => user.to_string(),
                        ConversationTitle::Group(title) => format!("group {}", printable(title.as_str())),
                    };
                    print_line!("* {name} ({} messages, {} unread)", item.last_seq, item.unread);
                }
            }
            ClientEvent::Devices { items, .. } => items.iter().for_each(answers::show_device),
            ClientEvent::Done { .. } => print_line!("* done"),
            ClientEvent::QueryFailed { refusal, .. } => print_line!("! not answered: {}", reason(refusal)),
            event if event.is_old_server() => print_line!("! {}", encryption::old_server()),
            ClientEvent::Refused(refusal) => print_line!("* the server says {refusal}; trying again"),
            ClientEvent::Stopped(refusal) => print_line!("! the server says {refusal}; not trying again"),
            // Only the full-screen mode shows other changes.
            _ => {}
        }
    }

    fn message(&mut self, message: InboxMessage) {
        let peer = match (&message.with, message.from == self.user) {
            (ConversationTitle::User(with), true) => format!("you to {with}"),
            (ConversationTitle::User(_), false) => message.from.to_string(),
            (ConversationTitle::Group(title), _) => {
                format!("{} in {}", message.from, printable(title.as_str()))
            }
        };
        self.show(&peer, message.sent_at, &message.body);
        self.learn([message.with]);
    }

    fn encryption(&mut self, event: EncryptionEvent) {
        if let Some(warning) = encryption::warning(&event, &self.device) {
            print_line!("! {warning}");
        }
        if let Some((_, lines)) = encryption::answer(&event, &self.device) {
            lines.iter().filter(|line| !line.is_empty()).for_each(|line| print_line!("* {line}"));
        }
        match event {
            EncryptionEvent::Status(status) => {
                let words = encryption::status(&status, self.status.as_ref(), self.has_recovery_file);
                words.iter().for_each(|words| print_line!("* {words}"));
                self.status = Some(status);
            }
            EncryptionEvent::ApprovalRequested { device } => print_line!("! {}", encryption::asks(&device)),
            EncryptionEvent::SendWaits { to, reason, .. } => {
                print_line!("  … {to}: {}", encryption::waits(&reason, &self.user))
            }
            EncryptionEvent::Encrypted { with, .. } => print_line!("* 🔒 {with}: encrypted end to end"),
            EncryptionEvent::IdentityChanged { user, blocks_sending: false } => {
                print_line!("* {}", encryption::keys_changed(&user, &self.user))
            }
            EncryptionEvent::Decrypted { message, .. } => self.message(message),
            EncryptionEvent::Contact { contact, .. } => self.contact = Some(contact),
            EncryptionEvent::Failed { failure, .. } => print_line!("! {failure}"),
            _ => {}
        }
    }

    /// Adds the users of direct conversations to `known`. Then corrects the letter case of the current recipient, if it
    /// differs only in case from a known user.
    fn learn(&mut self, peers: impl IntoIterator<Item = ConversationTitle>) {
        for peer in peers {
            if let ConversationTitle::User(user) = peer {
                self.known.insert(user);
            }
        }
        if let Some(to) = self.to.take() {
            if similar_user(&to, &self.known).is_some() { self.write_to(to) } else { self.to = Some(to) }
        }
    }

    fn show(&self, peer: &str, at: Timestamp, body: &Body) {
        let clock = self.local.clock(at);
        if let Ok(change) = Change::from_body(body) {
            return print_line!("{clock} * {peer}: {}", change.name());
        }
        if let Ok(change) = HookChange::from_body(body) {
            let hook = printable(change.hook().as_str());
            return match &change {
                HookChange::Notice(_, text) => {
                    print_line!(
                        "{clock} {peer} ({hook} · webhook · not end-to-end encrypted): {}",
                        indented(text)
                    )
                }
                _ => print_line!("{clock} * {peer}: {} {hook}", change.name()),
            };
        }
        // The remark is before the colon, where no text of a message can imitate it.
        let remark = encryption::remark(body.kind(), self.encrypts);
        let details = Details::of(body, at);
        match body.as_text() {
            Some(text) => {
                print_line!("{clock} {peer}{remark}{}: {}", content::remarks(&details), indented(text))
            }
            None => print_line!("{clock} {}", encryption::without_text(peer, body.kind(), self.encrypts)),
        }
        for line in content::attachments(&details, |message| self.quote(message)) {
            print_line!("{line}");
        }
    }
}
