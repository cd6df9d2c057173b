//! Decrypts the inbox in its order. While the first entry waits for keys from the server, those behind it wait in memory,
//! neither stored nor acknowledged. A message, its sender key and the cursor are stored in one transaction.

use iris_client_base::{StoreOperation, is_custom, placeholder};
use iris_e2ee::Transcript;
use iris_protocol::client::Entry;
use iris_types::limits::{GAP_MARGIN_MS, HELD_BYTES_MAX, HELD_ENTRIES_MAX, TRANSCRIPT_MARKS_MAX};
use iris_types::{
    BodyKind, Change, ConversationId, ConversationTitle, InboxEntry, InboxItem, InboxMessage, KeyEventNumber,
    MessageId, Monotonic, Offset, Seq, Target, Timestamp,
};

use super::GAP;
use super::content::inherit;
use super::encrypted::{Decryption, Encrypted, Source};
use super::fields::{encode, put};
use super::halt::{Halt, Step};
use super::held::{Arrival, HeldInbox, Patience};
use super::marks::mark_kept;
use super::state::record::Record;
use super::state::{Conversation, Work};
use super::take_back::has_statement;
use crate::{Alarm, EncryptionStatus, Keys, Outputs, Turn};

impl Conversation {
    /// Begins the reads that a message will need.
    pub(super) fn prefetch(&mut self, w: &mut Work<'_>, message: &Encrypted<'_>, patience: &mut Patience) {
        if message.named() > self.last() && !self.is_following() && !patience.has_read_log {
            patience.has_read_log = true;
            self.read_key_log();
        }
        w.cx.kept.search(self.id, message, w.cx.outputs);
        if !w.users.lists().contains_key(message.from) {
            w.users.read_since(message.from, patience.since, &mut w.cx);
        }
    }

    /// Decrypts a message, after reading the key log if it needs that. Returns `None` once the time has run out.
    pub(super) fn decrypt_patiently(
        &mut self,
        w: &mut Work<'_>,
        message: &Encrypted<'_>,
        patience: &mut Patience,
        is_history: bool,
    ) -> Step<Option<Decryption>> {
        let has_read_log = patience.has_read_log && !self.is_following();
        let source = if is_history { Source::History } else { Source::Inbox { has_read_log } };
        let result = match self.decrypt(w, message, patience.since, source) {
            Ok(Decryption::Withheld) if !has_read_log => {
                if !self.is_following() {
                    patience.has_read_log = true;
                    self.read_key_log();
                }
                Err(Halt::Server)
            }
            // The key log may bring the sender key, which the next message would delete.
            Ok(Decryption::NoKey) if !is_history && self.is_following() => Err(Halt::Server),
            result => result,
        };
        // A device that is being set up may be about to approve itself with its recovery key.
        let is_setting_up = *w.users.status() == EncryptionStatus::SettingUp;
        let has_time = w.cx.now < patience.until;
        let mut result = match result {
            Err(halt) if has_time && (w.users.own().is_some() || is_setting_up) => return Err(halt),
            result => result.ok(),
        };
        if !matches!(result, Some(Decryption::Final(..))) {
            match w.cx.kept.body(self.id, message, w.cx.outputs) {
                Ok(Some(body)) => {
                    self.kept_text_read(w, message.from, message.seq);
                    result = Some(Decryption::Final(mark_kept(w, message, body), None));
                }
                Err(halt) if has_time => return Err(halt),
                _ => {}
            }
        }
        w.cx.kept.end(self.id, message);
        Ok(result)
    }

    /// Gives the next encrypted message of the inbox the body that the application gets.
    fn receive(
        &mut self,
        w: &mut Work<'_>,
        message: &mut InboxMessage,
        patience: &mut Patience,
        gap_at: Timestamp,
    ) -> Step {
        self.retry_before(w, message, patience.since);
        let encrypted = Encrypted::of(message);
        let result = self.decrypt_patiently(w, &encrypted, patience, false)?;
        let (named, conversation, seq) = (encrypted.named(), self.id, message.seq);
        // A later try does not know the order of the inbox. A server must not get around it by holding back an answer.
        let result = result.or_else(|| (named < self.record.named).then(|| self.reject(w, &encrypted)));
        let hash = Transcript::body_hash(message.body.bytes());
        let result =
            if self.repeats_outside(named, &hash) { Some(self.reject(w, &encrypted)) } else { result };
        if let Some(Decryption::Final(_, Some(mark))) = result {
            self.change().named = self.record.named.max(named);
            self.record.witnessed = self.record.witnessed.max(named);
            if let Some(epoch) = self.epoch_of(named).filter(|epoch| epoch.contradicts(mark, gap_at)) {
                epoch.is_contradicted = true;
                w.alarm(Alarm::TranscriptMismatch { conversation, seq, from: message.from.clone() });
            }
        }
        self.passed(w, (seq, message.id, &message.from), Some((named, hash)));
        if named > self.last() && self.record.ahead.as_ref().is_none_or(|((ahead, _), _)| *ahead < named) {
            (self.change().ahead, self.planning.ready) = (Some(((named, seq), message.from.clone())), None);
        }
        if self.group.is_none() && named >= self.record.epoch {
            self.change().welcome_needed_in = self.record.epoch;
        }
        let has_waited = self.end_interruption(message.id);
        let body = match result {
            Some(Decryption::Final(body, _)) => {
                if has_waited {
                    let body = inherit(body.clone(), &message.body);
                    w.cx.report_decrypted(InboxMessage { body, ..message.clone() });
                }
                body
            }
            result => self.wait_for_keys(w, message.clone(), result.as_ref()),
        };
        message.body = inherit(body, &message.body);
        Ok(())
    }

