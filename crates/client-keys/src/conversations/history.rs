//! Decrypts pages of history with root keys, before their queries get them.

use iris_client_base::{Content, QueryNumber, Reference, placeholder};
use iris_types::limits::KEY_WAIT_MS_MAX;
use iris_types::request::HistoryPage;
use iris_types::{
    Body, BodyKind, ConversationTitle, HistoryEntry, InboxMessage, Monotonic, Seq, Target, UserId,
};

use super::content::inherit;
use super::encrypted::{Decryption, Encrypted};
use super::halt::{Halt, Step};
use super::held::{HeldPage, Patience, Sought};
use super::state::waiting::is_from;
use super::state::{Conversation, Work};
use super::take_back::has_statement;
use crate::{Keys, Turn};

fn encrypted(entry: &HistoryEntry) -> Option<Encrypted<'_>> {
    let HistoryEntry { seq, id, from, sent_at, body } = entry;
    (body.kind() == BodyKind::ENCRYPTED).then_some(Encrypted {
        seq: *seq,
        id: *id,
        from,
        sent_at: *sent_at,
        body,
    })
}

impl Conversation {
    /// Decrypts the entries that are not done yet, in order.
    fn decrypt_page(&mut self, w: &mut Work<'_>, held: &mut HeldPage) -> Step {
        for message in held.page.entries.iter().skip(held.done).filter_map(encrypted) {
            self.prefetch(w, &message, &mut held.patience);
        }
        self.learn_of_losses(w, held)?;
        while let Some(entry) = held.page.entries.get_mut(held.done) {
            self.history_read(entry.sent_at);
            let delivered = entry.body.clone();
            match encrypted(entry)
                .map(|message| self.decrypt_patiently(w, &message, &mut held.patience, true))
            {
                Some(Ok(Some(Decryption::Final(body, mark)))) => {
                    // Version 0.2 has stored the place at which the device began.
                    if mark.is_some() && self.record.encrypted_after >= Some(entry.seq) {
                        self.change().encrypted_after = Some(Seq(entry.seq.0.saturating_sub(1)));
                    }
                    if self.waiting.has(entry.seq) {
                        self.waiting.retry(held.patience.since);
                    } else if self.waiting.interrupted.contains(&entry.id)
                        && let Some(message) = self.as_inbox_message(w, entry, &held.patience)?
                    {
                        self.end_interruption(entry.id);
                        w.cx.report_decrypted(InboxMessage {
                            body: inherit(body.clone(), &delivered),
                            ..message
                        });
                    }
                    entry.body = body;
                }
                Some(result) => self.wait_in_history(w, entry, result?.as_ref(), &held.patience)?,
                None if has_statement(&entry.body) => {
                    self.open_statement(w, &entry.from, entry.sent_at, &mut entry.body, &held.patience)?;
                }
                None => self.check_plain_text(w, (entry.seq, &entry.from), &mut entry.body, false),
            }
            // A timeline can still have the text, and has to know whether a lost device has signed it.
            if entry.body.kind() == BodyKind::NO_KEY || entry.body.as_stub().is_some() {
                entry.body = entry.body.clone().with_signer(self.unknown_signer(w, entry));
            }
            entry.body = inherit(entry.body.clone(), &delivered);
            held.done += 1;
        }
        Ok(())
    }

    /// Halts until the key log was read after a page has arrived, because members announce lost devices there. If the
    /// author or this user has left, the author's device list is read instead.
    fn learn_of_losses(&mut self, w: &mut Work<'_>, held: &mut HeldPage) -> Step {
        let mut messages = held.page.entries.iter().filter_map(encrypted).peekable();
        if held.done > 0 || messages.peek().is_none() || w.users.own().is_none() {
            return Ok(());
        }
        if !std::mem::replace(&mut held.has_read_log, true) {
            self.read_key_log();
        }
        let mut is_read = !self.is_following();
        let is_member = |user: &UserId| {
            self.admissions
                .as_ref()
                .is_none_or(|it| it.users.get(user).is_some_and(|terms| terms.since.is_some()))
                && !self.record.departed.contains(user)
        };
        let has_left = !is_member(w.me);
        for message in messages.filter(|message| has_left || !is_member(message.from)) {
            is_read &= w.users.read_since(message.from, held.patience.since, &mut w.cx);
        }
        // Half of the time is left for the keys.
        let until = Monotonic(held.patience.until.0.saturating_sub(KEY_WAIT_MS_MAX / 2));
        if is_read || w.cx.now >= until { Ok(()) } else { Err(Halt::Until(until)) }
    }

