//! Decodes the events of a chunk.

use bytes::Bytes;
use iris_types::{Body, ConversationTitle, Epoch, InboxItem, Position, VnodeId};

use super::writer::{ID_KEY, OMITS_BODY, REFERS, VERSION};
use super::{
    Authorship, CellEvent, EntryEvent, Event, GroupEntriesEvent, GroupEntry, KeyLogEvent, MessageEvent,
    ParkedEvent, SkippedEvent, UnparkedEvent, kind,
};
use crate::account::Field;
use crate::codec::{Malformed, Reader};
use crate::conversation::Side;
use crate::entry_body::{BodyReference, EntryBody, StoredMessage};
use crate::forward::Recipient;
use crate::message_ids::IdKey;
use crate::{item, rows};

/// Decodes the events of a chunk in their order.
#[derive(Debug)]
pub struct ChunkReader {
    reader: Reader,
    vnodes: Vec<(VnodeId, Epoch)>,
    message: Option<MessageEvent>,
}

impl ChunkReader {
    /// Returns a reader for a chunk.
    ///
    /// # Errors
    /// [`Malformed`] for an unknown version.
    pub fn new(bytes: Bytes) -> Result<Self, Malformed> {
        let mut reader = Reader::new(bytes, "chunk");
        if reader.u8()? == VERSION {
            Ok(Self { reader, vnodes: Vec::new(), message: None })
        } else {
            Err(Malformed("chunk version"))
        }
    }

    /// Returns the next event, with its vnode and that vnode's epoch (without the generation). `None` at the end of the
    /// chunk.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn next_event(&mut self) -> Result<Option<(VnodeId, Epoch, Event)>, Malformed> {
        if self.reader.is_empty() {
            return Ok(None);
        }
        let number = usize::try_from(self.reader.varint()?).map_err(|_| self.reader.malformed())?;
        let place = match number.checked_sub(1) {
            Some(place) => place,
            None => {
                self.vnodes.push((self.reader.vnode()?, self.reader.epoch()?));
                self.vnodes.len() - 1
            }
        };
        let (vnode, epoch) = self.vnodes.get(place).copied().ok_or(Malformed("vnode of an event"))?;
        let kind = self.reader.u8()?;
        let fields = Reader::new(self.reader.sized()?, "event");
        Ok(Some((vnode, epoch, self.event(kind, fields)?)))
    }

    fn event(&mut self, kind: u8, mut fields: Reader) -> Result<Event, Malformed> {
        Ok(match kind {
            kind::DIRECT_MESSAGE | kind::GROUP_MESSAGE => {
                let event = read_message(fields, kind == kind::GROUP_MESSAGE)?;
                self.message = Some(event.clone());
                Event::Message(event)
            }
            kind::ENTRY => {
                let (user, offset, from) = (fields.user()?, fields.offset()?, read_source(&mut fields)?);
                let item = item::decode(fields.rest(), &user)?;
                Event::Entry(EntryEvent { user, offset, from, item, omits_body: false })
            }
            kind::GROUP_ENTRIES => {
                let (from, entries) = (read_source(&mut fields)?, read_entries(&mut fields)?);
                let message = item::decode_group(fields.rest())?;
                Event::GroupEntries(GroupEntriesEvent { from, message, entries })
            }
            kind::FORWARD | kind::FORWARD_OF_BODY => {
                let (destination, position, confirmed) = read_stream(&mut fields)?;
                let own = fields.rest();
                let forward = if kind == kind::FORWARD {
                    own
                } else {
                    Bytes::from([&own[..], &self.message()?.body.bytes()[..]].concat())
                };
                Event::Forward { destination, position, confirmed, forward }
            }
            kind::STREAM => {
                let (destination, last, confirmed) = read_stream(&mut fields)?;
                fields.end()?;
                Event::Stream { destination, last, confirmed }
            }
            kind::ENTRY_OF_MESSAGE => Event::Entry(read_entry(fields, self.message()?)?),
            kind::GROUP_ENTRIES_OF_MESSAGE => {
                Event::GroupEntries(read_group_entries(fields, self.message()?)?)
            }
            kind::CONVERSATION_OF_AUTHOR => {
                let message = self.message()?;
                let (user, conversation) = (message.authorship.user().clone(), message.conversation);
                Event::UserConversation { user, conversation, row: fields.rest() }
            }
            kind => read_row(kind, fields)?,
        })
    }

    fn message(&self) -> Result<&MessageEvent, Malformed> {
        self.message.as_ref().ok_or(Malformed("an event of a message that is not in its chunk"))
    }
}

