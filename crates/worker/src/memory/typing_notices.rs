//! Typing notices that a user's vnode has passed on recently. They limit how many a user can cause in one conversation.

use iris_server_limits::TYPING_INTERVAL_MS;
use iris_types::limits::{TYPING_MS, TYPING_SENT_MAX};
use iris_types::{ConversationId, Monotonic};

/// The conversations in which a user has typed within the last [`TYPING_MS`], at most [`TYPING_SENT_MAX`].
#[derive(Debug, Default)]
pub(crate) struct TypingNotices(Vec<Notice>);

#[derive(Debug)]
struct Notice {
    conversation: ConversationId,
    /// Time at which the last "on" was passed on.
    at: Monotonic,
    /// `false` once an "off" has followed it.
    is_on: bool,
}

impl TypingNotices {
    /// Returns `true`, and records the notice, if it is to be passed on. In each conversation that is one "on" per
    /// [`TYPING_INTERVAL_MS`], and one "off" after it.
    pub(crate) fn admit(&mut self, conversation: ConversationId, on: bool, now: Monotonic) -> bool {
        self.0.retain(|notice| now.millis_since(notice.at) < TYPING_MS);
        let has_room = self.0.len() < TYPING_SENT_MAX;
        let new = Notice { conversation, at: now, is_on: true };
        match self.0.iter_mut().find(|notice| notice.conversation == conversation) {
            Some(last) if !on => return std::mem::replace(&mut last.is_on, false),
            Some(last) if now.millis_since(last.at) >= TYPING_INTERVAL_MS => *last = new,
            None if on && has_room => {
                // Most users type in one conversation at a time.
                self.0.reserve_exact(1);
                self.0.push(new);
            }
            _ => return false,
        }
        true
    }
}
