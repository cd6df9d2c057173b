//! The part of encryption in the journal: it names the readers of each message, and keeps the keys from users whom a restore
//! of the server has brought back into a group.

use iris_e2ee::{Admission, ListMark};
use iris_types::{ConversationId, MessageId, Target, UserId};

use super::halt::{Halt, Step};
use super::state::Conversation;
use super::state::readers::Removal;
use crate::encryption::users::Users;
use crate::journal::{Protection, Reader, Readers};
use crate::{ClientCore, LossCause, MessageNumber, Now, UnsentMessage, WaitReason};

impl Conversation {
    /// Returns all who get the root key of the current key epoch.
    fn present_readers(&self, users: &Users) -> Readers {
        let reader = |(user, admission): (&UserId, &Admission)| Reader {
            user: user.clone(),
            identity: admission.list.map(|mark| mark.identity),
            invitation: invitation_of(users, user, admission.list),
        };
        let admitted = self.admissions.iter().flat_map(|admissions| &admissions.users);
        Readers {
            users: admitted.filter(|(_, admission)| admission.since.is_some()).map(reader).collect(),
            has_open_history: self.admissions.as_ref().is_some_and(|it| it.history_from.is_some()),
        }
    }

    /// Returns `true` if the key log, read to its end, admits a user whom this device does not drop.
    fn has_admitted(&self, user: &UserId) -> bool {
        !self.is_following()
            && self.admissions.as_ref().is_some_and(|admissions| admissions.users.contains_key(user))
            && !self.record.departed.contains(user)
            && !self.record.removed.contains(user)
    }
}

/// Returns the id of the invitation key that serves a user without a device list, or that the user's first identity names.
fn invitation_of(users: &Users, user: &UserId, mark: Option<ListMark>) -> Option<[u8; 32]> {
    let Some(mark) = mark else { return users.invitation_id(user) }; // The user has not signed in yet.
    let list =
        users.lists().get(user).filter(|list| mark.names(list) && users.former_lists(user).is_empty())?;
    list.first_key_backup()
}

impl ClientCore {
    /// Records the readers for whom a message is about to be encrypted. Returns `false` if it is a repeated one that they must
    /// not get, which is then reported as lost.
    pub(super) fn record_readers(&mut self, number: MessageNumber, id: MessageId, to: &Target) -> bool {
        let Some(encryption) = &mut self.encryption else { return true }; // The client does not encrypt.
        let conversation = encryption.conversations.conversation(to.conversation(&self.config.user), to);
        let is_repeat = self.outbox.is_repeat(number);
        let recorded = conversation.record.followed.zip(self.journal.newest_readers(to));
        if !is_repeat && recorded.is_some() && recorded == conversation.journaled.readers {
            return true;
        }
        let readers = conversation.present_readers(&encryption.users);
        if is_repeat {
            // The inbox entry of the lost ciphertext will never come.
            conversation.own_hashes.retain(|(own, ..)| *own != id);
            if !self.journal.may_repeat(number, Some(&readers)) {
                self.give_up_repeat(number, LossCause::ReadersChanged);
                return false;
            }
        }
        self.journal.record_readers(to, conversation.last(), readers, &mut self.outputs);
        conversation.journaled.readers = conversation.record.followed.zip(self.journal.newest_readers(to));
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
    pub(super) fn end_waiting_repeats(&mut self, to: &Target, result: &Step) {
        let cause = match result {
            Err(Halt::Waits(WaitReason::IdentityChanged { .. } | WaitReason::Unconfirmed { .. })) => {
                LossCause::ReadersChanged
            }
            // The other members have seen this user leave.
            Err(Halt::Waits(WaitReason::NotAdmitted)) => LossCause::Refused,
            _ => return,
        };
        let keys = self.encryption.as_ref().map(|encryption| &encryption.conversations);
        let waiting =
            self.outbox.waiting(to).filter(|it| keys.is_some_and(|keys| keys.ciphertext(it).is_none()));
        let repeats = waiting.map(|unsent| unsent.number).filter(|number| self.outbox.is_repeat(*number));
        for number in Vec::from_iter(repeats) {
            self.give_up_repeat(number, cause);
        }
        let id = to.conversation(&self.config.user);
        let keys = self.encryption.as_mut().map(|encryption| &mut encryption.conversations);
        if let Some(conversation) = keys.and_then(|keys| keys.all.get_mut(&id))
            && self.outbox.is_empty_for(to)
        {
            // It would otherwise go on reading the key log, for no message.
            conversation.has_sends = false;
            conversation.planning.poll_at = None;
        }
    }

    /// Returns the form in which a message that is being settled has gone to the server.
    pub(crate) fn protection(&self, unsent: &UnsentMessage) -> Protection {
        let Some(encryption) = &self.encryption else { return Protection::PlainText }; // The client does not encrypt.
        match encryption.conversations.ciphertext(unsent) {
            Some(body) => Protection::Encrypted(body.key_event()),
            None if self.is_encrypted(unsent.to.conversation(&self.config.user)) => {
                Protection::Encrypted(None)
            }
            None => Protection::PlainText,
        }
    }

    pub(crate) fn is_encrypted(&self, conversation: ConversationId) -> bool {
        let known =
            self.encryption.as_ref().and_then(|encryption| encryption.conversations.all.get(&conversation));
        known.is_some_and(Conversation::is_encrypted)
    }

    /// Deletes the ciphertext that an earlier start has made for a repeated message, if there is one.
    pub(crate) fn drop_ciphertext(&mut self, number: MessageNumber) {
        self.set_ciphertext(number, None);
    }

    /// Has a user dropped from the admissions, because the key log has lost that user's departure.
    pub(crate) fn keep_keys_from(&mut self, group: ConversationId, user: &UserId) {
        let Some(keys) = self.conversation_keys() else { return }; // The client does not encrypt.
        let conversation = keys.conversation(group, &Target::Group(group));
        conversation.change().removed.insert(user.clone());
        // Its numbers are those of the lost history. The next admission of the user is a new one in any case.
        conversation.readers.removals.entry(user.clone()).and_modify(|it| *it = Removal::default());
        conversation.unsaved.admissions = true;
        conversation.read_again();
        keys.due.insert(group);
    }

    /// Tells a group whom a restore has brought back, and the journal who else is back and whom a member has admitted anew.
    pub(super) fn exchange_brought_back(&mut self, to: &Target, now: Now) {
        let Target::Group(group) = to else { return }; // Nobody leaves a direct conversation.
        let conversation = self.conversation_keys().and_then(|keys| keys.all.get_mut(group));
        for user in conversation.map(|it| std::mem::take(&mut it.journaled.returned)).unwrap_or_default() {
            self.record_return(*group, user, now);
        }
        let brought_back = self.journal.brought_back(to);
        let Some(conversation) = self.conversation_keys().and_then(|keys| keys.all.get_mut(group)) else {
            return; // The client does not encrypt.
        };
        // The roster that was read may still have a user who is now out again.
        if !conversation.journaled.brought_back.is_subset(&brought_back) {
            conversation.roster.forget();
        }
        let admitted =
            Vec::from_iter(brought_back.iter().filter(|user| conversation.has_admitted(user)).cloned());
        conversation.journaled.brought_back = brought_back;
        admitted.iter().for_each(|user| self.end_brought_back(*group, user));
    }
}
