//! The acknowledged messages of this device. Recent ones have their content. Of older ones only the place is left, which is
//! enough to report their loss.

use std::collections::{BTreeMap, BTreeSet};

use iris_client_base::StoredKeys;
use iris_e2ee::{CollectTree, Malformed, Reader, Writer};
use iris_protocol::read_inbox::OwnSent;
use iris_types::limits::{
    JOURNAL_BLOCK_MESSAGES, JOURNAL_BYTES_MAX, JOURNAL_EARLY_MS, JOURNAL_KEPT_MS, JOURNAL_MESSAGES_MAX,
};
use iris_types::{Body, ConversationId, Durability, Seq, Target, Timestamp};

use super::place::{OwnEntry, Place};
use super::readers::ReaderSets;
use super::stored;
use crate::outbox::Outbox;
use crate::turn_outputs::TurnOutputs;
use crate::{Draft, MessageNumber};

const RECENT: &str = "j/message/";
const OLDER: &str = "j/older/";
/// Stored in place of a reader set for a message in plain text.
const PLAIN_TEXT: u64 = u64::MAX;

#[derive(Debug)]
pub(super) struct Entry {
    pub(super) to: Target,
    pub(super) conversation: ConversationId,
    pub(super) place: Place,
    /// `None` for an older message.
    pub(super) content: Option<Content>,
    /// Not stored.
    pub(super) inbox_entry: OwnEntry,
}

#[derive(Clone, Debug)]
pub(super) struct Content {
    pub(super) body: Body,
    pub(super) durability: Durability,
    /// Number of the set of its readers, `None` for plain text.
    pub(super) readers: Option<u64>,
    /// The end that the server has given the message, if that is before the one in its body.
    pub(super) stamped_end: Option<Timestamp>,
}

#[derive(Debug, Default)]
pub(super) struct Messages {
    recent: BTreeMap<MessageNumber, Entry>,
    older: BTreeMap<MessageNumber, Entry>,
    /// The recent messages by their places.
    places: BTreeMap<(ConversationId, Seq), MessageNumber>,
    /// The recent messages that disappear, by their ends.
    ends: BTreeSet<(Timestamp, MessageNumber)>,
    body_bytes: usize,
    pub(super) readers: ReaderSets,
}

impl Entry {
    fn body_bytes(&self) -> usize {
        self.content.as_ref().map_or(0, |content| content.body.bytes().len())
    }

    pub(super) fn end(&self) -> Option<Timestamp> {
        let content = self.content.as_ref()?;
        content.stamped_end.or_else(|| Draft::end(&content.body, self.place.sent_at))
    }

    fn write(&self, number: MessageNumber, writer: &mut Writer) {
        stored::write_target(writer.u64(number.0), &self.to);
        stored::write_place(writer.bytes(&self.conversation.0), &self.place);
        if let Some(Content { body, durability, readers, stamped_end }) = &self.content {
            writer.name(durability.name().as_bytes()).u64(readers.unwrap_or(PLAIN_TEXT));
            stored::write_body(writer, body);
            if let Some(end) = stamped_end {
                writer.u64(end.0);
            }
        }
    }

    /// Reads an entry up to its content.
    fn read(reader: &mut Reader<'_>) -> Result<(MessageNumber, Self), Malformed> {
        let number = MessageNumber(reader.u64()?);
        let to = stored::read_target(reader)?;
        let conversation = reader.conversation()?;
        let place = stored::read_place(reader)?;
        Ok((number, Self { to, conversation, place, content: None, inbox_entry: OwnEntry::Unknown }))
    }
}

impl Messages {
    pub(super) fn restore(values: &mut StoredKeys) -> Self {
        let mut messages = Self { readers: ReaderSets::restore(values), ..Self::default() };
        stored::read_all(values, OLDER, &mut |reader| {
            for _ in 0..reader.u32()? {
                messages.older.extend([Entry::read(reader)?]);
            }
            Ok(())
        });
        stored::read_all(values, RECENT, &mut |reader| {
            let (number, mut entry) = Entry::read(reader)?;
            let durability = stored::read_durability(reader)?;
            let readers = Some(reader.u64()?).filter(|set| *set != PLAIN_TEXT);
            let body = stored::read_body(reader)?;
            // Earlier releases neither write nor read this last field.
            let stamped_end = reader.u64().ok().map(Timestamp);
            entry.content = Some(Content { body, durability, readers, stamped_end });
            messages.readers.reserve(readers.unwrap_or(0));
            messages.insert_recent(number, entry);
            Ok(())
        });
        messages
    }

    pub(super) fn recent(&self) -> impl Iterator<Item = &Entry> {
        self.recent.values()
    }

    pub(super) fn recent_mut(&mut self) -> impl Iterator<Item = &mut Entry> {
        self.recent.values_mut()
    }

    pub(super) fn newest(&self) -> Option<MessageNumber> {
        self.recent.last_key_value().map(|(number, _)| *number)
    }

    pub(super) fn all(&self) -> impl Iterator<Item = (&MessageNumber, &Entry)> {
        self.older.iter().chain(&self.recent)
    }

    pub(super) fn get(&self, number: MessageNumber) -> Option<&Entry> {
        self.recent.get(&number).or_else(|| self.older.get(&number))
    }

    /// Returns the recent message to which the server has given this `seq`.
    pub(super) fn at(&mut self, conversation: ConversationId, seq: Seq) -> Option<&mut Entry> {
        self.recent.get_mut(self.places.get(&(conversation, seq))?)
    }

