//! Chooses a message, and answers, edits, deletes, forwards or saves it.

use iris_client::{Anchor, Item, MessageItem, Reference};
use iris_client_core::{ContentError, Draft};
use ratatui::crossterm::event::KeyCode;

use super::super::effect::Effect;
use super::super::errors::describe_content_error;
use super::super::item::reference;
use super::super::slash::MessageCommand;
use super::{App, Focus, Writing};
use crate::words::t;

/// The reactions of the keys 1 to 6.
const QUICK_REACTIONS: [(char, &str); 6] =
    [('1', "👍"), ('2', "❤️"), ('3', "😂"), ('4', "😮"), ('5', "😢"), ('6', "🙏")];

impl App {
    /// Selects the lowest message on the screen, or ends the selection.
    pub(super) fn begin_selecting(&mut self) {
        if self.focus == Focus::Messages {
            return self.message_key(KeyCode::Esc);
        }
        if matches!(self.writing, Writing::Edit(_)) {
            return; // The edited text would be lost.
        }
        let bottom = self.view.position.bottom.as_ref().and_then(|key| self.view.index_of(key));
        let above = self.view.items().iter().take(bottom.map_or(usize::MAX, |index| index + 1));
        match above.rev().find(|item| item.message().is_some()).map(|item| item.key.clone()) {
            Some(key) => {
                self.restore_draft();
                self.view.select(key);
                self.focus = Focus::Messages;
            }
            None => self.show_notice(t!("nothing-written")),
        }
    }

    /// Handles a key while the user chooses a message.
    pub(super) fn message_key(&mut self, code: KeyCode) {
        let command = match code {
            KeyCode::Up | KeyCode::Down => return self.move_selection(code == KeyCode::Up),
            KeyCode::Esc | KeyCode::Tab => None,
            KeyCode::Enter => Some(MessageCommand::OpenQuote),
            KeyCode::Char('r') => Some(MessageCommand::Reply),
            KeyCode::Char('e') => Some(MessageCommand::Edit),
            KeyCode::Char('w') => Some(MessageCommand::Receipts),
            KeyCode::Char('d') => return self.begin_command("/delete", t!("confirm-deletion")),
            KeyCode::Char('+') => return self.begin_command("/react ", t!("type-reaction")),
            KeyCode::Char('v') => return self.begin_command("/vote ", t!("type-vote")),
            KeyCode::Char('f') => return self.begin_command("/forward ", t!("type-recipient")),
            KeyCode::Char('s') => return self.begin_command("/save ", t!("type-folder")),
            KeyCode::Char('/') => return self.begin_command("/", t!("type-command")),
            KeyCode::Char(key)
                if let Some((_, emoji)) = QUICK_REACTIONS.iter().find(|(digit, _)| *digit == key) =>
            {
                Some(MessageCommand::React((*emoji).to_owned()))
            }
            _ => return,
        };
        self.focus = Focus::Compose;
        if let (Some(key), Some(command)) = (self.view.selected.take(), command) {
            self.act_on_message(command, Some(key));
        }
    }

    fn move_selection(&mut self, is_up: bool) {
        let items = self.view.items();
        let index =
            self.view.selected.as_ref().and_then(|key| self.view.index_of(key)).unwrap_or(items.len());
        let is_message = |item: &&Item| item.message().is_some();
        let next = if is_up {
            items.iter().take(index).rfind(is_message)
        } else {
            items.iter().skip(index + 1).find(is_message)
        };
        if let Some(key) = next.map(|item| item.key.clone()) {
            self.view.select(key);
        }
    }

    /// Puts the beginning of a command about the selected message into the input line.
    pub(super) fn begin_command(&mut self, command: &str, hint: String) {
        self.set_draft_aside(command.to_owned());
        self.focus = Focus::Compose;
        self.show_notice(hint);
    }

    pub(super) fn last_own(&self) -> Option<&Item> {
        self.view.items().iter().rfind(|item| item.from == self.me && item.message().is_some())
    }

    /// Returns the last message that a command suits.
    fn last_for(&self, command: &MessageCommand) -> Option<&Item> {
        let mut items = self.view.items().iter();
        match command {
            MessageCommand::Edit | MessageCommand::Delete | MessageCommand::Receipts => self.last_own(),
            MessageCommand::Report(_) => items.rfind(|item| item.from != self.me && item.message().is_some()),
            MessageCommand::Vote(_) => {
                items.rfind(|item| item.message().is_some_and(|message| message.poll.is_some()))
            }
            MessageCommand::Save(_) => {
                items.rfind(|item| item.message().is_some_and(|message| message.file.is_some()))
            }
            _ => items.rfind(|item| item.message().is_some()),
        }
    }

