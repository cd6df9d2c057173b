//! Kinds of inbox entries, and their encoding: as frames of their own, and as items of a Batch.
//!
//! Layouts: messages and OwnSent in [`crate::read_inbox`], receipts in [`crate::read_receipts`], the state of a
//! conversation in [`crate::set_flags`], settings in [`crate::settings`], key notices in [`crate::keys::key_log`].

use bytes::Bytes;
use iris_types::{
    Body, BodyKind, ConversationTitle, DeviceId, InboxEntry, InboxItem, InboxMessage, Offset, QueuedOutcome,
    QueuedResult, Stub,
};

use crate::Capabilities;
use crate::attributes::{attributes_len, finish_body, put_attributes};
use crate::frame::{opcode, put_frame};
use crate::keys::key_log::{notice_len, put_notice, read_notice};
use crate::queued::{QueuedRefused, QueuedSent, put_result, result_len};
use crate::read_inbox::{OWN_BYTES, OwnSent, message_len, put_message, put_own, read_message};
use crate::read_receipts::{
    GROUP_RECEIPT_BYTES, put_group_receipt, put_receipt, read_group_receipt, read_receipt, receipt_len,
};
use crate::set_flags::{put_mute_end, put_state, read_mute_end, read_state, state_len};
use crate::settings::{SETTINGS_ENTRY_BYTES, put_settings_entry, read_settings};
use crate::wire::{DecodeError, Reader, put_u64};

/// A kind of inbox entry. On the wire, the kind is given by the opcode if the entry is a frame of its own, and by a
/// leading byte if it is an item of a Batch frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EntryKind {
    Delivery,
    OwnSent,
    GroupDelivery,
    Receipt,
    GroupReceipt,
    ConversationState,
    Settings,
    KeyNotice,
    QueuedSent,
    QueuedRefused,
}

impl EntryKind {
    /// Returns the kind of entry in frames with this opcode. `None` if such frames contain no entry.
    pub(crate) const fn of_opcode(opcode: u8) -> Option<Self> {
        Some(match opcode {
            opcode::DELIVERY => Self::Delivery,
            opcode::OWN_SENT => Self::OwnSent,
            opcode::GROUP_DELIVERY => Self::GroupDelivery,
            opcode::RECEIPT => Self::Receipt,
            opcode::GROUP_RECEIPT => Self::GroupReceipt,
            opcode::CONVERSATION_STATE => Self::ConversationState,
            opcode::SETTINGS_ENTRY => Self::Settings,
            opcode::KEY_NOTICE => Self::KeyNotice,
            opcode::QUEUED_SENT => Self::QueuedSent,
            opcode::QUEUED_REFUSED => Self::QueuedRefused,
            _ => return None,
        })
    }

    pub(crate) const fn opcode(self) -> u8 {
        match self {
            Self::Delivery => opcode::DELIVERY,
            Self::OwnSent => opcode::OWN_SENT,
            Self::GroupDelivery => opcode::GROUP_DELIVERY,
            Self::Receipt => opcode::RECEIPT,
            Self::GroupReceipt => opcode::GROUP_RECEIPT,
            Self::ConversationState => opcode::CONVERSATION_STATE,
            Self::Settings => opcode::SETTINGS_ENTRY,
            Self::KeyNotice => opcode::KEY_NOTICE,
            Self::QueuedSent => opcode::QUEUED_SENT,
            Self::QueuedRefused => opcode::QUEUED_REFUSED,
        }
    }

    /// Returns the byte that identifies this kind of entry in a Batch frame. No kind has the value 3, which identifies
    /// the answer Sent.
    pub(crate) const fn number(self) -> u8 {
        match self {
            Self::Delivery => 1,
            Self::OwnSent => 2,
            Self::GroupDelivery => 16,
            Self::Receipt => 17,
            Self::GroupReceipt => 18,
            Self::ConversationState => 19,
            Self::Settings => 20,
            Self::KeyNotice => 21,
            Self::QueuedSent => 23,
            Self::QueuedRefused => 24,
        }
    }

    pub(crate) const fn of_number(number: u8) -> Option<Self> {
        Some(match number {
            1 => Self::Delivery,
            2 => Self::OwnSent,
            16 => Self::GroupDelivery,
            17 => Self::Receipt,
            18 => Self::GroupReceipt,
            19 => Self::ConversationState,
            20 => Self::Settings,
            21 => Self::KeyNotice,
            23 => Self::QueuedSent,
            24 => Self::QueuedRefused,
            _ => return None,
        })
    }

