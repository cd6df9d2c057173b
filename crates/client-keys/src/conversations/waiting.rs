//! Messages that have passed without being decrypted. They are tried again when keys arrive.

use std::collections::BTreeSet;

use iris_client_base::placeholder;
use iris_e2ee::{CollectTree, Header};
use iris_types::limits::{
    ASKED_ROOT_KEYS_MAX, ROOT_KEY_REPEAT_MS, ROOT_KEY_REPEATS_MAX, UNDECRYPTED_BYTES_MAX, UNDECRYPTED_MAX,
    WANTED_ROOT_KEYS_MAX,
};
use iris_types::{Body, BodyKind, InboxMessage, KeyEventNumber, MessageId, Seq, UserId};

use super::content::inherit;
use super::encrypted::{Decryption, Encrypted, Source};
use super::halt::{Halt, Step};
use super::state::waiting::is_from;
use super::state::{Conversation, Work};
use super::stored::encode_waiting;
use crate::users::Moment;

impl Conversation {
    /// Returns the first key event whose root key this device may get from others. `None` once it has stopped asking.
    fn keys_expected_from(&self, w: &Work<'_>) -> Option<KeyEventNumber> {
        self.entitled_from(w).filter(|_| self.record.repeats < ROOT_KEY_REPEATS_MAX)
    }

    /// Keeps a message that was not decrypted. `result` is `None` if the time for it ran out.
    ///
    /// Returns the body for the application. The message is tried again even if no key is expected, because another device
    /// of the user may still add that to the key backup.
    pub(super) fn wait_for_keys(
        &mut self,
        w: &mut Work<'_>,
        message: InboxMessage,
        result: Option<&Decryption>,
    ) -> Body {
        self.end_interruption(message.id);
        if !self.waiting.has(message.seq) {
            // The repetitions begin again, so that each message has all of them.
            (self.change().repeats, self.waiting.repeat_at) = (0, None);
        }
        w.cx.put(self.name(format_args!("waiting/{}", message.seq)), encode_waiting(&message));
        self.waiting.expected_from = self.keys_expected_from(w);
        let lacks_key = matches!(result, Some(Decryption::NoKey));
        let is_expected = !lacks_key || is_from(message.body.key_event(), self.waiting.expected_from);
        let body = if is_expected { message.body.clone() } else { placeholder(BodyKind::NO_KEY) };
        self.waiting.insert(message, lacks_key);
        if result.is_none() {
            self.waiting.retry(w.users.moment());
        }
        while (self.waiting.len() > UNDECRYPTED_MAX || self.waiting.bytes > UNDECRYPTED_BYTES_MAX)
            && let Some((&oldest, _)) = self.waiting.messages.first_key_value()
        {
            self.stop_waiting(w, oldest);
        }
        body
    }

    pub(super) fn stop_waiting(&mut self, w: &mut Work<'_>, seq: Seq) {
        self.waiting.remove(seq);
        w.cx.delete(self.name(format_args!("waiting/{seq}")));
    }

    /// Forgets all waiting messages, because their `seq` can now belong to others.
    pub(super) fn forget_waiting(&mut self, w: &mut Work<'_>) {
        // The server may have lost the requests, or their answers.
        let record = self.change();
        (record.asked_roots, record.repeats) = Default::default();
        if self.waiting.is_empty() {
            return;
        }
        let interrupted = &mut self.waiting.interrupted;
        interrupted.extend(self.waiting.messages.values().map(|(it, _)| it.id));
        while interrupted.len() > UNDECRYPTED_MAX {
            interrupted.pop_first();
        }
        self.unsaved.interrupted = true;
        while let Some((&seq, _)) = self.waiting.messages.first_key_value() {
            self.stop_waiting(w, seq);
        }
    }

    /// Records that a message has come again. Returns `true` if a restore has interrupted its wait.
    pub(super) fn end_interruption(&mut self, id: MessageId) -> bool {
        let was_interrupted = self.waiting.interrupted.remove(&id);
        self.unsaved.interrupted |= was_interrupted;
        was_interrupted
    }

