//! A server that cannot encrypt, because it is older than the requests about keys.
//!
//! The client tells the application, keeps its messages, and repeats the requests until the server knows them. It sends plain
//! text only where its user has chosen that, because any server can pretend to be old.

use iris_client_base::{NEVER_SET_UP, RetryDelay};
use iris_types::limits::KEY_PAUSE_MS;
use iris_types::{ErrorCode, UserId};

use super::Ticket;
use crate::{Keys, KeysEvent, Turn, WaitReason};

/// Sentence for the user about a server that cannot encrypt.
pub const OLD_SERVER: &str =
    "the server is too old for end-to-end encryption: messages wait on this device until it is upgraded";

impl WaitReason {
    /// Returns `true` if a message of the user `me` waits because the server cannot encrypt. The reason is then
    /// [`Self::NoKeys`] with that user, since the server has no keys of anybody.
    #[must_use]
    pub fn is_old_server(&self, me: &UserId) -> bool {
        matches!(self, Self::NoKeys { user } if user == me)
    }
}

impl Keys {
    /// Processes the refusal of a request about keys that the server does not know.
    pub(crate) fn key_request_unknown(&mut self, ticket: Ticket, turn: &mut Turn<'_>) {
        let retry = RetryDelay::draw(turn.now.monotonic, KEY_PAUSE_MS as u32, KEY_PAUSE_MS, turn.jitter);
        self.requests.refused_for_now(ticket, retry);
        if self.set_old_server(true) {
            turn.outputs.event(KeysEvent::Refused(ErrorCode::UnknownOpcode.into()));
        }
        let is_new = !self.users.lists().contains_key(turn.me);
        if is_new && !std::mem::replace(&mut self.is_marked_never_set_up, true) {
            let (.., mut cx) = self.split(turn);
            cx.put(NEVER_SET_UP.to_owned(), vec![0]);
        }
    }

    /// Records that the server has answered a request about keys.
    pub(crate) fn key_request_known(&mut self, turn: &mut Turn<'_>) {
        self.set_old_server(false);
        if std::mem::take(&mut self.is_marked_never_set_up) {
            let (.., mut cx) = self.split(turn);
            cx.delete(NEVER_SET_UP.to_owned());
        }
    }

    /// Records if the server cannot encrypt. Returns `true` if that is news, on which all halted work is tried again.
    pub(crate) fn set_old_server(&mut self, is_old: bool) -> bool {
        let is_news = std::mem::replace(&mut self.requests.is_server_old, is_old) != is_old;
        if is_news {
            self.users.check_again();
            self.conversations.wake_halted();
        }
        is_news
    }
}
