//! Executes the lines that the user types.

use std::fmt::Display;
use std::num::NonZeroU64;

use anyhow::Result;
use iris_client::{Client, DeviceId, DeviceLabel, HistoryFrom, HistoryQuery, Target, UserId};
use iris_client_core::EncryptionQuery;
use iris_stdio::{print_error, print_line};

use super::commands::Commands;
use super::{Screen, commands};
use crate::names::similar_user;
use crate::{encryption, losses};

const HELP: &str = concat!(
    "  /to USER        whom your lines go to\n",
    "  /history [N]    the last N messages with them (20)\n",
    "  /list           your conversations\n",
    "  /devices        your devices\n",
    "  /rename DEVICE LABEL  what people see of one of them\n",
    "  /revoke DEVICE  end one that you no longer use; else /lost\n",
    "  /resend         send again what the server has lost\n",
    "  /discard        forget it\n",
    "  //TEXT          send a text that begins with a slash\n",
    "  /quit           leave; what is not sent yet waits for you",
);

/// Number of messages that `/history` shows by default.
const HISTORY: NonZeroU64 = NonZeroU64::MIN.saturating_add(19);

impl Screen {
    /// Executes a typed line. Returns `true` if it is `/quit`.
    pub(super) async fn line(&mut self, client: &Client, text: &str) -> Result<bool> {
        if let Some(text) = text_with_slash(text) {
            return self.send(client, text).await.map(|()| false);
        }
        if has_surplus_words(text) {
            self.warn("the words behind this command are not sent; // before a text or --literal sends it");
        }
        if let Some(command) = text.strip_prefix('/').and_then(encryption::parse) {
            let open = self.to.as_ref().map(Target::from);
            match command.and_then(|command| command.action(self.encrypts, open, self.contact.as_ref())) {
                Ok(encryption::Action::Ask(query)) => self.tally.asked(client.ask_core(query).await?),
                Ok(encryption::Action::SetStrict(is_on)) => self.tally.asked(client.set_strict(is_on).await?),
                Err(why) => self.refuse(why),
            }
            return Ok(false);
        }
        if let Some((name, argument)) = commands::parse(text) {
            let mut commands = Commands {
                client,
                user: &self.user,
                to: self.to.as_ref(),
                tally: &mut self.tally,
                is_piped: self.is_piped,
            };
            if let Err(why) = commands.run(name, argument).await {
                self.refuse(why);
            }
            return Ok(false);
        }
        let mut words = text.split_whitespace();
        match (words.next(), words.next()) {
            (None, _) => {}
            (Some("/quit"), _) => return Ok(true),
            (Some("/help"), _) => show_help(),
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
                self.tally.asked(client.ask_core(EncryptionQuery::Devices).await?)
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
                self.refuse(format!(
                    "{word} is not a command. It was not sent: write /{word}, or give --literal."
                ));
                print_line!("{HELP}");
            }
            _ => self.send(client, text).await?,
        }
        Ok(false)
    }

    /// Says why a typed line is not carried out.
    pub(super) fn refuse(&mut self, why: impl Display) {
        self.tally.refused_commands += 1;
        self.warn(why);
    }

    fn warn(&self, why: impl Display) {
        print_line!("! {why}");
        if self.is_piped {
            print_error!("iris: line {}: {why}", self.line_number);
        }
    }

    /// Sets the user to whom typed lines are sent. If a known name differs only in letter case, uses the known name,
    /// unless the same name is typed a second time.
    pub(super) fn write_to(&mut self, user: UserId) {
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
}

fn show_help() {
    print_line!("{HELP}");
    for (name, takes, what) in commands::COMMANDS.into_iter().chain(encryption::COMMANDS) {
        print_line!("  {:<15} {what}", format!("/{name} {takes}"));
    }
}

/// Returns the text of a line that begins with two slashes or with a path. Any other word behind a slash can be a mistyped
/// command, whose argument may be a secret.
fn text_with_slash(line: &str) -> Option<&str> {
    if line.starts_with("//") {
        return line.strip_prefix('/');
    }
    line.split_whitespace().next()?.strip_prefix('/')?.contains('/').then_some(line)
}

/// Returns `true` if a line has more words than its command takes.
fn has_surplus_words(line: &str) -> bool {
    let mut words = line.split_whitespace();
    match words.next() {
        Some("/quit" | "/help" | "/list" | "/resend" | "/discard" | "/devices" | "/cancel") => {
            words.count() > 0
        }
        Some("/to" | "/history" | "/revoke") => words.count() > 1,
        _ => false,
    }
}
