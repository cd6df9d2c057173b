//! Encodes events as the bytes of a chunk.

use std::ops::Range;

use bytes::{BufMut, Bytes};
use iris_types::{
    Body, ConversationId, ConversationTitle, DeviceId, Epoch, InboxItem, MessageId, Position, Seq, Timestamp,
    UserId, VnodeId,
};

use super::{Authorship, BorrowedEntry, Committable, Event, GroupEntriesEvent, MessageEvent, kind};
use crate::account::Field as _;
use crate::codec::{put_body, put_name, put_sent_at, put_sized, put_varint};
use crate::conversation::Side;
use crate::entry_body::{EntryBody, StoredMessage};
use crate::{item, rows};

/// Flag in the first byte of an `ENTRY_OF_MESSAGE` event. It says that the inbox entry has a reference to the message's
/// body instead of a copy. The rest of that byte is the [`Side`] of the inbox's owner.
pub(super) const REFERS: u8 = 2;
/// Flag in the same byte for [`super::EntryEvent::omits_body`]. It is never combined with [`REFERS`].
pub(super) const OMITS_BODY: u8 = 4;
/// Tag of [`MessageEvent::id_key`].
pub(super) const ID_KEY: u64 = 1;
/// Version of the layout of chunks.
pub(super) const VERSION: u8 = 2;
/// Message bodies of at least this many bytes are written only once in a chunk: the forwards that follow the message
/// leave them out.
const SHARED_BYTES_MIN: usize = 64; // layout

/// Number of items by which [`ChunkWriter::numbers`] grows when a vnode id does not fit. One step is enough for all
/// vnodes of most servers.
const NUMBERS_STEP: usize = 256; // layout

/// Encodes events, and collects them as the bytes of a chunk.
#[derive(Debug)]
pub struct ChunkWriter {
    bytes: Vec<u8>,
    /// Vnodes with events in this chunk, with their epochs. To save space, an event names its vnode by its place in
    /// this list, counted from 1.
    vnodes: Vec<(VnodeId, Epoch)>,
    /// For each vnode id, the number of the vnode in `vnodes`, or 0 if the chunk has no event of that vnode.
    numbers: Vec<u16>,
    message: Option<LastMessage>,
}

/// The message event that was written last in the chunk. Later events about the same message leave out the fields that
/// it contains. The users' names are kept as byte ranges of the chunk instead of copies.
#[derive(Debug)]
struct LastMessage {
    conversation: ConversationId,
    seq: Seq,
    id: MessageId,
    sent_at: Timestamp,
    body: Body,
    author: Range<usize>,
    /// Byte range of the recipient's name in the chunk, and the author's [`Side`], for a direct message. `None` for a
    /// group message.
    other: Option<(Range<usize>, Side)>,
}

impl Default for ChunkWriter {
    fn default() -> Self {
        Self::with_capacity(0)
    }
}

impl ChunkWriter {
    /// Returns a writer for a new chunk, with a buffer of `bytes` bytes.
    #[must_use]
    pub fn with_capacity(bytes: usize) -> Self {
        let mut bytes = Vec::with_capacity(bytes);
        bytes.put_u8(VERSION);
        Self { bytes, vnodes: Vec::new(), numbers: Vec::new(), message: None }
    }

    /// Returns a writer for the next chunk, with a buffer of `bytes` bytes. It takes over the lists of vnodes, so nothing
    /// may be pushed to this writer afterwards.
    #[must_use]
    pub fn successor(&mut self, bytes: usize) -> Self {
        let mut vnodes = std::mem::take(&mut self.vnodes);
        let mut numbers = std::mem::take(&mut self.numbers);
        for (vnode, _) in vnodes.drain(..) {
            if let Some(number) = numbers.get_mut(usize::from(vnode.0)) {
                *number = 0;
            }
        }
        Self { vnodes, numbers, ..Self::with_capacity(bytes) }
    }

    #[inline]
    pub fn push(&mut self, vnode: VnodeId, epoch: Epoch, event: &impl Committable) {
        self.put_vnode(vnode, epoch);
        let start = self.bytes.len();
        // Kind, and the length if it has one byte.
        self.bytes.put_slice(&[0, 0]);
        let kind = event.put_fields(self);
        let length = self.bytes.len() - start - 2;
        if let Some(head) = self.bytes.get_mut(start..start + 2) {
            head.copy_from_slice(&[kind, length as u8]);
        }
        if length >= 0x80 {
            self.put_long_length(start + 1, length);
        }
    }

