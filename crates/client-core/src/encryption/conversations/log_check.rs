//! Compares the key log with the server's before a connection writes behind a key event that the server may have lost.
//!
//! A restore shows in the cursor only if the device has had an inbox entry since the backup, and key events cause none. The
//! restored server gives their numbers to others, and would accept a message or a re-key that nobody can decrypt. Its key backup
//! would keep the wrong root key. A key event is safe once a message of the inbox has named it, because a backup without the key
//! event also lacks that entry.

use iris_types::{KeyEventNumber, Target};

use super::state::{Conversation, Derived, Work};
use crate::{ClientCore, Now};

impl Conversation {
    /// Has the key log read if the server may have lost its end. Returns `true` until that is done.
    pub(super) fn check_key_log(&mut self) -> bool {
        let is_compared = self.check.has_answer && self.reading.page.is_none();
        if self.record.witnessed < self.last() && !is_compared && !self.check.is_reading {
            self.check.is_reading = true;
            self.read_key_log();
        }
        self.check.is_reading
    }
}

impl ClientCore {
    /// Begins the checks for the key events and root keys that an earlier connection has left unsent.
    pub(in crate::encryption) fn check_key_logs(&mut self, now: Now) {
        let Some(encryption) = &mut self.encryption else { return }; // The client does not encrypt.
        let (users, keys, cx) = encryption.split(&mut self.outputs, &self.clock, now);
        let mut w =
            Work { users, cx, me: &self.config.user, jitter: &mut self.random, derived: Derived::default() };
        for conversation in keys.all.values_mut() {
            conversation.check.has_answer = false;
            let is_unsafe = conversation.record.witnessed < conversation.last();
            // A key event would leave before the first sync, whose answer shows a restore.
            let may_put = conversation.own_event.is_some() || conversation.has_to_write(&w);
            if is_unsafe && w.users.hold_root_keys(conversation.id) || may_put {
                // The key event is sent again only if the key log still ends before it.
                conversation.put_answered(&mut w, None, Ok(()));
                conversation.check.is_reading = true;
                conversation.read_key_log();
                keys.due.insert(conversation.id);
            }
        }
    }

    /// Lets the messages go on that have waited for a check. They are encrypted again if the server has lost key events.
    pub(super) fn end_log_check(&mut self, to: &Target) {
        let id = to.conversation(&self.config.user);
        let Some(conversation) = self.conversation_keys().and_then(|keys| keys.all.get_mut(&id)) else {
            return; // The client does not encrypt.
        };
        let has_ended = conversation.check.is_reading && !conversation.is_following();
        conversation.check.is_reading &= !has_ended;
        if std::mem::take(&mut conversation.check.has_lost) {
            self.drop_ciphertexts_to(to);
            self.key_events_lost(to);
        }
        if let Some(encryption) = self.encryption.as_mut().filter(|_| has_ended) {
            encryption.users.release_root_keys(id);
            self.outbox.keys_ready(to);
        }
    }

    pub(in crate::encryption) fn conversation_notice(
        &mut self,
        with: Target,
        number: KeyEventNumber,
        _now: Now,
    ) {
        let id = with.conversation(&self.config.user);
        let Some(keys) = self.conversation_keys() else { return }; // The client does not encrypt.
        let conversation = keys.conversation(id, &with);
        // The server may have lost key events, and may have given the same number to another.
        if number >= conversation.last() {
            conversation.read_key_log();
            keys.due.insert(id);
        }
    }
}
