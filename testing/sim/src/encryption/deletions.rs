//! Checks the part of T1 that concerns deletions: no device gives a text after it has announced its deletion, the server
//! removes every deleted body, and a restore loses only deleted messages.

use std::collections::BTreeSet;

use iris_client_core::{ClientEvent, Content, Reference};
use iris_types::{BodyKind, MessageId};

use super::exceptions::Exception;
use super::messages::{Committed, Sighting};
use super::{Check, Scenario};

/// Returns the id of the message that this content deletes.
pub(super) fn deleted_by(content: &Content) -> Option<MessageId> {
    if let Content::Deletion { target: Reference::Sent { id, .. } } = content { Some(*id) } else { None }
}

/// Returns the id of the message whose text the content with this id has, and that text.
fn version_of(id: MessageId, content: &Content) -> Option<(MessageId, &str)> {
    match content {
        Content::Message { text, .. } => Some((id, text.as_str())),
        Content::Edit { target: Reference::Sent { id, .. }, text, .. } => Some((*id, text.as_str())),
        _ => None,
    }
}

impl Scenario {
    /// Records the deletions that a device announces, and checks the texts in its notices.
    pub(crate) fn check_content_notice(&mut self, index: usize, notice: &ClientEvent) {
        match notice {
            ClientEvent::Changed { id, content, .. } => {
                self.contents.announced.extend(deleted_by(content).map(|deleted| (index, deleted)));
                if let Some((edited, _)) = version_of(*id, content) {
                    self.check_not_deleted(index, edited);
                }
            }
            ClientEvent::Repeated { entry, .. } if entry.body.as_text().is_some() => {
                self.check_not_deleted(index, entry.id);
            }
            ClientEvent::Lost(lost) if self.choices.is_content_preset() => {
                self.problems
                    .add(Check::T1, format!("d{index} reports {lost:?}, although no reader has changed"));
            }
            _ => {}
        }
    }

    /// Checks that a message of an event has one of the texts that its author has given it.
    pub(super) fn check_shown_content(&mut self, index: usize, sighting: &Sighting<'_>) {
        let Sighting { conversation, seq, id, from, body } = *sighting;
        if matches!(body.kind(), BodyKind::CHANGE | BodyKind::ENCRYPTED | BodyKind::NO_KEY) {
            return;
        }
        self.check_not_deleted(index, id);
        let mut versions = self.contents.by_id.iter().filter_map(|(id, content)| version_of(*id, content));
        let is_right = versions.any(|(of, text)| of == id && body.as_text() == Some(text))
            && self.messages.text(id).is_some_and(|it| it.author == *from && it.conversation == conversation);
        if !is_right {
            let text = format!("d{index} shows {body:?} as message {} of {from} in {conversation}", seq.0);
            self.problems.add(Check::E1, text);
        }
    }

    /// Checks that the server has accepted the removal of each deleted message and of each of its edits.
    pub(super) fn check_removed_bodies(&mut self) {
        let mut removed = BTreeSet::new();
        for message in self.messages.signed() {
            removed.extend(message.body.attributes().removes.iter().map(|it| (it.seq, it.id)));
        }
        let deleted = self.deleted_bodies();
        for message in self.messages.encrypted() {
            // An honest client edits no message that it knows to be deleted.
            let is_hostile =
                self.messages.text(message.id).is_some_and(|text| self.intruders.contains(&text.device))
                    && self.is_change(message.id);
            let is_kept = deleted.contains(&message.id) && !removed.contains(&(message.seq, message.id));
            if is_kept && is_hostile {
                self.totals.exceptions.count(Exception::EditOfDeleted);
            } else if is_kept {
                self.problems.add(Check::T1, format!("the server keeps the deleted {message}"));
            }
        }
    }

    /// Checks that each acknowledged message that the restore has lost is in the log once, or else is deleted.
    pub(super) fn check_repetitions(&mut self) {
        let deleted = self.deleted_bodies();
        for id in self.messages.lost.iter().map(|message| &message.id) {
            let is_acknowledged =
                self.messages.text(*id).is_some_and(|text| self.devices[text.device].shown.contains_key(id));
            let count = self.messages.encrypted().filter(|message| message.id == *id).count();
            self.totals.repeated += u64::from(is_acknowledged && count == 1);
            if count > 1 || count == 0 && is_acknowledged && !deleted.contains(id) {
                self.problems
                    .add(Check::G5, format!("the lost message {id} is {count} times in the history"));
            }
        }
    }

    /// Returns `true` if a message changes another one. Applications get no event and no entry of the history for it.
    pub(super) fn is_change(&self, id: MessageId) -> bool {
        self.contents.by_id.get(&id).is_some_and(|content| content.target().is_some())
    }

    /// Returns `true` if a committed deletion has named this message, or the one that it changes.
    pub(super) fn is_deleted(&self, id: MessageId) -> bool {
        let target = match self.contents.by_id.get(&id) {
            Some(Content::Edit { target: Reference::Sent { id, .. }, .. }) => Some(id),
            _ => None,
        };
        target.into_iter().chain([&id]).any(|id| self.messages.removed.contains(id))
    }

    /// Returns `true` if a lost message is a deletion, and the log has another of the same target, or lacks the target.
    pub(super) fn is_deleted_anew(&self, lost: &Committed) -> bool {
        self.contents.by_id.get(&lost.id).and_then(deleted_by).is_some_and(|target| {
            self.deleted_bodies().contains(&target) || self.messages.encrypted().all(|it| it.id != target)
        })
    }

    /// Returns `true` if the written message `number` deletes one of its author's that the server has. I4 demands its success.
    pub(super) fn is_own_deletion(&self, number: usize) -> bool {
        let written = &self.messages.written;
        let Some(&target) = self.contents.targets.get(&number).filter(|_| self.choices.swarm.is_some())
        else {
            return false; // It is no change.
        };
        let is_stored =
            |it: &Committed| self.messages.number(it.id) == Some(target) && !self.is_deleted(it.id);
        self.contents.deletions.contains(&number)
            && written[target].author == written[number].author
            && self.messages.encrypted().any(is_stored)
            && !self.messages.lost.iter().any(is_stored)
    }

    /// Returns a message and its edits.
    pub(super) fn versions(&self, id: MessageId) -> impl Iterator<Item = MessageId> {
        let is_edit = move |(edit, content): &(&MessageId, &Content)| {
            version_of(**edit, content).is_some_and(|(of, _)| of == id)
        };
        self.contents.by_id.iter().filter(is_edit).map(|(edit, _)| *edit).chain([id])
    }

    fn check_not_deleted(&mut self, index: usize, id: MessageId) {
        if self.contents.announced.contains(&(index, id)) {
            self.problems.add(Check::T1, format!("d{index} gives a text of {id} after its deletion"));
        }
    }

    /// Returns the ids of the messages that the log deletes, and those of their edits.
    pub(super) fn deleted_bodies(&self) -> BTreeSet<MessageId> {
        let log = self.messages.signed().filter_map(|message| self.contents.by_id.get(&message.id));
        let deleted = BTreeSet::from_iter(log.filter_map(deleted_by));
        let mut bodies = BTreeSet::new();
        for (id, content) in &self.contents.by_id {
            if version_of(*id, content).is_some_and(|(of, _)| deleted.contains(&of)) {
                bodies.insert(*id);
            }
        }
        bodies
    }
}