    fn of_item(item: &InboxItem) -> Self {
        match item {
            InboxItem::Message(InboxMessage { with: ConversationTitle::User(_), .. }) => Self::Delivery,
            InboxItem::Message(InboxMessage { with: ConversationTitle::Group(_), .. }) => Self::GroupDelivery,
            InboxItem::Receipt(_) => Self::Receipt,
            InboxItem::GroupReceipt(_) => Self::GroupReceipt,
            InboxItem::State(_) => Self::ConversationState,
            InboxItem::Settings(..) => Self::Settings,
            InboxItem::Keys(_) => Self::KeyNotice,
            InboxItem::Queued(QueuedResult { outcome: QueuedOutcome::Sent { .. }, .. }) => Self::QueuedSent,
            InboxItem::Queued(_) => Self::QueuedRefused,
        }
    }
}

/// An inbox entry as a client receives it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Entry {
    /// An entry with all of its content. Only [`iris_types::InboxMessage::origin`] is missing, which is not
    /// transmitted.
    Whole(InboxEntry),
    /// An entry for a message that this device has sent. The body is missing, because the device has it.
    OwnSent(OwnSent),
    /// An entry that says that a queued message is committed.
    QueuedSent(QueuedSent),
    /// An entry that says that a queued message was refused.
    QueuedRefused(QueuedRefused),
    /// An entry of a kind that only newer software knows. The client can read its offset, and so can still acknowledge
    /// it.
    Unknown(UnknownEntry),
}

/// An inbox entry of a kind that only newer software knows. Its offset is decoded so that it can be acknowledged, and
/// the rest is kept as raw bytes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnknownEntry {
    pub form: UnknownEntryForm,
    pub offset: Offset,
    pub rest: Bytes,
}

/// The way in which an inbox entry of an unknown kind arrived: as a frame of its own, or inside a Batch frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UnknownEntryForm {
    /// A frame with this opcode, one of [`opcode::LATER_ENTRIES`].
    Frame(u8),
    /// An item of a Batch frame. The value is the item's first byte, which identifies its kind.
    Item(u8),
}

impl Entry {
    #[must_use]
    pub const fn offset(&self) -> Offset {
        match self {
            Self::Whole(entry) => entry.offset,
            Self::OwnSent(own) => own.offset,
            Self::QueuedSent(sent) => sent.offset,
            Self::QueuedRefused(refused) => refused.offset,
            Self::Unknown(later) => later.offset,
        }
    }

    /// Decodes the frame of an entry. Returns `None` if frames with this opcode contain no entry.
    pub(crate) fn decode(opcode: u8, payload: &[u8]) -> Option<Result<Self, DecodeError>> {
        let reader = Reader::new(payload);
        match EntryKind::of_opcode(opcode) {
            Some(kind) => Some(Self::whole(kind, reader)),
            None if opcode::LATER_ENTRIES.contains(&opcode) => {
                Some(UnknownEntry::read(UnknownEntryForm::Frame(opcode), reader).map(Self::Unknown))
            }
            None => None,
        }
    }

    /// Reads an inbox entry of the given `kind` that fills all of `reader`, with its tagged fields.
    pub(crate) fn whole(kind: EntryKind, mut reader: Reader<'_>) -> Result<Self, DecodeError> {
        let mut entry = Self::read(kind, &mut reader)?;
        match &mut entry {
            Self::Whole(InboxEntry { item: InboxItem::Message(message), .. }) => {
                finish_body(reader, &mut message.body)?;
            }
            Self::Whole(InboxEntry { item: InboxItem::State(state), .. }) => {
                state.flags = read_mute_end(reader)?.map_or(state.flags, |end| state.flags.muted_until(end));
            }
            Self::OwnSent(own) => own.read_tagged_fields(reader)?,
            _ => reader.finish()?,
        }
        Ok(entry)
    }

    /// Reads the fields of an inbox entry of the given `kind`, and leaves any bytes after them in `reader`.
    pub(crate) fn read(kind: EntryKind, reader: &mut Reader<'_>) -> Result<Self, DecodeError> {
        if kind == EntryKind::OwnSent {
            return OwnSent::read(reader).map(Self::OwnSent);
        }
        let offset = reader.offset()?;
        let item = match kind {
            EntryKind::Delivery | EntryKind::OwnSent => InboxItem::Message(read_message(reader, false)?),
            EntryKind::GroupDelivery => InboxItem::Message(read_message(reader, true)?),
            EntryKind::Receipt => InboxItem::Receipt(read_receipt(reader)?),
            EntryKind::GroupReceipt => InboxItem::GroupReceipt(read_group_receipt(reader)?),
            EntryKind::ConversationState => InboxItem::State(read_state(reader)?),
            EntryKind::Settings => InboxItem::Settings(read_settings(reader)?, reader.timestamp()?),
            EntryKind::KeyNotice => InboxItem::Keys(read_notice(reader)?),
            EntryKind::QueuedSent => return QueuedSent::read(offset, reader).map(Self::QueuedSent),
            EntryKind::QueuedRefused => return QueuedRefused::read(offset, reader).map(Self::QueuedRefused),
        };
        Ok(Self::Whole(InboxEntry { offset, item }))
    }

