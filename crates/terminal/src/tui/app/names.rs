//! The users whom the screen knows, and the correction of the letter case of typed user names.

use iris_client::{Target, UserId};

use super::super::slash::SlashCommand;
use super::App;
use crate::names::similar_user;
use crate::words::t;

impl App {
    /// Returns the users of all direct conversations, and the members and authors in the open conversation.
    pub(super) fn known_users(&self) -> impl Iterator<Item = &UserId> {
        let others = self.threads.values().filter_map(|thread| thread.other());
        let members = self.thread().into_iter().flat_map(|thread| &thread.members);
        others.chain(members).chain(self.view.items().iter().map(|item| &item.from))
    }

    /// Returns the other user of the open conversation, or the members of the open group.
    pub(in crate::tui) fn readers(&self) -> impl Iterator<Item = &UserId> {
        self.thread().into_iter().flat_map(|thread| thread.other().into_iter().chain(&thread.members))
    }

    /// Corrects the letter case of each user name in a command to that of a known user, and tells the user. A name that
    /// was corrected once before is left as typed.
    pub(super) fn correct_names(&mut self, slash: &mut SlashCommand) {
        for user in slash.users_mut() {
            if self.insisted.contains(user) {
                continue;
            }
            if let Some(known) = similar_user(user, self.known_users()) {
                self.show_notice(t!("similar-name", known = known, user = user));
                self.insisted.insert(std::mem::replace(user, known));
            }
        }
    }

    /// Switches from an empty open conversation to that of a known user whose name differs only in letter case. This
    /// corrects a name that was typed before the conversation list was loaded.
    pub(super) fn correct_opened(&mut self) {
        let Some((open, thread)) = self.open.and_then(|open| Some((open, self.threads.get(&open)?))) else {
            return; // No conversation is open.
        };
        let is_begun = !self.view.items().is_empty() || !thread.unsent.is_empty() || thread.newest.0 > 0;
        let Some(user) = thread.other().filter(|user| !is_begun && !self.insisted.contains(*user)) else {
            return; // It is a group, has messages, or was named twice.
        };
        let others = self.threads.iter().filter(|(id, _)| **id != open);
        let Some(known) = similar_user(user, others.filter_map(|(_, thread)| thread.other())) else {
            return; // No known user has a similar name.
        };
        let written = self.compose.text().to_owned();
        self.open_target(Target::User(known));
        self.threads.remove(&open);
        if self.compose.is_empty() {
            self.compose.set(written);
        }
    }
}
