//! Takes single messages into the table: items, relations and stubs. A message may come again, and in any order.

use iris_client_base::{
    Content, ErasedMessage, MessageName, Reference, is_hidden, limit_of, marked_as_doubtful, placeholder,
};
use iris_types::planted::{Bug, is_planted};
use iris_types::{BodyKind, ConversationId, Seq, Signer, Target};

use super::keys::{self, ITEM, OWN, STUB};
use super::relations::{Deletion, Relations, Revision};
use super::rows::{Expiry, Legibility, Message, Named, earlier, is_doubtful, structured};
use super::table::Transaction;

/// A message that has arrived, with what is known under its name.
struct Arrived<'a> {
    name: &'a MessageName,
    named: &'a mut Named,
    /// The item that is stored at its `seq`, whatever its name.
    occupant: Option<Message>,
    /// `true` if it was fetched again to find out whether it is doubtful.
    is_recheck: bool,
}

impl Transaction<'_> {
    /// Takes a message of a conversation that the device knows.
    pub(super) fn take(&mut self, conversation: ConversationId, message: Message, is_recheck: bool) {
        let name = message.name(conversation);
        let seq = message.entry.seq;
        let before = self.named(&name);
        if before.is_expired {
            return self.erase(&name, seq, Some(&message));
        }
        if is_recheck && message.entry.body.signer().is_some_and(|it| it.may_be_lost(before.signer)) {
            self.doubt_copy(&name, &before);
        }
        let is_former = before.place.is_some_and(|(base, _)| base != self.head.base);
        let message = if is_former { self.meet_again(&name, &before, message) } else { Some(message) };
        let Some(message) = message else { return }; // It is no item.
        let is_known = before.seq(self.head.base) == Some(seq);
        let may_be_occupied = is_known || self.chat(conversation).is_some_and(|chat| chat.has(seq));
        let occupant =
            if may_be_occupied { self.get(keys::numbered(ITEM, conversation, seq.0)) } else { None };
        let mut named = before.clone();
        let arrived = Arrived { name: &name, named: &mut named, occupant, is_recheck };
        match structured(&message.entry.body) {
            _ if message.is_stub() => self.take_stub(arrived, message),
            Some(content) if content.target().is_some() => self.take_relation(arrived, &message, content),
            None if is_hidden(&message.entry.body) => self.take_hidden(arrived, &message),
            _ => self.take_item(arrived, message),
        }
        let base = self.head.base;
        let deferred = named.seq(base).map(|_| std::mem::take(&mut named.relations.deferred));
        if named != before {
            self.put(keys::name(&name), &named);
        }
        for (_, relation) in deferred.into_iter().flatten().filter(|(of, _)| *of == base) {
            self.take(conversation, Message::new(relation, None, self.head.epoch), false);
        }
    }

    /// Marks what the device has kept of a message whose signature it cannot read again: a text, an edit or a reaction.
    fn doubt_copy(&mut self, name: &MessageName, named: &Named) {
        if let Some(target) = &named.target {
            let mut of_target = self.named(target);
            if of_target.relations.doubt(&name.from, name.id) {
                self.relations_changed(target, of_target);
            }
        } else if let Some(stored) = named.seq(self.head.base).and_then(|seq| self.message(ITEM, name, seq)) {
            let mut marked = stored.clone();
            marked.entry.body = marked_as_doubtful(marked.entry.body);
            self.put_item(name, &marked, Some(&stored));
        }
    }

    /// Records when a message has to be erased.
    pub(super) fn schedule_expiry(&mut self, name: &MessageName, message: &Message) {
        if let Some(at) = message.expires_at {
            let place = (self.head.base, message.entry.seq);
            self.put(keys::expiry(at, name), &Expiry { name: name.clone(), place });
            self.changes.next_expiry = earlier(self.changes.next_expiry, Some(at));
        }
    }

    /// Has the driver remove its copies of a message and of its file.
    pub(super) fn erase(&mut self, name: &MessageName, seq: Seq, message: Option<&Message>) {
        let file = match message.and_then(|message| structured(&message.entry.body)) {
            Some(Content::Message { file, .. }) => file.map(|file| file.id),
            _ => None,
        };
        self.delete(keys::former(name));
        self.changes.erased.push(ErasedMessage { name: name.clone(), seq, file });
    }

    /// Erases a message with all its versions and reactions. The names of its edits stay, for a deletion that is sent again.
    pub(super) fn erase_versions(
        &mut self,
        name: &MessageName,
        named: &mut Named,
        message: Option<&Message>,
    ) {
        self.erase(name, message.map_or(Seq::ZERO, |message| message.entry.seq), message);
        for edit in &mut named.relations.edits {
            edit.texts.clear();
            self.erase(&MessageName { id: edit.id, ..name.clone() }, edit.seq, None);
        }
        named.relations.reactions.clear();
    }

    /// Stores an item. `stored` is the row that it replaces.
    pub(super) fn put_item(&mut self, name: &MessageName, message: &Message, stored: Option<&Message>) {
        let conversation = name.conversation;
        let seq = message.entry.seq;
        if stored == Some(message) {
            return;
        }
        self.put(keys::numbered(ITEM, conversation, seq.0), message);
        if stored.is_none_or(|stored| stored.expires_at != message.expires_at) {
            self.schedule_expiry(name, message);
        }
        if let Some(number) = message.number {
            self.put(keys::numbered(OWN, conversation, number.0), &seq);
        }
        if let Some(chat) = self.change_chat(conversation) {
            chat.last_item = (chat.last_item.0.max(seq), chat.last_item.1.max(message.entry.sent_at));
        }
        if let Some(former) = stored.map(Message::key).filter(|former| *former != message.key()) {
            self.announce(conversation, Some((former, true)));
        }
        if stored.is_none_or(|stored| Message { epoch: message.epoch, ..stored.clone() } != *message) {
            self.announce(conversation, Some((message.key(), false)));
        }
    }

    pub(super) fn delete_item(&mut self, conversation: ConversationId, message: &Message) {
        self.delete(keys::numbered(ITEM, conversation, message.entry.seq.0));
        self.announce(conversation, Some((message.key(), true)));
    }

    /// Records the place and the signer of a message, and deletes its stub. Returns `false` if a message of this name is elsewhere, and
    /// keeps the name. A readable message takes the name from a forged one.
    fn claim_name(&mut self, arrived: &mut Arrived<'_>, message: &Message) -> bool {
        let seq = message.entry.seq;
        let is_readable = !message.is_stub() && Legibility::of(&message.entry.body) == Legibility::Readable;
        let signer = message.entry.body.signer().and_then(Signer::known).filter(|_| is_readable);
        let named = &mut *arrived.named;
        match named.seq(self.head.base) {
            Some(known) if known == seq => {
                if is_readable && !named.is_readable {
                    self.delete(keys::numbered(STUB, arrived.name.conversation, seq.0));
                }
                named.is_readable |= is_readable;
                named.signer = named.signer.or(signer);
            }
            Some(_) if named.is_readable || !is_readable => return false,
            _ => {
                named.place = Some((self.head.base, seq));
                named.is_readable = is_readable;
                // After a restore, a renewed key may have signed the message again. A kept copy has no signer.
                named.signer = signer.or(named.signer);
            }
        }
        true
    }

    /// Takes a stub. It never replaces anything that the device has.
    fn take_stub(&mut self, mut arrived: Arrived<'_>, stub: Message) {
        let seq = stub.entry.seq;
        let is_known = arrived.occupant.is_some() || arrived.named.seq(self.head.base) == Some(seq);
        let is_deleted_edit = arrived.named.removed_at.is_some() && stub.entry.body.attributes().quiet;
        // The clock may have jumped since the login. Such a stub is noted only once, because it may be a true one.
        let is_early = !is_known && stub.expires_at.is_some_and(|at| at > self.now);
        if is_early || self.is_clock_disputed && !(is_known && arrived.named.is_readable) {
            self.note_stub(arrived.name.conversation, seq);
        }
        // Only the stored signer can be checked, so the item is not fetched again for the same doubt.
        if let Some(stored) =
            arrived.occupant.as_ref().filter(|it| arrived.is_recheck && it.has_name(arrived.name))
        {
            let checked = Message { epoch: stored.epoch.max(stub.epoch), ..stored.clone() };
            self.put_item(arrived.name, &checked, Some(stored));
        }
        if is_known || is_deleted_edit {
            return;
        }
        self.put(keys::numbered(STUB, arrived.name.conversation, seq.0), &stub);
        if self.claim_name(&mut arrived, &stub) {
            self.apply_relations(arrived.name, arrived.named, Some(stub), None);
        }
    }

    fn take_item(&mut self, mut arrived: Arrived<'_>, message: Message) {
        let name = arrived.name;
        let body = &message.entry.body;
        let is_readable = Legibility::of(body) == Legibility::Readable;
        let occupant = arrived.occupant.take();
        // After a restore that the device has not noticed, a seq belongs to another message.
        let may_replace = body.kind().is_text() || body.kind().is_content();
        if occupant.as_ref().is_some_and(|occupant| !occupant.has_name(name)) && !may_replace {
            return;
        }
        let stored = occupant.filter(|occupant| occupant.has_name(name));
        if !self.claim_name(&mut arrived, &message) {
            // The server has repeated or forged a message. No text is shown twice.
            if !is_readable {
                self.put_item(name, &message, stored.as_ref());
            } else if arrived.named.relations.deletion(&name.from).is_some() {
                self.erase(name, message.entry.seq, Some(&message));
            }
            return;
        }
        if let (Some(Content::Timer { lifetime, .. }), Some(chat)) =
            (structured(body), self.change_chat(name.conversation))
        {
            chat.add_timer(&message.entry, lifetime);
        }
        let message = match &stored {
            Some(stored) => stored.clone().merged(message, arrived.is_recheck),
            // Its relations may have come before the last doubt, so the first look at the message checks them.
            None if arrived.named.relations != Relations::default() => Message { epoch: 0, ..message },
            None => message,
        };
        self.apply_relations(name, arrived.named, Some(message), stored.as_ref());
    }

    /// Takes a message that cannot be read, and that the server calls a relation.
    fn take_hidden(&mut self, mut arrived: Arrived<'_>, message: &Message) {
        self.claim_name(&mut arrived, message);
        self.schedule_expiry(arrived.name, message);
    }

    fn take_relation(&mut self, mut arrived: Arrived<'_>, message: &Message, content: Content) {
        let name = arrived.name;
        let seq = message.entry.seq;
        self.claim_name(&mut arrived, message);
        self.schedule_expiry(name, message);
        if let Some(undecrypted) = arrived.occupant.as_ref().filter(|occupant| occupant.has_name(name)) {
            self.delete_item(name.conversation, undecrypted);
        }
        let Some(Reference::Sent { from, id }) = content.target() else { return }; // Outbox numbers are never sent.
        let target = MessageName { conversation: name.conversation, id: *id, from: from.clone() };
        arrived.named.target = Some(target.clone());
        let mut named = self.named(&target);
        if named.is_expired {
            return self.erase(name, seq, None);
        }
        let base = self.head.base;
        let limit = limit_of(&message.entry.body);
        let is_barred = named.seq(base).map_or(limit > Seq::ZERO, |place| place <= limit);
        // Release 0.3 has applied the edits of new identities. People have read those, so they stay, with a mark.
        let is_this = |edit: &Revision| {
            (&edit.by, edit.id, edit.seq, edit.base) == (&name.from, name.id, seq, base)
                && matches!(&content, Content::Edit { version, text, .. } if *version == edit.version && edit.texts.first() == Some(text))
        };
        let is_applied = named.relations.edits.iter().any(is_this);
        if is_barred && !is_applied {
            if named.seq(base).is_none() {
                named.relations.defer(base, &message.entry);
                self.put(keys::name(&target), &named);
            }
            return self.explain_edits(message, &target, limit);
        }
        let is_doubtful = is_doubtful(&message.entry.body) || is_barred;
        let revision = |version, texts| Revision {
            by: name.from.clone(),
            id: name.id,
            seq,
            base,
            version,
            is_doubtful,
            texts,
        };
        match content {
            Content::Edit { version, text, .. } if name.from == target.from => {
                if let Some(oldest) =
                    named.relations.add_edit(revision(version, vec![text]), arrived.is_recheck)
                {
                    self.erase(&MessageName { id: oldest.id, ..target.clone() }, oldest.seq, None);
                }
            }
            Content::Reaction { version, emoji, .. } => {
                named.relations.add_reaction(revision(version, emoji), arrived.is_recheck);
            }
            Content::Deletion { .. } => self.take_deletion(message, &target, &mut named, arrived.is_recheck),
            _ => return,
        }
        self.relations_changed(&target, named);
    }

    /// Adds a deletion by the author, or one that the server has allowed in a group.
    fn take_deletion(
        &mut self,
        message: &Message,
        target: &MessageName,
        named: &mut Named,
        is_recheck: bool,
    ) {
        let by = &message.entry.from;
        let deletion = |unconfirmed| Deletion {
            by: by.clone(),
            unconfirmed,
            is_doubtful: is_doubtful(&message.entry.body),
        };
        if *by == target.from {
            named.relations.add_deletion(deletion(None), is_recheck);
        } else if !self.chat(target.conversation).is_some_and(|chat| matches!(chat.with, Target::Group(_))) {
            return;
        } else if message.number.is_some() {
            // This device knows whose message it has meant, also if a restore has moved that meanwhile.
            named.relations.add_deletion(deletion(None), is_recheck);
        }
        let base = self.head.base;
        for removed in &message.entry.body.attributes().removes {
            if removed.seq >= message.entry.seq {
                // A deletion from before a restore can name a later place, where the server has removed nothing.
                if removed.id == target.id && by == self.me {
                    named.note_removal(base, Seq::ZERO);
                }
            } else if removed.id != target.id {
                self.edit_removed(&MessageName { id: removed.id, ..target.clone() }, removed.seq);
            } else {
                named.note_removal(base, removed.seq);
                if *by != target.from {
                    named.relations.add_deletion(deletion(Some((base, removed.seq))), is_recheck);
                }
            }
        }
    }

    /// Lets a deletion that is not applied explain the stubs of the edits after `limit`, because its target may never arrive.
    fn explain_edits(&mut self, deletion: &Message, target: &MessageName, limit: Seq) {
        for removed in &deletion.entry.body.attributes().removes {
            if removed.id != target.id && limit < removed.seq && removed.seq < deletion.entry.seq {
                self.edit_removed(&MessageName { id: removed.id, ..target.clone() }, removed.seq);
            }
        }
    }

    /// Records that a deletion explains the stub of an edit.
    fn edit_removed(&mut self, edit: &MessageName, seq: Seq) {
        let named = Named { removed_at: Some((self.head.base, seq)), ..self.named(edit) };
        self.put(keys::name(edit), &named);
        if self.message(STUB, edit, seq).is_some_and(|stub| stub.entry.body.attributes().quiet) {
            self.delete(keys::numbered(STUB, edit.conversation, seq.0));
        }
    }

    /// Stores the relations of a message, and its item if the device has one.
    pub(super) fn relations_changed(&mut self, name: &MessageName, mut named: Named) {
        let seq = named.seq(self.head.base);
        let stored = seq.and_then(|seq| self.message(ITEM, name, seq));
        let message = stored.clone().or_else(|| self.message(STUB, name, seq?));
        let message = message.filter(|it| !(it.is_stub() && is_planted(Bug::DeletedStubUnexplained)));
        self.apply_relations(name, &mut named, message, stored.as_ref());
        self.put(keys::name(name), &named);
    }

    /// Gives a message or a stub its relations, and stores the item. Erases what a deletion has made void.
    fn apply_relations(
        &mut self,
        name: &MessageName,
        named: &mut Named,
        message: Option<Message>,
        stored: Option<&Message>,
    ) {
        if let Some(message) = &message {
            if !message.takes_deletion() {
                return self.put_item(name, message, stored);
            }
            named.relations.confirm_deletions((self.head.base, message.entry.seq));
            if message.is_stub() {
                named.relations.explain_stub();
            }
        }
        let is_deleted = named.relations.deletion(&name.from).is_some();
        if is_deleted {
            let leftovers = self.take_leftovers(name, named, message.as_ref());
            self.changes.deleted.push((name.clone(), leftovers));
            self.erase_versions(name, named, message.as_ref());
        }
        // The message has not arrived, or only a stub of it that nothing explains.
        let Some(mut message) = message.filter(|message| is_deleted || !message.is_stub()) else { return };
        if is_deleted {
            self.delete(keys::numbered(STUB, name.conversation, message.entry.seq.0));
            message.entry.body = placeholder(BodyKind::UNSUPPORTED);
        }
        message.relations = named.relations.winners(&name.from, self.head.base);
        self.put_item(name, &message, stored);
    }
}
