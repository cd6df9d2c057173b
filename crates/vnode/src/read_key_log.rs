//! Reads pages of a conversation's key log, and ranges of the bytes of one key event.

use std::ops::Range;

use bytes::Bytes;
use iris_types::keys::{KeyEvent, KeyLogFrom, KeyLogPage, ReadKeyEvent, ReadKeyLog};
use iris_types::limits::{KEY_EVENT_HEAD_BYTES_MAX, PAGE_ITEMS_MAX};
use iris_types::{ConversationId, ErrorCode, KeyEventNumber, UserId};

use crate::conversation::{Conversation, KeyLogEnd, Members};
use crate::group::Membership;
use crate::page::{Row, take_dense};
use crate::rows::{self, KEY_EVENT_PIECE_BYTES};

/// Key events to read for a page: `count` of them from `first` on, upward or downward. `count` may be 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Plan {
    pub end: KeyLogEnd,
    pub first: KeyEventNumber,
    pub is_ascending: bool,
    pub count: usize,
}

/// A range of a key event whose head was read. The bytes behind the head are in pieces that have to be read next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ByteRange {
    conversation: ConversationId,
    event: KeyEvent,
    bytes: Range<usize>,
}

/// Returns the end of the key log as `user` may see it: committed, and for a former member not beyond the removal.
///
/// # Errors
/// [`ErrorCode::NotMember`] if the user never was a member.
pub fn visible_end(conversation: &Conversation, user: &UserId) -> Result<KeyLogEnd, ErrorCode> {
    let committed = conversation.key_log.as_ref().map_or_else(KeyLogEnd::default, |log| log.committed);
    let end = match &conversation.members {
        Members::Direct(direct) => direct.side_of(user).map(|_| committed),
        Members::Group(group) => group.roster.get(user).and_then(|member| match member.membership {
            Membership::Joined(_) => Some(committed),
            Membership::Invited | Membership::Gone if member.periods.is_empty() => None,
            Membership::Invited | Membership::Gone => Some(member.key_log_end.min(committed)),
        }),
        Members::NotCreated => None,
    };
    end.ok_or(ErrorCode::NotMember)
}

impl Plan {
    /// Returns the plan for the requested page of a key log that ends with `end`.
    #[must_use]
    pub fn new(end: KeyLogEnd, request: &ReadKeyLog) -> Self {
        let (first, is_ascending, existing) = match request.from {
            KeyLogFrom::After(after) => (after.0.saturating_add(1), true, end.last.0.saturating_sub(after.0)),
            KeyLogFrom::UpTo(up_to) => (up_to.min(end.last).0, false, up_to.min(end.last).0),
        };
        let count =
            usize::try_from(existing).unwrap_or(usize::MAX).min(request.limit.into()).min(PAGE_ITEMS_MAX);
        Self { end, first: KeyEventNumber(first), is_ascending, count }
    }

    /// Returns the keys of the planned rows in the table KeyEvents.
    #[must_use]
    pub fn keys(&self, conversation: ConversationId) -> Range<Bytes> {
        let count = self.count as u64;
        let lowest = if self.is_ascending {
            self.first.0
        } else {
            self.first.0.saturating_add(1).saturating_sub(count)
        };
        let key = |number| rows::key_event_key(conversation, KeyEventNumber(number));
        key(lowest)..key(lowest.saturating_add(count))
    }

    /// Builds the page from `found`, the rows that were read in the plan's direction.
    ///
    /// # Errors
    /// [`ErrorCode::DataCorrupt`] if a row is missing or cannot be read. No key event is skipped.
    pub fn page(&self, found: Vec<Row>) -> Result<KeyLogPage, ErrorCode> {
        let found = take_dense(found, self.first.0, self.is_ascending, self.count);
        let events = found.into_iter().map(|(key, value)| rows::read_key_event(&key, value));
        let mut events = events.collect::<Result<Vec<_>, _>>().map_err(|_| ErrorCode::DataCorrupt)?;
        if events.is_empty() && self.count > 0 {
            return Err(ErrorCode::DataCorrupt);
        }
        if !self.is_ascending {
            events.reverse();
        }
        Ok(KeyLogPage { last: self.end.last, created: self.end.created, events, undelivered: Vec::new() })
    }

    /// Returns the plan that reads the one key event `number`.
    ///
    /// # Errors
    /// [`ErrorCode::UnknownConversation`] if the key log that ends with `end` has no such key event.
    pub fn of_one(end: KeyLogEnd, number: KeyEventNumber) -> Result<Self, ErrorCode> {
        let exists = (1..=end.last.0).contains(&number.0);
        exists
            .then_some(Self { end, first: number, is_ascending: true, count: 1 })
            .ok_or(ErrorCode::UnknownConversation)
    }
}

impl ByteRange {
    /// Returns the part of the requested range that `event` has.
    #[must_use]
    pub fn new(conversation: ConversationId, event: KeyEvent, request: &ReadKeyEvent) -> Self {
        let (from, length) = (request.from as usize, event.length as usize);
        let bytes = from.min(length)..from.saturating_add(request.length.into()).min(length);
        Self { conversation, event, bytes }
    }

    /// Returns the indexes of the pieces that contain bytes of the range.
    fn pieces(&self) -> Range<usize> {
        let [start, end] =
            [self.bytes.start, self.bytes.end].map(|at| at.saturating_sub(KEY_EVENT_HEAD_BYTES_MAX));
        if start == end { 0..0 } else { start / KEY_EVENT_PIECE_BYTES..end.div_ceil(KEY_EVENT_PIECE_BYTES) }
    }

    fn key(&self, piece: usize) -> Bytes {
        let index = u16::try_from(piece).unwrap_or(u16::MAX);
        rows::key_event_piece_key(self.conversation, self.event.number, &self.event.hash, index)
    }

    /// Returns the keys and the number of the rows to read. `None` if the head has the whole range.
    #[must_use]
    pub fn rows(&self) -> Option<(Range<Bytes>, usize)> {
        let pieces = self.pieces();
        (!pieces.is_empty()).then(|| (self.key(pieces.start)..self.key(pieces.end), pieces.len()))
    }

    /// Returns the bytes of the range. `found` has the rows that [`Self::rows`] names, ascending.
    ///
    /// # Errors
    /// [`ErrorCode::DataCorrupt`] if a row is missing or too short.
    pub fn bytes(&self, found: &[Row]) -> Result<Bytes, ErrorCode> {
        let pieces = self.pieces();
        if !found.iter().map(|(key, _)| key.clone()).eq(pieces.clone().map(|piece| self.key(piece))) {
            return Err(ErrorCode::DataCorrupt);
        }
        let places = pieces.map(|piece| KEY_EVENT_HEAD_BYTES_MAX + piece * KEY_EVENT_PIECE_BYTES);
        let stored = places.zip(found.iter().map(|(_, value)| value));
        let mut bytes = Vec::with_capacity(self.bytes.len());
        for (place, stored) in std::iter::once((0, &self.event.head)).chain(stored) {
            let [start, end] =
                [self.bytes.start, self.bytes.end].map(|at| at.saturating_sub(place).min(stored.len()));
            bytes.extend_from_slice(stored.get(start..end).unwrap_or_default());
        }
        if bytes.len() == self.bytes.len() { Ok(bytes.into()) } else { Err(ErrorCode::DataCorrupt) }
    }
}
