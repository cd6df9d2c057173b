//! The stored values about single messages, and the head of the timeline.

use iris_client_base::{Content, MessageName, MessageNumber};
use iris_e2ee::{Malformed, Reader, Writer};
use iris_types::{Body, BodyKind, ConversationId, HistoryEntry, KeyPrefix, Offset, Seq, Timestamp};

use super::fields::{Field, record};
use super::relations::Relations;

/// State of the whole timeline.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Head {
    /// [`iris_client_base::Restored::base`] for which the stored places hold.
    pub(super) base: Offset,
    /// Number of events so far that can change which messages are doubtful.
    pub(super) epoch: u64,
    /// The last message from before the timeline that has entered it.
    pub(super) imported: Option<(ConversationId, Seq)>,
    pub(super) is_imported: bool,
}

/// A message that is an item, or a stub.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Message {
    pub(super) entry: HistoryEntry,
    /// Outbox number of a message of this device.
    pub(super) number: Option<MessageNumber>,
    pub(super) expires_at: Option<Timestamp>,
    /// [`Head::epoch`] in which the message was last checked for doubt.
    pub(super) epoch: u64,
    /// Copy of [`Relations::winners`], so that a page and a search read one row for each item.
    pub(super) relations: Relations,
}

/// All that the device knows under the name of a message, which need not have arrived.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct Named {
    /// Base and `seq` under which the message has arrived.
    pub(super) place: Option<(Offset, Seq)>,
    /// `true` if the device could read the message at that place.
    pub(super) is_readable: bool,
    /// The message that this one edits, deletes or reacts to.
    pub(super) target: Option<MessageName>,
    /// Base and `seq` under which a deletion has named this message, as its target or as an edit of that. The `seq` is zero
    /// if this user's deletion was repeated before the message, and so has removed nothing.
    pub(super) removed_at: Option<(Offset, Seq)>,
    /// `true` if the message was erased when it expired. It never returns.
    pub(super) is_expired: bool,
    pub(super) relations: Relations,
    /// The device that has signed the message. Release 0.3 has not stored it.
    pub(super) signer: Option<KeyPrefix>,
}

/// A message that has to be erased at the time in its key.
pub(super) struct Expiry {
    pub(super) name: MessageName,
    pub(super) place: (Offset, Seq),
}

record!(Message { entry, number, expires_at, epoch, relations });
record!(Expiry { name, place });

impl Field for Named {
    fn put(&self, writer: &mut Writer) {
        self.place.put(writer);
        self.is_readable.put(writer);
        self.target.put(writer);
        self.removed_at.put(writer);
        self.is_expired.put(writer);
        match self.signer {
            Some(signer) => {
                self.relations.put_whole(writer);
                signer.put(writer);
            }
            None => self.relations.put(writer),
        }
    }

    fn get(reader: &mut Reader<'_>) -> Result<Self, Malformed> {
        Ok(Self {
            place: Field::get(reader)?,
            is_readable: Field::get(reader)?,
            target: Field::get(reader)?,
            removed_at: Field::get(reader)?,
            is_expired: Field::get(reader)?,
            relations: Field::get(reader)?,
            signer: if reader.rest().is_empty() { None } else { Some(Field::get(reader)?) },
        })
    }
}

/// Release 0.3 has dropped the edits and reactions of lost devices, and has written no flag at the end. Its head is read with
/// a later epoch, so that the device checks each message again when it shows it.
impl Field for Head {
    fn put(&self, writer: &mut Writer) {
        self.base.put(writer);
        self.epoch.put(writer);
        self.imported.put(writer);
        self.is_imported.put(writer);
        true.put(writer);
    }

    fn get(reader: &mut Reader<'_>) -> Result<Self, Malformed> {
        let mut head = Self {
            base: Field::get(reader)?,
            epoch: Field::get(reader)?,
            imported: Field::get(reader)?,
            is_imported: Field::get(reader)?,
        };
        head.epoch = head.epoch.saturating_add(reader.rest().is_empty().into());
        Ok(head)
    }
}

/// Degree to which the device can read a message. A later arrival never lowers it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Legibility {
    Keyless,
    Refused,
    Readable,
}

impl Legibility {
    pub(super) const fn of(body: &Body) -> Self {
        match body.kind() {
            BodyKind::ENCRYPTED | BodyKind::NO_KEY => Self::Keyless,
            BodyKind::REJECTED | BodyKind::UNSUPPORTED => Self::Refused,
            _ => Self::Readable,
        }
    }
}

pub(super) const fn is_doubtful(body: &Body) -> bool {
    matches!(body.kind(), BodyKind::DOUBTFUL_TEXT | BodyKind::DOUBTFUL_CONTENT)
}

pub(super) const fn is_decrypted(body: &Body) -> bool {
    is_doubtful(body) || matches!(body.kind(), BodyKind::DECRYPTED_TEXT | BodyKind::CONTENT)
}

