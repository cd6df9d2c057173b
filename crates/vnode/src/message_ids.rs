//! Finds out from committed rows if an author has used a message id in a conversation.
//!
//! An id is a repeat only for the same author. Few ids are used by several authors, so the first use has a short key
//! without the author, and a new id costs one look-up. Only the uses after it have keys with their authors.

use bytes::Bytes;
use iris_tables::Table;
use iris_types::{ConversationId, ErrorCode, MessageId};

use crate::codec::{Malformed, TaggedFields, put_tagged};
use crate::conversation::{AcceptedMessage, Author};
use crate::rows::{self, MessageRow};

/// Kind of key under which the table MessageIds stores one use of an id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IdKey {
    /// [`rows::message_id_key`], for the first use of the id in its conversation.
    First,
    /// [`rows::author_id_key`], because another author has the first key.
    Author,
}

/// Identity of a message before it has a seq.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageName {
    pub conversation: ConversationId,
    pub id: MessageId,
    pub author: Author,
}

/// A row of the table MessageIds, and the row of the table Messages to which it leads.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct IdRows {
    pub id: Option<Bytes>,
    pub message: Option<Bytes>,
}

/// Meaning of a message id for one author in one conversation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum IdUse {
    /// Nobody has used the id.
    Free,
    /// Only other authors have used the id.
    Taken,
    /// The author has a message with the id.
    Accepted(Box<AcceptedMessage>),
    /// The conversation has refused the author's message with the id, and refuses each copy of it.
    Refused(ErrorCode),
    /// The id is in use, but the rows that would name its author cannot be read.
    Damaged,
}

impl IdKey {
    /// Appends this kind to an event, as an empty field with `tag`. The first key needs no field.
    pub(crate) fn put(self, bytes: &mut Vec<u8>, tag: u64) {
        if self == Self::Author {
            put_tagged(bytes, tag, &[]);
        }
    }

    /// Reads the field that [`Self::put`] writes.
    pub(crate) fn read(tagged: &mut TaggedFields, tag: u64) -> Result<Self, Malformed> {
        tagged.take(tag)?.map_or(Ok(Self::First), |field| field.end().map(|()| Self::Author))
    }
}

impl MessageName {
    /// Returns the key of this id in the table MessageIds.
    #[must_use]
    pub fn key(&self, key: IdKey) -> Bytes {
        match key {
            IdKey::First => rows::message_id_key(self.id, self.conversation),
            IdKey::Author => rows::author_id_key(self.id, self.conversation, &self.author),
        }
    }

    /// Reads the author's rows for this id with `get`. If the author has none, returns those of the id's first use.
    ///
    /// # Errors
    /// Those of `get`.
    pub fn find_rows<E>(&self, get: &impl Fn(Table, &[u8]) -> Result<Option<Bytes>, E>) -> Result<IdRows, E> {
        let first = self.read_rows(IdKey::First, get)?;
        if !matches!(self.use_in(first.clone()), IdUse::Taken | IdUse::Damaged) {
            return Ok(first);
        }
        let own = self.read_rows(IdKey::Author, get)?;
        Ok(if own.id.is_some() { own } else { first })
    }

    /// Reads the rows behind one key of this id with `get`.
    ///
    /// # Errors
    /// Those of `get`.
    pub fn read_rows<E>(
        &self,
        key: IdKey,
        get: &impl Fn(Table, &[u8]) -> Result<Option<Bytes>, E>,
    ) -> Result<IdRows, E> {
        let id = get(Table::MessageIds, &self.key(key))?;
        let message = match id.clone().map(rows::read_message_id) {
            Some(Ok(seq)) => get(Table::Messages, &rows::message_key(self.conversation, seq))?,
            Some(Err(_)) | None => None,
        };
        Ok(IdRows { id, message })
    }

    /// Decodes the rows that [`Self::find_rows`] has returned.
    #[must_use]
    pub fn use_in(&self, found: IdRows) -> IdUse {
        let Some(id) = found.id else { return IdUse::Free };
        if let Some((code, author)) = rows::read_refused_id(id.clone()) {
            // A refusal of format 1 names no author, so it has to hold for all.
            let is_own = author.is_none_or(|author| author == self.author);
            return if is_own { IdUse::Refused(code) } else { IdUse::Taken };
        }
        match (rows::read_message_id(id), found.message.map(MessageRow::decode)) {
            (Ok(seq), Some(Ok(message))) if message.id == self.id && message.author == self.author => {
                IdUse::Accepted(Box::new(AcceptedMessage { seq, message }))
            }
            // The message may also have another id, because the first key has only a part of the conversation's id.
            (Ok(_), Some(Ok(_))) => IdUse::Taken,
            _ => IdUse::Damaged,
        }
    }
}
