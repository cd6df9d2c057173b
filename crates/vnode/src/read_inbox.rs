//! Reads pages of a user's inbox.

use std::sync::Arc;

use bytes::Bytes;
use iris_types::limits::PAGE_BYTES_MAX;
use iris_types::planted::{Bug, is_planted};
use iris_types::request::{CursorCheck, InboxPage};
use iris_types::{Body, DeviceId, ErrorCode, Fingerprint, InboxEntry, InboxItem, Offset, Target, UserId};

use crate::entry_body::{BodyReference, EntryBody, StoredMessage};
use crate::page::{FoundMessages, ITEM_OVERHEAD_BYTES, MessageKey, Row, number_of, take_dense};
use crate::removal::Redaction;
use crate::rows::StoredEntry;
use crate::{UserState, rows};

/// Range of inbox entries to read for one page, and the check of the device's cursor that remains to be done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Plan {
    pub after: Offset,
    /// Fingerprint that the device has sent with its cursor, `after`. The entry at that offset is read with the page
    /// and must have this fingerprint. `None` if the cursor needs no further check.
    pub expected: Option<Fingerprint>,
    /// First and last offset of the deleted entries that follow `after`. `None` if there are none.
    pub gap: Option<(Offset, Offset)>,
    /// Offset of the first entry of the page. It is greater than `last` if the page is empty.
    pub first: Offset,
    /// Offset of the last committed entry of the inbox.
    pub last: Offset,
}

impl Plan {
    /// Returns the offset at which reading starts: `after` if the fingerprint of that entry has to be checked,
    /// otherwise `first`.
    #[must_use]
    pub fn reads_from(&self) -> Offset {
        if self.expected.is_some() { self.after } else { self.first }
    }
}

/// Checks a device's cursor, `after`, and returns the inbox entries to read for the page that follows it.
///
/// # Errors
/// [`ErrorCode::CursorInvalid`] if the era or the fingerprint shows that the device has other entries than this inbox.
/// [`ErrorCode::CursorAhead`] if the offset does not exist, or if the device sent no fingerprint and may have other
/// entries.
pub fn plan(
    state: &UserState,
    device: &DeviceId,
    after: Offset,
    check: CursorCheck,
) -> Result<Plan, ErrorCode> {
    if state.is_of_earlier_era(after) {
        return Err(ErrorCode::CursorInvalid);
    }
    let last = state.committed;
    let expected = match check {
        CursorCheck::PreviousPage => None,
        CursorCheck::Claimed(_) if after == Offset::ZERO => None,
        CursorCheck::Claimed(Some(fingerprint)) => compare(state, device, after, fingerprint)?,
        CursorCheck::Claimed(None) if state.may_be_of_lost_entry(after, device) => {
            return Err(ErrorCode::CursorAhead);
        }
        CursorCheck::Claimed(None) => None,
    };
    if after > last {
        return Err(ErrorCode::CursorAhead);
    }
    let trimmed = state.trimmed.max(after);
    let gap = (trimmed > after).then_some((Offset(after.0 + 1), trimmed));
    let gap = if is_planted(Bug::GapNotReported) { None } else { gap };
    Ok(Plan { after, expected, gap, first: Offset(trimmed.0 + 1), last })
}

/// Checks the fingerprint that a device has sent with its cursor, `after`. Returns `None` if the cursor is accepted. If
/// the entry's fingerprint is not in memory, returns the device's fingerprint, which the caller has to compare when it
/// reads the entry.
fn compare(
    state: &UserState,
    device: &DeviceId,
    after: Offset,
    fingerprint: Fingerprint,
) -> Result<Option<Fingerprint>, ErrorCode> {
    // A message that its sender has repeated after a restore has the fingerprint of the lost one. A device that has
    // acknowledged nothing may have been displaced and registered again, and then does have new entries.
    let registered = state.devices.as_ref().and_then(|devices| devices.device(device));
    let has_acknowledged = registered.is_some_and(|device| device.acknowledged > Offset::ZERO);
    if after > state.committed || has_acknowledged && state.may_be_of_lost_entry(after, device) {
        return Err(ErrorCode::CursorInvalid);
    }
    if let Some(known) = state.fingerprint(after) {
        return if known == fingerprint { Ok(None) } else { Err(ErrorCode::CursorInvalid) };
    }
    if after > state.trimmed {
        return Ok(Some(fingerprint));
    }
    // The entry is deleted, so it has expired or all devices have acknowledged it. Neither can be true for a device
    // that never logged in before. One that did may have received entries without ever acknowledging any.
    let is_known =
        has_acknowledged || registered.is_some_and(|device| device.registered_at < device.last_login);
    if is_known { Ok(None) } else { Err(ErrorCode::CursorInvalid) }
}

/// A page of an inbox that may still lack message bodies. Entries that only refer to their body need the message to be
/// read from its conversation before the page can be sent.
#[derive(Debug)]
pub struct InboxDraft {
    after: Offset,
    gap: Option<(Offset, Offset)>,
    entries: Vec<StoredEntry>,
    last: Offset,
}

