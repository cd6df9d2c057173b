//! Sends the text of the input line, or executes the command in it.

use iris_client::{ConversationId, Flags, Role, Target};
use iris_client_core::{Draft, EncryptionQuery, Query};
use iris_types::GroupChange;
use iris_types::request::{Request, SetFlags};

use super::super::effect::{Effect, Purpose};
use super::super::panel::Panel;
use super::super::slash::{SlashCommand, parse};
use super::{App, Writing};
use crate::words::t;

impl App {
    /// Handles the input line when the user presses Enter: sends its text, or executes it if it is a command.
    pub(super) fn submit(&mut self) {
        let text = self.compose.text().trim_end().to_owned();
        if let Writing::Edit(message) = &self.writing {
            return self.send_edit(message.clone(), &text);
        }
        // To send a message that begins with a slash, the user types two slashes.
        match text.strip_prefix('/') {
            Some(rest) if rest.starts_with('/') => self.send_text(rest),
            Some(command) => match parse(command) {
                Ok(mut slash) => {
                    self.compose.take();
                    self.restore_draft();
                    self.correct_names(&mut slash);
                    let selected = self.view.selected.take();
                    self.act(slash, selected);
                }
                Err(why) => self.show_error(why),
            },
            None if text.is_empty() => {}
            None => self.send_text(&text),
        }
    }

    /// Executes a command. `selected` is the key of the message that the user has chosen for it.
    fn act(&mut self, slash: SlashCommand, selected: Option<String>) {
        match slash {
            SlashCommand::To(user) => self.open_target(Target::User(user)),
            SlashCommand::Open(name) => match self.named(&name).first() {
                Some(id) => self.open_conversation(*id),
                None => self.show_error(t!("no-such-conversation", name = name)),
            },
            SlashCommand::Search(text) => self.begin_search(text),
            SlashCommand::Export { is_all: true, path } => self.begin_export(None, path),
            SlashCommand::Cancel if self.is_exporting => self.cancel_export(),
            SlashCommand::Cancel => self.cancel_transfer(),
            SlashCommand::Block { user: Some(user), on } => self.set_block(user, on),
            SlashCommand::OpenGroups(title) => self.effects.push(Effect::OpenGroups(title)),
            SlashCommand::Blocked => self.list_blocked(),
            SlashCommand::Next => self.open_unread(),
            SlashCommand::Mentioned => self.list_mentions(),
            SlashCommand::MarkAllRead => self.mark_all_read(),
            SlashCommand::Quiet(command) => self.quiet_command(command),
            SlashCommand::Archived => {
                self.shows_archived = !self.shows_archived;
                self.show_notice(t!("archived-shown", on = self.shows_archived));
            }
            SlashCommand::NewGroup(group) => self.ask(Query::CreateGroup(group), Purpose::NewGroup),
            SlashCommand::Settings => self.ask(Request::ReadSettings, Purpose::Settings),
            SlashCommand::Encryption(command) => self.encryption_command(command),
            SlashCommand::Dismiss => self.dismiss(),
            SlashCommand::Devices if self.encryption.is_on() => {
                self.ask(EncryptionQuery::Devices, Purpose::Devices)
            }
            SlashCommand::Devices => self.ask(Request::ListDevices, Purpose::Devices),
            SlashCommand::Request(request, done) => self.change(request, done),
            SlashCommand::Help => self.panel = Some(Panel::help()),
            SlashCommand::Quit => self.effects.push(Effect::Quit),
            slash => match self.open {
                Some(id) => self.act_here(id, slash, selected),
                None => self.show_error(t!("open-first")),
            },
        }
    }

    /// Executes a command that concerns the open conversation.
    fn act_here(&mut self, id: ConversationId, slash: SlashCommand, selected: Option<String>) {
        let Some(thread) = self.threads.get(&id) else { return }; // The open conversation exists.
        let (target, is_group) = (thread.target.clone(), thread.is_group());
        match (slash, &target) {
            (SlashCommand::Message(command), _) => self.act_on_message(command, selected),
            (SlashCommand::File { path, caption, as_file }, _) => self.send_file(path, caption, as_file),
            (SlashCommand::Export { path, .. }, _) => self.begin_export(Some(target), path),
            (SlashCommand::Pins, _) => self.ask(Request::ReadPins(target), Purpose::Pins),
            (SlashCommand::Gallery, _) => self.list_files(target),
            (SlashCommand::Poll(text), _) => self.send_poll(&text),
            (SlashCommand::Timer(seconds), _) => _ = self.send_to_open(Draft::timer(seconds), None),
            (SlashCommand::Resend, _) => self.resend(id),
            (SlashCommand::Discard, _) => self.discard(id),
            (SlashCommand::MarkUnread, _) => self.mark_unread(id),
            (SlashCommand::MuteFor(seconds), _) => self.mute_for(target, seconds),
            (SlashCommand::Flag { mask, on }, _) => {
                let values = if on { mask } else { Flags::default() };
                self.change(Request::SetFlags(SetFlags { target, mask, values }), t!("done"));
            }
            (SlashCommand::Block { on, .. }, Target::User(user)) => self.set_block(user.clone(), on),
            (SlashCommand::Members, Target::Group(group)) => {
                self.ask(Request::ReadGroup { group: *group }, Purpose::Group(id));
                let roster = iris_client::RosterQuery { group: *group, after: None, limit: None };
                self.ask(Query::Roster(roster), Purpose::Roster(id));
            }
            (SlashCommand::Change(change @ GroupChange::SetOpen(true)), Target::Group(group)) => {
                self.ask(Query::ChangeGroup { group: *group, change }, Purpose::Opening(*group));
            }
            (SlashCommand::Change(change), Target::Group(group)) => {
                let done = done_words(&change);
                self.change(Query::ChangeGroup { group: *group, change }, done);
            }
            (SlashCommand::Hooks(command), Target::Group(group)) => {
                self.effects.push(Effect::Hooks(*group, command))
            }
            _ if is_group => self.show_error(t!("only-direct")),
            _ => self.show_error(t!("only-groups")),
        }
    }

    pub(super) fn change(&mut self, question: impl Into<Query>, done: String) {
        self.ask(question, Purpose::Change(done));
    }

    /// Returns the conversations of the list whose titles fit `name` best: those that equal it, or else begin with it, or
    /// else contain it.
    pub(super) fn named(&self, name: &str) -> Vec<ConversationId> {
        let wanted = name.to_lowercase();
        let distance = |id: &ConversationId| {
            let title = self.threads.get(id)?.title.to_lowercase();
            [title == wanted, title.starts_with(&wanted), title.contains(&wanted)]
                .into_iter()
                .position(|fits| fits)
        };
        let mut order = self.order();
        let best = order.iter().filter_map(distance).min();
        order.retain(|id| best.is_some() && distance(id) == best);
        order
    }
}

fn done_words(change: &GroupChange) -> String {
    match change {
        GroupChange::Invite(_) => t!("invited"),
        GroupChange::Add(_) | GroupChange::LetIn { .. } => t!("added"),
        GroupChange::Remove(_) => t!("member-removed"),
        GroupChange::Accept => t!("joined"),
        GroupChange::Join => t!("asked-to-join"),
        GroupChange::Leave => t!("left"),
        GroupChange::SetRole(_, Role::Owner) => t!("handed-over"),
        GroupChange::Rename(_)
        | GroupChange::Describe(_)
        | GroupChange::SetRole(..)
        | GroupChange::SetPolicy(_)
        | GroupChange::SetOpen(_)
        | GroupChange::OpenAfter(_)
        | GroupChange::ShareHistory => t!("changed"),
    }
}
