//! The commands of the line mode for replies, edits, reactions, deletions, timers, files and search. Lines cannot be selected,
//! so each command is about the latest message that fits it.

use std::fmt::Display;

use anyhow::{Context as _, Result};
use iris_client::{
    Anchor, Client, Item, MetadataFallback, NewFile, NewMessage, Reference, Target, TimelineQuery, UserId,
};
use iris_client_commands::Tally;
use iris_stdio::print_line;
use iris_types::limits::PAGE_ITEMS_MAX;

use super::content::summary;
use crate::polls;

/// Name, arguments and description of each command.
pub(super) const COMMANDS: [(&str, &str, &str); 13] = [
    ("reply", "TEXT", "answer their latest message"),
    ("react", "[EMOJI]", "react to it; without emoji, take that back"),
    ("poll", "QUESTION | OPTION | OPTION ...", "ask; +QUESTION allows several answers"),
    ("vote", "[NUMBER ...]", "vote in the latest poll; without a number, take that back"),
    ("edit", "TEXT", "replace the text of your latest message"),
    ("delete", "", "delete that message for everybody"),
    ("timer", "TIME", "make new messages disappear: 8h, 7d, or off"),
    ("file", "PATH", "send a file; a picture or video loses its location"),
    ("original", "PATH", "send a file as it is, with its location"),
    ("save", "[PATH]", "save the latest file, here or there"),
    ("cancel", "", "end all uploads and downloads"),
    ("search", "TEXT", "search all chats on this device"),
    ("gallery", "", "list the latest files of this chat"),
];

/// Number of hits that `/search` shows.
const HITS: usize = 20;

/// The surroundings in which a command runs.
pub(super) struct Commands<'a> {
    pub(super) client: &'a Client,
    pub(super) user: &'a UserId,
    pub(super) to: Option<&'a UserId>,
    pub(super) tally: &'a mut Tally,
    /// `true` if a script gives the commands.
    pub(super) is_piped: bool,
}

/// Returns the name and the argument of one of these commands, `None` for other lines.
pub(super) fn parse(line: &str) -> Option<(&str, &str)> {
    let command = line.strip_prefix('/')?;
    let (name, argument) = command.split_once(char::is_whitespace).unwrap_or((command, ""));
    COMMANDS.iter().any(|(known, ..)| *known == name).then_some((name, argument.trim()))
}

impl Commands<'_> {
    /// Carries a command out. The error says why it was refused.
    pub(super) async fn run(&mut self, name: &str, argument: &str) -> Result<()> {
        let client = self.client;
        let required = || Some(argument).filter(|it| !it.is_empty()).with_context(|| usage(name));
        match name {
            "reply" => {
                let text = required()?;
                let message = self.latest("in reply to", |item| item.from != *self.user).await?;
                client.reply(self.target()?, reference(&message)?, text).await?;
            }
            "react" => {
                let message = self.latest("reacting to", |item| item.from != *self.user).await?;
                let emoji = argument.split_whitespace().map(str::to_owned).collect();
                client.react(self.target()?, reference(&message)?, emoji).await?;
            }
            "poll" => {
                let body = iris_client_core::Draft::poll(&polls::parse_poll(required()?)?)?;
                client.send(NewMessage::new(self.target()?, body)).await?;
            }
            "vote" => {
                let options = polls::parse_votes(argument).with_context(|| usage(name))?;
                let is_poll = |item: &Item| item.message().is_some_and(|message| message.poll.is_some());
                let poll = self.latest("voting in", is_poll).await?;
                let emoji =
                    poll.message().and_then(|message| message.reactions_after_vote(self.user, &options));
                let emoji = emoji.context("that poll has no such option, or takes only one")?;
                client.react(self.target()?, reference(&poll)?, emoji).await?;
            }
            "edit" => {
                let text = required()?;
                let message = self.latest("editing", |item| item.from == *self.user).await?;
                client.edit(self.target()?, reference(&message)?, text).await?;
            }
            "delete" if argument.is_empty() => {
                let message = self.latest("deleting", |item| item.from == *self.user).await?;
                client.delete(self.target()?, reference(&message)?).await?;
            }
            "timer" => {
                client.set_timer(self.target()?, timer(argument).with_context(|| usage(name))?).await?;
            }
            "file" | "original" => {
                let mut file = NewFile::new(self.target()?, unquoted(required()?));
                file.as_file = name == "original";
                let fallback = if self.is_piped { MetadataFallback::Warn } else { MetadataFallback::Refuse };
                self.tally.transfers.insert(client.send_file_with(file, fallback).await?);
            }
            "save" => {
                let file_of = |item: &Item| item.message()?.file.clone();
                let message = self.latest("saving", |item| file_of(item).is_some()).await?;
                let file = file_of(&message).context("that message has no file")?;
                let path = if argument.is_empty() { "." } else { argument };
                self.tally.transfers.insert(client.download(self.target()?, file, path).await?);
            }
            "cancel" => {
                // The last one first, because the end of a transfer starts the next.
                for number in self.tally.transfers.iter().rev() {
                    client.cancel_transfer(*number).await?;
                }
            }
            "search" => {
                let query = TimelineQuery::Search { text: required()?.to_owned(), with: None, limit: HITS };
                self.tally.asked(client.ask_timeline(query).await?);
            }
            "gallery" => {
                let query = TimelineQuery::Gallery { with: self.target()?, before: None, limit: HITS };
                self.tally.asked(client.ask_timeline(query).await?);
            }
            _ => anyhow::bail!(usage(name)),
        }
        Ok(())
    }

    fn target(&self) -> Result<Target> {
        self.to.map(Target::from).context("choose whom with /to USER first")
    }

    /// Returns the latest message that passes `test`, and prints it after `action`.
    async fn latest(&self, action: impl Display, test: impl Fn(&Item) -> bool) -> Result<Item> {
        let page = self.client.timeline(self.target()?, Anchor::Latest, PAGE_ITEMS_MAX).await?;
        let item = page.items.into_iter().rfind(|item| item.message().is_some() && test(item));
        let item = item.context("this device has no such message among the latest of this chat")?;
        print_line!("  ↳ {action} {}", summary(&item));
        Ok(item)
    }
}

fn usage(name: &str) -> String {
    let (_, takes, what) = COMMANDS.into_iter().find(|(known, ..)| *known == name).unwrap_or_default();
    format!("{}: {what}", format!("/{name} {takes}").trim_end())
}

/// Returns a path without the quotation marks that a shell would need, and that a file manager adds.
fn unquoted(path: &str) -> &str {
    ['"', '\''].into_iter().find_map(|quote| path.strip_prefix(quote)?.strip_suffix(quote)).unwrap_or(path)
}

fn reference(item: &Item) -> Result<Reference> {
    let sent =
        item.id.filter(|_| item.seq.is_some()).map(|id| Reference::Sent { from: item.from.clone(), id });
    sent.or(item.outbox_number.map(Reference::Unsent)).context("that message has no id")
}

/// Parses `off`, or a number of hours or days, into seconds.
fn timer(text: &str) -> Option<Option<u32>> {
    let seconds = |unit: char, length: u32| text.strip_suffix(unit)?.parse::<u32>().ok()?.checked_mul(length);
    if text == "off" { Some(None) } else { seconds('h', 3_600).or(seconds('d', 86_400)).map(Some) }
}