    /// Returns `true` if a body has passed the inbox before while the device had no sender keys for it. Otherwise records it
    /// if that is so now, because a root key decrypts it any number of times.
    fn repeats_outside(&mut self, named: KeyEventNumber, hash: &[u8; 32]) -> bool {
        let (mark, is_outside) =
            ((named, std::array::from_fn(|at| hash[at])), self.epoch_number(named).is_none());
        let Record { outside, named: newest, .. } = self.change();
        // A message that names an earlier key event is rejected anyway.
        outside.retain(|(named, _)| named >= newest);
        let is_repeated = outside.contains(&mark);
        if is_outside && !is_repeated {
            if outside.len() >= TRANSCRIPT_MARKS_MAX {
                outside.pop_front();
            }
            outside.push_back(mark);
        }
        is_repeated
    }

    /// Adds a message to its transcript. `body` is the key event that it names and its hash, if they are known.
    pub(super) fn passed(
        &mut self,
        w: &mut Work<'_>,
        (seq, id, author): (Seq, MessageId, &iris_types::UserId),
        body: Option<(KeyEventNumber, [u8; 32])>,
    ) {
        match body.filter(|(named, _)| *named <= self.last()) {
            Some((named, hash)) => {
                // The `seq` of a key event is not signed.
                let after = &mut self.change().encrypted_after;
                *after = after.map(|after| after.min(Seq(seq.0.saturating_sub(1))));
                self.epoch_of(named).into_iter().for_each(|epoch| epoch.add(seq, id, author, &hash))
            }
            None => self.miss_message(seq),
        }
        self.change().seen = seq;
        self.drop_passed_epochs(w);
    }
}

impl Keys {
    /// Keeps an arrival until those before it are processed. Returns `false` if the server sends far more than it may.
    pub fn hold_arrival(&mut self, arrival: Arrival, now: Monotonic) -> bool {
        if !self.users.has_inbox() {
            self.users.inbox_arrived();
            for conversation in self.conversations.all.values_mut() {
                if std::mem::take(&mut conversation.reading.is_fork_suspected) {
                    conversation.read_key_log();
                    self.conversations.due.insert(conversation.id);
                }
            }
        }
        let held = &mut self.conversations.inbox;
        held.bytes += arrival.bytes();
        held.arrivals.push_back((arrival, Patience::new(self.users.moment(), now)));
        held.arrivals.len() <= HELD_ENTRIES_MAX && held.bytes <= HELD_BYTES_MAX
    }

    #[must_use]
    pub fn holds_arrivals(&self) -> bool {
        !self.conversations.inbox.is_empty()
    }

    /// Returns the oldest arrival, decrypted. If that has to wait, begins the reads for those behind it.
    ///
    /// `is_next` tells if an offset is the one that the device lacks next: others are not decrypted. `entering` is called for
    /// a group that the arrival lets this user enter.
    pub fn next_arrival(
        &mut self,
        is_next: &dyn Fn(Offset) -> bool,
        entering: &mut dyn FnMut(ConversationId, &mut Outputs),
        turn: &mut Turn<'_>,
    ) -> Option<Arrival> {
        if !self.holds_arrivals() {
            return None;
        }
        let mut held = std::mem::take(&mut self.conversations.inbox);
        held.deadline = None;
        let (arrival, patience) = held.arrivals.front_mut()?;
        let bytes = arrival.bytes();
        let result = match arrival {
            Arrival::Entry(Entry::Whole(InboxEntry { offset, item: InboxItem::Message(message) }))
                if is_next(*offset) =>
            {
                self.decrypt_arrival(message, patience, entering, turn)
            }
            _ => Ok(()),
        };
        let next = if let Err(halt) = result {
            held.deadline = Some(patience.deadline(&halt));
            self.prefetch_arrivals(&mut held, turn);
            None
        } else {
            held.bytes -= bytes;
            held.prefetched = held.prefetched.saturating_sub(1);
            held.arrivals.pop_front().map(|(arrival, _)| arrival)
        };
        self.conversations.inbox = held;
        next
    }

    fn prefetch_arrivals(&mut self, held: &mut HeldInbox, turn: &mut Turn<'_>) {
        for (arrival, patience) in held.arrivals.iter_mut().skip(held.prefetched) {
            if let Some(message) =
                arrival.message().filter(|message| message.body.kind() == BodyKind::ENCRYPTED)
            {
                let target = message.with.target(message.conversation);
                self.with_conversation(&target, turn, |it, w| {
                    it.prefetch(w, &Encrypted::of(message), patience)
                });
                self.wake(&target, turn.me);
            }
        }
        held.prefetched = held.arrivals.len();
    }