/// Decodes the `fields` of an event whose kind does not refer to an earlier message in the chunk. Most such events
/// contain the value of one row.
fn read_row(kind: u8, mut fields: Reader) -> Result<Event, Malformed> {
    Ok(match kind {
        kind::DEVICES => Event::Devices { user: fields.user()?, devices: fields.rest() },
        kind::CURSORS => Event::Cursors { user: fields.user()?, cursors: fields.rest() },
        kind::REVOKED_DEVICES => Event::RevokedDevices { user: fields.user()?, revoked: fields.rest() },
        kind::ACCOUNT => Event::Account { user: fields.user()?, account: fields.rest() },
        kind::USER_KEYS => Event::UserKeys { user: fields.user()?, keys: fields.rest() },
        kind::FILE => super::FileEvent::read(fields)?.into(),
        kind::KEY_ROW => Event::KeyRow { key: fields.sized()?, value: fields.rest() },
        kind::LISTED => Event::Listed { user: fields.user()?, name: fields.rest() },
        kind::AUDITED => Event::Audited { id: Field::read(&mut fields)?, entry: fields.rest() },
        kind::SETTING => {
            Event::Setting(Field::read(&mut fields).and_then(|setting| fields.end().map(|()| setting))?)
        }
        kind::SETTINGS => Event::Settings { user: fields.user()?, settings: fields.rest() },
        kind::GROUP => Event::Group { group: fields.conversation()?, info: fields.rest() },
        kind::MEMBER => {
            Event::Member { group: fields.conversation()?, user: fields.user()?, member: fields.rest() }
        }
        kind::USER_CONVERSATION => {
            let (user, conversation) = (fields.user()?, fields.conversation()?);
            Event::UserConversation { user, conversation, row: fields.rest() }
        }
        kind::DIRECT_MEMBERS => {
            Event::DirectMembers { conversation: fields.conversation()?, members: fields.rest() }
        }
        kind::LAST_SENT => {
            let (group, user) = (fields.conversation()?, fields.user()?);
            Event::LastSent { group, user, sent: rows::read_last_sent(fields.rest())? }
        }
        kind::FORWARD_APPLIED => {
            let (source, position) = (fields.vnode()?, fields.position()?);
            fields.end()?;
            Event::ForwardApplied { source, position }
        }
        kind::KEY_EVENT => KeyLogEvent::read_appended(fields)?.into(),
        kind::KEY_EVENT_PIECE => KeyLogEvent::read_piece(fields)?.into(),
        kind::FLOORS => KeyLogEvent::read_floors(fields)?.into(),
        kind::CONVERSATION_HOME..=kind::REFUSED | kind::MEMBER_HOME..=kind::USER_ROWS | kind::SEEN => {
            CellEvent::read(kind, fields)?.into()
        }
        kind::PARKED => Event::Parked(ParkedEvent::read(fields)?),
        kind::UNPARKED => Event::Unparked(UnparkedEvent::read(fields)?),
        kind::SKIPPED => Event::Skipped(SkippedEvent::read(fields)?),
        kind::PURGE => {
            let is_done = fields.flag()?;
            Event::Purge { row: rows::PurgeRow::read(fields)?, is_done }
        }
        _ => return Err(Malformed("event kind")),
    })
}