    pub(crate) fn encode(&self, out: &mut Vec<u8>) {
        match self {
            Self::Whole(entry) => EntryEncoder::Whole(entry).encode(out),
            Self::OwnSent(own) => EntryEncoder::Own(*own).encode(out),
            Self::QueuedSent(sent) => put_frame(out, opcode::QUEUED_SENT, |out| sent.put(out)),
            Self::QueuedRefused(refused) => put_frame(out, opcode::QUEUED_REFUSED, |out| refused.put(out)),
            Self::Unknown(later) => later.encode(out),
        }
    }

    /// Appends the entry as an item of a Batch.
    pub(crate) fn put_item(&self, out: &mut Vec<u8>) {
        match self {
            Self::Whole(entry) => EntryEncoder::Whole(entry).put_item(out),
            Self::OwnSent(own) => EntryEncoder::Own(*own).put_item(out),
            Self::QueuedSent(sent) => put_item(out, EntryKind::QueuedSent.number(), |out| sent.put(out)),
            Self::QueuedRefused(refused) => {
                put_item(out, EntryKind::QueuedRefused.number(), |out| refused.put(out))
            }
            Self::Unknown(later) => later.encode(out),
        }
    }
}

impl UnknownEntry {
    pub(crate) fn read(form: UnknownEntryForm, mut reader: Reader<'_>) -> Result<Self, DecodeError> {
        let offset = reader.offset()?;
        Ok(Self { form, offset, rest: Bytes::copy_from_slice(reader.take_rest()) })
    }

    /// Appends the entry to `out` as it was received: as a frame of its own, or as an item of a Batch frame.
    pub(crate) fn encode(&self, out: &mut Vec<u8>) {
        match self.form {
            UnknownEntryForm::Frame(opcode) => put_frame(out, opcode, |out| self.put(out)),
            UnknownEntryForm::Item(kind) => put_item(out, kind, |out| self.put(out)),
        }
    }

    fn put(&self, out: &mut Vec<u8>) {
        put_u64(out, self.offset.0);
        out.extend_from_slice(&self.rest);
    }
}

/// Encoder of an inbox entry for one receiving device. It writes the entry as a frame, or as an item of a Batch frame.
#[derive(Clone, Copy)]
pub(crate) enum EntryEncoder<'a> {
    Whole(&'a InboxEntry),
    Own(OwnSent),
}

impl<'a> EntryEncoder<'a> {
    /// Returns the encoder for sending `entry` to `device`. If the entry is a message from that same device, its body
    /// is left out. A change of a group always keeps its body, because the server wrote that body.
    pub(crate) fn of(entry: &'a InboxEntry, device: Option<&DeviceId>, capabilities: Capabilities) -> Self {
        match &entry.item {
            InboxItem::Message(message)
                if message.origin.is_some()
                    && message.origin.as_ref() == device
                    && (message.body.kind() != BodyKind::CHANGE || message.body.as_stub().is_some()) =>
            {
                Self::Own(OwnSent {
                    offset: entry.offset,
                    conversation: message.conversation,
                    seq: message.seq,
                    id: message.id,
                    sent_at: message.sent_at,
                    expires_at: message.body.attributes().expires_at,
                    mentions_all: message.body.attributes().mentions_all,
                    body_hash: capabilities
                        .contains(Capabilities::FORMAT_3)
                        .then(|| hash_of_encrypted(&message.body))
                        .flatten(),
                })
            }
            _ => Self::Whole(entry),
        }
    }

    /// Returns `true` if the entry has tagged fields, and so needs a frame of its own.
    pub(crate) fn has_tagged_fields(&self) -> bool {
        match self {
            Self::Own(own) => own.expires_at.is_some() || own.body_hash.is_some() || own.mentions_all,
            Self::Whole(InboxEntry { item: InboxItem::Message(message), .. }) => {
                message.body.has_attributes()
            }
            Self::Whole(InboxEntry { item: InboxItem::State(state), .. }) => state.flags.mute_end().is_some(),
            Self::Whole(_) => false,
        }
    }