    /// Writes the length of an event at `at`, where one byte is free for it. The length needs more, so the fields of the
    /// event are moved.
    fn put_long_length(&mut self, at: usize, length: usize) {
        let end = self.bytes.len();
        let more = (usize::BITS - length.leading_zeros()).saturating_sub(1) as usize / 7;
        self.bytes.resize(end + more, 0);
        self.bytes.copy_within(at + 1..end, at + 1 + more);
        if let Some(message) = self.message.as_mut().filter(|message| message.author.start > at) {
            message.move_names(more);
        }
        if let Some(mut field) = self.bytes.get_mut(at..=at + more) {
            put_varint(&mut field, length as u64);
        }
    }

    /// Returns the size of the chunk in bytes, including its version byte.
    #[must_use]
    pub fn len(&self) -> usize {
        self.bytes.len()
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.bytes.len() <= 1
    }

    #[must_use]
    pub fn finish(self) -> Bytes {
        Bytes::from(self.bytes)
    }

    #[inline]
    fn put_vnode(&mut self, vnode: VnodeId, epoch: Epoch) {
        let known = self.numbers.get(usize::from(vnode.0)).copied().unwrap_or(0);
        let is_same = |number: u16| self.vnodes.get(usize::from(number) - 1) == Some(&(vnode, epoch));
        if known > 0 && is_same(known) {
            return put_varint(&mut self.bytes, known.into());
        }
        self.put_new_vnode(vnode, epoch);
    }

    fn put_new_vnode(&mut self, vnode: VnodeId, epoch: Epoch) {
        let place = usize::from(vnode.0);
        if place >= self.numbers.len() {
            self.numbers.resize((place + 1).next_multiple_of(NUMBERS_STEP), 0);
        }
        self.vnodes.push((vnode, epoch));
        if let Some(number) = self.numbers.get_mut(place) {
            *number = u16::try_from(self.vnodes.len()).unwrap_or(0);
        }
        self.bytes.put_u8(0);
        self.bytes.put_u16(vnode.0);
        put_varint(&mut self.bytes, epoch.0);
    }

    /// Writes the fields of an event and returns its kind.
    pub(super) fn put_fields(&mut self, event: &Event) -> u8 {
        let bytes = &mut self.bytes;
        match event {
            Event::Message(event) => self.put_message(event),
            Event::Entry(event) => self.put_entry(&event.borrowed()),
            Event::GroupEntries(event) => self.put_group_entries(event),
            Event::Cell(event) => event.put(bytes),
            Event::KeyLog(event) => event.put(bytes),
            Event::Forward { destination, position, confirmed, forward } => {
                self.put_forward(*destination, (*position, *confirmed), forward)
            }
            Event::UserConversation { user, conversation, row } => {
                self.put_user_conversation(user, *conversation, |bytes| bytes.put_slice(row))
            }
            Event::Stream { destination, last, confirmed } => {
                put_stream(bytes, *destination, *last, *confirmed);
                kind::STREAM
            }
            Event::Devices { user, devices } => put_named(bytes, user, devices, kind::DEVICES),
            Event::Cursors { user, cursors } => put_named(bytes, user, cursors, kind::CURSORS),
            Event::RevokedDevices { user, revoked } => put_named(bytes, user, revoked, kind::REVOKED_DEVICES),
            Event::Account { user, account } => put_named(bytes, user, account, kind::ACCOUNT),
            Event::UserKeys { user, keys } => put_named(bytes, user, keys, kind::USER_KEYS),
            Event::File(event) => event.put(bytes),
            Event::KeyRow { key, value } => put_key_row(bytes, key, value),
            Event::Listed { user, name } => put_named(bytes, user, name, kind::LISTED),
            Event::Audited { id, entry } => put_with_id(bytes, id.0.to_be_bytes(), entry, kind::AUDITED),
            Event::Setting(setting) => {
                setting.put(bytes);
                kind::SETTING
            }
            Event::Settings { user, settings } => put_named(bytes, user, settings, kind::SETTINGS),
            Event::Group { group, info } => put_with_id(bytes, group.0, info, kind::GROUP),
            Event::DirectMembers { conversation, members } => {
                put_with_id(bytes, conversation.0, members, kind::DIRECT_MEMBERS)
            }
            Event::Member { group, user, member } => {
                bytes.put_slice(&group.0);
                put_named(bytes, user, member, kind::MEMBER)
            }
            Event::LastSent { group, user, sent } => {
                bytes.put_slice(&group.0);
                put_named(bytes, user, &rows::last_sent_value(*sent), kind::LAST_SENT)
            }
            Event::ForwardApplied { source, position } => {
                bytes.put_u16(source.0);
                put_varint(bytes, position.0);
                kind::FORWARD_APPLIED
            }
            Event::Parked(event) => {
                event.put(bytes);
                kind::PARKED
            }
            Event::Unparked(event) => {
                event.put(bytes);
                kind::UNPARKED
            }
            Event::Skipped(event) => {
                event.put(bytes);
                kind::SKIPPED
            }
            Event::Purge { row, is_done } => {
                bytes.put_u8(u8::from(*is_done));
                row.put(bytes);
                kind::PURGE
            }
        }
    }

