//! A server that cannot encrypt, because it is older than the requests about keys.
//!
//! The client tells the application, keeps its messages, and repeats the requests until the server knows them. It sends plain
//! text only where its user has chosen that, because any server can pretend to be old.

use iris_types::limits::KEY_PAUSE_MS;
use iris_types::{ErrorCode, UserId};

use super::Ticket;
use crate::backoff::RetryDelay;
use crate::{ClientCore, ClientEvent, Now, Restored, WaitReason};

/// Sentence for the user about a server that cannot encrypt: see [`ClientEvent::is_old_server`].
pub const OLD_SERVER: &str =
    "the server is too old for end-to-end encryption: messages wait on this device until it is upgraded";

/// Name of the stored mark of a device that has met only servers that cannot encrypt. Its one byte has no meaning.
pub(super) const NEVER_SET_UP: &str = "s/never-set-up";

impl ClientEvent {
    /// Returns `true` for the [`Self::Refused`] with `unknown_opcode`, which says that the server cannot encrypt. It follows
    /// the [`Self::Ready`] of each connection to such a server, and does not end the connection.
    #[must_use]
    pub const fn is_old_server(&self) -> bool {
        matches!(self, Self::Refused(refusal) if matches!(refusal.code, ErrorCode::UnknownOpcode))
    }
}

impl WaitReason {
    /// Returns `true` if a message of the user `me` waits because the server cannot encrypt. The reason is then
    /// [`Self::NoKeys`] with that user, since the server has no keys of anybody.
    #[must_use]
    pub fn is_old_server(&self, me: &UserId) -> bool {
        matches!(self, Self::NoKeys { user } if user == me)
    }
}

impl Restored {
    /// Returns `true` if the device has tried to encrypt, but has met only servers that cannot. Nobody has its keys, so its
    /// user may still choose plain text for it.
    #[must_use]
    pub fn has_met_only_old_servers(&self) -> bool {
        self.keys.iter().any(|(name, _)| name == NEVER_SET_UP)
    }
}

impl ClientCore {
    /// Processes the refusal of a request about keys that the server does not know.
    pub(super) fn key_request_unknown(&mut self, ticket: Ticket, now: Now) {
        let retry = RetryDelay::draw(now.monotonic, KEY_PAUSE_MS as u32, KEY_PAUSE_MS, &mut self.random);
        let Some(encryption) = &mut self.encryption else { return }; // Only a client that encrypts has tickets.
        encryption.requests.refused_for_now(ticket, retry);
        if self.set_old_server(true) {
            self.outputs.event(ClientEvent::Refused(ErrorCode::UnknownOpcode.into()));
        }
        let Some(encryption) = &mut self.encryption else { return }; // Likewise.
        let is_new = !encryption.users.lists().contains_key(&self.config.user);
        if is_new && !std::mem::replace(&mut encryption.is_marked_never_set_up, true) {
            let (.., mut cx) = encryption.split(&mut self.outputs, &self.clock, now);
            cx.put(NEVER_SET_UP.to_owned(), vec![0]);
        }
    }

    /// Records that the server has answered a request about keys.
    pub(super) fn key_request_known(&mut self, now: Now) {
        self.set_old_server(false);
        if let Some(encryption) = &mut self.encryption
            && std::mem::take(&mut encryption.is_marked_never_set_up)
        {
            let (.., mut cx) = encryption.split(&mut self.outputs, &self.clock, now);
            cx.delete(NEVER_SET_UP.to_owned());
        }
    }

    /// Records if the server cannot encrypt. Returns `true` if that is news, on which all halted work is tried again.
    pub(super) fn set_old_server(&mut self, is_old: bool) -> bool {
        let Some(encryption) = &mut self.encryption else { return false }; // The client does not encrypt.
        let is_news = std::mem::replace(&mut encryption.requests.is_server_old, is_old) != is_old;
        if is_news {
            encryption.users.check_again();
            encryption.conversations.wake_halted();
        }
        is_news
    }
}
