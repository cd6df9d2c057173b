//! Tells the timeline what the rest of the client receives, sends and learns.

use iris_protocol::client::Entry;
use iris_types::InboxItem;

use crate::turn_outputs::AfterStored;
use crate::{
    ClientCore, ClientEvent, EncryptionEvent, EncryptionQuery, MessageName, Now, Output, QueryNumber,
};

/// A watch on a turn's events about encryption, because some of them change which messages are doubtful or readable.
#[derive(Debug, Default)]
pub(super) struct EncryptionWatch {
    /// The query that accepts a contact's new identity.
    accepting: Option<QueryNumber>,
    /// Number of this turn's outputs that were searched.
    seen_outputs: usize,
}

impl EncryptionWatch {
    pub(super) const fn begin_turn(&mut self) {
        self.seen_outputs = 0;
    }

    pub(super) const fn query_asked(&mut self, number: QueryNumber, query: &EncryptionQuery) {
        if matches!(query, EncryptionQuery::AcceptIdentity { .. } | EncryptionQuery::SetCompared { .. }) {
            self.accepting = Some(number);
        }
    }

    /// Returns `true` if the outputs that were not searched before have a status of this device's keys, or an agreement.
    fn may_have_new_keys(&mut self, outputs: &[Output]) -> bool {
        let seen = std::mem::replace(&mut self.seen_outputs, outputs.len());
        outputs.iter().skip(seen).any(|output| match output {
            Output::Event(ClientEvent::Encryption(EncryptionEvent::Status(_))) => true,
            Output::Event(ClientEvent::KeysChanged { changes, .. }) => {
                changes.iter().any(|change| change.agreed_by.is_some())
            }
            _ => false,
        })
    }

    /// Returns `true` if decrypted messages may have become doubtful by the event of this step, or may have ceased to be.
    fn changes_doubt(&self, step: &AfterStored) -> bool {
        let AfterStored::Event(event) = step else { return false }; // Only events tell of doubt.
        match event {
            ClientEvent::Encryption(
                EncryptionEvent::ContactDevicesChanged { removed, .. }
                | EncryptionEvent::OwnDevicesChanged { removed, .. },
            ) => !removed.is_empty(),
            // The former device list may have lost a device before it ended.
            ClientEvent::Encryption(EncryptionEvent::IdentityChanged { .. }) => true,
            ClientEvent::Done { query } => Some(*query) == self.accepting,
            _ => false,
        }
    }
}

impl ClientCore {
    /// Takes the inbox entries that the device is about to store.
    pub(super) fn entries_arrived(&mut self, has_gap: bool, entries: &[Entry]) {
        let Some(timeline) = &mut self.timeline else { return }; // The client has no timeline.
        if has_gap {
            timeline.gap_arrived(&mut self.outputs);
        }
        for entry in entries.iter().filter(|entry| self.inbox.is_behind(entry.offset())) {
            let Entry::Whole(entry) = entry else { continue };
            match &entry.item {
                InboxItem::Message(message) => timeline.message_arrived(message.clone(), &mut self.outputs),
                InboxItem::State(state) => timeline.state_arrived(*state, &mut self.outputs),
                _ => {}
            }
        }
    }

    /// Takes the messages that were decrypted after they had passed.
    pub(super) fn late_messages_arrived(&mut self) {
        let messages = self.encryption.as_mut().map(|it| it.keys.take_late_messages()).unwrap_or_default();
        if let Some(timeline) = &mut self.timeline {
            messages
                .into_iter()
                .for_each(|message| timeline.late_message_arrived(message, &mut self.outputs));
        }
    }

    /// Takes the inbox entry of a message of this device.
    pub(super) fn own_entry_arrived(&mut self, entry: &Entry) {
        let Some(timeline) = &mut self.timeline else { return }; // The client has no timeline.
        let (conversation, id, seq, expires_at) = match entry {
            Entry::OwnSent(sent) => (sent.conversation, sent.id, sent.seq, sent.expires_at),
            Entry::QueuedSent(sent) => (sent.conversation, sent.id, sent.seq, None),
            _ => return,
        };
        let name = MessageName { conversation, id, from: self.config.user.clone() };
        if matches!(entry, Entry::OwnSent(sent) if sent.mentions_all) {
            timeline.own_mention_of_all_arrived(name.clone(), seq, &mut self.outputs);
        }
        timeline.own_entry_arrived(name, seq, expires_at, &mut self.outputs);
    }

    /// Records that the inbox has started over, because the server was restored.
    pub(super) fn timeline_server_restored(&mut self) {
        self.late_messages_arrived();
        if let Some(timeline) = &mut self.timeline {
            timeline.server_restored(self.inbox.base(), &mut self.outputs);
        }
    }

    /// Follows the outbox and the keys by their outputs, so that neither has to know of the timeline.
    pub(super) fn watch_outputs(&mut self, now: Now) {
        let Some(timeline) = &mut self.timeline else { return }; // The client has no timeline.
        for notice in
            timeline.follow_unsent(self.outputs.operations(), &self.config.user, self.clock.read(now))
        {
            self.outputs.then(AfterStored::Event(ClientEvent::Timeline(notice)));
        }
        let may_have_new_keys = self.encryption_watch.may_have_new_keys(&self.outputs.ready);
        // The doubt is stored with its cause, because the event does not come again after a kill.
        if self.outputs.steps().iter().any(|step| self.encryption_watch.changes_doubt(step)) {
            timeline.doubts_changed(&mut self.outputs);
        }
        if may_have_new_keys {
            timeline.keys_changed(&mut self.outputs);
        }
    }
}
