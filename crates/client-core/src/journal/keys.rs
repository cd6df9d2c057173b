//! The part of the keys in the journal: the readers of each encrypted message, and the users whom a restore of the server has
//! brought back into a group.

use iris_client_keys::Readiness;
use iris_types::{ConversationId, MessageId, Target, UserId};

use super::Work;
use super::readers::Protection;
use crate::{LossCause, MessageNumber, Now, UnsentMessage, WaitReason};

impl Work<'_> {
    /// Records the readers for whom a message is about to be encrypted. Returns `false` if it is a repeated one that they must
    /// not get, which is then reported as lost.
    pub(crate) fn record_readers(&mut self, number: MessageNumber, id: MessageId, to: &Target) -> bool {
        let Some(keys) = self.keys.as_deref_mut() else { return true }; // The client does not encrypt.
        let is_repeat = self.outbox.is_repeat(number);
        if !is_repeat && keys.are_readers_recorded(to, self.me, self.journal.newest_readers(to)) {
            return true;
        }
        let (readers, last_key_event) = keys.readers(to, self.me);
        if is_repeat {
            keys.forget_sent(to, self.me, id);
            if !self.journal.may_repeat(number, Some(&readers)) {
                self.give_up_repeat(number, LossCause::ReadersChanged);
                return false;
            }
        }
        self.journal.record_readers(to, last_key_event, readers, self.outputs);
        keys.readers_recorded(to, self.me, self.journal.newest_readers(to));
        true
    }

    /// Reports a repeated message as lost if it was encrypted and would now leave in plain text. Returns `true` then.
    pub(crate) fn refuse_plain_repeat(&mut self, number: MessageNumber) -> bool {
        let is_refused = self.outbox.is_repeat(number) && !self.journal.may_repeat(number, None);
        if is_refused {
            self.give_up_repeat(number, LossCause::ReadersChanged);
        }
        is_refused
    }

    /// Reports the repeated messages as lost that would wait for a person. No question is shown for them.
    pub(crate) fn end_waiting_repeats(&mut self, to: &Target, readiness: &Readiness) {
        let cause = match readiness {
            Readiness::Waits(WaitReason::IdentityChanged { .. } | WaitReason::Unconfirmed { .. }) => {
                LossCause::ReadersChanged
            }
            // The other members have seen this user leave.
            Readiness::Waits(WaitReason::NotAdmitted) => LossCause::Refused,
            _ => return,
        };
        let keys = self.keys.as_deref();
        let waiting =
            self.outbox.waiting(to).filter(|it| keys.is_some_and(|keys| keys.ciphertext(it).is_none()));
        let repeats = waiting.map(|unsent| unsent.number).filter(|number| self.outbox.is_repeat(*number));
        for number in Vec::from_iter(repeats) {
            self.give_up_repeat(number, cause);
        }
        if let Some(keys) = &mut self.keys
            && self.outbox.is_empty_for(to)
        {
            keys.stop_sending(to.conversation(self.me));
        }
    }

    /// Tells the keys of a group whom a restore has brought back, and learns who else is back and whom a member has admitted anew.
    pub(crate) fn exchange_brought_back(&mut self, to: &Target, now: Now) {
        let Target::Group(group) = *to else { return }; // Nobody leaves a direct conversation.
        for user in self.keys.as_mut().map(|keys| keys.take_returned(group)).unwrap_or_default() {
            self.record_return(group, user, now);
        }
        let brought_back = self.journal.brought_back(to);
        for user in
            self.keys.as_mut().map(|keys| keys.set_brought_back(group, brought_back)).unwrap_or_default()
        {
            self.end_brought_back(group, &user);
        }
    }

    /// Returns the form in which a message that is being settled has gone to the server.
    pub(super) fn protection(&self, unsent: &UnsentMessage) -> Protection {
        match self.keys.as_ref().and_then(|keys| keys.ciphertext(unsent)) {
            Some(body) => Protection::Encrypted(body.key_event()),
            None if self.is_encrypted(unsent.to.conversation(self.me)) => Protection::Encrypted(None),
            None => Protection::PlainText,
        }
    }

    pub(super) fn is_encrypted(&self, conversation: ConversationId) -> bool {
        self.keys.as_ref().is_some_and(|keys| keys.is_encrypted(conversation))
    }

    /// Deletes the ciphertext that an earlier start has made for a repeated message, if there is one.
    pub(super) fn drop_ciphertext(&mut self, number: MessageNumber) {
        if let Some(keys) = &mut self.keys {
            keys.drop_ciphertext(number, self.outputs);
        }
    }

    pub(super) fn keep_keys_from(&mut self, group: ConversationId, user: &UserId) {
        if let Some(keys) = &mut self.keys {
            keys.keep_keys_from(group, user);
        }
    }
}
