//! Blocks: their commands, and the folding of a blocked member's messages in common groups.

use iris_client::{ConversationId, Flags, UserId};
use iris_types::request::{BlockUser, Request};

use super::super::effect::Purpose;
use super::super::panel::Panel;
use super::super::thread::Thread;
use super::App;
use crate::words::t;

impl App {
    pub(super) fn has_blocked(&self, user: &UserId) -> bool {
        let direct = self.threads.get(&ConversationId::direct(&self.me, user));
        direct.is_some_and(|thread| thread.flags.has(Flags::BLOCKED))
    }

    /// Returns `true` if the words of `author` are kept out of sight in a conversation. In a direct one they are from before
    /// the block, and stay.
    pub(in crate::tui) fn folds(&self, thread: &Thread, author: &UserId) -> bool {
        thread.is_group() && self.has_blocked(author)
    }

    pub(super) fn set_block(&mut self, user: UserId, on: bool) {
        self.ask(Request::BlockUser(BlockUser { user, on }), Purpose::Change(t!("blocked", on = on)));
    }

    pub(super) fn list_blocked(&mut self) {
        let others = self.threads.values().filter_map(Thread::other);
        let mut names: Vec<String> =
            others.filter(|user| self.has_blocked(user)).map(UserId::to_string).collect();
        names.sort();
        if names.is_empty() {
            return self.show_notice(t!("nobody-blocked"));
        }
        self.panel = Some(Panel::new(t!("blocked-title"), names));
    }
}