    /// Adds a message, or replaces the one with the same number.
    pub(super) fn add(&mut self, number: MessageNumber, entry: Entry, outputs: &mut TurnOutputs) {
        self.remove(number, outputs);
        if entry.content.is_none() {
            self.older.insert(number, entry);
            return self.store_block(block_of(number), outputs);
        }
        // An application can send a message twice with the same id, and gets the same answer.
        let known = self.at(entry.conversation, entry.place.seq);
        if known.is_none_or(|known| known.place.id != entry.place.id) {
            stored::put(outputs, stored::numbered(RECENT, number.0), |writer| entry.write(number, writer));
            self.insert_recent(number, entry);
        }
    }

    /// Records the end that the server has given a recent message, so that a repetition does not outlive it.
    pub(super) fn stamp(&mut self, own: &OwnSent, outputs: &mut TurnOutputs) {
        let number = self.places.get(&(own.conversation, own.seq)).copied();
        let is_shortened = |entry: &Entry| {
            entry.place.id == own.id
                && own.expires_at.is_some_and(|end| entry.end().is_none_or(|known| end < known))
        };
        if let Some(number) = number.filter(|number| self.recent.get(number).is_some_and(is_shortened))
            && let Some(mut entry) = self.remove_recent(number, outputs)
        {
            if let Some(content) = &mut entry.content {
                content.stamped_end = own.expires_at;
            }
            self.add(number, entry, outputs);
        }
    }

    pub(super) fn remove(&mut self, number: MessageNumber, outputs: &mut TurnOutputs) -> Option<Entry> {
        self.remove_recent(number, outputs).or_else(|| {
            let entry = self.older.remove(&number)?;
            self.store_block(block_of(number), outputs);
            Some(entry)
        })
    }

    /// Removes a message from the list of those that disappear and returns it, if its lifetime is over.
    pub(super) fn pop_ended(&mut self, now: Timestamp) -> Option<MessageNumber> {
        self.ends.first().filter(|(end, _)| *end <= now)?;
        self.ends.pop_first().map(|(_, number)| number)
    }

    /// Deletes the contents that are too old to be repeated.
    pub(super) fn expire(&mut self, now: Timestamp, outbox: &Outbox, outputs: &mut TurnOutputs) {
        // A repeated message has a new time, but the date in its id still counts.
        let age_ms = |entry: &Entry| now.millis_since(entry.place.sent_at.min(entry.place.id.timestamp()));
        if self.recent().next().is_some_and(|oldest| age_ms(oldest) > JOURNAL_KEPT_MS) {
            let expired =
                self.recent.iter().filter(|(_, it)| age_ms(it) > JOURNAL_KEPT_MS - JOURNAL_EARLY_MS);
            self.delete_contents(expired.map(|(number, _)| *number).collect(), outbox, outputs);
        }
    }

    /// Deletes the oldest contents while there are too many.
    pub(super) fn trim(&mut self, outbox: &Outbox, outputs: &mut TurnOutputs) {
        while let Some((&oldest, _)) = self.recent.first_key_value()
            && (self.recent.len() > JOURNAL_MESSAGES_MAX
                || self.body_bytes + self.readers.bytes() > JOURNAL_BYTES_MAX)
        {
            let block = self.recent.keys().take_while(|number| block_of(**number) == block_of(oldest));
            self.delete_contents(block.copied().collect(), outbox, outputs);
        }
    }

    fn delete_contents(&mut self, numbers: Vec<MessageNumber>, outbox: &Outbox, outputs: &mut TurnOutputs) {
        let mut blocks = BTreeSet::new();
        for number in numbers {
            if let Some(entry) = self.remove_recent(number, outputs) {
                self.older.insert(number, Entry { content: None, ..entry });
                blocks.insert(block_of(number));
            }
        }
        while self.older.len() > JOURNAL_MESSAGES_MAX {
            blocks.extend(self.older.pop_first().map(|(number, _)| block_of(number)));
        }
        for block in blocks {
            self.store_block(block, outputs);
        }
        let used = self.recent().filter_map(|entry| entry.content.as_ref()?.readers).collect_tree();
        self.readers.delete_unused(&used, outbox, outputs);
    }

    fn insert_recent(&mut self, number: MessageNumber, entry: Entry) {
        self.body_bytes += entry.body_bytes();
        self.ends.extend(entry.end().map(|end| (end, number)));
        self.places.insert((entry.conversation, entry.place.seq), number);
        self.recent.insert(number, entry);
    }

    fn remove_recent(&mut self, number: MessageNumber, outputs: &mut TurnOutputs) -> Option<Entry> {
        let entry = self.recent.remove(&number)?;
        self.body_bytes -= entry.body_bytes();
        if let Some(end) = entry.end() {
            self.ends.remove(&(end, number));
        }
        let place = (entry.conversation, entry.place.seq);
        if self.places.get(&place) == Some(&number) {
            self.places.remove(&place);
        }
        stored::delete(outputs, stored::numbered(RECENT, number.0));
        Some(entry)
    }

    fn store_block(&self, block: u64, outputs: &mut TurnOutputs) {
        let first = MessageNumber(block * JOURNAL_BLOCK_MESSAGES);
        let entries = || self.older.range(first..).take_while(|(number, _)| block_of(**number) == block);
        let name = stored::numbered(OLDER, block);
        match entries().count() {
            0 => stored::delete(outputs, name),
            count => stored::put(outputs, name, |writer| {
                writer.count(count);
                entries().for_each(|(number, entry)| entry.write(*number, writer));
            }),
        }
    }
}

const fn block_of(number: MessageNumber) -> u64 {
    number.0 / JOURNAL_BLOCK_MESSAGES
}