    fn decrypt_arrival(
        &mut self,
        message: &mut InboxMessage,
        patience: &mut Patience,
        entering: &mut dyn FnMut(ConversationId, &mut Outputs),
        turn: &mut Turn<'_>,
    ) -> Step {
        let target = message.with.target(message.conversation);
        let me = turn.me;
        let is_known = self.conversations.all.contains_key(&message.conversation);
        let gap_at = self.conversations.gap_at;
        let is_stranger = matches!(&message.with, ConversationTitle::User(other) if message.from != *other && message.from != *me);
        // Otherwise a server could show a message of one conversation in another, or plain text in an encrypted one.
        if is_stranger || target.conversation(me) != message.conversation {
            message.body = placeholder(BodyKind::REJECTED);
            return Ok(());
        }
        if has_statement(&message.body) {
            return self.with_conversation(&target, turn, |it, w| {
                it.open_statement(w, &message.from, message.sent_at, &mut message.body, patience)
            });
        }
        let change = Change::from_body(&message.body).ok().filter(|_| matches!(target, Target::Group(_)));
        let is_entry = matches!(&change, Some(Change::Added(user) | Change::Invited(user)) if user == me);
        let stub = message.body.as_stub();
        let is_encrypted = stub.map_or(message.body.kind(), |stub| stub.kind) == BodyKind::ENCRYPTED;
        if !is_known && change.is_none() && !is_encrypted {
            if is_custom(&message.body) {
                self.plain.add(message.conversation, turn.outputs);
            }
            return Ok(());
        }
        if is_entry {
            entering(message.conversation, turn.outputs);
        }
        if let Some(change) = &change
            && let Err(halt) =
                self.with_conversation(&target, turn, |it, w| it.await_removal(w, message, change, patience))
        {
            self.wake(&target, me);
            return Err(halt);
        }
        let (has_work, result) = self.with_conversation(&target, turn, |conversation, w| {
            if !is_known && is_entry {
                conversation.change().entered = Some(message.seq);
            }
            if !message.body.attributes().quiet {
                conversation.listing_shown();
            }
            change.iter().for_each(|change| conversation.change_shown(w, message, change));
            let is_polling = conversation.has_sends && conversation.planning.poll_at.is_some();
            if is_polling {
                conversation.poll();
            }
            conversation.check_plain_text(w, (message.seq, &message.from), &mut message.body, true);
            let result = match stub {
                _ if !is_encrypted => Ok(()),
                Some(_) => conversation.receive_stub(w, message, patience),
                None => conversation.receive(w, message, patience, gap_at),
            };
            (
                is_polling
                    || change.is_some()
                        && (conversation.has_sends || !conversation.opening.askers.is_empty()),
                result,
            )
        });
        let is_halted = self.conversations.halted.contains_key(&message.conversation);
        if has_work || is_encrypted || is_halted && change.is_some() {
            self.wake(&target, me);
        }
        result
    }

    /// Adds a message of this device to its transcript, at its place in the inbox. `committed` is the beginning of the hash of
    /// the bytes that the server has, if it has told that.
    pub fn own_message_passed(
        &mut self,
        conversation: ConversationId,
        seq: Seq,
        id: MessageId,
        committed: Option<[u8; 8]>,
        turn: &mut Turn<'_>,
    ) {
        let known = self.conversations.all.get(&conversation);
        // A copy of this device may have sent it, in a key epoch or a conversation that this one does not know yet.
        let target = known.map_or(Target::Group(conversation), |known| known.target.clone());
        self.with_conversation(&target, turn, |conversation, w| {
            let at = conversation.own_hashes.iter().position(|(own, ..)| *own == id);
            let body =
                at.and_then(|at| conversation.own_hashes.remove(at)).map(|(_, named, hash)| (named, hash));
            // A copy may also have encrypted it to other bytes. With a server that tells no hash, that shows only if they name a
            // later key event.
            let body =
                body.filter(|(_, hash)| committed.is_none_or(|committed| hash.starts_with(&committed)));
            let body = body.filter(|(named, _)| !conversation.has_ended_before(*named, seq));
            if let Some((named, _)) = body.filter(|(named, _)| *named <= conversation.last()) {
                conversation.change().witnessed = conversation.record.witnessed.max(named);
            }
            conversation.passed(w, (seq, id, w.me), body);
        });
    }

    /// Gives up the transcripts of all key epochs that have begun, because the inbox lacks some of their messages.
    pub fn end_transcripts(&mut self, turn: &mut Turn<'_>) {
        // The server's clock may have been set back since a key epoch began, and that of another region may be ahead.
        let latest = turn.clock.read(turn.now).plus_millis(GAP_MARGIN_MS);
        let epochs = self.conversations.all.values().flat_map(|it| it.epochs.values());
        let at = epochs.map(|epoch| epoch.began_at).fold(latest, Timestamp::max);
        self.conversations.gap_at = at;
        let bytes = Some(encode(|writer| _ = put(writer, &at)));
        turn.outputs.store(StoreOperation::PutKeys { name: GAP.to_owned(), bytes });
    }
}
