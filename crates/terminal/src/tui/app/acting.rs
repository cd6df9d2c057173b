//! Sends the text of the input line, or executes the command in it.

use iris_client::{
    Body, BodyKind, ConversationId, EncryptionQuery, Flags, GroupChange, MembershipStatus, Query, Role,
    Target,
};
use iris_types::request::{BlockUser, Request, SetFlags};

use super::super::effect::{Effect, Purpose};
use super::super::panel::Panel;
use super::super::slash::{SlashCommand, parse};
use super::super::thread::Pending;
use super::App;

impl App {
    /// Handles the input line when the user presses Enter: sends its text, or executes it if it is a command.
    pub(super) fn submit(&mut self) {
        let text = self.compose.text().trim_end().to_owned();
        // To send a message that begins with a slash, the user types two slashes.
        let (command, message) = match text.strip_prefix('/') {
            Some(rest) if !rest.starts_with('/') => (Some(rest.to_owned()), String::new()),
            Some(rest) => (None, rest.to_owned()),
            None => (None, text.clone()),
        };
        if let Some(command) = command {
            match parse(&command) {
                Ok(mut slash) => {
                    self.compose.take();
                    self.correct_names(&mut slash);
                    self.act(slash);
                }
                Err(why) => self.show_error(why),
            }
        } else if !message.is_empty() {
            self.send(message);
        }
    }

    fn send(&mut self, text: String) {
        let Some(id) = self.open else {
            return self.show_error("Choose whom to write to: /to USER, or Tab for the list.".to_owned());
        };
        let body = match Body::new(BodyKind::TEXT, text.clone().into_bytes().into()) {
            Ok(body) => body,
            Err(error) => return self.show_error(error.to_string()),
        };
        let Some(thread) = self.threads.get_mut(&id) else { return }; // The open conversation exists.
        if thread.standing == MembershipStatus::Invited {
            return self.show_error(ACCEPT_FIRST.to_owned());
        }
        self.tickets += 1;
        let (ticket, to) = (self.tickets, thread.target.clone());
        thread.pending.push(Pending {
            ticket,
            text,
            at: self.calendar.now,
            failed: None,
            is_queued: false,
            lost: None,
        });
        thread.unread_from = None;
        self.compose.take();
        self.scroll = 0;
        self.effects.push(Effect::Send { ticket, to, body });
    }

    fn act(&mut self, slash: SlashCommand) {
        match slash {
            SlashCommand::To(user) => self.open_target(Target::User(user)),
            SlashCommand::Open(name) => self.open_named(&name),
            SlashCommand::Next => self.open_unread(),
            SlashCommand::Archived => {
                self.shows_archived = !self.shows_archived;
                self.show_notice(if self.shows_archived { "With what is put away." } else { "Without it." });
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
                Some(id) => self.act_here(id, slash),
                None => {
                    self.show_error("Open a conversation first: /to USER, or Tab for the list.".to_owned())
                }
            },
        }
    }

    /// Executes a command that concerns the open conversation.
    fn act_here(&mut self, id: ConversationId, slash: SlashCommand) {
        let Some(thread) = self.threads.get(&id) else { return }; // The open conversation exists.
        let (target, is_group) = (thread.target.clone(), thread.is_group());
        match (slash, &target) {
            (SlashCommand::Receipts, _) => self.ask_receipts(id, true),
            (SlashCommand::Resend, _) => self.resend(id),
            (SlashCommand::Discard, _) => self.discard(id),
            (SlashCommand::Flag { mask, on }, _) => {
                let values = if on { mask } else { Flags::default() };
                self.change(Request::SetFlags(SetFlags { target, mask, values }), "Done.");
            }
            (SlashCommand::Block(on), Target::User(user)) => {
                let done =
                    if on { "You take no more messages of them." } else { "You take their messages again." };
                self.change(Request::BlockUser(BlockUser { user: user.clone(), on }), done);
            }
            (SlashCommand::Members, Target::Group(group)) => {
                self.ask(Request::ReadGroup { group: *group }, Purpose::Group(id));
                let roster = iris_client::RosterQuery { group: *group, after: None, limit: None };
                self.ask(Query::Roster(roster), Purpose::Roster(id));
            }
            (SlashCommand::Change(change), Target::Group(group)) => {
                let done = done_words(&change);
                self.change(Query::ChangeGroup { group: *group, change }, done);
            }
            _ if is_group => self.show_error("That is for conversations with one person.".to_owned()),
            _ => self.show_error("That is for groups; /group TITLE: USER makes one.".to_owned()),
        }
    }

    fn change(&mut self, question: impl Into<Query>, done: &'static str) {
        self.ask(question, Purpose::Change(done));
    }

    fn open_named(&mut self, name: &str) {
        let wanted = name.to_lowercase();
        let order = self.order();
        let is_it = |begins: bool| {
            order.iter().copied().find(|id| {
                let title =
                    self.threads.get(id).map(|thread| thread.title.to_lowercase()).unwrap_or_default();
                if begins { title.starts_with(&wanted) } else { title.contains(&wanted) }
            })
        };
        match is_it(true).or_else(|| is_it(false)) {
            Some(id) => self.open_conversation(id),
            None => self.show_error(format!("No conversation is called “{name}”; /to USER begins one.")),
        }
    }

    fn open_unread(&mut self) {
        let unread = |id: &ConversationId| {
            self.open != Some(*id) && self.threads.get(id).is_some_and(|thread| thread.unread > 0)
        };
        match self.order().into_iter().find(unread) {
            Some(id) => self.open_conversation(id),
            None => self.show_notice("Everything is read."),
        }
    }

    fn resend(&mut self, id: ConversationId) {
        let Some(thread) = self.threads.get_mut(&id) else { return }; // The open conversation exists.
        if thread.standing == MembershipStatus::Invited {
            return self.show_error(ACCEPT_FIRST.to_owned());
        }
        let failed = |pending: &Pending| pending.failed.is_some();
        let texts: Vec<String> =
            thread.pending.iter().filter(|one| failed(one)).map(|one| one.text.clone()).collect();
        thread.pending.retain(|pending| !failed(pending));
        if !self.send_lost_again(id) && texts.is_empty() {
            return self.show_notice("Nothing failed here.");
        }
        texts.into_iter().for_each(|text| self.send(text));
    }
}

/// Message for a user who writes to a group before accepting its invitation.
const ACCEPT_FIRST: &str = "You are invited: /accept first, or /leave.";

const fn done_words(change: &GroupChange) -> &'static str {
    match change {
        GroupChange::Invite(_) => "Invited.",
        GroupChange::Add(_) => "Added.",
        GroupChange::Remove(_) => "Removed.",
        GroupChange::Accept => "You are in.",
        GroupChange::Leave => "You left.",
        GroupChange::SetRole(_, Role::Owner) => "Handed over.",
        GroupChange::Rename(_)
        | GroupChange::Describe(_)
        | GroupChange::SetRole(..)
        | GroupChange::SetPolicy(_) => "Changed.",
    }
}