fn read_message(mut fields: Reader, is_group: bool) -> Result<MessageEvent, Malformed> {
    let conversation = fields.conversation()?;
    let authorship = if is_group {
        Authorship::Group { author: fields.user()? }
    } else {
        let (lower, higher) = (fields.user()?, fields.user()?);
        Authorship::Direct { lower, higher, side: Side::from_number(fields.u8()?).ok_or(Malformed("side"))? }
    };
    let (seq, id) = (fields.seq()?, fields.message()?);
    let (sent_at, body) = (fields.sent_at(id)?, fields.body()?);
    let mut tagged = fields.tagged();
    let id_key = IdKey::read(&mut tagged, ID_KEY)?;
    tagged.end()?;
    Ok(MessageEvent { conversation, authorship, seq, id, id_key, sent_at, body })
}

fn read_source(fields: &mut Reader) -> Result<Option<(VnodeId, Position)>, Malformed> {
    Ok(if fields.flag()? { Some((fields.vnode()?, fields.position()?)) } else { None })
}

/// Decodes the event that appends a direct message to the inbox of one of its two members. `event` is the message,
/// which precedes it in the chunk. `fields` has only the rest, such as the entry's offset.
fn read_entry(mut fields: Reader, event: &MessageEvent) -> Result<EntryEvent, Malformed> {
    let Authorship::Direct { lower, higher, side } = &event.authorship else {
        return Err(Malformed("an entry of a direct message"));
    };
    let side_and_body = fields.u8()?;
    let owner = Side::from_number(side_and_body & !(REFERS | OMITS_BODY)).ok_or(Malformed("side"))?;
    let (refers, omits_body) = (side_and_body & REFERS != 0, side_and_body & OMITS_BODY != 0);
    if refers && omits_body {
        return Err(Malformed("side"));
    }
    let (offset, from, origin) = (fields.offset()?, read_source(&mut fields)?, fields.optional_device()?);
    fields.end()?;
    if (owner == *side) != origin.is_some() {
        return Err(Malformed("origin of an entry"));
    }
    let names = [lower, higher];
    let with = ConversationTitle::User(owner.other().of(names).clone());
    let MessageEvent { conversation, seq, id, sent_at, ref body, .. } = *event;
    let (author, body) = (side.of(names).clone(), body_of_entry(body, refers));
    let message = StoredMessage { conversation, seq, id, from: author, with, origin, sent_at, body };
    let item = InboxItem::Message(message);
    Ok(EntryEvent { user: owner.of(names).clone(), offset, from, item, omits_body })
}

fn read_group_entries(mut fields: Reader, event: &MessageEvent) -> Result<GroupEntriesEvent, Malformed> {
    let Authorship::Group { author } = &event.authorship else {
        return Err(Malformed("entries of a group message"));
    };
    let refers = fields.flag()?;
    let with = ConversationTitle::Group(fields.title()?);
    let (source, entries) = (read_source(&mut fields)?, read_entries(&mut fields)?);
    fields.end()?;
    let MessageEvent { conversation, seq, id, sent_at, ref body, .. } = *event;
    let (from, body) = (author.clone(), body_of_entry(body, refers));
    let message = StoredMessage { conversation, seq, id, from, with, origin: None, sent_at, body };
    Ok(GroupEntriesEvent { from: source, message, entries })
}

fn body_of_entry(body: &Body, refers: bool) -> EntryBody {
    if refers { EntryBody::Reference(BodyReference::to(body)) } else { EntryBody::Copy(body.clone()) }
}

fn read_entries(fields: &mut Reader) -> Result<Vec<GroupEntry>, Malformed> {
    let entry = |fields: &mut Reader| {
        Ok(GroupEntry { offset: fields.offset()?, recipient: Recipient::read(fields)? })
    };
    (0..fields.count()?).map(|_| entry(fields)).collect()
}

fn read_stream(fields: &mut Reader) -> Result<(VnodeId, Position, Position), Malformed> {
    Ok((fields.vnode()?, fields.position()?, fields.position()?))
}