    pub(super) fn put_message(&mut self, event: &MessageEvent) -> u8 {
        let bytes = &mut self.bytes;
        bytes.put_slice(&event.conversation.0);
        let (kind, author, other) = match &event.authorship {
            Authorship::Direct { lower, higher, side } => {
                let (lower, higher) = (put_name_at(bytes, lower), put_name_at(bytes, higher));
                bytes.put_u8(side.number());
                let (author, other) = if *side == Side::Lower { (lower, higher) } else { (higher, lower) };
                (kind::DIRECT_MESSAGE, author, Some((other, *side)))
            }
            Authorship::Group { author } => (kind::GROUP_MESSAGE, put_name_at(bytes, author), None),
        };
        put_varint(bytes, event.seq.0);
        bytes.put_slice(&event.id.to_bytes());
        put_sent_at(bytes, event.id, event.sent_at);
        put_body(bytes, &event.body);
        event.id_key.put(bytes, ID_KEY);
        let MessageEvent { conversation, seq, id, sent_at, ref body, .. } = *event;
        self.message =
            Some(LastMessage { conversation, seq, id, sent_at, body: body.clone(), author, other });
        kind
    }

    pub(super) fn put_entry(&mut self, event: &BorrowedEntry<'_>) -> u8 {
        if let InboxItem::Message(message) = event.item
            && let Some(side) = self.side_of(event, message)
        {
            let flag = match message.body {
                EntryBody::Reference(_) => REFERS,
                EntryBody::Copy(_) if event.omits_body => OMITS_BODY,
                EntryBody::Copy(_) => 0,
            };
            self.bytes.put_u8(side.number() + flag);
            put_varint(&mut self.bytes, event.offset.0);
            put_source(&mut self.bytes, event.from);
            put_name(&mut self.bytes, message.origin.as_ref().map_or(&[], DeviceId::as_bytes));
            return kind::ENTRY_OF_MESSAGE;
        }
        put_name(&mut self.bytes, event.user.as_bytes());
        put_varint(&mut self.bytes, event.offset.0);
        put_source(&mut self.bytes, event.from);
        item::put(&mut self.bytes, event.item);
        kind::ENTRY
    }

    /// Returns the [`Side`] of the inbox's owner if the entry is for the last message in the chunk, and that is a
    /// direct message. The entry can then be encoded without repeating the message. Otherwise returns `None`.
    fn side_of(&self, event: &BorrowedEntry<'_>, message: &StoredMessage) -> Option<Side> {
        let last = self.message.as_ref().filter(|last| last.is(message))?;
        let (other, side) = last.other.as_ref()?;
        let ConversationTitle::User(with) = &message.with else { return None };
        let name = |range: &Range<usize>| self.bytes.get(range.clone());
        let (author, other) = (name(&last.author)?, name(other)?);
        let is_own = message.origin.is_some();
        let (user, peer, side) = if is_own { (author, other, *side) } else { (other, author, side.other()) };
        (user == event.user.as_bytes() && peer == with.as_bytes() && author == message.from.as_bytes())
            .then_some(side)
    }

