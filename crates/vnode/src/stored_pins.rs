//! The pinned messages of a conversation. They are a field of the row of a group, or of the members of a direct conversation.
//!
//! The field has for each pin, the one that was pinned last first: seq, id 16, and the date at which its message ends, or 0.

use iris_types::limits::PINS_MAX;
use iris_types::planted::{Bug, is_planted};
use iris_types::{Attributes, Pin, PinChange, Timestamp};

use crate::codec::{Malformed, TaggedFields, put_date, put_tagged, put_varint};

const TAG: u64 = 6;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoredPins(Box<[StoredPin]>);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct StoredPin {
    pin: Pin,
    ends_at: Option<Timestamp>,
}

impl StoredPins {
    /// Returns the pins after a message with these attributes, `None` if it leaves them as they are.
    pub(crate) fn after(&self, attributes: &Attributes, now: Timestamp) -> Option<Self> {
        let is_removed = |pin: Pin| {
            !is_planted(Bug::PinOutlivesMessage) && {
                attributes.removes.iter().any(|removed| (removed.seq, removed.id) == (pin.seq, pin.id))
            }
        };
        if attributes.pin.is_none() && !self.0.iter().any(|stored| is_removed(stored.pin)) {
            return None;
        }
        let is_named = |pin: Pin| attributes.pin.is_some_and(|change| change.pin.id == pin.id);
        let kept = self.live(now).filter(|stored| !is_removed(stored.pin) && !is_named(stored.pin));
        let added = attributes.pin.filter(|change| change.is_on);
        let added = added.map(|PinChange { pin, .. }| StoredPin { pin, ends_at: attributes.expires_at });
        Some(Self(added.into_iter().chain(kept).take(PINS_MAX).collect())).filter(|next| next != self)
    }

    /// Returns the pins whose messages have not ended.
    pub(crate) fn at(&self, now: Timestamp) -> impl Iterator<Item = Pin> {
        self.live(now).map(|stored| stored.pin)
    }

    fn live(&self, now: Timestamp) -> impl Iterator<Item = StoredPin> {
        self.0.iter().copied().filter(move |stored| stored.ends_at.is_none_or(|end| now < end))
    }

    /// Appends the tagged field to a row, unless there are no pins.
    pub(crate) fn put(&self, bytes: &mut Vec<u8>) {
        let mut field = Vec::new();
        for StoredPin { pin, ends_at } in &self.0 {
            put_varint(&mut field, pin.seq.0);
            field.extend_from_slice(&pin.id.to_bytes());
            put_date(&mut field, ends_at.unwrap_or_default());
        }
        if !field.is_empty() {
            put_tagged(bytes, TAG, &field);
        }
    }

    pub(crate) fn take(fields: &mut TaggedFields) -> Result<Self, Malformed> {
        let Some(mut field) = fields.take(TAG)? else { return Ok(Self::default()) };
        let mut pins = Vec::new();
        while pins.is_empty() || pins.len() < PINS_MAX && !field.is_empty() {
            let pin = Pin::new(field.seq()?, field.message()?);
            pins.push(StoredPin { pin, ends_at: Some(field.date()?).filter(|end| *end != Timestamp(0)) });
        }
        field.end()?;
        Ok(Self(pins.into()))
    }
}
