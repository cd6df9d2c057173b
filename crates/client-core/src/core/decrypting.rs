//! Passes inbox entries and pages of history through the keys, which hold them until they are decrypted.

use iris_client_keys::{Arrival, Sought, Turn};
use iris_protocol::client::Entry;
use iris_types::request::{Answer, HistoryPage};
use iris_types::{InboxEntry, InboxItem};

use super::encryption::Encryption;
use crate::inbox::MissingEntries;
use crate::outbox::InDoubt;
use crate::{ClientCore, Now, QueryNumber};

impl ClientCore {
    /// Keeps an arrival until those before it are processed. Fails if the server sends far more than it may.
    pub(super) fn hold_arrival(&mut self, arrival: Arrival, now: Now) -> Result<(), MissingEntries> {
        let has_room = self.encryption.as_mut().is_none_or(|it| it.keys.hold_arrival(arrival, now.monotonic));
        has_room.then_some(()).ok_or(MissingEntries)
    }

    /// Processes the arrivals up to the first that has to wait.
    pub(super) fn process_arrivals(&mut self, now: Now) {
        while let Some(arrival) = self.next_arrival(now) {
            if self.take_arrival(arrival, now).is_err() {
                // The inbox has a hole. A new connection begins before it.
                return self.give_up(None, now);
            }
        }
    }

    /// Keeps a page of history until it is decrypted.
    pub(super) fn hold_page(&mut self, query: QueryNumber, mut page: HistoryPage, now: Now) {
        let Some((encryption, (with, sought))) = self.encryption.as_mut().zip(self.queries.history_of(query))
        else {
            return; // Only history queries of a client that encrypts come here.
        };
        // Otherwise a server could show the messages in another conversation.
        page.conversation = with.conversation(&self.config.user);
        if let Some(read) = self.queries.history_read(query) {
            read.narrow(&mut page);
        }
        let sought = sought.map(|InDoubt { number, id, body, .. }| {
            let has_own_id = self.outbox.find(id, page.conversation, &self.config.user) == Some(number);
            Sought { number, id, has_own_id, body }
        });
        encryption.keys.hold_page(query, with, sought, page, now.monotonic);
    }

    /// Passes the pages that are decrypted to their queries.
    pub(super) fn process_pages(&mut self, now: Now) {
        for held in self.encryption.as_mut().map(|it| it.keys.take_pages()).unwrap_or_default() {
            if let Some((query, page)) =
                self.keys_at(now).and_then(|(keys, mut turn)| keys.decrypt_page(held, &mut turn))
            {
                self.page_seen(&page, now);
                self.query_answered(query, Answer::HistoryPage(page), now);
            }
        }
    }

    fn next_arrival(&mut self, now: Now) -> Option<Arrival> {
        let Encryption { keys, timers, .. } = self.encryption.as_deref_mut()?;
        let me = &self.config.user;
        let mut turn =
            Turn { me, outputs: &mut self.outputs, clock: &self.clock, jitter: &mut self.random, now };
        keys.next_arrival(
            &|offset| self.inbox.is_next(offset),
            &mut |group, outputs| timers.forget(group, outputs),
            &mut turn,
        )
    }

    fn take_arrival(&mut self, arrival: Arrival, now: Now) -> Result<(), MissingEntries> {
        let own = match &arrival {
            Arrival::Entry(Entry::OwnSent(it)) => {
                Some((it.offset, it.conversation, it.seq, it.id, it.body_hash))
            }
            Arrival::Sent(offset, it) => Some((*offset, it.conversation, it.seq, it.id, None)),
            _ => None,
        };
        let own = own.filter(|(offset, ..)| self.inbox.is_next(*offset));
        match arrival {
            Arrival::Gap(first, last) => {
                if let Some((keys, mut turn)) = self.keys_at(now) {
                    keys.end_transcripts(&mut turn);
                }
                self.store_entries(Some((first, last)), Vec::new(), now)?;
            }
            Arrival::Entry(entry) => {
                let content = match &entry {
                    Entry::Whole(InboxEntry { offset, item: InboxItem::Message(message) })
                        if message.body.kind().is_content() && self.inbox.is_next(*offset) =>
                    {
                        Some(message.clone())
                    }
                    _ => None,
                };
                self.store_entries(None, vec![entry], now)?;
                if let Some(message) = content {
                    self.content_received(&message, now);
                }
            }
            Arrival::Sent(offset, sent) => self.inbox.take_own_entry(offset, sent.id, &mut self.outputs)?,
            Arrival::PageEnd { live } => self.page_ended(live),
            Arrival::SyncNeeded => self.inbox.need_sync(),
        }
        if let Some((_, conversation, seq, id, body_hash)) = own
            && let Some((keys, mut turn)) = self.keys_at(now)
        {
            keys.own_message_passed(conversation, seq, id, body_hash, &mut turn);
        }
        Ok(())
    }
}
