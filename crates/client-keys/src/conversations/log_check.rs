//! Compares the key log with the server's before a connection writes behind a key event that the server may have lost.
//!
//! A restore shows in the cursor only if the device has had an inbox entry since the backup, and key events cause none. The
//! restored server gives their numbers to others, and would accept a message or a re-key that nobody can decrypt. Its key backup
//! would keep the wrong root key. A key event is safe once a message of the inbox has named it, because a backup without the key
//! event also lacks that entry. A message that the device cannot decrypt does not count: it may name another key event of that number.

use iris_types::{ConversationId, KeyEventNumber, Target, UserId};

use super::state::{Conversation, Work};
use crate::{Keys, Turn};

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

    /// Has the key events read again that an earlier connection has brought, and that still wait for further reads. A restored
    /// server would answer those from another key log. Returns `false` if there are none.
    fn forget_unapplied(&mut self, w: &mut Work<'_>) -> bool {
        if self.reading.events.is_empty() {
            return false;
        }
        let id = self.id;
        w.cx.requests.cancel_if(|tag| tag.is_for_unapplied(id));
        self.reading.events.clear();
        self.reading.ranges.clear();
        self.reading.heads.clear();
        self.reading.search = None;
        self.read_key_log();
        true
    }
}

/// The news of a step about the check of a key log.
#[derive(Clone, Copy, Debug, Default)]
pub struct LogCheck {
    /// The server has lost key events, so waiting messages have to be encrypted again.
    pub has_lost: bool,
    /// The check is over, so the messages that have waited for it go on.
    pub has_ended: bool,
}

impl Keys {
    /// Begins the checks for the key events and root keys that an earlier connection has left unsent.
    pub(crate) fn check_key_logs(&mut self, turn: &mut Turn<'_>) {
        let (keys, mut w) = self.work(turn);
        for conversation in keys.all.values_mut() {
            conversation.check.has_answer = false;
            if conversation.forget_unapplied(&mut w) {
                keys.due.insert(conversation.id);
            }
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

    /// Ends the check of a conversation's key log if its last step has read that.
    pub fn end_log_check(&mut self, id: ConversationId) -> LogCheck {
        let Some(conversation) = self.conversations.all.get_mut(&id) else {
            return LogCheck::default(); // The conversation has taken no step.
        };
        let has_ended = conversation.check.is_reading && !conversation.is_following();
        conversation.check.is_reading &= !has_ended;
        let has_lost = std::mem::take(&mut conversation.check.has_lost);
        if has_ended {
            self.users.release_root_keys(id);
        }
        LogCheck { has_lost, has_ended }
    }

    pub(crate) fn conversation_notice(&mut self, with: &Target, number: KeyEventNumber, me: &UserId) {
        let id = with.conversation(me);
        let conversation = self.conversations.conversation(id, with);
        // The server may have lost key events, and may have given the same number to another.
        if number >= conversation.last() {
            conversation.read_key_log();
            self.conversations.due.insert(id);
        }
    }
}