    /// Goes on with the pass over the waiting messages, and plans the next request for their keys.
    pub(super) fn retry_waiting(&mut self, w: &mut Work<'_>) -> Step {
        if self.waiting.repeat_at.take_if(|at| *at <= w.cx.now).is_some() {
            let record = self.change();
            record.asked_roots.clear();
            record.repeats += 1;
            self.waiting.retry(w.users.moment());
            self.read_key_log();
            self.follow(w)?;
        }
        while let Some((since, next)) = self.waiting.pass {
            let Some((message, _)) = self.waiting.messages.range(next..).next().map(|(_, it)| it.clone())
            else {
                self.waiting.pass = None;
                self.shared_roots.clear();
                self.forget_answered();
                break;
            };
            let seq = message.seq;
            self.try_again(w, message, since)?;
            self.waiting.pass = seq.next().map(|next| (since, next));
        }
        self.drop_passed_epochs(w);
        self.waiting.expected_from = self.keys_expected_from(w);
        let repeats = self.record.repeats;
        if self.waiting.is_empty() || repeats >= ROOT_KEY_REPEATS_MAX {
            self.waiting.repeat_at = None;
        } else {
            self.waiting.repeat_at.get_or_insert(w.cx.now.plus_millis(ROOT_KEY_REPEAT_MS << (2 * repeats)));
        }
        if self.epochs.len() > 1 && w.users.may_miss_restore() {
            return Err(Halt::Server); // The passed key epochs are dropped after the check.
        }
        Ok(())
    }

    /// Tries the waiting messages that the device of `later` has sent before it in the same key epoch. Decrypting `later` deletes
    /// their sender keys, and without a key backup there is no other way to read them.
    pub(super) fn retry_before(&mut self, w: &mut Work<'_>, later: &InboxMessage, since: Moment) {
        let mut from = Seq::ZERO;
        while let Some(message) = self.first_waiting_before(later, from) {
            from = message.seq;
            // A missing root key concerns one message. Whatever else holds it up holds up the later ones, too.
            if self.try_again(w, message, since).is_err() || self.waiting.may_have_key(from) {
                break;
            }
        }
    }

    /// Returns the first waiting message from `from` on that has the sender of `later`, and whose root key is not known to be missing.
    fn first_waiting_before(&self, later: &InboxMessage, from: Seq) -> Option<InboxMessage> {
        let sender = |message: &InboxMessage| {
            let header = Header::of(message.body.bytes()).ok()?;
            Some((self.epoch_number(header.last_key_event)?, header.leaf))
        };
        let (message, _) =
            self.waiting.messages.range(from..later.seq).map(|(_, it)| it).find(|(message, lacks_key)| {
                !lacks_key
                    && message.from == later.from
                    && sender(message).is_some_and(|it| Some(it) == sender(later))
            })?;
        Some(message.clone())
    }

    /// Tries to decrypt a waiting message, and gives the application its result.
    fn try_again(&mut self, w: &mut Work<'_>, message: InboxMessage, since: Moment) -> Step {
        match self.decrypt(w, &Encrypted::of(&message), since, Source::Waiting)? {
            Decryption::Final(body, _) => {
                self.stop_waiting(w, message.seq);
                w.cx.report_decrypted(InboxMessage { body: inherit(body, &message.body), ..message });
            }
            result => self.waiting.insert(message, matches!(result, Decryption::NoKey)),
        }
        Ok(())
    }

    /// Forgets the requests for root keys that no message needs any more.
    fn forget_answered(&mut self) {
        let named: BTreeSet<_> =
            self.waiting.messages.values().filter_map(|(it, _)| it.body.key_event()).collect_tree();
        if !self.record.asked_roots.is_subset(&named) {
            self.change().asked_roots.retain(|number| named.contains(number));
        }
    }

    /// Returns the key events for whose root keys this device has to ask, and the authors of the messages that name them.
    pub(super) fn wanted_roots(&self, w: &Work<'_>) -> (Vec<KeyEventNumber>, BTreeSet<UserId>) {
        let (mut wanted, mut authors, asked) = (BTreeSet::new(), BTreeSet::new(), &self.record.asked_roots);
        let from = self
            .entitled_from(w)
            .filter(|_| !self.waiting.is_retrying() && asked.len() < ASKED_ROOT_KEYS_MAX);
        let lacking =
            self.waiting.messages.values().rev().filter(|(_, lacks_key)| *lacks_key && from.is_some());
        for (message, _) in lacking {
            let named =
                message.body.key_event().filter(|named| Some(*named) >= from && !asked.contains(named));
            if let Some(named) =
                named.filter(|named| wanted.len() < WANTED_ROOT_KEYS_MAX || wanted.contains(named))
            {
                wanted.insert(named);
                authors.insert(message.from.clone());
            }
        }
        (wanted.into_iter().collect(), authors)
    }
}
