//! Unread conversations: finds the next one, marks one as unread, and marks all as read.

use iris_client::{ConversationId, Flags, MembershipStatus};
use iris_types::request::{MarkRead, Request, SetFlags};

use super::App;
use crate::tui::effect::{Effect, Purpose};
use crate::tui::search::Search;
use crate::words::t;

impl App {
    pub(super) fn open_unread(&mut self) {
        let is_unread = |id: &ConversationId| {
            let thread = self.threads.get(id).filter(|_| self.open != Some(*id));
            thread.is_some_and(|thread| thread.unread > 0 || thread.flags.has(Flags::MARKED_UNREAD))
        };
        match self.order().into_iter().find(is_unread) {
            Some(id) => self.open_conversation(id),
            None => self.show_notice(t!("all-read")),
        }
    }

    /// Shows the unread mentions like the hits of a search.
    pub(super) fn list_mentions(&mut self) {
        self.effects.push(Effect::Mentions);
        self.search = Some(Search { text: format!("@{}", self.me), ..Search::default() });
    }

    /// Marks the open conversation. The mark stays until the conversation is opened again.
    pub(super) fn mark_unread(&mut self, id: ConversationId) {
        self.set_unread_mark(id, Flags::MARKED_UNREAD, Purpose::Change(t!("done")));
    }

    pub(super) fn clear_unread_mark(&mut self, id: ConversationId) {
        if self.threads.get(&id).is_some_and(|thread| thread.flags.has(Flags::MARKED_UNREAD)) {
            self.set_unread_mark(id, Flags::default(), Purpose::Quiet);
        }
    }

    pub(super) fn mark_all_read(&mut self) {
        for id in self.order() {
            self.clear_unread_mark(id);
            if let Some(thread) = self.threads.get_mut(&id)
                && thread.unread > 0
                && thread.standing != MembershipStatus::Invited
            {
                let mark = MarkRead { target: thread.target.clone(), up_to: thread.newest };
                self.ask(Request::MarkRead(mark), Purpose::Quiet);
            }
        }
    }

    fn set_unread_mark(&mut self, id: ConversationId, values: Flags, purpose: Purpose) {
        if let Some(thread) = self.threads.get(&id) {
            let set = SetFlags { target: thread.target.clone(), mask: Flags::MARKED_UNREAD, values };
            self.ask(Request::SetFlags(set), purpose);
        }
    }
}