    /// Lets a message of the history wait for its keys like one of the inbox, if this device can still get them.
    fn wait_in_history(
        &mut self,
        w: &mut Work<'_>,
        entry: &mut HistoryEntry,
        result: Option<&Decryption>,
        patience: &Patience,
    ) -> Step {
        let is_entitled = is_from(entry.body.key_event(), self.entitled_from(w));
        // Without a key backup, old messages are meant to stay undecryptable. Only the inbox then asks for keys.
        if !w.users.config().key_backup || w.users.own().is_none() || result.is_some() && !is_entitled {
            if matches!(result, Some(Decryption::NoKey)) && !(is_entitled && self.waiting.has(entry.seq)) {
                entry.body = placeholder(BodyKind::NO_KEY);
            }
            return Ok(());
        }
        if let Some(message) = self.as_inbox_message(w, entry, patience)? {
            entry.body = self.wait_for_keys(w, message, result);
        }
        Ok(())
    }

    /// Returns an entry as the inbox would bring it. `None` if the group's title cannot be read.
    fn as_inbox_message(
        &mut self,
        w: &mut Work<'_>,
        entry: &HistoryEntry,
        patience: &Patience,
    ) -> Step<Option<InboxMessage>> {
        let with = match (&self.target, &self.title) {
            (Target::User(user), _) => ConversationTitle::User(user.clone()),
            (Target::Group(_), Some(title)) => ConversationTitle::Group(title.clone()),
            (Target::Group(_), None) if self.is_refused || w.cx.now >= patience.until => return Ok(None),
            // The title is read with the roster.
            (Target::Group(_), None) => return self.roster(w).and(Err(Halt::Server)),
        };
        let HistoryEntry { seq, id, from, sent_at, body } = entry.clone();
        Ok(Some(InboxMessage { conversation: self.id, seq, id, from, with, origin: None, sent_at, body }))
    }

    /// Looks for an own entry with the id and the content of `sought`. Gives it the unencrypted body, which the query compares.
    fn recognise(
        &mut self,
        w: &mut Work<'_>,
        held: &mut HeldPage,
        sought: &Sought,
        ciphertext: Option<&Body>,
    ) -> Step {
        let Some(entry) =
            held.page.entries.iter_mut().find(|entry| entry.id == sought.id && entry.from == *w.me)
        else {
            return Ok(()); // The page does not have the id.
        };
        // Two copies of a database can give a waiting message different ids, so their edits of it differ under one id.
        let reference = reference_of(&sought.body);
        let is_same = sought.has_own_id && reference.is_none()
            || ciphertext
                .is_some_and(|it| it.kind() == entry.body.kind() && it.bytes() == entry.body.bytes())
            || match encrypted(entry)
                .map(|message| self.decrypt_patiently(w, &message, &mut held.patience, true))
                .transpose()?
            {
                Some(Some(Decryption::Final(body, Some(_)))) if sought.has_own_id => {
                    reference_of(&body).is_none_or(|it| Some(it) == reference)
                }
                Some(Some(Decryption::Final(body, Some(_)))) => {
                    body == sought.body
                        || Content::of(&body).is_some_and(|it| Some(it) == Content::of(&sought.body))
                }
                // After a restore the server can have an earlier ciphertext, which a device without a key backup cannot decrypt.
                _ => sought.has_own_id,
            };
        if is_same {
            entry.body = sought.body.clone();
        }
        Ok(())
    }
}

/// Returns the message that a body changes or replies to.
fn reference_of(body: &Body) -> Option<Reference> {
    match Content::of(body)? {
        Content::Message { reply_to, .. } => reply_to,
        content => content.target().cloned(),
    }
}

impl Keys {
    /// Keeps a page of the history with `with` until it is decrypted.
    pub fn hold_page(
        &mut self,
        query: QueryNumber,
        with: Target,
        sought: Option<Sought>,
        page: HistoryPage,
        now: Monotonic,
    ) {
        let patience = Patience::new(self.users.moment(), now);
        let held = HeldPage {
            query,
            with,
            sought,
            page,
            done: 0,
            has_read_log: false,
            patience,
            deadline: patience.until,
        };
        self.conversations.pages.push(held);
    }

    /// Returns the pages that are kept. The caller passes each to [`Self::decrypt_page`].
    pub fn take_pages(&mut self) -> Vec<HeldPage> {
        std::mem::take(&mut self.conversations.pages)
    }

    /// Returns a page with its query once it is decrypted. Otherwise keeps it again.
    pub fn decrypt_page(
        &mut self,
        mut held: HeldPage,
        turn: &mut Turn<'_>,
    ) -> Option<(QueryNumber, HistoryPage)> {
        let with = held.with.clone();
        let sought = held.sought.clone();
        let ciphertext =
            sought.as_ref().and_then(|it| self.conversations.ciphertexts.get(&it.number).cloned());
        let result = self.with_conversation(&with, turn, |conversation, w| match &sought {
            Some(sought) => {
                conversation.recognise(w, &mut held, sought, ciphertext.map(|it| it.body).as_ref())
            }
            None => conversation.decrypt_page(w, &mut held),
        });
        if result.is_err() || held.page.entries.iter().any(|entry| entry.body.kind() != BodyKind::TEXT) {
            self.wake(&with, turn.me);
        }
        let Err(halt) = result else { return Some((held.query, held.page)) };
        held.deadline = held.patience.deadline(&halt);
        self.conversations.pages.push(held);
        None
    }
}