    /// Executes a command for the item with the key `selected`, or else for the last one that it suits.
    pub(super) fn act_on_message(&mut self, command: MessageCommand, selected: Option<String>) {
        let item =
            selected.as_ref().map_or_else(|| self.last_for(&command), |key| self.view.item(key)).cloned();
        let parts = item.as_ref().and_then(|item| Some((item, item.message()?, reference(item)?)));
        let Some((item, content, message)) = parts else {
            let is_about_own = selected.is_none() && command == MessageCommand::Receipts;
            return self.show_error(if is_about_own { t!("not-written") } else { t!("no-message") });
        };
        let is_own = item.from == self.me;
        match command {
            MessageCommand::Reply => {
                self.writing = Writing::Reply { message, key: item.key.clone(), from: item.from.clone() };
            }
            MessageCommand::React(emoji) => self.react(message, content, emoji),
            MessageCommand::Vote(options) => match content.reactions_after_vote(&self.me, &options) {
                Some(emoji) => _ = self.send_to_open(Draft::reaction(message, emoji), None),
                None => self.show_error(t!("no-such-vote")),
            },
            MessageCommand::Pin(is_on) => {
                self.send_to_open(Draft::pin(message, is_on), None);
                self.show_notice(t!("message-pinned", on = is_on));
            }
            MessageCommand::Edit if !is_own => self.show_error(t!("not-yours")),
            MessageCommand::Edit if content.poll.is_some() => {
                self.show_error(describe_content_error(ContentError::PollNotEditable));
            }
            MessageCommand::Edit => {
                self.set_draft_aside(content.text.clone());
                self.writing = Writing::Edit(message);
                self.view.select(item.key.clone());
            }
            // A deletion is final, so the user has to see which message it concerns.
            MessageCommand::Delete if selected.is_none() => {
                self.view.select(item.key.clone());
                self.begin_command("/delete", t!("confirm-deletion"));
            }
            MessageCommand::Delete => _ = self.send_to_open(Draft::deletion(message), None),
            MessageCommand::Report(comment) => self.report(item, content, &comment, selected.is_some()),
            MessageCommand::Forward(name) => self.forward(content, &name),
            MessageCommand::Save(path) => {
                match (content.file.clone(), self.thread().map(|thread| thread.target.clone())) {
                    (Some(file), Some(with)) => {
                        self.effects.push(Effect::Save { with, file: Box::new(file), path })
                    }
                    _ => self.show_error(t!("no-file")),
                }
            }
            MessageCommand::Receipts => match item.seq.filter(|_| is_own) {
                Some(seq) => self.ask_receipts(seq, true),
                None => self.show_error(t!("receipts-of-own")),
            },
            MessageCommand::OpenQuote => self.open_quote(content),
        }
    }

    /// Adds a reaction of the user to a message, or takes it back.
    fn react(&mut self, message: Reference, content: &MessageItem, emoji: String) {
        let own = content.reactions.iter().filter(|reaction| reaction.users.contains(&self.me));
        let mut own: Vec<String> = own.map(|reaction| reaction.emoji.clone()).collect();
        // An item shows both forms of an emoji as one, with or without U+FE0F.
        let bare = |emoji: &str| emoji.replace('\u{fe0f}', "");
        match own.iter().position(|other| bare(other) == bare(&emoji)) {
            Some(at) => drop(own.remove(at)),
            None => own.push(emoji),
        }
        self.send_to_open(Draft::reaction(message, own), None);
    }

    fn forward(&mut self, content: &MessageItem, name: &str) {
        let fitting: Vec<_> = self.named(name).iter().filter_map(|id| self.threads.get(id)).collect();
        let thread = match &fitting[..] {
            [] => return self.show_error(t!("no-such-conversation", name = name)),
            [only] => only,
            several => {
                let titles: Vec<&str> = several.iter().map(|thread| thread.title.as_str()).collect();
                let error = t!("ambiguous", names = titles.join(", "));
                return self.show_error(error);
            }
        };
        let to = thread.target.clone();
        self.show_notice(t!("forwarding", title = thread.title.clone()));
        match (content.file.clone(), self.thread().map(|thread| thread.target.clone())) {
            (Some(file), Some(with)) => {
                let caption = content.text.clone();
                self.effects.push(Effect::ForwardFile { with, file: Box::new(file), caption, to });
            }
            _ => _ = self.send_to(to, Draft::forwarded(&content.text, None), Some(&content.text)),
        }
    }

    fn open_quote(&mut self, content: &MessageItem) {
        let anchor = content.reply_to.as_ref().and_then(|quote| match &quote.key {
            Some(key) => Some(Anchor::Around(key.clone())),
            None => Some(Anchor::AroundMessage(Reference::Sent { from: quote.from.clone(), id: quote.id? })),
        });
        match anchor {
            Some(anchor) => self.view.go_to(anchor),
            None => self.show_notice(t!("no-quote")),
        }
    }
}