    fn put_group_entries(&mut self, event: &GroupEntriesEvent) -> u8 {
        let message = &event.message;
        let title = match &message.with {
            ConversationTitle::Group(title) if message.origin.is_none() => Some(title),
            _ => None,
        };
        let last = self.message.as_ref().filter(|last| last.other.is_none() && last.is(message));
        let is_author = |last: &LastMessage| {
            self.bytes.get(last.author.clone()).is_some_and(|author| author == message.from.as_bytes())
        };
        let title = title.filter(|_| last.is_some_and(is_author));
        let bytes = &mut self.bytes;
        if let Some(title) = title {
            bytes.put_u8(matches!(message.body, EntryBody::Reference(_)).into());
            put_name(bytes, title.as_bytes());
        }
        put_source(bytes, event.from);
        put_varint(bytes, event.entries.len() as u64);
        for entry in &event.entries {
            put_varint(bytes, entry.offset.0);
            entry.recipient.put(bytes);
        }
        if title.is_some() {
            return kind::GROUP_ENTRIES_OF_MESSAGE;
        }
        item::put_message(bytes, message, message.origin.as_ref());
        kind::GROUP_ENTRIES
    }

    /// Writes the event of a user conversation, whose row `put_row` appends, and returns its kind.
    pub(super) fn put_user_conversation(
        &mut self,
        user: &UserId,
        conversation: ConversationId,
        put_row: impl FnOnce(&mut Vec<u8>),
    ) -> u8 {
        let last = self.message.as_ref().filter(|last| last.conversation == conversation);
        let author = last.and_then(|last| self.bytes.get(last.author.clone()));
        if author.is_some_and(|author| author == user.as_bytes()) {
            put_row(&mut self.bytes);
            return kind::CONVERSATION_OF_AUTHOR;
        }
        put_name(&mut self.bytes, user.as_bytes());
        self.bytes.put_slice(&conversation.0);
        put_row(&mut self.bytes);
        kind::USER_CONVERSATION
    }

    /// Writes a forward's event and returns its kind. If the forward ends with the body of the chunk's last message, a
    /// long body is left out. This avoids one copy of a group message for each vnode with members.
    fn put_forward(
        &mut self,
        destination: VnodeId,
        (position, confirmed): (Position, Position),
        forward: &[u8],
    ) -> u8 {
        put_stream(&mut self.bytes, destination, position, confirmed);
        let body = self.message.as_ref().map_or(&[][..], |message| message.body.bytes());
        match forward.strip_suffix(body) {
            Some(rest) if body.len() >= SHARED_BYTES_MIN => {
                self.bytes.put_slice(rest);
                kind::FORWARD_OF_BODY
            }
            _ => {
                self.bytes.put_slice(forward);
                kind::FORWARD
            }
        }
    }
}

impl LastMessage {
    /// Shifts the byte ranges of the users' names, after the event was moved `by` bytes towards the end of the chunk.
    fn move_names(&mut self, by: usize) {
        let names = [Some(&mut self.author), self.other.as_mut().map(|(name, _)| name)];
        for name in names.into_iter().flatten() {
            *name = name.start + by..name.end + by;
        }
    }

    /// Returns `true` if `message`, which an inbox entry contains, is this message.
    fn is(&self, message: &StoredMessage) -> bool {
        (self.conversation, self.seq, self.id, self.sent_at)
            == (message.conversation, message.seq, message.id, message.sent_at)
            && message.body.is_of(&self.body)
    }
}

/// Writes a user's name, and returns the range of its bytes in `bytes`.
fn put_name_at(bytes: &mut Vec<u8>, name: &UserId) -> Range<usize> {
    put_name(bytes, name.as_bytes());
    bytes.len() - name.as_bytes().len()..bytes.len()
}

fn put_named(bytes: &mut Vec<u8>, user: &UserId, row: &[u8], kind: u8) -> u8 {
    put_name(bytes, user.as_bytes());
    bytes.put_slice(row);
    kind
}

fn put_key_row(bytes: &mut Vec<u8>, key: &[u8], value: &[u8]) -> u8 {
    put_sized(bytes, key);
    bytes.put_slice(value);
    kind::KEY_ROW
}

fn put_with_id(bytes: &mut Vec<u8>, id: [u8; 16], row: &[u8], kind: u8) -> u8 {
    bytes.put_slice(&id);
    bytes.put_slice(row);
    kind
}

fn put_source(bytes: &mut Vec<u8>, from: Option<(VnodeId, Position)>) {
    bytes.put_u8(from.is_some().into());
    if let Some((source, position)) = from {
        bytes.put_u16(source.0);
        put_varint(bytes, position.0);
    }
}

fn put_stream(bytes: &mut Vec<u8>, destination: VnodeId, last: Position, confirmed: Position) {
    bytes.put_u16(destination.0);
    put_varint(bytes, last.0);
    put_varint(bytes, confirmed.0);
}