    /// Returns `true` if the device would get the stub of a removed message.
    pub(crate) fn is_stub(&self) -> bool {
        match self {
            Self::Whole(InboxEntry { item: InboxItem::Message(message), .. }) => {
                message.body.as_stub().is_some()
            }
            _ => false,
        }
    }

    fn kind(&self) -> EntryKind {
        match self {
            Self::Whole(entry) => EntryKind::of_item(&entry.item),
            Self::Own(_) => EntryKind::OwnSent,
        }
    }

    /// Returns the encoded size of the entry in bytes, without the header of a frame or of a Batch item.
    pub(crate) fn len(&self) -> usize {
        match self {
            Self::Own(OwnSent { expires_at: None, body_hash: None, mentions_all: false, .. }) => OWN_BYTES,
            Self::Own(own) => OWN_BYTES + own.tagged_fields().len(),
            Self::Whole(entry) => match &entry.item {
                InboxItem::Message(message) => message_len(message) + attributes_len(&message.body),
                InboxItem::Receipt(receipt) => receipt_len(receipt),
                InboxItem::GroupReceipt(_) => GROUP_RECEIPT_BYTES,
                InboxItem::State(state) => state_len(state),
                InboxItem::Settings(..) => SETTINGS_ENTRY_BYTES,
                InboxItem::Keys(notice) => notice_len(notice),
                InboxItem::Queued(result) => result_len(result),
            },
        }
    }

    /// Returns the number of bytes of the entry as an item of a Batch.
    pub(crate) fn item_len(&self) -> usize {
        let head = if has_length(self.kind().number()) { 3 } else { 1 };
        head + self.len()
    }

    /// Appends the entry as a frame.
    pub(crate) fn encode(&self, out: &mut Vec<u8>) {
        put_frame(out, self.kind().opcode(), |out| {
            self.put(out);
            self.put_tagged_fields(out);
        });
    }

    /// Appends the entry as an item of a Batch. An item without a length cannot have tagged fields.
    pub(crate) fn put_item(&self, out: &mut Vec<u8>) {
        let number = self.kind().number();
        put_item(out, number, |out| {
            self.put(out);
            if has_length(number) {
                self.put_tagged_fields(out);
            }
        });
    }

    fn put_tagged_fields(&self, out: &mut Vec<u8>) {
        match self {
            Self::Own(own) => out.extend(own.tagged_fields()),
            Self::Whole(InboxEntry { item: InboxItem::Message(message), .. }) => {
                put_attributes(out, &message.body)
            }
            Self::Whole(InboxEntry { item: InboxItem::State(state), .. }) => put_mute_end(out, state.flags),
            Self::Whole(_) => {}
        }
    }

    fn put(&self, out: &mut Vec<u8>) {
        match self {
            Self::Own(own) => put_own(out, own),
            Self::Whole(InboxEntry { offset, item }) => match item {
                InboxItem::Message(message) => put_message(out, *offset, message),
                InboxItem::Receipt(receipt) => put_receipt(out, *offset, receipt),
                InboxItem::GroupReceipt(receipt) => put_group_receipt(out, *offset, receipt),
                InboxItem::State(state) => put_state(out, *offset, state),
                InboxItem::Settings(settings, at) => put_settings_entry(out, *offset, *settings, *at),
                InboxItem::Keys(notice) => put_notice(out, *offset, notice),
                InboxItem::Queued(result) => put_result(out, *offset, result),
            },
        }
    }
}

/// Returns `true` if a Batch item that begins with the kind byte `number` has a length field. The field lets clients
/// skip kinds that they do not know.
pub(crate) const fn has_length(number: u8) -> bool {
    number >= 16
}

/// Appends an item of a Batch: the number of its kind, its length if [`has_length`] says so, and the fields that
/// `write` appends.
fn put_item(out: &mut Vec<u8>, number: u8, write: impl FnOnce(&mut Vec<u8>)) {
    out.push(number);
    if !has_length(number) {
        return write(out);
    }
    let start = out.len();
    out.extend_from_slice(&[0, 0]);
    write(out);
    let length = u16::try_from(out.len() - start - 2).unwrap_or(u16::MAX).to_be_bytes();
    if let Some(field) = out.get_mut(start..start + 2) {
        field.copy_from_slice(&length);
    }
}

/// Returns [`OwnSent::body_hash`] for an encrypted body or its stub, and `None` for any other body.
fn hash_of_encrypted(body: &Body) -> Option<[u8; 8]> {
    let kind = body.as_stub().map_or(body.kind(), |stub| stub.kind);
    if kind == BodyKind::ENCRYPTED { Stub::of(body).hash.first_chunk().copied() } else { None }
}
