//! Takes into the timeline what the device receives, sends and learns.

use iris_client_base::{
    MessageName, MessageNumber, Outcome, OwnMessage, StoreOperation, TableRow, UnsentMessage,
};
use iris_types::limits::TIMELINE_BATCH_ROWS;
use iris_types::request::MarkRead;
use iris_types::{
    BodyKind, ConversationId, ConversationState, ConversationSummary, HistoryEntry, InboxMessage, Offset,
    Seq, Target, Timestamp, UserId,
};

use super::api::TimelineNotice;
use super::intake::{Arrival, ArrivedMessage, Listed};
use super::rows::own_key;
use super::table::{News, report};
use crate::{Outputs, Timeline};

/// Returns the arrival of a message that has come by the inbox, or that was decrypted late.
fn arrival_of(message: InboxMessage, is_late: bool) -> Arrival {
    let InboxMessage { conversation, seq, id, from, with, sent_at, body, .. } = message;
    Arrival::Message(ArrivedMessage {
        with: with.target(conversation),
        title: (!is_late).then_some(with),
        number: None,
        is_imported: false,
        entry: HistoryEntry { seq, id, from, sent_at, body },
    })
}

impl Timeline {
    /// Takes a message of the inbox, in the transaction that stores it.
    pub fn message_arrived(&mut self, message: InboxMessage, outputs: &mut Outputs) {
        self.intake.add(arrival_of(message, false), outputs);
    }

    /// Takes a message that was decrypted after it had passed.
    pub fn late_message_arrived(&mut self, message: InboxMessage, outputs: &mut Outputs) {
        self.intake.add(arrival_of(message, true), outputs);
    }

    pub fn state_arrived(&mut self, state: ConversationState, outputs: &mut Outputs) {
        self.intake.add(Arrival::State(state), outputs);
    }

    /// Records that inbox entries have expired, so that any conversation may have newer messages.
    pub fn gap_arrived(&mut self, outputs: &mut Outputs) {
        self.intake.add(Arrival::Gap, outputs);
    }

    /// Takes a message of this device that the server has committed.
    pub fn own_message_arrived(
        &mut self,
        number: MessageNumber,
        message: &OwnMessage,
        outputs: &mut Outputs,
    ) {
        let OwnMessage { seq, id, from, to, sent_at, body, .. } = message.clone();
        let entry = HistoryEntry { seq, id, from, sent_at, body };
        let arrived =
            ArrivedMessage { with: to, title: None, number: Some(number), is_imported: false, entry };
        self.intake.add(Arrival::Message(arrived), outputs);
        // The next relation has to know this message.
        self.lookups.0.retain(|lookup| lookup.name.conversation != message.conversation);
    }

    /// Takes the inbox entry of a message of this device, with the end that the server has given to it.
    pub fn own_entry_arrived(
        &mut self,
        name: MessageName,
        seq: Seq,
        expires_at: Option<Timestamp>,
        outputs: &mut Outputs,
    ) {
        self.intake.add(Arrival::OwnEntry(name, (seq, expires_at)), outputs);
    }

    /// Records that the server has let a message of this device mention all members.
    pub fn own_mention_of_all_arrived(&mut self, name: MessageName, seq: Seq, outputs: &mut Outputs) {
        self.intake.add(Arrival::OwnMentionOfAll(name, seq), outputs);
    }

    /// Takes lines of the server's list, if they differ from the stored ones.
    pub fn list_arrived(&mut self, items: &[ConversationSummary], outputs: &mut Outputs) {
        for item in items {
            let ConversationSummary { conversation, standing, last_seq, read, unread, flags, .. } = *item;
            let state = ConversationState { conversation, read, unread, flags, at: Timestamp(0) };
            let listed = Listed { title: item.with.clone(), standing, last_seq, state };
            let is_known = self.is_current()
                && self.table.chats.get(&conversation).is_some_and(|known| {
                    let mut changed = known.clone();
                    listed.apply(&mut changed);
                    changed == *known
                });
            if !is_known {
                self.intake.add(Arrival::Listed(listed), outputs);
            }
        }
    }

