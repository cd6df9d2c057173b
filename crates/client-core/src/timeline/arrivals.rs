//! Passes to the timeline what the rest of the client receives, sends and learns.

use iris_protocol::client::Entry;
use iris_types::limits::TIMELINE_BATCH_ROWS;
use iris_types::request::MarkRead;
use iris_types::{
    BodyKind, ConversationId, ConversationState, ConversationSummary, HistoryEntry, InboxItem, InboxMessage,
    Seq, Timestamp,
};

use super::api::TimelineNotice;
use super::intake::{Arrival, ArrivedMessage, Listed};
use super::rows::own_key;
use super::table::{News, report};
use crate::turn_outputs::AfterStored;
use crate::{
    ClientCore, ClientEvent, EncryptionEvent, EncryptionQuery, MessageName, MessageNumber, Now, Outcome,
    Output, OwnMessage, QueryNumber, StoreOperation, TableRow,
};

/// Returns the arrival of a message that has come by the inbox, or that was decrypted late.
fn arrival_of(message: InboxMessage, is_late: bool) -> Arrival {
    let InboxMessage { conversation, seq, id, from, with, sent_at, body, .. } = message;
    Arrival::Message(ArrivedMessage {
        with: with.target(conversation),
        title: Some(with).filter(|_| !is_late),
        number: None,
        is_imported: false,
        entry: HistoryEntry { seq, id, from, sent_at, body },
    })
}

impl ClientCore {
    /// Takes the inbox entries that the device is about to store.
    pub(crate) fn entries_arrived(&mut self, has_gap: bool, entries: &[Entry]) {
        let Some(timeline) = &mut self.timeline else { return }; // The client has no timeline.
        if has_gap {
            timeline.intake.add(&Arrival::Gap, &mut self.outputs);
        }
        for entry in entries.iter().filter(|entry| self.inbox.is_behind(entry.offset())) {
            let Entry::Whole(entry) = entry else { continue };
            let arrival = match &entry.item {
                InboxItem::Message(message) => arrival_of(message.clone(), false),
                InboxItem::State(state) => Arrival::State(*state),
                _ => continue,
            };
            timeline.intake.add(&arrival, &mut self.outputs);
        }
    }

    /// Takes the messages that were decrypted after they had passed.
    pub(super) fn late_messages_arrived(&mut self) {
        let messages = std::mem::take(&mut self.outputs.decrypted);
        let Some(timeline) = &mut self.timeline else { return }; // The client has no timeline.
        for message in messages {
            timeline.intake.add(&arrival_of(message, true), &mut self.outputs);
        }
    }

    /// Takes a message of this device that the server has committed.
    pub(crate) fn own_message_arrived(&mut self, number: MessageNumber, message: &OwnMessage) {
        let Some(timeline) = &mut self.timeline else { return }; // The client has no timeline.
        let OwnMessage { seq, id, from, to, sent_at, body, .. } = message.clone();
        let entry = HistoryEntry { seq, id, from, sent_at, body };
        let arrived =
            ArrivedMessage { with: to, title: None, number: Some(number), is_imported: false, entry };
        timeline.intake.add(&Arrival::Message(arrived), &mut self.outputs);
        // The next relation has to know this message.
        timeline.lookups.0.retain(|lookup| lookup.name.conversation != message.conversation);
    }

    /// Takes the inbox entry of a message of this device.
    pub(crate) fn own_entry_arrived(&mut self, entry: &Entry) {
        let Some(timeline) = &mut self.timeline else { return }; // The client has no timeline.
        let (conversation, id, facts) = match entry {
            Entry::OwnSent(sent) => (sent.conversation, sent.id, (sent.seq, sent.expires_at)),
            Entry::QueuedSent(sent) => (sent.conversation, sent.id, (sent.seq, None)),
            _ => return,
        };
        let name = MessageName { conversation, id, from: self.config.user.clone() };
        timeline.intake.add(&Arrival::OwnEntry(name, facts), &mut self.outputs);
    }

    /// Takes lines of the server's list, if they differ from the stored ones.
    pub(crate) fn list_arrived(&mut self, items: &[ConversationSummary]) {
        let Some(timeline) = &mut self.timeline else { return }; // The client has no timeline.
        for item in items {
            let ConversationSummary { conversation, standing, last_seq, read, unread, flags, .. } = *item;
            let state = ConversationState { conversation, read, unread, flags, at: Timestamp(0) };
            let listed = Listed { title: item.with.clone(), standing, last_seq, state };
            let is_known = timeline.is_current()
                && timeline.table.chats.get(&conversation).is_some_and(|known| {
                    let mut changed = known.clone();
                    listed.apply(&mut changed);
                    changed == *known
                });
            if !is_known {
                timeline.intake.add(&Arrival::Listed(listed), &mut self.outputs);
            }
        }
    }

    /// Moves a read marker at the last item past the hidden messages behind it, which nobody could mark otherwise.
    pub(crate) fn past_hidden(&mut self, mut mark: MarkRead) -> MarkRead {
        let Some(timeline) = &mut self.timeline else { return mark };
        let conversation = mark.target.conversation(&self.config.user);
        if let Some(chat) = timeline.table.chats.get(&conversation).filter(|_| timeline.is_current())
            && chat.last_item.0 <= mark.up_to
            && chat.complete_from() <= mark.up_to.0.saturating_add(1)
        {
            mark.up_to = mark.up_to.max(Seq(chat.newest));
        }
        timeline.intake.add(&Arrival::Read(conversation, mark.up_to), &mut self.outputs);
        mark
    }