/// Returns the content of a body that is more than a text.
pub(super) fn structured(body: &Body) -> Option<Content> {
    if body.kind().is_content() { Content::of(body) } else { None }
}

impl Message {
    pub(super) fn new(entry: HistoryEntry, number: Option<MessageNumber>, epoch: u64) -> Self {
        let mut message = Self { entry, number, expires_at: None, epoch, relations: Relations::default() };
        message.expires_at = earlier(message.signed_end(), message.entry.body.attributes().expires_at);
        message
    }

    pub(super) fn name(&self, conversation: ConversationId) -> MessageName {
        MessageName { conversation, id: self.entry.id, from: self.entry.from.clone() }
    }

    pub(super) fn has_name(&self, name: &MessageName) -> bool {
        self.entry.id == name.id && self.entry.from == name.from
    }

    /// Returns the key of the item.
    pub(super) fn key(&self) -> String {
        self.number.map_or_else(|| format!("s{}", self.entry.seq), own_key)
    }

    pub(super) fn is_stub(&self) -> bool {
        self.entry.body.as_stub().is_some()
    }

    pub(super) fn is_deleted(&self) -> bool {
        self.relations.deletion(&self.entry.from).is_some()
    }

    pub(super) fn has_expired(&self, now: Timestamp) -> bool {
        self.expires_at.is_some_and(|at| at <= now)
    }

    /// Returns `false` for a change of the group or of the timer, which nobody can edit or delete.
    pub(super) fn takes_relations(&self) -> bool {
        let is_change = self.entry.body.kind() == BodyKind::CHANGE && !self.is_stub();
        !is_change && !matches!(structured(&self.entry.body), Some(Content::Timer { .. }))
    }

    /// Returns `true` if the message can be deleted. A notice can, although it takes no other relation.
    pub(super) fn takes_deletion(&self) -> bool {
        self.takes_relations() || self.entry.body.is_notice()
    }

    /// Returns this message after another arrival of it. The server cannot take back or shorten what the device has.
    pub(super) fn merged(mut self, other: Self, is_recheck: bool) -> Self {
        let known = Legibility::of(&self.entry.body);
        let takes_body = match (known, Legibility::of(&other.entry.body)) {
            (Legibility::Readable, Legibility::Readable) => {
                let is_same =
                    is_decrypted(&other.entry.body) && other.entry.body.bytes() == self.entry.body.bytes();
                is_same && (is_recheck || is_doubtful(&other.entry.body))
            }
            (known, new) => new >= known,
        };
        if is_recheck || known < Legibility::Readable {
            self.epoch = self.epoch.max(other.epoch);
        }
        if takes_body {
            self.entry.body = other.entry.body;
            self.expires_at = earlier(self.expires_at, self.signed_end());
        }
        self.number = self.number.or(other.number);
        self
    }

    fn signed_end(&self) -> Option<Timestamp> {
        structured(&self.entry.body)?.signed_end(self.entry.sent_at)
    }
}

impl Named {
    /// Records the place that a deletion names, unless another deletion has named the message's true place.
    pub(super) fn note_removal(&mut self, base: Offset, seq: Seq) {
        if self.seq(base).is_none() || self.removed_at != self.place {
            self.removed_at = Some((base, seq));
        }
    }

    /// Returns the `seq` of the message, unless the server was restored since it has arrived.
    pub(super) fn seq(&self, base: Offset) -> Option<Seq> {
        self.place.filter(|(of, _)| *of == base).map(|(_, seq)| seq)
    }
}

/// Returns the key of the item of a message that this device has written.
pub(super) fn own_key(number: MessageNumber) -> String {
    format!("n{}", number.0)
}

/// Returns the earlier of two times, of which either may be missing.
pub(super) fn earlier(one: Option<Timestamp>, other: Option<Timestamp>) -> Option<Timestamp> {
    one.into_iter().chain(other).min()
}

#[cfg(test)]
mod tests {
    use super::super::fields::{decode, encode};
    use super::*;

    #[test]
    fn head_of_release_0_3_has_its_messages_checked_once_more() {
        let head = Head { epoch: 4, is_imported: true, ..Head::default() };
        let stored = encode(&head);
        assert_eq!(decode(&stored), Some(head));
        assert_eq!(decode(&stored[..stored.len() - 1]), Some(Head { epoch: 5, ..head }));
    }

    #[test]
    fn signer_is_stored_behind_all_that_release_0_3_reads() {
        let former = Named { place: Some((Offset(1), Seq(2))), is_readable: true, ..Named::default() };
        let named = Named { signer: Some(KeyPrefix(3)), ..former.clone() };
        assert!(encode(&named).starts_with(&encode(&former)));
        assert!(decode(&encode(&former)) == Some(former));
        assert!(decode(&encode(&named)) == Some(named));
    }
}
