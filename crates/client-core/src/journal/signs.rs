//! Notices a restore that the cursor does not show.
//!
//! The cursor shows a restore only if the device has had an inbox entry since the backup, and an acknowledgement can come before
//! its entry. Two signs remain: the entry of a message or a removal never comes, or the server gives a message's `seq` to another one.
//!
//! Nor can the server check a cursor whose entries have expired. Then a new *generation* of the server is the sign.

use std::collections::BTreeSet;

use iris_client_base::StoredKeys;
use iris_e2ee::CollectTree;
use iris_types::limits::JOURNAL_ENTRY_WAIT_MS;
use iris_types::{ConversationId, MessageId, Monotonic, Offset, Seq, Target, Timestamp};

use super::Work;
use super::place::OwnEntry;
use super::stored;

const AWAITED: &str = "j/awaited";
const GENERATION: &str = "j/generation";

#[derive(Debug, Default)]
pub(super) struct Signs {
    /// The cursor at a login, if messages were acknowledged behind it whose inbox entries have not come since.
    awaited_after: Option<Offset>,
    /// The same from before the start, until the first login.
    stored_after: Option<Offset>,
    /// Time at which the wait for those entries ends. It begins after the first sync of a connection.
    awaited_until: Option<Monotonic>,
    /// Time of the newest message of this device that the inbox has had.
    newest_own_entry: Timestamp,
    /// The generation in which the server has last accepted the device's cursor.
    generation: u64,
}

impl Signs {
    pub(super) fn restore(values: &mut StoredKeys) -> Self {
        let mut signs = Self::default();
        stored::read_all(values, AWAITED, &mut |reader| {
            signs.awaited_after = Some(Offset(reader.u64()?));
            signs.stored_after = signs.awaited_after;
            Ok(())
        });
        stored::read_all(values, GENERATION, &mut |reader| {
            signs.generation = reader.u64()?;
            Ok(())
        });
        signs
    }

    pub(super) const fn deadline(&self) -> Option<Monotonic> {
        self.awaited_until
    }

    /// Returns an offset that the inbox had reached before the server committed a message of this device at `sent_at`.
    pub(super) fn entry_before(&self, sent_at: Timestamp, cursor: Offset) -> Offset {
        if sent_at <= self.newest_own_entry { Offset(cursor.0.saturating_sub(1)) } else { cursor }
    }
}

impl Work<'_> {
    /// Records the generation of a server that has accepted the cursor. Returns `true` if it has risen.
    pub(crate) fn take_generation(&mut self) -> bool {
        let known = self.journal.signs.generation;
        let told = self.keys.as_ref().and_then(|keys| keys.generation()).map(u64::from);
        let Some(generation) = told.filter(|told| *told != known) else { return false }; // There is no news.
        self.journal.signs.generation = generation;
        stored::put(self.outputs, GENERATION.to_owned(), |writer| _ = writer.u64(generation));
        generation > known
    }

    /// Begins to wait for the inbox entries of the messages and departures that an earlier connection has acknowledged without them.
    pub(super) fn await_entries(&mut self) {
        let signs = &mut self.journal.signs;
        let cursor = self.inbox.cursor();
        let after = signs.stored_after.take().unwrap_or(cursor);
        signs.awaited_until = None;
        let mut awaits = self.journal.departures.await_entries();
        for entry in self.journal.messages.recent_mut() {
            if entry.place.after_entry >= after && entry.inbox_entry == OwnEntry::Unknown {
                entry.inbox_entry = OwnEntry::Awaited;
                awaits = true;
            }
        }
        if awaits && self.journal.signs.awaited_after.is_none() {
            self.journal.signs.awaited_after = Some(cursor);
            stored::put(self.outputs, AWAITED.to_owned(), |writer| _ = writer.u64(cursor.0));
        }
    }

    /// Has the conversations compared whose awaited entries have not come in time.
    pub(crate) fn check_awaited_entries(&mut self, now: Monotonic) {
        let signs = &mut self.journal.signs;
        let Some(after) = signs.awaited_after.filter(|_| self.inbox.is_synced()) else { return }; // Nothing is overdue.
        let is_first = signs.awaited_until.is_none();
        let is_over = *signs.awaited_until.get_or_insert(now.plus_millis(JOURNAL_ENTRY_WAIT_MS)) <= now;
        if is_over || is_first && self.lacking_entries().is_empty() {
            for to in self.lacking_entries() {
                self.suspect_restore(&to, after);
            }
            self.stop_awaiting_entries();
        }
    }

    pub(super) fn stop_awaiting_entries(&mut self) {
        self.journal.signs.awaited_until = None;
        if self.journal.signs.awaited_after.take().is_some() {
            stored::delete(self.outputs, AWAITED.to_owned());
            for entry in self.journal.messages.recent_mut().filter(|it| it.inbox_entry == OwnEntry::Awaited) {
                entry.inbox_entry = OwnEntry::Settled;
            }
            self.journal.departures.settle(|it| it.inbox_entry == OwnEntry::Awaited, self.outputs);
        }
    }

    /// Processes the inbox entry of a message of this device.
    pub(super) fn own_entry_seen(
        &mut self,
        conversation: ConversationId,
        seq: Seq,
        id: MessageId,
        sent_at: Timestamp,
    ) {
        self.journal.signs.newest_own_entry = sent_at;
        self.own_message_back(conversation, id, sent_at);
        if let Some(entry) = self.journal.messages.at(conversation, seq).filter(|entry| entry.place.id == id)
        {
            entry.inbox_entry = OwnEntry::Settled;
        }
        self.check_place(conversation, seq, id);
    }

    /// Has a conversation compared if the server has given a message the `seq` of another one in the journal.
    pub(super) fn check_place(&mut self, conversation: ConversationId, seq: Seq, id: MessageId) {
        if let Some(entry) = self.journal.messages.at(conversation, seq).filter(|entry| entry.place.id != id)
        {
            let to = entry.to.clone();
            let after_entry = entry.place.after_entry;
            self.suspect_restore(&to, after_entry);
        }
    }

    /// Returns the conversations with a message or a departure whose inbox entry is still awaited.
    fn lacking_entries(&self) -> BTreeSet<Target> {
        let entries = self.journal.messages.recent().filter(|entry| entry.inbox_entry == OwnEntry::Awaited);
        let departures = self.journal.departures.all().filter(|it| it.inbox_entry == OwnEntry::Awaited);
        entries
            .map(|entry| entry.to.clone())
            .chain(departures.map(|it| Target::Group(it.group)))
            .collect_tree()
    }
}