    /// Records that the inbox has started over, because the server was restored.
    pub(crate) fn timeline_server_restored(&mut self) {
        self.late_messages_arrived();
        if let Some(timeline) = &mut self.timeline {
            timeline.intake.base = self.inbox.base();
            timeline.intake.add(&Arrival::Restored, &mut self.outputs);
            timeline.lookups.0.clear();
        }
    }

    /// Notes a query whose answer changes which messages are doubtful.
    pub(crate) fn encryption_query_asked(&mut self, number: QueryNumber, query: &EncryptionQuery) {
        if let Some(timeline) = &mut self.timeline
            && matches!(query, EncryptionQuery::AcceptIdentity { .. } | EncryptionQuery::SetCompared { .. })
        {
            timeline.accepting = Some(number);
        }
    }

    /// Takes the result of a [`crate::TableOperation::Scan`].
    pub(crate) fn rows_found(&mut self, rows: &[TableRow]) {
        if let Some(timeline) = &mut self.timeline {
            timeline.table.scanned(rows);
        }
    }

    /// Reads the next messages from before the timeline, once the former ones are folded.
    pub(super) fn import_messages(&mut self) {
        let Some(timeline) = &mut self.timeline else { return }; // The client has no timeline.
        let head = timeline.table.head;
        if !head.is_imported
            && timeline.importing.is_none()
            && timeline.intake.has_folded(timeline.imported_at)
        {
            timeline.importing = Some(timeline.intake.base);
            self.outputs
                .store(StoreOperation::ReadMessages { after: head.imported, limit: TIMELINE_BATCH_ROWS });
        }
    }

    /// Takes the result of a [`StoreOperation::ReadMessages`], unless a restore has made it void.
    pub(crate) fn messages_found(&mut self, messages: &[(ConversationId, HistoryEntry)]) {
        let Some(timeline) = &mut self.timeline else { return }; // Only a timeline reads messages.
        if timeline.importing.take() != Some(timeline.intake.base) {
            return;
        }
        // A message that an earlier version could not show leaves a hole, so it is fetched again.
        for (conversation, entry) in
            messages.iter().filter(|(_, entry)| entry.body.kind() != BodyKind::UNSUPPORTED)
        {
            if let Some(with) = self.conversations.target(*conversation) {
                let arrived = ArrivedMessage {
                    with,
                    title: None,
                    number: None,
                    is_imported: true,
                    entry: entry.clone(),
                };
                timeline.intake.add(&Arrival::Message(arrived), &mut self.outputs);
            }
        }
        let last = messages.last().map(|(conversation, entry)| (*conversation, entry.seq));
        timeline.intake.add(&Arrival::Imported(last), &mut self.outputs);
        timeline.imported_at = timeline.intake.written;
    }

    /// Follows the outbox and the encryption by their outputs, so that neither has to know of the timeline.
    pub(super) fn watch_outputs(&mut self, now: Now) {
        let Some(timeline) = &mut self.timeline else { return }; // The client has no timeline.
        let mut news = News::default();
        for operation in self.outputs.operations() {
            match operation {
                StoreOperation::PutUnsent(message) => {
                    let unsent = timeline.put_unsent(message, &self.config.user, Some(self.clock.read(now)));
                    let key = unsent.relation.is_none().then(|| (own_key(message.number), false));
                    news.add(unsent.conversation, &message.to, key);
                }
                // A message that is sent stays until it is folded.
                StoreOperation::Settle(settled) if !matches!(settled.outcome, Outcome::Sent { .. }) => {
                    if let Some(unsent) = timeline.table.unsent.remove(&settled.number) {
                        let key = unsent.relation.is_none().then(|| (own_key(settled.number), true));
                        news.add(unsent.conversation, &settled.to, key);
                    }
                }
                _ => {}
            }
        }
        news.report(&mut self.outputs);
        let is_status = |output: &Output| {
            matches!(output, Output::Event(ClientEvent::Encryption(EncryptionEvent::Status(_))))
        };
        let has_new_status = self.outputs.ready.iter().skip(timeline.seen_outputs).any(is_status);
        timeline.seen_outputs = self.outputs.ready.len();
        // The doubt is stored with its cause, because the event does not come again after a kill.
        if self.outputs.steps().iter().any(|step| changes_doubt(step, timeline.accepting)) {
            timeline.intake.add(&Arrival::Doubt, &mut self.outputs);
        }
        if has_new_status && timeline.fetcher.demands.forget_rechecks() {
            report(TimelineNotice::Stale, &mut self.outputs);
        }
    }
}

/// Returns `true` if decrypted messages may have become doubtful by the event of this step, or may have ceased to be.
fn changes_doubt(step: &AfterStored, accepting: Option<QueryNumber>) -> bool {
    let AfterStored::Event(event) = step else { return false }; // Only events tell of doubt.
    match event {
        ClientEvent::Encryption(
            EncryptionEvent::ContactDevicesChanged { removed, .. }
            | EncryptionEvent::OwnDevicesChanged { removed, .. },
        ) => !removed.is_empty(),
        ClientEvent::Done { query } => Some(*query) == accepting,
        _ => false,
    }
}