    /// Takes a read marker. Moves one at the last item past the hidden messages behind it, which nobody could mark otherwise.
    pub fn mark_read(&mut self, mark: &mut MarkRead, me: &UserId, outputs: &mut Outputs) {
        let conversation = mark.target.conversation(me);
        if let Some(chat) = self.table.chats.get(&conversation).filter(|_| self.is_current())
            && chat.last_item.0 <= mark.up_to
            && chat.complete_from() <= mark.up_to.0.saturating_add(1)
        {
            mark.up_to = mark.up_to.max(Seq(chat.newest));
        }
        self.intake.add(Arrival::Read(conversation, mark.up_to), outputs);
    }

    /// Records that the inbox has started over at `base`, because the server was restored.
    pub fn server_restored(&mut self, base: Offset, outputs: &mut Outputs) {
        self.intake.store(outputs);
        self.intake.base = base;
        self.intake.add(Arrival::Restored, outputs);
        self.lookups.0.clear();
    }

    /// Records that any decrypted message may have become doubtful, or may have ceased to be.
    pub fn doubts_changed(&mut self, outputs: &mut Outputs) {
        self.intake.add(Arrival::Doubt, outputs);
    }

    /// Lets messages without keys be fetched again at once, because the device may have got keys.
    pub fn keys_changed(&mut self, outputs: &mut Outputs) {
        if self.fetcher.demands.forget_rechecks() {
            report(TimelineNotice::Stale, outputs);
        }
    }

    /// Takes the result of a [`iris_client_base::TableOperation::Scan`].
    pub fn rows_found(&mut self, rows: &[TableRow]) {
        self.table.scanned(rows);
    }

    /// Reads the next messages from before the timeline, once the former ones are folded.
    pub fn import_messages(&mut self, outputs: &mut Outputs) {
        let head = self.table.head;
        if !head.is_imported && self.importing.is_none() && self.intake.has_folded(self.imported_at) {
            self.importing = Some(self.intake.base);
            outputs.store(StoreOperation::ReadMessages { after: head.imported, limit: TIMELINE_BATCH_ROWS });
        }
    }

    /// Takes the result of a [`StoreOperation::ReadMessages`], unless a restore has made it void.
    pub fn messages_found(
        &mut self,
        messages: &[(ConversationId, HistoryEntry)],
        target_of: impl Fn(ConversationId) -> Option<Target>,
        outputs: &mut Outputs,
    ) {
        if self.importing.take() != Some(self.intake.base) {
            return;
        }
        // A message that an earlier version could not show leaves a hole, so it is fetched again.
        for (conversation, entry) in
            messages.iter().filter(|(_, entry)| entry.body.kind() != BodyKind::UNSUPPORTED)
        {
            if let Some(with) = target_of(*conversation) {
                let arrived = ArrivedMessage {
                    with,
                    title: None,
                    number: None,
                    is_imported: true,
                    entry: entry.clone(),
                };
                self.intake.add(Arrival::Message(arrived), outputs);
            }
        }
        let last = messages.last().map(|(conversation, entry)| (*conversation, entry.seq));
        self.intake.add(Arrival::Imported(last), outputs);
        self.imported_at = self.intake.written;
    }

    /// Takes an unsent message of an earlier start.
    pub fn restore_unsent(&mut self, message: &UnsentMessage, me: &UserId) {
        self.put_unsent(message, me, None);
    }

    /// Follows the unsent messages by the operations of a transaction. Returns the notices for the time when that is durable.
    pub fn follow_unsent(
        &mut self,
        operations: &[StoreOperation],
        me: &UserId,
        now: Timestamp,
    ) -> Vec<TimelineNotice> {
        let mut news = News::default();
        for operation in operations {
            match operation {
                StoreOperation::PutUnsent(message) => {
                    let unsent = self.put_unsent(message, me, Some(now));
                    let key = unsent.relation.is_none().then(|| (own_key(message.number), false));
                    news.add(unsent.conversation, &message.to, key);
                }
                // A message that is sent stays until it is folded.
                StoreOperation::Settle(settled) if !matches!(settled.outcome, Outcome::Sent { .. }) => {
                    if let Some(unsent) = self.table.unsent.remove(&settled.number) {
                        let key = unsent.relation.is_none().then(|| (own_key(settled.number), true));
                        news.add(unsent.conversation, &settled.to, key);
                    }
                }
                _ => {}
            }
        }
        news.into_notices()
    }
}
