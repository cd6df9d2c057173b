//! Sends messages, and keeps those that have failed.

use iris_client::{Body, ConversationId, MembershipStatus, MessageNumber, Reference, Target};
use iris_client_core::{ContentError, Draft, Outcome, SettledMessage};

use super::super::effect::{Effect, Outgoing};
use super::super::errors::{describe_content_error, describe_failed_send};
use super::super::thread::{Cause, Unsent};
use super::{App, Writing};
use crate::words::t;

impl App {
    pub(super) fn send_text(&mut self, text: &str) {
        if self.send_to_open(Draft::message(text, self.reply_to(), None), Some(text)) {
            self.compose.take();
            self.end_writing();
            self.view.go_to_end();
            if let Some(thread) = self.open.and_then(|open| self.threads.get_mut(&open)) {
                thread.unread_from = None;
            }
        }
    }

    /// Sends the poll that `text` describes. If that is invalid, the input line gets it back.
    pub(super) fn send_poll(&mut self, text: &str) {
        match crate::polls::parse_poll(text) {
            Ok(poll) => {
                if self.send_to_open(Draft::poll(&poll), Some(poll.question())) {
                    self.view.go_to_end();
                }
            }
            Err(error) => {
                self.set_draft_aside(format!("/poll {text}"));
                self.show_error(describe_content_error(error));
            }
        }
    }

    pub(super) fn send_edit(&mut self, message: Reference, text: &str) {
        let shown = self.view.selected.as_ref().and_then(|key| self.view.item(key)?.message());
        let is_unchanged = shown.is_some_and(|shown| shown.text.trim_end() == text);
        if is_unchanged || self.send_to_open(Draft::edit(message, text), None) {
            self.compose.take();
            self.end_writing();
        }
    }

    /// Sends a body to the open conversation. Returns `false` after showing why it cannot be sent.
    pub(super) fn send_to_open(&mut self, body: Result<Body, ContentError>, text: Option<&str>) -> bool {
        self.writable_target().is_some_and(|to| self.send_to(to, body, text))
    }

    /// Does the same as [`Self::send_to_open`] for any conversation.
    pub(super) fn send_to(
        &mut self,
        to: Target,
        body: Result<Body, ContentError>,
        text: Option<&str>,
    ) -> bool {
        let is_valid = body.is_ok();
        match body {
            Ok(body) => self.effects.push(Effect::Send(Outgoing { to, body, text: text.map(str::to_owned) })),
            Err(error) => self.show_error(describe_content_error(error)),
        }
        is_valid
    }

    /// Returns the open conversation, or shows why the user cannot write to it.
    pub(super) fn writable_target(&mut self) -> Option<Target> {
        let why = match self.thread() {
            None => t!("choose-recipient"),
            Some(thread) if thread.standing == MembershipStatus::Invited && !thread.is_asking() => {
                t!("accept-first")
            }
            Some(thread) => return Some(thread.target.clone()),
        };
        self.show_error(why);
        None
    }

    pub(super) fn reply_to(&self) -> Option<Reference> {
        if let Writing::Reply { message, .. } = &self.writing { Some(message.clone()) } else { None }
    }

    /// Puts `text` into the input line, and keeps the user's draft for afterwards.
    pub(super) fn set_draft_aside(&mut self, text: String) {
        self.draft_aside.get_or_insert_with(|| self.compose.text().to_owned());
        self.compose.set(text);
    }

    pub(super) fn restore_draft(&mut self) {
        if let Some(draft) = self.draft_aside.take() {
            self.compose.set(draft);
        }
    }

    /// Ends a reply, an edit, or a command about a message.
    pub(super) fn end_writing(&mut self) {
        self.writing = Writing::New;
        self.view.selected = None;
        self.restore_draft();
    }

    /// Records the number that the client has given the message of an [`Effect::Send`].
    pub(in super::super) fn sent(&mut self, number: MessageNumber, message: Outgoing) {
        self.sends.insert(number, message);
    }

    /// Puts the text of a message back into the input line, because the client has refused to send it.
    pub(in super::super) fn not_sent(&mut self, message: Outgoing) {
        if let Some(text) = message.text.filter(|_| self.compose.is_empty()) {
            self.compose.set(text);
        }
    }

    pub(super) fn settled(&mut self, settled: SettledMessage) {
        let known = self.sends.remove(&settled.number);
        self.encryption.waits.remove(&settled.number);
        let at = self.calendar.now;
        let thread = self.thread_of(&settled.to);
        match (settled.outcome, known) {
            (Outcome::Sent { .. }, _) => {}
            // Only a script that has used the same state directory sends best-effort messages.
            (Outcome::Accepted, _) => self.show_notice(t!("accepted")),
            (Outcome::Failed(failure), Some(Outgoing { body, text: Some(text), .. })) => {
                thread.unsent.push(Unsent { text, at, cause: Cause::Failed(failure, body) });
                self.show_error(t!("not-sent", reason = describe_failed_send(failure)));
            }
            (Outcome::Failed(failure), _) => {
                let error = t!("not-sent-to", title = thread.title, reason = describe_failed_send(failure));
                self.show_error(error);
            }
        }
    }

    /// Sends the messages of the open conversation again that have failed, or that the server has lost.
    pub(super) fn resend(&mut self, id: ConversationId) {
        let Some(to) = self.writable_target() else { return }; // The reason is shown.
        let unsent = self.take_unsent(id);
        if unsent.is_empty() {
            self.show_notice(t!("nothing-failed"));
        }
        self.effects.extend(unsent.into_iter().map(|Unsent { text, cause, .. }| match cause {
            Cause::Failed(_, body) => Effect::Send(Outgoing { to: to.clone(), body, text: Some(text) }),
            Cause::Lost(number) => Effect::SendAgain(number),
        }));
    }

    /// Forgets the messages of a conversation that have failed, or that the server has lost.
    pub(super) fn discard(&mut self, id: ConversationId) {
        for unsent in self.take_unsent(id) {
            if let Cause::Lost(number) = unsent.cause {
                self.effects.push(Effect::DiscardLost(number));
            }
        }
    }

    fn take_unsent(&mut self, id: ConversationId) -> Vec<Unsent> {
        self.threads.get_mut(&id).map(|thread| std::mem::take(&mut thread.unsent)).unwrap_or_default()
    }
}