/// Builds the draft of an inbox page from `found`, the rows that were read for `plan`. They have to ascend from
/// [`Plan::reads_from`].
///
/// # Errors
/// [`ErrorCode::CursorInvalid`] if the entry at `after` is not the one that the device has. [`ErrorCode::DataCorrupt`]
/// if a row is missing or cannot be read. No entry is skipped.
pub fn page(plan: &Plan, user: &UserId, mut found: Vec<Row>) -> Result<InboxDraft, ErrorCode> {
    if let Some(expected) = plan.expected {
        let is_there = found.first().is_some_and(|(key, _)| number_of(key) == Some(plan.after.0));
        let (key, value) = if is_there { found.remove(0) } else { return Err(ErrorCode::CursorInvalid) };
        let entry = rows::read_inbox(&key, value, user).map_err(|_| ErrorCode::DataCorrupt)?;
        if entry.item.fingerprint() != expected {
            return Err(ErrorCode::CursorInvalid);
        }
    }
    let found = take_dense(found, plan.first.0, true, usize::MAX);
    if found.is_empty() && plan.first <= plan.last {
        return Err(ErrorCode::DataCorrupt);
    }
    let (mut entries, mut bytes) = (Vec::with_capacity(found.len()), 0);
    for (key, value) in found {
        bytes += key.len() + value.len() + ITEM_OVERHEAD_BYTES;
        let entry = rows::read_inbox(&key, value, user).map_err(|_| ErrorCode::DataCorrupt)?;
        bytes += entry.reference().map_or(0, |(_, reference)| reference.length as usize);
        if bytes > PAGE_BYTES_MAX && !entries.is_empty() {
            break;
        }
        entries.push(entry);
    }
    Ok(InboxDraft { after: plan.after, gap: plan.gap, entries, last: plan.last })
}

impl InboxDraft {
    /// Returns the draft with stubs in the place of its copies of removed bodies.
    #[must_use]
    pub fn redacted(mut self, redaction: &Redaction) -> Self {
        for entry in &mut self.entries {
            if let InboxItem::Message(message) = &mut entry.item {
                redaction.apply_to_entry(message);
            }
        }
        self
    }

    /// Returns the messages whose bodies the page lacks, so that the caller can read them. Each comes with the target
    /// that names its conversation.
    pub fn missing(&self) -> impl Iterator<Item = (MessageKey, Target)> {
        self.entries.iter().filter_map(StoredEntry::reference).map(|(message, _)| {
            ((message.conversation, message.seq), message.with.target(message.conversation))
        })
    }

    /// Returns the finished page, with the bodies of the messages in `found` filled in. The page ends before the first
    /// message that was not read yet. Entries whose message is lost are reported as a gap, like deleted ones.
    ///
    /// # Errors
    /// Returns the unchanged draft if the page would be empty because its first message has not been read yet.
    pub fn complete(self, found: &FoundMessages) -> Result<InboxPage, Self> {
        let is_missing = |entry: &StoredEntry| matches!(entry.find_body(found), BodyLookup::Missing);
        if self.gap.is_none() && self.entries.first().is_some_and(is_missing) {
            return Err(self);
        }
        let Self { after, mut gap, entries: stored, last } = self;
        let mut entries = Vec::with_capacity(stored.len());
        for entry in stored {
            let (offset, lookup) = (entry.offset, entry.find_body(found));
            let item = match lookup {
                BodyLookup::OwnCopy => entry.item.try_map_body(EntryBody::into_body),
                BodyLookup::Found(body) => entry.item.try_map_body(|_| Some(body)),
                BodyLookup::Lost if entries.is_empty() => {
                    gap = Some((Offset(after.0 + 1), offset));
                    continue;
                }
                // A page can report a gap only before its entries, so the next page begins with this gap.
                BodyLookup::Lost | BodyLookup::Missing => None,
            };
            let Some(item) = item else { break }; // The page ends before this entry.
            entries.push(Arc::new(InboxEntry { offset, item }));
        }
        Ok(InboxPage { after, gap, entries, last })
    }
}

/// Result of looking for an inbox entry's message body, in the entry itself and in the messages that were read for the
/// page.
enum BodyLookup {
    /// No lookup is needed: the entry is not a message, or contains its own copy of the body.
    OwnCopy,
    Found(Body),
    Lost,
    Missing,
}

impl StoredEntry {
    /// Returns the entry's message and its reference to the body. `None` if the entry is not a message, or contains a
    /// copy of the body.
    fn reference(&self) -> Option<(&StoredMessage, &BodyReference)> {
        match &self.item {
            InboxItem::Message(message) => match &message.body {
                EntryBody::Reference(reference) => Some((message, reference)),
                EntryBody::Copy(_) => None,
            },
            _ => None,
        }
    }

    fn find_body(&self, found: &FoundMessages) -> BodyLookup {
        let Some((message, reference)) = self.reference() else { return BodyLookup::OwnCopy };
        match found.get(&(message.conversation, message.seq)) {
            Some(Some(row)) if row.id == message.id && reference.finds(&row.body) => {
                BodyLookup::Found(row.body.clone())
            }
            Some(_) => BodyLookup::Lost,
            None if is_planted(Bug::EntryWithoutBody) => Body::new(reference.kind, Bytes::from_static(b"?"))
                .map_or(BodyLookup::Lost, BodyLookup::Found),
            None if is_planted(Bug::PageWithHoles) => BodyLookup::Lost,
            None => BodyLookup::Missing,
        }
    }
}
